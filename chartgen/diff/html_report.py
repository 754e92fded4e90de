"""Render a self-contained HTML report about an installation or an upgrade."""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from jinja2 import Environment, FileSystemLoader, Template
from markupsafe import Markup

from chartgen import bundle
from chartgen.chart import images, metadata
from chartgen.diagram.svg import render_svg
from chartgen.diagram.topology import Objects, Topology, derive_topology, get_component_label
from chartgen.diff.difference import CONSEQUENCE_LABELS, UpgradeDiff, format_causes, group_version_steps, summarize_diff
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, flatten_findings, format_path
from chartgen.impact.consequences import sort_by_severity
from chartgen.impact.effects import HARMFUL_CONSEQUENCES
from chartgen.impact.normalize import list_child_maps
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.render import scalar
from chartgen.schema import bundled_paths, consul_versions
from chartgen.secrets.conceal import redact_for_publishing
from chartgen.values import find_origin, tree
from chartgen.values.user_text import replace_nonprintable

# the cells of a row in a table
Row = tuple[str, ...]
_WORKLOADS = ("DaemonSet", "Deployment", "Job", "StatefulSet")


def render_html_report(
    new: ReleaseState, difference: UpgradeDiff | None = None, old: ReleaseState | None = None
) -> str:
    """Render the HTML report for the `new` state. With `difference`, add a section about the upgrade."""
    new_topology, old_topology = (
        derive_topology(new.objects),
        derive_topology(old.objects) if old is not None else None,
    )
    datacenter = str(tree.get_value(new.values, ("global", "datacenter")) or "") if new.values else ""
    title = f"Consul: {new.name}" if old is None else f"Consul: {old.name} → {new.name}"
    subtitle = f"Consul {consul_versions.get_current_version().version} on Kubernetes" + (
        f", datacenter {datacenter}" if datacenter else ""
    )
    report = _load_report_template().render(
        title=replace_nonprintable(title),
        subtitle=subtitle,
        diagram=Markup(render_svg(new_topology, old_topology)),
        change=_build_upgrade_context(difference) if difference is not None else None,
        findings=[_build_finding_row(finding) for finding in flatten_findings(new.findings)],
        values=[*_iter_value_rows(new)],
        components=[*_iter_workload_rows(new)],
        connections=[*_iter_connection_rows(new_topology)],
        secrets=[*_iter_secret_rows(new.objects)],
    )
    return report + "\n"


@cache
def _load_report_template() -> Template:
    directory = bundled_paths.TEMPLATES / "_page"
    environment = Environment(loader=FileSystemLoader(directory), autoescape=True, trim_blocks=True, lstrip_blocks=True)
    return environment.get_template("page.html.j2")


def _build_upgrade_context(difference: UpgradeDiff) -> dict[str, Any]:
    """Return the template context for the upgrade section."""
    impacts = sort_by_severity(difference.select_visible_impacts(spelling=False))
    harmful_effects = [
        (impact.change.title, impact.effects[0]) for impact in impacts if impact.consequence in HARMFUL_CONSEQUENCES
    ]
    steps: list[dict[str, Any]] = [
        {"title": advice.about[0].upper() + advice.about[1:], "steps": advice.steps, "reason": advice.reason}
        for advice in sort_by_severity(difference.advice)
        if not advice.consul_version
    ]
    steps += [
        {"title": title[0].upper() + title[1:], "steps": rows} for title, rows in group_version_steps(difference.advice)
    ]
    objects = []
    for impact in impacts:
        causes = impact.change.causes or dict.fromkeys(
            cause for field in impact.change.fields for cause in field.causes
        )
        label = f"{impact.change.what}: {impact.change.title}"
        objects.append((label, CONSEQUENCE_LABELS[impact.consequence], format_causes(causes)))
    return {
        "result": summarize_diff(difference)[0],
        "is_harmful": bool(difference.harm_reason),
        "harmful_effects": harmful_effects,
        "restarts": [
            f"{impact.change.title}: {impact.sentence}" for impact in impacts if impact.consequence == "restarts"
        ],
        "steps": steps,
        "rows": objects,
    }


def _build_finding_row(finding: Finding) -> Row:
    """Return a finding's table cells: its severity and message, its location and its hint."""
    span = finding.spans[0] if finding.spans else None
    location = f"{span.source}:{span.line}" if span is not None and span.line else format_path(finding.path)
    return (
        f"{finding.severity}: {replace_nonprintable(finding.message)}",
        replace_nonprintable(location),
        replace_nonprintable(str(finding.hint)),
    )


def _iter_value_rows(state: ReleaseState) -> Iterator[Row]:
    """Yield a row for each value that differs from its default: its key, value and source."""
    for path, value in tree.collect_leaves(
        redact_for_publishing(metadata.extract_overrides(state.values or {}))
    ).items():
        origin = find_origin(path, state.sources)
        yield (
            format_path(path),
            replace_nonprintable(scalar.format_truncated_json(value)),
            replace_nonprintable(str(origin)) if origin is not None else "",
        )


def _iter_workload_rows(state: ReleaseState) -> Iterator[Row]:
    """Yield a row for each workload: its name, replicas, images and requirements."""
    vulnerable_paths = [finding.path for finding in flatten_findings(state.findings) if finding.code == "known-hole"]
    vulnerable_images = {str(tree.get_value(state.values, path)) for path in vulnerable_paths}
    titles = {key: box["title"] for key, box in bundle.load_table("diagram")["boxes"].items()}
    # jobs come last
    for data in sorted(state.objects, key=lambda data: data.get("kind") == "Job"):
        if data.get("kind") in _WORKLOADS:
            names = [image.name for image in images.collect_images([data])]
            image_labels = [f"{name}: known vulnerabilities" if name in vulnerable_images else name for name in names]
            name, replicas = str(get_map(data, "metadata").get("name")), get_map(data, "spec").get("replicas")
            size = "Job" if data["kind"] == "Job" else "one per node" if data["kind"] == "DaemonSet" else replicas
            label = f"{titles[get_component_label(data)]}\n{name}" if get_component_label(data) in titles else name
            yield (
                label,
                str(size if size is not None else "autoscaled"),
                "\n".join(image_labels),
                "\n".join(_iter_pod_requirements(data)),
            )


def _iter_pod_requirements(workload: Mapping[str, Any]) -> Iterator[str]:
    """Yield the resources, volumes, host access and privileges that a workload's pods require."""
    pod = get_pod_spec(workload)
    containers = list_child_maps(pod, "containers")
    for resource in ("cpu", "memory"):
        requests = [get_map(get_map(container, "resources"), "requests").get(resource) for container in containers]
        if quantities := [str(quantity) for quantity in requests if quantity is not None]:
            yield f"{resource}: {' + '.join(quantities)}"
    for pvc_template in list_child_maps(get_map(workload, "spec"), "volumeClaimTemplates"):
        spec = get_map(pvc_template, "spec")
        storage = get_map(get_map(spec, "resources"), "requests").get("storage")
        yield f"{storage} PVC" + (f", StorageClass {spec['storageClassName']}" if spec.get("storageClassName") else "")
    ports = [
        str(port["hostPort"])
        for container in containers
        for port in list_child_maps(container, "ports")
        if port.get("hostPort")
    ]
    if ports:
        yield f"host ports: {', '.join(dict.fromkeys(ports))}"
    if pod.get("hostNetwork"):
        yield "host network"
    if any(get_map(container, "securityContext").get("privileged") for container in containers):
        yield "privileged containers"


def _iter_connection_rows(topology: Topology) -> Iterator[Row]:
    """Yield a row for each connection: its endpoints, its ports and whether it is encrypted."""
    for line in topology.connections:
        ports = ", ".join(map(str, line.ports))
        start, end = topology.boxes[line.start].title, topology.boxes[line.end].title
        yield start, end, ports, "yes" if line.encrypted else "no"


def _iter_secret_rows(objects: Objects) -> Iterator[Row]:
    """Yield a row for each Secret that pods read: its name, the workloads that read it, and its creator."""
    readers: dict[str, list[str]] = {}
    commands_and_configs = []
    for data in objects:
        if data.get("kind") == "ConfigMap":
            commands_and_configs.append(str(data.get("data")))
        if data.get("kind") not in _WORKLOADS:
            continue
        for path, node in tree.walk_tree(get_pod_spec(data)):
            if path and path[-1] in ("command", "args"):
                commands_and_configs.append(str(node))
            elif path and path[-1] in ("secret", "secretKeyRef"):
                name = node.get("secretName") or node.get("name")
                readers.setdefault(str(name), []).append(str(get_map(data, "metadata").get("name")))
    chart_secrets = {str(get_map(data, "metadata").get("name")) for data in objects if data.get("kind") == "Secret"}
    # a Job or program that creates a Secret has the Secret's name in its command line or configuration
    searchable = " ".join(commands_and_configs)
    for name, names in sorted(readers.items()):
        creator = "the chart" if name in chart_secrets or name in searchable else "you, before installing"
        yield name, "\n".join(dict.fromkeys(names)), creator
