description: >-
  Pod options for every workload in the chart, including Jobs: node selectors, tolerations, resources, labels and more.
  `defaults` applies to all pods. Each other key applies to one workload and takes precedence over all other values. See
  docs/guides/pod-settings.md.
properties:
  restricted:
    type: boolean
    description: >-
      Gives every container that has no security context one that meets the `restricted` Pod Security Standard, and
      reports pods that cannot comply.
    examples: [true]
  defaults:
    $ref: "#/$defs/pod"
    description: >-
      Options for all pods. An option applies only if the pod does not already set it; component values such as
      `server.nodeSelector` and the chart's defaults take precedence.
    examples:
      - {nodeSelector: {kubernetes.io/arch: amd64}}
  server:
    $ref: "#/$defs/pod"
    description: Pod options for the Consul servers.
  client:
    $ref: "#/$defs/pod"
    description: Pod options for the client agents.
  connectInject:
    $ref: "#/$defs/pod"
    description: Pod options for the injector.
  webhookCertManager:
    $ref: "#/$defs/pod"
    description: Pod options for webhook-cert-manager.
  cni:
    $ref: "#/$defs/pod"
    description: Pod options for the CNI plugin.
  meshGateway:
    $ref: "#/$defs/pod"
    description: Pod options for the mesh gateways.
  ingressGateways:
    $ref: "#/$defs/pod"
    description: Pod options for all ingress gateways.
  terminatingGateways:
    $ref: "#/$defs/pod"
    description: Pod options for all terminating gateways.
  syncCatalog:
    $ref: "#/$defs/pod"
    description: Pod options for catalog sync.
  dnsProxy:
    $ref: "#/$defs/pod"
    description: Pod options for the DNS proxy.
  telemetryCollector:
    $ref: "#/$defs/pod"
    description: Pod options for the telemetry collector.
  prometheus:
    $ref: "#/$defs/pod"
    description: Pod options for the demo Prometheus server.
  serverAclInit:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that sets up ACLs.
    examples:
      - {resources: {limits: {memory: 200Mi}}}
  serverAclInitCleanup:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that deletes the completed ACL init Job.
  serverAclInitRemoval:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that deletes an old ACL init Job before an upgrade or rollback.
  tlsInit:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that creates certificates.
  tlsInitCleanup:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that deletes the generated certificates on uninstall.
  gossipEncryptionAutogenerate:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that creates the gossip key.
  partitionInit:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that creates the admin partition.
  createFederationSecret:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that creates the federation Secret.
  enterpriseLicense:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that applies the license.
  gatewayResources:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that creates the GatewayClasses.
  gatewayCleanup:
    $ref: "#/$defs/pod"
    description: Pod options for the Job that deletes the GatewayClasses.
  generateManifests:
    $ref: "#/$defs/pod"
    description: Pod options for the Jobs that save gateway manifests and reapply them after an upgrade.
  syncCatalogCleanup:
    $ref: "#/$defs/pod"
    description: Pod options for the Jobs that remove synced services.
  uninstall:
    $ref: "#/$defs/pod"
    description: Pod options for the cleanup Job that runs before the release is uninstalled.
  tests:
    $ref: "#/$defs/pod"
    description: Pod options for `helm test`.
  apiGateway:
    $ref: "#/$defs/apiGatewayPod"
    description: >-
      Pod options for API gateways. Consul creates these pods, so only `nodeSelector`, `tolerations` and `resources` can
      be set.
