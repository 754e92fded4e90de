apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service: web
spec:
  containers:
  - name: web
    image: web:1.0
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: billing
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/connect-service: web
spec:
  containers:
  - name: web
    image: web:1.0
