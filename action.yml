name: chartgen
description: Checks Consul Helm values, marks findings on the lines of a pull request, and comments what a change does
inputs:
  files:
    description: Values files, or directories to search, one per line. By default, the whole repository, including the charts of chartgen.yaml
    default: ""
  arguments:
    description: More arguments of `chartgen check`, such as `-f base.yaml --kube-version 1.33`. The comment uses the same values and flags
    default: ""
  fail-on:
    description: What fails the job, `error`, `warning` or `never`. Empty means `findings.failOn` of chartgen.yaml
    default: error
  sarif:
    description: A file to write the findings to as SARIF, for github/codeql-action/upload-sarif
    default: ""
  diff:
    description: >-
      A values file; in a pull request, what its change does to the cluster becomes a comment. Without one, the comment is about all
      charts of chartgen.yaml
    default: ""
  diff-arguments:
    description: More arguments for `chartgen diff`, such as `--namespace consul --fail-on loses-data`
    default: ""
  token:
    description: What the comment is written with; it needs `pull-requests` to be `write`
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
    - name: Say what the change does
      # also after a failed check, so that no outdated comment stays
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
