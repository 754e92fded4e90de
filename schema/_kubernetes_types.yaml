# What the API server wants of the fields in each type of Kubernetes' objects, beyond their own types.
# The facts are those of `k8s.io/kubernetes/pkg/apis/*/validation` in the maintained versions.

# For each type: the fields that must be there, and the formats, bounds and choices of others.
# - `unique` are lists, each with the keys that two of its entries cannot share.
# - `since` has the fields or values that only newer versions of Kubernetes have: `{sleep: {"": 30}}` for a field since 1.30.
#   Older versions silently drop the fields in `dropped_before`.
# - `formats` are functions in `chartgen/kubernetes/formats.py`, `relations` one in `relations.py`, which finds what is wrong between
#   fields. `compares` is true if the chart makes these fields from several settings.
types:
  AppArmorProfile: {relations: profile}
  ClientIPConfig: {numbers: {timeoutSeconds: [1, 86400]}}
  ClusterRoleBinding: {required: [roleRef]}
  ConfigMap: {relations: content}
  ConfigMapEnvSource: {required: [name], formats: {name: dns_subdomain}}
  ConfigMapKeySelector: {required: [name, key], formats: {name: dns_subdomain, key: config_key}}
  Container:
    required: [name, image]
    formats: {name: dns_label}
    unique: [[ports, containerPort, protocol], [ports, name], [env, name], [volumeMounts, mountPath]]
    relations: container
  ContainerPort: {required: [containerPort], formats: {name: port_name}}
  CronJob: {required: [spec]}
  CronJobSpec: {required: [schedule, jobTemplate], formats: {schedule: schedule}}
  CrossVersionObjectReference: {required: [kind, name]}
  DaemonSet: {required: [spec]}
  DaemonSetSpec: {required: [selector], relations: long_running}
  DaemonSetUpdateStrategy: {choices: {type: [RollingUpdate, OnDelete]}, relations: update_of_daemons}
  Deployment: {required: [spec]}
  DeploymentSpec: {required: [selector], relations: long_running}
  DeploymentStrategy: {choices: {type: [RollingUpdate, Recreate]}, relations: update}
  EnvFromSource: {formats: {prefix: environment_name}, relations: variable_source}
  EnvVar: {required: [name], formats: {name: environment_name}, relations: variable}
  EnvVarSource: {relations: variable_source}
  ExecAction: {required: [command]}
  HTTPGetAction: {required: [port], formats: {port: port_name}}
  HTTPHeader: {required: [name], formats: {name: header_name}}
  HTTPIngressPath:
    required: [backend, pathType]
    formats: {path: url_path}
    choices: {pathType: [Exact, Prefix, ImplementationSpecific]}
  HorizontalPodAutoscaler: {required: [spec]}
  HorizontalPodAutoscalerSpec: {required: [maxReplicas, scaleTargetRef], relations: autoscaler, compares: true}
  Ingress: {required: [spec]}
  IngressRule: {formats: {host: ingress_host}}
  IngressServiceBackend: {required: [name, port]}
  IngressSpec: {formats: {ingressClassName: dns_subdomain}, relations: ingress}
  IngressTLS: {formats: {hosts: ingress_host, secretName: dns_subdomain}}
  Job: {required: [spec]}
  JobSpec: {relations: job}
  KeyToPath: {required: [key, path], formats: {path: local_unreserved_path}}
  LabelSelectorRequirement:
    required: [key, operator]
    formats: {key: qualified_name, values: label_value}
    relations: requirement
  LifecycleHandler: {since: {sleep: {"": 30}}, relations: action}
  MutatingWebhook: {required: [admissionReviewVersions, clientConfig, sideEffects], numbers: {timeoutSeconds: [1, 30]}}
  NodeSelector: {required: [nodeSelectorTerms]}
  NodeSelectorRequirement: {required: [key, operator], formats: {key: qualified_name}, relations: requirement}
  ObjectFieldSelector: {required: [fieldPath], formats: {fieldPath: field_of_pod}}
  PersistentVolumeClaimSpec: {required: [resources], formats: {storageClassName: dns_subdomain}}
  Pod: {required: [spec]}
  PodAffinityTerm: {required: [topologyKey], formats: {topologyKey: qualified_name, namespaces: dns_label}}
  PodDisruptionBudgetSpec:
    formats: {minAvailable: share_of_pods, maxUnavailable: share_of_pods}
    relations: budget
    compares: true
  PodSecurityContext:
    since:
      appArmorProfile: {"": 30}
      supplementalGroupsPolicy: {"": 33}
      seLinuxChangePolicy: {"": 33, MountOption: 37}
  PodSpec:
    required: [containers]
    formats: {priorityClassName: dns_subdomain, serviceAccountName: dns_subdomain}
    unique: [[volumes, name], [hostAliases, ip], [topologySpreadConstraints, topologyKey, whenUnsatisfiable]]
    dropped_before: {hostUsers: 33, hostnameOverride: 35, resources: 34}
    relations: pod
    compares: true
  PolicyRule: {required: [verbs], relations: rule}
  Probe: {relations: action}
  ResourceRequirements: {relations: container_resources, compares: true}
  RoleBinding: {required: [roleRef]}
  RoleRef: {required: [kind, name], choices: {kind: [ClusterRole, Role]}}
  RollingUpdateDaemonSet: {formats: {maxSurge: share_of_pods, maxUnavailable: share_of_pods}}
  RollingUpdateDeployment: {formats: {maxSurge: pods_or_percentage, maxUnavailable: share_of_pods}}
  SeccompProfile: {formats: {localhostProfile: local_path}, relations: profile}
  Secret: {relations: content}
  SecretEnvSource: {required: [name], formats: {name: dns_subdomain}}
  SecretKeySelector: {required: [name, key], formats: {name: dns_subdomain, key: config_key}}
  SecurityContext: {since: {appArmorProfile: {"": 30}}, relations: security}
  Service: {required: [spec]}
  ServicePort: {required: [port], formats: {name: dns_label, targetPort: port_name, appProtocol: qualified_name}}
  ServiceReference: {required: [name, namespace]}
  ServiceSpec:
    formats: {clusterIP: address_or_none, externalIPs: ip_address, loadBalancerSourceRanges: cidr}
    choices: {type: [ClusterIP, ExternalName, LoadBalancer, NodePort]}
    unique: [[ports, name], [ports, port, protocol], [ports, nodePort, protocol]]
    since: {trafficDistribution: {"": 31, PreferSameZone: 34, PreferSameNode: 34}}
    relations: service
    compares: true
  StatefulSet: {required: [spec]}
  StatefulSetSpec: {required: [selector], relations: long_running}
  StatefulSetUpdateStrategy: {choices: {type: [RollingUpdate, OnDelete]}}
  Subject: {required: [kind, name], choices: {kind: [Group, ServiceAccount, User]}}
  Sysctl: {required: [name], formats: {name: sysctl_name}}
  TCPSocketAction: {required: [port], formats: {port: port_name}}
  Toleration:
    formats: {key: qualified_name, value: label_value}
    choices: {operator: [Equal, Exists]}
    relations: toleration
  TopologySpreadConstraint:
    required: [maxSkew, topologyKey, whenUnsatisfiable]
    formats: {topologyKey: qualified_name}
    relations: spread
  ValidatingWebhook:
    required: [admissionReviewVersions, clientConfig, sideEffects]
    numbers: {timeoutSeconds: [1, 30]}
  Volume: {required: [name], formats: {name: dns_label}, dropped_before: {image: 35}, relations: volume}
  VolumeMount: {required: [name, mountPath], formats: {subPath: local_path, subPathExpr: local_path}}
  VolumeResourceRequirements: {required: [requests], relations: size}

# fields with a whole number: the smallest and the largest, in all types
numbers:
  activeDeadlineSeconds: &seconds [0, 9223372036854775807]
  backoffLimit: &count [0, 2147483647]
  completions: *count
  containerPort: &port [1, 65535]
  defaultMode: &mode [0, 511]
  failureThreshold: *count
  fsGroup: *count
  healthCheckNodePort: &port_or_none [0, 65535]
  hostPort: *port_or_none
  initialDelaySeconds: *count
  maxReplicas: &from_one [1, 2147483647]
  maxSkew: *from_one
  maxSurge: *count
  maxUnavailable: *count
  minAvailable: *count
  minReadySeconds: *count
  minReplicas: *count
  mode: *mode
  nodePort: *port_or_none
  number: *port
  parallelism: *count
  partition: *count
  periodSeconds: *count
  port: *port
  progressDeadlineSeconds: *count
  replicas: *count
  revisionHistoryLimit: *count
  runAsGroup: *count
  runAsUser: *count
  successThreshold: *count
  targetPort: *port
  terminationGracePeriodSeconds: *seconds
  timeoutSeconds: *count
  ttlSecondsAfterFinished: *count
  weight: [1, 100]

# fields with a fixed set of values, in all types
choices:
  concurrencyPolicy: [Allow, Forbid, Replace]
  dnsPolicy: [ClusterFirst, ClusterFirstWithHostNet, Default, None]
  externalTrafficPolicy: [Cluster, Local]
  failurePolicy: [Fail, Ignore]
  imagePullPolicy: [Always, IfNotPresent, Never]
  internalTrafficPolicy: [Cluster, Local]
  ipFamilyPolicy: [PreferDualStack, RequireDualStack, SingleStack]
  matchPolicy: [Equivalent, Exact]
  podManagementPolicy: [OrderedReady, Parallel]
  protocol: [SCTP, TCP, UDP]
  scheme: [HTTP, HTTPS]
  sessionAffinity: [ClientIP, None]
  sideEffects: [None, NoneOnDryRun]
  whenUnsatisfiable: [DoNotSchedule, ScheduleAnyway]

# maps in which users choose the keys, with the formats of the keys and the values
user_keys:
  annotations: [annotation_key, null]
  binaryData: [config_key, null]
  data: [config_key, null]
  stringData: [config_key, null]
  labels: [qualified_name, label_value]
  matchLabels: [qualified_name, label_value]
  nodeSelector: [qualified_name, label_value]
  selector: [qualified_name, label_value]

# how the API server merges lists in a strategic merge patch: the key that identifies the items, by the name of the field
merge_keys:
  conditions: type
  containers: name
  env: name
  ephemeralContainers: name
  evictionResponders: name
  hostAliases: ip
  imagePullSecrets: name
  initContainers: name
  matchConditions: name
  ownerReferences: uid
  resourceClaims: name
  schedulingGates: name
  secrets: name
  topologySpreadConstraints: topologyKey
  variables: name
  volumeDevices: devicePath
  volumeMounts: mountPath
  volumes: name
  webhooks: name

# the groups of Kubernetes' own kinds
groups:
  - ""
  - admissionregistration.k8s.io
  - apiextensions.k8s.io
  - apiregistration.k8s.io
  - apps
  - autoscaling
  - batch
  - certificates.k8s.io
  - coordination.k8s.io
  - discovery.k8s.io
  - events.k8s.io
  - networking.k8s.io
  - node.k8s.io
  - policy
  - rbac.authorization.k8s.io
  - scheduling.k8s.io
  - storage.k8s.io
