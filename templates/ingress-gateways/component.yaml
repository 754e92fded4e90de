# Ingress gateways, which route external traffic into the mesh. Each has its own name and ports.
when: facts.ingress_gateways
