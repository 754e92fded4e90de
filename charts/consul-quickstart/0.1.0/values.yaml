# Values are baked into this chart. To change one, build a new version.
global:
  installK8sNetworkingCRDs: true
  enabled: true
  logLevel: info
  logJSON: false
  name: consul
  domain: consul
  peering:
    enabled: false
  adminPartitions:
    enabled: false
    name: default
  image: hashicorp/consul:2.1.1
  imagePullSecrets: []
  imageK8S: hashicorp/consul-k8s-control-plane:2.1.1
  imagePullPolicy: ""
  datacenter: dc1
  enablePodSecurityPolicies: false
  secretsBackend:
    vault:
      vaultNamespace: ""
      enabled: false
      consulServerRole: ""
      consulClientRole: ""
      manageSystemACLsRole: ""
      adminPartitionsRole: ""
      connectInjectRole: ""
      featureGateSetRole: ""
      consulCARole: ""
      ca:
        secretName: ""
        secretKey: ""
      connectCA:
        address: ""
        authMethodPath: kubernetes
        rootPKIPath: ""
        intermediatePKIPath: ""
        additionalConfig: |
          {}
      connectInject:
        caCert: {}
        tlsCert: {}
  gossipEncryption:
    autoGenerate: false
    secretName: ""
    secretKey: ""
    logLevel: ""
  recursors: []
  tls:
    enabled: false
    logLevel: ""
    enableAutoEncrypt: false
    serverAdditionalDNSSANs: []
    serverAdditionalIPSANs:
    - "::1"
    verify: true
    httpsOnly: true
    caCert: {}
    caKey: {}
  enableConsulNamespaces: false
  acls:
    manageSystemACLs: false
    logLevel: ""
    authMethod:
      name: ""
      create: true
    bootstrapToken: {}
    createReplicationToken: false
    replicationToken: {}
    resources:
      requests:
        memory: "50Mi"
        cpu: "50m"
      limits:
        memory: "50Mi"
        cpu: "50m"
    partitionToken: {}
    tolerations: ""
  argocd:
    enabled: false
  enterpriseLicense:
    enableLicenseAutoload: true
  federation:
    enabled: false
    createFederationSecret: false
    primaryGateways: []
    logLevel: ""
  metrics:
    enabled: false
    enableAgentMetrics: false
    disableAgentHostName: false
    enableHostMetrics: false
    agentMetricsRetentionTime: "1m"
    enableGatewayMetrics: true
    enableTelemetryCollector: false
    prefixFilter:
      allowList: []
      blockList: []
    podMonitors:
      enabled: false
      labels: {}
      tokenSecret:
        secretKey: token
      caSecret:
        secretKey: tls.crt
    datadog:
      enabled: false
      openMetricsPrometheus:
        enabled: false
      otlp:
        enabled: false
        protocol: http
      dogstatsd:
        enabled: false
        socketTransportType: UDS
        dogstatsdAddr: /var/run/datadog/dsd.socket
        dogstatsdPort: 0
        dogstatsdTags:
        - source:consul
        - consul_service:consul-server
      namespace: default
  networkPolicies:
    enabled: false
  imageConsulDataplane: hashicorp/consul-dataplane:2.1.0
  imageApplyManifests: ""
  generateManifests: false
  generateManifestsStorageClassName: ""
  generateManifestsStorage: "1Gi"
  crds:
    enableTcpRoute: true
    consulapi:
      enabled: false
  globalRegistry:
    enabled: false
  podSecurityContext:
    enabled: false
  openshift:
    enabled: false
    upgradeTo419From418: false
    isOcpGreaterthan4_18: false
    crds:
      enableTcpRoute: false
      consulapi:
        enabled: false
  consulAPITimeout: "5s"
  extraLabels: {}
  trustedCAs: []
  experiments: []
  dualStack:
    enabled: false
server:
  enabled: "-"
  logLevel: ""
  replicas: 3
  serverCert: {}
  exposeGossipAndRPCPorts: false
  ports:
    serflan:
      port: 8301
  storage: "10Gi"
  connect: true
  enableAgentDebug: false
  serviceAccount: {}
  resources:
    requests:
      memory: "200Mi"
      cpu: "100m"
    limits:
      memory: "200Mi"
      cpu: "100m"
  securityContext:
    runAsNonRoot: true
    runAsGroup: 1000
    runAsUser: 100
    fsGroup: 1000
  containerSecurityContext: {}
  updatePartition: 0
  disruptionBudget:
    enabled: true
  extraConfig: |
    {}
  extraVolumes: []
  extraContainers: []
  affinity: |
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: {{ template "consul.name" . }}
              release: "{{ .Release.Name }}"
              component: server
          topologyKey: kubernetes.io/hostname
  tolerations: ""
  topologySpreadConstraints: ""
  priorityClassName: ""
  exposeService:
    enabled: "-"
    type: LoadBalancer
    nodePort: {}
  service: {}
  extraEnvironmentVars: {}
  snapshotAgent:
    enabled: false
    interval: "1h"
    configSecret: {}
    resources:
      requests:
        memory: "50Mi"
        cpu: "50m"
      limits:
        memory: "50Mi"
        cpu: "50m"
    extraEnvironmentVars: {}
    extraVolumes: []
  auditLogs:
    enabled: false
    sinks: []
  limits:
    requestLimits:
      mode: disabled
      readRate: -1
      writeRate: -1
externalServers:
  enabled: false
  hosts: []
  httpsPort: 8501
  grpcPort: 8502
  useSystemRoots: false
  skipServerWatch: false
client:
  enabled: true
  logLevel: ""
  grpc: true
  nodeMeta:
    pod-name: "${HOSTNAME}"
    host-ip: "${HOST_IP}"
  exposeGossipPorts: false
  serviceAccount: {}
  resources:
    requests:
      memory: "100Mi"
      cpu: "100m"
    limits:
      memory: "100Mi"
      cpu: "100m"
  securityContext:
    runAsNonRoot: true
    runAsGroup: 1000
    runAsUser: 100
    fsGroup: 1000
  containerSecurityContext: {}
  aclInit:
    startupStagger:
      enabled: false
      minSeconds: 0
      maxSeconds: 0
  extraConfig: |
    {}
  extraVolumes: []
  extraContainers: []
  tolerations: ""
  priorityClassName: ""
  extraEnvironmentVars: {}
  hostNetwork: false
  livenessProbe: {}
  readinessProbe: {}
dns:
  enabled: "-"
  enableRedirection: "-"
  type: ClusterIP
  proxy:
    enabled: false
    replicas: 1
    port: 53
    aclToken: {}
ui:
  enabled: "-"
  service:
    enabled: true
    type: LoadBalancer
    port:
      http: 80
      https: 443
    nodePort: {}
  ingress:
    enabled: false
    ingressClassName: ""
    pathType: Prefix
    hosts: []
    tls: []
  metrics:
    enabled: "-"
    provider: prometheus
    baseURL: http://prometheus-server
  dashboardURLTemplates:
    service: ""
syncCatalog:
  enabled: false
  cleanupNodeOnRemoval: false
  default: true
  priorityClassName: ""
  toConsul: true
  toK8S: true
  k8sAllowNamespaces:
  - "*"
  k8sDenyNamespaces:
  - kube-system
  - kube-public
  consulNamespaces:
    consulDestinationNamespace: default
    mirroringK8S: true
    mirroringK8SPrefix: ""
  addK8SNamespaceSuffix: true
  consulNodeName: k8s-sync
  syncClusterIPServices: true
  syncLoadBalancerEndpoints: false
  metrics:
    enabled: false
  ingress:
    enabled: false
    loadBalancerIPs: false
  nodePortSyncType: ExternalFirst
  aclSyncToken: {}
  serviceAccount: {}
  resources:
    requests:
      memory: "50Mi"
      cpu: "50m"
    limits:
      memory: "50Mi"
      cpu: "50m"
  logLevel: ""
connectInject:
  enabled: true
  replicas: 1
  default: false
  transparentProxy:
    defaultEnabled: true
    defaultOverwriteProbes: true
  disruptionBudget:
    enabled: true
  apiGateway:
    manageExternalCRDs: true
    manageNonStandardCRDs: false
    managedGatewayClass:
      serviceType: LoadBalancer
      copyAnnotations: {}
      metrics:
        enabled: "-"
      resources:
        requests:
          memory: "100Mi"
          cpu: "100m"
        limits:
          memory: "100Mi"
          cpu: "100m"
      scaling:
        enabled: false
      deployment:
        defaultInstances: 1
        maxInstances: 1
        minInstances: 1
      openshiftSCCName: restricted-v2
      mapPrivilegedContainerPorts: 0
      resourceJob:
        resources:
          requests:
            memory: "50Mi"
            cpu: "50m"
          limits:
            memory: "50Mi"
            cpu: "50m"
    serviceAccount: {}
  multiportServiceRegistration:
    enabled: false
    conversionStrategy: NONE
  cni:
    enabled: false
    autorotateToken: false
    tokenExpiration: 3600
    cniBinDir: /opt/cni/bin
    cniNetDir: /etc/cni/net.d
    multus: false
    resources:
      requests:
        memory: "75Mi"
        cpu: "75m"
      limits:
        memory: "100Mi"
        cpu: "100m"
    resourceQuota:
      pods: 5000
    securityContext:
      runAsNonRoot: false
      runAsGroup: 0
      runAsUser: 0
  consulNode: {}
  metrics:
    defaultEnabled: "-"
    defaultEnableMerging: false
    defaultMergedMetricsPort: 20100
    defaultPrometheusScrapePort: 20200
    defaultPrometheusScrapePath: /metrics
  priorityClassName: ""
  logLevel: ""
  serviceAccount: {}
  resources:
    requests:
      memory: "200Mi"
      cpu: "50m"
    limits:
      memory: "200Mi"
      cpu: "50m"
  failurePolicy: Fail
  namespaceSelector: |
    matchExpressions:
      - key: "kubernetes.io/metadata.name"
        operator: "NotIn"
        values: ["kube-system","local-path-storage","openebs","gmp-system","gke-managed-cim"]
      - key: "openshift.io/cluster-monitoring"
        operator: "DoesNotExist"
  k8sAllowNamespaces:
  - "*"
  k8sDenyNamespaces: []
  consulNamespaces:
    consulDestinationNamespace: default
    mirroringK8S: true
    mirroringK8SPrefix: ""
  aclBindingRuleSelector: "serviceaccount.name!=default"
  overrideAuthMethodName: ""
  aclInjectToken: {}
  globalConfigACLToken: {}
  sidecarProxy:
    concurrency: 2
    resources:
      requests: {}
      limits: {}
    lifecycle:
      defaultEnabled: true
      defaultEnableShutdownDrainListeners: true
      defaultShutdownGracePeriodSeconds: 30
      defaultStartupGracePeriodSeconds: 0
      defaultGracefulPort: 20600
      defaultGracefulShutdownPath: /graceful_shutdown
      defaultGracefulStartupPath: /graceful_startup
    defaultStartupFailureSeconds: 0
    defaultLivenessFailureSeconds: 0
  dataplaneAsSidecarInitContainer:
    defaultEnabled: false
    initialProbeCheckDelaySeconds: 1
    probeCheckPeriodSeconds: 1
    probeCheckFailureThreshold: 10
    probeCheckTimeoutSeconds: 5
  initContainer:
    resources:
      requests:
        memory: "25Mi"
        cpu: "50m"
      limits:
        memory: "150Mi"
meshGateway:
  enabled: false
  logLevel: ""
  replicas: 1
  autoscaling:
    enabled: false
    maxReplicas: 5
    metrics:
    - resource:
        name: cpu
        target:
          averageUtilization: 80
          type: Utilization
      type: Resource
  wanAddress:
    source: Service
    port: 443
    static: ""
  service:
    type: LoadBalancer
    port: 443
  hostNetwork: false
  consulServiceName: mesh-gateway
  containerPort: 8443
  serviceAccount: {}
  resources:
    requests:
      memory: "100Mi"
      cpu: "100m"
    limits:
      memory: "100Mi"
      cpu: "100m"
  initServiceInitContainer:
    resources:
      requests:
        memory: "50Mi"
        cpu: "50m"
      limits:
        memory: "50Mi"
        cpu: "50m"
  topologySpreadConstraints: ""
  priorityClassName: ""
ingressGateways:
  enabled: false
  logLevel: ""
  defaults:
    replicas: 1
    autoscaling:
      enabled: false
      maxReplicas: 5
      metrics:
      - resource:
          name: cpu
          target:
            averageUtilization: 80
            type: Utilization
        type: Resource
    service:
      type: ClusterIP
      ports:
      - port: 8080
      - port: 8443
    serviceAccount: {}
    resources:
      requests:
        memory: "100Mi"
        cpu: "100m"
      limits:
        memory: "100Mi"
        cpu: "100m"
    topologySpreadConstraints: ""
    priorityClassName: ""
    terminationGracePeriodSeconds: 10
    consulNamespace: default
  gateways:
  - name: ingress-gateway
terminatingGateways:
  enabled: false
  logLevel: ""
  defaults:
    replicas: 1
    autoscaling:
      enabled: false
      maxReplicas: 5
      metrics:
      - resource:
          name: cpu
          target:
            averageUtilization: 80
            type: Utilization
        type: Resource
    extraVolumes: []
    credentialInjection:
      enabled: false
      source: vault
      secretName: ""
      processorImage: ""
      vaultAgentImage: ""
      processorConfigMap: ""
      vaultAgentConfigMap: ""
      vaultAddress: ""
      vaultNamespace: ""
      vaultCAConfigMap: ""
      tokenAudience: ""
    serviceAccount: {}
    resources:
      requests:
        memory: "100Mi"
        cpu: "100m"
      limits:
        memory: "100Mi"
        cpu: "100m"
    topologySpreadConstraints: ""
    priorityClassName: ""
    consulNamespace: default
  gateways:
  - name: terminating-gateway
webhookCertManager:
  resources:
    requests:
      memory: "50Mi"
      cpu: "100m"
    limits:
      memory: "50Mi"
      cpu: "100m"
prometheus:
  enabled: false
tests:
  enabled: true
telemetryCollector:
  enabled: false
  logLevel: ""
  image: hashicorp/consul-telemetry-collector:0.0.2
  resources:
    requests:
      memory: "512Mi"
      cpu: "1000m"
    limits:
      memory: "512Mi"
      cpu: "1000m"
  replicas: 1
  service: {}
  serviceAccount: {}
  initContainer:
    resources: {}
  priorityClassName: ""
  extraEnvironmentVars: {}
ai:
  enabled: false
  inferenceModel:
    defaults:
      interceptorPort: 21101
      inferencePath: /v1
      inferenceProtocol: openai
      resources:
        requests:
          memory: "256Mi"
          cpu: "500m"
        limits:
          memory: "512Mi"
          cpu: "1000m"
  mcpServer:
    image: hashicorp/consul-mcp-gateway:2.1.0
    defaults:
      interceptorPort: 21102
      transport: streamable-http
      path: /mcp
      protocolVersion: "2025-03-26"
      resources:
        requests:
          memory: "128Mi"
          cpu: "250m"
        limits:
          memory: "256Mi"
          cpu: "500m"
  inferenceGateway:
    enabled: false
    image: hashicorp/consul-inference-gateway:2.1.0
    defaults:
      replicas: 1
      service:
        type: ClusterIP
        ports:
        - port: 8443
      resources:
        requests:
          memory: "128Mi"
          cpu: "250m"
        limits:
          memory: "256Mi"
          cpu: "500m"
    gateways: []
  agent:
    image: hashicorp/consul-mcp-sc:2.1.0-rc1
    defaults:
      interceptorPort: 21101
      mcpPort: 15101
      hitl:
        port: 16101
        approvalTimeout: "60s"
      resources:
        requests:
          memory: "128Mi"
          cpu: "250m"
        limits:
          memory: "256Mi"
          cpu: "500m"
