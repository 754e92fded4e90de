"""Rules about templates in values."""

import re
from collections.abc import Iterator

from chartgen.findings import KeyPath, format_path
from chartgen.findings.hints import set_to_user_choice
from chartgen.rules.helpers import Values, get_value
from chartgen.rules.rule import RuleFinding, rule
from chartgen.schema import templated
from chartgen.schema.facts import Facts
from chartgen.values.placeholders import try_replace_name_actions


@rule("invalid")
def value_template_malformed(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A template in a value must render without errors, or the installation fails."""
    return _check_templates(facts, "malformed", "Helm cannot render the template in {path}: {message}")


@rule("invalid")
def value_template_of_another_language(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """Templates for Vault, Consul or other programs must be escaped in values that Helm renders as templates."""
    return _check_templates(facts, "other-language", "the template in {path} is not a Helm template: {message}")


@rule("invalid")
def value_template_yields_no_yaml(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A templated value must render to valid YAML, or Helm cannot parse the manifest."""
    return _check_templates(facts, "no-yaml", "the template in {path} renders invalid YAML: {message}")


@rule("broken")
def value_template_leaves_gap(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A template must read only values that are set. Helm silently renders an unset value as an empty string."""
    return _check_templates(facts, "gap", "the template in {path} renders an empty value: {message}")


# the Consul UI's placeholders, which cannot contain spaces
_PLACEHOLDERS = r"\{\{(Service\.(Name|Namespace|Partition)|Datacenter)\}\}"


@rule("warning")
def dashboard_url_unknown_placeholder(values: Values, facts: Facts) -> Iterator[RuleFinding]:
    """A dashboard URL may use only the Consul UI's four placeholders, written without spaces. Others break the link."""
    path = "ui.dashboardURLTemplates.service"
    url = get_value(values, path)
    if not facts.server or not isinstance(url, str):
        return
    # blank out the known placeholders with spaces to preserve offsets
    rest = re.sub(_PLACEHOLDERS, lambda match: " " * len(match[0]), url)
    unknown = [*re.finditer(r"""\{\{ *"[{}]+" *\}\}|\{\{.*?(\}\}|$)|\}\}""", rest)]
    if unknown:
        message = (
            f"the Consul UI will not substitute {', '.join(dict.fromkeys(occurrence[0] for occurrence in unknown))}"
        )
        hint = set_to_user_choice(path, "https://grafana.example.com/?service={{Service.Name}}").with_text(
            "use {{Service.Name}}, {{Service.Namespace}}, {{Service.Partition}} or {{Datacenter}}; Helm does "
            "not render templates in this value"
        )
        yield RuleFinding(message, (path,), hint, offset=unknown[0].start())


def _list_templated_values(facts: Facts) -> list[tuple[KeyPath, str]]:
    return [*templated.iter_templated_strings(facts.raw_values)]


def _check_templates(facts: Facts, kind: str, pattern: str) -> Iterator[RuleFinding]:
    """Report each template error of the given `kind` in the values, using `pattern` as the message."""
    for path, text in facts.memoize(_list_templated_values):
        if try_replace_name_actions(text) is not None or not templated.is_value_used(path, facts):
            continue
        # imported lazily: few values contain templates, and the evaluator is a fifth of what a check would load
        from chartgen.validation.template_errors import find_template_errors

        for error in find_template_errors(facts.raw_values, path, text):
            if error.kind == kind:
                message = pattern.format(path=format_path(path), message=error.message)
                yield RuleFinding(message, (path,), error.hint, offset=error.offset)
