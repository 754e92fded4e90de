# Hooks for https://pre-commit.com; see docs/guides/ci.md.
- id: chartgen-check
  name: chartgen check
  description: Validate Consul Helm values and the objects that they produce.
  entry: chartgen check --skip-others
  language: python
  # values files and the files of deployment tools; --skip-others skips those that are not about Consul
  files: |
    (?x)
      \.(tf|tofu|tfvars|tftpl|tpl|gotmpl)$
      | (^|/)(values|helmfile|kustomization|Chart|requirements)[^/]*\.ya?ml$
      | (consul|release|application|appset)[^/]*\.ya?ml$
  # each process would search the whole repository
  require_serial: true
- id: chartgen-check-manifests
  name: chartgen check manifests
  description: Validate the workloads and Consul resources that chartgen.yaml lists, or those in `args`.
  entry: chartgen check
  language: python
  types_or: [yaml, json]
  # a change to one object can break another, so all manifests are checked together
  pass_filenames: false
- id: chartgen-fix
  name: chartgen fix
  description: Fix mistakes in Consul Helm values that have an unambiguous fix.
  entry: chartgen fix --skip-others
  language: python
  types: [yaml]
  files: &values (^|/)(consul-)?values[^/]*\.ya?ml$
- id: chartgen-tidy
  name: chartgen tidy
  description: Remove Consul Helm values that match the defaults.
  entry: chartgen tidy --skip-others
  language: python
  types: [yaml]
  files: *values
