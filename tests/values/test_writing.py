"""Every file that chartgen writes is complete or unchanged."""

import resource
import signal
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from chartgen.values.writing import write_file
from tests.support.commands import read_tree, run_chartgen


@contextmanager
def limit_file_size(size: int) -> Iterator[None]:
    """Make writes beyond `size` bytes fail, as they do on a full disk."""
    before, handler = resource.getrlimit(resource.RLIMIT_FSIZE), signal.getsignal(signal.SIGXFSZ)
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (size, before[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, before)
        signal.signal(signal.SIGXFSZ, handler)


def test_links_and_mode_are_kept(tmp_path: Path) -> None:
    file, link, hard_link = (tmp_path / name for name in ("values.yaml", "link.yaml", "hard-link.yaml"))
    file.write_text("server:\n  replica: 3\n")
    file.chmod(0o640)
    link.symlink_to(file)
    hard_link.hardlink_to(file)
    write_file(link, "näme: ä\r\n".encode())
    assert link.is_symlink()
    assert file.read_bytes() == "näme: ä\r\n".encode()
    assert file.samefile(hard_link)
    assert file.stat().st_mode & 0o777 == 0o640


def test_symbolic_link_is_followed_and_mode_is_kept(tmp_path):
    file, link = tmp_path / "values.yaml", tmp_path / "link.yaml"
    file.write_text("old")
    file.chmod(0o600)
    link.symlink_to(file)
    write_file(link, b"new")
    assert (link.is_symlink(), file.read_text(), file.stat().st_mode & 0o777) == (True, "new", 0o600)


@pytest.mark.parametrize("has_hard_link", [False, True])
def test_file_is_unchanged_when_the_disk_is_full(tmp_path, has_hard_link):
    file = tmp_path / "values.yaml"
    file.write_text("old: text\n")
    if has_hard_link:
        (tmp_path / "link.yaml").hardlink_to(file)
    before = read_tree(tmp_path)
    with limit_file_size(1000), pytest.raises(OSError, match=r"values\.yaml"):
        write_file(file, b"new: text\n" * 1000)
    assert read_tree(tmp_path) == before


@pytest.mark.parametrize(
    ("command", "named"),
    [
        ("page -f values.yaml --output-file report.html", "report.html"),
        ("check values.yaml --format sarif --output-file report.html", "report.html"),
        ("init new.yaml", "new.yaml"),
        ("init --force values.yaml", "values.yaml"),
        ("init --schema schema.json values.yaml", "schema.json"),
        ("render -f values.yaml --output-dir out", "out/consul/templates/"),
        ("build -f values.yaml", "charts"),
    ],
)
def test_commands_leave_no_partial_file_when_the_disk_is_full(tmp_path, command, named):
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    (tmp_path / "report.html").write_text("the previous report")
    before = read_tree(tmp_path)
    with limit_file_size(50):
        result = run_chartgen(*command.split(), cwd=tmp_path)
    assert result.returncode == 2
    assert f"error: {named}" in result.stderr
    assert read_tree(tmp_path) == before


@pytest.mark.parametrize(
    "command",
    [
        "page -f values.yaml --output-file values.yaml",
        "check values.yaml --output-file ./values.yaml",
        "diff values.yaml values.yaml,server.replicas=5 --output-file values.yaml",
    ],
)
def test_output_file_never_replaces_an_input(tmp_path, command):
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    result = run_chartgen(*command.split(), cwd=tmp_path)
    assert (result.returncode, "is also an input" in result.stderr) == (2, True)
    assert (tmp_path / "values.yaml").read_text() == "server: {replicas: 3}\n"


def test_output_file_has_every_part_of_the_result(tmp_path):
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    assert run_chartgen("build", "-f", "values.yaml", cwd=tmp_path).returncode == 0
    (tmp_path / "running.yaml").write_text(
        run_chartgen("render", "-f", "values.yaml", "-n", "mesh", cwd=tmp_path).stdout
    )
    command = ("diff", "running.yaml", "charts/consul-0.1.0.tgz", "-n", "mesh")
    printed = run_chartgen(*command, cwd=tmp_path).stdout
    run_chartgen(*command, "--output-file", "result.txt", cwd=tmp_path)
    assert "helm upgrade" in printed
    assert (tmp_path / "result.txt").read_text() == printed
