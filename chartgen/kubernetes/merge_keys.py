"""How the API server merges lists in a strategic merge patch.

Source: `x-kubernetes-patch-merge-key` and `x-kubernetes-patch-strategy` in the API's OpenAPI document. A test
compares this table with the newest Kubernetes.
"""

from collections.abc import Mapping, Sequence

from chartgen import bundle
from chartgen.findings import KeyPath

# the merge key of each list, by field name
_MERGE_KEYS: Mapping[str, str] = bundle.load_table("kubernetes_types")["merge_keys"]
_CONTAINERS = ("containers", "initContainers", "ephemeralContainers")
# lists of scalars that a patch adds to instead of replacing
_MERGED_SCALAR_LISTS = (("metadata", "finalizers"),)
# the built-in API groups; a patch replaces lists in custom resources
BUILT_IN_GROUPS: Sequence[str] = bundle.load_table("kubernetes_types")["groups"]


def is_built_in_api_version(api_version: str) -> bool:
    """Return whether an API version is built in. The API server does not merge lists in custom resources."""
    return (api_version.rpartition("/")[0] if "/" in api_version else "") in BUILT_IN_GROUPS


def find_merge_key(kind: str, path: KeyPath) -> str | None:
    """Return the merge key of the list at a path, or None if it has none."""
    field = path[-1]
    if field == "ports":
        if kind == "Service":
            return "port" if path == ("spec", "ports") else None
        # only in containers: a NetworkPolicy has ports too
        return "containerPort" if len(path) > 2 and path[-3] in _CONTAINERS else None
    if field == "imagePullSecrets" and kind == "ServiceAccount":
        return None
    return _MERGE_KEYS.get(str(field))


def is_merged_scalar_list(path: KeyPath) -> bool:
    """Return whether a patch extends the list of scalars at a path instead of replacing the list."""
    return path[-2:] in _MERGED_SCALAR_LISTS


def is_map_replaced(kind: str, path: KeyPath) -> bool:
    """Return whether a patch replaces the map at a path instead of merging it."""
    return kind == "PodDisruptionBudget" and path == ("spec", "selector")
