# Rule sets that several kinds include with `use`. docs/contributing/crds.md describes the notation.

Proxy:
  webhook:
    - at: mode
      never: true
      even-empty: true
      hint: remove it, and set the pod annotation consul.hashicorp.com/transparent-proxy instead
    - {at: transparentProxy, forbidden: [outboundListenerPort]}
    - {at: mutualTLSMode, enum: [strict, permissive]}
    - {at: meshGateway, use: MeshGateway}
    - {at: "expose.paths[].path", format: path}
    - {at: "expose.paths[].protocol", enum: [http, http2]}
    - {at: "envoyExtensions[]", required: [arguments]}

MeshGateway:
  webhook:
    - {at: mode, enum: [local, remote, none]}

FailoverPolicy:
  webhook:
    - {at: mode, enum: [sequential, order-by-locality]}
  consul:
    - {at: mode, needs: enterprise}

LocalityOrder:
  webhook:
    - {at: mode, enum: [none, failover]}
  consul:
    - {needs: enterprise}

PassiveHealthCheck:
  webhook:
    - {at: interval|baseEjectionTime, format: duration, even-empty: true}
    - {at: maxFailures|enforcingConsecutive5xx|maxEjectionPercent, min: 0}

PathMatch:
  webhook:
    - {at-most-one: [pathExact, pathPrefix, pathRegex]}
    - {at: pathExact|pathPrefix, format: path}

# a reference to a service in another Consul namespace or admin partition
Tenancy:
  webhook:
    - {at: namespace, needs: namespaces}
    - {at: partition, needs: partitions}

TLSVersions:
  webhook:
    - {at: tlsMinVersion|tlsMaxVersion, enum: [TLS_AUTO, TLSv1_0, TLSv1_1, TLSv1_2, TLSv1_3]}
  consul:
    - {if: {tlsMinVersion: [TLSv1_3]}, forbidden: [cipherSuites]}
    - {at: "cipherSuites[]", format: cipher-suite}
    - {check: tls-version-order}

Peering:
  webhook:
    - {required: [peer.secret]}
    - {at: peer.secret, required: [backend]}
    - {at: peer.secret.backend, enum: [kubernetes]}

GatewayPolicy:
  webhook:
    - {at: targetRef.kind, enum: [Gateway]}
  consul:
    - {at: default|override.jwt, needs: enterprise}
