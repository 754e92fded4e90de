"""Rules about templates in values."""

import re
from collections.abc import Iterator

from chartgen.findings import Path, dotted
from chartgen.findings.hints import choose
from chartgen.rules.helpers import Values, at
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema import templated
from chartgen.schema.facts import Facts
from chartgen.values.placeholders import only_names


@rule("invalid")
def value_template_malformed(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Helm expands templates in this setting, and the installation fails if it cannot."""
    return _check_templates(facts, "malformed", "Helm cannot expand the template in {path}: {message}")


@rule("invalid")
def value_template_of_another_language(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Helm expands templates in this setting. One for Vault, Consul or another program has to be escaped."""
    return _check_templates(facts, "other-language", "the template in {path} is not for Helm: {message}")


@rule("invalid")
def value_template_yields_no_yaml(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """The result becomes part of a manifest, which Helm then cannot read."""
    return _check_templates(facts, "no-yaml", "Helm cannot read the result of the template in {path}: {message}")


@rule("broken")
def value_template_leaves_gap(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Helm writes nothing for a value that is not set, and does not warn."""
    return _check_templates(facts, "gap", "the template in {path} writes an empty value: {message}")


# the placeholders of Consul's UI, which cannot contain spaces
_PLACEHOLDERS = r"\{\{(Service\.(Name|Namespace|Partition)|Datacenter)\}\}"


@rule("warning")
def dashboard_url_unknown_placeholder(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Consul's UI replaces four placeholders, written without spaces. With any other the link is broken."""
    path = "ui.dashboardURLTemplates.service"
    url = at(values, path)
    if not facts.server or not isinstance(url, str):
        return
    # blank out the known placeholders with spaces to preserve offsets
    rest = re.sub(_PLACEHOLDERS, lambda match: " " * len(match[0]), url)
    unknown = [*re.finditer(r"""\{\{ *"[{}]+" *\}\}|\{\{.*?(\}\}|$)|\}\}""", rest)]
    if unknown:
        message = f"Consul's UI does not replace {', '.join(dict.fromkeys(occurrence[0] for occurrence in unknown))}"
        hint = choose(path, "https://grafana.example.com/?service={{Service.Name}}").in_words(
            "write {{Service.Name}}, {{Service.Namespace}}, {{Service.Partition}} or {{Datacenter}}; Helm does not expand templates here"
        )
        yield RuleFinding(message, (path,), hint, inside=unknown[0].start())


def _templates(facts: Facts) -> list[tuple[Path, str]]:
    return [*templated.texts(facts.written)]


def _check_templates(facts: Facts, kind: str, pattern: str) -> Iterator[RuleFinding]:
    for path, text in facts.memoize(_templates):
        if only_names(text) is not None or not templated.is_used(path, facts):
            continue
        # imported lazily: few values contain templates, and the evaluator is a fifth of what a check would load
        from chartgen.validation.template_errors import errors

        for error in errors(facts.written, path, text):
            if error.kind == kind:
                message = pattern.format(path=dotted(path), message=error.message)
                yield RuleFinding(message, (path,), error.hint, inside=error.at)
