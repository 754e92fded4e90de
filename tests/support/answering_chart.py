"""A stand-in for an official chart with canned output."""

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from tests.support import engine

Answer = tuple[Mapping[str, Any], Iterable[Mapping[str, Any]] | None]


def write(folder: Path, about: Mapping[str, Any], defaults: Mapping[str, Any], answers: Iterable[Answer]) -> Path:
    """Write a chart that renders the given objects for the given values, and rejects all other values."""
    (folder / "templates").mkdir(parents=True)
    (folder / "answers").mkdir()
    (folder / "Chart.yaml").write_text(json.dumps({"apiVersion": "v2", "name": "consul", **about}))
    (folder / "values.yaml").write_text(json.dumps(defaults))
    template = folder / "templates" / "answers.yaml"
    template.write_text("{{ toJson .Values | sha256sum }}")
    for values, objects in answers:
        if objects is not None:
            key = engine.render(folder, values=dict(values))["templates/answers.yaml"]
            text = "\n---\n".join(json.dumps(each) for each in objects)
            (folder / "answers" / f"{key}.yaml").write_text(text)
    template.write_text('{{ required "no" (.Files.Get (printf "answers/%s.yaml" (toJson .Values | sha256sum))) }}')
    return folder
