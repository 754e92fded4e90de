"""Decide which of a deployment's values are baked in, which are set at install time, and which are left out."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from chartgen import values
from chartgen.adoption import versions
from chartgen.compiler import pipeline, unknown_values
from chartgen.compiler.deployments import check_deployment
from chartgen.compiler.options import Options
from chartgen.discovery.deployment import Deployment, Layer, Unknown
from chartgen.findings import Finding, KeyPath, Rejected, flatten_findings, format_path
from chartgen.rewrite.changed_defaults import get_chart_key
from chartgen.rewrite.deployment_values import merge_known_values
from chartgen.schema import consul_versions
from chartgen.secrets.search import find_secrets
from chartgen.validation.install_time import can_be_install_time, list_value_paths
from chartgen.values import helm_scalar, source, tree
from chartgen.values.inputs import LoadedValues


class AdoptionPlan(NamedTuple):
    """The inputs of a compiled chart that replaces a deployment of the official chart."""

    deployment: Deployment
    consul: str
    # the version of the official chart that runs, if it is known
    chart_version: str | None
    # everything that the values file holds, including `kept_defaults`
    values: Mapping[str, Any]
    kept_defaults: Mapping[KeyPath, Any]
    # the values that the deployment tool keeps passing, and their keys for `late`
    install_time: Sequence[Unknown]
    late_keys: Sequence[str]
    # the values that the user has to add
    missing: Sequence[Unknown]
    # a sentence for each other difference from the running chart
    notes: Sequence[str]
    # what keeps the chart from being built
    errors: Sequence[Finding]


def plan_adoption(deployment: Deployment) -> AdoptionPlan:
    """Plan a deployment's conversion to a compiled chart.

    Raise `Rejected` if the values cannot be parsed, or if the Consul version is unknown or unsupported.
    """
    _reject_unreadable_values(deployment)
    user: Mapping[str, Any] = merge_known_values(deployment.layers)
    withheld = [*unknown_values.collect_unknown_values(deployment.layers), *_find_secret_values(deployment, user)]
    user = _remove_withheld_values(user, withheld)
    pin = versions.find_running_chart(deployment)
    consul = versions.choose_consul_version(deployment, pin, user)
    with consul_versions.use_consul_version(consul):
        kept, notes = versions.compare_defaults(user, pin, [value.path for value in withheld])
        user = versions.apply_kept_defaults(user, kept)
        keys = {value: key for value in withheld if (key := _find_install_time_key(value.path))}
        late_keys, errors = _try_build(user, sorted(set(keys.values())))
    install_time = [value for value in withheld if keys.get(value) in late_keys]
    missing = [value for value in withheld if value not in install_time]
    name = pin.name if pin else None
    return AdoptionPlan(deployment, consul, name, user, kept, install_time, late_keys, missing, notes, errors)


def _reject_unreadable_values(deployment: Deployment) -> None:
    """Raise `Rejected` if a deployment has invalid YAML or an assignment that Helm rejects."""
    codes = {"bad-set-syntax", *(finding.code for layer in deployment.layers for finding in layer.findings)}
    findings = check_deployment(deployment, Options()).findings
    if errors := [finding for finding in findings if finding.code in codes and finding.severity == "error"]:
        raise Rejected(errors)


def _find_secret_values(deployment: Deployment, user: Mapping[str, Any]) -> Iterator[Unknown]:
    """Yield each value that looks like a secret or is marked as sensitive by the deployment tool."""
    sources = [layer.source for layer in deployment.layers]
    for path, value in tree.collect_leaves(user).items():
        if any(find_secrets(value, path)) or any(_is_sensitive(layer, path, value) for layer in deployment.layers):
            yield Unknown(
                path, next(iter(values.find_key_spans(path, sources)), deployment.span), "the value is a secret"
            )


def _is_sensitive(layer: Layer, path: KeyPath, value: Any) -> bool:
    """Return whether a layer sets the value at `path` from a string that is marked as sensitive."""
    if not layer.secrets or not tree.has_path(layer.source.data, path):
        return False
    texts = [helm_scalar.format_go_value(item) for _, item in tree.walk_tree(value)]
    # Helm may have split or converted the text of an assignment
    return bool(layer.source.edits) or any(secret in text for secret in layer.secrets for text in texts)


def _remove_withheld_values(user: Any, withheld: Sequence[Unknown]) -> Any:
    """Return the values without the secret or unknown paths in `withheld`, and without sections that become empty."""
    for path, _, _ in withheld:
        if path and not (isinstance(tree.get_value(user, path), Mapping) and tree.get_value(user, path)):
            user = tree.remove_value(user, path)
            for parent in tree.iter_ancestors(path[:-1]):
                user = tree.remove_value(user, parent) if tree.get_value(user, parent) == {} else user
    return user


def _find_install_time_key(path: KeyPath) -> str | None:
    """Return the `late` key that covers a path, or None if the value cannot be set at install time.

    For example, `server.resources` covers `server.resources.limits.cpu`.
    """
    key = get_chart_key(path)
    return format_path(key) if key in list_value_paths() and can_be_install_time(format_path(key)) else None


def _try_build(user: Mapping[str, Any], late_keys: Sequence[str]) -> tuple[Sequence[str], Sequence[Finding]]:
    """Return the `late` keys that the build accepts with these values, and the build's errors."""
    checked = pipeline.run_pipeline(LoadedValues((source.read_mapping(user),)), Options(late=tuple(late_keys)))
    errors = [finding for finding in flatten_findings(checked.findings) if finding.severity == "error"]
    rejected = {format_path(error.path) for error in errors if error.code == "install-value-decides"}
    if rejected.isdisjoint(late_keys):
        return late_keys, errors
    return _try_build(user, [key for key in late_keys if key not in rejected])
