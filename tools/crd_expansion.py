"""Expand `templates/crds/<kind>.yaml` into the CRDs that builds read."""

import json
from pathlib import Path

from chartgen.render import components, crds
from chartgen.schema import consul_versions
from tools.crd_notation import Definition, NotationError, load


def sources() -> list[Path]:
    """Return the source files in compact notation, one per kind."""
    excluded = ("_shared.yaml", "component.yaml")
    return sorted(path for path in crds.SOURCES.glob("*.yaml") if path.name not in excluded)


def definitions(release: str) -> list[Definition]:
    """Return all CRDs of a Consul version, sorted by file name."""
    loaded = [definition for source in sources() for definition in load(source, release)]
    return sorted(loaded, key=lambda definition: definition.file)


def expansion() -> dict[str, str]:
    """Return the content of each file in `_expanded/`, by path. Raise `NotationError` for an invalid source file.

    Each Consul version has a directory with an index of its CRDs, and with the CRDs that differ from earlier versions.
    """
    files: dict[str, str] = {}
    for release in consul_versions.all_releases():
        index = []
        for definition in definitions(release):
            text = _text(definition)
            identical = (
                earlier
                for earlier in consul_versions.all_releases()
                if files.get(f"{earlier}/{definition.file}") == text
            )
            directory = next(identical, release)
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
        files[f"{release}/index.json"] = "[\n" + ",\n".join(index) + "\n]\n"
    return files


def _text(definition: Definition) -> str:
    """Render a CRD. Raise `NotationError` if its condition is unknown or Helm would read part of it as a template."""
    conditions = next(component.conditions for component in components.shipped() if component.name == crds.SOURCES.name)
    if definition.when not in conditions:
        raise NotationError(f"{definition.file}: unknown condition “{definition.when}”")
    text = definition.text(crds.LABELS_LINE)
    if "{{" in text:
        raise NotationError(f"{definition.file}: Helm would read {{{{ as a template")
    return text


def outputs() -> dict[str, str]:
    """Return the content of each generated file, by its path relative to the project root."""
    return {f"templates/crds/_expanded/{name}": text for name, text in expansion().items()}
