description: >-
  Consul servers outside this release, on virtual machines or in another cluster. To use them, set `server.enabled` to
  false.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: Connects the components to servers outside this release. Also set `server.enabled` to false.
  hosts:
    type: [array, "null"]
    items:
      $ref: "#/$defs/joinAddress"
      not: {pattern: '^provider='}
      errorMessage: >-
        Expected an IP address, a hostname, or exec= with a command that prints addresses; provider= only works in
        client.join
    default: []
    description: >-
      Server address: a hostname, an IP address, or `exec=` with a command that prints addresses (`CONSUL_ADDRESSES`, in
      go-netaddrs format). Only the first entry is used.
    examples:
      - [consul.example.com]
      - ["exec=discover -q addrs provider=aws region=us-west-2 tag_key=consul-server tag_value=true"]
  httpsPort:
    $ref: "#/$defs/port"
    default: 8501
    description: Port of the servers' HTTP API (`CONSUL_HTTP_PORT`), with or without TLS.
    examples: [8501, 443]
  grpcPort:
    $ref: "#/$defs/port"
    default: 8502
    description: The servers' gRPC port (`CONSUL_GRPC_PORT`), from which sidecars and gateways get their configuration.
    examples: [8502, 8503]
  tlsServerName:
    type: [string, "null"]
    pattern: '^[A-Za-z0-9._-]*$'
    patternErrorMessage: a hostname such as server.dc1.consul
    default: null
    description: >-
      Name to verify in the server certificate (`CONSUL_TLS_SERVER_NAME`), if the name differs from the address in
      `hosts`.
    examples: [server.dc1.consul]
  useSystemRoots:
    type: boolean
    default: false
    description: >-
      Verifies the server certificate against the system roots instead of `global.tls.caCert`. Enable it if a public CA
      issued the certificate.
  k8sAuthMethodHost:
    $ref: "#/$defs/hostOrUrl"
    default: null
    description: >-
      Address of this cluster's Kubernetes API server, as reachable from the Consul servers (the auth method's `host`).
      Required if ACLs are enabled, because the servers call the API server to validate ServiceAccount tokens.
    examples: ["https://kubernetes.example.com:6443"]
  skipServerWatch:
    type: boolean
    default: false
    description: >-
      Always connects to `hosts` instead of the addresses that the servers advertise (`CONSUL_SKIP_SERVER_WATCH`).
      Enable it for servers behind a load balancer.
