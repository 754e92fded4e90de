"""Fixes preserve unrelated text. Migration moves what it can and lists the rest."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from chartgen import compile
from chartgen.findings import Fix
from chartgen.rewrite import fix
from chartgen.rewrite.apply import apply_fixes
from chartgen.values import source
from tests.support.checked import check_sources
from tests.support.commands import run_chartgen
from tests.support.sampling import sample_size

TEXT = """\
# our servers
server:
  replica: "3"   # three of them
  storage: 10Gi
client:
  # on every node
  enabled: "true"
"""


def apply_safe_fixes(text: str) -> str:
    findings = check_sources([source.read_text(text, "values.yaml")]).findings
    return apply_fixes(text, [one.fix for one in findings if one.fix is not None])


def test_safe_fixes_keep_comments_and_order() -> None:
    once = apply_safe_fixes(TEXT)
    assert "# our servers" in once
    assert "# three of them" in once
    assert "# on every node" in once
    assert "enabled: true" in once
    assert list(source.read_text(once, "v").data) == ["server", "client"]
    # the key is fixed first; its value can only be validated afterward
    assert source.read_text(apply_safe_fixes(once), "v").data["server"]["replicas"] == 3


RIGHT = """\
global:
  datacenter: oslo
  logLevel: debug
  tls: {enabled: true, httpsOnly: false}
  acls: {manageSystemACLs: true}
server:
  replicas: 3
  storageClass: fast
  resources: {limits: {memory: 300Mi}}
connectInject:
  default: true
  transparentProxy: {defaultEnabled: false}
meshGateway:
  enabled: true
  wanAddress: {source: Static, static: a.example}
ingressGateways:
  enabled: true
  gateways:
    - name: front
      replicas: 2
"""
SLIPS = {
    "datacenter": "datacentre", "logLevel": "loglevel", "manageSystemACLs": "manageSystemAcls",
    "replicas": "replica", "storageClass": "storageclass", "limits": "limit", "defaultEnabled": "defaultEnable",
    "source": "sorce",
}  # fmt: skip


@pytest.mark.parametrize("secure", [True, False], ids=["TLS and ACLs", "neither"])
def test_fixed_typos_render_like_the_correct_keys(secure: bool) -> None:
    right = RIGHT if secure else re.sub("  (tls|acls): .*\n", "", RIGHT)
    wrong = re.sub(r"\w+(?=:)", lambda key: SLIPS.get(key[0], key[0]), right)
    after, done, _ = fix.fix_values_text(wrong, "values.yaml")
    assert len(done) == sum(len(re.findall(rf"\b{slip}:", wrong)) for slip in SLIPS.values())
    objects = [list(compile(source.read_text(text, "v").data).objects()) for text in (after, right)]
    assert objects[0] == objects[1]


def test_valid_text_is_left_alone() -> None:
    text = "server:   {replicas: 3}  # odd spacing\n"
    assert apply_safe_fixes(text) == text


@pytest.mark.parametrize(
    "text", ["server:\n  zzzzzz: 1\n", "global:\n  logLevel: chatty\n", "global:\n  logLevel: infos\n"]
)
def test_uncertain_fix_is_not_applied(text: str) -> None:
    assert apply_safe_fixes(text) == text


def test_spelling_from_other_charts_is_converted() -> None:
    text = "global:\n  logLevel: warning  # loud\nserver:\n  logLevel: 'Verbose'\n"
    assert apply_safe_fixes(text) == "global:\n  logLevel: warn  # loud\nserver:\n  logLevel: debug\n"


@pytest.mark.slow
def test_hundreds_of_typos_are_fixed_in_one_run(monkeypatch: pytest.MonkeyPatch) -> None:
    """There are more than `check` reports at once, and the text is not reparsed for each."""
    gateway = "    - name: gateway-{}\n      replica: '2' # two\n      service: {{typ: ClusterIP}}\n"
    text = "ingressGateways:\n  enabled: true\n  gateways:\n" + "".join(map(gateway.format, range(300)))
    read, times = source.read_text, []

    def counted(text: str, name: str, **options: Any) -> source.Source:
        times.append(name)
        return read(text, name, **options)

    monkeypatch.setattr(source, "read_text", counted)
    after, done, left = fix.fix_values_text(text, "values.yaml")
    right = text.replace("replica:", "replicas:").replace("'2'", "2").replace("typ:", "type:")
    assert (after, len(done), left) == (right, 900, ())
    assert len(times) < 20


def test_inapplicable_fix_does_not_block_others() -> None:
    text = "a: '1'\nb: &b '2'\nc: *b\nd: '4'\ne: {f: 1}\n"
    mends = [Fix("replace", (key,), 0) for key in "abcd"]
    mends += [Fix("rename", ("a",), "d"), Fix("move", ("e", "f"), ("g", "f"))]
    assert apply_fixes(text, mends) == "a: 0\nb: &b '2'\nc: *b\nd: 0\ng:\n  f: 1\n"


def test_diff_option_writes_nothing(tmp_path: Path) -> None:
    file = tmp_path / "values.yaml"
    file.write_text(TEXT)
    done = run_chartgen("fix", "--unsafe-fixes", "--diff", str(file))
    assert "would fix: " in done.stderr and "no files were changed" in done.stderr and "fixed: " not in done.stderr
    assert "+  replicas" in done.stdout
    assert file.read_text() == TEXT
    run_chartgen("fix", "--unsafe-fixes", str(file))
    assert "replicas:" in file.read_text()


def test_migrate_keeps_line_endings_and_permissions(tmp_path: Path) -> None:
    file = tmp_path / "values.yaml"
    file.write_bytes(
        b"# old\r\nglobal:\r\n  bootstrapACLs: true\r\nmeshGateway:\r\n  enabled: true\r\n  globalMode: local\r\n"
    )
    file.chmod(0o600)
    done = run_chartgen("migrate", "--from", "0.21.0", str(file))
    assert done.returncode == 1  # globalMode is left
    assert "+    manageSystemACLs: true" in done.stdout
    # besides globalMode, the changed defaults that this old file relies on
    holes = done.stderr.count("warning[known-hole]")
    assert f"1 fixed, {12 + holes} remaining" in done.stderr and "ProxyDefaults" in done.stdout + done.stderr
    assert done.stderr.count("warning[default-changed]") == 9
    assert file.read_bytes() == (
        b"# old\r\nglobal:\r\n  acls:\r\n    manageSystemACLs: true\r\nmeshGateway:\r\n  enabled: true\r\n  globalMode: local\r\n"
    )
    assert file.stat().st_mode & 0o777 == 0o600


def test_migration_considers_the_other_files_of_the_chart(tmp_path: Path) -> None:
    """This holds in any order, even if the file itself is listed."""
    base, production = tmp_path / "base.yaml", tmp_path / "production.yaml"
    base.write_text("meshGateway:\n  wanAddress:\n    host: a.example\n")
    production.write_text("meshGateway:\n  enabled: true\n")
    idle = run_chartgen("fix", "--diff", "-f", str(base), str(base))
    assert "-    host: a.example" in idle.stdout and "\n+ " not in idle.stdout
    run_chartgen("migrate", "--from", "0.18.0", "-f", str(base), "-f", str(production), str(base), str(production))
    assert base.read_text() == "meshGateway:\n  wanAddress:\n    static: a.example\n    source: Static\n"
    assert production.read_text() == "meshGateway:\n  enabled: true\n"


ODD = """\
# the cluster in Oslo
global:
    name:   consul     # short
    # closed by default
    bootstrapACLs: true

    image: 'hashicorp/consul:1.5.0'
server:
    resources: {requests: {memory: "100Mi"},   limits: {memory: "100Mi"}}
    enterpriseLicense:
        # bought in May
        secretName: license
        secretKey: "key"
    affinity: |
        podAntiAffinity:
            # comments in texts stay

            preferred: []
meshGateway: {enabled: true, globalMode: local, wanAddress: {useNodeIP: true}}

# the CRDs
controller:
    enabled: true
      # and their own log

connectInject: &inject
    imageEnvoy: envoy:1
    default: true
extra: *inject
client:
    snapshotAgent:
        interval: 2h"""

MOVES = (
    Fix("move", ("global", "bootstrapACLs"), ("global", "acls", "manageSystemACLs")),
    Fix("move", ("server", "enterpriseLicense"), ("global", "enterpriseLicense")),
    Fix("remove", ("meshGateway", "globalMode")),
    Fix("become", ("meshGateway", "wanAddress", "useNodeIP"),
         ((("meshGateway", "wanAddress", "source"), "NodeIP"), (("externalServers", "hosts"), ["a.example"]))),
    Fix("remove", ("controller",)),
    Fix("move", ("client", "snapshotAgent", "interval"), ("server", "snapshotAgent", "interval")),
)  # fmt: skip

MOVED = """\
# the cluster in Oslo
global:
    name:   consul     # short
    acls:
        # closed by default
        manageSystemACLs: true

    image: 'hashicorp/consul:1.5.0'
    enterpriseLicense:
        # bought in May
        secretName: license
        secretKey: "key"
server:
    resources: {requests: {memory: "100Mi"},   limits: {memory: "100Mi"}}
    affinity: |
        podAntiAffinity:
            # comments in texts stay

            preferred: []
    snapshotAgent:
        interval: 2h
externalServers:
    hosts: [a.example]
meshGateway: {enabled: true, wanAddress: {source: NodeIP}}

connectInject: &inject
    imageEnvoy: envoy:1
    default: true
extra: *inject
"""


@pytest.mark.parametrize("title", ["", "USER-SUPPLIED VALUES:\n"], ids=["no title", "helm's title"])
@pytest.mark.parametrize("mark", ["", "\ufeff"], ids=["plain", "with a mark"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"], ids=["lf", "crlf"])
def test_only_affected_lines_change(newline: str, mark: str, title: str) -> None:
    after = apply_fixes(mark + (title + ODD).replace("\n", newline), MOVES)
    assert after.removeprefix(mark).replace(newline, "\n") == title + MOVED
    assert after.startswith(mark) and "\n" not in after.replace(newline, "")


@pytest.mark.parametrize(
    ("text", "mend"),
    [
        ("a: &x {b: 1}\nc: *x\n", Fix("remove", ("a",))),
        ("a: &x {b: 1}\nc: *x\n", Fix("remove", ("c", "b"))),
        ("a:\n- b: 1\n  c: 2\n", Fix("move", ("a", 0, "b"), ("d",))),
        ("a: 1\nb: 2\n", Fix("move", ("a",), ("b",))),
        ("a: 1\n", Fix("remove", ("b",))),
        ("a: |\n  x\n", Fix("replace", ("a",), 1)),
        ("a: 1\nb: 2\n", Fix("rename", ("a",), "b")),
    ],
    ids=["anchor", "alias", "first of an item", "taken", "gone", "block", "name taken"],
)
def test_unsafe_edit_is_skipped(text: str, mend: Fix) -> None:
    assert apply_fixes(text, [mend]) == text


def test_emptied_section_is_removed() -> None:
    """An empty section is null, which would remove the defaults."""
    assert apply_fixes("a:\n  b:\n    c: 1\nd: 1\n", [Fix("remove", ("a", "b", "c"))]) == "d: 1\n"


VALUE = st.one_of(st.booleans(), st.integers(), st.none(), st.text("ab: #'\"|\n", max_size=6))
TREE = st.recursive(VALUE, lambda below: st.dictionaries(st.sampled_from("abcd"), below, min_size=1, max_size=3))


@pytest.mark.slow
@given(tree=st.dictionaries(st.sampled_from("abcd"), TREE, min_size=1), data=st.data())
@settings(max_examples=sample_size(25), deadline=None)
def test_move_is_atomic(tree: dict[str, Any], data: st.DataObject) -> None:
    text = yaml.dump(tree, indent=data.draw(st.integers(2, 4)), default_flow_style=data.draw(st.booleans()))
    path, target = (tuple(data.draw(st.lists(st.sampled_from("abcd"), min_size=1, max_size=3))) for _ in "ab")
    before = source.read_text(text, "v").data
    after = source.read_text(apply_fixes(text, [Fix("move", path, target)]), "v").data
    if after != before:
        assert get_at_path(before, path) == get_at_path(after, target) and get_at_path(after, path) in (
            GONE,
            get_at_path(after, target),
        )
        # an empty section can be filled, and a target that already has the same value is kept
        taken = (path, *(target[:length] for length in range(1, len(target))))
        same = get_at_path(before, path) == get_at_path(before, target)
        rest = {
            one: value
            for one, value in walk_leaves(before)
            if one[: len(path)] != path and one not in taken and not (same and one[: len(target)] == target)
        }
        assert rest == {one: value for one, value in walk_leaves(after) if one[: len(target)] != target}


GONE = "gone"


def get_at_path(node: Any, path: tuple[str, ...]) -> Any:
    for key in path:
        node = node.get(key, GONE) if isinstance(node, dict) else GONE
    return node


def walk_leaves(node: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], str]]:
    if isinstance(node, dict):
        for key, item in node.items():
            yield from walk_leaves(item, (*path, key))
    else:
        yield path, repr(node)


def test_json_file_stays_json() -> None:
    text = """{
  "server": {"replica": "3"},
  "apiGateway": {
    "enabled": true, "managedGatewayClass": {"serviceType": "NodePort"}
  }
}"""
    after, _, _ = fix.fix_values_text(text, "values.json", others=(), since="1.4.10", convert=True)
    assert json.loads(after) == {
        "server": {"replicas": 3},
        "connectInject": {"apiGateway": {"managedGatewayClass": {"serviceType": "NodePort"}}},
    }
    assert fix.format_unified_diff(text, after, "values.json").endswith("\n }\n\\ No newline at end of file\n")


@pytest.mark.parametrize(
    "text", ['{\n\t"ui": {\n\t\t"enabld": true\n\t}\n}\n', '{"ui":{"enabld":true},"a":[1e-1,-2E3]}']
)
def test_layout_and_numbers_of_json_are_preserved(text: str) -> None:
    assert apply_fixes(text, [Fix("rename", ("ui", "enabld"), "enabled")]) == text.replace("enabld", "enabled")
