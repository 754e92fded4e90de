webhook:
  - {use: GatewayPolicy}
