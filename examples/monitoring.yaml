# Metrics for kube-prometheus-stack, with TLS and ACLs: docs/guides/monitoring.md.
global:
  name: consul
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
  metrics:
    enabled: true
    enableAgentMetrics: true
    # use the same metric names on all servers
    disableAgentHostName: true
    podMonitors:
      enabled: true
      # the Helm release of Prometheus
      labels:
        release: kube-prometheus-stack
      # a token that you create after the first installation
      tokenSecret:
        secretName: consul-metrics-token
server:
  replicas: 3
connectInject:
  enabled: true
meshGateway:
  enabled: true
