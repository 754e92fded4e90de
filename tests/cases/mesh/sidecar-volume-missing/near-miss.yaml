apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/consul-sidecar-user-volume-mount: '[{"name": "certs", "mountPath": "/certs"}]'
    consul.hashicorp.com/consul-sidecar-user-volume: '[{"name": "certs", "emptyDir": {}}]'
spec:
  containers:
  - name: web
    image: web:1.0
