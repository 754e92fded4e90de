"""Options that several commands have, and how a command gets their values."""

import functools
from collections.abc import Callable, Iterable, Sequence
from fnmatch import filter as matching
from pathlib import Path
from typing import Any, NamedTuple, TypeAlias

import click

from chartgen import project, rules
from chartgen.adjust import Alterations, images, patches
from chartgen.cli.command import reject_input_as_output
from chartgen.cli.exit_codes import exit_code
from chartgen.cli.output import Output
from chartgen.compiler.selection import Selection
from chartgen.findings import Rejected
from chartgen.findings.kinds import OLD_CODES
from chartgen.project import BuildFile
from chartgen.schema import releases, suggest
from chartgen.target import Candidate, Origin, names
from chartgen.target.names import NameRule
from chartgen.values.inputs import FLAGS, Inputs

Command: TypeAlias = Callable[..., int]


def grouped(**groups: Any) -> Callable[[Command], Command]:
    """Passes options to a command in groups: `grouped(choice=Choice)` passes those that are fields of the named tuple `Choice` as
    one parameter `choice`."""

    def decorate(command: Command) -> Command:
        @functools.wraps(command)
        def with_groups(**given: Any) -> int:
            values = {
                name: group(**{field: given.pop(field) for field in group._fields}) for name, group in groups.items()
            }
            return command(**values, **given)

        return with_groups

    return decorate


def with_options(command: Command, *options: Callable[[Command], Command]) -> Command:
    """The command with these options, which its help shows in this order."""
    for option in reversed(options):
        command = option(command)
    return command


def _use_release(context: click.Context, _: click.Parameter, release: str | None) -> None:
    if release is not None and release not in releases.all_releases():
        choices = ", ".join(map(repr, releases.all_releases()))
        raise click.BadParameter(
            f"{release!r} is not one of {choices}. {releases.describe_upgrade_path(release)}".rstrip()
        )
    context.with_resource(releases.use(release))


CONSUL = click.option(
    "--consul", metavar=f"[{'|'.join(releases.all_releases())}]", expose_value=False, callback=_use_release,
    shell_complete=lambda _, __, typed: [name for name in releases.all_releases() if name.startswith(typed)],
    help="The Consul version that the chart is for.  "
    f"[default: from chartgen.yaml, the input or the chart's previous version, otherwise {releases.newest().name}]",
)  # fmt: skip


def separated(_: click.Context, __: click.Parameter, given: tuple[str, ...]) -> tuple[str, ...]:
    """The arguments of an option that takes several, separated by commas, as Helm's -f does. File names may contain commas."""
    return tuple(part for text in given for part in ([text] if Path(text).exists() else text.split(",")))


def values_options(command: Command) -> Command:
    """Adds the options that name values, and the release of Consul that they are for. The command gets the values as `inputs`."""

    @functools.wraps(command)
    def with_inputs(files: tuple[str, ...], **given: Any) -> int:
        flags = tuple((kind, text) for kind in FLAGS for text in given.pop(kind.replace("-", "_")))
        return command(inputs=Inputs(files, flags), **given)

    return with_options(
        with_inputs,
        click.option(
            "-f", "--values", "files", multiple=True, metavar="FILE", type=click.Path(), callback=separated,
            help="A file of values; repeat it and the last wins; `-` is standard input.",
        ),
        _set_option("set", "KEY=VALUE", "One value, in Helm's --set syntax."),
        _set_option("set-string", "KEY=VALUE", "The same, always as text."),
        _set_option("set-json", "KEY=JSON", "The same, as JSON."),
        _set_option("set-file", "KEY=FILE", "The text of a file as a value."),
        _set_option("set-literal", "KEY=TEXT", "Text in which nothing is special."),
        CONSUL,
    )  # fmt: skip


def _set_option(name: str, metavar: str, text: str) -> Callable[[Command], Command]:
    return click.option(f"--{name}", multiple=True, metavar=metavar, help=text, shell_complete=_complete_assignment)


def _complete_assignment(_: click.Context, __: click.Parameter, incomplete: str) -> list[str]:
    # only a shell that completes a command line needs the descriptions of all settings
    from chartgen.cli import complete

    return complete.assignments(incomplete)


def _complete_setting(context: click.Context, parameter: click.Parameter, incomplete: str) -> list[str]:
    return [name.removesuffix("=") for name in _complete_assignment(context, parameter, incomplete)]


def output_options(
    formats: Sequence[str], *, to_file: bool = False, findings: bool = False
) -> Callable[[Command], Command]:
    """Adds the options for what a command prints. The command gets them as `output`; if it raises Rejected, the findings are
    printed.

    `formats` are the choices of --format; if there are none, there is no such option. With `findings`, the findings are what the
    command is for.
    """

    def decorate(command: Command) -> Command:
        @functools.wraps(command)
        def with_output(**given: Any) -> int:
            asked = Output(**{field: given.pop(field) for field in Output._fields if field in given})
            reject_input_as_output(asked.file)
            with asked.saving_result() as output:
                try:
                    return command(output=output, **given)
                except Rejected as rejected:
                    if findings:
                        output.report(rejected.diagnostics)
                    else:
                        output.refuse(rejected.diagnostics)
                    return exit_code(rejected.diagnostics)

        options = [
            click.option("-q", "--quiet", is_flag=True, help="Print only findings."),
            click.option("-v", "--verbose", is_flag=True, help="Print more details."),
            click.option(
                "--color", "colour", type=click.Choice(("auto", "always", "never")), default="auto",
                show_default=True, help="Whether to print in colour.",
            ),
        ]  # fmt: skip
        if to_file:
            text = "Write the result to FILE."
            options.insert(0, click.option("--output-file", "file", metavar="FILE", type=click.Path(), help=text))
        if formats:
            kinds, text = click.Choice(formats), "The format of the result."
            options.insert(0, click.option("--format", type=kinds, default=formats[0], show_default=True, help=text))
        return with_options(with_output, *options)

    return decorate


STRICT = click.option(
    "--strict/--lenient", default=True, show_default=True,
    help="Lenient accepts what the official chart accepts: unknown keys and wrong types only warn.",
)  # fmt: skip
LATE = click.option(
    "--late", multiple=True, metavar="SETTING", shell_complete=_complete_setting, callback=separated,
    help="A setting, such as server.replicas, that users can still change at the installation; repeat it for more.",
)  # fmt: skip
KUBE_VERSION = click.option("--kube-version", metavar="VERSION", help="The cluster's Kubernetes version, such as 1.30.")
FAIL_ON = click.option(
    "--fail-on", type=click.Choice(project.FAIL_ON),
    help="The least severe finding that makes the command fail.  [default: error]",
)  # fmt: skip
SKIP_OTHERS = click.option(
    "--skip-others", is_flag=True, help="Skip each FILE that is for another chart, or may be. Hooks need this."
)


class Compiling(NamedTuple):
    """The options that say how values are compiled. They have the names of the fields of `Options`."""

    late: tuple[str, ...]
    kube_version: str | None
    strict: bool


def compile_options(command: Command) -> Command:
    """Adds the options. The command gets them as `compiling`."""
    return with_options(grouped(compiling=Compiling)(command), LATE, KUBE_VERSION, STRICT)


class Adjustments(NamedTuple):
    """The options that change a chart beyond what values say, as they are on the command line."""

    mirror: str | None = None
    digests: str | None = None
    patches: tuple[str, ...] = ()

    def read(self) -> Alterations | None:
        """What to change; None if there is nothing.

        Raises Rejected for a wrong file, and BadParameter for a wrong registry.
        """
        if self == Adjustments():
            return None
        try:
            registry = images.mirror(self.mirror) if self.mirror is not None else ""
        except ValueError as error:
            raise click.BadParameter(str(error), param_hint="--mirror") from None
        renaming = None
        if registry or self.digests is not None:
            renaming = images.Renaming(registry, images.read_digests(self.digests) if self.digests else None)
        return Alterations(renaming, tuple(map(patches.read, self.patches)))


def adjust_options(command: Command) -> Command:
    """Adds the options. The command gets them as `adjustments`."""
    return with_options(
        grouped(adjustments=Adjustments)(command),
        click.option(
            "--mirror", metavar="REGISTRY",
            help="Take all images from this registry, such as registry.example.com/mirror.",
        ),
        click.option(
            "--digests", metavar="FILE", type=click.Path(),
            help="A file that lists images and their digests; the chart uses these digests.",
        ),
        click.option(
            "--patches", multiple=True, metavar="FILE", type=click.Path(),
            help="A file that patches the chart's objects or adds some; repeat it for more.",
        ),
    )  # fmt: skip


PLAIN_HTTP = click.option(
    "--plain-http", is_flag=True, help="Connect without TLS: others in the network can read and change everything."
)


def _validate_name(rule: NameRule) -> Callable[..., str | None]:
    """Return a callback that raises BadParameter for a name that Helm or Kubernetes rejects."""

    def validate(_: click.Context, __: click.Parameter, name: str | None) -> str | None:
        if name is not None and not rule.allows(name):
            raise click.BadParameter(f"a {rule.subject}'s name has {rule.expected}")
        return name

    return validate


chart_name = _validate_name(names.CHART)


def target_options(command: Command) -> Command:
    """Add the options that identify the Helm release. The command gets them as `target_flags`."""

    @functools.wraps(command)
    def with_target_flags(release: str | None, namespace: str | None, **given: Any) -> int:
        return command(target_flags=Candidate(Origin.FLAG, release=release, namespace=namespace), **given)

    return with_options(
        with_target_flags,
        click.option(
            "--release",
            metavar="NAME",
            callback=_validate_name(names.RELEASE),
            help="The name of the Helm release.  [default: from chartgen.yaml or the input]",
        ),
        click.option(
            "-n",
            "--namespace",
            metavar="NAME",
            callback=_validate_name(names.NAMESPACE),
            help="The namespace of the Helm release.  [default: from chartgen.yaml or the input]",
        ),
    )


def _complete_code(_: click.Context, __: click.Parameter, incomplete: str) -> list[str]:
    before, comma, begun = incomplete.rpartition(",")
    return [f"{before}{comma}{code}" for code in rules.kinds() if code.startswith(begun)]


_CODES = "codes separated by commas; `*` matches any part of a code."
SELECT = click.option(
    "--select", multiple=True, metavar="CODES", help=f"Report only these findings: {_CODES}",
    shell_complete=_complete_code,
)  # fmt: skip
IGNORE = click.option(
    "--ignore", multiple=True, metavar="CODES", help=f"Do not report these findings: {_CODES}",
    shell_complete=_complete_code,
)  # fmt: skip


def read_build_file(select: Iterable[str] = (), ignore: Iterable[str] = ()) -> BuildFile:
    """The content of chartgen.yaml, if there is one, with --select and --ignore of the command line.

    Raises Rejected if the file is wrong, and BadParameter for codes that do not exist.
    """
    found = project.read() if project.there() else BuildFile()
    selected, ignored = _codes(select, "--select"), _codes(ignore, "--ignore")
    in_file = found.selection
    selection = Selection(selected or in_file.select, (*in_file.ignore, *ignored), in_file.files)
    return found._replace(selection=selection)


def _codes(given: Iterable[str], option: str) -> tuple[str, ...]:
    codes = [code.strip() for text in given for code in text.split(",") if code.strip()]
    existing = [*rules.kinds()] if codes else []
    for code in [*codes]:
        if matching(existing, code):
            continue
        old = matching(OLD_CODES, code)
        if not old:
            near = suggest.closest(code, existing)
            hint = f"did you mean {near}?" if near else "`chartgen rules` lists them."
            raise click.BadParameter(f"there is no finding {code}; {hint}", param_hint=option)
        codes += [OLD_CODES[each] for each in old]
        now = ", ".join(f"{each} is now {OLD_CODES[each]}" for each in old)
        click.echo(f"note: {option}: {now}", err=True)
    return tuple(codes)
