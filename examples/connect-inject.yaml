# yaml-language-server: $schema=../schema/values.schema.json
# The service mesh: sidecars for pods that opt in (see examples/workloads), and client agents with gRPC.
global:
  name: consul
server:
  replicas: 3
client:
  enabled: true
  grpc: true
connectInject:
  enabled: true
  # pods opt in with the annotation consul.hashicorp.com/connect-inject: "true"; with `true` here, every pod gets a
  # sidecar unless it opts out
  default: false
