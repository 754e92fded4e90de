"""Follow the steps of `diff` between random values, with Helm rendering every state."""

import json
import random
import shlex
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner

import chartgen
from chartgen.cli.commands import cli
from chartgen.diff import upgrade
from chartgen.diff.difference import UpgradeDiff
from chartgen.diff.state import ReleaseState
from chartgen.impact.consequences import HARMFUL_CONSEQUENCES
from chartgen.impact.object_diff import diff_objects
from chartgen.impact.steps import Advice, Step, ValueEdit
from chartgen.target import Target
from chartgen.values import merge_sources, merging, tree
from chartgen.values.inputs import ValuesArguments
from tests.support import engine

pytestmark = pytest.mark.slow

TARGET = Target("mesh", "infra")
Values = dict[str, Any]
_OPTIONAL_TLS = {"enabled": True, "verify": False, "httpsOnly": False}
# by feature and level: the section of `global`, and the options in extraConfig
LEVELS: dict[str, list[tuple[Values, Values]]] = {
    "gossipEncryption": [
        ({}, {}),
        ({"autoGenerate": True}, {"encrypt_verify_incoming": False, "encrypt_verify_outgoing": False}),
        ({"autoGenerate": True}, {"encrypt_verify_incoming": False}),
        ({"autoGenerate": True}, {}),
    ],
    "tls": [
        ({}, {}),
        (_OPTIONAL_TLS, {}),
        (_OPTIONAL_TLS, {"tls": {"defaults": {"verify_outgoing": True}}}),
        ({"enabled": True}, {}),
    ],
    "acls": [
        ({}, {}),
        ({"manageSystemACLs": True}, {"acl": {"default_policy": "allow"}}),
        ({"manageSystemACLs": True}, {}),
    ],
}


def draw_values(draw: random.Random, *, has_clients: bool, has_mesh: bool) -> Values:
    sections, options = {}, {"log_json": True}
    for feature, levels in LEVELS.items():
        # most installations have a feature fully enabled or disabled
        sections[feature], level_options = draw.choice([*levels, levels[0], levels[-1]])
        options = {**options, **level_options}
    storage = draw.choice([{}, {}, {}, {"storage": "20Gi"}, {"storageClass": "fast"}])
    return {
        "global": sections,
        "server": {"replicas": draw.choice([1, 3, 3, 3, 5]), "extraConfig": json.dumps(options), **storage},
        "client": {"enabled": True, "extraConfig": json.dumps(options)} if has_clients else {},
        "connectInject": {"enabled": has_mesh},
    }


def apply_edit(values: Values, edit: ValueEdit, requested: Values) -> Values:
    """Apply an edit as a reader of the step would."""
    role, _, option = edit.key.partition(".extraConfig.")
    if option:
        config, wanted = (json.loads(side[role]["extraConfig"]) for side in (values, requested))
        edited = apply_edit(config, replace(edit, key=option), wanted)
        return dict(tree.replace_value(values, (role, "extraConfig"), json.dumps(edited)))
    path = tuple(edit.key.split("."))
    value = tree.get_value(requested, path) if edit.action == "copy" else edit.value
    return dict(tree.remove_value(values, path) if value is None else tree.replace_value(values, path, value))


def read_server(state: ReleaseState) -> tuple[Values, Values]:
    """Return the servers' StatefulSet spec and merged configuration, without help from `chartgen.impact`."""
    by_name = {(data["kind"], data["metadata"]["name"]): data for data in state.objects}
    config: Values = {}
    for name in ("config", "tmp-extra-config"):
        for text in by_name["ConfigMap", f"mesh-consul-server-{name}"]["data"].values():
            config = merging.merge_layers(config, json.loads(text))
    return by_name["StatefulSet", "mesh-consul-server"]["spec"], config


def assert_cluster_survives(old: ReleaseState, new: ReleaseState) -> None:
    """Check quorum, and that servers which run side by side during the rolling update accept each other."""
    sides = [read_server(old), read_server(new)]
    before, after = (spec["replicas"] for spec, _ in sides)
    assert after > before / 2
    policies = [tree.get_value(config, ("acl", "default_policy")) for _, config in sides]
    assert {*policies} != {None, "deny"}
    for (sender_spec, sender), (receiver_spec, receiver) in (sides, sides[::-1]) if before > 1 else ():
        if tree.get_value(sender, ("tls", "defaults", "verify_outgoing")):
            assert tree.get_value(receiver, ("tls", "defaults", "cert_file"))
        else:
            assert not tree.get_value(receiver, ("tls", "internal_rpc", "verify_incoming"))
        if "GOSSIP_KEY" in str(sender_spec) and sender.get("encrypt_verify_outgoing", True):
            assert "GOSSIP_KEY" in str(receiver_spec)
        else:
            assert "GOSSIP_KEY" not in str(receiver_spec) or receiver.get("encrypt_verify_incoming") is False


@dataclass
class Operator:
    """A user who runs a release and follows the advice to reach the requested values."""

    directory: Path
    values: Values
    requested: Values

    def __post_init__(self) -> None:
        self.running, self.goal = self.render(self.values), self.render(self.requested)

    def render(self, values: Values) -> ReleaseState:
        directory = self.directory / str(len([*self.directory.iterdir()]))
        chart = chartgen.compile(values)
        objects = engine.render_objects(
            chart.write(directory), release=TARGET.release, namespace=TARGET.namespace, upgrade=True
        )
        file = directory.with_suffix(".json")
        file.write_text(json.dumps(values))
        options = ("-f", str(file))
        return ReleaseState(
            file.name, "values", tuple(objects), chart.values, flags=(), target=TARGET, input_options=options
        )

    def compare(self, new: ReleaseState) -> UpgradeDiff:
        return upgrade.assess_upgrade(
            diff_objects(self.running.objects, new.objects, TARGET.namespace), self.running, new
        )

    def upgrade(self, values: Values, *, is_statefulset_deleted: bool = False) -> set[str]:
        """Upgrade to the values, which must be harmless; return the steps that `diff` shows for this upgrade."""
        new = self.render(values)
        difference = self.compare(new)
        harms = {advice.about for advice in difference.advice if advice.consequence in HARMFUL_CONSEQUENCES}
        harms |= {impact.change.kind for impact in difference.impacts if impact.consequence in HARMFUL_CONSEQUENCES}
        assert harms == ({"storage", "StatefulSet"} if is_statefulset_deleted else set())
        assert difference.bump == "major" or not difference.advice
        assert_cluster_survives(self.running, new)
        self.values, self.running = values, new
        return {step.text for advice in difference.advice for step in advice.steps}

    def follow(self, advice: Advice) -> None:
        shown: set[str] = set()
        for step in advice.steps:
            if step.runbook:
                self.follow_runbook(step)
            elif step.edits:
                values = self.values
                for edit in step.edits:
                    values = apply_edit(values, edit, self.requested)
                shown |= self.upgrade(values, is_statefulset_deleted="--cascade=orphan" in str(step.commands))
        # each step keeps its warnings when it is the current one; scaling before a storage change is the exception
        if not any(step.runbook or "run `diff` again" in step.text for step in advice.steps):
            assert {step.text for step in advice.steps} <= shown

    def follow_runbook(self, step: Step) -> None:
        """Run the printed command, and upgrade to each chart that the runbook builds."""
        (command,) = step.commands
        result = CliRunner().invoke(cli, [*shlex.split(command)[1:], "--format", "markdown"])
        assert result.exit_code == 0, result.output
        size = step.text.partition("SIZE=")[2].partition(" ")[0]
        builds = [line for line in result.stdout.splitlines() if line.startswith("chartgen build ")]
        if size:
            # the first build has the current size, and is only compared with the release
            del builds[0]
        assert builds
        # a build is repeated if an earlier step only verifies it
        for build in dict.fromkeys(builds):
            words = shlex.split(build.replace("$SIZE", size).removesuffix(" --quiet &&"))[2:]
            options = [*zip(words[::2], words[1::2], strict=True)]
            files = tuple(value for option, value in options if option == "-f")
            flags: Any = tuple((option[2:], value) for option, value in options if option.startswith("--set"))
            values = merge_sources(ValuesArguments(files, flags).load_inputs().sources)
            self.upgrade(values, is_statefulset_deleted="--cascade=orphan" in result.stdout)


@pytest.mark.parametrize("seed", range(24))
def test_following_the_steps_reaches_the_new_values_without_harm(seed: int, tmp_path: Path) -> None:
    draw = random.Random(seed)
    shape = {"has_clients": draw.random() < 0.4, "has_mesh": draw.random() < 0.2}
    operator = Operator(tmp_path, draw_values(draw, **shape), draw_values(draw, **shape))
    # scaling, storage, and one round for each feature
    for _ in range(len(LEVELS) + 4):
        difference = operator.compare(operator.goal)
        assert ("client.extraConfig" in str(difference.advice)) <= shape["has_clients"]
        advice = next((item for item in difference.advice if any(s.edits or s.runbook for s in item.steps)), None)
        dead_ends = [item for item in difference.advice if "no safe way" in item.reason]
        if dead_ends:
            # only a single server has no procedure
            assert operator.requested["server"]["replicas"] == 1
            assert not any(step.edits for item in dead_ends for step in item.steps)
            return
        if advice is None:
            break
        operator.follow(advice)
    else:
        pytest.fail("the steps do not end")
    operator.upgrade(operator.requested)
    assert operator.running.objects == operator.goal.objects
