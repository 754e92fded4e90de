description: >-
  Consul servers outside this release, on virtual machines or in another cluster. Components then use them, and
  server.enabled must be off.
type: object
properties:
  enabled:
    type: boolean
    default: false
    description: >-
      Uses servers outside this release. Excludes servers in it: set server.enabled to false too.
  hosts:
    type: [array, "null"]
    items:
      $ref: "#/$defs/joinAddress"
      not: {pattern: '^provider='}
      errorMessage: >-
        Expected an address, a name or exec= with a command that prints addresses: provider= is known to client.join only
    default: []
    description: >-
      Where the servers are: a host name, an IP address, or `exec=` with a command that prints addresses
      (`CONSUL_ADDRESSES`, as go-netaddrs reads it). Only the first entry is used.
    examples:
      - [consul.example.com]
      - ["exec=discover -q addrs provider=aws region=us-west-2 tag_key=consul-server tag_value=true"]
  httpsPort:
    $ref: "#/$defs/port"
    default: 8501
    description: Port of the servers' HTTP API (`CONSUL_HTTP_PORT`), also where it is plain HTTP.
    examples: [8501, 443]
  grpcPort:
    $ref: "#/$defs/port"
    default: 8502
    description: Port of the servers' gRPC (`CONSUL_GRPC_PORT`), which sidecars and gateways get their configuration from.
    examples: [8502, 8503]
  tlsServerName:
    type: [string, "null"]
    pattern: '^[A-Za-z0-9._-]*$'
    patternErrorMessage: a host name such as server.dc1.consul
    default: null
    description: >-
      Name that the servers' certificate must carry (`CONSUL_TLS_SERVER_NAME`), where it is not the name that they are
      reached by.
    examples: [server.dc1.consul]
  useSystemRoots:
    type: boolean
    default: false
    description: >-
      Checks the servers' certificate with the images' own CA roots rather than with global.tls.caCert, for servers
      with a certificate of a public CA.
  k8sAuthMethodHost:
    $ref: "#/$defs/hostOrUrl"
    default: null
    description: >-
      Address of this cluster's API server as the servers reach it. Needed with ACLs: the servers check ServiceAccount
      tokens there (`host` of the auth method).
    examples: ["https://kubernetes.example.com:6443"]
  skipServerWatch:
    type: boolean
    default: false
    description: >-
      Keeps using the hosts as given rather than the addresses that the servers announce (`CONSUL_SKIP_SERVER_WATCH`).
      Set it for servers behind a load balancer.
