"""CRDs: the compact notation, structural schemas, sample resources, and which CRDs a chart installs."""

import base64
import binascii
import copy
import datetime
import json
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import jsonschema
import kubernetes_validate
import pytest
import yaml12

import chartgen
from chartgen.render import crds
from tests.support.crds import ALL, RELEASES, RESOURCES, SOURCES, read_manifests
from tools import crd_expansion
from tools.crd_notation import Crd, NotationError, load_crds

EACH = pytest.mark.parametrize(
    "definition", [pytest.param(one.definition, id=f"{one.release}-{one.definition.file}") for one in ALL]
)


def list_schemas(definition: Crd) -> Iterator[tuple[str, dict[str, Any]]]:
    for version in definition.body["spec"]["versions"]:
        yield version["name"], version["schema"]["openAPIV3Schema"]


# ---------------------------------------------------------------- structural schemas
# The rules are those of the Kubernetes documentation, "Specifying a structural schema" and what follows it.

JUNCTORS = ("allOf", "anyOf", "oneOf")
FORBIDDEN = {
    "$ref", "definitions", "dependencies", "deprecated", "discriminator", "id", "patternProperties",
    "readOnly", "uniqueItems", "writeOnly", "xml",
}  # fmt: skip
OUTSIDE_JUNCTORS = {"description", "type", "default", "additionalProperties", "nullable"}
SCALARS = {"string", "integer", "number", "boolean"}


def find_structural_errors(schema: dict[str, Any], path: str = "") -> Iterator[str]:
    """Yield each reason, with its location, why `schema` is not structural."""
    kind = schema.get("type")
    either = schema.get("x-kubernetes-int-or-string")
    open_ = schema.get("x-kubernetes-preserve-unknown-fields")
    if not kind and not either and not open_:
        yield f"{path}: no type"
    if kind and either:
        yield f"{path}: int-or-string has a type"
    if kind and kind not in SCALARS | {"object", "array"}:
        yield f"{path}: type {kind}"
    for keyword in FORBIDDEN & schema.keys():
        yield f"{path}: {keyword}"
    if open_ not in (None, True) or (open_ and kind not in (None, "object")):
        yield f"{path}: unknown fields can be preserved in objects only"
    if "properties" in schema and "additionalProperties" in schema:
        yield f"{path}: properties and additionalProperties"
    if schema.get("additionalProperties") is False:
        yield f"{path}: additionalProperties is false"
    if ("items" in schema) != (kind == "array"):
        yield f"{path}: items and type array go together"
    yield from _find_list_errors(schema, path)
    for name in schema.get("required", []):
        if name not in schema.get("properties", {}):
            yield f"{path}: required {name} is no property"
    for rule in schema.get("x-kubernetes-validations", []):
        if not rule.get("rule"):
            yield f"{path}: a rule without expression"
    for junctor in JUNCTORS:
        for branch in schema.get(junctor, []):
            yield from _find_junctor_errors(branch, schema, f"{path}.{junctor}")
    if "not" in schema:
        yield from _find_junctor_errors(schema["not"], schema, f"{path}.not")
    for name, one in schema.get("properties", {}).items():
        yield from find_structural_errors(one, f"{path}.{name}")
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            yield from find_structural_errors(schema[keyword], f"{path}[]")
    if "default" in schema:
        value = schema["default"]
        if prune(schema, value) != value:
            yield f"{path}: its default has unknown fields"
        for error in make_validator(schema).iter_errors(apply_defaults(schema, value)):
            yield f"{path}: its default is invalid: {error.message}"


def _find_list_errors(schema: dict[str, Any], path: str) -> Iterator[str]:
    kind, how = schema.get("type"), schema.get("x-kubernetes-list-type")
    keys = schema.get("x-kubernetes-list-map-keys")
    if how and (kind != "array" or how not in ("atomic", "set", "map")):
        yield f"{path}: list type {how}"
    if (how == "map") != bool(keys):
        yield f"{path}: list type map and keys go together"
    map_type = schema.get("x-kubernetes-map-type")
    if map_type and (kind != "object" or map_type not in ("granular", "atomic")):
        yield f"{path}: map type {map_type}"
    if how == "map":
        items = schema["items"]
        for key in keys or []:
            one = items.get("properties", {}).get(key, {})
            if one.get("type") not in SCALARS:
                yield f"{path}: key {key} is no scalar"
            if key not in items.get("required", []) and "default" not in one:
                yield f"{path}: key {key} is neither required nor has a default"
    if how == "set":
        items = schema["items"]
        if items.get("type") not in SCALARS and "atomic" not in (
            items.get("x-kubernetes-list-type"),
            items.get("x-kubernetes-map-type"),
        ):
            yield f"{path}: a set of what is not atomic"


def _find_junctor_errors(branch: dict[str, Any], outside: dict[str, Any], path: str) -> Iterator[str]:
    """Junctors may only narrow a schema, except for the types of int-or-string."""
    types_only = outside.get("x-kubernetes-int-or-string") and branch in (
        {"type": "integer"},
        {"type": "string"},
    )
    for keyword in OUTSIDE_JUNCTORS & branch.keys():
        if not types_only:
            yield f"{path}: {keyword}"
    for name, one in branch.get("properties", {}).items():
        if name not in outside.get("properties", {}):
            yield f"{path}: {name} is not outside as well"
        else:
            yield from _find_junctor_errors(one, outside["properties"][name], f"{path}.{name}")


@EACH
def test_schema_is_structural(definition: Crd) -> None:
    for version, schema in list_schemas(definition):
        assert not list(find_structural_errors(schema, version))
        assert schema["type"] == "object"
        assert schema["properties"]["metadata"] == {"type": "object"}


@pytest.mark.parametrize(
    ("schema", "flaw"),
    [
        ({}, ": no type"),
        ({"type": "object", "properties": {"a": {}}}, ".a: no type"),
        ({"type": "array"}, ": items and type array go together"),
        ({"type": "array", "items": {"type": "string"}, "uniqueItems": False}, ": uniqueItems"),
        ({"type": "object", "additionalProperties": False}, ": additionalProperties is false"),
        ({"type": "object", "properties": {}, "additionalProperties": {"type": "string"}},
         ": properties and additionalProperties"),
        ({"type": "string", "anyOf": [{"type": "string"}]}, ".anyOf: type"),
        ({"type": "object", "not": {"properties": {"a": {}}}}, ".not: a is not outside as well"),
        ({"type": "object", "required": ["a"]}, ": required a is no property"),
        ({"type": "string", "default": 1}, ": its default is invalid: 1 is not of type 'string'"),
        ({"type": "object", "default": {"a": 1}}, ": its default has unknown fields"),
        ({"type": "array", "x-kubernetes-list-type": "map", "items": {"type": "object"}},
         ": list type map and keys go together"),
        ({"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["a"],
          "items": {"type": "object", "properties": {"a": {"type": "string"}}}},
         ": key a is neither required nor has a default"),
        ({"type": "array", "x-kubernetes-list-type": "set", "items": {"type": "object"}},
         ": a set of what is not atomic"),
    ],
)  # fmt: skip
def test_structural_errors_are_detected(schema: dict[str, Any], flaw: str) -> None:
    assert list(find_structural_errors(schema)) == [flaw]


@EACH
def test_crd_is_valid_for_kubernetes(definition: Crd) -> None:
    text = definition.to_yaml(crds.LABELS_LINE).replace("@LABELS@", '{"component": "crd"}')
    document = yaml12.parse_yaml(text)
    kubernetes_validate.validate(document, "1.33", strict=True)
    assert document["metadata"]["name"] == definition.name
    stored = [version["name"] for version in document["spec"]["versions"] if version["storage"]]
    assert len(stored) == 1


@EACH
def test_every_field_is_described(definition: Crd) -> None:
    def silent(schema: dict[str, Any], path: str) -> Iterator[str]:
        for name, one in schema.get("properties", {}).items():
            if not one.get("description"):
                yield f"{path}.{name}"
            yield from silent(one, f"{path}.{name}")
        for keyword in ("items", "additionalProperties"):
            if keyword in schema:
                yield from silent(schema[keyword], f"{path}[]")

    for version, schema in list_schemas(definition):
        # a CRD must not describe metadata, which Kubernetes defines itself
        assert list(silent(schema, version)) == [f"{version}.metadata"]


# ---------------------------------------------------------------- custom resources


def prune(schema: dict[str, Any], value: Any) -> Any:
    """Remove unknown fields, as the API server does."""
    if isinstance(value, list):
        return [prune(schema.get("items", {}), one) for one in value]
    if not isinstance(value, dict):
        return value
    known, rest = schema.get("properties", {}), schema.get("additionalProperties")
    keep = schema.get("x-kubernetes-preserve-unknown-fields")
    return {
        name: prune(known.get(name, rest or {}), one) if name in known or rest else one
        for name, one in value.items()
        if name in known or rest or keep
    }


def apply_defaults(schema: dict[str, Any], value: Any) -> Any:
    """Fill in the schema's defaults for missing fields."""
    if isinstance(value, list):
        return [apply_defaults(schema.get("items", {}), one) for one in value]
    if not isinstance(value, dict):
        return value
    known, rest = schema.get("properties", {}), schema.get("additionalProperties") or {}
    missing = {
        name: copy.deepcopy(one["default"]) for name, one in known.items() if "default" in one and name not in value
    }
    return {name: apply_defaults(known.get(name, rest), one) for name, one in (value | missing).items()}


def _validate_pattern(validator: Any, pattern: str, value: Any, schema: Any) -> Iterator[jsonschema.ValidationError]:
    """Go allows `(?i)` after `^`, but Python allows it only at the start."""
    if isinstance(value, str) and not re.search(re.sub(r"^\^\(\?i\)", "(?i)^", pattern), value):
        yield jsonschema.ValidationError(f"{value!r} does not match {pattern!r}")


def _validate_list_keys(
    validator: Any, keys: list[str], value: Any, schema: Any
) -> Iterator[jsonschema.ValidationError]:
    seen = [tuple(one.get(key) for key in keys) for one in value if isinstance(one, dict)]
    if len(set(seen)) < len(seen):
        yield jsonschema.ValidationError(f"two entries have the same {keys}")


FORMATS = jsonschema.FormatChecker(formats=())


@FORMATS.checks("date-time", raises=ValueError)
def _is_date_time(value: object) -> bool:
    return not isinstance(value, str) or ("T" in value and bool(datetime.datetime.fromisoformat(value)))


@FORMATS.checks("byte", raises=binascii.Error)
def _is_base64(value: object) -> bool:
    return not isinstance(value, str) or base64.b64decode(value, validate=True) is not None


@FORMATS.checks("duration")
def _is_duration(value: object) -> bool:
    units = r"[+-]?((\d+(\.\d*)?|\.\d+)(ns|us|µs|ms|s|m|h))+|0"
    return not isinstance(value, str) or re.fullmatch(units, value) is not None


OpenAPI = jsonschema.validators.extend(
    jsonschema.Draft202012Validator, {"pattern": _validate_pattern, "x-kubernetes-list-map-keys": _validate_list_keys}
)


def make_validator(schema: dict[str, Any]) -> Any:
    return OpenAPI(schema, format_checker=FORMATS)


def list_resources(file: str) -> list[Any]:
    """Return each sample manifest with the schema of each version that it can use."""
    return [
        pytest.param(text, schema, id=f"{one.release}-{one.definition.file}-{version}-{number}")
        for one in ALL
        for number, text in enumerate(read_manifests(file, one), 1)
        for version, schema in list_schemas(one.definition)
    ]


def find_error_paths(schema: dict[str, Any], text: str) -> set[str]:
    stored = apply_defaults(schema, prune(schema, yaml12.parse_yaml(text)))
    return {".".join(map(str, error.absolute_path)) for error in make_validator(schema).iter_errors(stored)}


@pytest.mark.parametrize(("text", "schema"), list_resources("valid.yaml"))
def test_valid_resource_is_accepted(text: str, schema: dict[str, Any]) -> None:
    assert not find_error_paths(schema, text)
    manifest = yaml12.parse_yaml(text)
    assert prune(schema, manifest)["spec"] == manifest["spec"], "a field is not known"


@pytest.mark.parametrize(("text", "schema"), list_resources("invalid.yaml"))
def test_invalid_resource_is_rejected_at_the_field(text: str, schema: dict[str, Any]) -> None:
    place = re.search(r"^# wrong at (\S+):", text, re.MULTILINE)
    assert place
    assert find_error_paths(schema, text) == {place[1].replace("(top)", "")}


@pytest.mark.parametrize("source", [source.stem for source in SOURCES])
def test_every_kind_has_resources(source: str) -> None:
    valid, invalid = (
        (RESOURCES / source / file).read_text("utf-8").split("---\n") for file in ("valid.yaml", "invalid.yaml")
    )
    assert len(valid) >= 2
    assert len(invalid) >= 4
    served = {
        (f"{one.definition.body['spec']['group']}/{version}", one.definition.kind)
        for one in ALL
        if one.source == source
        for version, _ in list_schemas(one.definition)
    }
    for text in valid + invalid:
        manifest = yaml12.parse_yaml(text)
        assert (manifest["apiVersion"], manifest["kind"]) in served


# ---------------------------------------------------------------- the expansion that ships


@pytest.mark.parametrize("release", RELEASES)
def test_generated_crds_match_their_sources(release: str) -> None:
    found = crds.load_crds(release)
    assert [(one.file, one.name, one.kind) for one in found] == [
        (one.file, one.name, one.kind) for one in crd_expansion.load_all_crds(release)
    ]
    for one in found:
        assert one.text.count("@LABELS@") <= 1
        document = yaml12.parse_yaml(one.text.replace("@LABELS@", json.dumps(dict(one.labels))))
        assert document["metadata"]["name"] == one.name
        assert document["metadata"]["labels"] == one.labels
        assert one.labels["component"] == "crd"


def test_identical_crds_are_stored_once() -> None:
    texts = [path.read_text("utf-8") for path in crds.EXPANDED_DIRECTORY.rglob("crd-*.yaml")]
    assert len(set(texts)) == len(texts)


def test_compact_lists_stay_compact() -> None:
    lines = sum(len(path.read_text("utf-8").splitlines()) for path in crds.SOURCE_DIRECTORY.glob("*.yaml"))
    assert lines < 2500


# ---------------------------------------------------------------- what a set of values installs

INSTALLED = yaml12.parse_yaml((RESOURCES / "installed.yaml").read_text("utf-8"))


@pytest.mark.parametrize("case", INSTALLED, ids=lambda case: case["title"])
def test_chart_installs_the_expected_crds(case: dict[str, Any]) -> None:
    chart = chartgen.compile(case["values"], strict=False)
    found = [one for one in chart.documents if one.kind == "CustomResourceDefinition"]
    assert [one.template for one in found] == [
        one.file for one in crds.load_crds(RELEASES[-1]) if one.when in case["installs"]
    ]
    for one in found:
        # what identifies a definition is what its text says
        assert one.identity == replace(one, head=one.data, text="").identity


# ---------------------------------------------------------------- the notation

SHARED = """\
columns: {age: Age date .metadata.creationTimestamp}
annotations: {plain: {a: b}}
deprecation: "{version} of {kind} is old, use {stored}."
types: |
  Name string 1..8 /^[a-z]+$/  # A name.
"""
HEAD = """\
kind: Thing
about: A thing.
crds:
  - file: crd-things.yaml
    when: connect-inject
    name: things.example.com
    versions: {v1: stored}
    annotations: plain
"""


def parse_notation(folder: Path, fields: str, more: str = "", head: str = HEAD, release: str = "2.0") -> Crd:
    (folder / "_shared.yaml").write_text(SHARED)
    block = "".join(f"  {line}\n" for line in fields.splitlines())
    (folder / "things.yaml").write_text(f"{head}{more}fields: |\n{block}")
    (definition,) = load_crds(folder / "things.yaml", release)
    return definition


def get_properties(folder: Path, fields: str, more: str = "", release: str = "2.0") -> dict[str, Any]:
    (_, schema), *_ = list_schemas(parse_notation(folder, fields, more, release=release))
    return {name: one for name, one in schema["properties"].items() if name not in ("apiVersion", "kind", "metadata")}


@pytest.mark.parametrize("case", yaml12.parse_yaml((RESOURCES / "notation.yaml").read_text("utf-8")),
                         ids=lambda case: case["line"].splitlines()[0])  # fmt: skip
def test_notation_expands_to_the_expected_schema(tmp_path: Path, case: dict[str, Any]) -> None:
    (schema,) = get_properties(tmp_path, case["line"]).values()
    assert schema == case["schema"]


@pytest.mark.parametrize("case", yaml12.parse_yaml((RESOURCES / "unreadable.yaml").read_text("utf-8")),
                         ids=lambda case: case["says"])  # fmt: skip
def test_invalid_notation_is_rejected(tmp_path: Path, case: dict[str, Any]) -> None:
    with pytest.raises(NotationError) as caught:
        parse_notation(tmp_path, case["fields"], case.get("more", ""))
    assert str(caught.value) == case["says"]


def test_types_can_be_extended_and_have_required_fields(tmp_path: Path) -> None:
    types = "types: |\n  Base object  # Base.\n    a! string\n    b integer\n"
    (extended,) = get_properties(tmp_path, "x [Base] # Both.\n  b! string\n  c boolean", types).values()
    assert extended["description"] == "Both."
    assert extended["items"]["required"] == ["a", "b"]
    assert [one["type"] for one in extended["items"]["properties"].values()] == [
        "string",
        "string",
        "boolean",
    ]


def test_named_defaults_are_resolved(tmp_path: Path) -> None:
    more = "defaults:\n  start: {size: 1}\n"
    fields = get_properties(tmp_path, "a object = $start\n  size integer\nb string = $group", more)
    assert fields["a"]["default"] == {"size": 1}
    assert fields["b"]["default"] == "example.com"


def test_versions_columns_and_names_are_expanded(tmp_path: Path) -> None:
    head = HEAD.replace("{v1: stored}", "{v1: stored, v1beta1: served deprecated, v1alpha1: unserved}")
    head = head.replace("crds:", "scope: Cluster\ncolumns: [age, Size integer .spec.size priority 1]\ncrds:")
    definition = parse_notation(
        tmp_path, "spec object\nstatus object", "", head + "    short: [th]\n    singular: one\n"
    )
    spec = definition.body["spec"]
    assert spec["scope"] == "Cluster"
    assert spec["names"] == {
        "kind": "Thing", "listKind": "ThingList", "plural": "things", "singular": "one", "shortNames": ["th"],
    }  # fmt: skip
    v1, beta, alpha = spec["versions"]
    assert (v1["served"], v1["storage"], beta["served"], beta["storage"], alpha["served"]) == (
        True, True, True, False, False,
    )  # fmt: skip
    assert beta["deprecationWarning"] == "v1beta1 of Thing is old, use v1."
    assert v1["subresources"] == {"status": {}}
    assert v1["additionalPrinterColumns"][1] == {
        "name": "Size", "type": "integer", "jsonPath": ".spec.size", "priority": 1,
    }  # fmt: skip


def test_fields_and_types_can_depend_on_the_consul_version(tmp_path: Path) -> None:
    types = "types: |\n  Size until:2.0 integer\n  Size since:2.1 string\n"
    fields = "a! since:2.1 string\nb until:2.0 boolean\nc Size\nd object\n  e since:2.1 string\n  f string"
    old, new = (get_properties(tmp_path, fields, types, release) for release in ("2.0", "2.1"))
    assert (list(old), list(old["d"]["properties"]), old["c"]) == (
        ["b", "c", "d"],
        ["f"],
        {"type": "integer"},
    )
    assert (list(new), list(new["d"]["properties"]), new["c"]) == (
        ["a", "c", "d"],
        ["e", "f"],
        {"type": "string"},
    )


def test_fields_can_depend_on_the_api_version(tmp_path: Path) -> None:
    head = HEAD.replace("{v1: stored}", "{v1: stored, v1beta1: served}")
    definition = parse_notation(tmp_path, "spec in:v1 string 1..\nspec in:v1beta1 string", head=head)
    assert [schema["properties"]["spec"] for _, schema in list_schemas(definition)] == [
        {"type": "string", "minLength": 1},
        {"type": "string"},
    ]


def test_crds_can_depend_on_the_consul_version(tmp_path: Path) -> None:
    entry = HEAD.partition("crds:\n")[2]
    old, new = (
        entry.replace("things", "old") + '    until: "2.0"\n',
        entry.replace("things", "new") + '    since: "2.1"\n',
    )
    head = HEAD.partition("  - file")[0]
    assert parse_notation(tmp_path, "spec object", head=head + old + new, release="2.0").file == "crd-old.yaml"
    assert parse_notation(tmp_path, "spec object", head=head + old + new, release="2.1").file == "crd-new.yaml"
    (tmp_path / "things.yaml").write_text('since: "2.1"\n' + (tmp_path / "things.yaml").read_text())
    assert load_crds(tmp_path / "things.yaml", "2.0") == []


GATEWAY_API = ["gatewayclasses", "gateways", "httproutes", "referencegrants"]


def list_crds(values):
    """Return the names of a chart's CRDs, and whether the injector watches TCPRoute."""
    chart = chartgen.compile({"global": {"crds": {"existing": ""}}, **values})
    found = [data for _, data in chart.objects() if data["kind"] == "CustomResourceDefinition"]
    return {data["metadata"]["name"] for data in found}, "-enabe-tcp-route" in chart.manifests()


def test_chart_omits_existing_crds():
    there = [f"{name}.gateway.networking.k8s.io" for name in GATEWAY_API]
    listed = "".join(
        f"customresourcedefinition.apiextensions.k8s.io/{name}\n" for name in [*there, "meshes.consul.hashicorp.com"]
    )
    every, _ = list_crds({})
    assert list_crds({"global": {"crds": {"existing": listed}}}) == (every - {*there}, True)
    by_others = {"apiGateway": {"manageExternalCRDs": False}}
    assert list_crds({"global": {"crds": {"existing": listed}}, "connectInject": by_others})[1] is False
    listed += "tcproutes.gateway.networking.k8s.io\n"
    assert list_crds({"global": {"crds": {"existing": listed}}, "connectInject": by_others})[1] is True
