ingressGateways:
  enabled: true
