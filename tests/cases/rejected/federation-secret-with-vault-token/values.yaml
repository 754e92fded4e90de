global:
  tls:
    enabled: true
    caCert:
      secretName: pki/cert/ca
    caKey:
      secretName: consul-ca-key
      secretKey: tls.key
  acls:
    manageSystemACLs: true
    createReplicationToken: true
    replicationToken:
      secretName: consul/data/secret/replication
      secretKey: token
  secretsBackend:
    vault:
      enabled: true
      consulServerRole: consul-server
      consulCARole: consul-ca
      manageSystemACLsRole: server-acl-init
  federation:
    enabled: true
    createFederationSecret: true
server:
  serverCert:
    secretName: pki/issue/consul-server
meshGateway:
  enabled: true
