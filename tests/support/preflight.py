"""Run preflight checks on a hand-written cluster.

outcome = run_check(check_nodes, "server: {replicas: 3}", [make_object("Node", "a")])
assert [finding.code for finding in outcome.findings] == [...]
"""

from collections.abc import Collection, Iterable
from dataclasses import replace
from functools import cache
from typing import Any

from chartgen.compiler import pipeline
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.preflight import checklist, queries
from chartgen.preflight.candidate import Candidate
from chartgen.preflight.checklist import Check, CheckOutcome
from chartgen.preflight.checks.ownership import list_other_releases
from chartgen.preflight.cluster.helm_storage import HelmRelease
from chartgen.preflight.cluster.snapshot import Permission, Query, Snapshot, Unreadable, get_kind, is_selected
from chartgen.preflight.cluster.trimming import trim_object
from chartgen.preflight.installation import Installation, plan_installation
from chartgen.target import Target
from chartgen.values import source
from chartgen.values.inputs import LoadedValues


def make_object(
    kind: str, name: str, namespace: str = "", *, api_version: str = "v1", metadata: Any = None, **fields: Any
) -> dict[str, Any]:
    """Return a live object. `api_version` matters only for custom kinds."""
    identity = {"name": name, **({"namespace": namespace} if namespace else {})}
    return {"apiVersion": api_version, "kind": kind, "metadata": {**identity, **(metadata or {})}, **fields}


def make_helm_metadata(release: str = "consul", namespace: str = "consul") -> dict[str, Any]:
    """Return the label and annotations with which Helm marks the objects of a release."""
    annotations = {"meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": namespace}
    return {"labels": {"app.kubernetes.io/managed-by": "Helm"}, "annotations": annotations}


def make_pod_webhook(
    name: str = "policy.example.com", *, kind: str = "MutatingWebhookConfiguration", metadata: Any = None, **fields: Any
) -> dict[str, Any]:
    """Return the configuration `other`, which sends new pods to the Service `backend` in the namespace `default`."""
    webhook = {
        "name": name,
        "clientConfig": {"service": {"name": "backend", "namespace": "default"}},
        "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "resources": ["pods"], "operations": ["CREATE"]}],
        "failurePolicy": "Fail",
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
        **fields,
    }
    return make_object(
        kind, "other", api_version="admissionregistration.k8s.io/v1", metadata=metadata, webhooks=[webhook]
    )


@cache
def _compile_values(values: str, consul: str | None) -> CheckResult:
    return pipeline.run_pipeline(LoadedValues((source.read_text(values, "values.yaml"),)), Options(consul=consul))


def make_installation(
    values: str = "{}",
    *,
    release: str = "consul",
    namespace: str = "consul",
    consul: str | None = None,
    existing: HelmRelease | Unreadable | None = None,
) -> Installation:
    """Compile the text of a values.yaml, and plan its installation."""
    checked = _compile_values(values, consul)
    assert checked.chart is not None, checked.findings
    return plan_installation(checked.chart, checked.expanded, release, namespace, existing)


def make_release(values: str = "{}", *, consul: str | None = None, **fields: Any) -> HelmRelease:
    """Return the release `consul` in the namespace `consul`, as installed from the text of a values.yaml."""
    installed = make_installation(values, consul=consul)
    objects = [data for data in installed.objects if "helm.sh/hook" not in data["metadata"].get("annotations", {})]
    chart = installed.chart
    return HelmRelease(chart_yaml=chart.chart_yaml, objects=tuple(objects), chart_values=chart.values, **fields)


@cache
def plan_upgrade(old: str, new: str, old_consul: str | None = None) -> Installation:
    """Plan the upgrade between two values files, with the verdict of `diff`."""
    existing = make_release(old, consul=old_consul)
    candidate = Candidate(LoadedValues((source.read_text(new, "values.yaml"),)), Options())
    difference, _ = candidate.assess_upgrade(existing, Target("consul", "consul"))
    return replace(make_installation(new, existing=existing), difference=difference)


def make_snapshot(
    checks: Iterable[Check],
    installation: Installation,
    objects: Iterable[Any] = (),
    *,
    version: str = "v1.35.0",
    api_versions: Collection[str] = (),
    forbidden: Collection[str | Permission] = (),
    is_owner_installed: bool | Unreadable = True,
) -> Snapshot:
    """Return what the reader would return for a cluster with these objects: only what the checks request, trimmed.

    The cluster serves all built-in kinds of the chart, the kinds of `objects`, and `api_versions`. `forbidden` has the
    kinds that cannot be read and the permissions that the user lacks. `is_owner_installed` applies to all other Helm
    releases that the objects name.
    """
    objects = [*objects]
    served = [*objects, *(data for data in installation.objects if "." not in get_kind(data))]
    results: dict[Query, Any] = {}
    permissions = {}
    for request in queries.list_requests(checks, installation):
        if isinstance(request, Permission):
            permissions[request] = request not in forbidden
        elif request.kind in forbidden:
            results[request] = Unreadable("forbidden")
        else:
            found = (data for data in objects if get_kind(data) == request.kind and is_selected(data, request))
            results[request] = tuple(trim_object(data, request.kind) for data in found)
    versions = frozenset((*api_versions, *(data["apiVersion"] for data in served)))
    cluster = Snapshot(
        "test", "https://test", version, versions, frozenset(map(get_kind, served)), results, permissions
    )
    return replace(
        cluster, other_releases=dict.fromkeys(list_other_releases(installation, cluster), is_owner_installed)
    )


def run_check(
    check: Check, values: str | Installation = "{}", objects: Iterable[Any] = (), **cluster: Any
) -> CheckOutcome | None:
    """Run one check; return None if it does not apply. `cluster` has the keyword arguments of `make_snapshot`."""
    installation = make_installation(values) if isinstance(values, str) else values
    with installation.chart.target.use_consul():
        outcomes = checklist.run_checks([check], installation, make_snapshot([check], installation, objects, **cluster))
    assert not any("no check requested it" in outcome.obstacle for outcome in outcomes), outcomes
    return next(iter(outcomes), None)
