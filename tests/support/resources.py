"""Write Consul resources for tests in one line each."""

import re
from collections.abc import Mapping
from typing import Any

from chartgen.mesh.resources.field_rules import load_rule_file

ENTERPRISE: Mapping[str, Any] = {
    "global": {
        "image": "hashicorp/consul-enterprise:2.0.3-ent",
        "enableConsulNamespaces": True,
        "adminPartitions": {"enabled": True},
        "peering": {"enabled": True},
    },
    "terminatingGateways": {"enabled": True},
}


def format_resource(kind: str, spec: str, name: str = "") -> str:
    """Return a manifest. `name` may have a namespace, as in `shop/api`, and defaults to a name that the kind allows."""
    default_name = "default" if kind == "ExportedServices" else load_rule_file(kind).get("name", "api")
    namespace, _, name = (name or default_name).rpartition("/")
    metadata = f"{{name: {name}, namespace: {namespace}}}" if namespace else f"{{name: {name}}}"
    return f"---\napiVersion: consul.hashicorp.com/v1alpha1\nkind: {kind}\nmetadata: {metadata}\nspec: {spec}\n"


def format_resources(text: str) -> str:
    """Return the manifests for lines of the form `KIND NAME SPEC`."""
    lines = (line.split(maxsplit=2) for line in text.strip().splitlines())
    return "".join(format_resource(kind, spec, name) for kind, name, spec in lines)


def split_case(text: str) -> tuple[str, str]:
    """Return the failing case and the near miss of a text with «wrong¦right» marks."""
    marks = re.compile("«(.*?)¦(.*?)»", re.DOTALL)
    return marks.sub(r"\1", text), marks.sub(r"\2", text)
