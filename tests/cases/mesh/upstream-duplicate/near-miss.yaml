apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service-upstreams: db:1234,db:1235:dc2
spec:
  containers:
  - name: web
    image: web:1.0
