"""Turn the evaluated arguments of a `helm_release` into a deployment."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import partial

from chartgen.discovery import charts
from chartgen.discovery.charts import ChartIdentity
from chartgen.discovery.deployment import Deployment, Layer
from chartgen.discovery.local_charts import can_contain_consul, find_chart_uses
from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform.partial_values import get_possible_value, mark_as_possible
from chartgen.discovery.terraform.set_layers import SENSITIVE_ARGUMENTS, SET_ARGUMENTS, build_set_layer
from chartgen.discovery.terraform.stand_ins import build_layer_with_stand_ins
from chartgen.discovery.terraform.text import Location, Text
from chartgen.discovery.terraform.value import Opaque, Value, redact_value
from chartgen.discovery.terraform.values_layers import build_values_layer

ARGUMENTS = ("name", "namespace", "repository", "chart", "version", "values", *SET_ARGUMENTS)


@dataclass(frozen=True)
class TerraformRelease:
    """One instance of a Terraform `helm_release` resource, with its evaluated arguments."""

    address: str
    location: Location
    # blocks such as `set` are stored as lists of objects, as in version 3 of the Helm provider
    arguments: Mapping[str, Value]
    # where relative chart paths start
    directory: str

    def get_string(self, argument: str) -> str | None:
        """Return an argument as a string, or None if it is unknown, omitted, empty or not a scalar."""
        value = self.arguments.get(argument)
        if value is None or value.reason or not isinstance(value.data, Text | int | float):
            return None
        return value.as_string() or None

    def get_items(self, argument: str) -> list[Value]:
        """Return the items of a list argument, without nulls."""
        value = self.arguments.get(argument)
        if value is None:
            return []
        items = value.as_partial_list() if isinstance(value.data, list | Opaque) else [value]
        return [item for item in items if item.data is not None]


def identify_chart(repository: Repository, release: TerraformRelease) -> ChartIdentity:
    """Identify the chart that a `helm_release` installs from its `chart` and `repository` arguments."""
    chart, source = release.get_string("chart"), release.get_string("repository")
    if chart is None:
        return ChartIdentity("uncertain" if re.search("consul|hashicorp", f"{release.address} {source}") else "other")
    if source is not None and not source.startswith((".", "/")):
        return charts.identify_remote_chart(chart, source)
    path = f"{source}/{chart}" if source else chart
    directory = _find_chart_directory(repository, release)
    if directory and (identity := charts.identify_local_chart(repository, directory)):
        return identity
    if directory and _is_compiled_archive(repository, directory):
        return ChartIdentity("compiled")
    if re.search(r"(?:^|/)consul-helm/?$", path) and "://" not in path:
        # a clone of the chart's former repository, which is not checked in
        return ChartIdentity("uncertain")
    return charts.identify_remote_chart(path)


def _is_compiled_archive(repository: Repository, name: str) -> bool:
    """Return whether a file is `NAME-VERSION.tgz` beside the compiled chart `NAME`, as `chartgen build` writes them."""
    archive = re.fullmatch(r"(.+)-\d+\.\d+\.\d+[^/]*\.tgz", name)
    return archive is not None and charts.identify_local_chart(repository, archive[1]) == ChartIdentity("compiled")


def _find_chart_directory(repository: Repository, release: TerraformRelease) -> str | None:
    """Return the path of a release's local chart, which need not exist, or None for a remote chart."""
    chart, source = release.get_string("chart"), release.get_string("repository")
    is_source_unknown = "repository" in release.arguments and release.arguments["repository"].reason
    if chart is None or is_source_unknown or (source is not None and not source.startswith((".", "/"))):
        return None
    return repository.resolve(release.directory, f"{source}/{chart}" if source else chart)


def build_deployments(repository: Repository, release: TerraformRelease) -> list[Deployment]:
    """Return the Consul deployments of a `helm_release`. A local umbrella chart can produce several."""
    directory = _find_chart_directory(repository, release)
    if directory is None or not can_contain_consul(repository, directory):
        deployment = build_direct_deployment(repository, release)
        return [deployment] if deployment else []
    declared = _build_deployment(repository, release)
    return [use.fill_deployment(declared) for use in find_chart_uses(repository, directory, declared.layers)]


def build_direct_deployment(repository: Repository, release: TerraformRelease) -> Deployment | None:
    """Return the deployment of a release whose chart is HashiCorp's chart itself, or None for any other release."""
    identity = identify_chart(repository, release)
    if identity.kind in ("other", "compiled"):
        return None
    deployment = _build_deployment(repository, release)
    if identity.version is not None:
        deployment = replace(deployment, chart_version=identity.version, chart_version_span=identity.version_span)
    return deployment if charts.is_consul_release(repository, identity, deployment.layers) else None


def _build_deployment(repository: Repository, release: TerraformRelease) -> Deployment:
    """Return the deployment that a release's arguments describe, whichever chart it installs."""
    layers, pin = _build_layers(repository, release), release.arguments.get("version")
    version = charts.normalize_version(release.get_string("version"))
    return Deployment(
        "terraform",
        release.address,
        release.location.to_span(),
        layers,
        chart_version=version,
        chart_version_span=pin.location.to_span() if pin is not None and (version or pin.reason) else None,
        release=release.get_string("name"),
        namespace=release.get_string("namespace"),
    )


def _build_layers(repository: Repository, release: TerraformRelease) -> tuple[Layer, ...]:
    """Return the layers from a release's `values`, followed by its `set` assignments."""
    # secrets are redacted before any span is made, because a span holds its whole line
    assignments = [
        (argument, _redact_set_value(item) if argument in SENSITIVE_ARGUMENTS else item)
        for argument in SET_ARGUMENTS
        for item in release.get_items(argument)
    ]
    return (
        *(
            build_layer_with_stand_ins(partial(build_values_layer, repository), item)
            for item in release.get_items("values")
        ),
        *(build_layer_with_stand_ins(partial(build_set_layer, argument), item) for argument, item in assignments),
    )


def _redact_set_value(assignment: Value) -> Value:
    """Return a `set_sensitive` or `set_wo` assignment with its value redacted."""
    if possible := get_possible_value(assignment):
        return mark_as_possible(_redact_set_value(possible), assignment.reason)
    if not isinstance(assignment.data, dict) or "value" not in assignment.data:
        return assignment
    entry = assignment.data["value"]
    return Value({**assignment.data, "value": entry._replace(value=redact_value(entry.value))}, assignment.location)
