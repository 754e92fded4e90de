"""Rules treat equivalent values alike, however they are written."""

from collections.abc import Callable
from typing import Any

import pytest
import yaml

import chartgen
from chartgen import rules, schema
from chartgen.compiler import checks, pipeline
from chartgen.compiler.options import Options
from chartgen.schema import nodes, templated
from chartgen.values import merge_values, source, tree
from tests.support.paths import TESTS

CASES = TESTS / "cases" / "rejected"


def find_codes(values: Any) -> set[str]:
    """Return the codes of the rules that report the values."""
    given = pipeline.load_values(values)
    checked = checks.run_rules(
        checks.validate_schema(merge_values(given.sources, schema.load_defaults()), given, Options())
    )
    return {finding.code for finding in checked.findings} & rules.index_rules().keys()


def write_as_strings(values: Any) -> Any:
    """Write each map or list as a string where the schema allows both."""
    effective = merge_values(pipeline.load_values(values).sources, schema.load_defaults()).effective
    for path, value in [*tree.walk_tree(values)]:
        is_yaml = schema.load_embedded_formats().get(templated.format_path_pattern(path)) == "yaml"
        if is_yaml and value and isinstance(value, (dict, list)) and "{{" not in str(value):
            # a string replaces the default, which a map is merged with
            values = tree.replace_value(values, path, yaml.safe_dump(tree.get_value(effective, path)))
    return values


def inherit_from_defaults(values: Any) -> Any:
    """Move the values of a section's only gateway to the section's defaults."""
    for section in ("ingressGateways", "terminatingGateways"):
        listed = tree.get_value(values, (section, "gateways"))
        if isinstance(listed, list) and len(listed) == 1 and "name" in listed[0] and "defaults" not in values[section]:
            own = dict(listed[0])
            values = tree.replace_value(values, (section, "gateways"), [{"name": own.pop("name")}])
            values = tree.replace_value(values, (section, "defaults"), own)
    return values


def omit_defaults(values: Any) -> Any:
    """Remove each value that equals its default."""
    for path, value in [*tree.walk_tree(values, into_lists=False)]:
        if (
            not isinstance(value, dict)
            and path in schema.index_defaults()
            and tree.is_identical(value, schema.index_defaults()[path])
        ):
            values = tree.remove_value(values, path)
    return values


@pytest.mark.slow
@pytest.mark.parametrize("rewrite", [write_as_strings, inherit_from_defaults, omit_defaults])
def test_rewritten_case_has_the_same_codes(rewrite: Callable[[Any], Any]) -> None:
    expected, actual = {}, {}
    for code in rules.index_rules():
        values = source.read_file(str(CASES / code / "values.yaml")).data
        if (rewritten := rewrite(values)) != values:
            expected[code], actual[code] = find_codes(values), find_codes(rewritten)
    assert expected and actual == expected


@pytest.mark.slow
def test_second_entry_of_each_list_is_used_or_reported() -> None:
    base = source.read_file(str(CASES.parent.parent / "data" / "everything-on.yaml")).data
    external = {"global": {"enabled": False}, "externalServers": {"enabled": True}}
    lists = [path for path in schema.index_defaults() if "array" in nodes.get_types(nodes.get_keywords(path))]
    assert ("externalServers", "hosts") in lists
    ignored = []
    for path in lists:
        values = external if path[0] == "externalServers" else base
        first, second = ("10.9.8.1", "10.9.8.2") if "IP" in str(path[-1]) else ("first-entry", "second-entry")
        if not nodes.is_valid_at(path, [first, second]):
            continue
        chart = chartgen.compile(tree.replace_value(values, path, [first, second]), strict=False)
        text = str([document.head for document in chart.documents])
        if first in text and second not in text and (*path, 1) not in [finding.path for finding in chart.diagnostics]:
            ignored.append(path)
    assert ignored == []
