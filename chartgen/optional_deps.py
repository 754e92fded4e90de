"""Optional dependencies (extras), which only some commands need."""

from importlib.util import find_spec

from chartgen.findings.hints import Hint, suggest_command

# for each extra, a module whose presence shows that the extra is installed
_MODULE_BY_EXTRA = {
    "dask": "distributed",
    "helm": "helm_python",
    "kubernetes": "kubernetes_validate",
    "lsp": "pygls",
    "sbom": "cyclonedx",
}


def suggest_installing_extra(extra: str) -> Hint:
    """Return a hint for installing an extra.

    The command also lists the installed extras, because uv would otherwise remove them.
    """
    names = sorted({extra, *(name for name, module in _MODULE_BY_EXTRA.items() if find_spec(module))})
    return suggest_command(f"uv tool install '.[{','.join(names)}]'", "install it from a chartgen checkout: ")
