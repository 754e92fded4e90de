"""Recognize the charts that chartgen compiled."""

from pathlib import Path


def is_compiled_by_chartgen(chart_yaml: str) -> bool:
    """Return whether any version of chartgen compiled the chart with this Chart.yaml."""
    # the first versions wrote no annotations
    return "chartgen/name" in chart_yaml or "compiled from values by chartgen" in chart_yaml


def is_compiled_chart(directory: Path) -> bool:
    """Return whether a directory contains a chart that chartgen compiled."""
    file = directory / "Chart.yaml"
    return file.is_file() and is_compiled_by_chartgen(file.read_text(encoding="utf-8", errors="replace"))


def is_chart_argument(path: str) -> bool:
    """Return whether a path is a chart archive or the directory of a compiled chart."""
    return path.endswith((".tgz", ".tar.gz")) or (path != "" and is_compiled_chart(Path(path)))
