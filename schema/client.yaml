description: >-
  Consul client agents, one per node (a DaemonSet). Only applications that use a node-local agent need them; the service
  mesh does not.
type: object
properties:
  enabled:
    $ref: "#/$defs/switch"
    default: false
    description: >-
      Runs a client agent on every node (a DaemonSet); "-" inherits `global.enabled`. Sidecars and catalog sync connect
      directly to the servers, so enable client agents only for applications that need a node-local agent.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: Log level of the client agents (`log_level`); empty uses `global.logLevel`.
  image:
    $ref: "#/$defs/optionalImage"
    default: null
    description: >-
      Image for the client agents; overrides `global.image`. Client agents must not be newer than the servers.
  join:
    type: [array, "null"]
    items: {$ref: "#/$defs/agentAddress"}
    default: null
    description: >-
      Addresses, hostnames or cloud auto-join strings for the client agents to join (`-retry-join`). null joins this
      release's servers; `externalServers.hosts` is not used for joining. To join servers of another release in this
      cluster, use `provider=k8s namespace=consul label_selector="app=consul,component=server"`; the chart then allows
      the client agents to list pods in that namespace. Without `namespace=`, the client agents search the `default`
      namespace.
    examples:
      - ['provider=k8s namespace=consul label_selector="app=consul,component=server"']
      - ["provider=aws tag_key=consul tag_value=server", 10.0.0.10]
  dataDirectoryHostPath:
    $ref: "#/$defs/optionalHostPath"
    default: null
    description: >-
      Directory on the node for the agent's data, so that the data survives pod restarts; null uses an `emptyDir`
      volume.
    examples: [/opt/consul/data]
  grpc:
    type: boolean
    default: true
    description: Opens gRPC port 8502 on each node, for proxies that get their configuration from the client agent.
  nodeMeta:
    $ref: "#/$defs/nodeMeta"
    default:
      pod-name: ${HOSTNAME}
      host-ip: ${HOST_IP}
    description: Consul node metadata for each client agent (`-node-meta`). Additional keys are allowed.
    properties:
      pod-name:
        type: [string, "null"]
        description: Node metadata with the client pod's name; the variable is expanded when the pod starts.
      host-ip:
        type: [string, "null"]
        description: Node metadata with the Kubernetes node's IP address; the variable is expanded when the pod starts.
  exposeGossipPorts:
    type: boolean
    default: false
    description: >-
      Exposes the client agents' gossip port on their nodes (`hostPort` 8301) and advertises the node IP, so that agents
      outside the cluster can reach them.
  serviceAccount:
    description: The client ServiceAccount.
    properties:
      annotations:
        $ref: "#/$defs/serviceAccountAnnotations"
        x-templated: true
        default: null
        description: Annotations for the client ServiceAccount, such as a cloud identity for auto-join.
  resources:
    $ref: "#/$defs/resources"
    x-subject: each client
    x-templated: true
    description: CPU and memory for the client container, as a map or a YAML string.
    default:
      requests: {memory: 100Mi, cpu: 100m}
      limits: {memory: 100Mi, cpu: 100m}
  securityContext:
    $ref: "#/$defs/podSecurityContext"
    x-subject: each client
    additionalProperties: false
    description: Security context of the client pods. Omitted on OpenShift, which assigns user and group IDs itself.
    default: {runAsNonRoot: true, runAsGroup: 1000, runAsUser: 100, fsGroup: 1000}
  containerSecurityContext:
    description: Security contexts for individual containers; each replaces the chart's default.
    type: [object, "null"]
    properties:
      client:
        $ref: "#/$defs/containerSecurityContext"
        default: null
        description: Security context of the client container; null uses the chart's restrictive default.
      aclInit:
        $ref: "#/$defs/containerSecurityContext"
        default: null
        description: >-
          Security context of the init container that performs the client agent's ACL login; null uses the chart's
          restrictive default.
      tlsInit:
        $ref: "#/$defs/containerSecurityContext"
        default: null
        description: >-
          Security context of the init container that creates the client certificate; null uses the chart's restrictive
          default.
  aclInit:
    description: The init container that performs the client agent's ACL login if ACLs are enabled.
    properties:
      startupStagger:
        description: A random delay before login, so that client agents that start together do not overload the servers.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Delays each client agent's login by a random time between `minSeconds` and `maxSeconds`, so that a large
              cluster does not request all tokens at once.
          minSeconds:
            type: integer
            minimum: 0
            default: 0
            description: >-
              Minimum delay in seconds before a client agent logs in. Used only with `startupStagger.enabled`.
          maxSeconds:
            type: integer
            minimum: 0
            default: 0
            description: Maximum delay in seconds before a client agent logs in; must be at least `minSeconds`.
            examples: [30]
  extraConfig:
    $ref: "#/$defs/extraConfig"
    x-templated: true
    default: "{}\n"
    description: >-
      Additional Consul configuration for the client agents, as a map or a JSON string. Loaded after the chart's
      configuration.
  extraVolumes:
    type: [array, "null"]
    items: {$ref: "#/$defs/volume"}
    default: []
    description: >-
      Secrets and ConfigMaps to mount in the client agents at `/consul/userconfig/<name>`; with `load`, their files are
      loaded as agent configuration.
    examples:
      - [{type: secret, name: consul-certs, load: false}]
  extraContainers:
    type: [array, "null"]
    items: {$ref: "#/$defs/container"}
    default: []
    description: >-
      Additional containers for each client pod, in the format of a pod's `containers`. The containers run on every node
      that has a client agent.
    examples:
      - [{name: sidecar, image: "busybox:1.36", command: [sleep, infinity]}]
  tolerations:
    $ref: "#/$defs/tolerations"
    x-templated: true
    default: ""
    description: >-
      Tolerations for the client pods and the federation Secret Job. Client agents run only on nodes whose taints they
      tolerate.
  nodeSelector:
    $ref: "#/$defs/nodeSelector"
    x-templated: true
    default: null
    description: Node selector for the client pods and the federation Secret Job.
  affinity:
    $ref: "#/$defs/affinity"
    x-templated: true
    default: null
    description: Affinity rules that determine which nodes run a client agent, as a map or a YAML string.
  priorityClassName:
    $ref: "#/$defs/name"
    default: ""
    description: PriorityClass name for the client pods; empty uses the cluster's default priority.
    examples: [system-node-critical]
  annotations:
    $ref: "#/$defs/annotations"
    x-templated: true
    default: null
    description: >-
      Annotations for the client pods, as a map or a YAML string. Changing them triggers a rolling update of the client
      agents.
  extraLabels:
    $ref: "#/$defs/labels"
    default: null
    description: Additional labels for the client pods, merged with `global.extraLabels`.
  extraEnvironmentVars:
    $ref: "#/$defs/env"
    default: {}
    description: >-
      Environment variables for the client container, such as proxy settings or credentials for cloud auto-join.
  dnsPolicy:
    $ref: "#/$defs/dnsPolicy"
    default: null
    description: >-
      DNS policy of the client pods (`dnsPolicy`); null uses the Kubernetes default. With `hostNetwork`, use
      ClusterFirstWithHostNet, or the client agents will not resolve cluster Services.
  hostNetwork:
    type: boolean
    default: false
    description: >-
      Runs the client pods on the host network (`hostNetwork`), for networks that do not support host ports. Usually
      combined with `dnsPolicy: ClusterFirstWithHostNet`.
  updateStrategy:
    $ref: "#/$defs/updateStrategy"
    x-templated: true
    default: null
    description: >-
      Update strategy of the client DaemonSet (`updateStrategy`); null uses the Kubernetes default, which replaces one
      pod at a time.
  livenessProbe:
    $ref: "#/$defs/probe"
    default: {}
    description: >-
      Liveness probe for the client agents (`livenessProbe`); an empty map adds no probe. The probe is used verbatim, so
      specify the handler as well as the timings.
    examples:
      - {tcpSocket: {port: 8301}, initialDelaySeconds: 60, periodSeconds: 10, failureThreshold: 5}
  readinessProbe:
    $ref: "#/$defs/probe"
    default: {}
    description: >-
      Readiness probe for the client agents (`readinessProbe`). It replaces the chart's probe, which checks for a
      leader, so specify the handler as well as the timings.
    examples:
      - {tcpSocket: {port: 8301}, initialDelaySeconds: 10, periodSeconds: 5}
