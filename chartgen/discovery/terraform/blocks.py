"""Expansion of blocks: `count`, `for_each` and `dynamic`."""

import json
from collections.abc import Iterator
from typing import NamedTuple

from chartgen.discovery.terraform.expressions import evaluate_expression
from chartgen.discovery.terraform.partial_values import iter_possible_entries
from chartgen.discovery.terraform.scope import Scope
from chartgen.discovery.terraform.syntax import Block, HclNode
from chartgen.discovery.terraform.value import Entry, NotKnownError, Opaque, SetItems, Value, make_object, make_unknown

# a block with more instances is treated as if their number were unknown
MAX_INSTANCES = 500


class BlockInstance(NamedTuple):
    """One instance of a block that may have `count` or `for_each`."""

    scope: Scope
    # the `count` index or `for_each` key, if any
    key: int | str | None = None
    # if set, why the instances are unknown; this instance then represents all instances
    reason: str = ""

    @property
    def suffix(self) -> str:
        """The end of the instance's address, such as `["eu"]`."""
        return "" if self.key is None else f"[{json.dumps(self.key, ensure_ascii=False)}]"


def expand_instances(block: Block, scope: Scope) -> list[BlockInstance]:
    """Return the instances of a resource or module call."""
    if "for_each" in block.attributes:
        return _expand_for_each(block.attributes["for_each"], "each", scope)
    if "count" not in block.attributes:
        return [BlockInstance(scope)]
    count = evaluate_expression(block.attributes["count"], scope)

    def bind_index(index: Value) -> Scope:
        return scope.bind_names({"count": make_object({"index": index}, count.location)})

    try:
        number = _enforce_instance_limit(int(count.as_number()))
    except NotKnownError as error:
        return [BlockInstance(bind_index(make_unknown(str(error), count.location)), reason=str(error))]
    return [BlockInstance(bind_index(Value(index, count.location)), index) for index in range(number)]


def expand_nested_blocks(parent: Block, block_type: str, scope: Scope) -> Iterator[tuple[Block, BlockInstance]]:
    """Yield the nested blocks of a type in order, including those that `dynamic` blocks generate."""
    for block in parent.blocks:
        if block.type == block_type:
            yield block, BlockInstance(scope)
        elif block.generated_type == block_type and "for_each" in block.attributes:
            iterator = block.attributes["iterator"].text if "iterator" in block.attributes else block_type
            for instance in _expand_for_each(block.attributes["for_each"], iterator, scope, is_dynamic=True):
                yield from ((content, instance) for content in block.select("content"))


def _expand_for_each(
    expression: HclNode, iterator: str, scope: Scope, *, is_dynamic: bool = False
) -> list[BlockInstance]:
    """Return an instance for each entry of a `for_each` collection, or one instance if it is unknown."""
    collection = evaluate_expression(expression, scope)

    def bind_entry(entry: Entry) -> Scope:
        return scope.bind_names({iterator: make_object(entry._asdict(), collection.location)})

    try:
        entries = collection.as_entries()
        _enforce_instance_limit(len(entries))
    except NotKnownError as error:
        unknown = make_unknown(str(error), expression.location)
        if is_dynamic and isinstance(collection.data, Opaque) and 0 < len(collection.children) <= MAX_INSTANCES:
            # a partly known collection, such as `concat(local.defaults, var.extra)`
            return [BlockInstance(bind_entry(entry), reason=why) for entry, why in iter_possible_entries(collection)]
        return [BlockInstance(bind_entry(Entry(unknown, unknown)), reason=str(error))]
    is_keyed = isinstance(collection.data, dict | SetItems)
    keys = [entry.key.as_plain() if is_keyed else None for entry in entries]
    return [
        BlockInstance(bind_entry(entry), key if isinstance(key, str) else None)
        for key, entry in zip(keys, entries, strict=True)
    ]


def _enforce_instance_limit(count: int) -> int:
    if count > MAX_INSTANCES:
        raise NotKnownError("the block has too many instances to evaluate")
    return count
