apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceDefaults
metadata:
  name: api
spec:
  externalSNI: api.example.com
---
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceResolver
metadata:
  name: api
spec:
  subsets:
    v1:
      filter: Service.Meta.version == 1
    v2:
      filter: Service.Meta.version == 2
