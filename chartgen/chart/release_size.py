"""Estimate the size of the Secret in which Helm stores a release.

Helm serializes the chart, values and manifest as JSON, compresses it and encodes it in base64
(`helm.sh/helm/v4/pkg/storage/driver`). A Secret is limited to 1 MiB. A string in the values appears in that JSON
several times: in the values, their schema, a template and the manifest.
"""

import base64
import json
import zlib
from collections.abc import Iterator

from chartgen import values
from chartgen.chart import Chart
from chartgen.findings import Finding
from chartgen.values import MergedValues

MAX_SECRET_BYTES = 1024 * 1024
# the rest of a release: its description, notes and status
_OVERHEAD_BYTES = 2048
# report a release from this percentage of the size limit
_WARNING_PERCENT = 80
# the total length of the strings in the values above which a release may approach the limit
_LARGE_CHARACTERS = 100_000


def check_release_size(chart: Chart, merged: MergedValues) -> Iterator[Finding]:
    """Report a Helm release whose Secret will be near or over the size limit.

    The finding points to the longest string value, unless the baseline is the cause.
    """
    has_baseline = chart.done is not None and chart.done.kept is not None
    # other charts are far below the limit, and measuring takes as long as rendering
    if sum(len(text) for _, text in values.iter_strings(merged.user)) <= _LARGE_CHARACTERS and not has_baseline:
        return
    size = _estimate_secret_size(chart, within=MAX_SECRET_BYTES * _WARNING_PERCENT // 100)
    percent = round(100 * size / MAX_SECRET_BYTES)
    if percent < _WARNING_PERCENT:
        return
    path, text = max(values.iter_strings(merged.user), key=lambda entry: len(entry[1]), default=((), ""))
    is_due_to_baseline = has_baseline and len(text) < _LARGE_CHARACTERS
    if is_due_to_baseline:
        path = ()
    yield Finding(
        "release-too-large",
        f"Helm will store this release in a Secret of {size} bytes, {percent}% of the size limit",
        "harmful" if percent > 100 else "unwise",
        path,
        values.find_value_spans(path, merged.sources),
        expected=f"at most {MAX_SECRET_BYTES} bytes",
        hint="Helm stores baseline objects twice; build without --baseline, although pods will restart once"
        if is_due_to_baseline
        else "move large content to a separate ConfigMap or Secret, and mount it as a volume",
    )


def _estimate_secret_size(chart: Chart, *, within: int) -> int:
    """Estimate the size of the Helm release's Secret in bytes.

    If a quickly computed upper bound is at most `within`, return that bound instead.
    """
    upper_bound = _estimate_compressed_size(chart, 1)
    return upper_bound if upper_bound <= within else _estimate_compressed_size(chart, 9)


def _estimate_compressed_size(chart: Chart, level: int) -> int:
    """Estimate the size of the release in bytes, after zlib compression at `level` and base64 encoding."""
    compressor = zlib.compressobj(level)
    size = 0
    # compress incrementally, because the whole payload is many times larger than the values
    for payload in _iter_release_payloads(chart):
        size += len(compressor.compress(payload))
    size += len(compressor.flush())
    return _OVERHEAD_BYTES + (size + 2) // 3 * 4


def _iter_release_payloads(chart: Chart) -> Iterator[bytes]:
    """Yield the payloads that Helm stores in a release, without the enclosing JSON syntax."""
    for name, text in chart.files.items():
        # Helm stores the data of values.yaml, not its text
        if name != "values.yaml":
            yield name.encode()
            yield base64.b64encode(text.encode())
    for data in (chart.values, chart.manifests(every_hook=True)):
        yield json.dumps(data, ensure_ascii=False).encode()
