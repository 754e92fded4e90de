"""Predict whether a chart will install on a cluster. Start reading at `run.run_preflight`.

- `candidate` compiles the input, and `installation` describes what Helm will apply.
- `field_probe` confirms which value produces a field.
- `queries` decides what to read, and `cluster/` reads it into a `Snapshot`.
- `checks/` has the checks: pure functions of the installation and the snapshot, which `checklist` runs.
- `pods/`, `secrets/` and `storage/` predict for those checks what Kubernetes and Consul will do.
- `helm_command` and `next_commands` plan the commands that a preflight ends with.
- `fleet` runs a preflight for each chart of `chartgen.yaml`.
"""
