"""The chart versions of the values files that `fix` and `migrate` edit, chosen as `check` chooses them."""

from collections.abc import Collection, Sequence

from chartgen.cli.check_discovered import DiscoveredFileChecker
from chartgen.compiler import deployments, pipeline
from chartgen.compiler.options import Options
from chartgen.discovery import parent_values
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Finding
from chartgen.rewrite.context import EditContext
from chartgen.values import source
from chartgen.values.inputs import LoadedValues


class PinnedFileChecker:
    """Checks the text of edited files against the chart versions that their repositories pin.

    `discovered` are the files that a search found, as opposed to those that the user passed.
    """

    def __init__(self, snapshots: Sequence[Snapshot], context: EditContext, discovered: Collection[str]) -> None:
        self._snapshots, self._context = snapshots, context
        self._undeclared = {name for name in discovered if not context.has_known_layers(name)}
        self._checker = DiscoveredFileChecker(snapshots)

    def is_undeclared(self, name: str) -> bool:
        """Return whether a search found a file that no deployment or chartgen.yaml refers to."""
        return name in self._undeclared

    def find_likely_version(self, text: str, name: str) -> str | None:
        """Return the official chart version that `check` uses for an undeclared file, if any."""
        if not self.is_undeclared(name):
            return None
        loaded = LoadedValues((source.read_text(text, name),))
        return self._context.find_chart_version(name) or self._checker.guess_version(
            name, lambda options: _check_values(loaded, options)
        )

    def check_undeclared_file(self, text: str, name: str, options: Options) -> list[Finding]:
        """Return the findings that `check` reports for an undeclared file with this text."""
        loaded = LoadedValues((source.read_text(text, name),))
        with self._context.use_consul(text, name):
            return self._checker.check(name, loaded.sources, lambda pinned: _check_values(loaded, pinned), options)[1]

    def check_against_pin(self, text: str, name: str) -> list[Finding] | None:
        """Return the findings in a file with this text for its pinned chart version, or None if nothing pins one."""
        if any(deployment.chart_version for deployment in self._context.list_deployments(name)):
            return self._check_in_deployments(text, name)
        if self.find_likely_version(text, name):
            return self.check_undeclared_file(text, name, Options())
        if version := self._context.find_chart_version(name):
            return _check_values(LoadedValues((source.read_text(text, name),)), Options(chart_version=version))
        return None

    def _check_in_deployments(self, text: str, name: str) -> list[Finding]:
        """Check the deployments that use a file, with all their values; return the findings located in the file."""
        findings: list[Finding] = []
        for snapshot in self._snapshots:
            own_name = snapshot.repository.normalize(name)
            if snapshot.list_deployments([own_name]):
                edited = snapshot.narrow([own_name]).overlay({own_name: text}).list_deployments([own_name])
                merged = deployments.merge_findings([deployments.check_deployment(item, Options()) for item in edited])
                findings += (finding for finding in merged if any(span.source == own_name for span in finding.spans))
        return findings


def _check_values(loaded: LoadedValues, options: Options) -> list[Finding]:
    parts = parent_values.split_by_subchart(loaded)
    return [finding for part in parts for finding in pipeline.run_pipeline(part, options).findings]
