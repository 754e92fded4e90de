"""Recognizes files without values of this chart: values of other charts, Kubernetes objects, encrypted values."""

import shlex
from collections.abc import Mapping, Sequence
from pathlib import PurePath
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Finding, running_command
from chartgen.findings.hints import run
from chartgen.schema import installers, owner, removed
from chartgen.values.source import Source

# the keys of other charts and files (`schema/_other_charts.yaml`)
_TABLE = bundle.table("other_charts")
# keys that every chart has
_COMMON = frozenset(("global", "nameOverride", "fullnameOverride"))
# they read no chartgen.yaml and take no patches
_EDITING_COMMANDS = ("fix", "migrate", "tidy")


def summarized(found: Sequence[Finding], user: Mapping[str, Any], sources: Sequence[Source] = ()) -> list[Finding]:
    """The findings about names and types. Findings with a common cause are replaced by one.

    The cause may be that the values belong to a different chart or a parent chart. The commands in hints contain
    the name of the file if there is only one.
    """
    files = [source.name for source in sources if not source.name.startswith(("--", "<"))]
    name = files[0] if len(files) == 1 else "FILE"
    file = shlex.quote(name)
    if (wrapped := _find_kustomization(user, name) or _wrapped(user, name)) is not None:
        return [wrapped]
    if below := owner.of_data(user).below:
        # in a file, the other keys belong to other charts; flags are all for this one
        others = [each for each in found if not files and each.path and each.path[0] not in below]
        return [*(_below(key, user[key], user.get("global"), file) for key in below), *others]
    unknown = [str(each.path[0]) for each in found if each.code == "unknown-key" and len(each.path) == 1]
    ours = [key for key in user if key in _sections() or removed.removed((key,))]
    for key in unknown:
        below = user[key] if isinstance(user[key], Mapping) else {}
        known = [name for name in below if name in _sections() | _COMMON]
        chart = _chart([name for name in below if name not in known], known)
        if chart and not ours and "consul" in key.lower():
            return [_of_another_chart(*chart, below=(key,))]
    chart = _chart(unknown, ours)
    if chart is None and len(unknown) > 2 and owner.of_data(user, chosen=True).verdict == "other":
        chart = ("another chart", unknown)
    return [_of_another_chart(*chart)] if chart else list(found)


def _find_kustomization(user: Mapping[str, Any], name: str) -> Finding | None:
    """Return the finding for a kustomization that was passed as a values file."""
    if not user or user.keys() & _sections() or not installers.is_kustomization(user, name):
        return None
    code = "object-as-values" if "kind" in user and "apiVersion" in user else "file-without-values"
    path = ("helmCharts" if "helmCharts" in user else next(iter(user)),)
    hint = installers.suggest_kustomization_values(user, name)
    return Finding(code, "this is a kustomization, not a values file", path=path, hint=hint)


def _wrapped(user: Mapping[str, Any], name: str) -> Finding | None:
    """The finding for a file of another program, a Kubernetes object, or values that are encrypted with SOPS."""
    file = shlex.quote(name)
    kind = str(user.get("kind", ""))
    if kind and "apiVersion" in user:
        message, hint = f"this is a Kubernetes object ({kind}), not a values file", installers.hint(user, file)
        return Finding("object-as-values", message, path=("kind",), found=kind, hint=hint)
    if isinstance(user.get("sops"), Mapping) and "mac" in user["sops"]:
        message, expected = "the values are encrypted with SOPS", "values that are not encrypted"
        hint = running_command.piped(f"sops --decrypt {file}", file, "decrypt them first: ")
        return Finding("encrypted-values", message, path=("sops",), expected=expected, hint=hint)
    for key, row in _TABLE["contents"].items():
        if key in user and not user.keys() & schema.defaults().keys():
            message, hint = f"this is {row['what']}, not a values file", row["hint"]
            if not hint:
                hint = installers.helmfile_hint(user, file)
            elif (command := running_command.name()) in _EDITING_COMMANDS:
                directory = shlex.quote(PurePath(name).parent.as_posix())
                hint = run(f"chartgen {command} {directory}", "pass values files, or the directory that has them: ")
            return Finding("file-without-values", message, path=(key,), hint=hint)
    return None


def _sections() -> set[str]:
    return set(schema.defaults()) - _COMMON


def _chart(unknown: Sequence[str], ours: Sequence[str]) -> tuple[str, list[str]] | None:
    """(name of the chart to which the keys belong, these keys); None if that is not clear."""
    known = {chart: [key for key in unknown if key in keys] for chart, keys in _TABLE["charts"].items()}
    chart = max(known, key=lambda chart: len(known[chart]))
    keys = known[chart] + [key for key in unknown if key in _TABLE["common"]]
    if len(keys) <= max(1, len(ours)):
        return None
    return (chart if known[chart] else "another chart", keys)


def _of_another_chart(chart: str, keys: Sequence[str], below: tuple[str, ...] = ()) -> Finding:
    message, found = f"these look like values for {chart}, not for HashiCorp's chart", ", ".join(keys[:6])
    return Finding("values-of-another-chart", message, path=(*below, keys[0]), found=found + ", …" * (len(keys) > 6))


def _below(key: str, values: Mapping[str, Any], parents_global: Any, file: str) -> Finding:
    part = f'.["{key}"]'
    if "enabled" in values:
        # it switches the dependency on
        part = f"{part} | del(.enabled)"
    if also := known_globals(parents_global):
        # Helm passes them on, and they win
        part = f'({part}) * {{"global": {{{", ".join(f"{name}: .global.{name}" for name in also)}}}}}'
    message, found = f"the values are below {key}, as in the values of a parent chart", ", ".join([*values][:6])
    hint = running_command.piped(f"yq {shlex.quote(part)} {file}", file, "pass only that part: ")
    return Finding("values-of-a-parent-chart", message, path=(key,), found=f"{found} below {key}", hint=hint)


def known_globals(parents_global: Any) -> dict[str, Any]:
    """The settings in a parent chart's `global` that this chart reads, too."""
    given = parents_global if isinstance(parents_global, Mapping) else {}
    return {key: value for key, value in given.items() if key in schema.defaults()["global"]}
