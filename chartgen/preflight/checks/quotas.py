"""Check that the installation stays within ResourceQuotas."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.resources import Amounts, format_amount, parse_amounts
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation, Location
from chartgen.preflight.pods import quota_usage, rollouts
from chartgen.preflight.pods.rollouts import Rollout
from chartgen.preflight.storage import volume_binding
from chartgen.render.document import AFTER, BEFORE, get_install_order

# the quota names that make every container state a request or limit
_REQUIRED_FIELDS = {
    "cpu": ("requests", "cpu"), "requests.cpu": ("requests", "cpu"), "limits.cpu": ("limits", "cpu"),
    "memory": ("requests", "memory"), "requests.memory": ("requests", "memory"), "limits.memory": ("limits", "memory"),
}  # fmt: skip
# the values that a reader would change first, by the end of a quota name
_CAUSES = {"storage": "server.storage", "persistentvolumeclaims": "server.replicas"}


class _QuotaDemand(NamedTuple):
    """How much an installation adds to a quota's usage. An amount is negative if an upgrade frees some."""

    # what is needed at some moment, in whatever order the pods start
    least: Amounts
    # what is needed unless a pod takes the share that another workload frees while it restarts
    likely: Amounts
    # what is enough in any order
    most: Amounts
    # the quota names that something is created for
    created: set[str]


@check("ResourceQuotas admit the release")
def check_quotas(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report containers without the resources that a quota requires, and quotas that are too small."""
    for namespace in installation.namespaces:
        quotas = cluster.list_objects("ResourceQuota", namespace)
        if not quotas:
            continue
        # without the LimitRanges, the containers' defaults are unknown
        cluster.list_objects("LimitRange", namespace)
        planned = rollouts.plan_rollouts(installation, cluster)
        departing = rollouts.list_departing_pods(installation, cluster, planned)
        local = [rollout for rollout in planned if rollout.workload.namespace == namespace]
        for rollout in local:
            yield from _check_required_resources(installation, rollout, quotas)
        for quota in quotas:
            covered = [rollout for rollout in local if quota_usage.is_in_scope(rollout.spec, quota)]
            freed = _measure_live_pods((pod for pod in departing if pod["metadata"]["namespace"] == namespace), quota)
            demand = _measure_pods(cluster, covered, quota, freed)
            if not any(quota_usage.list_scopes(quota)):
                demand = _add_object_demand(demand, installation, cluster, namespace)
            yield from _report_exceeded_quota(installation, cluster, quota, demand)


def _check_required_resources(
    installation: Installation, rollout: Rollout, quotas: Sequence[KubernetesObject]
) -> Iterator[Finding]:
    required = {
        _REQUIRED_FIELDS[name]: quota["metadata"]["name"]
        for quota in quotas
        if quota_usage.is_in_scope(rollout.spec, quota)
        for name in get_map(quota["spec"], "hard")
        if name in _REQUIRED_FIELDS
    }
    missing = [
        (container["name"], bound, resource)
        for container in rollout.containers
        for bound, resource in sorted(required)
        if resource not in container["resources"][bound]
    ]
    if not missing or rollout.workload.pods == 0 or rollout.spec.get("resources"):
        return
    containers = dict.fromkeys(name for name, _, _ in missing)
    fields = dict.fromkeys((bound, resource) for _, bound, resource in missing)
    message = (
        f"ResourceQuota {', '.join(sorted({required[field] for field in fields}))} will reject the pods of {rollout}: "
        f"container {', '.join(containers)} lacks {', '.join(map('.'.join, fields))}"
    )
    resources: dict[str, dict[str, str]] = {}
    for bound, resource in fields:
        resources.setdefault(bound, {})[resource] = format_amount(resource, rollout.choose_amount(bound, resource))
    is_init = containers.keys() <= {container["name"] for container in rollout.spec["initContainers"]}
    hint = rollout.suggest_resources(installation, resources, init_only=is_init)
    location = rollout.locate(installation, ("initContainers" if is_init else "containers", 0, "resources"))
    yield location.report("quota-requires-resources", message, is_certain=rollout.creates_pods, hint=hint)


def _measure_live_pods(pods: Iterable[KubernetesObject], quota: KubernetesObject) -> Amounts:
    specs = (pod["spec"] for pod in pods if quota_usage.is_in_scope(pod["spec"], quota))
    return sum(map(quota_usage.measure_pod, specs), Counter())


def _measure_pods(
    cluster: Snapshot, covered: Sequence[Rollout], quota: KubernetesObject, freed: Amounts
) -> _QuotaDemand:
    """Return the demand of the pods. `freed` is the usage of the pods that the upgrade replaces or deletes."""
    usages = {rollout: quota_usage.measure_pod(rollout.spec) for rollout in covered if rollout.creates_pods}
    totals = {rollout: _multiply_amounts(usage, rollout.count_new_pods(cluster)) for rollout, usage in usages.items()}
    lasting = {rollout: total for rollout, total in totals.items() if rollout.workload.is_long_running}
    jobs = {rollout: total for rollout, total in totals.items() if rollout not in lasting}
    final: Amounts = sum(lasting.values(), Counter())
    # each workload needs at least the lesser of its old and new usage while another one rolls out
    during = {rollout: total & _measure_live_pods(rollout.live_pods, quota) for rollout, total in lasting.items()}
    peaks = [final, *(final + total if rollout.runs_last else total for rollout, total in jobs.items())]
    peaks += [freed + total for rollout, total in jobs.items() if rollout.runs_first]
    surges = [rollout for rollout in lasting if rollout.needs_surge]
    # these workloads never stop a pod before its replacement runs, so no other pod can take its share
    steady = [rollout for rollout in lasting if rollout.needs_surge or rollout.keeps_pods]

    def measure_peak(running: Iterable[Rollout]) -> Amounts:
        held = sum((during[rollout] for rollout in running), Counter[str]())
        surging = (
            held - during[rollout] + lasting[rollout] + _measure_live_pods(rollout.live_pods[:1], quota)
            for rollout in surges
        )
        peak = _find_maximum((*peaks, *surging))
        peak.subtract(freed)
        return peak

    # Jobs that are not hooks run beside the hooks, which run one at a time
    most = final + _find_maximum(total for rollout, total in jobs.items() if rollout.workload.hooks)
    most += sum((total for rollout, total in jobs.items() if not rollout.workload.hooks), Counter())
    most += sum((usages[rollout] for rollout in surges), Counter())
    most -= sum((amounts for rollout, amounts in during.items() if not rollout.keeps_pods), Counter())
    created = {name for total in totals.values() for name in total}
    return _QuotaDemand(measure_peak(steady), measure_peak(lasting), most, created)


def _add_object_demand(
    demand: _QuotaDemand, installation: Installation, cluster: Snapshot, namespace: str
) -> _QuotaDemand:
    """Add the demand of everything but pods."""
    lasting: Amounts = Counter()
    # what may be needed for a while, such as the hooks that Helm deletes when they have succeeded
    temporary: Amounts = Counter()
    # the greatest usage of one such hook, by phase
    hooks: dict[int, Amounts] = {BEFORE: Counter(), AFTER: Counter()}
    for data in (data for data in installation.objects if installation.get_namespace(data) == namespace):
        kind, _, name = installation.make_query(data)
        if kind in ("Pod", "PersistentVolumeClaim"):
            continue
        live = cluster.get_object(kind, name, namespace)
        usage = quota_usage.measure_object(data) - (quota_usage.measure_object({**data, **live}) if live else Counter())
        policy = get_map(data["metadata"], "annotations").get("helm.sh/hook-delete-policy", "")
        phase = get_install_order(data, upgrade=bool(installation.existing))[0]
        if "hook-succeeded" in policy and phase in hooks:
            temporary += usage
            hooks[phase] |= usage
        else:
            lasting += usage
    for volume in (volume for volume in installation.requirements.volumes if volume.namespace == namespace):
        new = [name for name in volume.claims if not cluster.get_object("PersistentVolumeClaim", name, namespace)]
        lasting += _multiply_amounts(quota_usage.measure_claim(volume.spec, _find_default_class(cluster)), len(new))
    secret = quota_usage.measure_object({"kind": "Secret"})
    if namespace == installation.namespace:
        # Helm stores each revision in a Secret, but may delete an old revision first
        (temporary if installation.existing else lasting).update(secret)
    generated = [
        required
        for required in installation.requirements.secrets
        if required.owner == "job" and required.namespace == namespace
    ]
    for required in generated:
        if not cluster.can_read(Query(required.kind, namespace, required.name)):
            temporary += secret
        elif not cluster.get_object(required.kind, required.name, namespace):
            lasting += secret
    least = (lasting + hooks[AFTER]) | hooks[BEFORE]
    return _QuotaDemand(
        least=Counter({**demand.least, **least}),
        likely=Counter({**demand.likely, **least}),
        most=demand.most + lasting + temporary,
        created=demand.created | least.keys(),
    )


def _find_default_class(cluster: Snapshot) -> str:
    """Return the name of the default StorageClass, or "" if there is none or it is unknown."""
    classes = cluster.list_objects("StorageClass") if cluster.can_read(Query("StorageClass")) else ()
    return volume_binding.find_default_class({data["metadata"]["name"]: data for data in classes})


def _report_exceeded_quota(
    installation: Installation, cluster: Snapshot, quota: KubernetesObject, demand: _QuotaDemand
) -> Iterator[Finding]:
    hard, used = parse_amounts(get_map(quota["spec"], "hard")), parse_amounts(get_map(quota.get("status"), "used"))
    exceeded = [name for name in hard if name in demand.created and used[name] + demand.likely[name] > hard[name]]
    if not exceeded:
        return
    is_certain = any(used[name] + demand.least[name] > hard[name] for name in exceeded)
    name, namespace = quota["metadata"]["name"], quota["metadata"]["namespace"]
    details = (
        f"{resource} needs {format_amount(resource, used[resource] + demand.likely[resource])} but is limited to "
        f"{format_amount(resource, hard[resource])} ({format_amount(resource, used[resource])} in use now)"
        for resource in exceeded
    )
    prediction = "the release will exceed" if is_certain else "a rolling update may be blocked by"
    message = f"{prediction} ResourceQuota {name} in namespace {namespace}: {'; '.join(details)}"
    raised = {
        resource: format_amount(resource, used[resource] + max(demand.most[resource], demand.likely[resource]))
        for resource in exceeded
    }
    patch = json.dumps({"spec": {"hard": raised}}, separators=(",", ":"))
    command = f"{cluster.kubectl} patch resourcequota {name} --namespace {namespace} --patch '{patch}'"
    keys = [
        key
        for resource in exceeded
        for ending, key in _CAUSES.items()
        if resource.endswith(ending) and "ephemeral" not in resource
    ]
    location = installation.locate_value(*keys) if keys else Location()
    hint = suggest_command(command, "request less, or raise the quota: ")
    yield location.report("quota-exceeded", message, is_certain=is_certain, hint=hint)


def _multiply_amounts(amounts: Mapping[str, int], factor: int) -> Amounts:
    return +Counter({name: amount * factor for name, amount in amounts.items()})


def _find_maximum(candidates: Iterable[Amounts]) -> Amounts:
    """Return the greatest amount of each resource."""
    maximum: Amounts = Counter()
    for amounts in candidates:
        maximum |= amounts
    return maximum
