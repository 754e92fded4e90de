"""Prometheus scrapes running servers and agents with TLS and ACLs, as configured by the chart's PodMonitors."""

import base64
import json
import os
import re
import shlex
import subprocess
import urllib.request
from contextlib import contextmanager

import yaml

import chartgen
from tests.cluster import programs
from tests.support.paths import ROOT
from tests.support.waiting import wait_for

NAMESPACE = "monitored"
MONITORS = f"/apis/monitoring.coreos.com/v1/namespaces/{NAMESPACE}/podmonitors"
SECRETS = f"/api/v1/namespaces/{NAMESPACE}/secrets"
AGENTS = {
    "server": {"extraConfig": {"disable_update_check": True}},
    "client": {"enabled": True, "extraConfig": {"disable_update_check": True}},
}


def test_prometheus_finds_each_pod_once(cluster, tmp_path):
    chart = chartgen.compile([ROOT / "examples" / "monitoring.yaml", AGENTS])
    cluster.helm.install("consul", chart.write_archive(tmp_path / "monitoring.tgz"), NAMESPACE)
    token = create_documented_token(cluster, tmp_path / "ca.pem")
    metadata = {"name": "consul-metrics-token", "namespace": NAMESPACE}
    cluster.api.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"token": token}})

    jobs = [make_scrape_config(cluster, monitor) for monitor in cluster.api.listed(MONITORS)]
    with run_prometheus(jobs, tmp_path) as ask:
        wait_for(lambda: len(list_healthy_targets(ask)) >= 3 + len(list_pod_ips(cluster, "client")))
        found = sorted(each["scrapeUrl"] for each in ask("targets")["activeTargets"])
        agents = list_pod_ips(cluster, "server") + list_pod_ips(cluster, "client")
        assert found == sorted([
            *(f"https://{address}:8501/v1/agent/metrics?format=prometheus" for address in agents),
            *(f"http://{address}:9444/metrics" for address in list_pod_ips(cluster, "connect-injector")),
            *(f"http://{address}:20200/metrics" for address in list_pod_ips(cluster, "mesh-gateway")),
        ])  # fmt: skip
        # without disableAgentHostName, each server has its own name for this metric
        assert len(ask("query?query=consul_runtime_num_goroutines")["result"]) == 3
    cluster.helm.uninstall("consul", NAMESPACE)


def list_pod_ips(cluster, component):
    listed = cluster.api.listed(f"/api/v1/namespaces/{NAMESPACE}/pods?labelSelector=component%3D{component}")
    return [pod["status"]["podIP"] for pod in listed]


def create_documented_token(cluster, ca):
    """Create a token with the commands in docs/guides/monitoring.md."""
    ca.write_text(read_secret(cluster, {"name": "consul-ca-cert", "key": "tls.crt"}))
    wait_for(lambda: cluster.api.get(f"{SECRETS}/consul-bootstrap-acl-token"))
    first = read_secret(cluster, {"name": "consul-bootstrap-acl-token", "key": "token"})
    binary = str(programs.ensure_program(programs.consul(), "consul"))
    address = {
        "CONSUL_HTTP_ADDR": f"https://{list_pod_ips(cluster, 'server')[0]}:8501",
        "CONSUL_TLS_SERVER_NAME": "server.dc1.consul",
    }

    def run(command):
        environment = {**os.environ, **address, "CONSUL_CACERT": str(ca), "CONSUL_HTTP_TOKEN": first}
        words = [binary, *shlex.split(command)[1:], "-format=json"]
        return json.loads(subprocess.run(words, env=environment, check=True, capture_output=True).stdout)

    commands = re.findall(r"^consul acl .*", (ROOT / "docs" / "guides" / "monitoring.md").read_text(), re.M)
    return [run(command) for command in commands][-1]["SecretID"]


def read_secret(cluster, reference):
    data = cluster.api.get(f"{SECRETS}/{reference['name']}")["data"]
    return base64.b64decode(data[reference["key"]]).decode()


def make_scrape_config(cluster, monitor):
    """Convert a PodMonitor with one endpoint as the Prometheus Operator does."""
    spec, name = monitor["spec"], monitor["metadata"]["name"]
    (endpoint,) = spec["podMetricsEndpoints"]
    server = {
        "api_server": cluster.api.url,
        "authorization": {"credentials": cluster.api._token},
        "tls_config": {"insecure_skip_verify": True},
    }
    wanted = {f"__meta_kubernetes_pod_label_{label}": text for label, text in spec["selector"]["matchLabels"].items()}
    wanted["__meta_kubernetes_pod_container_port_name"] = endpoint["port"]
    made = {
        "job_name": name,
        "metrics_path": endpoint["path"],
        "params": endpoint.get("params", {}),
        "scheme": endpoint.get("scheme", "http"),
        "kubernetes_sd_configs": [{"role": "pod", "namespaces": {"names": [NAMESPACE]}, **server}],
        "relabel_configs": [
            {"action": "keep", "source_labels": [label], "regex": text} for label, text in wanted.items()
        ],
    }
    if tls := endpoint.get("tlsConfig"):
        made["tls_config"] = {"server_name": tls["serverName"], "ca": read_secret(cluster, tls["ca"]["secret"])}
    if authorization := endpoint.get("authorization"):
        made["authorization"] = {"credentials": read_secret(cluster, authorization["credentials"])}
    return made


@contextmanager
def run_prometheus(jobs, folder):
    """Run Prometheus and yield a function that queries its API."""
    config = folder / "prometheus.yml"
    config.write_text(
        yaml.safe_dump({"global": {"scrape_interval": "2s", "scrape_timeout": "2s"}, "scrape_configs": jobs})
    )
    command = [programs.ensure_program(programs.prometheus(), "prometheus"), f"--config.file={config}",
               f"--storage.tsdb.path={folder / 'data'}", "--web.listen-address=127.0.0.1:9090"]  # fmt: skip

    def ask(question):
        with urllib.request.urlopen(f"http://127.0.0.1:9090/api/v1/{question}", timeout=10) as answer:
            return json.load(answer)["data"]

    with (folder / "prometheus.log").open("wb") as log, subprocess.Popen(command, stdout=log, stderr=log) as process:
        try:
            yield ask
        finally:
            process.terminate()


def list_healthy_targets(ask):
    try:
        return [each for each in ask("targets")["activeTargets"] if each["health"] == "up"]
    except OSError:
        return []
