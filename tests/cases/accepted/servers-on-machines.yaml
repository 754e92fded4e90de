# Consul's servers are virtual machines; this cluster brings clients, sync and the mesh
global:
  enabled: false
  name: consul
  image: "hashicorp/consul:2.1.1"
  imageK8S: hashicorp/consul-k8s-control-plane:2.1.1
  datacenter: dc1
  tls:
    enabled: true
    caCert: {secretName: consul-ca-cert, secretKey: tls.crt}
    caKey: {secretName: consul-ca-key, secretKey: tls.key}
  acls:
    manageSystemACLs: true
    bootstrapToken: {secretName: bootstrap-token, secretKey: token}
  gossipEncryption: {secretName: consul-gossip-secret, secretKey: key}
externalServers:
  enabled: true
  hosts: ["exec=discover -q addrs provider=aws region=eu-west-1 tag_key=consul tag_value=server"]
  tlsServerName: server.dc1.consul
  httpsPort: 8501
  k8sAuthMethodHost: https://kubernetes.example.com:6443
server: {enabled: false}
client:
  enabled: true
  exposeGossipPorts: true
  join: ["provider=aws region=eu-west-1 tag_key=consul tag_value=server"]
  tolerations: |
    - operator: Exists
  nodeMeta:
    pod-name: ${HOSTNAME}
    terraform-module: "eks-client"
  updateStrategy: |
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 5}
connectInject:
  enabled: true
  image: hashicorp/consul-k8s-control-plane:2.1.1
  replicas: 3
