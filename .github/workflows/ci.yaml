name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: constraints.txt
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Cache Kubernetes, Helm and the registry
        uses: actions/cache@v5
        with:
          path: ~/.cache/chartgen-cluster
          key: programs-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('tests/cluster/programs.py') }}
      - name: Download the official charts for the adoption tests
        run: make official-charts
      - run: make test-all

  docs:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
          cache: pip
          cache-dependency-path: constraints.txt
      - run: make docs
      - uses: actions/upload-artifact@v6
        with:
          name: site
          path: build/site
