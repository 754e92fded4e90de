"""Malformed values at any key never crash chartgen, and `check` agrees with `build`."""

import copy
import random
from typing import Any

import pytest
import yaml

from chartgen import explain, schema
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import KeyPath as ValuePath
from chartgen.findings import Rejected, format_path, has_errors
from chartgen.values import source
from chartgen.values.inputs import LoadedValues
from tests.support.paths import TESTS

SHAPES: tuple[Any, ...] = (
    None, [], ["a", 1, None], {}, {"a": {"b": [1]}}, 0, -3, 2.5, "", "text", "a: b\n", True, False, [[["x"]]],
    {"": None}, "\x07", "two\nlines", "x" * 300, [{}], [{"name": None}], [{"a": 1}, "b"],
)  # fmt: skip
# nearly everything is enabled, so that nearly every value is read
EVERYTHING = yaml.safe_load((TESTS / "data/everything-on.yaml").read_text())
PLACES = list(schema.index_defaults())


def draw_changes(seed: str, number: int) -> list[tuple[ValuePath, Any]]:
    pick = random.Random(seed)
    return [(pick.choice(PLACES), pick.choice(SHAPES)) for _ in range(number)]


def load_values(values: Any, path: ValuePath, value: Any) -> LoadedValues:
    whole = copy.deepcopy(values)
    node = whole
    for key in path[:-1]:
        if not isinstance(node.get(key), dict):
            node[key] = {}
        node = node[key]
    node[path[-1]] = value
    return LoadedValues((source.read_mapping(whole),))


def can_build(given: LoadedValues, options: Options) -> bool:
    """Return whether a chart and its manifests can be built. Any exception other than a rejection propagates."""
    try:
        pipeline.compile_sources(given, options).manifests("consul", "default")
    except Rejected as rejected:
        assert has_errors(rejected.diagnostics)
        return False
    return True


def test_base_values_are_valid() -> None:
    given = LoadedValues((source.read_mapping(EVERYTHING),))
    assert not has_errors(pipeline.run_pipeline(given, Options()).findings)
    assert can_build(given, Options())


@pytest.mark.slow
@pytest.mark.parametrize("strict", [True, False], ids=["strict", "lenient"])
@pytest.mark.parametrize(("path", "value"), draw_changes("check", 60), ids=lambda one: str(one)[:40])
def test_malformed_value_builds_exactly_if_check_passes(path: ValuePath, value: Any, strict: bool) -> None:
    given, options = load_values(EVERYTHING, path, value), Options(strict=strict)
    assert has_errors(pipeline.run_pipeline(given, options).findings) != can_build(given, options)


@pytest.mark.slow
@pytest.mark.parametrize(("path", "value"), draw_changes("explain", 15), ids=lambda one: str(one)[:40])
def test_explain_handles_malformed_values(path: ValuePath, value: Any) -> None:
    checked = pipeline.run_pipeline(load_values({}, path, value), Options(strict=False))
    assert format_path(path) in explain.explain_as_text(format_path(path), checked)


# regression cases
MET = [
    ({"podSecurityContext": "text", "server": {"extraContainers": "a: b\n"}, "image": {"tag": "x"}}, False),
    ({"ConsulDnsPort": 1, "extraEnv": "a", "connectInject": {"apiGateway": [{}]}}, False),
    ({"ui": {"service": {"annotations": ["a", 1, None]}}}, False),
    ({"server": {"extraLabels": [{"name": None}]}}, False),
    ({"connectInject": {"initContainer": ["a", 1, None]}}, False),
    ({"server": {"annotations": 3}}, False),
    ({"server": {"storageClass": "\x07"}}, True),
    ({"global": {"domain": "two\nlines"}}, True),
    ({"global": {"image": None}}, True),
    ({"connectInject": {"replicas": None}}, True),
    ({"connectInject": {"apiGateway": {"managedGatewayClass": {"copyAnnotations": {"service": "x"}}}}}, True),
]


@pytest.mark.slow
@pytest.mark.parametrize(("values", "strict"), MET, ids=str)
def test_check_and_build_agree(values: dict[str, Any], strict: bool) -> None:
    given, options = LoadedValues((source.read_mapping(values),)), Options(strict=strict)
    assert has_errors(pipeline.run_pipeline(given, options).findings) != can_build(given, options)


def test_sections_can_be_validated_independently() -> None:
    """The schema has no constraints that span sections."""
    texts = {"$schema", "$id", "$defs", "title", "description"}
    assert schema.load_full_schema().keys() - texts == {
        "type",
        "properties",
        "patternProperties",
        "additionalProperties",
    }
    assert schema.load_full_schema()["additionalProperties"] is False
