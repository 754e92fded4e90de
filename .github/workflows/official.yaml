# Fails when the newest official chart differs from chartgen. The job summary has the report.
name: Official chart

on:
  schedule:
    - cron: "17 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  compare:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: constraints.txt
      - name: Download the newest official chart
        run: helm pull consul --repo https://helm.releases.hashicorp.com --untar --untardir "$RUNNER_TEMP/official"
      - name: Compare it with chartgen
        # naming the shell enables pipefail
        shell: bash
        run: make --silent official CHART="$RUNNER_TEMP/official/consul" | tee --append "$GITHUB_STEP_SUMMARY"
