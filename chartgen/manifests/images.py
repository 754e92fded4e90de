"""Report images that do not support the commands, flags or agent options in the rendered objects."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any, NamedTuple

from chartgen import bundle, values
from chartgen.findings import Finding, Hint, KeyPath, Span, format_path
from chartgen.findings.hints import remove
from chartgen.findings.words import join_words
from chartgen.kubernetes import image_name
from chartgen.kubernetes.accessors import as_map, get_map, iter_list_items
from chartgen.kubernetes.pod_template import find_pod_template_path
from chartgen.manifests import origin
from chartgen.manifests.reference_extraction import mask_placeholders
from chartgen.render.document import Document
from chartgen.rules import image_hints, image_versions
from chartgen.values import MergedValues, tree

# the maximum number of features listed in a message
_MAX_LISTED_FEATURES = 3
_MISMATCH_CODES = ("control-plane-without-commands", "images-of-other-releases", "incompatible-image")


class _Container(NamedTuple):
    """A container of a rendered workload."""

    document: Document
    # the path of the container in the workload
    path: KeyPath
    # the enclosing PodSpec
    pod: Mapping[str, Any]
    spec: Mapping[str, Any]

    @property
    def image(self) -> str:
        return str(self.spec.get("image"))

    @property
    def command_line(self) -> str:
        return "\n".join(str(word) for key in ("command", "args") for _, word in iter_list_items(self.spec, key))


def check_image_compatibility(documents: Sequence[Document], merged: MergedValues) -> list[Finding]:
    """Report each image that does not support a command, flag or agent option used by its containers."""
    findings: dict[tuple[str, KeyPath], Finding] = {}
    for container in _iter_containers(documents):
        for finding in _check_container_image(container, documents, merged):
            findings.setdefault((container.image, finding.path), finding)
    return list(findings.values())


def merge_image_findings(findings: Sequence[Finding]) -> tuple[Finding, ...]:
    """Merge image mismatch findings with the same hint into a single error. Groups without an error are unchanged."""
    errors = [finding for finding in findings if finding.code in _MISMATCH_CODES and finding.severity == "error"]
    merged = []
    for finding in findings:
        related = [error for error in errors if error.hint == finding.hint] if finding.code in _MISMATCH_CODES else []
        if not related:
            merged.append(finding)
        elif finding is related[0]:
            message = "; ".join(dict.fromkeys(error.message for error in related))
            spans = tuple(dict.fromkeys(span for error in related for span in error.spans))
            merged.append(replace(finding, message=message, spans=spans))
    return tuple(merged)


def _iter_containers(documents: Sequence[Document]) -> Iterator[_Container]:
    for document in documents:
        template = find_pod_template_path(document.head)
        if template is not None:
            pod = as_map(tree.get_value(document.head, (*template, "spec")))
            for key in ("initContainers", "containers"):
                for path, spec in iter_list_items(pod, key):
                    yield _Container(document, (*template, "spec", *path), pod, as_map(spec))


def _check_container_image(
    container: _Container, documents: Sequence[Document], merged: MergedValues
) -> Iterator[Finding]:
    """Report the commands, flags and agent options that the container uses but its image does not support."""
    missing = _find_missing_features(container.image)
    used = [name for feature in missing for name in _list_used_command_or_flags(feature, container.command_line)]
    options = [option for feature in missing for option in feature.get("options", ())]
    configured = _read_agent_options(container, documents) if options else set()
    for option in options:
        if option in configured:
            path = _find_extra_config_path(container, option, merged)
            if path:
                yield _report_unsupported_agent_option(container, option, path, merged)
            else:
                used.append(option)
    if used:
        path, spans = _locate_image(container, merged)
        key = format_path(path)
        hint = image_hints.suggest_images(merged.effective, [key]) if key in image_versions.IMAGE_KEYS else ""
        yield _report_incompatible_image(
            container, used, path, spans, hint or "use an image that matches the chart's Consul version"
        )


@cache
def _find_missing_features(image: str) -> Sequence[Mapping[str, Any]]:
    """Return the features in `_image_features.yaml` that an image lacks, or [] if the image version is unknown."""
    kind, tag = image_versions.find_image_kind_name(image), image_name.get_tag(image)
    if kind is None or not image_versions.is_release_tag(tag):
        return []
    version = image_versions.parse_version(tag)
    features = bundle.load_table("image_features")[kind]["features"]
    return [row for row in features if version < image_versions.select_threshold_version(row["since"], version)]


def _has_known_features(image: str) -> bool:
    """Return whether the tag determines the image's features.

    A digest overrides the tag, and a patch release that was not checked may have backports.
    """
    version = image_versions.parse_version(image_name.get_tag(image))
    newest_checked = bundle.load_table("image_features")[image_versions.find_image_kind_name(image)]["newest_checked"]
    checked_versions = map(image_versions.parse_version, newest_checked)
    is_unchecked = any(checked[:2] == version[:2] and checked < version for checked in checked_versions)
    return "@" not in image and not is_unchecked


def _list_used_command_or_flags(feature: Mapping[str, Any], command_line: str) -> list[str]:
    """List the feature's command or flags that appear in a command line, formatted for a message."""
    command = feature.get("command")
    if command and not re.search(rf"consul-k8s-control-plane\s+{command}(?![\w-])", command_line):
        return []
    if command and "flags" not in feature:
        return [f"the command {command}"]
    flags = feature.get("flags", ())
    return [f"-{flag}" for flag in flags if re.search(rf"(?:^|\s)['\"]?--?{flag}(?![\w-])", command_line)]


def _read_agent_options(container: _Container, documents: Sequence[Document]) -> set[str]:
    """Return the agent options set by `-hcl` flags and mounted JSON files. The set is empty for other containers."""
    if not re.search(r"\bconsul\s+agent\b", container.command_line):
        return set()
    options = {name for line in container.command_line.splitlines() if "-hcl=" in line for name in _iter_hcl_keys(line)}
    mounted = {as_map(mount).get("name") for _, mount in iter_list_items(container.spec, "volumeMounts")}
    volumes = [
        volume for _, volume in iter_list_items(container.pod, "volumes") if as_map(volume).get("name") in mounted
    ]
    config_maps = [get_map(volume, "configMap").get("name") for volume in volumes]
    for document in documents:
        if document.kind == "ConfigMap" and document.name in config_maps:
            options.update(name for text in get_map(document.head, "data").values() for name in _list_json_keys(text))
    return options


def _iter_hcl_keys(text: str) -> Iterator[str]:
    """Yield the dotted name of each block and attribute, such as `ports` and `ports.grpc` for `ports { grpc = 1 }`."""
    blocks: list[str] = []
    for key, opening, closing in re.findall(r"(?<![\w$-])(\w+) (?:(?:= )?(\{)|=)|(?<![A-Z])(\})", text):
        if closing:
            blocks = blocks[:-1]
            continue
        yield ".".join((*blocks, key))
        if opening:
            blocks.append(key)


def _list_json_keys(text: Any) -> list[str]:
    """Return the dotted name of every key in a JSON string, or [] if the JSON is invalid."""
    try:
        config = json.loads(str(text))
    except (ValueError, RecursionError):
        # the rule extra-config-not-json reports it
        return []
    return [_format_option_name(path) for path, _ in tree.walk_tree(config)]


def _format_option_name(path: KeyPath) -> str:
    """Return an option's dotted name. The agent accepts a list of sections wherever it accepts a section."""
    return ".".join(key for key in path if isinstance(key, str))


def _find_extra_config_path(container: _Container, option: str, merged: MergedValues) -> KeyPath:
    """Return the path of an option in the `extraConfig` of the container's component; () if it is not there."""
    config_path = (container.document.template.partition("-")[0], "extraConfig")
    paths = (
        path
        for path, _ in tree.walk_tree(tree.get_value(merged.user, config_path))
        if _format_option_name(path) == option
    )
    return next(((*config_path, *path) for path in paths), ())


def _report_unsupported_agent_option(
    container: _Container, option: str, path: KeyPath, merged: MergedValues
) -> Finding:
    """Return the finding for an `extraConfig` option that the container's Consul version does not support."""
    features = bundle.load_table("image_features")["consul"]["features"]
    since = next(row["since"][-1] for row in features if option in row["options"])
    hint = remove(path).with_suffix(f" until the agents run Consul {since} or later")
    return _report_incompatible_image(container, [option], path, values.find_key_spans(path, merged.sources), hint)


def _locate_image(container: _Container, merged: MergedValues) -> tuple[KeyPath, tuple[Span, ...]]:
    """Return the path and location of the value that sets a container's image, ignoring the image's registry."""
    document, image = container.document, container.image
    # a component's own image overrides the global one
    for key in reversed(image_versions.IMAGE_KEYS):
        path = tuple(key.split("."))
        pinned = str(tree.get_value(merged.effective, path))
        is_same_kind = image_versions.find_image_kind(pinned) is image_versions.find_image_kind(image)
        if path in document.reads and is_same_kind and image_name.get_tag(pinned) == image_name.get_tag(image):
            return path, values.find_key_spans(path, merged.sources)
    return origin.find_field_origin(document, (*container.path, "image"), image, merged)


def _report_incompatible_image(
    container: _Container, features: Sequence[str], path: KeyPath, spans: tuple[Span, ...], hint: Hint | str
) -> Finding:
    """Return the finding for an image that lacks `features`. It is only a warning if the tag is inconclusive."""
    omitted = len(features) - _MAX_LISTED_FEATURES
    listed = join_words([*features[:_MAX_LISTED_FEATURES], f"{omitted} more"] if omitted > 0 else features)
    workload = mask_placeholders(f"{container.document.kind}/{container.document.name}")
    if _has_known_features(container.image):
        message = f"{workload} will not start: {container.image} does not support {listed}"
        return Finding("incompatible-image", message, path=path, spans=spans, hint=hint)
    message = f"{workload} may not start: {container.image} probably does not support {listed}"
    return Finding("incompatible-image", message, "unwise", path=path, spans=spans, hint=hint)
