"""Format the values file and the chartgen.yaml for an adoption plan."""

import io
from collections.abc import Mapping
from typing import Any

from ruamel.yaml import YAML
from ruamel.yaml.comments import CommentedMap, CommentedSeq
from ruamel.yaml.scalarstring import DoubleQuotedScalarString, LiteralScalarString

from chartgen.adoption.comments import Comments
from chartgen.adoption.plan import AdoptionPlan
from chartgen.findings import Finding, KeyPath, Rejected, format_path
from chartgen.rewrite.yaml_edits import format_inline_yaml
from chartgen.values import helm_scalar, source, tree
from chartgen.values.user_text import replace_nonprintable

CHART_NAME = "consul"


def format_values_file(plan: AdoptionPlan, comments: Mapping[KeyPath, Comments]) -> str:
    """Return the values file. Raise `Rejected` unless Helm would read exactly the plan's values from it."""
    annotated = dict(comments)
    for path in plan.kept_defaults:
        old = annotated.get(path, Comments())
        annotated[path] = Comments([*old.above, f"keeps the default of chart {plan.chart_version}"], old.beside)
    header = [f"Converted from {plan.deployment.name} in {plan.deployment.span.source}."]
    header += [f"TODO: add {format_path(path) or 'the values'} from {span}" for path, span, _ in plan.missing]
    footer = annotated.get((), Comments()).above
    for use_blocks in (True, False):
        body = _dump_yaml(_build_yaml_node(plan.values, (), annotated, use_blocks=use_blocks))
        text = f"{_format_comments(header)}\n{body}{_format_comments(footer)}"
        if _can_round_trip(text, plan.values):
            return text
    message = f"the values of {plan.deployment.name} cannot be written as YAML without loss; copy the values by hand"
    raise Rejected([Finding("bad-value", message, spans=(plan.deployment.span,))])


def format_build_file(plan: AdoptionPlan, values_file: str) -> str:
    """Return the text of chartgen.yaml, with a TODO comment for an unknown release name or namespace."""
    target = {"consul": plan.consul, "release": plan.deployment.release, "namespace": plan.deployment.namespace}
    lines = ["charts:", f"  - name: {CHART_NAME}", "    values:", f"      - {format_inline_yaml(values_file)}"]
    for key, value in target.items():
        lines.append(f"    {key}: {format_inline_yaml(value)}" if value else f"    # TODO: set `{key}`")
    if plan.late_keys:
        lines += ["    # set at install time", "    late:", *(f"      - {key}" for key in plan.late_keys)]
    return "".join(f"{line}\n" for line in lines)


def _format_comments(lines: list[str]) -> str:
    return "".join(f"# {replace_nonprintable(line)}".rstrip() + "\n" for line in lines)


def _can_round_trip(text: str, expected: Mapping[str, Any]) -> bool:
    try:
        return tree.is_identical(source.read_text(text, "").data, source.read_mapping(expected).data)
    except Rejected:
        return False


def _dump_yaml(node: Any) -> str:
    yaml, stream = YAML(), io.StringIO()
    yaml.indent(mapping=2, sequence=4, offset=2)
    yaml.width = 2**20
    yaml.representer.add_representer(
        type(None), lambda self, _: self.represent_scalar("tag:yaml.org,2002:null", "null")
    )
    yaml.dump(node, stream)
    return stream.getvalue()


def _build_yaml_node(value: Any, path: KeyPath, comments: Mapping[KeyPath, Comments], *, use_blocks: bool) -> Any:
    """Convert data to ruamel.yaml nodes with comments. Quote the strings that Helm's YAML 1.1 parser would misread."""
    if isinstance(value, str):
        if use_blocks and "\n" in value and value.replace("\n", "").isprintable():
            return LiteralScalarString(value)
        is_plain = helm_scalar.can_omit_quotes(value) or (helm_scalar.is_plain_in_yaml_11(value) and ":" not in value)
        return value if is_plain else DoubleQuotedScalarString(value)
    if isinstance(value, list):
        items = (
            _build_yaml_node(item, (*path, index), comments, use_blocks=use_blocks) for index, item in enumerate(value)
        )
        return CommentedSeq(items)
    if not isinstance(value, Mapping):
        return value
    node = CommentedMap()
    for key, item in value.items():
        node[_build_yaml_node(key, (), {}, use_blocks=False)] = _build_yaml_node(
            item, (*path, key), comments, use_blocks=use_blocks
        )
        # a list is replaced as a whole, so the comments of its items go above it
        if not any(isinstance(step, int) for step in path):
            _attach_comments(node, (*path, key), comments)
    return node


def _attach_comments(node: CommentedMap, path: KeyPath, comments: Mapping[KeyPath, Comments]) -> None:
    """Attach the original comments of the key at `path` to its entry in `node`."""
    key, own = path[-1], comments.get(path, Comments())
    above, beside = [*own.above], [*own.beside]
    is_one_line = not isinstance(node[key], (Mapping, list, LiteralScalarString))
    if beside and is_one_line:
        node.yaml_add_eol_comment(f"# {replace_nonprintable(beside.pop())}", key, column=0)
    above += beside
    if isinstance(node[key], list):
        nested = (entry for other, entry in comments.items() if other[: len(path)] == path != other)
        above += [line for entry in nested for line in (*entry.above, *entry.beside)]
    if above:
        text = "\n".join(replace_nonprintable(line) or " " for line in above)
        node.yaml_set_comment_before_after_key(key, before=text, indent=2 * (len(path) - 1))
