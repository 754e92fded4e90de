"""Find container images in objects.

Images appear in containers and in volumes of type `image`. Programs that create pods themselves receive images through
flags, environment variables, annotations and configuration files.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from chartgen.findings import KeyPath, format_path
from chartgen.kubernetes.image_name import match_reference_at, parse_image_reference
from chartgen.values import tree
from chartgen.values.placeholders import PLACEHOLDER_END, PLACEHOLDER_START

# the pod spec lists whose items have images: the noun for an item, and the path of its image
_POD_LISTS: Mapping[str, tuple[str, KeyPath]] = {
    "containers": ("container", ("image",)),
    "initContainers": ("init container", ("image",)),
    "ephemeralContainers": ("ephemeral container", ("image",)),
    "volumes": ("volume", ("image", "reference")),
}
# fields that contain an image, such as `image`, `imageConsul` and `sidecarImage`, but not `imagePullPolicy`
_FIELD = r"image|image(?!Pull)[A-Z]\w*|[a-z]\w*Image"
# the same, and annotations such as `example.com/envoy-image`
_KEY = re.compile(rf"{_FIELD}|(?:.*[-_./])?(?:image|IMAGE)")
_FLAG = r"--?[a-z0-9-]*image"
# the patterns before and after an embedded image, as in `-consul-image=NAME`, `"image": "NAME"` and `image: NAME`
_EMBEDDED_PATTERNS = (
    # a placeholder after the name would belong to it
    (rf"(?<![^\s'\"=])({_FLAG})(?:=|\s+)['\"]?", rf"(?![{PLACEHOLDER_START}{PLACEHOLDER_END}\w/:@])"),
    (rf"\"({_FIELD})\"\s*:\s*\"", '"'),
    (rf"^[\s-]*({_FIELD})[ \t]*:[ \t]+['\"]?", r"['\"]?[ \t]*(?:#.*)?$"),
)


class ImageOccurrence(NamedTuple):
    """An image reference and its position in an object."""

    image: str
    # the path of the string that contains the image
    path: KeyPath
    # the image is the slice `[start:end]` of that string
    start: int
    end: int
    # a label for messages, such as `container consul` or `flag -consul-image`
    location: str


def find_images(data: Mapping[str, Any]) -> Iterator[ImageOccurrence]:
    """Yield every image in an object, in order. CRDs are skipped, because their images are only examples."""
    if data.get("kind") != "CustomResourceDefinition":
        yield from _iter_images(data, ())


def rewrite_image_strings(data: Any, rename: Callable[[ImageOccurrence], str]) -> dict[KeyPath, str]:
    """Rename each image with `rename`; return the strings that changed, by path."""
    changed: dict[KeyPath, str] = {}
    # replace from the end, so that earlier offsets in a string stay valid
    for occurrence in sorted(find_images(data), key=lambda occurrence: occurrence.start, reverse=True):
        name = rename(occurrence)
        if name != occurrence.image:
            text = changed[occurrence.path] if occurrence.path in changed else tree.get_value(data, occurrence.path)
            changed[occurrence.path] = text[: occurrence.start] + name + text[occurrence.end :]
    return changed


def replace_images(data: Any, rename: Callable[[ImageOccurrence], str]) -> Any:
    """Return `data` with each image renamed by `rename`. Unchanged subtrees are shared with the original."""
    for path, text in rewrite_image_strings(data, rename).items():
        data = tree.replace_value(data, path, text)
    return data


def _iter_images(data: Any, path: KeyPath) -> Iterator[ImageOccurrence]:
    """Yield the images in a map or list."""
    if isinstance(data, dict):
        for key, item in data.items():
            if isinstance(item, str):
                yield from _iter_entry_images(data, key, item, path)
            elif isinstance(item, list) and key in _POD_LISTS:
                yield from _iter_pod_list_images(item, (*path, key), *_POD_LISTS[key])
            elif isinstance(item, (dict, list)):
                yield from _iter_images(item, (*path, key))
    elif isinstance(data, list):
        previous: Any = None
        for index, item in enumerate(data):
            if not isinstance(item, str):
                yield from _iter_images(item, (*path, index))
            # a flag and its value may be two items
            elif (
                isinstance(previous, str) and re.fullmatch(_FLAG, previous) and parse_image_reference(item) is not None
            ):
                yield _make_occurrence(item, (*path, index), f"flag {previous}")
            else:
                yield from _iter_embedded_images(item, (*path, index))
            previous = item


def _iter_pod_list_images(
    items: Iterable[Any], path: KeyPath, kind: str, image_path: KeyPath
) -> Iterator[ImageOccurrence]:
    """Yield the images in the containers or volumes of a pod."""
    for index, item in enumerate(items):
        image = tree.get_value(item, image_path)
        if isinstance(image, str) and image:
            yield _make_occurrence(image, (*path, index, *image_path), f"{kind} {item.get('name', index)}")
            item = {key: value for key, value in item.items() if key != "image"}
        yield from _iter_images(item, (*path, index))


def _iter_entry_images(
    entries: Mapping[str, Any], key: Any, text: str, parent_path: KeyPath
) -> Iterator[ImageOccurrence]:
    """Yield the images in a string value of a map."""
    path = (*parent_path, key)
    if key == "value" and _is_image_variable(entries):
        yield _make_occurrence(text, path, f"variable {entries['name']}")
    elif _KEY.fullmatch(str(key)) and _is_likely_image(str(key), text):
        yield _make_occurrence(
            text, path, f"annotation {key}" if "annotations" in parent_path else f"field {format_path(path)}"
        )
    else:
        yield from _iter_embedded_images(text, path)


def _is_image_variable(entries: Mapping[str, Any]) -> bool:
    """Return whether a map is an EnvVar that holds an image, such as `{name: ENVOY_IMAGE, value: envoy:1.30}`."""
    is_named = re.fullmatch(r"(?:[A-Z0-9_]+_)?IMAGE", str(entries.get("name"))) is not None
    return is_named and parse_image_reference(str(entries["value"])) is not None


def _is_likely_image(key: str, text: str) -> bool:
    """Return whether the string under `key` looks like an image reference."""
    bare = text.replace(PLACEHOLDER_START, "").replace(PLACEHOLDER_END, "")
    # a single word is an image only under the key `image`
    return parse_image_reference(bare) is not None and (key == "image" or re.search(r"[/:]", text) is not None)


def _make_occurrence(text: str, path: KeyPath, location: str) -> ImageOccurrence:
    """Return an `ImageOccurrence` that spans the whole string."""
    return ImageOccurrence(text, path, 0, len(text), location)


def _iter_embedded_images(text: str, path: KeyPath) -> Iterator[ImageOccurrence]:
    """Yield the images in flags, JSON and YAML embedded in a string."""
    if "image" not in text and "Image" not in text:
        return
    embedded: list[ImageOccurrence] = []
    for before, after in _EMBEDDED_PATTERNS:
        for match in re.finditer(before, text, re.ASCII | re.MULTILINE):
            start = match.end()
            end = start + len(match_reference_at(text, start))
            if end > start and re.compile(after, re.ASCII | re.MULTILINE).match(text, end):
                location = f"flag {match[1]}" if match[1].startswith("-") else f"{match[1]} in {format_path(path)}"
                embedded.append(ImageOccurrence(text[start:end], path, start, end, location))
    yield from sorted(embedded, key=lambda occurrence: occurrence.start)
