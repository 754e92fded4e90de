webhook:
  - {required: [jsonWebKeySet]}
  - {at: jsonWebKeySet, exactly-one: [local, remote]}
  - {at: jsonWebKeySet.local, exactly-one: [jwks, filename]}
  - {at: jsonWebKeySet.local.jwks, format: base64}

  - {at: jsonWebKeySet.remote, required: [uri]}
  - {at: jsonWebKeySet.remote.uri, format: uri}
  - {at: jsonWebKeySet.remote.cacheDuration, format: duration, even-empty: true}
  - {at: jsonWebKeySet.remote.retryPolicy.retryPolicyBackOff.*, format: duration, even-empty: true}
  - {at: jsonWebKeySet.remote.retryPolicy.retryPolicyBackOff, check: back-off-order}
  - {at: jsonWebKeySet.remote.jwksCluster, required: [discoveryType]}
  - {at: jsonWebKeySet.remote.jwksCluster.discoveryType, enum: [STATIC, STRICT_DNS, LOGICAL_DNS, EDS, ORIGINAL_DST]}
  - {at: jsonWebKeySet.remote.jwksCluster.connectTimeout, format: duration, even-empty: true}
  - {at: jsonWebKeySet.remote.jwksCluster.tlsCertificates, exactly-one: [trustedCA, caCertificateProviderInstance]}
  - at: jsonWebKeySet.remote.jwksCluster.tlsCertificates.trustedCA
    exactly-one: [filename, environmentVariable, inlineString, inlineBytes]

  - {at: "locations[]", exactly-one: [header, queryParam, cookie]}
  - {at: "locations[].header|queryParam|cookie", required: [name]}
  - {at: forwarding, required: [headerName]}
