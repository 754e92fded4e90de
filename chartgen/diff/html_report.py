"""Render a self-contained HTML report about an installation or an upgrade."""

import re
from collections.abc import Iterator, Sequence
from functools import cache

from jinja2 import Environment, FileSystemLoader, Template
from markupsafe import Markup

from chartgen.chart import images, metadata
from chartgen.chart.requirements import Requirements, derive_requirements
from chartgen.chart.requirements import text as requirements_text
from chartgen.chart.requirements.commands import format_create_command
from chartgen.diagram.svg import render_svg
from chartgen.diff import html_exposure, html_network, html_secrets, html_upgrade, html_vault
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.html_upgrade import Procedure, Verdict
from chartgen.diff.state import ReleaseState
from chartgen.findings import Finding, flatten_findings, format_path
from chartgen.impact.steps import Step
from chartgen.kubernetes.fields import select_well_formed
from chartgen.network.model import Topology
from chartgen.network.topology import derive_topology
from chartgen.render import scalar
from chartgen.schema import bundled_paths, consul_versions
from chartgen.secrets.conceal import redact_for_publishing
from chartgen.target.text import describe_placeholders
from chartgen.values import find_origin, tree
from chartgen.values.user_text import replace_nonprintable

# the cells of a row in a table
Row = tuple[str, ...]
_NOT_MOUNTED = "not mounted, but may be read through the Kubernetes API"
# the fields in which, or below which, an object names a Secret or ConfigMap
_REFERENCE_FIELD = re.compile("secret|configMap|resourceNames", re.IGNORECASE)
_VALID = Verdict("safe", "The values are valid.")


def render_html_report(
    new: ReleaseState, difference: UpgradeDiff | None = None, old: ReleaseState | None = None
) -> str:
    """Render the HTML report for the `new` state. With `difference` and `old`, the report is about the upgrade."""
    objects = select_well_formed(new.objects)
    topology, old_topology = derive_topologies(new, difference, old)
    requirements = derive_requirements(objects, new.values or {}, new.target.release, new.target.namespace)
    findings = [*flatten_findings(new.findings)]
    datacenter = tree.get_value(new.values or {}, ("global", "datacenter"))
    verdict = _VALID if difference is None else html_upgrade.build_verdict(difference)
    warnings = [f"Warning: {finding.message}" for finding in findings if finding.severity == "warning"]
    vault_rows = html_vault.list_access_rows(new)
    mentions = html_secrets.list_mentions(objects)
    old_mentions = html_secrets.list_mentions(select_well_formed(old.objects)) if old else []
    report = _load_report_template().render(
        title=new.name if old is None else f"{old.name} → {new.name}",
        version=consul_versions.get_current_version().version,
        datacenter=datacenter,
        verdict=_add_highlights(verdict, [*html_exposure.describe_exposure_changes(topology, old_topology), *warnings]),
        procedures=[
            *html_vault.iter_procedures(new, old),
            *_iter_secret_procedures(requirements, new, old),
            *html_secrets.iter_procedures(mentions, old_mentions, requirements),
            *html_upgrade.iter_procedures(difference),
        ],
        diagrams=[Markup(render_svg(topology, old_topology, is_narrow=is_narrow)) for is_narrow in (False, True)],
        changes=html_upgrade.group_changed_objects(difference) if difference is not None else None,
        findings=[*map(_build_finding_row, findings)],
        connections=html_network.group_connection_rows(topology, old_topology),
        open_ports=html_network.list_open_port_rows(topology),
        vault=vault_rows,
        requirements=[*requirements_text.list_cluster_requirements(_omit_existing_objects(requirements, old))],
        workloads=[*_iter_workload_rows(requirements)],
        secrets=[*_iter_secret_rows(requirements, mentions), *html_secrets.iter_other_rows(mentions, requirements)],
        images=[*_iter_image_rows(new, findings)],
        values=[*_iter_value_rows(new)],
    )
    return report + "\n"


def derive_topologies(
    new: ReleaseState, difference: UpgradeDiff | None, old: ReleaseState | None
) -> tuple[Topology, Topology | None]:
    """Return the new topology, with restarted workloads marked, and the old topology if there is an old state."""
    topology = derive_topology(select_well_formed(new.objects), html_upgrade.list_restarted_workloads(difference))
    return topology, None if old is None else derive_topology(select_well_formed(old.objects))


@cache
def _load_report_template() -> Template:
    directory = bundled_paths.TEMPLATES / "_page"
    environment = Environment(loader=FileSystemLoader(directory), autoescape=True, trim_blocks=True, lstrip_blocks=True)
    environment.filters.update(
        printable=replace_nonprintable, prose=_format_prose, command=_format_command, key=_format_key
    )
    return environment.get_template("page.html.j2")


def _format_prose(text: str) -> Markup:
    """Escape text for HTML, keeping its line breaks and turning `code spans` and --flags into code elements."""
    # every second part is a code span or a flag
    pieces = re.split(r"(`[^`\n]+`|(?<!\S)--[a-z][a-z-]*)", text)
    parts = [Markup("<br>").join(map(replace_nonprintable, piece.split("\n"))) for piece in pieces]
    parts[1::2] = [
        Markup('<code class="word">{}</code>' if part[0] == "-" else "<code>{}</code>").format(part.strip("`"))
        for part in parts[1::2]
    ]
    return Markup().join(parts)


def _format_command(text: str) -> Markup:
    """Escape shell commands for HTML, so that their lines wrap only at spaces."""
    # every second part is a word
    parts = re.split("([^ \n]+)", text)
    parts[1::2] = [Markup('<span class="word">{}</span>').format(replace_nonprintable(word)) for word in parts[1::2]]
    return Markup().join(parts)


def _format_key(text: str) -> Markup:
    """Escape a dotted key for HTML, so that it wraps after its dots."""
    return Markup(".<wbr>").join(replace_nonprintable(text).split("."))


def _add_highlights(verdict: Verdict, highlights: Sequence[str]) -> Verdict:
    """Return the verdict with more highlights, which always call for a review."""
    level = "caution" if highlights and verdict.level == "safe" else verdict.level
    return verdict._replace(level=level, highlights=[*verdict.highlights, *highlights])


def _omit_existing_objects(requirements: Requirements, old: ReleaseState | None) -> Requirements:
    """Return the requirements without the cluster-scoped objects that the release has before the upgrade."""
    existing = {(data["kind"], data["metadata"]["name"]) for data in (old.objects if old else ())}
    added = tuple(identity for identity in requirements.cluster_objects if identity not in existing)
    return requirements._replace(cluster_objects=added)


def _iter_secret_procedures(
    requirements: Requirements, new: ReleaseState, old: ReleaseState | None
) -> Iterator[Procedure]:
    """Yield the procedure that creates the required Secrets, except those that the old state already uses."""
    objects = [data for data in (old.objects if old else ()) if data.get("kind") != "CustomResourceDefinition"]
    used = {
        node for path, node in tree.walk_tree(objects) if isinstance(node, str) and _REFERENCE_FIELD.search(str(path))
    }
    steps = []
    for secret in requirements.prerequisite_secrets:
        if secret.name not in used:
            is_in_release = secret.namespace == new.target.namespace
            printed = secret._replace(namespace=new.target.printed_namespace) if is_in_release else secret
            action = "Copy {} from the primary datacenter:" if secret.owner == "primary" else "Create {}:"
            steps.append(Step(action.format(f"the {secret.kind} `{secret.name}`"), (format_create_command(printed),)))
    if steps:
        note = describe_placeholders(new.target, " ".join(step.commands[0] for step in steps))
        reason = f"Adjust any file names and words in capitals. {note}".rstrip()
        yield Procedure(f"Before you {'upgrade' if old else 'install'}", reason, steps)


def _build_finding_row(finding: Finding) -> Row:
    """Return a finding's table cells: its severity and message, its location and its hint."""
    span = finding.spans[0] if finding.spans else None
    location = f"{span.source}:{span.line}" if span is not None and span.line else format_path(finding.path)
    return f"{finding.severity}: {finding.message}", location, str(finding.hint)


def _iter_workload_rows(requirements: Requirements) -> Iterator[Row]:
    """Yield the pods, requests, host ports and node constraints of each workload, with Jobs last."""
    for workload in sorted(requirements.workloads, key=lambda workload: not workload.is_long_running):
        if not workload.is_test:
            name, pods, requests, ports, constraints = requirements_text.list_workload_cells(workload)
            if workload.spec.get("hostNetwork"):
                ports = f"all listeners (host network); reserves {ports or 'none'}"
            yield name, pods, requests if any(workload.requests) else "none", ports, constraints


def _iter_secret_rows(requirements: Requirements, mentions: Sequence[html_secrets.SecretMention]) -> Iterator[Row]:
    """Yield the name, creator, required keys and users of each Secret, and of each ConfigMap that the chart lacks."""
    for secret in sorted(requirements.secrets, key=lambda secret: not secret.is_prerequisite):
        if secret.kind == "Secret" or secret.owner != "chart":
            name = secret.name if secret.kind == "Secret" else f"{secret.kind} {secret.name}"
            keys = "\n".join(key.name for key in secret.keys if secret.is_prerequisite)
            users = html_secrets.describe_users(mentions, name, secret.used_by) or _NOT_MOUNTED
            yield name, requirements_text.OWNERS[secret.owner], keys, users


def _iter_image_rows(state: ReleaseState, findings: Sequence[Finding]) -> Iterator[Row]:
    """Yield each image with the workloads that run it."""
    paths = [finding.path for finding in findings if finding.code == "known-hole"]
    vulnerable = {str(tree.get_value(state.values, path)) for path in paths}
    users: dict[str, list[str]] = {}
    for data in state.objects:
        for image in images.collect_images([data]):
            users.setdefault(image.name, []).append(str(data["metadata"]["name"]))
    for name, names in users.items():
        yield f"`{name}`" + "\nhas known vulnerabilities" * (name in vulnerable), ", ".join(dict.fromkeys(names))


def _iter_value_rows(state: ReleaseState) -> Iterator[Row]:
    """Yield a row for each value that differs from its default: its key, value and source."""
    overrides = redact_for_publishing(metadata.extract_overrides(state.values or {}))
    for path, value in tree.collect_leaves(overrides).items():
        origin = find_origin(path, state.sources)
        yield format_path(path), scalar.format_truncated_json(value), str(origin) if origin is not None else ""
