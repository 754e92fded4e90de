"""Edit values in place, changing only the affected lines.

`fix`, `migrate` and `tidy` choose the edits for a values file, with its `context` and the `safety` of its releases.
`apply` and `yaml_edits` make the edits. `deployment_fix` and `span_edits` edit values inside other tools' files.
"""
