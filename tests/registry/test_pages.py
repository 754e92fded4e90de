"""CI with a registry, as docs/guides/ci.md and docs/guides/publishing.md say it: each job starts on a new machine, with the real Helm."""

import re
import subprocess
import tempfile

import pytest
import yaml

from tests.cluster import programs
from tests.journeys.pages import Reader, blocks
from tests.registry import server
from tests.support.workstation import HELMS, Workstation

PUBLISHING = "docs/guides/publishing.md"


class Machine:
    """A machine without charts and logins, for somebody who follows a page with the registry of a test."""

    def __init__(self, folder, registry, values, **environment):
        folder.mkdir()
        helm = programs.ensure_program(programs.helm(HELMS[0]), "helm")
        environment |= Workstation(folder / "home").env | {"SSL_CERT_FILE": str(registry.certificate)}
        self.reader = Reader(folder, {"helm": helm}, **environment)
        self.reader.write("values.yaml", values)
        self.reader.write("consul-values.yaml", values)
        self._registry = registry

    def run(self, commands):
        return self.reader.run(self._here(commands).replace("helm install", "helm install --dry-run=client"))

    def write(self, name, text):
        self.reader.write(name, self._here(text))

    def _here(self, text):
        """The text with the test's registry in place of each one on the page."""
        return re.sub(r"(oci://|registry login )[\w.-]+", rf"\g<1>{self._registry.host}", text)


def test_the_workflow_for_github(tmp_path):
    (workflow,) = blocks("docs/guides/ci.md", "GitHub: publish the chart", "yaml")
    (job,) = yaml.safe_load(workflow)["jobs"].values()
    (step,) = (step for step in job["steps"] if "run" in step)
    github = {"${{ github.token }}": server.PASSWORD, "${{ github.actor }}": server.USER}
    environment = {name: github[value] for name, value in step["env"].items()}
    said = []
    with server.run_with_passwords(tmp_path / "registry", tls=True) as registry:
        for values in ("{}", "{}", "server: {logLevel: debug}", "server: {logLevel: debug, storage: 20Gi}"):
            machine = Machine(
                tmp_path / f"job-{len(said)}", registry, values, GITHUB_REPOSITORY="Team/Cluster", **environment
            )
            said.append(re.findall(r"/team/cluster/consul:(\S+) (was pushed|is up to date)", machine.run(step["run"])))
        newest = machine.run("helm show chart oci://ghcr.io/team/cluster/consul")
    assert said == [
        [("0.1.0", "was pushed")],
        [("0.1.0", "is up to date")],
        [("0.1.1", "was pushed")],
        [("1.0.0", "was pushed")],
    ]
    assert "\nversion: 1.0.0\n" in newest


def test_the_page_about_publishing(tmp_path, gpg_home):
    (build_file,) = blocks(PUBLISHING, "Publish from CI", "yaml")
    with server.run_registry(tmp_path / "registry", tls=True) as registry:
        machine = Machine(tmp_path / "first", registry, "server: {replicas: 3}", GNUPGHOME=gpg_home)
        machine.write("chartgen.yaml", build_file)
        for block in blocks(PUBLISHING):
            machine.run(block)
        machine = Machine(tmp_path / "second", registry, "server: {replicas: 3, logLevel: debug}")
        machine.write("chartgen.yaml", build_file)
        for block in blocks(PUBLISHING, "Publish from CI"):
            machine.run(block)
        machine.run("helm pull oci://registry.example.com/charts/consul")
        assert (machine.reader.folder / "consul-0.1.1.tgz").is_file()


@pytest.fixture
def gpg_home():
    """GnuPG's folder with the key of the page. The path of its agent's socket cannot be long."""
    with tempfile.TemporaryDirectory(prefix="gpg-", dir="/tmp") as home:
        key = ("--quick-generate-key", "ops@example.com", "ed25519", "sign", "never")
        subprocess.run(["gpg", "--homedir", home, "--batch", "--passphrase", "", *key], check=True, capture_output=True)
        yield home
        subprocess.run(["gpgconf", "--homedir", home, "--kill", "all"], check=False)
