"""The program as a whole: exit codes, output streams, and no tracebacks."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

import chartgen
from tests.support.commands import run_chartgen, run_process
from tests.support.paths import ROOT


def test_build_writes_chart_and_archive(tmp_path: Path) -> None:
    done = run_process("build", "-f", str(ROOT / "examples/quickstart.yaml"), "-o", str(tmp_path / "out"))
    assert done.returncode == 0, done.stderr
    assert (tmp_path / "out/consul/0.1.0/Chart.yaml").is_file()
    assert (tmp_path / "out/consul-0.1.0.tgz").is_file()
    assert "helm install" in done.stdout


def test_rejected_values_write_nothing(tmp_path: Path) -> None:
    done = run_process("build", "-f", "-", "-o", str(tmp_path / "out"), stdin="server:\n  replica: 3\n")
    assert done.returncode == 1
    assert "<stdin>:2:3" in done.stderr
    assert "server.replicas" in done.stderr
    assert not (tmp_path / "out").exists()


def test_all_findings_are_reported_in_one_run() -> None:
    done = run_chartgen(
        "check", "-f", "-", stdin="server:\n  replica: 3\nclient:\n  enabledd: true\nglobal:\n  tls: 3\n"
    )
    assert done.returncode == 1
    assert done.stdout.count("error[") == 3


def test_json_report_counts_errors() -> None:
    done = run_chartgen("check", "--format", "json", "-f", "-", stdin="server:\n  replica: 3\n")
    report = json.loads(done.stdout)
    assert (report["version"], report["errors"]) == (1, 1)
    assert report["diagnostics"][0]["spans"][0]["line"] == 2


def test_lenient_mode_turns_errors_into_warnings() -> None:
    done = run_chartgen("check", "--lenient", "-f", "-", stdin="server:\n  replica: 3\n")
    assert done.returncode == 0
    assert "warning[" in done.stdout


def test_set_flag_is_validated() -> None:
    done = run_chartgen("check", "--set", "server.replica=3")
    assert done.returncode == 1
    assert "--set" in done.stdout


def test_provenance_names_the_source_of_each_value() -> None:
    done = run_chartgen(
        "values", "-f", "-", "--set", "server.replicas=5", "--provenance", stdin="client:\n  enabled: true\n"
    )
    rows = {line.split()[0]: line for line in done.stdout.splitlines()}
    assert "<stdin>:2" in rows["client.enabled"]
    assert "--set server.replicas=5" in rows["server.replicas"]
    assert "default" in rows["server.storage"]


def test_render_is_plain_yaml() -> None:
    done = run_chartgen("render", "--release", "mesh", "--namespace", "ns", "-f", "-", stdin="{}")
    assert done.returncode == 0, done.stderr
    assert "mesh-consul-server" in done.stdout
    assert "{{" not in done.stdout.replace("{{ template", "")


def test_explain_describes_a_value() -> None:
    done = run_chartgen("explain", "server.replicas")
    assert done.returncode == 0, done.stderr
    assert "templates/server-statefulset.yaml" in done.stdout
    assert run_chartgen("explain", "ingress-ports").returncode == 0
    assert run_chartgen("explain", "server.replica").returncode == 1


@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        (["biuld"], "Did you mean 'build'?"),
        (["build", "values.yaml"], "Pass values files with -f."),
        (["values", "a.yaml", "b.yaml"], "Pass values files with -f."),
        (["lint", "values.yaml"], "No such command 'lint'. `chartgen check` validates values."),
        (["help", "template"], "No such command 'template'. `chartgen render` prints the manifests"),
        (["build", "--dry-run"], "No such option '--dry-run'. `chartgen render` prints the manifests"),
        (["check", "-o", "json", "x.yaml"], "No such option '-o'. Choose the output format"),
        (["--json", "check"], "No such option '--json'. Use --format json."),
        (["build", "--output", "x"], "Did you mean '--output-dir'?"),
        (["build", "--name", "Consul"], "lowercase letters"),
        (["check"], "Specify a values file"),
        (["check", "--format", "xml", "x.yaml"], "'sarif'"),
        (["fix"], "Specify the values file to edit"),
        (["fix", "-", "tests"], "- (standard input) cannot be combined"),
    ],
    ids=" ".join,
)
def test_usage_error_suggests_a_fix(arguments: list[str], told: str) -> None:
    done = run_chartgen(*arguments)
    assert (done.returncode, done.stdout) == (2, "")
    assert told in done.stderr and "--help" in done.stderr


COMMANDS = (
    "build", "check", "ci", "completion", "diff", "explain", "fix", "help", "images", "index", "init", "lsp", "migrate", "page", "preflight", "push", "render", "rules", "runbook", "schema", "tidy", "values",
    "verify", "version",
)  # fmt: skip


def test_help_names_each_command_on_one_line() -> None:
    done = run_chartgen("--help")
    assert done.returncode == 0
    sections = done.stdout.split("\n\n")[4:]
    rows = [row for section in sections for row in section.splitlines()[1:]]
    assert sections[0].startswith("Write values:\n  init ")
    assert sorted(row.split()[0] for row in rows) == sorted(COMMANDS)


def test_commands_are_documented() -> None:
    text = (ROOT / "docs" / "reference" / "commands.md").read_text(encoding="utf-8")
    assert [name for name in COMMANDS if f"| `chartgen {name}" not in text] == []


def test_provenance_is_aligned_in_columns() -> None:
    done = run_chartgen("values", "--provenance", "-f", "-", stdin="server:\n  replicas: 3\n")
    head, *rows = done.stdout.splitlines()
    column = head.index("set by")
    assert sum(row[column:] in ("default", "<stdin>:2") for row in rows) > 0.9 * len(rows)


@pytest.mark.parametrize(
    "arguments", [("schema",), ("render", "-f", str(ROOT / "examples/quickstart.yaml")), ("help", "build")]
)
def test_closed_pipe_is_not_an_error(arguments: tuple[str, ...]) -> None:
    with subprocess.Popen(
        [sys.executable, "-m", "chartgen", *arguments], stdout=subprocess.PIPE, stderr=subprocess.PIPE
    ) as started:
        assert started.stdout is not None and started.stderr is not None
        started.stdout.close()
        assert (started.stderr.read(), started.wait()) == (b"", 0)


def test_help_shows_a_subcommand() -> None:
    assert "index merge [OPTIONS] DIRECTORY..." in run_chartgen("help", "index", "merge").stdout
    assert "Did you mean 'merge'?" in run_chartgen("help", "index", "mrge").stderr
    assert "check has no subcommands" in run_chartgen("help", "check", "it").stderr


def test_compiled_charts_are_not_read_as_input(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    assert run_chartgen("build", "-q", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    done = run_chartgen("fix", "--diff", ".", cwd=tmp_path)
    assert done.stderr.splitlines()[0] == ".: 1 values file, skipped 1 other; use -v to list them", done
    assert run_chartgen("verify", "charts/consul/0.1.0", cwd=tmp_path).returncode == 0


def test_empty_argument_is_not_the_current_directory(tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    done = run_chartgen("check", "", cwd=tmp_path)
    assert (done.returncode, "file-not-found" in done.stdout) == (2, True), done


def test_usage_error_exits_with_2() -> None:
    assert run_process("build", "--nonsense").returncode == 2
    assert run_process("build", "--version", "one").returncode == 2


@pytest.mark.slow
@pytest.mark.parametrize("encoding", ["ascii", "latin-1", "cp1252"])
def test_output_is_utf_8_whatever_the_locale(encoding: str, tmp_path: Path) -> None:
    name = os.fsdecode(b"v\xff.yaml")
    (tmp_path / name).write_text("server:\n  数量: 3\n", encoding="utf-8")
    for flags, code in (
        (["check", "--format", "json"], 1),
        (["values", "--lenient", "-f"], 0),
        (["check"], 1),
    ):
        done = subprocess.run(
            [sys.executable, "-m", "chartgen", *flags, name], cwd=tmp_path, capture_output=True, timeout=60,
            env={**os.environ, "PYTHONIOENCODING": encoding},
        )  # fmt: skip
        assert done.returncode == code, done.stderr
        assert ("数量".encode() in done.stdout) == bool(done.stdout)


@pytest.mark.parametrize(
    "arguments", [["check", "nowhere.yaml"], ["check", "-f", "."], ["build", "-f", "nowhere.yaml"]]
)
def test_unreadable_input_is_reported(arguments: list[str], tmp_path: Path) -> None:
    done = run_process(*arguments, cwd=tmp_path)
    assert done.returncode == 2
    assert "error[" in (done.stdout if arguments[0] == "check" else done.stderr)


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="there is no device that is always full")
@pytest.mark.parametrize("arguments", [["build", "-o", "out"], ["check"], ["values"], ["render"]], ids=" ".join)
def test_full_disk_is_reported_and_leaves_no_partial_output(arguments: list[str], tmp_path: Path) -> None:
    values = tmp_path / "values.yaml"
    values.write_text("server:\n  replicas: 2\n")
    with Path("/dev/full").open("w") as full:
        done = subprocess.run(
            [sys.executable, "-m", "chartgen", *arguments, "-f", str(values)],
            stdout=full, stderr=subprocess.PIPE, text=True, cwd=tmp_path, timeout=120,
        )  # fmt: skip
    assert done.returncode == 2
    assert done.stderr.splitlines()[-1] == "error: No space left on device"
    if arguments[0] == "build":
        assert sorted(path.name for path in (tmp_path / "out").iterdir()) == [
            "consul",
            "consul-0.1.0.tgz",
            "index.yaml",
        ]
        assert sorted(path.name for path in tmp_path.iterdir()) == ["out", "values.yaml"]


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="there is no device that is always full")
def test_output_file_does_not_keep_fixed_findings(tmp_path: Path) -> None:
    for text, lines in (("server: {replica: 3}", 1), ("server: {replicas: 3}", 0)):
        (tmp_path / "values.yaml").write_text(text)
        run_chartgen("check", "--format", "text", "--output-file", "findings.txt", "values.yaml", cwd=tmp_path)
        assert (tmp_path / "findings.txt").read_text().count("unknown-key") == lines


def test_output_file_on_a_full_disk_is_named(tmp_path: Path) -> None:
    done = run_process("values", "--output-file", "/dev/full", cwd=tmp_path)
    assert done.returncode == 2
    assert done.stderr.splitlines()[-1] == "error: /dev/full: No space left on device"


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="there is no device that is always full")
# with --quiet, nothing is written to standard error
@pytest.mark.parametrize(("arguments", "code"), [(["check"], 2), (["check", "-q"], 0)], ids=str)
def test_unwritable_stderr_is_not_reported_as_findings(arguments: list[str], code: int, tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("server:\n  replicas: 3\n")
    command = [sys.executable, "-m", "chartgen", *arguments, "-f", "values.yaml"]
    with Path("/dev/full").open("w") as full:
        done = subprocess.run(command, stdout=subprocess.PIPE, stderr=full, cwd=tmp_path, timeout=120)
    assert (done.returncode, done.stdout) == (code, b"")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "code"),
    [
        ("check --set server.nope=1", 1),
        ("check --verbose --set server.nope=1 2>&1", 1),
        ("check --set server.nope=1 --output-file /dev/stdout", 1),
        ("build --set server.nope=1 2>&1", 1),
        ("check --nope 2>&1", 2),
        ("schema", 0),
    ],
)
def test_reader_that_stops_early_does_not_change_the_exit_code(command: str, code: int) -> None:
    script = f'set -o pipefail; "{sys.executable}" -m chartgen {command} | true'
    done = subprocess.run(["bash", "-c", script], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (code, "")


@pytest.mark.slow
@pytest.mark.parametrize("closed", ["1", "2"])
@pytest.mark.parametrize(
    "arguments", [["check", "values.yaml"], ["check", "values.yaml", "--format", "json"]], ids=" ".join
)
def test_closed_output_stream_is_ignored(arguments: list[str], closed: str, tmp_path: Path) -> None:
    (tmp_path / "values.yaml").write_text("server:\n  replicas: 3\n")
    script = f'exec "$@" {closed}>&-'
    done = subprocess.run(
        ["sh", "-c", script, "sh", sys.executable, "-m", "chartgen", *arguments],
        capture_output=True, text=True, cwd=tmp_path, timeout=120,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    assert "Traceback" not in done.stderr
    # neither stream falls back to the other
    assert bool(done.stdout) == (closed == "2" and "json" in arguments)


# slow imports that a valid values file does not need
NOT_IN_A_CHECK = {
    "chartgen.chart.frozen",
    "chartgen.chart.images",
    "chartgen.chart.readme",
    "chartgen.compiler.recovery",
    "chartgen.diff",
    "chartgen.discovery.classify",
    "chartgen.impact",
    "chartgen.kubernetes.images",
    "chartgen.manifests.strict_schemas",
    "chartgen.network",
    "chartgen.project.build",
    "chartgen.project.fleet",
    "chartgen.project.patterns",
    "chartgen.project.reader",
    "chartgen.publishing",
    "chartgen.render.extensions",
    "chartgen.report.json",
    "chartgen.schema.removed",
    "chartgen.transforms.images",
    "chartgen.transforms.patch_files",
    "chartgen.validation.schema_errors",
    "chartgen.validation.unknown_keys",
    "chartgen.validation.value_hints",
    "chartgen.values.set_flag",
    "chartgen.values.writing",
    "decimal",
    "http.client",
    "jinja2.ext",
    "jsonschema",
    "jsonschema_rs",
    "traceback",
}


@pytest.mark.parametrize("flags", [[], ["-f"], ["--strict", "-f"]], ids=" ".join)
def test_check_imports_only_what_it_needs(flags):
    # recompile the templates of this checkout if they are stale
    chartgen.compile({})
    done = subprocess.run(
        [sys.executable, "-X", "importtime", "-m", "chartgen", "check", *flags, str(ROOT / "examples/quickstart.yaml")],
        capture_output=True, text=True, timeout=60,
    )  # fmt: skip
    assert done.returncode == 0, done.stderr
    imported = {line.rpartition("|")[2].strip() for line in done.stderr.splitlines() if "import time" in line}
    assert "chartgen.compiler.pipeline" in imported
    assert imported & NOT_IN_A_CHECK == set()


def test_exit_handlers_run_and_their_output_is_flushed() -> None:
    program = (
        "import atexit\n"
        "from chartgen.__main__ import main\n"
        "from chartgen.cli import commands\n"
        "commands.run_command = lambda _: atexit.register(print, 'cleaned up', end='') and 1\n"
        "main([])\n"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stdout) == (1, "cleaned up")


def test_ctrl_c_during_startup_exits_with_130() -> None:
    loading = (
        "import sys\n"
        "from chartgen.__main__ import main\n"
        "class Finder:\n"
        "    def find_spec(self, name, *_):\n"
        "        if name == 'chartgen.cli.commands': raise KeyboardInterrupt\n"
        "sys.meta_path.insert(0, Finder())\n"
        "main(['version'])\n"
    )
    done = subprocess.run([sys.executable, "-c", loading], capture_output=True, text=True, timeout=60)
    assert (done.returncode, done.stderr) == (130, "interrupted\n")
