# The values that the terminating gateway controller reads. The ConfigMap has the same name in every release.
when: facts.terminating_gateways and consul_at_least("2.0")
files:
  configmap: consul-helm-values-configmap.yaml
