webhook:
  - {use: Proxy}
  - {at: protocol, enum: [tcp, http, http2, grpc]}
  - {at: maxInboundConnections|localConnectTimeoutMs|localRequestTimeoutMs, min: 0}
  - {at: balanceInboundConnections, enum: [exact_balance]}

  - {at: destination, required: [addresses, port]}
  - {at: destination.addresses, unique: []}
  - {at: "destination.addresses[]", format: address}
  - {at: destination.port, min: 0, max: 65535}

  - {at: upstreamConfig.defaults, forbidden: [name, namespace, partition, peer]}
  - {at: "upstreamConfig.overrides[]", required: [name]}
  - {at: "upstreamConfig.overrides[]", if: peer, forbidden: [namespace, partition]}
  - {at: "upstreamConfig.overrides[].partition", needs: partitions}
  - {at: "upstreamConfig.defaults|overrides[].meshGateway", use: MeshGateway}
  - {at: "upstreamConfig.defaults|overrides[].passiveHealthCheck", use: PassiveHealthCheck}

  - {at: rateLimits, required: [instanceLevel]}
  - {at: rateLimits.instanceLevel, at-least-one: [requestsPerSecond, routes]}
  - {at: rateLimits.instanceLevel, if: requestsMaxBurst, required: [requestsPerSecond]}
  - {at: rateLimits.instanceLevel.requestsPerSecond|requestsMaxBurst, min: 0}
  - {at: "rateLimits.instanceLevel.routes[]", required: [requestsPerSecond]}
  - {at: "rateLimits.instanceLevel.routes[]", exactly-one: [pathExact, pathPrefix, pathRegex]}
  - {at: "rateLimits.instanceLevel.routes[].requestsPerSecond|requestsMaxBurst", min: 0}
consul:
  - {at-most-one: [destination, upstreamConfig]}
  - {at: "upstreamConfig.overrides[].name|namespace", format: not-wildcard}
  - {at: "upstreamConfig.defaults|overrides[].limits.*", min: 0}
  - {at: "upstreamConfig.defaults|overrides[].passiveHealthCheck.enforcingConsecutive5xx|maxEjectionPercent", max: 100}
  - {at: "upstreamConfig.defaults|overrides[].passiveHealthCheck.interval|baseEjectionTime", format: not-negative}
  - {at: rateLimits, needs: enterprise}
