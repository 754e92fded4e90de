"""Read charts in the repository as deployments: umbrella charts, and vendored copies of HashiCorp's chart."""

import re
from collections.abc import Iterator
from pathlib import PurePosixPath

from chartgen.discovery.deployment import Deployment, Discovery
from chartgen.discovery.layers import read_file_layer
from chartgen.discovery.local_charts import can_contain_consul, find_chart_uses
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.yaml_nodes import read_node

# relative to the chart: values-prod.yaml, prod.values.yaml, values/prod.yaml, environments/prod/values.yaml
_ENVIRONMENT_FILE = r"(?!values\.yaml$)(?:[^/]*values[^/]*|(?:values|envs?|environments)/.+)\.ya?ml"


def read_deployments(repository: Repository) -> Discovery:
    """Return a deployment for each instance of HashiCorp's chart in a local chart, and for each environment."""
    names = [name for name in repository.find_files("Chart.yaml") if PurePosixPath(name).name == "Chart.yaml"]
    metadata_files = [name for name in names if can_contain_consul(repository, get_directory(name))]
    # a subchart is deployed only through its parent
    roots = [name for name in metadata_files if not _is_subchart(name, metadata_files)]
    return Discovery(tuple(deployment for name in roots for deployment in _read_chart(repository, name)))


def _is_subchart(name: str, metadata_files: list[str]) -> bool:
    parent = PurePosixPath(name).parent.parent
    return parent.name == "charts" and str(parent.parent / "Chart.yaml") in metadata_files


def _read_chart(repository: Repository, metadata_file: str) -> Iterator[Deployment]:
    """Yield a local chart's deployments: one per environment values file, or else from values.yaml alone."""
    directory, name = get_directory(metadata_file), read_node(repository, metadata_file).get("name")
    is_deployed = False
    for file in _find_environment_files(repository, directory):
        layer = read_file_layer(repository, file, name.span)
        for use in find_chart_uses(repository, directory, [layer]):
            # other files beside a vendored chart are classified on their own
            if use.span and not layer.source.data.keys().isdisjoint((use.prefix[0], "global", "tags")):
                is_deployed = True
                label = f"Chart/{name.text} with {file.removeprefix(f'{directory}/')}"
                yield use.fill_deployment(Deployment("umbrella", label, use.span))
    # with environments, values.yaml alone may be incomplete
    for use in () if is_deployed else find_chart_uses(repository, directory, []):
        if use.span:
            yield use.fill_deployment(Deployment("umbrella", f"Chart/{name.text}", use.span))
        elif any(layer.source.data or layer.findings for layer in use.layers):
            yield use.fill_deployment(Deployment("vendored", f"Chart/{name.text}", name.span))


def _find_environment_files(repository: Repository, directory: str) -> list[str]:
    prefix = "" if directory == "." else f"{directory}/"
    names = (name for name in repository.files if name.startswith(prefix))
    return [name for name in names if re.fullmatch(_ENVIRONMENT_FILE, name.removeprefix(prefix))]
