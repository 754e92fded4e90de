"""Find the reasons why Consul cannot use a CA or a server certificate."""

from collections.abc import Collection, Iterator, Sequence
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from cryptography.x509 import Certificate

from chartgen.findings.words import join_words
from chartgen.preflight.secrets import x509

_EXPIRY_NOTICE = timedelta(days=30)


class CertificateProblem(NamedTuple):
    """A defect of a certificate or of its private key."""

    part: Literal["certificate", "key"]
    # a phrase whose subject is the Secret's key, such as "has an encrypted private key"
    text: str
    # what to put in the Secret instead
    advice: str
    code: str = "certificate-invalid"


def find_ca_problems(
    content: bytes, key: bytes | None, time: datetime, *, is_signer: bool
) -> Iterator[CertificateProblem]:
    """Validate a CA and its key, if there is one. Only the first certificate signs; any in the bundle is trusted."""
    try:
        bundle = x509.load_certificates(content, must_be_first=is_signer)
    except x509.PemError as error:
        yield CertificateProblem(
            "certificate", str(error), "use a file that starts with the CA certificate, in PEM format"
        )
        return
    ca = (
        bundle[0]
        if is_signer
        else max(bundle, key=lambda certificate: (x509.is_valid_at(certificate, time), certificate.not_valid_after_utc))
    )
    if is_signer and not x509.can_sign(ca):
        advice = "use a certificate with CA:TRUE and, if it has a key usage, keyCertSign"
        yield CertificateProblem("certificate", "has a certificate that is not a CA", advice)
    yield from _find_date_problems(ca, "a certificate", time)
    if key is not None:
        yield from _find_key_problems(key, ca, must_be_first=True)


def find_server_problems(
    content: bytes, key: bytes, ca: bytes | None, time: datetime, *, names: Collection[str], roles: Collection[str]
) -> Iterator[CertificateProblem]:
    """Validate a server certificate for DNS names and TLS roles (`server`, `client`), against a CA if there is one."""
    try:
        presented = x509.load_certificates(content)
    except x509.PemError as error:
        yield CertificateProblem(
            "certificate", str(error), "use the server certificate and any intermediate CAs, in PEM format"
        )
        return
    yield from _find_key_problems(key, presented[0])
    yield from _find_date_problems(presented[0], "a certificate", time)
    if missing := [name for name in names if not x509.covers_name(presented[0], name)]:
        advice = f"issue a certificate whose subject alternative names include {join_words([*names])}"
        text = f"has a certificate that is not valid for {join_words(missing)}"
        yield CertificateProblem("certificate", text, advice, "certificate-name-missing")
    trusted = _load_trusted(ca)
    chain = x509.find_chain(presented, trusted, time) if trusted else presented[:1]
    if chain is None:
        advice = (
            "use a certificate that this CA may issue, signed with SHA-256 or better, followed by any intermediate CAs"
        )
        yield CertificateProblem(
            "certificate", "has a certificate without a valid chain to the CA in global.tls.caCert", advice
        )
        return
    for issuer in chain[1:]:
        # the check of the CA covers a bundle with only one certificate
        if [issuer] != trusted:
            yield from _find_date_problems(issuer, "a certificate with an issuer", time)
    if denied := [role for role in roles if not all(x509.allows_usage(link, role) for link in chain)]:
        text = f"has a certificate that does not allow {join_words(denied)} authentication"
        yield CertificateProblem(
            "certificate", text, "issue a certificate with the extended key usages serverAuth and clientAuth"
        )


def find_expiry(content: bytes, time: datetime) -> datetime | None:
    """Return when the first certificate expires, if that is soon or in the past; None if it is not, or is unreadable."""
    expiries = [certificate.not_valid_after_utc for certificate in _load_trusted(content)[:1]]
    return next((expiry for expiry in expiries if expiry < time + _EXPIRY_NOTICE), None)


def _load_trusted(content: bytes | None) -> Sequence[Certificate]:
    """Return the certificates in a bundle, or none if it is missing or unusable, which other checks report."""
    try:
        return x509.load_certificates(content or b"")
    except x509.PemError:
        return []


def _find_key_problems(
    content: bytes, certificate: Certificate, *, must_be_first: bool = False
) -> Iterator[CertificateProblem]:
    try:
        key = x509.load_private_key(content, must_be_first=must_be_first)
    except x509.PemError as error:
        yield CertificateProblem(
            "key", str(error), "use only the unencrypted key in PEM format, as `openssl pkey` writes it"
        )
        return
    if not x509.is_key_of(key, certificate):
        yield CertificateProblem(
            "key", "has a private key that does not match the certificate", "use the certificate's own key"
        )


def _find_date_problems(certificate: Certificate, subject: str, time: datetime) -> Iterator[CertificateProblem]:
    start, end = certificate.not_valid_before_utc, certificate.not_valid_after_utc
    if time < start:
        text = f"has {subject} that is not valid until {start:%Y-%m-%d %H:%M} UTC"
        yield CertificateProblem(
            "certificate", text, "check this machine's clock; then wait, or issue a new certificate"
        )
    elif end < time:
        yield CertificateProblem(
            "certificate", f"has {subject} that expired on {end:%Y-%m-%d}", "renew the certificate"
        )
    elif end < time + _EXPIRY_NOTICE:
        text = f"has {subject} that expires on {end:%Y-%m-%d}"
        yield CertificateProblem("certificate", text, "renew the certificate", "certificate-expiring")
