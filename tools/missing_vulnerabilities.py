"""Print the CVEs missing from `schema/_vulnerabilities.yaml`.

Usage: `python -m tools.missing_vulnerabilities DIRECTORY`. DIRECTORY holds public CVE records (JSON, format 5) from
github.com/CVEProject/cvelistV5, such as `cves/2026`.
"""

import json
import re
import sys
import textwrap
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from chartgen.schema import bundled_paths

# the kind of image that each repository is shipped in
_REPOSITORIES = {"consul": "consul", "consul-k8s": "control_plane", "consul-dataplane": "dataplane"}
_VERSION_PATTERN = r"\d+(?:\.\d+)+"


class VulnerabilityEntry(NamedTuple):
    """A vulnerability in one kind of image, as an entry for `schema/_vulnerabilities.yaml`."""

    cve: str
    image: str
    first_affected: str
    fixed: tuple[str, ...]
    cvss: float | None
    source: str
    # the record's description, for the person who completes the row
    description: str
    is_envoy: bool

    def __str__(self) -> str:
        comment = textwrap.fill(
            self.description, 120, initial_indent="  # ", subsequent_indent="  # ", break_long_words=False
        )
        envoy_note = (
            "  # Envoy versions: replace with the dataplane versions that contain them" if self.is_envoy else ""
        )
        lines = [
            f"{comment}\n  {self.cve}:",
            f"image: {self.image}",
            f"from: {self.first_affected}{envoy_note}",
            f"fixed: [{', '.join(self.fixed)}]{envoy_note}",
            "when: []",
            *([f"cvss: {self.cvss}"] if self.cvss is not None else []),
            'what: ""',
            f"source: {self.source}",
        ]
        return "\n    ".join(lines) + "\n"


def find_missing_vulnerabilities(directory: Path, table: Mapping[str, Any]) -> Iterator[VulnerabilityEntry]:
    """Yield an entry for each CVE in `directory` that `schema/_vulnerabilities.yaml` lacks, newest first."""
    known = {*table["vulnerabilities"], *table["omitted"]}
    files = {file.stem: file for file in directory.rglob("CVE-*.json") if file.stem not in known}
    for cve in sorted(files, key=_extract_numbers, reverse=True):
        content = files[cve].read_bytes()
        # most records are about other software, and parsing JSON is slow
        if re.search(rb"consul|envoy", content, re.IGNORECASE):
            try:
                record = json.loads(content)
            except ValueError as error:
                sys.exit(f"{files[cve]} is not valid JSON: {error}")
            yield from parse_cve_record(record)


def parse_cve_record(record: Mapping[str, Any]) -> Iterator[VulnerabilityEntry]:
    """Yield a vulnerability entry for each kind of image that a CVE record affects."""
    cna = record["containers"].get("cna", {})
    products_by_kind: dict[str, list[Mapping[str, Any]]] = {}
    for product in cna.get("affected", ()):
        kind = _classify_product(product)
        if kind:
            products_by_kind.setdefault(kind, []).append(product)
    for kind, products in products_by_kind.items():
        first, fixed = _extract_versions(products)
        scores = [
            score["baseScore"]
            for metric in cna.get("metrics", ())
            for score in metric.values()
            if isinstance(score, dict) and "baseScore" in score
        ]
        yield VulnerabilityEntry(
            record["cveMetadata"]["cveId"],
            "dataplane" if kind == "envoy" else kind,
            first,
            fixed,
            max(scores, default=None),
            next((reference["url"] for reference in cna.get("references", ())), ""),
            next(
                (
                    description["value"]
                    for description in cna.get("descriptions", ())
                    if description["lang"].startswith("en")
                ),
                "",
            ),
            kind == "envoy",
        )


def _classify_product(product: Mapping[str, Any]) -> str:
    """Return the kind of image that contains a product, "envoy" for Envoy itself, or "" for unrelated products."""
    vendor, name = (str(product.get(key, "")).lower() for key in ("vendor", "product"))
    if vendor == "envoyproxy" and name == "envoy":
        return "envoy"
    if vendor != "hashicorp":
        return ""
    # "Tooling" is the product of several repositories
    repository = str(product.get("repo", "")).rstrip("/").rpartition("/")[2]
    return _REPOSITORIES.get(repository or name.removesuffix(" enterprise").replace(" ", "-"), "")


def _extract_versions(products: list[Mapping[str, Any]]) -> tuple[str, tuple[str, ...]]:
    """Return the first affected version and the fixed versions, with the suffix -ent for Enterprise-only fixes."""
    first, fixed = set(), dict[str, str]()
    # process Enterprise first, so that a fix shared with other editions ends up without -ent
    for product in sorted(products, key=lambda product: "Enterprise" not in product["product"]):
        edition = "-ent" if "Enterprise" in product["product"] else ""
        for versions in product.get("versions", ()):
            if versions["status"] != "affected":
                continue
            # GitHub writes ">= 1.36.0, < 1.36.7"; others use a separate key for each bound
            span = versions["version"]
            start = re.search(rf"(?:^|>=?\s*)({_VERSION_PATTERN})", span)
            first.add(start[1] if start else "0.1.0")
            ends = [*re.findall(rf"<\s*({_VERSION_PATTERN})", span), versions.get("lessThan", "")]
            ends += [change["at"] for change in versions.get("changes", ()) if change["status"] == "unaffected"]
            fixed |= {end: end + edition for end in ends if re.match(_VERSION_PATTERN, end)}
    return min(first, key=_extract_numbers, default="0.1.0"), tuple(
        fixed[end] for end in sorted(fixed, key=_extract_numbers)
    )


def _extract_numbers(text: str) -> tuple[int, ...]:
    return tuple(map(int, re.findall(r"\d+", text)))


def main(arguments: list[str]) -> int:
    """Print the missing CVEs. Return 1 if there are any, or 2 if the argument is not a directory of CVE records."""
    directory = Path(arguments[0]) if len(arguments) == 1 else None
    if directory is None or next(directory.rglob("CVE-*.json"), None) is None:
        print(
            "usage: python -m tools.missing_vulnerabilities DIRECTORY, with CVE records such as CVE-2026-87090.json",
            file=sys.stderr,
        )
        return 2
    table = yaml.safe_load((bundled_paths.SCHEMA / "_vulnerabilities.yaml").read_text(encoding="utf-8"))
    missing_rows = [*find_missing_vulnerabilities(directory, table)]
    print("\n".join(map(str, missing_rows)) or "no vulnerabilities are missing")
    return int(bool(missing_rows))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
