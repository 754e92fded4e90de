"""Compare two states of a Helm release and predict the impact of upgrading from one to the other.

- `changes` finds the fields that differ, and `meaning` recognizes formatting-only differences.
- `stored` applies the API server's defaults.
- `effects` predicts what each change does in Kubernetes, with `workloads` (pods) and `immutable` (rejected updates).
- `consul` predicts the impact on a Consul cluster, with `migrations` (gossip, TLS, ACLs) and `upgrade_path` (Consul
  versions).
- `steps` defines the data types of that advice, and `advice_table` creates them from the advice table.
"""
