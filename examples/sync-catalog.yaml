# yaml-language-server: $schema=../schema/values.schema.json
# Two-way catalog sync between Kubernetes Services and Consul services.
global:
  name: consul
server:
  replicas: 3
syncCatalog:
  enabled: true
  # each Kubernetes Service is registered in Consul, unless it is annotated consul.hashicorp.com/service-sync: "false"
  toConsul: true
  # each Consul service becomes an ExternalName Service, so pods can resolve its short name
  toK8S: true
connectInject:
  enabled: false
