"""Read the HelmChart objects of k3s and RKE2."""

from collections.abc import Iterator, Sequence

from chartgen.discovery.deployment import Deployment, Discovery, Layer
from chartgen.discovery.gitops.kubernetes_objects import KubernetesObject, ManifestReader
from chartgen.discovery.gitops.overlays import OverlayBuilder
from chartgen.discovery.gitops.releases import (
    GitOpsRelease,
    collect_deployments,
    format_deployment_name,
    identify_versioned_chart,
)
from chartgen.discovery.gitops.substitution import Variables
from chartgen.discovery.layers import build_unknown_layer, parse_assignment_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.segments import Segment
from chartgen.discovery.yaml_nodes import YamlCursor, build_node_layers


def read_deployments(repository: Repository) -> Discovery:
    """Return the Consul deployments that HelmChart objects declare, with their HelmChartConfig overrides."""
    manifests = ManifestReader(repository, dict.fromkeys(("HelmChart", "HelmChartConfig"), "helm.cattle.io"))
    objects = [item for build in OverlayBuilder(manifests).build_root_overlays() for item in build]
    releases = [_read_release(item, objects) for item in objects if item.kind == "HelmChart"]
    return collect_deployments(repository, releases, manifests.findings)


def _read_release(item: KubernetesObject, objects: Sequence[KubernetesObject]) -> GitOpsRelease:
    """Return the release of a HelmChart, with the overrides from any matching HelmChartConfig."""
    spec = Variables().substitute_node(item.node.get("spec"))
    overrides = [
        Variables().substitute_node(other.node.get("spec"))
        for other in objects
        if (other.kind, other.name, other.namespace) == ("HelmChartConfig", item.name, item.namespace)
    ]
    namespace = spec.get("targetNamespace").text if spec.get("targetNamespace").is_set else item.namespace
    return GitOpsRelease(
        Deployment(
            "k3s",
            format_deployment_name("HelmChart", item.name),
            item.span,
            release=item.name,
            namespace=namespace,
        ),
        identify_versioned_chart(spec.get("chart").text, spec.get("repo").text, spec.get("version")),
        lambda: _read_layers(spec, overrides),
    )


def _read_layers(spec: YamlCursor, overrides: Sequence[YamlCursor]) -> Iterator[Layer]:
    """Yield the layers from `valuesContent`, `values`, `valuesSecrets` and `set`, lowest precedence first."""
    for source in (spec, *overrides):
        yield from build_node_layers(source.get("valuesContent"))
        yield from build_node_layers(source.get("values"))
        for secret in source.get("valuesSecrets").items:
            yield build_unknown_layer(secret.span, "the values are in a Secret")
    for key, value in spec.get("set").entries.items():
        is_string = isinstance(value.value, str) and value.value.lower() not in ("true", "false", "null")
        segment = value.segment._replace(text=value.text and value.text.replace("\\,", ",").replace(",", "\\,"))
        yield parse_assignment_layer(Segment(key, value.span), segment, "set-string" if is_string else "set")
