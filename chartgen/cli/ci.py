"""The `ci` command, which the GitHub action and the GitLab job call.

It only translates their inputs into command lines for `check` and `diff`, and fetches the commit to compare with.
`github` publishes the comment.
"""

import os
import re
import sys
import tempfile
from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

import click

from chartgen import project
from chartgen.cli import commands, github
from chartgen.cli.check import check
from chartgen.cli.diff import diff
from chartgen.cli.exit_codes import FINDINGS, SUCCESS, USAGE_ERROR
from chartgen.cli.output import Output
from chartgen.diff import comment
from chartgen.findings import Finding, Rejected
from chartgen.project import git
from chartgen.values.inputs import FLAGS

# options that both commands have, but with different meanings
_CHECK_ONLY = ("--fail-on", "--format", "--output-file", "--changed-since", "--verbose")
_VALUES_OPTIONS = ("files", *(flag.replace("-", "_") for flag in FLAGS))
_CHART_OPTIONS = ("charts", "changed_since", "shard")
_WORD = re.compile(r"""'([^']*)'(?!\S)|"([^"]*)"(?!\S)|(\S+)""")


def _split_words(_: click.Context, __: click.Parameter, text: str) -> list[str]:
    """Split an input at whitespace. Quotes count only around a whole word, which preserves JSON and backslashes."""
    return ["".join(groups) for groups in _WORD.findall(text)]


_words_option = partial(click.option, default="", metavar="TEXT", callback=_split_words)
_ARGUMENTS = _words_option(
    "--arguments", help="Extra arguments for `chartgen check`. Options that `diff` accepts also apply to `diff`."
)
_DIFF_ARGUMENTS = _words_option("--diff-arguments", help="Extra arguments for `chartgen diff`.")
_DIFF = click.option(
    "--diff",
    "values",
    default="",
    metavar="FILE",
    help="The values file to compare.  [default: the charts in chartgen.yaml]",
)
_FAIL_ON = click.option("--fail-on", default="", metavar="LEVEL", help="Same as --fail-on of `chartgen check`.")


@click.group()
def ci() -> None:
    """Run a step of the GitHub action or the GitLab job.

    The steps run `check` and `diff --changed-since`. On other CI systems, run these commands directly.

    \b
      chartgen ci github-check --files values.yaml
    """


@ci.command("github-check")
@click.option("--files", default="", metavar="TEXT", help="Values files or directories, one per line.")
@_ARGUMENTS
@_FAIL_ON
@click.option("--sarif", default="", metavar="FILE", help="Also write the findings to this file, as SARIF.")
def check_on_github(files: str, arguments: list[str], fail_on: str, sarif: str) -> int:
    """Validate values and annotate the lines that have findings."""
    paths = [line.strip() for line in files.splitlines() if line.strip()]
    arguments = [*arguments, "--", *paths] if paths else arguments
    if sarif:
        _run_check(arguments, "--quiet", "--format=sarif", f"--output-file={sarif}", fail_on="never")
    return _run_check(arguments, "--format=github", fail_on=fail_on)


@ci.command("github-comment")
@_DIFF
@_ARGUMENTS
@_DIFF_ARGUMENTS
@click.option("--number", required=True, metavar="NUMBER", help="The pull request number.")
@click.option("--base", required=True, metavar="COMMIT", help="The base commit of the pull request.")
@click.option("--head", default="", metavar="COMMIT", help="The head commit of the pull request.")
@click.option(
    "--head-repository", default="", metavar="OWNER/NAME", help="The repository that contains the head commit."
)
def comment_on_github(
    values: str,
    arguments: list[str],
    diff_arguments: list[str],
    number: str,
    base: str,
    head: str,
    head_repository: str,
) -> int:
    """Post a pull request's impact to the job summary and as a comment."""
    code, text = _run_diff(values, arguments, diff_arguments, partial(github.fetch_base_commit, base, head))
    if not text:
        return code
    github.append_to_job_summary(text)
    try:
        github.publish_comment(number, text, key=[values, *arguments, *diff_arguments])
    except github.GitHubApiError as error:
        is_failure = bool(values) and github.can_have_write_access(head_repository)
        github.print_annotation(
            "error" if is_failure else "notice", f"could not post the comment; see the job summary instead. {error}"
        )
        return code or (FINDINGS if is_failure else SUCCESS)
    return code


@ci.command("gitlab")
@_FAIL_ON
@_DIFF
@_DIFF_ARGUMENTS
@click.argument("arguments", nargs=-1, metavar="[-- CHECK_ARGUMENT...]")
def run_on_gitlab(fail_on: str, values: str, diff_arguments: list[str], arguments: Sequence[str]) -> int:
    """Write gl-code-quality-report.json, and chartgen-diff.md for a merge request or branch."""
    _run_check(arguments, "--quiet", "--format=gitlab", "--output-file=gl-code-quality-report.json", fail_on="never")
    check_code = _run_check(arguments, fail_on=fail_on)
    branch, default_branch = os.environ.get("CI_COMMIT_BRANCH"), os.environ.get("CI_DEFAULT_BRANCH", "")
    # a merged results pipeline runs on a merge into the target branch, any other on the source branch
    base = os.environ.get("CI_MERGE_REQUEST_TARGET_BRANCH_SHA") or os.environ.get("CI_MERGE_REQUEST_DIFF_BASE_SHA")
    if base:
        fetch_base = partial(_fetch_exact_base, base)
    elif branch and default_branch and branch != default_branch:
        fetch_base = partial(_fetch_branch_and_merge_base, default_branch)
    else:
        return check_code
    diff_code, text = _run_diff(values, arguments, diff_arguments, fetch_base)
    if text:
        Output(file="chartgen-diff.md").write(text)
    return max(check_code, diff_code)


def _fetch_exact_base(commit: str) -> str:
    """Fetch a commit, and return the --changed-since argument that compares with it instead of a merge base."""
    git.fetch_commit(commit)
    return f"{commit}.."


def _fetch_branch_and_merge_base(branch: str) -> str:
    """Fetch a branch and its merge base with HEAD, and return the ID of the branch's newest commit."""
    commit = git.fetch_branch(branch)
    git.fetch_merge_base(commit)
    return commit


def _run_check(arguments: Sequence[str], *options: str, fail_on: str) -> int:
    """Run `chartgen check`, on the current directory unless `arguments` specify paths or charts."""
    parsed = _parse_raw_arguments(check, arguments)
    paths = [] if any(parsed.get(name) for name in ("paths", *_CHART_OPTIONS)) else ["."]
    end = arguments.index("--") if "--" in arguments else len(arguments)
    options = (*options, f"--fail-on={fail_on}") if fail_on else options
    return commands.run_command(["check", *arguments[:end], *options, *arguments[end:], *paths])


def _run_diff(
    values: str, check_arguments: Sequence[str], diff_arguments: Sequence[str], fetch_base: Callable[[], str]
) -> tuple[int, str]:
    """Run `diff --changed-since`, and return the CI step's exit code and the text of the review comment.

    The comment is "" if there is nothing to compare. The step can fail only if the user passed a file or --fail-on.
    """
    is_requested = bool(values) or _parse_raw_arguments(diff, diff_arguments).get("fail_on", "never") != "never"
    if not is_requested and not _has_project_charts():
        return SUCCESS, ""
    arguments = [*_select_shared_options(check_arguments, for_file=bool(values)), *diff_arguments]
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory, "comment.md")
        try:
            options = (f"--changed-since={fetch_base()}", "--format=markdown", f"--output-file={file}")
            code = commands.run_command(["diff", *arguments, *options, *(["--", values] if values else [])])
        except git.GitError as error:
            print(f"error: cannot fetch the base commit: {error}", file=sys.stderr)
            code = USAGE_ERROR
        # replace any comment about an earlier push
        failure = comment.format_failure_comment(
            [Finding("cannot-compare", "`chartgen diff` failed; see the job log for details")]
        )
        text = file.read_text(encoding="utf-8", errors="replace") if file.is_file() else failure
    return code if is_requested else SUCCESS, text


def _has_project_charts() -> bool:
    """Return whether chartgen.yaml lists charts. An invalid file counts as listing charts."""
    try:
        return project.has_build_file() and project.load_build_file().has_charts
    except Rejected:
        # `diff` reports the errors in the comment
        return True


def _select_shared_options(check_arguments: Sequence[str], *, for_file: bool) -> list[str]:
    """Return the `check` arguments that `diff` also accepts, so that both commands use the same values and target."""
    parsed = _parse_raw_arguments(check, check_arguments)
    shared = {flag for parameter in diff.params for flag in parameter.opts}.difference(_CHECK_ONLY)
    # a file is merged with other values, and charts are selected by name
    excluded = _CHART_OPTIONS if for_file else _VALUES_OPTIONS
    words = []
    for option in check.params:
        flag, value = option.opts[-1], parsed.get(option.name or "")
        if not isinstance(option, click.Option) or flag not in shared or option.name in excluded or value is None:
            continue
        if option.is_flag:
            words.append(flag if value else option.secondary_opts[-1])
        else:
            words += [f"{flag}={item}" for item in (value if option.multiple else [value])]
    return words


def _parse_raw_arguments(command: click.Command, arguments: Sequence[str]) -> dict[str, Any]:
    """Return a command line's raw values by parameter name, without validating them."""
    context = click.Context(command, resilient_parsing=True)
    values, _, _ = command.make_parser(context).parse_args([*arguments])
    return {name: value for name, value in values.items() if isinstance(value, (str, bool, list, tuple))}
