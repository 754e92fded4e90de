"""Confirm with trial renders that a value produces a field. Matching names and contents only suggest that it does."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from chartgen.diff.probe_render import render_trial
from chartgen.findings import KeyPath
from chartgen.render.document import Document, resolve_placeholders
from chartgen.target import Target
from chartgen.values import tree


class FieldProbe(NamedTuple):
    """Renders one field of a document with modified values."""

    values: Mapping[str, Any]
    target: Target
    document: Document
    path: KeyPath

    def render_field(self, key: KeyPath, value: Any) -> Any:
        """Return the field as it is rendered if `key` has `value`, or None if it is not rendered."""
        return self._render(tree.replace_value(self.values, key, value))

    def is_produced_by(self, key: KeyPath) -> bool:
        """Return whether changing a value changes the field. A key inside a YAML string stands for that string."""
        while key and not tree.has_path(self.values, key):
            key = key[:-1]
        if not key or (current := self._render(self.values)) is None:
            return False
        value = tree.get_value(self.values, key)
        changed = not value if isinstance(value, bool) else value + 1 if isinstance(value, int) else None
        variants = (changed, f"{value}0") if isinstance(value, str) else (changed,)
        return any(self.render_field(key, variant) != current for variant in variants)

    def _render(self, values: Mapping[str, Any]) -> Any:
        if (trial := render_trial(values, self.target, only=self.document.template)) is None:
            return None
        identity = (self.document.kind, resolve_placeholders(self.document.name, trial.evaluate))
        found = (document for (_, kind, _, name), document in trial.documents.items() if (kind, name) == identity)
        document = next(found, None)
        return document and tree.get_value(resolve_placeholders(document.data, trial.evaluate), self.path)
