"""Suggest images for the user's Consul version or for the next supported upgrade step."""

from collections.abc import Collection, Mapping, Sequence

from chartgen import schema
from chartgen.findings import Hint
from chartgen.findings.hints import Edit
from chartgen.kubernetes import image_name
from chartgen.rules import image_versions
from chartgen.rules.helpers import Values, get_value
from chartgen.rules.image_versions import MinorVersion, format_minor_version, parse_minor_version
from chartgen.schema import consul_versions


def suggest_images(values: Values, keys: Sequence[str]) -> Hint:
    """Suggest how to resolve a version mismatch between the chart and the images at `keys`.

    If the server image matches the chart, the other images should change; otherwise the chart should.
    """
    chart, servers = consul_versions.get_current_version().name, _find_server_version(values)
    running = format_minor_version(servers)
    if running == chart:
        hint = _suggest_matching_images(values, keys, chart)
        minor_versions = {image_versions.infer_consul_version(str(get_value(values, key))) for key in keys}
        other = format_minor_version(minor_versions.pop()) if len(minor_versions) == 1 else chart
        if other == chart or _is_image_pinned(values, _find_server_image_key(values)):
            return hint
        if other in consul_versions.load_supported_versions():
            return hint.with_suffix(f", or pass --consul {other} if the cluster runs Consul {other}")
        if parse_minor_version(other) < parse_minor_version(chart):
            return hint.with_suffix(
                ". If the cluster runs an older Consul version, upgrade in steps first; `chartgen diff` lists them"
            )
        return hint
    stay = f"pass --consul {running} to stay on Consul {running}"
    if running in consul_versions.load_supported_versions():
        return Hint(
            stay
            if servers > parse_minor_version(chart)
            else f"{stay}. {_describe_next_upgrade_step(values, servers, chart)}"
        )
    if servers > parse_minor_version(consul_versions.get_newest_version().name):
        new_installation = _describe_new_installation(values)
        return Hint(f"chartgen has no chart for Consul {running} yet, and a downgrade is not safe. {new_installation}")
    return Hint(f"chartgen has no chart for Consul {running}. {_describe_next_upgrade_step(values, servers, chart)}")


def suggest_vulnerability_fix(values: Values, key: str, cves: Collection[str]) -> Hint:
    """Suggest a patch release or an upgrade that fixes the `cves` in the image at `key`.

    If the image belongs to a different Consul version than the servers, suggest matching images instead.
    """
    image, servers = str(get_value(values, key)), _find_server_version(values)
    newest = consul_versions.get_newest_version().name
    if image_versions.infer_consul_version(image) != servers:
        return suggest_images(values, [key])
    patch = image_versions.find_newest_patch(image)
    remaining = [cve for cve in cves if cve in image_versions.find_vulnerabilities(patch)]
    use_patch = _make_image_hint({key: image_versions.replace_image_version(image, image_name.get_tag(patch))})
    if not remaining:
        return use_patch.with_suffix(f", which fixes {'it' if len(cves) == 1 else 'all of them'}")
    if len(remaining) < len(cves):
        fixes = f"{use_patch}, which fixes {len(cves) - len(remaining)} of them. Consul {newest} fixes the rest"
    else:
        fixes = f"Consul {newest} fixes {'it' if len(cves) == 1 else 'all of them'}"
    enterprise = image_versions.find_enterprise_fix(image, remaining)
    fixes += f", and so does Consul Enterprise {enterprise}" if enterprise else ""
    stay = f"To stay on {format_minor_version(servers)} and silence this warning, pass --ignore known-hole"
    return Hint(f"{fixes}. {_describe_next_upgrade_step(values, servers, newest)}. {stay}")


def _find_server_image_key(values: Values) -> str:
    return "server.image" if get_value(values, "server.image") else "global.image"


def _find_server_version(values: Values) -> MinorVersion:
    """Return the Consul version of the server image, or the chart's Consul version if the tag does not show one."""
    pinned = image_versions.infer_consul_version(str(get_value(values, _find_server_image_key(values))))
    return (
        pinned
        if pinned != image_versions.UNKNOWN_VERSION
        else parse_minor_version(consul_versions.get_current_version().name)
    )


def _is_image_pinned(values: Values, key: str) -> bool:
    """Return whether the image at `key` differs from the default and belongs to a known Consul version."""
    image = get_value(values, key)
    is_known = isinstance(image, str) and image_versions.infer_consul_version(image) != image_versions.UNKNOWN_VERSION
    return is_known and image != get_value(schema.load_defaults(), key)


def _list_mismatched_image_keys(values: Values, version: str) -> list[str]:
    """Return the keys of the pinned images that do not belong to Consul `version`."""
    return [
        key
        for key in image_versions.IMAGE_KEYS
        if _is_image_pinned(values, key)
        and image_versions.infer_consul_version(get_value(values, key)) != parse_minor_version(version)
    ]


def _describe_next_upgrade_step(values: Values, servers: MinorVersion, target: str) -> str:
    """Describe the first step from the servers' Consul version toward `target`."""
    oldest = next(iter(consul_versions.load_supported_versions()))
    # an upgrade may skip one minor version; the even ones include every stop that HashiCorp requires
    if servers < (1, parse_minor_version(oldest)[1] - 2):
        following = format_minor_version((servers[0], servers[1] + 2 - servers[1] % 2))
        steps = f"Upgrade a running cluster to {oldest} with the official chart, in steps (next: {following})"
        return f"{steps}. {_describe_new_installation(values)}"
    step = next(name for name in consul_versions.load_supported_versions() if parse_minor_version(name) > servers)
    keys = _list_mismatched_image_keys(values, step)
    if step == consul_versions.get_current_version().name and keys:
        action: str = _suggest_matching_images(values, keys, step)
    else:
        # rules cannot see a pin that equals the chart's default, and it has to change as well
        action = f"pass --consul {step}, and remove any pinned images or update them to {step}"
    intro = (
        f"The upgrade to {target} must go through {step}:"
        if parse_minor_version(step) < parse_minor_version(target)
        else f"To upgrade to {step},"
    )
    return f"{intro} {action}"


def _describe_new_installation(values: Values) -> str:
    """Return a sentence that names the images to use for a new installation."""
    chart = consul_versions.get_current_version().name
    return (
        f"For a new installation, {_suggest_matching_images(values, _list_mismatched_image_keys(values, chart), chart)}"
    )


def _suggest_matching_images(values: Values, keys: Sequence[str], version: str) -> Hint:
    """Return a hint to set the images at `keys` to the recommended images for Consul `version`."""
    return _make_image_hint({key: image_versions.recommend_image(str(get_value(values, key)), version) for key in keys})


def _make_image_hint(images: Mapping[str, str]) -> Hint:
    """Return a hint to set each key in `images` to the corresponding image."""
    edits = tuple(Edit(tuple(key.split(".")), image) for key, image in images.items())
    # for images of other publishers only the version is known, so there is no value to set
    alternatives = [edits] if all(map(image_name.parse_image_reference, images.values())) else []
    return Hint(f"set {', '.join(map(str, edits))}", alternatives)
