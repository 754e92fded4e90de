# One chart for three clusters. `late` lists the values that each cluster sets at install time.
charts:
  - name: consul
    values: [values.yaml]
    late: [global.datacenter, server.replicas, server.storage, server.storageClass]
