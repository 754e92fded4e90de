# The intention that mesh.yaml needs with ACLs, and a route whose storage version changes in Consul 2.1.
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceIntentions
metadata: {name: prices}
spec:
  destination: {name: prices}
  sources: [{name: orders, action: allow}]
---
apiVersion: gateway.networking.k8s.io/v1alpha2
kind: TCPRoute
metadata: {name: db}
spec: {rules: [{backendRefs: [{name: db, port: 5432}]}]}
