"""`chartgen tidy` removes only redundant values and preserves the rest byte for byte."""

from pathlib import Path
from typing import Any

import pytest

import chartgen
from chartgen import bundle, schema, values
from chartgen.rewrite import tidy
from chartgen.values import merging, source, tree
from tests.support import compiled
from tests.support.paths import TESTS

CASES = TESTS / "cases"
FILES = [
    *compiled.EXAMPLES,
    *compiled.SETS,
    *sorted((CASES / "accepted").glob("*.yaml")),
    *sorted((CASES / "migrated").glob("*/*.yaml")),
]


def get_effective_values(text: str) -> dict[str, Any]:
    read = source.read_text(text, "v.yaml")
    return schema.fill_removed_defaults(merging.apply_defaults(values.merge_sources([read]), schema.load_defaults()))


@pytest.mark.slow
@pytest.mark.parametrize("ordered", [False, True], ids=["dropped", "sorted"])
@pytest.mark.parametrize("file", FILES, ids=lambda path: f"{path.parent.name}-{path.stem}")
def test_effective_values_are_unchanged(file: Path, ordered: bool) -> None:
    text = file.read_text(encoding="utf-8")
    after, _, _ = tidy.tidy_values_text(text, file.name, ordered=ordered)
    assert tree.is_identical(get_effective_values(after), get_effective_values(text))
    again, done, _ = tidy.tidy_values_text(after, file.name, ordered=ordered)
    assert (again, done) == (after, [])
    # lines only go, unless several values stand in one
    assert ordered or is_subset_of_lines(after, text)


def is_subset_of_lines(after: str, before: str) -> bool:
    """Return whether `after` is `before` with some lines, or some values within a line, removed."""
    lines = iter(before.splitlines())
    return all(any(line == other or ("{" in other and "{" in line) for other in lines) for line in after.splitlines())


def test_full_copy_of_the_defaults_becomes_empty() -> None:
    after, done, left = tidy.tidy_values_text(
        bundle.read_bundled_file("schema/values.yaml").decode(), "values.yaml", since="2.1.1"
    )
    assert source.read_text(after, "v.yaml").data == {}
    assert len(done) > 10 and left == ()


def test_full_copy_keeps_its_one_change() -> None:
    text = bundle.read_bundled_file("schema/values.yaml").decode()
    changed = text.replace("\n  replicas: 1\n", "\n  replicas: 3\n", 1)
    assert changed != text
    after, _, _ = tidy.tidy_values_text(changed, "values.yaml", since="2.1.1")
    assert source.read_text(after, "v.yaml").data == {"server": {"replicas": 3}}


COMMENTS = """\
# about the file

# about the servers
server:
  # about what goes
  replicas: 1 # beside what goes

  # apart from all

  # about what stays
  storage: 20Gi # beside what stays
  # at the end of the servers

# at the end of the file
"""


def test_only_comments_on_removed_values_are_removed() -> None:
    after, _, _ = tidy.tidy_values_text(COMMENTS, "values.yaml", since="2.1.1")
    gone = [line.strip() for line in COMMENTS.splitlines() if line not in after.splitlines()]
    assert gone == ["# about what goes", "replicas: 1 # beside what goes"]


def test_sections_move_with_the_comments_above_them() -> None:
    text = "# about the file\n\n# about the UI\nui: {enabled: false}\n# about the servers\nserver:\n  replicas: 3\n"
    after, _, _ = tidy.tidy_values_text(text, "values.yaml", ordered=True)
    assert after == (
        "# about the file\n\n# about the servers\nserver:\n  replicas: 3\n# about the UI\nui: {enabled: false}\n"
    )


def test_lower_layers_replace_the_defaults() -> None:
    below = [source.read_text("server:\n  replicas: 3\n", "base.yaml")]
    after, _, _ = tidy.tidy_values_text("server:\n  replicas: 3\n  storage: 10Gi\n", "v.yaml", below)
    assert after.strip() == ""
    after, done, _ = tidy.tidy_values_text("server:\n  replicas: 1\n", "v.yaml", below)
    assert (after, done) == ("server:\n  replicas: 1\n", [])


@pytest.mark.parametrize(
    "text",
    [
        "server:\n  replicas: &n 1\nclient:\n  grpc: true\ndns:\n  proxy:\n    replicas: *n\nui:\n  enabled: false\nconnectInject:\n  replicas: *n\n  enabled: true\nmeshGateway:\n  replicas: 2\n",
        "x-r: &r {replicas: 1}\nserver:\n  <<: *r\n  storage: 5Gi\n",
        "? server\n: replicas: 1\n",
        "{server: {replicas: 1, storage: 20Gi}}\n",
        "server:\r\n  replicas: 1\r\n  storage: 20Gi\r\n",
        "\ufeffserver:\n  replicas: 1\n  storage: 20Gi\n",
        "server: {replicas: 1}\nclient: {}\nui:\n  metrics: {}\n",
        "server:\n  replicas: 1.0\n  connect: 'true'\n",
        "server:\n  extraConfig: |\n    {}\n  affinity: |\n    a: b\n",
        "",
    ],
)
def test_unusual_yaml_keeps_its_values(text: str) -> None:
    after, _, _ = tidy.tidy_values_text(text, "values.yaml", ordered=True)
    assert tree.is_identical(get_effective_values(after), get_effective_values(text))


@pytest.mark.slow
@pytest.mark.parametrize("example", compiled.EXAMPLES[:4], ids=lambda path: path.stem)
def test_tidied_values_build_an_identical_chart(example: Path, tmp_path: Path) -> None:
    after, _, _ = tidy.tidy_values_text(example.read_text(encoding="utf-8"), example.name, ordered=True)
    (tmp_path / example.name).write_text(after, encoding="utf-8")
    assert chartgen.compile(tmp_path / example.name).archive() == compiled.get_chart(example).archive()


def test_sections_after_a_byte_order_mark_are_sorted() -> None:
    first, second = "global:\n  name: mesh\n", "ui:\n  enabled: false\n"
    text, _, _ = tidy.tidy_values_text(f"\ufeff{second}{first}", "values.yaml", ordered=True)
    assert text == f"\ufeff{first}{second}"
