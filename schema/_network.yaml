# What the rendered objects do not say about the network: what each port is for, and who may connect to it. The diagram,
# the connections table, the NetworkPolicies and the check `network-policy-closes-port` all read this file.
#
# Each key under `workloads` is the `component` label of the pods.
#
#   title      the name in diagrams and reports
#   container  the container that declares the ports; by default, any container
#   uses_api   why the pods call the Kubernetes API, if they do
#   ports      by container port name or glob, in the order of the NetworkPolicy:
#     purpose     what the port is for
#     encryption  TLS, mTLS, none or unknown; `agent` follows the agent's TLS, `rpc` also its client certificate check,
#                 and `gossip` its gossip key
#     from        who may connect: `any` (the default), `members` of the Consul cluster, or `pods` in any namespace
#     number      only for a port that the program opens even if its container does not declare it
#     on_demand   whether an undeclared port is open only while metrics are enabled
#     clients     who uses the port, if the objects configure no client for it
#     blocked     what happens if a NetworkPolicy blocks the port; only for ports that Consul requires
#   other_ports  by container port name, or number if it has no name: ports that no NetworkPolicy opens, with the same fields

workloads:
  server:
    title: Consul servers
    container: consul
    uses_api: Node locality
    ports:
      http: {purpose: HTTP API, encryption: none, blocked: &api other components will not reach the servers}
      https: {purpose: HTTP API, encryption: TLS, blocked: *api}
      grpc: {purpose: gRPC, encryption: agent, blocked: proxies will get no configuration}
      dns-*: &dns {purpose: DNS, encryption: none, clients: Cluster DNS or pods that you point at it}
      server:
        purpose: RPC
        encryption: rpc
        from: members
        blocked: &members servers and client agents will not reach each other
      serflan-*: {purpose: LAN gossip, encryption: gossip, from: members, blocked: *members}
      serfwan-*: {purpose: WAN gossip, encryption: gossip, from: members, clients: Servers that join the WAN pool}
  client:
    title: Client agents
    container: consul
    ports:
      http: {purpose: HTTP API, encryption: none}
      https: {purpose: HTTP API, encryption: TLS}
      grpc: {purpose: gRPC, encryption: agent}
      dns-*: *dns
      serflan-*: {purpose: LAN gossip, encryption: gossip, from: members}
  connect-injector:
    title: Injector
    container: sidecar-injector
    uses_api: Watches pods and custom resources
    ports:
      webhook-server:
        purpose: Admission webhooks
        encryption: TLS
        blocked: Kubernetes will not be able to create injected pods
      prometheus: {purpose: Metrics, encryption: none, from: pods, number: 9444, clients: &scraper Your metrics scraper}
  mesh-gateway:
    title: Mesh gateway
    ports:
      gateway: &gateway {purpose: Service traffic, encryption: mTLS, blocked: no traffic will reach the gateway}
      prometheus: &envoy-metrics {purpose: Metrics, encryption: none, from: pods, number: 20200, on_demand: true, clients: *scraper}
  ingress-gateway:
    title: Ingress gateway
    ports:
      gateway-[0-9]*: {purpose: Gateway listeners, encryption: unknown}
      prometheus: *envoy-metrics
    other_ports:
      gateway-health: {purpose: Health probes, encryption: none, clients: The kubelet}
  terminating-gateway:
    title: Terminating gateway
    ports:
      gateway: *gateway
      prometheus: *envoy-metrics
  dns-proxy:
    title: DNS proxy
    ports:
      dns-*: *dns
  sync-catalog:
    title: Catalog sync
    uses_api: Syncs Services
    ports:
      prometheus: {purpose: Metrics, encryption: none, from: pods, clients: *scraper}
  consul-telemetry-collector:
    title: Telemetry collector
    ports:
      proxy: {purpose: Proxy metrics, encryption: mTLS, number: 20000, clients: Proxies that you configure to send metrics}
      metrics: {purpose: Metrics, encryption: none, from: pods, clients: *scraper}
      prometheus: *envoy-metrics
    other_ports:
      # bound to the loopback address
      metricsserver: {purpose: Proxy metrics, encryption: none, clients: "The collector's sidecar, for proxies that dial 20000"}
  webhook-cert-manager:
    title: Webhook certificates
    uses_api: Rotates the webhook certificate
  cni:
    title: CNI plugin
    uses_api: Reads pod annotations
  prometheus:
    title: Prometheus
    uses_api: Discovers targets; scrapes the API server and, through it, the nodes
    other_ports:
      "9090": {purpose: Queries and web UI, encryption: none}

# the port at which an injected sidecar accepts connections
sidecar_port: 20000
