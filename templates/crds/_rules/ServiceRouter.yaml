webhook:
  - {at: "routes[]", if: destination.prefixRewrite, at-least-one: [match.http.pathExact, match.http.pathPrefix]}
  - {at: "routes[].match.http", use: PathMatch}
  - {at: "routes[].match.http.header[]", at-most-one: [exact, prefix, suffix, regex, present]}
  - {at: "routes[].match.http.queryParam[]", at-most-one: [exact, regex, present]}
  - {at: "routes[].destination", use: Tenancy}
  - {at: "routes[].destination.idleTimeout|requestTimeout", format: duration, even-empty: true}
  - {at: "routes[].destination.numRetries|retryOnStatusCodes[]", min: 0}
consul:
  - {at: "routes[].match.http.header[]|queryParam[]", required: [name]}
  - {at: "routes[].match.http.header[]", at-least-one: [exact, prefix, suffix, regex, present]}
  - {at: "routes[].match.http.queryParam[]", at-least-one: [exact, regex, present]}
  - {at: "routes[].match.http.methods", unique: [], ignore-case: true}
  - at: routes[].match.http.methods[]
    enum: [GET, HEAD, POST, PUT, PATCH, DELETE, CONNECT, OPTIONS, TRACE]
    ignore-case: true
  - at: routes[].destination.retryOn[]
    enum: [5xx, gateway-error, reset, connect-failure, envoy-ratelimited, retriable-4xx, refused-stream, cancelled,
      deadline-exceeded, internal, resource-exhausted, unavailable]
