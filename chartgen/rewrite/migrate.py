"""Convert the text of a values file that was written for an older chart version."""

from collections.abc import Collection, Sequence
from functools import partial

from chartgen import rules, values
from chartgen.discovery import classify
from chartgen.discovery.deployment import Deployment
from chartgen.findings import Finding, KeyPath
from chartgen.rewrite import changed_defaults, upgrade_steps
from chartgen.rewrite.fix import fix_values_text
from chartgen.rewrite.safety import ReleaseContext
from chartgen.values import source
from chartgen.values.source import Source


def migrate_values_text(
    text: str,
    name: str = "values.yaml",
    others: Sequence[Source] | None = None,
    *,
    since: str | None = None,
    likely_version: str | None = None,
    convert: bool = True,
    set_elsewhere: Collection[KeyPath] = (),
    releases: Sequence[ReleaseContext] = (),
    deployments: Sequence[Deployment] = (),
) -> tuple[str, list[Finding], tuple[Finding, ...]]:
    """Convert values written for chart version `since` to the current chart.

    Return the new text, the findings for the values that were moved or removed, and the remaining findings, including
    changed defaults. Without `since`, make only changes that affect no chart version. Without `convert`, keep what
    chart `since` needs. It is an error if one of the file's `deployments` pins a chart that is too old for the result.
    For the other arguments, see `fix_values_text`.
    """
    codes = {"removed-value", *(code for code in rules.index_rules() if code.startswith("removed-"))}
    fix_text = partial(fix_values_text, name=name, codes=codes, others=others, since=since, releases=releases)
    new_text, resolved, remaining = fix_text(text, likely_version=likely_version, set_elsewhere=set_elsewhere)
    if since is not None and convert:
        new_text, converted, remaining = fix_text(new_text, convert=True)
        requirements = upgrade_steps.report_required_chart(converted, name, since, deployments)
        resolved, remaining = [*resolved, *converted], (*remaining, *requirements)
    old_user = values.merge_sources([*(others or ()), source.read_text(text, name)])
    if old_user and (
        classify.explain_not_values(old_user) or classify.classify_values(old_user, chosen=True).verdict == "other"
    ):
        # this chart's defaults are irrelevant to a file for another program or chart
        return new_text, resolved, remaining
    sources = [*(others or ()), source.read_text(new_text, name)]
    if since is None:
        notes = changed_defaults.summarize_unset_defaults(values.merge_sources(sources))
        return new_text, resolved, (*remaining, *notes)
    defaults = changed_defaults.report_default_changes(sources, old_user, since)
    return new_text, resolved, (*remaining, *defaults, *upgrade_steps.describe_upgrade_steps(old_user, since))
