"""Pushing charts to real registries and pulling them with Helm."""

import hashlib
import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml12

from tests.registry import server
from tests.registry.server import PASSWORD, USER, Registry
from tests.support.json_output import parse_json_output
from tests.support.workstation import HELMS, Workstation


@pytest.fixture
def desk(tmp_path: Path) -> Workstation:
    return Workstation(tmp_path / "desk")


@pytest.fixture
def registry(tmp_path: Path) -> Iterator[Registry]:
    with server.run_registry(tmp_path / "open") as running:
        yield running


def compute_digest(data: bytes) -> str:
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def write_json(path: Path, data: Any) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(data))


@pytest.mark.parametrize("helm", HELMS)
def test_helm_pulls_the_pushed_archive(helm: str, desk: Workstation, registry: Registry) -> None:
    archive = desk.build()
    pushed = desk.push(archive, registry)["pushed"]
    assert pushed["reference"] == f"oci://{registry.host}/charts/consul:0.1.0"
    assert (pushed["written"], pushed["provenance"]) == (True, None)
    pulled = desk.pulled(registry, helm=helm)
    assert pulled == archive.read_bytes() and compute_digest(pulled) == pushed["digest"]
    # the manifest digest identifies the chart regardless of the tag
    by_digest = f"{registry.host}/charts/consul@{pushed['manifest']}"
    shown = desk.helm(helm, "show", "chart", f"oci://{by_digest}", "--plain-http")
    assert "name: consul" in shown.stdout, shown.stderr


def test_version_with_build_metadata_can_be_pushed(desk: Workstation, registry: Registry) -> None:
    """Tags cannot contain a plus sign, so Helm uses an underscore."""
    archive = desk.build("1.0.0-rc.1+build.7")
    assert desk.push(archive, registry)["pushed"]["reference"].endswith(":1.0.0-rc.1_build.7")
    assert desk.pulled(registry, "1.0.0-rc.1+build.7") == archive.read_bytes()
    assert not desk.push(archive, registry)["pushed"]["written"]


def test_same_content_is_pushed_once(desk: Workstation, registry: Registry) -> None:
    archive = desk.build()
    first = desk.push(archive, registry)["pushed"]
    # built by somebody else, at another time
    os.utime(archive, (0, 1_000_000_000))
    assert desk.push(archive, registry)["pushed"] == {**first, "written": False}


def test_several_charts_can_be_pushed_at_once(desk: Workstation, registry: Registry) -> None:
    """A glob matches every built version, and one rejected chart does not block the others."""
    archives = [str(desk.build(version)) for version in ("0.1.0", "0.1.1")]
    to = (f"oci://{registry.host}/charts", "--plain-http")
    done = desk.chartgen("push", archives[0], "missing.tgz", archives[1], *to)
    assert done.returncode == 2 and "file not found: missing.tgz" in done.stderr
    assert "3 charts: 2 pushed, 1 rejected" in done.stdout + done.stderr
    again = desk.chartgen("push", *archives, *to)
    assert "2 charts: 2 unchanged" in again.stdout + again.stderr


def test_different_content_for_a_pushed_version_is_rejected(desk: Workstation, registry: Registry) -> None:
    archive = desk.build()
    before = archive.read_bytes()
    desk.push(archive, registry)
    shutil.rmtree(desk.folder / "charts")
    other = desk.build(values="server:\n  replicas: 5\n").read_bytes()
    assert other != before
    told = desk.push(archive, registry)
    (finding,) = told["diagnostics"]
    assert (told["exit"], finding["code"]) == (1, "version-published")
    assert compute_digest(other).removeprefix("sha256:") in finding["found"]
    assert compute_digest(before).removeprefix("sha256:") in finding["expected"]
    assert desk.pulled(registry) == before
    # an additional version is pushed next to it
    assert desk.push(desk.build("0.1.1", "server:\n  replicas: 5\n"), registry)["pushed"]["written"]


def test_manifest_is_reproducible(desk: Workstation, registry: Registry, tmp_path: Path) -> None:
    """Helm records the archive's creation time, which SOURCE_DATE_EPOCH determines."""
    archive = desk.build()
    first = desk.push(archive, registry, SOURCE_DATE_EPOCH="1767225600")["pushed"]
    os.utime(archive, (0, 1_000_000_000))
    with server.run_registry(tmp_path / "second") as another:
        second = desk.push(archive, another, SOURCE_DATE_EPOCH="1767225600")["pushed"]
    assert first["manifest"] == second["manifest"]
    assert desk.codes(archive, registry, SOURCE_DATE_EPOCH="soon") == ["bad-epoch"]


def test_plain_http_is_opt_in(desk: Workstation, registry: Registry) -> None:
    archive = desk.build()
    done = desk.chartgen("push", str(archive), f"oci://{registry.host}/charts")
    assert done.returncode == 2 and done.stdout == ""
    assert "registry-unreachable" in done.stderr and "--plain-http" in done.stderr
    assert not (registry.folder / "kept").exists()


def test_unreachable_registry_is_reported(desk: Workstation, tmp_path: Path) -> None:
    with server.reserve_unused_address() as host:
        assert desk.codes(desk.build(), Registry(host, tmp_path)) == ["registry-unreachable"]


def test_tls_needs_a_trusted_certificate(desk: Workstation, tmp_path: Path) -> None:
    archive = desk.build()
    with server.run_registry(tmp_path / "tls", tls=True) as registry:
        assert desk.codes(archive, registry) == ["registry-unreachable"]
        assert desk.push(archive, registry, SSL_CERT_FILE=str(registry.certificate))["pushed"]["written"]
        assert desk.codes(archive, registry, "--plain-http") == ["registry-refuses"]


def test_charts_of_a_build_file_are_pushed(desk: Workstation, registry: Registry) -> None:
    """Each chart's latest build goes to its `registry`, and one rejected chart does not block the others."""

    def push(*options: str) -> dict[str, Any]:
        done = desk.chartgen("push", "--plain-http", "--format", "json", *options)
        return {**parse_json_output("push", done.stdout), "exit": done.returncode}

    (desk.folder / "chartgen.yaml").write_text(
        f"x-place: &place {{registry: 'oci://{registry.host}/charts'}}\n"
        "charts:\n"
        "  - {<<: *place, name: east}\n"
        "  - {<<: *place, name: west, version: v1.4.0, set: {server.replicas: 5}}\n"
        "  - {name: kept}\n"
    )
    told = push()
    assert [(one["code"], one["charts"]) for one in told["diagnostics"]] == [
        ("not-built", ["east"]),
        ("not-built", ["west"]),
    ]
    assert (told["exit"], told["charts"], told["rejected"]) == (1, [], ["east", "west"])
    assert desk.chartgen("build", "--plain-http").returncode == 0
    told = push()
    assert [(chart["name"], chart["written"]) for chart in told["charts"]] == [("east", True), ("west", True)]
    assert told["charts"][1]["reference"] == f"oci://{registry.host}/charts/west:1.4.0"
    assert (told["exit"], told["rejected"]) == (0, [])
    shutil.rmtree(desk.folder / "charts")
    assert desk.chartgen("build", "--plain-http", "--chart", "east").returncode == 0
    # west is no longer there to be pushed
    assert [chart["written"] for chart in push("--chart", "ea*")["charts"]] == [False]
    done = desk.chartgen("push", "--plain-http")
    assert done.returncode == 1
    assert "3 charts: 1 unchanged, 1 rejected, 1 without a registry\nrejected: west" in done.stderr


class TestLogins:
    """A registry that requires a user name and password."""

    @pytest.fixture
    def closed(self, tmp_path: Path) -> Iterator[Registry]:
        with server.run_with_passwords(tmp_path / "closed") as running:
            yield running

    def test_none(self, desk: Workstation, closed: Registry) -> None:
        told = desk.push(desk.build(), closed)
        (finding,) = told["diagnostics"]
        assert (told["exit"], finding["code"]) == (2, "registry-login")
        assert f"helm registry login {closed.host}" in finding["hint"]

    def test_wrong_one(self, desk: Workstation, closed: Registry) -> None:
        login = closed.login
        login["auths"][closed.host]["auth"] = "Y2hhcnRnZW46Z3Vlc3NlZA=="
        write_json(desk.helm_logins, login)
        told = desk.push(desk.build(), closed)
        assert [finding["code"] for finding in told["diagnostics"]] == ["registry-login"]
        assert "rejected the stored credentials" in told["diagnostics"][0]["message"]

    def test_as_helm_writes_it(self, desk: Workstation, closed: Registry) -> None:
        told = desk.helm(HELMS[0], "registry", "login", closed.host, "--plain-http", "-u", USER, "-p", PASSWORD)
        assert told.returncode == 0, told.stderr
        assert desk.helm_logins.is_file()
        archive = desk.build()
        assert desk.push(archive, closed)["pushed"]["written"]
        assert desk.pulled(closed) == archive.read_bytes()

    def test_in_the_file_that_a_variable_names(self, desk: Workstation, closed: Registry) -> None:
        file = desk.folder / "logins.json"
        write_json(file, closed.login)
        assert desk.push(desk.build(), closed, HELM_REGISTRY_CONFIG=str(file))["pushed"]["written"]

    def test_as_docker_writes_it(self, desk: Workstation, closed: Registry) -> None:
        write_json(desk.docker_logins, closed.login)
        assert desk.push(desk.build(), closed)["pushed"]["written"]

    def test_credential_helper_is_used(self, desk: Workstation, closed: Registry) -> None:
        """Docker's configuration names a helper program that stores the password."""
        helper = desk.folder / "bin" / "docker-credential-loopback"
        helper.parent.mkdir()
        kept = json.dumps({"ServerURL": closed.host, "Username": USER, "Secret": PASSWORD})
        helper.write_text(f"#!/bin/sh\necho '{kept}'\n")
        helper.chmod(0o755)
        write_json(desk.docker_logins, {"credsStore": "loopback"})
        path = f"{helper.parent}{os.pathsep}{os.environ['PATH']}"
        assert desk.push(desk.build(), closed, PATH=path)["pushed"]["written"]

    def test_no_permission(self, desk: Workstation, tmp_path: Path) -> None:
        archive = desk.build()
        with server.run_read_only(tmp_path / "read-only") as registry:
            assert desk.codes(archive, registry) == ["registry-denied"]
            write_json(desk.docker_logins, registry.login)
            assert desk.codes(archive, registry) == ["registry-denied"]


@pytest.fixture(scope="module")
def exported(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Export secring.gpg and pubring.gpg with the keys `ops` and `safe`. The file `passphrase` unlocks `safe`."""
    if shutil.which("gpg") is None:
        pytest.skip("gpg is missing, which makes the keys")
    folder = tmp_path_factory.mktemp("exported")
    # the path of its agent's socket may not be long
    with tempfile.TemporaryDirectory(prefix="gpg-", dir="/tmp") as home:

        def gpg(*command: str, passphrase: str = "") -> bytes:
            options = ("--homedir", home, "--batch", "--pinentry-mode", "loopback", "--passphrase", passphrase)
            return subprocess.run(["gpg", *options, *command], check=True, capture_output=True).stdout

        try:
            secret = b""
            for name, kind, passphrase in (
                ("ops@example.com", "ed25519", ""),
                ("safe@example.com", "rsa2048", "open"),
            ):
                gpg("--quick-generate-key", name, kind, "sign", "never", passphrase=passphrase)
                secret += gpg("--export-secret-keys", name, passphrase=passphrase)
            (folder / "secring.gpg").write_bytes(secret)
            (folder / "pubring.gpg").write_bytes(gpg("--export"))
            (folder / "passphrase").write_text("open\n")
            listed = gpg("--with-colons", "--list-keys", "ops@example.com").decode()
            (folder / "ops.fingerprint").write_text(re.findall("^fpr:+([0-9A-F]+):", listed, re.M)[0])
            yield folder
        finally:
            subprocess.run(["gpgconf", "--homedir", home, "--kill", "all"], check=False)


class TestSigned:
    """Archives with a .prov file, signed with keys exported from gpg."""

    @pytest.fixture
    def keys(self, desk: Workstation, exported: Path) -> Path:
        """Copy the keys to the working directory."""
        shutil.copytree(exported, desk.folder, dirs_exist_ok=True)
        return desk.folder

    SIGN = ("--sign", "--keyring", "secring.gpg", "--key")

    @pytest.mark.parametrize("helm", HELMS)
    def test_helm_verifies_it(self, helm: str, desk: Workstation, registry: Registry, keys: Path) -> None:
        archive = desk.build()
        pushed = desk.push(archive, registry, *self.SIGN, "ops")["pushed"]
        assert pushed["provenance"] == f"{archive}.prov"
        assert compute_digest(archive.read_bytes()) == pushed["digest"]
        keyring = ("--keyring", str(keys / "pubring.gpg"))
        verified = desk.helm(helm, "verify", str(archive), *keyring)
        assert verified.returncode == 0 and "ops@example.com" in verified.stdout, verified.stderr
        reference = f"oci://{registry.host}/charts/consul"
        done = desk.helm(helm, "pull", reference, "--version", "0.1.0", "--plain-http", "--verify", *keyring)
        assert done.returncode == 0, done.stderr
        assert (desk.folder / archive.name).read_bytes() == archive.read_bytes()
        # once is enough
        assert not desk.push(archive, registry)["pushed"]["written"]

    def test_signature_can_come_later(self, desk: Workstation, registry: Registry, keys: Path) -> None:
        archive = desk.build()
        assert desk.push(archive, registry)["pushed"]["written"]
        signed = desk.push(archive, registry, *self.SIGN, "safe", "--passphrase-file", "passphrase")["pushed"]
        assert signed["written"]
        keyring = ("--keyring", str(keys / "pubring.gpg"))
        done = desk.helm(
            HELMS[0], "pull", f"oci://{registry.host}/charts/consul", "--version", "0.1.0", "--plain-http", "--verify",
            *keyring,
        )  # fmt: skip
        assert done.returncode == 0 and "safe@example.com" in done.stdout, done.stderr

    @pytest.mark.parametrize(
        ("options", "code"),
        [
            (("nobody",), "cannot-be-signed"),
            # the key is behind a passphrase
            (("safe",), "cannot-be-signed"),
            (("safe", "--passphrase-file", "pubring.gpg"), "cannot-be-signed"),
            (("safe", "--passphrase-file", "nowhere"), "file-not-found"),
            (("ops", "--keyring", "nowhere"), "file-not-found"),
            (("ops", "--keyring", "passphrase"), "cannot-be-signed"),
        ],
    )
    def test_no_key(
        self, options: tuple[str, ...], code: str, desk: Workstation, registry: Registry, keys: Path
    ) -> None:
        archive = desk.build()
        assert desk.codes(archive, registry, *self.SIGN, *options) == [code]
        assert not Path(f"{archive}.prov").exists()
        # no unsigned chart was pushed instead
        assert desk.push(archive, registry)["pushed"]["written"]

    def test_what_the_chart_says_of_its_key(self, desk: Workstation, registry: Registry, keys: Path) -> None:
        fingerprint = (keys / "ops.fingerprint").read_text()
        key = ("--sign-key", fingerprint.lower(), "https://example.com/ops.asc")
        archive = desk.build(options=key)
        assert desk.chartgen("verify", str(archive)).returncode == 0
        assert desk.codes(archive, registry) == ["signature-missing"]
        assert desk.codes(archive, registry, *self.SIGN, "safe", "--passphrase-file", "passphrase") == [
            "signature-of-another"
        ]
        assert desk.push(archive, registry, *self.SIGN, "ops")["pushed"]["written"]
        shown = desk.helm(HELMS[0], "show", "chart", f"oci://{registry.host}/charts/consul", "--plain-http").stdout
        said = yaml12.parse_yaml(yaml12.parse_yaml(shown)["annotations"]["artifacthub.io/signKey"])
        assert said == {"fingerprint": fingerprint, "url": "https://example.com/ops.asc"}
        verified = desk.helm(HELMS[0], "verify", str(archive), "--keyring", str(keys / "pubring.gpg")).stdout
        assert f"Fingerprint: {fingerprint}" in verified

    def test_signature_of_another(self, desk: Workstation, registry: Registry, keys: Path) -> None:
        archive = desk.build()
        desk.push(archive, registry, *self.SIGN, "ops")
        other = desk.build("0.1.1")
        shutil.copy(f"{archive}.prov", f"{other}.prov")
        assert desk.codes(other, registry) == ["signature-of-another"]
        assert desk.push(other, registry, *self.SIGN, "ops")["pushed"]["written"]
