"""A value that is set at install time.

A template uses it like any other value, and each operation becomes part of a Go expression that Helm evaluates:
`server.replicas + 1` becomes `(add $.Values.server.replicas 1)`.

If a template needs the actual value, for example to decide whether to output a line, it gets the build-time value.
`Limits` records what must therefore still hold at install time.
"""

import json
import operator
from collections.abc import Callable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from traceback import walk_stack
from typing import Any, NamedTuple

from chartgen.findings import Path
from chartgen.values import placeholders

# the JSON Schema of a value that is truthy in a Go template
SET: Mapping[str, Any] = {
    "minLength": 1, "minItems": 1, "minProperties": 1, "not": {"enum": [None, False, 0]},
}  # fmt: skip
# reasons why a template needs a value at build time; @ stands for the template location
SWITCH = "it is used in a condition at @"
PARTS = "@ needs its value at build time"
MISSING = "it is unset at build time, so @ omits the field that uses it"
OPTIONAL_KEY = "it determines whether a key appears in the JSON at @"
# the template with the expressions of all component.yaml files
_COMPONENTS = "components"


class Reason(NamedTuple):
    """The reason why a value cannot be set at install time: what a template does with it, and where."""

    why: str
    place: str

    @property
    def is_missing(self) -> bool:
        """Whether specifying a value at build time would remove this reason."""
        return self.why == MISSING

    @property
    def text(self) -> str:
        if self.place == _COMPONENTS:
            return "it determines which objects the chart contains"
        return self.why.replace("@", self.place)


class Limits:
    """The constraints that templates place on install-time values.

    `reasons` has the values that cannot be set at install time. `schemas` has the JSON Schemas that each value must
    satisfy at install time.
    """

    def __init__(self) -> None:
        self.reasons: dict[Path, Reason] = {}
        self.schemas: dict[Path, list[Mapping[str, Any]]] = {}

    def refuse(self, setting: Path, why: str) -> None:
        if location := _find_template_location():
            self.reasons.setdefault(setting, Reason(why, location))

    def require(self, setting: Path, schema: Mapping[str, Any]) -> None:
        schemas = self.schemas.setdefault(setting, [])
        if schema not in schemas and _find_template_location():
            schemas.append(schema)


def _find_template_location() -> str:
    """Return the file and line of the template being rendered; "" for files without objects, such as NOTES.txt."""
    frames = [(frame.f_globals.get("__jinja_template__"), line) for frame, line in walk_stack(None)]
    templates = [(template, line) for template, line in frames if template is not None]
    if not templates or any(template.name.endswith((".txt.j2", ".tpl.j2")) for template, _ in templates):
        return ""
    template, line = templates[0]
    return (
        _COMPONENTS
        if template.name == _COMPONENTS
        else f"templates/{template.name}:{template.get_corresponding_lineno(line)}"
    )


def _make_build_time_operator(operation: Callable[..., Any]) -> Callable[..., Any]:
    """Create an operator method that needs the build-time value."""
    return lambda value, *others: operation(value.needed(), *others)


@dataclass(eq=False, slots=True)
class InstallValue:
    """A Go expression that Helm evaluates at install time."""

    go: str
    # the result of the expression for the build-time values
    at_build: Any
    # the chart values in the expression, with their build-time values
    settings: Mapping[Path, Any]
    limits: Limits
    _: KW_ONLY
    # whether the expression is just one chart value
    is_setting: bool = False
    # the kind of string, as in `placeholders`; "" for a value of any type
    yields: str = ""

    def result(
        self, go: str, at_build: Any, *others: Any, yields: str = "", is_setting: bool = False
    ) -> "InstallValue":
        """Return the `InstallValue` for the expression `go`, which is built from this value and `others`."""
        settings = dict(self.settings)
        for other in install_values_in(others):
            settings |= other.settings
        return InstallValue(go, at_build, settings, self.limits, is_setting=is_setting, yields=yields)

    @property
    def text(self) -> str:
        """The Go expression that converts the value to a string."""
        return self.go if self.yields else f'(include "consul.text" (list {self.go}))'

    def refuse(self, why: str) -> None:
        """Record why the chart values in this expression cannot be set at install time."""
        for setting in self.settings:
            self.limits.refuse(setting, why)

    def needed(self) -> Any:
        """Return the build-time value for a template that inspects it, and reject it as an install-time value."""
        self.refuse(PARTS)
        return self.at_build

    def __str__(self) -> str:
        return placeholders.placeholder(self.text, yields=self.yields or "text")

    def __bool__(self) -> bool:
        """Return whether the value is truthy at build time; if so, require it to be truthy at install time too."""
        for setting, at_build in self.settings.items():
            if isinstance(at_build, bool):
                self.limits.refuse(setting, SWITCH)
            elif at_build:
                self.limits.require(setting, SET)
            elif not self.at_build:
                self.limits.refuse(setting, MISSING)
        return bool(self.at_build)

    def __eq__(self, other: object) -> Any:
        """Return a `Comparison` for Helm to evaluate, or compare at build time and reject the value if Helm cannot.

        If a template branches on the `Comparison`, the value must differ from `other` at install time.
        """
        if isinstance(other, (InstallValue, dict, list)) or not self.is_setting:
            self.refuse(SWITCH)
            return self.at_build == (other.at_build if isinstance(other, InstallValue) else other)
        go = f"(eq (toJson {self.go}) (toJson {json.dumps(other)}))"
        return Comparison(go, self.at_build == other, self.settings, self.limits, constant=other)

    __hash__ = object.__hash__

    def __getattr__(self, name: str) -> Any:
        return getattr(self.needed(), name)

    def __getitem__(self, key: Any) -> Any:
        if isinstance(key, int) and isinstance(self.at_build, list) and self.at_build:
            return self.result(f"(index {self.go} {key})", self.at_build[key])
        return self.needed()[key]

    def __add__(self, other: Any) -> Any:
        if isinstance(self.at_build, int) and isinstance(other, int):
            return self.result(f"(add {self.go} {other})", self.at_build + other)
        return self.needed() + other

    def __radd__(self, other: Any) -> Any:
        if isinstance(other, list) and not any(isinstance(item, (dict, list)) for item in other):
            operands = (
                item.text if isinstance(item, InstallValue) else placeholders.go_text(str(item)) for item in other
            )
            go = f"(concat (list {' '.join(operands)}) ({self.go} | default list))"
            return self.result(go, other + list(self.at_build or []), other)
        return other + self.needed()

    def __sub__(self, other: Any) -> Any:
        return self.result(f"(sub {self.go} {other})", self.at_build - other)

    def __floordiv__(self, other: Any) -> Any:
        return self.result(f"(div {self.go} {other})", self.at_build // other)

    def __lt__(self, other: Any) -> bool:
        """Compare the build-time value with a bound, and require the same result at install time."""
        is_below = bool(self.at_build < other)
        if self.is_setting and isinstance(self.at_build, int) and isinstance(other, int):
            self.limits.require(next(iter(self.settings)), {"maximum": other - 1} if is_below else {"minimum": other})
        else:
            self.refuse(PARTS)
        return is_below

    __iter__ = _make_build_time_operator(iter)
    __len__ = _make_build_time_operator(len)
    __contains__ = _make_build_time_operator(operator.contains)
    __index__ = _make_build_time_operator(operator.index)
    __gt__ = _make_build_time_operator(operator.gt)
    __le__ = _make_build_time_operator(operator.le)
    __ge__ = _make_build_time_operator(operator.ge)


@dataclass(eq=False, slots=True)
class Comparison(InstallValue):
    """A test of whether an install-time value equals a constant."""

    constant: Any

    def __bool__(self) -> bool:
        if self.at_build:
            self.refuse(SWITCH)
        for setting in self.settings:
            self.limits.require(setting, {"not": {"const": self.constant}})
        return bool(self.at_build)


def install_values_in(data: Any) -> Iterator[InstallValue]:
    """Yield every install-time value in `data`, recursively."""
    if isinstance(data, InstallValue):
        yield data
    for item in data.values() if isinstance(data, dict) else data if isinstance(data, (list, tuple)) else ():
        yield from install_values_in(item)
