"""Apply patches, image renames and a baseline to a chart's values and rendered documents."""

from collections.abc import Mapping, Sequence
from typing import Any

from chartgen import schema, values
from chartgen.chart import install_time
from chartgen.compiler.checks import CheckResult, replace_effective_values
from chartgen.compiler.options import Options
from chartgen.findings import Finding, KeyPath
from chartgen.kubernetes.image_name import parse_image_reference
from chartgen.render import RenderResult
from chartgen.schema import names
from chartgen.transforms import TransformResult, Transforms
from chartgen.values import MergedValues, tree
from chartgen.values.placeholders import FULL_NAME, make_placeholder


def rewrite_value_images(checked: CheckResult, transforms: Transforms | None) -> CheckResult:
    """Apply image renames to the checked values.

    Findings still refer to the user's original names, but `image-without-version` is dropped for an image that is now
    pinned by digest.
    """
    checked = checked._replace(transforms=transforms)
    if transforms is None or transforms.images is None:
        return checked
    # imported lazily: most charts have no transforms
    from chartgen.transforms import images

    original = checked.merged
    image_sources = images.rewrite_images_in_values(original.effective, transforms.images)
    effective = original.effective
    for path, image in (edit for source in image_sources for edit in source.edits):
        effective = tree.replace_value(effective, path, image)

    def is_pinned(path: KeyPath) -> bool:
        parts = parse_image_reference(str(tree.get_value(effective, path)))
        return parts is not None and bool(parts.digest)

    sources = (*original.sources, *image_sources)
    renamed = replace_effective_values(checked, effective)
    return renamed._replace(
        merged=MergedValues(sources, values.merge_sources(sources), effective),
        findings=tuple(
            finding
            for finding in checked.findings
            if finding.code != "image-without-version" or not is_pinned(finding.path)
        ),
        original_images=images.map_original_image_names(original.effective, effective),
    )


def transform_documents(
    rendered: RenderResult, checked: CheckResult, *, at_install: bool = False
) -> tuple[RenderResult, TransformResult | None, Sequence[Finding]]:
    """Apply patches and image renames; return the documents, a record of the changes and any findings.

    Pass `at_install` if the documents contain install-time values, which object names may then depend on.
    """
    transforms = checked.transforms
    if transforms is None:
        return rendered, None, ()
    # imported lazily: most charts have no transforms
    from chartgen.transforms import images, patching

    new_names: Mapping[str, str] = {}
    findings: tuple[Finding, ...] = ()
    removed: tuple[patching.RemovedObject, ...] = ()
    if transforms.patches:
        fixed = _get_static_names(checked.merged.effective)
        if at_install:
            fixed = {expression: make_placeholder(expression) for expression in fixed}
        patched = patching.apply_patches(rendered.documents, transforms.patches, fixed)
        rendered = rendered._replace(documents=patched.documents)
        removed, findings = patched.removed, patched.findings
    if transforms.images is not None:
        renamed = images.rewrite_images_in_documents(
            rendered.documents, transforms.images, checked.original_images, checked.merged.sources
        )
        rendered = rendered._replace(documents=renamed.documents)
        new_names, findings = renamed.names, (*findings, *renamed.findings)
    return (
        rendered,
        TransformResult(new_names, removed, tuple(patch_file.text for patch_file in transforms.patches)),
        findings,
    )


def _get_static_names(effective: Mapping[str, Any]) -> dict[str, str]:
    """Map the Helm expressions for the full name and app label to their values, if known at build time."""
    fixed = {FULL_NAME: names.get_static_fullname(effective), 'include "consul.name" .': names.get_app_label(effective)}
    return {expression: name for expression, name in fixed.items() if name}


def attach_baseline(
    rendered: RenderResult, transformed: TransformResult | None, checked: CheckResult, options: Options
) -> tuple[RenderResult, TransformResult | None]:
    """Attach the equivalent baseline objects to the documents, and record them in `transformed`."""
    baseline = checked.transforms.baseline if checked.transforms is not None else None
    if baseline is None or transformed is None:
        return rendered, transformed
    # imported lazily: it loads the object comparison of `diff`, and few charts have a baseline
    from chartgen.compiler.baseline import objects

    normalized = schema.normalize_values(checked.merged.effective)
    evaluate = install_time.make_install_evaluator(
        normalized, baseline.release, baseline.namespace, upgrade=True, chart=options.name, version=options.version
    )
    documents, kept = objects.adopt_equivalent_objects(rendered.documents, baseline, evaluate)
    return rendered._replace(documents=documents), transformed._replace(kept=kept, baseline=baseline)
