"""Rules about agent configuration: `extraConfig`, and the auto-join strings that agents use to find servers."""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, TypeAlias

from chartgen import bundle, schema
from chartgen.findings import Hint, KeyPath
from chartgen.findings.caveats import warn_of_disruption
from chartgen.findings.hints import REMOVED, Edit, combine_hints, remove, set_to, set_to_user_choice
from chartgen.kubernetes import auto_join, formats
from chartgen.rules.helpers import Values, get_value, has_agent_option, has_external_config, to_int
from chartgen.rules.plain_secrets import suggest_config_secret
from chartgen.rules.rule import RuleFinding, rule, suggest_agent_metrics, suggest_tls_prerequisites
from chartgen.schema import templated
from chartgen.schema.describe import format_nested_option
from chartgen.schema.facts import Facts
from chartgen.secrets.search import find_secrets

AgentOption: TypeAlias = tuple[KeyPath, Any]


def _parse_extra_config(values: Values, facts: Facts, component: str) -> Mapping[str, Any]:
    """Parse a component's `extraConfig`.

    Return {} if the component is disabled, the value is not a JSON object, or only Helm can render the value.
    """
    config = values[component]["extraConfig"] if facts.is_enabled(component) else None
    if isinstance(config, str):
        expanded = templated.render_config(facts.raw_values, config)
        try:
            config = json.loads(expanded.text) if expanded is not None else None
        except (ValueError, RecursionError):
            return {}
    return config if isinstance(config, dict) else {}


def _iter_extra_config(values: Values, facts: Facts, *components: str) -> Iterator[AgentOption]:
    """Yield (path, value) for each option and section in the `extraConfig` of the given components."""
    for component in components:
        yield from _walk_agent_options(_parse_extra_config(values, facts, component), (component, "extraConfig"))


def _index_agent_options(values: Values, facts: Facts, component: str) -> dict[str, AgentOption]:
    """Return the options and sections in a component's `extraConfig`, by dotted name."""
    return {_format_option_name(path): (path, value) for path, value in _iter_extra_config(values, facts, component)}


def _walk_agent_options(config: Any, path: KeyPath) -> Iterator[AgentOption]:
    """Yield (path, value) for each option and section, including sections nested in lists."""
    if isinstance(config, Mapping):
        for key, value in config.items():
            yield (*path, key), value
            yield from _walk_agent_options(value, (*path, key))
    elif isinstance(config, list):
        for position, value in enumerate(config):
            yield from _walk_agent_options(value, (*path, position))


def _format_option_name(path: KeyPath) -> str:
    """Return an option's dotted name, such as `ports.grpc` for the path `server.extraConfig.ports.grpc`."""
    return ".".join(str(key) for key in path[2:] if not isinstance(key, int))


def _suggest_removal(path: KeyPath) -> Hint:
    """Return a "remove it" hint for the agent option at `path`."""
    return Hint("remove it", remove(path).alternatives)


# the chart value for each kind of `prefix_filter` entry, with the sign that starts such an entry
_PREFIX_FILTER_SIGNS = (("allowList", "+"), ("blockList", "-"))
_DOGSTATSD_KEY = "global.metrics.datadog.dogstatsd"


def _check_repeated_option(values: Values, facts: Facts, option: str, chart_key: str) -> Iterator[RuleFinding]:
    """Report `option` if `server.extraConfig` mentions it. The chart sets the option from the value at `chart_key`."""
    config = values["server"]["extraConfig"]
    if option not in (config if isinstance(config, str) else json.dumps(config)):
        return
    config_path: KeyPath = ("server", "extraConfig")
    path, value = next(
        (entry for entry in _iter_extra_config(values, facts, "server") if entry[0][-1] == option),
        (config_path, None),
    )
    replacement = set_to(chart_key, value) if path != config_path else set_to_user_choice(chart_key, None)
    if option == "prefix_filter" and isinstance(value, list):
        lists = {key: [text[1:] for text in map(str, value) if text[:1] == sign] for key, sign in _PREFIX_FILTER_SIGNS}
        replacement = combine_hints(
            *([set_to(f"{chart_key}.{key}", names) for key, names in lists.items() if names] or [replacement])
        )
    # the chart writes its telemetry options only along with agent metrics
    if chart_key.startswith("global.metrics.") and value is not False and not facts.agent_metrics:
        replacement &= suggest_agent_metrics(values)
    message = f"server.extraConfig sets {option}, which the chart manages through {chart_key}"
    hint = replacement & remove(path) if path != config_path else f"remove it from server.extraConfig and {replacement}"
    yield RuleFinding(message, (path, chart_key), hint)


def _is_dogstatsd_enabled(values: Values, facts: Facts) -> bool:
    return bool(facts.agent_metrics and get_value(values, f"{_DOGSTATSD_KEY}.enabled"))


@rule("invalid")
def extra_config_repeats_debug(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.extraConfig` must not set `enable_debug`, which the chart sets; file order would decide the result."""
    if facts.server:
        yield from _check_repeated_option(values, facts, "enable_debug", "server.enableAgentDebug")


@rule("invalid")
def extra_config_repeats_hide_hostname(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.extraConfig` must not set `disable_hostname`, which the chart already sets."""
    if facts.server:
        yield from _check_repeated_option(values, facts, "disable_hostname", "global.metrics.disableAgentHostName")


@rule("invalid")
def extra_config_repeats_host_metrics(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.extraConfig` must not set `enable_host_metrics`, which the chart already sets."""
    if facts.server:
        yield from _check_repeated_option(values, facts, "enable_host_metrics", "global.metrics.enableHostMetrics")


@rule("invalid")
def extra_config_repeats_prefix_filter(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.extraConfig` must not set `prefix_filter`, which the chart sets; file order would decide the result."""
    if facts.server:
        yield from _check_repeated_option(values, facts, "prefix_filter", "global.metrics.prefixFilter")


@rule("invalid")
def extra_config_repeats_statsd_tags(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With DogStatsD enabled, `server.extraConfig` must not set `dogstatsd_tags`, which the chart already sets."""
    if facts.server and _is_dogstatsd_enabled(values, facts):
        yield from _check_repeated_option(values, facts, "dogstatsd_tags", f"{_DOGSTATSD_KEY}.dogstatsdTags")


@rule("invalid")
def extra_config_repeats_statsd_address(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With DogStatsD enabled, `server.extraConfig` must not set `dogstatsd_addr`, which the chart already sets."""
    if facts.server and _is_dogstatsd_enabled(values, facts):
        yield from _check_repeated_option(values, facts, "dogstatsd_addr", f"{_DOGSTATSD_KEY}.dogstatsdAddr")


@rule("broken")
def extra_config_not_json(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A value that becomes a JSON config file must be a JSON object, or the program that reads it will not start."""
    for path in schema.list_embedded_paths("json"):
        config = get_value(values, path)
        # the Vault value is under `global`, but it configures the servers
        is_enabled = (
            facts.server and facts.vault if path.startswith("global.") else facts.is_enabled(path.partition(".")[0])
        )
        expanded = templated.render_config(facts.raw_values, config) if is_enabled and isinstance(config, str) else None
        if expanded is None or not expanded.text:
            continue
        try:
            parsed = json.loads(expanded.text)
        except RecursionError:
            yield RuleFinding(f"{path} is nested too deeply", (path,))
            continue
        except json.JSONDecodeError as error:
            message = f"{path} is not valid JSON: {_describe_json_error(error)}"
            yield RuleFinding(
                message, (path,), _suggest_json_fix(expanded.text), offset=expanded.find_source_offset(error.pos)
            )
            continue
        if not isinstance(parsed, dict):
            yield RuleFinding(f"{path} is not a JSON object", (path,), expected="{...}")


def _suggest_json_fix(config: str) -> str:
    """Return the hint for invalid JSON, pointing out if `config` looks like HCL."""
    if re.match(r"\s*[A-Za-z_]+\s*(=|\{|\"[^\"]*\"\s*\{)", config):
        return "this looks like HCL, but the agent expects JSON; use a JSON string or a YAML map"
    return "use a JSON string or a YAML map"


def _describe_json_error(error: json.JSONDecodeError) -> str:
    """Describe a JSON syntax error without its position."""
    before = error.doc[: error.pos].rstrip()
    if before.endswith(",") and error.doc[error.pos : error.pos + 1] in "}]":
        return "trailing comma after the last entry"
    return error.msg[:1].lower() + error.msg[1:].removesuffix(":")


@rule("warning")
def token_in_extra_config(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`extraConfig` should not contain secrets, because it is stored in a ConfigMap, which is often widely readable."""
    for component in ("server", "client"):
        for secret_path in dict.fromkeys(
            secret.path for secret in find_secrets(_parse_extra_config(values, facts, component))
        ):
            path = (component, "extraConfig", *secret_path)
            message = f"{component}.extraConfig contains a secret ({_format_option_name(path)}) in plain text"
            yield RuleFinding(
                message, (path,), suggest_config_secret(values, component, path, _format_option_name(path))
            )


@rule("warning")
def renamed_agent_option(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`extraConfig` should not use deprecated agent options, which a later Consul version will reject."""
    for path, value in _iter_extra_config(values, facts, "server", "client"):
        new_name = bundle.load_table("renamed_options").get(_format_option_name(path))
        # extra-config-hides-api and extra-config-without-ca report these
        if value is True and (
            _format_option_name(path) in _VERIFY_OPTIONS if facts.tls else _is_verify_option_without_ca(values, path)
        ):
            continue
        if new_name:
            renamed = (Edit(path, REMOVED), Edit((*path[:2], *new_name.split(".")), value))
            yield RuleFinding(
                f"agent option {_format_option_name(path)} was renamed",
                (path,),
                Hint(f"replace it with {format_nested_option(new_name.split('.'), value)}", [renamed]),
            )
        elif new_name is not None:
            yield RuleFinding(
                f"agent option {_format_option_name(path)} is deprecated", (path,), _suggest_removal(path)
            )


# the ports that the chart's Services and probes use
_CHART_PORTS = {"http": 8500, "https": 8501, "grpc": 8502, "grpc_tls": 8502, "dns": 8600, "server": 8300,
          "serf_lan": 8301, "serf_wan": 8302}  # fmt: skip


@rule("warning")
def extra_config_moves_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`extraConfig` should not change an agent's ports, because Services, probes and other agents will not follow."""
    for path, value in _iter_extra_config(values, facts, "server", "client"):
        port_name = _format_option_name(path).removeprefix("ports.")
        chart_port = _CHART_PORTS.get(port_name) if _format_option_name(path).startswith("ports.") else None
        if path[0] == "server" and port_name == "serf_lan":
            chart_port = to_int(values["server"]["ports"]["serflan"]["port"])
        if chart_port and isinstance(value, int) and value > 0 and value not in (chart_port, 8503):
            yield RuleFinding(
                f"extraConfig changes the {port_name} port to {value}, but Services and probes use {chart_port}",
                (path,),
                set_to("server.ports.serflan.port", value) & remove(path)
                if path[0] == "server" and port_name == "serf_lan"
                else _suggest_removal(path),
            )


# the options that make the HTTPS API require client certificates, in order of precedence
_VERIFY_OPTIONS = (
    "tls.https.verify_incoming",
    "verify_incoming_https",
    "tls.defaults.verify_incoming",
    "verify_incoming",
)
_ANY_ADDRESS = r"(^|\s)(0\.0\.0\.0|\[?::\]?)(\s|$)|GetAllInterfaces"
_LOOPBACK = r"(^|\s)(127\.|\[?::1\]?(\s|$))"


@rule("warning")
def extra_config_hides_api(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The agents' HTTP API must stay reachable for the readiness probe and for other pods.

    The probe uses the loopback address and has no client certificate. An agent that does not respond there never
    becomes ready, so Services send it no traffic. Other pods connect to the pod IP.
    """
    scheme = "https" if facts.tls else "http"
    for component in ("server", "client"):
        options = _index_agent_options(values, facts, component)
        if options and component == "client" and values["client"]["readinessProbe"]:
            continue
        # client agents get client_addr from their command line, which overrides extraConfig
        addresses = [f"addresses.{scheme}", *(["client_addr"] if component == "server" else [])]
        path, value = next((options[name] for name in addresses if name in options), ((), ""))
        if isinstance(value, str) and value and not re.search(_ANY_ADDRESS, value):
            if not re.search(_LOOPBACK, value):
                yield RuleFinding(
                    "the agents will never become ready: the readiness probe uses 127.0.0.1, but they listen only on "
                    f"{value}",
                    (path,),
                    _suggest_removal(path).with_suffix(", or add the address 127.0.0.1"),
                )
            elif all(re.match(_LOOPBACK, address) for address in value.split()):
                yield RuleFinding(
                    f"other pods cannot reach the agents, which listen only on {value}", (path,), _suggest_removal(path)
                )
        path, value = options.get(f"ports.{scheme}", ((), 1))
        if isinstance(value, int) and value <= 0 and (component == "server" or not facts.tls):
            message = (
                f"the agents will never become ready: the readiness probe uses {scheme.upper()}, which is disabled"
            )
            yield RuleFinding(message, (path,), _suggest_removal(path))
        path, value = next((options[name] for name in _VERIFY_OPTIONS if name in options), ((), False))
        if facts.tls and value is True:
            yield RuleFinding(
                "the agents will never become ready: the readiness probe has no client certificate for the HTTPS API",
                (path, "global.tls.verify"),
                _suggest_removal(path).with_suffix("; global.tls.verify already enables mutual TLS between agents"),
            )


def _is_verify_option_without_ca(values: Values, path: KeyPath) -> bool:
    """Return whether `path` is a certificate verification option in an `extraConfig` that specifies no CA."""
    verifies = re.fullmatch(r"(tls\.(defaults|grpc|https|internal_rpc)\.)?verify_\w+", _format_option_name(path))
    return bool(verifies) and not has_agent_option(values, str(path[0]), "ca_file", "ca_path")


@rule("broken")
def extra_config_without_ca(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An agent that verifies certificates will not start without a CA certificate."""
    for path, value in _iter_extra_config(values, facts, "server", "client") if not facts.tls else ():
        if value is True and _is_verify_option_without_ca(values, path):
            message = f"the agents will not start: {_format_option_name(path)} requires a CA, but TLS is disabled"
            hint = combine_hints(
                set_to("global.tls.enabled", True), *suggest_tls_prerequisites(values, facts), remove(path)
            )
            yield RuleFinding(
                message, (path, "global.tls.enabled"), hint, is_uncertain=has_external_config(values, str(path[0]))
            )


@rule("broken")
def extra_config_port_taken(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A server will not start if two of its listeners use the same port.

    With TLS enabled, the chart serves gRPC on the `grpc_tls` port and disables the `grpc` port.
    """
    ports = _parse_extra_config(values, facts, "server").get("ports")
    if not isinstance(ports, dict):
        return
    disabled = {"grpc", *([] if facts.plain_http else ["http"])} if facts.tls else {"grpc_tls", "https"}
    chart_ports = {name: number for name, number in _CHART_PORTS.items() if name not in disabled}
    chart_ports["serf_lan"] = to_int(values["server"]["ports"]["serflan"]["port"])
    for name, number in ports.items():
        other = next(
            (
                other_name
                for other_name, other_number in (chart_ports | ports).items()
                if other_name != name and other_number == number
            ),
            "",
        )
        if (
            name in _CHART_PORTS
            and other
            and isinstance(number, int)
            and number > 0
            and chart_ports.get(name) != number
        ):
            path = ("server", "extraConfig", "ports", name)
            yield RuleFinding(
                f"the servers will not start: port {number} is already used for {other}",
                (path,),
                _suggest_removal(path),
            )


@rule("warning")
def extra_config_undoes_chart(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.extraConfig` should not contradict the options that the chart sets, because it overrides them."""
    global_values, server = values["global"], values["server"]
    expect = to_int(server["bootstrapExpect"] or server["replicas"])
    for path, value in _iter_extra_config(values, facts, "server"):
        name = _format_option_name(path)
        chart_value, chart_key = {
            "server": (True, "server.enabled"),
            "acl.enabled": (True if facts.acls else None, "global.acls.manageSystemACLs"),
            "connect.enabled": (True if server["connect"] else None, "server.connect"),
            "datacenter": (global_values["datacenter"], "global.datacenter"),
            "domain": (global_values["domain"], "global.domain"),
            "data_dir": ("/consul/data", ""),
            "bootstrap_expect": (expect, "server.bootstrapExpect"),
        }.get(name, (None, ""))
        if chart_value is not None and value not in (chart_value, None) and "{{" not in str(value):
            yield RuleFinding(
                f"server.extraConfig sets {name} to {json.dumps(value)}, but the rest of the chart uses "
                f"{json.dumps(chart_value)}",
                (path, chart_key) if chart_key else (path,),
                # running servers already use this name, so keep it
                set_to(chart_key, value) & remove(path) if name in ("datacenter", "domain") else _suggest_removal(path),
            )


@rule("broken")
def extra_config_bootstrap(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.extraConfig` must not enable `bootstrap`, which conflicts with the chart's `bootstrap_expect`."""
    if _parse_extra_config(values, facts, "server").get("bootstrap") is True:
        path = ("server", "extraConfig", "bootstrap")
        message = "the servers will not start: bootstrap conflicts with bootstrap_expect, which the chart sets"
        yield RuleFinding(
            message, (path,), _suggest_removal(path).with_suffix("; the servers elect a leader automatically")
        )


@rule("warning")
def acl_deny_without_tokens(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With a default ACL policy of `deny`, components need tokens, and enabling ACLs in `extraConfig` creates none.

    This setup works if the anonymous token has the required permissions, or if each component has its own token.
    """
    options = _index_agent_options(values, facts, "server") if facts.server and not facts.acls else {}
    option_values = {name: value for name, (_, value) in options.items()}
    policy = next(
        (name for name in ("acl.default_policy", "acl_default_policy") if option_values.get(name) == "deny"), ""
    )
    is_enabled = option_values.get("acl.enabled") is True or (
        option_values.get("acl.enabled") is None and "acl_datacenter" in option_values
    )
    # the key of the user-supplied token, for components that accept one
    tokens = {"connectInject": "aclInjectToken", "syncCatalog": "aclSyncToken"}
    components = (*tokens, "meshGateway", "ingressGateways", "terminatingGateways")
    without_token = [
        name
        for name in components
        if facts.is_enabled(name) and not (name in tokens and values[name][tokens[name]]["secretName"])
    ]
    if policy and is_enabled and without_token:
        acl_paths = dict.fromkeys(path[:3] for name, (path, _) in options.items() if name.startswith("acl"))
        message = (
            "the servers will deny requests without an ACL token, but no token is created for "
            f"{', '.join(without_token)}"
        )
        hint = combine_hints(set_to("global.acls.manageSystemACLs", True), *map(remove, acl_paths))
        yield RuleFinding(message, (options[policy][0], "global.acls.manageSystemACLs"), hint)


@rule("broken")
def extra_config_same_node_name(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Each server needs a unique node name. Consul rejects a second agent with the same name."""
    name = (
        _parse_extra_config(values, facts, "server").get("node_name")
        if facts.server and to_int(values["server"]["replicas"]) > 1
        else None
    )
    # the image's entrypoint replaces these words with per-pod values
    words = ("HOSTNAME", "POD_IP", "HOST_IP", "{{")
    if isinstance(name, str) and name and not any(word in name for word in words):
        message = f"all servers will have the same node name, {name}"
        hint = _suggest_removal(("server", "extraConfig", "node_name")).with_suffix(
            " to name each server after its pod, or include HOSTNAME, which expands to the pod name"
        )
        yield RuleFinding(message, (("server", "extraConfig", "node_name"), "server.replicas"), hint)


# options set on the agents' command line, which overrides configuration files
_COMMAND_LINE_OPTIONS = {
    "server": {"advertise_addr": ""},
    "client": {
        "advertise_addr": "", "bind_addr": "", "client_addr": "", "data_dir": "", "node_name": "",
        "datacenter": "global.datacenter", "domain": "global.domain",
    },
}  # fmt: skip


@rule("warning")
def extra_config_option_without_effect(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`extraConfig` should not set options that the chart overrides on the agent's command line."""
    for component, options in _COMMAND_LINE_OPTIONS.items():
        config = _parse_extra_config(values, facts, component)
        for option, chart_key in options.items():
            path = (component, "extraConfig", option)
            if config.get(option) is not None:
                hint = _suggest_removal(path).with_suffix(f"; the agents use {chart_key}" if chart_key else "")
                yield RuleFinding(f"{option} has no effect: the agent's command line overrides it", (path,), hint)


def _iter_join_addresses(values: Values, facts: Facts, chart_key: str) -> Iterator[tuple[KeyPath, str]]:
    """Yield (path, address) for each join address in the client value `chart_key` and in `extraConfig`."""
    for position, text in enumerate((get_value(values, chart_key) or []) if facts.client else []):
        yield (*chart_key.split("."), position), text
    for component in ("server", "client"):
        for option_path, text in auto_join.iter_join_strings(_parse_extra_config(values, facts, component)):
            yield (component, "extraConfig", *option_path), text


@rule("warning")
def auto_join_finds_nothing(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An auto-join string (`provider=…`) needs valid syntax and a valid namespace, or agents find no servers."""
    for path, text in _iter_join_addresses(values, facts, "client.join"):
        try:
            namespace = auto_join.get_search_namespace(auto_join.parse_auto_join(text))
        except auto_join.DuplicateAutoJoinKeyError as key:
            message = f"agents will find no servers: the auto-join string specifies {key} twice"
            yield RuleFinding(message, (path,), "remove one of them")
            continue
        except auto_join.AutoJoinSyntaxError as rest:
            yield RuleFinding(
                f"agents will find no servers: cannot parse {rest} in the auto-join string",
                (path,),
                'double-quote values that contain a space or "=", such as label_selector="app=consul"',
            )
            continue
        if namespace and not formats.has_placeholder(namespace) and (expected := formats.dns_label(namespace)):
            message = f"agents will find no servers: {namespace} is not a valid namespace name"
            yield RuleFinding(message, (path,), expected=expected)


@rule("warning")
def wan_auto_join_with_moved_lan_port(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """With a custom LAN gossip port, LAN and WAN joins cannot both use `provider=k8s`.

    Both read their port from the same pod annotation. The chart omits the annotation, which keeps WAN joins on port
    8302 and LAN joins on port 8301.
    """
    path, annotation = "server.ports.serflan.port", "consul.hashicorp.com/auto-join-port"
    is_moved = to_int(get_value(values, path)) != _CHART_PORTS["serf_lan"] and annotation not in str(
        values["server"]["annotations"]
    )
    if is_moved and auto_join.has_wan_pod_discovery(_parse_extra_config(values, facts, "server")):
        yield RuleFinding(
            f"agents that find these servers with provider=k8s will try port 8301, not {get_value(values, path)}, "
            "because retry_join_wan uses provider=k8s too",
            (("server", "extraConfig", "retry_join_wan"), path),
            "list DNS names in retry_join_wan in every datacenter; or, if no agent joins these servers with "
            f'provider=k8s, add {annotation}: "" to server.annotations',
        )


@rule("warning")
def secondary_without_federation(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A secondary datacenter with managed ACLs requires `global.federation`.

    If `primary_datacenter` names another datacenter, the ACL job treats this datacenter as a secondary. The injector
    and mesh gateways then need an auth method in the primary, which they use only with `global.federation`.
    """
    if not facts.acls or facts.federation_secondary or not (facts.connect_inject or facts.mesh_gateway):
        return
    config = _parse_extra_config(values, facts, "server")
    option = "primary_datacenter" if config.get("primary_datacenter") else "acl_datacenter"
    primary = config.get(option)
    if primary and primary != (config.get("datacenter") or values["global"]["datacenter"]) and "{{" not in str(primary):
        hint = Hint(
            f"set global.federation.enabled: true, primaryDatacenter: {primary} and k8sAuthMethodHost. Federation "
            "requires TLS and mesh gateways in both datacenters, and primaryGateways instead of retry_join_wan"
        )
        yield RuleFinding(
            f"the injector will not be able to log in: {primary} is the primary datacenter, but "
            "global.federation is not configured for it",
            (("server", "extraConfig", option), "global.acls.manageSystemACLs"),
            warn_of_disruption(hint, "global.federation.enabled"),
        )


@rule("warning")
def auto_join_without_namespace(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """An auto-join string with `provider=k8s` should specify `namespace=`, or agents search only `default`."""
    for path, text in _iter_join_addresses(values, facts, "client.join"):
        with suppress(auto_join.AutoJoinSyntaxError):
            entries = auto_join.parse_auto_join(text)
            if auto_join.get_search_namespace(entries) and not entries.get("namespace"):
                yield RuleFinding(
                    "the auto-join string has no namespace, so agents will search only the default namespace",
                    (path,),
                    Hint(
                        "add namespace=NAME with the servers' namespace, or namespace=default to confirm the default",
                        set_to_user_choice(path, f"{text} namespace=consul").alternatives,
                    ),
                )
