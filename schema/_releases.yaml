# The releases of Consul on Kubernetes that charts can be made for, oldest first. The last one is the default.
#
#   version        the newest patch of Consul: the servers' image, and appVersion in Chart.yaml
#   control_plane  the newest patch of the control plane, if its number is not that of Consul
#   dataplane      the newest patch of Consul Dataplane that is known to exist
#   kubernetes     the oldest and the newest version that HashiCorp supports with it
#   source         where that is from
#
# To add one: docs/contributing/consul-versions.md.

"1.21":
  version: 1.21.5
  control_plane: 1.8.18
  dataplane: 1.8.18
  kubernetes: ["1.30", "1.37"]
  source: the same page, for Consul Enterprise, whose long-term release it is
"2.0":
  version: 2.0.4
  dataplane: 2.0.4
  kubernetes: ["1.30", "1.35"]
  source: '"Consul on Kubernetes version compatibility" of Consul''s documentation'
"2.1":
  version: 2.1.1
  dataplane: 2.1.0
  kubernetes: ["1.32", "1.37"]
  source: the same page
