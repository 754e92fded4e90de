---
# workloads cluster; the servers run on virtual machines
global:
  enabled: false
  name: consul
  image: "hashicorp/consul:1.9.0"
  tls:
    enabled: true
    enableAutoEncrypt: true
    caCert: {secretName: consul-ca-cert, secretKey: tls.crt}
  acls:
    manageSystemACLs: true
    bootstrapToken: {secretName: consul-bootstrap, secretKey: token}

externalServers:
  enabled: true
  hosts: [consul.example.com]
  httpsPort: 443
  useSystemRoots: true
  k8sAuthMethodHost: "https://kubernetes.example.com:6443"

client:
  enabled: true
  join: ["provider=aws tag_key=consul tag_value=server"]

connectInject:
  enabled: true

meshGateway:
  enabled: true
  wanAddress:
    useNodeIP: true
  service:
    enabled: false
