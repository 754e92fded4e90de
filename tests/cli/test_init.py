"""The commands `init` and `schema`."""

import json
from pathlib import Path

import pytest

from tests.support.commands import run_chartgen


def test_init_prints_valid_values(tmp_path: Path) -> None:
    for flags in ([], ["--full"]):
        text = run_chartgen("init", *flags).stdout
        done = run_chartgen("check", "-f", "-", stdin=text)
        assert done.returncode == 0, done.stderr


def test_init_writes_only_the_values_file(tmp_path: Path) -> None:
    done = run_chartgen("init", "values.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert [path.name for path in tmp_path.iterdir()] == ["values.yaml"]
    assert "$schema" not in (tmp_path / "values.yaml").read_text()
    assert run_chartgen("check", "values.yaml", cwd=tmp_path).returncode == 0


def test_init_writes_the_referenced_schema(tmp_path: Path) -> None:
    done = run_chartgen("init", "--schema", "s.json", "values.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    first = (tmp_path / "values.yaml").read_text().splitlines()[0]
    named = first.removeprefix("# yaml-language-server: $schema=./")
    assert json.loads((tmp_path / named).read_text()) == json.loads(run_chartgen("schema").stdout)
    assert run_chartgen("check", "values.yaml", cwd=tmp_path).returncode == 0


def test_init_overwrites_only_with_force(tmp_path: Path) -> None:
    file = tmp_path / "values.yaml"
    file.write_text("mine: true\n")
    done = run_chartgen("init", "values.yaml", cwd=tmp_path)
    assert done.returncode == 2 and "--force" in done.stderr
    assert file.read_text() == "mine: true\n"
    assert [path.name for path in tmp_path.iterdir()] == ["values.yaml"]
    assert run_chartgen("init", "--force", "values.yaml", cwd=tmp_path).returncode == 0
    assert "mine" not in file.read_text()


@pytest.mark.parametrize("flags", [[], ["--force"]], ids=["as-printed", "as-printed-before"])
def test_schema_comment_is_added_to_an_existing_file(tmp_path: Path, flags: list[str]) -> None:
    for name, schema in (("values.yaml", "consul-values.schema.json"), ("chartgen.yaml", "chartgen.schema.json")):
        file = tmp_path / name
        file.write_bytes(b"# mine\r\ncharts: []\r\n")
        for location in ("old.json", schema):
            done = run_chartgen("init", *flags, "--schema", location, name, cwd=tmp_path)
            assert done.returncode == 0, done.stderr
        first = f"# yaml-language-server: $schema=./{schema}\r\n".encode()
        assert file.read_bytes() == first + b"# mine\r\ncharts: []\r\n"


def test_schema_does_not_overwrite_another_file(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("mine: true\n")
    assert run_chartgen("init", "--force", "--schema", "values.yaml", "new.yaml", cwd=tmp_path).returncode == 2
    assert (tmp_path / "values.yaml").read_text() == "mine: true\n"


def test_init_uses_only_a_schema_in_its_repository(tmp_path: Path) -> None:
    (tmp_path / "consul-values.schema.json").write_text("{}")
    folder = tmp_path / "repository" / "clusters" / "one"
    folder.mkdir(parents=True)
    (tmp_path / "repository" / ".git").mkdir()
    assert "$schema" not in run_chartgen("init", cwd=folder).stdout
    (tmp_path / "repository" / "consul-values.schema.json").write_text("{}")
    assert "$schema=../../consul-values.schema.json\n" in run_chartgen("init", cwd=folder).stdout
    # existing files are not overwritten
    assert run_chartgen("init", "--schema", "../../consul-values.schema.json", "a.yaml", cwd=folder).returncode == 0
    assert (tmp_path / "repository" / "consul-values.schema.json").read_text() == "{}"


def test_starter_file_counts_as_consul_values_under_any_name(tmp_path: Path) -> None:
    run_chartgen("init", "discovery.yaml", cwd=tmp_path)
    file = tmp_path / "discovery.yaml"
    file.write_text(file.read_text().replace("replicas: 3", 'replicas: "3"'))
    run_chartgen("fix", ".", cwd=tmp_path)
    assert "replicas: 3" in file.read_text()
