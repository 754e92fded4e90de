"""Render runbooks: the steps of a task, as commands for the given values.

Each runbook is a Markdown template in `templates/_runbooks/`. It starts by setting `title` and `unfit`, which maps each
reason why the runbook may not apply to the condition for that reason.
"""

import json
import re
from collections.abc import Mapping, Sequence
from itertools import count
from typing import Any, NamedTuple

from deepmerge import always_merger

from chartgen.compiler.checks import Checked
from chartgen.render import environment
from chartgen.render.scalar import Markup
from chartgen.schema import bundled_paths, names
from chartgen.secrets.search import find_secrets
from chartgen.target import Target
from chartgen.target.text import describe_placeholders
from chartgen.values import helm_scalar, tree

_DIRECTORY = "_runbooks"
_SUFFIX = ".md.j2"
_SECRET_IN_OPTIONS = (
    "the commands would print a secret from a --set option or from chartgen.yaml (move it to a values file)"
)


class Runbook(NamedTuple):
    """A rendered runbook. `unfit` lists the reasons why it does not apply to the values."""

    name: str
    title: str
    unfit: tuple[str, ...]
    text: str


def all_names() -> list[str]:
    files = (bundled_paths.TEMPLATES / _DIRECTORY).glob(f"[!_]*{_SUFFIX}")
    return sorted(file.name.removesuffix(_SUFFIX) for file in files)


def runbook(
    name: str, checked: Checked, target: Target, build_options: Sequence[str], late: Sequence[str] = ()
) -> Runbook:
    """Render a runbook for a Helm release with these values.

    `build_options` are the options of `chartgen build` that specify the values; `late` are the keys of install-time
    values.
    """
    templates = environment.shared().overlay(finalize=lambda value: Markup(helm_scalar.go_text(value)))
    variables: dict[str, Any] = {
        "values": checked.view,
        "global": checked.view["global"],
        "facts": checked.facts,
        "app": names.app(checked.view) or names.CHART,
        "fullname": names.full(checked.view, target.printed_release),
        "release": target.printed_release,
        "namespace": target.printed_namespace,
        "build_options": build_options,
        "name": name,
        "late": late,
        "added": _extend_agent_config,
        "has_secret": _has_secret,
    }
    with target.use_consul():
        module: Any = templates.get_template(f"{_DIRECTORY}/{name}{_SUFFIX}").make_module(variables)
    unfit = tuple(reason for reason, applies in module.unfit.items() if applies)
    if "chartgen build" in str(module) and any(map(_has_secret, build_options)):
        unfit += (_SECRET_IN_OPTIONS,)
    # the headings get their numbers here, because some steps are only for certain values
    numbers = count(1)
    text = re.sub(r"^## ", lambda _: f"## {next(numbers)}. ", str(module), flags=re.MULTILINE)
    paragraphs = (
        f"# {module.title}",
        describe_placeholders(target, text),
        _describe_default_consul(target, text),
        _describe_release_values(late, text),
        text.strip(),
    )
    return Runbook(name, module.title, unfit, "\n\n".join(filter(None, paragraphs)) + "\n")


def _describe_default_consul(target: Target, text: str) -> str:
    if target.is_known("consul") or "chartgen build" not in text:
        return ""
    return (
        f"These steps install charts for Consul {target.consul}, the default. If your release runs another Consul version, "
        "print this runbook again with --consul."
    )


def _describe_release_values(late: Sequence[str], text: str) -> str:
    if "chartgen build" not in text:
        return ""
    if late:
        return (
            "The upgrades keep the release's install-time values, but the other commands do not read them. If they "
            "change a name or the number of servers, print this runbook again with those values."
        )
    return (
        "The upgrades replace all values of the release with the values that this runbook was printed for. If the "
        "running chart has install-time values, print this runbook again with the same --late options."
    )


def _has_secret(text: str) -> bool:
    return any(find_secrets(text))


def _extend_agent_config(config: Any, settings: Mapping[str, Any]) -> str:
    """Merge settings into an agent configuration and return JSON, or "" if the configuration is not JSON."""
    try:
        parsed = json.loads(config or "{}") if isinstance(config, str) else dict(config or {})
        return json.dumps(always_merger.merge(parsed, tree.copied(settings)))
    except ValueError:
        return ""
