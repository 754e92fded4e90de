"""Collect the findings and the summary of the manifests that `check` reads."""

from collections.abc import Sequence
from contextlib import chdir
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from chartgen.cli.output import Output
from chartgen.compiler import mesh_findings
from chartgen.compiler.mesh_findings import Pairing
from chartgen.compiler.selection import Selection
from chartgen.findings import Finding, apply_strictness, truncate_text
from chartgen.mesh import files as manifest_files
from chartgen.mesh.loader import ManifestSet
from chartgen.project import BuildFile
from chartgen.project import manifests as project_manifests
from chartgen.project.build import Build
from chartgen.report.finding import relocate_finding


@dataclass
class ManifestResults:
    """The findings about the manifests of one run, and the counts for its summary."""

    # about the manifests that the user passed or listed
    findings: list[Finding] = field(default_factory=list)
    # about the manifests that a search found; they are at most warnings, and never fail the command
    advisories: list[Finding] = field(default_factory=list)
    # the number of objects in each file, by its resolved path
    object_counts: dict[Path, int] = field(default_factory=dict)
    templates: dict[str, None] = field(default_factory=dict)
    skipped_checks: set[str] = field(default_factory=set)
    has_values: bool = False
    # the files with the values that a search found
    discovered_values: Sequence[str] = ()

    def add(self, manifests: ManifestSet, pairings: Sequence[Pairing], selection: Selection) -> list[Finding]:
        """Check and count manifests, and return their findings."""
        report = mesh_findings.check_manifest_set(manifests, pairings, selection)
        self.object_counts |= {Path(file.name).resolve(): len(file.objects) for file in manifests.files if file.objects}
        self.templates |= dict.fromkeys(file.name for file in manifests.files if file.is_template)
        self.skipped_checks |= report.skipped
        self.has_values |= any(pairing.installation.effective is not None for pairing in pairings)
        # only the language server applies fixes to manifests
        return [replace(finding, fix=None) for finding in report.findings]

    def add_project(self, directory: Path, build_file: BuildFile, builds: Sequence[Build]) -> None:
        """Check the manifests that a chartgen.yaml lists, each against the charts that list it."""
        with chdir(directory):
            for paths, charts in project_manifests.group_by_manifests(build_file, builds).items():
                pairings = [*map(Pairing, project_manifests.load_installations(build_file, charts))]
                findings = self.add(manifest_files.load_paths(paths), pairings, build_file.selection)
                findings = [*apply_strictness(findings, strict=all(build.strict for build in charts))]
                self.findings += (relocate_finding(finding, directory) for finding in findings)
        # charts may share some of their manifests
        self.findings = [*dict.fromkeys(self.findings)]

    def print_summary(self, output: Output) -> None:
        """Print what was checked and what was skipped."""
        if self.object_counts:
            objects, files = sum(self.object_counts.values()), len(self.object_counts)
            output.info(f"checked {_count(objects, 'object')} in {_count(files, 'manifest file')}")
        if self.templates:
            output.info(f"skipped {_count(len(self.templates), 'template')}; to check the objects, render them first")
            output.detail("\n".join(f"  {name}" for name in self.templates))
        if self.skipped_checks:
            reason = (
                "unknown values" if self.has_values else "the Helm values; pass a values file or the compiled chart"
            )
            output.info(f"skipped {_count(len(self.skipped_checks), 'manifest check')} that would need {reason}")
            output.detail("\n".join(f"  {code}" for code in sorted(self.skipped_checks)))
        if self.advisories and self.discovered_values:
            names = truncate_text(", ".join(dict.fromkeys(self.discovered_values)))
            output.info(f"discovered manifests were checked against the values in {names}")
        if self.advisories:
            output.info("warnings about discovered manifests never fail the command; to enforce them, pass the files")

    def serialize(self) -> dict[str, Any]:
        """Return the counts for the JSON report."""
        return {
            "files": len(self.object_counts),
            "objects": sum(self.object_counts.values()),
            "skippedTemplates": [*self.templates],
            "skippedChecks": sorted(self.skipped_checks),
        }


def _count(number: int, noun: str) -> str:
    return f"{number:,} {noun}{'s' * (number != 1)}"
