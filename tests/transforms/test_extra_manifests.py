"""Extra manifests, which users add under `objects` in a patch file."""

import pytest
import yaml

import chartgen
from chartgen.publishing import rebuild
from chartgen.transforms.images import ImageRewrite
from tests.support.commands import run_chartgen
from tests.support.patches import compile_with_patches, list_patch_findings, render_with_helm
from tests.support.paths import ROOT

EXAMPLES = ROOT / "examples"
SNAPSHOTS = EXAMPLES / "patches" / "objects.yaml"
CRON_JOB = "apiVersion: batch/v1\n    kind: CronJob\n    metadata: {name: a}\n    spec:"
BANNER = "objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: banner}, data: {text: hello}}]"


def test_rest_of_the_chart_stays_the_same(tmp_path):
    before = render_with_helm(chartgen.compile({}), tmp_path / "a")
    after = render_with_helm(compile_with_patches(SNAPSHOTS.read_text()), tmp_path / "b")
    added = {key: after.pop(key) for key in after.keys() - before.keys()}
    assert after == before
    assert set(added) == {("CronJob", "mesh-consul-snapshot"), ("PersistentVolumeClaim", "mesh-consul-snapshots")}
    pod = added["CronJob", "mesh-consul-snapshot"]["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    assert pod["volumes"][0]["persistentVolumeClaim"] == {"claimName": "mesh-consul-snapshots"}
    assert pod["containers"][0]["env"][0]["value"] == "http://mesh-consul-server:8500"


def test_template_braces_are_escaped(tmp_path):
    text = "objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: '{{ .Values.x }} {{ .Release.Name }}'}}]"
    assert render_with_helm(compile_with_patches(text), tmp_path)["ConfigMap", "a"]["data"] == {
        "a": "{{ .Values.x }} mesh"
    }


def test_objects_are_in_helm_install_order():
    kinds = [
        data["kind"] for data in yaml.safe_load_all(compile_with_patches(SNAPSHOTS.read_text()).manifests()) if data
    ]
    assert kinds.index("PersistentVolumeClaim") < kinds.index("StatefulSet") < kinds.index("CronJob")


def test_chart_contains_the_file_and_can_be_verified(tmp_path):
    chart = compile_with_patches(SNAPSHOTS.read_text(), images=ImageRewrite("registry.example.com"))
    made = chart.publish(tmp_path)
    assert (made.folder / "patches" / "1.yaml").read_text() == SNAPSHOTS.read_text()
    assert "| CronJob | RELEASE-consul-snapshot |" in (made.folder / "README.md").read_text()
    assert "registry.example.com/hashicorp/consul:" in (made.folder / "templates" / "objects.yaml").read_text()
    assert rebuild.verify_chart(str(made.archive)).findings == ()


def test_extra_manifests_work_with_install_time_values(tmp_path):
    chart = compile_with_patches(SNAPSHOTS.read_text(), late=("server.replicas", "global.name"))
    assert ("CronJob", "mesh-consul-snapshot") in render_with_helm(chart, tmp_path)


def test_patches_change_added_objects():
    text = BANNER + "\npatches: [{kind: ConfigMap, name: banner, merge: {data: {text: bye}}}]"
    assert {"text": "bye"} in [data.get("data") for _, data in compile_with_patches(text).objects()]


def test_references_resolve_with_a_fixed_chart_name():
    """The values fix the names, while the patch file uses the Helm expression."""
    assert compile_with_patches(SNAPSHOTS.read_text(), {"global": {"name": "consul"}})
    config = """objects:
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: '{{ include "consul.fullname" . }}-server-config'}
"""
    assert list_patch_findings(config, {"global": {"name": "consul"}}) == [("object-twice", 4)]
    patch = """patches:
  - kind: StatefulSet
    name: server
    merge: {spec: {template: {spec: {volumes: [{name: a, configMap: {name: '{{ include "consul.fullname" . }}-server-config'}}]}}}}
"""
    assert compile_with_patches(patch, {"global": {"name": "consul"}})


def make_workload_spec(account):
    """Return the spec of a workload whose pods use this service account."""
    pod = f"spec: {{serviceAccountName: {account}, containers: [{{name: a, image: 'a:1'}}]}}"
    return f"spec: {{selector: {{matchLabels: {{a: b}}}}, template: {{metadata: {{labels: {{a: b}}}}, {pod}}}}}"


@pytest.mark.parametrize(
    ("entry", "found"),
    [
        ("text", ("bad-object", 3)),
        ("kind: ConfigMap\n    metadata: {name: a}", ("bad-object", 3)),
        ("apiVersion: v1\n    kind: ConfigMap", ("bad-object", 3)),
        ("apiVersion: v1\n    kind: ConfigMap\n    metadata: {name: no}", ("bad-object", 5)),
        ("apiVersion: v1\n    kind: ConfigMap\n    metadata: {name: a, uid: b}", ("bad-object", 5)),
        ("apiVersion: v1\n    kind: ConfigMap\n    metadata: {name: a, labels: [b]}", ("bad-object", 5)),
        ("apiVersion: v1\n    kind: List\n    items: []", ("bad-object", 4)),
        ("apiVersion: v1\n    kind: Configmap\n    metadata: {name: a}", ("bad-object", 4)),
        ("apiVersion: v1\n    kind: Secret\n    metadata: {name: a}\n    data: {b: hello}", ("refused-by-kubernetes", 6)),
        (f"{CRON_JOB}\n      schedule: 0 3 * *\n      jobTemplate: {{}}", ("refused-by-kubernetes", 7)),
        (f"{CRON_JOB}\n      schedule: '@daily'\n      jobTemplate: {{{make_workload_spec('default')}}}", ("refused-by-kubernetes", 8)),
        ("apiVersion: v1\n    kind: ConfigMap\n    metadata: {name: A}", ("refused-by-kubernetes", 5)),
        ("apiVersion: v1\n    kind: ConfigMap\n    metadata: {name: a}\n    data:\n      b: 1", ("refused-by-kubernetes", 7)),
        ("apiVersion: apps/v1\n    kind: Deployment\n    metadata: {name: a}\n    spec: b", ("refused-by-kubernetes", 6)),
        ("apiVersion: networking.k8s.io/v1\n    kind: Ingress\n    metadata: {name: a}", ("refused-by-kubernetes", 3)),
        ("apiVersion: apps/v1\n    kind: Deployment\n    metadata: {name: a}\n    "
         + make_workload_spec("'{{ .Release.Name }}-consul-a'"), ("dangling-reference", 6)),
        ("apiVersion: v1\n    kind: ConfigMap\n    metadata:\n      name: '{{ .Release.Name }}-consul-server-config'",
         ("object-twice", 6)),
        ("apiVersion: consul.hashicorp.com/v1alpha1\n    kind: Mesh\n    metadata: {name: mesh}",
         ("object-before-definition", 4)),
    ],
)  # fmt: skip
def test_invalid_objects_are_reported_with_their_line(entry, found):
    assert found in list_patch_findings(f"# a comment\nobjects:\n  - {entry}\n")


@pytest.mark.parametrize(
    ("kind", "spec"), [("Job", "%s"), ("CronJob", "{schedule: '@daily', jobTemplate: {spec: %s}}")]
)
def test_dangling_pod_reference_is_reported_for_each_kind(kind, spec):
    container = "{name: a, image: 'a:1', envFrom: [{configMapRef: {name: '{{ .Release.Name }}-consul-a'}}]}"
    job = f"{{template: {{spec: {{restartPolicy: Never, containers: [{container}]}}}}}}"
    text = f"objects:\n  - apiVersion: batch/v1\n    kind: {kind}\n    metadata: {{name: a}}\n    spec: {spec % job}\n"
    assert [*list_patch_findings(text)] == [("dangling-reference", 5)]


@pytest.mark.parametrize(
    ("api_version", "kind", "expected"),
    [
        ("batch/v1", "CronJobs", "CronJob"),
        ("batch/v1", "CornJob", "CronJob"),
        ("batch/v1", "CronJob.", "CronJob"),
        ("batch/v1", "\uff23\uff52\uff4f\uff4e\uff2a\uff4f\uff42", "CronJob"),  # letters of full width
        ("batch/v1", "Schedule", "CronJob, Job"),
        ("v1", "Deployment", "apiVersion: apps/v1"),
        ("v1", "Configmap", "ConfigMap"),
        ("batch/v2", "Job", "batch/v1"),
        ("app/v1", "Deployment", "apps/v1"),
        ("rbac.authorisation.k8s.io/v1", "Role", "rbac.authorization.k8s.io/v1"),
    ],
)
def test_unknown_kind_is_rejected(api_version, kind, expected):
    with pytest.raises(chartgen.Rejected) as caught:
        compile_with_patches(f"objects: [{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: a}}}}]")
    assert [(each.code, each.expected) for each in caught.value.diagnostics] == [("bad-object", expected)]


@pytest.mark.parametrize(
    "entry",
    [
        "{apiVersion: monitoring.coreos.com/v1, kind: Servicemonitor, metadata: {name: a}}",
        "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: a}, spec: {podSelector: {matchLabels: {a: b}}}}",
        "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a}}",
        f"{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: a}}, {make_workload_spec('of-the-cluster')}}}",
        "{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: a}, spec: {template: {}}}",
        "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {selector: {matchLabels: {a: b}}}}",
        f"{{apiVersion: apps/v1, kind: StatefulSet, metadata: {{name: a}}, {make_workload_spec('default')}}}",
    ],
)
def test_other_cluster_objects_are_accepted(entry):
    assert compile_with_patches(f"objects: [{entry}]").diagnostics == chartgen.compile({}).diagnostics


def test_every_command_includes_extra_manifests(tmp_path):
    (tmp_path / "objects.yaml").write_text(SNAPSHOTS.read_text())
    (tmp_path / "values.yaml").write_text("{}\n")
    assert run_chartgen("build", "-q", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    with_objects = ("--patches", "objects.yaml")
    assert (
        "CronJob/consul-consul-snapshot"
        in run_chartgen("diff", "charts/consul-0.1.0.tgz", "values.yaml", *with_objects, cwd=tmp_path).stdout
    )
    assert (
        "CronJob/RELEASE-consul-snapshot"
        in run_chartgen("images", "-f", "values.yaml", *with_objects, cwd=tmp_path).stdout
    )
    assert "kind: CronJob" in run_chartgen("render", "-f", "values.yaml", *with_objects, cwd=tmp_path).stdout
    explained = run_chartgen("explain", *with_objects, "CronJob/snapshot", "spec.schedule", cwd=tmp_path).stdout
    assert "objects.yaml:18" in explained


def test_hook_with_an_invalid_weight_still_renders():
    hook = "annotations: {helm.sh/hook: post-install, helm.sh/hook-weight: first}"
    text = f"objects: [{{apiVersion: v1, kind: ConfigMap, metadata: {{name: banner, {hook}}}}}]"
    assert "name: banner" in compile_with_patches(text).manifests()


def test_incomplete_crd_beside_its_resource_is_not_a_crash():
    crd = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: as.example.com}}"
    chart = compile_with_patches(f"objects: [{crd}, {{apiVersion: example.com/v1, kind: A, metadata: {{name: a}}}}]")
    assert "as.example.com" in chart.files["templates/objects.yaml"]


def test_lenient_build_accepts_a_malformed_manifest():
    pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: 'a:1', env: [1]}]}}"
    chart = compile_with_patches(f"objects: [{pod}]", strict=False)
    assert [finding.code for finding in chart.diagnostics] == ["refused-by-kubernetes"]
    assert "| Pod | a |" in chart.files["README.md"]
