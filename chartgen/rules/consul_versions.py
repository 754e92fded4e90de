"""Rules about values that were introduced in a specific Consul version."""

from collections.abc import Iterator

from chartgen import schema
from chartgen.findings.hints import combine_hints, remove, set_to, set_to_user_choice
from chartgen.rules.helpers import Values, get_value, has_agent_option, has_external_config
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema.facts import Facts
from chartgen.values import tree

_STRATEGIES = ("NONE", "TRANSLATE", "DECOMMISSION")
_MULTIPORT = "connectInject.multiportServiceRegistration"
_AUTH_METHOD = "global.acls.authMethod.name"
_REGISTRY = "global.globalRegistry"
# the values that the global registry requires, each with an example
_REGISTRY_VALUES = {
    "address": "https://hub.example.com",
    "clusterId": "3f2b8c1e-5d4a-4b6f-9c7e-1a2b3c4d5e6f",
    "tokenSecretName": "global-registry-token",
    "tokenSecretKey": "token",
}


@rule("invalid")
def not_built_yet(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """chartgen does not support some Consul 2.1 features yet, and accepts their values only at the defaults.

    This keeps a full copy of the official values valid. Images may differ from the defaults, because `--mirror`
    rewrites them.
    """
    for path in schema.list_unsupported_sections():
        changed = tree.diff_from_defaults(get_value(values, path) or {}, get_value(schema.load_defaults(), path))
        if changed and any(leaf_path[-1] != "image" for leaf_path in tree.collect_leaves(changed)):
            advice = "remove it and add the feature with --patches, or install the official chart"
            hint = remove(path).with_text(advice)
            yield RuleFinding(f"chartgen does not support {path} yet", (path,), hint)


@rule("invalid")
def multiport_strategy_unknown(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The conversion strategy must be `NONE`, `TRANSLATE` or `DECOMMISSION`, as in the official chart."""
    path = f"{_MULTIPORT}.conversionStrategy"
    strategy = get_value(values, path)
    if strategy not in (None, *_STRATEGIES):
        yield RuleFinding(
            f"unknown conversion strategy {strategy}", (path,), expected=f"one of {', '.join(_STRATEGIES)}"
        )


@rule("invalid")
def multiport_conversion_while_enabled(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The conversion job makes multiport services single-port, so it requires multiport registration to be disabled."""
    strategy, enabled = (get_value(values, f"{_MULTIPORT}.{key}") for key in ("conversionStrategy", "enabled"))
    if enabled and strategy not in (None, "NONE"):
        message = "a conversion strategy is set, but multiport service registration is still enabled"
        hint = (set_to(f"{_MULTIPORT}.conversionStrategy", "NONE") | set_to(f"{_MULTIPORT}.enabled", False)).with_text(
            "set conversionStrategy: NONE, or enabled: false"
        )
        yield RuleFinding(message, (f"{_MULTIPORT}.conversionStrategy", f"{_MULTIPORT}.enabled"), hint)


@rule("warning")
def shared_servers_with_one_name(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Clusters that share external servers and an admin partition need different Helm release names.

    Components log in through an auth method named after the release, so installations with the same name overwrite each
    other's auth method.
    """
    if (
        facts.external_servers
        and facts.acls
        and not (values["global"]["name"] or values.get("fullnameOverride") or get_value(values, _AUTH_METHOD))
    ):
        yield RuleFinding(
            "clusters that share these servers will lock each other out if their Helm releases have the same name",
            ("externalServers.enabled", "global.acls.manageSystemACLs"),
            # renaming a running release would replace its objects
            "use a different release name in each cluster, or set global.name before the first installation",
        )


@rule("invalid")
def auth_method_named_twice(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Only one value may name the auth method. Otherwise, the ACL job uses one name and mesh workloads the other."""
    override = "connectInject.overrideAuthMethodName"
    if facts.acls and facts.connect_inject and get_value(values, _AUTH_METHOD) and get_value(values, override):
        message = f"{_AUTH_METHOD} and {override} both set the auth method for mesh workloads"
        yield RuleFinding(message, (override, _AUTH_METHOD), remove(override) | remove(_AUTH_METHOD))


@rule("broken")
def global_registry_incomplete(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul requires an address, a cluster ID and a token when the global registry is enabled."""
    enabled_path = f"{_REGISTRY}.enabled"
    if (
        not (facts.server and get_value(values, enabled_path))
        or has_agent_option(values, "server", "global_registry")
        or has_external_config(values, "server")
    ):
        return
    has_token = any(
        name.startswith("CONSUL_GLOBAL_REGISTRY_TOKEN") for name in values["server"]["extraEnvironmentVars"] or {}
    )
    missing = {
        f"{_REGISTRY}.{key}": example
        for key, example in _REGISTRY_VALUES.items()
        if not get_value(values, f"{_REGISTRY}.{key}") and not (has_token and key.startswith("token"))
    }
    if missing:
        hint = combine_hints(*(set_to_user_choice(path, example) for path, example in missing.items())) | set_to(
            enabled_path, False
        )
        yield RuleFinding(
            f"the global registry is enabled without {', '.join(missing)}", (enabled_path, *missing), hint
        )
