connectInject:
  k8sDenyNamespaces:
  - shop
