description: The pod that `helm test` runs.
type: object
properties:
  enabled:
    type: boolean
    default: true
    description: >-
      Adds a pod for `helm test` that checks that the Consul servers respond. The pod is not created by an install or
      upgrade.
