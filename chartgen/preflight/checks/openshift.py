"""Check that the OpenShift values match the cluster."""

from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.findings.hints import set_to
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.crds import list_gateway_api_crds
from chartgen.preflight.cluster.snapshot import Query, Snapshot
from chartgen.preflight.installation import Installation

_ENABLED, _IS_NEWER = "global.openshift.enabled", "global.openshift.isOcpGreaterthan4_18"
_CLUSTER_VERSION = Query("ClusterVersion.config.openshift.io", name="version")
_MANAGES_GATEWAY_API_SINCE = (4, 19)


@check("The values match the Kubernetes distribution", reads=lambda _: [_CLUSTER_VERSION])
def check_openshift(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report OpenShift values on another distribution, and missing OpenShift values on OpenShift."""
    has_constraints = cluster.has_api_group("security.openshift.io")
    location = installation.locate_value(_ENABLED)
    if not installation.get_value(_ENABLED):
        # the first API group can also be a CRD that someone copied
        if has_constraints and any(map(cluster.has_api_group, ("config.openshift.io", "route.openshift.io"))):
            message = "the cluster runs OpenShift, which will reject the fixed user IDs of the chart's pods"
            yield location.report("openshift-mismatch", message, hint=set_to(_ENABLED, True))
    elif not has_constraints:
        message = "the values are for OpenShift, but the cluster does not serve security.openshift.io"
        yield location.report("openshift-mismatch", message, hint=set_to(_ENABLED, False))
    elif (
        list_gateway_api_crds(installation)
        and (version := _read_openshift_version(cluster)) >= _MANAGES_GATEWAY_API_SINCE
    ):
        message = "OpenShift {}.{} manages the Gateway API and will reject the chart's CRDs for it".format(*version)
        yield installation.locate_value(_IS_NEWER, _ENABLED).report(
            "openshift-mismatch", message, hint=set_to(_IS_NEWER, True)
        )


def _read_openshift_version(cluster: Snapshot) -> tuple[int, ...]:
    """Return the major and minor version of OpenShift, or () if it has no ClusterVersion, as in MicroShift."""
    status = get_map(cluster.get_object(_CLUSTER_VERSION.kind, _CLUSTER_VERSION.name), "status")
    parts = str(get_map(status, "desired").get("version")).split(".")[:2]
    return tuple(int(part) for part in parts if part.isdecimal())
