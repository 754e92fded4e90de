# What people write, from other charts or from memory, and what it is called here. A hint names it only where it fits.

# a key in the place of one that stands beside it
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

# a path, with what stands below it as far as that is one key each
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

# a path without a setting, and what to do instead: set `to` to the same value and `also` to values of their own. Without `to`, and
# for values in `idle`, the line can go
instead:
  client.hostPort:
    why: client agents always have the ports 8500 to 8502 of their node
  client.replicas:
    why: one client agent runs on each node
  client.logJSON:
    to: [client.extraConfig.log_json]
    why: global.logJSON is for the other programs
  server.logJSON:
    to: [server.extraConfig.log_json]
    why: global.logJSON is for the other programs
  server.bootstrap:
    why: the servers elect a leader by themselves as soon as there are server.bootstrapExpect of them
  server.persistence: &disks
    why: the servers always have disks, of the size server.storage and the class server.storageClass
  persistence: *disks
  serviceAccount: &accounts
    why: >-
      each component has a ServiceAccount of its own, whose annotations are in settings such as server.serviceAccount
  serviceAccounts: *accounts
  server.service.type:
    to: [server.exposeService.type]
    also: {server.exposeService.enabled: true}
    idle: [ClusterIP]
    why: the servers' own Service is always ClusterIP, and server.exposeService.type is for external access
  server.exposeWANPorts:
    why: >-
      no release of the chart had it; server.exposeGossipAndRPCPorts opens the servers' ports on their nodes, also that for other
      datacenters
  global.publicNetwork:
    why: >-
      no release of the chart had it; with server.exposeGossipAndRPCPorts and client.exposeGossipPorts, agents announce the
      addresses of their nodes
  server.tls.verify_incoming: &verified
    why: with global.tls.verify, which is on by default, agents check the certificates of each other
  server.extraConfig.tls.verify_incoming: *verified
  connectInject.consulDNS.enabled:
    to: [dns.enabled, dns.enableRedirection]
    why: the settings of Consul DNS are there

# lists of names in which people write names with values, and where the values belong
names_only:
  connectInject.apiGateway.managedGatewayClass.copyAnnotations.service.annotations: the values are on the Gateway

# values
values:
  warning: warn
  warnings: warn
  information: info
  err: error
  fatal: error
  verbose: debug
  "true": [enable, enabled, ture, treu, ure, yes, "on", y]
  "false": [disable, disabled, flase, fasle, flse, "no", "off", n]

# units that people write behind a number, and what Kubernetes and Consul read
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

# sections without pods of their own: the servers serve the UI
without_pods: [externalServers, ui]

# fields of Kubernetes objects: where a component has no setting for one, a patch sets it
fields:
  # of pods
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
  # of containers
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
  # of what makes pods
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
  # of Services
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

# a command of Helm or another tool, with what does the same here
commands:
  template: '`chartgen render` prints the objects, as `helm template` does'
  lint: '`chartgen check` checks values'
  validate: '`chartgen check` checks values'
  install: '`chartgen build` makes a chart for `helm install`'
  upgrade: '`chartgen build` makes a chart for `helm upgrade`, and `chartgen diff` says what the upgrade does'
  package: '`chartgen build` makes a chart and its archive'
  create: '`chartgen init` writes a file of values to start from'
  show: '`chartgen values` prints values, and `chartgen explain` describes a setting'
  format: '`chartgen tidy` sorts and formats a file of values'

# the same for options
options:
  --dry-run: '`chartgen render` prints the objects, and `chartgen diff` says what an upgrade does'
  --fix: '`chartgen fix` corrects values'
  -o: 'Choose the format of the result with --format, such as --format json'
  --json: 'Use --format json'
  --debug: 'Use -v for more details'
