"""Command output: the result goes to standard output or a file, and messages go to standard error."""

import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import Any, NamedTuple, TextIO

import click

from chartgen.findings import Finding
from chartgen.report import formats, terminal, text
from chartgen.secrets.findings import redact_findings
from chartgen.values.user_text import replace_nonprintable


class Output(NamedTuple):
    """The output options of a command."""

    format: str = "text"
    # the file that receives the result; None means standard output
    file: str | None = None
    quiet: bool = False
    verbose: bool = False
    color: str = "auto"
    # collects the parts of the result inside `buffer_result`
    parts: list[str] | None = None

    def write(self, text: str) -> None:
        """Write text to standard output or the output file. Inside `buffer_result`, file output is buffered.

        Raise OSError if the file cannot be written.
        """
        if self.file is None:
            sys.stdout.write(text)
        elif self.parts is not None:
            self.parts.append(text)
        else:
            # imported lazily: most runs print their result
            from chartgen.values.writing import write_file

            # the file may be a pipe whose reader stops early, such as `head`
            with suppress(BrokenPipeError):
                write_file(self.file, text.encode(errors="surrogateescape"))

    @contextmanager
    def buffer_result(self) -> Iterator["Output"]:
        """Buffer the block's output, and write it to the output file in one step.

        Nothing is written if the block raises anything other than a usage error.
        """
        parts: list[str] = []
        try:
            yield self._replace(parts=parts)
        except click.ClickException:
            # a command may write its usage error as the report that was asked for
            self._write_parts(parts)
            raise
        self._write_parts(parts)

    def _write_parts(self, parts: Sequence[str]) -> None:
        if parts:
            self.write("".join(parts))

    def info(self, message: str) -> None:
        """Print a message to standard error unless --quiet is given."""
        if not self.quiet:
            print(message, file=sys.stderr)

    def detail(self, message: str) -> None:
        """Print a message to standard error if --verbose is given."""
        if self.verbose:
            print(message, file=sys.stderr)

    def write_findings(self, findings: Sequence[Finding]) -> None:
        """Write findings as the command's result. In text format, an empty list produces empty output."""
        if self.format != "text":
            self.write(formats.format_findings(self.format, findings))
        elif findings or self.file is not None:
            self.write(self._format_findings(findings, None if self.file else sys.stdout))

    def write_check_report(
        self,
        findings: Sequence[Finding],
        deployments: Sequence[Mapping[str, Any]] = (),
        manifests: Mapping[str, Any] | None = None,
    ) -> None:
        """Write the findings of `check`. JSON output also lists the deployments and summarizes any manifests."""
        if self.format == "json":
            self.write_json(findings, deployments=deployments, **({"manifests": manifests} if manifests else {}))
        else:
            self.write_findings(findings)

    def warn(self, findings: Sequence[Finding]) -> None:
        """Print findings to standard error. In a findings-only format such as SARIF, write them as the result."""
        if self.format in formats.FORMATS and self.format not in ("text", "json"):
            self.write_findings(findings)
        elif findings:
            sys.stderr.write(self._format_findings(findings, sys.stderr))

    def report_rejection(self, findings: Sequence[Finding]) -> None:
        """Print the findings that made a command fail, in the selected output format."""
        if self.format == "json":
            self.write_json(findings)
        else:
            self.warn(findings)

    def write_json(self, findings: Sequence[Finding], **result: Any) -> None:
        """Write the result and the findings as JSON."""
        # imported lazily: most runs print text
        from chartgen.report import json

        self.write(json.format_findings(redact_findings(findings), **result))

    def is_color_enabled(self) -> bool:
        """Return whether to write the result in color."""
        return self.file is None and terminal.is_color_enabled(sys.stdout, self.color)

    def get_width(self) -> int:
        """Return the width of the terminal."""
        return terminal.get_terminal_width(sys.stdout)

    def _format_findings(self, findings: Sequence[Finding], stream: TextIO | None) -> str:
        use_color = stream is not None and terminal.is_color_enabled(stream, self.color)
        return text.format_findings(
            redact_findings(findings), use_color=use_color, width=terminal.get_terminal_width(stream)
        )


def format_table(header: Sequence[str], rows: Sequence[Sequence[str]], width: int = 0) -> str:
    """Format rows as aligned columns under a header. Lines are truncated to `width` if it is given.

    Column N is padded to at most 64 / N characters. Longer cells are not truncated.
    """
    rows = [[replace_nonprintable(cell) for cell in row] for row in rows]
    columns = list(zip(header, *rows, strict=True))[:-1]
    widths = [max(len(cells[0]), min(max(map(len, cells)), 64 // number)) for number, cells in enumerate(columns, 1)]
    lines = []
    for row in (header, *rows):
        line = "  ".join(
            [*(f"{cell:<{column_width}}" for cell, column_width in zip(row, widths, strict=False)), row[-1]]
        ).rstrip()
        lines.append(line if not width or len(line) <= width else line[: width - 1].rstrip() + "…")
    return "\n".join(lines)


def format_chart_counts(counts: Mapping[str, int], rejected: Sequence[str]) -> str:
    """Summarize the number of charts, in total and by status, and list the rejected charts."""
    total = sum(counts.values())
    breakdown = ", ".join(f"{number} {status}" for status, number in counts.items() if number)
    line = f"{total} chart{'s' * (total != 1)}" + (f": {breakdown}" if breakdown else "")
    return line + (f"\nrejected: {', '.join(rejected)}" if rejected else "")
