"""Checks the names and types of values, and finds the place of each error in the user's files."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain, islice
from typing import Any

from chartgen import schema, values
from chartgen.findings import MAX_FINDINGS, Finding, Hint, Path, bounded, dotted
from chartgen.findings.hints import remove, set_to
from chartgen.schema import fit, hints, nodes, other_files, releases, removed, templated, unknown_keys
from chartgen.schema.schema_errors import ABOUT_KEYS, explained
from chartgen.schema.words import with_type
from chartgen.values import tree
from chartgen.values.source import Source

# what a section accepts
_MAP = {"type": "object"}


def fits(effective: Mapping[str, Any]) -> bool:
    """True if the names and types of the effective values are right. Defaults always are."""
    return fit.fits(_changed(effective, schema.defaults()), schema.shape(), schema.shape()["$defs"])


def _changed(given: Mapping[str, Any], standard: Mapping[str, Any]) -> dict[str, Any]:
    """The values that do not come from the defaults."""
    return {
        key: _changed(value, standard[key])
        if isinstance(value, dict) and isinstance(standard.get(key), dict)
        else value
        for key, value in given.items()
        if key not in standard or value is not standard[key]
    }


def check(effective: Mapping[str, Any], sources: Sequence[Source], most: int = MAX_FINDINGS) -> list[Finding]:
    """The errors in names and types of the effective values, at most `most` and one that says that there are more.

    An unknown key is allowed if a template in the user's values reads it.
    """
    sections_with_errors = [*_broken_sections(effective, schema.defaults(), schema.sections(), ())]
    errors = [] if fits(effective) else [*islice(_validator().iter_errors(effective), most + 1)]
    if not errors and not sections_with_errors:
        return []
    user = values.layer(sources)
    in_templates = _read_by_templates(effective)
    reported = {finding.path for finding in sections_with_errors}
    findings = (
        finding
        for finding in _explained(errors, effective, user, sources)
        if finding.path not in reported and not (finding.code == "unknown-key" and finding.path in in_templates)
    )
    found = other_files.summarized(bounded(chain(findings, sections_with_errors), most), user, sources)
    return [_placed(finding, sources) for finding in found]


@releases.cached
def _validator() -> Any:
    import jsonschema

    def pattern(_: Any, wanted: str, instance: Any, __: Any) -> Iterator[Any]:
        if isinstance(instance, str) and not fit.matches(wanted, instance):
            yield jsonschema.ValidationError(f"{instance!r} does not match {wanted!r}")

    return jsonschema.validators.extend(jsonschema.Draft7Validator, {"pattern": pattern})(schema.document())


def _read_by_templates(effective: Mapping[str, Any]) -> frozenset[Path]:
    """The paths that templates in the values read, and the paths above them."""
    texts = [text for _, text in templated.texts(effective)]
    if not texts:
        return frozenset()
    from chartgen.schema import template_results

    return frozenset(chain.from_iterable(map(tree.upwards, template_results.used_values(texts))))


def _broken_sections(
    given: Mapping[str, Any], standard: Mapping[str, Any], inner: Mapping[str, Any], path: Path
) -> Iterator[Finding]:
    """Sections that are not maps. `standard` are the defaults, `inner` the sections at this level."""
    for key, below in inner.items():
        value, here = given.get(key), (*path, key)
        if isinstance(value, dict):
            yield from _broken_sections(value, standard[key], below, here)
        elif key in given or not schema.unset(standard[key]):
            yield Finding(
                "section-set-to-null" if value is None else "section-not-a-map",
                f"{dotted(here)} is a section with settings of its own",
                path=here,
                found="" if value is None else with_type(value),
                expected="a map, or {} for the defaults",
                hint=hints.how_it_happened(here, value, _MAP)
                or hints.inside_section(here, value)
                or hints.list_or_map(here, value, _MAP)
                or Hint(f"remove the line, or write {key}: {{}}", (remove(here) | set_to(here, {})).ways),
            )


def _explained(
    errors: Sequence[Any], effective: Mapping[str, Any], user: Mapping[str, Any], sources: Sequence[Source]
) -> Iterator[Finding]:
    def unknown_key(path: Path, known: Mapping[str, Any], value: Any) -> Finding:
        return unknown_keys.finding(path, known, value, user)

    for finding in explained(errors, unknown_key, sources):
        if finding.code == "unknown-key" and removed.removed(finding.path):
            yield removed.restrict_fix(removed.finding(finding.path, effective, user), effective)
        elif finding.code == "unknown-key" and (release := _other_release(finding.path)):
            exists = "since" if releases.number(release) > releases.current().number else "up to"
            with releases.use(release):
                is_built = schema.find_not_built(finding.path) is None
            alternative = f", or make the chart for Consul {release} (--consul {release})" if is_built else ""
            yield Finding(
                "setting-of-other-release",
                f"{dotted(finding.path)} exists {exists} Consul {release}, and this chart is for {releases.current().name}",
                path=finding.path,
                hint=remove(finding.path).but(alternative),
            )
        else:
            yield finding


def _other_release(path: Path) -> str | None:
    """The release of Consul that brought a setting, or the last one that has it; None if none has."""
    having = []
    for release in releases.all_releases().values():
        with releases.use(release.name):
            if path in schema.leaves():
                having.append(release)
    later = [release for release in having if release.number > releases.current().number]
    return (later or having[-1:])[0].name if having else None


def _placed(finding: Finding, sources: Sequence[Source]) -> Finding:
    """The finding with its place, and a hint for the way in which the value was set."""
    if hint := _unescaped_dot(finding, sources) or _anchor(finding, sources):
        finding = finding._replace(hint=hint, meant=())
    return placed(finding, sources)._replace(parts=tuple(_placed(part, sources) for part in finding.parts))


def placed(finding: Finding, sources: Sequence[Source]) -> Finding:
    """The finding with its place in the files: that of the key, or of the value."""
    spans_of = values.spans_of if finding.about in ABOUT_KEYS else values.value_spans_of
    spans = spans_of(finding.path, sources)
    if spans and spans[0].source.startswith("--set") and not spans[0].source.startswith("--set-json"):
        finding = finding._replace(hint=hints.in_flag(finding.hint, finding.path, spans[0].text[spans[0].column - 1 :]))
    return finding._replace(spans=spans)


def _unescaped_dot(finding: Finding, sources: Sequence[Source]) -> str:
    """The hint for a flag such as `--set server.annotations.example.com/a=b`; "" for other findings."""
    if finding.code not in ("wrong-type", "unknown-key"):
        return ""
    depth = len(finding.path) - 1
    are_keys_free = isinstance(nodes.keywords(finding.path[:depth]).get("additionalProperties"), dict)
    for given in reversed(sources):
        for path, _ in given.edits:
            is_below = path[: depth + 1] == finding.path and len(path) > depth + 1
            if is_below and are_keys_free:
                name = "\\.".join(map(str, path[depth:]))
                return f"write a dot in a name as \\.: {dotted(finding.path[:depth])}.{name}=…"
    return ""


def _anchor(finding: Finding, sources: Sequence[Source]) -> str:
    """The hint for an unknown key at the top that only defines a YAML anchor; "" for other findings."""
    if finding.code != "unknown-key" or len(finding.path) != 1 or finding.fix:
        return ""
    key = str(finding.path[0])
    lines = [source.spans[finding.path].text for source in sources if finding.path in source.spans]
    if key and any(re.match(r"[\"']?\s*:\s*&\S", line.partition(key)[2]) for line in lines):
        return unknown_keys.anchor_hint(key)
    return ""
