"""Data types of upgrade advice: what a change does to Consul, and the steps to apply it safely."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from string import Template
from typing import Any, Literal

from chartgen.impact.consequences import Consequence
from chartgen.values import tree


@dataclass(frozen=True, slots=True)
class ValueEdit:
    """A change to the running values. `copy` takes the value from the new values.

    `key` is dotted, and may continue into an agent's JSON configuration: `server.extraConfig.acl.default_policy`.
    """

    action: Literal["set", "remove", "copy"]
    key: str
    value: Any = None

    def __str__(self) -> str:
        agents, _, option = self.key.partition(".extraConfig.")
        config = f"{agents}.extraConfig"
        if self.action == "copy":
            return f"copy {f'{option} in {config}' if option else self.key} from the new values"
        if self.action == "remove":
            return f"remove {option} from {config}" if option else f"remove {self.key} if it is set"
        if option:
            return f"merge {json.dumps(tree.replace_value({}, tuple(option.split('.')), self.value))} into {config}"
        return f"set {self.key}: {json.dumps(self.value)}"


@dataclass(frozen=True, slots=True)
class Step:
    """One step of an upgrade procedure.

    Its `commands` run first. A step with `edits` or a `consul` version then ends with an upgrade. A step with a
    `runbook` delegates to that runbook, and its `edits` are the values to pass.
    """

    text: str
    commands: tuple[str, ...] = ()
    edits: tuple[ValueEdit, ...] = ()
    consul: str = ""
    runbook: str = ""

    def __str__(self) -> str:
        """Return the step as one line, for programs that read steps as strings."""
        details = "; ".join((*(f"`{command}`" for command in self.commands), *map(str, self.edits)))
        return f"{self.text} {details}".rstrip()


@dataclass(frozen=True, slots=True)
class Advice:
    """A description of how an upgrade affects Consul, with the steps to apply the upgrade safely.

    `about` is the subject, `source` is a documentation reference, and `label` overrides the default label of the
    consequence. Advice about a Consul version sets `consul_version` and groups its steps by phase: `before` the
    upgrade, `after` the upgrade, and before a `rollback`.
    """

    consequence: Consequence
    about: str
    reason: str
    steps: tuple[Step, ...]
    source: str
    label: str = ""
    consul_version: str = ""
    before: tuple[Step, ...] = ()
    after: tuple[Step, ...] = ()
    rollback: tuple[Step, ...] = ()
    # true if the upgrade itself is safe, and only its rollback is not
    is_rollback_only: bool = False


def parse_step(row: str | Mapping[str, Any], variables: Mapping[str, Any]) -> Step:
    """Parse a step (a string or a map) from the bundled YAML data, substituting `variables` for each `$name`."""

    def substitute_variables(text: str) -> str:
        return Template(text).substitute(variables)

    if isinstance(row, str):
        return Step(substitute_variables(row))
    edits = (
        *(ValueEdit("copy", key) for key in row.get("copy", ())),
        *(ValueEdit("set", key, variables[name.removeprefix("$")]) for key, name in row.get("set", {}).items()),
        *(ValueEdit("remove", key) for key in row.get("remove", ())),
    )
    return Step(
        substitute_variables(row["text"]),
        tuple(map(substitute_variables, row.get("run", ()))),
        edits,
        runbook=row.get("runbook", ""),
    )
