# Values shared by all clusters.
global:
  name: consul
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
server:
  replicas: 3
connectInject:
  enabled: true
