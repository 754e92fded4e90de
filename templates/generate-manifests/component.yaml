# Hooks that save the cluster's gateways and routes to a volume before an upgrade, and reapply them afterward.
when: global.generateManifests and values.connectInject.enabled
