"""Rewrite a chart's image references to use a mirror (`--mirror`) or to pin digests (`--digests`).

Images that come from values are rewritten in the values, so that everything derived from them changes too. Images that
appear only in templates are rewritten in the rendered objects.
"""

import hashlib
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from chartgen import values
from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.kubernetes import images
from chartgen.kubernetes.image_name import parse_image_reference
from chartgen.kubernetes.images import ImageOccurrence
from chartgen.render.document import ChangedField, Document
from chartgen.schema import suggest
from chartgen.transforms.patch_files import create_input_error
from chartgen.values import files, source
from chartgen.values.placeholders import PLACEHOLDER, PLACEHOLDER_START
from chartgen.values.source import Source

_DIGEST = r"sha256:[0-9a-f]{64}"
_EXAMPLE = "hashicorp/consul:2.1.1: sha256:… (64 hexadecimal digits)"
# how many characters of a digest are shown
_SHORT_DIGEST_LENGTH = len("sha256:") + 12
# registry, repository, tag
_ImageKey = tuple[str, str, str]


class DigestsFile(NamedTuple):
    """A parsed `--digests` file."""

    source: Source
    # for each image (registry, repository, tag), its digest and its key in the file
    entries: Mapping[_ImageKey, tuple[str, str]]
    # the digest of the file itself
    sha256: str


class ImageRewrite(NamedTuple):
    """The options for renaming images: a mirror, digests, or both."""

    mirror: str = ""
    digests: DigestsFile | None = None
    # when a chart is recompiled, the new name that the original build gave each image, by old name
    known: Mapping[str, str] = {}
    # the flags of that build that produced `known`
    known_flags: tuple[str, ...] = ()

    @property
    def flags(self) -> tuple[str, ...]:
        mirror = ("--mirror", self.mirror) if self.mirror else ()
        digests = ("--digests", f"sha256:{self.digests.sha256}") if self.digests is not None else ()
        return self.known_flags or (*mirror, *digests)


class ImageRewriteResult(NamedTuple):
    """The result of renaming the images in a chart's objects."""

    documents: tuple[Document, ...]
    # the new name of each renamed image, by its old name
    names: Mapping[str, str]
    findings: tuple[Finding, ...]


def validate_mirror(text: str) -> str:
    """Validate a mirror (a registry with an optional path) and return it without trailing slashes.

    Raise `ValueError` if it is invalid.
    """
    bare = text.rstrip("/")
    if "://" in bare:
        raise ValueError(f"specify the registry without {bare.partition('://')[0]}://")
    parts = parse_image_reference(f"{bare}/a")
    if not bare or parts is None or parts.tag or not parts.registry:
        raise ValueError(
            "expected a host with a dot or port, and an optional path, such as registry.example.com/mirror"
        )
    return bare


def read_digests(path: str) -> DigestsFile:
    """Read a YAML or JSON file that maps tagged images to digests. Raise `Rejected` with all errors in it."""
    data = files.read_input(path)
    parsed = source.read_text(data, path)
    digests: dict[_ImageKey, tuple[str, str]] = {}
    errors: list[Finding] = []
    for key, digest in parsed.data.items():
        parts = parse_image_reference(key)
        if parts is None or parts.digest:
            errors.append(
                create_input_error(
                    parsed, (key,), "key must be an image name with a tag", "bad-digests", expected=_EXAMPLE
                )
            )
        elif not isinstance(digest, str) or not re.fullmatch(_DIGEST, digest):
            message, found_text = f"invalid digest for {key}", str(digest)[:100]
            errors.append(
                create_input_error(parsed, (key,), message, "bad-digests", found=found_text, expected=_EXAMPLE)
            )
        elif (other := digests.get((*parts.qualified_name, parts.tag))) and other[0] != digest:
            message = f"{key} is the same image as {other[1]}, but has a different digest"
            errors.append(
                create_input_error(parsed, (key,), message, "bad-digests", expected="one digest for each image")
            )
        else:
            digests[(*parts.qualified_name, parts.tag)] = (digest, key)
    if errors:
        raise Rejected(errors)
    return DigestsFile(parsed, digests, hashlib.sha256(data).hexdigest())


class _ImageRenamer:
    """A helper that computes the mirrored and pinned name of each image, and records the original names."""

    def __init__(self, renaming: ImageRewrite) -> None:
        self.renaming = renaming
        self.original_names: dict[str, set[str]] = {}

    def apply_mirror(self, image: str) -> str:
        """Return the image's name in the mirror. A new name recorded by an earlier build takes precedence."""
        known_name = self.renaming.known.get(image)
        if known_name is not None:
            return known_name
        host, parts = self.renaming.mirror, parse_image_reference(image)
        if not host or parts is None or image.startswith(f"{host}/"):
            return image
        registry, _, path = host.partition("/")
        _, repository = parts.qualified_name
        mirror_repository = f"{path}/{repository}" if path else repository
        return str(parts._replace(registry=registry, repository=mirror_repository))

    def apply_digest(self, image: str, original: str) -> str:
        """Return the image pinned to its digest, or unchanged if it is already pinned or not in the digests file.

        The digests file may list the image under its `original` name or its mirrored name.
        """
        parts, entry = parse_image_reference(image), self.find_digest(original, image)
        return str(parts._replace(digest=entry[0])) if parts and entry and not parts.digest else image

    def find_digest(self, *names: str) -> tuple[str, str] | None:
        """Return the (digest, key) entry for the first of `names` listed in the digests file, or None."""
        listed = self.renaming.digests.entries if self.renaming.digests is not None else {}
        known = (
            listed.get((*parts.qualified_name, parts.tag))
            for parts in map(parse_image_reference, names)
            if parts is not None
        )
        return next(filter(None, known), None)

    def locate_digest(self, image: str) -> Span | None:
        """Return the location of an image in the digests file, or None if the image is not listed."""
        entry, digests = self.find_digest(image, self.apply_mirror(image)), self.renaming.digests
        return digests.source.spans[(entry[1],)] if entry and digests else None

    def rename_and_record(self, image: str) -> str:
        """Return and record an image's new name. A name that depends on install-time values is unchanged."""
        if PLACEHOLDER_START in image:
            return image
        new_name = self.apply_digest(self.apply_mirror(image), image)
        if new_name != image:
            self.original_names.setdefault(new_name, set()).add(image)
        return new_name


def rewrite_images_in_values(effective: Mapping[str, Any], renaming: ImageRewrite) -> tuple[Source, ...]:
    """Return the renamed images in the effective values, as sources that override all others.

    A mirrored name is attributed to the flag, and a pinned name to its line in the digests file.
    """
    renamer, spans = _ImageRenamer(renaming), dict[KeyPath, Span]()

    def rename_occurrence(use: ImageOccurrence) -> str:
        mirrored = renamer.apply_mirror(use.image)
        pinned = renamer.apply_digest(mirrored, use.image)
        if pinned != mirrored and (span := renamer.locate_digest(use.image)):
            spans[use.path] = span
        return pinned

    new_values = images.rewrite_image_strings(effective, rename_occurrence)
    mirrored = tuple((path, text) for path, text in new_values.items() if path not in spans)
    pinned = tuple((path, text) for path, text in new_values.items() if path in spans)
    file = renaming.digests.source.name if renaming.digests is not None else ""
    sources = (Source(f"--mirror {renaming.mirror}", {}, edits=mirrored), Source(file, {}, spans, edits=pinned))
    return tuple(source for source in sources if source.edits)


def map_original_image_names(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, tuple[str, ...]]:
    """Map the new name of each image that was renamed in the values to its old names."""
    names: dict[str, set[str]] = {}
    for new, old in zip(images.find_images(after), images.find_images(before), strict=True):
        if new.image != old.image:
            names.setdefault(new.image, set()).add(old.image)
    return {new: tuple(sorted(old)) for new, old in names.items()}


def rewrite_images_in_documents(
    documents: Sequence[Document], renaming: ImageRewrite, old: Mapping[str, Sequence[str]], sources: Sequence[Source]
) -> ImageRewriteResult:
    """Rename the images in rendered objects. `old` maps the names already rewritten in the values to their old names.

    Report images whose new names collide, whose digest is missing from the digests file or contradicts it, or whose
    name is known only at install time.
    """
    renamer = _ImageRenamer(renaming)
    for new, before in (*old.items(), *((new, (before,)) for before, new in renaming.known.items())):
        renamer.original_names.setdefault(new, set()).update(before)
    new_documents: list[Document] = []
    objects_by_image: dict[str, list[str]] = {}
    for document in documents:
        data = images.replace_images(document.head, lambda use: renamer.rename_and_record(use.image))
        marks: list[ChangedField] = []
        for use in images.find_images(data):
            if use.image in renamer.original_names:
                marks.append(
                    ChangedField(
                        use.path, *_attribute_rename(renamer, min(renamer.original_names[use.image]), use.image)
                    )
                )
            objects_by_image.setdefault(use.image, []).append(
                f"{document.kind}/{PLACEHOLDER.sub('RELEASE', document.name)}"
            )
        if marks:
            document = replace(document, head=data, changed_fields=(*document.changed_fields, *marks))
        new_documents.append(document)
    findings = [] if renaming.known else [*_check_renamed_images(objects_by_image, renamer, sources)]
    renamed = renaming.known or {
        before: new for new in sorted(objects_by_image) for before in sorted(renamer.original_names.get(new, ()))
    }
    return ImageRewriteResult(tuple(new_documents), dict(sorted(renamed.items())), tuple(findings))


def _attribute_rename(renamer: _ImageRenamer, old: str, new: str) -> tuple[str, Span | None]:
    """Return a label for the flag or digests file line that renamed an image, and the line's span if any."""
    renaming = renamer.renaming
    if renaming.known_flags:
        return format_rewrite_flags(old, new, renaming.known_flags), None
    if span := renamer.locate_digest(old):
        return f"{span.source}:{span.line}", span
    return (f"--mirror {renaming.mirror}" if renaming.mirror else "image names recorded in the chart", None)


def format_rewrite_flags(old: str, new: str, flags: Sequence[str]) -> str:
    """Format the `chartgen build` flags that gave an image its new name, with their arguments."""
    before, after = parse_image_reference(old), parse_image_reference(new)
    pinned = before is not None and after is not None and bool(after.digest) and not before.digest
    moved = before is None or after is None or before._replace(digest="") != after._replace(digest="")
    arguments = dict(zip(flags[::2], flags[1::2], strict=False))
    used = [flag for flag, is_used in (("--mirror", moved), ("--digests", pinned)) if is_used and flag in arguments]
    return " ".join(f"{flag} {abbreviate_digest(arguments[flag])}" for flag in used or arguments)


def abbreviate_digest(text: str) -> str:
    """Abbreviate a digest; return any other string unchanged."""
    return f"{text[:_SHORT_DIGEST_LENGTH]}…" if re.fullmatch(_DIGEST, text) else text


def _check_renamed_images(
    objects_by_image: Mapping[str, Sequence[str]], renamer: _ImageRenamer, sources: Sequence[Source]
) -> Iterator[Finding]:
    """Report images with an install-time name, a name collision in the mirror, or a missing or conflicting digest."""
    digests = renamer.renaming.digests
    own_sources = (f"--mirror {renamer.renaming.mirror}", digests.source.name if digests is not None else "")
    user_sources = [candidate for candidate in sources if candidate.name not in own_sources]
    for image, objects in sorted(objects_by_image.items()):
        old = sorted(renamer.original_names.get(image, ()))
        original = old[0] if old else image
        value_path = next(
            (value_path for name in (*old, image) if (value_path := _find_image_value_path(name, user_sources))), ()
        )
        spans = values.find_value_spans(value_path, user_sources) if value_path else ()
        if PLACEHOLDER_START in image:
            message = "image was not rewritten because its name is known only at install time"
            text = f"{PLACEHOLDER.sub('…', image)} in {objects[0]}"
            yield Finding("image-not-renamed", message, path=value_path, spans=spans, found=text)
            continue
        repositories = {parts.qualified_name if (parts := parse_image_reference(name)) else name for name in old}
        if renamer.renaming.mirror and len(repositories) > 1:
            message = f"{' and '.join(old)} map to the same repository in {renamer.renaming.mirror}"
            yield Finding("mirror-clash", message, path=value_path, spans=spans, found=image)
        if digests is None:
            continue
        parts = parse_image_reference(image)
        entry = renamer.find_digest(original, image)
        if entry is not None and parts is not None and parts.digest != entry[0]:
            message = f"{original} has a different digest in {digests.source.name}"
            all_spans = (*spans, digests.source.spans[(entry[1],)])
            yield Finding(
                "digest-contradicts", message, path=value_path, spans=all_spans, found=parts.digest, expected=entry[0]
            )
        elif parts is None or not parts.digest:
            message = f"{digests.source.name} has no digest for {original}"
            all_spans = (Span(digests.source.name, 0, 0), *spans)
            hint = f"add the line {original}: sha256:…" + _suggest_similar_image(original, digests)
            yield Finding(
                "digest-missing",
                message,
                path=value_path,
                spans=all_spans,
                found=_format_object_names(objects),
                hint=hint,
            )


def _find_image_value_path(image: str, sources: Sequence[Source]) -> KeyPath:
    """Return the path of the user's value that specifies an image, or () if there is none."""
    return next((use.path for use in images.find_images(values.merge_sources(sources)) if use.image == image), ())


def _suggest_similar_image(image: str, digests: DigestsFile) -> str:
    """Return a hint suffix that names the most similar image in the digests file, or "" if no image is similar."""
    closest = suggest.find_closest_name(image, [key for _, key in digests.entries.values()])
    return f"; the most similar image in the file is {closest}" if closest else ""


def _format_object_names(objects: Sequence[str]) -> str:
    names = list(dict.fromkeys(objects))
    return ", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else "")
