"""Checks for the annotation `connect-service-upstreams`."""

import re
from collections.abc import Iterator

from chartgen.findings import Fix
from chartgen.kubernetes import formats
from chartgen.mesh.check import Problem, check, is_workload
from chartgen.mesh.pods import upstreams
from chartgen.mesh.pods.injection import for_injected_pods
from chartgen.mesh.pods.pod import Pod
from chartgen.mesh.pods.strconv import MAX_PORT
from chartgen.mesh.pods.upstreams import ANNOTATION, Upstream
from chartgen.schema.annotations import OUTCOMES
from chartgen.schema.consul_versions import is_consul_at_least

_STUCK = OUTCOMES["stuck"]


@check("error", is_workload)
@for_injected_pods
def upstream_invalid(pod: Pod) -> Iterator[Problem]:
    """If the injector cannot parse an upstream, the pod hangs in its init container, and only the injector's log says
    why. The valid forms depend on whether Consul namespaces or partitions are enabled.
    """
    path = pod.get_annotation_path(ANNOTATION)
    for entry, error in upstreams.parse_upstreams(pod)[1].items():
        subject = f'the upstream "{entry}"' if entry else "an upstream"
        fix = None if entry else Fix("replace", path, ",".join(filter(None, upstreams.list_entries(pod))))
        yield Problem(f"{_STUCK}, because {subject} {error}", path, error.hint, fix, at_value=True)
    # for the environment variables that it adds, the injector also splits at white space
    for entry in re.split("[, \n]", pod.get_annotation(ANNOTATION) or ""):
        name, *fields = entry.split(":")
        if (
            name.strip()
            and fields
            and (pod.resolve_port(fields[0].strip()) or 0) > 0
            and formats.env_var_name(name.strip())
        ):
            message = f'the pod will be rejected, because the upstream "{entry}" makes an invalid environment variable'
            yield Problem(message, path, "write it as NAME:PORT, such as db:5432", at_value=True)


@check("error", is_workload)
@for_injected_pods
def upstream_duplicate(pod: Pod) -> Iterator[Problem]:
    """If two upstreams have the same destination or the same local port, the pod hangs in its init container."""
    path = pod.get_annotation_path(ANNOTATION)
    seen: dict[tuple[object, ...], Upstream] = {}
    for upstream in upstreams.parse_upstreams(pod)[0]:
        for key, shared, hint in (
            (upstream.destination, "destination", "remove one of them"),
            ((upstream.local_address, upstream.local_port), "local port", "give each upstream its own port"),
        ):
            if (first := seen.setdefault(key, upstream)) is not upstream:
                message = (
                    f'{_STUCK}, because the upstreams "{first.entry}" and "{upstream.entry}" have the same {shared}'
                )
                yield Problem(message, path, hint, at_value=True)
                break


@check("warning", is_workload)
@for_injected_pods
def upstream_unreachable(pod: Pod) -> Iterator[Problem]:
    """The injector accepts the upstream, but reads it differently than it was meant. For example, without Consul
    namespaces, `db.shop` is the name of one service.
    """
    for upstream in upstreams.parse_upstreams(pod)[0]:
        if mistake := _find_upstream_mistake(upstream, pod):
            message = f'the upstream "{upstream.entry}" {mistake[0]}'
            yield Problem(message, pod.get_annotation_path(ANNOTATION), mistake[1], at_value=True)


def _find_upstream_mistake(upstream: Upstream, pod: Pod) -> tuple[str, str] | None:
    """Return what is wrong with an upstream, and a hint."""
    if upstream.local_port > MAX_PORT:
        return f"has a local port above {MAX_PORT}", "use a lower port"
    if re.search(r"\s", upstream.name + upstream.datacenter + upstream.destination_port):
        return "will be read as one entry", "separate the entries with commas"
    if not is_consul_at_least("2.0") and "=" in upstream.entry.partition(":")[2]:
        return "has options, which Consul 1.21 does not support", "remove the options, or upgrade to Consul 2.0"
    if "." in upstream.name and not upstream.is_query and upstreams.has_namespaces(pod.context) is False:
        hint = f"use the service's name alone: {upstream.name.partition('.')[0]}"
        return f"will look for a service named {upstream.name}, because Consul namespaces are disabled", hint
    return None
