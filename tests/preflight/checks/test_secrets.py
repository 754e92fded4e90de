"""Required Secrets and ConfigMaps, and their content."""

import base64

import pytest

from chartgen.preflight.checks import secrets
from tests.support.paths import ROOT
from tests.support.preflight import make_object, run_check
from tests.support.storage import CLAIMS, make_claim, make_secret

GOSSIP = "global:\n  name: consul\n  gossipEncryption:\n    secretName: gossip\n    secretKey: key"
GENERATED_GOSSIP = "global: {name: consul, gossipEncryption: {autoGenerate: true}}"
TOKEN = "global: {acls: {manageSystemACLs: true, bootstrapToken: {secretName: token, secretKey: value}}}"
NAMESPACE = make_object("Namespace", "consul")
KEY = base64.b64encode(bytes(range(32)))


def read_example(name):
    return (ROOT / "examples" / f"{name}.yaml").read_text("utf-8")


def test_missing_secret_is_located_and_comes_with_its_command():
    (finding,) = run_check(secrets.check_required_secrets, GOSSIP, [NAMESPACE]).findings
    assert (finding.code, finding.severity, finding.spans[0].line) == ("secret-missing", "error", 4)
    assert finding.hint.command == (
        'kubectl create secret generic gossip --namespace consul --from-literal=key="$(openssl rand -base64 32)"'
    )


def test_hint_creates_a_missing_namespace_first():
    (finding,) = run_check(secrets.check_required_secrets, GOSSIP).findings
    assert finding.hint.command.startswith("kubectl create namespace consul; kubectl create secret")


def test_hint_does_not_invent_a_key_for_servers_that_have_data():
    (finding,) = run_check(secrets.check_required_secrets, GOSSIP, [make_claim(CLAIMS[0])]).findings
    assert finding.hint.command.endswith("--from-file=key=gossip.key")


def test_secret_in_another_namespace_does_not_count():
    objects = [make_secret("gossip", {"key": KEY}, "default")]
    assert run_check(secrets.check_required_secrets, GOSSIP, objects).status == "failed"


def test_missing_key_lists_the_existing_keys():
    (finding,) = run_check(secrets.check_required_secrets, GOSSIP, [make_secret("gossip", {"other": KEY})]).findings
    assert (finding.code, finding.found) == ("secret-key-missing", "the key other")
    assert KEY.decode() not in repr(finding)


def test_secrets_operator_turns_the_error_into_a_warning():
    outcome = run_check(secrets.check_required_secrets, GOSSIP, api_versions=["external-secrets.io/v1"])
    assert outcome.status == "warning"


def test_unreadable_secret_is_not_checked():
    assert run_check(secrets.check_required_secrets, GOSSIP, forbidden=["Secret"]).status == "not checked"


@pytest.mark.parametrize("example", ["vault", "federation-primary"])
def test_vault_paths_and_generated_secrets_are_not_demanded(example):
    assert run_check(secrets.check_required_secrets, read_example(example)) is None


def test_token_that_only_the_acl_job_reads_is_demanded():
    outcome = run_check(secrets.check_required_secrets, read_example("external-servers"))
    assert [finding.path[-2] for finding in outcome.findings] == ["bootstrapToken", "caCert"]


def test_config_map_of_an_extra_volume_is_demanded():
    values = "server: {extraVolumes: [{type: configMap, name: extra, items: [{key: a, path: a}]}]}"
    (finding,) = run_check(secrets.check_required_secrets, values).findings
    assert finding.path == ("server", "extraVolumes", 0, "name")
    config_map = make_object("ConfigMap", "extra", "consul", binaryData={"a": ""})
    assert run_check(secrets.check_required_secrets, values, [config_map]).status == "passed"


def test_federation_secret_needs_all_keys_and_json():
    values = read_example("federation-secondary")
    secret = make_secret("consul-federation", {"caCert": b"", "caKey": b"", "serverConfigJSON": b"{"})
    (finding,) = run_check(secrets.check_required_secrets, values, [secret]).findings
    assert "lacks the keys gossipEncryptionKey and replicationToken" in finding.message
    assert "openssl" not in finding.hint
    (finding,) = run_check(secrets.check_secret_content, values, [secret]).findings
    assert "Secret consul-federation (key `serverConfigJSON`) is not a JSON object" in finding.message


@pytest.mark.parametrize(
    ("objects", "status"),
    [
        ([], "warning"),
        ([make_secret("registry", type="Opaque")], "warning"),
        ([make_secret("registry", type="kubernetes.io/dockerconfigjson")], "passed"),
    ],
)
def test_pull_secret_must_be_a_registry_credential(objects, status):
    values = "global: {imagePullSecrets: [{name: registry}]}"
    assert run_check(secrets.check_pull_secrets, values, objects).status == status
    assert run_check(secrets.check_required_secrets, values, objects) is None


@pytest.mark.parametrize(("values", "name"), [(GOSSIP, "gossip"), (GENERATED_GOSSIP, "consul-gossip-encryption-key")])
@pytest.mark.parametrize(
    ("content", "status"),
    [
        (KEY, "passed"),
        (KEY + b"\n", "passed"),
        (base64.b64encode(bytes(16)), "warning"),
        (bytes(range(32)), "failed"),
        (base64.b64encode(KEY), "failed"),
        (KEY.rstrip(b"="), "failed"),
        (KEY + b" ", "failed"),
        (b"", "failed"),
    ],
)
def test_gossip_key_is_base64_text_of_32_bytes(values, name, content, status):
    assert run_check(secrets.check_gossip_key, values, [make_secret(name, {"key": content})]).status == status


def test_generated_gossip_secret_may_be_absent_but_not_lack_its_key():
    assert run_check(secrets.check_gossip_key, GENERATED_GOSSIP).status == "passed"
    objects = [make_secret("consul-gossip-encryption-key")]
    assert run_check(secrets.check_gossip_key, GENERATED_GOSSIP, objects).status == "failed"


@pytest.mark.parametrize(("content", "status"), [(b"a-token", "passed"), (b"a-token\n", "warning"), (b"", "warning")])
def test_token_must_not_have_surrounding_whitespace(content, status):
    outcome = run_check(secrets.check_secret_content, TOKEN, [make_secret("token", {"value": content})])
    assert outcome.status == status
    assert "a-token" not in repr(outcome)


def test_empty_license_is_an_error():
    objects = [make_secret("consul-license", {"key": b"\n"})]
    assert run_check(secrets.check_secret_content, read_example("secure"), objects).status == "failed"
