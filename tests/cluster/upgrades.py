"""Compare the predictions of `diff` with what the API server and the controllers do.

Objects are applied server-side, as by Helm 4: first the old object, then the new one.
"""

import json
import time
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

import chartgen
from chartgen.impact import immutable, workloads
from chartgen.impact.accessors import is_hook
from chartgen.impact.object_diff import Change, diff_objects
from chartgen.kubernetes import manifest_reader
from tests.cluster.api import GONE, Api, Response, UnknownKind
from tests.cluster.control_plane import HERE

RELEASE, NAMESPACE = "consul", "verdict"
# the pairs of sets that every test run upgrades
PAIRS = HERE / "pairs.jsonl"
_APPLY = "application/apply-patch+yaml"
_OURS = "fieldManager=helm&force=true"
_TIMEOUT_SECONDS = 60


@dataclass(frozen=True)
class Outcome:
    """The predicted or actual result of an update: rejected, restarted or unchanged."""

    refused: bool
    restarts: bool
    same: bool


@dataclass(frozen=True)
class Disagreement:
    change: Change
    said: Outcome
    found: Outcome
    message: str

    def __str__(self) -> str:
        fields = ", ".join(
            f"{one.weight} {one.display_path}: {one.old!r} → {one.new!r}"[:200] for one in self.change.fields[:6]
        )
        return f"{self.change.title}: said {self.said}, found {self.found} {self.message}\n    {fields}"


@dataclass
class UpgradeChecker:
    """Tries updates on a server, once for each pair of objects."""

    api: Api
    counts: Counter[str] = field(default_factory=Counter)
    _seen: set[str] = field(default_factory=set)

    def disagreements(self, old: chartgen.Chart, new: chartgen.Chart) -> Iterator[Disagreement]:
        """Find where the server disagrees with the prediction for an upgrade between two charts."""
        self.counts["pairs"] += 1
        for change in list_chart_changes(old, new):
            key = json.dumps([change.old, change.new], sort_keys=True)
            if key in self._seen:
                self.counts["asked before"] += 1
                continue
            self._seen.add(key)
            found = self.asked(change)
            if found is not None:
                yield found

    def asked(self, change: Change) -> Disagreement | None:
        """Return the disagreement about one object, or None if there is none or it cannot be tested."""
        assert change.old is not None and change.new is not None
        said = predict_outcome(change)
        try:
            made = apply(self.api, change.old)
        except UnknownKind:
            self.counts["kind unknown"] += 1
            return None
        if not made.fine:
            # other tests cover objects that the API server rejects
            self.counts["not admitted"] += 1
            return None
        try:
            # controllers may update the object between two requests, so try twice
            for _ in range(2):
                found, message = self._found(change)
                if found == said:
                    break
        finally:
            remove(self.api, change.old)
        if found.refused and not said.refused and not apply(self.api, change.new, dry=True).fine:
            # the new object itself is invalid, not the update
            self.counts["not admitted"] += 1
            return None
        self.counts["changes"] += 1
        self.counts["refused"] += found.refused
        self.counts["restarts"] += found.restarts
        self.counts["stored alike"] += found.same
        self.counts[f"of {change.kind}"] += 1
        if said == found:
            return None
        self.counts["disagreements"] += 1
        return Disagreement(change, said, found, message)

    def _found(self, change: Change) -> tuple[Outcome, str]:
        assert change.old is not None and change.new is not None
        before, after = (apply(self.api, one, dry=True) for one in (change.old, change.new))
        if not after.fine:
            return Outcome(True, False, False), str(after.data.get("message"))
        restarts = change.kind in workloads.WORKLOADS and _get_pod_template(before.data) != _get_pod_template(
            after.data
        )
        same = manifest_reader.strip_cluster_fields(before.data) == manifest_reader.strip_cluster_fields(after.data)
        return Outcome(False, restarts, same), ""


def list_chart_changes(old: chartgen.Chart, new: chartgen.Chart) -> list[Change]:
    """Return the objects that differ between two charts. Hooks are excluded, because they are recreated."""
    before, after = ([data for _, data in one.objects(RELEASE, NAMESPACE, upgrade=True)] for one in (old, new))
    return list_object_changes(before, after)


def list_object_changes(old: Iterable[Mapping[str, Any]], new: Iterable[Mapping[str, Any]]) -> list[Change]:
    """Return the objects that differ between two lists."""
    return [
        one
        for one in diff_objects(old, new, NAMESPACE)
        if one.what == "changed" and one.kind not in GONE and not is_hook(one.old) and not is_hook(one.new)
    ]


def predict_outcome(change: Change) -> Outcome:
    """Return what `diff` predicts for an existing object."""
    refused = any(immutable.find_rejected_updates(change))
    restarts = not refused and workloads.is_pod_template_changed(change)
    same = all(one.weight == "stored" or immutable.is_old_value_kept(change, one) for one in change.fields)
    return Outcome(refused, restarts, same and not refused)


def apply(api: Api, data: Mapping[str, Any], *, dry: bool = False) -> Response:
    """Apply an object as Helm does. Raise UnknownKind."""
    whole = dict(data)
    api.make_namespace(whole["metadata"].get("namespace") or NAMESPACE)
    path = f"{api.paths(whole, NAMESPACE)[1]}?{_OURS}{'&dryRun=All' if dry else ''}"
    return api.request(path, "PATCH", whole, _APPLY)


def remove(api: Api, data: Mapping[str, Any]) -> None:
    """Delete an object and its dependents, and wait until it is gone."""
    if data["kind"] == "CustomResourceDefinition":
        # the next one is applied over it
        return
    path = api.paths(dict(data), NAMESPACE)[1]
    api.request(path, "DELETE", {"propagationPolicy": "Background", "gracePeriodSeconds": 0})
    for _ in range(_TIMEOUT_SECONDS * 20):
        if not api.get(path):
            return
        time.sleep(0.05)
    raise AssertionError(f"{path} does not go")


def _get_pod_template(data: Mapping[str, Any]) -> Any:
    return data["spec"]["template"]


# ---------------------------------------------------------------- controllers


def creates_revision(api: Api, change: Change) -> bool:
    """Upgrade a workload, and return whether its controller creates a new revision."""
    assert change.old is not None and change.new is not None
    made = apply(api, change.old)
    assert made.fine, made.data.get("message")
    try:
        before = _list_revisions(api, change.old)
        done = apply(api, change.new)
        assert done.fine, done.data.get("message")
        return _list_revisions(api, change.new) != before
    finally:
        remove(api, change.old)


def _list_revisions(api: Api, data: Mapping[str, Any]) -> set[str]:
    """Return the names of a workload's revisions once its controller has settled."""
    path = api.paths(dict(data), NAMESPACE)[1]
    for _ in range(_TIMEOUT_SECONDS * 10):
        live = api.get(path)
        if live.get("status", {}).get("observedGeneration") == live["metadata"]["generation"]:
            owned = _list_owned_revisions(api, live)
            if live["kind"] != "Deployment" or _has_replicas(live, owned):
                return {one["metadata"]["name"] for one in owned}
        time.sleep(0.1)
    raise AssertionError(f"no controller looks at {path}")


def _list_owned_revisions(api: Api, live: Mapping[str, Any]) -> list[dict[str, Any]]:
    kind = "replicasets" if live["kind"] == "Deployment" else "controllerrevisions"
    uid = live["metadata"]["uid"]
    return [
        one
        for one in api.listed(f"/apis/apps/v1/namespaces/{live['metadata']['namespace']}/{kind}")
        if any(owner["uid"] == uid for owner in one["metadata"].get("ownerReferences", ()))
    ]


def _has_replicas(live: Mapping[str, Any], sets: Iterable[Mapping[str, Any]]) -> bool:
    """Return whether any ReplicaSet of a Deployment wants pods.

    With the Recreate strategy, none does while the old pods terminate, although the status already shows the new
    generation. The new ReplicaSet is created afterward.
    """
    return live["spec"]["replicas"] == 0 or any(one["spec"]["replicas"] for one in sets)
