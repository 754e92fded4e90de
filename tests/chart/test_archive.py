"""Chart output is reproducible, atomic and frozen."""

import contextlib
import gzip
import hashlib
import io
import subprocess
import sys
import tarfile
from pathlib import Path
from typing import Any

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

import chartgen
from chartgen import schema
from chartgen.chart import archive
from chartgen.chart.archive import compress_gzip
from tests.support import engine
from tests.support.paths import ROOT
from tests.support.sampling import sample_size

BASE = {"global": {"name": "consul"}, "server": {"replicas": 3}, "client": {"enabled": True}}


@pytest.mark.slow
@pytest.mark.parametrize("example", ["secure", "vault"])
def test_build_is_reproducible_across_environments(example: str, tmp_path: Path) -> None:
    """Vary the directory, locale, time zone, umask, hash seed and cache."""
    values = ROOT / "examples" / f"{example}.yaml"
    built = []
    for number, (seed, locale, zone, umask) in enumerate(
        [("0", "C", "UTC", 0o022), ("4242", "tr_TR.UTF-8", "Asia/Tokyo", 0o077)]
    ):
        folder = tmp_path / str(number)
        folder.mkdir()
        subprocess.run(
            [sys.executable, "-m", "chartgen", "build", "-f", str(values)],
            cwd=folder,
            check=True,
            umask=umask,
            env={
                **{"PYTHONHASHSEED": seed, "LC_ALL": locale, "TZ": zone, "PATH": "/usr/bin:/bin"},
                "XDG_CACHE_HOME": str(folder / "cache"),
            },
        )
        charts = folder / "charts"
        built.append(
            {path.relative_to(charts): path.read_bytes() for path in sorted(charts.rglob("*")) if path.is_file()}
        )
    assert built[0] == built[1]
    assert Path("consul-0.1.0.tgz") in built[0]


def test_helm_renders_archive_and_directory_alike(tmp_path: Path) -> None:
    chart = chartgen.compile(BASE)
    folder, archive = chart.write(tmp_path / "consul"), chart.write_archive(tmp_path / "consul.tgz")
    assert engine.render_objects(archive) == engine.render_objects(folder)


@pytest.mark.parametrize("size", [0, 1, 0xFFFF, 0x10000, 0x1FFFE, 200_000])
def test_compressed_data_is_gzip(size: int) -> None:
    data = bytes(number * 7 % 251 for number in range(size))
    assert gzip.decompress(compress_gzip(data)) == data


@pytest.mark.parametrize("size", [0, 1, 512, 8704, 8705])
def test_archive_has_the_bytes_that_tarfile_writes(size: int) -> None:
    expected = io.BytesIO()
    with tarfile.open(fileobj=expected, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        member = tarfile.TarInfo("consul/file")
        member.size = size
        tar.addfile(member, io.BytesIO(b"x" * size))
    assert gzip.decompress(archive.pack_chart("consul", {"file": "x" * size})) == expected.getvalue()


def test_compressor_output_is_pinned() -> None:
    """Detect a libdeflate version that produces different bytes."""
    data = b"".join(f"{number % 97} consul {number * number % 1013}\n".encode() for number in range(20_000))
    assert (
        hashlib.sha256(compress_gzip(data)).hexdigest()
        == "364dc6765b64f7eb4beb3d8a7642976579037965c53b9c841b125dabffa14d09"
    )
    # no name, no time, no operating system
    assert compress_gzip(data)[:10] == bytes.fromhex("1f8b08000000000000ff")


def test_key_order_does_not_matter() -> None:
    one = {"server": {"replicas": 3, "storage": "5Gi"}, "client": {"enabled": True, "grpc": False}}
    other = {"client": {"grpc": False, "enabled": True}, "server": {"storage": "5Gi", "replicas": 3}}
    assert chartgen.compile(one).archive() == chartgen.compile(other).archive()


def test_archive_matches_the_directory(tmp_path: Path) -> None:
    chart = chartgen.compile(BASE)
    folder = chart.write(tmp_path / "consul")
    with tarfile.open(fileobj=io.BytesIO(chart.archive())) as tar:
        members = {one.name.partition("/")[2]: tar.extractfile(one).read() for one in tar.getmembers()}  # type: ignore[union-attr]
    written = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    assert members == written


NAMES = st.text("abcé.-", min_size=1, max_size=40).filter(lambda name: name.strip("."))
PATHS = st.lists(NAMES, min_size=1, max_size=4).map("/".join)


@pytest.mark.slow
@settings(max_examples=sample_size(80), deadline=None)
@given(st.dictionaries(PATHS, st.text(st.characters(codec="utf-8"), max_size=1100), max_size=6))
@example({"templates/" + "a" * 98: "long", "b": "", "c": "\0" * 512, "d": "é" * 512})
def test_archive_round_trips_any_files(files: dict[str, str]) -> None:
    with tarfile.open(fileobj=io.BytesIO(archive.pack_chart("consul", files))) as tar:
        found = {member.name: tar.extractfile(member).read().decode() for member in tar}  # type: ignore[union-attr]
    assert found == {f"consul/{path}": text for path, text in files.items()}


def test_rewriting_leaves_no_temporary_files(tmp_path: Path) -> None:
    chartgen.compile(BASE).write(tmp_path / "consul")
    before = hashlib.sha256(b"".join(sorted(str(path).encode() for path in tmp_path.rglob("*")))).digest()
    chartgen.compile(BASE).write(tmp_path / "consul")
    after = hashlib.sha256(b"".join(sorted(str(path).encode() for path in tmp_path.rglob("*")))).digest()
    assert before == after
    assert [path.name for path in tmp_path.iterdir()] == ["consul"]


@pytest.mark.parametrize(
    "change", [{"server": {"replicas": 5}}, {"server": {"replica": 5}}, {"global": {"image": "x"}}]
)
def test_frozen_values_cannot_be_changed_at_install_time(change: dict[str, Any], tmp_path: Path) -> None:
    import helm_python

    folder = chartgen.compile(BASE).write(tmp_path / "consul")
    with pytest.raises(helm_python.HelmError):
        engine.render(folder, values=change)


@pytest.mark.parametrize("release", ["a", "r" * 33, "123", "true", "1e3"])
def test_object_names_follow_the_release_name(release: str, tmp_path: Path) -> None:
    folder = chartgen.compile({"server": {"replicas": 3}}).write(tmp_path / "consul")
    service = next(one for one in engine.render_objects(folder, release=release) if one["kind"] == "StatefulSet")
    assert service["metadata"]["name"] == f"{release}-consul"[:63].removesuffix("-") + "-server"
    assert service["metadata"]["labels"]["release"] == release


def test_overlong_release_name_is_rejected(tmp_path: Path) -> None:
    import helm_python

    folder = chartgen.compile({"server": {"replicas": 3}}).write(tmp_path / "consul")
    with pytest.raises(helm_python.HelmError, match="at most 33 characters"):
        engine.render_objects(folder, release="r" * 34)


def replace_with_nulls(node: Any) -> Any:
    return {key: replace_with_nulls(value) for key, value in node.items()} if isinstance(node, dict) and node else None


@pytest.mark.parametrize(
    "values",
    [
        {"global": {"name": None}},
        {"server": {"enabled": None}},
        {"server": {"limits": None}},
        *({section: replace_with_nulls(standard)} for section, standard in schema.load_defaults().items()),
    ],
    ids=lambda values: ".".join([*values, *(next(iter(values.values())) if len(str(values)) < 40 else "*")]),
)
def test_null_removes_a_default_or_is_rejected(values: dict[str, Any], tmp_path: Path) -> None:
    """Full copies of the defaults often contain entries such as `name: null`."""
    with contextlib.suppress(chartgen.Rejected):
        assert (chartgen.compile(values, strict=False).write(tmp_path) / "Chart.yaml").is_file()


def test_null_name_is_derived_from_the_release(tmp_path: Path) -> None:
    objects = engine.render_objects(chartgen.compile({"global": {"name": None}}).write(tmp_path), release="blue")
    assert "blue-consul-server" in {one["metadata"]["name"] for one in objects}
