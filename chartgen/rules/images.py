"""Rules about container images, and about the versions of Consul in them."""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import Path, dotted
from chartgen.findings.hints import choose, set_to
from chartgen.kubernetes import image_name
from chartgen.kubernetes.parts import mapped
from chartgen.rules import image_versions
from chartgen.rules.image_hints import suggest_fix, suggest_images
from chartgen.rules.image_versions import IMAGE_SETTINGS, find_consul_line, line
from chartgen.rules.rule import Harmful, RuleFinding, Unwise
from chartgen.rules.settings import Values, at
from chartgen.schema import releases
from chartgen.schema.facts import Facts

_ENTERPRISE = "hashicorp/consul-enterprise"


def image_without_version(v: Values, s: Facts) -> Unwise:
    """The image behind such a name changes, so that pods of one release run different versions, and a rollback does
    not help.
    """
    named: list[tuple[str | Path, Any]] = [(path, at(v, path)) for path in IMAGE_SETTINGS]
    for path, image in (*named, *_containers(v)):
        known = isinstance(path, str) and image == at(schema.defaults(), path)
        parts = image_name.reference(image) if isinstance(image, str) and not known else None
        if parts is None or parts.digest:
            continue
        place = path if isinstance(path, str) else dotted(path)
        exact = choose(path, f"{image.removesuffix(f':{parts.tag}')}:{releases.current().version}")
        if parts.tag in ("", "latest"):
            yield RuleFinding(
                f"{place} has no version", (path,), exact.in_words("add the version as a tag, or a digest")
            )
        elif parts.floating or (
            image_versions.kind_of(image) is not None and re.fullmatch(r"v?\d+\.\d+(-[a-z]+)?", parts.tag)
        ):
            message = f"{place} has no exact version: the tag {parts.tag} moves to newer images"
            yield RuleFinding(message, (path,), exact.in_words("write the complete version, or add a digest"))


def _containers(v: Values) -> Iterator[tuple[Path, Any]]:
    """(path, image) of each container that the user has added."""
    for section in ("server", "client"):
        given = v[section]["extraContainers"]
        for number, container in enumerate(given if isinstance(given, list) else ()):
            yield (section, "extraContainers", number, "image"), mapped(container).get("image")


def _find_mismatched_images(v: Values) -> dict[str, str]:
    """Return each pinned image of another Consul version than the chart's, by the value that sets it.

    A newer image is accepted if the chart's default has a known vulnerability.
    """
    chart, mismatched = line(releases.current().name), {}
    for path in IMAGE_SETTINGS:
        image = str(at(v, path))
        kind, version = image_versions.kind_of(image), find_consul_line(image)
        if kind is None or version in (image_versions.UNKNOWN, chart):
            continue
        if version < chart or not image_versions.holes(image_versions.own(kind)):
            mismatched[path] = image
    return mismatched


def _predates_rename(image: str) -> bool:
    """Return whether a control plane image is older than 0.33, which renamed the image and its program."""
    if re.match(r"((index\.)?docker\.io/)?hashicorp/consul-k8s([:@]|$)", image):
        # this repository has no newer image, whatever the tag says
        return True
    is_control_plane = image_versions.find_kind_name(image) == "control_plane"
    return is_control_plane and image_versions.UNKNOWN < line(image_name.tag(image)) < (0, 33)


def control_plane_without_commands(v: Values, s: Facts) -> Harmful:
    """The chart's pods run the program consul-k8s-control-plane. Images before 0.33, which were named consul-k8s, do not
    contain it.

    A newer tag with the old name in your own registry is only a warning, because a mirror can have any name.
    """
    for path in IMAGE_SETTINGS:
        image = str(at(v, path))
        if _predates_rename(image):
            message = (
                f"{image} does not contain the program consul-k8s-control-plane, which replaced consul-k8s in 0.33"
            )
            yield RuleFinding(message, (path,), suggest_images(v, [path]))
        elif image_name.short(image) == "consul-k8s":
            renamed = image_versions.rename_image(image)
            message = f"{image} may not exist: the image was renamed to consul-k8s-control-plane in 0.33"
            hint = set_to(path, renamed).but(", unless your registry has it under the old name")
            yield RuleFinding(message, (path,), hint, doubtful=True)


def images_of_other_releases(v: Values, s: Facts) -> Unwise:
    """A chart is made for and tested with one release line of Consul, its control plane and the dataplane."""
    # control-plane-without-commands reports the oldest images
    images = {path: image for path, image in _find_mismatched_images(v).items() if not _predates_rename(image)}
    if not images:
        return
    versions = bundle.table("versions")
    described = (
        f"{versions['images'][image_versions.find_kind_name(image)]['what']} {image_name.tag(image)}"
        for image in images.values()
    )
    message = f"the chart is made for Consul {releases.current().name}, but these images are of other releases: "
    message += ", ".join(dict.fromkeys(described))
    first = versions["dataplanes_since"]
    agents = (image for image in images.values() if image_versions.find_kind_name(image) == "consul")
    if s.connect_inject and any(find_consul_line(image) < line(first) for image in agents):
        message += f"; servers before {first} do not work with its sidecars"
    yield RuleFinding(message, tuple(images), suggest_images(v, [*images]))


def known_hole(v: Values, s: Facts) -> Unwise:
    """The image has security holes that these values leave open. A newer release closes them.

    The message names the worst one. The hint names the patch release that fixes them, or the next upgrade step.
    """
    sections = [*filter(s.on, ("server", "client"))]
    agents = [f"{section}.image" if v[section]["image"] else "global.image" for section in sections]
    # the ACL job runs the vulnerable part of the control plane
    control_plane = ["global.imageK8S"] if s.acl_init else []
    dataplane = ["global.imageConsulDataplane"] if s.connect_inject else []
    ended = _at_end_of_life(v, agents)
    for path in dict.fromkeys([*agents, *control_plane, *dataplane]):
        image = str(at(v, path))
        found = [
            (cve, hole)
            for cve, hole in image_versions.holes(image).items()
            if all(_is_on(v, s, setting) for setting in hole.get("when", ()))
        ]
        if not found:
            continue
        (cve, worst), more = found[0], len(found) - 1
        yield RuleFinding(
            f"{image} {worst['what']} ({cve})"
            + (f", and has {more} more known hole{'s' if more > 1 else ''}" if more else "")
            + (f"; Consul {ended} is at its end of life" if ended else ""),
            (path, *worst.get("when", ())),
            suggest_fix(v, path, [cve for cve, _ in found]),
        )
        ended = ""


def _is_on(v: Values, s: Facts, setting: str) -> bool:
    """The state of a switch, such as `connectInject.enabled`."""
    section, _, _ = setting.rpartition(".")
    return bool(at(v, setting)) if "." in section else s.on(section)


def _at_end_of_life(v: Values, agents: Sequence[str]) -> str:
    """The release of Consul that the user has chosen, for the chart or with an image, if nobody closes holes in it any more."""
    chosen = [releases.current().name]
    images = [str(at(v, path)) for path in agents]
    chosen += [".".join(map(str, line(image_name.tag(image)))) for image in images if image_versions.kind_of(image)]
    return next((release for release in chosen if release in bundle.table("versions")["end_of_life"]), "")


def injector_of_newer_release(v: Values, s: Facts) -> Unwise:
    """A newer injector needs custom resources and permissions that this chart does not install, and stops."""
    path = "connectInject.image" if v["connectInject"]["image"] else "global.imageK8S"
    image = str(at(v, path))
    is_control_plane = image_versions.find_kind_name(image) == "control_plane"
    if s.connect_inject and is_control_plane and find_consul_line(image) > line(releases.current().name):
        needed = "custom resources and permissions that this chart does not install"
        message = f"the injector of {image_name.tag(image)} needs {needed}"
        yield RuleFinding(message, (path,), suggest_images(v, [path]))


def _enterprise(v: Values) -> bool | None:
    """Whether the servers run Consul Enterprise; None if the image's name does not show it."""
    image = str(v["server"]["image"] or v["global"]["image"])
    if image_versions.is_enterprise(image):
        return True
    official = ("consul", "hashicorp/consul", "docker.io/hashicorp/consul")
    return False if image.partition("@")[0].partition(":")[0] in official and image_name.tag(image) else None


def enterprise_setting_with_community_image(v: Values, s: Facts) -> Unwise:
    """The community edition of Consul does not have these features. Components that need them fail or wait."""
    if not s.server or _enterprise(v) is not False:
        return
    image = "server.image" if v["server"]["image"] else "global.image"
    # the same minor version: changing the edition must not be an upgrade, too
    tag = image_name.tag(at(v, image))
    version = tag if line(tag) != image_versions.UNKNOWN else releases.current().version
    enterprise = f"{image_versions.find_newest_patch(f'{_ENTERPRISE}:{version}')}-ent"
    for on, path, what in (
        (s.namespaces, "global.enableConsulNamespaces", "namespaces need"),
        (s.partitions, "global.adminPartitions.enabled", "admin partitions need"),
        (v["server"]["snapshotAgent"]["enabled"], "server.snapshotAgent.enabled", "the snapshot agent needs"),
        (v["server"]["auditLogs"]["enabled"], "server.auditLogs.enabled", "audit logs need"),
        (at(v, "global.globalRegistry.enabled"), "global.globalRegistry.enabled", "the global registry needs"),
        (v["global"]["enterpriseLicense"]["secretName"], "global.enterpriseLicense.secretName", "the licence is for"),
    ):
        if on:
            message = f"{what} Consul Enterprise, but the servers run the community edition"
            hint = choose(image, enterprise).but(f" to an Enterprise image, such as {enterprise}")
            yield RuleFinding(message, (path, image), hint)


def enterprise_image_without_license(v: Values, s: Facts) -> Unwise:
    """Consul Enterprise does not start without a licence."""
    given = v["global"]["enterpriseLicense"]["secretName"] or any(
        name in ("CONSUL_LICENSE", "CONSUL_LICENSE_PATH") for name in v["server"]["extraEnvironmentVars"] or {}
    )
    if s.server and _enterprise(v) and not given and "license_path" not in str(v["server"]["extraConfig"]):
        name, key = "global.enterpriseLicense.secretName", "global.enterpriseLicense.secretKey"
        image = "server.image" if v["server"]["image"] else "global.image"
        hint = (choose(name, "consul-license") & choose(key, "key")).in_words(f"set {name} and secretKey")
        yield RuleFinding("the servers run Consul Enterprise, but there is no licence", (image, name), hint)
