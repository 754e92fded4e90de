connectInject:
  apiGateway:
    managedGatewayClass:
      scaling:
        enabled: true
