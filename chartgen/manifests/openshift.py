"""Report objects that OpenShift rejects."""

from collections.abc import Iterable, Iterator

from chartgen import values
from chartgen.findings import Finding
from chartgen.findings.hints import set_to
from chartgen.kubernetes.kube_version import OLDEST_MAINTAINED
from chartgen.render.document import Document
from chartgen.values import MergedValues, tree

_OPENSHIFT = ("global", "openshift", "enabled")
# OpenShift 4.19 (Kubernetes 1.32) and later manage their own Gateway API CRDs
_MANAGES_GATEWAY_API_SINCE = (1, 32)


def check_openshift_crds(
    documents: Iterable[Document], merged: MergedValues, version: tuple[int, int] | None
) -> Iterator[Finding]:
    """Warn if a chart for OpenShift contains the Gateway API CRDs, which OpenShift manages itself."""
    if not tree.get_value(merged.effective, _OPENSHIFT) or (version or OLDEST_MAINTAINED) < _MANAGES_GATEWAY_API_SINCE:
        return
    crds = [
        document
        for document in documents
        if document.kind == "CustomResourceDefinition" and document.name.endswith(".gateway.networking.k8s.io")
    ]
    if crds:
        description = f"the chart's {len(crds)} Gateway API CRDs"
        message = f"OpenShift 4.19 and later manage the Gateway API and will reject {description}"
        hint = set_to("global.openshift.isOcpGreaterthan4_18", True).with_suffix(", unless the cluster is older")
        spans = values.find_value_spans(_OPENSHIFT, merged.sources)
        yield Finding("definitions-of-openshift", message, path=_OPENSHIFT, spans=spans, hint=hint)
