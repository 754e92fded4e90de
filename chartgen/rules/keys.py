"""Rules about removed keys and about templates in values."""

import re
from collections.abc import Iterator

from chartgen.findings import Path, dotted
from chartgen.findings.hints import choose
from chartgen.rules.rule import Harmful, Refused, RuleFinding, Unwise
from chartgen.rules.settings import Values, at
from chartgen.schema import templated
from chartgen.schema.facts import Facts
from chartgen.values.placeholders import only_names


def _removed(v: Values, path: str) -> Iterator[RuleFinding]:
    """The schema refuses the key too, and has the hint: `schema/_removed.yaml`."""
    if at(v, path):
        yield RuleFinding(f"{path} was removed", (path,))


def removed_lowercase_image_key(v: Values, s: Facts) -> Refused:
    """The key ends with a capital S. With any other spelling, the default image would be used."""
    return _removed(v, "global.imageK8s")


def removed_api_gateway_stanza(v: Values, s: Facts) -> Refused:
    """There is no separate gateway controller any more. The injector runs API gateways."""
    return _removed(v, "apiGateway")


def removed_server_license_key(v: Values, s: Facts) -> Refused:
    """All agents need the licence, so it is a global setting."""
    return _removed(v, "server.enterpriseLicense")


def removed_bootstrap_acls_key(v: Values, s: Facts) -> Refused:
    """The old key has no effect, and ACLs would stay off."""
    if s.server or s.external_servers:
        yield from _removed(v, "global.bootstrapACLs")


def removed_fsgroup_switch(v: Values, s: Facts) -> Refused:
    """The chart sets the group unless global.openshift.enabled is true."""
    if s.server:
        yield from _removed(v, "server.disableFsGroupSecurityContext")


def removed_lifecycle_sidecar(v: Values, s: Facts) -> Refused:
    """There is no lifecycle sidecar any more. Consul Dataplane does its work."""
    if s.ingress_gateways:
        yield from _removed(v, "global.lifecycleSidecarContainer")


def value_template_malformed(v: Values, s: Facts) -> Refused:
    """Helm expands templates in this setting, and the installation fails if it cannot."""
    return _template_errors(s, "malformed", "Helm cannot expand the template in {path}: {message}")


def value_template_of_another_language(v: Values, s: Facts) -> Refused:
    """Helm expands templates in this setting. One for Vault, Consul or another program has to be escaped."""
    return _template_errors(s, "other-language", "the template in {path} is not for Helm: {message}")


def value_template_yields_no_yaml(v: Values, s: Facts) -> Refused:
    """The result becomes part of a manifest, which Helm then cannot read."""
    return _template_errors(s, "no-yaml", "Helm cannot read the result of the template in {path}: {message}")


def value_template_leaves_gap(v: Values, s: Facts) -> Harmful:
    """Helm writes nothing for a value that is not set, and does not warn."""
    return _template_errors(s, "gap", "the template in {path} writes an empty value: {message}")


# the placeholders of Consul's UI, which cannot contain spaces
_PLACEHOLDERS = r"\{\{(Service\.(Name|Namespace|Partition)|Datacenter)\}\}"


def dashboard_url_unknown_placeholder(v: Values, s: Facts) -> Unwise:
    """Consul's UI replaces four placeholders, written without spaces. With any other the link is broken."""
    path = "ui.dashboardURLTemplates.service"
    url = at(v, path)
    if not s.server or not isinstance(url, str):
        return
    # replaced by text of the same length, to keep the positions
    rest = re.sub(_PLACEHOLDERS, lambda known: " " * len(known[0]), url)
    unknown = [*re.finditer(r"""\{\{ *"[{}]+" *\}\}|\{\{.*?(\}\}|$)|\}\}""", rest)]
    if unknown:
        message = f"Consul's UI does not replace {', '.join(dict.fromkeys(found[0] for found in unknown))}"
        hint = choose(path, "https://grafana.example.com/?service={{Service.Name}}").in_words(
            "write {{Service.Name}}, {{Service.Namespace}}, {{Service.Partition}} or {{Datacenter}}; Helm does not expand templates here"
        )
        yield RuleFinding(message, (path,), hint, inside=unknown[0].start())


def _templates(s: Facts) -> list[tuple[Path, str]]:
    return [*templated.texts(s.written)]


def _template_errors(s: Facts, kind: str, pattern: str) -> Iterator[RuleFinding]:
    for path, text in s.once(_templates):
        if only_names(text) is not None or not templated.is_used(path, s):
            continue
        # few values contain templates, and what evaluates them is a fifth of what a check would load
        from chartgen.schema.template_errors import errors

        for error in errors(s.written, path, text):
            if error.kind == kind:
                message = pattern.format(path=dotted(path), message=error.message)
                yield RuleFinding(message, (path,), error.hint, inside=error.at)
