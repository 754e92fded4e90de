description: >-
  Ingress gateways route external traffic into the mesh, as configured by an IngressGateway resource. Requires
  `connectInject`. Consul's API gateway (`connectInject.apiGateway`) supersedes ingress gateways.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: Deploys the ingress gateways listed in `gateways`. Requires `connectInject.enabled`.
    deprecated: true
    deprecationMessage: >-
      Consul's ingress gateways get no new features and will be removed; use API gateways (connectInject.apiGateway)
      instead.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: Log level of the ingress gateways (`-log-level` of consul-dataplane); empty uses `global.logLevel`.
  defaults:
    description: Defaults for every entry in `gateways`.
    properties:
      replicas:
        $ref: "#/$defs/replicas"
        default: 1
        description: Number of pods for each ingress gateway. Use at least 2 to keep serving traffic if a node fails.
      autoscaling:
        description: >-
          A HorizontalPodAutoscaler for each ingress gateway. Requires a metrics server in the cluster. Not available in
          the official chart.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Enables autoscaling for each ingress gateway. The Deployment then omits `replicas`, so that an upgrade
              does not reset the replica count.
          minReplicas:
            $ref: "#/$defs/minReplicas"
            default: null
            description: Minimum number of pods for each ingress gateway; null uses `replicas`.
          maxReplicas:
            $ref: "#/$defs/maxReplicas"
            default: 5
            description: Maximum number of pods for each ingress gateway.
          metrics:
            $ref: "#/$defs/autoscalingMetrics"
            default: [{resource: {name: cpu, target: {averageUtilization: 80, type: Utilization}}, type: Resource}]
            description: >-
              Metrics that determine the number of pods for each ingress gateway. A `Utilization` target requires a
              matching entry in `resources.requests`.
      service:
        description: The Kubernetes Service for each gateway.
        properties:
          type:
            $ref: "#/$defs/serviceType"
            default: ClusterIP
            description: >-
              Service type for each gateway. If the type is NodePort, the first port requires a `nodePort`, which the
              gateway registers in Consul.
          ports:
            type: array
            default: [{port: 8080, nodePort: null}, {port: 8443, nodePort: null}]
            description: >-
              Service ports for each gateway; each targets the same port on the pods. The first port is registered in
              Consul. `service.ports` in an entry of `gateways` replaces this list entirely.
            items:
              type: object
              properties:
                port:
                  type: [integer, "null"]
                  minimum: 1
                  maximum: 65535
                  description: Port of the Service and of the gateway's listener.
                nodePort:
                  $ref: "#/$defs/nodePort"
                  description: Node port for a Service of type NodePort or LoadBalancer; null lets Kubernetes choose.
            examples: [[{port: 8080}, {port: 8443}]]
          annotations:
            $ref: "#/$defs/annotations"
            x-templated: true
            default: null
            description: >-
              Annotations for each ingress gateway's Service, as a map or a YAML string, such as cloud load balancer
              options.
          additionalSpec:
            $ref: "#/$defs/additionalSpec"
            x-templated: true
            default: null
            description: Additional fields for each ingress gateway's Service (`spec`), as a map or a YAML string.
            examples: [{externalTrafficPolicy: Local}]
      serviceAccount:
        description: The ServiceAccount of each gateway.
        properties:
          annotations:
            $ref: "#/$defs/serviceAccountAnnotations"
            x-templated: true
            default: null
            description: Annotations for each ingress gateway's ServiceAccount, as a map or a YAML string.
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: each ingress gateway
        default: {requests: {memory: 100Mi, cpu: 100m}, limits: {memory: 100Mi, cpu: 100m}}
        description: CPU and memory for each gateway's container.
      affinity:
        $ref: "#/$defs/affinity"
        x-templated: true
        default: null
        description: Affinity rules for each ingress gateway's pods, as a map or a YAML string.
      tolerations:
        $ref: "#/$defs/tolerations"
        x-templated: true
        default: null
        description: Tolerations for each ingress gateway's pods, as a list or a YAML string.
      topologySpreadConstraints:
        $ref: "#/$defs/topologySpreadConstraints"
        x-templated: true
        default: ""
        description: Topology spread constraints for each ingress gateway's pods, as a list or a YAML string.
      nodeSelector:
        $ref: "#/$defs/nodeSelector"
        x-templated: true
        default: null
        description: Node selector for each ingress gateway, as a map or a YAML string.
      priorityClassName:
        $ref: "#/$defs/name"
        default: ""
        description: PriorityClass name for each ingress gateway's pods; empty uses the cluster's default priority.
      terminationGracePeriodSeconds:
        type: [integer, "null"]
        minimum: 0
        default: 10
        description: >-
          Seconds that each gateway pod has to finish requests before it is killed (`terminationGracePeriodSeconds`).
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for each ingress gateway's pods, as a map or a YAML string.
      consulNamespace:
        $ref: "#/$defs/consulNamespace"
        default: default
        description: >-
          Consul namespace that each ingress gateway registers in. Requires Consul Enterprise and
          `global.enableConsulNamespaces`.
  gateways:
    type: array
    default: [{name: ingress-gateway}]
    description: >-
      The ingress gateways, each with its own Deployment. Every entry requires a unique name and inherits unset values
      from `defaults`. Setting this list replaces the default gateway.
    items:
      type: object
      description: A gateway. Values that it omits are inherited from `defaults`.
      required: [name]
      properties:
        name:
          type: string
          minLength: 1
          maxLength: 63
          pattern: '^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$'
          patternErrorMessage: lowercase letters, digits and "-" (part of a Kubernetes object name)
          description: Consul service name of the gateway, and the name suffix of its Kubernetes objects.
        replicas:
          $ref: "#/$defs/replicas"
          description: Number of pods for this gateway. Overrides `defaults`.
        autoscaling:
          description: >-
            A HorizontalPodAutoscaler for this gateway. Requires a metrics server in the cluster. Unset values are
            inherited from `defaults`.
          properties:
            enabled:
              type: boolean
              description: >-
                Enables autoscaling for this gateway. The Deployment then omits `replicas`, so that an upgrade does not
                reset the replica count.
            minReplicas:
              $ref: "#/$defs/minReplicas"
              description: Minimum number of pods for this gateway.
            maxReplicas:
              $ref: "#/$defs/maxReplicas"
              description: Maximum number of pods for this gateway.
            metrics:
              $ref: "#/$defs/autoscalingMetrics"
              description: >-
                Metrics that determine the number of pods for this gateway. A `Utilization` target requires a matching
                entry in `resources.requests`.
        service:
          description: The Kubernetes Service for this gateway. Unset values are inherited from `defaults`.
          properties:
            type:
              $ref: "#/$defs/serviceType"
              description: >-
                Service type for this gateway. If the type is NodePort, the first port requires a `nodePort`, which the
                gateway registers in Consul. Overrides `defaults`.
            ports:
              type: [array, "null"]
              description: >-
                Service ports for this gateway; each targets the same port on the pods. The first port is registered in
                Consul. Replaces the list in `defaults` entirely.
              items:
                type: object
                properties:
                  port:
                    type: [integer, "null"]
                    minimum: 1
                    maximum: 65535
                    description: Port of the Service and of the gateway's listener.
                  nodePort:
                    $ref: "#/$defs/nodePort"
                    description: Node port for a Service of type NodePort or LoadBalancer; null lets Kubernetes choose.
              examples: [[{port: 8080}, {port: 8443}]]
            annotations:
              $ref: "#/$defs/annotations"
              x-templated: true
              description: >-
                Annotations for the Service, as a map or a YAML string. Merged with the annotations in `defaults`.
            additionalSpec:
              $ref: "#/$defs/additionalSpec"
              x-templated: true
              description: Additional fields for the Service's `spec`, as a map or a YAML string. Overrides `defaults`.
              examples: [{externalTrafficPolicy: Local}]
        serviceAccount:
          description: The ServiceAccount of this gateway.
          properties:
            annotations:
              $ref: "#/$defs/serviceAccountAnnotations"
              x-templated: true
              description: >-
                Annotations for the ServiceAccount, as a map or a YAML string. Merged with the annotations in
                `defaults`.
        resources:
          $ref: "#/$defs/resourcesMap"
          description: CPU and memory for this gateway's container. Overrides `defaults`.
        affinity:
          $ref: "#/$defs/affinity"
          x-templated: true
          description: Affinity rules for this gateway's pods, as a map or a YAML string. Overrides `defaults`.
        tolerations:
          $ref: "#/$defs/tolerations"
          x-templated: true
          description: Tolerations for this gateway's pods, as a list or a YAML string. Overrides `defaults`.
        topologySpreadConstraints:
          $ref: "#/$defs/topologySpreadConstraints"
          x-templated: true
          description: >-
            Topology spread constraints for this gateway's pods, as a list or a YAML string. Overrides `defaults`.
        nodeSelector:
          $ref: "#/$defs/nodeSelector"
          x-templated: true
          description: Node selector for this gateway, as a map or a YAML string. Overrides `defaults`.
        priorityClassName:
          $ref: "#/$defs/name"
          description: >-
            PriorityClass name for this gateway's pods. Overrides `defaults.priorityClassName`.
        terminationGracePeriodSeconds:
          type: [integer, "null"]
          minimum: 0
          description: >-
            Seconds that this gateway's pods have to finish requests before they are killed
            (`terminationGracePeriodSeconds`). Overrides `defaults`.
        annotations:
          $ref: "#/$defs/annotations"
          x-templated: true
          description: >-
            Annotations for this gateway's pods, as a map or a YAML string. Merged with the annotations in `defaults`.
        consulNamespace:
          $ref: "#/$defs/consulNamespace"
          description: >-
            Consul namespace that this gateway registers in. Requires Consul Enterprise and
            `global.enableConsulNamespaces`. Overrides `defaults`.
    examples: [[{name: ingress-gateway}, {name: ingress-internal, replicas: 2}]]
