# The topology diagram: a box at a fixed position for each component, and the connections between the boxes.
#
#   boxes   the title, and in `at` the column and row
#   lines   from one box to another, with the destination's container port names; `a|b` selects the first that exists

boxes:
  datacenters: {title: Other datacenters, at: [0, 0]}
  callers: {title: External clients, at: [1, 0]}
  outside: {title: External services, at: [2, 0]}
  mesh-gateway: {title: Mesh gateway, at: [0, 1]}
  ingress-gateway: {title: Ingress gateways, at: [1, 1]}
  terminating-gateway: {title: Terminating gateways, at: [2, 1]}
  client: {title: Client agents, at: [0, 2]}
  mesh: {title: Mesh workloads, at: [1, 2]}
  telemetry-collector: {title: Telemetry collector, at: [2, 2]}
  sync-catalog: {title: Catalog sync, at: [0, 3]}
  server: {title: Servers, at: [1, 3]}
  monitoring: {title: Monitoring, at: [2, 3]}
  dns: {title: DNS, at: [0, 4]}
  connect-injector: {title: Injector, at: [1, 4]}
  ui: {title: UI, at: [2, 4]}

lines:
- {from: datacenters, to: mesh-gateway, ports: [gateway]}
- {from: callers, to: ingress-gateway, ports: ["gateway-[0-9]*"]}
- {from: terminating-gateway, to: outside, ports: []}
- {from: mesh-gateway, to: mesh, ports: [proxy]}
- {from: ingress-gateway, to: mesh, ports: [proxy]}
- {from: mesh, to: terminating-gateway, ports: [gateway]}
- {from: mesh, to: telemetry-collector, ports: [metricsserver]}
- {from: mesh, to: server, ports: [grpc]}
- {from: client, to: server, ports: [server, serflan-tcp]}
- {from: sync-catalog, to: server, ports: [https|http]}
- {from: monitoring, to: server, ports: [https|http]}
- {from: dns, to: server, ports: [dns-tcp]}
- {from: connect-injector, to: server, ports: [https|http, grpc]}
- {from: ui, to: server, ports: [https|http]}
