# OTLP does not depend on Datadog's other metrics.
values:
  global:
    metrics: {datadog: {otlp: {enabled: true, protocol: grpc}}}
  telemetryCollector: {enabled: true}
lenient: true
objects:
  Deployment/mesh-consul-telemetry-collector:
    says: ['"name": "HOST_IP"', "$HOST_IP:4317"]
