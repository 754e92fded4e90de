description: >-
  Terminating gateways connect the mesh to external services, as configured by a TerminatingGateway resource. Requires
  `connectInject`.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: Deploys the terminating gateways listed in `gateways`. Requires `connectInject.enabled`.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: ""
    description: Log level of the terminating gateways (`-log-level` of consul-dataplane); empty uses `global.logLevel`.
  defaults:
    description: Defaults for every entry in `gateways`.
    properties:
      replicas:
        $ref: "#/$defs/replicas"
        default: 1
        description: >-
          Number of pods for each terminating gateway. Use at least 2 to keep serving traffic if a node fails.
      autoscaling:
        description: >-
          A HorizontalPodAutoscaler for each terminating gateway. Requires a metrics server in the cluster. Not
          available in the official chart.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Enables autoscaling for each terminating gateway. The Deployment then omits `replicas`, so that an upgrade
              does not reset the replica count.
          minReplicas:
            $ref: "#/$defs/minReplicas"
            default: null
            description: Minimum number of pods for each terminating gateway; null uses `replicas`.
          maxReplicas:
            $ref: "#/$defs/maxReplicas"
            default: 5
            description: Maximum number of pods for each terminating gateway.
          metrics:
            $ref: "#/$defs/autoscalingMetrics"
            default: [{resource: {name: cpu, target: {averageUtilization: 80, type: Utilization}}, type: Resource}]
            description: >-
              Metrics that determine the number of pods for each terminating gateway. A `Utilization` target requires a
              matching entry in `resources.requests`.
      extraVolumes:
        type: array
        default: []
        items: {$ref: "#/$defs/volume"}
        description: >-
          Secrets and ConfigMaps to mount in each gateway's pods at `/consul/userconfig/<name>`, such as certificates
          for the external services.
        examples: [[{type: secret, name: backend-certs, items: [{key: ca.crt, path: ca.pem}]}]]
      credentialInjection:
        since: "2.1"
        not_built: true
        type: object
        default: {
            "enabled": false,
            "source": "vault",
            "secretName": "",
            "processorImage": "",
            "vaultAgentImage": "",
            "processorConfigMap": "",
            "vaultAgentConfigMap": "",
            "vaultAddress": "",
            "vaultNamespace": "",
            "vaultCAConfigMap": "",
            "tokenAudience": "",
            "tokenExpirationSeconds": null,
            "drainSeconds": null
          }
        description: Credential injection for requests to external services. chartgen does not support this feature.
      serviceAccount:
        description: The ServiceAccount of each gateway.
        properties:
          annotations:
            $ref: "#/$defs/serviceAccountAnnotations"
            x-templated: true
            default: null
            description: Annotations for each terminating gateway's ServiceAccount, as a map or a YAML string.
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: each terminating gateway
        default: {requests: {memory: 100Mi, cpu: 100m}, limits: {memory: 100Mi, cpu: 100m}}
        description: CPU and memory for each gateway's container.
      affinity:
        $ref: "#/$defs/affinity"
        x-templated: true
        default: null
        description: Affinity rules for each terminating gateway's pods, as a map or a YAML string.
      tolerations:
        $ref: "#/$defs/tolerations"
        x-templated: true
        default: null
        description: Tolerations for each terminating gateway's pods, as a list or a YAML string.
      topologySpreadConstraints:
        $ref: "#/$defs/topologySpreadConstraints"
        x-templated: true
        default: ""
        description: Topology spread constraints for each terminating gateway's pods, as a list or a YAML string.
      nodeSelector:
        $ref: "#/$defs/nodeSelector"
        x-templated: true
        default: null
        description: Node selector for each terminating gateway, as a map or a YAML string.
      priorityClassName:
        $ref: "#/$defs/name"
        default: ""
        description: PriorityClass name for each terminating gateway's pods; empty uses the cluster's default priority.
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for each terminating gateway's pods, as a map or a YAML string.
      consulNamespace:
        $ref: "#/$defs/consulNamespace"
        default: default
        description: >-
          Consul namespace that each terminating gateway registers in. Requires Consul Enterprise and
          `global.enableConsulNamespaces`.
  gateways:
    type: array
    default: [{name: terminating-gateway}]
    description: >-
      The terminating gateways, each with its own Deployment. Every entry requires a unique name and inherits unset
      values from `defaults`. Setting this list replaces the default gateway.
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
          description: >-
            Consul service name of the gateway, and the name suffix of its Kubernetes objects. Must differ from all
            ingress gateway names, even if ingress gateways are disabled.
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
        extraVolumes:
          type: [array, "null"]
          items: {$ref: "#/$defs/volume"}
          description: >-
            Secrets and ConfigMaps to mount in this gateway's pods at `/consul/userconfig/<name>`, such as certificates
            for the external services. Overrides `defaults`.
          examples: [[{type: secret, name: backend-certs, items: [{key: ca.crt, path: ca.pem}]}]]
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
    examples: [[{name: terminating-gateway}, {name: terminating-internal, replicas: 2}]]
