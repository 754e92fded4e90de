"""Which findings can be ignored. tests/cases/commands covers the options."""

from pathlib import Path

import pytest

from chartgen import Rejected, rules
from chartgen.cli import commands, options
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.compiler.selection import Selection
from chartgen.findings import Finding
from chartgen.findings.kinds import OLD_CODES
from chartgen.values import source
from chartgen.values.inputs import LoadedValues
from tests.support.paths import TESTS

REJECTED = sorted(path for path in (TESTS / "cases" / "rejected").iterdir() if path.is_dir())


def check_case(folder: Path, options: Options) -> tuple[Finding, ...]:
    try:
        read = source.read_file(str(folder / "values.yaml"))
    except Rejected as rejected:
        return rejected.diagnostics
    return pipeline.run_pipeline(LoadedValues((read,)), options).findings


@pytest.mark.slow
@pytest.mark.parametrize("folder", REJECTED, ids=lambda path: path.name)
def test_ignoring_everything_leaves_only_fatal_errors(folder: Path) -> None:
    """The remaining findings are those that lenient mode also rejects."""
    left = check_case(folder, Options(selection=Selection(ignore=("*",))))
    assert {finding.weight for finding in left} <= {"refused"}
    refused = {finding.code for finding in check_case(folder, Options(strict=False)) if finding.severity == "error"}
    assert {finding.code for finding in left} == refused


@pytest.mark.slow
@pytest.mark.parametrize("folder", REJECTED[::5], ids=lambda path: path.name)
def test_select_and_ignore_are_complementary(folder: Path) -> None:
    findings = check_case(folder, Options())
    # notes refer to other findings
    codes = tuple(sorted({one.code for one in findings if one.weight not in ("refused", "note")}))[:1]
    ours = {(finding.code, finding.path) for finding in check_case(folder, Options(selection=Selection(select=codes)))}
    assert {(finding.code, finding.path) for finding in findings if finding.code in codes} <= ours
    others = check_case(folder, Options(selection=Selection(ignore=codes)))
    assert not [finding for finding in others if finding.code in codes and finding.weight != "refused"]


def test_codes_can_be_ignored_per_file() -> None:
    folder = next(path for path in REJECTED if path.name == "server-replicas-even")
    name = str(folder / "values.yaml")
    there = Selection(files=((f"{folder.parent}/*/values.yaml", ("server-*",)),))
    elsewhere = Selection(files=(("other/*.yaml", ("server-*",)),))
    assert "server-replicas-even" not in {one.code for one in check_case(folder, Options(selection=there))}, name
    assert "server-replicas-even" in {one.code for one in check_case(folder, Options(selection=elsewhere))}, name


def test_every_code_of_older_versions_is_accepted(capsys: pytest.CaptureFixture[str]) -> None:
    """`--ignore`, `--select` and `explain` take the codes that any version of chartgen listed."""
    listed = (TESTS / "data/codes.txt").read_text(encoding="utf-8").split()
    assert sorted({*listed} - {*rules.index_finding_kinds()}) == sorted(OLD_CODES)
    assert {*OLD_CODES.values()} <= {*rules.index_finding_kinds()}
    assert options.read_build_file(listed, listed).selection.select[: len(listed)] == tuple(listed)
    capsys.readouterr()
    for old, new in OLD_CODES.items():
        assert options.read_build_file((), [old]).selection.ignore == (old, new)
        assert capsys.readouterr().err == f"note: --ignore: {old} is now {new}\n"
        assert commands.run_command(["explain", old]) == 0
        assert capsys.readouterr().out.startswith(f"{new}\n")
    assert options.read_build_file(["late-*"]).selection.select == ("late-*", "install-value-decides")
