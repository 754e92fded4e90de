"""Rules about PodMonitors."""

from collections.abc import Iterator

from chartgen.findings.hints import choose, set_to, together, turn_on
from chartgen.rules.helpers import Values
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema.facts import Facts

_MONITORS = "global.metrics.podMonitors"


def _has_agent_monitors(values: Values, facts: Facts) -> bool:
    """Return whether PodMonitors scrape servers or client agents."""
    return bool(
        values["global"]["metrics"]["podMonitors"]["enabled"] and facts.agent_metrics and (facts.server or facts.client)
    )


@rule("warning")
def pod_monitors_without_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A PodMonitor exists only for a component that has metrics. Metrics are off by default, and those of servers and
    client agents have their own switch.
    """
    metrics = values["global"]["metrics"]
    needed = ["enabled", *(["enableAgentMetrics"] if facts.server or facts.client else [])]
    disabled = [f"global.metrics.{key}" for key in needed if not metrics[key]]
    if metrics["podMonitors"]["enabled"] and disabled:
        message = "PodMonitors are on, but the metrics that they are for are off"
        yield RuleFinding(message, (f"{_MONITORS}.enabled", *disabled), turn_on(*disabled))


@rule("warning")
def pod_monitors_without_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With ACLs, servers and client agents give their metrics only to clients with a token."""
    if (
        _has_agent_monitors(values, facts)
        and facts.acls
        and not values["global"]["metrics"]["podMonitors"]["tokenSecret"]["secretName"]
    ):
        yield RuleFinding(
            "with ACLs on, Prometheus needs a token to read the metrics of servers and client agents",
            (f"{_MONITORS}.tokenSecret.secretName", "global.acls.manageSystemACLs", f"{_MONITORS}.enabled"),
            choose(f"{_MONITORS}.tokenSecret.secretName", "prometheus-token").but(
                " to a Secret with a token that has agent:read"
            ),
        )


@rule("warning")
def pod_monitors_without_ca(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Prometheus verifies the servers' certificates. If their CA is in Vault, there is no Secret that it can read."""
    ca_secret = values["global"]["metrics"]["podMonitors"]["caSecret"]["secretName"]
    if _has_agent_monitors(values, facts) and facts.server and facts.tls and facts.vault and not ca_secret:
        yield RuleFinding(
            "Prometheus cannot verify the servers, because their CA is in Vault",
            (f"{_MONITORS}.caSecret.secretName", "global.secretsBackend.vault.enabled", f"{_MONITORS}.enabled"),
            choose(f"{_MONITORS}.caSecret.secretName", "consul-ca").but(" to a Secret with the CA certificate"),
        )


@rule("warning")
def client_metrics_behind_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The annotations of client agents lead Prometheus to port 8500, as in the official chart. With TLS, that port is closed."""
    if (
        not facts.client
        or not facts.agent_metrics
        or facts.plain_http
        or values["global"]["metrics"]["podMonitors"]["enabled"]
    ):
        return
    annotations = values["client"]["annotations"]
    if "prometheus.io/port" not in str(annotations):
        https_annotations = {"prometheus.io/port": "8501", "prometheus.io/scheme": "https"}
        edits = together(*(set_to(("client", "annotations", key), value) for key, value in https_annotations.items()))
        text = 'add prometheus.io/port: "8501" and prometheus.io/scheme: https to client.annotations'
        yield RuleFinding(
            "Prometheus finds no metrics of client agents: it asks at port 8500, which is closed with TLS",
            ("global.metrics.enableAgentMetrics", "client.enabled", "global.tls.httpsOnly"),
            text if isinstance(annotations, str) else edits.in_words(text),
        )
