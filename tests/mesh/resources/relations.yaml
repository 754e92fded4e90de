# Cases for the checks of custom resources. Each line of `resources` is KIND NAME SPEC, in which «wrong¦right» marks the
# difference between the failing case and its near miss. The failing case has exactly the finding `finding`, whose
# message or hint contains `says`; the near miss has none. `values` is a map, `enterprise`, or null for unknown values.

# ---------------------------------------------------------------- schemas
- finding: error resource-kind-unknown
  says: did you mean ServiceDefaults?
  resources: «service-defaults¦ServiceDefaults» api {}
- finding: error resource-kind-unknown
  says: needs Consul 2.1
  resources: «RouteUpstreamLimitsFilter¦RouteRetryFilter» api {}
- finding: error resource-crd-disabled
  says: global.peering.enabled
  resources: "«PeeringDialer west {peer: {secret: {backend: kubernetes}}}¦Mesh mesh {}»"
- finding: error resource-field-unknown
  says: did you mean connectTimeout?
  resources: "ServiceResolver api {«connect_timeout¦connectTimeout»: 1s}"
- finding: error resource-field-unknown
  says: did you mean spec.config.protocol?
  resources: |
    ProxyDefaults global {«protocol: http¦config: {protocol: http}»}
    ServiceRouter api {}
- finding: error resource-field-unknown
  says: did you mean action?
  resources: "ServiceIntentions api {destination: {name: api}, sources: [{name: web, «acton¦action»: deny}]}"
- finding: error resource-field-invalid
  says: must be a map
  resources: "ServiceRouter api {routes: [«null¦{match: null}»]}\nServiceDefaults api {protocol: http}"
- finding: error resource-field-invalid
  says: remove the quotes
  resources: 'Mesh mesh {validateClusters: «"true"¦true»}'
- finding: error resource-field-invalid
  says: 2147483647 or less
  resources: "RouteRetryFilter api {numRetries: «2147483648¦2147483647»}"
- finding: error resource-field-invalid
  says: a duration
  resources: "RouteTimeoutFilter api {idleTimeout: «soon¦1d»}"
- finding: error resource-field-invalid
  says: metadata.name
  resources: ServiceDefaults «my_api¦my-api» {}
- finding: error resource-rejected
  says: spec.protocol
  resources: 'ServiceDefaults api {protocol: "«PROTOCOL¦${PROTOCOL}»"}'
- finding: error resource-rejected
  says: spec.protocol
  resources: 'ServiceDefaults api {protocol: "«PROTOCOL¦$PROTOCOL»"}'

# ---------------------------------------------------------------- names
- finding: error resource-rejected
  says: must be global
  resources: ProxyDefaults «default¦global» {}
- finding: error resource-rejected
  says: must be mesh
  resources: Mesh "«main¦${NAME}»" {}
- finding: error resource-rejected
  says: admin partition
  values: {global: {enableConsulNamespaces: true, adminPartitions: {enabled: true, name: shop}}}
  resources: "ExportedServices «default¦shop» {services: [{name: api, consumers: [{partition: billing}]}]}"
- finding: error resource-rejected
  says: namespace default
  values: enterprise
  resources: "SamenessGroup «shop¦default»/all {members: [{partition: default}]}"
- finding: error resource-duplicate
  says: different namespace
  resources: "ServiceResolver a/api {}\nServiceResolver «b¦a»/api {}"
- finding: warning resource-duplicate
  says: different namespace
  values: null
  resources: "ServiceResolver a/api {}\nServiceResolver b/«api¦web» {}"
- finding: error resource-duplicate
  says: only one
  values: enterprise
  resources: "«Mesh¦ServiceDefaults» a/mesh {}\n«Mesh¦ServiceDefaults» b/mesh {}"
- finding: error resource-duplicate
  says: the destination api
  values: enterprise
  resources: |
    ServiceIntentions a/api {destination: {name: api}, sources: [{name: web, action: allow}]}
    ServiceIntentions b/api {destination: {name: api«, namespace: a¦»}, sources: [{name: web, action: allow}]}
- finding: error resource-duplicate
  says: the Secret token
  values: enterprise
  resources: |
    PeeringDialer a/east {peer: {secret: {name: token, backend: kubernetes}}}
    PeeringDialer «a¦b»/west {peer: {secret: {name: token, backend: kubernetes}}}
- finding: error resource-duplicate
  says: same target
  resources: |
    GatewayPolicy one {targetRef: {group: g, kind: Gateway, name: edge, sectionName: web}}
    GatewayPolicy two {targetRef: {group: g, kind: Gateway, name: edge, sectionName: «web¦admin»}}

# ---------------------------------------------------------------- values
- finding: error resource-feature-disabled
  says: Consul namespaces
  resources: 'ServiceResolver api {redirect: {service: b, namespace: «shop¦""»}}'
- finding: error resource-feature-disabled
  says: admin partitions
  resources: "ExportedServices default {services: [{name: api, consumers: [{«partition¦peer»: a}]}]}"
- finding: error resource-feature-disabled
  says: targets
  resources: 'ServiceResolver api {failover: {"*": {«datacenters: [dc2]¦datacenters: [], targets: [{datacenter: dc2}]»}}}'
- finding: error resource-feature-disabled
  says: default admin partition
  values: {global: {enableConsulNamespaces: true, adminPartitions: {enabled: true, name: shop}}, meshGateway: {enabled: true}}
  resources: "Mesh mesh {peering: {peerThroughMeshGateways: «true¦false»}}"
- finding: error resource-feature-disabled
  says: globalConfigACLToken
  values: {global: {enableConsulNamespaces: true, adminPartitions: {enabled: true}, acls: {manageSystemACLs: true}}}
  resources: "«RateLimit¦ProxyDefaults» global {config: {}}"
- finding: warning resource-needs-enterprise
  says: spec.sources[0].samenessGroup
  resources: "ServiceIntentions api {destination: {name: api}, sources: [{name: web, action: allow, «samenessGroup¦peer»: eu}]}"
- finding: warning resource-needs-enterprise
  says: spec.prioritizeByLocality
  resources: "ServiceResolver api {«prioritizeByLocality: {mode: failover}¦»}"
- finding: warning gateway-not-deployed
  says: rename the resource to terminating-gateway
  values: {terminatingGateways: {enabled: true}}
  resources: "TerminatingGateway egress {«¦deployment: {gatewayName: terminating-gateway}»}"
- finding: warning listener-port-not-exposed
  says: no port 8080
  values: {ingressGateways: {enabled: true, gateways: [{name: edge, service: {ports: [{port: 80}]}}]}}
  resources: "IngressGateway edge {listeners: [{port: «8080¦80», protocol: tcp, services: [{name: api}]}]}"

# ---------------------------------------------------------------- protocols
- finding: warning protocol-not-http
  says: tcp by default
  resources: "ServiceRouter api {}\nServiceDefaults «web¦api» {protocol: grpc}"
- finding: warning protocol-not-http
  says: tcp from ProxyDefaults
  resources: "ServiceRouter api {}\nProxyDefaults global {config: {protocol: «tcp¦HTTP»}}"
- finding: error protocol-not-http
  says: does not inherit
  resources: "ServiceRouter api {}\nProxyDefaults global {config: {protocol: http}}\nServiceDefaults «api¦web» {}"
# a splitter takes the protocol of its targets
- finding: error protocol-not-http
  says: b has the protocol tcp
  resources: |
    ServiceDefaults api {protocol: tcp}
    ServiceDefaults b {protocol: «tcp¦http»}
    ServiceSplitter api {splits: [{service: b, weight: 100}]}
# with mirroring, each Kubernetes namespace has its own services
- finding: warning protocol-not-http
  says: tcp by default
  values: enterprise
  resources: "ServiceRouter a/api {}\nServiceDefaults «b¦a»/api {protocol: http}"
- finding: error protocol-mismatch
  says: the route target b has the protocol tcp
  resources: |
    ProxyDefaults global {config: {protocol: http}}
    ServiceDefaults b {«¦protocol: http»}
    ServiceRouter api {routes: [{destination: {service: b}}]}
- finding: warning protocol-mismatch
  says: the failover target b
  resources: |
    ServiceDefaults api {protocol: http}
    ServiceResolver api {failover: {"*": {targets: [{service: b«¦, peer: west»}]}}}
# Consul follows this failover only if something uses the subset
- finding: warning protocol-mismatch
  says: the failover target b
  resources: |
    ServiceDefaults api {protocol: http}
    ServiceDefaults b {protocol: «grpc¦http»}
    ServiceResolver api {subsets: {v1: {}}, failover: {v1: {service: b}}}
- finding: error protocol-mismatch
  says: the route target b
  resources: |
    ServiceDefaults api {protocol: «grpc¦http»}
    ServiceDefaults b {protocol: http}
    ServiceSplitter api {splits: [{service: b, weight: 100}]}
    ServiceRouter api {}
- finding: warning listener-protocol-mismatch
  says: api has the protocol http
  values: {ingressGateways: {enabled: true}}
  resources: |
    ServiceDefaults api {protocol: «http¦tcp»}
    IngressGateway ingress-gateway {listeners: [{port: 8080, protocol: tcp, services: [{name: api}]}]}

# ---------------------------------------------------------------- chains
- finding: warning subset-undefined
  says: no ServiceResolver defines the subset v1 of b
  resources: "ServiceResolver api {redirect: {service: b, serviceSubset: v1}}\nServiceResolver «c¦b» {subsets: {v1: {}}}"
- finding: error subset-undefined
  says: has no subset v1
  resources: "ServiceResolver api {redirect: {service: b, serviceSubset: v1}}\nServiceResolver b {«¦redirect: {service: c}»}"
- finding: error subset-undefined
  says: did you mean canary?
  resources: 'ServiceResolver api {subsets: {canary: {}}, failover: {"*": {serviceSubset: «canray¦canary»}}}'
- finding: error routing-loop
  says: the split to api leads back to b
  resources: |
    ProxyDefaults global {config: {protocol: http}}
    ServiceSplitter api {splits: [{weight: 50}, {service: b, weight: 50}]}
    ServiceSplitter b {splits: [{weight: 50}, {service: «api¦c», weight: 50}]}
- finding: error routing-loop
  says: the redirect to api
  resources: "ServiceResolver api {redirect: {service: b}}\nServiceResolver b {redirect: {service: «api¦b», datacenter: dc2}}"
- finding: error external-service-resolver
  says: spec.failover
  resources: "ServiceDefaults api {externalSNI: «a¦''»}\nServiceResolver api {failover: {'*': {service: b}}}"
- finding: error exported-service-rerouted
  says: another datacenter
  resources: |
    ProxyDefaults global {config: {protocol: http}}
    ExportedServices default {services: [{name: «api¦web», consumers: [{peer: west}]}]}
    ServiceRouter api {routes: [{destination: {service: b}}]}
    ServiceResolver b {redirect: {datacenter: dc2}}
- finding: error exported-service-rerouted
  says: another partition
  values: enterprise
  resources: |
    ExportedServices default {services: [{name: "*", consumers: [{«peer¦partition»: west}]}]}
    ServiceResolver default/api {redirect: {service: api, partition: shop}}
- finding: warning exported-service-rerouted
  says: exported first
  resources: |
    ProxyDefaults global {config: {protocol: «tcp¦http»}}
    ExportedServices default {services: [{name: api, consumers: [{peer: west}]}]}
    ServiceResolver api {redirect: {service: b}}
