apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/transparent-proxy: "false"
spec:
  hostNetwork: true
  containers:
  - name: web
    image: web:1.0
