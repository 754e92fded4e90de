"""`chartgen.compile`: validates the arguments of a Python caller, and runs the pipeline."""

import os
import re
from collections.abc import Iterator, Mapping, Sequence

from chartgen.chart import Chart, index
from chartgen.compiler import pipeline
from chartgen.compiler.baseline import baseline_file
from chartgen.compiler.options import Options
from chartgen.compiler.pipeline import ValuesInput
from chartgen.diagnostics import export_findings, exporting_rejections
from chartgen.findings import Finding, Rejected, has_errors
from chartgen.kubernetes.formats import dns_label

# Helm also loads a chart whose version has only one or two numbers, or leading zeros
_HELM_VERSION = r"v?\d+(\.\d+){0,2}(-[0-9A-Za-z.-]+)?(\+[0-9A-Za-z.-]+)?"


def compile(
    values: ValuesInput | Sequence[ValuesInput] | None = None,
    *,
    strict: bool = True,
    late: Sequence[str] = (),
    consul: str | None = None,
    kube_version: str | None = None,
    name: str = "consul",
    version: str = "0.1.0",
    given: ValuesInput | Sequence[ValuesInput] | None = None,
) -> Chart:
    """Compile values into a chart. Raise `Rejected` with every finding if there are errors.

    `values` is a mapping, a file path, or a list of them in which later entries win. `given` was its name in chartgen
    0.1. `consul` is the Consul version, such as `"2.0"`; it defaults to the version of pinned images, or the latest.
    With `strict=False`, unknown keys and doubtful values are warnings (`Chart.diagnostics`). A baseline next to the
    last file is applied.
    """
    if values is None:
        values = given
    if values is None:
        raise TypeError("compile() requires values: a mapping, a file path, or a list of them")
    layers = [values] if isinstance(values, (Mapping, str, os.PathLike)) else list(values)
    files = tuple(os.fspath(layer) for layer in layers if not isinstance(layer, Mapping))
    ends_with_file = bool(layers) and not isinstance(layers[-1], Mapping)
    with exporting_rejections():
        findings = [
            *_check_chart_name(name),
            *_check_chart_version(version),
            *_check_version_types(consul, kube_version),
        ]
        if has_errors(findings):
            raise Rejected(findings)
        options = Options(
            strict=strict,
            late=(late,) if isinstance(late, str) else tuple(late),
            consul=consul,
            kube_version=kube_version,
            name=name,
            version=version,
            transforms=baseline_file.add_stored_baseline(files if ends_with_file else (), None),
            values_files=files,
        )
        chart = pipeline.compile_sources(pipeline.load_values(layers), options)
    return chart._replace(diagnostics=export_findings((*findings, *chart.diagnostics)))


def _check_chart_name(name: object) -> Iterator[Finding]:
    """Report an invalid chart name: an error if it cannot be a file name, and otherwise a warning."""
    is_usable = isinstance(name, str) and index.is_safe_file_name(name)
    if not is_usable or dns_label(str(name)):
        yield Finding(
            "bad-chart-name",
            f"name={name!r} is not a valid chart name",
            "unwise" if is_usable else "refused",
            expected="at most 63 lowercase letters, digits and hyphens",
        )


def _check_chart_version(version: object) -> Iterator[Finding]:
    """Report a chart version that Helm rejects (an error), or that is not strict SemVer, such as 1.2 (a warning)."""
    is_usable = isinstance(version, str) and re.fullmatch(_HELM_VERSION, version) is not None
    if not is_usable or index.try_parse_version(str(version)) is None:
        yield Finding(
            "bad-version",
            f"version={version!r} is not a semantic version",
            "unwise" if is_usable else "refused",
            expected='a string such as "1.4.0" or "2.0.0-rc.1"',
        )


def _check_version_types(consul: object, kube_version: object) -> Iterator[Finding]:
    """Report a Consul or Kubernetes version that is not a string. As numbers, 1.30 and 1.3 are equal."""
    for code, argument, value, example in (
        ("bad-consul-version", "consul", consul, "2.0"),
        ("bad-kube-version", "kube_version", kube_version, "1.30"),
    ):
        if value is not None and not isinstance(value, str):
            yield Finding(code, f"{argument}={value!r} is not a string", expected=f'a string such as "{example}"')
