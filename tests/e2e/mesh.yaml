# Two mesh services: `orders` calls `prices` four times a second, and logs a line for each call.
apiVersion: v1
kind: ServiceAccount
metadata: {name: prices}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: orders}
---
apiVersion: v1
kind: Service
metadata: {name: prices}
spec: {selector: {app: prices}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: Service
metadata: {name: orders}
spec: {selector: {app: orders}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: prices}
spec:
  replicas: 2
  selector: {matchLabels: {app: prices}}
  template:
    metadata:
      labels: {app: prices}
      annotations: {consul.hashicorp.com/connect-inject: "true", consul.hashicorp.com/transparent-proxy: "false"}
    spec:
      serviceAccountName: prices
      containers:
      - name: prices
        image: python:3.13-alpine
        command: [python3, -m, http.server, "8080", --bind, 127.0.0.1, --directory, /tmp]
        ports: [{containerPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: orders}
spec:
  replicas: 1
  selector: {matchLabels: {app: orders}}
  template:
    metadata:
      labels: {app: orders}
      annotations:
        consul.hashicorp.com/connect-inject: "true"
        consul.hashicorp.com/transparent-proxy: "false"
        consul.hashicorp.com/connect-service-upstreams: "prices:1234"
    spec:
      serviceAccountName: orders
      containers:
      - name: orders
        image: python:3.13-alpine
        ports: [{containerPort: 8080}]
        command:
        - python3
        - -uc
        - |
          import http.client, signal, sys, time

          # PID 1 ignores signals that have no handler
          signal.signal(signal.SIGTERM, lambda *_: sys.exit())
          started = False
          while True:
              start = time.time()
              try:
                  connection = http.client.HTTPConnection("127.0.0.1", 1234, timeout=5)
                  connection.request("GET", "/")
                  result = connection.getresponse().status
              except Exception as error:
                  result = type(error).__name__
              # ignore failures until the sidecar proxy has started
              started = started or result == 200
              if started:
                  print(time.strftime("%H:%M:%S"), result, f"{time.time() - start:.2f}", flush=True)
              time.sleep(0.25)
