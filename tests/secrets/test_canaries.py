"""Put a canary in every place where a secret can be written, and search for it in every output."""

import json
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from chartgen.cli import commands
from chartgen.report.formats import FORMATS
from tests.support import engine

# Every secret begins with this, so that truncated secrets are found too.
CANARY = "Zq7"
VALUES = """\
x-shared: &shared Zq7anchor-AGE
global:
  name: consul
  logLevel: info
server:
  replicas: 3
  annotations: |
    example.com/api-key: Zq7annotation-AGE
  extraConfig: |
    {
      "encrypt": "Zq7gossipAGEaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa=",
      "acl": {
        "tokens": {
          "initial_management": "Zq7management-AGE",
          "agent": "Zq7AGE"
        }
      },
      "connect": {"ca_config": {"private_key": "-----BEGIN EC PRIVATE KEY-----\\nZq7pemAGE\\n-----END EC PRIVATE KEY-----"}},
      "retry_join_wan": ["provider=azure tenant_id=a secret_access_key=Zq7azure-AGE tag_name=b"]
    }
  extraEnvironmentVars:
    CONSUL_HTTP_TOKEN: Zq7token-AGE
    CONSUL_LICENSE: Zq7license-AGE-0123456789012345678901234567890123456789012345678901234567890123456789
    AWS_SECRET_ACCESS_KEY: "Zq7aws/AGE"
    DB_PASSWORD: 'Zq7 "quoted", Zq7AGE'
    VAULT_TOKEN: *shared
    UPSTREAM: https://user:Zq7url-AGE@example.com/path
    SIGNER: |
      -----BEGIN PRIVATE KEY-----
      Zq7firstlineAGE
      Zq7secondlineAGE
      -----END PRIVATE KEY-----
client:
  enabled: true
  join: ["provider=aws tag_key=a tag_value=b secret_access_key=Zq7join-AGE access_key_id=x"]
  extraConfig:
    acl: {tokens: {default: Zq7default-AGE}}
telemetryCollector:
  enabled: true
  customExporterConfig: '{"http_collector_endpoint": "https://user:Zq7otel-AGE@example.com"}'
connectInject:
  enabled: true
  envoyExtraArgs: --api-token Zq7flag-AGE
pods:
  client:
    env:
      - name: DD_API_KEY
        value: Zq7datadog-AGE
      - {value: Zq7AGE, name: SMTP_PASSWORD}
"""
PATCHES = """\
patches:
  - kind: StatefulSet
    name: server
    merge:
      spec:
        template:
          spec:
            containers:
              - name: consul
                env: [{name: PATCHED_TOKEN, value: Zq7patch-AGE}]
objects:
  - apiVersion: v1
    kind: Secret
    metadata: {name: own}
    stringData:
      login: Zq7AGE
    data:
      blob: Zq7AGEAA
  - apiVersion: v1
    kind: ConfigMap
    metadata: {name: own}
    data:
      agent.hcl: |
        acl {
          tokens {
            agent = "Zq7hcl-AGE"
          }
        }
"""
FLAG = "server.extraEnvironmentVars.FLAG_TOKEN=Zq7set-flag"
NEW = f"-f new.yaml --patches new-patches.yaml --set {FLAG}"

Run = Callable[..., str]


@pytest.fixture
def run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Return a function that runs chartgen beside old and new inputs, and returns everything that it prints."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("COLUMNS", "400")
    for age in ("old", "new"):
        Path(f"{age}.yaml").write_text(VALUES.replace("AGE", age))
        Path(f"{age}-patches.yaml").write_text(PATCHES.replace("AGE", age))

    def run_chartgen(line: str, *more: str, exit_code: int = 0) -> str:
        code = commands.run_command([*line.split(), *more])
        printed = "".join(capsys.readouterr())
        assert code == exit_code, printed
        return printed

    return run_chartgen


def assert_no_canary(text: str) -> None:
    assert text
    assert [line for line in text.splitlines() if CANARY in line] == []


@pytest.mark.parametrize(
    "line",
    [
        *(f"check -f new.yaml --set {FLAG} --format {name}" for name in FORMATS),
        *(f"diff old.yaml new.yaml,{FLAG} {how}" for how in ("-v", "--object *", "--format json", "--format markdown")),
        f"page {NEW} --output-file report.html",
        f"values -f new.yaml --set {FLAG}",
        f"values -f new.yaml --set {FLAG} --provenance",
        f"explain server {NEW}",
        f"explain pods.client.env {NEW} --format json",
        f"explain StatefulSet/consul-server {NEW} --format json",
        f"explain Secret/own stringData.login {NEW}",
    ],
)
def test_command_prints_no_secret(run: Run, line: str) -> None:
    printed = run(line)
    assert_no_canary(printed + "".join(page.read_text() for page in Path().glob("*.html")))


def test_every_secret_gets_one_warning(run: Run) -> None:
    findings = json.loads(run(f"build {NEW} -o charts --format json"))["diagnostics"]
    paths = [each["path"] for each in findings if each["code"] in ("secret-in-values", "token-in-extra-config")]
    # The anchor is reported where it is used, and the PEM block has two canaries.
    lines = [line for line in (VALUES + PATCHES + FLAG).splitlines() if CANARY in line]
    assert len(paths) == len(set(paths)) == len(lines) - 1


def test_rotated_secret_is_a_change(run: Run) -> None:
    printed = run("diff -v old.yaml new.yaml")
    assert "env[CONSUL_HTTP_TOKEN].value: (12 characters) → (12 characters, changed)" in printed
    assert '+  "encrypt": "(44 characters, changed)"' in printed


def test_moving_secrets_out_of_the_values_does_not_print_them(run: Run) -> None:
    Path("clean.yaml").write_text("global: {name: consul}\nserver: {replicas: 3}\nclient: {enabled: true}\n")
    assert_no_canary(run("diff old.yaml clean.yaml --format json"))


def test_chart_has_secrets_only_in_its_content(run: Run) -> None:
    for age in ("old", "new"):
        assert_no_canary(run(f"build -f {age}.yaml --patches {age}-patches.yaml -o charts --folder name --format json"))
    for name in ("index.yaml", "consul/Chart.yaml", "consul/README.md", "consul/templates/NOTES.txt"):
        assert_no_canary(Path("charts", name).read_text())
    assert "Zq7token-new" in Path("charts/consul/values.yaml").read_text()
    assert_no_canary(run("diff --format json", *map(str, sorted(Path("charts").glob("*.tgz")))))

    changed = yaml.safe_load(VALUES.replace("AGE", "other")) | {"unknown": {"password": "Zq7unknown"}}
    del changed["x-shared"]
    changed["global"]["gossipEncryption"] = {"secretName": "gossip"}
    with pytest.raises(engine.HelmError) as error:
        engine.render(Path("charts/consul"), values=changed)
    assert_no_canary(str(error.value))
    assert 'global.gossipEncryption.secretName is set to "gossip"' in str(error.value)


def test_build_removes_secrets_from_older_index_entries(run: Run) -> None:
    run("build -f old.yaml -o charts")
    index = yaml.safe_load(Path("charts/index.yaml").read_text())
    field = "spec.template.spec.containers.consul.env.CONSUL_HTTP_TOKEN.value"
    description = f"StatefulSet/consul-server: {field} from Zq7a to Zq7b, spec.replicas from 3 to 5"
    changes = yaml.safe_dump([{"kind": "changed", "description": description}])
    index["entries"]["consul"][0]["annotations"]["artifacthub.io/changes"] = changes
    Path("charts/index.yaml").write_text(yaml.safe_dump(index))

    run("build -f new.yaml -o charts")

    text = Path("charts/index.yaml").read_text()
    assert_no_canary(text)
    assert f"{field}, spec.replicas from 3 to 5" in text


@pytest.mark.parametrize("output_format", ["text", "json", "markdown"])
def test_branch_comparison_prints_no_secret(run: Run, output_format: str) -> None:
    Path("chartgen.yaml").write_text("charts:\n  - {name: consul, values: [old.yaml]}\n")
    for command in ("init -q", "add .", "-c user.name=test -c user.email=test@example.com commit -qm first"):
        subprocess.run(["git", *command.split()], check=True)
    Path("old.yaml").write_text(VALUES.replace("AGE", "new"))
    printed = run(f"diff --changed-since HEAD --format {output_format}")
    assert_no_canary(printed)
    assert "characters" in printed


@pytest.mark.parametrize(
    "text",
    [
        'server:\n  extraEnvironmentVars:\n    A_TOKEN: "Zq7unclosed\n',
        "server:\n  extraEnvironmentVars:\n    A_TOKEN: Zq7a: Zq7b\n",
        "server:\n  extraEnvironmentVars:\n    A_PASSWORD: @Zq7\n",
        "server:\n  extraEnvironmentVars:\n    A_PASSWORD: *Zq7alias\n",
        "server:\n  extraEnvironmentVars:\n    A_PASSWORD: !Zq7tag\n",
        "server:\n  extraEnvironmentVars:\n    A: b\n    A_TOKEN Zq7colon\n    B: c\n",
        "server:\n  extraEnvironmentVars:\n    A_TOKEN:Zq7space\n",
        "server:\n  extraEnvironmentVars:\n    A_TOKEN: Zq7one\n    A_TOKEN: Zq7two\n",
        "server:\n  extraEnvironmentVars:\n\tA_TOKEN: Zq7tab\n",
        "server:\n  extraEnvironmentVars:\n    KEY: |\n      -----BEGIN PRIVATE KEY-----\n     Zq7indent\n    B: c\n",
        "server:\n  extraEnvironmentVars: [A_TOKEN=Zq7list]\n",
        "server:\n  extraEnvironmentVars:\n    - name: A_TOKEN\n      value: Zq7" + "x" * 100 + "\n",
        "server: {extraEnvironmentVar: {A_TOKEN: Zq7typo}, replicas: many}\n",
        "global:\n  acls:\n    bootstrapToken: Zq7type\n",
        "global:\n  acls:\n    bootstrapTokn: Zq7typo\n",
        "global:\n  gossipEncryption:\n    key: Zq7gossip-key-in-place\n",
        "global: {enterpriseLicense: Zq7license}\n",
        'server:\n  extraConfig: |\n    {"encrypt": "Zq7comma",}\n',
        'server:\n  extraConfig: |\n    {"encrpyt": "Zq7typo"}\n',
        'server:\n  extraConfig: |\n    {"encrypt": ["Zq7list"]}\n',
        'server:\n  extraConfig: |\n    {"acl": {"tokens": {\n      "agent" "Zq7colon"}}}\n',
        'server:\n  extraConfig: |\n    encrypt = "Zq7hcl"\n',
        'server:\n  extraConfig: "{\\"encrypt\\": \\"Zq7escaped\\", \\"log_levl\\": 1}"\n',
        'client: {enabled: true, join: ["provider=aws region secret_access_key=Zq7join"]}\n',
        'client: {enabled: true, join: "provider=aws secret_access_key=Zq7join"}\n',
        "pods:\n  server:\n    env:\n      - name: A_TOKEN\n        value: Zq7: x\n",
        "pods:\n  server:\n    env:\n      - name: A_TOKEN\n        valeu: Zq7typo\n",
        "releases:\n  - chart: hashicorp/consul\n    set: [{name: server.extraEnvironmentVars.A_TOKEN, value: Zq7}]\n",
    ],
)
def test_error_beside_a_secret_does_not_print_it(run: Run, text: str) -> None:
    Path("wrong.yaml").write_text(text)
    assert_no_canary(run("build -f wrong.yaml -o charts --fail-on warning", exit_code=1))


@pytest.mark.parametrize(
    "flags",
    [
        ("--set", "server.replicas=many,server.extraEnvironmentVars.A_TOKEN=Zq7 Zq7"),
        ("--set", "server.extraEnvironmentVars.A_PASSWORD=Zq7a,Zq7b"),
        ("--set", "pods.server.env[0].nam=A_TOKEN", "--set", "pods.server.env[0].value=Zq7"),
        ("--set-string", "server.extraConfig.acl.tokens.agent=Zq7,server.replica=1"),
        ("--set-json", 'server.extraEnvironmentVars={"A_TOKEN": Zq7}'),
        ("--set-json", '{"global": {"acls": {"bootstrapToken": "Zq7"}}}'),
    ],
)
def test_error_in_a_flag_does_not_print_its_secret(run: Run, flags: tuple[str, ...]) -> None:
    assert_no_canary(run("values", *flags, exit_code=1))


def test_echoed_command_line_has_no_secret(run: Run) -> None:
    printed = run(f"build --set {FLAG}")
    assert "chartgen build -f new.yaml --set" in printed
    assert_no_canary(printed)
    assert_no_canary(run(f"build -f new.yaml {FLAG}", exit_code=2))


@pytest.mark.parametrize("command", ["fix", "tidy"])
def test_edit_keeps_secrets_in_the_file_only(run: Run, command: str) -> None:
    text = "server:\n  enableAgentDebug: false\n  extraEnvironmentVars:\n    A_TOKEN: Zq7context\n  logLeve: debug\n"
    Path("values.yaml").write_text(text if command == "fix" else text.replace("Leve:", "Level:"))
    printed = run(f"{command} values.yaml")
    assert_no_canary(printed)
    assert "\n     A_TOKEN: (10 characters)\n" in printed
    assert "A_TOKEN: Zq7context" in Path("values.yaml").read_text()


def test_redacted_values_cannot_be_built(run: Run) -> None:
    assert_no_canary(run(f"values -f new.yaml --set {FLAG} --provenance --format json", exit_code=1))
    Path("redacted.yaml").write_text(run("values -f new.yaml --changed").partition("\n")[2].partition("\nwarning[")[0])
    assert "error[redacted-value]" in run("check redacted.yaml", exit_code=1)
    assert "Zq7token-new" in run("values -f new.yaml --show-secrets")
