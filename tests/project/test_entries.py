"""Expanding `charts:` in chartgen.yaml into builds, and reporting on them together."""

import json
import os
import subprocess
import sys
from collections import Counter
from pathlib import Path

import jsonschema
import pytest
from hypothesis import given
from hypothesis import strategies as st

from chartgen import project
from chartgen.findings import Rejected
from chartgen.project import fleet, patterns, reader
from chartgen.project.build import FIELDS_BY_KEY, FILE_FIELDS, Build, ProjectCharts
from chartgen.project.entries import expand_charts
from chartgen.project.file_source import DiskFiles, ValuesFiles
from chartgen.schema import bundled_paths
from chartgen.values import find_key_spans, merge_sources
from tests.support.commands import run_chartgen

FLEET = bundled_paths.ROOT / "examples" / "fleet"
MORE = """\
patches:
  - kind: StatefulSet
    name: server
    merge: {spec: {template: {spec: {runtimeClassName: more}}}}
"""


@pytest.fixture(autouse=True)
def _here(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)


def list_builds(text: str, **files: str) -> ProjectCharts:
    """Write a build file and values files (`__` in a name is a slash), and return the builds."""
    for name, content in files.items():
        path = Path(name.replace("__", "/") + ".yaml")
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content)
    return expand_charts(project.parse_build_file(text.encode()))


def map_files(builds: ProjectCharts) -> dict[str, tuple[str, ...]]:
    return {build.name: build.files for build in builds.builds}


def list_codes(builds: ProjectCharts) -> list[str]:
    return [finding.code for finding in builds.findings] + [
        finding.code for build in builds.builds for finding in build.findings
    ]


def merge_values(build: Build) -> dict[str, object]:
    return merge_sources(build.load_values(ValuesFiles(DiskFiles())).sources)


def test_layer_with_all_variables_defines_the_charts() -> None:
    found = list_builds(
        "charts:\n"
        "  - name: c-{cluster}\n"
        "    values:\n"
        "      - base.yaml\n"
        "      - regions/{region}.yaml\n"
        "      - clusters/{region}/{cluster}.yaml\n",
        base="{}",
        regions__eu="{}",
        regions__us="{}",
        regions__asia="{}",
        clusters__eu__a="{}",
        clusters__us__b="{}",
    )
    # a region without a cluster is no chart
    assert map_files(found) == {
        "c-a": ("base.yaml", "regions/eu.yaml", "clusters/eu/a.yaml"),
        "c-b": ("base.yaml", "regions/us.yaml", "clusters/us/b.yaml"),
    }
    assert [build.variables for build in found.builds] == [
        (("cluster", "a"), ("region", "eu")),
        (("cluster", "b"), ("region", "us")),
    ]
    assert list_codes(found) == []


def test_glob_is_a_layer_of_several_files() -> None:
    found = list_builds(
        "charts:\n  - name: '{cluster}'\n    values: ['parts/*.yaml', 'clusters/{cluster}/**/*.yaml']\n",
        parts__b="{}",
        parts__a="{}",
        clusters__one__x="{}",
        clusters__one__deep__y="{}",
        clusters__two__z="{}",
    )
    assert map_files(found) == {
        "one": ("parts/a.yaml", "parts/b.yaml", "clusters/one/deep/y.yaml", "clusters/one/x.yaml"),
        "two": ("parts/a.yaml", "parts/b.yaml", "clusters/two/z.yaml"),
    }


def test_variable_value_is_not_a_glob() -> None:
    found = list_builds("charts:\n  - name: a\n    values: ['{x}/*.yaml']\n", **{"[ab]__one": "{}", "a__two": "{}"})
    assert [build.files for build in found.builds] == [("[ab]/one.yaml",), ("a/two.yaml",)]


def test_shared_patterns_are_matched_once(monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[str] = []
    has, matching = DiskFiles.has, DiskFiles.find_matches
    monkeypatch.setattr(DiskFiles, "has", lambda tree, path: asked.append(path) or has(tree, path))
    monkeypatch.setattr(
        DiskFiles, "find_matches", lambda tree, glob: asked.append(f"glob {glob}") or matching(tree, glob)
    )
    builds = list_builds(
        "charts:\n  - name: c-{x}\n    values: [base.yaml, shared/*.yaml, 'of/{x}.yaml']\n",
        base="", shared__a="", shared__b="", of__1="", of__2="", of__3="",
    )  # fmt: skip
    assert [build.files[-1] for build in builds.builds] == ["of/1.yaml", "of/2.yaml", "of/3.yaml"]
    assert all(build.files[:-1] == ("base.yaml", "shared/a.yaml", "shared/b.yaml") for build in builds.builds)
    # a file is asked for by its pattern, too
    assert max(Counter(asked).values()) == 2


def test_hidden_files_are_found_by_name_only() -> None:
    text = "charts:\n  - name: c\n    values: ['{a}.yaml']\n  - name: d\n    values: ['.{a}.yaml']\n"
    found = list_builds(text, **{".hidden": "{}", "seen": "{}"})
    assert map_files(found) == {"c": ("seen.yaml",), "d": (".hidden.yaml",)}


def test_layer_may_be_optional() -> None:
    text = "charts:\n  - name: c\n    values: [{file: a.yaml, optional: true}, {file: b.yaml}]\n"
    assert map_files(list_builds(text, b="{}")) == {"c": ("b.yaml",)}
    assert map_files(list_builds(text, a="{}")) == {"c": ("a.yaml", "b.yaml")}
    nothing = list_builds("charts:\n  - name: '{c}'\n    values: [{file: '{c}/v.yaml', optional: true}]\n")
    assert (nothing.builds, nothing.findings) == ((), ())


def test_repeated_variable_has_one_value() -> None:
    found = list_builds("charts:\n  - name: '{c}'\n    values: ['{c}/{c}.yaml']\n", a__a="{}", a__b="{}", b__b="{}")
    assert [build.name for build in found.builds] == ["a", "b"]


def test_defaults_apply_and_their_layers_come_first() -> None:
    found = list_builds(
        "defaults:\n"
        "  values: [base.yaml]\n"
        "  set: {server.replicas: 3, ui.enabled: true}\n"
        "  kubeVersion: '1.35'\n"
        "  strict: false\n"
        "  output: out/{c}\n"
        "charts:\n"
        "  - name: '{c}'\n"
        "    values: ['in/{c}.yaml']\n"
        "  - name: other\n"
        "    set: {server: {replicas: 5}}\n"
        "    strict: true\n"
        "    output: there\n",
        base="server: {replicas: 1, extraLabels: {a: b}}",
        in__x="global: {datacenter: dc}",
    )
    assert list_codes(found) == []
    first, other = found.builds
    assert (first.output, first.strict, first.kube_version) == ("out/x", False, "1.35")
    assert merge_values(first) == {
        "server": {"replicas": 3, "extraLabels": {"a": "b"}},
        "global": {"datacenter": "dc"},
        "ui": {"enabled": True},
    }
    assert (other.output, other.strict, other.kube_version) == ("there", True, "1.35")
    assert merge_values(other) == {"server": {"replicas": 5, "extraLabels": {"a": "b"}}, "ui": {"enabled": True}}


def test_set_is_a_layer_with_source_locations() -> None:
    (build,) = list_builds(
        "charts:\n"
        "  - name: c\n"
        "    set:\n"
        "      global.datacenter: dc2\n"
        "      server.annotations.example\\.com/a: b\n"
        "      client: {extraLabels: {a.b: c}, nodeMeta: null}\n"
    ).builds
    assert merge_values(build) == {
        "global": {"datacenter": "dc2"},
        "server": {"annotations": {"example.com/a": "b"}},
        "client": {"extraLabels": {"a.b": "c"}, "nodeMeta": None},
    }
    for path, line in (
        (("global", "datacenter"), 4),
        (("global",), 4),
        (("server", "annotations", "example.com/a"), 5),
        (("client", "extraLabels", "a.b"), 6),
    ):
        assert [span.line for span in find_key_spans(path, build.inline_values)] == [line]


def test_invalid_entry_does_not_affect_the_others() -> None:
    found = list_builds("charts:\n  - name: '{x}'\n  - name: a\n    values: [none.yaml]\n  - name: fine\n")
    assert list_codes(found) == ["unknown-variable", "values-missing"]
    assert [(build.name, bool(build.findings)) for build in found.builds] == [("a", True), ("fine", False)]


def test_error_in_defaults_is_reported_once() -> None:
    found = list_builds("defaults: {output: 'out/{x}'}\ncharts: [{name: a}, {name: b}, {name: c, output: d}]\n")
    assert list_codes(found) == ["unknown-variable"]
    # a chart's own value overrides the default
    assert [build.name for build in found.builds] == ["c"]


def test_charts_with_the_same_name_need_different_outputs() -> None:
    assert list_codes(list_builds("charts: [{name: a}, {name: a, output: ./charts/}]\n")) == ["chart-twice"]
    assert list_codes(list_builds("charts: [{name: a}, {name: a, output: other}]\n")) == []


def test_braces_of_other_tools_are_preserved() -> None:
    (build,) = list_builds("charts: [{name: a, set: {global.name: '${x}{{ .Release.Name }}'}}]\n").builds
    assert merge_values(build) == {"global": {"name": "${x}{{ .Release.Name }}"}}


@pytest.mark.parametrize("text", ["", "charts: []\n", "charts: null\ndefaults: null\n", "findings: {}\n"])
def test_build_file_without_charts_is_valid(text: str) -> None:
    assert not project.parse_build_file(text.encode()).has_charts
    assert expand_charts(project.parse_build_file(text.encode())).builds == ()


def test_schema_and_key_table_agree() -> None:
    whole = json.loads((bundled_paths.SCHEMA / "chartgen.schema.json").read_bytes())
    jsonschema.Draft7Validator.check_schema(whole)
    own = whole["properties"]["charts"]["items"]["properties"]
    assert own.keys() - {"name", "values", "set"} == set(FIELDS_BY_KEY)
    # every chart option also works as a default
    assert whole["properties"]["defaults"]["properties"] == {key: value for key, value in own.items() if key != "name"}
    assert {*FIELDS_BY_KEY.values(), *FILE_FIELDS} <= set(Build._fields)


_NAMES = st.sampled_from(["charts", "defaults", "findings", "name", "values", "set", "x-a", "strict", "file"])
_DATA = st.recursive(
    st.none() | st.booleans() | st.integers() | st.sampled_from(["auto", "1.30", "a.yaml", "error"]),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(_NAMES, inner, max_size=4),
    max_leaves=12,
)


@pytest.mark.slow
@given(st.dictionaries(_NAMES, _DATA, max_size=4))
def test_validation_agrees_with_jsonschema(data: dict[str, object]) -> None:
    whole = json.loads((bundled_paths.SCHEMA / "chartgen.schema.json").read_bytes())
    text = json.dumps(data).encode()
    try:
        reader.parse_build_file_source(text, "chartgen.yaml")
        told = []
    except Rejected as rejected:
        told = list(rejected.diagnostics)
    assert bool(told) != jsonschema.Draft7Validator(whole).is_valid(data)
    assert all(finding.spans or not finding.path for finding in told)


@pytest.mark.parametrize(
    ("pattern", "path", "found"),
    [
        ("{a}.yaml", "x.yaml", True),
        ("{a}.yaml", "d/x.yaml", False),
        ("**/{a}.yaml", "x.yaml", True),
        ("**/{a}.yaml", "d/e/x.yaml", True),
        ("**/{a}.yaml", ".git/x.yaml", False),
        ("d/[!a]?{a}.yaml", "d/bcx.yaml", True),
        ("d/[!a]?{a}.yaml", "d/acx.yaml", False),
        ("[a-c]*.yaml", "bed.yaml", True),
        ("[.yaml", "[.yaml", True),
        ("[a-Z].yaml", "b.yaml", False),
        ("[!].yaml", "[!].yaml", True),
        ("[!]a].yaml", "b.yaml", True),
        ("*.yaml", ".x.yaml", False),
        ("a+b/{a}.yaml", "a+b/x.yaml", True),
    ],
)
def test_patterns_match_paths(pattern: str, path: str, found: bool) -> None:
    assert patterns.is_pattern_match(pattern, path) is found
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text("{}")
    assert (path in DiskFiles().find_matches(patterns.convert_to_glob(pattern))) is found


def test_fleet_example_has_no_findings(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(FLEET)
    whole = expand_charts(project.load_build_file())
    assert [build.name for build in whole.builds] == [
        "consul-payments",
        "consul-web",
        "consul-batch",
        "consul-search",
    ]
    assert [made.findings for made in fleet.check_all_charts(whole)] == [()] * 4


def test_ignore_comment_used_by_one_chart_is_not_unused() -> None:
    found = list_builds(
        "charts:\n  - name: '{c}'\n    values: [base.yaml, 'in/{c}.yaml']\n",
        base="# chartgen: ignore-file[server-replicas-even]\nserver: {replicas: 2}\n",
        in__a="{}",
        in__b="server: {replicas: 3}",
    )
    assert fleet.merge_findings(fleet.check_all_charts(found)) == ()
    Path("in/a.yaml").write_text("server: {replicas: 3}")
    (told,) = fleet.merge_findings(fleet.check_all_charts(found))
    assert (told.code, told.charts) == ("ignore-unused", ("a", "b"))


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="there are no pseudo-terminals")
def test_progress_bar_appears_only_in_a_terminal() -> None:
    import pty

    Path("chartgen.yaml").write_text("charts: [{name: a}, {name: b}]\n")
    for arguments, shown in ((["check"], True), (["check", "-q"], False)):
        ours, theirs = pty.openpty()
        done = subprocess.run([sys.executable, "-m", "chartgen", *arguments], stderr=theirs, check=False)
        os.close(theirs)
        told = b""
        try:
            while part := os.read(ours, 4096):
                told += part
        except OSError:
            # the output that remains after the other end is closed
            pass
        os.close(ours)
        assert (done.returncode, b"checking" in told, b"100%" in told) == (0, shown, shown)
    assert run_chartgen("check", cwd=Path()).stderr == "2 charts: 2 valid\n"


def test_mirror_and_patches_work_as_on_the_command_line() -> None:
    patches = (bundled_paths.ROOT / "examples" / "patches" / "patches.yaml").read_text(encoding="utf-8")
    Path("p.yaml").write_text(patches)
    Path("chartgen.yaml").write_text(
        "defaults: {output: all, mirror: registry.example.com/m}\n"
        "charts: [{name: a, patches: [p.yaml]}, {name: b}, {name: c, patches: [p.yaml], set: {server.replicas: 5}}]\n"
    )
    assert run_chartgen("build", cwd=Path()).returncode == 0
    changed = ("--mirror", "registry.example.com/m", "--patches", "p.yaml")
    for name, flags in (("a", changed), ("b", changed[:2]), ("c", (*changed, "--set", "server.replicas=5"))):
        assert (
            run_chartgen("build", "-f", "-", "--name", name, "-o", "each", *flags, stdin="{}", cwd=Path()).returncode
            == 0
        )
        archive = f"{name}-0.1.0.tgz"
        assert (Path("all") / archive).read_bytes() == (Path("each") / archive).read_bytes()
    assert run_chartgen("build", "--check", cwd=Path()).returncode == 0
    # flags apply to all charts: the mirror replaces the file's, and patches follow each chart's own
    Path("q.yaml").write_text(MORE)
    flags = ("--mirror", "registry.example.com/n", "--patches", "q.yaml")
    assert run_chartgen("build", "-o", "said", *flags, cwd=Path()).returncode == 0
    for name, own in (("a", ("--patches", "p.yaml")), ("b", ())):
        given = ("--name", name, "-o", "alone", *flags[:2], *own, *flags[2:])
        assert run_chartgen("build", "-f", "-", *given, stdin="{}", cwd=Path()).returncode == 0
        archive = f"{name}-0.1.0.tgz"
        assert (Path("said") / archive).read_bytes() == (Path("alone") / archive).read_bytes()
    for wrong in (("--mirror", "no registry"), ("--patches", "gone.yaml")):
        done = run_chartgen("build", *wrong, cwd=Path())
        assert done.returncode in (1, 2) and "rejected: " not in done.stderr, done.stderr
    Path("p.yaml").write_text(patches.replace("gvisor", "kata"))
    assert run_chartgen("build", "--check", cwd=Path()).returncode == 1
    for bad in (
        "{name: d, mirror: 'no registry'}",
        "{name: d, patches: [gone.yaml]}",
        "{name: d, digests: p.yaml}",
    ):
        Path("chartgen.yaml").write_text(f"charts: [{{name: fine}}, {bad}]\n")
        for command in ("check", "build"):
            done = run_chartgen(command, cwd=Path())
            assert done.returncode in (1, 2) and "rejected: d" in done.stderr, done.stderr


def test_check_reports_invalid_patches() -> None:
    Path("p.yaml").write_text("patches: [{kind: StatefulSet, name: consul-srver, merge: {spec: {replicas: 3}}}]\n")
    Path("chartgen.yaml").write_text("charts: [{name: a, patches: [p.yaml]}]\n")
    for command in ("check", "build"):
        done = run_chartgen(command, cwd=Path())
        assert done.returncode == 1 and "patch-without-object" in done.stdout + done.stderr, done.stderr
