"""The maximum length of a chart's release name, and a template that makes Helm reject longer names.

Object names start with the release name, and Kubernetes limits their length.
"""

from collections.abc import Iterable
from typing import NamedTuple

from chartgen.kubernetes.names import iter_length_limits
from chartgen.render.document import Document
from chartgen.schema import names
from chartgen.values.placeholders import PLACEHOLDER, PLACEHOLDER_START, make_placeholder

FILE = "release-name.yaml"
_FULLNAME = 'include "consul.fullname" .'
_RELEASE = ".Release.Name"
# Helm's own limit
_MAX_RELEASE_LENGTH = 53
# This template creates no object. In an object name, the chart's name or alias follows the release name.
_GUARD = """\
{{- $name := include "consul.fullname" . }}
{{- if gt (len $name) @FULLNAME@ }}
{{- $limit := sub @FULLNAME@ (add1 (len (include "consul.name" .))) }}
{{- fail (printf "release name %s is too long: this chart allows at most %d characters, because it has a @KIND@ named %s@ENDING@" .Release.Name $limit $name) }}
{{- else if contains "." $name }}
{{- fail (printf "release name %s contains a dot, which is not allowed in the Service names derived from it" .Release.Name) }}
{{- end }}
"""


class ReleaseNameLimit(NamedTuple):
    """The length limit that a chart's object names impose on the release name."""

    # the maximum length of the release name
    most: int
    # the maximum length of `consul.fullname`
    fullname: int
    # the kind of the object that imposes the limit
    kind: str
    # the suffix of that object's name
    ending: str

    def guard(self) -> str:
        """Return the template that makes Helm reject release names that are too long or contain a dot."""
        text = _GUARD.replace("@FULLNAME@", str(self.fullname))
        return text.replace("@KIND@", self.kind).replace("@ENDING@", self.ending)

    def fits(self, release: str) -> bool:
        """Return whether the chart can be installed under this release name, assuming that it has no alias."""
        return len(release) <= self.most and "." not in release


def find_release_name_limit(documents: Iterable[Document], app: str) -> ReleaseNameLimit | None:
    """Return the strictest limit that object names put on the release name, or None if Helm's limit is enough.

    `app` is the string after the release name in object names, such as `consul`.
    """
    fullname, release = make_placeholder(_FULLNAME), make_placeholder(_RELEASE)
    infix_length = len(app or names.CHART_NAME) + 1
    tightest: ReleaseNameLimit | None = None
    for document in documents:
        for name, max_length in iter_length_limits(document.head):
            if name.count(PLACEHOLDER_START) != 1 or not (fullname in name or release in name):
                continue
            available = max_length - len(PLACEHOLDER.sub("", name)) - (infix_length if fullname in name else 0)
            if available < _MAX_RELEASE_LENGTH and (tightest is None or available < tightest.most):
                suffix = name.partition(fullname if fullname in name else release)[2]
                tightest = ReleaseNameLimit(available, available + infix_length, document.kind, suffix)
    return tightest
