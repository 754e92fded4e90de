"""`diff --fail-on` fails when a side is empty or invalid."""

import pytest

from tests.support.commands import run_chartgen
from tests.support.repository import write_files

pytestmark = pytest.mark.usefixtures("in_tmp_path")

FILES = {
    "values.yaml": "ui: {enabled: true}\n",
    "empty.yaml": "",
    "null.yaml": "# from yq\n---\nnull\n",
    "defaults.yaml": "{}\n",
    "typo.yaml": "server: {storag: 50Gi}\n",
}


@pytest.mark.parametrize(
    "states",
    ["- values.yaml", "values.yaml -", "empty.yaml values.yaml", "values.yaml null.yaml", "typo.yaml values.yaml"],
)
def test_empty_or_invalid_side_fails_a_gate(states: str) -> None:
    write_files(FILES)
    result = run_chartgen("diff", *states.split(), "--fail-on", "refused")
    assert (result.returncode, "error[cannot-compare]" in result.stderr) == (1, True)


@pytest.mark.parametrize(
    "arguments",
    [
        "- values.yaml",
        "defaults.yaml values.yaml,empty.yaml --fail-on refused",
        "typo.yaml values.yaml --fail-on refused --lenient",
    ],
)
def test_deliberate_comparison_passes(arguments: str) -> None:
    write_files(FILES)
    assert run_chartgen("diff", *arguments.split()).returncode == 0
