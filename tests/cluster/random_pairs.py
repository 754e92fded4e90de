"""Draw a pair of values and a cluster from a seed. The cluster is drawn without regard to the values."""

from collections.abc import Iterator
from functools import reduce
from random import Random
from typing import Any, NamedTuple

from chartgen.values import tree
from tests.cluster.infrastructure import make_node, make_storage_class
from tests.cluster.trial import WITHOUT_INJECTOR, Object
from tests.support.preflight_objects import make_limit_range, make_namespace, make_pod, make_quota, make_service
from tests.support.storage import make_claim, make_secret, make_volume

_ZONE = "topology.kubernetes.io/zone"
_SPREAD = {
    "maxSkew": 1,
    "topologyKey": _ZONE,
    "whenUnsatisfiable": "DoNotSchedule",
    "labelSelector": {"matchLabels": {"component": "server"}},
}
_SMALL = {"requests": {"cpu": "20m", "memory": "32Mi"}, "limits": {"cpu": "50m", "memory": "64Mi"}}
# each probability, with the sets of values of which one is then chosen
_VALUES: list[tuple[float, list[Object]]] = [
    (0.7, [{"server.replicas": 3}, {"server.replicas": 3}, {"server.replicas": 3}, {"server.replicas": 5}]),
    (0.15, [{"server.affinity": None}]),
    (0.25, [{"server.storageClass": "fast"}]),
    (0.3, [{"server.storage": "1Gi"}, {"server.storage": "50Gi"}]),
    (0.25, [{"server.resources": {bound: {"cpu": cpu, "memory": "512Mi"} for bound in _SMALL}} for cpu in ("250m", "1")]),
    (0.4, [{"global.tls.enabled": True, "global.acls.manageSystemACLs": has_acls} for has_acls in (False, True)]),
    (0.3, [{"global.gossipEncryption.autoGenerate": True}, {"global.gossipEncryption": {"secretName": "gossip", "secretKey": "key"}}]),
    (0.35, [{"client.enabled": True}, {"client.enabled": True}, {"server.exposeGossipAndRPCPorts": True}]),
    (0.3, [{"syncCatalog.enabled": True}]),
    (0.15, [{"dns": {"enabled": True, "proxy": {"enabled": True}}}]),
    (0.1, [{"connectInject.enabled": True}, {"connectInject.enabled": True, "meshGateway": {"enabled": True, "replicas": 2}}]),
    (0.25, [{"ui.service": {"type": "NodePort", "nodePort": {"http": 30080}}}, {"ui.service.type": "LoadBalancer"}]),
    (0.2, [{"pods.defaults.nodeSelector": {"disk": "ssd"}}, {"server.nodeSelector": "disk: ssd"}]),
    (0.4, [{key: [{"key": "team", "operator": "Exists"}]} for key in ("pods.defaults.tolerations", "pods.server.tolerations")]),
    (0.2, [{"pods.server.topologySpreadConstraints": [_SPREAD]}]),
    (0.15, [{"pods.defaults.priorityClassName": "system-cluster-critical"}]),
    (0.5, [{"pods.server.initContainerResources": _SMALL}]),
]  # fmt: skip
_QUOTAS = {
    "pods": ("3", "5", "10", "20"),
    "requests.cpu": ("500m", "1", "4", "8"),
    "limits.memory": ("1Gi", "2Gi", "8Gi"),
    "requests.storage": ("20Gi", "100Gi", "500Gi"),
    "persistentvolumeclaims": ("3", "10"),
    "services.loadbalancers": ("0", "2"),
    "services.nodeports": ("0", "5"),
    "count/jobs.batch": ("0", "5"),
    "services": ("2", "3", "10"),
}
_LIMIT_RANGES = [
    make_limit_range(default={"cpu": "500m", "memory": "256Mi"}, defaultRequest={"cpu": "50m", "memory": "64Mi"}),
    make_limit_range(default={"cpu": "100m", "memory": "128Mi"}),
    make_limit_range(max={"cpu": "500m", "memory": "1Gi"}),
    make_limit_range(min={"memory": "64Mi"}),
    make_limit_range(maxLimitRequestRatio={"cpu": "3"}),
    make_limit_range("Pod", max={"memory": "400Mi"}),
    make_limit_range("PersistentVolumeClaim", min={"storage": "2Gi"}, max={"storage": "20Gi"}),
]


class Pair(NamedTuple):
    values: Object
    objects: list[Object]
    storage_classes: list[Object]


def draw_pair(seed: int, namespace: str) -> Pair:
    """Return the pair of a seed, for a release in `namespace`."""
    random = Random(seed)
    chosen = [random.choice(options) for probability, options in _VALUES if random.random() < probability]
    values = reduce(_set_value, (item for option in chosen for item in option.items()), WITHOUT_INJECTOR)
    classes = [*_draw_storage_classes(random)]
    # the quota comes last, so that it cannot reject the other objects
    objects = [
        make_namespace("consul", random.choice(("", "", "", "privileged", "baseline", "restricted"))),
        *_draw_nodes(random),
        *_draw_existing_objects(random, namespace),
        *_draw_limits(random),
    ]
    return Pair(values, objects, classes)


def _set_value(values: Object, item: tuple[str, Any]) -> Any:
    return tree.replace_value(values, tuple(item[0].split(".")), item[1])


def _draw_nodes(random: Random) -> Iterator[Object]:
    """Yield nodes and the pods that run on them."""
    zones, taint_rate = random.choice(("abc", "abc", "abc", "ab", "")), random.choice((0, 0, 0, 0, 0.3, 0.3, 1))
    cpu, memory = random.choice((("500m", "1Gi"), ("1", "768Mi"), ("2", "4Gi"), ("2", "4Gi"), ("8", "32Gi")))
    for number in range(random.choice((1, 3, 3, 4, 5, 6, 6, 7, 8))):
        name = f"node-{number}"
        labels = {"disk": random.choice(("ssd", "ssd", "ssd", "hdd"))}
        labels |= {_ZONE: zones[number % len(zones)]} if zones else {}
        effect = random.choice(("NoSchedule", "NoSchedule", "NoExecute", "PreferNoSchedule"))
        taints = [f"team=db:{effect}"] if random.random() < taint_rate else []
        states = {"is_cordoned": random.random() < 0.05, "is_ready": random.random() > 0.05}
        yield make_node(name, labels=labels, taints=taints, cpu=cpu, memory=memory, pods=110, **states)
        if random.random() < 0.3:
            requests = {"cpu": random.choice(("100m", "400m")), "memory": random.choice(("128Mi", "600Mi"))}
            port = random.choice((0, 0, 0, 0, 9100, 8500, 8301))
            yield make_pod(name, requests=requests, port=port, tolerations=[{"operator": "Exists"}])


def _draw_storage_classes(random: Random) -> Iterator[Object]:
    mode = random.choice(("Immediate", "Immediate", "WaitForFirstConsumer"))
    yield make_storage_class("standard", is_default=random.random() < 0.9, volumeBindingMode=mode)
    if (kind := random.random()) < 0.85:
        yield make_storage_class("fast", **({"provisioner": "kubernetes.io/no-provisioner"} if kind < 0.25 else {}))


def _draw_existing_objects(random: Random, namespace: str) -> Iterator[Object]:
    """Yield volumes, Secrets, Services, and what earlier installations have left."""
    for number in range(random.choice((0, 0, 1, 3))):
        yield make_volume(f"{namespace}-{number}", "20Gi", storageClassName="fast")
    if random.random() < 0.85:
        yield make_secret("gossip", {random.choice(("key", "key", "key", "gossip")): b"A" * 43 + b"="})
    if random.random() < 0.2:
        yield make_service("web", node_port=30080)
    if random.random() < 0.05:
        yield {
            **make_service(""),
            "metadata": {"name": random.choice(("consul-ui", "consul-dns")), "namespace": "consul"},
        }
    if random.random() < 0.1:
        role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole"}
        yield {**role, "metadata": {"name": "consul-sync-catalog"}}
    if random.random() < 0.15:
        claim, storage_class = f"data-{namespace}-consul-server-0", random.choice(("standard", "standard", "gone"))
        if storage_class == "standard":
            # the token comes with its data, because only a running Consul would reject a token without data
            reference = {"namespace": namespace, "name": claim}
            yield make_volume(f"{namespace}-old", storageClassName=storage_class, claimRef=reference)
            yield make_secret("consul-bootstrap-acl-token", {"token": b"5a1c2b9e-0000-4000-8000-000000000000"})
        yield make_claim(claim, storageClassName=storage_class)


def _draw_limits(random: Random) -> Iterator[Object]:
    if random.random() < 0.25:
        yield random.choice(_LIMIT_RANGES)
    if random.random() < 0.3:
        yield make_quota({name: random.choice(_QUOTAS[name]) for name in random.sample([*_QUOTAS], 2)})
    elif random.random() < 0.15:
        scope = {"scopeName": "PriorityClass", "operator": "In", "values": ["system-cluster-critical"]}
        options = random.choice(({"scopes": ["BestEffort"]}, {"scopeSelector": {"matchExpressions": [scope]}}))
        yield make_quota({"pods": random.choice(("0", "2"))}, **options)
