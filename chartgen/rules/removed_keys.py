"""Rules about keys that were removed from the chart."""

from collections.abc import Iterator

from chartgen.rules.helpers import Values, get_value
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema.facts import Facts


def _check_removed_key(values: Values, path: str) -> Iterator[RuleFinding]:
    """Report a removed key that is set. The schema also rejects it, with the hint from `schema/_removed.yaml`."""
    if get_value(values, path):
        yield RuleFinding(f"{path} was removed", (path,))


@rule("invalid")
def removed_lowercase_image_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The key is `global.imageK8S`, with a capital S. With any other spelling, the default image is used."""
    return _check_removed_key(values, "global.imageK8s")


@rule("invalid")
def removed_api_gateway_stanza(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The top-level `apiGateway` section was removed. The injector now manages API gateways."""
    return _check_removed_key(values, "apiGateway")


@rule("invalid")
def removed_server_license_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.enterpriseLicense` moved to `global.enterpriseLicense`, because all agents need the license."""
    return _check_removed_key(values, "server.enterpriseLicense")


@rule("invalid")
def removed_bootstrap_acls_key(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`global.bootstrapACLs` no longer has any effect, so ACLs will stay disabled."""
    if facts.server or facts.external_servers:
        yield from _check_removed_key(values, "global.bootstrapACLs")


@rule("invalid")
def removed_fsgroup_switch(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`server.disableFsGroupSecurityContext` was removed. The chart sets `fsGroup` except on OpenShift."""
    if facts.server:
        yield from _check_removed_key(values, "server.disableFsGroupSecurityContext")


@rule("invalid")
def removed_lifecycle_sidecar(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """`global.lifecycleSidecarContainer` was removed. Consul Dataplane replaces the lifecycle sidecar."""
    if facts.ingress_gateways:
        yield from _check_removed_key(values, "global.lifecycleSidecarContainer")
