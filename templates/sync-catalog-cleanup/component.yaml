# Takes catalog sync's node out of Consul, before the release is deleted and before an upgrade that turns sync off.
when: values.syncCatalog.cleanupNodeOnRemoval
# The official chart leaves this dangling, and running releases have it: docs/reference/deviations.md says why it does no harm.
dangling:
  on-uninstall-job: variable for CONSUL_LOGIN_META
  on-upgrade-job: variable for CONSUL_LOGIN_META
