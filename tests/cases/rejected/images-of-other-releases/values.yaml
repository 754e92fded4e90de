global:
  image: "hashicorp/consul:1.20.1"
  imageConsulDataplane: hashicorp/consul-dataplane:1.6.1
