"""Generate the SVG diagrams in the documentation, which show the components that each example installs."""

from collections.abc import Mapping

from chartgen import compile
from chartgen.diagram.svg import render_svg
from chartgen.network.topology import derive_topology
from chartgen.schema import bundled_paths

# the examples whose diagrams appear in the documentation
_EXAMPLES = ("secure", "gateways", "external-servers")


def generate_files() -> Mapping[str, str]:
    """Return the SVG of each diagram, by its path relative to the project root."""
    diagrams = {}
    for name in _EXAMPLES:
        chart = compile(bundled_paths.ROOT / "examples" / f"{name}.yaml", strict=False)
        title = f"What examples/{name}.yaml installs"
        diagrams[f"docs/diagrams/{name}.svg"] = render_svg(
            derive_topology([data for _, data in chart.objects()]), title=title
        )
    return diagrams
