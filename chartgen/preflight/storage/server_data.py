"""Find the Consul servers' StatefulSet and data in a cluster."""

from chartgen.chart.requirements import Volume
from chartgen.kubernetes.accessors import get_map
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation


def find_server_volume(installation: Installation) -> Volume | None:
    """Return the volume for the servers' data, or None if the chart has no servers."""
    identity = ("StatefulSet", f"{installation.fullname}-server")
    return next(
        (volume for volume in installation.requirements.volumes if (volume.kind, volume.name) == identity), None
    )


def list_bound_claims(volume: Volume, cluster: Snapshot) -> list[str]:
    """Return the names of the volume's PVCs that are bound, and so may hold data."""
    claims = (cluster.get_object("PersistentVolumeClaim", name, volume.namespace) for name in volume.claims)
    return [claim["metadata"]["name"] for claim in claims if claim is not None and is_bound(claim)]


def is_bound(claim: KubernetesObject) -> bool:
    """Return whether a PVC has a PersistentVolume."""
    return get_map(claim, "status").get("phase") == "Bound"


def have_servers_started(deployed: KubernetesObject, installation: Installation, cluster: Snapshot) -> bool:
    """Return whether a server of the deployed StatefulSet may ever have run. If that cannot be read, one may."""
    query = installation.make_query(deployed)
    claims = Query("PersistentVolumeClaim", query.namespace)
    if not (cluster.can_read(query) and cluster.can_read(claims) and deployed["spec"].get("volumeClaimTemplates")):
        return True
    if (live := cluster.find_object(query)) is None or get_map(live, "status").get("readyReplicas"):
        return True
    return any(
        get_map(claim, "status").get("phase") != "Pending"
        for claim in cluster.list_objects(claims.kind, claims.namespace)
        if f"-{query.name}-" in claim["metadata"]["name"]
    )


def has_server_data(installation: Installation, cluster: Snapshot) -> bool:
    """Return whether the servers may already have data. If their PVCs cannot be read, they may."""
    if (volume := find_server_volume(installation)) is None:
        return False
    can_read = cluster.can_read(Query("PersistentVolumeClaim", volume.namespace))
    return not can_read or bool(list_bound_claims(volume, cluster))
