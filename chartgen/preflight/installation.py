"""What Helm will apply to the cluster, and which value each field comes from."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, NamedTuple

from chartgen import schema, values
from chartgen.chart import Chart
from chartgen.chart.requirements import Requirements, derive_requirements
from chartgen.diff.charts import RELEASE_VALUES
from chartgen.diff.difference import UpgradeDiff
from chartgen.findings import Finding, KeyPath, Span, format_path
from chartgen.impact.object_diff import get_identity
from chartgen.manifests import origin
from chartgen.preflight.cluster.helm_storage import HelmRelease
from chartgen.preflight.cluster.snapshot import HelmOwner, KubernetesObject, NotReadError, Query, Unreadable, get_kind
from chartgen.preflight.field_probe import FieldProbe
from chartgen.render.document import ELSE, Document, get_install_order
from chartgen.schema import names
from chartgen.schema.facts import Facts
from chartgen.target import Target
from chartgen.values import MergedValues, tree
from chartgen.values.access_tracking import paths_overlap


class Location(NamedTuple):
    """The value that causes a finding, and where the user set it."""

    path: KeyPath = ()
    spans: tuple[Span, ...] = ()

    def report(self, code: str, message: str, *, is_certain: bool = True, **details: Any) -> Finding:
        """Return a finding at this location. `details` are fields of `Finding`, such as `hint`.

        Unless `is_certain`, the finding is only a warning: an autoscaler or operator may still supply what is missing.
        """
        if not is_certain:
            details["weight"] = "unwise"
        return Finding(code, message, path=self.path, spans=self.spans, **details)


@dataclass(frozen=True)
class Installation:
    """An install or upgrade that has not happened yet."""

    release: str
    namespace: str
    chart: Chart
    # the user's values, with embedded YAML strings parsed
    merged: MergedValues
    # the objects that Helm will create or update, with hooks but without tests and uninstall hooks
    objects: tuple[KubernetesObject, ...]
    # the source of each object, in the same order
    documents: tuple[Document, ...]
    # checks use `existing` instead
    stored_release: HelmRelease | Unreadable | None = None
    # the verdict of `diff`, for an upgrade
    difference: UpgradeDiff | None = None
    # the pods that `helm test` creates
    test_pods: tuple[KubernetesObject, ...] = ()
    # the keys of the release's values that the chart would reject, and that the printed Helm command therefore drops
    rejected_keys: tuple[KeyPath, ...] = ()

    @property
    def existing(self) -> HelmRelease | None:
        """The release that will be upgraded, or None for an install. Raises `NotReadError` if that is unknown."""
        if isinstance(self.stored_release, Unreadable):
            raise NotReadError(f"Helm release {self.release}", self.stored_release.reason)
        return self.stored_release

    @property
    def deployed_objects(self) -> tuple[KubernetesObject, ...]:
        """The objects in the manifest of the release that will be upgraded; empty for an install."""
        return self.existing.objects if self.existing else ()

    @property
    def owner(self) -> HelmOwner:
        """The release, as Helm names it on its objects."""
        return HelmOwner(self.release, self.namespace)

    @property
    def values(self) -> Mapping[str, Any]:
        """The effective values, including defaults and install-time values."""
        return self.chart.values

    @property
    def fullname(self) -> str:
        """The name prefix of the chart's objects."""
        return names.get_fullname(self.values, self.release)

    @property
    def has_injector(self) -> bool:
        """Whether the release injects sidecars into users' pods."""
        return bool(Facts(schema.create_values_view(schema.fill_removed_defaults(self.values))).connect_inject)

    @property
    def restarts_servers(self) -> bool:
        """Whether `diff` predicts that the upgrade restarts a server, which lowering the partition also does."""
        return self.difference is not None and any(
            impact.change.title == f"StatefulSet/{self.fullname}-server" and impact.consequence == "restarts"
            for impact in self.difference.impacts
        )

    @cached_property
    def namespaces(self) -> tuple[str, ...]:
        """The release's namespace, followed by the other namespaces that objects are created in."""
        return tuple(filter(None, dict.fromkeys((self.namespace, *map(self.get_namespace, self.objects)))))

    @cached_property
    def requirements(self) -> Requirements:
        """What the objects need from the cluster."""
        return derive_requirements(self.objects, self.values, self.release, self.namespace)

    def get_value(self, key: str) -> Any:
        """Return the effective value of a dotted key, or None."""
        return tree.get_value(self.values, key.split("."))

    def list_objects(self, *kinds: str) -> list[KubernetesObject]:
        """Return the objects of the given kinds."""
        return [data for data in self.objects if data["kind"] in kinds]

    def get_namespace(self, data: KubernetesObject) -> str:
        """Return the namespace of an object, or "" if it is cluster-scoped."""
        return get_identity(data, self.namespace)[2]

    def make_query(self, data: KubernetesObject) -> Query:
        """Return the query for the live object with the same kind, namespace and name."""
        return Query(get_kind(data), self.get_namespace(data), data["metadata"]["name"])

    def locate_value(self, *keys: str | KeyPath) -> Location:
        """Locate the first of these keys that the user set, or else the nearest parent of the first key."""
        paths = [tuple(key.split(".")) if isinstance(key, str) else key for key in keys]
        path = next((path for path in paths if tree.has_path(self.merged.user, path)), paths[0])
        return Location(path, values.find_value_spans(path, self.merged.sources))

    def locate_field(self, data: KubernetesObject, path: KeyPath) -> Location:
        """Locate the value, patch or extra manifest that produced a field of one of `objects`.

        The location is empty if the field comes from a default, or if no trial render confirms the value.
        """
        field_value = tree.get_value(data, path)
        location = Location(*origin.find_field_origin(self._find_document(data), path, field_value, self.merged))
        return (
            location if not location.path or self.probe_field(data, path).is_produced_by(location.path) else Location()
        )

    def find_field_key(self, data: KubernetesObject, path: KeyPath) -> KeyPath:
        """Return the key of the value or default that produces a field of one of `objects`, or ()."""
        location = self.locate_field(data, path)
        document = self._find_document(data)
        is_patched = any(mark.span and paths_overlap(mark.path, path) for mark in document.changed_fields)
        if location.path or document.field_spans or is_patched:
            return location.path
        key = origin.guess_value_path(document, path, tree.get_value(data, path), self.values)
        return key if self.probe_field(data, path).is_produced_by(key) else ()

    def probe_field(self, data: KubernetesObject, path: KeyPath) -> FieldProbe:
        """Return the probe for a field of one of `objects`."""
        return FieldProbe(self.values, Target(self.release, self.namespace), self._find_document(data), path)

    def attribute_to_release(self, finding: Finding) -> Finding:
        """If a finding is about a value that the release overrides, say so instead of pointing at the unused value."""
        setters = [source.name for source in self.merged.sources if tree.has_path(source.data, finding.path)]
        if not finding.path or setters[-1:] != [RELEASE_VALUES]:
            return finding
        origin_note = f"{format_path(finding.path)} was passed to Helm for this release, and overrides the chart"
        message = f"{finding.message} ({origin_note}; to change it, pass another value to Helm)"
        return replace(finding, message=message, spans=())

    def _find_document(self, data: KubernetesObject) -> Document:
        return next(document for document, other in zip(self.documents, self.objects, strict=True) if other is data)


def plan_installation(
    chart: Chart, merged: MergedValues, release: str, namespace: str, stored: HelmRelease | Unreadable | None = None
) -> Installation:
    """Render a chart for a release. Raise `Rejected` if only Helm can evaluate a template in its values."""
    upgrade = isinstance(stored, HelmRelease)
    documents = chart.list_installed_documents(release, namespace, upgrade)
    objects = [data for _, data in chart.objects(release, namespace, upgrade=upgrade)]
    applied = {
        document: data
        for document, data in zip(documents, objects, strict=True)
        if get_install_order(data, upgrade=upgrade)[0] != ELSE
    }
    test_pods = tuple(data for data in objects if data["kind"] == "Pod" and data not in applied.values())
    return Installation(
        release, namespace, chart, merged, tuple(applied.values()), tuple(applied), stored, test_pods=test_pods
    )
