"""The certificate checks report an error exactly if a real TLS handshake fails."""

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ed25519, rsa

from chartgen.preflight.checks import certificates
from tests.support.certificates import CLIENT_AUTH, SERVER_AUTH, can_connect, issue, issue_ca, make_names
from tests.support.preflight import make_installation, make_release, run_check
from tests.support.storage import make_secret

NAMES = ["server.dc1.consul", "consul-server.consul.svc"]
GENERATED = "global: {name: consul, tls: {enabled: true}}"
OWN_CA = """
global: {name: consul, tls: {enabled: true, caCert: {secretName: ca}, caKey: {secretName: ca}}}
"""
OWN_CERTIFICATE = """
global: {name: consul, tls: {enabled: true, caCert: {secretName: ca}}}
server: {serverCert: {secretName: cert}}
"""
EC_PARAMETERS = b"-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
MALFORMED = b"-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
NO_SIGNING = x509.KeyUsage(True, *[False] * 8)

CA, OTHER_CA = issue_ca(), issue_ca()
INTERMEDIATE = issue_ca("intermediate", CA)
EXPIRED_CA = issue_ca(days=(-9, -1), key=CA.key)
RSA_KEY = rsa.generate_private_key(65537, 2048)


def serve(issuer=CA, *extensions, names=NAMES, ca=None, chain=b"", key_options=(), **options):
    """Return the content of the CA, certificate and key files for a new server certificate."""
    leaf = issue("server.dc1.consul", issuer, *([make_names(names)] if names else []), *extensions, **options)
    return ca or (issuer or leaf).pem, leaf.pem + chain, leaf.format_key(**dict(key_options))


def serve_below(root, **options):
    intermediate = issue_ca("intermediate", root, **options)
    return serve(intermediate, ca=root.pem, chain=intermediate.pem)


def constrain(*domains):
    return issue_ca("CA", None, x509.NameConstraints([x509.DNSName(domain) for domain in domains], None))


# the files, and the text of the error; None if the files work
SERVER_CASES = {
    "plain": (serve(), None),
    "both usages": (serve(CA, x509.ExtendedKeyUsage([SERVER_AUTH, CLIENT_AUTH])), None),
    "wildcards": (serve(names=["*.dc1.consul", "*.consul.svc"]), None),
    "upper case": (serve(names=[name.upper() for name in NAMES]), None),
    "PKCS #1 key": (serve(key=RSA_KEY, key_options={"is_traditional": True}), None),
    "Ed25519 key": (serve(key=ed25519.Ed25519PrivateKey.generate()), None),
    "EC parameters": (((files := serve())[0], files[1], EC_PARAMETERS + files[2]), None),
    "Windows line ends": ([content.replace(b"\n", b"\r\n") for content in serve()], None),
    "intermediate included": (serve_below(CA), None),
    "intermediate trusted": (serve(INTERMEDIATE), None),
    "bundle": (serve(ca=issue_ca("other").pem + CA.pem), None),
    "renewed CA": (serve(ca=EXPIRED_CA.pem + CA.pem), None),
    "self-signed and trusted": (serve(None), None),
    "permitted names": (serve(constrain("consul", "svc")), None),
    "expires soon": (serve(days=(-1, 5)), None),
    "expired": (serve(days=(-9, -1)), "expired on"),
    "not yet valid": (serve(days=(2, 9)), "not valid until"),
    "expired CA": (serve(EXPIRED_CA), "expired on"),
    "expired CA in a bundle": (serve(ca=EXPIRED_CA.pem + issue_ca("other").pem), "issuer that expired"),
    "expired intermediate": (serve_below(CA, days=(-9, -1)), "issuer that expired"),
    "other CA of the same name": (serve(OTHER_CA, ca=CA.pem), "without a valid chain"),
    "intermediate omitted": (serve(INTERMEDIATE, ca=CA.pem), "without a valid chain"),
    "chain too long": (serve_below(issue_ca(depth=0)), "without a valid chain"),
    "issuer is no CA": (serve(issue("CA", None, x509.BasicConstraints(False, None))), "without a valid chain"),
    "forbidden names": (serve(constrain("example.com")), "without a valid chain"),
    "server usage only": (serve(CA, x509.ExtendedKeyUsage([SERVER_AUTH])), "not allow client"),
    "client usage only": (serve(CA, x509.ExtendedKeyUsage([CLIENT_AUTH])), "not allow server"),
    "CA for servers only": (serve(issue_ca("CA", None, x509.ExtendedKeyUsage([SERVER_AUTH]))), "not allow client"),
    "common name only": (serve(names=[]), "not valid for server.dc1.consul and consul-server.consul.svc"),
    "other datacenter": (serve(names=["server.dc2.consul", NAMES[1]]), "not valid for server.dc1.consul"),
    "wildcard below the Service": (serve(names=[NAMES[0], f"*.{NAMES[1]}"]), f"not valid for {NAMES[1]}"),
    "other key": ((*serve()[:2], OTHER_CA.format_key()), "does not match"),
    "encrypted key": (serve(key_options={"password": b"x"}), "encrypted"),
    "encrypted EC key": (serve(key_options={"password": b"x", "is_traditional": True}), "encrypted"),
    "swapped": ((files[0], files[2], files[1]), "no PEM certificate"),
    "truncated": ((files[0], MALFORMED, files[2]), "malformed certificate"),
    "CA is no PEM": (serve(ca=b"\xff\x00"), "no PEM certificate"),
}
# the CA, and the text of the error
CA_CASES = {
    "EC": (CA, None),
    "RSA": (issue_ca(key=RSA_KEY), None),
    "intermediate": (INTERMEDIATE, None),
    "expired": (EXPIRED_CA, "expired on"),
    "not yet valid": (issue_ca(days=(2, 90)), "not valid until"),
    "not a CA": (issue("CA", None, x509.BasicConstraints(False, None)), "not a CA"),
    "no keyCertSign": (issue_ca("CA", None, NO_SIGNING), "not a CA"),
    "other key": (CA._replace(key=OTHER_CA.key), "does not match"),
}


def check_server(ca, certificate, key, values=OWN_CERTIFICATE):
    objects = [make_secret("ca", {"tls.crt": ca}), make_secret("cert", {"tls.crt": certificate, "tls.key": key})]
    checks = (certificates.check_ca, certificates.check_server_certificate)
    return [finding for check in checks for finding in run_check(check, values, objects).findings]


def check_own_ca(certificate, key):
    objects = [make_secret("ca", {"tls.crt": certificate, "tls.key": key})]
    return run_check(certificates.check_ca, OWN_CA, objects).findings


def check_generated_ca(certificate, key):
    objects = [make_secret("consul-ca-cert", {"tls.crt": certificate}), make_secret("consul-ca-key", {"tls.key": key})]
    return run_check(certificates.check_generated_ca, GENERATED, objects).findings


def assert_error(findings, text):
    errors = [finding for finding in findings if finding.severity == "error"]
    assert [text in finding.message for finding in errors] == ([True] if text else []), errors
    assert all(finding.spans and finding.hint and "BEGIN" not in repr(finding) for finding in findings)


@pytest.mark.parametrize(("files", "text"), SERVER_CASES.values(), ids=SERVER_CASES)
def test_server_certificate_verdict_matches_the_handshake(files, text, tmp_path):
    assert can_connect(tmp_path, *files, NAMES) == (text is None)
    assert_error(check_server(*files), text)


@pytest.mark.parametrize("check", [check_own_ca, check_generated_ca])
@pytest.mark.parametrize(("ca", "text"), CA_CASES.values(), ids=CA_CASES)
def test_ca_verdict_matches_the_handshake_with_a_certificate_that_it_signed(check, ca, text, tmp_path):
    assert can_connect(tmp_path, *serve(ca), NAMES) == (text is None)
    assert_error(check(ca.pem, ca.format_key(is_traditional=True)), text)


def test_certificate_job_reads_only_the_first_pem_block():
    assert_error(check_own_ca(CA.pem, EC_PARAMETERS + CA.format_key(is_traditional=True)), "EC PARAMETERS")
    assert_error(check_own_ca(CA.format_key() + CA.pem, CA.format_key()), "another PEM block")


@pytest.mark.parametrize("wildcard", [[], ["*.server.dc1.consul"]])
def test_federation_verifies_the_name_of_each_server(wildcard, tmp_path):
    values = OWN_CERTIFICATE.replace("name: consul", "name: consul, federation: {enabled: true}")
    files = serve(names=[*NAMES, *wildcard])
    assert can_connect(tmp_path, *files, ["consul-server-0.server.dc1.consul"]) == bool(wildcard)
    findings = check_server(*files, values + "meshGateway: {enabled: true}")
    assert_error(findings, None if wildcard else "consul-server-0.server.dc1.consul")


def test_service_name_is_not_required_without_a_control_plane():
    assert not check_server(*serve(names=NAMES[:1]), OWN_CERTIFICATE + "connectInject: {enabled: false}")


def test_near_expiry_is_a_warning():
    (finding,) = check_server(*serve(days=(-1, 5)))
    assert (finding.code, finding.severity) == ("certificate-expiring", "warning")


@pytest.mark.parametrize("name", ["consul-ca-cert", "consul-ca-key"])
def test_half_of_a_generated_ca_is_an_error(name):
    assert run_check(certificates.check_generated_ca, GENERATED).status == "passed"
    (finding,) = run_check(certificates.check_generated_ca, GENERATED, [make_secret(name)]).findings
    assert finding.code == "generated-ca-incomplete"
    assert finding.hint.command == f"kubectl delete secret {name} --namespace consul"
    assert "permanently" in finding.hint


def test_replacing_the_ca_of_running_servers_is_called_an_outage():
    objects = [*make_release(GENERATED).objects, make_secret("consul-ca-cert")]
    (finding,) = run_check(certificates.check_generated_ca, GENERATED, objects).findings
    assert "plan an outage" in finding.hint


@pytest.mark.parametrize(("days", "status"), [(5, "warning"), (300, "passed")])
def test_upgrade_warns_about_the_generated_server_certificate(days, status):
    installation = make_installation(GENERATED, existing=make_release(GENERATED))
    secret = make_secret("consul-server-cert", {"tls.crt": serve(days=(-1, days))[1]})
    assert run_check(certificates.check_generated_server_certificate, installation, [secret]).status == status


def test_unreadable_secrets_are_not_checked():
    assert run_check(certificates.check_ca, OWN_CA, forbidden=["Secret"]).status == "not checked"
