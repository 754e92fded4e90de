apiVersion: consul.hashicorp.com/v1alpha1
kind: SamenessGroup
metadata:
  name: shop
spec:
  includeLocal: true
  members:
    - peer: west
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: SamenessGroup
metadata:
  name: billing
spec:
  includeLocal: true
  members:
    - peer: east
