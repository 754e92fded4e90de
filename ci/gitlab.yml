# A GitLab job that validates Consul Helm values; see docs/guides/ci.md. It is an include file, because a CI/CD
# component would have to be in templates/, which holds the chart templates.
spec:
  inputs:
    files:
      description: >-
        Values files or directories to search. Defaults to the whole repository, including the charts in chartgen.yaml
      default: ""
    arguments:
      description: Extra arguments for `chartgen check`, such as `-f base.yaml --kube-version 1.33`
      default: ""
    fail-on:
      description: The lowest severity that fails the job
      options: [error, warning, never]
      default: error
    diff:
      description: The values file to compare in chartgen-diff.md. Defaults to the charts in chartgen.yaml
      default: ""
    diff-arguments:
      description: Extra arguments for `chartgen diff`, such as `--namespace consul --fail-on loses-data`
      default: ""
    requirement:
      description: The pip requirement for chartgen, such as https://HOST/OWNER/chartgen/archive/main.tar.gz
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
      chartgen ci gitlab --fail-on="$[[ inputs.fail-on ]]" --diff="$[[ inputs.diff ]]"
      --diff-arguments="$[[ inputs.diff-arguments ]]" -- $[[ inputs.arguments ]] $[[ inputs.files ]]
  artifacts:
    when: always
    expose_as: Upgrade impact
    paths: [chartgen-diff.md]
    reports:
      codequality: gl-code-quality-report.json
