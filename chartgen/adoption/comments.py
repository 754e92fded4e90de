"""Collect the YAML and HCL comments above and beside a deployment's values."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field

from chartgen.discovery.deployment import Deployment
from chartgen.discovery.repository import Repository
from chartgen.findings import KeyPath, Span
from chartgen.secrets.search import find_secrets
from chartgen.values import iter_strings
from chartgen.values.source import Source

_WHOLE_LINE = re.compile(r"\s*(?:#|//) ?(.*)")
# after a key or value: its closing quotes and brackets, or the start of a block
_TRAILING = re.compile(r"""(?:[\s"':=,{}\[\]()]|[|>][-+\d]*|&\S+)*?\s(?:#|//) ?(.*)""")
# the line that opens the block of an assignment
_OPENER = re.compile(r"\s*(?:set\w*\s*)?\{\s*")


@dataclass
class Comments:
    """The comments of one key, without their `#`."""

    above: list[str] = field(default_factory=list)
    beside: list[str] = field(default_factory=list)


def collect_comments(deployment: Deployment, repository: Repository) -> dict[KeyPath, Comments]:
    """Return a deployment's comments by key path, omitting comments that contain secrets.

    The path `()` holds the comments at the end of a values file.
    """
    comments: dict[KeyPath, Comments] = defaultdict(Comments)
    secrets = [secret for layer in deployment.layers for secret in layer.secrets]
    secrets += [secret.text for layer in deployment.layers for secret in find_secrets(layer.source.data)]
    seen: set[tuple[str, int]] = set()
    for layer in deployment.layers:
        for path, is_above, span, text in _iter_comments(layer.source, repository):
            is_secret = any(secret in text for secret in secrets) or any(find_secrets(text))
            # the path of an editor's schema is relative to the old file
            if (span.source, span.line) not in seen and not is_secret and "yaml-language-server:" not in text:
                seen.add((span.source, span.line))
                (comments[path].above if is_above else comments[path].beside).append(text.rstrip())
    return comments


def _iter_comments(source: Source, repository: Repository) -> Iterator[tuple[KeyPath, bool, Span, str]]:
    """Yield (key path, is above the key, location, text) for each comment in a source."""
    # lines of a block scalar may look like comments
    content = {line.strip() for _, text in iter_strings(source.data) if "\n" in text for line in text.splitlines()}
    paths = [path for path, _ in source.edits] or [*source.spans]
    for path, key in ((path, source.spans[path]) for path in paths if source.spans.get(path, Span("", 0, 0)).line):
        lines = (repository.read_text(key.source) or "").split("\n")
        has_opener = bool(source.edits) and key.line > 1 and _OPENER.fullmatch(lines[key.line - 2]) is not None
        for number, text in _read_comments_above(lines, key.line - has_opener, content):
            yield path, True, key._replace(line=number), text
        for span in (key, source.value_spans.get(path, key)):
            if span.source == key.source and (match := _TRAILING.fullmatch(span.text, span.end_column - 1)):
                yield path, False, span, match[1]
    if not source.is_embedded:
        for number, text in _read_comments_above(source.lines, len(source.lines) + 1, content):
            yield (), True, Span(source.name, number, 1), text


def _read_comments_above(lines: Sequence[str], number: int, content: set[str]) -> list[tuple[int, str]]:
    """Return (line number, text) for each comment directly above line `number`, omitting comments with secrets."""
    comments = []
    for index in reversed(range(min(number - 1, len(lines)))):
        line = lines[index].strip()
        if (match := _WHOLE_LINE.fullmatch(line)) and line not in content:
            comments.append((index + 1, match[1]))
        elif line not in ("", "---"):
            break
    # a secret may span several lines, such as a private key that is commented out
    block = "\n".join(text for _, text in reversed(comments))
    hidden = [part for secret in find_secrets(block) for part in secret.text.split()]
    return [(number, text) for number, text in reversed(comments) if not any(part in text for part in hidden)]
