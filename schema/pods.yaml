description: >-
  Settings for every pod that the chart makes, those of jobs included: nodeSelector, tolerations, resources, labels and
  more. `defaults` is for all pods, and each other key for one workload, where it wins over all other settings. See
  docs/guides/pod-settings.md.
properties:
  restricted:
    type: boolean
    description: >-
      For a namespace that enforces the Pod Security Standard `restricted`: gives all containers the security context
      that it requires, where they have none, and reports the pods that cannot meet it.
    examples: [true]
  defaults:
    $ref: "#/$defs/pod"
    description: >-
      Settings for all pods. They add what a pod does not have. What its own settings say stays, such as
      server.nodeSelector, and so do the chart's defaults.
    examples:
      - {nodeSelector: {kubernetes.io/arch: amd64}}
  server:
    $ref: "#/$defs/pod"
    description: Settings for the Consul servers.
  client:
    $ref: "#/$defs/pod"
    description: Settings for the client agents.
  connectInject:
    $ref: "#/$defs/pod"
    description: Settings for the injector.
  webhookCertManager:
    $ref: "#/$defs/pod"
    description: Settings for the manager of the injector's certificate.
  cni:
    $ref: "#/$defs/pod"
    description: Settings for the CNI plugin.
  meshGateway:
    $ref: "#/$defs/pod"
    description: Settings for the mesh gateways.
  ingressGateways:
    $ref: "#/$defs/pod"
    description: Settings for all ingress gateways.
  terminatingGateways:
    $ref: "#/$defs/pod"
    description: Settings for all terminating gateways.
  syncCatalog:
    $ref: "#/$defs/pod"
    description: Settings for the catalog sync.
  dnsProxy:
    $ref: "#/$defs/pod"
    description: Settings for the DNS proxy.
  telemetryCollector:
    $ref: "#/$defs/pod"
    description: Settings for the telemetry collector.
  prometheus:
    $ref: "#/$defs/pod"
    description: Settings for the demonstration Prometheus.
  serverAclInit:
    $ref: "#/$defs/pod"
    description: Settings for the job that sets up ACLs.
    examples:
      - {resources: {limits: {memory: 200Mi}}}
  serverAclInitCleanup:
    $ref: "#/$defs/pod"
    description: Settings for the job that removes the job for ACLs.
  serverAclInitRemoval:
    $ref: "#/$defs/pod"
    description: Settings for the job that removes an old job for ACLs before an upgrade or rollback.
  tlsInit:
    $ref: "#/$defs/pod"
    description: Settings for the job that creates certificates.
  tlsInitCleanup:
    $ref: "#/$defs/pod"
    description: Settings for the job that removes these certificates on an uninstall.
  gossipEncryptionAutogenerate:
    $ref: "#/$defs/pod"
    description: Settings for the job that creates the gossip key.
  partitionInit:
    $ref: "#/$defs/pod"
    description: Settings for the job that creates the admin partition.
  createFederationSecret:
    $ref: "#/$defs/pod"
    description: Settings for the job that creates the Secret for other datacenters.
  enterpriseLicense:
    $ref: "#/$defs/pod"
    description: Settings for the job that applies the license.
  gatewayResources:
    $ref: "#/$defs/pod"
    description: Settings for the job that creates the gateway classes.
  gatewayCleanup:
    $ref: "#/$defs/pod"
    description: Settings for the job that removes the gateway classes.
  generateManifests:
    $ref: "#/$defs/pod"
    description: Settings for the jobs that save and restore gateways around an upgrade.
  syncCatalogCleanup:
    $ref: "#/$defs/pod"
    description: Settings for the jobs that remove synced services.
  uninstall:
    $ref: "#/$defs/pod"
    description: Settings for the job that prepares an uninstall.
  tests:
    $ref: "#/$defs/pod"
    description: Settings for the pods of `helm test`.
  apiGateway:
    $ref: "#/$defs/apiGatewayPod"
    description: >-
      Settings for the pods of API gateways. Consul makes these pods, and lets the chart choose only nodeSelector,
      tolerations and resources.
