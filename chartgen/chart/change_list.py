"""Remove secrets from the change lists of chartgen 0.1 and 0.2, which quoted the old and new value of any field."""

import re
from collections.abc import Mapping
from typing import Any

from chartgen.chart import metadata
from chartgen.findings import Rejected
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.secrets.policy import can_contain_secret
from chartgen.secrets.search import find_secrets

# One field of a description such as `StatefulSet/server: spec.replicas from 3 to 5, spec.x and 2 more`.
_FIELD = r"(?P<name>\S+) from (?P<old>.{0,40}?) to (?P<new>.{0,40}?)(?=, (?:spec|metadata|data)\b| and \d+ more$|$)"


def redact_index_entry(entry: Mapping[str, Any]) -> Mapping[str, Any]:
    """Remove secret values from the change list of an index entry, keeping the field names.

    The entry's digest covers only the archive, so it stays valid. Entries from other tools are returned unchanged.
    """
    annotations = entry.get("annotations")
    if not isinstance(annotations, Mapping) or metadata.COMPILER not in annotations:
        return entry
    text = str(annotations.get(metadata.CHANGES, ""))
    if " from " not in text or not can_contain_secret(text):
        return entry
    try:
        changes = metadata.parse_changelog(annotations)
    except Rejected:
        return entry
    redacted = tuple((kind, re.sub(_FIELD, _redact_field, description)) for kind, description in changes)
    if redacted == changes:
        return entry
    rows = [{"kind": kind, "description": description} for kind, description in redacted]
    return {**entry, "annotations": {**annotations, metadata.CHANGES: format_block_yaml(rows)}}


def _redact_field(field: re.Match[str]) -> str:
    """Reduce a `FIELD from OLD to NEW` match to the field name if either value is a secret."""
    keys = tuple(re.findall(r'[^.\[\]"]+', field["name"]))
    return field["name"] if any(find_secrets([field["old"], field["new"]], keys)) else field[0]
