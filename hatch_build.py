"""Precompile the Jinja templates into the wheel, so that `chartgen build` does not compile them at run time."""

import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class PrecompileTemplatesHook(BuildHookInterface):  # type: ignore[type-arg]
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version == "editable":
            return
        sys.path.insert(0, self.root)
        from chartgen.render import environment

        file = Path(self.root, "build", "compiled_templates.py")
        file.parent.mkdir(exist_ok=True)
        file.write_text(environment.compile_templates(), encoding="utf-8")
        build_data["force_include"][str(file)] = "chartgen/_bundle/compiled_templates.py"
