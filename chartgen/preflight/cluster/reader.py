"""Read a cluster into a snapshot with a few kubectl calls.

Every request is a `get` or a `list`, except for access reviews, which the API server answers without storing them.
"""

from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import Any, NamedTuple, TypeAlias
from urllib.parse import urlencode

from chartgen.findings import Finding, Rejected
from chartgen.findings.hints import suggest_command
from chartgen.kubernetes.kube_version import parse_kube_version
from chartgen.preflight.cluster.kubectl import Connection, Kubectl, KubectlError, KubectlTimeoutError
from chartgen.preflight.cluster.snapshot import (
    KubernetesObject,
    Permission,
    Query,
    Snapshot,
    Unreadable,
    format_kind,
    get_kind,
    is_selected,
    list_covering_queries,
)
from chartgen.preflight.cluster.trimming import trim_object

QueryResults: TypeAlias = dict[Query, tuple[KubernetesObject, ...] | Unreadable]

_PARALLEL_CALLS = 4
_JSON_FLAGS = ("--output=json", "--show-managed-fields")
# `kubectl get` holds a whole list in memory, so these kinds are read in pages, and each page is trimmed
_PAGED_KINDS = ("Pod", "Node", "Deployment", "CronJob", "ServiceAccount")
_PAGE_SIZE = 500
# requested in their own calls: Secrets are often forbidden, and CRDs are slow
_SEPARATE_KINDS = ("Secret", "CustomResourceDefinition")


class ApiResource(NamedTuple):
    """How the API server names a kind."""

    plural: str
    api_version: str

    @property
    def group(self) -> str:
        return self.api_version.rpartition("/")[0]


@dataclass(frozen=True)
class ClusterReader:
    """A cluster that has answered, and the APIs that it serves."""

    kubectl: Kubectl
    connection: Connection
    version: str
    api_versions: frozenset[str]
    # by kind, named as in `Query`
    resources: Mapping[str, ApiResource]

    def read_snapshot(self, requests: Sequence[Query | Permission]) -> Snapshot:
        """Read everything that was requested. A failed request becomes `Unreadable`."""
        queries = {request: None for request in requests if isinstance(request, Query)}
        results: QueryResults = {}
        with ThreadPoolExecutor(_PARALLEL_CALLS) as pool:
            reviews = pool.submit(self._review_permissions, [item for item in requests if isinstance(item, Permission)])
            # a narrow query is only sent if the wider queries that would have answered it failed
            while pending := [query for query in queries if _can_send(query, queries, results)]:
                results |= {query: self._explain_unserved(query) for query in pending if not self._is_served(query)}
                batches = _group_by(_get_batch_key, filter(self._is_served, pending))
                for batch_results in pool.map(self._read_batch, batches):
                    results |= batch_results
        kinds = frozenset(self.resources)
        return Snapshot(*self.connection, self.version, self.api_versions, kinds, results, reviews.result())

    def _is_served(self, query: Query) -> bool:
        return query.kind in self.resources

    def _explain_unserved(self, query: Query) -> tuple[()] | Unreadable:
        """Return no objects for a kind that does not exist, unless the discovery of its API group failed."""
        group = query.kind.partition(".")[2]
        is_listed = any(version.startswith(f"{group}/") for version in self.api_versions)
        is_discovered = any(resource.group == group for resource in self.resources.values())
        return Unreadable("its API is unavailable") if is_listed and not is_discovered else ()

    def _read_batch(self, queries: Sequence[Query]) -> QueryResults:
        """Answer queries with one call. If it fails, split the batch to find out which queries are affected."""
        found: dict[str, list[KubernetesObject]] = {query.kind: [] for query in queries}
        try:
            for kind, data in self._fetch_objects(queries):
                found[kind].append(trim_object(data, kind))
        except KubectlError as error:
            # roles often grant access to single Secrets
            parts = _group_by(lambda query: query if found.keys() == {"Secret"} else query[:2], queries)
            if len(parts) == 1 or isinstance(error, KubectlTimeoutError):
                return dict.fromkeys(queries, Unreadable(str(error)))
            return {query: result for part in parts for query, result in self._read_batch(part).items()}
        return {query: tuple(data for data in found[query.kind] if is_selected(data, query)) for query in queries}

    def _fetch_objects(self, queries: Sequence[Query]) -> Iterator[tuple[str, KubernetesObject]]:
        """Yield the kind and data of each object that a batch of queries finds."""
        first = queries[0]
        if first.name:
            references = _make_list(map(self._make_reference, queries))
            answer = self.kubectl.read_json("get", "--filename=-", "--ignore-not-found", *_JSON_FLAGS, stdin=references)
        elif first.kind in _PAGED_KINDS:
            yield from ((first.kind, data) for data in self._fetch_pages(first))
            return
        else:
            resources = (self.resources[query.kind] for query in queries)
            names = ",".join(f"{resource.plural}.{resource.group}".rstrip(".") for resource in resources)
            scope = f"--namespace={first.namespace}" if first.namespace else "--all-namespaces"
            answer = self.kubectl.read_json("get", names, scope, *_JSON_FLAGS)
        yield from ((get_kind(data), data) for data in list_items(answer))

    def _make_reference(self, query: Query) -> KubernetesObject:
        metadata = {"name": query.name, "namespace": query.namespace}
        api_version = self.resources[query.kind].api_version
        return {"apiVersion": api_version, "kind": query.kind.partition(".")[0], "metadata": metadata}

    def _fetch_pages(self, query: Query) -> Iterator[KubernetesObject]:
        """Yield the objects of a kind, holding one page in memory at a time."""
        resource = self.resources[query.kind]
        prefix = f"/apis/{resource.api_version}" if resource.group else "/api/v1"
        scope = f"namespaces/{query.namespace}/" if query.namespace else ""
        parameters: dict[str, Any] = {"limit": _PAGE_SIZE}
        while True:
            path = f"{prefix}/{scope}{resource.plural}?{urlencode(parameters)}"
            page = self.kubectl.read_json("get", f"--raw={path}")
            parameters["continue"] = page.get("metadata", {}).get("continue")
            yield from page.pop("items", None) or ()
            if not parameters["continue"]:
                return

    def _review_permissions(self, permissions: Sequence[Permission]) -> dict[Permission, bool | Unreadable]:
        """Ask the API server which permissions the user has. Kinds that it does not serve yet are omitted."""
        known = [permission for permission in permissions if permission.kind in self.resources]
        if not known:
            return {}
        reviews = _make_list(map(self._make_access_review, known))
        # one line for each review, in order
        output = '--output=jsonpath={.status.allowed}{"\\n"}'
        try:
            answers = self.kubectl.run("create", "--filename=-", "--validate=false", output, stdin=reviews).split()
        except KubectlError as error:
            return dict.fromkeys(known, Unreadable(str(error)))
        if len(answers) != len(known):
            return dict.fromkeys(known, Unreadable("the answer is incomplete"))
        return {permission: answer == b"true" for permission, answer in zip(known, answers, strict=True)}

    def _make_access_review(self, permission: Permission) -> KubernetesObject:
        resource = self.resources[permission.kind]
        attributes = {
            "verb": permission.verb, "group": resource.group, "resource": resource.plural,
            "namespace": permission.namespace,
        }  # fmt: skip
        spec = {"resourceAttributes": attributes}
        return {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "spec": spec}


def connect_to_cluster(kubectl: Kubectl, connection: Connection) -> ClusterReader:
    """Read a cluster's version and APIs. Raise `Rejected` if it does not answer."""
    try:
        # alone, so that a credential plugin can fill its cache before the parallel calls
        version = str(kubectl.read_json("get", "--raw=/version").get("gitVersion"))
        parse_kube_version(version)
        with ThreadPoolExecutor() as pool:
            resources = pool.submit(_discover_resources, kubectl)
            api_versions = frozenset(kubectl.run("api-versions").decode().split())
            return ClusterReader(kubectl, connection, version, api_versions, resources.result())
    except (KubectlError, Rejected) as error:
        reason = error if isinstance(error, KubectlError) else "it is not a Kubernetes API server"
        message = f"cannot reach context {connection.context} at {connection.server}: {reason}"
        hint = suggest_command(
            f"{kubectl.format_program('kubectl')} version", "to test the connection and your login, run "
        )
        raise Rejected([Finding("cluster-unreachable", message, hint=hint)]) from None


def _discover_resources(kubectl: Kubectl) -> dict[str, ApiResource]:
    """Return the served kinds. Tolerate an unavailable extension API, such as a broken metrics server."""
    try:
        table = kubectl.run("api-resources", "--no-headers")
    except KubectlError as error:
        if not error.output.strip():
            raise
        table = error.output
    # the columns are the name, optional short names, the API version, whether it is namespaced, and the kind
    rows = [row for row in map(str.split, table.decode().splitlines()) if len(row) >= 4]
    return {format_kind(row[-3], row[-1]): ApiResource(row[0], row[-3]) for row in rows}


def list_items(answer: Mapping[str, Any]) -> list[KubernetesObject]:
    """Return the objects in kubectl's output, which is a list, a single object, or empty."""
    return [*(answer["items"] or ())] if "items" in answer else [answer] if answer else []


def _make_list(objects: Iterable[KubernetesObject]) -> KubernetesObject:
    return {"apiVersion": "v1", "kind": "List", "items": [*objects]}


def _can_send(query: Query, requested: Mapping[Query, None], results: QueryResults) -> bool:
    """Return whether a query is unanswered, and all wider queries that were requested have failed."""
    wider = (other for other in list_covering_queries(query)[1:] if other in requested)
    return query not in results and all(isinstance(results.get(other), Unreadable) for other in wider)


def _get_batch_key(query: Query) -> Hashable:
    """Return a key that is equal for queries that one call can answer."""
    if query.name:
        return "by name", query.kind in _SEPARATE_KINDS and query.kind
    return query.namespace, query.kind in _PAGED_KINDS and query.kind


def _group_by(get_key: Callable[[Query], Hashable], queries: Iterable[Query]) -> list[list[Query]]:
    groups: dict[Hashable, list[Query]] = {}
    for query in queries:
        groups.setdefault(get_key(query), []).append(query)
    return [*groups.values()]
