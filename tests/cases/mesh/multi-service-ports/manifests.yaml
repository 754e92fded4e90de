apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service: web,admin
    consul.hashicorp.com/connect-service-port: "8080"
spec:
  containers:
  - name: web
    image: web:1.0
