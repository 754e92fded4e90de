"""Decides whose values a file has: this chart's, those of another program, or nobody can tell.

Everything that looks for files asks here: commands with a folder, commands that write, hooks, and the language server.
"""

import re
from collections.abc import Iterator, Mapping
from functools import cache
from pathlib import Path as File
from typing import Any, Literal, NamedTuple

from chartgen import bundle, schema
from chartgen.findings import Path, Rejected, dotted
from chartgen.schema import nodes, releases, removed, suggest
from chartgen.values import source, tree

# what many charts and files have in common (`schema/_other_charts.yaml`)
_TABLE = bundle.table("other_charts")
# the sections of small files for this chart; other charts have the same ones, but most of their files have more
_MAIN = frozenset(("global", "server", "client", "ui", "dns"))
# charts with several of them
_SAME_SECTIONS = ("argo", "boundary", "nomad", "prometheus", "vault", "waypoint")
# only values for this chart name its schema, beside them or on the web, or begin with the line that `init` writes
_SIGNS = ("consul-values.schema.json", "chartgen-consul-values.json", "# Values for Consul. `chartgen check")
# how many keys a reason names
_NAMED = 3


class Owner(NamedTuple):
    """Whose values a file has, and why.

    - `ours`: certainly this chart's. Only these files are written.
    - `uncertain`: perhaps this chart's.
    - `other`: another chart's.
    - `none`: it has no values of any chart.

    `below` are the keys below which the values are, as in the values of a parent chart. Without any, they are at the top.
    """

    verdict: Literal["ours", "uncertain", "other", "none"]
    reason: str = ""
    below: tuple[str, ...] = ()


# a file such as `server: {replicas: 3}`: the files around it may tell
SHARED_SETTINGS = Owner("uncertain", "other charts have the same settings")


class Keys(NamedTuple):
    """The keys of some data, each without those below it.

    `telling` are settings that only this chart has, `shared` those that many charts have, and `foreign` what this chart does not
    have.
    """

    telling: tuple[Path, ...] = ()
    shared: tuple[Path, ...] = ()
    foreign: tuple[Path, ...] = ()


def of_file(
    file: File,
    data: Mapping[str, Any],
    top: File | None = None,
    *,
    text: str = "",
    listed: bool = False,
    chosen: bool = False,
) -> Owner:
    """Whose values a file has. `data` are its values, or the outline of a text that cannot be read.

    `top` is the folder in which files are looked for: the names of files and folders below it may say which chart they are for.
    Without it, the user named or opened the file, so less has to be certain. `chosen` means that a hook names the file: the user
    decided that it runs there, but not that the file is for this chart. `listed` means that a build file names the file.
    """
    chosen = chosen or top is None
    if file.name in _TABLE["files"] or file.name.endswith(".schema.json"):
        return Owner("none", "another program's file")
    if reason := no_values(data):
        return Owner("none", reason)
    if isinstance(data.get("sops"), Mapping):
        return Owner("uncertain", "encrypted with SOPS")
    chart = Chart.beside(file)
    if chart.dependencies:
        below = tuple(key for key in chart.dependencies if _is_part(data.get(key)))
        other = Owner("other", "a parent chart's values, without any for Consul")
        return Owner("ours", below=below) if below else other
    if is_default(file):
        return Owner("other", "the defaults of the chart in its folder, which its templates need")
    if listed or any(sign in text for sign in _SIGNS):
        return Owner("ours")
    if chart.has_templates:
        # a copy of Consul's chart, or a chart whose own settings may be called `consul`
        found = of_data(data, chart.name, chosen=chosen)
        return Owner("other", f"values of the chart {chart.name}") if found.below else found
    return of_data(data, _named(file, top) if top is not None else "", chosen=chosen)


def no_values(data: Mapping[str, Any]) -> str:
    """Why the data has no values of any chart; "" if it has some."""
    if not data:
        return "empty"
    return f"a Kubernetes object ({data['kind']})" if "apiVersion" in data and "kind" in data else ""


def is_default(file: File) -> bool:
    """Whether a file has the defaults of a chart, which its templates need. They are nobody's values."""
    chart = Chart.beside(file)
    return chart.has_templates and not chart.dependencies and file.name == "values.yaml"


def of_data(data: Mapping[str, Any], named: str = "", *, chosen: bool = False) -> Owner:
    """Whose values some data are.

    `named` is the part of the file's path that says which chart they are for; "" if none does. `chosen` means that the user named
    the file, so that one key that this chart does not have is a slip.
    """
    found = keys(data)
    below = tuple(key for key in data if (key,) in found.foreign and _is_part(data[key], named=key))
    # a parent chart's `global` is for all its dependencies
    if below and {path[0] for path in found.telling} <= {"global"}:
        return Owner("ours", below=below)
    # the name of the file or its folder makes up for settings that many charts have
    signs = len(found.telling) + (len(found.shared) if "consul" in named else 0)
    # no other chart has a section such as connectInject
    if any(len(path) == 1 for path in found.telling) or signs >= max(1, len(found.foreign)):
        return Owner("ours")
    foreign = ", ".join(map(dotted, found.foreign[:_NAMED])) + ", …" * (len(found.foreign) > _NAMED)
    if not found.telling and not found.shared:
        return Owner("other", "Consul's chart has none of its keys")
    if found.telling:
        return Owner("uncertain", f"Consul's chart has {dotted(found.telling[0])}, but not {foreign}")
    if len(found.foreign) > chosen:
        return Owner("other", f"Consul's chart does not have {foreign}")
    if not named and {path[0] for path in found.shared} <= _MAIN:
        return Owner("ours")
    return SHARED_SETTINGS


def is_plausible(file: File, data: Mapping[str, Any], top: File) -> bool:
    """Return whether an uncertain file below `top` is likely enough to be Consul's to be checked, though not to be written."""
    known = keys(data)
    matching = (*known.telling, *known.shared)
    fits = len(matching) >= len(known.foreign) and any(path[0] in _MAIN for path in matching)
    return fits and "sops" not in data and not has_other_chart_nearby(file, top)


def has_other_chart_nearby(file: File, top: File) -> bool:
    """Return whether the path of a file below `top`, or the values.yaml beside it, points to another chart."""
    path, start = file.resolve(), top.resolve().parent
    parts = path.relative_to(start).parts if path.is_relative_to(start) else path.parts
    if not set(re.split(r"[^a-z]+", "/".join(parts).lower())).isdisjoint(_TABLE["names"]):
        return True
    base = file.parent / "values.yaml"
    return file != base and base.is_file() and of_file(base, _read(base), top).verdict == "other"


def _named(file: File, top: File) -> str:
    """The nearest name on the way from a file up to a folder that says which chart the values are for; "" if none does."""
    name = file.name.partition(".")[0]
    if name.startswith("values") and name != "values" and (file.parent / "values.yaml").is_file():
        # in Helm's world, values-staging.yaml is merged over the values.yaml beside it
        base = file.parent / "values.yaml"
        return "consul" if of_file(base, _read(base), top) == Owner("ours") else name
    path = file.resolve()
    folders = path.parent.relative_to(top.resolve()).parts if path.is_relative_to(top.resolve()) else path.parts[:-1]
    if name.startswith("values") and folders and "consul" in folders[-1].lower():
        # consul/values-dc2.yaml: the rest of the name is that of a cluster
        return "consul"
    for part in (name, *reversed(folders)):
        if set(re.split(r"[^a-z]+", part.lower())) - {*_TABLE["silent"]} - {""}:
            return part.lower()
    return next((chart for chart in ("consul", *_SAME_SECTIONS) if chart in top.resolve().name.lower()), "")


def _is_part(values: Any, named: str = "consul") -> bool:
    """Whether the values below a key of a parent chart's are this chart's."""
    if not isinstance(values, Mapping) or not any(isinstance(values.get(key), Mapping) for key in schema.sections()):
        # many programs have a section `consul` with the address of a server
        return False
    found = keys(part(values))
    known = len(found.telling) + (len(found.shared) if "consul" in named.lower() else 0)
    return known >= max(1, len(found.foreign))


def part(values: Mapping[str, Any]) -> dict[str, Any]:
    """The values for a dependency without `enabled`, with which parent charts usually switch it on."""
    return {key: value for key, value in values.items() if key != "enabled"}


class Chart(NamedTuple):
    """The chart in a folder: its name, whether it has templates, and the keys of the values for Consul's chart below it."""

    name: str = ""
    has_templates: bool = False
    dependencies: tuple[str, ...] = ()

    @classmethod
    def beside(cls, file: File) -> "Chart":
        """The chart in the folder of a file, or of the file that a link points to."""
        folder = file.resolve().parent
        if not (folder / "Chart.yaml").is_file():
            return cls()
        # before Helm 3, the dependencies had a file of their own
        about, older = (_read(folder / name) for name in ("Chart.yaml", "requirements.yaml"))
        listed = [*_maps(about.get("dependencies")), *_maps(older.get("dependencies"))]
        consul = [each for each in listed if each.get("name") == "consul"]
        ours = [each for each in consul if "bitnami" not in str(each.get("repository"))]
        keys = tuple(dict.fromkeys(str(each.get("alias") or "consul") for each in ours))
        if not listed and any((folder / "charts").glob("consul*")):
            # Helm also installs what is only in this folder
            keys = ("consul",)
        return cls(str(about.get("name", "")), (folder / "templates").is_dir(), keys)


def _read(file: File) -> Mapping[str, Any]:
    try:
        return dict(source.read_file(str(file)).data) if file.is_file() else {}
    except Rejected:
        return {}


def _maps(value: Any) -> list[Mapping[str, Any]]:
    return [each for each in value if isinstance(each, Mapping)] if isinstance(value, list) else []


def keys(data: Mapping[str, Any]) -> Keys:
    """The keys of values, sorted by what they tell."""
    found: dict[str, list[Path]] = {name: [] for name in Keys._fields}
    for path, kind in _kinds(data, ()):
        found[kind].append(path)
    return Keys(*map(tuple, found.values()))


def _kinds(data: Mapping[str, Any], path: Path) -> Iterator[tuple[Path, str]]:
    for key, value in data.items():
        here = (*path, key)
        if not path and key.startswith("x-"):
            continue
        first, dot, rest = key.partition(".")
        if dot and nodes.at((*path, first)) is not None:
            # a dotted key, as in --set, tells as much as the nested keys
            yield from _kinds({first: {rest: value}}, path)
        elif nodes.at(here) is None and removed.removed(here) is None:
            # one letter is like many names
            near = suggest.closest(key, [*nodes.keywords(path).get("properties", ())]) if len(key) > 2 else ""
            # a setting of another section or release tells little
            known = "shared" if near in _TABLE["shared"] or key in _names() else "telling" if near else "foreign"
            yield here, known
        elif key not in _TABLE["shared"]:
            yield here, "telling"
        elif isinstance(value, Mapping) and tree.at(schema.sections(), here) is not None:
            yield from _kinds(value, here)
        else:
            is_map = isinstance(value, Mapping)
            yield here, "foreign" if is_map and "object" not in nodes.keywords(here).get("type", "object") else "shared"


@cache
def _names() -> frozenset[str]:
    """The names that only this chart's settings have, in any release of Consul."""
    names: set[str] = set()
    for release in releases.all_releases():
        with releases.use(release):
            names.update(str(key) for path in schema.leaves() for key in path)
    return frozenset(names - {*_TABLE["shared"]})


def outline(text: str) -> dict[str, Any]:
    """The keys in a text that is not valid YAML, by their indentation. All other values are None."""
    found: dict[str, Any] = {}
    above: list[tuple[int, dict[str, Any], str]] = []
    for indent, key in re.findall(r"""(?m)^([ \t{]*)["']?([A-Za-z][\w-]*)["']?[ \t]*:""", text):
        while above and above[-1][0] >= len(indent):
            above.pop()
        section = found
        if above:
            _, parent, name = above[-1]
            section = parent[name] = parent[name] or {}
        section.setdefault(key, None)
        above.append((len(indent), section, key))
    return found
