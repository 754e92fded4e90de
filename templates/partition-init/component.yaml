# A pre-install hook that creates this cluster's admin partition on the external servers.
when: facts.partitions and not facts.server
files:
  configmap: partition-name-configmap.yaml
