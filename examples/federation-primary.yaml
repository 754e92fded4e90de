# yaml-language-server: $schema=../schema/values.schema.json
# The primary of two federated datacenters; it creates the Secret that the secondary needs.
# After installing, copy the Secret:
#   kubectl get secret consul-federation --output yaml > consul-federation.yaml
#   kubectl --context dc2 apply -f consul-federation.yaml
global:
  name: consul
  datacenter: dc1
  tls:
    # federation requires TLS and ACLs with a shared root of trust
    enabled: true
  acls:
    manageSystemACLs: true
    # the token that the secondary uses to replicate ACLs
    createReplicationToken: true
  gossipEncryption:
    autoGenerate: true
  federation:
    enabled: true
    createFederationSecret: true
server:
  replicas: 3
connectInject:
  enabled: true
meshGateway:
  # all traffic between the datacenters goes through the mesh gateways
  enabled: true
  replicas: 3
