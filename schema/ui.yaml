description: The Consul web UI, which runs on the servers, and its Service and Ingress.
type: object
properties:
  enabled:
    $ref: "#/$defs/switch"
    default: "-"
    description: Enables the UI on the servers (`ui_config.enabled`); "-" inherits `global.enabled`.
  service:
    description: The Service of the UI.
    properties:
      enabled:
        type: boolean
        default: true
        description: >-
          Creates a Service for the UI that selects the server pods. Required by the Ingress. Without this Service,
          reach the UI through the server Service or port forwarding.
      type:
        $ref: "#/$defs/serviceType"
        default: null
        description: >-
          Type of the UI Service; null means ClusterIP. LoadBalancer exposes the UI outside the cluster, so also enable
          ACLs and TLS.
      port:
        description: Ports of the UI's Service.
        properties:
          http:
            $ref: "#/$defs/port"
            default: 80
            description: >-
              HTTP port of the UI Service; omitted if TLS and `httpsOnly` are enabled. The UI's Ingress requires port
              80.
          https:
            $ref: "#/$defs/port"
            default: 443
            description: HTTPS port of the UI Service, if TLS is enabled. The UI's Ingress requires port 443.
      nodePort:
        description: Static node ports for a NodePort Service; null lets Kubernetes choose.
        properties:
          http:
            $ref: "#/$defs/nodePort"
            default: null
            description: Node port for the UI over HTTP, if `service.type` is NodePort; null lets Kubernetes choose.
            examples: [30080]
          https:
            $ref: "#/$defs/nodePort"
            default: null
            description: Node port for the UI over HTTPS, if `service.type` is NodePort; null lets Kubernetes choose.
            examples: [30443]
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for the UI Service, such as cloud load balancer options.
      additionalSpec:
        $ref: "#/$defs/additionalSpec"
        x-templated: true
        default: null
        description: Additional fields for the UI Service's `spec`, as a map or a YAML string.
        examples:
          - {loadBalancerSourceRanges: [10.0.0.0/8]}
  ingress:
    description: An Ingress for the UI.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Creates an Ingress for the UI Service. Requires at least one host, and an ingress controller in the cluster.
      ingressClassName:
        $ref: "#/$defs/name"
        default: ""
        description: Class of the Ingress (`ingressClassName`); empty uses the cluster's default.
        examples: [nginx]
      pathType:
        enum: [Prefix, Exact, ImplementationSpecific]
        default: Prefix
        description: >-
          How the Ingress matches paths (`pathType`): Prefix matches by path segment, Exact matches the whole path, and
          ImplementationSpecific depends on the ingress controller.
      hosts:
        type: [array, "null"]
        default: []
        description: >-
          Hosts and paths that route to the UI; each host becomes one Ingress rule. A host without paths uses `/`.
        items:
          type: object
          properties:
            host:
              type: [string, "null"]
              pattern: '^(([*][.])?[a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*)?$'
              patternErrorMessage: a lowercase hostname, such as consul.example.com or *.example.com
              description: Hostname; a leading `*.` matches one subdomain level.
            paths:
              type: [array, "null"]
              items: {$ref: "#/$defs/absolutePath"}
              description: Paths on this host that route to the UI; usually `/`.
        examples:
          - [{host: consul.example.com, paths: [/]}]
        defaultSnippets:
          - label: host
            description: One host with all its paths
            body: [{host: "${1:consul.example.com}", paths: [/]}]
      tls:
        type: [array, "null"]
        default: []
        description: TLS certificates for the Ingress and the hosts that they cover (the Ingress's `tls`).
        items:
          type: object
          properties:
            hosts:
              type: [array, "null"]
              items: {type: string}
              description: Hostnames in the certificate.
            secretName:
              $ref: "#/$defs/name"
              description: Secret of type `kubernetes.io/tls` with the certificate.
        examples:
          - [{hosts: [consul.example.com], secretName: consul-ui-tls}]
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: >-
          Annotations for the Ingress, such as ingress controller options. If TLS is enabled, configure the controller
          to use HTTPS for the backend.
        examples:
          - {nginx.ingress.kubernetes.io/backend-protocol: HTTPS}
  metrics:
    description: Service metrics graphs in the UI.
    properties:
      enabled:
        $ref: "#/$defs/switch"
        default: "-"
        description: >-
          Shows service metrics in the UI, which queries Prometheus through the servers; "-" inherits
          `global.metrics.enabled`.
      provider:
        type: [string, "null"]
        pattern: '^[a-z0-9_-]*$'
        patternErrorMessage: lowercase letters, digits, "_" and "-"
        default: prometheus
        description: Metrics provider for the UI (`ui_config.metrics_provider`); only `prometheus` is built in.
        examples: [prometheus]
      baseURL:
        $ref: "#/$defs/url"
        default: http://prometheus-server
        description: >-
          Prometheus URL, as reachable from the servers, which proxy the UI's queries
          (`ui_config.metrics_proxy.base_url`). The default matches the demo Prometheus server.
        examples: ["http://prometheus-server.monitoring.svc:9090"]
  dashboardURLTemplates:
    description: Links from the UI to dashboards.
    properties:
      service:
        type: [string, "null"]
        pattern: '^(https?://[^\n]+)?$'
        patternErrorMessage: a URL that starts with http:// or https://
        default: ""
        description: >-
          URL of a dashboard for a service (`ui_config.dashboard_url_templates.service`), with placeholders that the UI
          fills in.
        examples: ["https://grafana.example.com/d/services?var-service={{Service.Name}}&var-dc={{Datacenter}}"]
