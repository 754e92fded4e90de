# Names that users often guess or know from other charts, and their equivalents. Hints suggest only names that fit.

# a wrong key, and the sibling key that was meant
names:
  enable: enabled
  replicaCount: replicas
  replica_count: replicas
  storageClassName: storageClass
  storageSize: storage
  volumeSize: storage
  podAnnotations: annotations
  podLabels: extraLabels
  labels: extraLabels
  env: extraEnvironmentVars
  extraEnv: extraEnvironmentVars
  extraEnvVars: extraEnvironmentVars
  environment: extraEnvironmentVars
  extraEnvironmentVars: env
  extraLabels: labels
  extraVolumes: volumes
  config: extraConfig
  loglevel: logLevel
  log_level: logLevel
  serviceType: service
  nodeselector: nodeSelector
  pullPolicy: imagePullPolicy
  enabled: defaultEnabled
  className: ingressClassName
  ca: caCert
  aclToken: aclSyncToken
  exposeGossipPorts: exposeGossipAndRPCPorts
  address: hosts
  addresses: hosts
  serverRole: consulServerRole
  clientRole: consulClientRole
  mirrorK8S: mirroringK8S
  join: retry_join
  join-wan: retry_join_wan
  join_wan: retry_join_wan

# a wrong path, which may continue through single-key maps, and the path that was meant
paths:
  acl: global.acls
  acl.enabled: global.acls.manageSystemACLs
  acls.enabled: global.acls.manageSystemACLs
  global.acl: global.acls
  global.acl.enabled: global.acls.manageSystemACLs
  global.acls.enabled: global.acls.manageSystemACLs
  server.acl.enabled: global.acls.manageSystemACLs
  server.acls.enabled: global.acls.manageSystemACLs
  manageSystemACLs: global.acls.manageSystemACLs
  dataCenter: global.datacenter
  datacenterName: global.datacenter
  gossipKey: global.gossipEncryption.secretName
  caCert: global.tls.caCert
  global.caCert: global.tls.caCert
  server.caCert: global.tls.caCert
  caKey: global.tls.caKey
  global.caKey: global.tls.caKey
  server.caKey: global.tls.caKey
  global.gossipKey: global.gossipEncryption.secretName
  global.gossip: global.gossipEncryption
  gossip: global.gossipEncryption
  replicas: server.replicas
  replicaCount: server.replicas
  storage: server.storage
  storageClass: server.storageClass
  persistence.size: server.storage
  persistence.storageClass: server.storageClass
  server.persistence.size: server.storage
  server.persistence.storageClass: server.storageClass
  server.storage.size: server.storage
  image: global.image
  imageTag: global.image
  global.imageConsul: global.image
  server.enableUI: ui.enabled
  global.enableUI: ui.enabled
  enableUI: ui.enabled
  imageK8s: global.imageK8S
  logLevel: global.logLevel
  log_level: global.logLevel
  tls: global.tls
  metrics: global.metrics
  ingress: ui.ingress
  server.count: server.replicas
  server.ui: ui
  uiService: ui.service
  server.tls.enabled: global.tls.enabled
  server.bootstrap_expect: server.bootstrapExpect
  connect: connectInject
  connect.enabled: connectInject.enabled
  connectinject: connectInject
  injector: connectInject
  sync: syncCatalog
  catalogSync: syncCatalog
  externalServer: externalServers
  gateways: ingressGateways.gateways
  connectInject.defaultEnabled: connectInject.default
  global.metrics.defaultEnabled: connectInject.metrics.defaultEnabled

# paths that the chart lacks, and what to do instead: set the keys in `to` to the same value, and set the values in
# `also`. Without `to`, or for a value in `no_effect`, the key can be removed.
instead:
  client.hostPort:
    why: client agents always use host ports 8500 to 8502
  client.replicas:
    why: one client agent runs on each node
  client.logJSON:
    to: [client.extraConfig.log_json]
    why: global.logJSON does not apply to Consul agents
  server.logJSON:
    to: [server.extraConfig.log_json]
    why: global.logJSON does not apply to Consul agents
  server.bootstrap:
    why: the servers elect a leader automatically once server.bootstrapExpect servers have joined
  server.persistence: &disks
    why: servers always use PVCs, configured by server.storage and server.storageClass
  persistence: *disks
  partitionInit:
    why: the partition-init Job runs whenever global.adminPartitions.enabled is true in a release without servers
  serviceAccount: &accounts
    why: >-
      each component has its own ServiceAccount, annotated through keys such as server.serviceAccount
  serviceAccounts: *accounts
  server.service.type:
    to: [server.exposeService.type]
    also: {server.exposeService.enabled: true}
    no_effect: [ClusterIP]
    why: the server Service is always ClusterIP, and server.exposeService provides external access
  server.exposeWANPorts:
    why: >-
      no chart version had this key; server.exposeGossipAndRPCPorts exposes the server ports as host ports, including
      the WAN port
  global.publicNetwork:
    why: >-
      no chart version had this key; server.exposeGossipAndRPCPorts and client.exposeGossipPorts make agents advertise
      their node addresses
  server.tls.verify_incoming: &verified
    why: agents verify each other's certificates if global.tls.verify is true, which is the default
  server.extraConfig.tls.verify_incoming: *verified
  connectInject.consulDNS.enabled:
    to: [dns.enabled, dns.enableRedirection]
    why: Consul DNS is configured under dns

# lists of names where users often write name-value pairs, and where the values belong
names_only:
  connectInject.apiGateway.managedGatewayClass.copyAnnotations.service.annotations: >-
    set the annotation values on the Gateway

# common spellings of values
values:
  warning: warn
  warnings: warn
  information: info
  err: error
  fatal: error
  verbose: debug
  "true": [enable, enabled, ture, treu, ure, yes, "on", y]
  "false": [disable, disabled, flase, fasle, flse, "no", "off", n]

# common unit suffixes, and their Kubernetes and Consul equivalents
units:
  KB: [Ki, k]
  MB: [Mi, M]
  GB: [Gi, G]
  TB: [Ti, T]
  KiB: [Ki]
  MiB: [Mi]
  GiB: [Gi]
  TiB: [Ti]
  gb: [Gi, G]
  mb: [Mi, M]
  g: [Gi, G]
  Gb: [Gi, G]
  Mb: [Mi, M]
  gi: [Gi]
  mi: [Mi]
  min: [m]
  mins: [m]
  minutes: [m]
  sec: [s]
  secs: [s]
  seconds: [s]
  hours: [h]
  hour: [h]
  days: []

# sections that have no pods; the UI runs in the server pods
without_pods: [externalServers, ui]

# Kubernetes object fields, which a patch can set if a component has no key for them
fields:
  # pods
  - activeDeadlineSeconds
  - affinity
  - automountServiceAccountToken
  - dnsConfig
  - dnsPolicy
  - enableServiceLinks
  - hostAliases
  - hostIPC
  - hostNetwork
  - hostPID
  - hostUsers
  - hostname
  - imagePullSecrets
  - initContainers
  - nodeName
  - nodeSelector
  - priorityClassName
  - restartPolicy
  - runtimeClassName
  - schedulerName
  - securityContext
  - serviceAccountName
  - shareProcessNamespace
  - subdomain
  - terminationGracePeriodSeconds
  - tolerations
  - topologySpreadConstraints
  - volumes
  # containers
  - args
  - command
  - envFrom
  - hostPort
  - imagePullPolicy
  - lifecycle
  - livenessProbe
  - readinessProbe
  - resources
  - startupProbe
  - terminationMessagePath
  - terminationMessagePolicy
  - volumeDevices
  - volumeMounts
  - workingDir
  # workloads
  - backoffLimit
  - minReadySeconds
  - persistentVolumeClaimRetentionPolicy
  - podManagementPolicy
  - progressDeadlineSeconds
  - revisionHistoryLimit
  - strategy
  - ttlSecondsAfterFinished
  - updateStrategy
  - volumeClaimTemplates
  # Services
  - allocateLoadBalancerNodePorts
  - clusterIP
  - externalIPs
  - externalTrafficPolicy
  - internalTrafficPolicy
  - ipFamilies
  - ipFamilyPolicy
  - loadBalancerClass
  - loadBalancerIP
  - loadBalancerSourceRanges
  - nodePort
  - publishNotReadyAddresses
  - sessionAffinity
  - sessionAffinityConfig

# commands from Helm and other tools, and their chartgen equivalents
commands:
  template: '`chartgen render` prints the manifests, like `helm template`'
  lint: '`chartgen check` validates values'
  validate: '`chartgen check` validates values'
  install: '`chartgen build` builds a chart for `helm install`'
  upgrade: '`chartgen build` builds a chart for `helm upgrade`, and `chartgen diff` shows what the upgrade will do'
  package: '`chartgen build` builds a chart and its archive'
  create: '`chartgen init` generates a starter values file'
  show: '`chartgen values` prints values, and `chartgen explain` describes a key'
  format: '`chartgen tidy` sorts and formats a values file'

# options from other tools, and their chartgen equivalents
options:
  --dry-run: '`chartgen render` prints the manifests, and `chartgen diff` shows what an upgrade will do'
  --fix: '`chartgen fix` fixes mistakes in values files'
  -o: 'Choose the output format with --format, such as --format json'
  --json: 'Use --format json'
  --debug: 'Use -v for more details'
