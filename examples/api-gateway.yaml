# yaml-language-server: $schema=../schema/values.schema.json
# API gateways: the Kubernetes Gateway API, with two to four instances of each gateway.
# A Gateway of class `consul` becomes a Deployment and a Service; HTTPRoute and TCPRoute define its routes.
global:
  name: consul
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
server:
  replicas: 3
connectInject:
  enabled: true
  apiGateway:
    managedGatewayClass:
      # the Service type of each gateway
      serviceType: LoadBalancer
      deployment:
        defaultInstances: 2
        minInstances: 2
        maxInstances: 4
