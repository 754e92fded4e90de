"""Rules about the agents: extraConfig, which adds configuration to them, and the texts by which they find servers."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from typing import Any, TypeAlias

from chartgen import bundle, schema
from chartgen.findings import Hint, Path
from chartgen.findings.hints import REMOVED, Edit, choose, remove, set_to, together
from chartgen.kubernetes import auto_join, formats
from chartgen.rules.plain_secrets import suggest_config_secret
from chartgen.rules.rule import Harmful, Refused, Rule, RuleFinding, Unwise, needed_by_tls
from chartgen.rules.settings import Values, at, loads_files, names_option, whole_number
from chartgen.schema import templated
from chartgen.schema.facts import Facts
from chartgen.schema.words import format_nested
from chartgen.secrets.search import find_secrets

Option: TypeAlias = tuple[Path, Any]


def _config(v: Values, s: Facts, component: str) -> Mapping[str, Any]:
    """The component's extraConfig as data; empty if the component is off, or if only Helm can expand its templates."""
    config = v[component]["extraConfig"] if s.on(component) else None
    if isinstance(config, str):
        used = templated.config(s.written, config)
        try:
            config = json.loads(used.text) if used is not None else None
        except (ValueError, RecursionError):
            return {}
    return config if isinstance(config, dict) else {}


def _given(v: Values, s: Facts, *components: str) -> Iterator[Option]:
    """(path, value) of each option and section in the extraConfig of some components."""
    for component in components:
        yield from _options(_config(v, s, component), (component, "extraConfig"))


def _named(v: Values, s: Facts, component: str) -> dict[str, Option]:
    """The same for one component, by name."""
    return {_name(path): (path, value) for path, value in _given(v, s, component)}


def _options(config: Any, path: Path) -> Iterator[Option]:
    """(path, value) of each option and section. A section may be in a list."""
    if isinstance(config, Mapping):
        for key, value in config.items():
            yield (*path, key), value
            yield from _options(value, (*path, key))
    elif isinstance(config, list):
        for position, value in enumerate(config):
            yield from _options(value, (*path, position))


def _name(path: Path) -> str:
    """An option's name in Consul's documentation: without the component, extraConfig and positions in lists."""
    return ".".join(str(key) for key in path[2:] if not isinstance(key, int))


def _remove_it(path: Path) -> Hint:
    """Removes the option that a finding points to."""
    return Hint("remove it", remove(path).ways)


# the settings for the entries of `prefix_filter`, by the sign with which an entry begins
_FILTERS = (("allowList", "+"), ("blockList", "-"))


def _repeated(word: str, setting: str, written: Callable[[Values, Facts], Any] = lambda v, s: True) -> Rule:
    """The rule about an option in extraConfig that the chart sets as well, if `written` is true."""

    def rule(v: Values, s: Facts) -> Refused:
        """If two configuration files set the same option, the result depends on their order."""
        config = v["server"]["extraConfig"] if s.server and written(v, s) else ""
        if word not in (config if isinstance(config, str) else json.dumps(config)):
            return
        here: Path = ("server", "extraConfig")
        path, value = next((each for each in _given(v, s, "server") if each[0][-1] == word), (here, None))
        new = set_to(setting, value)
        if word == "prefix_filter" and isinstance(value, list):
            lists = {key: [text[1:] for text in map(str, value) if text[:1] == sign] for key, sign in _FILTERS}
            new = together(*([set_to(f"{setting}.{key}", names) for key, names in lists.items() if names] or [new]))
        message = f"server.extraConfig sets {word}, for which the chart has the setting {setting}"
        hint = new & remove(path) if path != here else f"remove it from server.extraConfig and set {setting}"
        yield RuleFinding(message, (path, setting), hint)

    return rule


def _has_statsd(v: Values, s: Facts) -> bool:
    return bool(s.agent_metrics and at(v, f"{_STATSD}.enabled"))


_STATSD = "global.metrics.datadog.dogstatsd"
extra_config_repeats_debug = _repeated("enable_debug", "server.enableAgentDebug")
extra_config_repeats_hide_hostname = _repeated("disable_hostname", "global.metrics.disableAgentHostName")
extra_config_repeats_host_metrics = _repeated("enable_host_metrics", "global.metrics.enableHostMetrics")
extra_config_repeats_prefix_filter = _repeated("prefix_filter", "global.metrics.prefixFilter")
extra_config_repeats_statsd_tags = _repeated("dogstatsd_tags", f"{_STATSD}.dogstatsdTags", _has_statsd)
extra_config_repeats_statsd_address = _repeated("dogstatsd_addr", f"{_STATSD}.dogstatsdAddr", _has_statsd)


def extra_config_not_json(v: Values, s: Facts) -> Harmful:
    """The text becomes a .json file that the program reads when it starts. With invalid JSON it does not start."""
    for path in schema.texts_of("json"):
        config = at(v, path)
        # the setting for Vault belongs to the servers, not to its section
        on = s.server and s.vault if path.startswith("global.") else s.on(path.partition(".")[0])
        used = templated.config(s.written, config) if on and isinstance(config, str) else None
        if used is None or not used.text:
            continue
        try:
            parsed = json.loads(used.text)
        except RecursionError:
            yield RuleFinding(f"{path} is nested too deeply", (path,))
            continue
        except json.JSONDecodeError as error:
            message = f"{path} is not JSON: {_reason(error)}"
            yield RuleFinding(message, (path,), _json_hint(used.text), inside=used.origin(error.pos))
            continue
        if not isinstance(parsed, dict):
            yield RuleFinding(f"{path} is not a JSON object", (path,), expected="{...}")


def _json_hint(config: str) -> str:
    if re.match(r"\s*[A-Za-z_]+\s*(=|\{|\"[^\"]*\"\s*\{)", config):
        return "this looks like HCL, and the agent expects JSON: write JSON text, or a YAML map"
    return "write it as JSON text, or as a YAML map"


def _reason(error: json.JSONDecodeError) -> str:
    """The JSON parser's message, without the position."""
    before = error.doc[: error.pos].rstrip()
    if before.endswith(",") and error.doc[error.pos : error.pos + 1] in "}]":
        return "there is a comma after the last entry"
    return error.msg[:1].lower() + error.msg[1:].removesuffix(":")


def token_in_extra_config(v: Values, s: Facts) -> Unwise:
    """extraConfig becomes a ConfigMap, which many people can read. Secrets belong in a Secret."""
    for component in ("server", "client"):
        for inner in dict.fromkeys(secret.path for secret in find_secrets(_config(v, s, component))):
            path = (component, "extraConfig", *inner)
            message = f"{component}.extraConfig contains a secret ({_name(path)}) in plain text"
            yield RuleFinding(message, (path,), suggest_config_secret(v, component, path, _name(path)))


def renamed_agent_option(v: Values, s: Facts) -> Unwise:
    """Agents still accept the old name and log a warning. A later release will refuse it."""
    for path, value in _given(v, s, "server", "client"):
        new = bundle.table("renamed_options").get(_name(path))
        # there are separate rules for these
        if value is True and (_name(path) in _VERIFY if s.tls else _lacks_ca(v, path)):
            continue
        if new:
            renamed = (Edit(path, REMOVED), Edit((*path[:2], *new.split(".")), value))
            yield RuleFinding(
                f"the agent's option {_name(path)} has a new name",
                (path,),
                Hint(f"replace it with {format_nested(new.split('.'), value)}", [renamed]),
            )
        elif new is not None:
            yield RuleFinding(f"the agent's option {_name(path)} is deprecated", (path,), _remove_it(path))


# the ports that the chart's Services and probes use
_PORTS = {"http": 8500, "https": 8501, "grpc": 8502, "grpc_tls": 8502, "dns": 8600, "server": 8300,
          "serf_lan": 8301, "serf_wan": 8302}  # fmt: skip


def extra_config_moves_port(v: Values, s: Facts) -> Unwise:
    """Services, probes and other agents use the ports that the chart has set."""
    for path, value in _given(v, s, "server", "client"):
        word = _name(path).removeprefix("ports.")
        usual = _PORTS.get(word) if _name(path).startswith("ports.") else None
        if path[0] == "server" and word == "serf_lan":
            usual = whole_number(v["server"]["ports"]["serflan"]["port"])
        if usual and isinstance(value, int) and value > 0 and value not in (usual, 8503):
            yield RuleFinding(
                f"extraConfig changes the agents' {word} port to {value}, but Services and probes use {usual}",
                (path,),
                set_to("server.ports.serflan.port", value) & remove(path)
                if path[0] == "server" and word == "serf_lan"
                else _remove_it(path),
            )


# the options that decide whether clients of the HTTPS API need a certificate, the strongest first
_VERIFY = ("tls.https.verify_incoming", "verify_incoming_https", "tls.defaults.verify_incoming", "verify_incoming")
_ANYWHERE = r"(^|\s)(0\.0\.0\.0|\[?::\]?)(\s|$)|GetAllInterfaces"
_LOOPBACK = r"(^|\s)(127\.|\[?::1\]?(\s|$))"


def extra_config_hides_api(v: Values, s: Facts) -> Unwise:
    """Kubernetes asks each agent on the loopback address of its pod whether there is a leader, and has no certificate.

    An agent that does not answer there is never ready, so no Service leads to it. Other pods ask at the address of the pod.
    """
    api = "https" if s.tls else "http"
    for component in ("server", "client"):
        given = _named(v, s, component)
        if given and component == "client" and v["client"]["readinessProbe"]:
            continue
        # the command line of client agents sets the others
        addresses = [f"addresses.{api}", *(["client_addr"] if component == "server" else [])]
        path, value = next((given[name] for name in addresses if name in given), ((), ""))
        if isinstance(value, str) and value and not re.search(_ANYWHERE, value):
            if not re.search(_LOOPBACK, value):
                yield RuleFinding(
                    f"the agents are never ready: Kubernetes asks them at 127.0.0.1, and they listen only at {value}",
                    (path,),
                    _remove_it(path).but(", or add 127.0.0.1 to it"),
                )
            elif all(re.match(_LOOPBACK, address) for address in value.split()):
                yield RuleFinding(
                    f"other pods cannot reach the agents, which listen only at {value}", (path,), _remove_it(path)
                )
        path, value = given.get(f"ports.{api}", ((), 1))
        if isinstance(value, int) and value <= 0 and (component == "server" or not s.tls):
            message = f"the agents are never ready: Kubernetes asks them over {api.upper()}, which this turns off"
            yield RuleFinding(message, (path,), _remove_it(path))
        path, value = next((given[name] for name in _VERIFY if name in given), ((), False))
        if s.tls and value is True:
            yield RuleFinding(
                "the agents are never ready: their HTTPS API refuses Kubernetes, which has no certificate",
                (path, "global.tls.verify"),
                _remove_it(path).but(": with global.tls.verify, agents check the certificates of each other"),
            )


def _lacks_ca(v: Values, path: Path) -> bool:
    """True for an option by which an agent verifies certificates, in an extraConfig that names no CA."""
    verifies = re.fullmatch(r"(tls\.(defaults|grpc|https|internal_rpc)\.)?verify_\w+", _name(path))
    return bool(verifies) and not names_option(v, str(path[0]), "ca_file", "ca_path")


def extra_config_without_ca(v: Values, s: Facts) -> Harmful:
    """An agent that verifies certificates needs the CA that signed them. Without it, the agent does not start."""
    for path, value in _given(v, s, "server", "client") if not s.tls else ():
        if value is True and _lacks_ca(v, path):
            message = f"the agents do not start: {_name(path)} needs a CA, and TLS is off"
            hint = together(set_to("global.tls.enabled", True), *needed_by_tls(v, s), remove(path))
            yield RuleFinding(message, (path, "global.tls.enabled"), hint, doubtful=loads_files(v, str(path[0])))


def extra_config_port_taken(v: Values, s: Facts) -> Harmful:
    """A server does not start if two of its ports have the same number.

    With TLS, the chart's port for gRPC is `grpc_tls`, and `grpc` is off.
    """
    ports = _config(v, s, "server").get("ports")
    if not isinstance(ports, dict):
        return
    off = {"grpc", *([] if s.plain_http else ["http"])} if s.tls else {"grpc_tls", "https"}
    chart = {name: number for name, number in _PORTS.items() if name not in off}
    chart["serf_lan"] = whole_number(v["server"]["ports"]["serflan"]["port"])
    for name, number in ports.items():
        other = next((each for each, taken in (chart | ports).items() if each != name and taken == number), "")
        if name in _PORTS and other and isinstance(number, int) and number > 0 and chart.get(name) != number:
            path = ("server", "extraConfig", "ports", name)
            yield RuleFinding(
                f"the servers do not start: port {number} is already that of {other}", (path,), _remove_it(path)
            )


def extra_config_undoes_chart(v: Values, s: Facts) -> Unwise:
    """extraConfig is loaded last, so it overrides what the chart derives from its settings."""
    world, server = v["global"], v["server"]
    expect = whole_number(server["bootstrapExpect"] or server["replicas"])
    for path, value in _given(v, s, "server"):
        name = _name(path)
        wanted, setting = {
            "server": (True, "server.enabled"),
            "acl.enabled": (True if s.acls else None, "global.acls.manageSystemACLs"),
            "connect.enabled": (True if server["connect"] else None, "server.connect"),
            "datacenter": (world["datacenter"], "global.datacenter"),
            "domain": (world["domain"], "global.domain"),
            "data_dir": ("/consul/data", ""),
            "bootstrap_expect": (expect, "server.bootstrapExpect"),
        }.get(name, (None, ""))
        if wanted is not None and value not in (wanted, None) and "{{" not in str(value):
            yield RuleFinding(
                f"server.extraConfig sets {name} to {json.dumps(value)}, but the rest of the chart uses {json.dumps(wanted)}",
                (path, setting) if setting else (path,),
                # the names that the running servers have
                set_to(setting, value) & remove(path) if name in ("datacenter", "domain") else _remove_it(path),
            )


def extra_config_bootstrap(v: Values, s: Facts) -> Harmful:
    """The chart tells the servers how many of them elect a leader. With `bootstrap` as well, they do not start."""
    if _config(v, s, "server").get("bootstrap") is True:
        path = ("server", "extraConfig", "bootstrap")
        message = "the servers do not start with bootstrap, as the chart sets bootstrap_expect"
        yield RuleFinding(message, (path,), _remove_it(path).but(": the servers elect a leader themselves"))


def acl_deny_without_tokens(v: Values, s: Facts) -> Unwise:
    """If only extraConfig turns ACLs on, no job creates tokens, and the servers refuse requests of the other
    components.

    It works if the anonymous token has the needed permissions, or if each component has a token of its own.
    """
    options = _named(v, s, "server") if s.server and not s.acls else {}
    values = {name: value for name, (_, value) in options.items()}
    policy = next((name for name in ("acl.default_policy", "acl_default_policy") if values.get(name) == "deny"), "")
    on = values.get("acl.enabled") is True or (values.get("acl.enabled") is None and "acl_datacenter" in values)
    # the setting for a token of its own, as far as a component has one
    tokens = {"connectInject": "aclInjectToken", "syncCatalog": "aclSyncToken"}
    components = (*tokens, "meshGateway", "ingressGateways", "terminatingGateways")
    without_token = [
        name for name in components if s.on(name) and not (name in tokens and v[name][tokens[name]]["secretName"])
    ]
    if policy and on and without_token:
        own = dict.fromkeys(path[:3] for name, (path, _) in options.items() if name.startswith("acl"))
        message = f"the servers refuse requests without a token, and no job creates one for {', '.join(without_token)}"
        hint = together(set_to("global.acls.manageSystemACLs", True), *map(remove, own))
        yield RuleFinding(message, (options[policy][0], "global.acls.manageSystemACLs"), hint)


def extra_config_same_node_name(v: Values, s: Facts) -> Harmful:
    """Each server needs a name of its own. Consul refuses a second agent with the same name."""
    name = _config(v, s, "server").get("node_name") if s.server and whole_number(v["server"]["replicas"]) > 1 else None
    # the image's entry point replaces these words by each pod's own values
    words = ("HOSTNAME", "POD_IP", "HOST_IP", "{{")
    if isinstance(name, str) and name and not any(word in name for word in words):
        message = f"all servers would have the name {name}"
        hint = _remove_it(("server", "extraConfig", "node_name")).but(
            ", so that each server has the name of its pod, or use HOSTNAME in it for that name"
        )
        yield RuleFinding(message, (("server", "extraConfig", "node_name"), "server.replicas"), hint)


# options that the agents' command line sets; it overrides files
_FLAGS = {
    "server": {"advertise_addr": ""},
    "client": {
        "advertise_addr": "", "bind_addr": "", "client_addr": "", "data_dir": "", "node_name": "",
        "datacenter": "global.datacenter", "domain": "global.domain",
    },
}  # fmt: skip


def extra_config_option_without_effect(v: Values, s: Facts) -> Unwise:
    """The agent's command line sets this option too, and overrides files."""
    for component, options in _FLAGS.items():
        config = _config(v, s, component)
        for option, setting in options.items():
            path = (component, "extraConfig", option)
            if config.get(option) is not None:
                hint = _remove_it(path).but(f": {setting} applies" if setting else "")
                yield RuleFinding(f"{option} has no effect: the command line of the agents sets it", (path,), hint)


def _joined(v: Values, s: Facts, setting: str) -> Iterator[tuple[Path, str]]:
    """(path, text) of each address that agents join: those of the clients' setting, and those in extraConfig."""
    for position, text in enumerate((at(v, setting) or []) if s.client else []):
        yield (*setting.split("."), position), text
    for component in ("server", "client"):
        for place, text in auto_join.texts(_config(v, s, component)):
            yield (component, "extraConfig", *place), text


def auto_join_finds_nothing(v: Values, s: Facts) -> Unwise:
    """Agents find no server with a `provider=…` text that they cannot read, or whose namespace cannot exist."""
    for path, text in _joined(v, s, "client.join"):
        try:
            namespace = auto_join.searched_namespace(auto_join.entries(text))
        except auto_join.Unreadable as rest:
            yield RuleFinding(
                f"agents cannot read {rest} in this auto-join text, and find no server with it",
                (path,),
                'put values with a space or "=" in double quotes, such as label_selector="app=consul"',
            )
            continue
        if namespace and not formats.unknown(namespace) and (expected := formats.dns_label(namespace)):
            message = f"agents find no server with this text, as no namespace can have the name {namespace}"
            yield RuleFinding(message, (path,), expected=expected)


def wan_auto_join_with_moved_lan_port(v: Values, s: Facts) -> Unwise:
    """With `provider=k8s`, LAN and WAN joins read their port from the same pod annotation, so it cannot serve both.

    The chart omits the annotation, which keeps WAN joins on port 8302 and LAN joins on port 8301.
    """
    path, annotation = "server.ports.serflan.port", "consul.hashicorp.com/auto-join-port"
    is_moved = whole_number(at(v, path)) != _PORTS["serf_lan"] and annotation not in str(v["server"]["annotations"])
    if is_moved and auto_join.has_wan_pod_discovery(_config(v, s, "server")):
        yield RuleFinding(
            f"agents that find these servers with provider=k8s will try port 8301, not {at(v, path)}, "
            "because retry_join_wan uses provider=k8s too",
            (("server", "extraConfig", "retry_join_wan"), path),
            "list DNS names in retry_join_wan in every datacenter; or, if no agent joins these servers with provider=k8s, "
            f'add {annotation}: "" to server.annotations',
        )


def secondary_without_federation(v: Values, s: Facts) -> Unwise:
    """With another `primary_datacenter`, the ACL job treats this datacenter as a secondary. The injector and mesh gateways
    then need an auth method in the primary, which they only use with `global.federation`."""
    if not s.acls or s.federation_secondary or not (s.connect_inject or s.mesh_gateway):
        return
    config = _config(v, s, "server")
    option = "primary_datacenter" if config.get("primary_datacenter") else "acl_datacenter"
    primary = config.get(option)
    if primary and primary != (config.get("datacenter") or v["global"]["datacenter"]) and "{{" not in str(primary):
        yield RuleFinding(
            f"the injector will not be able to log in: {primary} is the primary datacenter, but not in global.federation",
            (("server", "extraConfig", option), "global.acls.manageSystemACLs"),
            f"set global.federation.enabled: true, primaryDatacenter: {primary} and k8sAuthMethodHost. Federation needs "
            "TLS and mesh gateways in both datacenters, and primaryGateways instead of retry_join_wan",
        )


def auto_join_without_namespace(v: Values, s: Facts) -> Unwise:
    """With `provider=k8s`, agents look for servers in one namespace: the one that the text names, or else `default`."""
    for path, text in _joined(v, s, "client.join"):
        with suppress(auto_join.Unreadable):
            given = auto_join.entries(text)
            if auto_join.searched_namespace(given) and not given.get("namespace"):
                yield RuleFinding(
                    "agents look for servers only in the namespace default, since this text names none",
                    (path,),
                    Hint(
                        "add namespace= with the namespace of the servers; namespace=default if that is right",
                        choose(path, f"{text} namespace=consul").ways,
                    ),
                )
