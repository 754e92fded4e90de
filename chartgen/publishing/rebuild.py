"""Verify a chart by recompiling it and comparing the result with its files.

A chart contains its own inputs: the values are in values.yaml, and the flags, chartgen version and changelog are in the
annotations of Chart.yaml. Its checksums distinguish a modified chart from one that another chartgen compiled.
"""

import difflib
import shlex
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple, NoReturn

from chartgen.chart import Chart, checksums, metadata, reader
from chartgen.diff import charts, recompile
from chartgen.findings import Finding, Rejected, Span, truncate_text
from chartgen.values import source
from chartgen.values.findings import reject
from chartgen.version import __version__

_MAX_LINE_LENGTH = 120


class Verification(NamedTuple):
    """The result of verifying a chart."""

    name: str
    version: str
    # the digest of the chart's values and flags
    inputs: str
    # one finding per difference from the rebuilt chart or the recorded checksums
    findings: tuple[Finding, ...]
    # the `build` flags that the chart records
    flags: tuple[str, ...] = ()

    @property
    def same(self) -> bool:
        """Whether the chart is identical to a rebuild from its inputs."""
        return not self.findings


def verify_chart(path: str) -> Verification:
    """Recompile a chart directory or archive from its own values, and compare the result byte for byte.

    Raise `Rejected` if there is no chart, or if only another version of chartgen can reproduce it.
    """
    files = reader.read_chart_files(Path(path))
    chart_yaml = source.read_text(files["Chart.yaml"], f"{path}/Chart.yaml").data
    annotations = chart_yaml.get("annotations")
    if not isinstance(annotations, dict) or metadata.COMPILER not in annotations:
        reject(
            "not-compiled",
            f"{path} does not record which chartgen version compiled it",
            path,
            expected=f"the annotations {metadata.COMPILER} and {metadata.INPUTS} in its Chart.yaml",
        )
    altered = _verify_checksums(path, files)
    compiler = str(annotations[metadata.COMPILER])
    if compiler != __version__:
        if not altered:
            _reject_other_compiler(_describe_compiler(compiler, files), path)
        name, version, inputs = chart_yaml.get("name"), chart_yaml.get("version"), annotations.get(metadata.INPUTS)
        return Verification(
            str(name), str(version), str(inputs), tuple(altered), recompile.read_build_flags(chart_yaml)
        )
    # if the files are as their compiler wrote them, any difference comes from the compiler
    is_intact = checksums.FILE in files and not altered
    other_build = f"another build of chartgen {compiler}"
    try:
        chart = _recompile_chart(path, files, chart_yaml, annotations)
    except Rejected:
        if is_intact:
            _reject_other_compiler(other_build, path)
        raise
    findings = [*_compare_chart_files(path, files, {name: text.encode() for name, text in chart.files.items()})]
    if findings and is_intact:
        _reject_other_compiler(other_build, path)
    if not findings and Path(path).is_file() and Path(path).read_bytes() != chart.archive():
        findings = [_report_difference(path, "the files match, but the archive was packaged by another tool")]
    inputs = chart.chart_yaml["annotations"][metadata.INPUTS]
    return Verification(chart.name, chart.version, inputs, tuple(findings), chart.flags)


def _verify_checksums(path: str, files: Mapping[str, bytes]) -> list[Finding]:
    """Report each file that was modified, added or removed, according to the chart's recorded checksums."""
    recorded = checksums.parse_checksums(files)
    if recorded is None:
        return []
    findings = []
    for name in sorted({*files, *recorded}):
        if name not in files or name not in recorded:
            findings.append(_report_missing_or_extra(path, name, files))
        elif checksums.hash_content(files[name]) != recorded[name]:
            findings.append(_report_difference(f"{path}/{name}", f"{name} was modified after the chart was built"))
    return findings


def _describe_compiler(version: str, files: Mapping[str, bytes]) -> str:
    """Describe the chartgen version that compiled a chart, including the commit if it is known."""
    commit = {"0.1.0": "3bb8a56", "0.2.0": "d029a6f7"}.get(version)
    # two released commits call themselves 0.2.0; only the later one declares this variable
    if version == "0.2.0" and b"$last :=" in files.get("templates/zzz-frozen.yaml", b""):
        commit = "44062cab"
    return f"chartgen {version}" + (f" (commit {commit})" if commit else "")


def _reject_other_compiler(compiler: str, path: str) -> NoReturn:
    """Raise `Rejected` for a chart that only another chartgen build can verify."""
    verify = f"chartgen verify {shlex.quote(path)}"
    reject(
        "made-by-another",
        f"this chart was built by {compiler}, and only that build of chartgen can verify it",
        path,
        found=compiler,
        expected=f"this build of chartgen {__version__}",
        hint=f"run `uvx --from SOURCE {verify}` or `pipx run --spec SOURCE {verify}`, where SOURCE is a checkout of "
        "that chartgen build or git+URL@COMMIT",
    )


def _recompile_chart(
    path: str, files: Mapping[str, bytes], chart_yaml: Mapping[str, Any], annotations: Mapping[str, Any]
) -> Chart:
    """Compile a chart again from its recorded values and annotations. Raise `Rejected` if the values are invalid."""
    release = metadata.parse_baseline_release(annotations)
    try:
        # the objects of the baseline are in the chart itself
        baseline = charts.render_baseline(path, *release) if release is not None else None
        chart = recompile.recompile_chart(path, files, chart_yaml, baseline)
    except Rejected as rejected:
        first = rejected.diagnostics[0]
        reject("cannot-be-rebuilt", f"the values in {path} are invalid: {first.message}", path)
    return chart._replace(
        changes=metadata.parse_changelog(annotations),
        sign_key=metadata.parse_sign_key(annotations),
        values_files=metadata.parse_values_files(annotations),
    )


def _compare_chart_files(path: str, files: Mapping[str, bytes], expected: Mapping[str, bytes]) -> Iterator[Finding]:
    """Yield a finding for each file that is missing, extra or different from the rebuilt chart."""
    names = [name for name in sorted({*files, *expected}) if files.get(name) != expected.get(name)]
    for name in names:
        if name not in files or name not in expected:
            yield _report_missing_or_extra(path, name, files)
        # the checksums differ whenever another file does
        elif name != checksums.FILE or len(names) == 1:
            yield _report_changed_lines(path, name, files[name], expected[name])


def _report_missing_or_extra(path: str, name: str, files: Mapping[str, bytes]) -> Finding:
    return _report_difference(
        f"{path}/{name}", f"{name} is not part of the chart" if name in files else f"{name} is missing"
    )


def _report_changed_lines(path: str, name: str, actual: bytes, expected: bytes) -> Finding:
    """Return a finding with the first differing line and the number of lines that differ."""
    old, new = (data.decode("utf-8", errors="replace").splitlines() for data in (actual, expected))
    matcher = difflib.SequenceMatcher(None, old, new, autojunk=False)
    blocks = [block for block in matcher.get_opcodes() if block[0] != "equal"]
    if not blocks:
        return _report_difference(f"{path}/{name}", f"{name} has different line endings")
    _, first, last, start, end = blocks[0]
    count = sum(max(block[2] - block[1], block[4] - block[3]) for block in blocks)
    line = old[first] if first < len(old) else ""
    return Finding(
        "chart-differs",
        f"{name} differs from the rebuilt chart in {count} {'line' if count == 1 else 'lines'}",
        spans=(Span(f"{path}/{name}", first + 1, 1, len(line) + 1, line),),
        found=_format_first_line(old[first:last]),
        expected=_format_first_line(new[start:end]),
    )


def _format_first_line(lines: list[str]) -> str:
    return truncate_text(lines[0].strip(), _MAX_LINE_LENGTH) if lines else "no line"


def _report_difference(location: str, message: str) -> Finding:
    return Finding("chart-differs", message, spans=(Span(location, 0, 0),))
