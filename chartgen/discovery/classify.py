"""Classification of files as Consul values, another chart's values, not values at all, or uncertain.

All file discovery goes through this module: commands that take a directory, commands that write files, hooks, and the
language server.
"""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any, Literal, NamedTuple

from chartgen import bundle, schema
from chartgen.discovery.key_evidence import KeyEvidence, collect_key_evidence
from chartgen.findings import Rejected, format_path
from chartgen.schema import nodes
from chartgen.values import source

# what many charts and files have in common (`schema/_other_charts.yaml`)
_OTHER_CHARTS = bundle.load_table("other_charts")
# the sections of a minimal Consul values file; other charts have them too, but usually along with more sections
_MAIN_SECTIONS = frozenset(("global", "server", "client", "ui", "dns"))
# other charts that have several of those sections
_SIMILAR_CHARTS = ("argo", "boundary", "nomad", "prometheus", "vault", "waypoint")
# only Consul values files reference the schema, locally or by URL, or begin with a line that `init` writes or wrote
_CONSUL_MARKERS = (
    "consul-values.schema.json",
    "chartgen-consul-values.json",
    "# Consul Helm values. Validate them with `chartgen check",
    "# Values for Consul. `chartgen check",
)
# the maximum number of keys listed in a reason
_MAX_LISTED_KEYS = 3
# in a longer file, Consul values have at least one section whose name is spelled correctly
_MAX_SHORT_FILE = 4096


class FileClassification(NamedTuple):
    """The classification of a file, and the reason for it."""

    # `ours`: Consul values, which commands may modify; `uncertain`; `other`: another chart's values; `none`: not values
    verdict: Literal["ours", "uncertain", "other", "none"]
    # why the verdict is not `ours`
    reason: str = ""
    # the keys under which a parent chart nests the Consul values; empty if the values are at the top level
    subchart_keys: tuple[str, ...] = ()


# a file such as `server: {replicas: 3}`: neighboring files may decide it
ONLY_SHARED_KEYS = FileClassification("uncertain", "other charts use the same keys")
# a file such as a HelmRelease, which is neither a values file nor skipped
PART_OF_DEPLOYMENT = FileClassification("none", "part of a deployment")
_OTHER_PROGRAM = FileClassification("none", "another program's file")


def classify_file(
    file: Path,
    data: Mapping[str, Any],
    top: Path | None = None,
    *,
    text: str = "",
    listed: bool = False,
    chosen: bool = False,
) -> FileClassification:
    """Classify a file. `data` holds its values, or the `recover_key_outline` of a file that cannot be parsed.

    `top` is the directory being searched; file and directory names below it may identify the chart. Without `top`, the
    user specified or opened the file, so less evidence is required. `chosen` means that a hook passed the file: the
    user chose to run the hook on it, but did not say that it holds Consul values. `listed` means that a build file
    lists the file.
    """
    chosen = chosen or top is None
    if _is_other_programs_file(file):
        return _OTHER_PROGRAM
    if reason := explain_not_values(data):
        return FileClassification("none", reason)
    if isinstance(data.get("sops"), Mapping):
        return FileClassification("uncertain", "encrypted with SOPS")
    chart = LocalChart.find_for_file(file)
    if chart.dependencies:
        subchart_keys = tuple(key for key in chart.dependencies if _is_consul_subchart(data.get(key)))
        other_owner = FileClassification("other", "a parent chart's values with no Consul section")
        return FileClassification("ours", subchart_keys=subchart_keys) if subchart_keys else other_owner
    if chart.has_templates and is_chart_defaults_file(file):
        return FileClassification("other", "a chart's default values, which its templates need")
    if listed or any(marker in text for marker in _CONSUL_MARKERS):
        return FileClassification("ours")
    if chart.has_templates:
        # a copy of Consul's chart, or a chart whose own values may be called `consul`
        owner = classify_values(data, chart.name, chosen=chosen)
        return FileClassification("other", f"values for the {chart.name} chart") if owner.subchart_keys else owner
    return classify_values(data, _infer_chart_name(file, top) if top is not None else "", chosen=chosen)


def classify_without_parsing(file: Path, text: str) -> FileClassification | None:
    """Classify a file whose name or text rules out Consul values. Return None if the file must be parsed."""
    if _is_other_programs_file(file):
        return _OTHER_PROGRAM
    if (kind := re.search(r"(?m)^kind: *(\w+)", text)) and re.search(r"(?m)^apiVersion:", text):
        return FileClassification("none", f"a Kubernetes object ({kind[1]})")
    if len(text) > _MAX_SHORT_FILE and not any(marker in text for marker in _CONSUL_MARKERS):
        keys = "|".join(schema.load_sections())
        if "\0" not in text and not re.search(rf"""\b(?:{keys})(?:\.|["']?\s*:)""", text):
            return FileClassification("other", "none of its keys are in the Consul chart")
    return None


def _is_other_programs_file(file: Path) -> bool:
    return file.name in _OTHER_CHARTS["files"] or file.name.endswith(".schema.json")


def explain_not_values(data: Mapping[str, Any]) -> str:
    """Return why the data cannot be any chart's values, or "" if it can."""
    if not data:
        return "empty"
    return f"a Kubernetes object ({data['kind']})" if "apiVersion" in data and "kind" in data else ""


def is_chart_defaults_file(file: Path) -> bool:
    """Return whether a file is a chart's own values.yaml, which holds template defaults rather than user values."""
    chart = LocalChart.find_for_file(file)
    return chart.has_templates and not chart.dependencies and file.name == "values.yaml"


def classify_values(data: Mapping[str, Any], chart_name: str = "", *, chosen: bool = False) -> FileClassification:
    """Classify parsed values.

    `chart_name` is the part of the file's path that identifies a chart, or "" if there is none. `chosen` means that
    the user specified the file, so a single unknown key counts as a typo.
    """
    classified = collect_key_evidence(data)
    subchart_keys = tuple(key for key in data if (key,) in classified.foreign and _is_consul_subchart(data[key], key))
    # a parent chart's `global` is for all its dependencies
    if subchart_keys and {path[0] for path in classified.distinctive} <= {"global"}:
        return FileClassification("ours", subchart_keys=subchart_keys)
    if _is_named_for_other_chart(chart_name) and not any(map(nodes.find_node, classified.distinctive)):
        # in prometheus-values.yaml, a key that only resembles one of Consul's is no typo
        classified = KeyEvidence((), classified.shared, (*classified.foreign, *classified.distinctive))
    # shared keys count as evidence if the file or directory name mentions Consul
    evidence = len(classified.distinctive) + (len(classified.shared) if "consul" in chart_name else 0)
    # no other chart has a section such as connectInject
    if any(len(path) == 1 for path in classified.distinctive) or evidence >= max(1, len(classified.foreign)):
        return FileClassification("ours")
    foreign = ", ".join(map(format_path, classified.foreign[:_MAX_LISTED_KEYS])) + ", …" * (
        len(classified.foreign) > _MAX_LISTED_KEYS
    )
    if not classified.distinctive and not classified.shared:
        return FileClassification("other", "none of its keys are in the Consul chart")
    if classified.distinctive:
        return FileClassification(
            "uncertain", f"the Consul chart has {format_path(classified.distinctive[0])}, but not {foreign}"
        )
    if len(classified.foreign) > chosen:
        return FileClassification("other", f"the Consul chart does not have {foreign}")
    if not chart_name and {path[0] for path in classified.shared} <= _MAIN_SECTIONS:
        return FileClassification("ours")
    return ONLY_SHARED_KEYS


def _is_named_for_other_chart(name: str) -> bool:
    """Return whether a file or directory name mentions a well-known chart and does not mention Consul."""
    return "consul" not in name and not set(re.split(r"[^a-z]+", name)).isdisjoint(_OTHER_CHARTS["names"])


def find_intermediate_chart_key(data: Mapping[str, Any]) -> str | None:
    """Return `platform` if the Consul values are nested two levels deep, as in `platform.consul`; otherwise None."""
    sections = [
        key for key, value in data.items() if isinstance(value, Mapping) and _is_consul_subchart(value.get("consul"))
    ]
    if not sections or (data.keys() - {"global"}) & schema.load_defaults().keys():
        return None
    return sections[0]


def is_likely_consul_file(file: Path, data: Mapping[str, Any], top: Path) -> bool:
    """Return whether an uncertain file below `top` probably holds Consul values and should be checked."""
    classified = collect_key_evidence(data)
    matching = (*classified.distinctive, *classified.shared)
    fits = len(matching) >= len(classified.foreign) and any(path[0] in _MAIN_SECTIONS for path in matching)
    return fits and "sops" not in data and not has_other_chart_nearby(file, top)


def has_other_chart_nearby(file: Path, top: Path) -> bool:
    """Return whether the path of a file below `top`, or the values.yaml beside it, points to another chart."""
    path, start = file.resolve(), top.resolve().parent
    parts = path.relative_to(start).parts if path.is_relative_to(start) else path.parts
    if not set(re.split(r"[^a-z]+", "/".join(parts).lower())).isdisjoint(_OTHER_CHARTS["names"]):
        return True
    base = file.parent / "values.yaml"
    return file != base and base.is_file() and classify_file(base, _read_yaml_or_empty(base), top).verdict == "other"


def _infer_chart_name(file: Path, top: Path) -> str:
    """Guess a values file's chart from its path below `top` or the adjacent values.yaml. Return "" if unclear."""
    name = file.name.partition(".")[0]
    if name.startswith("values") and name != "values" and (file.parent / "values.yaml").is_file():
        # by Helm convention, values-staging.yaml is merged over the values.yaml beside it
        base = file.parent / "values.yaml"
        return "consul" if classify_file(base, _read_yaml_or_empty(base), top) == FileClassification("ours") else name
    path, top = file.resolve(), top.resolve()
    directories = path.parts[len(top.parts) : -1] if path.is_relative_to(top) else path.parts[:-1]
    if name.startswith("values") and directories and "consul" in directories[-1].lower():
        # consul/values-dc2.yaml: the rest of the name is that of a cluster
        return "consul"
    for part in (name, *reversed(directories)):
        if set(re.split(r"[^a-z]+", part.lower())) - {*_OTHER_CHARTS["neutral_words"]} - {""}:
            return part.lower()
    return next((chart for chart in ("consul", *_SIMILAR_CHARTS) if chart in top.name.lower()), "")


def _is_consul_subchart(values: Any, key_name: str = "consul") -> bool:
    """Return whether the values under a key of a parent chart are Consul values."""
    if not isinstance(values, Mapping) or not any(
        isinstance(values.get(key), Mapping) for key in schema.load_sections()
    ):
        # many programs have a section `consul` with the address of a server
        return False
    # parent charts usually use `enabled` as the dependency's condition
    classified = collect_key_evidence({key: value for key, value in values.items() if key != "enabled"})
    evidence = len(classified.distinctive) + (len(classified.shared) if "consul" in key_name.lower() else 0)
    return evidence >= max(1, len(classified.foreign))


class LocalChart(NamedTuple):
    """A summary of a chart directory. All fields are empty for a directory without Chart.yaml."""

    name: str = ""
    has_templates: bool = False
    # the values key (name or alias) of each Consul dependency
    dependencies: tuple[str, ...] = ()

    @classmethod
    def find_for_file(cls, file: Path) -> "LocalChart":
        """Return the chart in a file's directory, following symlinks, or an empty `LocalChart` if there is none."""
        directory = (file.resolve() if file.is_symlink() else file).parent
        if not (directory / "Chart.yaml").is_file():
            return cls()
        # before Helm 3, the dependencies had a file of their own
        metadata, requirements = (_read_yaml_or_empty(directory / name) for name in ("Chart.yaml", "requirements.yaml"))
        dependencies = [*_filter_maps(metadata.get("dependencies")), *_filter_maps(requirements.get("dependencies"))]
        named_consul = [dependency for dependency in dependencies if dependency.get("name") == "consul"]
        official = [dependency for dependency in named_consul if "bitnami" not in str(dependency.get("repository"))]
        keys = tuple(dict.fromkeys(str(dependency.get("alias") or "consul") for dependency in official))
        if not dependencies and any((directory / "charts").glob("consul*")):
            # Helm also installs subcharts that are in charts/ without being declared
            keys = ("consul",)
        return cls(str(metadata.get("name", "")), (directory / "templates").is_dir(), keys)


def _read_yaml_or_empty(file: Path) -> Mapping[str, Any]:
    try:
        return dict(source.read_file(str(file)).data) if file.is_file() else {}
    except Rejected:
        return {}


def _filter_maps(value: Any) -> list[Mapping[str, Any]]:
    return [item for item in value if isinstance(item, Mapping)] if isinstance(value, list) else []


def recover_key_outline(text: str) -> dict[str, Any]:
    """Recover the key structure of invalid YAML from its indentation. All leaf values are None."""
    root: dict[str, Any] = {}
    ancestors: list[tuple[int, dict[str, Any], str]] = []
    for indent, key in re.findall(r"""(?m)^([ \t{]*)["']?([A-Za-z][\w-]*)["']?[ \t]*:""", text):
        while ancestors and ancestors[-1][0] >= len(indent):
            ancestors.pop()
        section = root
        if ancestors:
            _, parent, name = ancestors[-1]
            section = parent[name] = parent[name] or {}
        section.setdefault(key, None)
        ancestors.append((len(indent), section, key))
    return root
