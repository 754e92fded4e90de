# yaml-language-server: $schema=../schema/values.schema.json
# Ingress, terminating and mesh gateways, with cluster peering.
global:
  name: consul
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
  peering:
    # share selected services with another mesh, without federating
    enabled: true
server:
  replicas: 3
connectInject:
  enabled: true
meshGateway:
  # the entry point for peers and other datacenters; needs an address that they can reach
  enabled: true
  replicas: 2
  service:
    type: LoadBalancer
terminatingGateways:
  # egress to services without a sidecar, such as a database on a VM
  enabled: true
  # applies to every gateway that does not override it
  defaults:
    replicas: 2
  gateways:
    - name: terminating-gateway
    - name: legacy
      replicas: 1
ingressGateways:
  # ingress on fixed ports; newer setups use API gateways (examples/api-gateway.yaml)
  enabled: true
  defaults:
    service:
      type: LoadBalancer
  gateways:
    - name: ingress-gateway
      service:
        ports:
          - port: 8080
          - port: 8443
