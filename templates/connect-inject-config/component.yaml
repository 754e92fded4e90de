# The API gateway controller's configuration. If connectInject.enabled is "-", it exists even without the injector.
when: values.connectInject.enabled
files:
  configmap: connect-inject-configmap.yaml
