"""The baseline: the objects of a running Helm release, whose formatting a chart preserves.

`objects` applies a baseline to a chart; `baseline_file` stores it next to the values for later builds.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from chartgen.kubernetes import manifest_reader
from chartgen.kubernetes.accessors import as_map, get_map
from chartgen.target.inputs import inspect_manifests
from chartgen.transforms import Baseline
from chartgen.values import files, source
from chartgen.values.findings import reject
from chartgen.version import require_supported_format


def read_baseline(path: str, release: str | None = None, namespace: str | None = None) -> Baseline:
    """Read a baseline from manifests (a file, or `-` for standard input) or from a `*.adopted.yaml` file.

    For manifests, `release` and `namespace` default to what the objects indicate. Raise `Rejected` for any other input.
    """
    data, name = files.read_input(path), files.get_display_name(path)
    if objects := manifest_reader.parse_if_manifests(name, data):
        return create_baseline(map(manifest_reader.strip_cluster_fields_if_live, objects), name, release, namespace)
    return _parse_baseline_file(source.read_text(data, name).data, name)


def _parse_baseline_file(data: Mapping[str, Any], name: str) -> Baseline:
    """Convert the data of a `*.adopted.yaml` file to a baseline. Raise `Rejected` if the data is invalid."""
    require_supported_format(data.get("format"), name)
    release, namespace, objects = (data.get(key) for key in ("release", "namespace", "objects"))
    if not (
        isinstance(release, str)
        and isinstance(namespace, str)
        and isinstance(objects, list)
        and all(map(_is_kubernetes_object, objects))
    ):
        reject("no-baseline", f"{name} contains neither manifests nor a baseline", name)
    return Baseline(release, namespace, tuple(objects), is_complete=False)


def _is_kubernetes_object(data: Any) -> bool:
    return bool(as_map(data).get("kind") and get_map(data, "metadata").get("name"))


def create_baseline(
    objects: Iterable[Mapping[str, Any]], name: str, release: str | None = None, namespace: str | None = None
) -> Baseline:
    """Build a baseline from manifests.

    Raise `Rejected` if neither the objects nor the arguments identify the Helm release and its namespace.
    """
    live_objects = tuple(objects)
    candidate = inspect_manifests(live_objects)
    release, namespace = release or candidate.release, namespace or candidate.namespace
    if not release or not namespace:
        missing = [flag for flag, argument in (("--release", release), ("--namespace", namespace)) if not argument]
        reject(
            "baseline-without-release",
            f"cannot determine the Helm release name and namespace from the objects in {name}",
            name,
            expected="a label such as app.kubernetes.io/instance, and a namespace",
            hint=f"pass {' and '.join(missing)}",
        )
    return Baseline(release, namespace, live_objects)
