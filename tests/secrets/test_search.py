"""What counts as a secret, and what does not."""

from typing import Any

import pytest

from chartgen.secrets.redact import redact_change, redact_data
from chartgen.secrets.search import find_secrets


@pytest.mark.parametrize(
    "name",
    ["CONSUL_HTTP_TOKEN", "PGPASSWORD", "DB_PASSWORD_READONLY", "AWS_SECRET_ACCESS_KEY", "clientSecret", "secret_id"],
)
def test_name_makes_a_value_secret(name: str) -> None:
    assert redact_data({name: "hunter2"}) == {name: "(7 characters)"}


@pytest.mark.parametrize(
    "data",
    [
        {"bootstrapToken": {"secretName": "consul-bootstrap-token", "secretKey": "token"}},
        {"createReplicationToken": "ture", "tokenExpiration": 3600},
        {"CONSUL_HTTP_TOKEN_FILE": "token.txt", "AWS_ACCESS_KEY_ID": "AKIA"},
        {"GOOGLE_APPLICATION_CREDENTIALS": "/var/run/gcp/key.json"},
        {"A_TOKEN": "$(OTHER)", "B_TOKEN": "${token}", "C_TOKEN": "{{ .Values.token }}", "D_TOKEN": ""},
        {"vault.hashicorp.com/agent-inject-secret-token": "consul/data/token"},
        {"nginx.ingress.kubernetes.io/auth-secret": "basic-auth", "artifacthub.io/license": "Apache-2.0"},
        {"name": "A_TOKEN", "valueFrom": {"secretKeyRef": {"name": "tokens", "key": "token"}}},
        'exec consul agent -encrypt="${GOSSIP_KEY}" -bootstrap-token-secret-key=token',
        "provider=aws tag_key=consul tag_value=server",
    ],
)
def test_references_and_ordinary_values_are_not_secret(data: Any) -> None:
    assert [*find_secrets(data)] == []


def test_only_the_rotated_secret_is_marked_as_changed() -> None:
    _, new = redact_change("token=aaa password=bbb", "token=aaa password=ccc")
    assert new == "token=(3 characters) password=(3 characters, changed)"
