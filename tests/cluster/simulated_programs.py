"""Simulate what the chart's containers do to Kubernetes objects: they create and delete Secrets, and delete a Job."""

import base64
import json
import os
import re
import uuid
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from tests.cluster.api import Api

Object = dict[str, Any]
# the flags of `server-acl-init` that make it store a token, and the names of the tokens
_TOKENS = {
    "create-acl-replication-token": "acl-replication",
    "create-enterprise-license-token": "enterprise-license",
    "create-dd-agent-token": "datadog-agent-metrics",
}
_FEDERATION_KEYS = ("caCert", "caKey", "gossipEncryptionKey", "replicationToken", "serverConfigJSON")


def run(api: Api, pod: Object) -> bool:
    """Do what a pod's containers would do. Return False if they are still waiting for something."""
    namespace = f"/api/v1/namespaces/{pod['metadata']['namespace']}"
    for name, entries in list_created_secrets(pod["spec"]):
        # like the real programs, keep a Secret that exists
        api.request(f"{namespace}/secrets", "POST", {"metadata": {"name": name}, "stringData": entries})
    command = _get_command(pod["spec"])
    if "webhook-cert-manager" in command:
        _create_webhook_certificates(api, pod)
    if pod["spec"]["containers"][0]["name"] == "tls-init-cleanup":
        for name in re.findall(r"/secrets/(\S+) \\\n\s*-H", command):
            api.request(f"{namespace}/secrets/{name}", "DELETE")
    return delete_acl_job(api, pod)


def delete_acl_job(api: Api, pod: Object) -> bool:
    """Delete the Job that one of the two cleanup hooks would delete. Return False if it must complete first."""
    jobs = f"/apis/batch/v1/namespaces/{pod['metadata']['namespace']}/jobs"
    container, command = pod["spec"]["containers"][0], _get_command(pod["spec"])
    if container["name"] == "server-acl-init-removal":
        name = next(f"{each['value']}-server-acl-init" for each in container["env"] if each["name"] == "FULLNAME")
    elif "delete-completed-job" in command:
        name = command.split()[-1]
        if (job := api.get(f"{jobs}/{name}")) and not job["status"].get("succeeded"):
            return False
    else:
        return True
    api.request(f"{jobs}/{name}?propagationPolicy=Background", "DELETE")
    return True


def list_created_secrets(spec: Object) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield the name and entries of each Secret that a Job creates."""
    command = _get_command(spec)
    program = re.search(r"consul-k8s-control-plane\s+([a-z-]+)", command)
    flags = dict(re.findall(r"""\s-([a-z0-9-]+)=["']?([^\s"']*)""", command))
    match program and program[1]:
        case "gossip-encryption-autogenerate":
            yield flags["secret-name"], {flags["secret-key"]: make_gossip_key()}
        case "tls-init":
            certificate, key = make_certificate()
            if "ca" not in flags:
                yield f"{flags['name-prefix']}-ca-cert", {"tls.crt": certificate}
                yield f"{flags['name-prefix']}-ca-key", {"tls.key": key}
            yield f"{flags['name-prefix']}-server-cert", {"tls.crt": certificate, "tls.key": key}
        case "server-acl-init" if flags.get("secrets-backend") != "vault":
            (prefix,) = re.findall(r"""CONSUL_FULLNAME=["']?([^\s"']+)""", command)
            tokens = [token for flag, token in _TOKENS.items() if flags.get(flag) == "true"]
            if not flags.keys() & {"bootstrap-token-secret-name", "acl-replication-token-file"}:
                tokens.append("bootstrap")
            yield from ((f"{prefix}-{token}-acl-token", {"token": str(uuid.uuid4())}) for token in tokens)
        case "create-federation-secret":
            yield f"{flags['resource-prefix']}-federation", dict.fromkeys(_FEDERATION_KEYS, "simulated")


def _create_webhook_certificates(api: Api, pod: Object) -> None:
    """Create the Secrets in the configuration of `webhook-cert-manager`, which its Deployment owns."""
    namespace = pod["metadata"]["namespace"]
    (name,) = re.findall(r"-deployment-name=(\S+)", _get_command(pod["spec"]))
    deployment = api.get(f"/apis/apps/v1/namespaces/{namespace}/deployments/{name}")
    config = api.get(f"/api/v1/namespaces/{namespace}/configmaps/{name}-config")
    if not deployment or not config:
        return
    owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name, "uid": deployment["metadata"]["uid"]}
    for webhook in json.loads(config["data"]["webhook-config.json"]):
        secret = {
            "metadata": {"name": webhook["secretName"], "ownerReferences": [owner]},
            "stringData": dict(zip(("tls.crt", "tls.key"), make_certificate(), strict=True)),
        }
        api.request(f"/api/v1/namespaces/{namespace}/secrets", "POST", secret)


def _get_command(spec: Object) -> str:
    container = spec["containers"][0]
    return " ".join([*(container.get("command") or ()), *(container.get("args") or ())])


def make_gossip_key() -> str:
    return base64.b64encode(os.urandom(32)).decode()


def make_certificate() -> tuple[str, str]:
    """Return a self-signed CA certificate that is valid for two years, and its key, both as PEM."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string("CN=Simulated")
    builder = x509.CertificateBuilder(
        name, name, key.public_key(), x509.random_serial_number(), now - timedelta(days=1), now + timedelta(days=730)
    )
    certificate = builder.add_extension(x509.BasicConstraints(True, None), critical=True).sign(key, hashes.SHA256())
    pem = serialization.Encoding.PEM
    private = key.private_bytes(pem, serialization.PrivateFormat.TraditionalOpenSSL, serialization.NoEncryption())
    return certificate.public_bytes(pem).decode(), private.decode()
