"""The part of `check` and `fix` for values files that a search found, and that nothing refers to."""

from collections.abc import Callable, Sequence
from functools import cached_property

from chartgen.compiler import discovered_files
from chartgen.compiler.options import Options
from chartgen.discovery.snapshot import Snapshot
from chartgen.discovery.version_pins import VersionPin, find_version_pins, is_passed_by_command
from chartgen.findings import Finding
from chartgen.schema import chart_versions, consul_versions
from chartgen.schema.chart_pin import resolve_pin
from chartgen.schema.pin_origin import PinOrigin
from chartgen.values.source import Source


class DiscoveredFileChecker:
    """Checks discovered files against the chart versions that their repositories pin."""

    def __init__(self, snapshots: Sequence[Snapshot]) -> None:
        self._snapshots = snapshots

    def check(
        self, name: str, sources: Sequence[Source], run_check: Callable[[Options], Sequence[Finding]], options: Options
    ) -> tuple[Options, list[Finding]]:
        """Return `options` with the chart version that fits a file, and the findings of `run_check` for it.

        A version in `options` overrides the repository's pins.
        """

        def apply_pin(pin: VersionPin | None) -> Options:
            if pin is None:
                return options
            return options._replace(chart_version=pin.version, pin_origin=PinOrigin(pin.span, discovered_file=name))

        def check_against(pin: VersionPin | None) -> list[Finding]:
            return discovered_files.excuse_placeholders(name, run_check(apply_pin(pin)), sources)

        if _has_version(options):
            return options, check_against(None)
        pin, findings = discovered_files.check_with_pins(name, check_against, *self._find_pins(name))
        return apply_pin(pin), findings

    def find_script_version(self, name: str) -> str | None:
        """Return the oldest chart version of the commands that pass a file, or None unless each states one."""
        versions = [chart_versions.find_recorded_version(pin.version or "") for pin in self._find_pins(name)[0]]
        known = [version for version in versions if version]
        return min(known, key=consul_versions.parse_version_number, default=None) if known == versions else None

    def guess_version(self, name: str, run_check: Callable[[Options], list[Finding]]) -> str | None:
        """Return a chart version from elsewhere in the repository if it fits a file better than the current chart."""
        if consul_versions.is_version_explicit() or not (pins := self._find_pins(name)[1]):
            return None
        better = discovered_files.find_better_fit(
            lambda pin: run_check(Options(chart_version=pin.version if pin else None)), run_check(Options()), pins
        )
        return resolve_pin(better[0].version or "").version if better else None

    def _find_pins(self, name: str) -> tuple[list[VersionPin], list[VersionPin]]:
        """Return the pins of the commands that pass a file, and all pins of the file's repository."""
        for (repository, _), pins in zip(self._snapshots, self._pins, strict=True):
            if repository.contains(name):
                return [pin for pin in pins if is_passed_by_command(repository, pin, repository.normalize(name))], pins
        return [], []

    @cached_property
    def _pins(self) -> list[list[VersionPin]]:
        return [*map(find_version_pins, self._snapshots)]


def _has_version(options: Options) -> bool:
    """Return whether a Consul version or a chart version is specified."""
    is_compiled = consul_versions.is_version_explicit() or any(target.consul for target in options.candidates)
    return is_compiled or bool(options.chart_version)
