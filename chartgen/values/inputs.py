"""Load the values given on the command line: files first, then `--set` flags in Helm's order."""

import os
import re
from collections.abc import Callable, Iterable
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from chartgen import values
from chartgen.findings import Finding, KeyPath, Rejected, Span
from chartgen.values import files, source
from chartgen.values.findings import reject
from chartgen.values.source import Source

if TYPE_CHECKING:
    from chartgen.values.set_flag import FlagKind

# Helm applies the flags in this order, regardless of their order on the command line
FLAGS: "tuple[FlagKind, ...]" = ("set-json", "set", "set-string", "set-file", "set-literal")


class LoadedValues(NamedTuple):
    """The result of loading values files and flags."""

    # the loaded sources, in merge order
    sources: tuple[Source, ...]
    # the findings for inputs that failed to load
    findings: tuple[Finding, ...] = ()
    # the paths of the unreadable values if all other values were read; otherwise None
    unreadable_paths: frozenset[KeyPath] | None = None


def load_sources(readers: Iterable[Callable[[], Source]]) -> LoadedValues:
    """Call each reader; return the loaded sources and the findings of the readers that failed."""
    sources: list[Source] = []
    findings: list[Finding] = []
    for read in readers:
        try:
            sources.append(read())
        except Rejected as rejected:
            findings += rejected.diagnostics
    return LoadedValues(tuple(sources), tuple(findings))


class ValuesArguments(NamedTuple):
    """The values files and `--set` flags of a command line.

    Later files override earlier files, and flags override files.
    """

    # file paths; `-` is standard input
    files: tuple[str, ...] = ()
    # the kind and the argument of each flag
    flags: "tuple[tuple[FlagKind, str], ...]" = ()

    def load_inputs(self, *, expected: bool = False) -> LoadedValues:
        """Load each file and flag as a source.

        Warn about a pipe without values and, with `expected`, about a command line that specifies no values.
        """
        if expected and self == ValuesArguments():
            warning = _make_no_values_warning("no values file given", "", _suggest_values_source())
            return LoadedValues((source.Source("defaults", {}, warnings=(warning,)),))
        loaded = load_sources(partial(self._read_file, number) for number in range(len(self.files)))
        for kind, text in self.flags:
            # imported lazily: most runs read only files
            from chartgen.values import set_flag

            # a flag changes the values before it
            flag = load_sources([partial(set_flag.parse_set_flag, kind, text, values.merge_sources(loaded.sources))])
            loaded = LoadedValues((*loaded.sources, *flag.sources), (*loaded.findings, *flag.findings))
        return loaded

    def _read_file(self, index: int) -> Source:
        """Load the values file at `index`, adding a warning if the file is an empty pipe."""
        path = self.files[index]
        if path == "-" and path in self.files[:index]:
            reject("stdin-twice", "standard input can be read only once", "<stdin>")
        loaded = source.read_file(path)
        warning = (
            _check_empty_pipe(path, is_only_source=self == ValuesArguments((path,)))
            if not loaded.data and files.is_pipe(path)
            else None
        )
        return loaded._replace(warnings=(*loaded.warnings, warning)) if warning is not None else loaded


def _check_empty_pipe(path: str, *, is_only_source: bool) -> Finding | None:
    """Return a warning if a pipe is empty or contains only null. An empty map is accepted."""
    text = re.sub(rb"(?m)^\s*#.*$", b"", files.read_input(path)).strip().removeprefix(b"---").strip()
    name = files.get_display_name(path)
    if not text:
        return _make_no_values_warning(
            f"{name} is empty", name, "check the output of the command before the pipe", is_only_source=is_only_source
        )
    if text in (b"null", b"~"):
        hint = "check the query: yq and jq print null for a path that does not exist"
        return _make_no_values_warning(f"{name} is null", name, hint, is_only_source=is_only_source)
    return None


def _make_no_values_warning(reason: str, name: str, hint: str, *, is_only_source: bool = True) -> Finding:
    """Return the warning for a source without values."""
    consequence = "using the defaults (one server, no TLS, no ACLs)" if is_only_source else "it sets no values"
    return Finding("no-values", f"{reason}; {consequence}", spans=(Span(name, 0, 0),) if name else (), hint=hint)


def _suggest_values_source() -> str:
    """Return the hint for a command line that specifies no values."""
    if Path("chartgen.yaml").is_file():
        return "chartgen.yaml lists no charts; add a chart under `charts`, or pass a values file with -f"
    if Path("chartgen.yml").is_file():
        return "rename chartgen.yml to chartgen.yaml"
    cwd = Path.cwd()
    for directory in (*cwd.parents, *sorted(path.parent for path in cwd.glob("*/chartgen.yaml"))):
        if (directory / "chartgen.yaml").is_file():
            return f"found chartgen.yaml in {os.path.relpath(directory)}; run the command from that directory"
    return "pass a values file with -f"
