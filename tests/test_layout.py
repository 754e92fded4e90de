"""The layout of the test suite."""

import ast

from tests.support.paths import ROOT, TESTS


def test_no_module_imports_a_test_module() -> None:
    """Shared helpers belong in tests/support or in a conftest.py."""
    violations = []
    for path in [*TESTS.glob("*.py"), *TESTS.glob("*/*.py")]:
        for node in ast.parse(path.read_text(encoding="utf-8")).body:
            if isinstance(node, ast.Import | ast.ImportFrom):
                names = [f"{getattr(node, 'module', '')}.{alias.name}" for alias in node.names]
                violations += [f"{path.relative_to(ROOT)}: {name}" for name in names if ".test_" in name]
    assert violations == []


def test_every_package_has_a_test_directory() -> None:
    packages = [path.parent.name for path in (ROOT / "chartgen").glob("*/__init__.py")]
    assert packages
    assert [name for name in packages if not any((TESTS / name).glob("test_*.py"))] == []
