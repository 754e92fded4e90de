# yaml-language-server: $schema=../schema/values.schema.json
# Client agents only, joining servers that run in this cluster under another release.
global:
  enabled: false
client:
  enabled: true
  # Server pods are discovered by label in their release's namespace. The chart allows the agents to list pods there.
  join:
    - provider=k8s namespace=consul label_selector="app=consul,component=server"
connectInject:
  enabled: false
