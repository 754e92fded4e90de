"""Writes a page about an installation, or about a change of it: one HTML file that needs no network."""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any

from jinja2 import Environment, FileSystemLoader, Template
from markupsafe import Markup

from chartgen import bundle
from chartgen import values as merging
from chartgen.changes.consequences import worst_first
from chartgen.changes.effects import HARMFUL
from chartgen.changes.stored import parts
from chartgen.chart import images, metadata
from chartgen.diff.difference import WORDS, Difference, causes_text, group_version_steps, summary
from chartgen.diff.state import State
from chartgen.findings import Finding, dotted, single
from chartgen.kubernetes.parts import part
from chartgen.kubernetes.pod_template import pod_spec
from chartgen.picture.parts import Installation, Objects, component, installation
from chartgen.picture.svg import svg
from chartgen.render import scalar
from chartgen.schema import paths, releases
from chartgen.secrets.redact import redact
from chartgen.values import tree
from chartgen.values.user_text import visible

# the cells of a row in a table
Row = tuple[str, ...]
_WORKLOADS = ("DaemonSet", "Deployment", "Job", "StatefulSet")


def html(new: State, difference: Difference | None = None, old: State | None = None) -> str:
    """The page about a state; with an old one, also about the way to it."""
    now, before = installation(new.objects), installation(old.objects) if old is not None else None
    datacenter = str(tree.at(new.values, ("global", "datacenter")) or "") if new.values else ""
    title = f"Consul: {new.name}" if old is None else f"Consul: {old.name} → {new.name}"
    about = f"Consul {releases.current().version} on Kubernetes" + (f", datacenter {datacenter}" if datacenter else "")
    page = _template().render(
        title=visible(title),
        about=about,
        picture=Markup(svg(now, before)),
        change=_change(difference) if difference is not None else None,
        findings=[_finding(each) for each in single(new.findings)],
        settings=[*_settings(new)],
        components=[*_components(new)],
        connections=[*_connections(now)],
        secrets=[*_secrets(new.objects)],
    )
    return page + "\n"


@cache
def _template() -> Template:
    folder = paths.TEMPLATES / "_page"
    environment = Environment(loader=FileSystemLoader(folder), autoescape=True, trim_blocks=True, lstrip_blocks=True)
    return environment.get_template("page.html.j2")


def _change(found: Difference) -> dict[str, Any]:
    """What the page says about an upgrade."""
    impacts = worst_first(found.shown(spelling=False))
    harms = [(impact.change.title, impact.effects[0]) for impact in impacts if impact.consequence in HARMFUL]
    steps: list[dict[str, Any]] = [
        {"title": each.about[0].upper() + each.about[1:], "steps": each.steps, "reason": each.reason}
        for each in worst_first(found.advice)
        if not each.release
    ]
    steps += [
        {"title": title[0].upper() + title[1:], "steps": rows} for title, rows in group_version_steps(found.advice)
    ]
    objects = []
    for impact in impacts:
        causes = impact.change.causes or dict.fromkeys(c for field in impact.change.fields for c in field.causes)
        what = f"{impact.change.what}: {impact.change.title}"
        objects.append((what, WORDS[impact.consequence], causes_text(causes)))
    return {
        "result": summary(found)[0],
        "is_harmful": bool(found.harm),
        "harms": harms,
        "restarts": [f"{each.change.title}: {each.sentence}" for each in impacts if each.consequence == "restarts"],
        "steps": steps,
        "rows": objects,
    }


def _finding(finding: Finding) -> Row:
    place = finding.spans[0] if finding.spans else None
    where = f"{place.source}:{place.line}" if place is not None and place.line else dotted(finding.path)
    return f"{finding.severity}: {visible(finding.message)}", visible(where), visible(str(finding.hint))


def _settings(state: State) -> Iterator[Row]:
    """Each setting that differs from its default, its value and what set it."""
    for path, value in tree.leaves(redact(metadata.own(state.values or {}))).items():
        origin = merging.origin(path, state.sources)
        yield dotted(path), visible(scalar.shortened(value)), visible(str(origin)) if origin is not None else ""


def _components(state: State) -> Iterator[Row]:
    """Each workload with its pods, its images and what it needs."""
    with_holes = [finding.path for finding in single(state.findings) if finding.code == "known-hole"]
    holes = {str(tree.at(state.values, path)) for path in with_holes}
    titles = {key: box["title"] for key, box in bundle.table("picture")["boxes"].items()}
    # jobs come last
    for data in sorted(state.objects, key=lambda data: data.get("kind") == "Job"):
        if data.get("kind") in _WORKLOADS:
            names = [image.name for image in images.images([data])]
            shown = [f"{name}: known security holes" if name in holes else name for name in names]
            name, replicas = str(part(data, "metadata").get("name")), part(data, "spec").get("replicas")
            size = "a job" if data["kind"] == "Job" else "one on each node" if data["kind"] == "DaemonSet" else replicas
            about = f"{titles[component(data)]}\n{name}" if component(data) in titles else name
            yield about, str(size if size is not None else "autoscaled"), "\n".join(shown), "\n".join(_needs(data))


def _needs(workload: Mapping[str, Any]) -> Iterator[str]:
    """What a pod of a workload asks the cluster for."""
    pod = pod_spec(workload)
    containers = parts(pod, "containers")
    for resource in ("cpu", "memory"):
        asked = [part(part(each, "resources"), "requests").get(resource) for each in containers]
        if known := [str(amount) for amount in asked if amount is not None]:
            yield f"{resource}: {' + '.join(known)}"
    for claim in parts(part(workload, "spec"), "volumeClaimTemplates"):
        spec = part(claim, "spec")
        storage = part(part(spec, "resources"), "requests").get("storage")
        yield f"a volume of {storage}" + (f", class {spec['storageClassName']}" if spec.get("storageClassName") else "")
    ports = [str(port["hostPort"]) for each in containers for port in parts(each, "ports") if port.get("hostPort")]
    if ports:
        yield f"ports of the node: {', '.join(dict.fromkeys(ports))}"
    if pod.get("hostNetwork"):
        yield "the network of the node"
    if any(part(each, "securityContext").get("privileged") for each in containers):
        yield "privileged containers"


def _connections(now: Installation) -> Iterator[Row]:
    for line in now.lines:
        ports = ", ".join(map(str, line.ports))
        start, end = now.boxes[line.start].title, now.boxes[line.end].title
        yield start, end, ports, "yes" if line.encrypted else "no"


def _secrets(objects: Objects) -> Iterator[Row]:
    """Each Secret that pods read, and who makes it."""
    readers: dict[str, list[str]] = {}
    programs = []
    for data in objects:
        if data.get("kind") == "ConfigMap":
            programs.append(str(data.get("data")))
        if data.get("kind") not in _WORKLOADS:
            continue
        for path, node in tree.walk(pod_spec(data)):
            if path and path[-1] in ("command", "args"):
                programs.append(str(node))
            elif path and path[-1] in ("secret", "secretKeyRef"):
                name = node.get("secretName") or node.get("name")
                readers.setdefault(str(name), []).append(str(part(data, "metadata").get("name")))
    made = {str(part(data, "metadata").get("name")) for data in objects if data.get("kind") == "Secret"}
    # a job or a program of the chart that makes a Secret has its name on its command line or in its configuration
    known = " ".join(programs)
    for name, names in sorted(readers.items()):
        maker = "the chart" if name in made or name in known else "you, before the installation"
        yield name, "\n".join(dict.fromkeys(names)), maker
