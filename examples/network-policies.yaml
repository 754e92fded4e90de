# A NetworkPolicy for each component, with TLS, ACLs and gateways: docs/guides/network-policies.md.
global:
  name: consul
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
  networkPolicies:
    enabled: true
server:
  replicas: 3
connectInject:
  enabled: true
meshGateway:
  enabled: true
terminatingGateways:
  enabled: true
