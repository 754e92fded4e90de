"""The fast validator agrees with jsonschema for any values and any schema."""

import json
from typing import Any

import jsonschema
import jsonschema_rs
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from chartgen import schema
from chartgen.schema import fast_validator
from chartgen.validation import validator
from chartgen.values import merging
from tests.support.sampling import sample_size
from tools import schema_build

DEFINITIONS = schema.load_validation_schema()["$defs"]
LEAVES = [path for path, default in schema.index_defaults().items() if not isinstance(default, dict)]
SECTIONS = [path for path, default in schema.index_defaults().items() if isinstance(default, dict)]

# valid and invalid values of every type
WRITTEN = [
    None, True, False, 0, 1, -1, 3, 3.0, 1.5, 65535, 65536, 1e20, 2**70, "", "-", "true", "yes", "3", "a", "a\n", "A b",
    "100m", "1Gi", "10 pounds", "30s", "1h30m", "10.0.0.0/8", "fe80::1", "example.com", "hashicorp/consul:1.22.0",
    "a: b\n", "- a\n", "{}", "Always", "IfNotPresent", "info", "LoadBalancer", "http", "x" * 300,
    [], [1], ["a"], [{"name": "a"}], [{"name": ""}], [{"name": "a", "replicas": "x"}], [{"port": 8080}], [None],
    {}, {"a": 1}, {"a": "b"}, {"name": "a"}, {"requests": {"cpu": "1", "memory": 2}}, {"limits": {"cpu": "x y"}},
    {"requests": None}, {"runAsUser": 0}, {"runAsUser": "0"}, {"enabled": 1}, {"unheard": {"of": True}},
]  # fmt: skip
JSON = st.recursive(
    st.sampled_from(WRITTEN) | st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False, allow_infinity=False) | st.text(),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.text(max_size=5), inner, max_size=3),
    max_leaves=6,
)  # fmt: skip


def nest(path: tuple[Any, ...], value: Any) -> Any:
    for key in reversed(path):
        value = {key: value}
    return value


REFERENCE = jsonschema_rs.Draft7Validator(schema.load_full_schema())


def assert_agreement(given_values: dict[str, Any]) -> bool:
    """Validate with both validators and return the shared result."""
    general = bool(REFERENCE.is_valid(given_values))
    assert fast_validator.matches_schema(given_values, schema.load_validation_schema(), DEFINITIONS) == general
    return general


def test_defaults_are_valid() -> None:
    """This is why values that equal their default need no validation."""
    assert fast_validator.matches_schema(schema.load_defaults(), schema.load_validation_schema(), DEFINITIONS)


@pytest.mark.slow
@pytest.mark.parametrize("path", LEAVES, ids=".".join)
def test_every_value_validates_as_in_jsonschema(path: tuple[str, ...]) -> None:
    default = schema.index_defaults()[path]
    decided = {assert_agreement(nest(path, value)) for value in (*WRITTEN, default) if value is not None}
    # a rule rejects values that chartgen does not build
    assert False in decided or ".".join(path).startswith(tuple(schema.list_unsupported_sections()))


@pytest.mark.slow
@settings(max_examples=sample_size(60), deadline=None, derandomize=True, suppress_health_check=list(HealthCheck))
@given(path=st.sampled_from(LEAVES + SECTIONS), value=JSON)
def test_random_value_validates_as_in_jsonschema(path: tuple[str, ...], value: Any) -> None:
    if value is not None:
        # also merged over the defaults, where default values are skipped
        assert assert_agreement(nest(path, value)) == validator.is_schema_valid(
            merging.apply_defaults(nest(path, value), schema.load_defaults())
        )
    assert_agreement(nest(path[:-1], {path[-1] + "x": value}))


@pytest.mark.parametrize("value", ["dc1", "dc 1", "dc1\n", "", 3])
def test_every_invalid_value_gets_a_finding(value: Any) -> None:
    """Whatever the fast validator rejects, the full validator explains."""
    effective = merging.apply_defaults({"global": {"datacenter": value}}, schema.load_defaults())
    assert validator.is_schema_valid(effective) == (validator.validate_values(effective, []) == [])


NUMBERS = st.integers(0, 4)
SHAPES = st.recursive(
    st.booleans()
    | st.fixed_dictionaries(
        {},
        optional={
            "type": st.sampled_from(["object", "array", "string", "integer", "number", "boolean", "null", ["string", "null"]]),
            "enum": st.lists(st.sampled_from(WRITTEN), min_size=1, max_size=4),
            "minimum": NUMBERS, "maximum": NUMBERS, "minLength": NUMBERS, "maxLength": NUMBERS,
            "pattern": st.sampled_from(["^a", "b$", "^[0-9]+$"]),
            "required": st.lists(st.sampled_from("abc"), max_size=2, unique=True),
            "$ref": st.just("#/$defs/some"),
        },
    ),
    lambda inner: st.fixed_dictionaries(
        {},
        optional={
            **dict.fromkeys(["items", "additionalProperties", "propertyNames", "not"], inner),
            **dict.fromkeys(["allOf", "anyOf"], st.lists(inner, min_size=1, max_size=3)),
            "properties": st.dictionaries(st.sampled_from("abc"), inner, max_size=3),
            "patternProperties": st.dictionaries(st.sampled_from(["^a", "b$", "."]), inner, max_size=2),
        },
    ),
    max_leaves=6,
)  # fmt: skip
SMALL = st.recursive(
    st.sampled_from(WRITTEN), lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(["a", "b", "ab", "c"]), inner, max_size=3), max_leaves=5
)  # fmt: skip


@pytest.mark.slow
@settings(max_examples=sample_size(60), deadline=None, derandomize=True, suppress_health_check=list(HealthCheck))
@given(shape=SHAPES, some=SHAPES.filter(lambda one: "$ref" not in json.dumps(one)), value=SMALL)
def test_random_schema_validates_as_in_jsonschema(shape: Any, some: Any, value: Any) -> None:
    assert schema_build.find_unsupported_keywords(shape) == set()
    whole = {"allOf": [shape], "$defs": {"some": some}}
    assert fast_validator.matches_schema(value, shape, {"some": some}) == jsonschema.Draft7Validator(whole).is_valid(
        value
    )


def test_unsupported_keywords_are_listed() -> None:
    shape = {"properties": {"a": {"items": {"format": "uri"}}, "b": {"anyOf": [{"contains": True}]}}}
    assert schema_build.find_unsupported_keywords(shape) == {"format", "contains"}
