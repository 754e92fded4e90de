"""The language server describes secrets without quoting them."""

from pathlib import Path

from chartgen.lsp import analysis, configuration, hover, outline
from chartgen.lsp import diagnostics as findings
from chartgen.lsp.text import DocumentText

VALUES = """\
server:
  extraEnvironmentVars:
    CONSUL_HTTP_TOKEN: Zq7token
  extraConfig: '{"encrypt": "Zq7gossip"}'
client:
  join: ["provider=aws secret_access_key=Zq7join"]
"""


def test_diagnostics_hover_and_outline_have_no_secret(tmp_path: Path) -> None:
    place = configuration.find_project_context(tmp_path / "values.yaml", [tmp_path])
    result = analysis.analyze_document(DocumentText(VALUES), place, configuration.ClientSettings(files="all"))

    diagnostics = findings.list_diagnostics(result)
    assert {"secret-in-values", "token-in-extra-config"} <= {diagnostic.code for diagnostic in diagnostics}
    assert "Zq7" not in repr(diagnostics)
    for answer in (
        hover.describe_key_at(result, 2, 4)[0],
        hover.describe_key_at(result, 4, 4)[0],
        repr(outline.list_symbols(result)),
    ):
        assert "characters)" in answer
        assert "Zq7" not in answer
