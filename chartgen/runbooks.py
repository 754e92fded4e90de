"""Render runbooks: the steps of a task, as commands for the given values.

Each runbook is a Markdown template in `templates/_runbooks/`. It starts by setting `title` and `blockers`, which maps
each reason why the runbook may not apply to the condition for that reason.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import count
from typing import Any, NamedTuple

from deepmerge import always_merger

from chartgen.compiler.checks import CheckResult
from chartgen.render import environment, list_generated_secrets
from chartgen.render.scalar import Markup
from chartgen.schema import bundled_paths, names
from chartgen.secrets.search import find_secrets
from chartgen.target import Target
from chartgen.target.helm_get import format_revision_lookup
from chartgen.target.text import describe_placeholders
from chartgen.values import helm_scalar, tree

CONSUL_PLACEHOLDER = "CONSUL_VERSION"
PIPE_PLACEHOLDER = "PIPED_FILE"
# `chartgen build` rejects these words, so a step that is pasted unchanged stops before it upgrades
_PLACEHOLDER_NOTES = {
    CONSUL_PLACEHOLDER: f"The release's Consul version is unknown. Replace {CONSUL_PLACEHOLDER} with the running "
    "version (MAJOR.MINOR of APP VERSION in `helm list`), or print this runbook again with --consul.",
    PIPE_PLACEHOLDER: f"The steps cannot read your pipe again. Replace {PIPE_PLACEHOLDER} with a file that has the "
    "same content.",
}
_ADOPTION_NOTE = (
    "These steps install a compiled chart. They compare it with the running release first, and stop if the upgrade "
    'would lose data. If the release still runs the official chart, first follow "Adopt a running release" in the '
    "documentation."
)
_DIRECTORY = "_runbooks"
_SUFFIX = ".md.j2"
_SECRET_IN_OPTIONS = (
    "the commands would print a secret from a --set flag or from chartgen.yaml; move the secret to a values file"
)


class RebuildPlan(NamedTuple):
    """How a runbook's steps rebuild the running chart."""

    # the arguments for `chartgen build`
    arguments: Sequence[str]
    # the keys of the install-time values
    late: Sequence[str] = ()
    # why the build would not reproduce the previous chart version; empty if it would, or if there is none
    difference: str = ""
    # whether a previous chart version was found
    is_compared: bool = False


class Runbook(NamedTuple):
    """A rendered runbook."""

    name: str
    title: str
    # the reasons why the runbook does not apply to the values
    blockers: tuple[str, ...]
    text: str


def list_runbook_names() -> list[str]:
    """Return the sorted names of the bundled runbooks."""
    files = (bundled_paths.TEMPLATES / _DIRECTORY).glob(f"[!_]*{_SUFFIX}")
    return sorted(file.name.removesuffix(_SUFFIX) for file in files)


def render_runbook(name: str, checked: CheckResult, target: Target, rebuild: RebuildPlan) -> Runbook:
    """Render the named runbook for a Helm release with the checked values."""
    templates = environment.get_shared_environment().overlay(
        finalize=lambda value: Markup(helm_scalar.format_go_value(value))
    )
    variables: dict[str, Any] = {
        "values": checked.view,
        "global": checked.view["global"],
        "facts": checked.facts,
        "app": names.get_app_label(checked.view) or names.CHART_NAME,
        "fullname": names.get_fullname(checked.view, target.printed_release),
        "release": target.printed_release,
        "namespace": target.printed_namespace,
        "deployed_revision": format_revision_lookup(target.printed_release, target.printed_namespace),
        "build_options": rebuild.arguments,
        "name": name,
        "late": rebuild.late,
        "extend_config": _extend_agent_config,
        "has_secret": _has_secret,
    }
    with target.use_consul():
        variables["remaining_secrets"] = list_generated_secrets(checked.view, checked.facts, only_remaining=True)
        module: Any = templates.get_template(f"{_DIRECTORY}/{name}{_SUFFIX}").make_module(variables)
    blockers = tuple(reason for reason, applies in module.blockers.items() if applies)
    has_build = "chartgen build" in str(module)
    if has_build and any(map(_has_secret, rebuild.arguments)):
        blockers += (_SECRET_IN_OPTIONS,)
    if has_build and rebuild.difference:
        blockers += (rebuild.difference,)
    # number the headings here, because some steps apply only to certain values
    numbers = count(1)
    text = re.sub(r"^## ", lambda _: f"## {next(numbers)}. ", str(module), flags=re.MULTILINE)
    paragraphs = (
        f"# {module.title}",
        describe_placeholders(target, text),
        *((_ADOPTION_NOTE, *_describe_rebuild(rebuild)) if has_build else ()),
        text.strip(),
    )
    return Runbook(name, module.title, blockers, "\n\n".join(filter(None, paragraphs)) + "\n")


def _describe_rebuild(rebuild: RebuildPlan) -> Iterator[str]:
    """Yield the paragraphs that explain the placeholders and assumptions of the build commands."""
    yield from (note for word, note in _PLACEHOLDER_NOTES.items() if word in " ".join(rebuild.arguments))
    if not rebuild.is_compared:
        yield (
            "No chart built from these values was found, so the upgrades keep only the values and flags shown below. "
            "If the running chart was built with --set, --mirror, --digests, --patches or --late, print this runbook "
            "again with the same flags. If the release was adopted, use the values file that is next to its "
            "*.adopted.yaml file, or every workload will restart."
        )
    if rebuild.late:
        yield (
            "The upgrades keep the release's install-time values, but the other commands do not read them. If these "
            "values change a name or the number of servers, print this runbook again with the values."
        )


def _has_secret(text: str) -> bool:
    return any(find_secrets(text))


def _extend_agent_config(config: Any, options: Mapping[str, Any]) -> str:
    """Merge options into an agent configuration and return JSON, or "" if the configuration is invalid JSON."""
    try:
        parsed = json.loads(config or "{}") if isinstance(config, str) else dict(config or {})
        return json.dumps(always_merger.merge(parsed, tree.copy_tree(options)))
    except ValueError:
        return ""
