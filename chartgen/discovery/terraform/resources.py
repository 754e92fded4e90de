"""The attributes of resources and data sources that are known without running Terraform."""

from chartgen.discovery.terraform.blocks import BlockInstance
from chartgen.discovery.terraform.expressions import evaluate_expression
from chartgen.discovery.terraform.syntax import Block
from chartgen.discovery.terraform.text import Location
from chartgen.discovery.terraform.value import NotKnownError, Opaque, Value, make_object
from chartgen.discovery.terraform.workspace import Workspace

# by resource type: the arguments that the provider returns unchanged
_UNCHANGED_ARGUMENTS = {
    "aws_s3_bucket_object": ("content",),
    "aws_s3_object": ("content",),
    "azurerm_storage_blob": ("source_content",),
    "github_repository_file": ("content",),
    "google_storage_bucket_object": ("content",),
    "helm_release": ("name", "namespace", "version"),
    "kubernetes_config_map": ("data",),
    "kubernetes_config_map_v1": ("data",),
    "local_file": ("content", "filename"),
    "null_resource": ("triggers",),
    "terraform_data": ("input",),
}


def read_resource_attribute(
    workspace: Workspace, block: Block, instance: BlockInstance, name: str, location: Location
) -> Value:
    """Return an attribute of a resource or data source. Raise `NotKnownError` if only its provider knows it."""
    resource_type = block.labels[0]
    address = ".".join(("data", *block.labels) if block.type == "data" else block.labels)
    reason = f"{address}.{name} is known only when Terraform runs"

    def read_argument(owner: Block, argument: str) -> Value:
        value = (
            evaluate_expression(owner.attributes[argument], instance.scope) if argument in owner.attributes else None
        )
        if value is None or value.data is None:
            raise NotKnownError(reason)
        return value

    if (block.type, resource_type, name) == ("data", "local_file", "content"):
        return workspace.read_file(block.location, read_argument(block, "filename"))
    if (resource_type, name) == ("template_file", "rendered"):
        names = read_argument(block, "vars") if "vars" in block.attributes else make_object({}, location)
        return workspace.render_template(read_argument(block, "template"), _convert_to_strings(names))
    if (resource_type, name) == ("terraform_data", "output"):
        return read_argument(block, "input")
    if name in _UNCHANGED_ARGUMENTS.get(resource_type, ()):
        return read_argument(block, name)
    if resource_type.startswith("kubernetes_") and (metadata := next(block.select("metadata"), None)):
        if name == "id" and resource_type.removesuffix("_v1") == "kubernetes_namespace":
            return read_argument(metadata, "name")
        if name == "metadata":
            fields = Opaque(reason, get_attribute=lambda argument, _: read_argument(metadata, argument))
            return Value([Value(fields, location)], location)
    raise NotKnownError(reason)


def _convert_to_strings(names: Value) -> Value:
    """Convert the `vars` of a `template_file`, which is a map of strings."""
    return names if names.reason else names.map_children(lambda item: Value(item.as_text(), item.location))
