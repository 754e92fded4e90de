"""Expand `templates/crds/<kind>.yaml` into the CRDs that builds read."""

import json
from pathlib import Path

from chartgen.render import components, crds
from chartgen.schema import consul_versions
from tools.crd_notation import Crd, NotationError, load_crds


def list_crd_sources() -> list[Path]:
    """Return the handwritten CRD files in `templates/crds/`, one per kind."""
    excluded = ("_shared.yaml", "component.yaml")
    return sorted(path for path in crds.SOURCE_DIRECTORY.glob("*.yaml") if path.name not in excluded)


def load_all_crds(consul_version: str) -> list[Crd]:
    """Return all CRDs of a Consul version, sorted by file name."""
    loaded = [definition for source in list_crd_sources() for definition in load_crds(source, consul_version)]
    return sorted(loaded, key=lambda definition: definition.file)


def expand_crds() -> dict[str, str]:
    """Return the content of each file in `_expanded/`, by path. Raise `NotationError` for an invalid source file.

    Each Consul version has a directory with an index of its CRDs, and with the CRDs that differ from earlier versions.
    """
    files: dict[str, str] = {}
    for consul_version in consul_versions.load_supported_versions():
        index = []
        for definition in load_all_crds(consul_version):
            text = _render_crd(definition)
            identical = (
                earlier
                for earlier in consul_versions.load_supported_versions()
                if files.get(f"{earlier}/{definition.file}") == text
            )
            directory = next(identical, consul_version)
            files[f"{directory}/{definition.file}"] = text
            entry = {
                "folder": directory,
                "file": definition.file,
                "name": definition.name,
                "kind": definition.kind,
                "when": definition.when,
                "labels": dict(definition.labels),
            }
            index.append(json.dumps(entry))
        files[f"{consul_version}/index.json"] = "[\n" + ",\n".join(index) + "\n]\n"
    return files


def _render_crd(definition: Crd) -> str:
    """Render a CRD. Raise `NotationError` if its condition is unknown or Helm would read part of it as a template."""
    conditions = next(
        component.conditions
        for component in components.load_components()
        if component.name == crds.SOURCE_DIRECTORY.name
    )
    if definition.when not in conditions:
        raise NotationError(f"{definition.file}: unknown condition “{definition.when}”")
    text = definition.to_yaml(crds.LABELS_LINE)
    if "{{" in text:
        raise NotationError(f"{definition.file}: Helm would read {{{{ as a template; remove the double braces")
    return text


def generate_files() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root."""
    return {f"templates/crds/_expanded/{name}": text for name, text in expand_crds().items()}
