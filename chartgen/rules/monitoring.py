"""Rules about PodMonitors."""

from collections.abc import Iterator

from chartgen.findings.hints import combine_hints, enable, set_to, set_to_user_choice
from chartgen.rules.helpers import Values
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema.facts import Facts

_POD_MONITORS = "global.metrics.podMonitors"


def _has_agent_monitors(values: Values, facts: Facts) -> bool:
    """Return whether PodMonitors scrape servers or client agents."""
    return bool(
        values["global"]["metrics"]["podMonitors"]["enabled"] and facts.agent_metrics and (facts.server or facts.client)
    )


@rule("warning")
def pod_monitors_without_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """PodMonitors are created only for components with metrics enabled.

    Metrics are disabled by default. Servers and client agents also require `global.metrics.enableAgentMetrics`.
    """
    metrics = values["global"]["metrics"]
    needed = ["enabled", *(["enableAgentMetrics"] if facts.server or facts.client else [])]
    disabled = [f"global.metrics.{key}" for key in needed if not metrics[key]]
    if metrics["podMonitors"]["enabled"] and disabled:
        message = "PodMonitors are enabled, but the metrics that they scrape are disabled"
        yield RuleFinding(message, (f"{_POD_MONITORS}.enabled", *disabled), enable(*disabled))


@rule("warning")
def pod_monitors_without_token(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With ACLs enabled, the metrics endpoint of servers and client agents requires a token."""
    if (
        _has_agent_monitors(values, facts)
        and facts.acls
        and not values["global"]["metrics"]["podMonitors"]["tokenSecret"]["secretName"]
    ):
        yield RuleFinding(
            "with ACLs enabled, Prometheus needs a token to scrape servers and client agents",
            (f"{_POD_MONITORS}.tokenSecret.secretName", "global.acls.manageSystemACLs", f"{_POD_MONITORS}.enabled"),
            set_to_user_choice(f"{_POD_MONITORS}.tokenSecret.secretName", "prometheus-token").with_suffix(
                " to a Secret with a token that has agent:read"
            ),
        )


@rule("warning")
def pod_monitors_without_ca(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Prometheus needs a Secret with the CA to verify the servers. With the CA in Vault, the chart creates none."""
    ca_secret = values["global"]["metrics"]["podMonitors"]["caSecret"]["secretName"]
    if _has_agent_monitors(values, facts) and facts.server and facts.tls and facts.vault and not ca_secret:
        yield RuleFinding(
            "Prometheus cannot verify the server certificates, because the CA is in Vault",
            (f"{_POD_MONITORS}.caSecret.secretName", "global.secretsBackend.vault.enabled", f"{_POD_MONITORS}.enabled"),
            set_to_user_choice(f"{_POD_MONITORS}.caSecret.secretName", "consul-ca").with_suffix(
                " to a Secret with the CA certificate"
            ),
        )


@rule("warning")
def client_metrics_behind_tls(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With `global.tls.httpsOnly`, Prometheus must scrape client agents on port 8501.

    As in the official chart, the default annotations point to port 8500, which is then closed.
    """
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
        edits = combine_hints(
            *(set_to(("client", "annotations", key), value) for key, value in https_annotations.items())
        )
        text = 'add prometheus.io/port: "8501" and prometheus.io/scheme: https to client.annotations'
        yield RuleFinding(
            "Prometheus will scrape client agents on port 8500, which is closed when TLS is enabled",
            ("global.metrics.enableAgentMetrics", "client.enabled", "global.tls.httpsOnly"),
            text if isinstance(annotations, str) else edits.with_text(text),
        )
