"""Suggest images that stay within the user's Consul version, or that take the next supported upgrade step."""

from collections.abc import Collection, Mapping, Sequence

from chartgen import schema
from chartgen.findings import Hint
from chartgen.findings.hints import Edit
from chartgen.kubernetes import image_name
from chartgen.rules import image_versions
from chartgen.rules.helpers import Values, at
from chartgen.rules.image_versions import Line, format_line, line
from chartgen.schema import consul_versions


def suggest_images(values: Values, keys: Sequence[str]) -> Hint:
    """Suggest how to resolve a version mismatch between the chart and the images at `keys`.

    If the server image matches the chart, the other images should change; otherwise the chart should.
    """
    chart, servers = consul_versions.current().name, _find_server_line(values)
    running = format_line(servers)
    if running == chart:
        hint = _set_images(values, keys, chart)
        lines = {image_versions.find_consul_line(str(at(values, key))) for key in keys}
        other = format_line(lines.pop()) if len(lines) == 1 else chart
        if other == chart or _is_pinned(values, _find_server_setting(values)):
            return hint
        if other in consul_versions.all_releases():
            return hint.but(f", or pass --consul {other} if the cluster runs Consul {other}")
        if line(other) < line(chart):
            return hint.but(
                ". If the cluster runs an older Consul version, upgrade in steps first; `chartgen diff` lists them"
            )
        return hint
    stay = f"pass --consul {running} to stay on Consul {running}"
    if running in consul_versions.all_releases():
        return Hint(stay if servers > line(chart) else f"{stay}. {_describe_upgrade(values, servers, chart)}")
    if servers > line(consul_versions.newest().name):
        new_installation = _describe_new_installation(values)
        return Hint(f"chartgen has no chart for Consul {running} yet, and a downgrade is not safe. {new_installation}")
    return Hint(f"chartgen has no chart for Consul {running}. {_describe_upgrade(values, servers, chart)}")


def suggest_fix(values: Values, key: str, cves: Collection[str]) -> Hint:
    """Suggest a patch release that fixes an image's vulnerabilities, or else an upgrade."""
    image, servers = str(at(values, key)), _find_server_line(values)
    newest = consul_versions.newest().name
    if image_versions.find_consul_line(image) != servers:
        return suggest_images(values, [key])
    patch = image_versions.find_newest_patch(image)
    remaining = [cve for cve in cves if cve in image_versions.holes(patch)]
    use_patch = _set_to_versions({key: image_versions.replace_version(image, image_name.tag(patch))})
    if not remaining:
        return use_patch.but(f", which fixes {'it' if len(cves) == 1 else 'all of them'}")
    if len(remaining) < len(cves):
        fixes = f"{use_patch}, which fixes {len(cves) - len(remaining)} of them. Consul {newest} fixes the rest"
    else:
        fixes = f"Consul {newest} fixes {'it' if len(cves) == 1 else 'all of them'}"
    enterprise = image_versions.find_enterprise_fix(image, remaining)
    fixes += f", and so does Consul Enterprise {enterprise}" if enterprise else ""
    stay = f"To stay on {format_line(servers)} and silence this warning, pass --ignore known-hole"
    return Hint(f"{fixes}. {_describe_upgrade(values, servers, newest)}. {stay}")


def _find_server_setting(values: Values) -> str:
    return "server.image" if at(values, "server.image") else "global.image"


def _find_server_line(values: Values) -> Line:
    """Return the Consul version of the servers' image; the chart's version if the image's name does not state one."""
    pinned = image_versions.find_consul_line(str(at(values, _find_server_setting(values))))
    return pinned if pinned != image_versions.UNKNOWN else line(consul_versions.current().name)


def _is_pinned(values: Values, key: str) -> bool:
    """Return whether a value replaces the chart's default image with a known version of one of Consul's images."""
    image = at(values, key)
    is_known = isinstance(image, str) and image_versions.find_consul_line(image) != image_versions.UNKNOWN
    return is_known and image != at(schema.defaults(), key)


def _list_mismatched_settings(values: Values, version: str) -> list[str]:
    return [
        key
        for key in image_versions.IMAGE_SETTINGS
        if _is_pinned(values, key) and image_versions.find_consul_line(at(values, key)) != line(version)
    ]


def _describe_upgrade(values: Values, servers: Line, target: str) -> str:
    """Describe the first step from the servers' Consul version toward `target`."""
    oldest = next(iter(consul_versions.all_releases()))
    # an upgrade may skip one minor version; the even ones include every stop that HashiCorp requires
    if servers < (1, line(oldest)[1] - 2):
        following = format_line((servers[0], servers[1] + 2 - servers[1] % 2))
        steps = f"Upgrade a running cluster to {oldest} with the official chart, in steps (next: {following})"
        return f"{steps}. {_describe_new_installation(values)}"
    step = next(name for name in consul_versions.all_releases() if line(name) > servers)
    keys = _list_mismatched_settings(values, step)
    if step == consul_versions.current().name and keys:
        action: str = _set_images(values, keys, step)
    else:
        # rules cannot see a pin that equals the chart's default, and it has to change as well
        action = f"pass --consul {step}, and remove any pinned images or update them to {step}"
    intro = (
        f"The upgrade to {target} must go through {step}:" if line(step) < line(target) else f"To upgrade to {step},"
    )
    return f"{intro} {action}"


def _describe_new_installation(values: Values) -> str:
    chart = consul_versions.current().name
    return f"For a new installation, {_set_images(values, _list_mismatched_settings(values, chart), chart)}"


def _set_images(values: Values, keys: Sequence[str], version: str) -> Hint:
    return _set_to_versions({key: image_versions.advised(str(at(values, key)), version) for key in keys})


def _set_to_versions(images: Mapping[str, str]) -> Hint:
    edits = tuple(Edit(tuple(key.split(".")), image) for key, image in images.items())
    # for images of other publishers only the version is known, so there is no value to set
    alternatives = [edits] if all(map(image_name.reference, images.values())) else []
    return Hint(f"set {', '.join(map(str, edits))}", alternatives)
