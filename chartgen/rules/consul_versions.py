"""Rules about values that were introduced in a specific Consul version."""

from collections.abc import Iterator

from chartgen import schema
from chartgen.findings.hints import choose, remove, set_to, together
from chartgen.rules.helpers import Values, at, loads_files, names_option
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
    """Some settings of Consul 2.1 are accepted at their default only, so that a full copy of the official values passes.

    Other images are accepted too, because a chart built with --mirror has them in its values.
    """
    for path in schema.not_built():
        changed = tree.different(at(values, path) or {}, at(schema.defaults(), path))
        if changed and any(leaf_path[-1] != "image" for leaf_path in tree.leaves(changed)):
            advice = "remove it, and add what it does with --patches, or install with the official chart"
            hint = remove(path).in_words(advice)
            yield RuleFinding(f"chartgen does not build {path} yet", (path,), hint)


@rule("invalid")
def multiport_strategy_unknown(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The official chart refuses any other strategy, too."""
    path = f"{_MULTIPORT}.conversionStrategy"
    strategy = at(values, path)
    if strategy not in (None, *_STRATEGIES):
        yield RuleFinding(
            f"there is no conversion strategy {strategy}", (path,), expected=f"one of {', '.join(_STRATEGIES)}"
        )


@rule("invalid")
def multiport_conversion_while_enabled(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The job converts workloads for clusters in which a service has one port; with several allowed, nothing is to convert."""
    strategy, enabled = (at(values, f"{_MULTIPORT}.{key}") for key in ("conversionStrategy", "enabled"))
    if enabled and strategy not in (None, "NONE"):
        message = "services with several ports are on, and a job is to convert them to one port"
        hint = (set_to(f"{_MULTIPORT}.conversionStrategy", "NONE") | set_to(f"{_MULTIPORT}.enabled", False)).in_words(
            "set conversionStrategy: NONE, or enabled: false"
        )
        yield RuleFinding(message, (f"{_MULTIPORT}.conversionStrategy", f"{_MULTIPORT}.enabled"), hint)


@rule("warning")
def shared_servers_with_one_name(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Components log in to outside servers by an auth method with the release's name. Where several clusters share the
    servers, an admin partition and that name, each installation overwrites the others' login."""
    if (
        facts.external_servers
        and facts.acls
        and not (values["global"]["name"] or values.get("fullnameOverride") or at(values, _AUTH_METHOD))
    ):
        yield RuleFinding(
            "clusters that share these servers lock each other out if their releases have the same name",
            ("externalServers.enabled", "global.acls.manageSystemACLs"),
            # renaming a running release would replace its objects
            "install each cluster's release under a name of its own, or set global.name before the first installation",
        )


@rule("invalid")
def auth_method_named_twice(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The ACL Job sets up the auth method with one name, while mesh workloads would log in with the other."""
    override = "connectInject.overrideAuthMethodName"
    if facts.acls and facts.connect_inject and at(values, _AUTH_METHOD) and at(values, override):
        message = f"{_AUTH_METHOD} and {override} both name the auth method of mesh workloads"
        yield RuleFinding(message, (override, _AUTH_METHOD), remove(override) | remove(_AUTH_METHOD))


@rule("broken")
def global_registry_incomplete(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul requires an address, a cluster ID and a token when the global registry is enabled."""
    enabled_path = f"{_REGISTRY}.enabled"
    if (
        not (facts.server and at(values, enabled_path))
        or names_option(values, "server", "global_registry")
        or loads_files(values, "server")
    ):
        return
    has_token = any(
        name.startswith("CONSUL_GLOBAL_REGISTRY_TOKEN") for name in values["server"]["extraEnvironmentVars"] or {}
    )
    missing = {
        f"{_REGISTRY}.{key}": example
        for key, example in _REGISTRY_VALUES.items()
        if not at(values, f"{_REGISTRY}.{key}") and not (has_token and key.startswith("token"))
    }
    if missing:
        hint = together(*(choose(path, example) for path, example in missing.items())) | set_to(enabled_path, False)
        yield RuleFinding(
            f"the global registry is enabled without {', '.join(missing)}", (enabled_path, *missing), hint
        )
