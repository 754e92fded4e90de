"""HCL syntax trees, from tree-sitter."""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache, cached_property

import tree_sitter
import tree_sitter_hcl

from chartgen.discovery.terraform.text import Location, RedactedTextFile

# tree-sitter parses a template file as the body of a heredoc
_TEMPLATE_START = "template = <<END_OF_CHARTGEN_TEMPLATE\n"
_TEMPLATE_END = "\nEND_OF_CHARTGEN_TEMPLATE\n"


@dataclass(frozen=True)
class _ParserInput:
    """The bytes passed to tree-sitter, for converting byte offsets to character offsets in `document`."""

    document: RedactedTextFile
    data: bytes
    is_ascii: bool
    # the number of characters that were inserted before the document's text
    prefix_length: int

    def to_offset(self, byte: int) -> int:
        return (byte if self.is_ascii else len(self.data[:byte].decode(errors="ignore"))) - self.prefix_length


class HclNode:
    """An HCL syntax node. It wraps a tree-sitter node, omits comments and uses character offsets."""

    def __init__(self, node: tree_sitter.Node, parsed: _ParserInput) -> None:
        self._node, self._input = node, parsed
        self.type = node.type

    @cached_property
    def children(self) -> "list[HclNode]":
        """The child nodes, without comments. A punctuation node's `type` is the punctuation itself."""
        return [HclNode(child, self._input) for child in self._node.children if child.type != "comment"]

    @cached_property
    def location(self) -> Location:
        to_offset = self._input.to_offset
        return Location(self._input.document, to_offset(self._node.start_byte), to_offset(self._node.end_byte))

    @property
    def text(self) -> str:
        return self.location.text

    def select(self, *types: str) -> "list[HclNode]":
        """Return the children of the given types."""
        return [child for child in self.children if child.type in types]

    def unwrap(self) -> "HclNode":
        """Skip single-child wrapper nodes such as `expression`, and return the first node that is not a wrapper."""
        node = self
        while node.type in _WRAPPERS and len(node.children) == 1:
            node = node.children[0]
        return node

    def find_error(self) -> Location | None:
        """Return the location of the first syntax error, if any."""
        if not self._node.has_error:
            return None
        node = self._node
        while not node.is_error and (child := next((child for child in node.children if child.has_error), None)):
            node = child
        document, start, end = HclNode(node, self._input).location
        return Location(document, min(max(start, 0), len(document.text)), end)


_WRAPPERS = frozenset(("expression", "literal_value", "collection_value", "template_expr", "operation", "for_expr"))


@dataclass
class Block:
    """An HCL block, or the top level of a file."""

    type: str
    labels: tuple[str, ...]
    # the block's header: its type and labels
    location: Location
    body: HclNode | None

    @cached_property
    def attributes(self) -> dict[str, HclNode]:
        """The expression of each attribute."""
        nodes = self.body.select("attribute") if self.body else []
        return {node.children[0].text: node.children[-1] for node in nodes}

    @cached_property
    def blocks(self) -> "list[Block]":
        return [_read_block(node) for node in self.body.select("block")] if self.body else []

    @property
    def generated_type(self) -> str:
        """The type of the block, or of the blocks that a `dynamic` block generates."""
        return self.labels[0] if self.type == "dynamic" and self.labels else self.type

    def select(self, block_type: str) -> "Iterator[Block]":
        """Return the nested blocks of a type."""
        return (block for block in self.blocks if block.type == block_type)


class HclSyntaxError(Exception):
    """Raised when a document is not valid HCL."""

    def __init__(self, location: Location) -> None:
        super().__init__(f"{location.document.name} is not valid HCL")
        self.location = location


def parse_file(document: RedactedTextFile) -> Block:
    """Parse a configuration or variables file. Raise `HclSyntaxError` if it is invalid."""
    bodies = _parse_hcl(document, "", "\n").select("body")
    return Block("", (), Location(document, 0, 0), bodies[0] if bodies else None)


def parse_template(document: RedactedTextFile) -> HclNode:
    """Parse a template file as a heredoc. Raise `HclSyntaxError` if it is invalid."""
    body = _parse_hcl(document, _TEMPLATE_START, _TEMPLATE_END).select("body")[0]
    return body.select("attribute")[0].children[-1].unwrap()


def _parse_hcl(document: RedactedTextFile, prefix: str, suffix: str) -> HclNode:
    """Parse a document wrapped in `prefix` and `suffix`. Raise `HclSyntaxError` if it is invalid."""
    text = prefix + document.text + suffix
    data = text.encode(errors="replace")
    root = HclNode(_get_parser().parse(data).root_node, _ParserInput(document, data, text.isascii(), len(prefix)))
    if location := root.find_error():
        raise HclSyntaxError(location)
    return root


@cache
def _get_parser() -> tree_sitter.Parser:
    return tree_sitter.Parser(tree_sitter.Language(tree_sitter_hcl.language()))


def _read_block(node: HclNode) -> Block:
    header, bodies = node.select("identifier", "string_lit"), node.select("body")
    block_type, *labels = (word.text.strip('"') for word in header)
    location = header[0].location._replace(end=header[-1].location.end)
    return Block(block_type, tuple(labels), location, bodies[0] if bodies else None)
