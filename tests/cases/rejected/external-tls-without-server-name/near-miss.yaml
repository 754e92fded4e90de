global:
  enabled: false
  tls:
    enabled: true
    caCert: {secretName: consul-ca}
externalServers:
  enabled: true
  hosts: [consul.example.com]
