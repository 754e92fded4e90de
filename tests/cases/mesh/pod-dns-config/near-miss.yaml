apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
  annotations:
    consul.hashicorp.com/connect-inject: "true"
    consul.hashicorp.com/consul-dns: "false"
spec:
  dnsConfig:
    searches:
    - example.com
  containers:
  - name: web
    image: web:1.0
