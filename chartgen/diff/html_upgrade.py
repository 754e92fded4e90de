"""Prepare the parts of the HTML report that describe an upgrade: the verdict, the steps and the changed objects."""

from collections.abc import Iterator, Sequence
from typing import Literal, NamedTuple

from chartgen.diff.difference import CONSEQUENCE_LABELS, UpgradeDiff, format_causes, group_version_steps, summarize_diff
from chartgen.impact import unverified
from chartgen.impact.accessors import is_hook
from chartgen.impact.consequences import HARMFUL_CONSEQUENCES, Effect, sort_by_severity
from chartgen.impact.effects import Impact, select_accepted_changes
from chartgen.impact.safe_changes import list_unverified_changes
from chartgen.impact.steps import Advice, Step
from chartgen.network.builder import WORKLOAD_KINDS

_RBAC_KINDS = (
    "ClusterRole", "ClusterRoleBinding", "PodSecurityPolicy", "Role", "RoleBinding", "SecurityContextConstraints",
    "ServiceAccount",
)  # fmt: skip
# the groups of changed objects in order, and whether each is collapsed unless it has a harmful change
_GROUPS = {"Workloads": False, "Services and configuration": False, "CRDs": True, "Jobs and hooks": True, "RBAC": True}


class Verdict(NamedTuple):
    """The conclusion that opens the report."""

    level: Literal["safe", "caution", "harmful"]
    headline: str
    summary: str = ""
    # what a reviewer must know, most severe first
    highlights: Sequence[str] = ()


class Procedure(NamedTuple):
    """Numbered steps with a title and the reason for them."""

    title: str
    reason: str
    steps: Sequence[Step]


class ObjectGroup(NamedTuple):
    """Changed objects of one category."""

    title: str
    is_collapsed: bool
    # "added", "removed" or "changed", and the cells: the object, its impact and its causes
    rows: list[tuple[str, tuple[str, str, str]]]


def _list_impacts(difference: UpgradeDiff) -> list[Impact]:
    return sort_by_severity(difference.select_visible_impacts(spelling=False))


def _list_advice(difference: UpgradeDiff) -> list[Advice]:
    """Return the advice, followed by all changes that need a review, which `diff` omits next to other procedures."""
    advice = [item for item in sort_by_severity(difference.advice) if item.about != unverified.SUBJECT]
    changes = select_accepted_changes(difference.impacts) if difference.advice else []
    return [*advice, *unverified.advise_on_unverified_changes(changes)]


def _describe_review(difference: UpgradeDiff, advice: Advice) -> str:
    """Return the reason of the advice on unverified changes with a line for each object, instead of the first few."""
    lines = [
        f"`{change.title}` {', '.join(part.removeprefix(change.title).strip() for part in parts)}"
        for change in select_accepted_changes(difference.impacts)
        if (parts := list_unverified_changes(change))
    ]
    has_others = any(item.steps and item.about != advice.about for item in difference.advice)
    note = " Other steps on this page may already cover some of them." if has_others else ""
    return "\n".join((f"These changes are not known to be safe to apply unattended and to roll back.{note}", *lines))


def _list_workarounds(impact: Impact) -> list[Effect]:
    """Return one effect that is harmful or needs an operator for each distinct workaround."""
    risks = (effect for effect in impact.effects if effect.needs_operator or effect.consequence in HARMFUL_CONSEQUENCES)
    return [*{effect.workaround_with_commands: effect for effect in risks if effect.workaround}.values()]


def _capitalize(text: str) -> str:
    return text[:1].upper() + text[1:]


def build_verdict(difference: UpgradeDiff) -> Verdict:
    """Return the verdict on an upgrade, with its harmful changes, its restarts and what needs an operator."""
    result, *notes = summarize_diff(difference)
    highlights = [
        f"{_capitalize(advice.about)}: {advice.reason}"
        for advice in _list_advice(difference)
        if advice.consequence in HARMFUL_CONSEQUENCES or not advice.consul_version
    ]
    highlights += [
        f"`{impact.change.title}`: {impact.sentence}"
        + "".join(f". Workaround: {effect.workaround}" for effect in _list_workarounds(impact) if not effect.commands)
        for impact in _list_impacts(difference)
        if impact.consequence in (*HARMFUL_CONSEQUENCES, "restarts")
        or any(effect.needs_operator for effect in impact.effects)
    ]
    # `page` has no --spelling
    summary = " ".join(note for note in notes if "--spelling" not in note)
    if difference.harm_reason:
        return Verdict("harmful", result, summary, highlights)
    return Verdict("caution" if highlights or difference.advice else "safe", result, summary, highlights)


def list_restarted_workloads(difference: UpgradeDiff | None) -> list[tuple[str, str]]:
    """Return the kind and name of each workload whose pods the upgrade restarts."""
    return [
        (impact.change.kind, impact.change.name)
        for impact in (difference.impacts if difference is not None else ())
        if impact.change.what == "changed" and any(effect.consequence == "restarts" for effect in impact.effects)
    ]


def iter_procedures(difference: UpgradeDiff | None) -> Iterator[Procedure]:
    """Yield the commands that work around each harmful change, then the steps that Consul requires."""
    if difference is None:
        return
    for impact in _list_impacts(difference):
        effects = [effect for effect in _list_workarounds(impact) if effect.commands]
        if steps := [Step(f"{_capitalize(effect.workaround)}:", effect.commands) for effect in effects]:
            yield Procedure(f"Workaround for {impact.change.title}", "", steps)
    for advice in _list_advice(difference):
        if advice.about == unverified.SUBJECT:
            yield Procedure(_capitalize(advice.about), _describe_review(difference, advice), advice.steps)
        elif advice.steps and not advice.consul_version:
            yield Procedure(_capitalize(advice.about), _capitalize(advice.reason), advice.steps)
    for title, version_steps in group_version_steps(difference.advice):
        yield Procedure(_capitalize(title), "", version_steps)


def group_changed_objects(difference: UpgradeDiff) -> list[ObjectGroup]:
    """Return the changed objects by category, with workloads first."""
    members: dict[str, list[Impact]] = {title: [] for title in _GROUPS}
    for impact in _list_impacts(difference):
        members[_choose_group(impact)].append(impact)
    return [
        ObjectGroup(
            title,
            is_collapsed=_GROUPS[title] and impacts[0].consequence not in HARMFUL_CONSEQUENCES,
            rows=[(impact.change.what, _list_object_cells(impact)) for impact in impacts],
        )
        for title, impacts in members.items()
        if impacts
    ]


def _choose_group(impact: Impact) -> str:
    change = impact.change
    if change.kind in _RBAC_KINDS:
        return "RBAC"
    if change.kind == "Job" or is_hook(change.new or change.old):
        return "Jobs and hooks"
    if change.kind in WORKLOAD_KINDS:
        return "Workloads"
    return "CRDs" if change.kind == "CustomResourceDefinition" else "Services and configuration"


def _list_object_cells(impact: Impact) -> tuple[str, str, str]:
    """Return the name of a changed object, what happens to it, and the values that cause the change."""
    change = impact.change
    causes = change.causes or dict.fromkeys(cause for field in change.fields for cause in field.causes)
    return change.title, _describe_impact(impact), format_causes(causes)


def _describe_impact(impact: Impact) -> str:
    """Describe what the upgrade does to an object."""
    change, label = impact.change, CONSEQUENCE_LABELS[impact.consequence]
    if impact.consequence in HARMFUL_CONSEQUENCES or (change.what == "changed" and impact.consequence == "restarts"):
        return f"{label}: {impact.sentence}"
    if change.what == "added" and change.kind in WORKLOAD_KINDS:
        return f"{impact.sentence}, and its pods will start"
    return impact.sentence or label
