"""Report the known vulnerabilities of a pinned chart version, and its upgrade path."""

import shlex
from collections.abc import Iterator, Mapping
from typing import Any

from chartgen import bundle
from chartgen.compiler.checks import CheckResult
from chartgen.findings import Finding
from chartgen.impact import upgrade_path
from chartgen.kubernetes import image_name
from chartgen.rules import image_versions
from chartgen.rules.image_versions import UNKNOWN_VERSION, parse_minor_version
from chartgen.schema import chart_versions
from chartgen.schema.chart_pin import ChartPin
from chartgen.schema.consul_versions import parse_version_number
from chartgen.values import tree

_CONTROL_PLANE, _DATAPLANE = "global.imageK8S", "global.imageConsulDataplane"


def find_upgrade_path(version: str, *, enterprise: bool = False, consul: str | None = None) -> list[str]:
    """Return the chart versions to install, in order, to upgrade from `version` to the newest chart version.

    With `consul`, the path ends at the newest chart for that Consul version.
    """
    versions = chart_versions.list_chart_versions()
    if consul is not None:
        versions = tuple(other for other in versions if _get_consul_minor(other) <= parse_version_number(consul)[:2])
    later = [other for other in versions if parse_version_number(other) > parse_version_number(version)]
    newest_by_consul = {_get_consul_minor(other): other for other in later}
    stops = upgrade_path.plan_upgrade_path(
        _get_consul_minor(version), _get_consul_minor(versions[-1]), enterprise=enterprise
    )
    minors = [minor for minor in map(parse_minor_version, stops) if minor in newest_by_consul]
    return [newest_by_consul[minor] for minor in minors] or later[-1:]


def report_outdated_chart(pin: ChartPin, checked: CheckResult) -> Iterator[Finding]:
    """Yield one finding if the images in use have known vulnerabilities or a newer chart exists."""
    if pin.resolution in ("newer", "unknown"):
        return
    effective = checked.merged.effective
    images = {key: str(_get_dotted_value(effective, key)) for key in _list_image_keys(checked, pin)}
    unassessed = [
        key
        for key, image in images.items()
        if not _is_versioned_consul_image(image) or _is_value_invalid_or_unreadable(key, checked)
    ]
    assessed = {key: image for key, image in images.items() if key not in unassessed}
    vulnerabilities = _find_vulnerabilities(assessed, effective)
    path = find_upgrade_path(pin.version, enterprise=any(map(image_versions.is_enterprise_image, images.values())))
    if not vulnerabilities and not path:
        return
    defaults = chart_versions.get_default((), pin.version)
    overridden = [key for key, image in images.items() if image != _get_dotted_value(defaults, key)]
    yield Finding(
        "chart-outdated",
        ". ".join([_summarize_vulnerabilities(pin, vulnerabilities), *_iter_caveats(pin, unassessed, checked)]),
        "unwise" if vulnerabilities else "note",
        spans=pin.origin.spans,
        found=_format_cves_by_image(assessed, vulnerabilities),
        hint=_suggest_upgrade(pin, path, overridden),
    )


def format_migrate_command(pin: ChartPin) -> str:
    """Return the command that lists the upgrade steps from a pinned version."""
    # `migrate` finds the version in a deployment, but not in a script
    declaration = None if pin.origin.discovered_file else pin.origin.span
    since = "" if declaration and pin.resolution == "exact" else f" --from {pin.version}"
    file = declaration.source if declaration else pin.origin.discovered_file or "FILE"
    return f"chartgen migrate{since} --diff {shlex.quote(file)}"


def _get_consul_minor(version: str) -> tuple[int, int]:
    return parse_minor_version(chart_versions.get_consul_version(version))


def _get_dotted_value(values: Mapping[str, Any], key: str) -> Any:
    return tree.get_value(values, key.split("."))


def _is_key_enabled(effective: Mapping[str, Any], key: str) -> bool:
    return bool(chart_versions.resolve_value(tuple(key.split(".")), effective))


def _is_versioned_consul_image(image: str) -> bool:
    is_consul_image = image_versions.find_image_kind(image) is not None
    return is_consul_image and parse_minor_version(image_name.get_tag(image)) != UNKNOWN_VERSION


def _is_value_invalid_or_unreadable(key: str, checked: CheckResult) -> bool:
    return not checked.invalid_paths.isdisjoint(tree.iter_ancestors(tuple(key.split("."))))


def _list_image_keys(checked: CheckResult, pin: ChartPin) -> list[str]:
    """Return the keys of the images that the release runs."""
    effective = checked.merged.effective
    overrides = [
        f"{section}.image" for section in ("server", "client") if _is_key_enabled(effective, f"{section}.enabled")
    ]
    agents = [
        key if _get_dotted_value(effective, key) or _is_value_invalid_or_unreadable(key, checked) else "global.image"
        for key in overrides
    ]
    dataplane = [_DATAPLANE] if _is_key_enabled(effective, "connectInject.enabled") else []
    return [key for key in dict.fromkeys([*agents, _CONTROL_PLANE, *dataplane]) if pin.reads(tuple(key.split(".")))]


def _find_vulnerabilities(images: Mapping[str, str], effective: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Return the vulnerabilities that apply to these values, keyed by CVE ID, most severe first."""
    rows = [
        (cve, vulnerability)
        for image in images.values()
        for cve, vulnerability in image_versions.find_vulnerabilities(image).items()
        if all(_is_key_enabled(effective, key) for key in vulnerability.get("when", ()))
    ]
    return dict(sorted(rows, key=lambda row: -row[1].get("cvss", 0)))


def _summarize_vulnerabilities(pin: ChartPin, vulnerabilities: Mapping[str, Mapping[str, Any]]) -> str:
    """Return a sentence with the number of vulnerabilities and the most severe CVE."""
    if not vulnerabilities:
        return f"chart {pin.name} is not the latest; no known vulnerability applies to these values"
    (cve, worst), count = next(iter(vulnerabilities.items())), len(vulnerabilities)
    summary = "a known vulnerability:" if count == 1 else f"{count} known vulnerabilities. The most severe is"
    return f"with these values, chart {pin.name} runs images with {summary} {cve} ({worst['what']})"


def _format_cves_by_image(images: Mapping[str, str], vulnerabilities: Mapping[str, Any]) -> str:
    by_image = {
        image: [cve for cve in image_versions.find_vulnerabilities(image) if cve in vulnerabilities]
        for image in images.values()
    }
    return "; ".join(f"{image}: {', '.join(cves)}" for image, cves in by_image.items() if cves)


def _iter_caveats(pin: ChartPin, unassessed: list[str], checked: CheckResult) -> Iterator[str]:
    """Yield a sentence for each reason why the list of vulnerabilities may be wrong or incomplete."""
    if unassessed:
        yield f"These images were not assessed because their name or version is unknown: {', '.join(unassessed)}"
    if () in checked.invalid_paths:
        yield "A values source that could not be read may override the images"
    if pin.resolution == "unrecorded":
        yield f"The default images are assumed to match chart {pin.version}"
    if not pin.reads(tuple(_DATAPLANE.split("."))):
        first_year = min(cve.split("-")[1] for cve in bundle.load_table("vulnerabilities"))
        yield f"The list may be incomplete: chartgen has no data before {first_year} or for this chart's Envoy image"


def _suggest_upgrade(pin: ChartPin, path: list[str], overridden: list[str]) -> str:
    """Return the hint for an outdated chart: the upgrade path, and the overridden images to update."""
    keys = " and ".join(overridden)
    if not path:
        return f"remove {keys} to use the chart's images" if overridden else "no newer chart is known"
    sentences = [f"upgrade path: {' → '.join([pin.name, *path])}"]
    if overridden:
        sentences.append(f"Update {keys} at each step, because the chart does not change an image that you set")
    sentences.append(f"To list what each step changes, run `{format_migrate_command(pin)}`")
    return ". ".join(sentences)
