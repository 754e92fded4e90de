"""The size of the Secret in which Helm stores a release.

Helm writes chart, values and manifest as JSON, compresses it and encodes it in base64 (`helm.sh/helm/v4/pkg/storage/driver`). A
Secret can have 1 MiB. A text in the values is in the JSON several times: in the values, their schema, a template and the manifest.
"""

import base64
import json
import zlib
from collections.abc import Iterator

from chartgen import values
from chartgen.chart import Chart
from chartgen.findings import Finding
from chartgen.values import Merged

MOST = 1024 * 1024
# the rest of a release: its description, notes and status
_REST = 2048
# from how many per cent of the largest size on a release's size is reported
_NEAR = 80
# characters of text from which on a release may be that large
_LARGE = 100_000


def findings(chart: Chart, merged: Merged) -> Iterator[Finding]:
    """A finding if the Secret is nearly full, at the longest text in the values."""
    has_baseline = chart.done is not None and chart.done.kept is not None
    # other charts are far below, and to measure one takes as long as to render it
    if sum(len(text) for _, text in values.texts(merged.user)) <= _LARGE and not has_baseline:
        return
    size = secret_bytes(chart, within=MOST * _NEAR // 100)
    share = round(100 * size / MOST)
    if share < _NEAR:
        return
    place, text = max(values.texts(merged.user), key=lambda each: len(each[1]), default=((), ""))
    by_baseline = has_baseline and len(text) < _LARGE
    if by_baseline:
        place = ()
    yield Finding(
        "release-too-large",
        f"Helm would keep this release in a Secret of {size} bytes, {share} % of what a Secret holds",
        "harmful" if share > 100 else "unwise",
        place,
        values.value_spans_of(place, merged.sources),
        expected=f"at most {MOST} bytes",
        hint="objects of the baseline are in it twice; build without --baseline, and pods restart"
        if by_baseline
        else "keep long text in a ConfigMap or Secret of your own, and mount it",
    )


def secret_bytes(chart: Chart, *, within: int = 0) -> int:
    """The approximate size of the Secret. If a quick estimate, which is never too small, is at most `within`, it is returned."""
    quick = _packed(chart, 1)
    return quick if quick <= within else _packed(chart, 9)


def _packed(chart: Chart, level: int) -> int:
    packer = zlib.compressobj(level)
    size = 0
    # in parts, because the whole text is many times larger than the values
    for part in _parts(chart):
        size += len(packer.compress(part))
    size += len(packer.flush())
    return _REST + (size + 2) // 3 * 4


def _parts(chart: Chart) -> Iterator[bytes]:
    """The texts in a release, without the syntax of JSON."""
    for name, text in chart.files.items():
        # Helm stores the data of values.yaml, not its text
        if name != "values.yaml":
            yield name.encode()
            yield base64.b64encode(text.encode())
    for data in (chart.values, chart.manifests(every_hook=True)):
        yield json.dumps(data, ensure_ascii=False).encode()
