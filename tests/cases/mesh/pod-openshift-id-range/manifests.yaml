apiVersion: v1
kind: Namespace
metadata:
  name: shop
  annotations:
    openshift.io/sa.scc.uid-range: 1000700000/1
---
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
spec:
  containers:
  - name: web
    image: web:1.0
