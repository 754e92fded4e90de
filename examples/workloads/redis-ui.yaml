# A redis client that connects through the mesh, on a local port.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: redis-ui
---
apiVersion: v1
kind: Service
metadata:
  name: redis-ui
spec:
  selector:
    app: redis-ui
  ports:
    - port: 8081
      targetPort: 8081
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-ui
spec:
  replicas: 1
  selector:
    matchLabels:
      app: redis-ui
  template:
    metadata:
      labels:
        app: redis-ui
      annotations:
        # request a sidecar
        consul.hashicorp.com/connect-inject: "true"
        # the sidecar listens on localhost:1234 and forwards to the redis service
        consul.hashicorp.com/connect-service-upstreams: "redis:1234"
    spec:
      # with ACLs, the ServiceAccount name must match the service name
      serviceAccountName: redis-ui
      containers:
        - name: redis-ui
          image: rediscommander/redis-commander:latest
          env:
            - name: REDIS_HOSTS
              value: local:127.0.0.1:1234
          ports:
            - containerPort: 8081
              name: http
