"""The names and functions that an expression can use, and the limits on its evaluation."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import TypeAlias

from chartgen.discovery.terraform.syntax import HclNode
from chartgen.discovery.terraform.text import Location
from chartgen.discovery.terraform.value import Entry, NotKnownError, Value

MAX_STEPS = 100_000
# this also ends circular references, well before Python's own recursion limit
MAX_NESTING = 60

# takes the location of the call, followed by the arguments
Function: TypeAlias = Callable[..., Value]


@dataclass
class EvaluationBudget:
    """The remaining evaluation steps and the current nesting depth for one release."""

    steps: int = MAX_STEPS
    nesting: int = 0

    def renew(self) -> None:
        self.steps = MAX_STEPS

    def spend_steps(self, steps: int = 1) -> None:
        """Subtract steps from the budget. Raise `NotKnownError` if the budget is exhausted."""
        self.steps -= steps
        if self.steps < 0:
            raise NotKnownError("the configuration takes too many steps to evaluate")

    @contextmanager
    def enter_nested(self) -> Iterator[None]:
        """Count one step and one nesting level for a `with` block. Raise `NotKnownError` if a limit is exceeded."""
        self.spend_steps()
        if self.nesting >= MAX_NESTING:
            raise NotKnownError("the expression is circular or nested too deeply")
        self.nesting += 1
        try:
            yield
        finally:
            self.nesting -= 1


@dataclass(frozen=True)
class Scope:
    """The names and functions that are available to a Terraform expression."""

    # evaluates a name that is not in `names`
    resolve: Callable[[str, Location], Value]
    functions: Mapping[str, Function]
    budget: EvaluationBudget
    # loop variables, `each` and `count`
    names: Mapping[str, Value] = field(default_factory=dict)

    def bind_names(self, names: Mapping[str, Value]) -> "Scope":
        """Return a scope with additional names."""
        return replace(self, names={**self.names, **names})

    def bind_loop(self, header: HclNode, entry: Entry) -> "Scope":
        """Return the scope for one iteration of `for value in` or `for key, value in`."""
        self.budget.spend_steps()
        names = [identifier.text for identifier in header.select("identifier")]
        return self.bind_names(dict(zip(reversed(names), reversed(entry), strict=False)))
