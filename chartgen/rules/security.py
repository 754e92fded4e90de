"""Rules about ACLs, TLS, gossip encryption and Vault."""

from collections.abc import Iterator

from chartgen.findings import Hint
from chartgen.findings.hints import combine_hints, remove, set_to, set_to_user_choice
from chartgen.rules.helpers import Values, get_value, has_agent_option
from chartgen.rules.rule import (
    RuleFinding,
    check_secret_reference,
    report_missing_dependency,
    rule,
    suggest_tls_prerequisites,
)
from chartgen.schema.facts import Facts

_VAULT = "global.secretsBackend.vault"


@rule("invalid")
def replication_token_without_acls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Creating a replication token requires ACLs to be enabled."""
    if (
        (facts.server or facts.external_servers)
        and values["global"]["acls"]["createReplicationToken"]
        and not facts.acls
    ):
        message = "createReplicationToken requires ACLs, which are disabled"
        yield report_missing_dependency("global.acls.createReplicationToken", "global.acls.manageSystemACLs", message)


@rule("invalid")
def bootstrap_token_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for the bootstrap token needs both `secretName` and `secretKey`."""
    if facts.server or (facts.external_servers and facts.acls):
        yield from check_secret_reference(values, "global.acls.bootstrapToken", "the bootstrap token")


@rule("invalid")
def replication_token_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for the replication token needs both `secretName` and `secretKey`."""
    if facts.acl_init:
        yield from check_secret_reference(values, "global.acls.replicationToken", "the replication token")


@rule("broken")
def replication_token_made_and_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A datacenter either creates the replication token (primary) or reads it from a Secret (secondary).

    With Vault, both values are set: the token is created with the ID that is stored in Vault.
    """
    acls = values["global"]["acls"]
    has_both = acls["createReplicationToken"] and acls["replicationToken"]["secretName"]
    if facts.acls and has_both and not facts.vault:
        yield RuleFinding(
            "createReplicationToken is true, but a replication token Secret is also set",
            ("global.acls.createReplicationToken", "global.acls.replicationToken.secretName"),
            remove("global.acls.replicationToken").with_suffix(" in the primary datacenter")
            | set_to("global.acls.createReplicationToken", False).with_suffix(" in a secondary datacenter"),
        )


@rule("invalid")
def vault_acls_without_token_source(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, the ACL job does not store tokens in Kubernetes Secrets, so it needs a Vault path."""
    acls = values["global"]["acls"]
    lacks_bootstrap_token = facts.acl_init and facts.vault and not acls["bootstrapToken"]["secretName"]
    if lacks_bootstrap_token and not acls["replicationToken"]["secretName"]:
        yield RuleFinding(
            "Vault is enabled, but the ACL bootstrap token has no Vault path",
            (f"{_VAULT}.enabled", "global.acls.bootstrapToken.secretName"),
            set_to_user_choice("global.acls.bootstrapToken.secretName", "consul/data/secret/bootstrap").with_suffix(
                " to a Vault path"
            )
            & set_to_user_choice("global.acls.bootstrapToken.secretKey", "token").with_suffix(
                " to the key at that path"
            ),
        )


def _check_vault_role(values: Values, role: str, subject: str) -> Iterator[RuleFinding]:
    """Report the Vault role key `role` if it is unset. `subject` names the pods that need the role."""
    if not get_value(values, f"{_VAULT}.{role}"):
        message = f"Vault is enabled, but no Vault role is set for {subject}"
        hint = set_to_user_choice(f"{_VAULT}.{role}", "consul").with_suffix(
            " to a role in Vault's Kubernetes auth method"
        )
        yield RuleFinding(message, (f"{_VAULT}.enabled", f"{_VAULT}.{role}"), hint)


@rule("invalid")
def vault_acls_without_job_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The ACL job needs a Vault role to read and write tokens."""
    if facts.acl_init and facts.vault:
        yield from _check_vault_role(values, "manageSystemACLsRole", "the ACL job")


@rule("invalid")
def vault_without_server_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Servers need a Vault role to read their secrets."""
    if facts.server and facts.vault:
        yield from _check_vault_role(values, "consulServerRole", "the servers")


@rule("invalid")
def vault_without_client_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Client agents need a Vault role to read their secrets."""
    if facts.client and facts.vault:
        yield from _check_vault_role(values, "consulClientRole", "the client agents")


@rule("invalid")
def vault_tls_clients_without_ca_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, TLS and client agents, `consulCARole` must be set so that pods can read the CA certificate."""
    if facts.client and facts.vault and facts.tls:
        yield from _check_vault_role(values, "consulCARole", "pods that read the CA certificate")


@rule("broken")
def vault_tls_without_ca_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault and TLS, the injector, gateways and catalog sync need `consulCARole` to read the CA certificate."""
    has_ca_readers = (
        facts.connect_inject
        or facts.sync_catalog
        or facts.mesh_gateway
        or facts.ingress_gateways
        or facts.terminating_gateways
    )
    if facts.vault and facts.tls and has_ca_readers and not facts.client:
        yield from _check_vault_role(values, "consulCARole", "pods that read the CA certificate")


@rule("warning")
def vault_ca_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for Vault's CA needs both `secretName` and `secretKey`, or only public CAs are trusted."""
    ca = values["global"]["secretsBackend"]["vault"]["ca"]
    if facts.vault and (ca["secretName"] or ca["secretKey"]):
        yield from check_secret_reference(values, f"{_VAULT}.ca", "Vault's CA certificate")


@rule("invalid")
def vault_tls_without_ca_path(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, the chart does not generate a CA, so it needs the Vault path of the CA certificate."""
    if (
        (facts.server or facts.client)
        and facts.vault
        and facts.tls
        and not values["global"]["tls"]["caCert"]["secretName"]
    ):
        message = "Vault is enabled, but the CA certificate has no Vault path"
        hint = set_to_user_choice("global.tls.caCert.secretName", "pki/cert/ca").with_suffix(
            " to a Vault path, such as pki/cert/ca"
        )
        yield RuleFinding(message, (f"{_VAULT}.enabled", "global.tls.caCert.secretName"), hint)


@rule("broken")
def vault_tls_without_server_cert(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, the chart does not generate certificates, so it needs a Vault path for the server certificate.

    Alternatively, have Vault Agent write `servercert` through annotations, or set `cert_file` in `server.extraConfig`.
    """
    annotations = (values["server"]["annotations"], values["global"]["secretsBackend"]["vault"]["agentAnnotations"])
    has_own_certificate = "servercert" in str(annotations) or has_agent_option(values, "server", "cert_file")
    if (
        facts.server
        and facts.vault
        and facts.tls
        and not values["server"]["serverCert"]["secretName"]
        and not has_own_certificate
    ):
        message = "Vault is enabled, but the server certificate has no Vault path"
        hint = set_to_user_choice("server.serverCert.secretName", "pki/issue/consul-server").with_suffix(
            " to a Vault path, such as pki/issue/consul-server"
        )
        yield RuleFinding(message, (f"{_VAULT}.enabled", "server.serverCert.secretName"), hint)


@rule("invalid")
def vault_tls_clients_without_auto_encrypt(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CA key stays in Vault, so client agents must get their certificates from the servers with auto-encrypt."""
    if facts.client and facts.vault and facts.tls and not values["global"]["tls"]["enableAutoEncrypt"]:
        auto_encrypt_path = "global.tls.enableAutoEncrypt"
        message = "client agents cannot get certificates without auto-encrypt, because the CA key stays in Vault"
        yield RuleFinding(message, (f"{_VAULT}.enabled", auto_encrypt_path), set_to(auto_encrypt_path, True))


@rule("invalid")
def vault_webhook_certs_partly_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Vault role, certificate path and CA path for the injector's webhook must be set together or not at all."""
    keys = ("connectInjectRole", "connectInject.tlsCert.secretName", "connectInject.caCert.secretName")
    paths = [f"{_VAULT}.{key}" for key in keys]
    missing = [path for path in paths if not get_value(values, path)]
    if facts.connect_inject and 0 < len(missing) < 3:
        yield RuleFinding(
            "the Vault configuration for the injector's webhook certificate is incomplete",
            tuple(paths),
            combine_hints(*(set_to_user_choice(path, "consul") for path in missing))
            | combine_hints(*(remove(path) for path in paths if path not in missing)),
        )


@rule("warning")
def vault_connect_ca_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Vault is the service mesh CA only if its address and both PKI paths are set.

    Otherwise the built-in CA is used.
    """
    section = f"{_VAULT}.connectCA"
    paths = [f"{section}.{key}" for key in ("address", "rootPKIPath", "intermediatePKIPath")]
    examples = ("https://vault.vault.svc:8200", "connect_root", "dc1/connect_inter")
    missing = [
        set_to_user_choice(path, example)
        for path, example in zip(paths, examples, strict=True)
        if not get_value(values, path)
    ]
    if facts.server and facts.vault and 0 < len(missing) < len(paths):
        message = "Vault will not be used as the service mesh CA, because connectCA is incomplete"
        yield RuleFinding(message, tuple(path for path in paths if get_value(values, path)), combine_hints(*missing))


@rule("warning")
def token_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for an ACL token needs both `secretName` and `secretKey`, or it is silently ignored."""
    for section, is_enabled in (
        ("connectInject.aclInjectToken", facts.connect_inject),
        ("connectInject.globalConfigACLToken", facts.connect_inject),
        ("syncCatalog.aclSyncToken", facts.sync_catalog),
        ("dns.proxy.aclToken", facts.dns_proxy),
    ):
        if is_enabled:
            yield from check_secret_reference(values, section, "an ACL token")


@rule("invalid")
def gossip_key_generated_and_supplied(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """All agents must share one gossip key, so it is either generated or read from a Secret, not both."""
    gossip = values["global"]["gossipEncryption"]
    if gossip["autoGenerate"] and (gossip["secretName"] or gossip["secretKey"]):
        secret_paths = [f"global.gossipEncryption.{key}" for key in ("secretName", "secretKey") if gossip[key]]
        remove_secret = combine_hints(*map(remove, secret_paths))
        message = "autoGenerate is true, but a gossip key Secret is also set"
        hint = (
            remove("global.gossipEncryption.autoGenerate") | remove_secret if len(secret_paths) == 2 else remove_secret
        )
        yield RuleFinding(message, ("global.gossipEncryption.autoGenerate", secret_paths[0]), hint)


@rule("invalid")
def gossip_secret_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The Secret reference for the gossip key needs both `secretName` and `secretKey`."""
    if facts.server:
        yield from check_secret_reference(values, "global.gossipEncryption", "the gossip key")


@rule("broken")
def client_gossip_secret_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The gossip key's Secret reference needs `secretName` and `secretKey`, or client agents do not encrypt gossip."""
    if facts.client and not facts.server:
        yield from check_secret_reference(values, "global.gossipEncryption", "the gossip key")


@rule("broken")
def gossip_generated_under_vault(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, the gossip key cannot be generated: it would be stored in a Secret, but agents read it from Vault."""
    if facts.vault and values["global"]["gossipEncryption"]["autoGenerate"]:
        use_vault_key = (
            remove("global.gossipEncryption.autoGenerate")
            & set_to_user_choice("global.gossipEncryption.secretName", "consul/data/secret/gossip")
            & set_to_user_choice("global.gossipEncryption.secretKey", "key")
        )
        message = "autoGenerate stores the gossip key in a Kubernetes Secret, but the agents read it from Vault"
        hint = Hint(
            f"store a key from `openssl rand -base64 32` in Vault, then {use_vault_key}", use_vault_key.alternatives
        )
        yield RuleFinding(message, ("global.gossipEncryption.autoGenerate", f"{_VAULT}.enabled"), hint)


@rule("broken")
def ca_cert_without_ca_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A custom CA certificate requires its key, or the TLS job signs with a new CA that clients do not trust.

    The Secret that the job itself creates, `<global.name>-ca-cert`, is allowed: it contains that new CA.
    """
    tls, name_prefix = values["global"]["tls"], values.get("fullnameOverride") or values["global"]["name"]
    ca = str(tls["caCert"]["secretName"] or "")
    if facts.tls_init and ca and not tls["caKey"]["secretName"] and ca != f"{name_prefix}-ca-cert":
        yield RuleFinding(
            "the CA certificate is set without its key, so the server certificate will be signed by a different CA",
            ("global.tls.caCert.secretName", "global.tls.caKey.secretName"),
            set_to_user_choice("global.tls.caKey.secretName", "consul-ca-key")
            | set_to_user_choice("server.serverCert.secretName", "consul-server").with_suffix(
                " to a certificate signed by that CA"
            ),
            # the Secret's name contains the release name, which is unknown until install time
            is_uncertain=not name_prefix and ca.endswith("-ca-cert"),
        )


@rule("warning")
def tls_off_with_https_ui(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`ui.service.nodePort.https` requires TLS, because the UI Service has no HTTPS port without it."""
    port = values["ui"]["service"]["nodePort"]["https"]
    if facts.ui and not facts.tls and values["ui"]["service"]["enabled"] and port:
        yield RuleFinding(
            "the UI's HTTPS node port is set, but TLS is disabled",
            ("ui.service.nodePort.https", "global.tls.enabled"),
            combine_hints(set_to("global.tls.enabled", True), *suggest_tls_prerequisites(values, facts))
            | (set_to("ui.service.nodePort.http", port) & remove("ui.service.nodePort.https")),
        )


@rule("warning")
def tls_not_verified(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`global.tls.verify` should be true. Otherwise, connections are encrypted but any certificate is accepted.

    Disable verification only temporarily, while rolling out TLS.
    """
    if facts.tls and not values["global"]["tls"]["verify"]:
        hint = set_to("global.tls.verify", True).with_suffix(" once all agents have certificates")
        yield RuleFinding("TLS is enabled, but certificate verification is disabled", ("global.tls.verify",), hint)


@rule("warning")
def acls_without_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """ACLs should be used with TLS. Otherwise, anyone who can read the traffic can reuse the tokens in it."""
    if facts.acls and not facts.tls:
        message = "ACLs are enabled without TLS, so tokens will be sent in plain text"
        hint = combine_hints(set_to("global.tls.enabled", True), *suggest_tls_prerequisites(values, facts))
        yield RuleFinding(message, ("global.acls.manageSystemACLs", "global.tls.enabled"), hint)
