# Hooks that deregister the catalog sync node from Consul before an uninstall, or an upgrade that disables sync.
when: values.syncCatalog.cleanupNodeOnRemoval
# Harmless dangling references that match the official chart; see docs/reference/deviations.md.
dangling:
  on-uninstall-job: variable for CONSUL_LOGIN_META
  on-upgrade-job: variable for CONSUL_LOGIN_META
