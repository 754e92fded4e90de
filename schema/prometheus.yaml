description: >-
  A demo Prometheus server: one pod without persistent storage. Not for production.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: >-
      Deploys the demo Prometheus server, which scrapes pods with `prometheus.io` annotations. Point
      `ui.metrics.baseURL` at this server to see metrics in the Consul UI.
