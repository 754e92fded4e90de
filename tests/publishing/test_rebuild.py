"""`chartgen verify` rebuilds a chart from its own contents."""

import contextlib
import gzip
import hashlib
import json
import tarfile
from pathlib import Path
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import chartgen
from chartgen import schema
from chartgen.chart import metadata
from chartgen.diff import charts
from chartgen.publishing import rebuild
from chartgen.publishing import version as versions
from chartgen.target import Target
from chartgen.values import merging, tree
from tests.support import compiled
from tests.support.commands import run_chartgen
from tests.support.sampling import sample_size


@pytest.mark.slow
@pytest.mark.parametrize("example", (*compiled.EXAMPLES, *compiled.SETS), ids=lambda path: path.stem)
def test_every_example_verifies(example: Path, tmp_path: Path) -> None:
    made = compiled.get_chart(example).publish(tmp_path)
    assert rebuild.verify_chart(str(made.archive)).findings == ()
    assert rebuild.verify_chart(str(made.folder)).same


@pytest.mark.parametrize(
    "values",
    [
        {"server": {"resources": None, "storageClass": None}},
        {"server": {"extraLabels": {"a": "true", "b": "012"}, "annotations": "x: {{ .Release.Name }}\n"}},
        {"client": {"enabled": True, "tolerations": "- operator: Exists\n", "nodeMeta": {"a": "1.50"}}},
        {"global": {"name": None}, "server": {"extraConfig": '{"log_level": "WARN"}'}},
    ],
)
def test_unusual_values_verify(values: dict[str, object], tmp_path: Path) -> None:
    chart = chartgen.compile(values, strict=False, kube_version="1.33")
    assert rebuild.verify_chart(str(chart.publish(tmp_path).archive)).findings == ()


_DATA = st.recursive(
    st.none() | st.booleans() | st.sampled_from([0, 0.0, -0.0, 1.5, "", "x", 'é"\u2028', "a: b\n"]),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from(["a", "b", "é"]), inner, max_size=2),
    max_leaves=6,
)
_PLACES = st.sampled_from([*schema.index_defaults(), ("other",), ("server", "other")])


@pytest.mark.slow
@settings(max_examples=sample_size(100), deadline=None, derandomize=True)
@given(st.lists(st.tuples(_PLACES, _DATA), max_size=4))
@example([(("global", "tls"), [None]), (("global", "tls", "enabled"), "")])
def test_inputs_digest_is_canonical(drawn: list[tuple[tuple[str, ...], Any]]) -> None:
    user: dict[str, Any] = {}
    for path, data in drawn:
        user = tree.replace_value(user, path, data)
    settled = schema.normalize_values(merging.apply_defaults(user, schema.load_defaults()))
    whole = {"values": tree.sort_keys(metadata.extract_overrides(settled)), "flags": ["--lenient"]}
    text = json.dumps(whole, ensure_ascii=False).replace("\u2028", "\\u2028")
    assert metadata.hash_inputs(settled, ["--lenient"]) == hashlib.sha256(text.encode()).hexdigest()


def test_chart_with_a_change_list_verifies(tmp_path: Path) -> None:
    versions.publish_chart(chartgen.compile({}), tmp_path)
    made = versions.publish_chart(chartgen.compile({"server": {"replicas": 5}}), tmp_path)
    assert made.decision.chart.changes
    assert rebuild.verify_chart(str(made.published.archive)).same


def test_chart_with_a_signing_key_verifies(tmp_path: Path) -> None:
    key = ("0123456789" * 4, "https://example.com/key.asc")
    chart = chartgen.compile({})._replace(sign_key=key)
    made = versions.publish_chart(chart, tmp_path)
    assert metadata.parse_sign_key(made.decision.chart.chart_yaml["annotations"]) == key
    assert rebuild.verify_chart(str(made.published.archive)).same
    # the chart is otherwise identical, so the published version is kept
    again = versions.publish_chart(chartgen.compile({}), tmp_path)
    assert again.decision.unchanged and not again.published.written
    assert again.published.digest == made.published.digest
    # a key of the file's, as a mapping
    (tmp_path / "chartgen.yaml").write_text(
        f"charts:\n  - name: consul\n    signKey: {{fingerprint: '{key[0]}', url: '{key[1]}'}}\n"
    )
    done = run_chartgen("build", "--bump", "patch", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert key[0] in (tmp_path / "charts" / "consul" / "0.0.1" / "Chart.yaml").read_text()


def test_modified_file_is_reported_with_its_line(tmp_path: Path) -> None:
    folder = chartgen.compile({"server": {"replicas": 3}}).publish(tmp_path).folder
    service = folder / "templates" / "server-service.yaml"
    service.write_text(service.read_text().replace("port: 8500", "port: 8599"))
    (folder / "templates" / "extra.yaml").write_text("kind: Secret\n")
    (folder / "README.md").unlink()
    found = {one.spans[0].source.removeprefix(f"{folder}/"): one for one in rebuild.verify_chart(str(folder)).findings}
    assert set(found) == {"templates/server-service.yaml", "templates/extra.yaml", "README.md"}
    told = found["templates/server-service.yaml"]
    assert (told.found, told.expected) == ("port: 8599", "port: 8500")
    assert service.read_text().splitlines()[told.spans[0].line - 1].strip() == "port: 8599"


def test_modified_values_are_detected(tmp_path: Path) -> None:
    folder = chartgen.compile({"server": {"replicas": 3}}).publish(tmp_path).folder
    values = folder / "values.yaml"
    values.write_text(values.read_text().replace("replicas: 3", "replicas: 5", 1))
    files = {one.spans[0].source.rpartition("/")[2] for one in rebuild.verify_chart(str(folder)).findings}
    assert {"Chart.yaml", "values.schema.json", "server-statefulset.yaml"} <= files


def test_repacked_archive_is_reported(tmp_path: Path) -> None:
    archive = chartgen.compile({}).publish(tmp_path).archive
    archive.write_bytes(gzip.compress(gzip.decompress(archive.read_bytes()), 1))
    assert [one.code for one in rebuild.verify_chart(str(archive)).findings] == ["chart-differs"]


def test_chart_that_cannot_be_rebuilt_is_reported(tmp_path: Path) -> None:
    folder = chartgen.compile({}).publish(tmp_path).folder
    about = folder / "Chart.yaml"
    whole = about.read_text()

    def code(path: Path) -> str:
        with pytest.raises(chartgen.Rejected) as refused:
            rebuild.verify_chart(str(path))
        return refused.value.diagnostics[0].code

    about.write_text(whole.replace("chartgen/version: ", "chartgen/version: 0."))
    assert [one.code for one in rebuild.verify_chart(str(folder)).findings] == ["chart-differs"]
    about.write_text(whole.replace("chartgen/version: ", "other/version: "))
    assert code(folder) == "not-compiled"
    about.write_text(whole)
    (folder / "values.yaml").write_text("server: {replicas: many}\n")
    assert code(folder) == "cannot-be-rebuilt"
    (tmp_path / "zip.tgz").write_bytes(b"PK")
    assert code(tmp_path / "zip.tgz") == "no-chart"
    assert code(tmp_path) == "no-chart"


@pytest.mark.parametrize("part", range(1, 10))
def test_corrupt_archive_is_rejected(part: int, tmp_path: Path) -> None:
    archive = chartgen.compile({}).publish(tmp_path).archive
    data = bytearray(archive.read_bytes())
    at = len(data) * part // 10
    data[at : at + 64] = b"\xff" * 64
    archive.write_bytes(data)
    with pytest.raises(chartgen.Rejected) as caught:
        rebuild.verify_chart(str(archive))
    assert caught.value.diagnostics[0].code in ("no-chart", "cannot-be-rebuilt", "not-utf-8", "yaml-syntax")
    # data before the corruption may still be readable
    with contextlib.suppress(chartgen.Rejected):
        charts.load_chart_state(str(archive), Target())


def test_truncated_archive_is_rejected(tmp_path: Path) -> None:
    archive = chartgen.compile({}).publish(tmp_path).archive
    data = archive.read_bytes()
    with tarfile.open(archive) as tar:
        between_two_files = tar.getmembers()[20].offset
    cut = [
        data[:0],
        data[:5],
        data[: len(data) // 2],
        data[:-5],
        gzip.compress(gzip.decompress(data)[:between_two_files]),
    ]
    for part in cut:
        archive.write_bytes(part)
        for read in (rebuild.verify_chart, lambda path: charts.load_chart_state(path, Target())):
            with pytest.raises(chartgen.Rejected) as caught:
                read(str(archive))
            assert [found.code for found in caught.value.diagnostics] == ["no-chart"]


def test_exit_code_reflects_the_result(tmp_path: Path) -> None:
    archive = chartgen.compile({}).publish(tmp_path).archive
    good = run_chartgen("verify", str(archive), "--format", "json")
    assert (good.returncode, json.loads(good.stdout)["verified"]["same"]) == (0, True)
    archive.write_bytes(gzip.compress(gzip.decompress(archive.read_bytes()), 1))
    bad = run_chartgen("verify", str(archive))
    assert (bad.returncode, "error[chart-differs]" in bad.stderr) == (1, True)
    assert run_chartgen("verify", "nowhere.tgz", cwd=tmp_path).returncode == 2
