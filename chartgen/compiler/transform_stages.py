"""Transform a chart's documents beyond what the values specify: patches, image renames and a baseline."""

from collections.abc import Mapping, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.chart import install_time
from chartgen.compiler.checks import Checked, with_values
from chartgen.compiler.options import Options
from chartgen.findings import Finding, Path
from chartgen.kubernetes.image_name import reference
from chartgen.render import Rendered
from chartgen.schema import names
from chartgen.transforms import Alterations, Done, images, patching
from chartgen.transforms.patching import Gone
from chartgen.values import Merged, tree
from chartgen.values.placeholders import FULL_NAME, placeholder


def with_image_names(checked: Checked, alterations: Alterations | None) -> Checked:
    """Apply image renames to the checked values.

    Findings still refer to the user's original names, but `image-without-version` is dropped for an image that is now
    pinned by digest.
    """
    checked = checked._replace(alterations=alterations)
    if alterations is None or alterations.images is None:
        return checked
    original = checked.merged
    image_sources = images.in_values(original.effective, alterations.images)
    effective = original.effective
    for path, image in (edit for source in image_sources for edit in source.edits):
        effective = tree.replaced(effective, path, image)

    def is_pinned(path: Path) -> bool:
        parts = reference(str(tree.at(effective, path)))
        return parts is not None and bool(parts.digest)

    sources = (*original.sources, *image_sources)
    renamed = with_values(checked, effective)
    return renamed._replace(
        merged=Merged(sources, values.layer(sources), effective),
        findings=tuple(
            finding
            for finding in checked.findings
            if finding.code != "image-without-version" or not is_pinned(finding.path)
        ),
        old_names=images.old_names(original.effective, effective),
    )


def adjusted(
    rendered: Rendered, checked: Checked, *, at_install: bool = False
) -> tuple[Rendered, Done | None, Sequence[Finding]]:
    """Apply patches and image renames; return the documents, a record of the changes and any findings.

    Pass `at_install` if the documents contain install-time values, which object names may then depend on.
    """
    alterations = checked.alterations
    if alterations is None:
        return rendered, None, ()
    new_names: Mapping[str, str] = {}
    findings: tuple[Finding, ...] = ()
    gone: tuple[Gone, ...] = ()
    if alterations.patches:
        fixed = _get_fixed_names(checked.merged.effective)
        if at_install:
            fixed = {expression: placeholder(expression) for expression in fixed}
        patched = patching.applied(rendered.documents, alterations.patches, fixed)
        rendered = rendered._replace(documents=patched.documents)
        gone, findings = patched.gone, patched.findings
    if alterations.images is not None:
        renamed = images.in_documents(rendered.documents, alterations.images, checked.old_names, checked.merged.sources)
        rendered = rendered._replace(documents=renamed.documents)
        new_names, findings = renamed.names, (*findings, *renamed.findings)
    return rendered, Done(new_names, gone, tuple(patch_file.text for patch_file in alterations.patches)), findings


def _get_fixed_names(effective: Mapping[str, Any]) -> dict[str, str]:
    """Return the names that the values specify, keyed by the Helm expression that yields each."""
    fixed = {FULL_NAME: names.given(effective), 'include "consul.name" .': names.app(effective)}
    return {expression: name for expression, name in fixed.items() if name}


def with_baseline(
    rendered: Rendered, done: Done | None, checked: Checked, options: Options
) -> tuple[Rendered, Done | None]:
    """Attach the equivalent baseline objects to the documents, and record them in `done`."""
    baseline = checked.alterations.baseline if checked.alterations is not None else None
    if baseline is None or done is None:
        return rendered, done
    # imported lazily: it loads the object comparison of `diff`, and few charts have a baseline
    from chartgen.compiler.baseline import objects

    settled = schema.settled(checked.merged.effective)
    evaluate = install_time.at_install(
        settled, baseline.release, baseline.namespace, upgrade=True, chart=options.name, version=options.version
    )
    documents, kept = objects.kept(rendered.documents, baseline, evaluate)
    return rendered._replace(documents=documents), done._replace(kept=kept, baseline=baseline)
