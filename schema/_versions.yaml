# The images that charts run, by the last part of an image's name. A chart goes with the images of its own release.
#
#   setting  the value that names the chart's own image
#   what     what the image holds
#   source   where that is from

images:
  consul:
    names: [consul, consul-enterprise]
    setting: global.image
    what: Consul
    source: >-
      "Consul on Kubernetes version compatibility" of Consul's documentation: each line of the chart goes with one of
      Consul
  control_plane:
    names: [consul-k8s-control-plane, consul-k8s-control-plane-fips, consul-k8s]
    setting: global.imageK8S
    what: the control plane
    source: >-
      the same page: chart and control plane are released together under one number, and are to be upgraded together
  dataplane:
    names: [consul-dataplane, consul-dataplane-fips]
    setting: global.imageConsulDataplane
    what: Consul Dataplane
    source: the official chart's own values name one of its number

# servers of an older Consul than this cannot serve a dataplane ("Upgrading Consul on Kubernetes components" of Consul's
# documentation: dataplanes came with Consul 1.14 and chart 1.0)
dataplanes_since: "1.14"

# releases of Consul that get no more fixes, though some people still choose them ("Consul on Kubernetes version compatibility")
end_of_life: ["1.22", "2.0"]

# the Consul version that each version of the control plane and the dataplane was released with; "0" is the last of 0.x.
# From 2.0 on, their numbers are those of Consul (appVersion in Chart.yaml of the official chart)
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
