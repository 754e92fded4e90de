"""Check the workloads and Consul resources that use the mesh against each other and against the Helm values.

`reader` turns text into `objects`, and `loader` arranges those of many files in groups. `runner` calls each function in
`checks/` on them, with the `context` of one Consul installation. `check` has the types that define such a function.
"""
