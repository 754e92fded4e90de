"""The commands that chartgen prints work in the directory and state in which they are printed.

Cluster commands only have their flags checked, except the advice of `diff`, which runs on the objects of its case.
Runbooks and registry commands are tested elsewhere.
"""

import re
import shutil
from pathlib import Path

import click
import pytest

from chartgen.cli.commands import COMMANDS, cli
from chartgen.impact import object_diff
from tests.journeys.no_cluster import Cluster, of_sets
from tests.journeys.pages import COMMITTED, Reader, can_run, without_cluster
from tests.support.command_cases import run_case
from tests.support.comparison import predict_consequence
from tests.support.diff_cases import read_objects
from tests.support.paths import ROOT, TESTS

pytestmark = pytest.mark.slow

CASES = TESTS / "cases"
# programs that print values for chartgen to read
PRINT_VALUES = ("age", "ansible-vault", "curl", "sops")
PROGRAMS = "|".join(("chartgen", "helm", "kubectl", "yq", *PRINT_VALUES))
# commands between backticks, or alone on an indented line, perhaps with a comment
PRINTED = re.compile(rf"`((?:{PROGRAMS}) [^`]+)`|^ {{2,}}((?:chartgen|helm|yq|sops) .*?)(?: {{3,}}#.*)?$", re.MULTILINE)
# only a name, such as `chartgen check`
NAME = re.compile(r"\w+ [a-z]+")
MEANT = {"FILE": "mine.yaml", "KEY": "key.txt"}
# files that cases name and do not have
NAMED = ("mine.yaml", "production.yaml", "apps/consul/values.yaml", "charts/consul/values-production.yaml")


def list_cases(pattern: str) -> list[Path]:
    """Return one expected output file for each distinct set of commands."""
    found = {}
    for path in sorted(CASES.glob(pattern)):
        commands = tuple(PRINTED.findall(path.read_text("utf-8")))
        if commands and not path.parent.name.startswith(("help", "runbook", "completion")):
            found.setdefault(commands, path)
    return [*found.values()]


def get_case_name(file: Path) -> str:
    return file.parent.name


@pytest.mark.parametrize("file", list_cases("commands/*/output.txt"), ids=get_case_name)
def test_commands_in_output_run(file: Path, tmp_path: Path) -> None:
    reader = without_cluster(tmp_path)
    reader.folder.rmdir()
    run_printed_commands(reader, run_case(file.parent, reader.folder))


@pytest.mark.parametrize("file", list_cases("rejected/*/report.txt"), ids=get_case_name)
def test_commands_in_hints_run(file: Path, tmp_path: Path) -> None:
    reader = without_cluster(tmp_path)
    shutil.copy(file.with_name("values.yaml"), reader.folder)
    run_printed_commands(reader, file.read_text("utf-8"))


def run_printed_commands(reader: Reader, text: str) -> None:
    """Run the commands in a text in order."""
    for program in PRINT_VALUES:
        reader.add_program(program, "echo 'server: {replicas: 3}'")
    for name in NAMED:
        if not (file := reader.folder / name).exists():
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text("{}")
    for command in dict.fromkeys(quoted or alone for quoted, alone in PRINTED.findall(text)):
        if NAME.fullmatch(command) or "oci://" in command or not can_run(command):
            continue
        line = re.sub("|".join(MEANT), lambda found: MEANT[found[0]], command)
        if command.startswith("kubectl "):
            line += " --help"
        elif "chartgen" in command:
            # it exits with 1 if the values have mistakes, perhaps at the end of a pipe
            line += ' || [[ "${PIPESTATUS[*]}" =~ ^(0 )*1$ ]]'
        reader.run(line)


def test_each_command_prints_the_next(tmp_path: Path) -> None:
    """Get from the first values to an upgrade using only printed commands."""
    reader = without_cluster(tmp_path)
    commands = []

    def follow_last(said: str) -> str:
        commands.append([alone for _, alone in PRINTED.findall(said) if alone and "--schema" not in alone][-1])
        commands[-1] = re.sub(r"\b(RELEASE|NAMESPACE)\b", "consul", commands[-1])
        return reader.run(commands[-1])

    follow_last(follow_last(reader.run("chartgen init values.yaml")))
    reader.run("sed -i 's/replicas: 3/replicas: 5/' values.yaml")
    follow_last(follow_last(reader.run(commands[0])))
    assert [" ".join(command.split()[:2]) for command in commands] == [
        "chartgen build", "helm install", "chartgen preflight", "helm upgrade",
    ]  # fmt: skip
    assert "No differences" in reader.run(commands[2])


@pytest.mark.parametrize("file", list_cases("compared/*/verdict.txt"), ids=get_case_name)
def test_workaround_makes_the_upgrade_possible(file: Path, tmp_path: Path) -> None:
    """After the printed commands, Kubernetes accepts the new objects."""
    reader = without_cluster(tmp_path)
    old, new = (read_objects(file.with_name(f"{side}.yaml")) for side in ("old", "new"))
    cluster = Cluster(tmp_path / "cluster.json")
    cluster.put([*old, *of_sets(old)], "consul")
    cluster.save()
    for quoted, _ in PRINTED.findall(file.read_text("utf-8")):
        reader.run(quoted)
    left = [each for each in Cluster(cluster.file).objects if each["kind"] in {one["kind"] for one in old}]
    assert predict_consequence(object_diff.diff_objects(left, new, "consul")) != "refused"


DEPLOYMENT = """\
namespace: consul
helmCharts:
- name: consul
  repo: https://helm.releases.hashicorp.com
  version: 2.0.3
  releaseName: consul
  valuesInline: {server: {replicas: 3}}
"""
# the project in which the examples run
USED = f"""
for name in values base staging production old new main values-2019; do echo 'server: {{replicas: 3}}' > $name.yaml; done
echo '{{defaults: {{values: [values.yaml], folder: none}}, charts: [{{name: consul-production}}, {{name: consul-eu-1}}]}}' > chartgen.yaml
mkdir apps
cp '{ROOT}'/examples/workloads/redis.yaml apps
echo 'resources: [redis.yaml]' > apps/kustomization.yaml
{COMMITTED}
chartgen build -q -f values.yaml
chartgen build -q -f values.yaml --version 1.3.0 --folder none
cp charts/consul-1.3.0.tgz consul-2.1.1.tgz
chartgen build -q
for shard in 1 2; do chartgen build -q --shard $shard/2 -o shard-$shard; done
helm install consul charts/consul-0.1.0.tgz --namespace consul
"""


@pytest.fixture(scope="module")
def used(tmp_path_factory: pytest.TempPathFactory) -> Reader:
    reader = without_cluster(tmp_path_factory.mktemp("used"))
    reader.run(USED)
    return reader


@pytest.mark.parametrize("name", COMMANDS)
def test_examples_in_help_run(name: str, used: Reader, tmp_path: Path) -> None:
    """Each runs separately: `init` in an empty directory, the others in a project with charts and a release."""
    text = cli.get_command(click.Context(cli), name).help
    # click leaves a paragraph after \b as it is
    lines = text.partition("\b\n")[2].partition("\n\n")[0].strip().splitlines()
    examples = [re.split(" {3,}", line.strip())[0] for line in lines]
    assert examples
    # tests/discovery/terraform reads plans that the real OpenTofu writes
    examples = [example for example in examples if not example.startswith("terraform ")]
    if not shutil.which("kustomize"):
        examples = [example for example in examples if not example.startswith("kustomize ")]
    for number, example in enumerate(examples):
        folder = tmp_path / str(number)
        if name == "init":
            folder.mkdir()
            (folder / "kustomization.yaml").write_text(DEPLOYMENT)
        else:
            shutil.copytree(used.folder, folder)
        # one needs a registry, the other waits for an editor: only their flags are checked
        used.run(f"cd '{folder}'\n{example}{' --help' if name in ('push', 'lsp') else ''}")
