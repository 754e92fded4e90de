"""The part of `check` and `fix` for values files that a search found, and that nothing refers to."""

from collections.abc import Callable, Sequence
from functools import cached_property

from chartgen.compiler import discovered_files
from chartgen.compiler.options import Options
from chartgen.discovery.snapshot import Snapshot
from chartgen.discovery.version_pins import VersionPin, find_version_pins, is_passed_by_command
from chartgen.findings import Finding
from chartgen.schema import consul_versions
from chartgen.values.source import Source


class DiscoveredFileChecker:
    """Checks discovered files against the chart versions that their repositories pin."""

    def __init__(self, snapshots: Sequence[Snapshot]) -> None:
        self._snapshots = snapshots

    def check(
        self, name: str, sources: Sequence[Source], run_check: Callable[[Options], Sequence[Finding]], options: Options
    ) -> list[Finding]:
        """Return the findings of `run_check` for a file. A version in `options` overrides the repository's pins."""

        def check_against(pin: VersionPin | None) -> list[Finding]:
            pinned = options._replace(chart_version=pin.version, chart_version_span=pin.span) if pin else options
            return discovered_files.excuse_placeholders(name, run_check(pinned), sources)

        is_compiled = consul_versions.is_version_explicit() or any(target.consul for target in options.candidates)
        if not (is_compiled or options.chart_version):
            for (repository, _), pins in zip(self._snapshots, self._pins, strict=True):
                if repository.contains(name):
                    own = [pin for pin in pins if is_passed_by_command(repository, pin, repository.normalize(name))]
                    return discovered_files.check_with_pins(name, check_against, own, pins)
        return check_against(None)

    @cached_property
    def _pins(self) -> list[list[VersionPin]]:
        return [*map(find_version_pins, self._snapshots)]
