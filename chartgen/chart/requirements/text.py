"""Describe a chart's requirements: in one line for `build`, and in full for the chart's README."""

from collections.abc import Iterator

from chartgen.chart.requirements import Requirements, SecretRequirement, Volume, Workload
from chartgen.chart.requirements.commands import format_create_command
from chartgen.findings.words import join_words
from chartgen.values.user_text import format_code_block, format_code_cell

_MAX_SUMMARIZED_SECRETS = 3
OWNERS = {
    "user": "you",
    "primary": "you, as a copy from the primary datacenter",
    "job": "the chart, at run time",
    "chart": "the chart",
}


def summarize_requirements(requirements: Requirements) -> str:
    """Return the requirements that a cluster most often lacks, such as "needs 3 nodes"; "" if there are none."""
    needs = [f"{requirements.nodes} nodes"] if requirements.nodes > 1 else []
    needs += dict.fromkeys(_describe_storage_class(volume) for volume in requirements.volumes if volume.claim_count)
    if "privileged" in requirements.pod_security.values():
        needs.append("the Pod Security level privileged")
    secrets = requirements.prerequisite_secrets
    if len(secrets) > _MAX_SUMMARIZED_SECRETS:
        needs.append(f"the {len(secrets)} Secrets and ConfigMaps listed in the chart's README.md")
    else:
        needs += map(_describe_secret, secrets)
    return f"needs {join_words(needs)}" if needs else ""


def format_requirements_section(requirements: Requirements) -> str:
    """Return the body of the README section that lists all requirements, as Markdown."""
    lines = [f"- {item}" for item in list_cluster_requirements(requirements)]
    lines += ["", "| workload | pods | requests per pod | host ports | node constraints |", "|---|---|---|---|---|"]
    lines += [_format_workload_row(workload) for workload in requirements.workloads if not workload.is_test]
    if secrets := [secret for secret in requirements.secrets if secret.owner != "chart"]:
        lines += ["", "| Secret or ConfigMap | required keys | created by |", "|---|---|---|"]
        lines += [_format_secret_row(secret) for secret in secrets]
    if prerequisites := requirements.prerequisite_secrets:
        namespaces = dict.fromkeys(secret.namespace for secret in prerequisites)
        commands = [f"kubectl create namespace {namespace}" for namespace in namespaces]
        commands += [format_create_command(secret) for secret in prerequisites]
        lines += ["", "Create your Secrets before you install. Adjust any file names and words in capitals:", ""]
        lines += format_code_block(commands, "sh")
    return "\n".join(lines) + "\n"


def _describe_storage_class(volume: Volume) -> str:
    if volume.storage_class is None:
        return "a default StorageClass"
    return f"the StorageClass {volume.storage_class}" if volume.storage_class else "PersistentVolumes without a class"


def _describe_secret(secret: SecretRequirement) -> str:
    text = f"the {secret.kind} {secret.name}"
    if secret.owner == "primary":
        return f"{text} from the primary datacenter"
    keys = [f"`{key.name}`" for key in secret.keys]
    return f"{text} with {'key' if len(keys) == 1 else 'keys'} {', '.join(keys)}" if keys else text


def list_cluster_requirements(requirements: Requirements) -> Iterator[str]:
    """Yield a Markdown list item for each requirement on the cluster as a whole."""
    total = requirements.requests
    has_daemon_set = any(workload.pods is None for workload in requirements.workloads)
    yield (
        f"Nodes: at least {requirements.nodes}. The long-running pods request {_format_resources(*total)} in total"
        f"{', plus one pod of each DaemonSet on every node' if has_daemon_set else ''}."
    )
    for volume in requirements.volumes:
        yield (
            f"Storage: {volume.claim_count} × {volume.size} for {volume.kind} {volume.name}, "
            f"from {_describe_storage_class(volume)}."
        )
    for namespace, level in requirements.pod_security.items():
        yield f"Pod Security: namespace {namespace} must allow the `{level}` level."
    kinds = [kind for kind, _ in requirements.cluster_objects]
    if counts := [f"{kinds.count(kind)} × {kind}" for kind in sorted(set(kinds))]:
        yield f"Permission to create cluster-scoped objects, which must not exist yet: {join_words(counts)}."


def _format_workload_row(workload: Workload) -> str:
    return f"| {' | '.join(list_workload_cells(workload))} |"


def list_workload_cells(workload: Workload) -> tuple[str, ...]:
    """Return a workload's name, pods, requests, host ports and node constraints, as Markdown."""
    return (
        f"{workload.kind} {workload.name}{' (hook)' if workload.hooks else ''}",
        "one per node" if workload.pods is None else str(workload.pods),
        _format_resources(*workload.requests),
        ", ".join(f"{port}/{protocol}" for port, protocol in workload.host_ports),
        ", ".join(_list_node_constraints(workload)),
    )


def _list_node_constraints(workload: Workload) -> Iterator[str]:
    """Yield a phrase for each rule that limits the nodes on which a workload's pods can run."""
    spec = workload.spec
    yield from (format_code_cell(f"{key}={value}") for key, value in (spec.get("nodeSelector") or {}).items())
    if workload.nodes > 1:
        yield "a separate node for each pod"
    if "requiredDuringSchedulingIgnoredDuringExecution" in ((spec.get("affinity") or {}).get("nodeAffinity") or {}):
        yield "required node affinity"
    for constraint in spec.get("topologySpreadConstraints") or ():
        if constraint.get("whenUnsatisfiable") == "DoNotSchedule":
            yield f"spread by {format_code_cell(str(constraint.get('topologyKey')))}"
    if priority_class := spec.get("priorityClassName"):
        yield f"PriorityClass {format_code_cell(priority_class)}"


def _format_secret_row(secret: SecretRequirement) -> str:
    keys = ", ".join(format_code_cell(key.name) for key in secret.keys if secret.is_prerequisite)
    return f"| {secret.kind} {format_code_cell(secret.name)} | {keys} | {OWNERS[secret.owner]} |"


def _format_resources(cpu: float, memory: float) -> str:
    return f"{round(cpu * 1000)}m CPU and {round(memory / 2**20)}Mi memory"
