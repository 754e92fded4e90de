# A mesh service. The injector adds a sidecar to pods that opt in.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  selector:
    app: redis
  ports:
    - port: 6379
      targetPort: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
spec:
  replicas: 1
  selector:
    matchLabels:
      app: redis
  template:
    metadata:
      labels:
        app: redis
      annotations:
        # request a sidecar
        consul.hashicorp.com/connect-inject: "true"
    spec:
      # with ACLs, the ServiceAccount name must match the service name
      serviceAccountName: redis
      containers:
        - name: redis
          image: redis:7
          ports:
            - containerPort: 6379
              name: redis
