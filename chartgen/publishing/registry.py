"""Pushes an archive to an OCI registry with Helm's own engine, which uses the logins of Helm and Docker.

A version in a registry is never overwritten with different content.
"""

import base64
import binascii
import hashlib
import os
import re
import shlex
import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

from chartgen.chart import existing, index, metadata, released
from chartgen.chart.index import Entry
from chartgen.findings import extras
from chartgen.publishing import repository
from chartgen.publishing.version import AUTO
from chartgen.schema import names
from chartgen.values import source
from chartgen.values.findings import reject
from chartgen.values.writing import write_file

SCHEME = "oci://"
# the name of a repository in the "Distribution Specification" of the Open Container Initiative
_REPOSITORY = re.compile(r"[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*")
_HOST = re.compile(r"(?:[A-Za-z0-9.-]+|\[[0-9a-fA-F:]+\])(?::[0-9]{1,5})?")
_NOBODY = ("credential not found",)
_NOT_LET_IN = (*_NOBODY, "status code 401", "status code 403")
# parts of messages about connections; none of them can be part of an address, which is in the message, too
_UNREACHED = (
    "dial tcp", "server gave HTTP response to HTTPS client", "tls: ", "x509: ", "i/o timeout", "handshake timeout",
    "deadline exceeded", "connection reset", ": EOF",
)  # fmt: skip


class Key(NamedTuple):
    """The key that signs a chart, with the options of `helm package --sign`."""

    name: str
    keyring: str
    passphrase_file: str | None = None


class Pushed(NamedTuple):
    """A chart in a registry: its reference, the digest of its manifest, the SHA-256 of its archive, its signature file, and
    whether this push changed the registry."""

    reference: str
    manifest: str
    digest: str
    provenance: str | None
    written: bool


def push(archive: str, remote: str, *, plain_http: bool = False, key: Key | None = None) -> Pushed:
    """Pushes an archive to `remote`, such as oci://registry.example.com/charts, with its signature.

    The signature is made with `key`, or is in a .prov file beside the archive. Raises Rejected if the chart, registry, login,
    permission or key is missing, or if the registry has this version with different content.
    """
    remote = _address(remote)
    about = _about(archive)
    name, version = about["name"], about["version"]
    engine = load_engine(remote)
    for path in (key.keyring, key.passphrase_file) if key else ():
        if path is not None and not Path(path).is_file():
            reject("file-not-found", f"there is no file {path}", path)
    reference = f"{remote}/{name}"
    # a tag cannot contain a plus sign: Helm replaces it
    tagged = f"{reference}:{version.replace('+', '_')}"
    with tempfile.TemporaryDirectory() as folder:
        copy, digest = _copied(archive, Path(folder) / f"{name}-{version}.tgz")
        signed = Path(f"{archive}.prov")
        if key is None and signed.is_file():
            _check_signed(signed, digest)
            shutil.copyfile(signed, f"{copy}.prov")
        with _registry(engine, remote, plain_http) as client:
            before = _manifest(engine, client, tagged, plain_http)
            if before is not None and (there := _published(client, reference, version, plain_http)) != digest:
                reject(
                    "version-published",
                    f"{tagged} exists with different content",
                    archive,
                    found=f"sha256 {digest}",
                    expected=f"sha256 {there}",
                    hint="build the next version, with the options of the last build, and push it: "
                    f"`{_build_command(about, remote, plain_http)}`",
                )
            if key is not None:
                _sign(engine, archive, copy, key)
            provenance = Path(f"{copy}.prov").is_file()
            if (said := metadata.sign_key_in(about.get("annotations") or {})) is not None:
                _check_signer(archive, said[0], Path(f"{copy}.prov") if provenance else None, key)
            manifest = before
            if manifest is None or provenance:
                with _explained(engine, remote, plain_http, pushing=True):
                    client.push(str(copy), remote, plain_http=plain_http)
                    manifest = str(client.resolve(tagged)["digest"])
        if key is not None:
            write_file(signed, Path(f"{copy}.prov").read_bytes())
    return Pushed(tagged, manifest, digest, str(signed) if provenance else None, written=manifest != before)


def _build_command(about: Mapping[str, Any], remote: str, plain_http: bool) -> str:
    """The command that makes the next version of a chart after the newest one in a registry."""
    files = metadata.values_files_in(about.get("annotations") or {}) or ("values.yaml",)
    words = [word for file in files for word in ("-f", file)]
    if about["name"] != names.CHART:
        words += ["--name", about["name"]]
    return shlex.join(["chartgen", "build", *words, "--registry", remote, *(["--plain-http"] if plain_http else [])])


def pull_newest(remote: str, name: str, folder: str, *, root: str, plain_http: bool = False) -> tuple[Entry, ...]:
    """Pulls the newest version of a chart into `folder`. If that is a pre-release, also the newest release.

    Returns their index entries, with addresses that are relative to `root`; none if the registry does not have the chart. Raises
    Rejected if the registry cannot be read.
    """
    remote, engine = _address(remote), load_engine(remote)
    reference = f"{remote}/{name}"
    with _registry(engine, remote, plain_http) as client:
        versions = _versions(engine, client, reference)
        releases = [version for version in versions if index.parsed(version).prerelease is None]
        for version in dict.fromkeys((*versions[:1], *releases[:1])):
            client.pull(reference, version=version, destination=folder, plain_http=plain_http)
    return tuple(
        index.entry(_about(str(path)), hashlib.sha256(path.read_bytes()).hexdigest(), os.path.relpath(path, root))
        for path in Path(folder).glob("*.tgz")
    )


def _versions(engine: Any, client: Any, reference: str) -> list[str]:
    """The versions of a chart in a registry, the newest first."""
    try:
        return list(client.tags(reference.removeprefix(SCHEME)))
    except engine.HelmError as error:
        if "status code 404" in _line(error):
            return []
        raise


def built(folder: str, name: str, version: str = AUTO) -> str:
    """The path of a chart's archive in a folder of charts; `auto` is its newest version. Raises Rejected if it is not there."""
    # without what other branches left there
    charts = released.listed(Path(folder))
    if version == AUTO:
        entry = next(iter(charts.entries.get(name, ())), None)
    else:
        entry = charts.entry(name, str(index.parsed(version)))
    if entry is None:
        which = name if version == AUTO else f"{name} {version}"
        reject(
            "not-built",
            f"{which} is not in {folder}",
            f"{folder}/{index.FILE}",
            hint=f"`chartgen build --chart {name}` writes it",
        )
    return str(Path(folder) / f"{name}-{entry['version']}.tgz")


def _address(remote: str) -> str:
    """The address `oci://HOST/REPOSITORY` in a text. Raises Rejected if it is invalid."""
    scheme, _, rest = remote.partition("://")
    host, _, repository = rest.rstrip("/").partition("/")
    if f"{scheme}://" != SCHEME or not _HOST.fullmatch(host) or not _REPOSITORY.fullmatch(repository):
        reject("bad-registry", f"{remote} is not an address in a registry", remote)
    return f"{SCHEME}{host}/{repository}"


def _about(archive: str) -> Mapping[str, Any]:
    """The data of an archive's Chart.yaml. Raises Rejected if it has no name or no version."""
    if Path(archive).is_dir():
        hint = "name the .tgz, which `chartgen build` writes beside it"
        reject("no-chart", f"{archive} is a folder, but only archives can be pushed", archive, hint=hint)
    about: Mapping[str, Any] = source.read_text(
        existing.files(Path(archive))["Chart.yaml"], f"{archive}/Chart.yaml"
    ).data
    name, version = about.get("name"), about.get("version")
    if not isinstance(name, str) or not isinstance(version, str) or index.parsed_if_any(version) is None:
        reject(
            "no-chart",
            "the chart has no valid name and version",
            f"{archive}/Chart.yaml",
            found=f"name {name}, version {version}",
            expected="a name, and a semantic version such as 1.4.0",
        )
    return about


def _copied(archive: str, copy: Path) -> tuple[Path, str]:
    """Copies an archive, so that it cannot change during the push, and returns the copy and its SHA-256.

    Helm tells the registry the time of the file. SOURCE_DATE_EPOCH replaces it.
    """
    shutil.copy2(archive, copy)
    made = index.epoch()
    if made is not None:
        os.utime(copy, (made, made))
    return copy, hashlib.sha256(copy.read_bytes()).hexdigest()


def _check_signed(signed: Path, digest: str) -> None:
    if digest not in signed.read_text(encoding="utf-8", errors="replace"):
        reject(
            "signature-of-another",
            f"{signed} is the signature of a different archive",
            str(signed),
            expected=f"sha256 {digest} in it",
            hint="sign the archive again with --sign, or delete the file",
        )


def _manifest(engine: Any, client: Any, tagged: str, plain_http: bool) -> str | None:
    """The digest of the manifest with a tag, or None if the tag does not exist."""
    try:
        try:
            return str(client.resolve(tagged)["digest"])
        except engine.HelmError as error:
            # 401 means a wrong login, or a repository that does not exist yet
            hidden = "status code 401" in _line(error)
            host, _, name = tagged.removeprefix(SCHEME).rpartition(":")[0].partition("/")
            if not hidden or not repository.create(host, name, plain_http=plain_http):
                raise
            return str(client.resolve(tagged)["digest"])
    except engine.HelmError as error:
        # messages about a host or login that is not found end differently
        if _line(error).endswith(f"{tagged.removeprefix(SCHEME)}: not found"):
            return None
        raise


def _published(client: Any, reference: str, version: str, plain_http: bool) -> str:
    """The SHA-256 of a version's archive in the registry."""
    with tempfile.TemporaryDirectory() as folder:
        client.pull(reference, version=version, destination=folder, plain_http=plain_http)
        (pulled,) = Path(folder).glob("*.tgz")
        return hashlib.sha256(pulled.read_bytes()).hexdigest()


def _sign(engine: Any, archive: str, copy: Path, key: Key) -> None:
    """Signs the copy, and writes the signature to a .prov file beside it."""
    try:
        engine.sign(str(copy), key=key.name, keyring=key.keyring, passphrase_file=key.passphrase_file)
    except engine.HelmError as error:
        reject("cannot-be-signed", f"{archive} cannot be signed: {_line(error)}", key.keyring, found=key.name)


def _check_signer(archive: str, fingerprint: str, signed: Path | None, key: Key | None) -> None:
    """Raises Rejected if a chart names the key that signs it, but is not signed with that key."""
    if signed is None:
        reject(
            "signature-missing",
            f"{archive} names a key that signs it, but is not signed",
            archive,
            found=f"{metadata.SIGN_KEY} with the fingerprint {fingerprint}",
            expected=f"a signature in {archive}.prov",
        )
    # Helm signs with the primary key, which has the fingerprint; other tools may sign with a subkey
    if key is not None and not _signed_by(signed.read_text(encoding="utf-8"), fingerprint):
        reject(
            "signature-of-another",
            f"{archive} names a different key",
            key.keyring,
            found=key.name,
            expected=f"the key with the fingerprint {fingerprint}",
        )


def _signed_by(signed: str, fingerprint: str) -> bool:
    """Whether a key made a signature, which contains the end of the key's fingerprint ("OpenPGP", RFC 9580, 5.2.3.12)."""
    _, _, armoured = signed.partition("-----BEGIN PGP SIGNATURE-----")
    # an empty line ends the headers, and the checksum begins with =
    lines = armoured.partition("-----END")[0].partition("\n\n")[2].split("\n")
    try:
        made = base64.b64decode("".join(line for line in lines if not line.startswith("=")))
    except binascii.Error:
        return False
    return bytes.fromhex(fingerprint)[-8:] in made


@contextmanager
def _registry(engine: Any, remote: str, plain_http: bool) -> Iterator[Any]:
    # the engine finds the login files of Helm and Docker, but does not read this variable
    logins = os.environ.get("HELM_REGISTRY_CONFIG")
    with (
        _explained(engine, remote, plain_http),
        engine.RegistryClient(plain_http=plain_http, credentials_file=logins) as client,
    ):
        yield client


@contextmanager
def _explained(engine: Any, remote: str, plain_http: bool, *, pushing: bool = False) -> Iterator[None]:
    """Turns errors of Helm's engine into findings with hints."""
    try:
        yield
    except engine.HelmError as error:
        code, message, hint = _explanation(_line(error), remote, plain_http, pushing)
        reject(code, message, remote, found=_line(error), hint=hint)


def _explanation(text: str, remote: str, plain_http: bool, pushing: bool) -> tuple[str, str, str]:
    """The code, message and hint of a finding for an error message of Helm's engine."""
    host = remote.removeprefix(SCHEME).partition("/")[0]
    login = f"`helm registry login {host}`, or `docker login {host}`"
    if any(words in text for words in _NOT_LET_IN):
        # reading worked before, so only the permission to push is missing
        if pushing or "status code 403" in text:
            message = f"{host} does not let this login push to {remote}"
            return "registry-denied", message, f"log in with an account that may push: {login}"
        nobody = any(words in text for words in _NOBODY)
        message = f"{host} requires a login" if nobody else f"{host} refuses the stored login"
        return "registry-login", message, login
    if any(words in text for words in _UNREACHED):
        hint = f"is there a registry at {host}?"
        if "HTTP response to HTTPS" in text:
            hint = f"{host} does not use TLS; if that is intended, add --plain-http"
        elif "x509: " in text or "tls: " in text:
            hint = "SSL_CERT_FILE may name a file with trusted certificates"
        return "registry-unreachable", f"{host} cannot be reached as a registry", hint
    if plain_http and "status code 400" in text:
        return "registry-refuses", f"{host} refuses plain HTTP", "leave out --plain-http if it uses TLS"
    if pushing and ("not found" in text or "status code 404" in text):
        hint = "some registries require that you create a repository before the first push"
        return "registry-refuses", f"{host} has no such repository", hint
    return "registry-refuses", f"{host} refuses the chart", ""


def load_engine(remote: str = "") -> Any:
    """Helm's engine. Raises Rejected with the address of the registry if it is not installed."""
    try:
        import helm_python
    except ImportError:
        reject(
            "needs-helm-engine",
            "a registry needs the Helm engine, which is not installed",
            remote,
            hint=extras.install("helm"),
        )
    return helm_python


def _line(error: Exception) -> str:
    return " ".join(str(error).split())
