"""Preserve the formatting of baseline objects that are equivalent to a chart's objects.

Upgrading to such a chart leaves these objects unchanged, so no pod restarts. This applies only to the baseline's Helm
release. An object whose meaning changes gets the usual formatting again.
"""

import hashlib
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chartgen.findings import Rejected
from chartgen.impact.accessors import is_hook
from chartgen.impact.object_diff import get_identity, is_equivalent_object
from chartgen.impact.workloads import find_referenced_config_names
from chartgen.kubernetes.pod_template import get_pod_spec
from chartgen.render import document, scalar
from chartgen.render.document import BaselineObject, Document, ExpressionEvaluator
from chartgen.transforms import Baseline, PreservedBaselineObjects
from chartgen.values import tree


def adopt_equivalent_objects(
    documents: tuple[Document, ...], baseline: Baseline, evaluate: ExpressionEvaluator
) -> tuple[tuple[Document, ...], PreservedBaselineObjects | None]:
    """Attach each baseline object to its document if the two differ only in formatting.

    Return the documents, and a record of the kept objects or None if there are none.

    `evaluate` evaluates placeholders for the baseline's Helm release.

    Secrets are not kept, because they would be stored in a file, nor are hooks, because Helm recreates them. A workload
    whose ConfigMap changed must restart, so its old object is not kept either.
    """
    live_by_identity = {get_identity(live_object, baseline.namespace): live_object for live_object in baseline.objects}
    installed = [_evaluate_object_placeholders(rendered, evaluate) for rendered in documents]
    # the equivalent baseline objects, by the index of their document
    equivalent: dict[int, Mapping[str, Any]] = {}
    changed_maps: set[str] = set()
    for index, data in enumerate(installed):
        # Helm recreates hooks, and install-time values may differ from the baseline's at the next upgrade
        if is_hook(data) or documents[index].template_data is not None:
            continue
        live = live_by_identity.get(get_identity(data, baseline.namespace))
        if live is not None and is_equivalent_object(live, data):
            equivalent[index] = live
        elif data.get("kind") == "ConfigMap":
            changed_maps.add(document.get_object_name(data))
    adopted = {
        index: live
        for index, live in equivalent.items()
        if live != installed[index]
        and live.get("kind") != "Secret"
        and changed_maps.isdisjoint(_find_config_map_names(installed[index]))
    }
    if not adopted:
        return documents, None
    updated = list(documents)
    for index, live in adopted.items():
        baseline_object = BaselineObject(baseline.release, baseline.namespace, live)
        updated[index] = replace(documents[index], baseline=baseline_object)
    # a later build compares the ConfigMaps of these objects, to find out whether the pods must restart
    referenced = {name for index in adopted for name in _find_config_map_names(installed[index])}
    same_maps = [live for index, live in equivalent.items() if index not in adopted and live.get("kind") == "ConfigMap"]
    maps = sorted(
        (live for live in same_maps if document.get_object_name(live) in referenced), key=document.get_object_name
    )
    objects = (*adopted.values(), *maps)
    sorted_objects = sorted(objects, key=lambda data: get_identity(data, baseline.namespace))
    digest = hashlib.sha256(scalar.format_inline_json(tree.sort_keys(sorted_objects)).encode()).hexdigest()
    return tuple(updated), PreservedBaselineObjects(baseline.release, baseline.namespace, objects, digest, len(adopted))


def _evaluate_object_placeholders(rendered: Document, evaluate: ExpressionEvaluator) -> dict[str, Any]:
    """Return a document's object with its placeholders evaluated.

    If a template needs Helm, the placeholders are left in place, so that the object matches no live object.
    """
    try:
        data: dict[str, Any] = document.resolve_placeholders(rendered.data, evaluate)
    except Rejected:
        return rendered.data
    return data


def _find_config_map_names(data: Mapping[str, Any]) -> set[str]:
    """Return the names of the ConfigMaps that a workload's pods reference."""
    return find_referenced_config_names(get_pod_spec(data), "ConfigMap")
