"""What was read from a cluster, as plain data."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, NamedTuple, TypeAlias

KubernetesObject: TypeAlias = Mapping[str, Any]


class Query(NamedTuple):
    """A request for the objects of one kind: all of them, those in one namespace, or one by name."""

    # such as `Node`; a custom kind has its API group appended: `ClusterVersion.config.openshift.io`
    kind: str
    # "" for all namespaces, and for cluster-scoped kinds
    namespace: str = ""
    name: str = ""

    def __str__(self) -> str:
        subject = f"{self.kind} {self.name}" if self.name else f"{self.kind} objects"
        return f"{subject} in namespace {self.namespace}" if self.namespace else subject


class Permission(NamedTuple):
    """An action that the user may or may not be allowed to perform."""

    verb: str
    # as in `Query`
    kind: str
    namespace: str = ""

    def __str__(self) -> str:
        return f"the permission to {self.verb} {Query(self.kind, self.namespace)}"


class HelmOwner(NamedTuple):
    """The Helm release that an object belongs to."""

    release: str
    namespace: str

    def __str__(self) -> str:
        return f"Helm release {self.release} in namespace {self.namespace}"


class Unreadable(NamedTuple):
    """The result of a request that failed."""

    # such as "forbidden"
    reason: str


class NotReadError(Exception):
    """Raised when a check needs something that could not be read. The check is then listed as not checked."""

    def __init__(self, subject: object, reason: str) -> None:
        super().__init__(f"cannot read {subject}: {reason}")


_NOT_REQUESTED = Unreadable("no check requested it")


@dataclass(frozen=True)
class Snapshot:
    """The state of a cluster. Each method raises `NotReadError` instead of presenting a failed read as empty."""

    # the name of the kubeconfig context, and the URL of its API server
    context: str
    server: str
    # such as `v1.33.2-gke.1`
    version: str
    # the served API versions, such as `apps/v1`
    api_versions: frozenset[str]
    # the served kinds, named as in `Query`
    kinds: frozenset[str]
    # the objects that each query found; large kinds have only the fields that `trimming` keeps
    results: Mapping[Query, tuple[KubernetesObject, ...] | Unreadable] = field(default_factory=dict)
    permissions: Mapping[Permission, bool | Unreadable] = field(default_factory=dict)
    # whether the other Helm releases that live objects name still exist
    other_releases: Mapping[HelmOwner, bool | Unreadable] = field(default_factory=dict)
    # how the commands in hints start: the program, with the options that select this cluster
    kubectl: str = "kubectl"
    helm: str = "helm"
    # when the cluster was read
    time: datetime = field(default_factory=lambda: datetime.now(UTC))

    def list_objects(self, kind: str, namespace: str = "") -> tuple[KubernetesObject, ...]:
        """Return the objects of a kind in one namespace, or in the whole cluster."""
        return self._answer_query(Query(kind, namespace))

    def get_object(self, kind: str, name: str, namespace: str = "") -> KubernetesObject | None:
        """Return an object, or None if it does not exist. Omit `namespace` for cluster-scoped kinds."""
        return self.find_object(Query(kind, namespace, name))

    def find_object(self, query: Query) -> KubernetesObject | None:
        """Return the object that a query names, or None if it does not exist."""
        return next(iter(self._answer_query(query)), None)

    def can_read(self, query: Query) -> bool:
        """Return whether the snapshot answers a query. Use it for data that only refines a result."""
        try:
            self._answer_query(query)
        except NotReadError:
            return False
        return True

    def has_api_group(self, group: str) -> bool:
        """Return whether the cluster serves any version of an API group."""
        return any(version.rpartition("/")[0] == group for version in self.api_versions)

    def is_allowed(self, permission: Permission) -> bool:
        """Return whether the user has a permission."""
        answer = self.permissions.get(permission, _NOT_REQUESTED)
        if isinstance(answer, Unreadable):
            raise NotReadError(permission, answer.reason)
        return answer

    def _answer_query(self, query: Query) -> tuple[KubernetesObject, ...]:
        """Answer a query from its own result, or from the result of a wider query."""
        results = [self.results[wider] for wider in list_covering_queries(query) if wider in self.results]
        for result in results:
            if not isinstance(result, Unreadable):
                return tuple(data for data in result if is_selected(data, query))
        failure = next((result for result in results if isinstance(result, Unreadable)), _NOT_REQUESTED)
        raise NotReadError(query, failure.reason)


def list_covering_queries(query: Query) -> list[Query]:
    """Return the queries whose results contain the answer to `query`, from the narrowest to the widest."""
    return [*dict.fromkeys((query, Query(query.kind, query.namespace), Query(query.kind)))]


def is_selected(data: KubernetesObject, query: Query) -> bool:
    """Return whether an object of the query's kind has the namespace and name that the query asks for."""
    metadata = data["metadata"]
    return query.namespace in ("", metadata.get("namespace")) and query.name in ("", metadata.get("name"))


def format_kind(api_version: str, kind: str) -> str:
    """Return a kind as `Query` names it."""
    group = api_version.rpartition("/")[0]
    is_built_in = "." not in group or group.removesuffix(".k8s.io") in _BUILT_IN_GROUPS
    return kind if is_built_in else f"{kind}.{group}"


def get_kind(data: KubernetesObject) -> str:
    """Return the kind of an object as `Query` names it."""
    return format_kind(str(data.get("apiVersion", "")), str(data["kind"]))


_BUILT_IN_GROUPS = frozenset(
    ("admissionregistration", "apiextensions", "apiregistration", "certificates", "coordination", "discovery",
     "networking", "node", "rbac.authorization", "scheduling", "storage")
)  # fmt: skip
