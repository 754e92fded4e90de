"""Check that a chart's signature, its .prov file, belongs to the archive and to the key that the chart declares."""

import base64
from pathlib import Path
from typing import NamedTuple

from chartgen.chart import metadata
from chartgen.values.findings import reject


class SigningKey(NamedTuple):
    """A signing key, as specified by the options of `helm package --sign`."""

    name: str
    keyring: str
    passphrase_file: str | None = None


def validate_provenance(provenance_file: Path, digest: str) -> None:
    """Raise `Rejected` unless a .prov file contains the archive's digest."""
    if digest not in provenance_file.read_text(encoding="utf-8", errors="replace"):
        reject(
            "signature-of-another",
            f"{provenance_file} is the signature of a different archive",
            str(provenance_file),
            expected=f"a signature for sha256 {digest}",
            hint="sign the archive again with --sign, or delete the .prov file",
        )


def validate_signer(archive: str, fingerprint: str, provenance_file: Path | None, key: SigningKey | None) -> None:
    """Raise `Rejected` if a chart is unsigned, or if `key` signed it and does not match `fingerprint`."""
    if provenance_file is None:
        reject(
            "signature-missing",
            f"{archive} declares a signing key but is not signed",
            archive,
            found=f"{metadata.SIGN_KEY} with the fingerprint {fingerprint}",
            expected=f"a signature in {archive}.prov",
        )
    # Helm signs with the primary key, which has the fingerprint; other tools may sign with a subkey
    if key is not None and not _is_signed_by_key(provenance_file.read_text(encoding="utf-8"), fingerprint):
        reject(
            "signature-of-another",
            f"{archive} declares a different signing key",
            key.keyring,
            found=key.name,
            expected=f"the key with the fingerprint {fingerprint}",
        )


def _is_signed_by_key(provenance: str, fingerprint: str) -> bool:
    """Return whether a signature contains the key ID of `fingerprint`.

    The key ID is the last eight bytes of the fingerprint (OpenPGP, RFC 9580, 5.2.3.12).
    """
    _, _, armored = provenance.partition("-----BEGIN PGP SIGNATURE-----")
    # an empty line ends the headers, and the checksum begins with =
    lines = armored.partition("-----END")[0].partition("\n\n")[2].split("\n")
    try:
        signature = base64.b64decode("".join(line for line in lines if not line.startswith("=")))
        return bytes.fromhex(fingerprint)[-8:] in signature
    except ValueError:
        return False
