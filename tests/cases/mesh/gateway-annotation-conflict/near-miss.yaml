apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
  annotations:
    consul.hashicorp.com/hpa-enabled: "true"
    consul.hashicorp.com/hpa-minimum-replicas: "10"
spec:
  gatewayClassName: consul
  listeners:
  - name: http
    port: 80
    protocol: HTTP
