"""The vulnerabilities and the upgrade path of a pinned chart version."""

from chartgen.compiler.official.upgrades import find_upgrade_path
from chartgen.findings import Finding
from chartgen.schema import chart_versions
from tests.support.pinned import check_pinned


def find_report(text: str, version: str) -> Finding:
    (finding,) = [finding for finding in check_pinned(text, version) if "CVE-" in finding.message]
    return finding


def test_path_skips_no_required_consul_version() -> None:
    minors = [version.rpartition(".")[0] for version in find_upgrade_path("1.2.3")]
    assert minors[:4] == ["1.4", "1.6", "1.8", "2.0"]
    assert find_upgrade_path(chart_versions.list_chart_versions()[-1]) == []


def test_vulnerabilities_follow_the_overridden_image() -> None:
    default, patched = (find_report(text, "1.2.0") for text in ("{}", "global: {image: 'hashicorp/consul:1.16.6'}"))
    assert "CVE-2023-3518" in default.found
    assert "CVE-2023-3518" not in patched.found
    assert "Update global.image at each step" in patched.hint


def test_limits_of_the_data_are_stated() -> None:
    assert "unknown: server.image" in find_report("server: {image: 'example.com/mesh:7'}", "1.2.0").message
    assert "The list may be incomplete" in find_report("{}", "0.39.0").message
