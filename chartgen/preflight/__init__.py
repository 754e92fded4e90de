"""Predict whether a chart will install on a cluster.

`reader` turns a cluster into a `Snapshot`. The modules in `checks` are pure functions of that snapshot and of the
`Installation`, which describes what Helm will apply.
"""
