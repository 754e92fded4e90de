"""Each page can be followed from beginning to end: its commands run one after the other, in one folder.

These are the blocks for a shell, and the commands between backticks that have arguments. A `text` block below a command is what it
prints. Objects to copy are applied. `helm` and `kubectl` work on a file (no_cluster.py).
"""

import re
import textwrap
from pathlib import Path

import pytest

from chartgen.cli.commands import COMMANDS
from tests.journeys.pages import COMMITTED, Reader, can_run, without_cluster
from tests.support.paths import ROOT

PAGES = [
    "README.md",
    "examples/README.md",
    *(path.relative_to(ROOT).as_posix() for path in sorted((ROOT / "docs").glob("*/*.md"))),
]
# pages and sections that are not followed here, and where their commands run
ELSEWHERE = {
    "docs/guides/publishing.md, From CI": "tests/registry",
    "docs/guides/publishing.md, Sign a chart": "tests/registry",
    "docs/contributing/release-process.md": "only a release can run them",
    "docs/guides/vault.md": "tests/product/test_vault.py",
}
# the same for lines
LINES_ELSEWHERE = {
    "uv |pipx ": "tests/distribution/test_wheel.py",
    "make ": "CI",
    "docker ": "tests/distribution/test_ci_integrations.py",
    "consul ": "tests/consul: they run in a pod",
    ".*oci://": "tests/registry",
}

VALUES = "chartgen init values.yaml\n"
CHART = f"{VALUES}chartgen build -q -f values.yaml\n"
INSTALLED = f"{CHART}helm install consul charts/consul-0.1.0.tgz --namespace consul\n"
EXAMPLES = f"cp -r '{ROOT}/examples' .\n"
# What readers have when they begin a page or a section. The others begin with an empty folder, or go on with what is there.
BEFORE = {
    "README.md": "chartgen init new.yaml\necho '  storage: 20Gi' >> new.yaml",
    "docs/guides/client-agents.md": f"{EXAMPLES}chartgen build -q -f examples/secure.yaml\n"
    "helm install consul charts/consul-0.1.0.tgz --namespace consul\n",
    "docs/guides/autoscaling.md": f"{VALUES}echo 'meshGateway: {{enabled: true}}' >> values.yaml\n"
    "chartgen build -q -f values.yaml\nhelm install consul charts/consul-0.1.0.tgz --namespace consul\n"
    "chartgen build -q -f values.yaml --set meshGateway.autoscaling.enabled=true",
    "docs/reference/build-file.md, One chart": f"cp -r '{ROOT}/examples/fleet/.' .\n{COMMITTED}chartgen build -q",
    "docs/guides/ci.md": f"{VALUES}{COMMITTED}",
    "docs/guides/install-time-values.md": VALUES,
    "docs/reference/commands.md": CHART,
    "docs/reference/commands.md, Explain an object": "rm values.yaml",
    "docs/reference/components.md": VALUES,
    "docs/reference/deviations.md": f"{VALUES}chartgen build -q -f values.yaml --version 2.1.1 -o .",
    "docs/guides/diff.md": f"{INSTALLED}cp values.yaml old.yaml\ncp values.yaml new.yaml",
    "docs/guides/diff.md, Compare with a git revision": f"cp values.yaml base.yaml\necho 'ui: {{enabled: true}}' > production.yaml\n{COMMITTED}",
    "docs/guides/diff.md, All charts that a branch changes": f"cp -r '{ROOT}/examples/fleet/.' .\n{COMMITTED}",
    "docs/reference/findings.md": VALUES,
    "docs/guides/argo-cd.md": INSTALLED,
    "docs/guides/images.md": INSTALLED,
    "docs/getting-started/installation.md": VALUES,
    "docs/reference/late-keys.md": VALUES,
    "docs/guides/monitoring.md": INSTALLED,
    "docs/guides/patches.md": f"{VALUES}{EXAMPLES}",
    "docs/guides/pod-settings.md": EXAMPLES,
    "docs/guides/publishing.md": VALUES,
    "docs/guides/consul-upgrades.md": f"{VALUES}chartgen build -q -f values.yaml --version 1.0.0\n"
    "helm install consul charts/consul-1.0.0.tgz --namespace consul",
    "docs/guides/consul-upgrades.md, To add a release": "chartgen build -q -f values.yaml --version 2.2.0 -o .",
    "docs/reference/removed-values.md": VALUES,
    "docs/guides/runbooks.md": VALUES,
    "docs/guides/upgrades.md": f"{VALUES}helm install consul hashicorp/consul --namespace consul -f values.yaml\nrm values.yaml",
    "docs/guides/upgrades.md, Change a value": "echo 'connectInject: {replicas: 2}' >> values.yaml",
    "docs/guides/helm.md": CHART,
    # `chartgen runbook uninstall` makes it, and sets BACKUP
    "docs/guides/helm.md, Remove the rest": "echo data > backup.snap",
    "examples/README.md": EXAMPLES,
}
# what stands for something of the reader's
MEANT = {
    "[FILE]": "first.yaml", "FILE...": "values.yaml", "FILE": "values.yaml", "OLD": "values.yaml", "NEW": "values.yaml",
    "CHART": "charts/consul-0.1.0.tgz", "DIRECTORY...": "charts", "PATH": "server.replicas", "SETTING": "server.replicas",
    "CODE": "unknown-key", "TASK": "uninstall", "COMMAND": "check", "SHELL": "bash",
    "NAMESPACE": "consul", "RELEASE": "consul", "NAME": "consul", "CHART_VERSION": "1.6.3", "STEP": "--help",
}  # fmt: skip
PLACEHOLDER = re.compile(rf"(?<![\w$])(?:{'|'.join(map(re.escape, MEANT))})(?!\w)")

STEP = re.compile(
    r"^#+ (?P<heading>[^\n]+)|^ *```(?P<language>\w+)\n(?P<block>.*?)^ *```|`(?P<inline>(?:chartgen|helm|kubectl) [^`]+)`",
    re.MULTILINE | re.DOTALL,
)
# only a name: a command without arguments
NAME = re.compile(r"\w+( [a-z]+| --?[a-z-]+| …)*")


@pytest.mark.parametrize("page", [page for page in PAGES if page not in ELSEWHERE])
def test_a_page_can_be_followed(page: str, tmp_path: Path) -> None:
    reader = without_cluster(tmp_path)
    reader.run(BEFORE.get(page, ""))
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
    """Does what a step of a page says. `printed` is what the step before has printed."""
    block = textwrap.dedent(step["block"] or "")
    if step["heading"]:
        reader.run(BEFORE.get(section, ""))
    if step["language"] == "text" and printed:
        # a page breaks long lines, and leaves some out
        for part in block.split("…\n"):
            assert " ".join(part.split()) in " ".join(printed.split()), f"not printed:\n{part}\n{printed}"
    if step["language"] == "yaml" and re.search("^apiVersion:", block, re.MULTILINE):
        reader.write("object.yaml", block)
        reader.run("kubectl apply -f object.yaml")
    command = block if step["language"] == "sh" else step["inline"] or ""
    if not command or NAME.fullmatch(command) or not can_run(command):
        return ""
    meant = PLACEHOLDER.sub(lambda found: MEANT[found[0]], command)
    return reader.run(meant, leave_out="|".join(LINES_ELSEWHERE))


def test_named_commands_and_targets_exist() -> None:
    text = "".join((ROOT / page).read_text(encoding="utf-8") for page in [*PAGES, "CONTRIBUTING.md"])
    assert {*re.findall("`chartgen ([a-z]+)", text)} <= {*COMMANDS}
    targets = re.findall("^([a-z-]+):", (ROOT / "Makefile").read_text(encoding="utf-8"), re.MULTILINE)
    assert {name for names in re.findall("`make ([a-z -]+)`", text) for name in names.split()} <= {*targets}
