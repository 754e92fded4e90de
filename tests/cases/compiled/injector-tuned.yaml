# The injector with every setting of its own.
global: {name: consul, image: "hashicorp/consul-enterprise:2.0.3-ent", enableConsulNamespaces: true, metrics: {enabled: true, enableAgentMetrics: true}, enterpriseLicense: {secretName: licence, secretKey: key}}
server: {replicas: 3}
connectInject:
  enabled: true
  replicas: 3
  image: hashicorp/consul-k8s-control-plane:2.1.0
  default: true
  logLevel: debug
  envoyExtraArgs: --log-level debug --disable-hot-restart
  transparentProxy: {defaultEnabled: false, defaultOverwriteProbes: false}
  disruptionBudget: {enabled: true, minAvailable: 1}
  consulNode: {meta: {rack: r1}}
  metrics: {defaultEnabled: true, defaultEnableMerging: true, defaultMergedMetricsPort: 20101, defaultPrometheusScrapePort: 20201, defaultPrometheusScrapePath: /scrape}
  priorityClassName: system-cluster-critical
  extraLabels: {tier: mesh}
  annotations: {example.com/owner: mesh}
  serviceAccount: {annotations: {example.com/role: injector}}
  resources: {requests: {memory: 300Mi, cpu: 100m}, limits: {memory: 300Mi, cpu: 100m}}
  failurePolicy: Ignore
  namespaceSelector: |
    matchLabels:
      mesh: enabled
  k8sAllowNamespaces: [shop, pay]
  k8sDenyNamespaces: [kube-system]
  consulNamespaces: {consulDestinationNamespace: mesh, mirroringK8S: false}
  nodeSelector: {pool: mesh}
  affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}
  tolerations: [{key: mesh, operator: Exists}]
  globalConfigACLToken: {secretName: config-token, secretKey: token}
  sidecarProxy:
    concurrency: 4
    resources: {requests: {memory: 100Mi, cpu: 100m}, limits: {memory: 100Mi, cpu: 100m}}
    lifecycle: {defaultEnabled: true, defaultEnableShutdownDrainListeners: false, defaultShutdownGracePeriodSeconds: 10, defaultStartupGracePeriodSeconds: 5, defaultGracefulPort: 20601, defaultGracefulShutdownPath: /stop, defaultGracefulStartupPath: /start}
    defaultStartupFailureSeconds: 10
    defaultLivenessFailureSeconds: 20
  dataplaneAsSidecarInitContainer: {defaultEnabled: true, initialProbeCheckDelaySeconds: 2, probeCheckPeriodSeconds: 3, probeCheckFailureThreshold: 4, probeCheckTimeoutSeconds: 6}
  initContainer: {resources: {requests: {memory: 30Mi, cpu: 60m}, limits: {memory: 160Mi, cpu: 70m}}}
webhookCertManager:
  tolerations: [{key: mesh, operator: Exists}]
  nodeSelector: {pool: mesh}
  resources: {requests: {memory: 60Mi, cpu: 100m}, limits: {memory: 60Mi, cpu: 100m}}
