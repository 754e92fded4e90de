# yaml-language-server: $schema=../schema/values.schema.json
# Three servers, a client agent on every node and the UI: a small cluster for trying Consul.
# `make chart` compiles this file.
global:
  # the prefix of every object's name
  name: consul
  # the name by which other datacenters know this Consul cluster
  datacenter: dc1
server:
  replicas: 3
client:
  enabled: true
ui:
  service:
    # needs a cloud load balancer; on a laptop, use `kubectl port-forward service/consul-ui 8500:80`
    type: LoadBalancer
