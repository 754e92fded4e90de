"""Module instances, and the names that their expressions refer to: variables, locals, resources and module outputs."""

import os
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from chartgen.discovery.terraform.blocks import BlockInstance, expand_instances
from chartgen.discovery.terraform.expressions import evaluate_expression
from chartgen.discovery.terraform.resources import read_resource_attribute
from chartgen.discovery.terraform.scope import Scope
from chartgen.discovery.terraform.syntax import Block
from chartgen.discovery.terraform.text import Location
from chartgen.discovery.terraform.value import Entry, NotKnownError, Opaque, Value, make_string, redact_value
from chartgen.discovery.terraform.variables import convert_to_type
from chartgen.discovery.terraform.workspace import Workspace

MAX_MODULE_DEPTH = 20


class ModuleCall(NamedTuple):
    """One instance of a `module` block."""

    parent: "Module"
    block: Block
    instance: BlockInstance


class Module:
    """One instance of a Terraform module, whose variables, locals and resources are evaluated on first use."""

    def __init__(self, workspace: Workspace, directory: str, call: ModuleCall | None = None) -> None:
        self.workspace, self.directory, self._call = workspace, directory, call
        self.files = workspace.configuration.load_module(directory)
        self.scope: Scope = replace(workspace.scope, resolve=self._resolve_name)
        # this module and those that call it, from the root down
        self.lineage: tuple[Module, ...] = (*call.parent.lineage, self) if call else (self,)
        # the start of the addresses of its resources, such as `module.mesh.`
        self.prefix: str = f"{call.parent.prefix}module.{call.block.labels[0]}{call.instance.suffix}." if call else ""

    def find_child_directory(self, block: Block) -> str | None:
        """Return the directory that a `module` block calls, or None if the call is remote, circular or too deep."""
        directory = self.workspace.configuration.find_called_directory(self.directory, block)
        is_circular = any(module.directory == directory for module in self.lineage)
        return None if is_circular or len(self.lineage) > MAX_MODULE_DEPTH else directory

    def _resolve_name(self, name: str, location: Location) -> Value:
        """Resolve the first name of a reference: `var`, `local`, `module`, `data`, `path` or a resource type."""
        if name == "data":
            return _make_lazy_object(name, lambda label, at: self._resolve_block_type(("data", label), at), location)
        if name == "module":
            return self._resolve_block_type(("module",), location)
        if name == "path":
            return _make_lazy_object(name, self._read_path, location)
        if name in ("var", "local"):
            return _make_lazy_object(
                name, self._cache_reader(self._read_variable if name == "var" else self._read_local), location
            )
        return self._resolve_block_type(("resource", name), location)

    def _cache_reader(self, read: Callable[[str, Location], Value]) -> Callable[[str, Location], Value]:
        return lambda name, location: self.workspace.evaluate_once((read, name), partial(read, name, location))

    def _read_path(self, name: str, location: Location) -> Value:
        if name not in ("module", "root", "cwd"):
            raise NotKnownError(f"path.{name} is not defined")
        path = os.path.relpath(self.directory, self.workspace.directory) if name == "module" else "."
        return make_string(path.replace(os.sep, "/"), location)

    def _read_local(self, name: str, _location: Location) -> Value:
        if name not in self.files.locals:
            raise NotKnownError(f"local.{name} is not declared")
        return evaluate_expression(self.files.locals[name], self.scope)

    def _read_variable(self, name: str, _location: Location) -> Value:
        """Return an input variable's argument or default, converted to its type and redacted if sensitive."""
        if (block := self.files.blocks.get(("variable", name))) is None:
            raise NotKnownError(f"var.{name} is not declared")
        value = self._find_argument(name)
        if value is None or (value.data is None and _has_literal_attribute(block, "nullable", "false")):
            if "default" not in block.attributes:
                raise NotKnownError(f"var.{name} has no value in the repository")
            value = evaluate_expression(block.attributes["default"], self.workspace.scope)
        is_sensitive = any(_has_literal_attribute(block, flag, "true") for flag in ("sensitive", "ephemeral"))
        if "type" in block.attributes:
            value = convert_to_type(value, block.attributes["type"], self.workspace.scope)
        return redact_value(value) if is_sensitive else value

    def _find_argument(self, name: str) -> Value | None:
        if self._call is None:
            return self.workspace.find_assignment(name)
        node = self._call.block.attributes.get(name)
        return evaluate_expression(node, self._call.instance.scope) if node else None

    def _resolve_block_type(self, prefix: tuple[str, ...], location: Location) -> Value:
        """Return the object for a reference prefix such as `module` or `data.local_file`, with one attribute per block."""
        return _make_lazy_object(prefix[-1], lambda label, at: self._resolve_block((*prefix, label), at), location)

    def _resolve_block(self, key: tuple[str, ...], location: Location) -> Value:
        """Return a block's only instance, or the list or map of its instances."""
        address = ".".join(key).removeprefix("resource.")
        if (block := self.files.blocks.get(key)) is None:
            raise NotKnownError(f"{address} is known only when Terraform runs")
        instances = expand_instances(block, self.scope)
        self.scope.budget.spend_steps(len(instances))
        if instances and instances[0].reason:
            raise NotKnownError(instances[0].reason)
        read = self._read_output if block.type == "module" else partial(read_resource_attribute, self.workspace)
        objects = {
            instance.key: _make_lazy_object(address, partial(read, block, instance), location) for instance in instances
        }
        if "for_each" in block.attributes:
            entries = {str(key): Entry(make_string(str(key), location), item) for key, item in objects.items()}
            return Value(entries, location)
        return Value([*objects.values()], location) if "count" in block.attributes else objects[None]

    def _read_output(self, block: Block, instance: BlockInstance, name: str, _location: Location) -> Value:
        """Evaluate a child module's output. Raise `NotKnownError` if the module is remote or has no such output."""
        if directory := self.find_child_directory(block):
            child = Module(self.workspace, directory, ModuleCall(self, block, instance))
            self.workspace.reads.files.update(child.files.names)
            output = child.files.blocks.get(("output", name))
            if output and "value" in output.attributes:
                value = evaluate_expression(output.attributes["value"], child.scope)
                return redact_value(value) if _has_literal_attribute(output, "sensitive", "true") else value
        raise NotKnownError(f"module.{block.labels[0]}.{name} is known only when Terraform runs")


def _make_lazy_object(name: str, get_attribute: Callable[[str, Location], Value], location: Location) -> Value:
    """Return an object whose attributes are evaluated on demand."""
    return Value(Opaque(f"{name} is known only when Terraform runs", get_attribute=get_attribute), location)


def _has_literal_attribute(block: Block, attribute: str, literal: str) -> bool:
    return attribute in block.attributes and block.attributes[attribute].text == literal
