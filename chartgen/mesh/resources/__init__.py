"""What the checks of custom resources share.

`definitions` finds a resource's CRD, and `validation` checks the resource against the CRD's schema. `field_rules`
applies the rules in `templates/crds/_rules/`. `chains` follows routes, splits, redirects and failovers.
"""
