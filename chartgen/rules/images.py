"""Rules about container images and the Consul versions in them."""

import re
from collections.abc import Iterator, Sequence
from typing import Any

from chartgen import bundle, schema
from chartgen.findings import KeyPath, format_path
from chartgen.findings.hints import set_to, set_to_user_choice
from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import as_map
from chartgen.rules import image_versions
from chartgen.rules.helpers import Values, get_value
from chartgen.rules.image_hints import suggest_images, suggest_vulnerability_fix
from chartgen.rules.image_versions import IMAGE_KEYS, infer_consul_version, parse_minor_version
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema import consul_versions
from chartgen.schema.facts import Facts

_ENTERPRISE_REPOSITORY = "hashicorp/consul-enterprise"


@rule("warning")
def image_without_version(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Images should be pinned to an exact version or digest. With a mutable tag, pods may run different versions."""
    images: list[tuple[str | KeyPath, Any]] = [(path, get_value(values, path)) for path in IMAGE_KEYS]
    for path, image in (*images, *_iter_extra_container_images(values)):
        is_default = isinstance(path, str) and image == get_value(schema.load_defaults(), path)
        reference = image_name.parse_image_reference(image) if isinstance(image, str) and not is_default else None
        if reference is None or reference.digest:
            continue
        dotted_path = path if isinstance(path, str) else format_path(path)
        pin_hint = set_to_user_choice(
            path, f"{image.removesuffix(f':{reference.tag}')}:{consul_versions.get_current_version().version}"
        )
        if reference.tag in ("", "latest"):
            yield RuleFinding(
                f"{dotted_path} is not pinned to a version",
                (path,),
                pin_hint.with_text("add a version tag or a digest"),
            )
        elif reference.is_floating or (
            image_versions.find_image_kind(image) is not None and re.fullmatch(r"v?\d+\.\d+(-[a-z]+)?", reference.tag)
        ):
            message = f"{dotted_path} is not pinned to an exact version: the tag {reference.tag} is mutable"
            yield RuleFinding(message, (path,), pin_hint.with_text("use the full version, or add a digest"))


def _iter_extra_container_images(values: Values) -> Iterator[tuple[KeyPath, Any]]:
    """Yield (path, image) for each container in `extraContainers`."""
    for section in ("server", "client"):
        containers = values[section]["extraContainers"]
        for index, container in enumerate(containers if isinstance(containers, list) else ()):
            yield (section, "extraContainers", index, "image"), as_map(container).get("image")


def _find_mismatched_images(values: Values) -> dict[str, str]:
    """Return the pinned images that do not match the chart's Consul version, by dotted path.

    A newer image is accepted if the chart's default has a known vulnerability.
    """
    chart, mismatched = parse_minor_version(consul_versions.get_current_version().name), {}
    for path in IMAGE_KEYS:
        image = str(get_value(values, path))
        kind, version = image_versions.find_image_kind(image), infer_consul_version(image)
        if kind is None or version in (image_versions.UNKNOWN_VERSION, chart):
            continue
        if version < chart or not image_versions.find_vulnerabilities(image_versions.get_default_image(kind)):
            mismatched[path] = image
    return mismatched


def _is_legacy_control_plane(image: str) -> bool:
    """Return whether a control plane image is older than 0.33, which renamed the image and its program."""
    if re.match(r"((index\.)?docker\.io/)?hashicorp/consul-k8s([:@]|$)", image):
        # this repository has no newer image, whatever the tag says
        return True
    is_control_plane = image_versions.find_image_kind_name(image) == "control_plane"
    return is_control_plane and image_versions.UNKNOWN_VERSION < parse_minor_version(image_name.get_tag(image)) < (
        0,
        33,
    )


@rule("broken")
def control_plane_without_commands(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The control plane image must contain `consul-k8s-control-plane`. Images before 0.33 (`consul-k8s`) do not.

    A newer tag with the old name in your own registry is only a warning, because a mirror can have any name.
    """
    for path in IMAGE_KEYS:
        image = str(get_value(values, path))
        if _is_legacy_control_plane(image):
            message = (
                f"{image} does not contain the program consul-k8s-control-plane, which replaced consul-k8s in 0.33"
            )
            yield RuleFinding(message, (path,), suggest_images(values, [path]))
        elif image_name.get_short_name(image) == "consul-k8s":
            renamed = image_versions.update_repository_name(image)
            message = f"{image} may not exist: the image was renamed to consul-k8s-control-plane in 0.33"
            hint = set_to(path, renamed).with_suffix(", unless your registry has it under the old name")
            yield RuleFinding(message, (path,), hint, is_uncertain=True)


@rule("warning")
def images_of_other_releases(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Consul, control plane and dataplane images should match the Consul minor version that the chart targets."""
    # control-plane-without-commands reports the oldest images
    images = {
        path: image for path, image in _find_mismatched_images(values).items() if not _is_legacy_control_plane(image)
    }
    if not images:
        return
    versions = bundle.load_table("versions")
    described = (
        f"{versions['images'][image_versions.find_image_kind_name(image)]['what']} {image_name.get_tag(image)}"
        for image in images.values()
    )
    chart_version = consul_versions.get_current_version().name
    message = f"the chart is built for Consul {chart_version}, but these images belong to other versions: "
    message += ", ".join(dict.fromkeys(described))
    first_dataplane_version = versions["dataplanes_since"]
    agents = (image for image in images.values() if image_versions.find_image_kind_name(image) == "consul")
    if facts.connect_inject and any(
        infer_consul_version(image) < parse_minor_version(first_dataplane_version) for image in agents
    ):
        message += f"; servers before {first_dataplane_version} do not work with the chart's sidecars"
    yield RuleFinding(message, tuple(images), suggest_images(values, [*images]))


@rule("warning")
def known_hole(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Images should have no known vulnerabilities (CVEs) that apply to these values and are fixed in a newer version.

    The message names the most severe CVE. The hint names the patch release with the fixes, or the next upgrade step.
    """
    sections = [*filter(facts.is_enabled, ("server", "client"))]
    agents = [f"{section}.image" if values[section]["image"] else "global.image" for section in sections]
    # the ACL job runs the vulnerable part of the control plane
    control_plane = ["global.imageK8S"] if facts.acl_init else []
    dataplane = ["global.imageConsulDataplane"] if facts.connect_inject else []
    eol_version = _find_eol_version(values, agents)
    for path in dict.fromkeys([*agents, *control_plane, *dataplane]):
        image = str(get_value(values, path))
        vulnerabilities = [
            (cve, vulnerability)
            for cve, vulnerability in image_versions.find_vulnerabilities(image).items()
            if all(_is_feature_enabled(values, facts, key) for key in vulnerability.get("when", ()))
        ]
        if not vulnerabilities:
            continue
        (cve, worst), count = vulnerabilities[0], len(vulnerabilities)
        summary = "a known vulnerability:" if count == 1 else f"{count} known vulnerabilities. The most severe is"
        end_of_life = f". Consul {eol_version} has reached end of life" if eol_version else ""
        yield RuleFinding(
            f"{image} has {summary} {cve} ({worst['what']}){end_of_life}",
            (path, *worst.get("when", ())),
            suggest_vulnerability_fix(values, path, [cve for cve, _ in vulnerabilities]),
        )
        eol_version = ""


def _is_feature_enabled(values: Values, facts: Facts, key: str) -> bool:
    """Return whether a boolean value, such as `connectInject.enabled`, is in effect."""
    section, _, _ = key.rpartition(".")
    return bool(get_value(values, key)) if "." in section else facts.is_enabled(section)


def _find_eol_version(values: Values, agents: Sequence[str]) -> str:
    """Return the first end-of-life Consul version used by the chart or an agent image, or ""."""
    versions = [consul_versions.get_current_version().name]
    images = [str(get_value(values, path)) for path in agents]
    versions += [
        ".".join(map(str, parse_minor_version(image_name.get_tag(image))))
        for image in images
        if image_versions.find_image_kind(image)
    ]
    return next((release for release in versions if release in bundle.load_table("versions")["end_of_life"]), "")


@rule("warning")
def injector_of_newer_release(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector must not be newer than the chart, or it will exit for lack of CRDs and RBAC permissions."""
    path = "connectInject.image" if values["connectInject"]["image"] else "global.imageK8S"
    image = str(get_value(values, path))
    is_control_plane = image_versions.find_image_kind_name(image) == "control_plane"
    if (
        facts.connect_inject
        and is_control_plane
        and infer_consul_version(image) > parse_minor_version(consul_versions.get_current_version().name)
    ):
        missing = "CRDs and RBAC permissions that this chart does not install"
        message = f"injector {image_name.get_tag(image)} requires {missing}"
        yield RuleFinding(message, (path,), suggest_images(values, [path]))


def is_enterprise_server(values: Values) -> bool | None:
    """Return whether the servers run Consul Enterprise, or None if the image name does not show the edition."""
    image = str(values["server"]["image"] or values["global"]["image"])
    if image_versions.is_enterprise_image(image):
        return True
    official = ("consul", "hashicorp/consul", "docker.io/hashicorp/consul")
    return False if image.partition("@")[0].partition(":")[0] in official and image_name.get_tag(image) else None


@rule("warning")
def enterprise_setting_with_community_image(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Enterprise features, such as namespaces and admin partitions, require a Consul Enterprise server image."""
    if not facts.server or is_enterprise_server(values) is not False:
        return
    image_path = "server.image" if values["server"]["image"] else "global.image"
    # keep the minor version: changing the edition must not also be an upgrade
    tag = image_name.get_tag(get_value(values, image_path))
    version = (
        tag
        if parse_minor_version(tag) != image_versions.UNKNOWN_VERSION
        else consul_versions.get_current_version().version
    )
    enterprise_image = f"{image_versions.find_newest_patch(f'{_ENTERPRISE_REPOSITORY}:{version}')}-ent"
    for is_enabled, path, subject in (
        (facts.namespaces, "global.enableConsulNamespaces", "namespaces require"),
        (facts.partitions, "global.adminPartitions.enabled", "admin partitions require"),
        (values["server"]["snapshotAgent"]["enabled"], "server.snapshotAgent.enabled", "the snapshot agent requires"),
        (values["server"]["auditLogs"]["enabled"], "server.auditLogs.enabled", "audit logs require"),
        (
            get_value(values, "global.globalRegistry.enabled"),
            "global.globalRegistry.enabled",
            "the global registry requires",
        ),
        (
            values["global"]["enterpriseLicense"]["secretName"],
            "global.enterpriseLicense.secretName",
            "a license requires",
        ),
    ):
        if is_enabled:
            message = f"{subject} Consul Enterprise, but the servers run Community Edition"
            hint = set_to_user_choice(image_path, enterprise_image).with_suffix(
                f" to an Enterprise image, such as {enterprise_image}"
            )
            yield RuleFinding(message, (path, image_path), hint)


@rule("warning")
def enterprise_image_without_license(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul Enterprise will not start without a license."""
    has_license = values["global"]["enterpriseLicense"]["secretName"] or any(
        name in ("CONSUL_LICENSE", "CONSUL_LICENSE_PATH") for name in values["server"]["extraEnvironmentVars"] or {}
    )
    if (
        facts.server
        and is_enterprise_server(values)
        and not has_license
        and "license_path" not in str(values["server"]["extraConfig"])
    ):
        name, key = "global.enterpriseLicense.secretName", "global.enterpriseLicense.secretKey"
        image_path = "server.image" if values["server"]["image"] else "global.image"
        hint = (set_to_user_choice(name, "consul-license") & set_to_user_choice(key, "key")).with_text(
            f"set {name} and secretKey"
        )
        yield RuleFinding("the servers run Consul Enterprise, but no license is set", (image_path, name), hint)
