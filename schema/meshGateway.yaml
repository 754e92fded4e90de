description: >-
  Mesh gateways carry mesh traffic between datacenters, partitions and peers. They require `connectInject`, and are
  required for federation and peering.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: >-
      Deploys the mesh gateways. Requires `connectInject.enabled`. Required by `global.federation` and `global.peering`.
      To route services through the gateways, use a ProxyDefaults, ServiceDefaults or Mesh resource.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: Log level of the mesh gateways (`-log-level` of consul-dataplane); empty uses `global.logLevel`.
  replicas:
    $ref: "#/$defs/replicas"
    default: 1
    description: Number of gateway pods. Use at least 2 to keep serving traffic if a node fails.
  autoscaling:
    description: >-
      A HorizontalPodAutoscaler for the mesh gateways. Requires a metrics server in the cluster. Not available in the
      official chart.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Enables autoscaling for the mesh gateways. The Deployment then omits `replicas`, so that an upgrade does not
          reset the replica count.
      minReplicas:
        $ref: "#/$defs/minReplicas"
        default: null
        description: Minimum number of pods for the mesh gateways; null uses `replicas`.
      maxReplicas:
        $ref: "#/$defs/maxReplicas"
        default: 5
        description: Maximum number of pods for the mesh gateways.
      metrics:
        $ref: "#/$defs/autoscalingMetrics"
        default: [{resource: {name: cpu, target: {averageUtilization: 80, type: Utilization}}, type: Resource}]
        description: >-
          Metrics that determine the number of pods for the mesh gateways. A `Utilization` target requires a matching
          entry in `resources.requests`.
  wanAddress:
    description: The WAN address that the gateways register in Consul for other datacenters to connect to.
    properties:
      source:
        enum: [Service, NodeIP, NodeName, Static]
        default: Service
        description: >-
          Source of the WAN address: the gateway's Kubernetes Service, the IP address or name of the pod's node, or
          `wanAddress.static`.
        enumDescriptions:
          - The Service's external address (LoadBalancer), cluster IP (ClusterIP) or the node's address (NodePort)
          - The node's IP address; expose the gateway with meshGateway.hostPort or hostNetwork
          - The node's name; expose the gateway with meshGateway.hostPort or hostNetwork
          - The value of wanAddress.static
      port:
        $ref: "#/$defs/portOrText"
        default: 443
        description: >-
          WAN port to register in Consul. Ignored if `source` is Service, which registers the Service's port (or node
          port).
      static:
        type: [string, "null"]
        pattern: '^[^ \t\r\n/]*$'
        patternErrorMessage: a hostname or an IP address
        default: ""
        description: >-
          IP address or DNS name to register; required if `source` is Static. It is used verbatim, so other datacenters
          must be able to reach the gateways at this address.
        examples: [mesh.dc1.example.com, 203.0.113.10]
  service:
    description: The Kubernetes Service for the gateways.
    properties:
      type:
        $ref: "#/$defs/serviceType"
        default: LoadBalancer
        description: >-
          Type of the gateways' Service. `nodePort` is required if the type is NodePort and `wanAddress.source` is
          Service.
      port:
        $ref: "#/$defs/port"
        default: 443
        description: >-
          Port of the gateways' Service, which targets `containerPort`. Other datacenters connect to this port if
          `wanAddress.source` is Service.
      nodePort:
        $ref: "#/$defs/nodePort"
        default: null
        description: >-
          Node port of the gateways' Service; null lets Kubernetes choose. Required if the type is NodePort and
          `wanAddress.source` is Service, because the node port is registered in Consul.
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: >-
          Annotations for the gateways' Service, as a map or a YAML string, such as cloud load balancer options.
      additionalSpec:
        $ref: "#/$defs/additionalSpec"
        x-templated: true
        default: null
        description: Additional fields for the mesh gateways' Service (`spec`), as a map or a YAML string.
        examples: [{externalTrafficPolicy: Local}]
  hostNetwork:
    type: [boolean, "null"]
    default: false
    description: Runs the gateway pods on the host network. Also set `dnsPolicy` to ClusterFirstWithHostNet.
  dnsPolicy:
    $ref: "#/$defs/dnsPolicy"
    default: null
    description: DNS policy of the gateway pods (`dnsPolicy`); null uses the Kubernetes default, ClusterFirst.
  consulServiceName:
    type: string
    default: mesh-gateway
    maxLength: 64
    pattern: '^([A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?$'
    patternErrorMessage: letters, digits and "-" (a Consul name)
    description: >-
      Consul service name of the gateways. Must be `mesh-gateway` if `global.acls.manageSystemACLs` is enabled, because
      the ACL token is only valid for that name.
  containerPort:
    $ref: "#/$defs/optionalPort"
    default: 8443
    description: >-
      Port that the gateway container listens on, and that the Service and `hostPort` target. With `hostNetwork`, the
      port is bound on the node.
  hostPort:
    $ref: "#/$defs/optionalPort"
    default: null
    description: >-
      Host port for the gateway (`hostPort`), which limits each node to one gateway pod; null opens no host port. Set it
      if `wanAddress.source` is NodeIP or NodeName.
  serviceAccount:
    description: The gateways' ServiceAccount.
    properties:
      annotations:
        $ref: "#/$defs/serviceAccountAnnotations"
        x-templated: true
        default: null
        description: Annotations for the gateways' ServiceAccount, as a map or a YAML string.
  resources:
    $ref: "#/$defs/resources"
    x-subject: each mesh gateway
    x-templated: true
    description: CPU and memory for the gateway's container, as a map or a YAML string.
    default:
      requests: {memory: 100Mi, cpu: 100m}
      limits: {memory: 100Mi, cpu: 100m}
  initServiceInitContainer:
    description: The init container that registers the gateway in Consul.
    properties:
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: the init container of each mesh gateway
        description: CPU and memory for the gateway's init container.
        default:
          requests: {memory: 50Mi, cpu: 50m}
          limits: {memory: 50Mi, cpu: 50m}
  affinity:
    $ref: "#/$defs/affinity"
    x-templated: true
    default: null
    description: Affinity rules for the gateway pods, as a map or a YAML string.
  tolerations:
    $ref: "#/$defs/tolerations"
    x-templated: true
    default: null
    description: Tolerations for the gateway pods, as a list or a YAML string.
  topologySpreadConstraints:
    $ref: "#/$defs/topologySpreadConstraints"
    x-templated: true
    default: ""
    description: Topology spread constraints for the gateway pods, as a list or a YAML string.
  nodeSelector:
    $ref: "#/$defs/nodeSelector"
    x-templated: true
    default: null
    description: Node selector for the gateways, as a map or a YAML string.
  priorityClassName:
    $ref: "#/$defs/name"
    default: ""
    description: >-
      PriorityClass name for the mesh gateway pods (`priorityClassName`); empty uses the cluster's default priority.
  annotations:
    $ref: "#/$defs/annotations"
    x-templated: true
    default: null
    description: Annotations for the mesh gateway pods, as a map or a YAML string.
