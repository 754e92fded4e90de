# yaml-language-server: $schema=../schema/values.schema.json
# Gateways that scale with their load. The cluster needs a metrics server.
server:
  replicas: 3
connectInject:
  enabled: true
meshGateway:
  enabled: true
  autoscaling:
    enabled: true
    minReplicas: 2
    maxReplicas: 10
terminatingGateways:
  enabled: true
  defaults:
    autoscaling:
      enabled: true
      minReplicas: 2
  gateways:
    - name: databases
    - name: legacy
      # always one pod
      replicas: 1
      autoscaling:
        enabled: false
