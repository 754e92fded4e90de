webhook:
  - {at: tls, use: TLSVersions}
  - {at: defaults.maxConnections|maxConcurrentRequests|maxPendingRequests, min: 1}
  - {at: defaults.passiveHealthCheck, use: PassiveHealthCheck}

  - {at: "listeners[]", required: [protocol]}
  - {at: "listeners[].protocol", enum: [tcp, http, http2, grpc]}
  - {at: "listeners[].tls", use: TLSVersions}
  - {at: "listeners[]", if: {protocol: [tcp]}, then: services, max-items: 1}
  - {at: "listeners[]", if: {protocol: [tcp]}, then: "services[]", forbidden: [hosts]}
  - at: "listeners[]"
    if: {protocol: [tcp, http2, grpc]}
    then: "services[].name"
    format: not-wildcard
    hint: "list the services by name; * needs a listener with protocol: http"

  - {at: "listeners[].services[]", use: Tenancy}
  - {at: "listeners[].services[]", if: {name: ["*"]}, forbidden: [hosts]}
  - {at: "listeners[].services[].maxConnections|maxConcurrentRequests|maxPendingRequests", min: 1}
  - {at: "listeners[].services[].passiveHealthCheck", use: PassiveHealthCheck}
consul:
  - {at: listeners, unique: [port]}
  - {at: "listeners[]", required: [services]}
  - {at: "listeners[]", if: {protocol: [tcp]}, then: "services[].requestHeaders|responseHeaders", forbidden: [add, set, remove]}
  - {at: "listeners[]", check: listener-hosts}
  - {at: "listeners[].services", unique: [name, namespace, partition]}
  - {at: "listeners[].services[]", required: [name]}
  - {at: "listeners[].services[].namespace", format: not-wildcard}
  - {at: "listeners[].services[].hosts[]", format: ingress-host}
  - {if: tls.enabled, then: "listeners[].services[].hosts[]", format: not-wildcard}

  # a listener or service inherits the SDS cluster, and a listener inherits the gateway's certificate
  - {at: tls.sds, if: certResource, required: [clusterName]}
  - {if: tls.sds.clusterName, unless: tls.sds.certResource, then: "listeners[]", required: [tls.sds.certResource]}
  - {at: "listeners[].tls.sds", if: clusterName, required: [certResource]}
  - {at: "listeners[].services[]", if: tls.sds.certResource, required: [hosts]}
  - {check: sds-clusters}
