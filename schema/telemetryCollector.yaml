description: >-
  A Deployment that receives telemetry from the mesh proxies and forwards it over OTLP. It runs in the mesh, so it
  requires `connectInject`.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: >-
      Deploys the telemetry collector and configures injected proxies to send telemetry to it. Requires
      `connectInject.enabled`. Required by `global.metrics.datadog.otlp`.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: Log level of the collector's proxy and init container; empty uses `global.logLevel`.
  image:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul-telemetry-collector:0.0.2
    description: Image for the telemetry collector. Must not be empty, because there is no global fallback.
    minLength: 1
  resources:
    $ref: "#/$defs/resourcesMap"
    x-subject: the collector
    description: CPU and memory for the collector's container.
    default:
      requests: {memory: 512Mi, cpu: 1000m}
      limits: {memory: 512Mi, cpu: 1000m}
  replicas:
    $ref: "#/$defs/replicas"
    default: 1
    description: >-
      Number of collector pods. Sidecars send telemetry to any replica; one replica is enough for most clusters.
  customExporterConfig:
    type: [object, string, "null"]
    default: null
    x-templated: true
    x-holds: json
    description: >-
      Collector configuration, as a map or a JSON string, such as the endpoint of your own OpenTelemetry collector. It
      is stored in a ConfigMap and mounted into the pods.
    examples:
      - |
        {"http_collector_endpoint": "http://otel-collector.observability:4318"}
  service:
    description: The Kubernetes Service for the collector.
    properties:
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for the collector's Service, as a map or a YAML string.
  serviceAccount:
    description: The collector's ServiceAccount.
    properties:
      annotations:
        $ref: "#/$defs/serviceAccountAnnotations"
        x-templated: true
        default: null
        description: Annotations for the collector's ServiceAccount, as a map or a YAML string.
  initContainer:
    description: The init container that registers the collector in Consul.
    type: [object, "null"]
    properties:
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: the collector's init container
        default: {}
        description: CPU and memory for the collector's init container; an empty map sets no requests or limits.
        examples: [{requests: {memory: 25Mi, cpu: 50m}, limits: {memory: 150Mi}}]
  nodeSelector:
    $ref: "#/$defs/nodeSelector"
    x-templated: true
    default: null
    description: Node selector for the collector, as a map or a YAML string.
  priorityClassName:
    $ref: "#/$defs/name"
    default: ""
    description: >-
      PriorityClass name for the collector's pods (`priorityClassName`); empty uses the cluster's default priority.
  extraEnvironmentVars:
    $ref: "#/$defs/env"
    default: {}
    description: Additional environment variables for the collector's container, as a map of name to value.
