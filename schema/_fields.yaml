# Properties of Kubernetes kinds and fields that matter when comparing two versions of an object (chartgen/impact).

# cluster-scoped kinds
cluster_wide: [
  APIService, ClusterRole, ClusterRoleBinding, CSIDriver, CustomResourceDefinition, GatewayClass, GatewayClassConfig,
  IngressClass, MutatingWebhookConfiguration, Namespace, PersistentVolume, PodSecurityPolicy, PriorityClass, RuntimeClass,
  SecurityContextConstraints, StorageClass, ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
  ValidatingWebhookConfiguration,
]

# maps with user-defined keys, in which an entry with an empty value is significant
free_maps: [annotations, binaryData, data, labels, matchLabels, nodeSelector, parameters, stringData]

# other fields for which an empty map is equivalent to an absent field
empty_is_absent: [hard, limits, metadata, names, requests, resources, rollingUpdate, status, strategy, template, updateStrategy]

# fields for which 0, false and "" are equivalent to an absent field
zero_is_absent: [
  globalDefault, hostIPC, hostNetwork, hostPID, hostPort, initialDelaySeconds, minReadySeconds, nodePort, preserveUnknownFields,
  priority, publishNotReadyAddresses, readOnly, stdin, stdinOnce, tty,
]

# string fields for which "" differs from an absent field
empty_text_counts: [ingressClassName, loadBalancerClass, runtimeClassName, storageClassName]

# lists whose order does not matter (in the API reference: list type set or atomic, or lists of terms that all apply)
sets: [
  accessModes, add, admissionReviewVersions, apiGroups, apiVersions, categories, drop, externalIPs, finalizers, hostAliases,
  imagePullSecrets, loadBalancerSourceRanges, matchExpressions, matchFields, nodeSelectorTerms, nonResourceURLs, operations,
  policyTypes, preferredDuringSchedulingIgnoredDuringExecution, requiredDuringSchedulingIgnoredDuringExecution, resourceNames,
  resources, scopes, shortNames, sources, subjects, tolerations, topologySpreadConstraints, values, verbs,
]

# further unordered lists, by kind
sets_of:
  CustomResourceDefinition: [enum, required]
  PodSecurityPolicy: [allowedCapabilities, allowedHostPaths, hostPorts, ranges, requiredDropCapabilities, volumes]
  SecurityContextConstraints: [allowedCapabilities, groups, requiredDropCapabilities, users, volumes]

# the mutable fields of a StatefulSet's `spec`
changeable_in_stateful_set: [
  minReadySeconds, ordinals, persistentVolumeClaimRetentionPolicy, replicas, revisionHistoryLimit, selector, template,
  updateStrategy,
]
