description: >-
  Catalog sync, which syncs services between Kubernetes and Consul in one or both directions, so that each side can
  discover the other's services.
type: object
properties:
  enabled:
    $ref: "#/$defs/switch"
    default: false
    description: >-
      Deploys catalog sync; "-" inherits `global.enabled`. `toConsul` and `toK8S` control the sync directions.
  cleanupNodeOnRemoval:
    type: boolean
    default: false
    description: >-
      Runs a hook Job that deregisters the synced services and their node from Consul when the release is uninstalled or
      an upgrade disables catalog sync.
  image:
    $ref: "#/$defs/optionalImage"
    default: null
    description: Image for catalog sync; overrides `global.imageK8S`. Keep its version compatible with the servers.
  default:
    type: boolean
    default: true
    description: >-
      Syncs every Service to Consul unless an annotation opts out (`-k8s-default-sync`). If false, only Services
      annotated with `consul.hashicorp.com/service-sync: "true"` are synced.
  priorityClassName:
    $ref: "#/$defs/name"
    default: ""
    description: >-
      PriorityClass name for the catalog sync pod (`priorityClassName`); empty uses the cluster's default priority.
  toConsul:
    type: boolean
    default: true
    description: Syncs Kubernetes Services to Consul (`-to-consul`).
  toK8S:
    type: boolean
    default: true
    description: >-
      Syncs Consul services to Kubernetes as ExternalName Services (`-to-k8s`). If false, catalog sync also loses
      permission to write Services.
  k8sPrefix:
    type: [string, "null"]
    pattern: '^([a-z][a-z0-9-]*)?$'
    patternErrorMessage: lowercase letters, digits and "-" (a Service name prefix)
    default: null
    description: Name prefix for Services synced from Consul to Kubernetes (`-k8s-service-prefix`).
    examples: [consul-]
  k8sAllowNamespaces:
    $ref: "#/$defs/namespaces"
    default: ["*"]
    description: >-
      Kubernetes namespaces whose Services are synced to Consul (`-allow-k8s-namespace`); `*` matches all namespaces,
      and an empty list matches none. `k8sDenyNamespaces` takes precedence.
    examples: [["*"], [shop, billing]]
  k8sDenyNamespaces:
    $ref: "#/$defs/namespaces"
    default: [kube-system, kube-public]
    description: >-
      Kubernetes namespaces whose Services are never synced to Consul, even if they are allowed (`-deny-k8s-namespace`).
    examples: [[kube-system, kube-public, monitoring]]
  k8sSourceNamespace:
    $ref: "#/$defs/namespaceName"
    default: null
    deprecated: true
    deprecationMessage: use k8sAllowNamespaces and k8sDenyNamespaces
    description: >-
      A single Kubernetes namespace to sync Services from (`-k8s-source-namespace`); null syncs from all namespaces that
      `k8sAllowNamespaces` and `k8sDenyNamespaces` permit.
    examples: [shop]
  consulNamespaces:
    description: >-
      How synced Services map to Consul namespaces. Requires Consul Enterprise and `global.enableConsulNamespaces`.
    properties:
      consulDestinationNamespace:
        $ref: "#/$defs/consulNamespace"
        default: default
        description: >-
          Consul namespace for all synced Services when `mirroringK8S` is disabled (`-consul-destination-namespace`).
          The namespace is created if missing; `system`, `universal`, `operator` and `root` are reserved.
      mirroringK8S:
        type: boolean
        default: true
        description: >-
          Syncs each Service to a Consul namespace named after its Kubernetes namespace, creating it if missing
          (`-enable-k8s-namespace-mirroring`). `consulDestinationNamespace` is then ignored.
      mirroringK8SPrefix:
        type: [string, "null"]
        pattern: '^([A-Za-z0-9][A-Za-z0-9-]*)?$'
        patternErrorMessage: letters, digits and "-" (a Consul namespace prefix)
        default: ""
        description: >-
          Prefix for the mirrored Consul namespaces of synced Services (`-k8s-namespace-mirroring-prefix`). For example,
          `k8s-` maps the Kubernetes namespace `team` to `k8s-team`.
        examples: [k8s-]
  addK8SNamespaceSuffix:
    type: boolean
    default: true
    description: >-
      Appends `-` and the Kubernetes namespace to each Service's name in Consul, so that Services with the same name in
      different namespaces do not collide (`-add-k8s-namespace-suffix`).
  consulPrefix:
    type: [string, "null"]
    default: null
    description: Name prefix for services synced from Kubernetes to Consul (`-consul-service-prefix`).
    examples: [k8s-]
  k8sTag:
    type: [string, "null"]
    default: null
    description: >-
      Consul tag for services synced from Kubernetes (`-consul-k8s-tag`); null means `k8s`. Catalog sync identifies its
      services by this tag, so changing the tag orphans the existing services.
    examples: [k8s-fra1]
  consulNodeName:
    type: [string, "null"]
    maxLength: 128
    pattern: '^[^ \t\r\n/]*$'
    patternErrorMessage: a Consul node name, without spaces or slashes
    default: k8s-sync
    description: >-
      Consul node that synced Services are registered on (`-consul-node-name`). Use a different name for each cluster
      that syncs to the same datacenter.
  syncClusterIPServices:
    type: boolean
    default: true
    description: >-
      Also syncs ClusterIP Services (`-sync-clusterip-services`). Disable it if pod IPs are not reachable from outside
      the cluster.
  syncLoadBalancerEndpoints:
    type: boolean
    default: false
    description: >-
      Registers the pod IPs of LoadBalancer Services instead of the load balancer address
      (`-sync-lb-services-endpoints`).
  metrics:
    description: Prometheus metrics for catalog sync.
    properties:
      enabled:
        $ref: "#/$defs/switch"
        default: false
        description: >-
          Exposes catalog sync metrics and adds Prometheus scrape annotations; "-" inherits `global.metrics.enabled`.
      port:
        $ref: "#/$defs/portOrText"
        default: null
        description: Metrics port of the catalog sync pod (`-metrics-port`); null means 20300.
        examples: [20300]
      path:
        $ref: "#/$defs/absolutePath"
        default: null
        description: >-
          Metrics path of the catalog sync pod, written to the annotation `prometheus.io/path`; null means `/metrics`.
        examples: [/metrics]
  ingress:
    description: Options for syncing Ingress addresses instead of Service addresses.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Registers the host of a Service's Ingress rather than the Service's own address (`-enable-ingress`).
      loadBalancerIPs:
        type: boolean
        default: false
        description: >-
          Registers the Ingress's load balancer IP instead of its host (`-loadBalancer-ips`). Requires
          `ingress.enabled`.
  nodePortSyncType:
    enum: [ExternalOnly, InternalOnly, ExternalFirst]
    default: ExternalFirst
    description: Which node addresses are registered for NodePort Services (`-node-port-sync-type`).
    enumDescriptions:
      - Only the node's external IP; nodes without an external IP are skipped
      - Only the node's internal IP
      - The node's external IP, falling back to its internal IP
  aclSyncToken:
    $ref: "#/$defs/secretRef"
    description: The ACL token for catalog sync (`CONSUL_ACL_TOKEN`), if `global.acls.manageSystemACLs` is disabled.
    properties:
      secretName:
        description: >-
          Secret in the release namespace with the ACL token for catalog sync, for ACLs that the chart does not manage.
          Requires `secretKey`.
      secretKey:
        description: Key of the catalog sync token in the Secret.
    default: {secretName: null, secretKey: null}
  nodeSelector:
    $ref: "#/$defs/nodeSelector"
    x-templated: true
    default: null
    description: Node selector for the catalog sync pod, as a map or a YAML string.
  affinity:
    $ref: "#/$defs/affinity"
    x-templated: true
    default: null
    description: Affinity rules for the catalog sync pod, as a map or a YAML string.
  tolerations:
    $ref: "#/$defs/tolerations"
    x-templated: true
    default: null
    description: Tolerations for the catalog sync pod, as a list or a YAML string.
  serviceAccount:
    description: The catalog sync ServiceAccount.
    properties:
      annotations:
        $ref: "#/$defs/serviceAccountAnnotations"
        x-templated: true
        default: null
        description: Annotations for the catalog sync ServiceAccount, as a map or a YAML string.
  resources:
    $ref: "#/$defs/resourcesMap"
    x-subject: catalog sync
    description: CPU and memory for the catalog sync container.
    default:
      requests: {memory: 50Mi, cpu: 50m}
      limits: {memory: 50Mi, cpu: 50m}
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: >-
      Log level of catalog sync (`-log-level`); empty uses `global.logLevel`. The debug level logs each synced service.
  consulWriteInterval:
    $ref: "#/$defs/duration"
    default: null
    description: >-
      Interval between writes to Consul (`-consul-write-interval`), as a duration such as `1m`; null means 30 seconds.
  extraLabels:
    $ref: "#/$defs/labels"
    default: null
    description: Additional labels for the catalog sync pod, merged with `global.extraLabels`.
  annotations:
    $ref: "#/$defs/annotations"
    x-templated: true
    default: null
    description: Annotations for the catalog sync pod, as a map or a YAML string.
