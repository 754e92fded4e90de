"""Find the `helm_release` resources in a repository's Terraform configurations."""

from collections.abc import Collection, Iterator
from dataclasses import replace

from chartgen.discovery.deployment import Deployment, Discovery
from chartgen.discovery.repository import Repository
from chartgen.discovery.terraform.blocks import BlockInstance, expand_instances, expand_nested_blocks
from chartgen.discovery.terraform.configuration import Configuration
from chartgen.discovery.terraform.expressions import evaluate_expression
from chartgen.discovery.terraform.modules import Module, ModuleCall
from chartgen.discovery.terraform.releases import ARGUMENTS, TerraformRelease, build_deployments, identify_chart
from chartgen.discovery.terraform.scope import Scope
from chartgen.discovery.terraform.set_layers import SET_ARGUMENTS
from chartgen.discovery.terraform.syntax import Block
from chartgen.discovery.terraform.value import Value, make_object, make_unknown
from chartgen.discovery.terraform.workspace import FileReads, Workspace
from chartgen.findings import Finding
from chartgen.findings.kinds import Weight

# module instances and releases together
MAX_INSTANCES_PER_ROOT = 2000


def read_deployments(repository: Repository) -> Discovery:
    """Return the releases of HashiCorp's chart in every root module, which is a module that no other module calls."""
    configuration = Configuration(repository)
    callers = configuration.find_callers()
    reader = _ReleaseCollector(configuration, callers)
    for directory in sorted(callers):
        if not callers[directory]:
            reader.read_root(directory)
    return Discovery(tuple(reader.deployments), frozenset(reader.foreign_files), tuple(configuration.findings))


class _ReleaseCollector:
    """Collects the Consul deployments of Terraform modules, following module calls only into `directories`."""

    def __init__(self, configuration: Configuration, directories: Collection[str]) -> None:
        self.configuration, self.directories = configuration, directories
        self.deployments: list[Deployment] = []
        self.foreign_files: set[str] = set()
        self.instances_left = MAX_INSTANCES_PER_ROOT

    def read_root(self, directory: str) -> None:
        self.instances_left = MAX_INSTANCES_PER_ROOT
        self.read_module(Module(Workspace(self.configuration, directory), directory))

    def read_module(self, module: Module) -> None:
        """Read the releases of a module and of the modules that it calls."""
        for block in module.files.select_blocks("resource", "helm_release"):
            for instance in self.expand_block(module, block):
                module.workspace.start_release()
                self.read_release(module, block, instance)
        for block in module.files.select_blocks("module"):
            directory = module.find_child_directory(block)
            if directory is not None and directory in self.directories:
                for instance in self.expand_block(module, block):
                    self.read_module(Module(module.workspace, directory, ModuleCall(module, block, instance)))

    def expand_block(self, module: Module, block: Block) -> list[BlockInstance]:
        """Return the instances of a release or module call. Record a finding if the block is skipped."""
        module.workspace.start_release()
        instances = expand_instances(block, module.scope)
        if len(instances) > self.instances_left:
            self.report_skipped(block, "the configuration has too many instances", "unwise")
            return []
        self.instances_left -= len(instances)
        if not instances and block.body and "consul" in block.location.text + block.body.text:
            self.report_skipped(block, "the block has no instances with the variables in the repository", "note")
        return instances

    def report_skipped(self, block: Block, reason: str, weight: Weight) -> None:
        name = ".".join((block.type, *block.labels)).removeprefix("resource.")
        message, hint = f"{name} was skipped because {reason}", "to check the block, pass a plan to `chartgen check`"
        finding = Finding("file-skipped", message, weight, spans=(block.location.to_span(),), hint=hint)
        if finding not in self.configuration.findings:
            self.configuration.findings.append(finding)

    def read_release(self, module: Module, block: Block, instance: BlockInstance) -> None:
        """Record the Consul deployments of one `helm_release` instance, or the values files of another chart."""
        repository, workspace = self.configuration.repository, module.workspace
        address = f"{module.prefix}helm_release.{block.labels[1]}{instance.suffix}"
        release = TerraformRelease(
            address, block.location, _evaluate_arguments(block, instance.scope), workspace.directory
        )
        if deployments := build_deployments(repository, release):
            files = workspace.reads.files.union(*(ancestor.files.names for ancestor in module.lineage))
            findings = tuple(_report_missing_files(workspace.reads))
            self.deployments += (replace(item, files=item.files | files, findings=findings) for item in deployments)
        elif identify_chart(repository, release).kind != "uncertain" and release.get_string("chart"):
            self.foreign_files |= workspace.reads.files


def _evaluate_arguments(block: Block, scope: Scope) -> dict[str, Value]:
    arguments = {
        name: evaluate_expression(block.attributes[name], scope) for name in ARGUMENTS if name in block.attributes
    }
    for name in SET_ARGUMENTS:
        if assignments := [_evaluate_assignment(*nested) for nested in expand_nested_blocks(block, name, scope)]:
            arguments[name] = Value(assignments, block.location)
    return arguments


def _evaluate_assignment(block: Block, instance: BlockInstance) -> Value:
    """Evaluate a block such as `set`. If the block may not exist, its value is unknown."""
    fields = {name: evaluate_expression(node, instance.scope) for name, node in block.attributes.items()}
    if instance.reason and "value" in fields:
        fields["value"] = make_unknown(instance.reason, fields["value"].location)
    return make_object(fields, block.location)


def _report_missing_files(reads: FileReads) -> Iterator[Finding]:
    """Yield a warning for each missing file. It is not an error, because the file may be generated or git-ignored."""
    for name, call in reads.missing.items():
        hint = "relative paths start at the root module; use path.module for a file in the current module"
        yield Finding("file-not-found", f"file not found: {name}", "unwise", spans=(call.to_span(),), hint=hint)
