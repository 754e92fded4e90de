"""Options that several commands share, and the decorators that pass their values to a command."""

import fnmatch
import functools
from collections.abc import Callable, Iterable, Sequence
from pathlib import Path
from typing import Any, NamedTuple, TypeAlias

import click

from chartgen import project, rules
from chartgen.cli.command import reject_input_as_output
from chartgen.cli.exit_codes import get_exit_code
from chartgen.cli.output import Output
from chartgen.compiler.selection import Selection
from chartgen.findings import Rejected
from chartgen.findings.kinds import OLD_CODES
from chartgen.project import BuildFile
from chartgen.schema import consul_versions, suggest
from chartgen.target import TargetCandidate, TargetOrigin, names
from chartgen.target.names import NameRule
from chartgen.transforms import Transforms
from chartgen.values.inputs import FLAGS, ValuesArguments

CommandFunction: TypeAlias = Callable[..., int]


def bundle_options(**groups: Any) -> Callable[[CommandFunction], CommandFunction]:
    """Return a decorator that bundles a command's options into named tuples.

    `bundle_options(choice=Choice)` passes the options that are fields of `Choice` as the single parameter `choice`.
    """

    def add_to_command(command: CommandFunction) -> CommandFunction:
        @functools.wraps(command)
        def with_groups(**params: Any) -> int:
            values = {
                name: group(**{field: params.pop(field) for field in group._fields}) for name, group in groups.items()
            }
            return command(**values, **params)

        return with_groups

    return add_to_command


def add_options(command: CommandFunction, *options: Callable[[CommandFunction], CommandFunction]) -> CommandFunction:
    """Add options to a command. Its help lists them in the given order."""
    for option in reversed(options):
        command = option(command)
    return command


def _use_consul_version(context: click.Context, _: click.Parameter, version: str | None) -> None:
    """Activate the --consul version for the rest of the command. Raise BadParameter if it is unsupported."""
    if version is not None and version not in consul_versions.load_supported_versions():
        choices = ", ".join(map(repr, consul_versions.load_supported_versions()))
        raise click.BadParameter(
            f"{version!r} is not one of {choices}. {consul_versions.describe_upgrade_path(version)}".rstrip()
        )
    context.with_resource(consul_versions.use_consul_version(version))


CONSUL = click.option(
    "--consul", metavar=f"[{'|'.join(consul_versions.load_supported_versions())}]", expose_value=False,
    callback=_use_consul_version,
    shell_complete=lambda _, __, prefix: [name for name in consul_versions.load_supported_versions() if name.startswith(prefix)],
    help="The Consul version to build the chart for.  [default: from chartgen.yaml, the input or the chart's previous "
    f"version, otherwise {consul_versions.get_newest_version().name}]",
)  # fmt: skip


def split_at_commas(_: click.Context, __: click.Parameter, arguments: tuple[str, ...]) -> tuple[str, ...]:
    """Split an option's arguments at commas, as Helm's -f does. The path of an existing file is not split."""
    return tuple(part for text in arguments for part in ([text] if Path(text).exists() else text.split(",")))


def values_options(command: CommandFunction) -> CommandFunction:
    """Add the options for values and their Consul version. The command receives the values as `inputs`."""

    @functools.wraps(command)
    def with_inputs(files: tuple[str, ...], **params: Any) -> int:
        flags = tuple((kind, text) for kind in FLAGS for text in params.pop(kind.replace("-", "_")))
        return command(inputs=ValuesArguments(files, flags), **params)

    return add_options(
        with_inputs,
        click.option(
            "-f", "--values", "files", multiple=True, metavar="FILE", type=click.Path(), callback=split_at_commas,
            help="A values file, or - for standard input. Can be repeated; later files take precedence.",
        ),
        _make_set_option("set", "KEY=VALUE", "Set a value, using Helm's --set syntax."),
        _make_set_option("set-string", "KEY=VALUE", "Set a string value."),
        _make_set_option("set-json", "KEY=JSON", "Set a JSON value."),
        _make_set_option("set-file", "KEY=FILE", "Set a value to the contents of a file."),
        _make_set_option("set-literal", "KEY=TEXT", "Set a literal string value, with no escaping."),
        CONSUL,
    )  # fmt: skip


def _make_set_option(name: str, metavar: str, help_text: str) -> Callable[[CommandFunction], CommandFunction]:
    return click.option(
        f"--{name}", multiple=True, metavar=metavar, help=help_text, shell_complete=_complete_assignment
    )


def _complete_assignment(_: click.Context, __: click.Parameter, incomplete: str) -> list[str]:
    # imported lazily: only shell completion needs the descriptions of all keys
    from chartgen.cli import complete

    return complete.complete_assignments(incomplete)


def _complete_key(context: click.Context, parameter: click.Parameter, incomplete: str) -> list[str]:
    return [name.removesuffix("=") for name in _complete_assignment(context, parameter, incomplete)]


def output_options(
    formats: Sequence[str], *, to_file: bool = False, findings: bool = False
) -> Callable[[CommandFunction], CommandFunction]:
    """Return a decorator that adds the output options, which the command receives as `output`.

    If the command raises `Rejected`, its findings are printed. `formats` are the choices for --format, which is omitted
    if there are none. `findings` means that the findings are the command's result.
    """

    def add_to_command(command: CommandFunction) -> CommandFunction:
        @functools.wraps(command)
        def with_output(**params: Any) -> int:
            requested = Output(**{field: params.pop(field) for field in Output._fields if field in params})
            reject_input_as_output(requested.file)
            with requested.buffer_result() as output:
                try:
                    return command(output=output, **params)
                except Rejected as rejected:
                    if findings:
                        output.write_findings(rejected.diagnostics)
                    else:
                        output.report_rejection(rejected.diagnostics)
                    return get_exit_code(rejected.diagnostics)

        options = [
            click.option("-q", "--quiet", is_flag=True, help="Print only findings."),
            click.option("-v", "--verbose", is_flag=True, help="Print more details."),
            click.option(
                "--color", "color", type=click.Choice(("auto", "always", "never")), default="auto",
                show_default=True, help="When to use colored output.",
            ),
        ]  # fmt: skip
        if to_file:
            help_text = "Write the result to FILE."
            options.insert(0, click.option("--output-file", "file", metavar="FILE", type=click.Path(), help=help_text))
        if formats:
            choices, help_text = click.Choice(formats), "The output format."
            options.insert(
                0, click.option("--format", type=choices, default=formats[0], show_default=True, help=help_text)
            )
        return add_options(with_output, *options)

    return add_to_command


STRICT = click.option(
    "--strict/--lenient", default=True, show_default=True,
    help="With --lenient, unknown keys and wrong types are warnings, since the official chart accepts them.",
)  # fmt: skip
LATE = click.option(
    "--late", multiple=True, metavar="KEY", shell_complete=_complete_key, callback=split_at_commas,
    help="Allow a key, such as server.replicas, to be set with Helm at install time. Can be repeated.",
)  # fmt: skip
KUBE_VERSION = click.option("--kube-version", metavar="VERSION", help="The cluster's Kubernetes version, such as 1.30.")
FAIL_ON = click.option(
    "--fail-on", type=click.Choice(project.FAIL_ON),
    help="The lowest severity that makes the command fail.  [default: error]",
)  # fmt: skip
SKIP_OTHERS = click.option(
    "--skip-others", is_flag=True, help="Skip each FILE that may belong to another chart. Intended for git hooks."
)


class CompileFlags(NamedTuple):
    """The options that control compilation, named after the fields of `Options`."""

    late: tuple[str, ...]
    kube_version: str | None
    strict: bool


def compile_options(command: CommandFunction) -> CommandFunction:
    """Add --late, --kube-version and --strict/--lenient. The command receives them as `compiling`."""
    return add_options(bundle_options(compiling=CompileFlags)(command), LATE, KUBE_VERSION, STRICT)


class TransformFlags(NamedTuple):
    """The raw command-line options for post-render transforms."""

    mirror: str | None = None
    digests: str | None = None
    patches: tuple[str, ...] = ()

    def list_flags(self, late: Iterable[str]) -> tuple[str, ...]:
        """Return these options and --late, as they are needed to rebuild the same chart."""
        pairs = (
            *(("--late", key) for key in late),
            ("--mirror", self.mirror),
            ("--digests", self.digests),
            *(("--patches", path) for path in self.patches),
        )
        return tuple(word for flag, argument in pairs if argument for word in (flag, argument))

    def load(self) -> Transforms | None:
        """Load the transforms, or return None if there are none.

        Raise `Rejected` for an invalid file, and BadParameter for an invalid registry.
        """
        if self == TransformFlags():
            return None
        # imported lazily: most charts have no transforms
        from chartgen.transforms import images, patch_files

        try:
            registry = images.validate_mirror(self.mirror) if self.mirror is not None else ""
        except ValueError as error:
            raise click.BadParameter(str(error), param_hint="--mirror") from None
        image_rewrite = None
        if registry or self.digests is not None:
            image_rewrite = images.ImageRewrite(registry, images.read_digests(self.digests) if self.digests else None)
        return Transforms(image_rewrite, tuple(map(patch_files.read_patch_file, self.patches)))


def transform_options(command: CommandFunction) -> CommandFunction:
    """Add --mirror, --digests and --patches. The command receives them as `adjustments`."""
    return add_options(
        bundle_options(adjustments=TransformFlags)(command),
        click.option(
            "--mirror", metavar="REGISTRY",
            help="Pull all images from this registry, such as registry.example.com/mirror.",
        ),
        click.option(
            "--digests", metavar="FILE", type=click.Path(),
            help="Pin images to the digests listed in this file.",
        ),
        click.option(
            "--patches", multiple=True, metavar="FILE", type=click.Path(),
            help="A file that patches the chart's objects or adds manifests. Can be repeated.",
        ),
    )  # fmt: skip


PLAIN_HTTP = click.option(
    "--plain-http", is_flag=True, help="Connect without TLS. Anyone on the network can read and modify the traffic."
)


def _make_name_validator(rule: NameRule) -> Callable[..., str | None]:
    """Return a callback that raises BadParameter for a name that Helm or Kubernetes rejects."""

    def validate_name(_: click.Context, __: click.Parameter, name: str | None) -> str | None:
        if name is not None and not rule.is_valid(name):
            raise click.BadParameter(f"a {rule.subject} name must consist of {rule.expected}")
        return name

    return validate_name


validate_chart_name = _make_name_validator(names.CHART)


def target_options(command: CommandFunction) -> CommandFunction:
    """Add the options that identify the Helm release. The command receives them as `target_flags`."""

    @functools.wraps(command)
    def with_target_flags(release: str | None, namespace: str | None, **params: Any) -> int:
        return command(target_flags=TargetCandidate(TargetOrigin.FLAG, release=release, namespace=namespace), **params)

    return add_options(
        with_target_flags,
        click.option(
            "--release",
            metavar="NAME",
            callback=_make_name_validator(names.RELEASE),
            help="The name of the Helm release.  [default: from chartgen.yaml or the input]",
        ),
        click.option(
            "-n",
            "--namespace",
            metavar="NAME",
            callback=_make_name_validator(names.NAMESPACE),
            help="The namespace of the Helm release.  [default: from chartgen.yaml or the input]",
        ),
    )


def _complete_code(_: click.Context, __: click.Parameter, incomplete: str) -> list[str]:
    before, comma, prefix = incomplete.rpartition(",")
    return [f"{before}{comma}{code}" for code in rules.index_finding_kinds() if code.startswith(prefix)]


_CODES_HELP = "comma-separated finding codes, where `*` is a wildcard."
SELECT = click.option(
    "--select", multiple=True, metavar="CODES", help=f"Report only these findings: {_CODES_HELP}",
    shell_complete=_complete_code,
)  # fmt: skip
IGNORE = click.option(
    "--ignore", multiple=True, metavar="CODES", help=f"Ignore these findings: {_CODES_HELP}",
    shell_complete=_complete_code,
)  # fmt: skip


def read_build_file(select: Iterable[str] = (), ignore: Iterable[str] = ()) -> BuildFile:
    """Load chartgen.yaml, if it exists, and apply --select and --ignore to it.

    Raise `Rejected` if the file is invalid, and BadParameter for unknown codes.
    """
    build_file = project.load_build_file() if project.has_build_file() else BuildFile()
    selected, ignored = _parse_finding_codes(select, "--select"), _parse_finding_codes(ignore, "--ignore")
    file_selection = build_file.selection
    selection = Selection(selected or file_selection.select, (*file_selection.ignore, *ignored), file_selection.files)
    return build_file._replace(selection=selection)


def _parse_finding_codes(arguments: Iterable[str], option: str) -> tuple[str, ...]:
    """Split --select or --ignore arguments into finding codes, adding the current names of renamed codes."""
    codes = [code.strip() for text in arguments for code in text.split(",") if code.strip()]
    known_codes = [*rules.index_finding_kinds()] if codes else []
    for code in [*codes]:
        if fnmatch.filter(known_codes, code):
            continue
        old_codes = fnmatch.filter(OLD_CODES, code)
        if not old_codes:
            suggestion = suggest.find_closest_name(code, known_codes)
            hint = f"did you mean {suggestion}?" if suggestion else "run `chartgen rules` to list the codes."
            raise click.BadParameter(f"unknown finding code {code}; {hint}", param_hint=option)
        codes += [OLD_CODES[old_code] for old_code in old_codes]
        renames = ", ".join(f"{old_code} is now {OLD_CODES[old_code]}" for old_code in old_codes)
        click.echo(f"note: {option}: {renames}", err=True)
    return tuple(codes)
