# The login configuration of the snapshot agent sidecar. It also exists in a release without servers.
when: values.server.snapshotAgent.enabled
