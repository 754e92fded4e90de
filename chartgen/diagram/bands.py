"""Arrange the boxes of the wide layout in horizontal bands, so that most arrows are straight.

A band has a tall hub in the middle, and on each side a stack of the boxes that connect to the hub. A box outside the
cluster is in the same row as the box that it connects to.
"""

from collections.abc import Iterable
from typing import NamedTuple

from chartgen.diagram.scene import Scene
from chartgen.network.model import EXTERNAL_SERVERS, KUBERNETES_API, MESH, SERVERS

# the roles to the left of the servers, from top to bottom
_LEFT_OF_SERVERS = ("ui", "dns-proxy", "dns", "client", "sync-catalog")
# the roles that come last in their stack, next to the Kubernetes API server
_NEAR_API = ("jobs", "sync-catalog", "connect-injector")


class Row(NamedTuple):
    """The key of a box in the cluster and the key of its neighbor outside the cluster. Either may be ""."""

    inner: str = ""
    outer: str = ""


class Band(NamedTuple):
    """A hub and the rows on its sides."""

    left: list[Row]
    # the key of the box in the middle, or ""
    hub: str
    right: list[Row]
    # whether the hub is a bar across all columns of the cluster
    is_bar: bool = False


def arrange_bands(scene: Scene) -> list[Band]:
    """Return the bands from top to bottom: the data plane, the control plane, and the Kubernetes API with its users."""
    pool = _BoxPool(scene)
    proxies = scene.data_plane
    left = pool.take_rows(
        key for key in proxies if pool.get_role(key) in ("api-gateway", "ingress-gateway", "mesh-gateway")
    )
    bands = [Band(left, pool.take(MESH), pool.take_rows(proxies))]
    has_outside_servers = SERVERS not in scene.boxes and EXTERNAL_SERVERS in pool.outside
    bands += _arrange_around_api(pool) if has_outside_servers else _arrange_around_servers(pool)
    return [band for band in bands if band.left or band.hub or band.right]


def _arrange_around_servers(pool: "_BoxPool") -> list[Band]:
    """Arrange the control plane around servers in the cluster, above a bar for the Kubernetes API."""
    hub, api = pool.take(SERVERS) or pool.take(EXTERNAL_SERVERS), pool.take(KUBERNETES_API)
    left = [Row(outer=pool.take(key)) for key in pool.list_callers(hub)]
    left += pool.take_rows([key for key in pool.inside if pool.list_callers(key) and key not in _LEFT_OF_SERVERS])
    left += pool.take_rows(_LEFT_OF_SERVERS)
    if "sync-catalog" not in pool.scene.boxes and pool.are_connected("jobs", hub):
        left += pool.take_rows(["jobs"])
    below = [pool.take(key) for key in pool.inside if pool.neighbors[key] == {api}]
    inner = pool.take_rows(pool.inside)
    right = [*(Row(outer=pool.take(key)) for key in pool.outside), *inner]
    bands = [Band(left, hub, right), Band([], api, [], is_bar=True)]
    for start in range(0, len(below), 3):
        first, second, third = (*below[start : start + 3], "", "")[:3]
        bands.append(Band([Row(first)], second, [Row(third)] if third else []))
    return bands


def _arrange_around_api(pool: "_BoxPool") -> list[Band]:
    """Arrange the control plane between the Kubernetes API and servers outside the cluster."""
    servers, api = pool.take(EXTERNAL_SERVERS), pool.take(KUBERNETES_API)
    exposed = [
        key
        for key in pool.inside
        if pool.list_callers(key) or key == "client" or (key == "dns" and pool.neighbors[key])
    ]
    upper = pool.take_rows(sorted(exposed, key=lambda key: key != "dns"))
    right = [Row(pool.take(key), servers) for key in pool.inside if pool.are_connected(key, servers)]
    if pool.are_connected(servers, api) or not (right or upper):
        right.append(Row(outer=servers))
    left = pool.take_rows(pool.inside)
    right += [Row(outer=pool.take(key)) for key in pool.outside]
    return [Band(upper, "", [Row(outer=servers)] if upper else []), Band(left, api, right)]


class _BoxPool:
    """The boxes that have no position yet."""

    def __init__(self, scene: Scene) -> None:
        self.scene = scene
        self._remaining = dict.fromkeys(sorted(scene.boxes, key=lambda key: (key in _NEAR_API, key == _NEAR_API[-1])))
        self.neighbors: dict[str, set[str]] = {key: set() for key in scene.boxes}
        for source, target, *_ in scene.arrows:
            self.neighbors.setdefault(source, set()).add(target)
            self.neighbors[target].add(source)

    @property
    def inside(self) -> list[str]:
        return [key for key in self._remaining if self.scene.boxes[key].component.location != "outside"]

    @property
    def outside(self) -> list[str]:
        return [key for key in self._remaining if self.scene.boxes[key].component.location == "outside"]

    def get_role(self, key: str) -> str:
        return self.scene.boxes[key].component.role

    def are_connected(self, key: str, other: str) -> bool:
        return other in self.neighbors.get(key, ())

    def list_callers(self, key: str) -> list[str]:
        """Return the remaining boxes outside the cluster that reach a box through a load balancer or similar."""
        sources = {arrow.source for arrow in self.scene.arrows if arrow.target == key and arrow.is_entry}
        return [other for other in self.outside if other in sources]

    def take(self, key: str) -> str:
        """Remove a box from the pool and return its key, or return "" if the box is not in the pool."""
        if key not in self._remaining:
            return ""
        del self._remaining[key]
        return key

    def take_rows(self, keys: Iterable[str]) -> list[Row]:
        """Take the remaining boxes among `keys`, each with an outside neighbor that the servers do not share."""
        shared = {EXTERNAL_SERVERS, *self.neighbors.get(SERVERS, ())}
        outside, rows = self.outside, []
        for key in filter(None, map(self.take, [*keys])):
            neighbors = [other for other in outside if self.are_connected(key, other) and other not in shared]
            rows.append(Row(key, next(iter(self.list_callers(key) or neighbors), "")))
        for row in rows:
            self.take(row.outer)
        return rows
