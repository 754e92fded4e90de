# yaml-language-server: $schema=../schema/values.schema.json
# A cluster in its own admin partition (Consul Enterprise); the servers run in another cluster.
# That cluster enables server.exposeService and global.adminPartitions, and provides the two Secrets below.
global:
  name: consul
  image: hashicorp/consul-enterprise:2.1.1-ent
  enableConsulNamespaces: true
  adminPartitions:
    enabled: true
    # any name but "default", which the servers use; a Job creates the partition
    name: team-1
  tls:
    enabled: true
    caCert:
      secretName: consul-ca-cert
      secretKey: tls.crt
  acls:
    manageSystemACLs: true
    bootstrapToken:
      secretName: consul-partitions-acl-token
      secretKey: token
server:
  enabled: false
externalServers:
  enabled: true
  # the address of the expose-servers Service in the servers' cluster
  hosts:
    - partitions.consul.example.com
  tlsServerName: server.dc1.consul
  k8sAuthMethodHost: https://team-1.kubernetes.example.com:6443
connectInject:
  enabled: true
