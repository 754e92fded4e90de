"""The parsed files of a repository's Terraform modules, and the calls between the modules."""

import re
from collections import defaultdict
from dataclasses import dataclass, field
from pathlib import PurePosixPath

from chartgen.discovery.repository import Repository, get_directory
from chartgen.discovery.terraform.syntax import Block, HclNode, HclSyntaxError, parse_file
from chartgen.discovery.terraform.text import RedactedTextFile
from chartgen.findings import Finding, Span

_SUFFIXES = (".tf", ".tofu")
_LOCAL_SOURCE = re.compile(r'"(\.\.?(?:/[^"$]*)?)"')


@dataclass
class ModuleFiles:
    """The declarations of one Terraform module, merged from all files in its directory."""

    directory: str
    # the module's files, with override files last
    names: list[str] = field(default_factory=list)
    # keyed by type and labels, such as `("variable", "name")`
    blocks: dict[tuple[str, ...], Block] = field(default_factory=dict)
    locals: dict[str, HclNode] = field(default_factory=dict)

    def add_file(self, file: Block) -> None:
        """Add a file's declarations. A repeated block overrides the attributes and block types that it sets."""
        for block in file.blocks:
            if block.type == "locals":
                self.locals.update(block.attributes)
                continue
            original = self.blocks.setdefault((block.type, *block.labels), block)
            if original is not block:
                overridden = {nested.generated_type for nested in block.blocks}
                kept = [nested for nested in original.blocks if nested.generated_type not in overridden]
                original.attributes, original.blocks = original.attributes | block.attributes, kept + block.blocks

    def select_blocks(self, *prefix: str) -> list[Block]:
        """Return the blocks whose type and labels, except the last label, equal `prefix`."""
        return [block for key, block in self.blocks.items() if key[:-1] == prefix]


class Configuration:
    """The Terraform files of a repository. Each file is parsed once, when it is first needed."""

    def __init__(self, repository: Repository) -> None:
        self.repository = repository
        self.findings: list[Finding] = []
        self._documents: dict[str, RedactedTextFile] = {}
        self._files: dict[str, Block | None] = {}
        self._modules: dict[str, ModuleFiles] = {}

    def read_document(self, name: str) -> RedactedTextFile | None:
        """Return a file's text, or None if it cannot be read."""
        text = self.repository.read_text(name)
        if text is not None and name not in self._documents:
            self._documents[name] = RedactedTextFile(name, text)
        return self._documents.get(name)

    def parse_hcl_file(self, name: str) -> Block | None:
        """Parse an HCL file. If that fails, record a finding and return None."""
        if name not in self._files:
            self._files[name] = None
            try:
                if document := self.read_document(name):
                    self._files[name] = parse_file(document)
                else:
                    self._report_skipped(f"{name} cannot be read as text", Span(name, 0, 0))
            except HclSyntaxError as error:
                # the line is not shown, because it is unknown whether it holds a secret
                self._report_skipped(str(error), error.location.to_span()._replace(text=""))
        return self._files[name]

    def _report_skipped(self, problem: str, span: Span) -> None:
        message, hint = f"{problem}, so the file's declarations were skipped", "run `terraform validate` for details"
        self.findings.append(Finding("file-skipped", message, "unwise", spans=(span,), hint=hint))

    def load_module(self, directory: str) -> ModuleFiles:
        """Return the declarations in a directory."""
        if directory not in self._modules:
            module = self._modules[directory] = ModuleFiles(directory, self._list_module_files(directory))
            for file in filter(None, map(self.parse_hcl_file, module.names)):
                module.add_file(file)
        return self._modules[directory]

    def _list_module_files(self, directory: str) -> list[str]:
        """Return a module's files, with override files last. OpenTofu reads `x.tofu` instead of `x.tf`."""
        paths = [PurePosixPath(name) for name in self.repository.list_directory(directory) if name.endswith(_SUFFIXES)]
        hidden = {path.with_suffix(".tf") for path in paths if path.suffix == ".tofu"}
        visible = [path for path in paths if path not in hidden and not path.name.startswith(".")]
        return [str(path) for path in sorted(visible, key=lambda path: f"_{path.stem}".endswith("_override"))]

    def find_called_directory(self, directory: str, call: Block) -> str | None:
        """Return the directory of the module that a `module` block calls, or None if it is not in the repository."""
        source = call.attributes.get("source")
        match = _LOCAL_SOURCE.fullmatch(source.text) if source else None
        return self.repository.resolve(directory, match[1]) if match else None

    def find_callers(self) -> dict[str, set[str]]:
        """Map each module that declares a `helm_release`, or calls such a module, to its callers. All are directories."""
        # a text search narrows down which directories need parsing
        candidates = defaultdict(set)
        for name in self.repository.find_files(_SUFFIXES, "module"):
            for match in re.finditer(rf"source\s*=\s*{_LOCAL_SOURCE.pattern}", self.repository.read_text(name) or ""):
                candidates[self.repository.resolve(get_directory(name), match[1])].add(get_directory(name))
        callers: dict[str, set[str]] = {}
        pending = [get_directory(name) for name in self.repository.find_files(_SUFFIXES, "helm_release")]
        while pending:
            directory = pending.pop()
            if directory not in callers:
                others = sorted(candidates[directory] - {directory})
                callers[directory] = {other for other in others if self._is_caller_of(other, directory)}
                pending += sorted(callers[directory])
        return callers

    def _is_caller_of(self, caller: str, directory: str) -> bool:
        calls = self.load_module(caller).select_blocks("module")
        return any(self.find_called_directory(caller, call) == directory for call in calls)
