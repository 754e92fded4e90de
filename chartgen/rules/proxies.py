"""Rules about HTTP proxy environment variables."""

from collections.abc import Iterator, Mapping
from ipaddress import ip_address, ip_network
from typing import Any, NamedTuple

from chartgen.findings import Hint, KeyPath
from chartgen.findings.hints import set_to_user_choice
from chartgen.rules.helpers import Values
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema.facts import Facts
from chartgen.values import tree

_EXAMPLE_NO_PROXY = "127.0.0.1,10.0.0.0/8,.svc"


class _EnvVariable(NamedTuple):
    """An environment variable. `value` is None if the variable uses `valueFrom`."""

    path: KeyPath
    name: str
    value: str | None


@rule("warning")
def proxy_without_exceptions(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With an HTTP proxy set, `NO_PROXY` must cover in-cluster addresses, or that traffic goes through the proxy.

    Consul components call the servers and Kubernetes by IP address, so `NO_PROXY` needs the pod and Service CIDRs, not
    only names. With TLS, the readiness probe of servers and client agents calls the local agent with curl.
    """
    reported = set()
    for workload, variables in _iter_environments(values, facts):
        proxies = (
            variable
            for variable in variables
            if variable.name in ("HTTPS_PROXY", "HTTP_PROXY") and variable.value != ""
        )
        proxy, no_proxy_variables = (
            next(proxies, None),
            [variable for variable in variables if variable.name == "NO_PROXY"],
        )
        exceptions = [variable.value for variable in no_proxy_variables]
        if proxy is None or None in exceptions or proxy.path in reported:
            continue
        missing = [*_find_missing_no_proxy_entries(values, facts, workload, proxy, ",".join(filter(None, exceptions)))]
        if missing:
            reported.add(proxy.path)
            destinations = " and ".join(missing)
            message = (
                f"{proxy.name} is set, but NO_PROXY does not include {destinations}, so that traffic will go "
                "through the proxy"
            )
            hint = _suggest_no_proxy(values, proxy.path, [variable.path for variable in no_proxy_variables]).with_text(
                f'set NO_PROXY to the CIDRs of your cluster, for example "{_EXAMPLE_NO_PROXY}"'
            )
            yield RuleFinding(message, (proxy.path,), hint)


def _suggest_no_proxy(values: Values, proxy_path: KeyPath, no_proxy_paths: list[KeyPath]) -> Hint:
    """Return a hint to update the existing `NO_PROXY`, or else to add it next to the proxy variable."""
    path = no_proxy_paths[-1] if no_proxy_paths else (*proxy_path[:-1], "NO_PROXY")
    if path[0] != "pods":
        return set_to_user_choice(path, _EXAMPLE_NO_PROXY)
    if no_proxy_paths:
        return set_to_user_choice((*path, "value"), _EXAMPLE_NO_PROXY)
    return set_to_user_choice(
        path[:-1], [*tree.get_value(values, path[:-1]), {"name": "NO_PROXY", "value": _EXAMPLE_NO_PROXY}]
    )


def _find_missing_no_proxy_entries(
    values: Values, facts: Facts, workload: str, proxy: _EnvVariable, exceptions: str
) -> Iterator[str]:
    """Yield each address or range that the workload must reach directly but `NO_PROXY` lacks."""
    entries = [entry.strip() for entry in exceptions.split(",")]
    if "*" in entries:
        return
    networks = [network for network in map(_parse_network, entries) if network]
    loopback = ip_address("::1" if facts.dual_stack else "127.0.0.1")
    if facts.tls and workload in ("server", "client") and not any(loopback in network for network in networks):
        yield str(loopback)
    # servers call Kubernetes to verify logins, and client agents call it to discover servers
    calls_kubernetes = {"server": facts.acls, "client": "provider=k8s" in str(values["client"]["join"])}
    if (proxy.path[0] == "pods" or calls_kubernetes[workload]) and all(network.is_loopback for network in networks):
        yield "the pod and Service CIDRs"


def _parse_network(text: str) -> Any:
    """Parse a `NO_PROXY` entry as an IP network; return None for a host name."""
    try:
        return ip_network(text, strict=False)
    except ValueError:
        return None


def _iter_environments(values: Values, facts: Facts) -> Iterator[tuple[str, list[_EnvVariable]]]:
    """Yield (workload, variables) with the environment variables that the values set for each workload."""
    pods = values.get("pods") or {}
    for workload in dict.fromkeys(("server", "client", *pods)):
        extra_path = (workload, "extraEnvironmentVars")
        extra_variables = (
            values[workload][extra_path[1]] if workload in ("server", "client") and facts.is_enabled(workload) else None
        )
        pairs = extra_variables.items() if isinstance(extra_variables, Mapping) else ()
        variables = [_EnvVariable((*extra_path, name), name.upper(), str(text or "")) for name, text in pairs]
        for section in dict.fromkeys((workload, "defaults")):
            for position, env_var in enumerate(tree.get_value(pods, (section, "env")) or ()):
                text = None if env_var.get("valueFrom") else str(env_var.get("value") or "")
                path = ("pods", section, "env", position)
                variables.append(_EnvVariable(path, str(env_var.get("name")).upper(), text))
        yield workload, variables
