"""Check that the Gateway API CRDs that the injector watches exist, if the chart does not install them."""

from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.findings.hints import Hint, enable, set_to
from chartgen.findings.words import join_words
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import CRD, EXISTING_CRDS_KEY
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.installation import Installation

_INSTALL_KEYS = ("connectInject.apiGateway.manageExternalCRDs", "global.installK8sNetworkingCRDs")
_ALWAYS_WATCHED = ("gatewayclasses", "gateways", "httproutes", "referencegrants")
# the injector spells its flag this way
_TCP_ROUTE_FLAG = "-enabe-tcp-route=true"


def _list_external_crds(installation: Installation) -> list[Query]:
    """Return a query for each Gateway API CRD that the injector watches and that the chart does not install."""
    requirements, injector = installation.requirements, f"{installation.fullname}-connect-injector"
    workload = next((workload for workload in requirements.workloads if workload.name == injector), None)
    if workload is None:
        return []
    watches_tcp_routes = any(_TCP_ROUTE_FLAG in str(container.get("command")) for container in workload.containers)
    names = (
        f"{plural}.gateway.networking.k8s.io" for plural in (*_ALWAYS_WATCHED, *["tcproutes"] * watches_tcp_routes)
    )
    return [Query(CRD, name=name) for name in names if name not in requirements.crds]


@check(
    "The cluster has the Gateway API CRDs that the chart omits", reads=_list_external_crds, applies=_list_external_crds
)
def check_gateway_api_crds(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report Gateway API CRDs that neither the chart nor the cluster has."""
    missing = [query.name for query in _list_external_crds(installation) if cluster.get_object(CRD, query.name) is None]
    if not missing:
        return
    listed = str(installation.get_value(EXISTING_CRDS_KEY) or "").split()
    present = [name for name in listed if name.rpartition("/")[2] not in missing]
    disabled = [key for key in _INSTALL_KEYS if not installation.get_value(key)]
    if present != listed:
        hint = set_to(EXISTING_CRDS_KEY, " ".join(present)).with_suffix(", which lists only what the cluster has")
    elif disabled:
        hint = enable(*disabled).with_suffix(", or install the Gateway API first")
    else:
        hint = Hint("install these CRDs first")
    message = f"the injector will exit, because neither the chart nor the cluster has {join_words(missing)}"
    location = installation.locate_value(*([EXISTING_CRDS_KEY] if present != listed else disabled), "connectInject")
    yield location.report("gateway-api-missing", message, hint=hint)
