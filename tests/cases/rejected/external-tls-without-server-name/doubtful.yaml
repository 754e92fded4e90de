global:
  enabled: false
  tls:
    enabled: true
    caCert: {secretName: consul-ca}
externalServers:
  enabled: true
  hosts: [10.0.0.1]
