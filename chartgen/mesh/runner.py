"""Run all checks on a set of objects, and convert their problems to findings."""

from collections.abc import Iterator
from typing import NamedTuple

from chartgen.findings import Finding, Fix, Weight
from chartgen.mesh.check import Check, Problem, index_checks
from chartgen.mesh.context import Installation, MeshContext
from chartgen.mesh.objects import MeshObject, ObjectSet
from chartgen.mesh.reader import read_manifests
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


def check_text(text: str, installation: Installation, name: str = "manifests.yaml") -> list[Finding]:
    """Return the syntax errors and the findings of the manifests in one text."""
    file = read_manifests(name, text)
    return [*file.findings, *(finding for _, finding in check_objects(ObjectSet(file.objects), installation).findings)]


def check_objects(objects: ObjectSet, installation: Installation) -> MeshResult:
    """Run each check on each object that it applies to. The findings are neither filtered nor redacted."""
    run = _Run(objects, installation)
    checks_by_kind: dict[tuple[str, str], list[Check]] = {}
    findings: list[ObjectFinding] = []
    with installation.target.use_consul():
        for object_ in objects:
            kind = (object_.group, object_.kind)
            if kind not in checks_by_kind:
                checks_by_kind[kind] = [check for check in index_checks().values() if check.applies_to(object_)]
            of_object = [finding for check in checks_by_kind[kind] for finding in run.iter_findings(check, object_)]
            findings += (ObjectFinding(object_, finding) for finding in sorted(of_object, key=lambda f: f.spans[0]))
    return MeshResult(tuple(findings), frozenset(run.skipped))


class _Run:
    """The state of one call of `check_objects`."""

    def __init__(self, objects: ObjectSet, installation: Installation) -> None:
        self.objects, self.installation = objects, installation
        self.skipped: set[str] = set()
        self._contexts: dict[str, MeshContext] = {}

    def iter_findings(self, check: Check, object_: MeshObject) -> Iterator[Finding]:
        """Yield a check's findings. If the Consul version is unknown, only those of every version can be errors."""
        target = self.installation.target
        problems = self._list_problems(check, object_)
        certain_paths = {problem.path for problem in problems}
        for version in consul_versions.load_supported_versions() if problems and not target.is_known("consul") else ():
            with consul_versions.use_consul_version(version, explicit=False):
                certain_paths &= {problem.path for problem in self._list_problems(check, object_)}
        for problem in problems:
            if problem.path not in certain_paths:
                hint = f"{problem.hint}\nthis assumes Consul {target.consul}; for another version, pass --consul"
                problem = problem._replace(is_uncertain=True, hint=hint)
            yield _make_finding(check.code, self._choose_weight(check, object_, problem), object_, problem)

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
        return problems

    def _choose_weight(self, check: Check, object_: MeshObject, problem: Problem) -> Weight:
        may_be_elsewhere = any(
            other.kind in _NAMESPACE_LOCAL_KINDS and other.namespace != object_.namespace
            for other, _ in problem.related
        )
        may_exist = problem.is_from_absence and not self.objects.is_complete
        return "unwise" if problem.is_uncertain or may_be_elsewhere or may_exist else check.weight


def _make_finding(code: str, weight: Weight, object_: MeshObject, problem: Problem) -> Finding:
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
        fix=_move_fix_to_document(problem.fix, object_) if problem.fix else None,
    )


def _move_fix_to_document(fix: Fix, object_: MeshObject) -> Fix:
    """Make the paths of a fix start at the root of the object's document."""
    return Fix(fix.action, (*object_.root, *fix.path), (*object_.root, *fix.to) if fix.action == "move" else fix.to)
