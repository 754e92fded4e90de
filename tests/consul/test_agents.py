"""Client agents discover and join the servers of another release, following docs/guides/client-agents.md."""

import re
from pathlib import Path

from tests.consul.shell import open_shell
from tests.support.consul_cluster import Cluster
from tests.support.paths import ROOT

PAGE = (ROOT / "docs" / "guides" / "client-agents.md").read_text(encoding="utf-8")
SERVERS = """\
global: {name: consul}
server: {replicas: 3}
connectInject: {enabled: false}
"""


def find_block(kind: str, word: str) -> str:
    """Return the page's code block that contains this word."""
    [found] = [text for text in re.findall(rf"^```{kind}\n(.*?)^```", PAGE, re.M | re.S) if word in text]
    return str(found)


def test_agents_join_the_servers_of_another_release(cluster: Cluster, tmp_path: Path) -> None:
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    (tmp_path / "values.yaml").write_text(SERVERS)
    shell = open_shell(tmp_path, cluster)
    shell.run("chartgen build -f values.yaml")
    shell.run("helm install consul charts/consul-0.1.0.tgz --namespace consul --create-namespace --wait")

    shell.run(find_block("sh", "chartgen build"))

    members = shell.run("kubectl exec consul-server-0 --namespace consul --container consul -- consul members")
    nodes = shell.run("kubectl get nodes --output name").split()
    assert len(re.findall(r" alive +client ", members)) == len(nodes) == 5, members

    shell.run("helm uninstall agents --namespace agents --wait && helm uninstall consul --namespace consul --wait")
    # with the servers' data
    shell.run("kubectl delete namespace agents consul")
    shell.close()
