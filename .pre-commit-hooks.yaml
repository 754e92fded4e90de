# Hooks for https://pre-commit.com; see docs/guides/ci.md.
- id: chartgen-check
  name: chartgen check
  description: Validate Consul Helm values and the objects that they produce.
  entry: chartgen check --skip-others
  language: python
  types: [yaml]
  # other charts use these file names too; --skip-others skips the files that are not Consul's
  files: &values (^|/)(consul-)?values[^/]*\.ya?ml$
- id: chartgen-fix
  name: chartgen fix
  description: Fix mistakes in Consul Helm values that have an unambiguous fix.
  entry: chartgen fix --skip-others
  language: python
  types: [yaml]
  files: *values
- id: chartgen-tidy
  name: chartgen tidy
  description: Remove Consul Helm values that match the defaults.
  entry: chartgen tidy --skip-others
  language: python
  types: [yaml]
  files: *values
