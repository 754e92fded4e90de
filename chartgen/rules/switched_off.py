"""Finds settings of something that is off by default, and that the values do not switch on."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.findings import Finding, Path, dotted
from chartgen.findings.hints import set_to
from chartgen.values import tree
from chartgen.values.reads import touches
from chartgen.values.source import Source

# what "-" means for switches that are off by default
_FOLLOWED = {
    "dns": "connectInject.transparentProxy.defaultEnabled",
    "server.exposeService": "global.adminPartitions.enabled",
    "ui.metrics": "global.metrics.enabled",
    "connectInject.apiGateway.managedGatewayClass.metrics": "global.metrics.enabled",
}
# its switch is not for the other setting in it
_INDEPENDENT = ("connectInject", "multiportServiceRegistration")


def check(
    user: Mapping[str, Any], effective: Mapping[str, Any], sources: Sequence[Source], reported: Collection[Path]
) -> Iterator[Finding]:
    """A warning for each section whose settings have no effect, because its `enabled` is missing.

    Sections with a finding at one of the paths `reported` are left out.
    """
    sections = [path[:-1] for path in schema.leaves() if path[-1] == "enabled" and not schema.find_not_built(path)]
    off = [section for section in sections if not _is_on(effective, section)]
    for section in off:
        given = tree.at(user, section)
        if not isinstance(given, Mapping) or "enabled" in given or section == _INDEPENDENT:
            continue
        # what is in an inner section with a switch depends on that one, and all depends on the outer ones
        inner = [each for each in sections if each[: len(section)] == section != each]
        is_outer_off = any(section[: len(each)] == each != section for each in off)
        changed = [
            path
            for path, value in tree.leaves(given, section).items()
            if value not in (None, "", [], {})
            and not tree.same(value, schema.leaves().get(path))
            and not any(path[: len(each)] == each for each in inner)
        ]
        if changed and not is_outer_off and not any(touches(path, section) for path in reported):
            switch = dotted((*section, "enabled"))
            message = f"{dotted(section)} has settings, but it is off: {switch} is not set"
            either = set_to(switch, True) | set_to(switch, False)
            hint = either.in_words(f"set {switch}: true, or false if it is off on purpose")
            spans = values.spans_of(changed[0], sources)
            yield Finding("settings-of-what-is-off", message, path=changed[0], spans=spans, hint=hint)


def _is_on(effective: Mapping[str, Any], section: Path) -> bool:
    state = tree.at(effective, (*section, "enabled"))
    if state == "-" and dotted(section) in _FOLLOWED:
        state = tree.at(effective, _FOLLOWED[dotted(section)].split("."))
    return bool(state)
