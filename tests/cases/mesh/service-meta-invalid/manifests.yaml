apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/service-meta-consul-team: shop
spec:
  containers:
  - name: web
    image: web:1.0
