apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/transparent-proxy-exclude-inbound-ports: "8080"
spec:
  containers:
  - name: web
    image: web:1.0
    readinessProbe:
      tcpSocket:
        port: 8080
    ports:
    - name: http
      containerPort: 8080
