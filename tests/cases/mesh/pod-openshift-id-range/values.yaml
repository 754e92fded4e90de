global:
  openshift:
    enabled: true
