apiVersion: consul.hashicorp.com/v1alpha1
kind: PeeringAcceptor
metadata:
  name: west
spec:
  peer:
    secret:
      name: west-token
      key: data
      backend: kubernetes
