"""Create advice for a running installation from the rows of `schema/_consul_changes.yaml`."""

import shlex
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from string import Template
from typing import Any

from chartgen import bundle
from chartgen.impact.servers import Servers
from chartgen.impact.steps import Advice, Step, parse_step

# The token goes through standard input, because the API server's audit log records the arguments of `kubectl exec`.
_TOKEN = "$CONSUL_HTTP_TOKEN"
_RECEIVE_TOKEN = """sh -c 'CONSUL_HTTP_TOKEN=$(cat) "$@"' sh"""
_SAVE_SNAPSHOT = "sh -c 'consul snapshot save /tmp/backup.snap >&2 && cat /tmp/backup.snap' > backup.snap"


def create_advice(name: str, running: Servers | None = None, /, **variables: object) -> Advice:
    """Create advice from the entry `name` in `schema/_consul_changes.yaml`.

    Its commands address the `running` servers, and `variables` replace the `$name` placeholders.
    """
    row = bundle.load_table("consul_changes")["advice"][name]
    reason = Template(row["reason"]).substitute(variables)
    steps = create_steps(row["steps"], running, **variables)
    advice = Advice(row["consequence"], row["about"], reason, steps, row["source"], row.get("label", ""))
    return replace(advice, is_rollback_only=row.get("rollback_only", False))


def create_steps(rows: Iterable[Any], running: Servers | None, /, **variables: object) -> tuple[Step, ...]:
    """Parse steps from `schema/_consul_changes.yaml`, skipping steps that do not apply to the running servers."""
    features = running.features if running is not None else frozenset()
    all_variables = {**(_build_server_variables(running) if running is not None else {}), **variables}
    return tuple(_add_token_reminder(parse_step(row, all_variables)) for row in _iter_applicable_steps(rows, features))


def can_use_runbook(name: str, features: frozenset[str]) -> bool:
    """Return whether a runbook supports an installation with these features."""
    return features.isdisjoint(bundle.load_table("consul_changes")["runbook_exclusions"][name])


def _iter_applicable_steps(rows: Iterable[Any], features: frozenset[str]) -> Iterator[Any]:
    """Yield the steps that apply to an installation's features, replacing an unsupported runbook with manual steps."""
    for row in rows:
        options: Mapping[str, Any] = {} if isinstance(row, str) else row
        if "runbook" in options and not can_use_runbook(options["runbook"], features):
            yield from row["otherwise"]
        elif "only" not in options or options["only"] in features:
            yield row


def _build_server_variables(running: Servers) -> dict[str, object]:
    """Return the variables, such as `$statefulset`, for the commands in `schema/_consul_changes.yaml`."""
    placeholders = running.placeholders
    name = shlex.quote(placeholders.format_name(running.name))
    in_namespace = f"--namespace {shlex.quote(placeholders.format_namespace(running.namespace))}"
    container = f"{name}-0 {in_namespace} --container consul"
    on_server, cli = f"kubectl exec {container} --", "consul"
    if "acls" in running.features:
        on_server = f'echo "{_TOKEN}" | kubectl exec --stdin {container} -- {_RECEIVE_TOKEN}'
        cli = f"CONSUL_HTTP_TOKEN={_TOKEN} consul"
    return {
        "statefulset": name,
        "pvc": shlex.quote(placeholders.format_name(running.pvc_prefix)),
        "in_namespace": in_namespace,
        "server_address": f"{name}.{placeholders.format_namespace(running.namespace)}.svc",
        "ordinals": " ".join(map(str, reversed(range(running.replicas)))),
        "consul": f"{on_server} consul",
        "cli": cli,
        "server_shell": f"kubectl exec --stdin {container} -- sh",
        "save_snapshot": f"{on_server} {_SAVE_SNAPSHOT}",
    }


def _add_token_reminder(step: Step) -> Step:
    """Add a reminder to set CONSUL_HTTP_TOKEN to a step whose commands use that variable."""
    if not any(_TOKEN in command for command in step.commands):
        return step
    return replace(step, text=f"{step.text.removesuffix(':')} (with a management token in CONSUL_HTTP_TOKEN):")
