# The Consul versions that charts can be built for, oldest first. The last entry is the default.
#
#   version        the newest Consul patch release: the server image tag, and appVersion in Chart.yaml
#   control_plane  the newest control plane patch release, if its version differs from Consul's
#   dataplane      the newest known Consul Dataplane patch release
#   kubernetes     the oldest and newest Kubernetes versions that HashiCorp supports with it
#   source         the reference for these facts
#
# To add a version: docs/contributing/consul-versions.md.

"1.21":
  version: 1.21.5
  control_plane: 1.8.18
  dataplane: 1.8.18
  kubernetes: ["1.30", "1.37"]
  source: >-
    "Consul on Kubernetes version compatibility" in the Consul documentation, for the Consul Enterprise LTS release
"2.0":
  version: 2.0.4
  dataplane: 2.0.4
  kubernetes: ["1.30", "1.35"]
  source: '"Consul on Kubernetes version compatibility" in the Consul documentation'
"2.1":
  version: 2.1.1
  dataplane: 2.1.0
  kubernetes: ["1.32", "1.37"]
  source: '"Consul on Kubernetes version compatibility" in the Consul documentation'
