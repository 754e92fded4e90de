# The annotation follows a pinned control plane image, so adopting an older patch release does not restart the collector.
values:
  global: {imageK8S: "hashicorp/consul-k8s-control-plane:2.1.0"}
  telemetryCollector: {enabled: true}
lenient: true
objects:
  Deployment/mesh-consul-telemetry-collector:
    says: ['connect-k8s-version": "2.1.0"']
