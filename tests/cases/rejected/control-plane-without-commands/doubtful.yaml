global:
  imageK8S: registry.example.com/mirror/hashicorp/consul-k8s:2.1.1
