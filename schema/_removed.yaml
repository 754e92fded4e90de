# Values that some release of the official chart had and 2.0.3 has not. An entry covers the values below it too.
#
#   last     the last release that had it
#   why      what became of what it did
#   today    what to do instead, in words; left out where `to` says it
#   to       the path that takes over the same value
#   also     values that have to be set along with `to`, unless another value of the file moves there
#   list     true: the new path takes a list, of which the value is the only item
#   becomes  pairs of a value and the values that it turns into
#   idle     values that asked for nothing, or for what is always so today; null, "", [] and {} always do
#   drop     true: nothing takes it over and nothing is lost, whatever it says
#   asks     true: what `drop` takes away was asked for, unless it is one of `idle` or looks like `usual`
#   usual    a pattern of what stood there by default; anything else is left to people
#   switch   the key in a section without which all of it asked for nothing
#   needs    the setting of today without which the value asks for nothing; where no file given sets it, the value is kept
#   unless   switches with whose state the value is left to people
#
# A value that is today's default in the place that took it over asks for nothing either.
#
# `chartgen migrate --from` carries out `to`, `becomes`, `idle` and `drop`; the rest it lists.

# The API gateway controller of its own, a program beside the injector from 2022 to 2024.

apiGateway:
  last: 1.4.10
  why: API gateways are run by the injector, no longer by a controller of their own
  today: remove it; connectInject.apiGateway.managedGatewayClass is where gateways are configured
  switch: enabled
apiGateway.enabled:
  last: 1.4.10
  why: API gateways are run by the injector, wherever it is on
  today: remove it; keep connectInject.enabled on
  drop: true
  unless: {connectInject.enabled: false}
apiGateway.image:
  last: 1.4.10
  why: API gateways are run by the injector, whose image is global.imageK8S
  today: remove it
  drop: true
  asks: true
  usual: (docker.io/)?hashicorp/consul-api-gateway:.*
apiGateway.imageEnvoy:
  last: 1.4.10
  why: Envoy comes inside the image of consul-dataplane
  today: remove it; global.imageConsulDataplane names an image of your own
  drop: true
  asks: true
  usual: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
apiGateway.logLevel:
  last: 1.4.10
  why: the controller of its own is gone, and with it its log
  today: remove it; connectInject.logLevel is the level of the injector
  drop: true
apiGateway.consulNamespaces:
  last: 0.42.0
  why: gateways register where the injector registers services
  today: set connectInject.consulNamespaces
  needs: global.enableConsulNamespaces
apiGateway.consulNamespaces.consulDestinationNamespace:
  last: 0.42.0
  why: gateways register where the injector registers services
  today: set connectInject.consulNamespaces.consulDestinationNamespace
  idle: [default]
apiGateway.consulNamespaces.mirroringK8S:
  last: 0.42.0
  why: gateways register where the injector registers services
  today: set connectInject.consulNamespaces.mirroringK8S
apiGateway.controller:
  last: 1.4.10
  why: the injector is the controller of API gateways
  today: remove it; nodeSelector, tolerations, priorityClassName and annotations of connectInject place the injector
apiGateway.controller.replicas:
  last: 1.4.10
  why: the injector is the controller of API gateways
  today: remove it; connectInject.replicas is the number of injector pods
  drop: true
apiGateway.initCopyConsulContainer:
  last: 1.4.10
  why: no Consul program is copied into gateway pods any more
  today: remove it
  drop: true
apiGateway.resources:
  last: 1.4.10
  why: the controller of its own is gone
  today: remove it; connectInject.resources sizes the injector
  drop: true
apiGateway.serviceAccount:
  last: 1.4.10
  why: the controller of its own is gone, and with it its ServiceAccount
  today: remove it; connectInject.serviceAccount.annotations are those of the injector's
apiGateway.managedGatewayClass.enabled:
  last: 1.4.10
  why: the GatewayClass named consul is always made
  today: remove it
  drop: true
apiGateway.managedGatewayClass.serviceType:
  last: 1.4.10
  why: API gateways are run by the injector
  to: connectInject.apiGateway.managedGatewayClass.serviceType
apiGateway.managedGatewayClass.nodeSelector:
  last: 1.4.10
  why: API gateways are run by the injector
  to: connectInject.apiGateway.managedGatewayClass.nodeSelector
apiGateway.managedGatewayClass.tolerations:
  last: 1.4.10
  why: API gateways are run by the injector
  to: connectInject.apiGateway.managedGatewayClass.tolerations
apiGateway.managedGatewayClass.copyAnnotations:
  last: 1.4.10
  why: API gateways are run by the injector
  to: connectInject.apiGateway.managedGatewayClass.copyAnnotations
apiGateway.managedGatewayClass.deployment:
  last: 1.4.10
  why: API gateways are run by the injector
  to: connectInject.apiGateway.managedGatewayClass.deployment
apiGateway.managedGatewayClass.useHostPorts:
  last: 1.4.10
  why: gateways open no ports on their nodes any more
  today: >-
    reach gateways through their Service, for instance with serviceType NodePort below
    connectInject.apiGateway.managedGatewayClass
  idle: [false]
connectInject.apiGateway.resources:
  last: 1.2.1
  why: the resources of gateway pods belong to the gateway class
  to: connectInject.apiGateway.managedGatewayClass.resources

# The snapshot agent, once a Deployment beside the clients.

client.snapshotAgent:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  today: set server.snapshotAgent
  switch: enabled
client.snapshotAgent.enabled:
  last: 0.49.8
  why: the snapshot agent runs in the server pods
  to: server.snapshotAgent.enabled
  unless: {server.enabled: false}
  idle: [false]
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
  why: a snapshot agent runs in each server pod, and they elect the one that works
  today: remove it
  drop: true
client.snapshotAgent.serviceAccount:
  last: 0.49.8
  why: the snapshot agent runs in the server pods and under their ServiceAccount
  today: set server.serviceAccount.annotations, for instance to the cloud identity that may write the snapshots

# Connect injection.

connectInject.caBundle:
  last: 0.2.0
  why: the certificate of the webhook is made and renewed by webhook-cert-manager
  today: remove it
  drop: true
  asks: true
  needs: connectInject.enabled
connectInject.certs:
  last: 0.31.1
  why: the certificate of the webhook is made and renewed by webhook-cert-manager
  today: >-
    remove it; where it has to come from Vault, set connectInjectRole and connectInject of
    global.secretsBackend.vault
  drop: true
  asks: true
  idle: [tls.crt, tls.key]
  needs: connectInject.enabled
connectInject.centralConfig:
  last: 0.29.0
  why: central configuration is always on, and written as Kubernetes resources
  today: remove it
  needs: connectInject.enabled
connectInject.centralConfig.enabled:
  last: 0.29.0
  why: central configuration is always on
  today: remove it
  idle: [true, "true"]
connectInject.centralConfig.defaultProtocol:
  last: 0.29.0
  why: the protocol of services is written in Kubernetes resources
  today: >-
    apply a ProxyDefaults resource named global with spec.config.protocol, or a ServiceDefaults resource with
    spec.protocol for each service, then remove it
connectInject.centralConfig.proxyDefaults:
  last: 0.29.0
  why: the configuration of proxies is written in Kubernetes resources
  today: apply a ProxyDefaults resource named global that has this below spec.config, then remove it
  idle: ["{}", "{}\n"]
connectInject.cleanupController:
  last: 0.31.1
  why: the injector follows the endpoints of services and leaves no stale instance behind
  today: remove it
  drop: true
connectInject.cni.updateStrategy:
  last: 1.7.0
  why: the CNI plugin's pods are replaced one at a time
  today: remove it
  needs: connectInject.cni.enabled
connectInject.healthChecks:
  last: 0.31.1
  why: the health of pods is always reported to Consul, as it changes
  today: remove it
  drop: true
connectInject.imageEnvoy:
  last: 0.24.1
  why: Envoy comes inside the image of consul-dataplane
  today: remove it; global.imageConsulDataplane names an image of your own
  drop: true
  asks: true
  usual: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
connectInject.prepareDataplanesUpgrade:
  last: 0.49.8
  why: it readied one upgrade, that to consul-dataplane in 1.0
  today: remove it
  drop: true

# The controller of Consul's Kubernetes resources, part of the injector since 1.0.

controller:
  last: 0.49.8
  why: the controllers of Consul's Kubernetes resources run in the injector
  today: >-
    remove it; nodeSelector, tolerations, affinity, priorityClassName and serviceAccount of connectInject are what
    counts for the pods of both
  switch: enabled
controller.enabled:
  last: 0.49.8
  why: the controllers of Consul's Kubernetes resources run in the injector
  today: >-
    remove it; they are on with connectInject.enabled, and connectInject.default: false injects sidecars only
    where a pod asks for one
  drop: true
  unless: {connectInject.enabled: false}
controller.aclToken:
  last: 0.49.8
  why: the controllers use the injector's ACL token
  today: set connectInject.aclInjectToken, with a token that may write configuration entries too
controller.logLevel:
  last: 0.49.8
  why: the controllers log with the injector
  today: remove it; connectInject.logLevel is the level of both
  drop: true
controller.replicas:
  last: 0.49.8
  why: the controllers run in the injector's pods
  today: remove it; connectInject.replicas is the number of these pods
  drop: true
controller.resources:
  last: 0.49.8
  why: the controllers run in the injector's pods
  today: remove it; connectInject.resources sizes these pods
  drop: true

# Servers elsewhere, as 0.19.0 had them for one release.

externalServers.https:
  last: 0.19.0
  why: the section was flattened
  today: set the values of externalServers itself
  needs: externalServers.enabled
externalServers.https.address:
  last: 0.19.0
  why: servers are given as a list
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

# Global settings.

global.adminPartitions.service:
  last: 0.49.8
  why: one Service exposes the servers, to partitions as to everything outside
  today: set server.exposeService
  needs: global.adminPartitions.enabled
global.adminPartitions.service.type:
  last: 0.49.8
  why: one Service exposes the servers, to partitions as to everything outside
  to: server.exposeService.type
global.adminPartitions.service.annotations:
  last: 0.49.8
  why: one Service exposes the servers, to partitions as to everything outside
  to: server.exposeService.annotations
global.adminPartitions.service.nodePort:
  last: 0.49.8
  why: one Service exposes the servers, to partitions as to everything outside
  to: server.exposeService.nodePort
global.bootstrapACLs:
  last: 0.21.0
  why: the settings of ACLs have a section of their own
  to: global.acls.manageSystemACLs
global.cloud:
  last: 1.9.11
  why: HCP Consul Central, which it linked the cluster to, has been shut down
  today: remove it
  drop: true
  switch: enabled
  asks: true
global.consulSidecarContainer:
  last: 0.49.8
  why: consul-dataplane does its work, so that pods have one container less
  today: remove it; connectInject.sidecarProxy.resources sizes the sidecar
  drop: true
global.gossipEncryption.enabled:
  last: 0.7.0
  why: gossip is encrypted wherever a key is given
  today: remove it; without secretName, secretKey and autoGenerate gossip is not encrypted
  idle: [true]
global.imageEnvoy:
  last: 0.49.8
  why: Envoy comes inside the image of consul-dataplane
  today: remove it; global.imageConsulDataplane names an image of your own
  drop: true
  asks: true
  usual: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
global.lifecycleSidecarContainer:
  last: 0.29.0
  why: consul-dataplane does its work, so that pods have one container less
  today: remove it; connectInject.sidecarProxy.resources sizes the sidecar
  drop: true
global.peering.tokenGeneration:
  last: 0.49.8
  why: peers reach each other through mesh gateways, not at addresses of servers in a token
  today: remove it; a Mesh resource with spec.peering.peerThroughMeshGateways sends peering through the gateways
  needs: global.peering.enabled
global.peering.tokenGeneration.serverAddresses.source:
  last: 0.49.8
  why: peers reach each other through mesh gateways, not at addresses of servers in a token
  today: remove it; a Mesh resource with spec.peering.peerThroughMeshGateways sends peering through the gateways
  idle: [consul]
global.secretsBackend.vault.consulSnapshotAgentRole:
  last: 0.49.8
  why: the snapshot agent runs in the server pods and logs in as they do
  today: let the policy of consulServerRole read the snapshot agent's secret, then remove it
  needs: global.secretsBackend.vault.enabled
global.secretsBackend.vault.controller:
  last: 1.0.11
  why: the controllers run in the injector, behind its webhook
  today: set global.secretsBackend.vault.connectInject, then remove it
  needs: global.secretsBackend.vault.enabled
global.secretsBackend.vault.controllerRole:
  last: 1.0.11
  why: the controllers run in the injector, behind its webhook
  today: set global.secretsBackend.vault.connectInjectRole, then remove it
  needs: global.secretsBackend.vault.enabled

# Gateways.

ingressGateways.defaults.initCopyConsulContainer:
  last: 0.49.8
  why: no Consul program is copied into gateway pods any more
  today: remove it
  drop: true
terminatingGateways.defaults.initCopyConsulContainer:
  last: 0.49.8
  why: no Consul program is copied into gateway pods any more
  today: remove it
  drop: true
meshGateway.initCopyConsulContainer:
  last: 0.49.8
  why: no Consul program is copied into gateway pods any more
  today: remove it
  drop: true
meshGateway.enableHealthChecks:
  last: 0.21.0
  why: the gateways' health is always checked
  today: remove it
  drop: true
  needs: meshGateway.enabled
  asks: true
  idle: [true]
meshGateway.globalMode:
  last: 0.29.0
  why: how services use mesh gateways is written in Kubernetes resources
  today: apply a ProxyDefaults resource named global with this as spec.meshGateway.mode, then remove it
  idle: [none]
  needs: meshGateway.enabled
meshGateway.imageEnvoy:
  last: 0.24.1
  why: Envoy comes inside the image of consul-dataplane
  today: remove it; global.imageConsulDataplane names an image of your own
  drop: true
  asks: true
  usual: (docker.io/)?envoyproxy/envoy[a-z-]*:.*
meshGateway.service.enabled:
  last: 0.49.8
  why: there is always a Service in front of the gateways
  today: remove it; meshGateway.service.type ClusterIP opens it to nothing outside
  idle: [true]
  needs: meshGateway.enabled
meshGateway.wanAddress.host:
  last: 0.18.0
  why: the gateways' address has a source, of which Static is one
  to: meshGateway.wanAddress.static
  also: {meshGateway.wanAddress.source: Static}
  needs: meshGateway.enabled
meshGateway.wanAddress.useNodeIP:
  last: 0.18.0
  why: the gateways' address has a source, of which NodeIP is one
  today: set meshGateway.wanAddress.source
  idle: [false]
  becomes:
    - [true, {meshGateway.wanAddress.source: NodeIP}]
  needs: meshGateway.enabled
meshGateway.wanAddress.useNodeName:
  last: 0.18.0
  why: the gateways' address has a source, of which NodeName is one
  today: set meshGateway.wanAddress.source
  idle: [false]
  becomes:
    - [true, {meshGateway.wanAddress.source: NodeName}]
  needs: meshGateway.enabled

# Servers and the rest.

server.disableFsGroupSecurityContext:
  last: 0.24.1
  why: it made the servers run on OpenShift, which has a setting of its own
  today: set global.openshift.enabled on OpenShift and remove it
  idle: [false]
server.enterpriseLicense:
  last: 0.36.0
  why: clients and snapshot agents need the licence as well as servers
  to: global.enterpriseLicense
grafana:
  last: 0.31.1
  why: the chart no longer brings a Grafana for demonstrations
  today: install Grafana with its own chart
  idle: [false]
  switch: enabled
telemetryCollector.cloud:
  last: 1.9.11
  why: HCP Consul Central, which metrics were sent to, has been shut down
  today: remove it
  drop: true
  asks: true
  needs: telemetryCollector.enabled
