apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service-upstreams: api:8080
spec:
  containers:
  - name: web
    image: web:1.0
    ports:
    - containerPort: 8080
