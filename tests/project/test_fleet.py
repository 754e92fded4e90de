"""A fleet produces the same findings and files as building its charts one by one."""

import random
import threading

import pytest

import chartgen
from chartgen import Rejected
from chartgen.chart import index
from chartgen.compiler import pipeline
from chartgen.project import fleet, stale
from chartgen.project.build import Build, ProjectCharts
from chartgen.publishing import version as versions
from chartgen.values.inputs import ValuesArguments
from tests.support import fleets
from tests.support.compiled import SETS
from tests.support.directories import list_names, read_files
from tests.support.paths import CASES, ROOT

pytestmark = pytest.mark.slow

OBSERVED = [
    *sorted((ROOT / "examples").glob("*.yaml")),
    *SETS,
    *sorted((CASES / "accepted").glob("*.yaml")),
    *sorted((CASES / "rejected").glob("*/values.yaml")),
]


def make_charts(layers, output, *, folder=True) -> ProjectCharts:
    return ProjectCharts(
        tuple(
            Build(name=f"chart-{number}", files=files, output=str(output), strict=number % 4 > 0, folder=folder)
            for number, files in enumerate(layers)
        )
    )


def build_one_by_one(builds: ProjectCharts, output):
    """Build each chart separately and return its findings."""
    findings = []
    for build in builds.builds:
        try:
            chart = pipeline.compile_sources(
                ValuesArguments(build.files).load_inputs(), build.make_options(builds.selection)
            )
        except Rejected as rejected:
            findings.append(rejected.diagnostics)
        else:
            versions.publish_chart(chart, output)
            findings.append(chart.diagnostics)
    return findings


@pytest.fixture(scope="module")
def layers(tmp_path_factory):
    return fleets.write_fleet(tmp_path_factory.mktemp("fleet") / "values", 24, seed=5, mistakes=0.2)


@pytest.mark.parametrize("workers", [1, 2])
def test_fleet_equals_separate_builds(workers, layers, tmp_path):
    together, alone = make_charts(layers, tmp_path / "together"), tmp_path / "alone"
    made = fleet.build_all_charts(together, workers=workers)
    assert [each.findings for each in made] == build_one_by_one(together, alone)
    assert read_files(tmp_path / "together") == read_files(alone)
    assert 12 < len([each for each in made if each.summary is not None]) < 24
    # a second time there is nothing to write
    again = fleet.build_all_charts(together, workers=workers)
    assert not any(each.summary.published.written for each in again if each.summary is not None)
    assert read_files(tmp_path / "together") == read_files(alone)
    assert [each.findings for each in fleet.check_all_charts(together, workers=workers)] == [
        each.findings for each in made
    ]


def test_fleet_of_case_values_equals_separate_builds(tmp_path):
    drawn = random.Random(7).sample(OBSERVED, 40)
    together, alone = make_charts([(str(path),) for path in drawn], tmp_path / "together"), tmp_path / "alone"
    made = fleet.build_all_charts(together, workers=2)
    assert [each.findings for each in made] == build_one_by_one(together, alone)
    assert read_files(tmp_path / "together") == read_files(alone)


def test_archives_are_the_same_without_directories(layers, tmp_path):
    some = layers[:6]
    fleet.build_all_charts(make_charts(some, tmp_path / "whole"), workers=1)
    fleet.build_all_charts(make_charts(some, tmp_path / "packed", folder=False), workers=1)
    whole = read_files(tmp_path / "whole")
    assert read_files(tmp_path / "packed") == {name: data for name, data in whole.items() if "/" not in name}


@pytest.mark.parametrize("workers", [1, 2])
def test_interruption_leaves_complete_charts(workers, layers, tmp_path):
    count = 0

    def done(build):
        nonlocal count
        count += 1
        if count == 9:
            raise KeyboardInterrupt

    whole = make_charts(layers, tmp_path)
    with pytest.raises(KeyboardInterrupt):
        fleet.build_all_charts(whole, workers=workers, on_built=done)
    published = index.read_index(tmp_path).entries
    assert 0 < len(published) <= 9
    assert list_names(tmp_path) == {"index.yaml", *published, *(f"{name}-0.1.0.tgz" for name in published)}
    for build in whole.select_builds_by_name(published):
        fresh = pipeline.compile_sources(
            ValuesArguments(build.files).load_inputs(), build.make_options(whole.selection)
        )
        assert read_files(tmp_path / build.name / "0.1.0") == {
            path: text.encode() for path, text in fresh.files.items()
        }


def test_unrelated_directory_is_kept_and_other_charts_are_written(layers, tmp_path):
    (tmp_path / "chart-1" / "0.1.0").mkdir(parents=True)
    (tmp_path / "chart-1" / "0.1.0" / "thesis.tex").write_text("years of work")
    two = [layer for layer in layers if layer][:1] * 3
    with pytest.raises(FileExistsError):
        fleet.build_all_charts(make_charts(two, tmp_path), workers=1)
    assert list_names(tmp_path / "chart-1" / "0.1.0") == {"thesis.tex"}
    assert set(index.read_index(tmp_path).entries) == {"chart-0", "chart-2"}
    assert list_names(tmp_path) == {
        "chart-0", "chart-1", "chart-2", "chart-0-0.1.0.tgz", "chart-2-0.1.0.tgz", "index.yaml",
    }  # fmt: skip


def test_version_that_appears_during_the_build_is_not_overwritten(layers, tmp_path):
    def done(build):
        if build.name == "chart-1":
            chartgen.compile({"server": {"replicas": 5}}, name="chart-1").publish(tmp_path)

    made = fleet.build_all_charts(make_charts(layers[:1] * 3, tmp_path), workers=1, on_built=done)
    told = [each.summary.version for each in made if each.summary is not None]
    assert told[0] == told[2] == "0.1.0"
    assert told[1] != "0.1.0"
    assert {entry["version"] for entry in index.read_index(tmp_path).entries["chart-1"]} == {"0.1.0", told[1]}


def test_unreadable_index_is_reported(layers, tmp_path):
    (tmp_path / "index.yaml").write_text("entries: 5\n")
    made = fleet.build_all_charts(make_charts(layers[:2], tmp_path), workers=1)
    assert [each.findings[-1].code for each in made] == ["bad-index", "bad-index"]


@pytest.fixture
def thread():
    """Run a second thread, which makes forking unsafe."""
    stop = threading.Event()
    thread = threading.Thread(target=stop.wait)
    thread.start()
    yield thread
    stop.set()
    thread.join()


def test_fleet_builds_while_another_thread_runs(layers, tmp_path, thread):
    fleet.build_all_charts(make_charts(layers[:18], tmp_path / "spawned"), workers=2)
    fleet.build_all_charts(make_charts(layers[:18], tmp_path / "here"), workers=1)
    assert read_files(tmp_path / "spawned") == read_files(tmp_path / "here")


@pytest.mark.parametrize("workers", [1, 2])
def test_stale_check_equals_separate_checks(workers, layers, tmp_path):
    whole = make_charts(layers, tmp_path)
    fleet.build_all_charts(whole._replace(builds=whole.builds[::2]), workers=1)
    alone = []
    for build in whole.builds:
        try:
            chart = pipeline.compile_sources(
                ValuesArguments(build.files).load_inputs(), build.make_options(whole.selection)
            )
            alone.append(stale.check_staleness(chart, build))
        except Rejected as rejected:
            alone.append(stale.StalenessResult(build, rejected.diagnostics, rejected=True))
    assert list(fleet.compare_all_charts(whole, workers=workers)) == alone
    kinds = {(each.stale, each.rejected) for each in alone}
    assert kinds == {(False, False), (True, False), (False, True)}


@pytest.mark.parametrize("workers", [1, 2])
def test_index_that_is_a_directory_is_an_error(workers, layers, tmp_path):
    whole = make_charts(layers, tmp_path)
    (tmp_path / "index.yaml").mkdir()
    with pytest.raises(IsADirectoryError):
        list(fleet.compare_all_charts(whole, workers=workers))
