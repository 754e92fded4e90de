"""Compare two states of a Helm release and predict the impact of upgrading from one to the other.

- `object_diff` finds the fields that differ, and `equivalence` recognizes formatting-only differences.
- `normalize` applies the API server's defaults.
- `effects` predicts what each change does in Kubernetes, with `workloads` (pods) and `immutable` (rejected updates).
- `consul` predicts the impact on a Consul cluster, with `migrations` (gossip, TLS, ACLs), `upgrade_path` (Consul
  versions) and `option_changes` (all other options).
- `unverified` reports every other change, unless `safe_changes` knows it to be safe.
- `version_bump` derives the chart's next version from the effects and the advice.
- `servers` and `component_options` read Consul's configuration from the objects.
- `steps` defines the data types of that advice, and `advice_table` creates them from the advice table.
"""
