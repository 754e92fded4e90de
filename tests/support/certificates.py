"""Issue certificates, and let a real TLS handshake judge them."""

import ssl
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, NamedTuple

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519

SERVER_AUTH, CLIENT_AUTH = x509.ExtendedKeyUsageOID.SERVER_AUTH, x509.ExtendedKeyUsageOID.CLIENT_AUTH


class Identity(NamedTuple):
    """A certificate and its private key."""

    certificate: x509.Certificate
    key: Any

    @property
    def pem(self) -> bytes:
        return self.certificate.public_bytes(serialization.Encoding.PEM)

    def format_key(self, *, is_traditional: bool = False, password: bytes = b"") -> bytes:
        formats = serialization.PrivateFormat
        encryption = serialization.BestAvailableEncryption(password) if password else serialization.NoEncryption()
        key_format = formats.TraditionalOpenSSL if is_traditional else formats.PKCS8
        return self.key.private_bytes(serialization.Encoding.PEM, key_format, encryption)


def issue(
    subject: str,
    issuer: Identity | None = None,
    *extensions: x509.ExtensionType,
    days: tuple[int, int] = (-1, 365),
    key: Any = None,
) -> Identity:
    """Issue a certificate that is valid between two days, counted from now. Without `issuer`, it is self-signed."""
    key = key or ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, subject)])
    start, end = (datetime.now(UTC) + timedelta(days=day) for day in days)
    issuer_name, signer = (issuer.certificate.subject, issuer.key) if issuer else (name, key)
    builder = x509.CertificateBuilder(issuer_name, name, key.public_key(), x509.random_serial_number(), start, end)
    for extension in extensions:
        builder = builder.add_extension(extension, critical=False)
    return Identity(
        builder.sign(signer, None if isinstance(signer, ed25519.Ed25519PrivateKey) else hashes.SHA256()), key
    )


def issue_ca(
    subject: str = "CA", issuer: Identity | None = None, *extensions: Any, depth: int | None = None, **options: Any
) -> Identity:
    return issue(subject, issuer, x509.BasicConstraints(ca=True, path_length=depth), *extensions, **options)


def make_names(names: Sequence[str]) -> x509.SubjectAlternativeName:
    return x509.SubjectAlternativeName([x509.DNSName(name) for name in names])


def can_connect(directory: Path, ca: bytes, certificate: bytes, key: bytes, names: Sequence[str]) -> bool:
    """Return whether two peers with this certificate accept each other under each name, as Consul servers must."""
    for name, content in {"ca": ca, "certificate": certificate, "key": key}.items():
        (directory / name).write_bytes(content)
    client, server = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    # like Go: ignore the common name, and trust any certificate in the CA file, even if it is not a root
    client.hostname_checks_common_name = False
    try:
        for context in (client, server):
            context.verify_mode, context.verify_flags = ssl.CERT_REQUIRED, ssl.VERIFY_X509_PARTIAL_CHAIN
            context.load_verify_locations(directory / "ca")
            context.load_cert_chain(directory / "certificate", directory / "key", password="")
        for name in names:
            _shake_hands(client, server, name)
    except ssl.SSLError:
        return False
    return True


def _shake_hands(client: ssl.SSLContext, server: ssl.SSLContext, name: str) -> None:
    to_client, to_server = ssl.MemoryBIO(), ssl.MemoryBIO()
    peers = client.wrap_bio(to_client, to_server, server_hostname=name), server.wrap_bio(to_server, to_client, True)
    for peer in peers * 3:
        with suppress(ssl.SSLWantReadError):
            peer.do_handshake()
    peers[0].write(b"ping")
    assert peers[1].read() == b"ping"
