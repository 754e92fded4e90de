"""index.yaml has Helm's format, is reproducible, and keeps the entries of other tools."""

from pathlib import Path

import helm_python
import pytest

import chartgen
from chartgen.chart import index
from chartgen.chart.published import read_published_charts
from chartgen.values import source
from tests.support import engine
from tests.support.commands import run_chartgen


def publish_versions(folder: Path, *versions: str) -> str:
    for version in versions:
        chartgen.compile({}, version=version).publish(folder)
    return (folder / "index.yaml").read_text(encoding="utf-8")


def test_index_matches_helm_except_for_timestamps(tmp_path: Path) -> None:
    publish_versions(tmp_path, "0.1.0", "0.10.0", "0.9.0", "1.0.0-rc.1")
    ours = source.read_file(str(tmp_path / "index.yaml")).data
    (tmp_path / "index.yaml").unlink()
    helm_python.repo_index_generate(str(tmp_path))
    theirs = source.read_file(str(tmp_path / "index.yaml")).data
    assert theirs.pop("generated")
    assert all(one.pop("created") for one in theirs["entries"]["consul"])
    assert theirs == ours
    assert [one["version"] for one in ours["entries"]["consul"]] == ["1.0.0-rc.1", "0.10.0", "0.9.0", "0.1.0"]


def test_index_does_not_depend_on_build_order(tmp_path: Path) -> None:
    assert publish_versions(tmp_path / "a", "0.1.0", "0.2.0", "0.10.0") == publish_versions(
        tmp_path / "b", "0.10.0", "0.1.0", "0.2.0"
    )


def test_timestamp_comes_from_source_date_epoch(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    assert "created" not in publish_versions(tmp_path, "0.1.0")
    monkeypatch.setenv(index.EPOCH_VARIABLE, "1767225600")
    text = publish_versions(tmp_path, "0.2.0")
    assert text.count("created: ") == 1
    assert source.read_text(text, "index").data["generated"] == "2026-01-01T00:00:00Z"
    monkeypatch.setenv(index.EPOCH_VARIABLE, "now")
    done = run_chartgen("build", "-f", "-", stdin="{}", cwd=tmp_path)
    assert (done.returncode, "error[bad-epoch]" in done.stderr) == (2, True)


def test_entries_of_other_tools_are_kept(tmp_path: Path) -> None:
    other = "vault:\n  - {name: vault, version: 1.0.0, digest: abc, created: '2020-01-01T00:00:00Z', urls: [u]}\n"
    (tmp_path / "index.yaml").write_text(
        f"apiVersion: v1\nserverInfo: {{contextPath: /x}}\nentries:\n  {other}", encoding="utf-8"
    )
    text = publish_versions(tmp_path, "0.1.0")
    read = source.read_text(text, "index").data
    assert list(read["entries"]) == ["consul", "vault"]
    assert read["serverInfo"] == {"contextPath": "/x"}
    assert read["entries"]["vault"][0]["created"] == "2020-01-01T00:00:00Z"


@pytest.mark.parametrize(
    "text", ["entries: [a]", "entries: {consul: {}}", "entries: {consul: [{name: 1}]}", "a", "<<<<<<< HEAD"]
)
def test_invalid_index_is_reported_and_unchanged(text: str, tmp_path: Path) -> None:
    (tmp_path / "charts").mkdir()
    (tmp_path / "charts" / "index.yaml").write_text(text)
    done = run_chartgen("build", "-f", "-", stdin="{}", cwd=tmp_path)
    assert (done.returncode, "error[bad-index]" in done.stderr) == (2, True)
    assert [path.name for path in (tmp_path / "charts").iterdir()] == ["index.yaml"]


def test_empty_file_counts_as_no_index(tmp_path: Path) -> None:
    publish_versions(tmp_path, "0.1.0")
    (tmp_path / "index.yaml").write_text("")
    assert read_published_charts(tmp_path).find_entry("consul", "0.1.0") is not None


@pytest.mark.slow
def test_index_with_thousands_of_versions_is_updated(tmp_path: Path) -> None:
    publish_versions(tmp_path, "0.1.0")
    known = index.read_index(tmp_path)
    (first,) = known.entries["consul"]
    # more than the size limit for values files
    many = [{**first, "version": f"0.{minor}.{patch}"} for minor in range(50) for patch in range(100)]
    (tmp_path / "index.yaml").write_text(known.with_entries(many).format_yaml(), encoding="utf-8")
    publish_versions(tmp_path, "0.49.100")
    assert len(index.read_index(tmp_path).entries["consul"]) == 5001


@pytest.mark.parametrize(
    "text",
    [
        "entries: {}\n", "apiVersion: v1\nentries:\n  b:\n  - name: b\n    version: 1.0.0\nother:\n  x: 1\n",
        "a: 1\nentries:\n  a:\n  - {name: a, version: 1.0.0}\n  # c\n  \"b\":\n  - {name: b, version: '2'}\n",
        "a: 1\nentries:\n    a:\n    - {name: a, version: 1.0.0}\n", "entries:\n  a:\n  - {name: a, version: 1.0.0}\n",
        "a: 1\nentries:\n  a: &a\n  - {name: a, version: 1.0.0}\nb: *a\n", "a: !!str 1\nentries: {a: [{name: a, version: '1'}]}\n",
    ],
)  # fmt: skip
def test_index_is_parsed_like_values(text: str, tmp_path: Path) -> None:
    (tmp_path / "index.yaml").write_text(text)
    found, expected = index.read_index(tmp_path), source.read_text(text, "index").data
    assert {name: list(known) for name, known in found.entries.items()} == expected.pop("entries")
    assert found.other == expected


def test_duplicate_chart_key_is_reported(tmp_path: Path) -> None:
    publish_versions(tmp_path, "0.1.0")
    text = (tmp_path / "index.yaml").read_text("utf-8")
    entries = text.partition("entries:\n")[2]
    (tmp_path / "index.yaml").write_text(text + entries)
    with pytest.raises(chartgen.Rejected) as rejected:
        index.read_index(tmp_path)
    assert [found.code for found in rejected.value.diagnostics] == ["duplicate-key", "bad-index"]


def test_published_chart_lints_clean_and_has_metadata(tmp_path: Path) -> None:
    made = chartgen.compile({"server": {"replicas": 3}}, version="1.0.0-rc.1").publish(tmp_path)
    assert helm_python.lint(str(made.folder))["messages"] == []
    assert engine.lint(made.folder) == []
    says = source.read_file(str(made.folder / "Chart.yaml")).data
    assert says["icon"].startswith("data:image/svg+xml;base64,") and says["kubeVersion"]
    annotations = says["annotations"]
    assert annotations["artifacthub.io/prerelease"] == "true"
    images = source.read_text(annotations["artifacthub.io/images"], "images", any_shape=True).data
    assert {one["name"] for one in images} >= {"consul", "consul-dataplane", "consul-k8s-control-plane"}
    assert annotations["chartgen/version"] == chartgen.__version__
    assert annotations["chartgen/inputs"].startswith("sha256:")
    assert {"LICENSE", ".helmignore"} <= {path.name for path in made.folder.iterdir()}


def test_inputs_digest_depends_only_on_content() -> None:
    def digest(values: dict[str, object], **options: object) -> str:
        annotations = chartgen.compile(values, **options).chart_yaml["annotations"]  # type: ignore[arg-type]
        return str(annotations["chartgen/inputs"])

    base = digest({"server": {"replicas": 3}})
    assert base == digest({"client": {}, "server": {"storage": "10Gi", "replicas": 3}})
    assert len({base, digest({}), digest({"server": {"replicas": 3}}, strict=False)}) == 3


@pytest.mark.slow
def test_size_limits_for_values_do_not_apply(tmp_path: Path) -> None:
    """Markdown such as *this* in a description is not a YAML alias."""
    rows = "".join(
        f"  - {{name: big, version: 0.0.{number}, digest: abc, description: 'for *all* of {'x' * 1000}', urls: [u]}}\n"
        for number in range(10_001)
    )
    (tmp_path / "index.yaml").write_text(f"apiVersion: v1\nentries:\n  big:\n{rows}", encoding="utf-8")
    assert len(index.read_index(tmp_path).entries["big"]) == 10_001


@pytest.mark.parametrize("text", ["entries:\n  a: []\n  a: []\n", "entries: {a: [], a: []} # *a\n"])
def test_duplicate_entry_is_reported(text: str, tmp_path: Path) -> None:
    (tmp_path / "index.yaml").write_text(text)
    with pytest.raises(chartgen.Rejected, match="duplicate key"):
        index.read_index(tmp_path)
