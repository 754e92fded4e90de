"""The JSON output of each command conforms to its schema in schema/answers."""

import json
from pathlib import Path
from typing import Any

import pytest

from chartgen import rules
from chartgen.schema import bundled_paths
from tests.support.commands import run_chartgen
from tests.support.json_output import parse_json_output

SHAPES = ("build", "values", "images", "explain", "rules", "diff", "verify", "index", "push", "preflight")
BAD = "server:\n  replica: 3\n"
# an even count, so that the output includes a warning
GOOD = "server:\n  replicas: 2\n  extraLabels: null\n"


def run_json(name: str, *arguments: str, stdin: str = GOOD, cwd: Path) -> dict[str, Any]:
    done = run_chartgen(name, *arguments, "--format", "json", stdin=stdin, cwd=cwd)
    assert done.stderr == ""
    data = parse_json_output(name, done.stdout)
    assert done.returncode == (1 if data["errors"] else 0)
    return data


def test_all_schemas_define_findings_alike() -> None:
    report = json.loads((bundled_paths.SCHEMA / "report.schema.json").read_text(encoding="utf-8"))
    # only `check` lists deployments and manifests
    del report["properties"]["deployments"], report["properties"]["manifests"]
    for name in SHAPES:
        shape = json.loads((bundled_paths.SCHEMA / "answers" / f"{name}.schema.json").read_text(encoding="utf-8"))
        assert {key: shape["$defs"][key] for key in report["$defs"]} == report["$defs"]
        assert {key: shape["properties"][key] for key in report["properties"]} == report["properties"]


def test_build_reports_the_chart_and_findings(tmp_path: Path) -> None:
    data = run_json("build", "-f", "-", "-o", "out", cwd=tmp_path)
    assert (data["errors"], data["warnings"]) == (0, 1)
    chart = data["chart"]
    assert (tmp_path / chart["folder"] / "Chart.yaml").is_file() and (tmp_path / chart["archive"]).is_file()
    assert all((tmp_path / chart["folder"] / each["file"]).is_file() for each in chart["objects"])
    assert "StatefulSet" in {each["kind"] for each in chart["objects"]}
    assert "chart" not in run_json("build", "-f", "-", stdin=BAD, cwd=tmp_path)


def test_build_reports_all_charts_of_the_build_file(tmp_path: Path) -> None:
    (tmp_path / "chartgen.yaml").write_text(
        "defaults: {values: [base.yaml]}\ncharts: [{name: a}, {name: b, values: [bad.yaml]}, {name: c}]\n"
    )
    (tmp_path / "base.yaml").write_text(GOOD)
    (tmp_path / "bad.yaml").write_text(BAD)
    data = run_json("build", cwd=tmp_path)
    assert [chart["name"] for chart in data["charts"]] == ["a", "c"] and data["rejected"] == ["b"]
    assert all((tmp_path / chart["folder"] / "Chart.yaml").is_file() for chart in data["charts"])
    reached = {finding["code"]: finding["charts"] for finding in data["diagnostics"]}
    assert reached["server-replicas-even"] == ["a", "b", "c"] and reached["unknown-key"] == ["b"]


def test_verify_reports_an_identical_chart(tmp_path: Path) -> None:
    archive = tmp_path / run_json("build", "-f", "-", cwd=tmp_path)["chart"]["archive"]
    assert run_json("verify", str(archive), cwd=tmp_path)["verified"]["same"]
    folder = tmp_path / "charts" / "consul" / "0.1.0"
    (folder / "README.md").write_text("")
    data = run_json("verify", str(folder), cwd=tmp_path)
    assert (data["verified"]["same"], [one["code"] for one in data["diagnostics"]]) == (False, ["chart-differs"])
    assert "verified" not in run_json("verify", str(tmp_path), cwd=tmp_path)


def test_index_merge_reports_added_charts(tmp_path: Path) -> None:
    for name in ("a", "b"):
        run_json("build", "-f", "-", "--name", name, "-o", name, cwd=tmp_path)
    data = run_json("index", "merge", "a", "b", cwd=tmp_path)
    assert data["merged"]["added"] == [{"name": name, "version": "0.1.0"} for name in ("a", "b")]
    assert (tmp_path / data["merged"]["index"]).is_file()
    (tmp_path / "a" / "a-0.1.0.tgz").write_bytes(b"")
    assert "merged" not in run_json("index", "merge", "a", "-o", "other", cwd=tmp_path)


def test_values_reports_the_merged_values(tmp_path: Path) -> None:
    whole = run_json("values", "-f", "-", cwd=tmp_path)
    changed = run_json("values", "-f", "-", "--changed", "--provenance", cwd=tmp_path)
    assert whole["values"]["server"]["replicas"] == 2 and "client" in whole["values"]
    assert changed["values"] == {"server": {"replicas": 2}}
    assert changed["origins"] == [{"path": "server.replicas", "value": 2, "setBy": "<stdin>:2"}]
    assert "values" not in run_json("values", "-f", "-", stdin=BAD, cwd=tmp_path)


def test_images_reports_where_each_image_is_used(tmp_path: Path) -> None:
    data = run_json("images", "-f", "-", cwd=tmp_path)
    named = {each["image"].partition(":")[0]: each["objects"] for each in data["images"]}
    assert "StatefulSet/RELEASE-consul-server" in named["hashicorp/consul"]
    # the sidecar image is in a flag of the injector
    assert "Deployment/RELEASE-consul-connect-injector" in named["hashicorp/consul-dataplane"]
    assert "images" not in run_json("images", "-f", "-", stdin=BAD, cwd=tmp_path)


@pytest.mark.parametrize(
    ("what", "kind"),
    [
        ("", "sections"),
        ("dns", "section"),
        ("server.replicas", "setting"),
        ("ingressGateways.gateways", "setting"),
        ("ingressGateways.gateways[].service", "section"),
        ("replicas", "candidates"),
        ("global.bootstrapACLs", "removed"),
        ("server-replicas-even", "finding"),
        ("unknown-key", "finding"),
    ],
)
def test_explain_reports_the_kind_of_subject(what: str, kind: str, tmp_path: Path) -> None:
    data = run_json("explain", "-f", "-", what, cwd=tmp_path)
    assert data["explained"]["kind"] == kind
    if what == "server.replicas":
        assert (data["explained"]["value"], data["explained"]["setBy"]) == (2, "<stdin>:2")
        assert any(each["object"].startswith("StatefulSet/") for each in data["explained"]["reaches"])


def test_explain_omits_the_result_for_an_unknown_key(tmp_path: Path) -> None:
    assert "explained" not in run_json("explain", "server.replica", cwd=tmp_path)


def test_rules_lists_every_code(tmp_path: Path) -> None:
    data = run_json("rules", cwd=tmp_path)
    assert [each["code"] for each in data["rules"]] == [*rules.index_finding_kinds()]
    assert {each["severity"] for each in data["rules"]} == {"error", "warning", "note"}


def test_diff_reports_the_consequence_and_version_bump(tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text("server: {replicas: 3}\n")
    data = run_json("diff", "old.yaml", "-", cwd=tmp_path)
    found = data["difference"]
    assert (found["consequence"], found["bump"]) == ("restarts", "major")
    (servers,) = (one for one in found["changes"] if one["kind"] == "StatefulSet")
    assert servers["fields"][0] == {
        "path": "spec.replicas",
        "old": 3,
        "new": 2,
        "weight": "meaning",
        "causes": [{"path": "server.replicas", "setBy": "<stdin>:2"}],
    }
    (tmp_path / "old.yaml").write_text("server: {storage: 1Gi}\n")
    assert run_json("diff", "old.yaml", "-", cwd=tmp_path)["difference"]["consequence"] == "refused"
    assert "difference" not in run_json("diff", "old.yaml", "-", stdin=BAD, cwd=tmp_path)
