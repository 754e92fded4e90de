"""Detect values that the Consul release may share with other resources, such as a Terraform variable.

Reading the deployments again cannot show what an edit does to other resources, so such text is never edited.
"""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from chartgen.discovery import classify
from chartgen.discovery.declarations import TERRAFORM_SUFFIXES
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.snapshot import Snapshot
from chartgen.findings import Fix, Span
from chartgen.rewrite.span_edits import is_whole_file
from chartgen.values.source import Source

SHARED_FILE = "the release of another chart also reads the file"
_BLOCK_HEADER = re.compile(r'(?P<kind>locals|variable|module|resource|data|output)\b[ "]*(?P<label>[\w-]*).*\{')
_ATTRIBUTE = re.compile(r"(?P<margin>[ \t]*)(?P<name>[\w-]+)[ \t]*=(?!=)")
_TYPE = r"(?:optional|string|number|bool|any|list|map|set|object|tuple)\b"
# the `name` and `value` of an assignment are at most this many lines apart
_MAX_ASSIGNMENT_LINES = 2
# how many variables and locals a value is followed through
_MAX_REFERENCES = 8


def find_read_only_files(snapshot: Snapshot) -> dict[str, str]:
    """Return the deployment files that must not be edited, mapped to the reason."""
    reasons = dict.fromkeys(snapshot.discovery.shared_files, SHARED_FILE)
    for name in {name for deployment in snapshot.discovery.deployments for name in deployment.files}:
        if Path(name).is_symlink():
            target = snapshot.repository.normalize(Path(name).parent / Path(name).readlink())
            reasons |= dict.fromkeys((name, target), "the file is read through a symlink")
        elif classify.is_chart_defaults_file(Path(name)):
            reasons[name] = "the file holds the defaults of the chart in its directory"
    return reasons


def explain_other_use(repository: Repository, source: Source, fix: Fix, span: Span) -> str:
    """Return why editing the text at `span` may affect something other than `source`, or "" if it cannot."""
    if span.source.endswith(TERRAFORM_SUFFIXES):
        return _explain_terraform_use(repository, fix, span)
    if is_whole_file(source):
        return ""
    key = source.spans.get(fix.path, span)
    if {span.source, key.source} != {source.name} or abs(span.line - key.line) > _MAX_ASSIGNMENT_LINES:
        return "the value is a template input, which may be used elsewhere"
    parents = _iter_enclosing_lines(_read_lines(repository, span.source)[: span.line])
    if any(re.search(r"(?:^|[:-] +)&\S+", line) for line in parents):
        return "the value is inside a YAML anchor, which may be used elsewhere"
    return ""


def _read_lines(repository: Repository, name: str) -> list[str]:
    return (repository.read_text(name) or "").split("\n")


def _iter_enclosing_lines(lines: Sequence[str]) -> Iterator[str]:
    """Yield the last line and each less indented line that encloses it, innermost first and without indentation."""
    limit = len(lines[-1]) + 1
    for line in reversed(lines):
        if (content := line.lstrip()) and not content.startswith("#") and len(line) - len(content) < limit:
            limit = len(line) - len(content)
            yield content


def _explain_terraform_use(repository: Repository, fix: Fix, span: Span) -> str:
    """Return why other Terraform code may depend on the text at `span`, or "" if none does.

    Follow the value through variables and locals, each of which must have exactly one reference.
    """
    name, number = span.source, span.line
    for _ in range(_MAX_REFERENCES):
        if (definition := _find_enclosing_definition(repository, name, number)) is None:
            return ""
        directory, reference = definition
        # a reference to another attribute of the same object, such as `var.consul.version`, does not read the text
        words = re.findall(r"[\w-]+", " ".join(_iter_enclosing_lines(_read_lines(repository, name)[:number])))
        attribute = rf"\.(?:{'|'.join(words)})(?![\w-])"
        uses = _search_module(repository, directory, rf"(?<![\w.]){re.escape(reference)}(?:{attribute}|(?![\w.-]))")
        if len(uses) != 1:
            return f"the value is part of {reference}, which may be used elsewhere"
        declaration = rf"(?<![\w-]){re.escape(str(fix.path[-1]))}\s*=\s*{_TYPE}"
        if fix.action != "replace" and _search_module(repository, directory, declaration):
            return "a variable's type declares the key"
        name, number = uses[0]
    return "the value passes through too many variables"


def _find_enclosing_definition(repository: Repository, name: str, number: int) -> tuple[str, str] | None:
    """Return the module directory and name, such as `var.replicas`, of the definition that contains a line.

    Return None for a line in a resource or data source.
    """
    lines, directory = _read_lines(repository, name), get_directory(name)
    start = next((index for index in reversed(range(number)) if _BLOCK_HEADER.match(lines[index])), 0)
    header = _BLOCK_HEADER.match(lines[start])
    kind = header["kind"] if header else "tfvars"
    if header and kind in ("variable", "output"):
        return directory, f"{'var' if kind == 'variable' else 'output'}.{header['label']}"
    attributes = [match for line in lines[start:number] if (match := _ATTRIBUTE.match(line))]
    if kind in ("resource", "data"):
        return None
    # the last of the least indented attributes
    attribute = min(reversed(attributes), key=lambda match: len(match["margin"]))["name"] if attributes else "*"
    if kind == "module" and (path := re.search(r'(?m)^\s*source\s*=\s*"([^"]*)"', "\n".join(lines[start:]))):
        directory = repository.resolve(directory, path[1]) or directory
    return directory, f"{'local' if kind == 'locals' else 'var'}.{attribute}"


def _search_module(repository: Repository, directory: str, pattern: str) -> list[tuple[str, int]]:
    """Return (file, line number) for each non-comment line in a Terraform module that matches `pattern`."""
    return [
        (name, number)
        for name in repository.list_directory(directory)
        if name.endswith(TERRAFORM_SUFFIXES)
        for number, line in enumerate(_read_lines(repository, name), 1)
        if re.search(pattern, line) and not line.lstrip().startswith(("#", "//"))
    ]
