"""Filter the compiler's findings for a pinned version of the official chart, and adjust their severity."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import reduce
from operator import or_
from typing import Any

from chartgen import rules
from chartgen.compiler.official import keys
from chartgen.findings import Finding, Hint, KeyPath
from chartgen.findings.hints import REMOVED, Edit, combine_hints, remove, set_to, set_to_user_choice
from chartgen.rules import image_versions
from chartgen.schema import chart_versions, nodes
from chartgen.schema.chart_pin import ChartPin
from chartgen.values import merging, tree

# for older charts, only keys and types are checked
FIRST_CHART_WITH_RULES = "0.33.0"
# limits of chartgen's own charts; `upgrades` reports the vulnerabilities
_NEVER_RELEVANT = ("not-built-yet", "release-too-large", "template-error", "known-hole")
# these compare images with the chart that chartgen compiles
_IMAGE_CODES = ("images-of-other-releases", "injector-of-newer-release", "control-plane-without-commands")
# the findings about objects that follow from a value alone, whichever templates write it
_PORTABLE_OBJECT_CODES = ("refused-by-kubernetes", "dropped-by-kubernetes", "name-too-long")
# a call of a named template that only the official chart defines
_OFFICIAL_TEMPLATE = re.compile(r'(include|template)\s+"consul\.(?!(name|fullname|chart)")')
_STRUCTURE_CODES = ("not-a-list", "section-not-a-map")
# the rules about behavior that older charts do not have, by the first chart version that has it
_RULES_BY_FIRST_CHART = {
    # components log in to Consul with an auth method
    "0.42.0": ("agents-without-login", "secondary-without-auth-method-host", "shared-servers-with-one-name"),
    # Consul Dataplane replaces client agents, and components connect to the servers directly
    "1.0.0": (
        "peering-without-tls",
        "peering-without-mesh-gateway",
        "external-hosts-only-first",
        "external-hosts-empty-elsewhere",
        "external-tls-without-server-name",
        "sidecar-listeners-on-one-port",
        "dns-redirection-without-dns",
        "injector-budget-blocks",
        "no-servers-anywhere",
        "gossip-host-ports-clash",
        "extra-config-port-taken",
    ),
    # the injector manages API gateways
    "1.2.0": ("tcp-route-without-definition", "definitions-of-openshift"),
    # these describe the agents of Consul 1.21 and later
    "1.7.0": ("renamed-agent-option", "server-storage-too-small"),
    "1.9.0": ("consul-gateway-api-without-definitions",),
}
_FIRST_CHARTS = {code: version for version, codes in _RULES_BY_FIRST_CHART.items() for code in codes}


def select_relevant_findings(
    findings: Iterable[Finding], user: Mapping[str, Any], pin: ChartPin, *, read_errors: Sequence[Finding]
) -> list[Finding]:
    """Return the findings that apply to the pinned chart, downgrading unverified errors to warnings."""
    read_codes = {finding.code for finding in read_errors}
    selected = []
    for finding in findings:
        if finding.code in read_codes or _is_about_input(finding):
            selected.append(finding)
        elif _is_about_structure(finding):
            selected.append(_adapt_structure_finding(finding, pin))
        elif _is_relevant_to_pin(finding, user, pin):
            adapted = _adapt_image_finding(_drop_unusable_alternatives(finding, pin), user, pin)
            is_certain = pin.is_compiled or _is_invalid_quantity(finding, user, pin)
            selected.append(adapted if is_certain else _downgrade_to_warning(adapted, pin))
    return selected


def _is_invalid_quantity(finding: Finding, user: Mapping[str, Any], pin: ChartPin) -> bool:
    """Return whether the pinned chart uses a malformed quantity, which Kubernetes rejects with any chart version."""
    if finding.code != "bad-format" or "Kubernetes quantity" not in finding.expected or pin.resolution == "unknown":
        return False
    effective = merging.apply_defaults(user, chart_versions.get_default((), pin.version))
    return bool(tree.get_value(user, finding.path)) and chart_versions.is_key_in_use(finding.path, effective)


def _is_about_input(finding: Finding) -> bool:
    """Return whether a finding is about the input files or flags, and thus applies to every chart version."""
    if finding.code in _NEVER_RELEVANT or finding.about == "object":
        return False
    return not finding.path or finding.about in ("setup", "whole text", "other file")


def is_about_type(finding: Finding) -> bool:
    """Return whether a finding is about a value of the wrong type."""
    # booleans that also accept "-" are enums in the schema
    is_boolean = finding.code == "bad-enum" and True in nodes.get_keywords(finding.path).get("enum", ())
    return is_boolean or finding.about == "type" or finding.code in _STRUCTURE_CODES


def _is_about_structure(finding: Finding) -> bool:
    """Return whether a finding is about the chart's keys and types, excluding agent options in `extraConfig`."""
    is_structural = is_about_type(finding) or finding.about in ("key", "entry")
    return is_structural and "extraConfig" not in finding.path[:-1]


def _adapt_structure_finding(finding: Finding, pin: ChartPin) -> Finding:
    """Adjust the severity and hint of a finding about a key or type to the pinned chart version."""
    if finding.code != "unknown-key":
        return _downgrade_to_warning(finding, pin) if pin.is_before(FIRST_CHART_WITH_RULES) else finding
    targets = [finding.meant, *(edit.path for edits in _get_hint_alternatives(finding) for edit in edits)]
    is_misleading = not all(keys.is_key_in_chart(target, pin) for target in targets)
    # without a target, the hint for a key in a section offers the current chart's keys, or a patch
    if is_misleading or (not any(targets) and len(finding.path) > 1 and pin.reads(finding.path[:-1])):
        finding = replace(finding, hint=keys.suggest_key(finding.path, pin), fix=None, meant=())
    return _downgrade_to_warning(finding, pin) if pin.resolution == "newer" else finding


def _is_relevant_to_pin(finding: Finding, user: Mapping[str, Any], pin: ChartPin) -> bool:
    """Return whether a finding from a rule or manifest check can apply to the pinned chart."""
    if finding.code in _NEVER_RELEVANT or not keys.is_key_in_chart(finding.path, pin):
        return False
    if finding.code == "value-template-malformed" and _OFFICIAL_TEMPLATE.search(
        str(tree.get_value(user, finding.path))
    ):
        return False
    if finding.code == "incompatible-image":
        # the flags that containers get change between patch versions
        return pin.is_compiled and pin.version == pin.nearest_supported.control_plane
    if finding.code in _IMAGE_CODES:
        return pin.is_compiled and _is_overridden(finding.path, user, pin)
    kind = rules.index_finding_kinds().get(finding.code, finding.kind)
    if kind.about == "no effect" and not _is_overridden(finding.path, user, pin):
        return False
    return pin.is_compiled or _can_apply_to_uncompiled_chart(finding, user, pin)


def _can_apply_to_uncompiled_chart(finding: Finding, user: Mapping[str, Any], pin: ChartPin) -> bool:
    """Return whether a finding can apply to a chart version that chartgen does not compile."""
    is_rule = finding.code in rules.index_rules() or finding.code in _FIRST_CHARTS
    if finding.about == "object":
        return finding.code in _PORTABLE_OBJECT_CODES and _is_overridden(finding.path, user, pin)
    if not is_rule:
        return True
    if pin.resolution == "unknown" or pin.is_before(_FIRST_CHARTS.get(finding.code, FIRST_CHART_WITH_RULES)):
        return False
    # a rule that only a newer key can satisfy is about a newer feature
    return bool(finding.spans) and (
        not _get_hint_alternatives(finding) or bool(_list_usable_alternatives(finding, pin))
    )


def _is_overridden(path: KeyPath, user: Mapping[str, Any], pin: ChartPin) -> bool:
    """Return whether the user sets a value to something other than its default in the pinned chart."""
    leaves = tree.collect_leaves(tree.get_value(user, path), path)
    defaults = chart_versions.get_default((), pin.version)
    return any(value is not None and value != tree.get_value(defaults, leaf) for leaf, value in leaves.items())


def _get_hint_alternatives(finding: Finding) -> Sequence[tuple[Edit, ...]]:
    return finding.hint.alternatives if isinstance(finding.hint, Hint) else ()


def _list_usable_alternatives(finding: Finding, pin: ChartPin) -> list[tuple[Edit, ...]]:
    return [
        edits
        for edits in _get_hint_alternatives(finding)
        if all(keys.is_key_in_chart(edit.path, pin) for edit in edits)
    ]


def _drop_unusable_alternatives(finding: Finding, pin: ChartPin) -> Finding:
    """Drop each alternative in a finding's hint whose keys are missing from the pinned chart."""
    usable = _list_usable_alternatives(finding, pin)
    if len(usable) == len(_get_hint_alternatives(finding)):
        return finding
    hints = [combine_hints(*map(_describe_edit, edits)) for edits in usable]
    return replace(finding, hint=reduce(or_, hints) if hints else "", fix=None)


def is_hint_about_building(finding: Finding) -> bool:
    """Return whether a finding's hint assumes that chartgen builds the chart."""
    return "--consul" in finding.hint or "chartgen has no chart" in finding.hint


def is_about_image_version(finding: Finding) -> bool:
    """Return whether a finding is about an image that belongs to another chart version."""
    return finding.code in ("incompatible-image", *_IMAGE_CODES)


def _adapt_image_finding(finding: Finding, user: Mapping[str, Any], pin: ChartPin) -> Finding:
    """Suggest an official chart that matches an image, instead of a chart that chartgen builds."""
    if finding.code not in _IMAGE_CODES or not is_hint_about_building(finding):
        return finding
    consul = image_versions.infer_consul_version(str(tree.get_value(user, finding.path)))
    charts = [
        version
        for version in chart_versions.list_chart_versions()
        if image_versions.parse_minor_version(chart_versions.get_consul_version(version)) == consul
    ]
    chart = f"chart {charts[-1]}, which matches this image" if charts else "a chart version that matches this image"
    hint = f"pin {chart}, or upgrade Consul in steps until the images match chart {pin.name}"
    return replace(finding, message=finding.message.replace("the chart is built", f"chart {pin.name} is"), hint=hint)


def _describe_edit(edit: Edit) -> Hint:
    if edit.value == REMOVED:
        return remove(edit.path)
    return set_to_user_choice(edit.path, edit.value) if edit.is_example else set_to(edit.path, edit.value)


def _downgrade_to_warning(finding: Finding, pin: ChartPin) -> Finding:
    """Turn an error into a warning marked as not verified for the pinned chart."""
    if finding.weight not in ("refused", "harmful"):
        return finding
    message = f"{finding.message} (not verified for chart {pin.name})"
    parts = tuple(_downgrade_to_warning(part, pin) for part in finding.parts)
    return replace(finding, message=message, weight="unwise", parts=parts, fix=None)
