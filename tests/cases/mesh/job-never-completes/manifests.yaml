apiVersion: batch/v1
kind: Job
metadata:
  name: web
spec:
  template:
    metadata:
      labels:
        app: web
      annotations:
        consul.hashicorp.com/connect-inject: "true"
    spec:
      containers:
      - name: web
        image: web:1.0
      restartPolicy: Never
