"""Load and compare two states of a Helm release."""

from chartgen import diff as comparison
from chartgen.compiler.options import Options
from chartgen.diff.state import ReleaseState
from chartgen.impact.consequences import Consequence, find_worst_consequence
from chartgen.impact.effects import advise_on_upgrade, predict_impacts
from chartgen.impact.object_diff import Change
from chartgen.target import Target
from chartgen.values.inputs import ValuesArguments

TARGET = Target("mesh", "consul")
NOTHING = ValuesArguments()


def load_sides(old: object, new: object, around: ValuesArguments = NOTHING) -> tuple[ReleaseState, ReleaseState]:
    return comparison.load_states(str(old), str(new), around, Options(), TARGET)


def compare_sides(old: object, new: object, around: ValuesArguments = NOTHING) -> tuple[Change, ...]:
    return comparison.compare_states(*load_sides(old, new, around), TARGET)


def predict_consequence(changes: tuple[Change, ...]) -> Consequence:
    """Return the most severe consequence of the changes for Kubernetes and Consul."""
    return find_worst_consequence((*advise_on_upgrade(changes), *predict_impacts(changes)))
