"""Find the values, flags and patches that cause the differences between two states.

Each differing value is reverted, one at a time, and the chart is rendered again. Whatever changes in that trial is
attributed to the value. Patches and flags record the fields that they change (`ReleaseState.marks`).
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.chart import Chart, install_time
from chartgen.diff import probe_render
from chartgen.diff.probe_render import TrialRender
from chartgen.diff.recompile import IMAGE_FLAGS
from chartgen.diff.state import ReleaseState
from chartgen.findings import KeyPath
from chartgen.impact.equivalence import LIST_ITEM_KEYS
from chartgen.impact.object_diff import Cause, Change, FieldChange, ItemName, ObjectIdentity, diff_fields, get_identity
from chartgen.kubernetes import kube_version
from chartgen.render import pods
from chartgen.render.document import ChangedField, Document, resolve_placeholders
from chartgen.target import Target
from chartgen.values import tree
from chartgen.values.access_tracking import Section, paths_overlap
from chartgen.values.source import Source

# more trials would take too long
_MAX_TRIALS = 60
_KUBE_VERSION = "--kube-version"
# the path of a whole object, which is added or removed
_WHOLE_OBJECT: KeyPath = ()


class _TrialResults(NamedTuple):
    """The results of the trial renders. All fields are empty if a state cannot be rendered."""

    # for each reverted value, the paths that change in each object
    effects: Mapping[Cause, Mapping[ObjectIdentity, Sequence[KeyPath]]] = {}
    # the values that differ between the states
    changed_values: Sequence[Cause] = ()
    # the rendered documents of both states
    documents: Mapping[ObjectIdentity, Document] = {}


def attribute_changes(
    changes: tuple[Change, ...], old: ReleaseState, new: ReleaseState, target: Target
) -> tuple[Change, ...]:
    """Attach the values, flags and patches that cause each change.

    If chartgen did not build the old state, the causes are the user's values that the new fields come from.
    """
    if not changes:
        return ()
    results = _run_trial_renders(old, new, target)
    return tuple(_attach_causes(change, results, old, new) for change in changes)


def _attach_causes(change: Change, results: _TrialResults, old: ReleaseState, new: ReleaseState) -> Change:
    """Return the change with causes attached to each changed field, or to the added or removed object."""
    key = get_identity(change.new or change.old or {})
    marks = [state.marks.get(key, ()) for state in (new, old)]
    read_paths = results.documents[key].reads if key in results.documents else ()
    candidates = [
        cause for cause in results.changed_values if any(paths_overlap(path, cause.path) for path in read_paths)
    ]

    def find_causes(path: KeyPath, indexed_path: KeyPath) -> tuple[Cause, ...]:
        value_causes = [
            cause for cause, changed in results.effects.items() if _is_path_affected(path, changed.get(key, ()))
        ]
        if not value_causes and not any(paths_overlap(mark.path, indexed_path) for mark in chain(*marks)):
            # no single value causes the difference, so several may do so together
            value_causes = candidates
        return (*value_causes, *_find_transform_causes(indexed_path, *marks, known_causes=value_causes))

    if change.what != "changed":
        return replace(change, causes=find_causes(_WHOLE_OBJECT, _WHOLE_OBJECT))
    fields = [
        replace(field, causes=find_causes(field.path, _resolve_list_indexes(field, change))) for field in change.fields
    ]
    return replace(change, fields=tuple(fields))


def _is_path_affected(path: KeyPath, changed: Iterable[KeyPath]) -> bool:
    """Return whether `path` overlaps a path in `changed`. The empty path, for a whole object, matches only itself."""
    return any(paths_overlap(path, other) if path and other else path == other for other in changed)


def _find_transform_causes(
    path: KeyPath, new: Iterable[ChangedField], old: Iterable[ChangedField], *, known_causes: Sequence[Cause]
) -> Iterable[Cause]:
    """Return the patches and flags that changed a field in the new state or, if there are none, in the old state.

    Causes that are already in `known_causes` are omitted. A patch or flag that changed the field in both states counts
    only if no value causes the difference.
    """
    # only a mark without a path is about the whole object
    new, old = (
        [mark for mark in marks if (paths_overlap(mark.path, path) if path else not mark.path)] for marks in (new, old)
    )
    excluded = {cause.set_by for cause in known_causes}
    if known_causes:
        excluded |= {mark.changed_by for mark in new} & {mark.changed_by for mark in old}
    return dict.fromkeys(
        Cause((), mark.changed_by, mark.span) for mark in new or old if mark.changed_by not in excluded
    )


def _resolve_list_indexes(field: FieldChange, change: Change) -> KeyPath:
    """Return the path of a field with list indexes in place of item names."""
    node: Any = change.new or change.old
    path: list[str | int] = []
    for step in field.path:
        if isinstance(step, ItemName) and isinstance(node, list):
            get_name = LIST_ITEM_KEYS[str(path[-1])]
            step = next((index for index, item in enumerate(node) if get_name(item) == step), -1)
        path.append(step)
        node = tree.get_value(node, (step,))
    return tuple(path)


def _run_trial_renders(old: ReleaseState, new: ReleaseState, target: Target) -> _TrialResults:
    """Render the new values with each changed value reverted in turn, and record the fields that change."""
    if new.flags is None or new.values is None:
        return _TrialResults()
    version, old_version = (state.flag_arguments.get(_KUBE_VERSION) for state in (new, old))
    new_trial = probe_render.render_trial(new.values, target, version)
    if new_trial is None:
        return _TrialResults()
    documents: Mapping[ObjectIdentity, Document] = {}
    old_values: Mapping[str, Any] = schema.load_defaults()
    if old.flags is None or old.values is None:
        old_version = version
        paths = [*tree.collect_leaves(values.merge_sources(new.sources))]
    else:
        old_trial = probe_render.render_trial(old.values, target, old_version)
        if old_trial is None:
            return _TrialResults()
        documents = {**old_trial.documents, **new_trial.documents}
        old_values = old.values
        paths = _find_changed_values(new.values, old_values)
    changed_values = [_create_value_cause(path, old, new) for path in paths]
    variants = [
        (cause, tree.replace_value(new.values, cause.path, tree.get_value(old_values, cause.path)), version)
        for cause in (changed_values if len(changed_values) <= _MAX_TRIALS else ())
    ]
    if kube_version.parse_kube_version(old_version) != kube_version.parse_kube_version(version):
        cause = Cause((), f"{_KUBE_VERSION} {old_version or 'none'} → {version or 'none'}")
        variants.append((cause, new.values, old_version))
    effects = {
        cause: _diff_trials(new_trial, trial)
        for cause, variant, variant_version in variants
        if (trial := probe_render.render_trial(variant, target, variant_version)) is not None
    }
    return _TrialResults(effects, changed_values, documents)


def _find_changed_values(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[KeyPath]:
    """Return the paths of the values that differ. Each changed entry under `pods` gets a separate path."""
    paths = sorted(_create_values_view(new).find_changed_paths(_create_values_view(old)), key=str)
    if (pods.KEY,) in paths:
        paths.remove((pods.KEY,))
        paths += pods.iter_changed_pod_paths(new, old)
    return paths


def _create_values_view(effective: Mapping[str, Any]) -> Section:
    return schema.create_values_view(schema.fill_removed_defaults(effective))


def _diff_trials(before: TrialRender, after: TrialRender) -> dict[ObjectIdentity, Sequence[KeyPath]]:
    """Map each object that differs between two trial renders to its changed paths."""
    changed: dict[ObjectIdentity, Sequence[KeyPath]] = {}
    for key, documents in before.find_changed_documents(after).items():
        installed = [
            resolve_placeholders(document.data, trial.evaluate)
            for document, trial in zip(documents, (before, after), strict=False)
        ]
        changed[key] = [field.path for field in diff_fields(*installed)] if len(installed) == 2 else [_WHOLE_OBJECT]
    return changed


def _create_value_cause(path: KeyPath, old: ReleaseState, new: ReleaseState) -> Cause:
    """Return a `Cause` with the location that sets a value in the new state, or else in the old state."""
    for sources in (_list_value_sources(new, old), _list_value_sources(old, new)):
        origin = values.find_origin(path, sources)
        if origin is not None:
            return Cause(path, str(origin), origin.span)
        if spans := values.find_key_spans(path, sources, exact=True):
            is_flag = spans[0].source.startswith("--")
            return Cause(path, spans[0].source + ("" if is_flag else f":{spans[0].line}"), spans[0])
    return Cause(path, "default")


def _list_value_sources(state: ReleaseState, other: ReleaseState) -> tuple[Source, ...]:
    """Return the sources of a state's values. Image flags are included only if they differ between the states."""
    if all(state.flag_arguments.get(flag) == other.flag_arguments.get(flag) for flag in IMAGE_FLAGS):
        return state.sources
    return (*state.sources, *state.image_flag_sources)


def collect_changed_fields(chart: Chart, target: Target) -> dict[ObjectIdentity, tuple[ChangedField, ...]]:
    """Map each object to the fields that patches and flags changed. An empty path marks a removed object."""
    if chart.done is None:
        return {}
    answer = install_time.make_name_evaluator(chart.values, target.release, target.namespace)
    document_marks = [(document, document.changed_fields) for document in chart.documents]
    document_marks += [(removed.document, (removed.mark,)) for removed in chart.done.removed]
    return {probe_render.resolve_identity(document, answer): marks for document, marks in document_marks if marks}
