"""The stages that turn valid values into a chart. `pipeline` calls them in order."""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from chartgen import manifests, render, schema
from chartgen.chart import Chart, release_size
from chartgen.compiler import transform_stages
from chartgen.compiler.checks import CheckResult
from chartgen.compiler.options import Options
from chartgen.findings import Finding, KeyPath, has_errors
from chartgen.manifests import api_validation
from chartgen.render import RenderResult
from chartgen.schema import consul_versions
from chartgen.transforms import TransformResult
from chartgen.values.files import make_portable_names


class Draft(NamedTuple):
    """A partly built chart: its validated values, its objects so far, and the findings about those objects."""

    checked: CheckResult
    rendered: RenderResult
    transformed: TransformResult | None = None
    install_values: Mapping[KeyPath, Any] = {}
    findings: tuple[Finding, ...] = ()

    def with_findings(self, findings: Iterable[Finding]) -> "Draft":
        """Return a copy with the findings appended."""
        return self._replace(findings=(*self.findings, *findings))


def render_templates(checked: CheckResult, options: Options) -> Draft:
    """Render the templates into objects."""
    return Draft(
        checked, render.render_components(checked.view, checked.facts, options.only, options.parsed_kube_version)
    )


def apply_transforms(draft: Draft) -> Draft:
    """Apply patches, add extra manifests and rewrite image references."""
    rendered, transformed, findings = transform_stages.transform_documents(draft.rendered, draft.checked)
    return draft._replace(rendered=rendered, transformed=transformed).with_findings(findings)


def add_install_values(draft: Draft, options: Options) -> Draft:
    """Replace the install-time values in the objects with Helm expressions."""
    if not options.late:
        return draft
    # imported lazily: it renders the templates a second time, and few charts have install-time values
    from chartgen.compiler import install_values

    rendered, values, findings = install_values.render_install_values(draft.rendered, draft.checked, options)
    return draft._replace(rendered=rendered, install_values=values).with_findings(findings)


def check_manifests(draft: Draft, options: Options) -> Draft:
    """Validate the rendered objects. Skip validation if `only` or an earlier error left the chart incomplete."""
    if options.only or has_errors(draft.findings):
        return draft
    removed = draft.transformed.removed if draft.transformed is not None else ()
    removed_at = {removal.document.name: removal.mark.span for removal in removed if removal.mark.span}
    return draft.with_findings(
        manifests.check_rendered_objects(
            draft.rendered, draft.checked.expanded, options.parsed_kube_version, removed_at, schemas=options.validate
        )
    )


def apply_baseline(draft: Draft, options: Options) -> Draft:
    """Preserve the running release's formatting in each object that is equivalent to its baseline object."""
    rendered, transformed = transform_stages.attach_baseline(draft.rendered, draft.transformed, draft.checked, options)
    return draft._replace(rendered=rendered, transformed=transformed)


def package_chart(draft: Draft, options: Options) -> CheckResult:
    """Assemble the chart and check its size. The result has the chart unless there are errors."""
    chart = Chart(
        name=options.name,
        version=options.version,
        values=schema.normalize_values(draft.checked.merged.effective),
        documents=draft.rendered.documents,
        texts=draft.rendered.text_files,
        guarded=options.strict,
        flags=(*options.flags, *(draft.transformed.flags if draft.transformed is not None else ())),
        done=draft.transformed,
        sign_key=options.sign_key,
        values_files=make_portable_names(options.values_files),
        inputs=options.values_files,
        about=options.about,
        consul=consul_versions.get_current_version().name,
        late=draft.install_values,
        has_malformed_object=not options.strict
        and api_validation.has_malformed_object(draft.rendered.documents, options.parsed_kube_version),
    )
    checked = draft.checked.with_findings(draft.findings)
    if not options.only and not has_errors(checked.findings):
        checked = checked.with_findings(release_size.check_release_size(chart, checked.merged))
    return checked if has_errors(checked.findings) else checked._replace(chart=chart)
