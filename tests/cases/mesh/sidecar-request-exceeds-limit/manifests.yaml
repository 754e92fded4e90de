apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/sidecar-proxy-cpu-limit: 50m
spec:
  containers:
  - name: web
    image: web:1.0
