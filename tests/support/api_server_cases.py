"""The values in tests/cases/api_server, which the API server rejects."""

from typing import Any

import yaml12

from tests.support.paths import TESTS

FOLDER = TESTS / "cases" / "api_server"
CASES: dict[str, dict[str, Any]] = {
    name: case
    for file in sorted(FOLDER.glob("*.yaml"))
    for name, case in yaml12.parse_yaml(file.read_text(encoding="utf-8")).items()
}
# the base values of all cases
BASE = {
    "global": {"tls": {"enabled": True}, "acls": {"manageSystemACLs": True}},
    "connectInject": {"disruptionBudget": {"enabled": True}},
}
