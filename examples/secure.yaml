# yaml-language-server: $schema=../schema/values.schema.json
# Secure by default: TLS, ACLs, gossip encryption and namespaces (which require an Enterprise license).
# Without a license, omit image, enableConsulNamespaces and enterpriseLicense.
global:
  name: consul
  image: hashicorp/consul-enterprise:2.1.1-ent
  enableConsulNamespaces: true
  tls:
    # a Job creates the CA and the server certificate; to bring your own, see caCert and caKey
    enabled: true
    # close the plain HTTP port
    httpsOnly: true
  acls:
    # a Job creates the bootstrap token (Secret consul-bootstrap-acl-token) and a role for each component
    manageSystemACLs: true
  gossipEncryption:
    # a Job generates the key once
    autoGenerate: true
  enterpriseLicense:
    # kubectl create secret generic consul-license --from-file=key=consul.hclic
    secretName: consul-license
    secretKey: key
server:
  replicas: 3
connectInject:
  enabled: true
  # every new pod goes through the webhook, so run more than one replica
  replicas: 3
