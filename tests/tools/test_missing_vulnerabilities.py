"""`python -m tools.missing_vulnerabilities` finds CVE records that the vulnerability table lacks."""

import json
from pathlib import Path
from typing import Any

import pytest
import yaml

from tools import missing_vulnerabilities


def make_record(cve: str, affected: list[dict[str, Any]], **more: Any) -> dict[str, Any]:
    """Return a minimal record in the cvelistV5 format."""
    told = {
        "affected": affected,
        "descriptions": [{"lang": "en", "value": "A server stops: it is asked too much."}],
        "metrics": [{"format": "CVSS", "cvssV3_1": {"baseScore": 7.5, "version": "3.1"}}],
        "references": [{"url": "https://example.com/advisory"}],
    }
    return {
        "dataType": "CVE_RECORD",
        "dataVersion": "5.2",
        "cveMetadata": {"cveId": cve, "state": "PUBLISHED"},
        "containers": {"cna": told | more},
    }


def make_product(name: str, repository: str, first: str, end: str, *changes: str) -> dict[str, Any]:
    versions = {"version": first, "lessThan": end, "status": "affected", "versionType": "semver"}
    if changes:
        versions["changes"] = [{"at": at, "status": "unaffected"} for at in changes]
    return {
        "vendor": "HashiCorp",
        "product": name,
        "repo": f"https://github.com/hashicorp/{repository}",
        "versions": [versions],
    }


CONSUL = [
    make_product("Consul", "consul", "1.13.0", "2.2.1"),
    make_product("Consul Enterprise", "consul", "1.13.0", "2.2.1", "2.1.10", "1.21.30"),
]
ENVOY = [
    {
        "vendor": "envoyproxy",
        "product": "envoy",
        "versions": [
            {"version": "< 1.35.11", "status": "affected"},
            {"version": ">= 1.36.0, < 1.36.7", "status": "affected"},
            {"version": "1.34.0", "status": "unaffected"},
        ],
    }
]


@pytest.mark.parametrize(
    ("affected", "row"),
    [
        (CONSUL, ("consul", "1.13.0", ("1.21.30-ent", "2.1.10-ent", "2.2.1"))),
        (
            [make_product("Tooling", "consul-k8s", "0.42.0", "2.2.1", "1.8.20")],
            ("control_plane", "0.42.0", ("1.8.20", "2.2.1")),
        ),
        (ENVOY, ("dataplane", "0.1.0", ("1.35.11", "1.36.7"))),
    ],
)
def test_record_becomes_a_row(affected: list[dict[str, Any]], row: tuple[str, str, tuple[str, ...]]) -> None:
    (found,) = missing_vulnerabilities.parse_cve_record(make_record("CVE-2027-1", affected))
    assert (found.image, found.first_affected, found.fixed) == row
    # the printed text is a row of the table
    assert yaml.safe_load(str(found)) == {
        "CVE-2027-1": {
            "image": row[0], "from": row[1], "fixed": list(row[2]), "when": [], "cvss": 7.5, "what": "",
            "source": "https://example.com/advisory",
        }
    }  # fmt: skip


def test_records_of_other_products_are_skipped() -> None:
    others = [
        make_product("Tooling", "terraform-provider-consul", "1.0.0", "2.0.0"),
        {"vendor": "Red Hat", "product": "envoy", "versions": []},
    ]
    assert [*missing_vulnerabilities.parse_cve_record(make_record("CVE-2027-1", others))] == []
    # a record that was withdrawn
    assert [
        *missing_vulnerabilities.parse_cve_record(
            {"cveMetadata": {"cveId": "CVE-2027-1"}, "containers": {"cna": {"rejectedReasons": []}}}
        )
    ] == []


def test_only_missing_rows_are_printed(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    folder = tmp_path / "cves/2027/1xxx"
    folder.mkdir(parents=True)

    def write(cve: str, affected: list[dict[str, Any]]) -> None:
        (folder / f"{cve}.json").write_text(json.dumps(make_record(cve, affected)), encoding="utf-8")

    # one in the table, one that it leaves out
    write("CVE-2026-87090", CONSUL)
    write("CVE-2021-41803", CONSUL)
    assert missing_vulnerabilities.main([str(tmp_path)]) == 0
    assert capsys.readouterr().out == "no vulnerabilities are missing\n"

    write("CVE-2027-999", CONSUL)
    write("CVE-2027-1000", ENVOY)
    assert missing_vulnerabilities.main([str(tmp_path)]) == 1
    assert list(yaml.safe_load(capsys.readouterr().out)) == ["CVE-2027-1000", "CVE-2027-999"]


def test_incomplete_record_is_reported(tmp_path: Path) -> None:
    (tmp_path / "CVE-2027-1.json").write_text('{"product": "Consul",')
    with pytest.raises(SystemExit, match=r"CVE-2027-1.json is not valid JSON"):
        missing_vulnerabilities.main([str(tmp_path)])


def test_directory_without_records_is_a_usage_error(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for arguments in ([], [str(tmp_path)], [str(tmp_path / "none")]):
        assert missing_vulnerabilities.main(arguments) == 2
        assert "DIRECTORY" in capsys.readouterr().err
