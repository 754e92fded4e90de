"""Tracking which values are read, for skipped rules, cached documents and tracing objects to values."""

from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from chartgen import Rejected, explain, render, schema
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.render import RenderResult
from chartgen.render.template_cache import TemplateCache
from chartgen.schema import fast_validator
from chartgen.schema.facts import _RESOURCE_KEYS, Facts
from chartgen.values import source
from chartgen.values.access_tracking import InvalidValueError, create_view, paths_overlap
from tests.support.checked import check_sources
from tests.support.sampling import sample_size

SECTIONS = {"a": {"b": {}}}


def render_values(given: dict[str, Any]) -> RenderResult:
    found = check_sources([source.read_mapping(given)], strict=False)
    return render.render_components(found.view, found.facts)


def test_only_the_leaf_is_recorded() -> None:
    seen = create_view({"a": {"b": {"c": 1, "d": [2]}}}, SECTIONS)
    assert seen.reads.track_reads(lambda: seen["a"]["b"]["c"]) == (1, {("a", "b", "c")})
    assert seen.reads.track_reads(lambda: seen["a"]["b"]["d"][0]) == (2, {("a", "b", "d")})
    # the absence of a key is also a read
    assert seen.reads.track_reads(lambda: seen["a"].get("x")) == (None, {("a", "x")})
    assert seen.reads.track_reads(lambda: list(seen["a"]["b"]))[1] == {("a", "b")}


def test_reads_of_a_fact_count_for_each_caller() -> None:
    known = Facts(schema.create_values_view(schema.fill_removed_defaults(schema.load_defaults())))
    first = known.values.reads.track_reads(lambda: known.tls_init)[1]
    assert ("global", "tls", "enabled") in first
    assert known.values.reads.track_reads(lambda: known.tls_init)[1] == first


def test_invalid_value_is_hidden_but_its_siblings_are_readable() -> None:
    seen = create_view({"a": {"b": {"c": 1, "d": 2}, "e": 3}}, SECTIONS, {("a", "b", "c", 0), ("a", "x")})
    assert seen["a"]["b"]["d"] == 2
    for read in (lambda: seen["a"]["b"]["c"], lambda: seen["a"]["x"]):
        with pytest.raises(InvalidValueError):
            read()
    # iteration yields only valid values
    assert dict(seen["a"]["b"]) == {"d": 2}


@pytest.mark.parametrize(
    ("text", "found", "waiting"),
    [
        # a typo hides no contradiction
        ("server: {replicas: 2, replica: 3}\nui: {enbled: true}\nglobal: {peering: {enabled: true}}\n",
         {"unknown-key", "peering-without-mesh-gateway", "peering-without-tls"}, set()),
        # the intended key is not validated with its default
        ("server: {bootstrapExpect: 3, replcias: 3}\n", {"unknown-key"}, {"bootstrap-expect-above-replicas"}),
        ("server: {bootstrapExpect: 3}\n", {"bootstrap-expect-above-replicas"}, set()),
        ("server: 3\nglobal: {peering: {enabled: true}}\n",
         {"section-not-a-map", "peering-without-tls"}, {"server-replicas-even"}),
    ],
)  # fmt: skip
def test_one_mistake_hides_no_other(text: str, found: set[str], waiting: set[str]) -> None:
    result = check_sources([source.read_text(text, "values.yaml")])
    told = {one.code for one in result.findings}
    assert found <= told
    assert not waiting & told
    assert not waiting & result.reads.keys()
    assert "rules-wait" in told or not waiting


def test_skipped_rules_are_reported_in_one_note() -> None:
    (note,) = [
        one
        for one in check_sources([source.read_mapping({"server": {"replicas": "x"}})]).findings
        if one.severity == "note"
    ]
    assert note.message == "some checks were skipped because server.replicas is invalid"
    assert not note.spans


CHANGES = st.sampled_from(
    [
        ("server", "replicas", 5),
        ("ui", "enabled", False),
        ("client", "enabled", True),
        ("global", "datacenter", "dc7"),
        ("global", "logLevel", "debug"),
        ("syncCatalog", "enabled", True),
        ("connectInject", "logLevel", "warn"),
        ("global", "name", "other"),
        ("dns", "enabled", False),
        ("server", "affinity", None),
        ("server", "extraConfig", '{"log_level": "TRACE"}'),
    ]
)


@pytest.mark.slow
@settings(max_examples=sample_size(25), deadline=None, suppress_health_check=[HealthCheck.too_slow])
@given(st.lists(st.lists(CHANGES, max_size=4), min_size=2, max_size=4))
def test_cached_results_equal_a_fresh_render(runs: list[list[tuple[str, str, Any]]]) -> None:
    for run in runs:
        given: dict[str, Any] = {}
        for section, key, value in run:
            given.setdefault(section, {})[key] = value
        with_cache = render_values(given)
        with pytest.MonkeyPatch.context() as patched:
            patched.setattr(render, "_CACHE", TemplateCache())
            without = render_values(given)
        assert [(one.template, one.data, one.reads) for one in with_cache.documents] == [
            (one.template, one.data, one.reads) for one in without.documents
        ]
        assert with_cache.text_files == without.text_files


def test_documents_whose_values_have_not_changed_are_reused() -> None:
    before, after = render_values({}), render_values({"server": {"replicas": 3}})
    kept = {one.template for one in after.documents if any(one is other for other in before.documents)}
    assert "server-statefulset.yaml" not in kept
    assert {"ui-service.yaml", "connect-inject-deployment.yaml"} <= kept
    changed = ("server", "replicas")
    assert {
        one.template for one in before.documents if any(paths_overlap(read, changed) for read in one.reads)
    }.isdisjoint(kept)


def test_resources_keys_match_the_schema() -> None:
    whole = schema.load_validation_schema()
    part = {"name": "a", "resources": {"limits": {"cpu": 1}}}
    held: set[str] = set()

    def walk(shape: Any, below: Any) -> None:
        for key, inner in shape["properties"].items():
            if key in below:
                walk(inner, below[key])
            elif key == "resources" or any(
                fast_validator.matches_schema(value, inner, whole["$defs"])
                for value in (part, [part], {"resources": {}}, {"server": {"resources": {}}})
            ):
                held.add(key)

    walk(whole, schema.load_sections())
    held -= {path.rpartition(".")[2] for path in schema.list_unsupported_sections()}
    # the rest is configuration of other programs
    assert {key for key in held if not key.endswith("Config")} == _RESOURCE_KEYS


@pytest.mark.parametrize(
    ("what", "field", "lines"),
    [
        ("StatefulSet/consul-server", "", ["server.replicas  3  values.yaml:1"]),
        ("statefulset/RELEASE-consul-server", "spec.replicas", ["server.replicas  3     values.yaml:1", "global.enabled"]),
        ("Service/RELEASE-consul-ui", "spec.ports[0].port", ["ui.service.port.http"]),
    ],
)  # fmt: skip
def test_object_is_traced_back_to_its_values(what: str, field: str, lines: list[str]) -> None:
    result = check_sources([source.read_text("server: {replicas: 3}\n", "values.yaml")], strict=False)
    told = explain.explain_as_text(what, result, field)
    assert [line for line in lines if line not in told] == []


@pytest.mark.parametrize(
    ("what", "field", "code"),
    [
        ("StatefulSet/nothing", "", "unknown-object"),
        ("Deployment/consul-server", "", "unknown-object"),
        ("StatefulSet/consul-server", "spec.nothing", "unknown-field"),
        ("server.replicas", "spec", "unknown-object"),
    ],
)
def test_unknown_object_or_field_is_rejected(what: str, field: str, code: str) -> None:
    with pytest.raises(Rejected) as rejected:
        explain.explain_as_text(what, check_sources([]), field)
    assert [one.code for one in rejected.value.diagnostics] == [code]


def test_loaded_values_compile_with_any_options() -> None:
    read = pipeline.load_values({"server": {"replicas": 3}, "nothing": 1})
    assert pipeline.compile_sources(read, Options(strict=False, version="2.0.0")).version == "2.0.0"
    with pytest.raises(Rejected):
        pipeline.compile_sources(read, Options())
