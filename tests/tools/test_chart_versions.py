"""Recording official charts in the table of versions."""

import subprocess
from pathlib import Path

from tools import chart_versions

TEMPLATE = """\
{{/* .Values.mentioned */}}
{{- if .Values.rejected }}{{ fail "no" }}{{ end }}
a: {{ tpl .Values.server.affinity . }}
b: {{ .Values.server.hidden }}
"""


def test_tag_of_a_clone_is_recorded(tmp_path: Path) -> None:
    chart = tmp_path / "charts" / "consul"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{name: consul, version: 1.0.0-dev, appVersion: 1.14.0}")
    (chart / "values.yaml").write_text("server: {affinity: null}")
    (chart / "templates" / "server.yaml").write_text(TEMPLATE)
    git = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "-C", str(tmp_path)]
    for arguments in ("init", "add .", "commit -m chart", "tag v1.0.0", "tag v1.0.0-rc1"):
        subprocess.run([*git, *arguments.split()], check=True, capture_output=True)

    charts = [*chart_versions.read_charts(tmp_path)]

    defaults = {"server": {}, "server.affinity": None}
    assert charts == [("1.0.0", "1.14.0", defaults, {"server.hidden": True}, {"server.affinity": True})]
    assert chart_versions.parse_chart_versions(chart_versions.format_chart_versions(charts)) == charts
