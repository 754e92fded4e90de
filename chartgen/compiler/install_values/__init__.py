"""Install-time values: values that users can still change when they install a chart (`chartgen build --late`).

A chart is compiled as usual, and all checks run on that result. Its templates are then rendered a second time with an
`InstallValue` for each of these values. The chart contains the second result: `replicas: {{ … $.Values.server.replicas
}}`.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from chartgen import render, schema
from chartgen.compiler import transform_stages
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.install_values import templates
from chartgen.compiler.install_values.expressions import omit_null_entries
from chartgen.compiler.install_values.value import BuildTimeReason, Constraints, InstallValue
from chartgen.compiler.options import Options
from chartgen.findings import Finding, KeyPath, Rejected, Span, format_path
from chartgen.render import RenderResult
from chartgen.render.document import Document
from chartgen.render.scalar import format_inline_json
from chartgen.schema import nodes
from chartgen.schema.facts import Facts
from chartgen.values import tree
from chartgen.values.access_tracking import paths_overlap
from chartgen.values.placeholders import decode_placeholders, format_go_lookup

# the chart's named templates derive object names from these values
_NAME_PATHS: tuple[KeyPath, ...] = (("fullnameOverride",), ("nameOverride",), ("global", "name"))
_NAME_SCHEMA = {"pattern": "^[A-Za-z0-9._-]*$"}


def render_install_values(
    rendered: RenderResult, checked: CheckResult, options: Options
) -> tuple[RenderResult, Mapping[KeyPath, Any], tuple[Finding, ...]]:
    """Render the templates with install-time values. Return the documents, each value's JSON Schemas and the findings.

    Raise `Rejected` if a template needs one of these values at build time.
    """
    paths: list[KeyPath] = [tuple(name.split(".")) for name in sorted(set(options.late))]
    if errors := [*_check_parent_maps(paths, schema.normalize_values(checked.merged.effective))]:
        raise Rejected(errors)
    constraints = Constraints()
    try:
        installed = render_with_expressions(
            checked.merged.effective, paths, constraints, options.only, options.parsed_kube_version
        )
    except Rejected:
        if not constraints.reasons:
            raise
    if constraints.reasons:
        raise Rejected([_report_build_time_value(path, reason) for path, reason in constraints.reasons.items()])
    patched, _, _ = transform_stages.transform_documents(installed, checked, at_install=True)
    schemas = {path: [nodes.find_node(path) or {}, *constraints.schemas.get(path, ())] for path in paths}
    documents = tuple(attach_template_data(rendered.documents, patched.documents))
    findings = (
        *_report_build_only_rules(checked, paths),
        *_report_ineffective_values(paths, installed.documents, patched.documents),
    )
    return rendered._replace(documents=documents, text_files=patched.text_files), schemas, findings


def _check_parent_maps(paths: Iterable[KeyPath], values: Mapping[str, Any]) -> Iterator[Finding]:
    """Report each install-time value that Helm cannot look up because one of its parents is not a map."""
    for path in paths:
        parents = (path[:length] for length in range(1, len(path)))
        if parent := next((parent for parent in parents if not isinstance(tree.get_value(values, parent), dict)), None):
            yield Finding(
                "install-value-decides",
                f"{format_path(path)} cannot be an install-time value because {format_path(parent)} is not a map in your values",
                path=path,
                spans=(Span("--late", 0, 0),),
                hint=f"write {format_path(parent)} as a map, or omit --late {format_path(path)}",
            )


def _report_build_time_value(path: KeyPath, reason: BuildTimeReason) -> Finding:
    """Return the error for an install-time value that a template needs at build time."""
    return Finding(
        "install-value-decides",
        f"{format_path(path)} cannot be an install-time value because {reason.text}",
        path=path,
        spans=(Span("--late", 0, 0),),
        hint="set the key in your values file" if reason.is_missing else "build a separate chart for each value",
    )


def _report_build_only_rules(checked: CheckResult, paths: Sequence[KeyPath]) -> Iterator[Finding]:
    """Yield a note that rules will not check the install-time values, listing the affected rules."""
    codes = [
        code
        for code, read_paths in checked.reads.items()
        if any(paths_overlap(read_path, path) for read_path in read_paths for path in paths)
    ]
    if codes:
        yield Finding(
            "install-value-unchecked",
            f"these rules ran at build time and will not check values set at install time: {', '.join(codes)}",
        )


def _report_ineffective_values(
    paths: Iterable[KeyPath], documents: Iterable[Document], patched: Iterable[Document]
) -> Iterator[Finding]:
    """Warn about each install-time value that is unused or overridden by a patch."""
    before, after = _join_expressions(documents), _join_expressions(patched)
    for path in paths:
        pattern = re.compile(rf"{re.escape(format_go_operand(path))}(?!\w)")
        uses, remaining = len(pattern.findall(before)), len(pattern.findall(after))
        if path in _NAME_PATHS or (uses and remaining == uses):
            continue
        reason = "a patch overrides the value" if uses else "no object uses the value"
        effect = "will not affect every object" if remaining else "will have no effect"
        yield Finding(
            "install-value-without-effect",
            f"setting {format_path(path)} at install time {effect} because {reason}",
            path=path,
            spans=(Span("--late", 0, 0),),
            hint="remove the patch, or omit --late"
            if uses
            else "enable the component that uses the value, or omit --late",
        )


def _join_expressions(documents: Iterable[Document]) -> str:
    """Return the Helm expressions in the documents as one string."""
    return "\n".join(
        expression.text
        for document in documents
        for expression in decode_placeholders(format_inline_json(document.head))
    )


def format_go_operand(path: KeyPath) -> str:
    """Return the Go template operand for a key path, such as `$.Values.server.replicas`."""
    operand = "$.Values"
    for key in path:
        entry = format_go_lookup(operand, str(key))
        operand = f"({entry})" if entry.startswith("index ") else entry
    return operand


def render_with_expressions(
    effective: Mapping[str, Any],
    paths: Iterable[KeyPath],
    constraints: Constraints,
    only: str = "",
    kube_version: tuple[int, int] | None = None,
) -> RenderResult:
    """Render the documents with install-time values at `paths`, and fill in `constraints`."""
    complete = schema.fill_removed_defaults(effective)
    for path in paths:
        built = tree.get_value(complete, path)
        value = InstallValue(format_go_operand(path), built, {path: built}, constraints, is_single_value=True)
        complete = tree.replace_value(complete, path, value)
        if path in _NAME_PATHS:
            constraints.schemas[path] = [_NAME_SCHEMA]
    view = schema.create_values_view(complete)
    return render.render_components(view, Facts(view), only, kube_version, templates.get_environment())


def attach_template_data(documents: Sequence[Document], installed: Sequence[Document]) -> Iterator[Document]:
    """Yield the documents, setting `template_data` on each document that contains install-time values."""
    for document, counterpart in zip(documents, installed, strict=True):
        yield (
            replace(document, template_data=omit_null_entries(counterpart.head))
            if counterpart.head != document.head
            else document
        )
