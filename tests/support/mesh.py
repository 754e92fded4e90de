"""Check manifests against values without the command line."""

from collections.abc import Mapping
from textwrap import dedent
from typing import Any

from chartgen.compiler.options import Options
from chartgen.findings import Finding
from chartgen.mesh.context import Installation
from chartgen.mesh.objects import ObjectSet
from chartgen.mesh.reader import read_manifests
from chartgen.mesh.runner import check_objects
from chartgen.values.source import read_mapping

DEFAULT_VALUES: Mapping[str, Any] = {}


def make_installation(values: Mapping[str, Any] | None = DEFAULT_VALUES, consul: str | None = "2.0") -> Installation:
    """Return an installation with these values and this Consul version. None means unknown."""
    sources = [read_mapping(values or {})]
    target = Options(consul=consul).resolve_target(sources)
    return Installation(target=target) if values is None else Installation.from_sources(sources, target)


def check_text(text: str, installation: Installation) -> list[Finding]:
    """Return the syntax errors and the findings of the manifests in one text."""
    file = read_manifests("manifests.yaml", text)
    return [*file.findings, *(entry.finding for entry in check_objects(ObjectSet(file.objects), installation).findings)]


def check_manifests(
    text: str, values: Mapping[str, Any] | None = DEFAULT_VALUES, consul: str | None = "2.0"
) -> list[Finding]:
    """Return the findings of manifests, which may be indented."""
    return check_text(dedent(text), make_installation(values, consul))


def list_codes(text: str, values: Mapping[str, Any] | None = DEFAULT_VALUES, consul: str | None = "2.0") -> list[str]:
    """Return each finding as its severity and code, such as `error annotation-unknown`."""
    return [f"{finding.severity} {finding.code}" for finding in check_manifests(text, values, consul)]


def make_resource(kind: str, name: str, spec: str = "{}") -> str:
    """Return the manifest of a Consul resource. `spec` is YAML in flow style, on line 6."""
    return f"---\napiVersion: consul.hashicorp.com/v1alpha1\nkind: {kind}\nmetadata:\n  name: {name}\nspec: {spec}\n"


def make_service(name: str) -> str:
    """Return the manifest of a Service that selects the pods of `make_deployment`."""
    return f"---\napiVersion: v1\nkind: Service\nmetadata:\n  name: {name}\nspec:\n  selector:\n    app: {name}\n"


def make_deployment(name: str, account: str = "", **annotations: str) -> str:
    """Return the manifest of an injected Deployment. Its further annotations start on line 15."""
    lines = "".join(
        f'        consul.hashicorp.com/{key.replace("_", "-")}: "{value}"\n' for key, value in annotations.items()
    )
    return (
        f"---\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n"
        f"  selector:\n    matchLabels: {{app: {name}}}\n  template:\n    metadata:\n      labels:\n        app: {name}\n"
        f'      annotations:\n        consul.hashicorp.com/connect-inject: "true"\n{lines}'
        f"    spec:\n      serviceAccountName: {account or name}\n      containers:\n        - name: app\n          image: app\n"
    )
