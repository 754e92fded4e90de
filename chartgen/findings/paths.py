"""Key paths and their dotted notation."""

Path = tuple[str | int, ...]


def dotted(path: Path) -> str:
    """Format a key path: `("server", "ports", 0)` becomes `server.ports[0]`. Very long keys are truncated."""
    text = ""
    for part in path:
        if isinstance(part, str):
            part = shortened(part)
        if isinstance(part, int):
            text += f"[{part}]"
        elif "." in part or not part:
            text += f'["{part}"]'
        else:
            text += f".{part}" if text else part
    return text


def shortened(text: str, most: int = 400) -> str:
    """Truncate a string to `most` characters, ending with an ellipsis if it was longer."""
    return text if len(text) <= most else text[: most - 1] + "…"
