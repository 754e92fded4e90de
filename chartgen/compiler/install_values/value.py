"""A value that is set at install time.

A template uses it like any other value, and each operation becomes part of a Go expression that Helm evaluates:
`server.replicas + 1` becomes `(add $.Values.server.replicas 1)`.

If a template needs the actual value, for example to decide whether to output a line, it gets the build-time value.
`Constraints` records what must therefore still hold at install time.
"""

import json
import operator
from collections.abc import Callable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from traceback import walk_stack
from typing import Any, NamedTuple

from chartgen.findings import KeyPath
from chartgen.render.components import EXPRESSIONS_TEMPLATE
from chartgen.values import placeholders

# the JSON Schema of a value that is truthy in a Go template
TRUTHY_SCHEMA: Mapping[str, Any] = {
    "minLength": 1, "minItems": 1, "minProperties": 1, "not": {"enum": [None, False, 0]},
}  # fmt: skip
# reasons why a template needs a value at build time; @ stands for the template location
USED_IN_CONDITION = "it is used in a condition at @"
NEEDED_AT_BUILD = "@ needs its value at build time"
UNSET_AT_BUILD = "it is unset at build time, so @ omits the field that uses it"
OPTIONAL_KEY = "it determines whether a key appears in the JSON at @"


class BuildTimeReason(NamedTuple):
    """The reason why a value cannot be set at install time."""

    # the message, in which @ stands for `location`
    template: str
    # the file and line of the Jinja template that needs the value, or `EXPRESSIONS_TEMPLATE`
    location: str

    @property
    def is_missing(self) -> bool:
        """Whether the value is rejected only because it is unset at build time."""
        return self.template == UNSET_AT_BUILD

    @property
    def text(self) -> str:
        if self.location == EXPRESSIONS_TEMPLATE:
            return "it determines which objects the chart contains"
        return self.template.replace("@", self.location)


class Constraints:
    """The constraints that templates place on install-time values.

    `reasons` has the values that cannot be set at install time. `schemas` has the JSON Schemas that each value must
    satisfy at install time.
    """

    def __init__(self) -> None:
        self.reasons: dict[KeyPath, BuildTimeReason] = {}
        self.schemas: dict[KeyPath, list[Mapping[str, Any]]] = {}

    def reject(self, path: KeyPath, reason: str) -> None:
        if location := _find_template_location():
            self.reasons.setdefault(path, BuildTimeReason(reason, location))

    def require(self, path: KeyPath, schema: Mapping[str, Any]) -> None:
        schemas = self.schemas.setdefault(path, [])
        if schema not in schemas and _find_template_location():
            schemas.append(schema)


def _find_template_location() -> str:
    """Return the file and line of the template being rendered, or `EXPRESSIONS_TEMPLATE` for a component.yaml.

    Return "" outside a template, and for templates without objects, such as NOTES.txt.
    """
    frames = [(frame.f_globals.get("__jinja_template__"), line) for frame, line in walk_stack(None)]
    templates = [(template, line) for template, line in frames if template is not None]
    if not templates or any(template.name.endswith((".txt.j2", ".tpl.j2")) for template, _ in templates):
        return ""
    template, line = templates[0]
    if template.name == EXPRESSIONS_TEMPLATE:
        return EXPRESSIONS_TEMPLATE
    return f"templates/{template.name}:{template.get_corresponding_lineno(line)}"


def _make_build_time_operator(operation: Callable[..., Any]) -> Callable[..., Any]:
    """Create an `InstallValue` operator that uses the build-time value and rejects the value for install time."""
    return lambda value, *others: operation(value.require_at_build(), *others)


@dataclass(eq=False, slots=True)
class InstallValue:
    """A Go expression that Helm evaluates at install time."""

    go: str
    # the result of the expression for the build-time values
    at_build: Any
    # the chart values in the expression, with their build-time values
    chart_values: Mapping[KeyPath, Any]
    constraints: Constraints
    _: KW_ONLY
    # whether the expression is just one chart value
    is_single_value: bool = False
    # the kind of string, as in `placeholders`; "" for a value of any type
    yields: str = ""

    def derive(
        self, go: str, at_build: Any, *others: Any, yields: str = "", is_single_value: bool = False
    ) -> "InstallValue":
        """Return the `InstallValue` for the expression `go`, which is built from this value and `others`."""
        chart_values = dict(self.chart_values)
        for other in iter_install_values(others):
            chart_values |= other.chart_values
        return InstallValue(
            go, at_build, chart_values, self.constraints, is_single_value=is_single_value, yields=yields
        )

    @property
    def text(self) -> str:
        """The Go expression that converts the value to a string."""
        return self.go if self.yields else f'(include "consul.text" (list {self.go}))'

    def reject(self, reason: str) -> None:
        """Record why the chart values in this expression cannot be set at install time."""
        for path in self.chart_values:
            self.constraints.reject(path, reason)

    def require_at_build(self) -> Any:
        """Return the build-time result, and record that the expression's chart values are needed at build time."""
        self.reject(NEEDED_AT_BUILD)
        return self.at_build

    def __str__(self) -> str:
        return placeholders.make_placeholder(self.text, yields=self.yields or "text")

    def __bool__(self) -> bool:
        """Return whether the build-time value is truthy, and record the constraints that keep that result valid."""
        for path, at_build in self.chart_values.items():
            if isinstance(at_build, bool):
                self.constraints.reject(path, USED_IN_CONDITION)
            elif at_build:
                self.constraints.require(path, TRUTHY_SCHEMA)
            elif not self.at_build:
                self.constraints.reject(path, UNSET_AT_BUILD)
        return bool(self.at_build)

    def __eq__(self, other: object) -> Any:
        """Return a `ConstantComparison` that Helm evaluates at install time.

        If Helm cannot evaluate the comparison, compare the build-time values and reject the install-time value.

        If a template branches on the `ConstantComparison`, the value must differ from `other` at install time.
        """
        if isinstance(other, (InstallValue, dict, list)) or not self.is_single_value:
            self.reject(USED_IN_CONDITION)
            return self.at_build == (other.at_build if isinstance(other, InstallValue) else other)
        go = f"(eq (toJson {self.go}) (toJson {json.dumps(other)}))"
        return ConstantComparison(go, self.at_build == other, self.chart_values, self.constraints, constant=other)

    __hash__ = object.__hash__

    def __getattr__(self, name: str) -> Any:
        return getattr(self.require_at_build(), name)

    def __getitem__(self, key: Any) -> Any:
        if isinstance(key, int) and isinstance(self.at_build, list) and self.at_build:
            return self.derive(f"(index {self.go} {key})", self.at_build[key])
        return self.require_at_build()[key]

    def __add__(self, other: Any) -> Any:
        if isinstance(self.at_build, int) and isinstance(other, int):
            return self.derive(f"(add {self.go} {other})", self.at_build + other)
        return self.require_at_build() + other

    def __radd__(self, other: Any) -> Any:
        if isinstance(other, list) and not any(isinstance(item, (dict, list)) for item in other):
            operands = (
                item.text if isinstance(item, InstallValue) else placeholders.convert_to_go_expression(str(item))
                for item in other
            )
            go = f"(concat (list {' '.join(operands)}) ({self.go} | default list))"
            return self.derive(go, other + list(self.at_build or []), other)
        return other + self.require_at_build()

    def __sub__(self, other: Any) -> Any:
        return self.derive(f"(sub {self.go} {other})", self.at_build - other)

    def __floordiv__(self, other: Any) -> Any:
        return self.derive(f"(div {self.go} {other})", self.at_build // other)

    def __lt__(self, other: Any) -> bool:
        """Compare the build-time value with a bound, and require the same result at install time."""
        is_below = bool(self.at_build < other)
        if self.is_single_value and isinstance(self.at_build, int) and isinstance(other, int):
            self.constraints.require(
                next(iter(self.chart_values)), {"maximum": other - 1} if is_below else {"minimum": other}
            )
        else:
            self.reject(NEEDED_AT_BUILD)
        return is_below

    __iter__ = _make_build_time_operator(iter)
    __len__ = _make_build_time_operator(len)
    __contains__ = _make_build_time_operator(operator.contains)
    __index__ = _make_build_time_operator(operator.index)
    __gt__ = _make_build_time_operator(operator.gt)
    __le__ = _make_build_time_operator(operator.le)
    __ge__ = _make_build_time_operator(operator.ge)


@dataclass(eq=False, slots=True)
class ConstantComparison(InstallValue):
    """A test of whether an install-time value equals a constant."""

    constant: Any

    def __bool__(self) -> bool:
        if self.at_build:
            self.reject(USED_IN_CONDITION)
        for path in self.chart_values:
            self.constraints.require(path, {"not": {"const": self.constant}})
        return bool(self.at_build)


def iter_install_values(data: Any) -> Iterator[InstallValue]:
    """Yield every install-time value in `data`, recursively."""
    if isinstance(data, InstallValue):
        yield data
    for item in data.values() if isinstance(data, dict) else data if isinstance(data, (list, tuple)) else ():
        yield from iter_install_values(item)
