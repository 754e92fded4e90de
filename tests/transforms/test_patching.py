"""Applying patches, verified with Helm's engine, and reporting patches that fail."""

import json
import time
from pathlib import Path

import pytest
import yaml

from chartgen.chart import Chart
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Rejected
from chartgen.kubernetes import fields
from chartgen.publishing import rebuild
from chartgen.render.document import Document
from chartgen.transforms import Transforms, json_patch, patching
from chartgen.transforms.images import ImageRewrite
from chartgen.transforms.strategic_merge import DELETED, PatchError, apply_merge_patch
from tests.support import compiled
from tests.support.commands import run_chartgen
from tests.support.patches import (
    REFUSED,
    compile_with_patches,
    list_patch_findings,
    make_patch_file,
    read_patches,
    render_with_helm,
)
from tests.support.paths import ROOT

EXAMPLE = ROOT / "examples" / "patches" / "patches.yaml"


def test_only_patched_objects_change(tmp_path: Path) -> None:
    before = render_with_helm(pipeline.compile_sources(pipeline.load_values({}), Options()), tmp_path / "a")
    after = render_with_helm(compile_with_patches(EXAMPLE.read_text()), tmp_path / "b")
    servers, injector = ("StatefulSet", "mesh-consul-server"), ("Deployment", "mesh-consul-connect-injector")
    assert {key for key in before if before[key] != after[key]} == {servers, injector}
    pod, old = (one[servers]["spec"]["template"]["spec"] for one in (after, before))
    assert pod.pop("runtimeClassName") == "gvisor"
    assert pod["containers"][0]["env"].pop() == {"name": "GOMAXPROCS", "value": "2"}
    assert pod == old
    assert after[injector]["spec"]["template"]["metadata"]["annotations"].pop("team") == "platform"
    assert after[injector] == before[injector]


def test_install_time_expressions_are_preserved(tmp_path: Path) -> None:
    text = """
patches:
  - kind: StatefulSet
    name: consul-server
    merge:
      metadata:
        labels: {team: "{{ .Release.Namespace }}-{{ .Release.Name }}"}
      spec:
        template:
          spec:
            containers:
              - name: consul
                envFrom:
                  - configMapRef: {name: '{{ include "consul.fullname" . }}-server-config'}
                command: ["{{ with secret \\"a\\" }}{{ .Data }}"]
"""
    servers = render_with_helm(compile_with_patches(text), tmp_path)[("StatefulSet", "mesh-consul-server")]
    assert servers["metadata"]["labels"]["team"] == "consul-mesh"
    assert servers["metadata"]["labels"]["release"] == "mesh"
    container = servers["spec"]["template"]["spec"]["containers"][0]
    assert container["envFrom"] == [{"configMapRef": {"name": "mesh-consul-server-config"}}]
    assert container["command"] == ['{{ with secret "a" }}{{ .Data }}']
    assert servers["spec"]["serviceName"] == "mesh-consul-server"


def test_chart_stores_its_patches_and_verifies(tmp_path: Path) -> None:
    chart = compile_with_patches(EXAMPLE.read_text(), images=ImageRewrite("registry.example.com"))
    made = chart.publish(tmp_path)
    assert (made.folder / "patches" / "1.yaml").read_text() == EXAMPLE.read_text()
    assert rebuild.verify_chart(str(made.archive)).findings == ()
    (made.folder / "patches" / "1.yaml").write_text(EXAMPLE.read_text().replace("gvisor", "kata"))
    files = {finding.spans[0].source for finding in rebuild.verify_chart(str(made.folder)).findings}
    assert f"{made.folder}/templates/server-statefulset.yaml" in files


def test_patch_files_apply_in_order() -> None:
    first, second = (
        read_patches(f"patches: [{{kind: StatefulSet, name: server, merge: {{spec: {{minReadySeconds: {number}}}}}}}]")
        for number in (1, 2)
    )
    chart = pipeline.compile_sources(pipeline.load_values({}), Options(transforms=Transforms(patches=(first, second))))
    (servers,) = (data for _, data in chart.objects() if data["kind"] == "StatefulSet")
    assert servers["spec"]["minReadySeconds"] == 2
    assert sorted(name for name in chart.files if name.startswith("patches/")) == [
        "patches/1.yaml",
        "patches/2.yaml",
    ]


def test_images_added_by_patches_are_mirrored() -> None:
    text = (
        "patches: [{kind: StatefulSet, name: server, merge: {spec: {template: {spec: {containers: "
        "[{name: a, image: 'example/a:1.0.0'}]}}}}}]"
    )
    chart = compile_with_patches(text, images=ImageRewrite("registry.example.com"))
    (servers,) = (data for _, data in chart.objects() if data["kind"] == "StatefulSet")
    assert servers["spec"]["template"]["spec"]["containers"][-1]["image"] == "registry.example.com/example/a:1.0.0"


def test_patched_configuration_restarts_pods(tmp_path: Path) -> None:
    text = "patches: [{kind: ConfigMap, name: server-config, merge: {data: {extra.json: '%s'}}}]"

    def checksums(chart: Chart) -> dict[str, str]:
        return {
            data["metadata"]["name"]: data["spec"]["template"]["metadata"]["annotations"][key]
            for _, data in chart.objects()
            if data["kind"] in ("StatefulSet", "Deployment")
            for key in data["spec"]["template"]["metadata"].get("annotations", {})
            if "checksum" in key
        }

    plain, first, second = (
        checksums(pipeline.compile_sources(pipeline.load_values({}), Options())),
        checksums(compile_with_patches(text % "{}")),
        checksums(compile_with_patches(text % '{"log_level": "WARN"}')),
    )
    servers = "consul-consul-server"
    assert len({plain[servers], first[servers], second[servers]}) == 3
    assert {name for name in plain if plain[name] != first[name]} == {servers}


def test_patch_can_delete_an_object(tmp_path: Path) -> None:
    text = "patches: [{kind: PodDisruptionBudget, name: server, merge: {$patch: delete}}]"
    assert ("PodDisruptionBudget", "mesh-consul-server") not in render_with_helm(compile_with_patches(text), tmp_path)
    needed = "patches:\n  - kind: ConfigMap\n    name: server-config\n    merge: {$patch: delete}\n"
    assert list_patch_findings(needed) == [("dangling-reference", 4)]


@pytest.mark.parametrize(
    ("patch", "found"),
    [
        ("kind: StatefulSet\n    name: servers\n    merge: {spec: {replicas: 3}}", "patch-without-object"),
        ("kind: Statefulset\n    name: server\n    merge: {spec: {replicas: 3}}", "patch-without-object"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {replicas: 1}}", "patch-changes-nothing"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: remove, path: /spec/nothing}]", "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: test, path: /spec/replicas, value: 7}]", "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: replace, path: /spec/a/b, value: 7}]", "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: move, path: /spec/a, from: /spec/b}]", "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: text}", "refused-by-kubernetes"),
        ("kind: StatefulSet\n    name: server\n    merge: {metadata: {name: b}}", "patch-renames"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: replace, path: '', value: 1}]", "patch-renames"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {$patch: remove}}", "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {$setElementOrder/a: [b]}}", "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {template: {spec: {volumes: [{emptyDir: {}}]}}}}",
         "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {template: {spec: {tolerations: [{$patch: delete}]}}}}",
         "patch-fails"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {template: {spec: {nodeSelector: {a b: c}}}}}",
         "refused-by-kubernetes"),
        ("kind: StatefulSet\n    name: server\n    merge: {spec: {template: {spec: {serviceAccountName: nobody}}}}",
         "dangling-reference"),
        ("kind: StatefulSet\n    name: server", "bad-patch"),
        ("kind: StatefulSet\n    merge: {spec: {replicas: 3}}", "bad-patch"),
        ("kind: StatefulSet\n    name: server\n    merge: {}", "bad-patch"),
        ("kind: StatefulSet\n    name: server\n    json: {}", "bad-patch"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: put, path: /spec}]", "bad-patch"),
        ("kind: StatefulSet\n    name: server\n    json: [{op: add, path: spec, value: 1}]", "bad-patch"),
        ("kind: StatefulSet\n    name: server\n    json: [text]", "bad-patch"),
        ("kind: StatefulSet\n    name: server\n    merge: {a: b}\n    path: x", "bad-patch"),
    ],
)  # fmt: skip
def test_failing_patch_is_reported_with_its_line(patch: str, found: str) -> None:
    for code, line in list_patch_findings(f"# a comment\npatches:\n  - {patch}\n"):
        assert code == found
        assert 3 <= line <= 6


def compile_case(name: str, way: str) -> Chart:
    return compile_with_patches(make_patch_file(name, way), {})


@pytest.mark.parametrize("name", REFUSED)
def test_invalid_patched_object_is_rejected(name: str) -> None:
    with pytest.raises(Rejected) as caught:
        compile_case(name, "refused")
    errors = [finding for finding in caught.value.diagnostics if finding.severity == "error"]
    assert errors
    for finding in errors:
        assert finding.spans and finding.spans[0].source == "patches.yaml", finding
    assert "refused-by-kubernetes" in {finding.code for finding in errors}


@pytest.mark.parametrize("name", REFUSED)
def test_valid_patched_object_is_accepted(name: str) -> None:
    compile_case(name, "admitted")


@pytest.mark.parametrize("text", ["{}", "patches: {}", "patches: []", "patches: [1]", "patch: [{kind: a, name: b}]"])
def test_malformed_patch_file_is_rejected(text: str) -> None:
    with pytest.raises(Rejected) as caught:
        read_patches(text)
    assert {finding.code for finding in caught.value.diagnostics} == {"bad-patch"}


def test_all_findings_are_reported_in_one_run() -> None:
    text = """\
patches:
  - {kind: StatefulSet, name: nobody, merge: {spec: {replicas: 2}}}
  - {kind: StatefulSet, name: server, merge: {spec: {replicas: 1}}}
  - {kind: StatefulSet, name: server, json: [{op: remove, path: /spec/x}]}
"""
    assert list_patch_findings(text) == [("patch-without-object", 2), ("patch-changes-nothing", 3), ("patch-fails", 4)]


def test_names_match_with_or_without_prefix_and_by_glob() -> None:
    for name in ("server", "consul-server", "RELEASE-consul-server", "ser*"):
        assert compile_with_patches(
            f"patches: [{{kind: StatefulSet, name: {name}, merge: {{spec: {{minReadySeconds: 5}}}}}}]"
        )
    everywhere = compile_with_patches(
        "patches: [{kind: Deployment, name: '*', merge: {metadata: {labels: {team: a}}}}]"
    )
    deployments = [data for _, data in everywhere.objects() if data["kind"] == "Deployment"]
    assert len(deployments) > 1
    assert all(data["metadata"]["labels"]["team"] == "a" for data in deployments)
    assert compile_with_patches(
        "patches: [{kind: StatefulSet, name: mesh-server, merge: {spec: {minReadySeconds: 5}}}]",
        {"global": {"name": "mesh"}},
    )


def test_objects_patched_together_share_no_data() -> None:
    text = """
patches:
  - kind: Deployment
    name: "*"
    json:
      - {op: add, path: /metadata/annotations, value: {}}
      - {op: copy, from: /metadata/name, path: /metadata/annotations/of}
"""
    for _, data in compile_with_patches(text).objects():
        if data["kind"] == "Deployment":
            assert data["metadata"]["annotations"] == {"of": data["metadata"]["name"]}


@pytest.mark.slow
@pytest.mark.parametrize("path", ["/metadata/labels/a{}", "/spec/args/-"])
@pytest.mark.parametrize("together", [True, False], ids=["one patch", "many patches"])
def test_time_for_json_patches_grows_linearly(path: str, together: bool) -> None:
    data = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a", "labels": {}}, "spec": {"args": []}}

    def seconds(count: int) -> float:
        operations = [{"op": "add", "path": path.format(number), "value": "x"} for number in range(count)]
        bodies = [operations] if together else [[operation] for operation in operations]
        text = json.dumps({"patches": [{"kind": "Pod", "name": "a", "json": body} for body in bodies]})
        file = read_patches(text)
        start = time.process_time()
        patched = patching.apply_patches([Document(data, "")], [file])
        taken = time.process_time() - start
        assert len(patched.documents[0].changed_fields) == count and not patched.findings
        return taken

    # four times as many would take sixteen times as long if each were compared with all others
    assert min(seconds(4000) for _ in range(2)) < 9 * min(seconds(1000) for _ in range(3))


def test_diff_and_explain_name_the_patch_line(tmp_path: Path) -> None:
    (tmp_path / "patches.yaml").write_text(EXAMPLE.read_text())
    (tmp_path / "values.yaml").write_text("{}\n")
    assert run_chartgen("build", "-q", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    line = 1 + EXAMPLE.read_text().splitlines().index("            runtimeClassName: gvisor")
    told = run_chartgen(
        "diff", "charts/consul-0.1.0.tgz", "values.yaml", "--patches", "patches.yaml", cwd=tmp_path
    ).stdout
    assert f"patches.yaml:{line}" in told
    told = run_chartgen(
        "explain", "--patches", "patches.yaml", "StatefulSet/consul-server", "spec.template.spec.runtimeClassName",
        cwd=tmp_path,
    ).stdout  # fmt: skip
    assert f"patches.yaml:{line}" in told and "gvisor" in told


# (object, patch, result), after the examples of Kubernetes' documentation of strategic merge
POD = {"spec": {"containers": [{"name": "a", "image": "a:1", "args": ["x"]}], "tolerations": [{"key": "a"}]}}


@pytest.mark.parametrize(
    ("data", "patch", "result"),
    [
        ("{spec: {containers: [{name: a, image: 'a:1'}]}}", "{spec: {containers: [{name: b, image: 'b:1'}]}}",
         "{spec: {containers: [{name: a, image: 'a:1'}, {name: b, image: 'b:1'}]}}"),
        ("{spec: {containers: [{name: a, image: 'a:1', args: [x]}]}}", "{spec: {containers: [{name: a, args: [y]}]}}",
         "{spec: {containers: [{name: a, image: 'a:1', args: [y]}]}}"),
        ("{spec: {containers: [{name: a}, {name: b}]}}", "{spec: {containers: [{name: a, $patch: delete}]}}",
         "{spec: {containers: [{name: b}]}}"),
        ("{spec: {containers: [{name: a}, {name: b}]}}", "{spec: {containers: [{$patch: replace}, {name: c}]}}",
         "{spec: {containers: [{name: c}]}}"),
        ("{spec: {tolerations: [{key: a}]}}", "{spec: {tolerations: [{key: b}]}}", "{spec: {tolerations: [{key: b}]}}"),
        ("{spec: {a: {x: 1, y: 2}}}", "{spec: {a: {$patch: replace, z: 3}}}", "{spec: {a: {z: 3}}}"),
        ("{spec: {a: {x: 1}, b: 2}}", "{spec: {a: {$patch: delete}}}", "{spec: {b: 2}}"),
        ("{spec: {a: 1, b: 2}}", "{spec: {a: null}}", "{spec: {b: 2}}"),
        ("{spec: {a: 1}}", "{spec: {a: {b: {c: null, d: 1}}}}", "{spec: {a: {b: {d: 1}}}}"),
        ("{spec: {volumes: [{name: v, emptyDir: {}}]}}",
         "{spec: {volumes: [{name: v, configMap: {name: c}, $retainKeys: [name, configMap]}]}}",
         "{spec: {volumes: [{name: v, configMap: {name: c}}]}}"),
        ("{metadata: {finalizers: [a, b]}}", "{metadata: {finalizers: [c]}}", "{metadata: {finalizers: [a, b, c]}}"),
        ("{metadata: {finalizers: [a, b]}}", "{metadata: {$deleteFromPrimitiveList/finalizers: [a]}}",
         "{metadata: {finalizers: [b]}}"),
        ("{spec: {containers: [{name: a, ports: [{containerPort: 1}]}]}}",
         "{spec: {containers: [{name: a, ports: [{containerPort: 2}]}]}}",
         "{spec: {containers: [{name: a, ports: [{containerPort: 1}, {containerPort: 2}]}]}}"),
    ],
)  # fmt: skip
def test_strategic_merge_gives_the_expected_result(data: str, patch: str, result: str) -> None:
    before = yaml.safe_load(data)
    assert apply_merge_patch(before, yaml.safe_load(patch), "Pod", [], lists=True) == yaml.safe_load(result)
    assert before == yaml.safe_load(data)


def test_lists_of_custom_resources_are_replaced() -> None:
    data, patch = {"spec": {"containers": [{"name": "a"}]}}, {"spec": {"containers": [{"name": "b"}]}}
    assert apply_merge_patch(data, patch, "Mesh", [], lists=False) == patch


def test_whole_object_is_deleted() -> None:
    assert apply_merge_patch(POD, {"$patch": "delete"}, "Pod", [], lists=True) is DELETED


def test_deleting_a_missing_item_fails() -> None:
    with pytest.raises(PatchError) as caught:
        apply_merge_patch(POD, {"spec": {"containers": [{"name": "b", "$patch": "delete"}]}}, "Pod", [], lists=True)
    assert caught.value.path == ("spec", "containers", 0)
    assert caught.value.expected == "a"


def test_operations_copy_only_their_path() -> None:
    """Successive patches of one object share the data that none of them changes."""
    old = {"a": {"b": [{"c": 1}, {"d": 2}]}, "e": {"f": 3}}
    new = json_patch._copy_along_pointer(old, "/a/b/0/c")
    assert new == old
    assert new["a"]["b"][0] is not old["a"]["b"][0]
    assert new["a"]["b"][1] is old["a"]["b"][1] and new["e"] is old["e"]


@pytest.mark.parametrize(
    ("operation", "team"),
    [
        ("{op: add, path: /metadata/labels/team, value: a, from: 5}", "a"),
        ("{op: copy, path: /metadata/labels/team, from: /metadata/labels/component}", "server"),
    ],
)
def test_only_move_and_copy_use_from(operation: str, team: str) -> None:
    chart = compile_with_patches(f"patches: [{{kind: StatefulSet, name: server, json: [{operation}]}}]")
    (servers,) = (data for _, data in chart.objects() if data["kind"] == "StatefulSet")
    assert servers["metadata"]["labels"]["team"] == team


@pytest.mark.parametrize(
    "operation",
    [
        "{op: remove, path: /metadata/labels/team, from: /spec}",
        "{op: test, path: /spec/template/spec/containers/-, value: a}",
    ],
)
def test_operation_on_a_missing_path_fails(operation: str) -> None:
    assert list_patch_findings(f"patches: [{{kind: StatefulSet, name: server, json: [{operation}]}}]") == [
        ("patch-fails", 1)
    ]


def test_patch_that_makes_an_object_inconsistent_fails() -> None:
    body = "[{op: replace, path: /spec/rules/0/http/paths/0/backend/service/port/number, value: [80]}]"
    values = {"ui": {"ingress": {"enabled": True, "hosts": [{"host": "consul.example.com"}]}}}
    assert list_patch_findings(f"patches:\n  - {{kind: Ingress, name: ui, json: {body}}}\n", values) == [
        ("refused-by-kubernetes", 2)
    ]


def test_misspelled_fields_are_reported() -> None:
    text = """\
patches:
  - kind: StatefulSet
    name: server
    merge:
      spec:
        template:
          spec:
            hostNetwrok: true
            containers:
              - {name: consul, livenessProb: {tcpSocket: {port: 8500}}}
objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: own, lables: {a: b}}}
"""
    found = [finding for finding in compile_with_patches(text, {}).diagnostics if finding.code == "no-such-field"]
    assert sorted((finding.severity, finding.spans[0].line, finding.hint) for finding in found) == [
        ("warning", 8, "did you mean hostNetwork?"),
        ("warning", 10, "did you mean livenessProbe?"),
        ("warning", 12, "did you mean labels?"),
    ]


@pytest.mark.slow
@pytest.mark.parametrize("path", (*compiled.EXAMPLES, *compiled.SETS[::3]), ids=lambda path: path.stem)
def test_unpatched_objects_have_no_field_errors(path: Path) -> None:
    for file, data in compiled.list_objects(path):
        assert (file, [*fields.validate_object(data)]) == (file, [])


@pytest.mark.parametrize("operation", ["add", "replace", "test"])
def test_operation_without_a_value_is_invalid(operation: str) -> None:
    with pytest.raises(Rejected, match=f"{operation} requires `value`"):
        read_patches(f"patches: [{{kind: Service, name: ui, json: [{{op: {operation}, path: /spec/type}}]}}]")


@pytest.mark.parametrize("value", [1, "text", [1]])
def test_hyphen_is_an_ordinary_key_in_a_map(value: object) -> None:
    origins: list = []
    patched = json_patch.apply_json_patch({"a": {}}, [{"op": "add", "path": "/a/-", "value": value}], "A/a", origins)
    assert (patched, origins) == ({"a": {"-": value}}, [(("a", "-"), (0,))])


@pytest.mark.parametrize("annotations", ["[a]", "text"])
def test_malformed_annotations_of_a_pod_with_a_patched_config_map_are_reported(annotations: str) -> None:
    text = f"""patches:
  - {{kind: ConfigMap, name: server-config, merge: {{data: {{a: b}}}}}}
  - {{kind: StatefulSet, name: server, merge: {{spec: {{template: {{metadata: {{annotations: {annotations}}}}}}}}}}}
"""
    assert list_patch_findings(text) == [("refused-by-kubernetes", 3)]
