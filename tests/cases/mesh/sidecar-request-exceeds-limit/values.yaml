connectInject:
  sidecarProxy:
    resources:
      requests:
        cpu: 100m
