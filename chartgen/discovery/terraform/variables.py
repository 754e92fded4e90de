"""Conversion of an input variable's value to its declared type."""

from dataclasses import replace

from chartgen.discovery.terraform.expressions import evaluate_expression
from chartgen.discovery.terraform.scope import Scope
from chartgen.discovery.terraform.syntax import HclNode
from chartgen.discovery.terraform.text import Text
from chartgen.discovery.terraform.value import Entry, NotKnownError, Opaque, Value, make_set, make_string

_PRIMITIVES = {"string": Value.as_text, "number": Value.as_number, "bool": Value.as_bool}


def convert_to_type(value: Value, constraint: HclNode, scope: Scope) -> Value:
    """Apply a type constraint, including the defaults of optional attributes. A mismatch gives an unknown value."""
    if value.data is None:
        return value
    if isinstance(value.data, Opaque):
        return Value(_convert_known_parts(value.data, constraint, scope), value.location)
    name, arguments = _parse_constraint(constraint)
    try:
        if name in _PRIMITIVES:
            return Value(_PRIMITIVES[name](value), value.location)
        if name == "optional" and arguments:
            return convert_to_type(value, arguments[0], scope)
        if name == "object" and arguments:
            return _convert_object(value, arguments[0].unwrap(), scope)
        if name in ("list", "set", "map") and arguments:
            items = _unify_scalars(value.map_children(lambda item: convert_to_type(item, arguments[0], scope)))
            return make_set(items.as_list(), value.location) if name == "set" else items
    except NotKnownError as error:
        return Value(Opaque(error.opaque.reason), value.location)
    return value


def _convert_known_parts(data: Opaque, constraint: HclNode, scope: Scope) -> Opaque:
    """Apply a type constraint to the known parts of a collection. Drop them if it is not a collection type."""
    name, arguments = _parse_constraint(constraint)
    if name == "optional" and arguments:
        return _convert_known_parts(data, arguments[0], scope)
    if data.possible:
        return replace(data, possible=convert_to_type(data.possible, constraint, scope))
    if not arguments:
        return data
    if name not in ("list", "set", "map"):
        return replace(data, items=(), entries=())
    return replace(
        data,
        items=tuple(convert_to_type(item, arguments[0], scope) for item in data.items),
        entries=tuple(Entry(key, convert_to_type(item, arguments[0], scope)) for key, item in data.entries),
    )


def _parse_constraint(constraint: HclNode) -> tuple[str, list[HclNode]]:
    """Split a type such as `list(string)` into its name and arguments."""
    node = constraint.unwrap()
    if node.type != "function_call":
        return node.text.strip('"'), []
    arguments = [argument for group in node.select("function_arguments") for argument in group.select("expression")]
    return node.children[0].text, arguments


def _convert_object(value: Value, attributes: HclNode, scope: Scope) -> Value:
    """Convert a map to an `object({…})` type, filling in the defaults of optional attributes."""
    given, entries = value.as_map(), {}
    for element in attributes.select("object_elem"):
        name_node, constraint = element.select("expression")
        name = name_node.text.strip('"')
        key, item = given.get(name) or Entry(make_string(name, name_node.location), Value(None, name_node.location))
        type_name, arguments = _parse_constraint(constraint)
        if item.data is None and type_name == "optional" and len(arguments) == 2:
            item = evaluate_expression(arguments[1], scope)
        entries[name] = Entry(key, convert_to_type(item, constraint, scope))
    return Value(entries, value.location)


def _unify_scalars(collection: Value) -> Value:
    """Convert the scalars of a collection to strings if any is a string, as `list(any)` and `map(any)` do."""
    if not any(isinstance(item.data, Text) for item in collection.children):
        return collection
    return collection.map_children(
        lambda item: Value(item.as_text(), item.location) if isinstance(item.data, int | float) else item
    )
