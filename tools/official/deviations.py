"""The intentional differences in `docs/reference/deviations.md`, which the comparison does not report."""

import re

# objects that only chartgen has, by name
OBJECTS = re.compile(r"-(uninstall|uninstall-disabled|test-servers|server-acl-init-removal|client-auto-join-.+)$")
# fields, as "Kind/name path"
FIELDS = re.compile(
    r"""
      \.ports\[https?\]\.hostPort | \ spec\.hostPorts  # the HTTP port of exposed servers
    | auto-join-port
    | ^DaemonSet/.*volumes\[userconfig-.*\.items$
    | labels(\.chart|\["helm\.sh/chart"\])$ | annotations\S*checksum
    | x-kubernetes-validations\[\d+\]\.message$
    | containers\[apply-enterprise-license\]\.command$
    """,
    re.VERBOSE,
)
# lines that chartgen adds to a script
_SCRIPT_LINES = re.compile(r" *-global-image-pull-policy=\w+ \\\\\\n")


def strip_script_lines(object_json: str) -> str:
    """Remove the lines that chartgen adds to scripts from a JSON-encoded object."""
    return _SCRIPT_LINES.sub("", object_json)
