apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - name: http
    port: 8080
  - name: stats
    port: 8125
    protocol: UDP
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service-port: http
spec:
  containers:
  - name: web
    image: web:1.0
    ports:
    - name: http
      containerPort: 8080
    - name: stats
      containerPort: 8125
      protocol: UDP
