# for https://pre-commit.com: docs/guides/ci.md says how to use them, tests/distribution/test_pre_commit.py has it run them
- id: chartgen-check
  name: chartgen check
  description: Checks Consul Helm values - names, types, contradictions, what a cluster would refuse.
  entry: chartgen check --skip-others
  language: python
  types: [yaml]
  # many charts have files of this name: --skip-others finds out which are for Consul
  files: &values (^|/)(consul-)?values[^/]*\.ya?ml$
- id: chartgen-fix
  name: chartgen fix
  description: Fixes mistakes in Consul Helm values that have only one solution.
  entry: chartgen fix --skip-others
  language: python
  types: [yaml]
  files: *values
- id: chartgen-tidy
  name: chartgen tidy
  description: Removes Consul Helm values that repeat the default.
  entry: chartgen tidy --skip-others
  language: python
  types: [yaml]
  files: *values
