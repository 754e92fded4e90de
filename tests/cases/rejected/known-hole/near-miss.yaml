global:
  name: consul
  image: registry.example.com/consul-enterprise:1.21.20-ent
  imageK8S: registry.example.com/consul-k8s-control-plane:1.8.18
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
connectInject:
  enabled: false
