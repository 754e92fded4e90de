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
    """A change to the values of the running release."""

    # "copy" takes the value from the new values
    action: Literal["set", "remove", "copy"]
    # a dotted key, which may continue into an agent's JSON configuration: `server.extraConfig.acl.default_policy`
    key: str
    # the value for "set"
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
    """One step of an upgrade procedure. A step with `edits` or a `consul` version ends with an upgrade."""

    text: str
    # the shell commands to run first
    commands: tuple[str, ...] = ()
    # the values to change, or to pass to the runbook
    edits: tuple[ValueEdit, ...] = ()
    # the Consul version to upgrade to, or ""
    consul: str = ""
    # the name of the runbook that performs this step, or ""
    runbook: str = ""
    # whether `chartgen preflight` checks this itself
    is_in_preflight: bool = False

    def __str__(self) -> str:
        """Return the step as one line, for programs that read steps as strings."""
        details = "; ".join((*(f"`{command}`" for command in self.commands), *map(str, self.edits)))
        return f"{self.text} {details}".rstrip()


@dataclass(frozen=True, slots=True)
class Advice:
    """A description of how an upgrade affects Consul, with the steps to apply the upgrade safely."""

    consequence: Consequence
    # the subject, such as "Consul 2.0"
    about: str
    reason: str
    steps: tuple[Step, ...]
    # a documentation reference
    source: str
    # overrides the default label of the consequence
    label: str = ""
    # set only for advice about one Consul version; the next three fields then group the steps by phase
    consul_version: str = ""
    # the steps before the upgrade
    before: tuple[Step, ...] = ()
    # the steps after the upgrade
    after: tuple[Step, ...] = ()
    # the steps before a rollback
    rollback: tuple[Step, ...] = ()
    # true if the upgrade itself is safe, and only its rollback is not
    is_rollback_only: bool = False

    @property
    def summary(self) -> str:
        """The reason and the first step, as one line without a final period."""
        reason = self.reason.removesuffix(".")
        return f"{reason}. First step: {self.steps[0].text.rstrip('.:')}" if self.steps else reason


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
        is_in_preflight=row.get("in_preflight", False),
    )
