# Checks Consul Helm values in a GitLab pipeline: docs/guides/ci.md says how to include it. (A component would have to lie in this
# repository's templates/, which are the templates of the charts.)
spec:
  inputs:
    files:
      description: Values files, or directories to search. By default, the whole repository, including the charts of chartgen.yaml
      default: ""
    arguments:
      description: More arguments of `chartgen check`, such as `-f base.yaml --kube-version 1.33`
      default: ""
    fail-on:
      description: What fails the job
      options: [error, warning, never]
      default: error
    diff:
      description: The values file that chartgen-diff.md is about. By default, the charts of chartgen.yaml
      default: ""
    diff-arguments:
      description: More arguments for `chartgen diff`, such as `--namespace consul --fail-on loses-data`
      default: ""
    requirement:
      description: What pip installs, such as https://HOST/OWNER/chartgen/archive/main.tar.gz
    image:
      description: An image with Python 3.11 or newer, pip and git
      default: python:3.13
    job-name:
      default: chartgen
    stage:
      default: test
---
"$[[ inputs.job-name ]]":
  stage: $[[ inputs.stage ]]
  image: $[[ inputs.image ]]
  script:
    - pip install --quiet --disable-pip-version-check --root-user-action ignore "$[[ inputs.requirement ]]"
    - >-
      chartgen ci gitlab --fail-on="$[[ inputs.fail-on ]]" --diff="$[[ inputs.diff ]]" --diff-arguments="$[[ inputs.diff-arguments ]]"
      -- $[[ inputs.arguments ]] $[[ inputs.files ]]
  artifacts:
    when: always
    expose_as: What the change does
    paths: [chartgen-diff.md]
    reports:
      codequality: gl-code-quality-report.json
