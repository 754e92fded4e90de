apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
spec:
  serviceAccountName: web
  containers:
  - name: web
    image: web:1.0
