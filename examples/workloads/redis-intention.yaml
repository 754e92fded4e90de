# Allow redis-ui to connect to redis. With ACLs, all other services are denied.
apiVersion: consul.hashicorp.com/v1alpha1
kind: ServiceIntentions
metadata:
  name: redis
spec:
  destination:
    name: redis
  sources:
    - name: redis-ui
      action: allow
