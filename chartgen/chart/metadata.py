"""The data of Chart.yaml.

The fields are in Helm's documentation ("The Chart.yaml File"), most annotations in Artifact Hub's ("Helm annotations"). With the
annotations `chartgen/...`, `chartgen verify` can compile the chart again.
"""

import binascii
import hashlib
import shlex
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from typing import Any

from chartgen import schema
from chartgen.chart import images
from chartgen.chart.fields import Changes, Fields, SignKey
from chartgen.kubernetes import image_name
from chartgen.kubernetes.parts import part
from chartgen.render import components, scalar
from chartgen.render.document import without_nulls
from chartgen.render.yaml_writer import block_yaml
from chartgen.schema import paths, releases
from chartgen.target import Candidate, Origin
from chartgen.values import source, tree
from chartgen.version import FORMAT, __version__

COMPILER, CHART_FORMAT, FLAGS, INPUTS = (
    "chartgen/version", "chartgen/format", "chartgen/flags", "chartgen/inputs",
)  # fmt: skip
# the release of Consul that the chart is for
CONSUL = "chartgen/consul"
RENAMED = "chartgen/renamed-images"
# the files of values, one in each line
VALUES_FILES = "chartgen/values-files"
# the namespace and name of the release of the baseline
BASELINE = "chartgen/adopted-from"
CHANGES = "artifacthub.io/changes"
SIGN_KEY = "artifacthub.io/signKey"
_IMAGES, _PRERELEASE = "artifacthub.io/images", "artifacthub.io/prerelease"
# the fields of Chart.yaml that users write themselves
ABOUT = ("maintainers", "home", "sources", "icon")


def of_chart(chart: Fields) -> dict[str, Any]:
    """The data of a chart's Chart.yaml."""
    renamed = chart.done.renamed if chart.done is not None else {}
    kept = chart.done.kept if chart.done is not None else None
    fingerprint, address = chart.sign_key or ("", "")
    is_prerelease = "-" in chart.version.partition("+")[0]
    of_every_chart, used = components.chart(), images.named(chart.documents)
    annotations = {
        # as a dependency, the chart may have an alias instead of its name
        components.NAMES["name_annotation"]: chart.name,
        COMPILER: __version__,
        CHART_FORMAT: str(FORMAT),
        CONSUL: releases.current().name,
        FLAGS: " ".join(chart.flags),
        INPUTS: f"sha256:{inputs_digest(chart.values, chart.flags)}",
        VALUES_FILES: "\n".join(chart.values_files),
        RENAMED: block_yaml(dict(renamed)) if renamed else "",
        BASELINE: f"{kept.namespace}/{kept.release}" if kept is not None else "",
        **of_every_chart["annotations"],
        _IMAGES: _listed({"name": image_name.short(image), "image": image} for image in used),
        _PRERELEASE: "true" if is_prerelease else "",
        CHANGES: _listed({"kind": kind, "description": text} for kind, text in chart.changes),
        SIGN_KEY: block_yaml({"fingerprint": fingerprint, "url": address}) if fingerprint else "",
    }
    return {
        "apiVersion": "v2",
        "name": chart.name,
        "description": of_every_chart["description"],
        "type": "application",
        "version": chart.version,
        **of_every_chart,
        "appVersion": components.app_version(chart.values),
        "icon": _icon(),
        **{key: [*given] if isinstance(given, tuple) else given for key, given in chart.about.items() if given},
        "annotations": {key: text for key, text in annotations.items() if text},
    }


def about_options(chart_yaml: Mapping[str, Any]) -> str:
    """The options of `build` that write the fields that users write themselves."""
    standard = {**components.chart(), "icon": _icon()}
    options = [
        *(("maintainer", _person(each)) for each in chart_yaml.get("maintainers") or ()),
        *(("source", address) for address in chart_yaml.get("sources") or ()),
        *((key, chart_yaml[key]) for key in ("home", "icon") if chart_yaml[key] != standard[key]),
    ]
    return "".join(f" --{name} {shlex.quote(text)}" for name, text in options)


def _person(maintainer: Mapping[str, str]) -> str:
    email = maintainer.get("email")
    return f"{maintainer['name']} <{email}>" if email else maintainer["name"]


def changes_in(annotations: Mapping[str, Any]) -> Changes:
    """The list of changes in a chart's annotations; empty if it has a different form than chartgen's."""
    text = annotations.get(CHANGES)
    rows = source.read_text(text, CHANGES, any_shape=True).data if isinstance(text, str) and text else []
    if not isinstance(rows, list) or not all(isinstance(row, dict) and len(row) == 2 for row in rows):
        return ()
    return tuple((str(row.get("kind")), str(row.get("description"))) for row in rows)


def values_files_in(annotations: Mapping[str, Any]) -> tuple[str, ...]:
    """The files of values in a chart's annotations."""
    return tuple(str(annotations.get(VALUES_FILES, "")).splitlines())


def release_in(chart_yaml: Mapping[str, Any]) -> str | None:
    """The release of Consul that a chart is for. None if charts cannot be made for it."""
    # older charts only have the version of Consul
    annotations = chart_yaml.get("annotations")
    release = annotations.get(CONSUL) if isinstance(annotations, Mapping) else None
    return releases.of_version(str(release or chart_yaml.get("appVersion")))


def inspect_chart(chart_yaml: Mapping[str, Any], origin: Origin = Origin.CHART) -> Candidate:
    """Return a chart's Consul version and, if it was built with a baseline, the Helm release of that baseline."""
    release, namespace = baseline_of(part(chart_yaml, "annotations")) or (None, None)
    location = f"{chart_yaml.get('name')} {chart_yaml.get('version')}"
    return Candidate(origin, location, release_in(chart_yaml), release, namespace)


def renamed_in(annotations: Mapping[str, Any]) -> dict[str, str]:
    """The renamed images in a chart's annotations, old name → new name. Raises Rejected if they cannot be read."""
    text = annotations.get(RENAMED)
    return dict(source.read_text(text, RENAMED).data) if isinstance(text, str) and text else {}


def baseline_of(annotations: Mapping[str, Any]) -> tuple[str, str] | None:
    """The name and namespace of the release of a chart's baseline, by its annotations."""
    namespace, slash, release = str(annotations.get(BASELINE, "")).partition("/")
    return (release, namespace) if slash else None


def sign_key_in(annotations: Mapping[str, Any]) -> SignKey | None:
    """The key that signs a chart, by its annotations. None if there is none, or if it has a different form than chartgen's."""
    text = annotations.get(SIGN_KEY)
    said = source.read_text(text, SIGN_KEY, any_shape=True).data if isinstance(text, str) and text else {}
    if not isinstance(said, dict) or said.keys() != {"fingerprint", "url"}:
        return None
    return str(said["fingerprint"]), str(said["url"])


def own(values: Mapping[str, Any]) -> dict[str, Any]:
    """The effective values that differ from the defaults, with None for removed defaults.

    Together with the flags and the version of chartgen, they determine the chart. Charts of older versions of chartgen lack sections
    that are new; in all others, each section is there.
    """
    return _own(values, schema.defaults(), schema.sections())


def _own(values: Mapping[str, Any], defaults: Mapping[str, Any], sections: Mapping[str, Any]) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for key in (*values, *(key for key in defaults if key not in values)):
        value, default = values.get(key), defaults.get(key)
        if value is default or (value is None and key in sections):
            continue
        if isinstance(value, dict) and isinstance(default, dict):
            if below := _own(value, default, sections.get(key) or {}):
                found[key] = below
        elif not tree.same(value := without_nulls(value), without_nulls(default)):
            found[key] = value
    return found


def inputs_digest(values: Mapping[str, Any], flags: Sequence[str]) -> str:
    """The SHA-256 of what determines a chart. It does not depend on files, order and format."""
    text = scalar.json_text({"values": tree.ordered(own(values)), "flags": [*flags]})
    return hashlib.sha256(text.encode()).hexdigest()


def _listed(rows: Iterable[Mapping[str, str]]) -> str:
    """Rows as YAML text for Artifact Hub; empty if there are none."""
    there = [dict(row) for row in rows]
    return block_yaml(there) if there else ""


@cache
def _icon() -> str:
    """The icon as a data address, so that nobody has to download it."""
    drawn = (paths.TEMPLATES / "icon.svg").read_bytes().strip()
    return "data:image/svg+xml;base64," + binascii.b2a_base64(drawn, newline=False).decode()
