"""The import rules between packages, including imports inside functions."""

import ast
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

from tests.support.paths import ROOT

PACKAGE = ROOT / "chartgen"
# from the bottom up: each layer may import lower layers and packages in its own row
STAGES = (
    ("bundle", "findings", "optional_deps", "version"),
    ("diagnostics", "secrets"),
    ("values",),
    ("gotemplate", "schema"),
    ("validation",),
    ("discovery",),
    ("kubernetes",),
    ("target",),
    ("rules",),
    ("render", "impact", "network"),
    ("report",),
    ("diagram",),
    ("transforms",),
    ("manifests", "mesh"),
    ("chart",),
    ("compiler",),
    ("api", "diff"),
    ("publishing",),
    ("project",),
    ("preflight",),
    ("rewrite", "explain", "runbooks"),
    ("lsp", "adoption"),
    ("cli",),
    ("__main__",),
)
# the public API is above all layers, and no module imports it
ABOVE = ("__init__",)


def list_modules() -> dict[str, Path]:
    """Return each module's path by its name within chartgen. A package is its `__init__`."""
    found = {}
    for path in PACKAGE.rglob("*.py"):
        parts = path.relative_to(PACKAGE).with_suffix("").parts
        found[".".join(parts[:-1] if parts[-1] == "__init__" and len(parts) > 1 else parts)] = path
    return found


MODULES = list_modules()


def list_imports(path: Path) -> set[str]:
    """Return the chartgen modules that a file imports, including imports for type checking."""
    found = set()
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if isinstance(node, ast.Import):
            assert not [name for name in node.names if name.name.startswith("chartgen")], path
        elif isinstance(node, ast.ImportFrom):
            # relative imports would escape this test
            assert node.level == 0, path
            package = node.module or ""
            if package == "chartgen" or package.startswith("chartgen."):
                below = package.removeprefix("chartgen").removeprefix(".")
                for name in node.names:
                    inner = f"{below}.{name.name}" if below else name.name
                    found.add(inner if inner in MODULES else below or "__init__")
    return found


IMPORTS = {name: list_imports(path) for name, path in MODULES.items()}


def get_layer(module: str) -> int:
    first = module.partition(".")[0]
    return next(place for place, row in enumerate((*STAGES, ABOVE)) if first in row)


def test_each_module_belongs_to_a_layer() -> None:
    assert len(MODULES) > 60
    known = {name for row in (*STAGES, ABOVE) for name in row}
    assert {name.partition(".")[0] for name in MODULES} - known == set()


def test_imports_point_downward() -> None:
    upwards = {
        (module, other)
        for module, others in IMPORTS.items()
        for other in others
        if get_layer(other) > get_layer(module)
    }
    assert upwards == set()


@pytest.mark.parametrize("name", ABOVE)
def test_top_level_package_is_not_imported(name: str) -> None:
    importers = {
        module for module, others in IMPORTS.items() if any(other.partition(".")[0] == name for other in others)
    }
    assert importers == set()


def test_imports_have_no_cycles() -> None:
    """TopologicalSorter raises CycleError with the modules of a cycle."""
    assert len(list(TopologicalSorter(IMPORTS).static_order())) == len(MODULES)
