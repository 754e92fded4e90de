"""HTML reports are self-contained and escape user input."""

import json
import re
from html.parser import HTMLParser
from pathlib import Path

import yaml12

from tests.support.commands import run_chartgen
from tests.support.paths import ROOT


class PageParser(HTMLParser):
    """Collects a page's text, and the resources and scripts that it loads."""

    def __init__(self) -> None:
        super().__init__()
        self.loaded: list[str] = []
        self.text = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = dict(attrs)
        if tag in ("script", "link", "img", "iframe") or any(name.startswith("on") for name in given):
            self.loaded.append(tag)

    def handle_data(self, data: str) -> None:
        self.text += data


def test_report_is_self_contained_and_escapes_text(tmp_path: Path) -> None:
    evil = "<img src=x onerror=alert(1)>"
    (tmp_path / "values.yaml").write_text(
        f"server: {{replicas: 3}}\nclient: {{enabled: true, extraLabels: {{note: '{evil}'}}}}\n"
    )
    done = run_chartgen("page", "-f", "values.yaml", "--lenient", "--output-file", "consul.html", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    text = (tmp_path / "consul.html").read_text("utf-8")
    page = PageParser()
    page.feed(text)
    assert page.loaded == [] and evil in page.text
    assert not re.search(r"https?://(?!www\.w3\.org/2000/svg)", text)
    assert "values.yaml:1" in page.text


def test_report_shows_an_upgrade(tmp_path: Path) -> None:
    (tmp_path / "old.yaml").write_text("server: {replicas: 3}\n")
    (tmp_path / "new.yaml").write_text("server: {replicas: 3, storage: 20Gi}\n")
    done = run_chartgen("page", "-f", "new.yaml", "--from", "old.yaml", cwd=tmp_path)
    assert done.returncode == 0, done.stderr
    assert "Upgrade impact" in done.stdout and "The upgrade will be rejected" in done.stdout
    alone = run_chartgen("page", "-f", "new.yaml", "--format", "svg", cwd=tmp_path)
    assert alone.stdout.startswith("<svg") and "± Servers" not in alone.stdout


def render_page(directory: Path, new: str, old: str = "") -> str:
    """Return the report for new values, or for the upgrade from old values."""
    (directory / "new.yaml").write_text(new)
    (directory / "old.yaml").write_text(old)
    done = run_chartgen("page", "-f", "new.yaml", "--lenient", *(("--from", "old.yaml") if old else ()), cwd=directory)
    assert done.returncode == 0, done.stderr
    return done.stdout


def list_texts(html: str, tag: str) -> list[str]:
    """Return the text of each element with this tag."""
    elements = re.findall(rf"<{tag}\b[^>]*>(.*?)</{tag}>", html, re.DOTALL)
    return [" ".join(re.sub("<[^>]*>", "", element).split()) for element in elements]


def test_upgrade_report_has_the_verdict_then_steps_then_workloads(tmp_path: Path) -> None:
    new = "server: {replicas: 3, storage: 20Gi}\nmeshGateway: {enabled: true}\n"
    html = render_page(tmp_path, new, "server: {replicas: 3}\nsyncCatalog: {enabled: true}\n")
    verdict, *sections = list_texts(html, "h2")
    assert "will be rejected" in verdict and sections[:3] == ["Steps", "Diagram", "Changed objects"]
    assert any(command.startswith("chartgen runbook resize-storage") for command in list_texts(html, "pre"))
    assert re.findall(r"<details( open)?>\n<summary>(Workloads \(|RBAC)", html) == [
        (" open", "Workloads ("),
        ("", "RBAC"),
    ]
    rows = {row.split()[1]: row for row in list_texts(html, "tr") if "Deployment/" in row}
    assert "its pods will start" in rows["Deployment/consul-consul-mesh-gateway"]
    assert "its pods will stop" in rows["Deployment/consul-consul-sync-catalog"]


def test_federation_secret_is_copied_from_the_primary(tmp_path: Path) -> None:
    html = render_page(tmp_path, (ROOT / "examples" / "federation-secondary.yaml").read_text())
    assert any(row.startswith("consul-federation you, as a copy from the primary") for row in list_texts(html, "tr"))
    assert "bootstrap-acl-token" not in html
    assert any("-auth-method the chart" in row for row in list_texts(html, "tr"))
    assert list_texts(html, "pre")[0].startswith("kubectl get secret consul-federation --namespace NAMESPACE")


def test_credentials_in_addresses_are_not_shown(tmp_path: Path) -> None:
    secret = "wJalrXUtnFEMIK7MDENGbPxRfiCY"
    html = render_page(
        tmp_path,
        f"client: {{enabled: true, join: ['provider=aws tag_key=a tag_value=b secret_access_key={secret}']}}\n"
        f"ui: {{metrics: {{enabled: true, baseURL: 'https://user:{secret}@metrics.example.com'}}}}\n",
    )
    assert secret not in html
    assert "auto-join (aws)" in html and "metrics.example.com" in html


def test_harmless_upgrade_with_a_warning_calls_for_a_review(tmp_path: Path) -> None:
    values = "server: {replicas: 4}\n"
    html = render_page(tmp_path, values, values)
    assert "No differences" in html and "Review before you apply" in html and "Warning: " in html


def test_changed_node_port_is_in_the_verdict_and_alone_in_its_rows(tmp_path: Path) -> None:
    values = (
        "ingressGateways: {enabled: true, gateways: [{name: public, service: {type: NodePort, ports: "
        "[{port: 8080, nodePort: 30080}, {port: 9090, nodePort: 30090}]}}]}\n"
    )
    html = render_page(tmp_path, values.replace("30090", "30091"), values)
    opened, closed = (item for item in list_texts(html, "li") if item.startswith("Exposure"))
    assert (
        "outside the cluster on NodePort 30091/TCP" in opened and "no longer be reachable on NodePort 30090" in closed
    )
    [row] = [row for row in list_texts(html, "tr") if "30080/TCP" in row]
    assert row.startswith("External clients")
    assert "must not exist yet" not in html


def test_restarted_workload_is_marked_in_the_diagram(tmp_path: Path) -> None:
    html = render_page(tmp_path, "connectInject: {logLevel: debug}\n", "connectInject: {logLevel: warn}\n")
    assert "Injector (changed): 1 pod, pods restart." in html


def test_vault_roles_and_paths_are_prerequisites(tmp_path: Path) -> None:
    html = render_page(tmp_path, (ROOT / "examples" / "vault.yaml").read_text())
    steps = list_texts(html, "ol")[0]
    assert "Vault Agent injector" in steps and "Bind the role consul-server" in steps and "gossip" in steps


def test_address_that_stays_open_is_not_reported_as_closed(tmp_path: Path) -> None:
    values = "meshGateway: {enabled: true, %s}\nui: {service: {type: %s}}\n"
    new = values % ("hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet", "LoadBalancer")
    html = render_page(tmp_path, new, values % ("hostPort: 8443", "NodePort"))
    [change] = [item for item in list_texts(html, "li") if item.startswith("Exposure")]
    assert "UI Service will be reachable from outside the cluster on LoadBalancer" in change


def test_ingress_certificate_is_listed_but_no_prerequisite(tmp_path: Path) -> None:
    values = "ui: {ingress: {enabled: true, hosts: [{host: a.example}], tls: [{secretName: ui-tls}]}}\n"
    html = render_page(tmp_path, values)
    [row] = [row for row in list_texts(html, "tr") if row.startswith("ui-tls")]
    assert "certificate controller" in row and "Ingress consul-consul-ui" in row
    assert "Provide the Ingress certificate" in html and "Before you install" not in html


def test_secret_is_a_prerequisite_until_the_release_uses_it(tmp_path: Path) -> None:
    """The old objects also contain the Secret's name as a label and as the name of a container."""
    values = "global: {gossipEncryption: {secretName: consul, secretKey: key}}"
    assert "Before you upgrade" in render_page(tmp_path, values, "{}")
    assert "Before you upgrade" not in render_page(tmp_path, values, values)


def test_verdict_names_a_port_that_peers_dial_at_pod_addresses(tmp_path: Path) -> None:
    values = "global: {tls: {enabled: true}, peering: {enabled: %s}}\nmeshGateway: {enabled: true}\n"
    for new, old, verb in (("true", "false", "may connect"), ("false", "true", "will no longer connect")):
        items = list_texts(render_page(tmp_path, values % new, values % old), "li")
        assert f"Exposure: Cluster peers {verb} to Consul servers at pod addresses on 8502/TCP." in items


def test_no_step_vanishes_when_changes_are_combined(tmp_path: Path) -> None:
    values = (
        "global: {enabled: false}\nexternalServers: {enabled: true, hosts: [%s]}\n"
        "dns: {enabled: true, proxy: {enabled: %s}}\nmeshGateway: {enabled: true, replicas: %d}\n"
    )
    html = render_page(tmp_path, values % ("b.example.com", "true", 0), values % ("a.example.com", "false", 1))
    verdict, steps = html.partition(">Diagram</h2>")[0].split(">Steps</h2>")
    assert "Connection to the servers" in verdict and "Service/consul-consul-dns (removed)" in verdict
    assert "restart the mesh workloads" in steps and "CoreDNS" in steps
    assert "<code>Deployment/consul-consul-mesh-gateway</code> spec.replicas" in steps


def test_vault_steps_name_the_auth_mounts(tmp_path: Path) -> None:
    values = yaml12.parse_yaml((ROOT / "examples" / "vault.yaml").read_text())
    ca = {
        "address": "https://vault.example.com",
        "rootPKIPath": "a",
        "intermediatePKIPath": "b",
        "authMethodPath": "ca",
    }
    values["global"]["secretsBackend"]["vault"] |= {
        "agentAnnotations": "vault.hashicorp.com/auth-path: auth/dc2",
        "connectCA": ca,
    }
    steps = list_texts(render_page(tmp_path, json.dumps(values)), "ol")[0]
    assert "auth/dc2" in steps and "auth/ca (for the mesh CA)" in steps
