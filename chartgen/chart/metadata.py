"""Build and read the content of Chart.yaml.

The fields are documented by Helm ("The Chart.yaml File"), and most annotations by Artifact Hub ("Helm annotations").
The `chartgen/...` annotations let `chartgen verify` rebuild the chart.
"""

import binascii
import hashlib
import shlex
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any

from chartgen import schema
from chartgen.chart.models import ChangelogEntries, ChartFields, SignKey
from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import get_map
from chartgen.render import components, scalar
from chartgen.render.document import drop_nulls
from chartgen.render.yaml_writer import format_block_yaml
from chartgen.schema import bundled_paths, consul_versions
from chartgen.target import TargetCandidate, TargetOrigin
from chartgen.values import source, tree
from chartgen.version import FORMAT, __version__

COMPILER, CHART_FORMAT, FLAGS, INPUTS = (
    "chartgen/version", "chartgen/format", "chartgen/flags", "chartgen/inputs",
)  # fmt: skip
# the Consul version that the chart is for
CONSUL = "chartgen/consul"
RENAMED = "chartgen/renamed-images"
# the values files, one per line
VALUES_FILES = "chartgen/values-files"
# the namespace and name of the baseline's Helm release
BASELINE = "chartgen/adopted-from"
CHANGES = "artifacthub.io/changes"
SIGN_KEY = "artifacthub.io/signKey"
_IMAGES, _PRERELEASE = "artifacthub.io/images", "artifacthub.io/prerelease"
# the user-supplied fields of Chart.yaml
USER_FIELDS = ("maintainers", "home", "sources", "icon")


def build_chart_yaml(chart: ChartFields) -> dict[str, Any]:
    """Build the data of a chart's Chart.yaml."""
    # imported lazily: `check` only reads metadata
    from chartgen.chart import images

    renamed = chart.done.renamed if chart.done is not None else {}
    kept = chart.done.kept if chart.done is not None else None
    fingerprint, key_url = chart.sign_key or ("", "")
    is_prerelease = "-" in chart.version.partition("+")[0]
    common, image_names = components.load_chart_metadata(), images.list_image_names(chart.documents)
    annotations = {
        # as a dependency, the chart may have an alias instead of its name
        components.CHART_CONSTANTS["name_annotation"]: chart.name,
        COMPILER: __version__,
        CHART_FORMAT: str(FORMAT),
        CONSUL: consul_versions.get_current_version().name,
        FLAGS: " ".join(chart.flags),
        INPUTS: f"sha256:{hash_inputs(chart.values, chart.flags)}",
        VALUES_FILES: "\n".join(chart.values_files),
        RENAMED: format_block_yaml(dict(renamed)) if renamed else "",
        BASELINE: f"{kept.namespace}/{kept.release}" if kept is not None else "",
        **common["annotations"],
        _IMAGES: _format_list_annotation(
            {"name": image_name.get_short_name(image), "image": image} for image in image_names
        ),
        _PRERELEASE: "true" if is_prerelease else "",
        CHANGES: _format_list_annotation({"kind": kind, "description": text} for kind, text in chart.changes),
        SIGN_KEY: format_block_yaml({"fingerprint": fingerprint, "url": key_url}) if fingerprint else "",
    }
    return {
        "apiVersion": "v2",
        "name": chart.name,
        "description": common["description"],
        "type": "application",
        "version": chart.version,
        **common,
        "appVersion": components.get_app_version(chart.values),
        "icon": _read_icon_url(),
        **{key: [*value] if isinstance(value, tuple) else value for key, value in chart.about.items() if value},
        "annotations": {key: text for key, text in annotations.items() if text},
    }


def format_metadata_options(chart_yaml: Mapping[str, Any]) -> str:
    """Format the `build` options that reproduce the user-supplied fields of Chart.yaml."""
    defaults = {**components.load_chart_metadata(), "icon": _read_icon_url()}
    options = [
        *(("maintainer", _format_maintainer(maintainer)) for maintainer in chart_yaml.get("maintainers") or ()),
        *(("source", url) for url in chart_yaml.get("sources") or ()),
        *((key, chart_yaml[key]) for key in ("home", "icon") if chart_yaml[key] != defaults[key]),
    ]
    return "".join(f" --{name} {shlex.quote(argument)}" for name, argument in options)


def _format_maintainer(maintainer: Mapping[str, str]) -> str:
    email = maintainer.get("email")
    return f"{maintainer['name']} <{email}>" if email else maintainer["name"]


def parse_changelog(annotations: Mapping[str, Any]) -> ChangelogEntries:
    """Return the change list in a chart's annotations; empty if it is not in chartgen's format."""
    text = annotations.get(CHANGES)
    rows = source.read_text(text, CHANGES, any_shape=True).data if isinstance(text, str) and text else []
    if not isinstance(rows, list) or not all(isinstance(row, dict) and len(row) == 2 for row in rows):
        return ()
    return tuple((str(row.get("kind")), str(row.get("description"))) for row in rows)


def parse_values_files(annotations: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the values files recorded in a chart's annotations."""
    return tuple(str(annotations.get(VALUES_FILES, "")).splitlines())


def get_consul_version(chart_yaml: Mapping[str, Any]) -> str | None:
    """Return the Consul version that a chart was built for, or None if it is missing or unsupported."""
    # older charts have only appVersion
    annotations = chart_yaml.get("annotations")
    version = annotations.get(CONSUL) if isinstance(annotations, Mapping) else None
    return consul_versions.find_minor_version(str(version or chart_yaml.get("appVersion")))


def inspect_chart(chart_yaml: Mapping[str, Any], origin: TargetOrigin = TargetOrigin.CHART) -> TargetCandidate:
    """Return the target that a chart records: its Consul version and, if it has a baseline, the Helm release."""
    release, namespace = parse_baseline_release(get_map(chart_yaml, "annotations")) or (None, None)
    location = f"{chart_yaml.get('name')} {chart_yaml.get('version')}"
    return TargetCandidate(origin, location, get_consul_version(chart_yaml), release, namespace)


def parse_renamed_images(annotations: Mapping[str, Any]) -> dict[str, str]:
    """Map each original image name in a chart's annotations to its new name. Raise `Rejected` on invalid YAML."""
    text = annotations.get(RENAMED)
    return dict(source.read_text(text, RENAMED).data) if isinstance(text, str) and text else {}


def parse_baseline_release(annotations: Mapping[str, Any]) -> tuple[str, str] | None:
    """Return the name and namespace of the baseline's Helm release, if a chart's annotations record one."""
    namespace, slash, release = str(annotations.get(BASELINE, "")).partition("/")
    return (release, namespace) if slash else None


def parse_sign_key(annotations: Mapping[str, Any]) -> SignKey | None:
    """Return the signing key in a chart's annotations; None if it is missing or not in chartgen's format."""
    text = annotations.get(SIGN_KEY)
    key = source.read_text(text, SIGN_KEY, any_shape=True).data if isinstance(text, str) and text else {}
    if not isinstance(key, dict) or key.keys() != {"fingerprint", "url"}:
        return None
    return str(key["fingerprint"]), str(key["url"])


def extract_overrides(values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the effective values that differ from the defaults, with None for removed defaults.

    Together with the flags and the chartgen version, they determine the chart. A missing section does not count as
    removed, because a chart from an older chartgen lacks the sections that were added later.
    """
    return _diff_from_defaults(values, schema.load_defaults(), schema.load_sections())


def _diff_from_defaults(
    values: Mapping[str, Any], defaults: Mapping[str, Any], sections: Mapping[str, Any]
) -> dict[str, Any]:
    """Return the parts of `values` that differ from `defaults`, skipping any of `sections` that is missing."""
    overrides: dict[str, Any] = {}
    for key in (*values, *(key for key in defaults if key not in values)):
        value, default = values.get(key), defaults.get(key)
        if value is default or (value is None and key in sections):
            continue
        if isinstance(value, dict) and isinstance(default, dict):
            if nested := _diff_from_defaults(value, default, sections.get(key) or {}):
                overrides[key] = nested
        elif not tree.is_identical(value := drop_nulls(value), drop_nulls(default)):
            overrides[key] = value
    return overrides


def hash_inputs(values: Mapping[str, Any], flags: Sequence[str]) -> str:
    """Return the SHA-256 of a chart's values and flags, independent of file layout, key order and formatting."""
    text = scalar.format_inline_json({"values": tree.sort_keys(extract_overrides(values)), "flags": [*flags]})
    return hashlib.sha256(text.encode()).hexdigest()


def _format_list_annotation(rows: Iterable[Mapping[str, str]]) -> str:
    """Format a list of maps as the YAML string of an Artifact Hub annotation, or return "" if the list is empty."""
    entries = [dict(row) for row in rows]
    return format_block_yaml(entries) if entries else ""


@cache
def _read_icon_url() -> str:
    """Return the icon as a data URL, so that it needs no download."""
    svg = (bundled_paths.TEMPLATES / "icon.svg").read_bytes().strip()
    return "data:image/svg+xml;base64," + binascii.b2a_base64(svg, newline=False).decode()
