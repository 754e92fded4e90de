# The API server's constraints on the fields of Kubernetes types, beyond the field types themselves.
# Source: `k8s.io/kubernetes/pkg/apis/*/validation` in the maintained versions.

# For each type:
#
#   required           fields that must be set
#   formats            the format of a string field: a name in chartgen/kubernetes/formats.py
#   numbers, choices   the range of an integer field, and the allowed values of an enum
#   unique             lists, each followed by the keys that must be unique among its items
#   since              fields or values that require a newer Kubernetes version: `{sleep: {"": 30}}` means 1.30
#   dropped_before     fields that older versions silently drop
#   cross_field_check  a function in chartgen/kubernetes/cross_field.py
#   compares           true if the chart derives the fields in that check from several values
types:
  AppArmorProfile: {cross_field_check: check_security_profile}
  ClientIPConfig: {numbers: {timeoutSeconds: [1, 86400]}}
  ClusterRoleBinding: {required: [roleRef]}
  ConfigMap: {cross_field_check: check_config_data}
  ConfigMapEnvSource: {required: [name], formats: {name: dns_subdomain}}
  ConfigMapKeySelector: {required: [name, key], formats: {name: dns_subdomain, key: config_key}}
  Container:
    required: [name, image]
    formats: {name: dns_label}
    unique: [[ports, containerPort, protocol], [ports, name], [env, name], [volumeMounts, mountPath]]
    cross_field_check: check_container
  ContainerPort: {required: [containerPort], formats: {name: port_name}}
  CronJob: {required: [spec]}
  CronJobSpec: {required: [schedule, jobTemplate], formats: {schedule: cron_schedule}}
  CrossVersionObjectReference: {required: [kind, name]}
  DaemonSet: {required: [spec]}
  DaemonSetSpec: {required: [selector], cross_field_check: check_long_running_workload}
  DaemonSetUpdateStrategy: {choices: {type: [RollingUpdate, OnDelete]}, cross_field_check: check_daemon_set_strategy}
  Deployment: {required: [spec]}
  DeploymentSpec: {required: [selector], cross_field_check: check_long_running_workload}
  DeploymentStrategy: {choices: {type: [RollingUpdate, Recreate]}, cross_field_check: check_deployment_strategy}
  EnvFromSource: {formats: {prefix: env_var_name}, cross_field_check: check_env_source}
  EnvVar: {required: [name], formats: {name: env_var_name}, cross_field_check: check_env_var}
  EnvVarSource: {cross_field_check: check_env_source}
  ExecAction: {required: [command]}
  HTTPGetAction: {required: [port], formats: {port: port_name}}
  HTTPHeader: {required: [name], formats: {name: header_name}}
  HTTPIngressPath:
    required: [backend, pathType]
    formats: {path: url_path}
    choices: {pathType: [Exact, Prefix, ImplementationSpecific]}
  HorizontalPodAutoscaler: {required: [spec]}
  HorizontalPodAutoscalerSpec: {required: [maxReplicas, scaleTargetRef], cross_field_check: check_autoscaler, compares: true}
  Ingress: {required: [spec]}
  IngressRule: {formats: {host: check_ingress_host}}
  IngressServiceBackend: {required: [name, port]}
  IngressSpec: {formats: {ingressClassName: dns_subdomain}, cross_field_check: check_ingress}
  IngressTLS: {formats: {hosts: check_ingress_host, secretName: dns_subdomain}}
  Job: {required: [spec]}
  JobSpec: {cross_field_check: check_job}
  KeyToPath: {required: [key, path], formats: {path: check_local_unreserved_path}}
  LabelSelectorRequirement:
    required: [key, operator]
    formats: {key: check_qualified_name, values: label_value}
    cross_field_check: check_selector_requirement
  LifecycleHandler: {since: {sleep: {"": 30}}, cross_field_check: check_handler}
  MutatingWebhook: {required: [admissionReviewVersions, clientConfig, sideEffects], numbers: {timeoutSeconds: [1, 30]}}
  NodeSelector: {required: [nodeSelectorTerms]}
  NodeSelectorRequirement: {required: [key, operator], formats: {key: check_qualified_name}, cross_field_check: check_selector_requirement}
  ObjectFieldSelector: {required: [fieldPath], formats: {fieldPath: pod_field_path}}
  PersistentVolumeClaimSpec: {required: [resources], formats: {storageClassName: dns_subdomain}}
  Pod: {required: [spec]}
  PodAffinityTerm: {required: [topologyKey], formats: {topologyKey: check_qualified_name, namespaces: dns_label}}
  PodDisruptionBudgetSpec:
    formats: {minAvailable: percentage_up_to_100, maxUnavailable: percentage_up_to_100}
    cross_field_check: check_disruption_budget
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
    cross_field_check: check_pod
    compares: true
  PolicyRule: {required: [verbs], cross_field_check: check_policy_rule}
  Probe: {cross_field_check: check_handler}
  ResourceRequirements: {cross_field_check: check_container_resources, compares: true}
  RoleBinding: {required: [roleRef]}
  RoleRef: {required: [kind, name], choices: {kind: [ClusterRole, Role]}}
  RollingUpdateDaemonSet: {formats: {maxSurge: percentage_up_to_100, maxUnavailable: percentage_up_to_100}}
  RollingUpdateDeployment: {formats: {maxSurge: percentage, maxUnavailable: percentage_up_to_100}}
  SeccompProfile: {formats: {localhostProfile: check_local_path}, cross_field_check: check_security_profile}
  Secret: {cross_field_check: check_config_data}
  SecretEnvSource: {required: [name], formats: {name: dns_subdomain}}
  SecretKeySelector: {required: [name, key], formats: {name: dns_subdomain, key: config_key}}
  SecurityContext: {since: {appArmorProfile: {"": 30}}, cross_field_check: check_security_context}
  Service: {required: [spec]}
  ServicePort: {required: [port], formats: {name: dns_label, targetPort: port_name, appProtocol: check_qualified_name}}
  ServiceReference: {required: [name, namespace]}
  ServiceSpec:
    formats: {clusterIP: check_cluster_ip, externalIPs: check_ip_address, loadBalancerSourceRanges: check_cidr}
    choices: {type: [ClusterIP, ExternalName, LoadBalancer, NodePort]}
    unique: [[ports, name], [ports, port, protocol], [ports, nodePort, protocol]]
    since: {trafficDistribution: {"": 31, PreferSameZone: 34, PreferSameNode: 34}}
    cross_field_check: check_service
    compares: true
  StatefulSet: {required: [spec]}
  StatefulSetSpec: {required: [selector], cross_field_check: check_long_running_workload}
  StatefulSetUpdateStrategy: {choices: {type: [RollingUpdate, OnDelete]}}
  Subject: {required: [kind, name], choices: {kind: [Group, ServiceAccount, User]}}
  Sysctl: {required: [name], formats: {name: sysctl_name}}
  TCPSocketAction: {required: [port], formats: {port: port_name}}
  Toleration:
    formats: {key: check_qualified_name, value: label_value}
    choices: {operator: [Equal, Exists]}
    cross_field_check: check_toleration
  TopologySpreadConstraint:
    required: [maxSkew, topologyKey, whenUnsatisfiable]
    formats: {topologyKey: check_qualified_name}
    cross_field_check: check_topology_spread
  ValidatingWebhook:
    required: [admissionReviewVersions, clientConfig, sideEffects]
    numbers: {timeoutSeconds: [1, 30]}
  Volume: {required: [name], formats: {name: dns_label}, dropped_before: {image: 35}, cross_field_check: check_volume}
  VolumeMount: {required: [name, mountPath], formats: {subPath: check_local_path, subPathExpr: check_local_path}}
  VolumeResourceRequirements: {required: [requests], cross_field_check: check_pvc_resources}

# the minimum and maximum of integer fields, in any type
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

# the allowed values of enum fields, in any type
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

# maps with user-defined keys: the key format and the value format
user_keys:
  annotations: [check_annotation_key, null]
  binaryData: [config_key, null]
  data: [config_key, null]
  stringData: [config_key, null]
  labels: [check_qualified_name, label_value]
  matchLabels: [check_qualified_name, label_value]
  nodeSelector: [check_qualified_name, label_value]
  selector: [check_qualified_name, label_value]

# the key that identifies list items in a strategic merge patch, by field name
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

# the built-in API groups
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
