"""Apply the rules in `templates/crds/_rules/` to a resource. `docs/contributing/crds.md` describes their notation."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Literal, NamedTuple, TypeAlias

import yaml12

from chartgen.findings import KeyPath, format_path
from chartgen.findings.words import join_words
from chartgen.mesh.check import Problem
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject
from chartgen.mesh.resources.field_functions import FUNCTIONS, Field
from chartgen.mesh.resources.formats import RULE_FORMATS
from chartgen.mesh.resources.validation import find_duplicates, validate_resource
from chartgen.mesh.resources.wording import describe_invalid_choice, describe_invalid_value
from chartgen.render import crds

RULES_DIRECTORY = crds.SOURCE_DIRECTORY / "_rules"
# who enforces a rule: the admission webhook, or the Consul servers when the controller syncs the resource
Stage: TypeAlias = Literal["webhook", "consul"]
STAGES: tuple[Stage, ...] = ("webhook", "consul")
Rule: TypeAlias = Mapping[str, Any]


class FeatureUse(NamedTuple):
    """A field that is valid only with certain values, according to a rule with `needs`."""

    feature: str
    path: KeyPath
    hint: str


class RuleResults(NamedTuple):
    """The result of applying a kind's rules to a resource."""

    problems: Mapping[Stage, list[Problem]]
    feature_uses: list[FeatureUse]


@cache
def load_rule_file(name: str) -> Mapping[str, Any]:
    """Return the rules of a kind, which are empty if it has no file, or the rule sets in `_shared`."""
    path = next((path for path in RULES_DIRECTORY.glob("*.yaml") if path.stem == name), None)
    content: Any = yaml12.parse_yaml(path.read_text("utf-8")) if path else {}
    return dict(content)


@cache
def list_rules(kind: str) -> list[tuple[Stage, Rule]]:
    """Return the rules of a kind, with each `use` replaced by the rules of its set."""
    return list(_expand_rules(load_rule_file(kind), ""))


def _expand_rules(rule_set: Mapping[str, Any], prefix: str) -> Iterator[tuple[Stage, Rule]]:
    for stage in STAGES:
        for rule in rule_set.get(stage, ()):
            at = f"{prefix}.{rule.get('at', '')}".strip(".")
            if "use" in rule:
                yield from _expand_rules(load_rule_file("_shared")[rule["use"]], at)
            else:
                yield stage, {**rule, "at": at}


def apply_rules(resource: MeshObject, context: MeshContext) -> RuleResults:
    """Apply the rules of a resource's kind, once per run. Fields that the schema rejects are skipped."""
    return context.memoize(_apply_rules, resource)


def _apply_rules(resource: MeshObject, context: MeshContext) -> RuleResults:
    validated = validate_resource(resource, context)
    results = RuleResults({stage: [] for stage in STAGES}, [])
    for stage, rule in list_rules(resource.kind):
        for path, value, condition in _select_fields(rule, validated.spec):
            if path in validated.unreliable_paths or _is_omitted(path, value, rule):
                continue
            if "needs" in rule:
                results.feature_uses.append(FeatureUse(rule["needs"], path, rule.get("hint", "")))
            for problem in _check_field(rule, Field(path, value, resource, context)):
                hint = rule.get("hint", problem.hint)
                results.problems[stage].append(problem._replace(message=problem.message + condition, hint=hint))
    return results


def _is_omitted(path: KeyPath, value: Any, rule: Rule) -> bool:
    """Return whether a field has a value that Go cannot tell from an omitted field."""
    return (value == "" or value is False) and isinstance(path[-1], str) and not rule.get("even-empty")


def _select_fields(rule: Rule, spec: Mapping[str, Any]) -> Iterator[tuple[KeyPath, Any, str]]:
    """Yield the path and value of each field that a rule applies to, and a clause that states the rule's condition."""
    for path, value in list_matches(rule["at"], spec, ("spec",)):
        clause = ""
        if "unless" in rule:
            if _match_condition(rule["unless"], value):
                continue
            if isinstance(rule["unless"], dict):
                clause = "".join(
                    f" unless {key} is {join_words(values, 'or')}" for key, values in rule["unless"].items()
                )
        if "if" in rule:
            if not (matched := _match_condition(rule["if"], value)):
                continue
            clause = "" if rule["if"] == rule.get("then") else f" when {matched}"
        for inner_path, inner_value in list_matches(rule.get("then", ""), value, path):
            yield inner_path, inner_value, clause


def _match_condition(condition: str | Mapping[str, Sequence[str]], node: Any) -> str:
    """Describe how a map meets a condition, such as `type is file`; return "" if it does not."""
    if isinstance(condition, str):
        set_keys = (path[: len(condition.removesuffix(".*").split("."))] for path in _iter_set_paths(condition, node))
        return next((f"{format_path(path)} is set" for path in set_keys), "")
    return next((f"{key} is {node[key]}" for key, values in condition.items() if node.get(key) in values), "")


def list_matches(pattern: str, node: Any, path: KeyPath) -> list[tuple[KeyPath, Any]]:
    """Return the path and value of each field that matches a pattern such as `routes[].match.*`."""
    matches = [(path, node)]
    for alternatives in parse_pattern(pattern):
        parents, matches = matches, []
        for parent_path, parent in parents:
            for name, is_list in alternatives if isinstance(parent, dict) else ():
                for key in parent if name == "*" else parent.keys() & (name,):
                    if is_list:
                        matches += (((*parent_path, key, index), item) for index, item in enumerate(parent[key]))
                    else:
                        matches.append(((*parent_path, key), parent[key]))
        if not matches:
            break
    return matches


@cache
def parse_pattern(pattern: str) -> list[list[tuple[str, bool]]]:
    """Split a pattern into steps. Each has alternatives: a key, and whether to enter the list at that key."""
    steps = pattern.split(".") if pattern else ()
    return [[(name.removesuffix("[]"), name.endswith("[]")) for name in step.split("|")] for step in steps]


def _iter_set_paths(pattern: str, node: Any) -> Iterator[KeyPath]:
    """Yield the matching paths that are set. As in Go, "", 0, false and [] are not set, but an empty map is."""
    return (path for path, value in list_matches(pattern, node, ()) if value or value == {})


def _list_set_fields(names: Sequence[str], node: Any) -> list[str]:
    return [name for name in names if any(_iter_set_paths(name, node))]


def _check_field(rule: Rule, field: Field) -> Iterator[Problem]:
    for keyword, argument in rule.items():
        if keyword in KEYWORDS:
            yield from KEYWORDS[keyword](field, argument, rule)


def _check_required(field: Field, names: Sequence[str], _: Rule) -> Iterator[Problem]:
    for name in names if isinstance(field.value, dict) else ():
        if not _list_set_fields([name], field.value):
            path = (*field.path, *name.split("."))
            if present := list_matches(name, field.value, ()):
                problem = "must not be 0" if present[0][1] == 0 else "must not be empty"
                yield Problem(f"{format_path(path)} {problem}", path, f"set {name}")
            else:
                yield Problem(f"{format_path(path)} is required", path, f"add {name}")


def _check_forbidden(field: Field, names: Sequence[str], _: Rule) -> Iterator[Problem]:
    for name in _list_set_fields(names, field.value):
        yield Problem(f"{format_path((*field.path, name))} must not be set", (*field.path, name), f"remove {name}")


def _check_at_most_one(field: Field, names: Sequence[str], _: Rule) -> Iterator[Problem]:
    if len(set_names := _list_set_fields(names, field.value)) > 1:
        message = f"{format_path(field.path)} sets {join_words(set_names)}, which exclude each other"
        yield Problem(message, (*field.path, set_names[-1]), "keep only one of them")


def _check_at_least_one(field: Field, names: Sequence[str], _: Rule) -> Iterator[Problem]:
    if not _list_set_fields(names, field.value):
        yield Problem(
            f"{format_path(field.path)} needs {join_words(names, 'or')}", field.path, "set one of these fields"
        )


def _check_exactly_one(field: Field, names: Sequence[str], rule: Rule) -> Iterator[Problem]:
    yield from _check_at_least_one(field, names, rule)
    yield from _check_at_most_one(field, names, rule)


def _check_unique(field: Field, keys: Sequence[str], rule: Rule) -> Iterator[Problem]:
    items = [item.upper() for item in field.value] if rule.get("ignore-case") else field.value
    identities = [tuple(item.get(key) or None for key in keys) or item for item in items]
    named_keys = [key for key in keys if any(item.get(key) for item in items)]
    yield from find_duplicates(
        {(*field.path, index): identity for index, identity in enumerate(identities)}, named_keys
    )


def _check_enum(field: Field, choices: Sequence[str], rule: Rule) -> Iterator[Problem]:
    if (field.value.upper() if rule.get("ignore-case") else field.value) not in choices:
        yield describe_invalid_choice(field.path, field.value, choices)


def _check_format(field: Field, name: str, _: Rule) -> Iterator[Problem]:
    if not RULE_FORMATS[name].is_valid(field.value):
        yield describe_invalid_value(field.path, field.value, RULE_FORMATS[name].expected)


Keyword: TypeAlias = Callable[[Field, Any, Rule], Iterator[Problem]]


def _make_limit_check(is_within: Callable[[Any, Any], bool], expected: str) -> Keyword:
    def check_limit(field: Field, limit: float, _: Rule) -> Iterator[Problem]:
        if not is_within(field.value, limit):
            yield describe_invalid_value(field.path, field.value, expected.format(limit))

    return check_limit


KEYWORDS: Mapping[str, Keyword] = {
    "required": _check_required,
    "forbidden": _check_forbidden,
    "at-most-one": _check_at_most_one,
    "at-least-one": _check_at_least_one,
    "exactly-one": _check_exactly_one,
    "unique": _check_unique,
    "enum": _check_enum,
    "format": _check_format,
    "min": _make_limit_check(lambda value, limit: value >= limit, "{} or more"),
    "max": _make_limit_check(lambda value, limit: value <= limit, "{} or less"),
    "max-items": _make_limit_check(lambda items, limit: len(items) <= limit, "a list of length {} or less"),
    "max-bytes": _make_limit_check(lambda text, limit: len(text.encode(errors="replace")) <= limit, "at most {} bytes"),
    "never": lambda field, *_: iter([Problem(f"{format_path(field.path)} must not be set", field.path, "remove it")]),
    "check": lambda field, name, _: FUNCTIONS[name](field),
}
