apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service-port: http,admin
spec:
  containers:
  - name: web
    image: web:1.0
    ports:
    - name: http
      containerPort: 8080
    - name: admin
      containerPort: 9090
