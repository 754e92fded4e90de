"""Layers from the strings in a release's `values`.

Text that an unknown condition or loop guards is parsed once for each branch. What a branch changes is unknown, but its
keys keep their locations and can still be checked.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence

from chartgen.discovery.deployment import Layer, Unknown
from chartgen.discovery.layers import build_unknown_layer, parse_text_layer, read_file_layer
from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform.partial_values import get_possible_value
from chartgen.discovery.terraform.text import Guard, Text
from chartgen.discovery.terraform.value import Value, find_whole_file
from chartgen.findings import KeyPath, Span, has_errors
from chartgen.values import tree

# text with more branches is unknown as a whole
MAX_BRANCHES = 60


def build_values_layer(repository: Repository, value: Value) -> Layer:
    """Return the layer for one item of a `helm_release`'s `values` list."""
    span = value.location.to_span()
    if (possible := get_possible_value(value)) and isinstance(possible.data, Text):
        return _parse_branches(possible.data.with_guard(Guard(value.location, False, value.reason)), span)
    if not isinstance(value.data, Text):
        return build_unknown_layer(span, value.reason or "the item is not a string")
    if find_whole_file(value) and repository.is_file(span.source):
        return read_file_layer(repository, span.source, span)
    if any(piece.guards for piece in value.data.pieces):
        return _parse_branches(value.data, span)
    return parse_text_layer(span.source, value.data.to_segments())


def _parse_branches(text: Text, span: Span) -> Layer:
    """Parse YAML with conditional branches into a layer in which the values set by any branch are unknown."""
    branches = list(dict.fromkeys(piece.guards for piece in text.pieces if piece.guards))
    if len(branches) > MAX_BRANCHES:
        return build_unknown_layer(span, text.reason)

    def parse_variant(taken: Collection[Guard]) -> Layer:
        pieces = tuple(piece for piece in text.pieces if piece.guards.issubset(taken))
        layer = parse_text_layer(span.source, Text(pieces).to_segments())
        # this combination of branches may never occur
        return build_unknown_layer(span, text.reason) if has_errors(layer.findings) else layer

    base, variants = parse_variant(()), [parse_variant(guards) for guards in branches]
    all_guards = frozenset().union(*branches)
    extremes = [parse_variant({guard for guard in all_guards if guard.is_else == is_else}) for is_else in (False, True)]
    if _has_branch_dependent_nesting([base, *variants, *extremes]):
        return build_unknown_layer(span, text.reason)
    for guards, variant in zip(branches, variants, strict=True):
        base = _add_branch(base, variant, min(guard.reason for guard in guards))
    return base


def _has_branch_dependent_nesting(variants: Sequence[Layer]) -> bool:
    """Return whether the parent of any key depends on which branches are taken."""
    first_paths: dict[Span, set[KeyPath]] = {}
    for variant in variants:
        # a key in a loop has several paths
        paths: dict[Span, set[KeyPath]] = defaultdict(set)
        for path, span in variant.source.spans.items():
            paths[span].add(tuple(key for key in path if isinstance(key, str)))
        if any(first_paths.setdefault(span, found).isdisjoint(found) for span, found in paths.items()):
            return True
    return False


def _add_branch(base: Layer, variant: Layer, reason: str) -> Layer:
    """Return `base` with each value that differs in `variant` marked as unknown."""
    data, unknown = base.source.data, {entry.path: entry for entry in base.unknown}
    for entry in (*variant.unknown, *_iter_condition_dependent_values(data, variant, reason, unknown)):
        unknown.setdefault(entry.path, entry)
        for path in tree.iter_ancestors(entry.path):
            # without its branch, the parent of a guarded key is null
            if not isinstance(tree.get_value(data, path), Mapping):
                data = tree.remove_value(data, path)
    source = base.source._replace(
        data=data,
        spans={**variant.source.spans, **base.source.spans},
        value_spans={**variant.source.value_spans, **base.source.value_spans},
    )
    return base._replace(source=source, unknown=tuple(unknown.values()))


def _iter_condition_dependent_values(
    data: object, variant: Layer, reason: str, unknown: Collection[KeyPath]
) -> Iterator[Unknown]:
    """Yield an `Unknown` for each value in `variant` that differs from `data` and is not already unknown."""
    paths = (*unknown, *(entry.path for entry in variant.unknown))
    parents = {parent for path in paths for parent in tree.iter_ancestors(path)}
    for path, value in tree.collect_leaves(variant.source.data).items():
        is_same = tree.has_path(data, path) and tree.is_identical(tree.get_value(data, path), value)
        if path and not is_same and path not in parents:
            yield Unknown(path, variant.source.value_spans.get(path) or variant.source.spans[path], reason)
