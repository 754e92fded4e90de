"""Bad input becomes a finding about that input, and a bug surfaces as a bug."""

import json

import pytest

from chartgen import manifests
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.kubernetes.formats import parse_quantity
from chartgen.transforms import Transforms, patch_files
from chartgen.values import source

SMALL = {"connectInject": {"enabled": False}}


def check_with_patches(content, values=SMALL):
    text = json.dumps(content)
    alterations = Transforms(
        patches=(patch_files.parse_patch_file(source.read_text(text.encode(), "mine.yaml"), text),)
    )
    return pipeline.run_pipeline(pipeline.load_values(values), Options(transforms=alterations))


def make_job(command):
    container = {"name": "main", "image": "busybox:1.37", "command": ["sh", "-c", command]}
    spec = {"template": {"spec": {"restartPolicy": "Never", "containers": [container]}}}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "mine"}, "spec": spec}


def list_errors(result):
    return [(finding.code, finding.spans[0].source) for finding in result.findings if finding.severity == "error"]


@pytest.mark.parametrize("error", [AttributeError, KeyError, TypeError, ValueError])
def test_internal_error_is_not_blamed_on_a_patch(monkeypatch, error):
    def fail(*_, **__):
        raise error

    monkeypatch.setattr(manifests, "check_rendered_objects", fail)
    with pytest.raises(error):
        check_with_patches({"objects": [make_job("true")]})


@pytest.mark.parametrize(
    ("kind", "operation"),
    [
        ("StatefulSet", {"op": "replace", "path": "/spec/template/spec/volumes", "value": "text"}),
        ("StatefulSet", {"op": "replace", "path": "/spec/template/spec/containers", "value": [None]}),
        ("StatefulSet", {"op": "replace", "path": "/spec/template/metadata", "value": [1]}),
        ("Service", {"op": "remove", "path": "/spec"}),
        ("RoleBinding", {"op": "remove", "path": "/roleRef"}),
    ],
)
def test_malformed_patched_object_is_reported_at_the_patch(kind, operation):
    result = check_with_patches({"patches": [{"kind": kind, "name": "server", "json": [operation]}]})
    assert set(list_errors(result)) == {("refused-by-kubernetes", "mine.yaml")}


@pytest.mark.parametrize(
    "values",
    [
        {"client": {"enabled": True, "livenessProbe": "x"}},
        {"pods": {"defaults": {"env": [1]}}},
        {"pods": {"defaults": {"volumes": {"a": [1]}}}},
        {"pods": {"server": {"labels": 7}}},
        {"server": {"resources": {"limits": {"memory": {"a": [1]}}}}},
        {"pods": {"server": {"labels": "x"}}},
        {"server": {"extraContainers": {"a": [1]}}},
        {"server": {"ports": {"serflan": {"port": [{"a": 1}]}}}},
        {"global": {"enterpriseLicense": {"secretName": [1], "secretKey": "key"}}},
    ],
)
def test_wrong_type_in_lenient_mode_is_reported_without_a_traceback(values):
    result = pipeline.run_pipeline(pipeline.load_values([SMALL, values]), Options(strict=False))
    codes = {finding.code for finding in result.findings}
    assert codes & {"refused-by-kubernetes", "bad-pods"}
    assert "template-error" not in codes
    assert result.chart is None or (result.chart.files and result.chart.manifests())


def test_extra_workload_that_is_not_restricted_gets_a_warning():
    result = check_with_patches({"objects": [make_job("true")]}, {**SMALL, "pods": {"restricted": True}})
    (warning,) = (finding for finding in result.findings if finding.code == "pod-not-restricted")
    assert (result.chart is not None, warning.spans[0].source) == (True, "mine.yaml")


def test_restricted_pods_must_also_meet_the_baseline_standard():
    context = {"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]}
    values = {**SMALL, "pods": {"restricted": True, "server": {"securityContext": context}}}
    (warning,) = pipeline.run_pipeline(pipeline.load_values(values), Options()).findings
    assert warning.code == "pod-not-restricted"
    assert warning.message.endswith("the pod sets an unsafe sysctl")


def test_restricted_pods_may_mount_an_image():
    volume = {"name": "tools", "image": {"reference": "busybox:1.37"}}
    values = {**SMALL, "pods": {"restricted": True, "server": {"volumes": [volume]}}}
    findings = pipeline.run_pipeline(pipeline.load_values(values), Options()).findings
    assert "pod-not-restricted" not in [finding.code for finding in findings]


def test_escaped_variable_is_not_a_reference():
    assert list_errors(check_with_patches({"objects": [make_job("echo $$(FOO)")]})) == []
    result = check_with_patches({"objects": [make_job("echo $$$(FOO)")]})
    assert [each.hint for each in result.findings if each.severity == "error"] == ["the reference is in mine.yaml"]


def test_patch_that_doubles_an_object_again_and_again_is_rejected():
    copies = [{"op": "copy", "from": "/spec", "path": f"/spec/x{number}"} for number in range(26)]
    result = check_with_patches({"patches": [{"kind": "StatefulSet", "name": "server", "json": copies}]})
    assert [each.expected for each in result.findings if each.code == "patch-fails"] == [
        "at most 20000 values in the object"
    ]


def test_equal_quantities_compare_equal():
    assert all(
        parse_quantity(f"{millis}m") == parse_quantity(millis / 1000) == parse_quantity(f"{millis}e-3")
        for millis in range(1, 1001)
    )
    assert parse_quantity("1.1Gi") == parse_quantity("1126.4Mi") > parse_quantity("1.1G")
