# yaml-language-server: $schema=../schema/values.schema.json
# Client agents with gRPC enabled, for mesh proxies that connect through their node's agent.
global:
  name: consul
server:
  replicas: 3
client:
  enabled: true
  # port 8502 of each agent
  grpc: true
connectInject:
  enabled: false
