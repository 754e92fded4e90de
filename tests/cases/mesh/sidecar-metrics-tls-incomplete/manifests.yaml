apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/enable-metrics: "true"
    consul.hashicorp.com/enable-metrics-merging: "true"
    consul.hashicorp.com/service-metrics-port: "9090"
    consul.hashicorp.com/prometheus-ca-file: /tls/ca.crt
spec:
  containers:
  - name: web
    image: web:1.0
