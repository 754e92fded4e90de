"""Record the stored data and the behavior of a released chartgen for the compatibility tests.

    python -m tests.compatibility.record CHECKOUT tests/data/NAME

CHECKOUT is a checkout of the released commit. Charts that are already in the directory stay as they are.
"""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from tests.support.paths import TESTS

FIRST_PROJECT = TESTS / "data" / "0.1.0"
# the directory in which each call starts
FILES = {
    "values.yaml": "server: {replicas: 3}\n",
    "bigger.yaml": "server: {replicas: 3, storage: 20Gi}\n",
    "typo.yaml": "server:\n  replica: 3\n",
    "even.yaml": "server: {replicas: 2}\n",
}
# `&&` separates the commands of one call
CALLS = [
    "check values.yaml",
    "check .",
    "check typo.yaml --lenient",
    "check even.yaml --fail-on warning",
    "check missing.yaml",
    *(f"check typo.yaml --format {name}" for name in ("json", "sarif", "gitlab", "github", "junit", "concise")),
    "check typo.yaml --format json --output-file report.json",
    "build",
    "build -f typo.yaml --format json",
    "build -f values.yaml --name mesh --version 1.2.3 -o out --format json",
    "build -f values.yaml --consul 2.0 --late server.replicas",
    "build -f values.yaml && build -f values.yaml --check",
    "build -f values.yaml && build -f values.yaml --set global.logLevel=warn --format json",
    "build -f values.yaml && verify charts/consul-0.1.0.tgz --format json",
    "build -f values.yaml && diff charts/consul-0.1.0.tgz bigger.yaml --fail-on refused",
    "render",
    "render -f values.yaml --release mesh -n mesh --output-dir out",
    "diff values.yaml bigger.yaml --format json",
    "diff values.yaml values.yaml --fail-on any",
    "diff server.replicas=3 server.replicas=5",
    "images -q",
    "images -f values.yaml --format json",
    "values -f values.yaml --changed --format json",
    "explain server --format json",
    "explain server.replicas --format json",
    "rules --format json",
    "fix typo.yaml && check typo.yaml",
    "tidy values.yaml",
    "migrate values.yaml",
    "init new.yaml && check new.yaml",
    "runbook uninstall",
]
PICKLE_FINDINGS = """
import pickle, chartgen
try:
    chartgen.compile({"server": {"replica": 3}})
except chartgen.Rejected as rejected:
    print(pickle.dumps(rejected.diagnostics).hex())
"""


def observe(call, run, directory):
    """Run a call, and return what a program can rely on: the exit code, the keys of JSON output, the new files.

    `run(*arguments, cwd=directory)` returns an exit code, standard output and standard error.
    """
    for name, text in FILES.items():
        (directory / name).write_text(text)
    for command in call.split(" && "):
        exit_code, stdout, stderr = run(*shlex.split(command), cwd=directory)
    is_json = stdout.startswith(("{", "[")) and "--format" in call
    files = {path.relative_to(directory).as_posix() for pattern in ("*", "*/*") for path in directory.glob(pattern)}
    return {
        "exitCode": exit_code,
        "keys": sorted(set(list_keys(json.loads(stdout)))) if is_json else [],
        "files": sorted(files - set(FILES)),
        "isUsageError": stderr.startswith("Usage:"),
    }


def list_keys(data, prefix="", depth=4):
    """Yield the dotted path of each key in JSON data, with `[]` for a list that has items."""
    if isinstance(data, list):
        for item in data:
            yield f"{prefix}[]"
            yield from list_keys(item, f"{prefix}[]", depth)
    elif isinstance(data, dict) and depth:
        for key, item in data.items():
            yield f"{prefix}.{key}"
            yield from list_keys(item, f"{prefix}.{key}", depth - 1)


def record(checkout, destination):
    def run_python(directory, *arguments):
        environment = {**os.environ, "PYTHONPATH": str(checkout.resolve())}
        command = [sys.executable, "-P", *arguments]
        done = subprocess.run(command, cwd=directory, env=environment, capture_output=True, text=True)
        return done.returncode, done.stdout, done.stderr

    def run(*arguments, cwd):
        return run_python(cwd, "-m", "chartgen", *arguments)

    if not (destination / "charts").exists():
        shutil.copytree(FIRST_PROJECT / "clusters", destination / "clusters")
        shutil.copy(FIRST_PROJECT / "chartgen.yaml", destination)
        with tempfile.TemporaryDirectory() as scratch:
            running = Path(scratch, "running.yaml")
            running.write_text(run("render", "-f", "clusters/east.yaml", "-n", "consul", cwd=destination)[1])
            (destination / "clusters/east.adopted.yaml").unlink()
            run("build", "-f", "clusters/east.yaml", "--baseline", str(running), "-o", scratch, cwd=destination)
        assert run("build", cwd=destination)[0] == 0
    (destination / "findings.pickle").write_bytes(bytes.fromhex(run_python(destination, "-c", PICKLE_FINDINGS)[1]))
    calls = {}
    for call in CALLS:
        with tempfile.TemporaryDirectory() as scratch:
            observed = observe(call, run, Path(scratch))
        # skip calls that this release did not support
        if not observed.pop("isUsageError"):
            calls[call] = observed
    rows = ",\n".join(f"{json.dumps(call)}: {json.dumps(observed)}" for call, observed in calls.items())
    (destination / "calls.json").write_text(f"{{\n{rows}\n}}\n")


if __name__ == "__main__":
    record(Path(sys.argv[1]), Path(sys.argv[2]))
