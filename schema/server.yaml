description: The Consul servers, a StatefulSet with one persistent volume per server.
type: object
properties:
  enabled:
    $ref: "#/$defs/switch"
    default: "-"
    description: >-
      Runs Consul servers in this release; "-" inherits `global.enabled`. Disable it to use `externalServers` or another
      cluster's servers.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: Log level of the servers (`log_level`); empty uses `global.logLevel`.
  image:
    $ref: "#/$defs/optionalImage"
    default: null
    description: >-
      Image for the servers; overrides `global.image`. Use it to run the servers on a different version than the client
      agents during an upgrade.
  replicas:
    $ref: "#/$defs/replicas"
    # every agent's configuration lists one address per server
    maximum: 1000
    default: 1
    description: >-
      Number of servers. Use 3 or 5; an even number tolerates no more failures than the odd number below it. Scaling up
      is safe, but scaling down can lose quorum.
    examples: [3, 5]
  bootstrapExpect:
    type: [integer, "null"]
    minimum: 0
    default: null
    description: >-
      Number of servers that must join before a leader is elected (`bootstrap_expect`); null uses `replicas`. Must be at
      least `replicas`, and higher only if servers outside this release also join.
    examples: [3]
  serverCert:
    description: An existing server certificate.
    properties:
      secretName:
        $ref: "#/$defs/secretName"
        default: null
        description: >-
          Secret of type `kubernetes.io/tls` with the server certificate and key, or the Vault path that issues them. If
          set, the chart generates no certificates, so `global.tls.caCert` is required. The certificate must cover
          `server.<datacenter>.<domain>`, the server Service's names, and their subdomains.
        examples: [consul-server-cert, pki_int/issue/consul-server]
  exposeGossipAndRPCPorts:
    type: boolean
    default: false
    description: >-
      Exposes the servers' gossip, RPC and gRPC ports on their nodes (`hostPort` 8300 to 8302 and 8502) and advertises
      the node IP, so that agents outside the cluster can join. If `connectInject` or `syncCatalog` is enabled, also
      exposes the HTTP API port (8501, or 8500 without TLS), because these components then connect to the node IP. Each
      node can run only one server.
  ports:
    description: Configurable server ports.
    properties:
      serflan:
        description: LAN gossip, which agents use within the datacenter.
        properties:
          port:
            $ref: "#/$defs/port"
            default: 8301
            description: >-
              TCP and UDP port for LAN gossip (`ports.serf_lan`). Change it if exposed servers share nodes with client
              agents that use host ports.
            examples: [9301]
  storage:
    $ref: "#/$defs/quantity"
    default: 10Gi
    description: >-
      Size of each server's volume. The size is immutable in an existing StatefulSet; resize the PVCs directly instead.
    examples: [10Gi, 100Gi]
  storageClass:
    $ref: "#/$defs/name"
    default: null
    description: >-
      StorageClass of the server volumes; null uses the cluster's default. The StorageClass is immutable in an existing
      StatefulSet.
    examples: [ssd]
  persistentVolumeClaimRetentionPolicy:
    type: [object, "null"]
    default: null
    description: >-
      What happens to the server PVCs when the StatefulSet is deleted or scaled down
      (`persistentVolumeClaimRetentionPolicy`); null retains the PVCs. Requires Kubernetes 1.23 or later.
    properties:
      whenDeleted:
        enum: [Retain, Delete]
        description: What happens to the PVCs when the StatefulSet is deleted. Delete destroys Consul's data.
      whenScaled:
        enum: [Retain, Delete]
        description: What happens to the PVCs of removed servers when the StatefulSet is scaled down.
    examples:
      - {whenDeleted: Retain, whenScaled: Delete}
  connect:
    type: boolean
    default: true
    description: >-
      Enables the service mesh certificate authority on the servers (`connect.enabled`). Required by sidecar injection
      and gateways.
  enableAgentDebug:
    type: boolean
    default: false
    description: >-
      Enables the servers' profiling endpoints (`enable_debug`). Do not also set `enable_debug` in `extraConfig`.
  serviceAccount:
    description: The servers' ServiceAccount.
    properties:
      annotations:
        $ref: "#/$defs/serviceAccountAnnotations"
        x-templated: true
        default: null
        description: Annotations for the server ServiceAccount, such as a cloud identity for auto-join or snapshots.
  resources:
    $ref: "#/$defs/resources"
    x-subject: each server
    x-templated: true
    description: >-
      CPU and memory for the server container, as a map or a YAML string. The defaults are only suitable for evaluation.
      Servers keep all state in memory, and need several cores and several GiB in production.
    default:
      requests: {memory: 200Mi, cpu: 100m}
      limits: {memory: 200Mi, cpu: 100m}
  securityContext:
    $ref: "#/$defs/podSecurityContext"
    x-subject: each server
    additionalProperties: false
    description: >-
      Security context of the server pods. The group must have write access to the data volume. Omitted on OpenShift,
      which assigns user and group IDs itself.
    default: {runAsNonRoot: true, runAsGroup: 1000, runAsUser: 100, fsGroup: 1000}
  containerSecurityContext:
    description: Security contexts for individual containers; each replaces the chart's default.
    type: [object, "null"]
    properties:
      server:
        $ref: "#/$defs/containerSecurityContext"
        default: null
        description: Security context of the server container; null uses the chart's restrictive default.
      aclInit:
        $ref: "#/$defs/containerSecurityContext"
        default: null
        description: Security context for the ACL Jobs' containers; null uses the chart's restrictive default.
      tlsInit:
        $ref: "#/$defs/containerSecurityContext"
        default: null
        description: >-
          Security context of the containers in the Jobs that create and delete certificates; null uses the chart's
          restrictive default.
  updatePartition:
    type: integer
    minimum: 0
    maximum: 2147483647
    default: 0
    description: >-
      Stages a rolling update: only servers with an ordinal of at least this number are updated
      (`rollingUpdate.partition`). The ACL Jobs do not run while the value is above 0. Lower the value step by step
      during an upgrade.
    examples: [2]
  disruptionBudget:
    description: The PodDisruptionBudget that limits voluntary disruptions of the servers.
    properties:
      enabled:
        type: boolean
        default: true
        description: Creates a PodDisruptionBudget for the servers, so that node drains preserve quorum.
      maxUnavailable:
        type: [integer, "null"]
        minimum: 0
        maximum: 2147483647
        default: null
        description: >-
          Number of servers that may be unavailable at once. null or 0 derives the number from `replicas`, so that
          quorum is preserved.
  extraConfig:
    $ref: "#/$defs/extraConfig"
    x-templated: true
    default: "{}\n"
    description: >-
      Additional Consul configuration for the servers, as a map or a JSON string. Loaded after the chart's
      configuration. Options that have a dedicated chart value, such as `enable_debug` or `telemetry.prefix_filter`, are
      rejected.
  extraVolumes:
    type: [array, "null"]
    items: {$ref: "#/$defs/volume"}
    default: []
    description: >-
      Secrets and ConfigMaps to mount in the servers at `/consul/userconfig/<name>`; with `load`, their files are loaded
      as agent configuration.
    examples:
      - [{type: secret, name: consul-federation, load: true, items: [{key: serverConfigJSON, path: config.json}]}]
  extraContainers:
    type: [array, "null"]
    items: {$ref: "#/$defs/container"}
    default: []
    description: >-
      Additional containers for each server pod, in the format of a pod's `containers`, for example for backups or log
      shipping. They share the pod's network and can mount its volumes.
    examples:
      - [{name: sidecar, image: "busybox:1.36", command: [sleep, infinity]}]
  affinity:
    $ref: "#/$defs/affinity"
    x-templated: true
    default: |
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: {{ template "consul.name" . }}
                release: "{{ .Release.Name }}"
                component: server
            topologyKey: kubernetes.io/hostname
    description: >-
      Affinity rules for the server pods. The default allows one server per node, so some servers will stay Pending if
      there are fewer nodes than replicas; null removes the rule.
  tolerations:
    $ref: "#/$defs/tolerations"
    x-templated: true
    default: ""
    description: Tolerations for the server pods, as a list or a YAML string, for example to run on dedicated nodes.
  topologySpreadConstraints:
    $ref: "#/$defs/topologySpreadConstraints"
    x-templated: true
    default: ""
    description: >-
      Topology spread constraints for the server pods, as a list or a YAML string. Three servers in three zones survive
      the loss of a zone.
  nodeSelector:
    $ref: "#/$defs/nodeSelector"
    x-templated: true
    default: null
    description: >-
      Node selector for the server pods, as a map or a YAML string. A volume that is bound to a node or zone restricts
      scheduling further.
  priorityClassName:
    $ref: "#/$defs/name"
    default: ""
    description: PriorityClass name for the server pods; empty uses the cluster's default priority.
    examples: [system-cluster-critical]
  extraLabels:
    $ref: "#/$defs/labels"
    default: null
    description: >-
      Additional labels for the server pods, merged with `global.extraLabels`. Changing them triggers a rolling update
      of the servers.
  annotations:
    $ref: "#/$defs/annotations"
    x-templated: true
    default: null
    description: >-
      Annotations for the server pods, as a map or a YAML string. Changing them triggers a rolling update of the
      servers.
  exposeService:
    description: A Service that exposes the servers to client agents and admin partitions outside this cluster.
    properties:
      enabled:
        $ref: "#/$defs/switch"
        default: "-"
        description: >-
          Creates an additional Service that exposes the servers to admin partitions, dataplanes and agents outside the
          cluster; "-" inherits `global.adminPartitions.enabled`.
      type:
        $ref: "#/$defs/serviceType"
        default: LoadBalancer
        description: >-
          Type of the Service that exposes the servers. Use LoadBalancer or NodePort for access from outside the
          cluster.
      nodePort:
        description: Static node ports for a NodePort Service; null lets Kubernetes choose.
        properties:
          http:
            $ref: "#/$defs/nodePort"
            default: null
            description: >-
              Node port for the servers' HTTP API (8500), if plain HTTP is enabled; null lets Kubernetes choose.
            examples: [30500]
          https:
            $ref: "#/$defs/nodePort"
            default: null
            description: Node port for the servers' HTTPS API (8501), if TLS is enabled; null lets Kubernetes choose.
            examples: [30501]
          serf:
            $ref: "#/$defs/nodePort"
            default: null
            description: >-
              Node port for LAN gossip (8301), which client agents outside the cluster need; null lets Kubernetes
              choose.
            examples: [30301]
          rpc:
            $ref: "#/$defs/nodePort"
            default: null
            description: >-
              Node port for the servers' RPC (8300), which client agents outside the cluster need; null lets Kubernetes
              choose.
            examples: [30300]
          grpc:
            $ref: "#/$defs/nodePort"
            default: null
            description: >-
              Node port for gRPC (8502), which dataplanes outside the cluster use; null lets Kubernetes choose.
            examples: [30502]
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for the Service that exposes the servers, such as cloud load balancer options.
  service:
    description: The headless Service that pods use to discover the servers.
    properties:
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for the servers' headless Service, as a map or a YAML string.
  extraEnvironmentVars:
    $ref: "#/$defs/env"
    default: {}
    description: Environment variables for the server container, such as proxy settings or cloud credentials.
  snapshotAgent:
    description: >-
      The snapshot agent (Consul Enterprise), a sidecar in each server pod that periodically backs up Consul's state.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Runs the snapshot agent in the server pods. Requires an Enterprise image and license, and usually
          `configSecret` to specify the snapshot destination.
      interval:
        $ref: "#/$defs/duration"
        default: 1h
        description: >-
          Time between snapshots (`-interval`), as a duration such as `1h`. Changes made since the last snapshot cannot
          be restored.
        examples: [1h, 30m]
      configSecret:
        $ref: "#/$defs/secretRef"
        description: Configuration of the snapshot agent, which may hold credentials.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the snapshot agent's JSON configuration. Requires `secretKey`. If null,
              snapshots are saved to the local disk.
            examples: [consul-snapshot-agent]
          secretKey:
            description: Key of the snapshot agent's configuration in the Secret (or its field in Vault).
            examples: [config]
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: the snapshot agent
        description: CPU and memory for the snapshot agent's container.
        default:
          requests: {memory: 50Mi, cpu: 50m}
          limits: {memory: 50Mi, cpu: 50m}
      caCert:
        $ref: "#/$defs/certificate"
        default: null
        description: >-
          Additional PEM-encoded CA certificate for the snapshot agent to trust, for example for a self-hosted
          S3-compatible store.
        examples: ["-----BEGIN CERTIFICATE-----\nMIIC…\n-----END CERTIFICATE-----\n"]
      extraEnvironmentVars:
        $ref: "#/$defs/env"
        default: {}
        description: >-
          Environment variables for the snapshot agent's container, such as the credentials or the region of a cloud
          store.
      extraVolumes:
        type: [array, "null"]
        items: {$ref: "#/$defs/volume"}
        default: []
        description: Secrets and ConfigMaps to mount in the snapshot agent's container at `/consul/userconfig/<name>`.
        examples:
          - [{type: secret, name: storage-credentials}]
  auditLogs:
    description: Audit logging (Consul Enterprise).
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Enables audit logging on the servers (`audit.enabled`). Requires Consul Enterprise,
          `global.acls.manageSystemACLs` and at least one sink.
      sinks:
        type: [array, "null"]
        default: []
        description: >-
          Audit log destinations; each becomes a named entry in `audit.sink`. The path must be on a volume that the
          servers can write to.
        items:
          type: object
          required: [name]
          properties:
            name:
              type: string
              description: Name of the audit log sink.
            type:
              enum: [file]
              description: Type of the sink; Consul supports only `file`.
            format:
              enum: [json]
              description: Format of the audit log entries; Consul supports only `json`.
            delivery_guarantee:
              enum: [best-effort]
              description: Delivery guarantee for audit entries.
            path:
              $ref: "#/$defs/absolutePath"
              description: Path of the audit log file.
            mode:
              type: [string, integer]
              pattern: '^[0-7]{3,4}$'
              patternErrorMessage: permissions in octal, such as "0600"
              description: Permissions of the audit log file, in octal.
            rotate_bytes:
              type: integer
              minimum: 0
              description: Size in bytes at which the audit log is rotated.
            rotate_duration:
              $ref: "#/$defs/duration"
              description: Time after which the audit log is rotated.
            rotate_max_files:
              type: integer
              minimum: 0
              description: Number of rotated audit log files to keep; 0 keeps all files.
        examples:
          - - name: audit
              type: file
              format: json
              delivery_guarantee: best-effort
              path: /consul/data/audit.json
              rotate_duration: 24h
              rotate_max_files: 15
              rotate_bytes: 25165824
  limits:
    description: Limits that protect the servers from overload (the agent's `limits`).
    properties:
      requestLimits:
        description: Per-server rate limits for requests from all clients combined (`limits.request_limits`).
        properties:
          mode:
            enum: [disabled, permissive, enforce]
            default: disabled
            description: >-
              How servers handle requests above the rate limits (`request_limits.mode`): disabled ignores the limits,
              permissive only logs the requests, and enforce rejects them. Start with permissive.
          readRate:
            type: [integer, number]
            minimum: -1
            default: -1
            description: >-
              Read requests per second that each server allows before `requestLimits.mode` applies (`read_rate`); -1
              means no limit.
            examples: [500]
          writeRate:
            type: [integer, number]
            minimum: -1
            default: -1
            description: >-
              Write requests per second that each server allows before `requestLimits.mode` applies (`write_rate`); -1
              means no limit.
            examples: [200]
