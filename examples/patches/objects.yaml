# Extra manifests for the chart: a nightly Consul snapshot.
# chartgen build -f examples/quickstart.yaml --patches examples/patches/objects.yaml
objects:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: '{{ include "consul.fullname" . }}-snapshots'
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 5Gi
  - apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: '{{ include "consul.fullname" . }}-snapshot'
    spec:
      schedule: "0 3 * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          template:
            spec:
              restartPolicy: OnFailure
              containers:
                - name: snapshot
                  image: hashicorp/consul:2.1.1
                  env:
                    - name: CONSUL_HTTP_ADDR
                      value: 'http://{{ include "consul.fullname" . }}-server:8500'
                  # seven files, one for each day of the week
                  command: [/bin/sh, -c, "consul snapshot save /snapshots/$(date +%u).snap"]
                  volumeMounts:
                    - name: snapshots
                      mountPath: /snapshots
              volumes:
                - name: snapshots
                  persistentVolumeClaim:
                    claimName: '{{ include "consul.fullname" . }}-snapshots'
