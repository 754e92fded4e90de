"""Evaluate HCL expressions. An unsupported expression evaluates to an unknown value."""

import inspect
import math
import operator
from collections.abc import Callable, Iterator, Sequence
from types import NoneType

from chartgen.discovery.terraform.partial_values import (
    iter_possible_entries,
    list_partial_entries,
    mark_as_possible,
    merge_entries,
)
from chartgen.discovery.terraform.scope import Function, Scope
from chartgen.discovery.terraform.syntax import HclNode
from chartgen.discovery.terraform.templates import render_inline_template
from chartgen.discovery.terraform.text import Guard, Location, Text
from chartgen.discovery.terraform.value import (
    Entry,
    NotKnownError,
    Opaque,
    Value,
    make_string,
    make_unknown,
    normalize_number,
)

_ARITHMETIC: dict[str, Callable[[float, float], float]] = {
    "+": operator.add,
    "-": operator.sub,
    "*": operator.mul,
    "/": operator.truediv,
    "%": math.fmod,
}
_COMPARISONS = {"<": operator.lt, "<=": operator.le, ">": operator.gt, ">=": operator.ge}
_BINARY_OPERATORS = (*_ARITHMETIC, *_COMPARISONS, "==", "!=", "&&", "||")


def evaluate_expression(node: HclNode, scope: Scope) -> Value:
    """Evaluate an expression. The result is unknown if it depends on anything unknown, or if Terraform would fail."""
    node = node.unwrap()
    try:
        with scope.budget.enter_nested():
            return _EVALUATORS.get(node.type, _reject_syntax)(node, scope)
    except NotKnownError as error:
        return Value(error.opaque, node.location)


def _get_item(collection: Value, key: Value, location: Location) -> Value:
    """Return an attribute of an object, or an item of a list. Raise `NotKnownError` if there is none."""
    if isinstance(collection.data, Opaque) and collection.data.get_attribute:
        return collection.data.get_attribute(key.as_string(), location)
    if isinstance(collection.data, list):
        index = key.as_number()
        if isinstance(index, int) and 0 <= index < len(collection.data):
            return collection.data[index]
    elif entry := collection.as_map().get(key.as_string()):
        return entry.value
    raise NotKnownError("the attribute or index does not exist", is_error=True)


def _reject_syntax(_node: HclNode, _scope: Scope) -> Value:
    raise NotKnownError("chartgen does not evaluate this kind of expression")


def _evaluate_name(node: HclNode, scope: Scope) -> Value:
    return scope.names.get(node.text) or scope.resolve(node.text, node.location)


def _evaluate_term(nodes: Sequence[HclNode], scope: Scope) -> Value:
    """Evaluate an operand followed by attribute accesses, indexes and splats, such as `a.b[0]`."""
    operand, steps = (nodes[1], nodes[3:]) if nodes[0].type == "(" else (nodes[0], nodes[1:])
    location = nodes[0].location._replace(end=nodes[-1].location.end)
    return _apply_accessors(evaluate_expression(operand, scope), steps, scope, location)


def _apply_accessors(value: Value, steps: Sequence[HclNode], scope: Scope, location: Location) -> Value:
    for step in steps:
        try:
            value = _apply_accessor(value, step, scope, location)
        except NotKnownError as error:
            return Value(error.opaque, location)
    return value


def _apply_accessor(value: Value, step: HclNode, scope: Scope, location: Location) -> Value:
    """Apply one attribute access, index or splat to a value."""
    if step.type == "get_attr":
        return _get_item(value, make_string(step.children[-1].text, step.location), location)
    if step.type == "index":
        # `list.0` is the legacy form of `list[0]`
        expressions = step.children[0].select("expression")
        key = (
            evaluate_expression(expressions[0], scope)
            if expressions
            else make_string(step.text.strip(". "), step.location)
        )
        return _get_item(value, key, location)
    if step.type != "splat" or value.reason:
        raise NotKnownError(value.reason or "chartgen does not evaluate this kind of expression")
    items = value.data if isinstance(value.data, list) else [] if value.data is None else [value]
    steps = step.children[0].children[1:]
    # the legacy `.*` applies only attributes to each item, and a bracketed index to the result
    is_legacy = step.children[0].type == "attr_splat"
    end = next((index for index, node in enumerate(steps) if is_legacy and node.text.startswith("[")), len(steps))
    with scope.budget.enter_nested():
        result = Value([_apply_accessors(item, steps[:end], scope, location) for item in items], location)
    return _apply_accessors(result, steps[end:], scope, location)


def _evaluate_unary(node: HclNode, scope: Scope) -> Value:
    operand = _evaluate_term(node.children[1:], scope)
    return Value(not operand.as_bool() if node.children[0].type == "!" else -operand.as_number(), node.location)


def _evaluate_binary(node: HclNode, scope: Scope) -> Value:
    """Evaluate an arithmetic, comparison or logical operator."""
    index = node.children.index(node.select(*_BINARY_OPERATORS)[0])
    symbol = node.children[index].type
    left, right = _evaluate_term(node.children[:index], scope), _evaluate_term(node.children[index + 1 :], scope)
    if symbol in ("&&", "||"):
        deciding = symbol == "||"
        is_decided = left.data is deciding or right.data is deciding or deciding in (left.as_bool(), right.as_bool())
        return Value(is_decided == deciding, node.location)
    if symbol in ("==", "!="):
        return Value(_is_equal(left, right) == (symbol == "=="), node.location)
    if symbol in _COMPARISONS:
        return Value(_COMPARISONS[symbol](left.as_number(), right.as_number()), node.location)
    if symbol in ("/", "%") and right.as_number() == 0:
        raise NotKnownError("the expression divides by zero")
    return Value(normalize_number(_ARITHMETIC[symbol](left.as_number(), right.as_number())), node.location)


def _is_equal(left: Value, right: Value) -> bool:
    """Compare two values. A collection is not null even if it has unknown items."""
    if {type(left.data), type(right.data)} in ({list, NoneType}, {dict, NoneType}):
        return False
    return left.as_plain() == right.as_plain()


def _evaluate_conditional(node: HclNode, scope: Scope) -> Value:
    """Evaluate `condition ? a : b`, including chained conditionals."""
    # tree-sitter nests `a ? b : c ? d : e` to the left, but Terraform nests it to the right
    operands = node.select("expression")
    while operands[0].unwrap().type == "conditional":
        operands[:1] = operands[0].unwrap().select("expression")
    return _choose_branch(operands, scope, node.location)


def _choose_branch(operands: Sequence[HclNode], scope: Scope, location: Location) -> Value:
    """Evaluate a chain of conditionals whose operands are `condition, result, …, default`.

    If a condition is unknown and both results are strings, return both results, each with a guard. If they are
    collections, return a partly known collection.
    """
    if len(operands) == 1:
        return evaluate_expression(operands[0], scope)
    with scope.budget.enter_nested():
        condition = evaluate_expression(operands[0], scope)
        if not condition.reason or condition.is_error:
            return _choose_branch(operands[1:2] if condition.as_bool() else operands[2:], scope, location)
        first, second = evaluate_expression(operands[1], scope), _choose_branch(operands[2:], scope, location)
    if not isinstance(first.data, Text) or not isinstance(second.data, Text):
        return _combine_collections((first, second), condition.reason, location)
    guard = Guard(operands[0].location, False, condition.reason)
    return Value(
        Text.concatenate((first.data.with_guard(guard), second.data.with_guard(guard._replace(is_else=True)))), location
    )


def _combine_collections(branches: Sequence[Value], reason: str, location: Location) -> Value:
    """Return the list or map that may have the items of any branch. Raise `NotKnownError` for other types."""
    data = [branch.data for branch in branches]
    if not any(branch.is_error for branch in branches):
        if all(isinstance(item, list | Opaque) for item in data) and any(isinstance(item, list) for item in data):
            items = (mark_as_possible(item, reason) for branch in branches for item in branch.as_partial_list())
            return Value(Opaque(reason, items=tuple(items)), location)
        if all(isinstance(item, dict | Opaque) for item in data) and any(isinstance(item, dict) for item in data):
            entries = (entry for branch in branches for entry in list_partial_entries(branch))
            return merge_entries([Entry(key, mark_as_possible(item, reason)) for key, item in entries], location)
    raise NotKnownError(reason)


def _evaluate_object(node: HclNode, scope: Scope) -> Value:
    entries = {}
    for element in node.select("object_elem"):
        key_node, value_node = element.select("expression")
        is_name = key_node.unwrap().type in ("variable_expr", "bool_lit", "null_lit")
        key = make_string(key_node.text, key_node.location) if is_name else evaluate_expression(key_node, scope)
        entries[key.as_string()] = Entry(Value(key.as_text(), key.location), evaluate_expression(value_node, scope))
    return Value(entries, node.location)


def _iter_loop_scopes(node: HclNode, scope: Scope) -> Iterator[tuple[Scope, str]]:
    """Yield (scope, why the iteration may not happen or "") for each iteration of a `for` expression."""
    header, clauses = node.select("for_intro")[0], node.select("for_cond")
    for entry, reason in iter_possible_entries(evaluate_expression(header.select("expression")[0], scope)):
        inner = scope.bind_loop(header, entry)
        condition = evaluate_expression(clauses[0].children[-1], inner) if clauses else Value(True, node.location)
        if condition.reason and (reason or not condition.is_error):
            yield inner, reason or condition.reason
        elif condition.as_bool():
            yield inner, reason


def _evaluate_for_list(node: HclNode, scope: Scope) -> Value:
    loops = list(_iter_loop_scopes(node, scope))
    items = [mark_as_possible(evaluate_expression(node.select("expression")[0], inner), why) for inner, why in loops]
    reason = next((why for _, why in loops if why), "")
    return Value(Opaque(reason, items=tuple(items)) if reason else items, node.location)


def _evaluate_for_map(node: HclNode, scope: Scope) -> Value:
    if node.select("ellipsis"):
        return _reject_syntax(node, scope)
    key_node, value_node = node.select("expression")
    entries = []
    for inner, reason in _iter_loop_scopes(node, scope):
        key, value = evaluate_expression(key_node, inner), evaluate_expression(value_node, inner)
        if reason and not isinstance(key.data, Text):
            key = make_unknown(reason, key.location)
        entries.append(Entry(Value(key.as_text(), key.location), mark_as_possible(value, reason)))
    return merge_entries(entries, node.location)


def _evaluate_call(node: HclNode, scope: Scope) -> Value:
    """Evaluate a function call. Raise `NotKnownError` if the function is not supported."""
    name = node.children[0].text
    nodes = [child for arguments in node.select("function_arguments") for child in arguments.children]
    # the arguments of an unsupported function are evaluated too, to learn which files they read
    arguments = [evaluate_expression(child, scope) for child in nodes if child.type == "expression"]
    if nodes and nodes[-1].type == "ellipsis":
        arguments[-1:] = arguments[-1].as_list()
    if name not in scope.functions:
        raise NotKnownError(f"chartgen does not evaluate {name}()")
    if not _can_take_arguments(scope.functions[name], len(arguments)):
        raise NotKnownError(f"{name}() has the wrong number of arguments")
    scope.budget.spend_steps(sum(argument.size for argument in arguments) // 1000)
    return scope.functions[name](node.location, *arguments)


def _can_take_arguments(function: Function, argument_count: int) -> bool:
    try:
        inspect.signature(function).bind(*range(1 + argument_count))
    except TypeError:
        return False
    return True


def _evaluate_template(node: HclNode, scope: Scope) -> Value:
    return render_inline_template(node, scope, evaluate_expression)


_EVALUATORS: dict[str, Callable[[HclNode, Scope], Value]] = {
    "null_lit": lambda node, _: Value(None, node.location),
    "bool_lit": lambda node, _: Value(node.text == "true", node.location),
    "numeric_lit": lambda node, _: Value(make_string(node.text, node.location).as_number(), node.location),
    "string_lit": _evaluate_template,
    "quoted_template": _evaluate_template,
    "heredoc_template": _evaluate_template,
    "tuple": lambda node, scope: Value(
        [evaluate_expression(item, scope) for item in node.select("expression")], node.location
    ),
    "object": _evaluate_object,
    "variable_expr": _evaluate_name,
    "expression": lambda node, scope: _evaluate_term(node.children, scope),
    "unary_operation": _evaluate_unary,
    "binary_operation": _evaluate_binary,
    "conditional": _evaluate_conditional,
    "for_tuple_expr": _evaluate_for_list,
    "for_object_expr": _evaluate_for_map,
    "function_call": _evaluate_call,
}
