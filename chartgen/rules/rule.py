"""The types that define a rule, and helpers for findings that several rules share."""

from collections.abc import Callable, Iterator, Mapping
from types import ModuleType
from typing import Literal, NamedTuple

from chartgen.findings import Hint, KeyPath
from chartgen.findings.hints import combine_hints, enable, set_to, set_to_user_choice
from chartgen.findings.kinds import Weight
from chartgen.rules.helpers import Values, get_value, list_disabled_paths
from chartgen.schema.facts import Facts


class RuleFinding(NamedTuple):
    """A problem that a rule found in the values."""

    message: str
    # the keys involved, in display order
    paths: tuple[str | KeyPath, ...]
    # how to resolve the problem
    hint: Hint | str = ""
    expected: str = ""
    # the position of the problem within the string at the first path
    offset: int | None = None
    # whether the values may be correct after all; turns the error of a `broken` rule into a warning
    is_uncertain: bool = False


Rule = Callable[[Values, Facts], Iterator[RuleFinding]]
# invalid: the official chart rejects the values too. Always an error.
# broken: the official chart accepts the values, but the release will not work. An error; a warning in lenient mode.
# warning: the release will work, but probably not as intended.
RuleSeverity = Literal["invalid", "broken", "warning"]
_WEIGHTS: Mapping[RuleSeverity, Weight] = {"invalid": "refused", "broken": "harmful", "warning": "unwise"}
_REGISTRY: dict[str, dict[str, tuple[Weight, Rule]]] = {}


def rule(severity: RuleSeverity) -> Callable[[Rule], Rule]:
    """Register a function as a rule. Its name, with hyphens, is the finding code; its docstring documents the code."""

    def register(function: Rule) -> Rule:
        code = function.__name__.replace("_", "-")
        _REGISTRY.setdefault(function.__module__, {})[code] = _WEIGHTS[severity], function
        return function

    return register


def get_module_rules(module: ModuleType) -> Mapping[str, tuple[Weight, Rule]]:
    """Return the (weight, rule) pairs that a module registers, by finding code, in the order of definition."""
    return _REGISTRY[module.__name__]


def report_missing_dependency(path: str, missing: str, message: str, *prerequisites: Hint) -> RuleFinding:
    """Report that the enabled value at `path` requires the disabled value at `missing`.

    `prerequisites` are the further changes that enabling `missing` requires.
    """
    return RuleFinding(
        message, (path, missing), combine_hints(set_to(missing, True), *prerequisites) | set_to(path, False)
    )


def suggest_enabling(values: Values, *paths: str) -> list[Hint]:
    """Return one hint per disabled path in `paths`, suggesting to enable it."""
    return [set_to(path, True) for path in list_disabled_paths(values, *paths)]


def suggest_agent_metrics(values: Values) -> Hint:
    """Return a hint to enable the values that agent metrics require."""
    return enable(*list_disabled_paths(values, "global.metrics.enabled", "global.metrics.enableAgentMetrics"))


def suggest_tls_prerequisites(values: Values, facts: Facts) -> list[Hint]:
    """Return hints for the unset values that TLS requires with Vault or external servers."""
    needed = {}
    if facts.vault:
        needed = {
            "global.tls.caCert.secretName": "pki/cert/ca",
            "global.secretsBackend.vault.consulCARole": "consul-ca",
        }
        needed |= {"server.serverCert.secretName": "pki/issue/consul-server"} if facts.server else {}
    elif facts.external_servers and not facts.system_roots:
        needed = {"global.tls.caCert.secretName": "consul-ca"}
    missing = [set_to_user_choice(path, example) for path, example in needed.items() if not get_value(values, path)]
    return [
        *missing,
        *(suggest_enabling(values, "global.tls.enableAutoEncrypt") if facts.vault and facts.client else ()),
    ]


def check_secret_reference(values: Values, section: str, subject: str) -> Iterator[RuleFinding]:
    """Report a Secret reference that sets only one of `secretName` and `secretKey`."""
    paths = (f"{section}.secretName", f"{section}.secretKey")
    missing = [path for path in paths if not get_value(values, path)]
    if len(missing) == 1:
        message = f"the Secret reference for {subject} is incomplete: {missing[0]} is not set"
        yield RuleFinding(message, paths, set_to_user_choice(missing[0], "consul").with_suffix(" as well"))
