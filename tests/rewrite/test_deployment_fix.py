"""`fix`, `tidy` and `migrate` in repositories that deploy the official chart."""

import pytest

from tests.support.commands import read_tree, run_chartgen
from tests.support.deployments import (
    format_application,
    format_flux_release,
    format_helm_release,
    format_helmfile,
    write_repository,
)

TYPO = "global:\n  logLevl: debug\n"
SET_TYPO = 'set {\n  name  = "global.logLevl" # verbose\n  value = "debug"\n}'
MODULE = 'variable "extra" {}\n' + format_helm_release("values = [yamlencode(var.extra)]")
MODULE_CALL = 'module "consul" {\n  source = "./consul"\n  extra  = { global = { logLevl = "debug" } }\n}\n'
LOCAL = 'locals {\n  common = { global = { logLevl = "debug" } }\n}\n'
FILE_VALUES = 'values = [file("values.yaml")]'

TYPOS = {
    "heredoc": {"main.tf": format_helm_release("values = [<<-EOT\n  global:\n    logLevl: debug\nEOT\n]")},
    "set block": {"main.tf": format_helm_release(SET_TYPO)},
    "crlf and bom": {"main.tf": "\ufeff" + format_helm_release(SET_TYPO).replace("\n", "\r\n")},
    "module call": {"main.tf": MODULE_CALL, "consul/main.tf": MODULE},
    "object variable": {
        "main.tf": MODULE_CALL.replace("{ global", '{\n    dc = "eu"\n    values = { global').replace(
            "} }", "} }\n  }"
        ),
        "consul/main.tf": MODULE.replace("var.extra", "var.extra.values") + 'output "dc" { value = var.extra.dc }\n',
    },
    "local": {"main.tf": LOCAL + format_helm_release("values = [yamlencode(local.common)]")},
    "template": {
        "main.tf": format_helm_release('values = [templatefile("values.yaml", { name = "eu" })]'),
        "values.yaml": TYPO + "%{ if true }\n  datacenter: ${name}\n%{ endif }\n",
    },
    "block scalar": {"app.yaml": format_application("values: |\n  global:\n    logLevl: debug")},
    "helm release": {"consul.yaml": format_flux_release("values:\n  global:\n    logLevl: debug")},
    "two layers": {
        "helmfile.yaml": format_helmfile("values:\n  - values.yaml\n  - global: {logLevl: info}"),
        "values.yaml": TYPO,
    },
}


@pytest.mark.parametrize("name", TYPOS)
def test_typo_is_corrected_where_it_is_written(tmp_path, name):
    write_repository(tmp_path, TYPOS[name])
    result = run_chartgen("fix", ".", cwd=tmp_path)
    assert result.returncode == 0, result.stderr
    assert read_tree(tmp_path) == {
        file: text.replace("logLevl", "logLevel").encode() for file, text in TYPOS[name].items()
    }


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (
            format_helm_release('values = [yamlencode({ server = { replicas = "3" } })]'),
            format_helm_release("values = [yamlencode({ server = { replicas = 3 } })]"),
        ),
        (
            format_helm_release("values = [<<EOT\nglobal.logLevel: debug\nui:\n  enabled: true\nEOT\n]"),
            format_helm_release("values = [<<EOT\nglobal:\n  logLevel: debug\nui:\n  enabled: true\nEOT\n]"),
        ),
    ],
    ids=["replace", "move"],
)
def test_values_are_replaced_and_keys_are_moved(tmp_path, before, after):
    write_repository(tmp_path, {"main.tf": before})
    run_chartgen("fix", "main.tf", cwd=tmp_path)
    assert (tmp_path / "main.tf").read_text() == after


REFUSALS = {
    "part of local.common": {
        "main.tf": LOCAL
        + format_helm_release("values = [yamlencode(local.common)]")
        + format_helm_release("values = [yamlencode(local.common)]", chart="vault")
    },
    "type declares the key": {
        "main.tf": MODULE_CALL,
        "consul/main.tf": MODULE.replace("{}", "{\n  type = object({ global = object({ logLevl = string }) })\n}"),
    },
    "another chart also reads": {
        "main.tf": format_helm_release(FILE_VALUES) + format_helm_release(FILE_VALUES, chart="vault"),
        "values.yaml": TYPO,
    },
    "inside a YAML anchor": {"helmfile.yaml": format_helmfile("values:\n  - &common\n    global: {logLevl: debug}")},
    "mixed line endings": {"main.tf": "# mixed\r\n" + format_helm_release(SET_TYPO)},
    "is unknown": {
        "consul.yaml": format_flux_release("valuesFrom: [{kind: Secret, name: x}]\nvalues:\n  global: {logLevl: debug}")
    },
    "unsafe for a running release": {
        "main.tf": format_helm_release('set {\n  name = "global.tls.enable"\n  value = true\n}')
    },
}


@pytest.mark.parametrize("reason", REFUSALS)
def test_uncertain_edit_is_left_to_the_user(tmp_path, reason):
    write_repository(tmp_path, REFUSALS[reason])
    before = read_tree(tmp_path)
    result = run_chartgen("fix", ".", cwd=tmp_path)
    assert (result.returncode, read_tree(tmp_path)) == (1, before)
    assert reason in result.stderr


def test_only_the_given_files_are_edited(tmp_path):
    write_repository(tmp_path, {"main.tf": format_helm_release(FILE_VALUES), "values.yaml": TYPO})
    assert "values.yaml:2: edit by hand" in run_chartgen("fix", "main.tf", cwd=tmp_path).stderr
    assert run_chartgen("fix", "--diff", ".", cwd=tmp_path).returncode == 1
    assert (tmp_path / "values.yaml").read_text() == TYPO


def test_check_counts_the_fixes_of_deployments(tmp_path):
    write_repository(tmp_path, TYPOS["set block"])
    assert "To fix 1 of them, run:\n  chartgen fix main.tf\n" in run_chartgen("check", ".", cwd=tmp_path).stderr


@pytest.mark.parametrize("command", ["fix", "tidy", "migrate"])
def test_other_charts_and_templates_are_not_edited_as_values(tmp_path, command):
    values = "connectInject:\n  replicas: 1\n  logLevl: debug\n"
    consul = format_helm_release('values = [templatefile("consul.yaml", { count = 3 })]')
    vault = format_helm_release(FILE_VALUES, chart="vault")
    template = "connectInject:\n  replicas: 1\nserver:\n  replicas: ${count}\n"
    write_repository(tmp_path, {"main.tf": consul + vault, "values.yaml": values, "consul.yaml": template})
    before = read_tree(tmp_path)
    for paths in (["."], ["values.yaml", "consul.yaml", "main.tf"]):
        assert run_chartgen(command, *paths, cwd=tmp_path).returncode == 0
        assert read_tree(tmp_path) == before


def test_tidy_uses_the_chart_version_and_lower_layers_of_the_deployment(tmp_path):
    files = {
        "helmfile.yaml": format_helmfile("values:\n  - global: {logLevel: debug}\n  - values.yaml"),
        "values.yaml": "global:\n  logLevel: info\nserver:\n  replicas: 1\n",
    }
    write_repository(tmp_path, files)
    run_chartgen("tidy", ".", cwd=tmp_path)
    assert (tmp_path / "values.yaml").read_text() == "global:\n  logLevel: info\n"


def test_only_migrate_with_a_version_converts_what_the_pinned_chart_needs(tmp_path):
    values = "connectInject:\n  enabled: true\ncontroller:\n  enabled: true\n"
    helmfile = format_helmfile("values: [values.yaml]", version="0.49.8")
    write_repository(tmp_path, {"helmfile.yaml": helmfile, "values.yaml": values})
    assert run_chartgen("fix", ".", cwd=tmp_path).returncode == 0
    assert (tmp_path / "values.yaml").read_text() == values
    for arguments in (["migrate"], ["tidy"], ["fix", "--from", "1.4.10"], ["tidy", "--from", "1.4.10"]):
        assert "0 fixed" in run_chartgen(*arguments, ".", cwd=tmp_path).stderr
        assert (tmp_path / "values.yaml").read_text() == values
    converted = run_chartgen("migrate", "--from", "0.49.8", ".", cwd=tmp_path)
    assert converted.returncode == 1
    assert converted.stderr.endswith("until the version at helmfile.yaml:7 is 1.0.0 or later\n\n1 error\n")
    assert "controller" not in (tmp_path / "values.yaml").read_text()


def test_key_in_the_environment_values_of_a_helmfile_is_left_to_the_user(tmp_path):
    files = {
        "helmfile.yaml": "values: [env.yaml]\n---\n" + format_helmfile("values: [values.yaml.gotmpl]"),
        "env.yaml": "chart:\n  global:\n    logLevl: debug\n",
        "values.yaml.gotmpl": "{{ toYaml .Values.chart }}\n",
    }
    write_repository(tmp_path, files)
    assert "env.yaml:3: edit by hand" in run_chartgen("fix", ".", cwd=tmp_path).stderr
    assert read_tree(tmp_path) == {name: text.encode() for name, text in files.items()}
