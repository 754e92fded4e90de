apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceDefault
metadata:
  name: api
spec:
  protocol: http
