"""Push charts to and pull them from OCI registries with Helm's engine, which uses Helm and Docker credentials.

A chart version in a registry is never overwritten with different content.
"""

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

from chartgen import optional_deps
from chartgen.chart import index, metadata, published, reader
from chartgen.chart.index import Entry
from chartgen.publishing import repository, signatures
from chartgen.publishing.signatures import SigningKey
from chartgen.publishing.version import AUTO
from chartgen.schema import names
from chartgen.values import source
from chartgen.values.findings import reject
from chartgen.values.writing import write_file

SCHEME = "oci://"
# the name of a repository in the "Distribution Specification" of the Open Container Initiative
_REPOSITORY = re.compile(r"[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*)*")
_HOST = re.compile(r"(?:[A-Za-z0-9.-]+|\[[0-9a-fA-F:]+\])(?::[0-9]{1,5})?")
_NO_CREDENTIALS_ERRORS = ("credential not found",)
_AUTH_ERRORS = (*_NO_CREDENTIALS_ERRORS, "status code 401", "status code 403")
# substrings of connection errors; none can occur in a URL, which the error message also contains
_CONNECTION_ERRORS = (
    "dial tcp", "server gave HTTP response to HTTPS client", "tls: ", "x509: ", "i/o timeout", "handshake timeout",
    "deadline exceeded", "connection reset", ": EOF",
)  # fmt: skip


class PushResult(NamedTuple):
    """The result of pushing a chart to a registry."""

    reference: str
    # the digest of the OCI manifest
    manifest: str
    # the SHA-256 of the archive
    digest: str
    # the path of the .prov file; None if the chart is unsigned
    provenance: str | None
    # whether this push changed the registry
    written: bool


def push_chart(archive: str, remote: str, *, plain_http: bool = False, key: SigningKey | None = None) -> PushResult:
    """Push an archive and its signature to `remote`, such as oci://registry.example.com/charts.

    The signature is created with `key`, or taken from a .prov file next to the archive. Raise `Rejected` if the chart,
    registry, credentials, permission or key is missing, or if the registry has this version with different content.
    """
    remote = _parse_registry_url(remote)
    chart_yaml = _read_chart_yaml(archive)
    name, version = chart_yaml["name"], chart_yaml["version"]
    engine = load_helm_engine(remote)
    for path in (key.keyring, key.passphrase_file) if key else ():
        if path is not None and not Path(path).is_file():
            reject("file-not-found", f"file not found: {path}", path)
    reference = f"{remote}/{name}"
    # a tag cannot contain a plus sign: Helm replaces it
    tagged = f"{reference}:{version.replace('+', '_')}"
    with tempfile.TemporaryDirectory() as directory:
        copy, digest = _copy_archive(archive, Path(directory) / f"{name}-{version}.tgz")
        provenance_file = Path(f"{archive}.prov")
        if key is None and provenance_file.is_file():
            signatures.validate_provenance(provenance_file, digest)
            shutil.copyfile(provenance_file, f"{copy}.prov")
        with _open_registry_client(engine, remote, plain_http) as client:
            old_manifest = _resolve_manifest_digest(engine, client, tagged, plain_http)
            if (
                old_manifest is not None
                and (remote_digest := _pull_archive_digest(client, reference, version, plain_http)) != digest
            ):
                reject(
                    "version-published",
                    f"{tagged} already exists with different content",
                    archive,
                    found=f"sha256 {digest}",
                    expected=f"sha256 {remote_digest}",
                    hint="build the next version with the same options as the last build, then push it: "
                    f"`{_format_build_command(chart_yaml, remote, plain_http)}`",
                )
            if key is not None:
                _sign_archive(engine, archive, copy, key)
            has_provenance = Path(f"{copy}.prov").is_file()
            if (declared_key := metadata.parse_sign_key(chart_yaml.get("annotations") or {})) is not None:
                signatures.validate_signer(
                    archive, declared_key[0], Path(f"{copy}.prov") if has_provenance else None, key
                )
            manifest = old_manifest
            if manifest is None or has_provenance:
                with _translate_helm_errors(engine, remote, plain_http, pushing=True):
                    client.push(str(copy), remote, plain_http=plain_http)
                    manifest = str(client.resolve(tagged)["digest"])
        if key is not None:
            write_file(provenance_file, Path(f"{copy}.prov").read_bytes())
    return PushResult(
        tagged, manifest, digest, str(provenance_file) if has_provenance else None, written=manifest != old_manifest
    )


def _format_build_command(chart_yaml: Mapping[str, Any], remote: str, plain_http: bool) -> str:
    """Return the `chartgen build` command that builds the next chart version for a registry."""
    files = metadata.parse_values_files(chart_yaml.get("annotations") or {}) or ("values.yaml",)
    arguments = [argument for file in files for argument in ("-f", file)]
    if chart_yaml["name"] != names.CHART_NAME:
        arguments += ["--name", chart_yaml["name"]]
    return shlex.join(
        ["chartgen", "build", *arguments, "--registry", remote, *(["--plain-http"] if plain_http else [])]
    )


def pull_newest_versions(
    remote: str, name: str, directory: str, *, root: str, plain_http: bool = False
) -> tuple[Entry, ...]:
    """Pull the newest version and the newest stable version of a chart into `directory`.

    Return their index entries, with URLs relative to `root`. The result is empty if the registry does not have the
    chart. Raise `Rejected` if the registry cannot be read.
    """
    remote, engine = _parse_registry_url(remote), load_helm_engine(remote)
    reference = f"{remote}/{name}"
    with _open_registry_client(engine, remote, plain_http) as client:
        versions = _list_versions(engine, client, reference)
        stable_versions = [version for version in versions if index.parse_version(version).prerelease is None]
        for version in dict.fromkeys((*versions[:1], *stable_versions[:1])):
            client.pull(reference, version=version, destination=directory, plain_http=plain_http)
    return tuple(
        index.make_index_entry(
            _read_chart_yaml(str(path)), hashlib.sha256(path.read_bytes()).hexdigest(), os.path.relpath(path, root)
        )
        for path in Path(directory).glob("*.tgz")
    )


def _list_versions(engine: Any, client: Any, reference: str) -> list[str]:
    """Return the versions of a chart in a registry, newest first."""
    try:
        return list(client.tags(reference.removeprefix(SCHEME)))
    except engine.HelmError as error:
        if "status code 404" in _format_helm_error(error):
            return []
        raise


def find_built_archive(directory: str, name: str, version: str = AUTO) -> str:
    """Return the path of a chart's archive in an output directory. Raise `Rejected` if the index has no entry.

    The version `auto` selects the newest version.
    """
    # ignore charts that other branches left behind
    charts = published.read_branch_index(Path(directory))
    if version == AUTO:
        entry = next(iter(charts.entries.get(name, ())), None)
    else:
        entry = charts.find_entry(name, str(index.parse_version(version)))
    if entry is None:
        label = name if version == AUTO else f"{name} {version}"
        reject(
            "not-built",
            f"{label} has not been built in {directory}",
            f"{directory}/{index.FILE}",
            hint=f"run `chartgen build --chart {name}` first",
        )
    return str(Path(directory) / f"{name}-{entry['version']}.tgz")


def _parse_registry_url(remote: str) -> str:
    """Validate and normalize an `oci://HOST/REPOSITORY` URL. Raise `Rejected` if it is invalid."""
    scheme, _, rest = remote.partition("://")
    host, _, repository = rest.rstrip("/").partition("/")
    if f"{scheme}://" != SCHEME or not _HOST.fullmatch(host) or not _REPOSITORY.fullmatch(repository):
        reject("bad-registry", f"{remote} is not a valid OCI registry URL", remote)
    return f"{SCHEME}{host}/{repository}"


def _read_chart_yaml(archive: str) -> Mapping[str, Any]:
    """Parse an archive's Chart.yaml. Raise `Rejected` unless it has a valid name and version."""
    if Path(archive).is_dir():
        hint = "pass the .tgz archive that `chartgen build` writes to the output directory"
        reject("no-chart", f"{archive} is a directory, but only archives can be pushed", archive, hint=hint)
    chart_yaml: Mapping[str, Any] = source.read_text(
        reader.read_chart_files(Path(archive))["Chart.yaml"], f"{archive}/Chart.yaml"
    ).data
    name, version = chart_yaml.get("name"), chart_yaml.get("version")
    if not isinstance(name, str) or not isinstance(version, str) or index.try_parse_version(version) is None:
        reject(
            "no-chart",
            "the chart's name or version is missing or invalid",
            f"{archive}/Chart.yaml",
            found=f"name {name}, version {version}",
            expected="a name, and a semantic version such as 1.4.0",
        )
    return chart_yaml


def _copy_archive(archive: str, copy: Path) -> tuple[Path, str]:
    """Copy an archive so that it cannot change during the push, and return the copy and its SHA-256.

    Helm sends the file's modification time to the registry. SOURCE_DATE_EPOCH overrides that time.
    """
    shutil.copy2(archive, copy)
    timestamp = index.read_source_date_epoch()
    if timestamp is not None:
        os.utime(copy, (timestamp, timestamp))
    return copy, hashlib.sha256(copy.read_bytes()).hexdigest()


def _resolve_manifest_digest(engine: Any, client: Any, tagged: str, plain_http: bool) -> str | None:
    """Return the manifest digest of a tag, or None if there is no such tag. On a 401, try to create the repository."""
    try:
        try:
            return str(client.resolve(tagged)["digest"])
        except engine.HelmError as error:
            # 401 means invalid credentials, or a repository that does not exist yet
            is_unauthorized = "status code 401" in _format_helm_error(error)
            host, _, name = tagged.removeprefix(SCHEME).rpartition(":")[0].partition("/")
            if not is_unauthorized or not repository.create_repository(host, name, plain_http=plain_http):
                raise
            return str(client.resolve(tagged)["digest"])
    except engine.HelmError as error:
        # messages about a host or login that is not found end differently
        if _format_helm_error(error).endswith(f"{tagged.removeprefix(SCHEME)}: not found"):
            return None
        raise


def _pull_archive_digest(client: Any, reference: str, version: str, plain_http: bool) -> str:
    """Pull a chart version and return the SHA-256 of its archive."""
    with tempfile.TemporaryDirectory() as directory:
        client.pull(reference, version=version, destination=directory, plain_http=plain_http)
        (pulled,) = Path(directory).glob("*.tgz")
        return hashlib.sha256(pulled.read_bytes()).hexdigest()


def _sign_archive(engine: Any, archive: str, copy: Path, key: SigningKey) -> None:
    """Sign `copy`, a temporary copy of `archive`, and write the signature to a .prov file next to the copy."""
    try:
        engine.sign(str(copy), key=key.name, keyring=key.keyring, passphrase_file=key.passphrase_file)
    except engine.HelmError as error:
        reject("cannot-be-signed", f"cannot sign {archive}: {_format_helm_error(error)}", key.keyring, found=key.name)


@contextmanager
def _open_registry_client(engine: Any, remote: str, plain_http: bool) -> Iterator[Any]:
    """Open a registry client of Helm's engine for the block, converting its errors to `Rejected`."""
    # the engine finds the credentials files of Helm and Docker, but ignores this variable
    credentials_file = os.environ.get("HELM_REGISTRY_CONFIG")
    with (
        _translate_helm_errors(engine, remote, plain_http),
        engine.RegistryClient(plain_http=plain_http, credentials_file=credentials_file) as client,
    ):
        yield client


@contextmanager
def _translate_helm_errors(engine: Any, remote: str, plain_http: bool, *, pushing: bool = False) -> Iterator[None]:
    """Convert errors from Helm's engine into `Rejected`, with hints."""
    try:
        yield
    except engine.HelmError as error:
        code, message, hint = _explain_registry_error(_format_helm_error(error), remote, plain_http, pushing)
        reject(code, message, remote, found=_format_helm_error(error), hint=hint)


def _explain_registry_error(text: str, remote: str, plain_http: bool, pushing: bool) -> tuple[str, str, str]:
    """Return the finding code, message and hint for an error message from Helm's engine."""
    host = remote.removeprefix(SCHEME).partition("/")[0]
    login = f"`helm registry login {host}` or `docker login {host}`"
    if any(fragment in text for fragment in _AUTH_ERRORS):
        # a push follows a successful read, so the login is valid and only a permission is missing
        if pushing or "status code 403" in text:
            access = "push access" if pushing else "access"
            message = f"{host} denied {access} to {remote}"
            return "registry-denied", message, f"log in with an account that has {access}: {login}"
        lacks_credentials = any(fragment in text for fragment in _NO_CREDENTIALS_ERRORS)
        message = f"{host} requires a login" if lacks_credentials else f"{host} rejected the stored credentials"
        return "registry-login", message, f"run {login}"
    if any(fragment in text for fragment in _CONNECTION_ERRORS):
        hint = f"check that a registry is running at {host}"
        if "HTTP response to HTTPS" in text:
            hint = f"{host} does not use TLS; if that is intended, add --plain-http"
        elif "x509: " in text or "tls: " in text:
            hint = "to trust a private CA, set SSL_CERT_FILE to its certificate file"
        return "registry-unreachable", f"cannot connect to the registry at {host}", hint
    if plain_http and "status code 400" in text:
        return "registry-refuses", f"{host} rejects plain HTTP", "omit --plain-http if the registry uses TLS"
    if pushing and ("not found" in text or "status code 404" in text):
        hint = "some registries require you to create the repository before the first push"
        return "registry-refuses", f"{host} has no such repository", hint
    return "registry-refuses", f"{host} rejected the chart", ""


def load_helm_engine(remote: str = "") -> Any:
    """Import and return Helm's engine. If it is not installed, raise `Rejected` with `remote` as the location."""
    try:
        import helm_python
    except ImportError:
        reject(
            "needs-helm-engine",
            "registry access requires the Helm engine, which is not installed",
            remote,
            hint=optional_deps.suggest_installing_extra("helm"),
        )
    return helm_python


def _format_helm_error(error: Exception) -> str:
    return " ".join(str(error).split())
