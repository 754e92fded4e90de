"""The ways of use that need files only."""

from pathlib import Path

import pytest

from tests.journeys.pages import Reader, blocks

pytestmark = pytest.mark.slow

GIT = "git -c user.name=nobody -c user.email=nobody@example.com"


@pytest.fixture
def reader(tmp_path: Path) -> Reader:
    return Reader(tmp_path)


def test_the_first_chart(reader: Reader) -> None:
    (first,) = (block for block in blocks("README.md") if "helm install" in block)
    said = reader.run(first, leave_out="helm |chartgen preflight ")
    # the page installs what the build tells to install
    (install,) = (line for line in first.splitlines() if line.startswith("helm install"))
    assert install in said
    assert (reader.folder / install.split()[3]).is_file()


def test_a_pull_request_that_corrects_the_values(reader: Reader) -> None:
    reader.write("values.yaml", "server: {replcias: 5}\n")
    reader.run(f"git init -q .\n{GIT} add .\n{GIT} commit -qm first\ngit update-ref refs/remotes/origin/main HEAD")
    reader.write("values.yaml", "server: {replicas: 5}\n")
    (block,) = blocks("docs/guides/ci.md", "Any CI system")
    # the gate does not trust invalid old values until it is told to, as its hint says
    with pytest.raises(AssertionError, match="pass --lenient"):
        reader.run(block)
    assert "warning[unknown-key]" in reader.run(block.replace("--fail-on", "--lenient --fail-on"))
    assert "cannot be rolled back and restarts pods" in (reader.folder / "comment.md").read_text(encoding="utf-8")


def test_charts_in_git(reader: Reader) -> None:
    (block,) = blocks("docs/guides/ci.md", "Commit charts to git")
    reader.write(".gitignore", "charts/*.tgz\ncharts/index.yaml\n")
    reader.write("values.yaml", "server: {replicas: 3}\n")
    reader.run(f"git init -q .\n{block}\n{GIT} add .\n{GIT} commit -qm first")
    reader.write("values.yaml", "server: {replicas: 5}\n")
    reader.run(block)
    changed = [line.split("\t") for line in reader.run("git diff --numstat -- charts").splitlines()]
    assert 0 < sum(int(added) for added, _, _ in changed) < 40
    assert len(changed) < 12


def test_who_has_only_the_chart(reader: Reader) -> None:
    reader.write("values.yaml", "server: {replicas: 3}\n")
    reader.run("chartgen build -f values.yaml --quiet")
    reader.run("tar -xzf charts/consul-0.1.0.tgz")
    readme = (reader.folder / "consul" / "README.md").read_text(encoding="utf-8")
    (command,) = (line.strip() for line in readme.splitlines() if line.strip().startswith("chartgen build"))
    reader.run(f"sed -i 's/logLevel: info/logLevel: warn/' consul/values.yaml\n{command}")
    assert list(reader.folder.rglob("consul-0.1.1.tgz"))
