# The kinds of images that a chart runs. A chart requires the images of its own Consul version.
#
#   names    the last path segment of the image's repositories
#   key      the value that holds the chart's default image
#   what     the product name, for messages
#   source   the evidence that image and chart versions must match

images:
  consul:
    names: [consul, consul-enterprise]
    key: global.image
    what: Consul
    source: >-
      "Consul on Kubernetes version compatibility" in the Consul documentation: each minor chart version supports one
      minor Consul version
  control_plane:
    names: [consul-k8s-control-plane, consul-k8s-control-plane-fips, consul-k8s]
    key: global.imageK8S
    what: the control plane
    source: >-
      "Consul on Kubernetes version compatibility" in the Consul documentation: the chart and the control plane share a
      version and must be upgraded together
  dataplane:
    names: [consul-dataplane, consul-dataplane-fips]
    key: global.imageConsulDataplane
    what: Consul Dataplane
    source: the official chart's default dataplane image has the chart's minor version

# the oldest Consul version whose servers support dataplanes, which chart 1.0 introduced ("Upgrading Consul on Kubernetes
# components" in the Consul documentation)
dataplanes_since: "1.14"

# end-of-life Consul versions that are still in use ("Consul on Kubernetes version compatibility")
end_of_life: ["1.22", "2.0"]

# the Consul version that each version of the control plane and the dataplane was released with; "0" is the last of 0.x.
# From 2.0 on, they use Consul's version numbers (appVersion in Chart.yaml of the official chart)
consul_of_control_plane:
  "0": "1.13"
  "1.0": "1.14"
  "1.1": "1.15"
  "1.2": "1.16"
  "1.3": "1.17"
  "1.4": "1.18"
  "1.5": "1.19"
  "1.6": "1.20"
  "1.7": "1.21"
  "1.8": "1.21"
  "1.9": "1.22"
