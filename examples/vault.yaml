# yaml-language-server: $schema=../schema/values.schema.json
# The servers' certificates, the gossip key and the ACL bootstrap token are in Vault, and pods fetch them through Vault's agent
# injector. docs/guides/vault.md has the commands that prepare Vault, and names the two Secrets that stay in Kubernetes.
global:
  name: consul
  secretsBackend:
    vault:
      enabled: true
      # roles in Vault's Kubernetes auth method, one for each kind of pod
      consulServerRole: consul-server
      consulClientRole: consul-client
      consulCARole: consul-ca
      manageSystemACLsRole: consul-acl-init
  tls:
    enabled: true
    # agents and sidecars get their certificates from the servers; Vault issues only server certificates
    enableAutoEncrypt: true
    caCert:
      # with Vault, secretName is a Vault path
      secretName: pki/cert/ca
  acls:
    manageSystemACLs: true
    bootstrapToken:
      secretName: consul/data/secret/bootstrap
      secretKey: token
  gossipEncryption:
    secretName: consul/data/secret/gossip
    secretKey: key
server:
  replicas: 3
  serverCert:
    # the path that issues the servers' certificate
    secretName: pki/issue/consul-server
connectInject:
  enabled: true
