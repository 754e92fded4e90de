"""One run of Terraform in a root module: its working directory, variables files, and functions that read files."""

import posixpath
import re
from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path

from chartgen.discovery.terraform import encoding
from chartgen.discovery.terraform.configuration import Configuration
from chartgen.discovery.terraform.expressions import evaluate_expression
from chartgen.discovery.terraform.functions import FUNCTIONS
from chartgen.discovery.terraform.scope import EvaluationBudget, Function, Scope
from chartgen.discovery.terraform.syntax import HclSyntaxError, parse_template
from chartgen.discovery.terraform.templates import render_template_file
from chartgen.discovery.terraform.text import Location, RedactedTextFile
from chartgen.discovery.terraform.value import NotKnownError, Value, find_whole_file, make_set, make_string


@dataclass
class FileReads:
    """The files that an evaluation read, and the location of each reference to a missing file."""

    files: set[str] = field(default_factory=set)
    missing: dict[str, Location] = field(default_factory=dict)

    def update(self, other: "FileReads") -> None:
        self.files |= other.files
        self.missing |= other.missing


class Workspace:
    """The state shared by a root module and all modules that it calls. Paths are relative to `directory`."""

    def __init__(self, configuration: Configuration, directory: str) -> None:
        self.configuration, self.directory = configuration, directory
        self.budget, self.reads = EvaluationBudget(), FileReads()
        self._results: dict[Hashable, tuple[Value, FileReads]] = {}
        # the files that `fileexists` has tested
        self._optional_files: set[str] = set()
        functions: dict[str, Function] = {
            **FUNCTIONS,
            "abspath": self._call_abspath,
            "file": self.read_file,
            "fileexists": self._call_fileexists,
            "fileset": self._call_fileset,
            "templatefile": lambda call, path, names: self.render_template(self.read_file(call, path), names),
            "templatestring": lambda _, template, names: self.render_template(template, names),
        }
        # the scope of an expression that cannot refer to a module's names
        self.scope = Scope(_reject_name, functions, self.budget)

    def start_release(self) -> None:
        """Reset the evaluation budget and the record of files read, before evaluating the next release."""
        self.budget.renew()
        self.reads = FileReads()

    def evaluate_once(self, key: Hashable, compute: Callable[[], Value]) -> Value:
        """Return the cached result of `compute` for `key`. Even on a cache hit, add the files that it read to `reads`."""
        if key not in self._results:
            outer, self.reads = self.reads, FileReads()
            try:
                self._results[key] = (compute(), self.reads)
            finally:
                self.reads = outer
        value, reads = self._results[key]
        self.reads.update(reads)
        return value

    @cached_property
    def variables_files(self) -> list[str]:
        """The `.tfvars` files that Terraform loads automatically, from highest to lowest precedence."""
        names = self.configuration.repository.list_directory(self.directory)
        standard = [name for name in names if Path(name).name in ("terraform.tfvars", "terraform.tfvars.json")]
        automatic = [name for name in names if name.endswith((".auto.tfvars", ".auto.tfvars.json"))]
        return [*standard, *automatic][::-1]

    def find_assignment(self, variable: str) -> Value | None:
        """Return a variable's value from the automatically loaded `.tfvars` files, or None if no file sets it."""
        for name in self.variables_files:
            self.reads.files.add(name)
            if name.endswith(".json") and (document := self.configuration.read_document(name)):
                text = _make_file_value(document)
                if entry := encoding.decode_yaml_or_json(text.location, text).as_map().get(variable):
                    return entry.value
            elif (file := self.configuration.parse_hcl_file(name)) is None:
                raise NotKnownError(f"{name} cannot be read")
            elif variable in file.attributes:
                return evaluate_expression(file.attributes[variable], self.scope)
        return None

    def read_file(self, call: Location, path: Value) -> Value:
        """Evaluate `file(path)`."""
        name = self._resolve_path(path)
        if not self.configuration.repository.is_file(name):
            if name not in self._optional_files:
                self.reads.missing[name] = call
            raise NotKnownError(f"{name} does not exist")
        if (document := self.configuration.read_document(name)) is None:
            raise NotKnownError(f"{name} cannot be read as text")
        self.reads.files.add(name)
        return _make_file_value(document)

    def render_template(self, template: Value, names: Value) -> Value:
        """Render a string as a template with the variables in the map `names`."""
        text = template.as_string()
        if (document := find_whole_file(template)) is not None:
            return self._render_document(document, names)
        document = RedactedTextFile(template.location.document.name, text)
        rendered = self._render_document(document, names)
        return Value(rendered.as_text().relocate(document, template.as_text()), template.location)

    def _render_document(self, document: RedactedTextFile, names: Value) -> Value:
        try:
            node = parse_template(document)
        except HclSyntaxError:
            raise NotKnownError(f"{document.name} is not a valid template") from None

        def resolve_variable(name: str, location: Location) -> Value:
            entry = names.as_map().get(name)
            return entry.value if entry else _reject_name(name, location)

        self.budget.spend_steps(len(document.text) // 100)
        return render_template_file(
            node, Scope(resolve_variable, self.scope.functions, self.budget), evaluate_expression
        )

    def _call_fileexists(self, call: Location, path: Value) -> Value:
        """Evaluate `fileexists(path)`. Raise `NotKnownError` for a missing file, which may exist when Terraform runs."""
        name = self._resolve_path(path)
        if not self.configuration.repository.is_file(name):
            self._optional_files.add(name)
            raise NotKnownError(f"{name} is not in the repository, but may exist when Terraform runs")
        return Value(True, call)

    def _call_fileset(self, call: Location, path: Value, pattern: Value) -> Value:
        """Evaluate `fileset(path, pattern)`. Raise `NotKnownError` if nothing matches, as for `fileexists`."""
        directory, repository = self._resolve_path(path), self.configuration.repository
        if re.search(r"[\[{\\]", pattern.as_string()):
            raise NotKnownError("chartgen does not evaluate this fileset() pattern")
        names = repository.find_glob_matches(repository.normalize(Path(directory, pattern.as_string())))
        if not names:
            raise NotKnownError(f"no file in the repository matches {pattern.as_string()}")
        return make_set((make_string(posixpath.relpath(name, directory), call) for name in names), call)

    def _call_abspath(self, _call: Location, path: Value) -> Value:
        return make_string(Path(self._resolve_path(path)).absolute().as_posix(), path.location)

    def _resolve_path(self, path: Value) -> str:
        is_in_home = path.as_string().startswith("~")
        name = None if is_in_home else self.configuration.repository.resolve(self.directory, path.as_string())
        if name is None:
            raise NotKnownError("the file is outside the repository")
        return name


def _make_file_value(document: RedactedTextFile) -> Value:
    return make_string(document.text, Location(document, 0, len(document.text)))


def _reject_name(name: str, _location: Location) -> Value:
    raise NotKnownError(f"{name} is not defined")
