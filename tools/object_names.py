"""Generate `schema/object_names.json`, which lists the object names that a gateway's name could collide with."""

import json
import re

from chartgen.schema import bundled_paths

# the macros that begin an object, and objects that begin without one
_NAME = re.compile(
    r'\b(?:metadata|service_account|role|binding)\("([a-z-]+)"|^  name: \{\{ name\("([a-z-]+)"\)', re.MULTILINE
)


def generate_files() -> dict[str, str]:
    """Return the content of `schema/object_names.json`, keyed by that path.

    Templates are named after the kind of their objects. Only the kinds that gateways also have are scanned.
    """
    kinds = {file.name for file in (bundled_paths.TEMPLATES / "ingress-gateways").glob("*.j2")}
    templates = [
        file.read_text(encoding="utf-8") for file in bundled_paths.TEMPLATES.glob("*/*.j2") if file.name in kinds
    ]
    names = {macro_name or inline_name for template in templates for macro_name, inline_name in _NAME.findall(template)}
    return {"schema/object_names.json": json.dumps(sorted(names), indent=1) + "\n"}
