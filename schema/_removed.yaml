# Values that an earlier version of the official chart had and 2.0.3 does not. An entry also covers the keys under it.
#
#   last             the last chart version that had the key
#   why              the reason for the removal
#   advice           what to do instead; omitted if there is a `to`
#   to               the key that now takes the same value
#   also             values to set along with `to`, unless another value in the file moves there
#   list             true if `to` takes a list, with the old value as its only item
#   becomes          pairs of an old value and the assignments that replace it
#   no_effect        values that did nothing or match the current behavior, in addition to null, "", [] and {}
#   drop             true if the key has no replacement and is safe to remove
#   requested        true if a dropped value had an effect, unless it is in `no_effect` or matches `default_pattern`
#   default_pattern  a pattern that matches the old defaults; the user must review any other value
#   enabled_key      the key that enabled this section
#   needs            the current boolean without which the value had no effect; if no file sets it, the value is kept
#   unless           boolean values with which the user must review the value
#
# A value that equals the default of its replacement also counts as having no effect.
#
# `chartgen migrate --from` applies `to`, `becomes`, `no_effect` and `drop`, and lists all other values.

# The standalone API gateway controller (2022 to 2024).

apiGateway:
  last: 1.4.10
  why: the injector has replaced the standalone API gateway controller
  advice: remove it; configure gateways under connectInject.apiGateway.managedGatewayClass
  enabled_key: enabled
apiGateway.enabled:
  last: 1.4.10
  why: the injector manages API gateways whenever connectInject.enabled is true
  advice: remove it; keep connectInject.enabled set to true
  drop: true
  unless: {connectInject.enabled: false}
apiGateway.image:
  last: 1.4.10
  why: the injector manages API gateways and uses the image global.imageK8S
  advice: remove it
  drop: true
  requested: true
  default_pattern: (docker.io/)?hashicorp/consul-api-gateway:.*
apiGateway.imageEnvoy:
  last: 1.4.10
  why: the consul-dataplane image includes Envoy
  advice: remove it; to use a custom image, set global.imageConsulDataplane
  drop: true
  requested: true
  default_pattern: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
apiGateway.logLevel:
  last: 1.4.10
  why: the standalone controller no longer exists
  advice: remove it; connectInject.logLevel sets the injector's log level
  drop: true
apiGateway.consulNamespaces:
  last: 0.42.0
  why: gateways register in the same Consul namespaces as injected services
  advice: set connectInject.consulNamespaces
  needs: global.enableConsulNamespaces
apiGateway.consulNamespaces.consulDestinationNamespace:
  last: 0.42.0
  why: gateways register in the same Consul namespaces as injected services
  advice: set connectInject.consulNamespaces.consulDestinationNamespace
  no_effect: [default]
apiGateway.consulNamespaces.mirroringK8S:
  last: 0.42.0
  why: gateways register in the same Consul namespaces as injected services
  advice: set connectInject.consulNamespaces.mirroringK8S
apiGateway.controller:
  last: 1.4.10
  why: the injector manages API gateways
  advice: remove it; set nodeSelector, tolerations, priorityClassName and annotations under connectInject instead
apiGateway.controller.replicas:
  last: 1.4.10
  why: the injector manages API gateways
  advice: remove it; connectInject.replicas sets the number of injector pods
  drop: true
apiGateway.initCopyConsulContainer:
  last: 1.4.10
  why: the Consul binary is no longer copied into gateway pods
  advice: remove it
  drop: true
apiGateway.resources:
  last: 1.4.10
  why: the standalone controller no longer exists
  advice: remove it; connectInject.resources sets the injector's resources
  drop: true
apiGateway.serviceAccount:
  last: 1.4.10
  why: the standalone controller and its ServiceAccount no longer exist
  advice: remove it; connectInject.serviceAccount.annotations annotates the injector's ServiceAccount
apiGateway.managedGatewayClass.enabled:
  last: 1.4.10
  why: the GatewayClass named consul is always created
  advice: remove it
  drop: true
apiGateway.managedGatewayClass.serviceType:
  last: 1.4.10
  why: the injector manages API gateways
  to: connectInject.apiGateway.managedGatewayClass.serviceType
apiGateway.managedGatewayClass.nodeSelector:
  last: 1.4.10
  why: the injector manages API gateways
  to: connectInject.apiGateway.managedGatewayClass.nodeSelector
apiGateway.managedGatewayClass.tolerations:
  last: 1.4.10
  why: the injector manages API gateways
  to: connectInject.apiGateway.managedGatewayClass.tolerations
apiGateway.managedGatewayClass.copyAnnotations:
  last: 1.4.10
  why: the injector manages API gateways
  to: connectInject.apiGateway.managedGatewayClass.copyAnnotations
apiGateway.managedGatewayClass.deployment:
  last: 1.4.10
  why: the injector manages API gateways
  to: connectInject.apiGateway.managedGatewayClass.deployment
apiGateway.managedGatewayClass.useHostPorts:
  last: 1.4.10
  why: gateways no longer use host ports
  advice: >-
    expose gateways through their Service, for example with serviceType NodePort under
    connectInject.apiGateway.managedGatewayClass
  no_effect: [false]
connectInject.apiGateway.resources:
  last: 1.2.1
  why: gateway pod resources are configured on the GatewayClass
  to: connectInject.apiGateway.managedGatewayClass.resources

# The snapshot agent, formerly a separate Deployment.

client.snapshotAgent:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  advice: set server.snapshotAgent
  enabled_key: enabled
client.snapshotAgent.enabled:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  to: server.snapshotAgent.enabled
  unless: {server.enabled: false}
  no_effect: [false]
client.snapshotAgent.interval:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  to: server.snapshotAgent.interval
  unless: {server.enabled: false}
client.snapshotAgent.configSecret:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  to: server.snapshotAgent.configSecret
  unless: {server.enabled: false}
client.snapshotAgent.caCert:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  to: server.snapshotAgent.caCert
  unless: {server.enabled: false}
client.snapshotAgent.resources:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  to: server.snapshotAgent.resources
  unless: {server.enabled: false}
client.snapshotAgent.replicas:
  last: 0.49.8
  why: a snapshot agent runs in each server pod, and the agents elect a leader
  advice: remove it
  drop: true
client.snapshotAgent.serviceAccount:
  last: 0.49.8
  why: the snapshot agent runs in the server pods and uses their ServiceAccount
  advice: set server.serviceAccount.annotations, for example to the cloud identity that writes the snapshots

# Connect injection.

connectInject.caBundle:
  last: 0.2.0
  why: webhook-cert-manager issues and renews the webhook certificate
  advice: remove it
  drop: true
  requested: true
  needs: connectInject.enabled
connectInject.certs:
  last: 0.31.1
  why: webhook-cert-manager issues and renews the webhook certificate
  advice: >-
    remove it; to get the certificate from Vault, set connectInjectRole and connectInject under
    global.secretsBackend.vault
  drop: true
  requested: true
  no_effect: [tls.crt, tls.key]
  needs: connectInject.enabled
connectInject.centralConfig:
  last: 0.29.0
  why: central configuration is always enabled and is managed with custom resources
  advice: remove it
  needs: connectInject.enabled
connectInject.centralConfig.enabled:
  last: 0.29.0
  why: central configuration is always enabled
  advice: remove it
  no_effect: [true, "true"]
connectInject.centralConfig.defaultProtocol:
  last: 0.29.0
  why: service protocols are configured with custom resources
  advice: >-
    apply a ProxyDefaults resource named global with spec.config.protocol, or a ServiceDefaults resource with
    spec.protocol for each service, then remove this key
connectInject.centralConfig.proxyDefaults:
  last: 0.29.0
  why: proxy defaults are configured with custom resources
  advice: apply a ProxyDefaults resource named global with this value under spec.config, then remove this key
  no_effect: ["{}", "{}\n"]
connectInject.cleanupController:
  last: 0.31.1
  why: the injector watches Service endpoints and deregisters stale instances
  advice: remove it
  drop: true
connectInject.cni.updateStrategy:
  last: 1.7.0
  why: the CNI plugin's pods are always updated one at a time
  advice: remove it
  needs: connectInject.cni.enabled
connectInject.healthChecks:
  last: 0.31.1
  why: pod health is always synced to Consul
  advice: remove it
  drop: true
connectInject.imageEnvoy:
  last: 0.24.1
  why: the consul-dataplane image includes Envoy
  advice: remove it; to use a custom image, set global.imageConsulDataplane
  drop: true
  requested: true
  default_pattern: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
connectInject.prepareDataplanesUpgrade:
  last: 0.49.8
  why: it was only needed for the upgrade to consul-dataplane in chart version 1.0
  advice: remove it
  drop: true

# The controller for Consul's custom resources, part of the injector since 1.0.

controller:
  last: 0.49.8
  why: the controllers for Consul's custom resources run in the injector
  advice: >-
    remove it; set nodeSelector, tolerations, affinity, priorityClassName and serviceAccount under connectInject instead
  enabled_key: enabled
controller.enabled:
  last: 0.49.8
  why: the controllers for Consul's custom resources run in the injector
  advice: >-
    remove it; connectInject.enabled enables the controllers, and connectInject.default: false limits injection to pods
    that opt in
  drop: true
  unless: {connectInject.enabled: false}
controller.aclToken:
  last: 0.49.8
  why: the controllers use the injector's ACL token
  advice: set connectInject.aclInjectToken to a token that can also write configuration entries
controller.logLevel:
  last: 0.49.8
  why: the controllers write to the injector's log
  advice: remove it; connectInject.logLevel sets the log level of the injector and the controllers
  drop: true
controller.replicas:
  last: 0.49.8
  why: the controllers run in the injector's pods
  advice: remove it; connectInject.replicas sets the number of injector pods
  drop: true
controller.resources:
  last: 0.49.8
  why: the controllers run in the injector's pods
  advice: remove it; connectInject.resources sets the injector's resources
  drop: true

# External servers, as configured in chart 0.19.0 only.

externalServers.https:
  last: 0.19.0
  why: the section was flattened
  advice: set the values directly under externalServers
  needs: externalServers.enabled
externalServers.https.address:
  last: 0.19.0
  why: servers are specified as a list
  to: externalServers.hosts
  list: true
  also: {externalServers.httpsPort: 443}
externalServers.https.port:
  last: 0.19.0
  why: the section was flattened
  to: externalServers.httpsPort
externalServers.https.tlsServerName:
  last: 0.19.0
  why: the section was flattened
  to: externalServers.tlsServerName
externalServers.https.useSystemRoots:
  last: 0.19.0
  why: the section was flattened
  to: externalServers.useSystemRoots

# Global values.

global.adminPartitions.service:
  last: 0.49.8
  why: one Service exposes the servers to partitions and all other external clients
  advice: set server.exposeService
  needs: global.adminPartitions.enabled
global.adminPartitions.service.type:
  last: 0.49.8
  why: one Service exposes the servers to partitions and all other external clients
  to: server.exposeService.type
global.adminPartitions.service.annotations:
  last: 0.49.8
  why: one Service exposes the servers to partitions and all other external clients
  to: server.exposeService.annotations
global.adminPartitions.service.nodePort:
  last: 0.49.8
  why: one Service exposes the servers to partitions and all other external clients
  to: server.exposeService.nodePort
global.bootstrapACLs:
  last: 0.21.0
  why: ACL values have moved to global.acls
  to: global.acls.manageSystemACLs
global.cloud:
  last: 1.9.11
  why: it linked the cluster to HCP Consul Central, which has been shut down
  advice: remove it
  drop: true
  enabled_key: enabled
  requested: true
global.consulSidecarContainer:
  last: 0.49.8
  why: consul-dataplane has replaced this container
  advice: remove it; connectInject.sidecarProxy.resources sets the sidecar's resources
  drop: true
global.gossipEncryption.enabled:
  last: 0.7.0
  why: gossip is encrypted whenever a key is configured
  advice: remove it; to encrypt gossip, set secretName and secretKey, or autoGenerate
  no_effect: [true]
global.imageEnvoy:
  last: 0.49.8
  why: the consul-dataplane image includes Envoy
  advice: remove it; to use a custom image, set global.imageConsulDataplane
  drop: true
  requested: true
  default_pattern: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
global.lifecycleSidecarContainer:
  last: 0.29.0
  why: consul-dataplane has replaced this container
  advice: remove it; connectInject.sidecarProxy.resources sets the sidecar's resources
  drop: true
global.peering.tokenGeneration:
  last: 0.49.8
  why: peers connect through mesh gateways instead of server addresses in the peering token
  advice: >-
    remove it; a Mesh resource with spec.peering.peerThroughMeshGateways routes peering traffic through the gateways
  needs: global.peering.enabled
global.peering.tokenGeneration.serverAddresses.source:
  last: 0.49.8
  why: peers connect through mesh gateways instead of server addresses in the peering token
  advice: >-
    remove it; a Mesh resource with spec.peering.peerThroughMeshGateways routes peering traffic through the gateways
  no_effect: [consul]
global.secretsBackend.vault.consulSnapshotAgentRole:
  last: 0.49.8
  why: the snapshot agent runs in the server pods and uses their Vault role
  advice: allow the consulServerRole policy to read the snapshot agent's secret, then remove this key
  needs: global.secretsBackend.vault.enabled
global.secretsBackend.vault.controller:
  last: 1.0.11
  why: the controllers run in the injector and share its webhook
  advice: set global.secretsBackend.vault.connectInject, then remove this key
  needs: global.secretsBackend.vault.enabled
global.secretsBackend.vault.controllerRole:
  last: 1.0.11
  why: the controllers run in the injector and share its webhook
  advice: set global.secretsBackend.vault.connectInjectRole, then remove this key
  needs: global.secretsBackend.vault.enabled

# Gateways.

ingressGateways.defaults.initCopyConsulContainer:
  last: 0.49.8
  why: the Consul binary is no longer copied into gateway pods
  advice: remove it
  drop: true
terminatingGateways.defaults.initCopyConsulContainer:
  last: 0.49.8
  why: the Consul binary is no longer copied into gateway pods
  advice: remove it
  drop: true
meshGateway.initCopyConsulContainer:
  last: 0.49.8
  why: the Consul binary is no longer copied into gateway pods
  advice: remove it
  drop: true
meshGateway.enableHealthChecks:
  last: 0.21.0
  why: gateway health checks are always enabled
  advice: remove it
  drop: true
  needs: meshGateway.enabled
  requested: true
  no_effect: [true]
meshGateway.globalMode:
  last: 0.29.0
  why: the mesh gateway mode is configured with custom resources
  advice: apply a ProxyDefaults resource named global with this value as spec.meshGateway.mode, then remove this key
  no_effect: [none]
  needs: meshGateway.enabled
meshGateway.imageEnvoy:
  last: 0.24.1
  why: the consul-dataplane image includes Envoy
  advice: remove it; to use a custom image, set global.imageConsulDataplane
  drop: true
  requested: true
  default_pattern: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
meshGateway.service.enabled:
  last: 0.49.8
  why: mesh gateways always have a Service
  advice: remove it; to keep the Service internal, set meshGateway.service.type to ClusterIP
  no_effect: [true]
  needs: meshGateway.enabled
meshGateway.wanAddress.host:
  last: 0.18.0
  why: 'the WAN address is now selected with source: Static'
  to: meshGateway.wanAddress.static
  also: {meshGateway.wanAddress.source: Static}
  needs: meshGateway.enabled
meshGateway.wanAddress.useNodeIP:
  last: 0.18.0
  why: 'the WAN address is now selected with source: NodeIP'
  advice: set meshGateway.wanAddress.source
  no_effect: [false]
  becomes:
    - [true, {meshGateway.wanAddress.source: NodeIP}]
  needs: meshGateway.enabled
meshGateway.wanAddress.useNodeName:
  last: 0.18.0
  why: 'the WAN address is now selected with source: NodeName'
  advice: set meshGateway.wanAddress.source
  no_effect: [false]
  becomes:
    - [true, {meshGateway.wanAddress.source: NodeName}]
  needs: meshGateway.enabled

# Servers and other components.

server.disableFsGroupSecurityContext:
  last: 0.24.1
  why: OpenShift support now has its own key
  advice: remove it; on OpenShift, set global.openshift.enabled
  no_effect: [false]
server.enterpriseLicense:
  last: 0.36.0
  why: clients and snapshot agents also need the license
  to: global.enterpriseLicense
grafana:
  last: 0.31.1
  why: the chart no longer includes a demo Grafana
  advice: install Grafana with its own chart
  no_effect: [false]
  enabled_key: enabled
telemetryCollector.cloud:
  last: 1.9.11
  why: it sent metrics to HCP Consul Central, which has been shut down
  advice: remove it
  drop: true
  requested: true
  needs: telemetryCollector.enabled
