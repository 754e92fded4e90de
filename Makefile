# `make chart` compiles examples/quickstart.yaml; `make test` proves the project. Each sets up what it needs.
PYTHON ?= python3
VENV := .venv
BIN := $(VENV)/bin
# the versions of constraints.txt, for what is installed and for what builds it (older and newer pip name the two differently)
INSTALL := PIP_CONSTRAINT=constraints.txt PIP_BUILD_CONSTRAINT=constraints.txt $(BIN)/python -m pip install --quiet --disable-pip-version-check
# The profile makes random inputs repeatable; plain `pytest` draws new ones. With `worksteal`, a worker runs neighboring
# tests, which share compiled charts.
PYTEST := $(BIN)/pytest --hypothesis-profile=ci -n auto --dist worksteal
# without cached bytecode, every worker and subprocess compiles the tests and their helpers again
unexport PYTHONDONTWRITEBYTECODE
OFFICIAL_CHARTS := $(or $(CHARTGEN_OFFICIAL_CHARTS),$(or $(XDG_CACHE_HOME),$(HOME)/.cache)/chartgen-official-charts)
WORKBENCH := tests/editors/vscode
# the tests with a cluster that CI runs
CORE := lifecycle preflight preflight_examples preflight_random preflight_scheduling preflight_storage releases custom_resources kubeconform refused patched own_objects pods restricted existing_definitions clusters control_plane autoscaling monitoring argocd terraform whole_way

.PHONY: official official-charts test-e2e chart docs test test-all test-without-go go-programs test-browser test-editors test-vscode test-workbench test-registry test-cluster test-cluster-whole test-consul lint generate cases lock bench clean

chart: $(VENV)/.installed
	$(BIN)/chartgen build -f examples/quickstart.yaml --name consul-quickstart

# the quick check before a commit; one of the tests checks that generated files are up to date
test: lint
	$(PYTEST) -m "not slow"

# All tests, as CI runs them. Parts whose programs are missing are skipped with a message.
# Go builds its programs at low priority during the other tests, so that no core is idle.
test-all: $(VENV)/.installed-test $(VENV)/.installed-docs
ifneq ($(shell command -v go),)
	$(MAKE) --jobs 2 go-programs test-without-go
	$(MAKE) test-registry test-cluster
else
	$(MAKE) test-without-go
	@echo "Go is not installed: skipping the registry and cluster tests"
endif

test-without-go: lint docs
	$(PYTEST) --ignore tests/journeys/test_cluster.py
	@if command -v chromium; then $(MAKE) test-browser; else echo "Chromium is not installed: skipping the browser tests"; fi
	@if command -v npm; then $(MAKE) test-editors test-vscode; else echo "Node is not installed: skipping the editor tests"; fi

# Kubernetes, Helm and a registry, built once into the user's cache (15 minutes on two cores)
go-programs: $(VENV)/.installed-test
	nice $(BIN)/python -m tests.cluster build

# the documentation site, in build/site; fails on a broken link or anchor
docs: $(VENV)/.installed-docs
	$(BIN)/python -m tools.site
	$(BIN)/zensical build --clean --strict

# pages and pictures in a real Chromium
test-browser: $(VENV)/.installed-test
	$(BIN)/pytest tests/browser

# completion, hover and diagnostics in the real yaml-language-server: needs Node (20 or newer) and npm
test-editors: $(VENV)/.installed-test tests/editors/node_modules/.package-lock.json
	$(BIN)/pytest tests/editors

# the extension for VS Code, packaged: needs Node (20 or newer) and npm
test-vscode:
	cd editors/vscode && npm ci --no-audit --no-fund && npm run package

# the packaged extension in VS Code itself, which npm brings once (300 MB): needs Node, npm and `chromium`
test-workbench: $(VENV)/.installed-test test-vscode $(WORKBENCH)/node_modules/.package-lock.json
	$(BIN)/pytest tests/editors/test_vscode.py -rs

# charts pushed to a real registry and pulled by the real Helm: needs Go, which builds both once (some minutes)
test-registry: $(VENV)/.installed-test
	$(BIN)/pytest -n 2 tests/registry

# the newest Kubernetes and Helm: needs Go
test-cluster: go-programs
	$(BIN)/pytest -n 2 -rs tests/journeys/test_cluster.py $(addprefix tests/cluster/test_,$(addsuffix .py,$(CORE)))

# the oldest supported releases, too, and all tests with a cluster (two hours): before a release
test-cluster-whole: export CHARTGEN_WHOLE_CLUSTER = 1
test-cluster-whole: $(VENV)/.installed-test
	$(BIN)/python -m tests.cluster build
	$(BIN)/pytest -n 2 -rs tests/cluster tests/journeys/test_cluster.py

# servers of Consul that run, in a network of their own: needs Linux, root, ip, curl, jq and Go, which builds Consul once (ten
# minutes on two cores)
test-consul: $(VENV)/.installed-test
	$(BIN)/python -m tests.cluster build --consul
	unshare --net --mount --pid --fork --kill-child --mount-proc $(BIN)/pytest tests/consul

# A real mesh in the disposable cluster that CHARTGEN_E2E_CONTEXT names. CI does not run this.
test-e2e: $(VENV)/.installed-test
	$(if $(CHARTGEN_E2E_CONTEXT),,$(error set CHARTGEN_E2E_CONTEXT to the kubeconfig context of a disposable cluster))
	$(BIN)/pytest --exitfirst tests/e2e

lint: $(VENV)/.installed-test
	$(BIN)/ruff check
	$(BIN)/ruff format --check
	$(BIN)/mypy

# Download the official charts that the adoption tests, `make official` and `make bench` use. Needs `helm`.
official-charts:
	mkdir -p "$(OFFICIAL_CHARTS)"
	for version in 1.8.16 2.0.3; do \
	  helm pull consul --repo https://helm.releases.hashicorp.com --version $$version --destination "$(OFFICIAL_CHARTS)" || exit; \
	done

# Compare the downloaded official charts with chartgen. CHART selects versions or paths, VALUES adds values files,
# and ALL=1 prints all rows: `make official CHART=2.0.3 VALUES=values.yaml`
official: $(VENV)/.installed-test
	@$(BIN)/python -m tools.official $(CHART) $(addprefix --values ,$(VALUES)) $(if $(ALL),--all)

# everything that is derived and committed: schema, defaults, reference, expanded CRDs, rule pages, the chart of the example
generate: $(VENV)/.installed-test
	$(BIN)/python -m tools

# rewrite the expected files of the test cases from what chartgen says now; read the diff before committing it
cases: $(VENV)/.installed-test
	CHARTGEN_UPDATE_CASES=1 $(BIN)/pytest -n auto tests/product/test_cases.py tests/cli/test_commands.py tests/diff/test_difference.py::test_verdict_matches_the_case \
	  tests/diff/test_causes.py::test_upgrade_report_matches_the_case

# the newest versions that pyproject.toml allows, for Python 3.11 and later; run `make test` before you commit them
lock: | $(VENV)/bin/python
	$(BIN)/python -m pip install --quiet --disable-pip-version-check uv
	$(BIN)/uv pip compile pyproject.toml --upgrade --universal --python-version 3.11 --extra test --extra docs \
	  --no-emit-index-url --no-emit-find-links --no-annotate --quiet \
	  --custom-compile-command "make lock" --output-file constraints.txt

# Measure the figures of docs/reference/performance.md. Needs `helm`, an official chart and an idle machine.
# QUICK=1 measures only the three time budgets.
bench: $(VENV)/.installed-test
	$(BIN)/python -m benchmarks.measure $(if $(QUICK),--quick)

$(VENV)/bin/python:
	$(PYTHON) -m venv $(VENV)

$(VENV)/.installed: pyproject.toml constraints.txt | $(VENV)/bin/python
	$(INSTALL) -e .
	$(BIN)/python -m compileall -q chartgen
	touch $@

$(VENV)/.installed-test: pyproject.toml constraints.txt | $(VENV)/bin/python
	$(INSTALL) -e '.[test]'
	$(BIN)/python -m compileall -q chartgen
	touch $@

$(VENV)/.installed-docs: pyproject.toml constraints.txt | $(VENV)/bin/python
	$(INSTALL) -e '.[docs]'
	touch $@

tests/editors/node_modules/.package-lock.json: tests/editors/package-lock.json
	cd tests/editors && npm ci --no-audit --no-fund
	touch $@

# nothing is compiled: what runs here goes without the modules that would be
$(WORKBENCH)/node_modules/.package-lock.json: $(WORKBENCH)/package-lock.json
	cd $(WORKBENCH) && npm ci --ignore-scripts --no-audit --no-fund
	cd $(WORKBENCH)/node_modules/code-server/lib/vscode && npm install --ignore-scripts --omit=dev --no-audit --no-fund
	touch $@

clean:
	rm -rf $(VENV) build dist
