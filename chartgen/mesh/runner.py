"""Run all checks on a set of objects, and convert their problems to findings."""

import posixpath
from collections.abc import Iterable, Iterator, Sequence, Set
from typing import NamedTuple

from chartgen.findings import Finding, Fix, Weight
from chartgen.mesh.check import Check, Problem, index_checks
from chartgen.mesh.context import Installation, MeshContext
from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.mesh.placeholders import has_placeholder
from chartgen.schema import consul_versions
from chartgen.values.access_tracking import InvalidValueError

# the kinds that affect a workload only from its own namespace
_NAMESPACE_LOCAL_KINDS = ("Service", "ServiceAccount", "Secret")


class ObjectFinding(NamedTuple):
    """A finding, with the object that it is about."""

    object: MeshObject
    finding: Finding


class MeshResult(NamedTuple):
    """The result of checking a set of objects."""

    findings: tuple[ObjectFinding, ...]
    # the codes of the checks that needed an unknown value for at least one object
    skipped: frozenset[str]


def check_groups(
    groups: Sequence[Sequence[MeshObject]], installation: Installation, only_files: Set[str] | None = None
) -> MeshResult:
    """Check each group of objects on its own: all of its objects, or only those that `only_files` define or patch.

    What one group lacks may be in another, so a warning is kept only if it also holds with the objects of all groups.
    """
    results = []
    for group in groups:
        if subjects := [object_ for object_ in group if only_files is None or object_.is_in_files(only_files)]:
            results.append(check_objects(ObjectSet(group), installation, subjects))
    findings = [entry for result in results for entry in result.findings]
    if len(groups) > 1 and (
        warned_objects := {entry.object: None for entry in findings if entry.finding.severity != "error"}
    ):
        all_objects = ObjectSet(object_ for group in groups for object_ in group)
        confirmed = {
            (object_, finding.code)
            for object_, finding in check_objects(all_objects, installation, warned_objects).findings
        }
        findings = [
            entry
            for entry in findings
            if entry.finding.severity == "error" or (entry.object, entry.finding.code) in confirmed
        ]
    return MeshResult(tuple(findings), frozenset(code for result in results for code in result.skipped))


def check_objects(
    objects: ObjectSet, installation: Installation, subjects: Iterable[MeshObject] | None = None
) -> MeshResult:
    """Run the checks on all objects, or only on `subjects`. The findings are neither filtered nor redacted."""
    runner = _CheckRunner(objects, installation)
    checks_by_kind: dict[tuple[str, str], list[Check]] = {}
    findings: list[ObjectFinding] = []
    with installation.target.use_consul():
        for object_ in objects if subjects is None else subjects:
            kind = (object_.group, object_.kind)
            if kind not in checks_by_kind:
                checks_by_kind[kind] = [check for check in index_checks().values() if check.applies_to(object_)]
            object_findings = [
                finding for check in checks_by_kind[kind] for finding in runner.iter_findings(check, object_)
            ]
            findings += (
                ObjectFinding(object_, finding) for finding in sorted(object_findings, key=lambda f: f.spans[0])
            )
    return MeshResult(tuple(findings), frozenset(runner.skipped))


class _CheckRunner:
    """Runs checks on one set of objects, and records the checks that were skipped."""

    def __init__(self, objects: ObjectSet, installation: Installation) -> None:
        self.objects, self.installation = objects, installation
        self.skipped: set[str] = set()
        self._contexts: dict[str, MeshContext] = {}
        self._previous_consul = _find_previous_consul_version(installation.old_chart_version)

    def iter_findings(self, check: Check, object_: MeshObject) -> Iterator[Finding]:
        """Yield a check's findings. If the Consul version is unknown, only those of every version can be errors."""
        target = self.installation.target
        problems = self._list_problems(check, object_)
        if problems and self._previous_consul:
            # the chart is between two supported versions; drop the rules that came with the later one
            with consul_versions.use_consul_version(self._previous_consul, explicit=False):
                previous_paths = {problem.path for problem in self._list_problems(check, object_)}
            problems = [problem for problem in problems if problem.path in previous_paths]
        certain_paths = {problem.path for problem in problems}
        for version in consul_versions.load_supported_versions() if problems and not target.is_known("consul") else ():
            with consul_versions.use_consul_version(version, explicit=False):
                certain_paths &= {problem.path for problem in self._list_problems(check, object_)}
        for problem in problems:
            if problem.path not in certain_paths or not self.installation.is_supported:
                hint = f"{problem.hint} ({_describe_assumption(self.installation)})".lstrip()
                problem = problem._replace(is_uncertain=True, hint=hint)
            yield make_finding(check.code, self._choose_weight(check, object_, problem), object_, problem)

    def _list_problems(self, check: Check, object_: MeshObject) -> list[Problem]:
        """Return the problems that a check finds for the current Consul version before it needs an unknown value."""
        version = consul_versions.get_current_version().name
        if version not in self._contexts:
            self._contexts[version] = MeshContext(self.objects, self.installation)
        problems: list[Problem] = []
        try:
            problems.extend(check.function(object_, self._contexts[version]))
        except InvalidValueError:
            self.skipped.add(check.code)
        return [problem for problem in problems if not _is_about_placeholder(object_, problem)]

    def _choose_weight(self, check: Check, object_: MeshObject, problem: Problem) -> Weight:
        """Return the check's weight if the problem is certain, and otherwise that of a warning."""
        is_doubtful = (
            problem.is_uncertain
            or (problem.is_from_absence and not self.objects.is_complete)
            or object_.is_incomplete
            or any(other.is_incomplete or _can_be_unrelated(object_, other) for other, _ in problem.related)
        )
        return "unwise" if is_doubtful else check.weight


def _describe_assumption(installation: Installation) -> str:
    """Return the note for a finding that may not hold for the installed Consul version."""
    assumption = f"this finding assumes Consul {installation.target.consul}"
    if installation.is_supported:
        return f"{assumption}; for another version, pass --consul"
    version = installation.old_chart_version
    return f"{assumption} and is not verified for {f'chart {version}' if version else 'the pinned chart version'}"


def _find_previous_consul_version(chart_version: str | None) -> str | None:
    """Return the newest supported Consul version whose chart is older than a chart version, or None."""
    if chart_version is None:
        return None
    parse, supported = consul_versions.parse_version_number, consul_versions.load_supported_versions().values()
    older = [version.name for version in supported if parse(version.control_plane) < parse(chart_version)]
    return older[-1] if older else None


def _can_be_unrelated(object_: MeshObject, other: MeshObject) -> bool:
    """Return whether two objects may end up in different namespaces or clusters, where they do not affect each other."""
    if other.kind in _NAMESPACE_LOCAL_KINDS and other.namespace != object_.namespace:
        return True
    if other.kind != object_.kind or other.document is None or object_.document is None:
        return False
    if object_.kind == "ExportedServices" and other.name != object_.name:
        # each is named after its admin partition, and each partition has its own cluster
        return other.document.name != object_.document.name
    # equal resources in two directories are often meant for two clusters
    is_equivalent = other.name == object_.name or other.get("spec", "destination") is not None
    return is_equivalent and posixpath.dirname(other.document.name) != posixpath.dirname(object_.document.name)


def _is_about_placeholder(object_: MeshObject, problem: Problem) -> bool:
    """Return whether a problem is about text in a manifest that is replaced before the manifest is applied."""
    if object_.document is None:
        return False
    values = (other.get(*path) for other, path in ((object_, problem.path), *problem.related))
    return any(map(has_placeholder, (problem.message, problem.found, *values)))


def make_finding(code: str, weight: Weight, object_: MeshObject, problem: Problem) -> Finding:
    """Convert a problem to a finding with locations."""
    spans = (
        object_.locate(problem.path, at_value=problem.at_value),
        *(other.locate(path) for other, path in problem.related),
    )
    return Finding(
        code,
        f"{object_}: {problem.message}",
        weight,
        (*object_.root, *problem.path),
        tuple(dict.fromkeys(spans)),
        found=problem.found,
        expected=problem.expected,
        hint=problem.hint,
        fix=_move_fix_to_document(problem.fix, object_)
        if problem.fix and object_.is_as_written(problem.fix.path)
        else None,
    )


def _move_fix_to_document(fix: Fix, object_: MeshObject) -> Fix:
    """Make the paths of a fix start at the root of the object's document."""
    return Fix(fix.action, (*object_.root, *fix.path), (*object_.root, *fix.to) if fix.action == "move" else fix.to)
