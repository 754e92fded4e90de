"""Rules about PodMonitors."""

from chartgen.findings.hints import choose, set_to, together, turn_on
from chartgen.rules.rule import RuleFinding, Unwise
from chartgen.rules.settings import Values
from chartgen.schema.facts import Facts

_MONITORS = "global.metrics.podMonitors"


def _scrapes_agents(v: Values, s: Facts) -> bool:
    """Prometheus scrapes servers or client agents."""
    return bool(v["global"]["metrics"]["podMonitors"]["enabled"] and s.agent_metrics and (s.server or s.client))


def pod_monitors_without_metrics(v: Values, s: Facts) -> Unwise:
    """A PodMonitor exists only for a component that has metrics. Metrics are off by default, and those of servers and
    client agents have their own switch.
    """
    metrics = v["global"]["metrics"]
    needed = ["enabled", *(["enableAgentMetrics"] if s.server or s.client else [])]
    off = [f"global.metrics.{key}" for key in needed if not metrics[key]]
    if metrics["podMonitors"]["enabled"] and off:
        message = "PodMonitors are on, but the metrics that they are for are off"
        yield RuleFinding(message, (f"{_MONITORS}.enabled", *off), turn_on(*off))


def pod_monitors_without_token(v: Values, s: Facts) -> Unwise:
    """With ACLs, servers and client agents give their metrics only to clients with a token."""
    if _scrapes_agents(v, s) and s.acls and not v["global"]["metrics"]["podMonitors"]["tokenSecret"]["secretName"]:
        yield RuleFinding(
            "with ACLs on, Prometheus needs a token to read the metrics of servers and client agents",
            (f"{_MONITORS}.tokenSecret.secretName", "global.acls.manageSystemACLs", f"{_MONITORS}.enabled"),
            choose(f"{_MONITORS}.tokenSecret.secretName", "prometheus-token").but(
                " to a Secret with a token that has agent:read"
            ),
        )


def pod_monitors_without_ca(v: Values, s: Facts) -> Unwise:
    """Prometheus verifies the servers' certificates. If their CA is in Vault, there is no Secret that it can read."""
    own = v["global"]["metrics"]["podMonitors"]["caSecret"]["secretName"]
    if _scrapes_agents(v, s) and s.server and s.tls and s.vault and not own:
        yield RuleFinding(
            "Prometheus cannot verify the servers, because their CA is in Vault",
            (f"{_MONITORS}.caSecret.secretName", "global.secretsBackend.vault.enabled", f"{_MONITORS}.enabled"),
            choose(f"{_MONITORS}.caSecret.secretName", "consul-ca").but(" to a Secret with the CA certificate"),
        )


def client_metrics_behind_tls(v: Values, s: Facts) -> Unwise:
    """The annotations of client agents lead Prometheus to port 8500, as in the official chart. With TLS, that port is closed."""
    if not s.client or not s.agent_metrics or s.plain_http or v["global"]["metrics"]["podMonitors"]["enabled"]:
        return
    annotations = v["client"]["annotations"]
    if "prometheus.io/port" not in str(annotations):
        right = {"prometheus.io/port": "8501", "prometheus.io/scheme": "https"}
        edits = together(*(set_to(("client", "annotations", key), value) for key, value in right.items()))
        text = 'add prometheus.io/port: "8501" and prometheus.io/scheme: https to client.annotations'
        yield RuleFinding(
            "Prometheus finds no metrics of client agents: it asks at port 8500, which is closed with TLS",
            ("global.metrics.enableAgentMetrics", "client.enabled", "global.tls.httpsOnly"),
            text if isinstance(annotations, str) else edits.in_words(text),
        )
