"""Compares two states of a release, and says what an upgrade from one to the other does.

- `changes` finds the fields that differ, `meaning` recognises differences that are only formatting
- `stored` fills in the defaults as an API server does
- `effects` says what each change does in Kubernetes, `workloads` what it does with pods, `immutable` what the API server refuses
- `consul` says what the changes do to a Consul cluster, with `migrations` (gossip, TLS, ACLs) and `upgrade_path` (Consul versions)
- `steps` has that advice as data, and `advice_table` creates it from its table
"""
