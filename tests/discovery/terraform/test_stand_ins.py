"""The type of a sensitive string is checked, and its text is never printed."""

import json

import pytest

from tests.support.commands import run_chartgen
from tests.support.repository import write_files
from tests.support.terraform import make_release

SET_SENSITIVE = 'set_sensitive = [{{ name = "{}", value = var.secret }}]'


@pytest.mark.parametrize(
    ("body", "secret", "is_error"),
    [
        (SET_SENSITIVE.format("server.replicas"), "hunter2", True),
        (SET_SENSITIVE.format("ui.enabled"), "hunter2", True),
        ('set_wo = [{ name = "server.replicas", value = "hunter2" }]', "", True),
        ("values = [yamlencode({ server = { replicas = var.secret } })]", "hunter2", True),
        ('values = ["server: {replicas: ${var.secret}}"]', "hunter2", True),
        (SET_SENSITIVE.format("server.replicas"), "3", False),
        (SET_SENSITIVE.format("ui.enabled"), "True", False),
        (SET_SENSITIVE.format("server.replicas"), "null", False),
        (SET_SENSITIVE.format("global.logLevel"), "debug", False),
        (SET_SENSITIVE.format("server.storage"), "hunter2", False),
        ('set = [{ name = "server.replicas", value = length(var.secret) }]', "hunter2", False),
        ('set = [{ name = "server.replicas", value = trimprefix(var.secret, "hunter") }]', "hunter2", False),
        (
            'set = [{ name = "server.replicas", value = var.secret }, { name = "server.replicas", value = 3 }]',
            "a",
            False,
        ),
    ],
)
def test_sensitive_string_is_an_error_only_if_its_type_is_wrong(body: str, secret: str, is_error: bool) -> None:
    main = make_release(f'{body}\nversion = "1.9.5"') + 'variable "secret" { sensitive = true }'
    write_files({"main.tf": main, "terraform.tfvars": f'secret = "{secret}"'})
    output = run_chartgen("check", ".", "--format", "json").stdout
    errors = [finding["found"] for finding in json.loads(output)["diagnostics"] if finding["severity"] == "error"]
    assert errors == ["a sensitive string"] * is_error
    assert "hunter2" not in output
