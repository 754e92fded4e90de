# The cluster already has Gateway API CRDs, from its cloud provider or another product; `kubectl get crd --output name` lists
# them. The chart installs only the missing CRDs, such as TCPRoute.
global:
  crds:
    existing: |
      gatewayclasses.gateway.networking.k8s.io
      gateways.gateway.networking.k8s.io
      httproutes.gateway.networking.k8s.io
      referencegrants.gateway.networking.k8s.io
server:
  replicas: 3
connectInject:
  enabled: true
