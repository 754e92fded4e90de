global:
  metrics:
    enabled: true
    enableAgentMetrics: true
    datadog:
      dogstatsd:
        enabled: true
server:
  extraConfig: '{"telemetry": {"statsite_address": "127.0.0.1:8125"}}'
