# The changes that are known to be safe to apply unattended and to roll back. Every other change is a major chart
# version. `chartgen/impact/safe_changes.py` applies this table; agent options are in `_component_options.yaml`.

# The first rule that matches a field decides. A field without a rule is not safe.
#
#   kinds   the kinds of objects; all if omitted
#   paths   dotted globs. They select list items by name and continue into JSON files. Only the last segment may
#           contain dots
#   safe    always (the default), never, if-positive (a number above zero), if-extended (a list that only gains items),
#           if-retain (the new policy is Retain) or if-json (the file is JSON, so its agent options are checked one by one)
#   names   globs over the object's name
fields:
- paths:
  - metadata.*s.app.kubernetes.io/*
  - metadata.*s.*prometheus.io/*
  - metadata.*s.*.datadoghq.com/*
  - metadata.labels.helm.sh/chart
  - metadata.labels.chart
  - metadata.labels.heritage
  - metadata.annotations.helm.sh/hook-*
  - spec.template.metadata.labels.app.kubernetes.io/*
  - spec.template.metadata.annotations.kubectl.kubernetes.io/*
  - spec.template.metadata.annotations.cluster-autoscaler.kubernetes.io/*
  - spec.template.metadata.annotations.consul.hashicorp.com/*checksum
# cloud controllers read the prefixed keys of these kinds, and may replace an address or an identity
- kinds: [Ingress, Service, ServiceAccount]
  paths: [metadata.*s.*/*]
  safe: never
# selectors and controllers read these
- paths:
  - metadata.labels.component
  - metadata.annotations.helm.sh/*
  - metadata.annotations.*argoproj.io/*
  - metadata.annotations.*fluxcd.io/*
  - metadata.annotations.cert-manager.io/*
  - metadata.*s.*hashicorp.com/*
  - metadata.*s.*kubernetes.io/*
  - spec.template.metadata.labels.app
  - spec.template.metadata.labels.component
  - spec.template.metadata.labels.hasDNS
  - spec.template.metadata.labels.release
  - spec.template.metadata.*s.*.amazonaws.com/*
  - spec.template.metadata.*s.*cilium.io/*
  - spec.template.metadata.*s.*cni.*/*
  - spec.template.metadata.*s.*hashicorp.com/*
  - spec.template.metadata.*s.*inject*
  - spec.template.metadata.*s.*istio.io/*
  - spec.template.metadata.*s.*kubernetes.io/*
  - spec.template.metadata.*s.*linkerd.io/*
  - spec.template.metadata.*s.azure.workload.identity/*
  safe: never
- paths: [metadata.annotations.*, metadata.labels.*, spec.template.metadata.annotations.*, spec.template.metadata.labels.*]

- kinds: &workloads [DaemonSet, Deployment, Job, StatefulSet]
  paths:
  - spec.minReadySeconds
  - spec.progressDeadlineSeconds
  - spec.revisionHistoryLimit
  - spec.ttlSecondsAfterFinished
  - spec.template.spec.affinity.*.preferredDuringSchedulingIgnoredDuringExecution
  - spec.template.spec.priorityClassName
  - spec.template.spec.*ontainers.*.resources
  - spec.template.spec.*ontainers.*.*Probe.*Seconds
  - spec.template.spec.*ontainers.*.*Probe.*Threshold
  - spec.template.spec.*ontainers.*.ports.prometheus
  - spec.template.spec.*ontainers.*.env.*LOG_JSON
  - spec.template.spec.*ontainers.*.env.*LOG_LEVEL
  - spec.template.spec.*ontainers.*.env.CONSUL_API_TIMEOUT
  - spec.template.spec.*ontainers.*.env.DD_*
  - spec.template.spec.*ontainers.*.env.OTEL_*
  - spec.template.spec.*ontainers.*.env.TZ
- kinds: *workloads
  paths: [spec.template.spec.tolerations, spec.template.spec.imagePullSecrets]
  safe: if-extended
# the old pods keep running until the new ones are scheduled and ready
- kinds: [Deployment, Job]
  paths:
  - spec.template.spec.affinity
  - spec.template.spec.nodeSelector
  - spec.template.spec.topologySpreadConstraints
  - spec.template.spec.*ontainers.*.readinessProbe
- kinds: [Deployment]
  paths: [spec.replicas]
  safe: if-positive
- kinds: [StatefulSet]
  paths: [spec.persistentVolumeClaimRetentionPolicy.*]
  safe: if-retain
# these have their own checks
- kinds: [StatefulSet]
  names: ["*-server"]
  paths: [spec.replicas, spec.updateStrategy.rollingUpdate.partition]
- kinds: [ConfigMap]
  names: ["*-client-config", "*-client-tmp-extra-config", "*-server-config", "*-server-tmp-extra-config"]
  paths: [data.*.json]
  safe: if-json

# the injector's copy of the terminating gateways' values
- kinds: [ConfigMap]
  names: [helm-values]
  paths:
  - data.*json.*.*.annotations
  - data.*json.*.*.logLevel
  - data.*json.*.*.resources
  - data.*json.*.extraLabels
  - data.*json.*.logJSON
  - data.*json.*.logLevel
  - data.*json.*.metrics
  - data.*json.terminatingGateways.gateways
  - data.*json.terminatingGateways.defaults.replicas
- kinds: [ConfigMap]
  names: ["*-gateway-resources-config*"]
  paths: [data.resources.json]

- kinds: [ClusterRole, Role]
  paths: [rules]
  safe: if-extended
- kinds: [ServiceAccount]
  paths: [imagePullSecrets]
  safe: if-extended
- kinds: [HorizontalPodAutoscaler]
  paths: [spec.behavior, spec.maxReplicas, spec.metrics]
- kinds: [HorizontalPodAutoscaler]
  paths: [spec.minReplicas]
  safe: if-positive
- kinds: [PodDisruptionBudget]
  paths: [spec.maxUnavailable, spec.minAvailable]
- kinds: [PodMonitor, PrometheusRule, ServiceMonitor]
  paths: [spec]

# flags in commands and arguments, as globs over NAME=VALUE without the leading dashes
flags:
- log-level=*
- log-json*
- "*-log-level=*"
- "*-cpu-limit=*"
- "*-cpu-request=*"
- "*-memory-limit=*"
- "*-memory-request=*"
- api-timeout=*
- consul-api-timeout=*
- consul-write-interval=*
- default-enable-metrics=*
- default-envoy-proxy-concurrency=*
- default-prometheus-scrape-*
- enable-gateway-metrics=*
- enable-metrics*
- hcl=?telemetry *
- metrics-path=*
- metrics-port=*
- node-meta=*
- recursor=*
- telemetry-prom-scrape-path=*
# the ACL job creates a policy for each added gateway
- ingress-gateway-name=*
- mesh-gateway=true
- terminating-gateway-name=*

# Objects that intercept nothing, so that adding them and rolling that back affects no running pod. Each kind has globs
# over the `component` label. A Service of type LoadBalancer or NodePort is never safe to add.
added:
  ClusterRole: ["*"]
  ClusterRoleBinding: ["*"]
  ConfigMap: ["*"]
  Deployment: [dns-proxy, ingress-gateway, mesh-gateway, terminating-gateway]
  HorizontalPodAutoscaler: ["*"]
  PodDisruptionBudget: ["*"]
  PodMonitor: ["*"]
  PrometheusRule: ["*"]
  Role: ["*"]
  RoleBinding: ["*"]
  Secret: ["*"]
  Service: ["*"]
  ServiceAccount: ["*"]
  ServiceMonitor: ["*"]
