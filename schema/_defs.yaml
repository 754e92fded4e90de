# Definitions shared by several values; other files in this directory refer to them with `$ref: "#/$defs/<name>"`. Where
# the official chart expects a YAML string (often evaluated as a Helm template), a definition accepts both the string
# and the native map or list. null means unset.

switch:
  title: boolean or inherit
  description: true, false, or "-" to inherit from the parent value (usually `global.enabled`).
  enum: [true, false, "-"]

nullableString:
  title: optional string
  type: [string, "null"]

name:
  title: Kubernetes name
  description: The name of a Kubernetes object, consisting of lowercase letters, digits, `-` and `.`.
  type: [string, "null"]
  maxLength: 253
  pattern: '^([a-z0-9][a-z0-9.-]*)?$'
  patternErrorMessage: lowercase letters, digits, "-" and "." (a Kubernetes object name)

consulName:
  title: Consul name
  description: The name of a Consul namespace, partition or service. Use letters, digits and `-`.
  type: string
  maxLength: 64
  pattern: '^[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$'
  patternErrorMessage: letters, digits and "-" (a Consul name)

consulNamespace:
  title: Consul namespace
  description: The name of a Consul namespace, consisting of letters, digits and `-`.
  type: [string, "null"]
  maxLength: 64
  pattern: '^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)?$'
  patternErrorMessage: letters, digits and "-", starting and ending with a letter or digit (a Consul namespace)

namespaces:
  title: Kubernetes namespaces
  description: Kubernetes namespace names; `*` matches all namespaces.
  type: [array, "null"]
  items:
    type: string
    maxLength: 63
    pattern: '^([*]|[a-z0-9]([a-z0-9-]*[a-z0-9])?)?$'
    patternErrorMessage: a Kubernetes namespace (lowercase letters, digits and "-"), or * for all

secretName:
  title: Secret or Vault path
  description: Name of a Secret in the release namespace, or a Vault path if Vault is the secrets backend.
  type: [string, "null"]
  pattern: '^[^ \t\r\n]*$'
  patternErrorMessage: a Secret name or a Vault path, without spaces

secretKey:
  title: key in a Secret
  description: Key in the Secret, or field of the Vault secret.
  type: [string, "null"]
  pattern: '^[A-Za-z0-9._-]*$'
  patternErrorMessage: letters, digits, ".", "_" and "-" (a Secret key)

vaultRole:
  title: Vault role
  description: Name of a role in Vault's Kubernetes auth method.
  type: [string, "null"]
  pattern: '^[^ \t\r\n/]*$'
  patternErrorMessage: a Vault role name without spaces or slashes

vaultPath:
  title: Vault path
  description: Path of a mount or a namespace in Vault.
  type: [string, "null"]
  pattern: '^[^ \t\r\n]*$'
  patternErrorMessage: a Vault path, without spaces

url:
  title: URL
  description: A URL, including the `http://` or `https://` scheme.
  type: [string, "null"]
  pattern: '^(https?://[^ \t\r\n]+)?$'
  patternErrorMessage: a URL that starts with http:// or https://

# cloud auto-join strings, go-netaddrs commands and go-sockaddr templates may contain spaces
joinAddress:
  title: server address
  description: >-
    A hostname, an IP address, a cloud auto-join string (`provider=…`), a command (`exec=…`) or a go-sockaddr template.
  type: string
  pattern: '^((provider|exec)=.+|.*[{][{].*|[^ \t\r\n/]+)$'
  patternErrorMessage: a hostname or address without scheme or spaces, or provider=... for cloud auto-join

# the agent recognizes provider= anywhere in the string
agentAddress:
  title: server address
  description: A hostname, an IP address, a cloud auto-join string (`provider=…`) or a go-sockaddr template.
  type: string
  pattern: '^(.*provider=.+|exec=.+|.*[{][{].*|[^ \t\r\n/]+)$'
  patternErrorMessage: a hostname or address without scheme or spaces, or provider=... for cloud auto-join

hostOrUrl:
  title: address
  description: A hostname or IP address, with an optional scheme and port.
  type: [string, "null"]
  pattern: '^[^ \t\r\n]*$'
  patternErrorMessage: an address without spaces, such as https://k8s.example.com:443

certificate:
  title: certificate
  description: A PEM-encoded certificate, written as a block scalar.
  type: [string, "null"]
  pattern: '(^$|-----BEGIN ([A-Z]+ )*CERTIFICATE-----)'
  patternErrorMessage: a PEM certificate that starts with -----BEGIN CERTIFICATE-----

dnsName:
  title: DNS name
  description: A hostname; a leading `*.` matches one subdomain level.
  type: string
  pattern: '^([*][.])?[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?([.][A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?)*[.]?$'
  patternErrorMessage: a hostname such as consul.example.com or *.example.com

absolutePath:
  title: absolute path
  description: An absolute file system path or URL path.
  type: [string, "null"]
  pattern: '^(/[^\n]*)?$'
  patternErrorMessage: a path that starts with /

hostPath:
  title: host path
  description: An absolute path on the node, without `..`.
  type: string
  pattern: '^(/([^/.\n][^/\n]*|\.([^/.\n][^/\n]*)?|\.\.[^/\n]+)?)+$'
  patternErrorMessage: an absolute path without ".." segments

optionalHostPath:
  title: optional host path
  description: An absolute path on the node, without `..`. Can be null.
  type: [string, "null"]
  pattern: '^(/([^/.\n][^/\n]*|\.([^/.\n][^/\n]*)?|\.\.[^/\n]+)?)*$'
  patternErrorMessage: an absolute path without ".." segments

namespaceName:
  title: Kubernetes namespace
  description: The name of a Kubernetes namespace, consisting of lowercase letters, digits and `-`.
  type: [string, "null"]
  maxLength: 63
  pattern: '^([a-z0-9]([a-z0-9-]*[a-z0-9])?)?$'
  patternErrorMessage: a Kubernetes namespace (lowercase letters, digits and "-")

quantity:
  title: Kubernetes quantity
  description: >-
    A quantity such as `500m` (CPU, in thousandths of a core), `2`, `256Mi` or `10Gi` (bytes, in powers of 1024).
  type: [string, number, "null"]
  minimum: 0
  pattern: '^[+]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$'
  patternErrorMessage: a Kubernetes quantity such as 500m, 2, 256Mi or 10Gi
  examples: [500m, 256Mi, 10Gi]

duration:
  title: Go duration
  description: A duration with a unit, such as `500ms`, `30s`, `5m` or `1h30m`.
  type: [string, "null"]
  pattern: '^(0|[+-]?(([0-9]+(\.[0-9]*)?|\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+)?$'
  patternErrorMessage: a duration with a unit, such as 500ms, 30s, 5m or 1h30m
  examples: [30s, 5m, 1h30m]

cidr:
  title: CIDR block
  description: A CIDR block such as `10.0.0.0/8` or `fd00::/8`.
  type: string
  pattern: '^((25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}/(3[0-2]|[12]?[0-9])|(([0-9A-Fa-f]{1,4}:){7}[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,7}:|([0-9A-Fa-f]{1,4}:){1,6}:[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,5}(:[0-9A-Fa-f]{1,4}){1,2}|([0-9A-Fa-f]{1,4}:){1,4}(:[0-9A-Fa-f]{1,4}){1,3}|([0-9A-Fa-f]{1,4}:){1,3}(:[0-9A-Fa-f]{1,4}){1,4}|([0-9A-Fa-f]{1,4}:){1,2}(:[0-9A-Fa-f]{1,4}){1,5}|[0-9A-Fa-f]{1,4}:(:[0-9A-Fa-f]{1,4}){1,6}|:(:[0-9A-Fa-f]{1,4}){1,7}|::)/(12[0-8]|1[01][0-9]|[1-9]?[0-9]))$'
  patternErrorMessage: a CIDR block such as 10.0.0.0/8 or fd00::/8

ipAddress:
  title: IP address
  description: An IPv4 or IPv6 address.
  type: [string, "null"]
  pattern: '^((25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}|([0-9A-Fa-f]{1,4}:){7}[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,7}:|([0-9A-Fa-f]{1,4}:){1,6}:[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,5}(:[0-9A-Fa-f]{1,4}){1,2}|([0-9A-Fa-f]{1,4}:){1,4}(:[0-9A-Fa-f]{1,4}){1,3}|([0-9A-Fa-f]{1,4}:){1,3}(:[0-9A-Fa-f]{1,4}){1,4}|([0-9A-Fa-f]{1,4}:){1,2}(:[0-9A-Fa-f]{1,4}){1,5}|[0-9A-Fa-f]{1,4}:(:[0-9A-Fa-f]{1,4}){1,6}|:(:[0-9A-Fa-f]{1,4}){1,7}|::)?$'
  patternErrorMessage: an IP address such as 10.0.0.10 or ::1

port:
  title: port
  description: A TCP or UDP port number, 1 to 65535.
  type: integer
  minimum: 1
  maximum: 65535

optionalPort:
  title: optional port
  description: A TCP or UDP port number, 1 to 65535. Can be null.
  type: [integer, "null"]
  minimum: 1
  maximum: 65535

# a port that is rendered into an argument or an annotation may also be a string
portOrText:
  title: port
  description: A TCP or UDP port number, 1 to 65535, as an integer or a string.
  type: [integer, string, "null"]
  minimum: 1
  maximum: 65535
  pattern: '^(0*([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?$'
  patternErrorMessage: a port number

intOrPercent:
  title: integer or percentage
  description: A number of pods, or a percentage such as `25%`.
  type: [integer, string, "null"]
  minimum: 0
  maximum: 2147483647
  pattern: '^((100|[0-9]{1,2})%)?$'
  patternErrorMessage: an integer, or a percentage up to 100%, such as 25%

nodePort:
  title: node port
  description: >-
    The port that every node opens for a NodePort or LoadBalancer Service. Must be in the cluster's node port range
    (30000 to 32767 by default); null lets Kubernetes choose.
  type: [integer, "null"]
  minimum: 1
  maximum: 65535
  examples: [30443]

imageReference:
  title: image reference
  description: A container image as `registry/repository:tag`, optionally pinned with `@sha256:…`.
  type: string
  pattern: '^[A-Za-z0-9][A-Za-z0-9._-]*(:[0-9]+)?(/[a-z0-9]+(([.]|_{1,2}|-+)[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9+._-]+:[A-Fa-f0-9]{32,})?$'
  patternErrorMessage: an image reference such as registry.example.com/consul:{version}

optionalImage:
  title: optional image reference
  description: A container image that overrides the global image; null uses the global image.
  type: [string, "null"]
  pattern: '^([A-Za-z0-9][A-Za-z0-9._-]*(:[0-9]+)?(/[a-z0-9]+(([.]|_{1,2}|-+)[a-z0-9]+)*)*(:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127})?(@[A-Za-z0-9+._-]+:[A-Fa-f0-9]{32,})?)?$'
  patternErrorMessage: an image reference such as registry.example.com/consul:{version}
  examples: ["registry.example.com/consul:{version}"]

imagePullSecrets:
  title: pull secrets
  description: Secrets in the release namespace with credentials for private registries.
  type: [array, "null"]
  items:
    type: object
    properties:
      name:
        $ref: "#/$defs/name"
        description: Name of a Secret of type `kubernetes.io/dockerconfigjson`.
  examples:
    - [{name: registry-credentials}]

pullPolicy:
  title: image pull policy
  description: >-
    When the kubelet pulls an image; empty uses the Kubernetes default (Always for `latest`, otherwise IfNotPresent).
  type: string
  enum: ["", IfNotPresent, Always, Never]

logLevel:
  title: log level
  description: Minimum severity of logged messages; empty inherits the level of the parent section.
  enum: ["", trace, debug, info, warn, error, TRACE, DEBUG, INFO, WARN, ERROR, null]

serviceType:
  title: Service type
  description: How Kubernetes exposes a Service; null means ClusterIP.
  enum: [ClusterIP, NodePort, LoadBalancer, ExternalName, "", null]

dnsPolicy:
  title: DNS policy
  description: DNS policy of the pods (`dnsPolicy`); null lets the chart choose.
  enum: [ClusterFirst, ClusterFirstWithHostNet, Default, "", null]

replicas:
  title: replicas
  description: Number of pods.
  type: integer
  minimum: 0
  maximum: 2147483647

secretRef:
  title: secret reference
  description: A Kubernetes Secret (or Vault path) and a key in it; set both or neither.
  type: object
  properties:
    secretName:
      $ref: "#/$defs/secretName"
      description: Name of the Secret in the release namespace, or the secret's path if Vault is the secrets backend.
    secretKey:
      $ref: "#/$defs/secretKey"
      description: Key in the Secret (or field of the Vault secret) that holds the value.
  examples:
    - {secretName: consul-secret, secretKey: value}

annotations:
  title: annotations
  description: Annotations as a map or a YAML string.
  type: [object, string, "null"]
  propertyNames: &annotationKey
    pattern: '^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?([.][A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$'
    patternErrorMessage: a key such as team or example.com/team
  additionalProperties: {type: [string, "null"]}
  examples:
    - {example.com/team: platform}
  defaultSnippets:
    - label: annotations
      description: A map of annotations
      body: {"${1:example.com/key}": "${2:value}"}

serviceAccountAnnotations:
  title: ServiceAccount annotations
  description: >-
    Annotations for the ServiceAccount, as a map or a YAML string. Cloud providers use them to grant a workload
    identity.
  type: [object, string, "null"]
  propertyNames: *annotationKey
  additionalProperties: {type: [string, "null"]}
  examples:
    - {iam.gke.io/gcp-service-account: consul@project.iam.gserviceaccount.com}

labels:
  title: labels
  description: Labels as a map; each value has at most 63 characters.
  type: [object, "null"]
  propertyNames: &labelKey
    pattern: '^([a-z0-9]([a-z0-9-]*[a-z0-9])?([.][a-z0-9]([a-z0-9-]*[a-z0-9])?)*/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$'
    patternErrorMessage: a key such as team or example.com/team
  additionalProperties: &labelValue
    type: string
    maxLength: 63
    pattern: '^([A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?)?$'
    patternErrorMessage: letters, digits, "-", "_" and ".", starting and ending with a letter or digit (a label value)
  examples:
    - {team: platform}

env:
  title: environment variables
  description: Environment variables as a map of name to value.
  type: [object, "null"]
  propertyNames:
    pattern: '^[ -<>-~]+$'
    patternErrorMessage: printable ASCII without "=" (an environment variable name)
  additionalProperties: {type: [string, number, boolean, "null"]}
  examples:
    - {HTTPS_PROXY: "http://proxy.example.com:3128", NO_PROXY: "127.0.0.1,10.0.0.0/8,.svc"}

nodeMeta:
  title: node metadata
  description: Consul node metadata, as a map. Keys may contain letters, digits, `_` and `-`.
  type: [object, "null"]
  propertyNames: &metaKey
    maxLength: 128
    pattern: '^[A-Za-z0-9_-]+$'
    patternErrorMessage: letters, digits, "_" and "-" (a node metadata key)
  additionalProperties:
    type: [string, number, boolean, "null"]
    maxLength: 512
  examples:
    - {rack: r12}

nodeSelector:
  title: node selector
  description: Node labels required for scheduling the pods (`nodeSelector`), as a map or a YAML string.
  type: [object, string, "null"]
  propertyNames: *labelKey
  additionalProperties: *labelValue
  examples:
    - {kubernetes.io/arch: amd64}
  defaultSnippets:
    - label: node label
      description: Nodes with a label
      body: {"${1:kubernetes.io/os}": "${2:linux}"}

tolerations:
  title: tolerations
  description: Tolerations for the pods (`tolerations`), as a list or a YAML string.
  type: [array, string, "null"]
  items: {$ref: "#/$defs/toleration"}
  examples:
    - [{key: dedicated, operator: Equal, value: consul, effect: NoSchedule}]
  defaultSnippets:
    - label: toleration
      description: Tolerate one taint
      body: [{key: "${1:dedicated}", operator: Equal, value: "${2:consul}", effect: NoSchedule}]

toleration:
  title: toleration
  type: object
  properties:
    key: {type: string, description: Taint key; omit it and use operator Exists to match every taint.}
    operator: {enum: [Exists, Equal, Lt, Gt], description: How the value is compared with the taint's value; defaults to Equal.}
    value: {type: string, description: Value of the taint.}
    effect: {enum: [NoSchedule, PreferNoSchedule, NoExecute, ""], description: Taint effect to match; omit it to match all effects.}
    tolerationSeconds: {type: integer, description: Seconds that the pod stays on a node with a NoExecute taint; unlimited if omitted.}

labelSelector: &labelSelector
  title: label selector
  type: object
  properties:
    matchLabels:
      type: object
      description: Labels that must all match.
      additionalProperties: {type: string}
    matchExpressions:
      type: array
      description: Requirements that must all be met.
      items:
        type: object
        required: [key, operator]
        properties:
          key: {type: string, description: Key of the label.}
          operator: {enum: [In, NotIn, Exists, DoesNotExist], description: How the label is compared.}
          values: {type: array, items: {type: string}, description: Label values for the In and NotIn operators.}

selectorOrText:
  <<: *labelSelector
  title: label selector
  description: A label selector, as a map or a YAML string.
  type: [object, string, "null"]

nodeSelectorTerm:
  title: node selector term
  type: object
  properties:
    matchExpressions: {$ref: "#/$defs/nodeSelectorRequirements", description: Conditions on the node's labels.}
    matchFields: {$ref: "#/$defs/nodeSelectorRequirements", description: Conditions on the node's fields.}

nodeSelectorRequirements:
  type: array
  items:
    type: object
    required: [key, operator]
    properties:
      key: {type: string, description: Key of the label or path of the field.}
      operator: {enum: [In, NotIn, Exists, DoesNotExist, Gt, Lt], description: How the label or field is compared.}
      values: {type: array, items: {type: string}, description: Values to compare the label or field with.}

podAffinityTerm:
  title: pod affinity term
  type: object
  required: [topologyKey]
  properties:
    labelSelector: {$ref: "#/$defs/labelSelector", description: Selects the pods that the rule applies to.}
    matchLabelKeys: {type: array, items: {type: string}, description: Keys of labels whose values must match the new pod's for the rule to apply.}
    mismatchLabelKeys: {type: array, items: {type: string}, description: Keys of labels whose values must differ from the new pod's for the rule to apply.}
    namespaceSelector: {$ref: "#/$defs/labelSelector", description: Selects the namespaces to search for matching pods.}
    namespaces: {type: array, items: {type: string}, description: Namespaces to search for matching pods.}
    topologyKey: {type: string, description: Node label that defines the topology domain.}

podAffinity:
  title: pod affinity
  type: [object, "null"]
  properties:
    requiredDuringSchedulingIgnoredDuringExecution:
      type: array
      description: Rules that must be met for the pod to be scheduled.
      items: {$ref: "#/$defs/podAffinityTerm"}
    preferredDuringSchedulingIgnoredDuringExecution:
      type: array
      description: Weighted scheduling preferences.
      items:
        type: object
        required: [weight, podAffinityTerm]
        properties:
          weight: {type: integer, minimum: 1, maximum: 100, description: Weight of the preference.}
          podAffinityTerm: {$ref: "#/$defs/podAffinityTerm", description: The preferred pod affinity term.}

affinity:
  title: affinity
  description: Affinity rules for the pods (`affinity`), as a map or a YAML string.
  type: [object, string, "null"]
  properties:
    nodeAffinity:
      type: [object, "null"]
      description: Scheduling rules based on node labels.
      properties:
        requiredDuringSchedulingIgnoredDuringExecution:
          type: object
          description: Rules that must be met for the pod to be scheduled.
          required: [nodeSelectorTerms]
          properties:
            nodeSelectorTerms:
              type: array
              description: Node selector terms; a node must match at least one.
              items: {$ref: "#/$defs/nodeSelectorTerm"}
        preferredDuringSchedulingIgnoredDuringExecution:
          type: array
          description: Weighted scheduling preferences.
          items:
            type: object
            required: [weight, preference]
            properties:
              weight: {type: integer, minimum: 1, maximum: 100, description: Weight of the preference.}
              preference: {$ref: "#/$defs/nodeSelectorTerm", description: The preferred node selector term.}
    podAffinity: {$ref: "#/$defs/podAffinity", description: Rules for scheduling near other pods.}
    podAntiAffinity: {$ref: "#/$defs/podAffinity", description: Rules for scheduling away from other pods.}
  examples:
    - podAntiAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              labelSelector: {matchLabels: {app: consul}}
              topologyKey: kubernetes.io/hostname
  defaultSnippets:
    - label: nodes with a label
      description: Require a node label
      body:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - {key: "${1:role}", operator: In, values: ["${2:consul}"]}

minReplicas:
  title: minimum replicas
  type: [integer, "null"]
  minimum: 1
  maximum: 2147483647

maxReplicas:
  title: maximum replicas
  type: integer
  minimum: 1
  maximum: 2147483647

autoscalingMetrics:
  title: autoscaler metrics
  description: Metrics that determine the replica count (`metrics` of an autoscaling/v2 HorizontalPodAutoscaler).
  type: array
  items:
    type: object
    required: [type]
    properties:
      type: {enum: [Resource, ContainerResource, Pods, Object, External], description: Where the metric comes from.}
      resource: {type: object, description: "CPU or memory of the pods (`name`) and its `target`."}
      containerResource: {type: object, description: "CPU or memory of one container (`container`, `name`) and its `target`."}
      pods: {type: object, description: "A metric of the pods and its `target`."}
      object: {type: object, description: "A metric of a Kubernetes object (`describedObject`) and its `target`."}
      external: {type: object, description: "A metric from outside the cluster and its `target`."}

topologySpreadConstraints:
  title: topology spread constraints
  description: >-
    Constraints for spreading the pods across zones or nodes (`topologySpreadConstraints`), as a list or a YAML string.
  type: [array, string, "null"]
  items:
    type: object
    required: [maxSkew, topologyKey, whenUnsatisfiable]
    properties:
      maxSkew: {type: integer, minimum: 1, maximum: 2147483647, description: Maximum difference in pod count between two topology domains.}
      topologyKey: {type: string, description: Node label that defines the topology domain.}
      whenUnsatisfiable: {enum: [DoNotSchedule, ScheduleAnyway], description: What the scheduler does if the constraint cannot be met.}
      labelSelector: {$ref: "#/$defs/labelSelector", description: Selects the pods to count in each topology domain.}
      matchLabelKeys: {type: array, items: {type: string}, description: Keys of labels whose values must match the new pod's for a pod to be counted.}
      minDomains: {type: integer, minimum: 1, maximum: 2147483647, description: Minimum number of eligible domains.}
      nodeAffinityPolicy: {enum: [Honor, Ignore], description: Whether node affinity limits the eligible domains.}
      nodeTaintsPolicy: {enum: [Honor, Ignore], description: Whether taints limit the eligible domains.}
  examples:
    - - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: consul, component: server}}
  defaultSnippets:
    - label: spread over zones
      description: Spread pods evenly across zones
      body:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: "${1|DoNotSchedule,ScheduleAnyway|}"
          labelSelector: {matchLabels: {app: "${2:consul}"}}

resources: &resources
  title: resources
  x-subject: the container
  description: >-
    CPU and memory requests and limits of a container (`resources`), as a map; some values also accept a YAML string.
    Quantities that you omit keep their defaults; null removes a default.
  type: [object, string, "null"]
  properties:
    requests:
      type: [object, "null"]
      description: Resources that the scheduler reserves for each pod.
      properties:
        memory:
          $ref: "#/$defs/quantity"
          description: Memory request for {subject}. The pod will stay Pending if no node has enough unreserved memory.
          examples: [256Mi]
        cpu:
          $ref: "#/$defs/quantity"
          description: CPU request for {subject}; 100m is a tenth of a core.
          examples: [100m]
        ephemeral-storage:
          $ref: "#/$defs/quantity"
          description: Local ephemeral storage request for {subject}.
          examples: [1Gi]
      # extended resources have a domain prefix, which distinguishes them from misspelled keys
      patternProperties:
        '^([a-z0-9.-]+/[A-Za-z0-9._-]+|hugepages-[0-9A-Za-z]+)$': {$ref: "#/$defs/quantity"}
    limits:
      type: [object, "null"]
      description: Maximum resources that the container may use.
      properties:
        memory:
          $ref: "#/$defs/quantity"
          description: >-
            Memory limit for {subject}. Above the limit, the container is OOM-killed and restarted; null sets no limit.
          examples: [512Mi]
        cpu:
          $ref: "#/$defs/quantity"
          description: CPU limit for {subject}. Above the limit, the container is throttled; null sets no limit.
          examples: ["1"]
        ephemeral-storage:
          $ref: "#/$defs/quantity"
          description: Local ephemeral storage limit for {subject}. Above the limit, the pod is evicted.
          examples: [2Gi]
      # extended resources have a domain prefix, which distinguishes them from misspelled keys
      patternProperties:
        '^([a-z0-9.-]+/[A-Za-z0-9._-]+|hugepages-[0-9A-Za-z]+)$': {$ref: "#/$defs/quantity"}
    claims:
      type: array
      description: Resource claims of the pod that this container uses.
      items:
        type: object
        properties:
          name: {type: string, description: Name of the claim in the pod.}
          request: {type: string, description: Name of the request in the claim.}
  defaultSnippets:
    - label: requests and limits
      description: Requests and limits of memory and CPU
      body:
        requests: {memory: "${1:100Mi}", cpu: "${2:100m}"}
        limits: {memory: "${3:100Mi}", cpu: "${4:100m}"}

resourcesMap:
  <<: *resources
  title: resources
  description: >-
    CPU and memory requests and limits of a container (`resources`). Quantities that you omit keep their defaults; null
    removes a default.
  type: [object, "null"]

seLinuxOptions:
  title: SELinux labels
  type: object
  properties:
    user: {type: string, description: SELinux user.}
    role: {type: string, description: SELinux role.}
    type: {type: string, description: SELinux type.}
    level: {type: string, description: SELinux level.}

securityProfile:
  title: security profile
  type: object
  required: [type]
  properties:
    type: {enum: [RuntimeDefault, Unconfined, Localhost], description: Where the profile comes from.}
    localhostProfile: {type: string, description: "Name of the profile on the node, with type Localhost."}

windowsOptions:
  title: Windows options
  type: object
  properties:
    gmsaCredentialSpec: {type: string, description: Credential specification of a group managed service account.}
    gmsaCredentialSpecName: {type: string, description: Name of the credential specification.}
    hostProcess: {type: boolean, description: Whether the container runs as a host process.}
    runAsUserName: {type: string, description: Windows user that the container runs as.}

podSecurityContext:
  title: pod security context
  x-subject: the container
  description: Pod-level security context (`securityContext`), which applies to all containers.
  type: [object, "null"]
  properties:
    runAsNonRoot: {type: [boolean, "null"], description: "Whether {subject} must run as a non-root user."}
    runAsGroup: {type: [integer, "null"], minimum: 0, maximum: 2147483647, description: "Group ID that the processes of {subject} run as."}
    runAsUser: {type: [integer, "null"], minimum: 0, maximum: 2147483647, description: "User ID that the processes of {subject} run as."}
    fsGroup: {type: [integer, "null"], minimum: 0, maximum: 2147483647, description: "Group ID that owns the volumes of {subject}, making them writable."}
    fsGroupChangePolicy: {enum: [OnRootMismatch, Always], description: When the ownership of a volume is changed.}
    supplementalGroups: {type: array, items: {type: integer, minimum: 0, maximum: 2147483647}, description: Additional group IDs of the processes.}
    supplementalGroupsPolicy: {enum: [Merge, Strict], description: Whether groups defined in the image are added.}
    seLinuxOptions: {$ref: "#/$defs/seLinuxOptions", description: SELinux labels.}
    seLinuxChangePolicy: {enum: [Recursive, MountOption], description: How a volume gets its SELinux label.}
    seccompProfile: {$ref: "#/$defs/securityProfile", description: Seccomp profile that restricts system calls.}
    appArmorProfile: {$ref: "#/$defs/securityProfile", description: AppArmor profile.}
    sysctls:
      type: array
      description: Kernel parameters of the pod.
      items:
        type: object
        required: [name]
        properties:
          name: {type: string, description: Name of the parameter.}
          value: {type: string, description: Value of the parameter.}
    windowsOptions: {$ref: "#/$defs/windowsOptions", description: Options for Windows nodes.}

containerSecurityContext:
  title: container security context
  description: Container-level security context (`securityContext`).
  type: [object, "null"]
  properties:
    allowPrivilegeEscalation: {type: boolean, description: Whether a process may gain more privileges than its parent.}
    privileged: {type: boolean, description: Whether the container runs in privileged mode.}
    readOnlyRootFilesystem: {type: boolean, description: Whether the root file system is read-only.}
    runAsNonRoot: {type: [boolean, "null"], description: Whether the container must run as a non-root user.}
    runAsGroup: {type: [integer, "null"], minimum: 0, maximum: 2147483647, description: Group ID of the processes.}
    runAsUser: {type: [integer, "null"], minimum: 0, maximum: 2147483647, description: User ID of the processes.}
    capabilities:
      type: object
      description: Linux capabilities to add to or drop from the container runtime's default set.
      properties:
        add: {type: array, items: {type: string}, description: Capabilities to add.}
        drop: {type: array, items: {type: string}, description: Capabilities to drop; ALL drops every capability.}
    procMount: {enum: [Default, Unmasked], description: How /proc is mounted.}
    seLinuxOptions: {$ref: "#/$defs/seLinuxOptions", description: SELinux labels.}
    seccompProfile: {$ref: "#/$defs/securityProfile", description: Seccomp profile that restricts system calls.}
    appArmorProfile: {$ref: "#/$defs/securityProfile", description: AppArmor profile.}
    windowsOptions: {$ref: "#/$defs/windowsOptions", description: Options for Windows nodes.}
  examples:
    - allowPrivilegeEscalation: false
      capabilities: {drop: [ALL]}
      runAsNonRoot: true
      seccompProfile: {type: RuntimeDefault}
  defaultSnippets:
    - label: restricted
      description: Meets the restricted Pod Security Standard
      body:
        allowPrivilegeEscalation: false
        capabilities: {drop: [ALL]}
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}

volume:
  title: extra volume
  description: >-
    A Secret or ConfigMap to mount at `/consul/userconfig/<name>`. With `load`, the agent reads its files as
    configuration.
  type: object
  properties:
    type: {enum: [secret, configMap], description: Kind of the object to mount.}
    name:
      type: string
      minLength: 1
      pattern: '^[a-z0-9][a-z0-9.-]*$'
      patternErrorMessage: lowercase letters, digits, "-" and "." (a Kubernetes object name)
      description: Name of the Secret or ConfigMap.
    items:
      type: [array, "null"]
      description: Keys to mount; all keys if omitted.
      items:
        type: object
        properties:
          key: {type: string, description: Key in the Secret or ConfigMap.}
          path: {type: string, description: File path relative to the mount point.}
    load: {type: [boolean, "null"], description: Whether Consul reads the mounted files as configuration.}
  required: [type, name]
  examples:
    - {type: secret, name: consul-certs, load: false}
  defaultSnippets:
    - label: secret volume
      description: Mount a Secret
      body: {type: "${1|secret,configMap|}", name: "${2:name}"}

httpHeaders:
  type: array
  items:
    type: object
    properties:
      name: {type: string, description: Name of the header.}
      value: {type: string, description: Value of the header.}

probeHandlers:
  title: action
  type: object
  properties:
    exec:
      type: object
      description: Run a command in the container.
      properties:
        command: {type: array, items: {type: string}, description: The command and its arguments.}
    httpGet: {$ref: "#/$defs/httpGet", description: Send an HTTP GET request.}
    tcpSocket: {$ref: "#/$defs/tcpSocket", description: Open a TCP connection.}
    sleep:
      type: object
      description: Pause for a fixed time.
      properties:
        seconds: {type: integer, description: Seconds to sleep.}

httpGet:
  type: object
  required: [port]
  properties:
    path: {type: string, description: Path of the URL.}
    port: {type: [integer, string], description: Number or name of the port.}
    host: {type: string, description: Host to connect to; defaults to the pod IP.}
    scheme: {enum: [HTTP, HTTPS], description: Network protocol to use.}
    httpHeaders: {$ref: "#/$defs/httpHeaders", description: Headers of the request.}

tcpSocket:
  type: object
  required: [port]
  properties:
    port: {type: [integer, string], description: Number or name of the port.}
    host: {type: string, description: Host to connect to; defaults to the pod IP.}

probe:
  title: probe
  description: How the kubelet checks a container's health.
  type: [object, "null"]
  properties:
    exec:
      type: object
      description: Run a command in the container; exit code 0 is healthy.
      properties:
        command: {type: array, items: {type: string}, description: The command and its arguments.}
    httpGet: {$ref: "#/$defs/httpGet", description: Send an HTTP GET request; a status from 200 to 399 is healthy.}
    tcpSocket: {$ref: "#/$defs/tcpSocket", description: Open a TCP connection.}
    grpc:
      type: object
      description: Call the gRPC health service.
      required: [port]
      properties:
        port: {type: integer, description: Port of the service.}
        service: {type: string, description: Name of the service to check.}
    initialDelaySeconds: {type: integer, minimum: 0, maximum: 2147483647, description: Seconds from the start of the container to the first probe.}
    periodSeconds: {type: integer, minimum: 1, maximum: 2147483647, description: Seconds between probes.}
    timeoutSeconds: {type: integer, minimum: 1, maximum: 2147483647, description: Seconds after which a probe times out.}
    failureThreshold: {type: integer, minimum: 1, maximum: 2147483647, description: Consecutive failures after which the container is considered unhealthy.}
    successThreshold: {type: integer, minimum: 1, maximum: 2147483647, description: Consecutive successes after which the container is considered healthy again.}
    terminationGracePeriodSeconds: {type: integer, minimum: 1, description: Grace period in seconds for stopping the container after a failed liveness probe.}
  examples:
    - {tcpSocket: {port: 8301}, initialDelaySeconds: 60, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 5}

envVar:
  type: object
  required: [name]
  properties:
    name: {type: string, description: Name of the variable.}
    value: {type: string, description: Value of the variable.}
    valueFrom:
      type: object
      description: Source of the environment variable's value.
      properties:
        fieldRef:
          type: object
          description: A field of the pod.
          properties:
            apiVersion: {type: string, description: API version that the field path refers to.}
            fieldPath: {type: string, description: Path of the field.}
        resourceFieldRef:
          type: object
          description: A resource request or limit of a container.
          properties:
            containerName: {type: string, description: Name of the container.}
            resource: {type: string, description: The request or limit to select.}
            divisor: {$ref: "#/$defs/quantity", description: Unit in which the request or limit is expressed.}
        configMapKeyRef: {$ref: "#/$defs/keyRef", description: A key of a ConfigMap.}
        secretKeyRef: {$ref: "#/$defs/keyRef", description: A key of a Secret.}
        fileKeyRef:
          type: object
          description: A key in an environment file.
          required: [key, path, volumeName]
          properties:
            key: {type: string, description: Name of the variable in the file.}
            path: {type: string, description: Path of the file in the volume.}
            volumeName: {type: string, description: Name of the volume.}
            optional: {type: boolean, description: Whether the file or key may be missing.}

keyRef:
  type: object
  required: [key]
  properties:
    name: {type: string, description: Name of the object.}
    key: {type: string, description: Key in the Secret or ConfigMap.}
    optional: {type: boolean, description: Whether the object or key may be missing.}

container:
  title: container
  description: An additional container for each pod, in the format of a pod's `containers`.
  type: object
  required: [name]
  properties:
    name: {type: string, description: Name of the container; must be unique in the pod.}
    image: {type: string, description: Image to run.}
    imagePullPolicy: {$ref: "#/$defs/pullPolicy"}
    command: {type: array, items: {type: string}, description: Command that overrides the image's entrypoint.}
    args: {type: array, items: {type: string}, description: Arguments for the command.}
    workingDir: {type: string, description: Working directory of the container.}
    env: {type: array, items: {$ref: "#/$defs/envVar"}, description: Environment variables.}
    envFrom:
      type: array
      description: Secrets and ConfigMaps whose keys all become environment variables.
      items:
        type: object
        properties:
          prefix: {type: string, description: Prefix for each variable name.}
          configMapRef: {$ref: "#/$defs/objectRef", description: ConfigMap to read the variables from.}
          secretRef: {$ref: "#/$defs/objectRef", description: Secret to read the variables from.}
    ports:
      type: array
      description: Ports that the container listens on.
      items:
        type: object
        required: [containerPort]
        properties:
          name: {type: string, maxLength: 15, description: Name of the port.}
          containerPort: {$ref: "#/$defs/port"}
          hostPort: {$ref: "#/$defs/port", description: Host port that is mapped to the container port.}
          hostIP: {type: string, description: Node IP address that the host port binds to.}
          protocol: {enum: [TCP, UDP, SCTP], description: Network protocol to use.}
    resources: {$ref: "#/$defs/resourcesMap"}
    securityContext: {$ref: "#/$defs/containerSecurityContext"}
    volumeMounts: &volumeMounts
      type: array
      description: Volumes to mount in the container.
      items:
        type: object
        required: [name, mountPath]
        properties:
          name: {type: string, description: Name of the volume.}
          mountPath: {type: string, description: Path in the container at which the volume appears.}
          mountPropagation: {enum: [None, HostToContainer, Bidirectional], description: How mounts propagate between the host and the container.}
          readOnly: {type: boolean, description: Whether the mount is read-only.}
          recursiveReadOnly: {enum: [Disabled, IfPossible, Enabled], description: Whether nested mounts are also read-only.}
          subPath: {type: string, description: Path within the volume to mount instead of its root.}
          subPathExpr: {type: string, description: "Path in the volume, with environment variables expanded."}
    volumeDevices:
      type: array
      description: Block devices of the container.
      items:
        type: object
        required: [name, devicePath]
        properties:
          name: {type: string, description: Name of the volume.}
          devicePath: {type: string, description: Path in the container at which the volume appears.}
    livenessProbe: {$ref: "#/$defs/probe", description: Liveness probe; the kubelet restarts the container if the probe fails.}
    readinessProbe: {$ref: "#/$defs/probe", description: Probe that determines whether the pod receives traffic.}
    startupProbe: {$ref: "#/$defs/probe", description: Probe that must succeed before the other probes start.}
    lifecycle:
      type: object
      description: Hooks that run after the container starts and before it stops.
      properties:
        postStart: {$ref: "#/$defs/probeHandlers", description: Hook that runs right after the container starts.}
        preStop: {$ref: "#/$defs/probeHandlers", description: Hook that runs before the container is stopped.}
        stopSignal: {type: string, description: Signal that stops the container.}
    restartPolicy: {enum: [Always, OnFailure, Never], description: When the container is restarted.}
    restartPolicyRules:
      type: array
      description: Restart rules based on the exit code.
      items:
        type: object
        required: [action]
        properties:
          action: {enum: [Restart, RestartAllContainers], description: Action to take if the rule matches.}
          exitCodes:
            type: object
            description: Exit codes that the rule matches.
            required: [operator]
            properties:
              operator: {enum: [In, NotIn], description: How the exit code is compared.}
              values: {type: array, items: {type: integer, minimum: 0, maximum: 255}, description: Exit codes for the In and NotIn operators.}
    resizePolicy:
      type: array
      description: Whether resizing a resource restarts the container.
      items:
        type: object
        required: [resourceName, restartPolicy]
        properties:
          resourceName: {enum: [cpu, memory], description: The resource that the policy applies to.}
          restartPolicy: {enum: [NotRequired, RestartContainer], description: Whether resizing the resource restarts the container.}
    stdin: {type: boolean, description: Whether standard input stays open.}
    stdinOnce: {type: boolean, description: Whether standard input closes after the first session.}
    tty: {type: boolean, description: Whether to allocate a TTY for the container.}
    terminationMessagePath: {type: string, description: File that the termination message is read from.}
    terminationMessagePolicy: {enum: [File, FallbackToLogsOnError], description: Where the termination message comes from.}
  examples:
    - {name: sidecar, image: "busybox:1.36", command: [sleep, infinity]}

objectRef:
  type: object
  properties:
    name: {type: string, description: Name of the object.}
    optional: {type: boolean, description: Whether the object may be missing.}

updateStrategy:
  title: update strategy
  description: Update strategy of a DaemonSet (`updateStrategy`), as a map or a YAML string.
  type: [object, string, "null"]
  properties:
    type: {enum: [RollingUpdate, OnDelete], description: Whether pods are replaced automatically or only when deleted.}
    rollingUpdate:
      type: object
      description: Rolling update parameters.
      properties:
        maxUnavailable: {$ref: "#/$defs/intOrPercent", description: Number or percentage of pods that may be unavailable at once.}
        maxSurge: {$ref: "#/$defs/intOrPercent", description: Number or percentage of extra pods that may run during the update.}
  examples:
    - type: RollingUpdate
      rollingUpdate: {maxUnavailable: 20%}
  defaultSnippets:
    - label: rolling update
      description: Replace some pods at a time
      body: {type: RollingUpdate, rollingUpdate: {maxUnavailable: "${1:20%}"}}

additionalSpec:
  title: additional Service fields
  description: Additional fields for the Service's `spec`, as a map or a YAML string.
  type: [object, string, "null"]
  properties:
    allocateLoadBalancerNodePorts: {type: boolean, description: Whether a load balancer Service also gets node ports.}
    clusterIP: {type: string, pattern: '^(None|(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}|([0-9A-Fa-f]{1,4}:){7}[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,7}:|([0-9A-Fa-f]{1,4}:){1,6}:[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,5}(:[0-9A-Fa-f]{1,4}){1,2}|([0-9A-Fa-f]{1,4}:){1,4}(:[0-9A-Fa-f]{1,4}){1,3}|([0-9A-Fa-f]{1,4}:){1,3}(:[0-9A-Fa-f]{1,4}){1,4}|([0-9A-Fa-f]{1,4}:){1,2}(:[0-9A-Fa-f]{1,4}){1,5}|[0-9A-Fa-f]{1,4}:(:[0-9A-Fa-f]{1,4}){1,6}|:(:[0-9A-Fa-f]{1,4}){1,7}|::)?$', patternErrorMessage: "an IP address, or None", description: Static cluster IP of the Service.}
    clusterIPs: {type: array, items: {type: string}, description: Static cluster IPs of the Service.}
    externalIPs: {type: array, items: {type: string}, description: Additional IP addresses on which nodes accept traffic for the Service.}
    externalName: {type: string, description: DNS name that an ExternalName Service resolves to.}
    externalTrafficPolicy: {enum: [Cluster, Local], description: Local preserves the client IP and routes only to pods on the receiving node.}
    healthCheckNodePort: {$ref: "#/$defs/nodePort", description: Node port for the load balancer's health check when the traffic policy is Local.}
    internalTrafficPolicy: {enum: [Cluster, Local], description: Whether in-cluster traffic stays on its node.}
    ipFamilies: {type: array, items: {enum: [IPv4, IPv6]}, description: IP families of the Service.}
    ipFamilyPolicy: {enum: [SingleStack, PreferDualStack, RequireDualStack], description: Whether the Service is single-stack or dual-stack.}
    loadBalancerClass: {type: string, description: Load balancer implementation.}
    loadBalancerIP: {$ref: "#/$defs/ipAddress", description: "Static IP address of the load balancer, if the provider supports it."}
    loadBalancerSourceRanges: {type: array, items: {$ref: "#/$defs/cidr"}, description: CIDR blocks that may connect to the load balancer.}
    ports:
      type: array
      description: Ports that replace the chart's ports.
      items:
        type: object
        required: [port]
        properties:
          name: {type: string, description: Name of the port; must be unique in the Service.}
          port: {$ref: "#/$defs/port", description: Port of the Service.}
          targetPort: {type: [integer, string], description: Number or name of the pod port; defaults to the Service port.}
          nodePort: {$ref: "#/$defs/nodePort", description: Port to open on every node for a NodePort or LoadBalancer Service.}
          protocol: {enum: [TCP, UDP, SCTP], description: Network protocol to use.}
          appProtocol: {type: string, description: "Application protocol, such as kubernetes.io/h2c."}
    publishNotReadyAddresses: {type: boolean, description: Whether pods that are not ready get traffic.}
    selector: {type: object, additionalProperties: {type: string}, description: Pod selector that replaces the chart's selector.}
    sessionAffinity: {enum: [None, ClientIP], description: Whether a client is always routed to the same pod.}
    sessionAffinityConfig:
      type: object
      description: Session affinity options.
      properties:
        clientIP:
          type: object
          description: Options for ClientIP affinity.
          properties:
            timeoutSeconds: {type: integer, minimum: 1, maximum: 86400, description: Seconds that an idle client stays bound to its pod.}
    trafficDistribution: {type: string, description: "Preference for routing traffic to nearby pods, such as pods in the client's zone."}
    type: {$ref: "#/$defs/serviceType"}
  examples:
    - {externalTrafficPolicy: Local}
  defaultSnippets:
    - label: keep client addresses
      description: Route only to pods on the receiving node
      body: {externalTrafficPolicy: Local}

extraConfig:
  title: extra agent configuration
  description: Additional Consul agent configuration, as a map or a JSON string.
  # the options are defined in _agent.yaml
  $ref: "#/$defs/agent"
  type: [object, string]
  x-holds: json
  examples:
    - {performance: {raft_multiplier: 2}}
    - '{"performance": {"raft_multiplier": 2}}'
  defaultSnippets:
    - label: agent configuration
      description: Configuration keys of the Consul agent
      body: {"${1:performance}": {"${2:raft_multiplier}": 2}}

podVolume:
  title: volume
  type: object
  required: [name]
  properties:
    name: {type: string, description: Name of the volume; must be unique in the pod.}
    configMap:
      type: object
      description: Files from a ConfigMap.
      required: [name]
      properties:
        name: {type: string, description: Name of the ConfigMap.}
        items: &keysAsFiles
          type: array
          description: Keys to mount; all keys if omitted.
          items:
            type: object
            required: [key, path]
            properties:
              key: {type: string, description: Key in the Secret or ConfigMap.}
              path: {type: string, description: File path relative to the mount point.}
              mode: {type: integer, description: Permissions of the file.}
        defaultMode: {type: integer, description: Permissions of the files.}
        optional: {type: boolean, description: Whether the ConfigMap may be missing.}
    csi: {type: object, description: A volume from a CSI driver.}
    downwardAPI: {type: object, description: Files with pod metadata from the downward API.}
    emptyDir: {type: object, description: An empty directory that lives as long as the pod.}
    ephemeral: {type: object, description: A volume that is created and deleted with the pod.}
    hostPath: {type: object, description: A path on the node.}
    image: {type: object, description: A volume with the contents of a container image.}
    nfs: {type: object, description: An NFS share.}
    persistentVolumeClaim: {type: object, description: An existing PVC.}
    projected: {type: object, description: "A volume that combines several sources, such as Secrets and ConfigMaps, in one directory."}
    secret:
      type: object
      description: Files from a Secret.
      required: [secretName]
      properties:
        secretName: {type: string, description: Name of the Secret.}
        items: *keysAsFiles
        defaultMode: {type: integer, description: Permissions of the files.}
        optional: {type: boolean, description: Whether the Secret may be missing.}

pod:
  title: pod options
  type: [object, "null"]
  properties:
    nodeSelector: &podNodeSelector
      $ref: "#/$defs/nodeSelector"
      type: [object, "null"]
      description: Node labels required for scheduling the pods.
    tolerations: &podTolerations
      $ref: "#/$defs/tolerations"
      type: [array, "null"]
      description: Tolerations to add to the pods' existing tolerations.
    affinity:
      $ref: "#/$defs/affinity"
      type: [object, "null"]
      description: Node affinity, pod affinity and pod anti-affinity rules for the pods.
    topologySpreadConstraints:
      $ref: "#/$defs/topologySpreadConstraints"
      type: [array, "null"]
      description: Constraints for spreading the pods across zones or nodes.
    priorityClassName:
      $ref: "#/$defs/name"
      description: PriorityClass name for the pods.
      examples: [system-cluster-critical]
    securityContext:
      $ref: "#/$defs/podSecurityContext"
      description: Pod-level security context, which applies to all containers.
      examples:
        - {seccompProfile: {type: RuntimeDefault}}
    containerSecurityContext:
      $ref: "#/$defs/containerSecurityContext"
      description: Security context for each container.
    resources: &podResources
      $ref: "#/$defs/resourcesMap"
      description: CPU and memory for each container.
      examples:
        - {requests: {cpu: 50m, memory: 100Mi}, limits: {memory: 100Mi}}
    initContainerResources:
      $ref: "#/$defs/resourcesMap"
      description: >-
        CPU and memory for each init container, such as the servers' `locality-init`. Takes precedence over `resources`.
      examples:
        - {requests: {cpu: 50m, memory: 50Mi}, limits: {cpu: 50m, memory: 50Mi}}
    imagePullPolicy:
      $ref: "#/$defs/pullPolicy"
      type: [string, "null"]
      enum: [IfNotPresent, Always, Never, null]
      description: Image pull policy for the containers.
      examples: [Always]
    labels:
      $ref: "#/$defs/labels"
      description: Labels for the pods. Labels used in workload and Service selectors cannot be overridden.
    annotations:
      $ref: "#/$defs/annotations"
      type: [object, "null"]
      description: Annotations for the pods.
    env:
      type: [array, "null"]
      items: {$ref: "#/$defs/envVar"}
      description: Environment variables for each container, in the format of a container's `env`.
      examples:
        - - {name: HTTPS_PROXY, value: "http://proxy.example.com:3128"}
          - {name: NO_PROXY, value: "127.0.0.1,10.0.0.0/8,.svc"}
    volumes:
      type: [array, "null"]
      items: {$ref: "#/$defs/podVolume"}
      description: Additional volumes, in the format of a pod's `volumes`.
      examples:
        - [{name: company-ca, configMap: {name: company-ca}}]
    volumeMounts:
      <<: *volumeMounts
      type: [array, "null"]
      description: Volumes to mount in each container.
      examples:
        - [{name: company-ca, mountPath: /etc/company-ca, readOnly: true}]

apiGatewayPod:
  title: API gateway pod options
  type: [object, "null"]
  properties:
    nodeSelector: *podNodeSelector
    tolerations: *podTolerations
    resources: *podResources
