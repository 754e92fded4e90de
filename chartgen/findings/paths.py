"""Key paths and their dotted notation."""

KeyPath = tuple[str | int, ...]


def format_path(path: KeyPath) -> str:
    """Format a key path: `("server", "ports", 0)` becomes `server.ports[0]`. Very long keys are truncated."""
    text = ""
    for part in path:
        if isinstance(part, str):
            part = truncate_text(part)
        if isinstance(part, int):
            text += f"[{part}]"
        elif "." in part or not part:
            text += f'["{part}"]'
        else:
            text += f".{part}" if text else part
    return text


def truncate_text(text: str, limit: int = 400) -> str:
    """Truncate a string to `limit` characters, ending with an ellipsis if it was longer."""
    return text if len(text) <= limit else text[: limit - 1] + "…"
