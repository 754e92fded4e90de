# yaml-language-server: $schema=../schema/values.schema.json
# The chart's original defaults from 2018: three servers and a client agent on every node, without the service mesh.
# The current chart has different defaults, so this file sets each of them.
global:
  # the prefix of every object's name; without it, names start with the release name
  name: consul
server:
  # an odd number: three servers tolerate one failure
  replicas: 3
client:
  # a DaemonSet with one agent per node, which registers the node's services
  enabled: true
connectInject:
  enabled: false
