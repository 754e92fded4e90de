# yaml-language-server: $schema=../schema/values.schema.json
# Client agents only. They join servers on VMs outside the cluster, discovered by AWS tag.
global:
  # disables every component whose `enabled` is "-"
  enabled: false
client:
  enabled: true
  # cloud auto-join, in the go-discover syntax of `consul agent -retry-join`
  join:
    - provider=aws tag_key=consul-join tag_value=production
connectInject:
  enabled: false
