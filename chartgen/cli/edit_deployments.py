"""Support for deployments in `fix`, `migrate` and `tidy`: plans and writes edits to their files."""

import codecs
from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path

from chartgen.cli.deployment_search import DeploymentSearch
from chartgen.cli.output import Output
from chartgen.compiler.deployments import merge_outdated_charts
from chartgen.compiler.options import Options
from chartgen.discovery import declarations
from chartgen.discovery.deployment import Deployment
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Finding
from chartgen.report.deployments import describe_deployment
from chartgen.rewrite import changed_defaults, deployment_values, fix, shared_text, upgrade_steps
from chartgen.rewrite.deployment_fix import DeploymentEdits, DeploymentFixer
from chartgen.values.source import read_mapping
from chartgen.values.user_text import replace_nonprintable
from chartgen.values.writing import write_file


def explain_why_not_values_file(path: str, search: DeploymentSearch) -> str:
    """Return why a file must not be edited as a plain values file, or "" if it may be."""
    real_path = Path(path).resolve()
    known = search.classifications.get(real_path)
    if known is not None and known.verdict == "other":
        return known.reason
    for snapshot in search.snapshots:
        name = snapshot.repository.normalize(path)
        if name in snapshot.discovery.shared_files:
            return shared_text.SHARED_FILE
        for deployment in snapshot.list_deployments([name]):
            if not _is_values_file(name, deployment):
                return f"it is a template or a declaration of {deployment.name}, not a values file"
    is_template = path.endswith((*declarations.TERRAFORM_SUFFIXES, *declarations.TEMPLATE_SUFFIXES))
    return "it is a template or a Terraform file, not a values file" if is_template else ""


def _is_values_file(name: str, deployment: Deployment) -> bool:
    """Return whether a deployment uses the file `name` as plain values, rather than as a template or declaration."""
    sources = [layer.source for layer in deployment.layers if layer.source.name == name]
    if deployment.tool in ("umbrella", "vendored"):
        return bool(sources) and name != deployment.span.source
    return bool(sources) and all(source.lines and not source.is_embedded for source in sources)


def plan_fixes(
    snapshots: Sequence[Snapshot],
    paths: Sequence[str],
    options: Options,
    *,
    excluded: Collection[Path] = (),
    unsafe_fixes: bool = False,
) -> Iterator[tuple[Snapshot, DeploymentEdits]]:
    """Yield each repository with the fixes for its deployment files under `paths`, skipping `excluded` files."""
    wanted = {Path(path).resolve() for path in paths}
    for snapshot in snapshots:
        real_paths = {name: Path(name).resolve() for found in snapshot.discovery.deployments for name in found.files}
        files = {
            name
            for name, path in real_paths.items()
            if path not in excluded and not wanted.isdisjoint((path, *path.parents))
        }
        if files:
            read_only = {
                **shared_text.find_read_only_files(snapshot),
                **_find_files_with_unsafe_encoding(snapshot, files),
            }
            fixer = DeploymentFixer(files, options, read_only)
            edits = fixer.fix_all(snapshot.narrow(files), unsafe_fixes=unsafe_fixes)
            yield snapshot, edits._replace(remaining=merge_outdated_charts(edits.remaining))


def _find_files_with_unsafe_encoding(snapshot: Snapshot, files: Collection[str]) -> Mapping[str, str]:
    """Map each file that has mixed line endings or is not UTF-8 to the reason why it cannot be edited."""
    texts = {name: text for name in files if (text := snapshot.repository.read_text(name)) is not None}
    return {
        name: "the file has mixed line endings or is not UTF-8"
        for name, text in texts.items()
        if _encode_like_file(name, text) != Path(name).read_bytes()
    }


def _encode_like_file(name: str, text: str) -> bytes:
    """Encode text with the line endings and the byte order mark of an existing file."""
    old = Path(name).read_bytes()
    new = (text.replace("\n", "\r\n") if b"\r\n" in old else text).encode()
    return codecs.BOM_UTF8 + new if old.startswith(codecs.BOM_UTF8) else new


def write_edits(before: Snapshot, edits: DeploymentEdits, output: Output, *, only_diff: bool) -> None:
    """Print the diff of each edited file, and write the file unless `only_diff` is true."""
    deployments = before.discovery.deployments
    secrets = {secret for deployment in deployments for layer in deployment.layers for secret in layer.secrets}
    for name in sorted({name for deployment in deployments for name in deployment.files}):
        old, new = (snapshot.repository.read_text(name) for snapshot in (before, edits.snapshot))
        if old is not None and new is not None and old != new:
            # without context lines, which may hold values that only the deployment tool knows to be sensitive
            output.write(fix.format_unified_diff(old, new, name, context=0 if secrets else 3))
            if not only_diff:
                write_file(name, _encode_like_file(name, new))


def print_upgrade_steps(
    deployments: Sequence[Deployment], edited: Sequence[str], since: str | None, output: Output
) -> None:
    """Print the upgrade steps of each deployment that has values outside the `edited` files.

    If the deployment's chart version is unknown, ask for --from instead.
    """
    real_paths = {Path(path).resolve() for path in edited}
    for deployment in deployments:
        files = {Path(layer.source.name).resolve() for layer in deployment.layers if layer.source.data}
        if files and files <= real_paths:
            continue
        description = replace_nonprintable(describe_deployment(deployment))
        if version := deployment_values.find_pinned_version([deployment], Options(chart_version=since)):
            output.info(f"{description}: upgrade steps for its merged values")
            user = deployment_values.merge_known_values(deployment.layers)
            defaults = changed_defaults.report_default_changes([read_mapping(user)], user, version) if since else ()
            output.warn([*defaults, *upgrade_steps.describe_upgrade_steps(user, version)])
        else:
            output.info(f"{description}: to list its upgrade steps, pass --from CHART_VERSION")


def describe_manual_fixes(edits: DeploymentEdits) -> Iterator[str]:
    """Yield a line for each fix that the user has to apply."""
    for skipped, span, reason in edits.manual:
        yield replace_nonprintable(f"{span.source}:{span.line}: edit by hand: {fix.describe_fix(skipped)} ({reason})")


def list_fixable_findings(snapshots: Sequence[Snapshot], paths: Sequence[str]) -> list[Finding]:
    """Return the findings that `chartgen fix` would correct in the deployment files under `paths`."""
    return [finding for _, edits in plan_fixes(snapshots, paths, Options()) for finding in edits.fixed]
