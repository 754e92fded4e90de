"""The types that define a rule, and helpers for findings that several rules share."""

from collections.abc import Callable, Iterator, Mapping
from types import FunctionType, ModuleType
from typing import Annotated, Any, NamedTuple, TypeAlias

from chartgen.findings import Hint, Path
from chartgen.findings.hints import choose, set_to, together
from chartgen.findings.kinds import Weight
from chartgen.rules.helpers import Values, at, off
from chartgen.schema.facts import Facts


class RuleFinding(NamedTuple):
    """A problem that a rule found in the values.

    `paths` are shown in order, and `hint` says what to write instead. `inside` is an offset into the string at the
    first path. A `doubtful` finding is only a warning, even in strict mode, because the values may be correct; it stays
    an error if the official chart rejects them.
    """

    message: str
    paths: tuple[str | Path, ...]
    hint: Hint | str = ""
    expected: str = ""
    inside: int | None = None
    doubtful: bool = False


Rule = Callable[[Values, Facts], Iterator[RuleFinding]]
# A rule's return annotation sets its severity (see `Weight`). Functions with any other annotation are not rules.
Refused: TypeAlias = Annotated[Iterator[RuleFinding], "refused"]
Harmful: TypeAlias = Annotated[Iterator[RuleFinding], "harmful"]
Unwise: TypeAlias = Annotated[Iterator[RuleFinding], "unwise"]
_SEVERITIES: Mapping[Any, Weight] = {Refused: "refused", Harmful: "harmful", Unwise: "unwise"}


def rules_in(module: ModuleType) -> dict[str, tuple[Weight, Rule]]:
    """Return the (severity, rule) pairs of a module, by finding code: the function name with hyphens."""
    rules: dict[str, tuple[Weight, Rule]] = {}
    for name, value in vars(module).items():
        annotation = value.__annotations__.get("return") if isinstance(value, FunctionType) else None
        if annotation in _SEVERITIES:
            rules[name.replace("_", "-")] = _SEVERITIES[annotation], value
    return rules


def needs(path: str, missing: str, message: str, *prerequisites: Hint) -> RuleFinding:
    """Report that the enabled value at `path` requires the disabled value at `missing`.

    `prerequisites` are the further changes that enabling `missing` requires.
    """
    return RuleFinding(message, (path, missing), together(set_to(missing, True), *prerequisites) | set_to(path, False))


def turned_on(values: Values, *paths: str) -> list[Hint]:
    """Return a hint to enable each of the given values that is disabled."""
    return [set_to(path, True) for path in off(values, *paths)]


def needed_by_tls(values: Values, facts: Facts) -> list[Hint]:
    """Return hints for the unset values that TLS requires when no job creates a CA (Vault or external servers)."""
    needed = {}
    if facts.vault:
        needed = {
            "global.tls.caCert.secretName": "pki/cert/ca",
            "global.secretsBackend.vault.consulCARole": "consul-ca",
        }
        needed |= {"server.serverCert.secretName": "pki/issue/consul-server"} if facts.server else {}
    elif facts.external_servers and not facts.system_roots:
        needed = {"global.tls.caCert.secretName": "consul-ca"}
    missing = [choose(path, example) for path, example in needed.items() if not at(values, path)]
    return [*missing, *(turned_on(values, "global.tls.enableAutoEncrypt") if facts.vault and facts.client else ())]


def half_given(values: Values, section: str, what: str) -> Iterator[RuleFinding]:
    """Report a Secret reference that sets only one of `secretName` and `secretKey`."""
    paths = (f"{section}.secretName", f"{section}.secretKey")
    missing = [path for path in paths if not at(values, path)]
    if len(missing) == 1:
        message = f"the reference to {what} is incomplete: {missing[0]} is not set"
        yield RuleFinding(message, paths, choose(missing[0], "consul").but(" as well"))
