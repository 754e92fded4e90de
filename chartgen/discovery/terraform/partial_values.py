"""Lists and maps that are only partly known, such as `merge(local.defaults, var.extra)`.

Such a collection is unknown, so most expressions cannot use it. It keeps its known parts for the expressions and
arguments that can, so that their keys are still checked.
"""

from collections.abc import Iterable, Sequence

from chartgen.discovery.terraform.text import Location
from chartgen.discovery.terraform.value import Entry, Opaque, Value, make_unknown

# sorts after every real key
_LAST_KEY = "\U0010ffff"


def mark_as_possible(value: Value, reason: str) -> Value:
    """Return an item or map value that may be absent or replaced for `reason`. Without a reason, return `value`."""
    if not reason or get_possible_value(value):
        return value
    return Value(Opaque(reason, possible=value), value.location)


def get_possible_value(value: Value) -> Value | None:
    """Return the value that `mark_as_possible` wrapped, or None for any other value."""
    return value.data.possible if isinstance(value.data, Opaque) else None


def list_partial_entries(value: Value) -> Sequence[Entry]:
    """Return the entries of a map, where an entry with an unknown key stands for any number of entries."""
    if not isinstance(value.data, Opaque) or value.is_error:
        return [*value.as_map().values()]
    unknown = make_unknown(value.reason, value.location)
    return value.data.entries or [Entry(unknown, unknown)]


def merge_entries(entries: Sequence[Entry], location: Location) -> Value:
    """Return the map in which later entries replace earlier ones. It is partly known if any key may be absent."""
    kept: list[Entry] = []
    certain_keys: set[str] = set()
    # why a later entry may replace the entries of a key, or of any key
    reasons: dict[str, str] = {}
    any_key_reason = ""
    for key, value in reversed(entries):
        if key.reason:
            kept.append(Entry(key, value))
            any_key_reason = key.reason
        elif (name := key.as_string()) not in certain_keys:
            kept.append(Entry(key, mark_as_possible(value, reasons.get(name, any_key_reason))))
            if get_possible_value(value):
                reasons[name] = value.reason
            else:
                certain_keys.add(name)
    if reason := next(iter(reasons.values()), any_key_reason):
        return Value(Opaque(reason, entries=tuple(reversed(kept))), location)
    return Value({entry.key.as_string(): entry for entry in reversed(kept)}, location)


def iter_possible_entries(collection: Value) -> Iterable[tuple[Entry, str]]:
    """Yield (entry, why it may be absent or "") for a loop. Raise `NotKnownError` if no part is known."""
    data = collection.data
    if not isinstance(data, Opaque) or not (data.items or data.entries):
        yield from ((entry, "") for entry in collection.as_entries())
        return
    index = make_unknown(data.reason, collection.location)
    for key, value in (*data.entries, *(Entry(index, item) for item in data.items)):
        possible = get_possible_value(value)
        yield Entry(key, possible or value), value.reason if possible or data.items else key.reason


def flatten_partial_maps(value: Value, reason: str = "") -> Value:
    """Convert each partly known map to a map for encoding, with one unknown key in place of the unknown entries.

    If `reason` is set, the value may be replaced: its keys are kept, and all else becomes unknown.
    """
    if possible := get_possible_value(value):
        return flatten_partial_maps(possible, value.reason)
    if isinstance(value.data, list) and not reason:
        return value.map_children(flatten_partial_maps)
    if not (isinstance(value.data, dict) or (isinstance(value.data, Opaque) and value.data.entries)):
        return make_unknown(reason, value.location) if reason else value
    entries = {
        _LAST_KEY if key.reason else key.as_string(): Entry(key, flatten_partial_maps(item, reason or key.reason))
        for key, item in list_partial_entries(value)
    }
    if reason or _LAST_KEY in entries:
        unknown = make_unknown(reason or value.reason, value.location)
        entries[_LAST_KEY] = Entry(unknown, unknown)
    return Value(entries, value.location)
