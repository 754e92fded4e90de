"""Completion, hover and diagnostics from the values schema in yaml-language-server."""

import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from chartgen import schema
from chartgen.schema import removed
from chartgen.values import source
from tests.editors.editor import Editor, apply_completion, get_documentation, get_snippet
from tests.support.checked import check_sources
from tests.support.paths import ROOT
from tools import schema_build

EXAMPLES = sorted((ROOT / "examples").glob("*.yaml"))
# a known error; its diagnostic proves that the schema was applied
WRONG = "\nnoSuchSection: {}\n"
WRONG_TOLD = "Property noSuchSection is not allowed."


def list_sections(node: Any = None, path: tuple[str, ...] = ()) -> Iterator[tuple[str, ...]]:
    """Return the path of each section, starting with the root."""
    node = schema.load_full_schema() if node is None else node
    yield path
    for key, child in node.get("properties", {}).items():
        if "properties" in child:
            yield from list_sections(child, (*path, key))


def place_cursor_in(path: tuple[str, ...]) -> str:
    """Return a text with the cursor at a new key in the section."""
    return "".join(f"{'  ' * depth}{key}:\n" for depth, key in enumerate(path)) + "  " * len(path) + "¦"


@pytest.mark.parametrize(
    ("text", "label", "snippet"),
    [
        ("server:\n  ¦", "replicas", "replicas: ${1:1}"),
        ("server:\n  repl¦", "replicas", "replicas: ${1:1}"),
        ("server:\n  ¦", "storage", "storage: ${1:10Gi}"),
        ("server:\n  ¦", "enabled", 'enabled: ${1:"-"}'),
        ("global:\n  ¦", "logLevel", "logLevel: ${1:info}"),
        ("global:\n  tls:\n    ¦", "enableAutoEncrypt", "enableAutoEncrypt: ${1:false}"),
        ("connectInject:\n  cni:\n    ¦", "cniBinDir", "cniBinDir: ${1:/opt/cni/bin}"),
        ("client:\n  nodeMeta:\n    ¦", "pod-name", "pod-name: ${1:\\${HOSTNAME\\}}"),
    ],
)
def test_key_completes_with_its_default(editor: Editor, text: str, label: str, snippet: str) -> None:
    assert get_snippet(editor.complete(text)[label]) == snippet


def test_key_completion_shows_the_description(editor: Editor) -> None:
    shown = get_documentation(editor.complete("server:\n  ¦")["replicas"])
    assert shown.startswith(schema.load_full_schema()["properties"]["server"]["properties"]["replicas"]["description"])
    assert shown.endswith("Type: integer, default: `1`")


def test_section_completes_without_its_defaults(editor: Editor) -> None:
    proposed = editor.complete("¦")
    # values that chartgen does not build are not offered
    assert set(schema.load_full_schema()["properties"]) - {"ai"} == set(proposed)
    assert get_snippet(proposed["global"]) == "global:\n  "
    assert get_snippet(proposed["connectInject"]) == "connectInject:\n  "


@pytest.mark.parametrize(
    ("text", "values", "default"),
    [
        ("global:\n  logLevel: ¦", {"trace", "debug", "info", "warn", "error"}, "info"),
        ("server:\n  enabled: ¦", {"true", "false", '"-"'}, '"-"'),
        ("server:\n  exposeService:\n    type: ¦", {"ClusterIP", "NodePort", "LoadBalancer"}, "LoadBalancer"),
        ("global:\n  tls:\n    enabled: ¦", {"true", "false"}, "false"),
        ("server:\n  replicas: ¦", {"1", "3", "5"}, "1"),
    ],
)
def test_values_are_completed(editor: Editor, text: str, values: set[str], default: str) -> None:
    proposed = editor.complete(text)
    assert values <= proposed.keys()
    assert {label for label, item in proposed.items() if item.detail == "Default value"} == {default}
    assert get_snippet(proposed[default]) == default


GATEWAYS = "connectInject:\n  enabled: true\ningressGateways:\n  enabled: true\n  gateways:"


@pytest.mark.parametrize(
    ("text", "label"),
    [
        (f"{GATEWAYS} ¦", "example"),
        (f"{GATEWAYS}\n    - ¦", "example"),
        (f"{GATEWAYS}\n    ¦", "example"),
        ("server:\n  tolerations: ¦", "toleration"),
        ("server:\n  tolerations:\n    - ¦", "toleration"),
        ("client:\n  tolerations:\n    - key: a\n    - ¦", "toleration"),
        ("server:\n  topologySpreadConstraints:\n    - ¦", "spread over zones"),
        ("server:\n  resources:\n    ¦", "requests and limits"),
        ("server:\n  extraVolumes:\n    - ¦", "secret volume"),
        ("server:\n  extraVolumes:\n    - ¦", "example"),
        ("client:\n  nodeSelector: ¦", "node label"),
        ("client:\n  nodeSelector:\n    ¦", "node label"),
        ("global:\n  acls:\n    bootstrapToken:\n      ¦", "example"),
        ("syncCatalog:\n  k8sAllowNamespaces: ¦", "default"),
    ],
)
def test_snippets_insert_valid_values(editor: Editor, text: str, label: str) -> None:
    written = apply_completion(text, editor.complete(text)[label])
    assert written.count("\n") >= text.count("\n")
    result = check_sources([source.read_text(written, "values.yaml")])
    assert [one.code for one in result.findings if one.severity == "error"] == [], written


def test_every_completion_inserts_valid_yaml(editor: Editor) -> None:
    """Try each item of each section in a separate file."""
    wrong = []
    for path in list_sections():
        text = place_cursor_in(path)
        for label, item in editor.complete(text).items():
            written = apply_completion(text, item)
            try:
                yaml.safe_load(written)
            except yaml.YAMLError:
                wrong.append((path, label, written))
            if "[object" in written:
                wrong.append((path, label, written))
    assert wrong == []


def test_all_keys_except_deprecated_keys_are_completed(editor: Editor) -> None:
    for path in list_sections():
        node = schema.load_full_schema()
        for key in path:
            node = node["properties"][key]
        wanted = {
            key
            for key, child in node["properties"].items()
            if "deprecationMessage" not in child and not child.get("doNotSuggest")
        }
        proposed = editor.complete(place_cursor_in(path)).keys()
        assert wanted <= proposed, path
        assert not (node["properties"].keys() - wanted) & proposed, path


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("server:\n  repl¦icas: 3\n",
         ["#### server.replicas", "Number of servers.", "Type: integer, default: `1`", "```yaml\n3\n```"]),
        ("serv¦er:\n  replicas: 3\n", ["#### server", "a StatefulSet with one persistent volume per server"]),
        ("global:\n  log¦Level: warn\n", ["#### global.logLevel", "Default: `\"info\"`", "* `debug`"]),
        ("server:\n  sto¦rage: 20Gi\n", ["Type: quantity, default: `\"10Gi\"`"]),
        ("server:\n  resources:\n    limits:\n      mem¦ory: 1Gi\n", ["#### server.resources.limits.memory"]),
        ("server:\n  toler¦ations: []\n",
         ["#### server.tolerations", "Type: list or string", "evaluated as a Helm template", "- key: dedicated"]),
        ("connectInject:\n  namespaceSele¦ctor: {}\n", ["Default:\n```yaml\nmatchExpressions:"]),
        ("ingressGateways:\n  gateways:\n    - na¦me: a\n", ["#### ingressGateways.gateways\\[\\].name"]),
        ("global:\n  enablePod¦SecurityPolicies: true\n", ["**Deprecated:** "]),
    ],
)  # fmt: skip
def test_hover_describes_the_value(editor: Editor, text: str, told: list[str]) -> None:
    shown = editor.hover(text)
    assert [one for one in told if one not in shown] == [], shown


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("server:\n  replica: 3\n", [(2, "Property replica is not allowed.")]),
        ("server:\n  replicas: three\n", [(2, 'Incorrect type. Expected "integer".')]),
        ("server: 3\n", [(1, "Incorrect type. Expected one of object.")]),
        ("server:\n  enabled: maybe\n", [(2, 'Expected one of true, false, "-"')]),
        ("server:\n  enabled: 3\n", [(2, 'Expected one of true, false, "-"')]),
        ("global:\n  logLevel: inf\n",
         [(2, 'Expected one of "", "trace", "debug", "info", "warn", "error"')]),
        ("server:\n  storage: 10 pounds\n",
         [(2, "Expected a Kubernetes quantity such as 500m, 2, 256Mi or 10Gi")]),
        ("server:\n  resources:\n    limits:\n      memory: 2 gigs\n",
         [(4, "Expected a Kubernetes quantity such as 500m, 2, 256Mi or 10Gi")]),
        ("server:\n  tolerations:\n    - keys: a\n", [(3, "Property keys is not allowed.")]),
        ("server:\n  affinity:\n    nodeAfinity: {}\n", [(3, "Property nodeAfinity is not allowed.")]),
        ("server:\n  securityContext:\n    seLinuxOptions: 3\n",
         [(3, "Incorrect type. Expected one of object.")]),
        ("ingressGateways:\n  gateways:\n    - replicas: 2\n", [(3, 'Missing property "name".')]),
        ("externalServers:\n  hosts: [provider=aws]\n",
         [(2, schema.load_full_schema()["properties"]["externalServers"]["properties"]["hosts"]["items"]["allOf"][-1][
             "patternErrorMessage"])]),
        ("externalServers:\n  grpcPort: 70000\n", [(2, "Value is above the maximum of 65535.")]),
        ("server:\n  replica: 3\nclient:\n  enable: true\nglobal:\n  tls:\n    enabled: 1\n",
         [(2, "Property replica is not allowed."), (4, "Use enabled instead of enable."),
          (7, 'Incorrect type. Expected "boolean".')]),
    ],
    ids=lambda one: one.split("\n")[-2].strip() if isinstance(one, str) else "",
)  # fmt: skip
def test_mistakes_are_underlined_once(editor: Editor, text: str, told: list[tuple[int, str]]) -> None:
    assert sorted(editor.problems(text)) == told


@pytest.mark.parametrize("value", ["3.5", "a b!", "[[1]]", "{}", "-5", "null"])
def test_invalid_value_gets_one_diagnostic(editor: Editor, value: str) -> None:
    """Set each value to an invalid one in turn, and expect one specific message."""
    lines: list[str] = []

    def write(node: Any, depth: int) -> None:
        for key, child in node["properties"].items():
            leaf = "default" in child or "properties" not in child
            lines.append("  " * depth + (f"{key}: {value}" if leaf else f"{key}:"))
            if not leaf:
                write(child, depth + 1)

    write(schema.load_full_schema(), 0)
    problems = editor.problems("\n".join(lines) + "\n")
    assert problems
    told: dict[int, list[str]] = {}
    for line, message in problems:
        told.setdefault(line, []).append(message)
    words = ("Incorrect type", "Expected one of", "Matches")
    twice = {
        lines[line - 1]: messages
        for line, messages in told.items()
        if sum(message.startswith(words) for message in messages) > 1
    }
    assert twice == {}
    assert not [message for _, message in problems if "schema" in message or "(" in message.split(" ")[0]]


def test_deprecated_value_is_reported(editor: Editor) -> None:
    ((line, told),) = editor.problems("global:\n  enablePodSecurityPolicies: true\n")
    assert line == 2
    assert "Pod Security Admission" in told


def list_errors(problems: list[tuple[int, str]]) -> set[str]:
    """Return the diagnostics other than deprecations."""
    leaving = {
        leaf.node.get("deprecationMessage") for leaf in schema_build.iter_schema_leaves(schema.load_full_schema())
    }
    return {told for _, told in problems} - leaving


@pytest.mark.parametrize("file", EXAMPLES, ids=lambda path: path.name)
def test_examples_have_no_errors(editor: Editor, file: Path) -> None:
    lines = file.read_text(encoding="utf-8").splitlines()
    text = "\n".join(line for line in lines if "yaml-language-server" not in line)
    assert list_errors(editor.problems(text + WRONG)) == {WRONG_TOLD}


def test_starter_file_finds_its_schema(editor: Editor) -> None:
    """The first line that `chartgen init --schema` writes points to the schema next to the file."""
    for flags in ([], ["--full"]):
        file = editor.workspace / "plain-starter.yaml"
        schema_file = editor.workspace / "consul-values.schema.json"
        command = [sys.executable, "-m", "chartgen", "init", "--force", "--schema", str(schema_file), *flags, str(file)]
        subprocess.run(command, check=True)
        problems = editor.problems(file.read_text(encoding="utf-8") + WRONG, prefix="plain")
        assert list_errors(problems) == {WRONG_TOLD}


def test_removed_value_is_reported_with_its_replacement(editor: Editor) -> None:
    """Each value removed since 2018 is reported once, at its key or at its removed section."""
    entries = removed.load_removed_values()
    known = set(list_sections())
    tops = [path for path in entries if not any(path[:length] in entries for length in range(1, len(path)))]
    tops = [path for path in tops if path[:-1] in known]
    assert len(tops) > 30
    for path in tops:
        told = editor.problems("".join(f"{'  ' * depth}{key}:\n" for depth, key in enumerate(path[:-1]))
                               + f"{'  ' * (len(path) - 1)}{path[-1]}: {{enabled: true}}\n")  # fmt: skip
        ((line, message),) = told
        assert line == len(path)
        assert message.startswith(f"{'.'.join(path)} was removed after chart version {entries[path].last}: ")
        assert " Instead: " in message


@pytest.mark.parametrize(
    ("text", "told", "mended"),
    [
        # a key from other charts, with exactly one equivalent here
        ("server:\n  replicaCount: 3\n", "Use replicas instead of replicaCount.", ["server:\n  replicas: 3\n"]),
        ("client:\n  enable: true\n", "Use enabled instead of enable.", ["client:\n  enabled: true\n"]),
        # too many candidates to offer
        ("server:\n  replica: 3\n", "Property replica is not allowed.", []),
        ("globl: {}\n", "Property globl is not allowed.", []),
        # a removed key has no replacement
        ("global:\n  imageEnvoy: x\n", None, []),
        ("server:\n  enabled: maybe\n", 'Expected one of true, false, "-"',
         ["server:\n  enabled: true\n", "server:\n  enabled: false\n", 'server:\n  enabled: "-"\n']),
    ],
    ids=lambda one: one.split("\n")[-2].strip() if isinstance(one, str) and "\n" in one else "",
)  # fmt: skip
def test_quick_fixes_are_correct(editor: Editor, text: str, told: str | None, mended: list[str]) -> None:
    ((message, offered),) = editor.fixes(text).items()
    assert told in (None, message)
    assert offered == mended
    for one in offered:
        assert editor.problems(one) == []


@pytest.mark.parametrize(
    ("text", "label", "snippet"),
    [
        # the gateway defaults
        ("ingressGateways:\n  gateways:\n    - name: a\n      ¦", "replicas", "replicas: ${1:1}"),
        ("terminatingGateways:\n  gateways:\n    - name: a\n      ¦", "replicas", "replicas: ${1:1}"),
        # unknown sections have no completions
        ("server:\n  tolerations:\n    - ¦", "tolerationSeconds", "tolerationSeconds: "),
        ("server:\n  topologySpreadConstraints:\n    - ¦", "minDomains", "minDomains: "),
        ("server:\n  containerSecurityContext:\n    server:\n      ¦", "runAsUser", "runAsUser: "),
        # zero where it is the default
        ("client:\n  aclInit:\n    startupStagger:\n      ¦", "minSeconds", "minSeconds: ${1:0}"),
    ],
)  # fmt: skip
def test_completion_does_not_invent_a_number(editor: Editor, text: str, label: str, snippet: str) -> None:
    assert get_snippet(editor.complete(text)[label]) == snippet


def test_yaml_version_setting_matches_helm(tmp_path: Path) -> None:
    """Helm reads `yes` and `on` as true. The editor does so with the setting in docs/guides/editors.md."""
    text = "server:\n  enabled: yes\nclient:\n  enabled: on\n"
    with Editor(tmp_path / "1.2") as editor:
        assert len(editor.problems(text)) == 2
    with Editor(tmp_path / "1.1", yamlVersion="1.1") as editor:
        assert editor.problems(text) == []
