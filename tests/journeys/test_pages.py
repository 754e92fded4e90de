"""Every page can be followed from top to bottom, in one directory.

The test runs `sh` blocks and inline commands with arguments, compares a `text` block with the output of the command
before it, and applies example manifests. `helm` and `kubectl` are fakes (no_cluster.py).
"""

import re
import textwrap
from pathlib import Path

import pytest

from chartgen.cli.commands import COMMANDS
from tests.journeys.pages import COMMITTED, Reader, can_run, without_cluster
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

PAGES = [
    "README.md",
    "examples/README.md",
    *(path.relative_to(ROOT).as_posix() for path in sorted((ROOT / "docs").glob("*/*.md"))),
]
# skipped pages and sections, and where their commands are tested instead
ELSEWHERE = {
    "docs/guides/publishing.md, Publish from CI": "tests/registry",
    "docs/guides/publishing.md, Sign a chart": "tests/registry",
    "docs/contributing/release-process.md": "only a release can run them",
    "docs/guides/terraform.md, Check a plan in CI": "tests/discovery/terraform/test_real_provider.py",
    "docs/guides/vault.md": "tests/product/test_vault.py",
}
# skipped lines, as patterns
LINES_ELSEWHERE = {
    "uv |pipx ": "tests/distribution/test_wheel.py",
    "make ": "CI",
    "kind |CHARTGEN_E2E_CONTEXT=": "by hand, with a disposable cluster",
    "docker ": "tests/distribution/test_ci_integrations.py",
    "consul ": "tests/consul: they run in a pod",
    ".*oci://": "tests/registry",
}

VALUES = "chartgen init values.yaml\n"
CHART = f"{VALUES}chartgen build -q -f values.yaml\n"
INSTALL = "helm install consul charts/consul-0.1.0.tgz --namespace consul\n"
INSTALLED = f"{CHART}{INSTALL}"
OFFICIAL_RELEASE = f"{VALUES}helm install consul hashicorp/consul --namespace consul -f values.yaml\n"
EXAMPLES = f"cp -r '{ROOT}/examples' .\n"
FLEET = f"cp -r '{ROOT}/examples/fleet/.' .\n{COMMITTED}"
# Commands that create what a page or section assumes. Otherwise a page starts in an empty directory.
SETUP = {
    "README.md": "chartgen init new.yaml\necho '  storage: 20Gi' >> new.yaml",
    "docs/getting-started/adopt-a-release.md": f"{OFFICIAL_RELEASE}rm values.yaml",
    "docs/guides/chart-versions.md": "echo 'server: {replicas: 3}' > values.yaml",
    "docs/getting-started/installation.md": VALUES,
    "docs/guides/adoption.md": f"{OFFICIAL_RELEASE}helm get manifest consul --namespace consul > running.yaml\n"
    "chartgen build -q -f values.yaml",
    "docs/guides/argo-cd.md": INSTALLED,
    "docs/guides/autoscaling.md": f"{VALUES}echo 'meshGateway: {{enabled: true}}' >> values.yaml\n"
    f"chartgen build -q -f values.yaml\n{INSTALL}"
    "chartgen build -q -f values.yaml --set meshGateway.autoscaling.enabled=true",
    "docs/guides/ci.md": f"{VALUES}{COMMITTED}",
    "docs/guides/client-agents.md": f"{EXAMPLES}chartgen build -q -f examples/secure.yaml\n{INSTALL}",
    "docs/guides/consul-upgrades.md": f"{VALUES}chartgen build -q -f values.yaml --version 1.0.0\n"
    "helm install consul charts/consul-1.0.0.tgz --namespace consul",
    "docs/guides/diff.md": INSTALLED,
    "docs/guides/diff.md, Compare with a git revision": "cp values.yaml base.yaml\n"
    f"echo 'ui: {{enabled: true}}' > production.yaml\n{COMMITTED}",
    "docs/guides/diff.md, Compare all charts that a branch changes": FLEET,
    "docs/guides/gateway-api.md": INSTALLED,
    "docs/guides/helm.md": CHART,
    # `chartgen runbook uninstall` takes the snapshot and sets BACKUP
    "docs/guides/helm.md, Delete the remaining objects": "echo data > backup.snap",
    # every real cluster has this EndpointSlice
    "docs/guides/html-report.md": f"{VALUES}cp values.yaml old.yaml\n"
    "echo '{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: kubernetes}}' > slice.yaml\n"
    "kubectl apply --namespace default --filename slice.yaml",
    "docs/guides/images.md": INSTALLED,
    "docs/guides/install-time-values.md": VALUES,
    "docs/guides/kustomize.md": VALUES,
    "docs/guides/mesh-manifests.md": EXAMPLES,
    "docs/guides/monitoring.md": INSTALLED,
    "docs/guides/multiple-charts.md, Select charts": f"{FLEET}chartgen build -q",
    "docs/guides/patches.md": f"{VALUES}{EXAMPLES}",
    "docs/guides/pod-settings.md": EXAMPLES,
    "docs/guides/preflight.md": VALUES,
    "docs/guides/publishing.md": VALUES,
    "docs/guides/runbooks.md": VALUES,
    "docs/guides/terraform.md": VALUES,
    "docs/guides/upgrades.md": f"{INSTALLED}echo 'connectInject: {{replicas: 2}}' >> values.yaml",
    # the page rolls back to revision 3
    "docs/guides/upgrades.md, Roll back": "helm upgrade consul charts/consul-0.1.1.tgz --namespace consul\n" * 2,
    "docs/guides/validation.md": VALUES,
    "docs/reference/commands.md": CHART,
    "docs/reference/components.md": VALUES,
    "docs/reference/deviations.md": f"{VALUES}chartgen build -q -f values.yaml --version 2.1.1 -o .",
    "docs/reference/late-keys.md": VALUES,
    "docs/reference/removed-values.md": VALUES,
    "examples/README.md": EXAMPLES,
}
PLACEHOLDER_VALUES = {
    "[FILE]": "first.yaml", "FILE...": "values.yaml", "FILE": "values.yaml", "OLD": "values.yaml", "NEW": "values.yaml",
    "CHART": "charts/consul-0.1.0.tgz", "DIRECTORY...": "charts", "PATH": "server.replicas", "KEY": "server.replicas",
    "CODE": "unknown-key", "TASK": "uninstall", "COMMAND": "check", "SHELL": "bash",
    "NAMESPACE": "consul", "RELEASE": "consul", "NAME": "consul", "CHART_VERSION": "1.6.3", "STEP": "--help",
}  # fmt: skip
PLACEHOLDER = re.compile(rf"(?<![\w$])(?:{'|'.join(map(re.escape, PLACEHOLDER_VALUES))})(?!\w)")

STEP = re.compile(
    r"^#+ (?P<heading>[^\n]+)|^ *```(?P<language>\w+)\n(?P<block>.*?)^ *```|`(?P<inline>(?:chartgen|helm|kubectl) [^`]+)`",
    re.MULTILINE | re.DOTALL,
)
EXPECTED_FAILURE = re.compile(r"^(.*?) +# exits with (\d+)$", re.MULTILINE)
# a command that is only mentioned, without arguments
NAME = re.compile(r"\w+( [a-z]+| --?[a-z-]+| …)*")


@pytest.mark.parametrize("page", [page for page in PAGES if page not in ELSEWHERE])
def test_a_page_can_be_followed(page: str, tmp_path: Path) -> None:
    reader = without_cluster(tmp_path)
    reader.run(SETUP.get(page, ""))
    section, printed, failed = page, "", []
    for step in STEP.finditer((ROOT / page).read_text(encoding="utf-8")):
        if step["heading"]:
            section = f"{page}, {step['heading']}"
        if section in ELSEWHERE:
            continue
        try:
            printed = follow(reader, step, section, printed)
        except AssertionError as error:
            failed.append(str(error))
    assert not failed, "\n\n".join(failed)


def follow(reader: Reader, step: re.Match[str], section: str, printed: str) -> str:
    """Run one step of a page and return its output. `printed` is the output of the previous step."""
    block = textwrap.dedent(step["block"] or "")
    if step["heading"]:
        reader.run(SETUP.get(section, ""))
    if step["language"] == "text" and printed:
        # a page may wrap long lines and omit output
        for part in block.split("…\n"):
            assert " ".join(part.split()) in " ".join(printed.split()), f"not printed:\n{part}\n{printed}"
    if step["language"] == "yaml" and re.search("^apiVersion:", block, re.MULTILINE):
        reader.write("object.yaml", block)
        reader.run("kubectl apply -f object.yaml")
    command = block if step["language"] == "sh" else step["inline"] or ""
    if not command or NAME.fullmatch(command) or not can_run(command):
        return ""
    command = PLACEHOLDER.sub(lambda match: PLACEHOLDER_VALUES[match[0]], command)
    command = EXPECTED_FAILURE.sub(r'status=0; \1 || status=$?; test "$status" = \2', command)
    return reader.run(command, leave_out="|".join(LINES_ELSEWHERE))


def test_named_commands_and_targets_exist() -> None:
    text = "".join((ROOT / page).read_text(encoding="utf-8") for page in [*PAGES, "CONTRIBUTING.md"])
    assert {*re.findall("`chartgen ([a-z]+)", text)} <= {*COMMANDS}
    targets = re.findall("^([a-z-]+):", (ROOT / "Makefile").read_text(encoding="utf-8"), re.MULTILINE)
    assert {name for names in re.findall("`make ([a-z -]+)`", text) for name in names.split()} <= {*targets}
