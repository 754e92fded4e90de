"""Which files commands read and edit in a repository with values for many charts."""

import shutil
from pathlib import Path

import pytest

from chartgen.cli import commands
from tests.support.paths import TESTS

REPOSITORY = TESTS / "cases/gitops"
# all other files there belong to other charts
CONSULS = {"apps/consul/values.yaml", "apps/consul/staging/values.yaml", "platform/values.yaml"}


@pytest.fixture
def repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    folder = tmp_path / "repository"
    shutil.copytree(REPOSITORY, folder)
    monkeypatch.chdir(folder)
    return folder


def read_files(folder: Path) -> dict[str, str]:
    return {path.relative_to(folder).as_posix(): path.read_text() for path in folder.rglob("*") if path.is_file()}


def list_changed_files(folder: Path, *arguments: str) -> set[str]:
    """Run a command and return the files that it changes."""
    before = read_files(folder)
    commands.run_command(arguments)
    after = read_files(folder)
    return {name for name in before.keys() | after.keys() if before.get(name) != after.get(name)}


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("fix --unsafe-fixes", CONSULS),
        ("tidy", {"apps/consul/values.yaml"}),
        ("migrate --from 0.36.0", {"apps/consul/values.yaml"}),
    ],
)
def test_only_consul_values_are_edited(repository: Path, command: str, expected: set[str]) -> None:
    assert list_changed_files(repository, *command.split(), ".") == expected


def test_only_consul_values_are_checked(repository: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert commands.run_command(["check", "--format", "concise", "."]) == 1
    told = capsys.readouterr()
    assert {
        line.partition(":")[0] for line in told.out.splitlines() if ".yaml:" in line and "[file-skipped]" not in line
    } == {*CONSULS, "platform/Chart.yaml"}
    # beside known deployments, only -v lists the files that merely share keys with Consul's chart
    assert "apps/argocd/values-small.yaml" not in told.out
    commands.run_command(["check", "-v", "."])
    assert "apps/argocd/values-small.yaml was not checked: other charts use the same keys" in capsys.readouterr().err


def test_generic_keys_next_to_consul_values_count_as_consul_values(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    for name, text in {
        "base.yaml": "connectInject:\n  enabled: true\n",
        "eu/values.yaml": "server:\n  replicas: two\n",
        "eu/settings.yaml": "apiVersion: v1\nkind: ConfigMap\n",
    }.items():
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(text)
    assert commands.run_command(["check", "."]) == 1
    assert "eu/values.yaml:2" in capsys.readouterr().out
    # values for another chart in the same directory make it uncertain, and uncertain files are never edited
    assert list_changed_files(tmp_path, "fix", ".") == set()
    Path("vault.yaml").write_text("injector:\n  enabled: true\nserver:\n  ha:\n    enabled: true\n")
    assert list_changed_files(tmp_path, "fix", ".") == set()
    assert "skipped eu/values.yaml" in capsys.readouterr().err
    assert commands.run_command(["check", "."]) == 1
    assert "eu/values.yaml:2" in capsys.readouterr().out


@pytest.mark.parametrize("folder", ["vault", "argocd", "monitoring"])
def test_directory_of_another_chart_is_not_edited(
    repository: Path, monkeypatch: pytest.MonkeyPatch, folder: str
) -> None:
    monkeypatch.chdir(repository / "apps" / folder)
    for command in ("fix", "tidy", "migrate"):
        assert list_changed_files(repository, command, ".") == set()


def test_explicit_files_of_other_charts_are_not_edited(repository: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """This happens with a glob, as in `chartgen fix */values.yaml`."""
    others = [
        "apps/vault/values.yaml",
        "apps/argocd/values.yaml",
        "apps/monitoring/production.yaml",
        "vendor/consul/values.yaml",
    ]
    for command in ("fix", "tidy", "migrate"):
        assert list_changed_files(repository, command, *others) == set()
    assert "vendor/consul/values.yaml: it holds the defaults of the chart" in capsys.readouterr().err


def test_explicit_file_with_generic_keys_is_edited(repository: Path) -> None:
    file = repository / "eu" / "one.yaml"
    file.parent.mkdir()
    file.write_text("server:\n  replica: 3\n")
    assert list_changed_files(repository, "fix", "eu") == set()
    assert list_changed_files(repository, "fix", "eu/one.yaml") == {"eu/one.yaml"}


def test_files_in_the_build_file_are_edited(repository: Path) -> None:
    file = repository / "eu" / "one.yaml"
    file.parent.mkdir()
    file.write_text("server:\n  replica: 3\n")
    (repository / "chartgen.yaml").write_text("charts:\n  - name: one\n    values: [eu/one.yaml]\n")
    assert "eu/one.yaml" in list_changed_files(repository, "fix", ".")


def test_symlinked_files_are_not_edited(repository: Path, tmp_path: Path) -> None:
    elsewhere = tmp_path / "consul.yaml"
    elsewhere.write_text("connectInject:\n  enable: true\n")
    (repository / "apps/consul/link.yaml").symlink_to(elsewhere)
    commands.run_command(["fix", "."])
    assert elsewhere.read_text() == "connectInject:\n  enable: true\n"


def test_values_below_a_key_are_edited_in_place(repository: Path) -> None:
    before = (repository / "platform/values.yaml").read_text()
    commands.run_command(["fix", "platform/values.yaml"])
    assert (repository / "platform/values.yaml").read_text() == before.replace("replica: 3", "replicas: 3")


@pytest.mark.parametrize(
    "text",
    [
        "global:\n  tls:\n    enabled: true\nconsul:\n  connectInject:\n    enable: true\n",
        "x-a: &a\n  enable: true\nconsul:\n  connectInject: *a\n",
        "consul: {connectInject: {enable: true}}\n",
    ],
    ids=["global-of-the-parent", "alias", "in-braces"],
)
def test_file_that_cannot_be_edited_in_place_is_unchanged(
    tmp_path: Path, text: str, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "values.yaml"
    file.write_text(text)
    assert commands.run_command(["fix", str(file)]) == 1
    assert file.read_text() == text
    assert "skipped the values under consul" in capsys.readouterr().err


def test_default_that_overrides_another_file_is_kept(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """values-staging.yaml is merged over values.yaml, so its `replicas: 1` has an effect."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "values.yaml").write_text("global:\n  datacenter: eu\nserver:\n  replicas: 5\n")
    staging = tmp_path / "values-staging.yaml"
    staging.write_text("server:\n  replicas: 1\n  storage: 10Gi\n")
    # a hook names only the files that changed
    for arguments in (["tidy", "values-staging.yaml"], ["tidy", "."]):
        assert commands.run_command(arguments) == 0
        assert staging.read_text() == "server:\n  replicas: 1\n"


PLATFORM = """\
global:
  imageRegistry: registry.example.com
  tls:
    enabled: true
consul:
  enabled: true
  server:
    storage: Gi
mesh:
  connectInject:
    enable: true
redis:
  replica: 3
"""


def test_values_of_a_parent_chart_are_checked_in_place(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)
    (tmp_path / "values.yaml").write_text(PLATFORM)
    for path in (".", "values.yaml"):
        assert commands.run_command(["check", "--format", "concise", "--ignore", "rules-wait", path]) == 1
        told = capsys.readouterr().out.splitlines()
        assert [line.partition(" ")[0] for line in told] == ["values.yaml:8:14:", "values.yaml:11:5:"]
    flags = ["--set", "consul.server.storage=10Gi", "--set", "mesh.connectInject.enable=null"]
    assert (
        commands.run_command(
            ["check", "--format", "concise", "--ignore", "rules-wait,unknown-key", *flags, "values.yaml"]
        )
        == 0
    )


def test_global_values_of_the_parent_apply(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Helm passes them to the subchart, where they take precedence."""
    file = tmp_path / "values.yaml"
    text = "consul:\n  global: {datacenter: a}\n  server: {replicas: 3}\n"
    file.write_text("global:\n  datacenter: a b\n" + text)
    assert commands.run_command(["check", "--format", "concise", str(file)]) == 1
    assert f"{file}:2:15: error[" in capsys.readouterr().out


def test_hints_name_the_command_that_ran(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    file = tmp_path / "values.yaml"
    file.write_text(PLATFORM)
    for command in ("build", "render", "values"):
        assert commands.run_command([command, "-f", str(file)]) == 1
        told = capsys.readouterr()
        assert f"| chartgen {command} -f -" in told.out + told.err


def test_consul_directory_identifies_its_values(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    for name in ("consul/values-dc2.yaml", "apps/values-vault.yaml"):
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).write_text('server:\n  replicas: "3"\n')
    assert list_changed_files(tmp_path, "fix", ".") == {"consul/values-dc2.yaml"}
    assert list_changed_files(tmp_path, "fix", "--skip-others", "apps/values-vault.yaml") == set()


def test_starter_file_is_found_after_tidy(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """`tidy` removes nothing that `init` writes, and a hook finds the file in any directory."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "eu").mkdir()
    assert commands.run_command(["init", "eu/values.yaml"]) == 0
    assert list_changed_files(tmp_path, "tidy", "--skip-others", "eu/values.yaml") == set()
    with (tmp_path / "eu/values.yaml").open("a") as file:
        file.write('  storageClass: fast\n  affinity: ""\n  bootstrapExpect: "3"\n')
    assert list_changed_files(tmp_path, "fix", "--skip-others", "eu/values.yaml") == {"eu/values.yaml"}


@pytest.mark.parametrize("name", ["prometheus-values.yaml", "values.yaml"])
def test_values_for_prometheus_are_not_consuls(tmp_path: Path, name: str, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / name).write_text(
        "alertmanager: {enabled: false}\npushgateway: {enabled: false}\nserver: {retention: 1d}"
    )
    assert commands.run_command(["check", str(tmp_path)]) == 2
    assert "unknown-key" not in capsys.readouterr().out


def test_values_of_a_subchart_of_a_subchart_are_checked(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "values.yaml").write_text("platform:\n  dns: true\n  consul:\n    server:\n      replicsa: 3\n")
    for path in (tmp_path, tmp_path / "values.yaml"):
        assert commands.run_command(["check", str(path)]) == 1
        assert "unknown key server.replicsa" in capsys.readouterr().out
