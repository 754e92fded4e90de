"""Finds what causes a difference between two states: values, flags and patches.

Each value that differs gets its old content back, one at a time, and the chart is rendered again. What changes then is caused by
this value. Patches and flags note the fields that they change (`State.marks`).
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.changes.changes import Cause, Change, FieldChange, Identity, Item, fields, identity
from chartgen.changes.meaning import KEYED
from chartgen.chart import Chart, install_time
from chartgen.diff import trials
from chartgen.diff.recompile import IMAGE_FLAGS
from chartgen.diff.state import State
from chartgen.diff.trials import Trial
from chartgen.findings import Path
from chartgen.render import pods
from chartgen.render.document import Document, Mark, resolved
from chartgen.schema import kube_version
from chartgen.target import Target
from chartgen.values import tree
from chartgen.values.reads import Section, touches
from chartgen.values.source import Source

# more trials would take too long
_MAX_TRIALS = 60
_KUBE_VERSION = "--kube-version"
# the path of a whole object, which is added or removed
_WHOLE: Path = ()


class _Trials(NamedTuple):
    """What was found out about the values; nothing if a state cannot be rendered.

    `effects` has for each value the paths that it changes in each object, with its old content. `different` are the values that
    differ, and `documents` those of both states.
    """

    effects: Mapping[Cause, Mapping[Identity, Sequence[Path]]] = {}
    different: Sequence[Cause] = ()
    documents: Mapping[Identity, Document] = {}


def with_causes(changes: tuple[Change, ...], old: State, new: State, target: Target) -> tuple[Change, ...]:
    """Adds the values, flags and patches that cause each change.

    If chartgen did not make the old state, these are the user's values that the new fields come from.
    """
    if not changes:
        return ()
    found = _trials(old, new, target)
    return tuple(_with_causes(change, found, old, new) for change in changes)


def _with_causes(change: Change, found: _Trials, old: State, new: State) -> Change:
    key = identity(change.new or change.old or {})
    marks = [state.marks.get(key, ()) for state in (new, old)]
    read = found.documents[key].reads if key in found.documents else ()
    possible = [cause for cause in found.different if any(touches(path, cause.path) for path in read)]

    def causes(path: Path, numbered_path: Path) -> tuple[Cause, ...]:
        of_values = [cause for cause, changed in found.effects.items() if _is_in(path, changed.get(key, ()))]
        if not of_values and not any(touches(mark.path, numbered_path) for mark in chain(*marks)):
            # no single value causes the difference, so several may do so together
            of_values = possible
        return (*of_values, *_marked(numbered_path, *marks, named=of_values))

    if change.what != "changed":
        return replace(change, causes=causes(_WHOLE, _WHOLE))
    fields = [replace(each, causes=causes(each.path, _numbered(each, change))) for each in change.fields]
    return replace(change, fields=tuple(fields))


def _is_in(path: Path, changed: Iterable[Path]) -> bool:
    """Whether a field, or the whole object, is among what a trial changes."""
    return any(touches(path, other) if path and other else path == other for other in changed)


def _marked(path: Path, new: Iterable[Mark], old: Iterable[Mark], *, named: Sequence[Cause]) -> Iterable[Cause]:
    """The patches and flags that changed a field in the new state, or else in the old one, without those already `named`.

    What changed the field in both states causes the difference only if no value does.
    """
    # only a mark without a path is about the whole object
    new, old = (
        [mark for mark in marks if (touches(mark.path, path) if path else not mark.path)] for marks in (new, old)
    )
    left_out = {cause.set_by for cause in named}
    if named:
        left_out |= {mark.by for mark in new} & {mark.by for mark in old}
    return dict.fromkeys(Cause((), mark.by, mark.span) for mark in new or old if mark.by not in left_out)


def _numbered(field: FieldChange, change: Change) -> Path:
    """The path of a field with the numbers of list items instead of their names."""
    node: Any = change.new or change.old
    path: list[str | int] = []
    for step in field.path:
        if isinstance(step, Item) and isinstance(node, list):
            name_of = KEYED[str(path[-1])]
            step = next((number for number, item in enumerate(node) if name_of(item) == step), -1)
        path.append(step)
        node = tree.at(node, (step,))
    return tuple(path)


def _trials(old: State, new: State, target: Target) -> _Trials:
    if new.flags is None or new.values is None:
        return _Trials()
    version, old_version = (state.arguments.get(_KUBE_VERSION) for state in (new, old))
    now = trials.rendered(new.values, target, version)
    if now is None:
        return _Trials()
    documents: Mapping[Identity, Document] = {}
    old_values: Mapping[str, Any] = schema.defaults()
    if old.flags is None or old.values is None:
        old_version = version
        paths = [*tree.leaves(values.layer(new.sources))]
    else:
        before = trials.rendered(old.values, target, old_version)
        if before is None:
            return _Trials()
        documents = {**before.documents, **now.documents}
        old_values = old.values
        paths = _different(new.values, old_values)
    different = [_cause(path, old, new) for path in paths]
    tried = [
        (cause, tree.replaced(new.values, cause.path, tree.at(old_values, cause.path)), version)
        for cause in (different if len(different) <= _MAX_TRIALS else ())
    ]
    if kube_version.parsed(old_version) != kube_version.parsed(version):
        cause = Cause((), f"{_KUBE_VERSION} {old_version or 'none'} → {version or 'none'}")
        tried.append((cause, new.values, old_version))
    effects = {
        cause: _changed(now, after)
        for cause, mixed, used in tried
        if (after := trials.rendered(mixed, target, used)) is not None
    }
    return _Trials(effects, different, documents)


def _different(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[Path]:
    """The paths of the values that differ. Those in `pods` are separate, because each is for certain objects."""
    paths = sorted(_view(new).changed(_view(old)), key=str)
    if (pods.KEY,) in paths:
        paths.remove((pods.KEY,))
        paths += pods.changed(new, old)
    return paths


def _view(effective: Mapping[str, Any]) -> Section:
    return schema.view(schema.complete(effective))


def _changed(before: Trial, after: Trial) -> dict[Identity, Sequence[Path]]:
    """The paths that differ in each object."""
    changed: dict[Identity, Sequence[Path]] = {}
    for key, both in before.different(after).items():
        installed = [resolved(each.data, trial.answer) for each, trial in zip(both, (before, after), strict=False)]
        changed[key] = [each.path for each in fields(*installed)] if len(installed) == 2 else [_WHOLE]
    return changed


def _cause(path: Path, old: State, new: State) -> Cause:
    """A value with the place that sets it, or sets a part of it, in the new state or else in the old one."""
    for sources in (_sources(new, old), _sources(old, new)):
        found = values.origin(path, sources)
        if found is not None:
            return Cause(path, str(found), found.span)
        if spans := values.spans_of(path, sources, exact=True):
            is_flag = spans[0].source.startswith("--")
            return Cause(path, spans[0].source + ("" if is_flag else f":{spans[0].line}"), spans[0])
    return Cause(path, "default")


def _sources(state: State, other: State) -> tuple[Source, ...]:
    """The sources of a state's values. Flags for images are a source only if the other state has different ones."""
    if all(state.arguments.get(flag) == other.arguments.get(flag) for flag in IMAGE_FLAGS):
        return state.sources
    return (*state.sources, *state.renamed)


def marks(chart: Chart, target: Target) -> dict[Identity, tuple[Mark, ...]]:
    """The fields that patches and flags changed, by object. The mark of a removed object has no path."""
    if chart.done is None:
        return {}
    answer = install_time.named(chart.values, target.release, target.namespace)
    found = [(document, document.marks) for document in chart.documents]
    found += [(removed.document, (removed.mark,)) for removed in chart.done.gone]
    return {trials.installed(document, answer): marks for document, marks in found if marks}
