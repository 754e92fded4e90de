"""Severities follow from how certain a finding is."""

from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.mesh.reader import read_manifests
from chartgen.mesh.runner import check_objects
from tests.support.mesh import (
    check_manifests,
    list_codes,
    make_deployment,
    make_installation,
    make_resource,
    make_service,
)
from tests.support.resources import ENTERPRISE

TWO_PORTS = (
    f"{make_deployment('web')}          ports: [{{name: a, containerPort: 80}}, {{name: b, containerPort: 81}}]\n"
)


def test_missing_object_is_an_error_only_in_a_whole_cluster() -> None:
    text = make_deployment("web")
    (warning,) = check_manifests(text)
    live = ObjectSet((MeshObject(object_.data) for object_ in read_manifests("", text).objects), is_complete=True)
    ((_, error),) = check_objects(live, make_installation()).findings
    assert (warning.severity, error.severity, error.code) == ("warning", "error", warning.code)


def test_finding_of_one_consul_version_is_a_warning_if_the_version_is_unknown() -> None:
    text = TWO_PORTS + make_service("web")
    assert list_codes(text, consul="2.1") == ["error multiport-disabled"]
    (finding,) = check_manifests(text, consul=None)
    assert finding.severity == "warning" and "pass --consul" in finding.hint
    assert list_codes(make_resource("Mesh", "wrong"), consul=None) == ["error resource-rejected"]


def test_service_in_another_namespace_does_not_select_a_pod() -> None:
    def in_namespace(text: str, namespace: str) -> str:
        return text.replace("  name: web\n", f"  name: web\n  namespace: {namespace}\n", 1)

    workload = in_namespace(make_deployment("web"), "shop")
    assert list_codes(workload + in_namespace(make_service("web"), "shop")) == []
    assert list_codes(workload + make_service("web")) == []
    assert list_codes(workload + in_namespace(make_service("web"), "other")) == list_codes(workload) != []


def set_namespace(text: str, namespace: str) -> str:
    return text.replace("metadata:\n", f"metadata:\n  namespace: {namespace}\n", 1)


def test_resource_without_a_namespace_may_update_one_with_a_namespace() -> None:
    text = make_resource("ServiceDefaults", "web")
    texts = {"a.yaml": text, "b.yaml": set_namespace(text, "shop")}
    objects = ObjectSet(object_ for name in texts for object_ in read_manifests(name, texts[name]).objects)
    assert check_objects(objects, make_installation()).findings == ()
    assert list_codes("".join(texts.values())) == ["warning resource-duplicate"]
    assert "error resource-duplicate" in list_codes("".join(texts.values()) + set_namespace(text, "other"))


def test_resource_without_a_namespace_may_configure_a_service_in_any_namespace() -> None:
    router = make_resource("ServiceRouter", "web")
    http, tcp = (make_resource("ServiceDefaults", "web", f"{{protocol: {name}}}") for name in ("http", "tcp"))
    assert list_codes(set_namespace(router, "shop") + http, ENTERPRISE) == []
    assert list_codes(router + set_namespace(http, "shop"), ENTERPRISE) == []
    assert list_codes(router + set_namespace(tcp, "default"), ENTERPRISE) == []
    assert list_codes(router + tcp, ENTERPRISE) == ["error protocol-not-http"]


def test_annotation_that_gets_the_pod_rejected_is_not_reported_as_unused() -> None:
    codes = list_codes(make_deployment("web", connect_service="a,b", enable_metrics_merging="true"))
    assert "error multi-service-feature" in codes and "warning annotation-unused" not in codes
