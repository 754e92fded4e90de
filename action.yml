name: chartgen
description: Validate Consul Helm values, annotate findings in a pull request, and comment on the impact of a change
inputs:
  files:
    description: >-
      Values files, deployment files or directories to search, one per line. Defaults to the whole repository, including
      the charts in chartgen.yaml
    default: ""
  arguments:
    description: >-
      Extra arguments for `chartgen check`, such as `-f base.yaml --kube-version 1.33`. The comment uses the same values
      and flags
    default: ""
  fail-on:
    description: >-
      The lowest severity that fails the job: `error`, `warning` or `never`. If empty, `findings.failOn` in
      chartgen.yaml applies
    default: error
  sarif:
    description: The path of a SARIF report to write, for github/codeql-action/upload-sarif
    default: ""
  diff:
    description: >-
      The values file whose impact on the cluster is posted as a pull request comment. Defaults to all charts in
      chartgen.yaml
    default: ""
  diff-arguments:
    description: Extra arguments for `chartgen diff`, such as `--namespace consul --fail-on loses-data`
    default: ""
  token:
    description: "The token used to post the comment. Requires the `pull-requests: write` permission"
    default: ${{ github.token }}
runs:
  using: composite
  steps:
    - name: Install chartgen
      shell: bash
      run: |
        python3 -m venv "$RUNNER_TEMP/chartgen"
        "$RUNNER_TEMP/chartgen/bin/pip" install --quiet --disable-pip-version-check "${GITHUB_ACTION_PATH}[helm]"
        # for the next steps of the job
        echo "$RUNNER_TEMP/chartgen/bin" >> "$GITHUB_PATH"
    - name: Check values
      shell: bash
      env:
        FILES: ${{ inputs.files }}
        ARGUMENTS: ${{ inputs.arguments }}
        FAIL_ON: ${{ inputs.fail-on }}
        SARIF: ${{ inputs.sarif }}
      run: |
        "$RUNNER_TEMP/chartgen/bin/chartgen" ci github-check \
          --files="$FILES" --arguments="$ARGUMENTS" --fail-on="$FAIL_ON" --sarif="$SARIF"
    - name: Comment on the impact of the change
      # also run after a failed check, to replace an outdated comment
      if: ${{ !cancelled() && github.event_name == 'pull_request' }}
      shell: bash
      env:
        VALUES: ${{ inputs.diff }}
        ARGUMENTS: ${{ inputs.arguments }}
        DIFF_ARGUMENTS: ${{ inputs.diff-arguments }}
        NUMBER: ${{ github.event.pull_request.number }}
        BASE: ${{ github.event.pull_request.base.sha }}
        HEAD: ${{ github.event.pull_request.head.sha }}
        HEAD_REPOSITORY: ${{ github.event.pull_request.head.repo.full_name }}
        GH_TOKEN: ${{ inputs.token }}
      run: |
        "$RUNNER_TEMP/chartgen/bin/chartgen" ci github-comment \
          --diff="$VALUES" --arguments="$ARGUMENTS" --diff-arguments="$DIFF_ARGUMENTS" \
          --number="$NUMBER" --base="$BASE" --head="$HEAD" --head-repository="$HEAD_REPOSITORY"
