apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
spec:
  securityContext:
    runAsUser: 5996
  containers:
  - name: web
    image: web:1.0
    securityContext:
      runAsUser: 1000
