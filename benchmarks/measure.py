"""Measures chartgen against `helm template`: `make bench`, with `helm` in PATH and no other work on the machine.

Helm renders the official chart if CONSUL_CHART names it. Otherwise it renders a chart that chartgen compiled, which takes
0.9 of the time.
"""

import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parent.parent
sys.path.insert(0, str(ROOT))

from tests.support import fleets, large_repository  # noqa: E402

SECURE = ROOT / "examples" / "secure.yaml"
OFFICIAL = os.environ.get("CONSUL_CHART")
ENVIRONMENT = {**os.environ, "PYTHONPATH": str(ROOT)}
COMPILED = 1 if OFFICIAL else 0.9
RUNS, FLEET_RUNS = 31, 7
CHARTS, RENDERED = 200, 40
DIFF_CHARTS, DIFF_BUDGET_MB = 400, 200
REPOSITORY_FILES, REPOSITORY_BUDGET_SECONDS = 10_000, 5


class Cost(NamedTuple):
    """Seconds of the clock and of the processors."""

    clock: float
    processors: float


def measure(action: Callable[[], object]) -> Cost:
    """What an action costs that runs in other processes."""
    before, start = resource.getrusage(resource.RUSAGE_CHILDREN), time.perf_counter()
    action()
    clock, after = time.perf_counter() - start, resource.getrusage(resource.RUSAGE_CHILDREN)
    return Cost(clock, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)


def command(*arguments: str) -> list[str]:
    return [sys.executable, "-m", "chartgen", *arguments]


def chartgen(folder: Path, *arguments: str) -> None:
    subprocess.run(command(*arguments), cwd=folder, check=True, capture_output=True, env=ENVIRONMENT)


def helm(chart: str, *files: str) -> None:
    words = [
        "helm",
        "template",
        "consul",
        chart,
        "--kube-version",
        "1.33.0",
        *(f"--values={file}" for file in files),
    ]
    subprocess.run(words, check=True, stdout=subprocess.DEVNULL)


def one_chart(folder: Path) -> None:
    """`check` and `build` of one file."""
    chartgen(folder, "build", "-f", str(SECURE), "-o", "first")
    chart = next((folder / "first").glob("*/*/Chart.yaml")).parent
    rendered = (OFFICIAL, str(SECURE)) if OFFICIAL else (str(chart),)
    actions = {
        "helm template": lambda: helm(*rendered),
        "check": lambda: chartgen(folder, "check", str(SECURE)),
        "build": lambda: chartgen(folder, "build", "-f", str(SECURE), "-o", tempfile.mkdtemp(dir=folder)),
    }
    costs: dict[str, list[float]] = {name: [] for name in actions}
    for _ in range(RUNS):
        for name, action in actions.items():
            costs[name].append(measure(action).processors)
    medians = {name: statistics.median(times) for name, times in costs.items()}
    base = medians["helm template"] / COMPILED
    for name in ("check", "build"):
        print(f"{name}: {medians[name] * 1000:.0f} ms, {medians[name] / base:.2f} of helm template")


def fleet(folder: Path) -> None:
    """A build file with many charts, against `helm template` for each, two at a time. Both take turns, as a machine's speed varies."""
    layers = fleets.write_fleet(folder, CHARTS)
    chartgen(folder, "build", "--quiet")
    rendered = [
        (OFFICIAL, *files) if OFFICIAL else (str(folder / f"charts/consul-{Path(files[-1]).stem}/0.1.0"),)
        for files in layers[:: CHARTS // RENDERED]
    ]
    ours, theirs = [], []
    with ThreadPoolExecutor(2) as pool:
        for _ in range(FLEET_RUNS):
            ours.append(measure(lambda: chartgen(folder, "build", "--quiet", "-o", tempfile.mkdtemp(dir=folder))).clock)
            theirs.append(measure(lambda: list(pool.map(lambda each: helm(*each), rendered))).clock)
    each, base = statistics.median(ours) / CHARTS, statistics.median(theirs) / len(rendered) / COMPILED
    print(f"{CHARTS} charts: {each * 1000:.0f} ms each by the clock, {base / each:.1f} times faster than helm template")


def growth(folder: Path) -> None:
    """The time and the memory of four times as many gateways."""
    used = []
    for count in (200, 800):
        file = folder / f"{count}.yaml"
        gateways = ", ".join(f"{{name: gateway-{number}}}" for number in range(count))
        file.write_text(f"ingressGateways: {{enabled: true, gateways: [{gateways}]}}\n", encoding="utf-8")
        process = subprocess.Popen(
            command("build", "-f", str(file), "-o", str(count)), cwd=folder, env=ENVIRONMENT, stdout=subprocess.DEVNULL
        )
        used.append(os.wait4(process.pid, 0)[2])
    few, many = used
    print(f"800 gateways: {(many.ru_utime + many.ru_stime) / (few.ru_utime + few.ru_stime):.1f} times the cost of 200")
    # in kilobytes on Linux, in bytes on macOS
    unit = 1024**2 if sys.platform == "darwin" else 1024
    print(f"memory: {few.ru_maxrss / unit:.0f} MB for 200 gateways, {many.ru_maxrss / unit:.0f} MB for 800")


def measure_fleet_diff(folder: Path) -> None:
    """Measure the memory of `diff --changed-since` after a change that affects every cluster. Exit if it is over budget."""
    fleets.write_fleet(folder, DIFF_CHARTS)
    identity = ("-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com", "-c", "commit.gpgsign=false")
    for arguments in (("init", "--quiet"), ("add", "."), ("commit", "--quiet", "--message=fleet")):
        subprocess.run(["git", *identity, *arguments], cwd=folder, check=True)
    with (folder / "chartgen.yaml").open("a", encoding="utf-8") as build_file:
        build_file.write("    set: {global.logLevel: trace}\n")
    diff = command("diff", "--changed-since", "HEAD", "--format", "markdown", "--quiet")
    process = subprocess.Popen(diff, cwd=folder, env=ENVIRONMENT, stdout=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    megabytes = usage.ru_maxrss / (1024**2 if sys.platform == "darwin" else 1024)
    print(f"diff of {DIFF_CHARTS} charts: {megabytes:.0f} MB, {usage.ru_utime + usage.ru_stime:.0f} s of CPU time")
    if status or megabytes > DIFF_BUDGET_MB:
        sys.exit(f"diff --changed-since failed, or exceeded its budget of {DIFF_BUDGET_MB} MB")


def measure_large_repository(folder: Path) -> None:
    """Measure `check .` in a large repository. Exit if it is over budget."""
    large_repository.write_large_repository(folder, REPOSITORY_FILES)
    seconds = statistics.median(measure(lambda: chartgen(folder, "check", ".")).clock for _ in range(3))
    print(f"check . on {REPOSITORY_FILES:,} files: {seconds:.1f} s")
    if seconds > REPOSITORY_BUDGET_SECONDS:
        sys.exit(f"check . exceeded its budget of {REPOSITORY_BUDGET_SECONDS} s")


def main() -> None:
    for part in (one_chart, fleet, growth, measure_fleet_diff, measure_large_repository):
        with tempfile.TemporaryDirectory() as folder:
            part(Path(folder))


if __name__ == "__main__":
    main()
