"""Rules about ACLs, TLS, gossip encryption and Vault."""

from collections.abc import Iterator

from chartgen.findings import Hint
from chartgen.findings.hints import choose, remove, set_to, together
from chartgen.rules.helpers import Values, at, names_option
from chartgen.rules.rule import RuleFinding, half_given, needed_by_tls, needs, rule
from chartgen.schema.facts import Facts

_VAULT = "global.secretsBackend.vault"


@rule("invalid")
def replication_token_without_acls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Replication tokens only exist if ACLs are on."""
    if (
        (facts.server or facts.external_servers)
        and values["global"]["acls"]["createReplicationToken"]
        and not facts.acls
    ):
        message = "a replication token is to be created, but ACLs are off"
        yield needs("global.acls.createReplicationToken", "global.acls.manageSystemACLs", message)


@rule("invalid")
def bootstrap_token_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A reference to a Secret needs the name of the Secret and the key in it."""
    if facts.server or (facts.external_servers and facts.acls):
        yield from half_given(values, "global.acls.bootstrapToken", "the bootstrap token")


@rule("invalid")
def replication_token_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A reference to a Secret needs the name of the Secret and the key in it."""
    if facts.acl_init:
        yield from half_given(values, "global.acls.replicationToken", "the replication token")


@rule("broken")
def replication_token_made_and_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A datacenter either creates the replication token or gets it from the primary.

    With Vault both are set: the token is created with the identifier that is in Vault.
    """
    acls = values["global"]["acls"]
    has_both = acls["createReplicationToken"] and acls["replicationToken"]["secretName"]
    if facts.acls and has_both and not facts.vault:
        yield RuleFinding(
            "the replication token is to be created, but a Secret with one is set too",
            ("global.acls.createReplicationToken", "global.acls.replicationToken.secretName"),
            remove("global.acls.replicationToken").but(" in the primary datacenter")
            | set_to("global.acls.createReplicationToken", False).but(" in secondary ones"),
        )


@rule("invalid")
def vault_acls_without_token_source(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, the ACL job does not store tokens in Secrets of Kubernetes. It needs a path in Vault."""
    acls = values["global"]["acls"]
    lacks_bootstrap_token = facts.acl_init and facts.vault and not acls["bootstrapToken"]["secretName"]
    if lacks_bootstrap_token and not acls["replicationToken"]["secretName"]:
        yield RuleFinding(
            "secrets are in Vault, but there is no path for the first ACL token",
            (f"{_VAULT}.enabled", "global.acls.bootstrapToken.secretName"),
            choose("global.acls.bootstrapToken.secretName", "consul/data/secret/bootstrap").but(" to a path in Vault")
            & choose("global.acls.bootstrapToken.secretKey", "token").but(" to the key there"),
        )


def _check_vault_role(values: Values, role: str, subject: str) -> Iterator[RuleFinding]:
    if not at(values, f"{_VAULT}.{role}"):
        message = f"secrets are in Vault, but {subject} have no role to log in"
        hint = choose(f"{_VAULT}.{role}", "consul").but(" to a role of Vault's Kubernetes auth method")
        yield RuleFinding(message, (f"{_VAULT}.enabled", f"{_VAULT}.{role}"), hint)


@rule("invalid")
def vault_acls_without_job_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The ACL job reads and writes tokens in Vault, and needs a role for that."""
    if facts.acl_init and facts.vault:
        yield from _check_vault_role(values, "manageSystemACLsRole", "the pods of the ACL job")


@rule("invalid")
def vault_without_server_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Servers read their secrets from Vault, and need a role for that."""
    if facts.server and facts.vault:
        yield from _check_vault_role(values, "consulServerRole", "the servers")


@rule("invalid")
def vault_without_client_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Client agents read their secrets from Vault, and need a role for that."""
    if facts.client and facts.vault:
        yield from _check_vault_role(values, "consulClientRole", "the client agents")


@rule("invalid")
def vault_tls_clients_without_ca_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Pods that only need the CA certificate read it from Vault with this role."""
    if facts.client and facts.vault and facts.tls:
        yield from _check_vault_role(values, "consulCARole", "the pods that read the CA")


@rule("broken")
def vault_tls_without_ca_role(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector, gateways and catalog sync read the CA from Vault with this role."""
    has_ca_readers = (
        facts.connect_inject
        or facts.sync_catalog
        or facts.mesh_gateway
        or facts.ingress_gateways
        or facts.terminating_gateways
    )
    if facts.vault and facts.tls and has_ca_readers and not facts.client:
        yield from _check_vault_role(values, "consulCARole", "the pods that read the CA")


@rule("warning")
def vault_ca_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Agents ignore one without the other. They then trust the certificate of Vault only if a public CA signed it."""
    ca = values["global"]["secretsBackend"]["vault"]["ca"]
    if facts.vault and (ca["secretName"] or ca["secretKey"]):
        yield from half_given(values, f"{_VAULT}.ca", "the certificate of Vault's CA")


@rule("invalid")
def vault_tls_without_ca_path(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, the CA is not generated. It is read from a path in Vault."""
    if (
        (facts.server or facts.client)
        and facts.vault
        and facts.tls
        and not values["global"]["tls"]["caCert"]["secretName"]
    ):
        message = "secrets are in Vault, but there is no path for the CA"
        hint = choose("global.tls.caCert.secretName", "pki/cert/ca").but(" to a path in Vault, such as pki/cert/ca")
        yield RuleFinding(message, (f"{_VAULT}.enabled", "global.tls.caCert.secretName"), hint)


@rule("broken")
def vault_tls_without_server_cert(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With Vault, no job creates certificates. The servers' certificate has to come from a path in Vault.

    Alternatives are annotations with which Vault's agent writes `servercert`, or `cert_file` in server.extraConfig.
    """
    annotations = (values["server"]["annotations"], values["global"]["secretsBackend"]["vault"]["agentAnnotations"])
    has_own_certificate = "servercert" in str(annotations) or names_option(values, "server", "cert_file")
    if (
        facts.server
        and facts.vault
        and facts.tls
        and not values["server"]["serverCert"]["secretName"]
        and not has_own_certificate
    ):
        message = "secrets are in Vault, but there is no path for the servers' certificate"
        hint = choose("server.serverCert.secretName", "pki/issue/consul-server").but(
            " to a path in Vault, such as pki/issue/consul-server"
        )
        yield RuleFinding(message, (f"{_VAULT}.enabled", "server.serverCert.secretName"), hint)


@rule("invalid")
def vault_tls_clients_without_auto_encrypt(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The CA's key stays in Vault, so client agents have to get their certificates from the servers."""
    if facts.client and facts.vault and facts.tls and not values["global"]["tls"]["enableAutoEncrypt"]:
        auto_encrypt_path = "global.tls.enableAutoEncrypt"
        message = "client agents cannot get certificates: the CA's key stays in Vault"
        yield RuleFinding(message, (f"{_VAULT}.enabled", auto_encrypt_path), set_to(auto_encrypt_path, True))


@rule("invalid")
def vault_webhook_certs_partly_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The injector reads its webhook certificate from Vault only if all three settings are there."""
    keys = ("connectInjectRole", "connectInject.tlsCert.secretName", "connectInject.caCert.secretName")
    paths = [f"{_VAULT}.{key}" for key in keys]
    missing = [path for path in paths if not at(values, path)]
    if facts.connect_inject and 0 < len(missing) < 3:
        yield RuleFinding(
            "the settings for the injector's webhook certificate in Vault are incomplete",
            tuple(paths),
            together(*(choose(path, "consul") for path in missing))
            | together(*(remove(path) for path in paths if path not in missing)),
        )


@rule("warning")
def vault_connect_ca_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Vault is the authority of the mesh only if its address and both paths are set. Otherwise Consul's own one is."""
    section = f"{_VAULT}.connectCA"
    paths = [f"{section}.{key}" for key in ("address", "rootPKIPath", "intermediatePKIPath")]
    examples = ("https://vault.vault.svc:8200", "connect_root", "dc1/connect_inter")
    missing = [choose(path, example) for path, example in zip(paths, examples, strict=True) if not at(values, path)]
    if facts.server and facts.vault and 0 < len(missing) < len(paths):
        message = "Vault is not the authority of the mesh, as its settings for that are incomplete"
        yield RuleFinding(message, tuple(path for path in paths if at(values, path)), together(*missing))


@rule("warning")
def token_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without the name of the Secret or the key in it, a component does not get the token, and nobody says so."""
    for section, is_enabled in (
        ("connectInject.aclInjectToken", facts.connect_inject),
        ("connectInject.globalConfigACLToken", facts.connect_inject),
        ("syncCatalog.aclSyncToken", facts.sync_catalog),
        ("dns.proxy.aclToken", facts.dns_proxy),
    ):
        if is_enabled:
            yield from half_given(values, section, "an ACL token")


@rule("invalid")
def gossip_key_generated_and_supplied(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A cluster has one gossip key. With two sources, agents could get different keys."""
    gossip = values["global"]["gossipEncryption"]
    if gossip["autoGenerate"] and (gossip["secretName"] or gossip["secretKey"]):
        secret_paths = [f"global.gossipEncryption.{key}" for key in ("secretName", "secretKey") if gossip[key]]
        remove_secret = together(*map(remove, secret_paths))
        message = "the gossip key is to be generated, but a Secret with one is set too"
        hint = (
            remove("global.gossipEncryption.autoGenerate") | remove_secret if len(secret_paths) == 2 else remove_secret
        )
        yield RuleFinding(message, ("global.gossipEncryption.autoGenerate", secret_paths[0]), hint)


@rule("invalid")
def gossip_secret_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A reference to a Secret needs the name of the Secret and the key in it."""
    if facts.server:
        yield from half_given(values, "global.gossipEncryption", "the gossip key")


@rule("broken")
def client_gossip_secret_half_given(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With an incomplete reference, client agents start without encryption."""
    if facts.client and not facts.server:
        yield from half_given(values, "global.gossipEncryption", "the gossip key")


@rule("broken")
def gossip_generated_under_vault(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The generated key is stored in a Secret of Kubernetes, but with Vault the agents read it from there."""
    if facts.vault and values["global"]["gossipEncryption"]["autoGenerate"]:
        use_vault_key = (
            remove("global.gossipEncryption.autoGenerate")
            & choose("global.gossipEncryption.secretName", "consul/data/secret/gossip")
            & choose("global.gossipEncryption.secretKey", "key")
        )
        message = "the gossip key is to be generated in Kubernetes, but the agents read it from Vault"
        hint = Hint(f"put a key (`openssl rand -base64 32`) into Vault, {use_vault_key}", use_vault_key.ways)
        yield RuleFinding(message, ("global.gossipEncryption.autoGenerate", f"{_VAULT}.enabled"), hint)


@rule("broken")
def ca_cert_without_ca_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Without the CA's key, the TLS job signs the servers' certificate with a new CA, which nobody trusts.

    The Secret that the job itself creates, `<global.name>-ca-cert`, is allowed: it contains that new CA.
    """
    tls, name_prefix = values["global"]["tls"], values.get("fullnameOverride") or values["global"]["name"]
    ca = str(tls["caCert"]["secretName"] or "")
    if facts.tls_init and ca and not tls["caKey"]["secretName"] and ca != f"{name_prefix}-ca-cert":
        yield RuleFinding(
            "the CA is set without its key, so the servers get a certificate of a different CA",
            ("global.tls.caCert.secretName", "global.tls.caKey.secretName"),
            choose("global.tls.caKey.secretName", "consul-ca-key")
            | choose("server.serverCert.secretName", "consul-server").but(" to a certificate of that CA"),
            # the Secret's name contains the release name, which is unknown until install time
            doubtful=not name_prefix and ca.endswith("-ca-cert"),
        )


@rule("warning")
def tls_off_with_https_ui(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The UI only has an https port if TLS is on."""
    port = values["ui"]["service"]["nodePort"]["https"]
    if facts.ui and not facts.tls and values["ui"]["service"]["enabled"] and port:
        yield RuleFinding(
            "the UI's https port is set, but TLS is off",
            ("ui.service.nodePort.https", "global.tls.enabled"),
            together(set_to("global.tls.enabled", True), *needed_by_tls(values, facts))
            | (set_to("ui.service.nodePort.http", port) & remove("ui.service.nodePort.https")),
        )


@rule("warning")
def tls_not_verified(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Connections are encrypted, but any certificate is accepted.

    This is only meant for the time in which you introduce TLS.
    """
    if facts.tls and not values["global"]["tls"]["verify"]:
        hint = set_to("global.tls.verify", True).but(" once all agents have certificates")
        yield RuleFinding("TLS is on, but certificates are not verified", ("global.tls.verify",), hint)


@rule("warning")
def acls_without_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each request contains a token. Without TLS, anyone who can read the traffic can use it."""
    if facts.acls and not facts.tls:
        message = "ACLs are on, but TLS is off, so tokens are sent without encryption"
        hint = together(set_to("global.tls.enabled", True), *needed_by_tls(values, facts))
        yield RuleFinding(message, ("global.acls.manageSystemACLs", "global.tls.enabled"), hint)
