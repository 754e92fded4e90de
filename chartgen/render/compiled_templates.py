"""Precompile all templates into one Python module, because Jinja takes a second to compile them.

The wheel contains the module (`hatch_build.py`). In a checkout, it is in `build/` and is regenerated when a template
changes.
"""

import contextlib
import importlib.util
import os
import re
from collections.abc import Callable, Mapping, MutableMapping
from functools import cache
from pathlib import Path
from types import FunctionType
from typing import Any

import jinja2

from chartgen import bundle
from chartgen.schema import bundled_paths

_DIRECTORY = bundled_paths.ROOT if bundle.INSTALLED else bundled_paths.ROOT / "build"
FILE = _DIRECTORY / "compiled_templates.py"


def generate_module(templates: Mapping[str, str]) -> str:
    """Return the module's source. `templates` maps each template name to the Python code that Jinja generated."""
    # imported lazily: the module is rarely generated
    import textwrap

    lines, table = [], []
    for number, (name, code) in enumerate(templates.items()):
        lines.append(f"def template_{number}(environment):")
        *code_lines, debug_info = textwrap.indent(code, "    ").splitlines()
        lines += [*code_lines, _shift_debug_info(debug_info, len(lines)), "    return locals()"]
        table.append(f"    {name!r}: template_{number},")
    return "\n".join([*lines, "TEMPLATES = {", *table, "}", ""])


def _shift_debug_info(debug_info: str, offset: int) -> str:
    """Shift the Python line numbers in Jinja's `debug_info` by `offset`."""
    return re.sub(r"(?<==)\d+", lambda match: str(offset + int(match[0])), debug_info)


class PrecompiledLoader(jinja2.BaseLoader):
    """A Jinja loader for the precompiled templates. `generate` returns new module source if the module is stale."""

    def __init__(self, generate: Callable[[], str]) -> None:
        self.generate = generate

    def load(
        self, environment: jinja2.Environment, name: str, globals: MutableMapping[str, Any] | None = None
    ) -> jinja2.Template:
        function = _load_template_functions(self.generate).get(name)
        if function is None:
            raise jinja2.TemplateNotFound(name)
        # Jinja finds the template for a line of code in the code's globals, so each template needs its own
        namespace: dict[str, Any] = {"__file__": f"{bundled_paths.TEMPLATES}/{name}"}
        namespace.update(FunctionType(function.__code__, namespace)(environment))
        # `globals` is a ChainMap, which is slow to iterate, and Jinja iterates it for each render and import
        return environment.template_class.from_module_dict(environment, namespace, dict(globals or {}))


@cache
def _load_template_functions(generate: Callable[[], str]) -> Mapping[str, FunctionType]:
    """Return the compiled template functions by template name, regenerating the module if it is stale."""
    spec: Any = importlib.util.spec_from_file_location("compiled_templates", FILE)
    loaded_module: Any = importlib.util.module_from_spec(spec)
    mtime = None if bundle.INSTALLED else _find_latest_mtime()
    if mtime is None or (FILE.is_file() and FILE.stat().st_mtime_ns == mtime):
        spec.loader.exec_module(loaded_module)
    else:
        source = generate()
        exec(source, loaded_module.__dict__)
        # a checkout may be read-only
        with contextlib.suppress(OSError):
            _write_module(source, mtime)
    functions: Mapping[str, FunctionType] = loaded_module.TEMPLATES
    return functions


def _find_latest_mtime() -> int:
    """Return the latest modification time of the templates and of the code that compiles them."""
    return max(
        Path(jinja2.__file__).stat().st_mtime_ns,
        _find_latest_tree_mtime(Path(__file__).parent),
        _find_latest_tree_mtime(bundled_paths.TEMPLATES),
    )


def _find_latest_tree_mtime(directory: Path | str) -> int:
    # with pathlib, this would take longer than loading the templates
    mtime = os.stat(directory).st_mtime_ns  # noqa: PTH116
    with os.scandir(directory) as entries:
        for entry in entries:
            if entry.name != "__pycache__":
                mtime = max(mtime, _find_latest_tree_mtime(entry.path) if entry.is_dir() else entry.stat().st_mtime_ns)
    return mtime


def _write_module(source: str, mtime: int) -> None:
    """Write the module atomically with the given modification time, and byte-compile it."""
    # imported lazily: the module is rarely generated
    import py_compile

    temporary = FILE.with_suffix(f".{os.getpid()}")
    FILE.parent.mkdir(exist_ok=True)
    temporary.write_text(source, encoding="utf-8")
    os.utime(temporary, ns=(mtime, mtime))
    temporary.replace(FILE)
    py_compile.compile(str(FILE), doraise=True, invalidation_mode=py_compile.PycInvalidationMode.CHECKED_HASH)
