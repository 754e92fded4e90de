# Cases for templates/crds/_rules, by kind. `error` is the code of the only finding, without `resource-`, and its path.
# In `spec`, «wrong¦right» marks the difference between the failing case and its near miss. LONG stands for 511 letters.

ServiceDefaults:
  - error: rejected mode
    spec: '{«mode: ""¦»}'
  - error: rejected transparentProxy.outboundListenerPort
    spec: '{transparentProxy: {outboundListenerPort: «15001¦0»}}'
  - error: rejected mutualTLSMode
    spec: '{mutualTLSMode: «disabled¦strict»}'
  - error: rejected meshGateway.mode
    spec: '{meshGateway: {mode: «direct¦remote»}}'
  - error: rejected expose.paths[0].path
    spec: '{expose: {paths: [{path: «health¦/health»}]}}'
  - error: rejected expose.paths[0].protocol
    spec: '{expose: {paths: [{protocol: «grpc¦http2»}]}}'
  - error: rejected envoyExtensions[0].arguments
    spec: '{envoyExtensions: [{name: builtin/lua, «required: true¦arguments: {}»}]}'
  - error: rejected protocol
    spec: '{protocol: «udp¦""»}'
  - error: rejected localRequestTimeoutMs
    spec: '{localRequestTimeoutMs: «-1¦0»}'
  - error: rejected balanceInboundConnections
    spec: '{balanceInboundConnections: «even¦exact_balance»}'
  - error: rejected destination.addresses
    spec: '{destination: {addresses: [«¦db.example.com»], port: 5432}}'
  - error: rejected destination.addresses[1]
    spec: '{destination: {addresses: [a, «a¦b»], port: 5432}}'
  - error: rejected destination.addresses[0]
    spec: '{destination: {addresses: [«a..b¦10.0.0.0/8»], port: 5432}}'
  - error: rejected destination.port
    spec: '{destination: {addresses: [a], port: «65536¦65535»}}'
  - error: rejected upstreamConfig.defaults.name
    spec: '{upstreamConfig: {defaults: {name: «db¦""»}}}'
  - error: rejected upstreamConfig.overrides[0].name
    spec: '{upstreamConfig: {overrides: [{«peer¦name»: db}]}}'
  - error: rejected upstreamConfig.overrides[0].namespace
    spec: '{upstreamConfig: {overrides: [{name: db, peer: west, «namespace: a¦»}]}}'
  - error: rejected upstreamConfig.defaults.meshGateway.mode
    spec: '{upstreamConfig: {defaults: {meshGateway: {mode: «near¦none»}}}}'
  - error: rejected upstreamConfig.defaults.passiveHealthCheck.interval
    spec: '{upstreamConfig: {defaults: {passiveHealthCheck: {interval: «5 s¦5s»}}}}'
  - error: rejected upstreamConfig.defaults.passiveHealthCheck.maxFailures
    spec: '{upstreamConfig: {defaults: {passiveHealthCheck: {maxFailures: «-1¦0»}}}}'
  - error: rejected rateLimits.instanceLevel
    spec: '{rateLimits: {«¦instanceLevel: {requestsPerSecond: 1}»}}'
  - error: rejected rateLimits.instanceLevel
    spec: '{rateLimits: {instanceLevel: {requestsPerSecond: «0¦1»}}}'
  - error: rejected rateLimits.instanceLevel.requestsPerSecond
    spec: '{rateLimits: {instanceLevel: {requestsMaxBurst: «5¦0», routes: [{pathExact: /, requestsPerSecond: 1}]}}}'
  - error: rejected rateLimits.instanceLevel.requestsMaxBurst
    spec: '{rateLimits: {instanceLevel: {requestsPerSecond: 1, requestsMaxBurst: «-1¦1»}}}'
  - error: rejected rateLimits.instanceLevel.routes[0].requestsPerSecond
    spec: '{rateLimits: {instanceLevel: {routes: [{pathExact: /, requestsPerSecond: «0¦1»}]}}}'
  - error: rejected rateLimits.instanceLevel.routes[0].requestsPerSecond
    spec: '{rateLimits: {instanceLevel: {routes: [{pathExact: /, requestsPerSecond: «-1¦1»}]}}}'
  - error: rejected rateLimits.instanceLevel.routes[0]
    spec: '{rateLimits: {instanceLevel: {routes: [{requestsPerSecond: 1, «¦pathRegex: a»}]}}}'
  - error: not-synced upstreamConfig
    spec: '{destination: {addresses: [a], port: 1}, «upstreamConfig: {}¦»}'
  - error: not-synced upstreamConfig.overrides[0].name
    spec: '{upstreamConfig: {overrides: [{name: «"*"¦db»}]}}'
  - error: not-synced upstreamConfig.defaults.limits.maxConnections
    spec: '{upstreamConfig: {defaults: {limits: {maxConnections: «-1¦0»}}}}'
  - error: not-synced upstreamConfig.defaults.passiveHealthCheck.maxEjectionPercent
    spec: '{upstreamConfig: {defaults: {passiveHealthCheck: {maxEjectionPercent: «101¦100»}}}}'
  - error: not-synced upstreamConfig.defaults.passiveHealthCheck.interval
    spec: '{upstreamConfig: {defaults: {passiveHealthCheck: {interval: «-1s¦1s»}}}}'

ProxyDefaults:
  - error: rejected failoverPolicy.mode
    spec: '{failoverPolicy: {mode: «random¦sequential»}}'
  - error: rejected prioritizeByLocality.mode
    spec: '{prioritizeByLocality: {mode: «zone¦failover»}}'
  - error: rejected accessLogs.type
    spec: '{accessLogs: {type: «syslog¦stderr»}}'
  - error: rejected accessLogs.path
    spec: '{accessLogs: {type: «file¦stdout»}}'
  - error: rejected accessLogs.path
    spec: '{accessLogs: {path: /log, «¦type: file»}}'
  - error: rejected accessLogs.textFormat
    spec: '{accessLogs: {jsonFormat: "{}", textFormat: «a¦""»}}'
  - error: rejected accessLogs.jsonFormat
    spec: '{accessLogs: {jsonFormat: "[«NaN¦1»]"}}'

ServiceIntentions:
  - error: rejected sources
    spec: '{destination: {name: api}, sources: [«¦{name: web, action: deny}»]}'
  - error: rejected jwt.providers[0].name
    spec: '{destination: {name: api}, sources: [{name: web, action: deny}], jwt: {providers: [{«¦name: okta»}]}}'
  - error: rejected sources[0].name
    spec: '{destination: {name: api}, sources: [{action: deny, «¦name: web»}]}'
  - error: rejected sources[0]
    spec: '{destination: {name: api}, sources: [{name: web, «¦action: deny»}]}'
  - error: rejected sources[0].samenessGroup
    spec: '{destination: {name: api}, sources: [{name: web, action: deny, peer: west, «samenessGroup: a¦»}]}'
  - error: rejected sources[0].action
    spec: '{destination: {name: api}, sources: [{name: web, action: «block¦deny»}]}'
  - error: rejected sources[0].peer
    spec: '{destination: {name: api}, sources: [{name: web, action: deny, peer: «w*¦west»}]}'
  - error: rejected sources[0].description
    spec: '{destination: {name: api}, sources: [{name: web, action: deny, description: «LONGé¦LONGe»}]}'
  - error: rejected sources[0].permissions[0].action
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{http: {pathExact: /}, «¦action: deny»}]}]}'
  - error: rejected sources[0].permissions[0].action
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{http: {pathExact: /}, action: «Deny¦deny»}]}]}'
  - error: rejected sources[0].permissions[0].jwt.providers[0].name
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{http: {pathExact: /}, action: deny, jwt: {providers: [{«¦name: okta»}]}}]}]}'
  - error: rejected sources[0].permissions[0].http.pathRegex
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {pathExact: /, «pathRegex: a¦»}}]}]}'
  - error: rejected sources[0].permissions[0].http.pathPrefix
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {«pathPrefix¦pathRegex»: v1}}]}]}'
  - error: rejected sources[0].permissions[0].http.methods[1]
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {methods: [PUT, «PUT¦POST»]}}]}]}'
  - error: rejected sources[0].permissions[0].http.methods[0]
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {methods: [«put¦PUT»]}}]}]}'
  - error: rejected sources[0].permissions[0].http.header[0].present
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {header: [{name: a, contains: b, present: «true¦false»}]}}]}]}'
  - error: rejected sources[0].permissions[0].http.header[0].regex
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {header: [{name: a, ignoreCase: true, «regex¦exact»: b}]}}]}]}'
  - error: not-synced destination.name
    spec: '{sources: [{name: web, action: deny}], «¦destination: {name: api}»}'
  - error: not-synced sources[0].name
    spec: '{destination: {name: api}, sources: [{name: «"*-web"¦"*"», action: deny}]}'
  - error: not-synced sources[0].name
    spec: '{destination: {name: api}, sources: [{name: «web¦"*"», namespace: "*", action: deny}]}'
  - error: not-synced sources[1]
    spec: '{destination: {name: api}, sources: [{name: web, action: deny}, {name: web, action: allow, «¦peer: west»}]}'
  - error: not-synced sources[0].permissions
    spec: '{destination: {name: «"*"¦api»}, sources: [{name: web, permissions: [{action: deny, http: {pathExact: /}}]}]}'
  - error: not-synced sources[0].permissions[0].http
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, «¦http: {pathExact: /}»}]}]}'
  - error: not-synced sources[0].permissions[0].http
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {methods: [«¦GET»]}}]}]}'
  - error: not-synced sources[0].permissions[0].http.header[0].name
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {header: [{exact: a, «¦name: b»}]}}]}]}'
  - error: not-synced sources[0].permissions[0].http.header[0]
    spec: '{destination: {name: api}, sources: [{name: web, permissions: [{action: deny, http: {header: [{name: a, «invert¦present»: true}]}}]}]}'

ServiceRouter:
  - error: rejected routes[0]
    spec: '{routes: [{match: {http: {«pathRegex¦pathPrefix»: /a}}, destination: {prefixRewrite: /}}]}'
  - error: rejected routes[0].match.http.header[0].suffix
    spec: '{routes: [{match: {http: {header: [{name: a, prefix: b, «suffix: c¦»}]}}}]}'
  - error: rejected routes[0].match.http.queryParam[0].regex
    spec: '{routes: [{match: {http: {queryParam: [{name: a, exact: b, «regex: c¦»}]}}}]}'
  - error: rejected routes[0].destination.idleTimeout
    spec: '{routes: [{destination: {idleTimeout: «""¦"0"»}}]}'
  - error: rejected routes[0].destination.retryOnStatusCodes[0]
    spec: '{routes: [{destination: {retryOnStatusCodes: [«-503¦503»]}}]}'
  - error: not-synced routes[0].match.http.header[0].name
    spec: '{routes: [{match: {http: {header: [{name: «""¦a», exact: b}]}}}]}'
  - error: not-synced routes[0].match.http.header[0]
    spec: '{routes: [{match: {http: {header: [{name: a, present: «false¦true»}]}}}]}'
  - error: not-synced routes[0].match.http.queryParam[0]
    spec: '{routes: [{match: {http: {queryParam: [{name: a, exact: «""¦b»}]}}}]}'
  - error: not-synced routes[0].match.http.methods[1]
    spec: '{routes: [{match: {http: {methods: [PUT, «put¦post»]}}}]}'
  - error: not-synced routes[0].match.http.methods[0]
    spec: '{routes: [{match: {http: {methods: [«fetch¦get»]}}}]}'
  - error: not-synced routes[0].destination.retryOn[0]
    spec: '{routes: [{destination: {retryOn: [«4xx¦5xx»]}}]}'

ServiceSplitter:
  - error: rejected splits
    spec: '{«¦splits: [{weight: 100}]»}'
  - error: rejected splits
    spec: '{splits: [{weight: 60}, {weight: «30¦40», service: b}]}'
  - error: rejected splits
    spec: '{splits: [{weight: «3.8¦4»}, {weight: «90.3¦90.5», service: b}, {weight: «5.9¦5.5», service: c}]}'
  - error: rejected splits[0].weight
    spec: '{splits: [{weight: «0.000001¦0»}, {weight: 100, service: b}]}'
  - error: not-synced splits
    spec: '{splits: [{weight: «12.125¦12.25»}, {weight: «87.875¦87.75», service: b}]}'
  - error: not-synced splits[1]
    spec: '{splits: [{weight: 50}, {weight: 50, service: «api¦b»}]}'

ServiceResolver:
  - error: rejected redirect
    spec: '{redirect: {service: b}, failover: {«"*": {service: b}¦»}}'
  - error: rejected requestTimeout
    spec: '{requestTimeout: «1d¦24h»}'
  - error: rejected subsets.v1-
    spec: '{subsets: {«v1-¦v-1»: {}}}'
  - error: rejected subsets.v1.filter
    spec: '{subsets: {v1: {filter: Service.Meta.version == «1.2.3¦"1.2.3"»}}}'
  - error: rejected redirect
    spec: '{redirect: {«¦service: b»}}'
  - error: rejected redirect.partition
    spec: '{redirect: {service: b, peer: west, «partition: a¦»}}'
  - error: rejected redirect.service
    spec: '{redirect: {peer: west, «¦service: b»}}'
  - error: rejected redirect.partition
    spec: '{redirect: {service: b, datacenter: dc2, «¦partition: default»}}'
  - error: rejected failover.*
    spec: '{failover: {"*": {«¦service: b»}}}'
  - error: rejected failover.*.datacenters
    spec: '{failover: {"*": {samenessGroup: a, «datacenters: [dc2]¦»}}}'
  - error: rejected failover.*.service
    spec: '{failover: {"*": {targets: [{peer: west}], «service: b¦»}}}'
  - error: rejected failover.*.datacenters[0]
    spec: '{failover: {"*": {datacenters: [«""¦dc2»]}}}'
  - error: rejected failover.*.targets[0].partition
    spec: '{failover: {"*": {targets: [{peer: west, «partition¦service»: a}]}}}'
  - error: rejected failover.*.targets[0].datacenter
    spec: '{failover: {"*": {targets: [{partition: a, «datacenter¦service»: b}]}}}'
  - error: rejected loadBalancer.ringHashConfig.minimumRingSize
    spec: '{loadBalancer: {policy: ring_hash, ringHashConfig: {minimumRingSize: «-1¦1»}}}'
  - error: rejected loadBalancer.hashPolicies[0].field
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{field: «path¦header», fieldValue: a}]}}'
  - error: rejected loadBalancer.hashPolicies[0].sourceIP
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{«field: header, ¦»sourceIP: true}]}}'
  - error: rejected loadBalancer.hashPolicies[0].fieldValue
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{field: header, «¦fieldValue: a»}]}}'
  - error: rejected loadBalancer.hashPolicies[0].cookieConfig.ttl
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{field: cookie, fieldValue: a, cookieConfig: {ttl: «1w¦1h»}}]}}'
  - error: rejected loadBalancer.hashPolicies[0].cookieConfig.ttl
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{field: cookie, fieldValue: a, cookieConfig: {session: true, ttl: «1s¦0s»}}]}}'
  - error: not-synced requestTimeout
    spec: '{requestTimeout: «-1m¦1m»}'
  - error: not-synced defaultSubset
    spec: '{defaultSubset: «v2¦v1», subsets: {v1: {}}}'
  - error: not-synced failover.v2
    spec: '{failover: {«v2¦v1»: {service: b}}, subsets: {v1: {}}}'
  - error: not-synced loadBalancer.policy
    spec: '{loadBalancer: {policy: «fastest¦maglev»}}'
  - error: not-synced loadBalancer.ringHashConfig
    spec: '{loadBalancer: {policy: «maglev¦ring_hash», ringHashConfig: {}}}'
  - error: not-synced loadBalancer.leastRequestConfig
    spec: '{loadBalancer: {leastRequestConfig: {}, «¦policy: least_request»}}'
  - error: not-synced loadBalancer.hashPolicies
    spec: '{loadBalancer: {policy: «random¦maglev», hashPolicies: [{sourceIP: true}]}}'
  - error: not-synced loadBalancer.hashPolicies[0].fieldValue
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{sourceIP: true, «fieldValue: a¦»}]}}'
  - error: not-synced loadBalancer.hashPolicies[0].field
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{fieldValue: a, «¦field: header»}]}}'
  - error: not-synced loadBalancer.hashPolicies[0].cookieConfig
    spec: '{loadBalancer: {policy: maglev, hashPolicies: [{field: «header¦cookie», fieldValue: a, cookieConfig: {}}]}}'

IngressGateway:
  - error: rejected defaults.maxPendingRequests
    spec: '{defaults: {maxPendingRequests: «0¦1»}}'
  - error: rejected listeners[0].protocol
    spec: '{listeners: [{services: [{name: a}], «¦protocol: tcp»}]}'
  - error: rejected listeners[0].protocol
    spec: '{listeners: [{services: [{name: a}], protocol: «udp¦tcp»}]}'
  - error: rejected listeners[0].services
    spec: '{listeners: [{protocol: «tcp¦grpc», services: [{name: a}, {name: b}]}]}'
  - error: rejected listeners[0].services[0].hosts
    spec: '{listeners: [{protocol: «tcp¦http», services: [{name: a, hosts: [b]}]}]}'
  - error: rejected listeners[0].services[0].name
    spec: '{listeners: [{protocol: «http2¦http», services: [{name: "*"}]}]}'
  - error: rejected listeners[0].services[0].hosts
    spec: '{listeners: [{protocol: http, services: [{name: «"*"¦a», hosts: [b]}]}]}'
  - error: rejected listeners[0].services[0].maxConnections
    spec: '{listeners: [{protocol: http, services: [{name: a, maxConnections: «0¦1»}]}]}'
  - error: not-synced listeners[1]
    spec: '{listeners: [{port: 80, protocol: tcp, services: [{name: a}]}, {port: «80¦81», protocol: tcp, services: [{name: a}]}]}'
  - error: not-synced listeners[0].services
    spec: '{listeners: [{protocol: http, services: [«¦{name: a}»]}]}'
  - error: not-synced listeners[0].services[0].requestHeaders.remove
    spec: '{listeners: [{protocol: «tcp¦http», services: [{name: a, requestHeaders: {remove: [b]}}]}]}'
  - error: not-synced listeners[0].services[0].hosts[1]
    spec: '{listeners: [{protocol: http, services: [{name: a, hosts: [b, «b¦c»]}]}]}'
  - error: not-synced listeners[0].services[1]
    spec: '{listeners: [{protocol: http, services: [{name: a}, {name: «a¦b»}]}]}'
  - error: not-synced listeners[0].services[0].name
    spec: '{listeners: [{protocol: http, services: [{«¦name: a»}]}]}'
  - error: not-synced listeners[0].services[0].namespace
    spec: '{listeners: [{protocol: http, services: [{name: a, namespace: «"*"¦b»}]}]}'
  - error: not-synced listeners[0].services[0].hosts[0]
    spec: '{listeners: [{protocol: http, services: [{name: a, hosts: ["«*a¦*».example.com"]}]}]}'
  - error: not-synced listeners[0].services[0].hosts[0]
    spec: '{tls: {enabled: «true¦false»}, listeners: [{protocol: http, services: [{name: a, hosts: ["*"]}]}]}'
  - error: not-synced tls.sds.clusterName
    spec: '{tls: {enabled: false, sds: {certResource: a, «¦clusterName: b»}}}'
  - error: not-synced listeners[0].tls.sds.certResource
    spec: '{tls: {enabled: false, sds: {clusterName: a, «¦certResource: b»}}, listeners: [{protocol: tcp, services: [{name: a}]}]}'
  - error: not-synced listeners[0].tls.sds.certResource
    spec: '{listeners: [{protocol: tcp, services: [{name: a}], tls: {enabled: false, sds: {clusterName: a, «¦certResource: b»}}}]}'
  - error: not-synced listeners[0].services[0].hosts
    spec: '{listeners: [{protocol: http, services: [{name: a, tls: {sds: {clusterName: b, certResource: c}}, «¦hosts: [d]»}]}]}'
  - error: not-synced listeners[0].services[0].tls.sds.clusterName
    spec: '{listeners: [{protocol: http, services: [{name: a, hosts: [b], tls: {sds: {certResource: c, «¦clusterName: d»}}}]}]}'

TerminatingGateway:
  - error: rejected services[0].keyFile
    spec: '{services: [{name: a, caFile: b, certFile: c, «¦keyFile: d»}]}'
  - error: rejected services[0].certFile
    spec: '{services: [{name: a, caFile: b, keyFile: c, «¦certFile: d»}]}'
  - error: not-synced services[1]
    spec: '{services: [{name: a}, {name: a, «¦namespace: b»}]}'
  - error: not-synced services[0].name
    spec: '{services: [{«sni¦name»: a}]}'
  - error: not-synced services[0].caFile
    spec: '{services: [{name: a, certFile: b, keyFile: c, «¦caFile: d»}]}'
  - error: not-synced services[0].namespace
    spec: '{services: [{name: a, namespace: «"*"¦b»}]}'

Mesh:
  - error: rejected tls.incoming.tlsMinVersion
    spec: '{tls: {incoming: {tlsMinVersion: «TLSv1.2¦TLSv1_2»}}}'
  - error: rejected http.incoming.requestNormalization.pathWithEscapedSlashesAction
    spec: '{http: {incoming: {requestNormalization: {pathWithEscapedSlashesAction: «KEEP¦KEEP_UNCHANGED»}}}}'
  - error: rejected http.incoming.requestNormalization.headersWithUnderscoresAction
    spec: '{http: {incoming: {requestNormalization: {headersWithUnderscoresAction: «DROP¦DROP_HEADER»}}}}'
  - error: not-synced tls.outgoing.cipherSuites
    spec: '{tls: {outgoing: {tlsMinVersion: «TLSv1_3¦TLSv1_2», cipherSuites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256]}}}'
  - error: not-synced tls.incoming.cipherSuites[0]
    spec: '{tls: {incoming: {cipherSuites: [«ECDHE-RSA-AES128-SHA¦TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA»]}}}'
  - error: not-synced tls.outgoing.tlsMaxVersion
    spec: '{tls: {outgoing: {tlsMinVersion: TLSv1_3, tlsMaxVersion: «TLSv1_2¦TLS_AUTO»}}}'

ExportedServices:
  - error: rejected services
    spec: '{«¦services: [{name: a, consumers: [{peer: west}]}]»}'
  - error: rejected services[0].consumers
    spec: '{services: [{name: a, consumers: [«¦{peer: west}»]}]}'
  - error: rejected services[0].consumers[0].partition
    spec: '{services: [{name: a, consumers: [{peer: west, «partition: b¦»}]}]}'
  - error: rejected services[0].consumers[0].partition
    spec: '{services: [{name: a, consumers: [{partition: «"*"¦b»}]}]}'
  - error: not-synced services[0].name
    spec: '{services: [{consumers: [{peer: west}], «¦name: a»}]}'
  - error: not-synced services[0].name
    spec: '{services: [{name: «a¦"*"», namespace: "*", consumers: [{peer: west}]}]}'

SamenessGroup:
  - error: rejected members
    spec: '{includeLocal: true, members: [«¦{peer: west}»]}'
  - error: rejected members[1]
    spec: '{members: [{partition: default}, {«partition¦peer»: default}]}'
  - error: rejected members[0]
    spec: '{includeLocal: true, members: [{«¦peer: west»}]}'
  - error: rejected members
    spec: '{members: [{peer: west}], includeLocal: «false¦true»}'

JWTProvider:
  - error: rejected jsonWebKeySet
    spec: '{issuer: a, «¦jsonWebKeySet: {local: {filename: b}}»}'
  - error: rejected jsonWebKeySet
    spec: '{jsonWebKeySet: {«¦local: {filename: b}»}}'
  - error: rejected jsonWebKeySet.local
    spec: '{jsonWebKeySet: {local: {«¦filename: b»}}}'
  - error: rejected jsonWebKeySet.local.jwks
    spec: '{jsonWebKeySet: {local: {jwks: «e30¦e30=»}}}'
  - error: rejected jsonWebKeySet.remote.uri
    spec: '{jsonWebKeySet: {remote: {«¦uri: /keys»}}}'
  - error: rejected jsonWebKeySet.remote.uri
    spec: '{jsonWebKeySet: {remote: {uri: "«¦https://»example.com/keys"}}}'
  - error: rejected jsonWebKeySet.remote.cacheDuration
    spec: '{jsonWebKeySet: {remote: {uri: /keys, cacheDuration: «5min¦5m»}}}'
  - error: rejected jsonWebKeySet.remote.retryPolicy.retryPolicyBackOff.baseInterval
    spec: '{jsonWebKeySet: {remote: {uri: /keys, retryPolicy: {retryPolicyBackOff: {baseInterval: «"1"¦1s»}}}}}'
  - error: rejected jsonWebKeySet.remote.retryPolicy.retryPolicyBackOff.maxInterval
    spec: '{jsonWebKeySet: {remote: {uri: /keys, retryPolicy: {retryPolicyBackOff: {baseInterval: 1m, maxInterval: «59s¦60s»}}}}}'
  - error: rejected jsonWebKeySet.remote.jwksCluster.discoveryType
    spec: '{jsonWebKeySet: {remote: {uri: /keys, jwksCluster: {«¦discoveryType: EDS»}}}}'
  - error: rejected jsonWebKeySet.remote.jwksCluster.discoveryType
    spec: '{jsonWebKeySet: {remote: {uri: /keys, jwksCluster: {discoveryType: «DNS¦STRICT_DNS»}}}}'
  - error: rejected jsonWebKeySet.remote.jwksCluster.connectTimeout
    spec: '{jsonWebKeySet: {remote: {uri: /keys, jwksCluster: {discoveryType: EDS, connectTimeout: «s¦.5s»}}}}'
  - error: rejected jsonWebKeySet.remote.jwksCluster.tlsCertificates
    spec: '{jsonWebKeySet: {remote: {uri: /keys, jwksCluster: {discoveryType: EDS, tlsCertificates: {«¦caCertificateProviderInstance: {}»}}}}}'
  - error: rejected jsonWebKeySet.remote.jwksCluster.tlsCertificates.trustedCA
    spec: '{jsonWebKeySet: {remote: {uri: /keys, jwksCluster: {discoveryType: EDS, tlsCertificates: {trustedCA: {«¦filename: a»}}}}}}'
  - error: rejected locations[0].cookie
    spec: '{jsonWebKeySet: {local: {filename: a}}, locations: [{header: {name: b}«, ¦}, {»cookie: {name: c}}]}'
  - error: rejected locations[0].cookie.name
    spec: '{jsonWebKeySet: {local: {filename: a}}, locations: [{cookie: {«¦name: b»}}]}'
  - error: rejected forwarding.headerName
    spec: '{jsonWebKeySet: {local: {filename: a}}, forwarding: {«¦headerName: b»}}'

ControlPlaneRequestLimit:
  - error: rejected writeRate
    spec: '{mode: disabled, writeRate: «0¦0.5»}'
  - error: rejected mode
    spec: '{mode: «strict¦enforcing», writeRate: 1}'
  - error: rejected readRate
    spec: '{mode: disabled, writeRate: 1, readRate: «-1¦0»}'
  - error: rejected kv.writeRate
    spec: '{mode: disabled, writeRate: 1, kv: {«readRate¦writeRate»: 1}}'
  - error: rejected kv.readRate
    spec: '{mode: disabled, writeRate: 1, kv: {writeRate: 1, readRate: «-1¦1»}}'

RateLimit:
  - error: rejected config.writeRate
    spec: '{config: {writeRate: «-1¦0»}}'
  - error: rejected config.excludeEndpoints[0]
    spec: '{config: {excludeEndpoints: [«""¦Health.Check»]}}'

Registration:
  - error: rejected service.name
    spec: '{node: a, address: b, «¦service: {name: c, port: 1}»}'
  - error: rejected check.name
    spec: '{node: a, address: b, service: {name: c, port: 1}, check: {checkId: d, serviceId: c, serviceName: c, name: «""¦up», status: passing, definition: {intervalDuration: 1s}}}'
  - error: rejected check.status
    spec: '{node: a, address: b, service: {name: c, port: 1}, check: {checkId: d, serviceId: c, serviceName: c, name: up, status: «ok¦warning», definition: {intervalDuration: 1s}}}'
  - error: rejected check.definition.timeoutDuration
    spec: '{node: a, address: b, service: {name: c, port: 1}, check: {checkId: d, serviceId: c, serviceName: c, name: up, status: passing, definition: {intervalDuration: 1s, timeoutDuration: «"1"¦""»}}}'

PeeringAcceptor:
  - error: rejected peer.secret
    spec: '{peer: {«¦secret: {backend: kubernetes}»}}'
  - error: rejected peer.secret.backend
    spec: '{peer: {secret: {name: a, «¦backend: kubernetes»}}}'

PeeringDialer:
  - error: rejected peer.secret.backend
    spec: '{peer: {secret: {backend: «vault¦kubernetes»}}}'

GatewayPolicy:
  - error: rejected targetRef.kind
    spec: '{targetRef: {group: gateway.networking.k8s.io, kind: «Service¦Gateway», name: a}}'
