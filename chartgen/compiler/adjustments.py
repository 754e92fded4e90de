"""Changes the documents of a chart beyond what values say: patches, other image names, a baseline."""

from collections.abc import Mapping, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.adjust import Alterations, Done, images, patching
from chartgen.adjust.patching import Gone
from chartgen.chart import install_time
from chartgen.compiler.checks import Checked, with_values
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path
from chartgen.kubernetes.image_name import reference
from chartgen.render import Rendered
from chartgen.schema import names
from chartgen.values import Merged, tree
from chartgen.values.placeholders import FULL_NAME, placeholder


def with_image_names(checked: Checked, alterations: Alterations | None) -> Checked:
    """The checked values with the new names of images. Findings stay those of the user's own names; but an image that gets a
    digest no longer moves."""
    checked = checked._replace(alterations=alterations)
    if alterations is None or alterations.images is None:
        return checked
    before = checked.merged
    added = images.in_values(before.effective, alterations.images)
    effective = before.effective
    for path, text in (edit for each in added for edit in each.edits):
        effective = tree.replaced(effective, path, text)

    def is_pinned(path: Path) -> bool:
        parts = reference(str(tree.at(effective, path)))
        return parts is not None and bool(parts.digest)

    sources = (*before.sources, *added)
    renamed = with_values(checked, effective)
    return renamed._replace(
        merged=Merged(sources, values.layer(sources), effective),
        findings=tuple(
            finding
            for finding in checked.findings
            if finding.code != "image-without-version" or not is_pinned(finding.path)
        ),
        old_names=images.old_names(before.effective, effective),
    )


def adjusted(
    rendered: Rendered, checked: Checked, *, at_install: bool = False
) -> tuple[Rendered, Done | None, Sequence[Finding]]:
    """The documents with patches and new image names, what was changed, and the findings about that.

    With `at_install`, the documents have install-time values, and the names in them may be such values.
    """
    alterations = checked.alterations
    if alterations is None:
        return rendered, None, ()
    new_names: Mapping[str, str] = {}
    findings: tuple[Finding, ...] = ()
    gone: tuple[Gone, ...] = ()
    if alterations.patches:
        fixed = _fixed_names(checked.merged.effective)
        if at_install:
            fixed = {expression: placeholder(expression) for expression in fixed}
        patched = patching.applied(rendered.documents, alterations.patches, fixed)
        rendered = rendered._replace(documents=patched.documents)
        gone, findings = patched.gone, patched.findings
    if alterations.images is not None:
        renamed = images.in_documents(rendered.documents, alterations.images, checked.old_names, checked.merged.sources)
        rendered = rendered._replace(documents=renamed.documents)
        new_names, findings = renamed.names, (*findings, *renamed.findings)
    return rendered, Done(new_names, gone, tuple(each.text for each in alterations.patches)), findings


def _fixed_names(effective: Mapping[str, Any]) -> dict[str, str]:
    """The names that the values give, by the Helm expression that yields them."""
    fixed = {FULL_NAME: names.given(effective), 'include "consul.name" .': names.app(effective)}
    return {expression: name for expression, name in fixed.items() if name}


def with_baseline(
    rendered: Rendered, done: Done | None, checked: Checked, options: Options
) -> tuple[Rendered, Done | None]:
    """The documents, with the objects of the baseline that mean the same."""
    baseline = checked.alterations.baseline if checked.alterations is not None else None
    if baseline is None or done is None:
        return rendered, done
    # it compares objects, as `diff` does, and few charts have a baseline
    from chartgen.compiler.baseline import objects

    settled = schema.settled(checked.merged.effective)
    answer = install_time.at_install(
        settled, baseline.release, baseline.namespace, upgrade=True, chart=options.name, version=options.version
    )
    documents, kept = objects.kept(rendered.documents, baseline, answer)
    return rendered._replace(documents=documents), done._replace(kept=kept, baseline=baseline)
