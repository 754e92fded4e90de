# The flags are in the official chart's order, so that `diff` reports no change on adoption.
values:
  connectInject:
    apiGateway:
      managedGatewayClass: {metrics: {enabled: true}}
objects:
  Job/mesh-consul-gateway-resources:
    says: ['"-map-privileged-container-ports=0", "-enable-metrics=true"']
