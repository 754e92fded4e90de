"""Load and compare two states of a Helm release."""

from chartgen import diff as comparison
from chartgen.compiler.options import Options
from chartgen.diff.state import State
from chartgen.impact.object_diff import Change
from chartgen.target import Target
from chartgen.values.inputs import Inputs

TARGET = Target("mesh", "consul")
NOTHING = Inputs()


def read(old: object, new: object, around: Inputs = NOTHING) -> tuple[State, State]:
    return comparison.read(str(old), str(new), around, Options(), TARGET)


def between(old: object, new: object, around: Inputs = NOTHING) -> tuple[Change, ...]:
    return comparison.compared(*read(old, new, around), TARGET)
