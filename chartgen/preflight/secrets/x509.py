"""Parse and verify certificates by the rules of Go's TLS library, which Consul uses."""

import re
import warnings
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import TypeVar

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.x509 import Certificate
from cryptography.x509.oid import ExtendedKeyUsageOID

T = TypeVar("T", bound=x509.ExtensionType)

_PEM_BLOCK = re.compile(rb"^-----BEGIN ([A-Z0-9 ]+)-----(?:(?!-----).)*-----END \1-----", re.DOTALL | re.MULTILINE)
_KEY_LABELS = (b"EC PRIVATE KEY", b"RSA PRIVATE KEY", b"PRIVATE KEY")
# Go gives up on a chain after this many signatures
_MAX_ISSUERS = 100
_USAGES = {"server": ExtendedKeyUsageOID.SERVER_AUTH, "client": ExtendedKeyUsageOID.CLIENT_AUTH}
_PARSE_ERRORS = (
    ValueError, UnsupportedAlgorithm, x509.InvalidVersion, x509.DuplicateExtension, x509.UnsupportedGeneralNameType,
)  # fmt: skip


class PemError(Exception):
    """Raised for unusable content. The message is a phrase, such as "has no certificate", without any content."""


def load_certificates(content: bytes, *, must_be_first: bool = False) -> list[Certificate]:
    """Return the certificates in PEM text. With `must_be_first`, no other block may precede them."""
    blocks = list(_PEM_BLOCK.finditer(content))
    texts = [block[0] for block in blocks if block[1] == b"CERTIFICATE"]
    if not texts:
        raise PemError("has no PEM certificate")
    if must_be_first and blocks[0][1] != b"CERTIFICATE":
        raise PemError("has another PEM block before the certificate")
    try:
        # the library warns about oddities, such as a serial number of zero, that Go accepts
        with warnings.catch_warnings(action="ignore"):
            certificates = [x509.load_pem_x509_certificate(text) for text in texts]
            for certificate in certificates:
                # these parts are parsed on first use
                _ = certificate.extensions, certificate.subject, certificate.issuer, certificate.public_key()
    except _PARSE_ERRORS:
        raise PemError("has a malformed certificate") from None
    return certificates


def load_private_key(content: bytes, *, must_be_first: bool = False) -> PrivateKeyTypes:
    """Return the first private key in PEM text. With `must_be_first`, no other block may precede it."""
    blocks = list(_PEM_BLOCK.finditer(content))
    block = next((block for block in blocks if block[1].endswith(b"PRIVATE KEY")), None)
    if block is None:
        raise PemError("has no PEM private key")
    if must_be_first and block is not blocks[0]:
        raise PemError("has another PEM block, such as EC PARAMETERS, before the private key")
    if b"ENCRYPTED " in block[1] or b"Proc-Type:" in block[0]:
        raise PemError("has an encrypted private key")
    if block[1] not in _KEY_LABELS:
        raise PemError("has a private key that is not in the EC, PKCS #1 or PKCS #8 format")
    try:
        return serialization.load_pem_private_key(block[0], password=None)
    except _PARSE_ERRORS:
        raise PemError("has a malformed private key") from None


def is_key_of(key: PrivateKeyTypes, certificate: Certificate) -> bool:
    """Return whether a private key belongs to a certificate."""
    return key.public_key() == certificate.public_key()


def is_valid_at(certificate: Certificate, time: datetime) -> bool:
    return certificate.not_valid_before_utc <= time <= certificate.not_valid_after_utc


def can_sign(certificate: Certificate) -> bool:
    """Return whether a certificate is a CA. A version 1 certificate has no extensions that could deny it."""
    constraints, usage = _get_extension(certificate, x509.BasicConstraints), _get_extension(certificate, x509.KeyUsage)
    is_ca = constraints.ca if constraints is not None else certificate.version is x509.Version.v1
    return is_ca and (usage is None or usage.key_cert_sign)


def allows_usage(certificate: Certificate, role: str) -> bool:
    """Return whether a certificate, or those that a CA signs, can authenticate a TLS `server` or `client`."""
    usages = _get_extension(certificate, x509.ExtendedKeyUsage)
    return usages is None or _USAGES[role] in usages or ExtendedKeyUsageOID.ANY_EXTENDED_KEY_USAGE in usages


def covers_name(certificate: Certificate, name: str) -> bool:
    """Return whether a certificate is valid for a DNS name. A wildcard covers one label; the common name is ignored."""
    name = name.lower().removesuffix(".")
    return not {name, f"*.{name.partition('.')[2]}"}.isdisjoint(_list_dns_names(certificate))


def find_chain(
    presented: Sequence[Certificate], trusted: Sequence[Certificate], time: datetime
) -> list[Certificate] | None:
    """Return a chain from the first presented certificate to a trusted one, or None.

    Issuers that are valid at `time` are preferred, because a bundle may hold an expired and a renewed CA.
    """
    issuers = sorted((*trusted, *presented[1:]), key=lambda issuer: not is_valid_at(issuer, time))
    visited = {presented[0]}

    def extend(chain: list[Certificate]) -> Iterator[list[Certificate]]:
        if chain[-1] in trusted:
            yield chain
        for issuer in issuers:
            if len(visited) < _MAX_ISSUERS and issuer not in visited and _can_extend(chain, issuer):
                visited.add(issuer)
                yield from extend([*chain, issuer])

    return next(extend([presented[0]]), None)


def _can_extend(chain: Sequence[Certificate], issuer: Certificate) -> bool:
    """Return whether `issuer` signed the last certificate of a chain, and its constraints permit the chain."""
    constraints = _get_extension(issuer, x509.BasicConstraints)
    if constraints is not None and constraints.path_length is not None and len(chain) - 1 > constraints.path_length:
        return False
    if not can_sign(issuer) or not all(_permits_name(issuer, name) for name in _list_dns_names(chain[0])):
        return False
    try:
        chain[-1].verify_directly_issued_by(issuer)
        algorithm = chain[-1].signature_hash_algorithm
    # the library raises TypeError for an unsupported type of key
    except (ValueError, TypeError, InvalidSignature, UnsupportedAlgorithm):
        return False
    return algorithm is None or algorithm.name not in ("md5", "sha1")


def _permits_name(issuer: Certificate, name: str) -> bool:
    """Return whether a CA's name constraints permit a DNS name."""
    constraints = _get_extension(issuer, x509.NameConstraints)
    if constraints is None:
        return True
    permitted, excluded = (
        [
            not tree.value or f".{name}".endswith(f".{tree.value.lower().removeprefix('.')}")
            for tree in subtrees or ()
            if isinstance(tree, x509.DNSName)
        ]
        for subtrees in (constraints.permitted_subtrees, constraints.excluded_subtrees)
    )
    return (not permitted or any(permitted)) and not any(excluded)


def _list_dns_names(certificate: Certificate) -> list[str]:
    names = _get_extension(certificate, x509.SubjectAlternativeName)
    return [name.lower() for name in names.get_values_for_type(x509.DNSName)] if names is not None else []


def _get_extension(certificate: Certificate, kind: type[T]) -> T | None:
    return next((extension.value for extension in certificate.extensions if isinstance(extension.value, kind)), None)
