# yaml-language-server: $schema=../schema/values.schema.json
# Servers only, with the UI behind a load balancer.
# Without ACLs, anyone on the network can use it; examples/secure.yaml enables them.
global:
  name: consul
server:
  replicas: 3
connectInject:
  enabled: false
ui:
  service:
    # a cloud load balancer; ClusterIP (the default) keeps the UI inside the cluster
    type: LoadBalancer
