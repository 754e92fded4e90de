"""Determine the Consul version of a deployment, and the defaults that its chart version contributes."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen import schema
from chartgen.compiler.official.upgrades import find_upgrade_path, format_migrate_command
from chartgen.discovery.deployment import Deployment
from chartgen.findings import Finding, Hint, KeyPath, Rejected, format_path
from chartgen.rewrite import changed_defaults
from chartgen.rules import image_versions
from chartgen.schema import chart_versions, consul_versions
from chartgen.schema.chart_pin import ChartPin, resolve_pin
from chartgen.schema.pin_origin import PinOrigin
from chartgen.target import inputs
from chartgen.values import merging, source, tree
from chartgen.values.access_tracking import paths_overlap

_IMAGE_PATHS: tuple[KeyPath, ...] = (("global", "image"), ("global", "imageK8S"), ("global", "imageConsulDataplane"))
_FIND_VERSION = "pass --chart-version with the version in the CHART column of `helm list --all-namespaces`"


class DefaultChanges(NamedTuple):
    """The differences between the defaults of the running chart and the compiled chart."""

    # the old defaults to add to the values file
    kept: Mapping[KeyPath, Any]
    # a sentence for each difference that remains
    notes: tuple[str, ...]


def find_running_chart(deployment: Deployment) -> ChartPin | None:
    """Return the deployed chart version, or None if the deployment pins no exact version."""
    pin = resolve_pin(deployment.chart_version) if deployment.chart_version else None
    return pin if pin is not None and pin.resolution in ("exact", "unrecorded") else None


def choose_consul_version(deployment: Deployment, pin: ChartPin | None, user: Mapping[str, Any]) -> str:
    """Return the Consul version to build for. Raise `Rejected` if it is unknown or unsupported."""
    if consul_versions.is_version_explicit():
        return consul_versions.get_current_version().name
    spans = (deployment.chart_version_span or deployment.span,)
    if pin is None:
        if consul := inputs.inspect_values(user).consul:
            return consul
        message = f"cannot determine the Consul version of {deployment.name}"
        found = f"chart version {deployment.chart_version}" if deployment.chart_version else "no chart version"
        hint = (
            f"{_FIND_VERSION}. Argo CD and kustomize create no Helm release; there, pass the tag of the running "
            f"consul-k8s-control-plane image. {_describe_new_installation()}"
        )
        raise Rejected([Finding("bad-consul-version", message, spans=spans, found=found, hint=hint)])
    if pin.consul is None:
        consul = chart_versions.get_consul_version(pin.version)
        message = f"chart {pin.name} installs Consul {consul}, which chartgen does not build charts for"
        expected = f"Consul {' or '.join(consul_versions.load_supported_versions())}"
        hint = _suggest_supported_chart(deployment, pin, user)
        raise Rejected([Finding("bad-consul-version", message, spans=spans, expected=expected, hint=hint)])
    return pin.consul


def _suggest_supported_chart(deployment: Deployment, pin: ChartPin, user: Mapping[str, Any]) -> str:
    """Return a hint that explains how to upgrade from an unsupported chart version before converting."""
    oldest = next(iter(consul_versions.load_supported_versions().values()))
    if not pin.is_before(oldest.control_plane):
        consul = chart_versions.get_consul_version(pin.version)
        return f"{consul_versions.describe_upgrade_path(consul)} ({_describe_upgrade_path(pin)})"
    image = tree.get_value(user, ("server", "image")) or tree.get_value(user, ("global", "image"))
    path = find_upgrade_path(pin.version, enterprise=image_versions.is_enterprise_image(str(image)))
    stops = path[: next(count for count, version in enumerate(path, 1) if resolve_pin(version).consul)]
    span = deployment.chart_version_span or deployment.span
    command = format_migrate_command(pin._replace(origin=PinOrigin(span)))
    return (
        f"upgrade to Consul {oldest.name} with the official chart first: set the chart version at "
        f"{span.source}:{span.line} to {', then '.join(stops)}. At each step, update any pinned images, resolve the "
        "errors of `chartgen check .`, and deploy. Then repeat this command, without --chart-version. "
        f"{_describe_new_installation()}. To list what each step changes, run `{command}`"
    )


def _describe_new_installation() -> str:
    return f"If the release is not installed yet, pass --chart-version {chart_versions.list_chart_versions()[-1]}"


def _describe_upgrade_path(pin: ChartPin) -> str:
    return f"upgrade path: chart {' → '.join([pin.name, *find_upgrade_path(pin.version)])}"


def compare_defaults(user: Mapping[str, Any], pin: ChartPin | None, unknown: Collection[KeyPath]) -> DefaultChanges:
    """Return the running chart's defaults to keep, and notes on the defaults that will change."""
    if pin is None:
        keys = "".join(f", and so may {note.found}" for note in changed_defaults.summarize_unset_defaults(user))
        return DefaultChanges({}, (f"The default images may differ{keys}. To keep the old defaults, {_FIND_VERSION}.",))
    kept, notes = dict[KeyPath, Any](), [*_describe_ignored_keys(user, pin)]
    for finding in changed_defaults.report_default_changes([source.read_mapping(user)], user, pin.version):
        if any(path and paths_overlap(path, finding.path) for path in unknown):
            continue
        if isinstance(finding.hint, Hint) and finding.hint.alternatives:
            kept |= {edit.path: edit.value for edit in finding.hint.alternatives[0]}
        else:
            notes.append(f"{finding.message[0].upper()}{finding.message[1:]}; {finding.hint}.")
    images = _compare_default_images(user, pin, unknown)
    return DefaultChanges({**images.kept, **kept}, (*images.notes, *notes))


def apply_kept_defaults(user: Mapping[str, Any], kept: Mapping[KeyPath, Any]) -> Mapping[str, Any]:
    """Return the values with the old defaults added."""
    for path, value in kept.items():
        user = merging.merge_layers(user, tree.replace_value({}, path, value))
    return user


def _compare_default_images(user: Mapping[str, Any], pin: ChartPin, unknown: Collection[KeyPath]) -> DefaultChanges:
    """Return the running chart's default images to keep, and notes on the images that cannot be kept."""
    consul = consul_versions.get_current_version().name
    if pin.consul and consul_versions.parse_version_number(pin.consul) > consul_versions.parse_version_number(consul):
        note = f"The switch downgrades Consul {pin.consul} to {consul}, which can lose data. Omit --consul to avoid it."
        return DefaultChanges({}, (note,))
    if pin.consul != consul:
        return DefaultChanges(
            {}, (f"The switch is also an upgrade to Consul {consul}; {_describe_upgrade_path(pin)}.",)
        )
    paths = [path for path in _IMAGE_PATHS if not tree.get_value(user, path) and path not in unknown]
    if paths and pin.resolution != "exact":
        keys = ", ".join(map(format_path, paths))
        return DefaultChanges(
            {}, (f"The default images of chart {pin.name} are unknown. To keep the running images, set {keys}.",)
        )
    kept, notes = dict[KeyPath, Any](), list[str]()
    errors = changed_defaults.collect_error_codes([source.read_mapping(user)])
    for path in paths:
        old, new = chart_versions.get_default(path, pin.version), tree.get_value(schema.load_defaults(), path)
        if old is None or old == new:
            continue
        with_old_image = source.read_mapping(tree.replace_value(user, path, old))
        if added := changed_defaults.collect_error_codes([with_old_image]) - errors:
            reason = f"the compiled chart rejects the old image ({', '.join(sorted(added))})"
            notes.append(f"{format_path(path)} will change from {old} to {new} because {reason}. Pods will restart.")
        else:
            kept[path] = old
    return DefaultChanges(kept, tuple(notes))


def _describe_ignored_keys(user: Mapping[str, Any], pin: ChartPin) -> Iterator[str]:
    """Yield a sentence for each key that the running chart ignores but the compiled chart will read."""
    for key in dict.fromkeys(map(changed_defaults.get_chart_key, tree.collect_leaves(user))):
        is_recorded = chart_versions.list_versions_with_key(key) or chart_versions.is_chartgen_only(key)
        if key in schema.index_defaults() and is_recorded and not pin.reads(key):
            yield f"{format_path(key)} will take effect; chart {pin.name} ignores it."
