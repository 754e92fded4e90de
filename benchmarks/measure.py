"""Measure chartgen against `helm template` of the official chart: `make bench`, or `make bench QUICK=1`.

It needs `helm` on the PATH, an official chart (see `docs/contributing/testing.md`) and an idle machine.
"""

import atexit
import os
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import NamedTuple

import click

from tests.cluster import control_plane, programs
from tests.cluster.api import connect_with_kubeconfig
from tests.support import fleets, large_cluster, large_repository
from tests.support.paths import ROOT
from tools.official import charts

SECURE = ROOT / "examples" / "secure.yaml"
# CPU time as a multiple of Helm's
CPU_BUDGETS = {"check": 1.2, "build": 1.5}
MIN_FLEET_SPEEDUP = 4
FLEET_SIZE = 200
DIFF_FLEET_SIZE, DIFF_BUDGET_MB = 400, 200
REPOSITORY_FILES, REPOSITORY_BUDGET_SECONDS = 10_000, 5
MANIFESTS, MANIFESTS_BUDGET_SECONDS, MANIFESTS_BUDGET_MB = 5_000, 10, 300

LOCAL_PREFLIGHT_BUDGET_SECONDS = 3
LARGE_CLUSTER_NODES, LARGE_CLUSTER_PODS, LARGE_CLUSTER_BUDGET_SECONDS, LARGE_CLUSTER_BUDGET_MB = 500, 10_000, 15, 300


class SampleSizes(NamedTuple):
    """How often each measurement is repeated, and how many charts of the fleet Helm renders each time."""

    single_runs: int
    fleet_runs: int
    helm_renders: int


FULL, QUICK = SampleSizes(31, 7, 40), SampleSizes(11, 3, 20)


class Duration(NamedTuple):
    """Wall time and CPU time, in seconds."""

    wall: float
    cpu: float


def time_subprocesses(action: Callable[[], object]) -> Duration:
    """Time an action that does its work in child processes."""
    before, start = resource.getrusage(resource.RUSAGE_CHILDREN), time.perf_counter()
    action()
    wall, after = time.perf_counter() - start, resource.getrusage(resource.RUSAGE_CHILDREN)
    return Duration(wall, after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)


@cache
def install_chartgen() -> Path:
    """Install the checkout as users get it, with bytecode and precompiled templates, and return the directory."""
    directory = Path(tempfile.mkdtemp())
    atexit.register(shutil.rmtree, directory)
    pip = [sys.executable, "-m", "pip", "--disable-pip-version-check", "--quiet"]
    subprocess.run([*pip, "install", "--no-deps", "--no-build-isolation", f"--target={directory}", ROOT], check=True)
    return directory


def run_chartgen(directory: Path, *arguments: str) -> resource.struct_rusage:
    """Run chartgen and return its resource usage. Exit if it fails."""
    command = [str(install_chartgen() / "bin" / "chartgen"), *arguments]
    environment = {**os.environ, "PYTHONPATH": str(install_chartgen())}
    with subprocess.Popen(
        command, cwd=directory, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True
    ) as process:
        errors = process.stderr.read() if process.stderr else ""
        _, status, usage = os.wait4(process.pid, 0)
    if status:
        raise click.ClickException(f"chartgen {' '.join(arguments)} failed:\n{errors}")
    return usage


def run_helm_template(chart: Path, files: Sequence[str]) -> None:
    command = ["helm", "template", "consul", str(chart), "--kube-version", "1.33.0"]
    subprocess.run([*command, *(f"--values={file}" for file in files)], check=True, stdout=subprocess.DEVNULL)


def get_cpu_seconds(usage: resource.struct_rusage) -> float:
    return usage.ru_utime + usage.ru_stime


def get_peak_megabytes(usage: resource.struct_rusage) -> float:
    # ru_maxrss is in bytes on macOS, and in kilobytes on Linux
    return usage.ru_maxrss / (1024**2 if sys.platform == "darwin" else 1024)


@contextmanager
def create_scratch_directory() -> Iterator[Path]:
    with tempfile.TemporaryDirectory() as directory:
        yield Path(directory)


def report(measurement: str, budget: str, is_within_budget: bool) -> bool:
    """Print a measurement with its budget, and return whether it is within the budget."""
    click.echo(f"{measurement} ({'budget' if is_within_budget else 'MISSES the budget of'} {budget})")
    return is_within_budget


def measure_single_chart(chart: Path, sizes: SampleSizes) -> bool:
    """Measure the CPU time of `check` and `build`. The programs alternate, because a machine's speed varies."""
    with create_scratch_directory() as directory:
        actions: dict[str, Callable[[], object]] = {
            "helm": lambda: run_helm_template(chart, [str(SECURE)]),
            "check": lambda: run_chartgen(directory, "check", str(SECURE)),
            "build": lambda: run_chartgen(directory, "build", "-f", str(SECURE), "-o", tempfile.mkdtemp(dir=directory)),
        }
        rounds = [
            {name: time_subprocesses(action).cpu for name, action in actions.items()}
            for _ in range(1 + sizes.single_runs)
        ]
    # the first round fills the caches
    medians = {name: statistics.median(seconds[name] for seconds in rounds[1:]) for name in actions}
    click.echo(f"helm template: {medians['helm'] * 1000:.0f} ms of CPU time")
    verdicts = []
    for name, budget in CPU_BUDGETS.items():
        ratio = medians[name] / medians["helm"]
        measurement = f"{name}: {medians[name] * 1000:.0f} ms of CPU time, {ratio:.2f} times Helm's"
        verdicts.append(report(measurement, str(budget), ratio <= budget))
    return all(verdicts)


def measure_fleet(chart: Path, sizes: SampleSizes) -> bool:
    """Measure the wall time of a build with many charts, against one `helm template` process per core."""
    chartgen_seconds, helm_seconds = [], []
    with create_scratch_directory() as directory, ThreadPoolExecutor(os.cpu_count()) as pool:
        sample = fleets.write_fleet(directory, FLEET_SIZE)[:: FLEET_SIZE // sizes.helm_renders]

        def build_fleet() -> None:
            run_chartgen(directory, "build", "--quiet", "-o", tempfile.mkdtemp(dir=directory))

        def render_sample() -> None:
            list(pool.map(lambda files: run_helm_template(chart, files), sample))

        for _ in range(sizes.fleet_runs):
            chartgen_seconds.append(time_subprocesses(build_fleet).wall / FLEET_SIZE)
            helm_seconds.append(time_subprocesses(render_sample).wall / len(sample))
    per_chart = statistics.median(chartgen_seconds)
    speedup = statistics.median(helm_seconds) / per_chart
    measurement = (
        f"{FLEET_SIZE} charts: {per_chart * 1000:.0f} ms of wall time each, {speedup:.1f} times as fast as Helm"
    )
    return report(measurement, str(MIN_FLEET_SPEEDUP), speedup >= MIN_FLEET_SPEEDUP)


def measure_scaling() -> None:
    """Measure the CPU time and memory of a build with 200 and with 800 gateways."""
    with create_scratch_directory() as directory:
        for count in (200, 800):
            gateways = ", ".join(f"{{name: gateway-{number}}}" for number in range(count))
            values = directory / f"{count}.yaml"
            values.write_text(f"ingressGateways: {{enabled: true, gateways: [{gateways}]}}\n", encoding="utf-8")
            usage = run_chartgen(directory, "build", "-f", str(values), "-o", str(count))
            click.echo(
                f"{count} gateways: {get_cpu_seconds(usage):.1f} s of CPU time, {get_peak_megabytes(usage):.0f} MB"
            )


def measure_fleet_diff() -> bool:
    """Measure the memory of `diff --changed-since` after a change that affects every cluster."""
    identity = ("-c", "user.name=benchmark", "-c", "user.email=benchmark@example.com", "-c", "commit.gpgsign=false")
    with create_scratch_directory() as directory:
        fleets.write_fleet(directory, DIFF_FLEET_SIZE)
        for arguments in (("init", "--quiet"), ("add", "."), ("commit", "--quiet", "--message=fleet")):
            subprocess.run(["git", *identity, *arguments], cwd=directory, check=True)
        with (directory / "chartgen.yaml").open("a", encoding="utf-8") as build_file:
            build_file.write("    set: {global.logLevel: trace}\n")
        usage = run_chartgen(directory, "diff", "--changed-since", "HEAD", "--format", "markdown", "--quiet")
    megabytes = get_peak_megabytes(usage)
    measurement = f"diff of {DIFF_FLEET_SIZE} charts: {get_cpu_seconds(usage):.0f} s of CPU time, {megabytes:.0f} MB"
    return report(measurement, f"{DIFF_BUDGET_MB} MB", megabytes <= DIFF_BUDGET_MB)


def measure_large_repository() -> bool:
    """Measure the wall time of `check .` in a large repository."""
    with create_scratch_directory() as directory:
        large_repository.write_large_repository(directory, REPOSITORY_FILES)
        runs = [time_subprocesses(lambda: run_chartgen(directory, "check", ".")) for _ in range(3)]
    seconds = statistics.median(run.wall for run in runs)
    measurement = f"check . on {REPOSITORY_FILES:,} files: {seconds:.1f} s"
    return report(measurement, f"{REPOSITORY_BUDGET_SECONDS} s", seconds <= REPOSITORY_BUDGET_SECONDS)


def measure_manifests() -> bool:
    """Measure the CPU time and memory of checking many manifests, and a quarter as many to show the growth."""
    verdicts = []
    for count in (MANIFESTS // 4, MANIFESTS):
        with create_scratch_directory() as directory:
            large_repository.write_mesh_manifests(directory / "apps", count)
            usage = run_chartgen(directory, "check", str(SECURE), "apps")
        seconds, megabytes = get_cpu_seconds(usage), get_peak_megabytes(usage)
        measurement = f"{count:,} manifests: {seconds:.1f} s of CPU time, {megabytes:.0f} MB"
        is_within_budget = seconds <= MANIFESTS_BUDGET_SECONDS and megabytes <= MANIFESTS_BUDGET_MB
        verdicts.append(
            report(measurement, f"{MANIFESTS_BUDGET_SECONDS} s, {MANIFESTS_BUDGET_MB} MB", is_within_budget)
        )
    return all(verdicts)


def time_preflight(directory: Path, kubeconfig: Path) -> tuple[Duration, float]:
    """Return the duration of a preflight, and the peak megabytes of its largest process."""
    start = time.perf_counter()
    usage = run_chartgen(directory, "preflight", "-f", str(SECURE), "--kubeconfig", str(kubeconfig))
    return Duration(time.perf_counter() - start, get_cpu_seconds(usage)), get_peak_megabytes(usage)


def measure_preflight() -> bool:
    """Measure `preflight` on a local control plane, and then with many nodes and pods added to it."""
    if not programs.are_built() or not shutil.which("kubectl"):
        click.echo("preflight: not measured; it needs kubectl, and the programs that `make test-cluster` builds")
        return True
    version = programs.KUBERNETES["newest"]
    with create_scratch_directory() as directory, control_plane.run_control_plane(version) as kubeconfig:
        api, large_config = connect_with_kubeconfig(kubeconfig), directory / "kubeconfig"
        api.make_namespace("consul")
        license_secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "consul-license"}}
        api.apply({**license_secret, "stringData": {"key": "license"}}, "consul")
        local = sorted(time_preflight(directory, kubeconfig)[0] for _ in range(3))[1]
        with large_cluster.serve_large_cluster(api, large_config, LARGE_CLUSTER_NODES, LARGE_CLUSTER_PODS):
            large, megabytes = time_preflight(directory, large_config)
    size = f"{LARGE_CLUSTER_NODES} nodes and {LARGE_CLUSTER_PODS:,} pods"
    verdicts = [
        report(
            f"preflight on a local cluster: {local.wall:.1f} s, {local.cpu:.1f} s of CPU time",
            f"{LOCAL_PREFLIGHT_BUDGET_SECONDS} s",
            local.wall <= LOCAL_PREFLIGHT_BUDGET_SECONDS,
        ),
        report(
            f"preflight with {size}: {large.wall:.1f} s, {large.cpu:.1f} s of CPU time, {megabytes:.0f} MB",
            f"{LARGE_CLUSTER_BUDGET_SECONDS} s and {LARGE_CLUSTER_BUDGET_MB} MB",
            large.wall <= LARGE_CLUSTER_BUDGET_SECONDS and megabytes <= LARGE_CLUSTER_BUDGET_MB,
        ),
    ]
    return all(verdicts)


@click.command()
@click.option("--quick", is_flag=True, help="Measure only `check`, `build` and the fleet, with fewer runs.")
@click.option("--chart", "version", default="", help="The official chart version. Defaults to the newest downloaded.")
def main(*, quick: bool, version: str) -> None:
    """Print the measurements, and exit with 1 if any misses its budget."""
    downloaded = charts.find_official_charts()
    version = version or next(reversed(downloaded), "")
    if version not in downloaded:
        raise click.UsageError(charts.describe_missing_chart(version))
    if not shutil.which("helm"):
        raise click.UsageError("helm is not on the PATH")
    chart, sizes = downloaded[version], QUICK if quick else FULL
    click.echo(f"official chart {version}: {chart}")
    install_chartgen()
    verdicts = [measure_single_chart(chart, sizes), measure_fleet(chart, sizes)]
    if not quick:
        measure_scaling()
        verdicts += [measure_fleet_diff(), measure_large_repository(), measure_manifests(), measure_preflight()]
    sys.exit(0 if all(verdicts) else 1)


if __name__ == "__main__":
    main()
