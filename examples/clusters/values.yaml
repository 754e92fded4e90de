# The values that all clusters share, and the defaults of the install-time values.
global:
  datacenter: dc1
  tls:
    enabled: true
  gossipEncryption:
    autoGenerate: true
server:
  replicas: 3
  storage: 10Gi
connectInject:
  enabled: true
