"""Read the releases in a plan, as `terraform show -json` and `tofu show -json` print it.

A plan is one long line that holds secrets in clear text, so no span points into it. Instead, each string is a source of
its own, named like `<plan.json: helm_release.consul.values[0]>`.
"""

import json
from typing import Any

from chartgen.discovery.deployment import Discovery
from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.terraform.releases import ARGUMENTS, TerraformRelease, build_direct_deployment
from chartgen.discovery.terraform.text import Location, RedactedTextFile
from chartgen.discovery.terraform.value import Value, make_object, make_sensitive, make_string, make_unknown
from chartgen.values import tree

# deep enough for the items of `set_list[0].value`
_MAX_DEPTH = 3


def read_plan(repository: Repository, name: str, text: str) -> Discovery | None:
    """Return the releases of HashiCorp's chart that exist after a plan is applied, or None if `text` is not a plan."""
    try:
        plan = json.loads(text)
    except (ValueError, RecursionError):
        return None
    if not isinstance(plan, dict) or not {"format_version", "planned_values"} <= plan.keys():
        return None
    changes = plan.get("resource_changes")
    releases = filter(None, (_read_release(name, change) for change in (changes if isinstance(changes, list) else ())))
    deployments = (build_direct_deployment(repository, release) for release in releases)
    return Discovery(tuple(filter(None, deployments)))


def _read_release(name: str, resource: Any) -> TerraformRelease | None:
    """Return the release for a `resource_changes` entry, or None unless it is a `helm_release` that will exist."""
    change = _get_entry(resource, "change")
    after, unknown, sensitive = (_get_entry(change, key) for key in ("after", "after_unknown", "after_sensitive"))
    if _get_entry(resource, "type") != "helm_release" or not isinstance(after, dict):
        return None
    address = str(resource.get("address"))
    arguments = {
        key: _convert_plan_value(
            f"{name}: {address}.{key}", after.get(key), _get_entry(unknown, key), _get_entry(sensitive, key)
        )
        for key in ARGUMENTS
    }
    return TerraformRelease(address, Location(RedactedTextFile(name, ""), 0, 0), arguments, get_directory(name))


def _convert_plan_value(label: str, data: Any, unknown: Any, sensitive: Any, depth: int = 0) -> Value:
    """Convert JSON from a plan to a `Value`. `unknown` and `sensitive` are true or mirror the shape of `data`."""
    location = _make_location(label, "")

    def convert_item(key: str | int) -> Value:
        # provider 2 marks a whole list of assignments as sensitive
        is_sensitive = key not in ("name", "type") if sensitive is True else _get_entry(sensitive, key)
        suffix = f"[{key}]" if isinstance(key, int) else f".{key}"
        return _convert_plan_value(
            label + suffix, _get_entry(data, key), _get_entry(unknown, key), is_sensitive, depth + 1
        )

    if unknown is True or depth > _MAX_DEPTH:
        return make_unknown("the value is known only after apply", location)
    if isinstance(data, list):
        return Value([convert_item(index) for index in range(len(data))], location)
    if isinstance(data, dict):
        return make_object({key: convert_item(key) for key in ("name", "value", "type")}, location)
    if data is None:
        return Value(None, location)
    if sensitive is True:
        return make_sensitive(str(data), location)
    return make_string(str(data), _make_location(label, str(data)))


def _make_location(label: str, text: str) -> Location:
    return Location(RedactedTextFile(f"<{label}>", text), 0, len(text))


def _get_entry(data: Any, key: str | int) -> Any:
    """Return an entry of a map or list, or None."""
    return tree.get_value(data, (key,))
