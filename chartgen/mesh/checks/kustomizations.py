"""Checks for what `kustomize build` rejects."""

from collections.abc import Iterator

from chartgen.mesh.check import Problem, check, is_any_object
from chartgen.mesh.context import MeshContext
from chartgen.mesh.objects import MeshObject


@check("error", is_any_object)
def kustomize_duplicate(object_: MeshObject, _: MeshContext) -> Iterator[Problem]:
    """The files that a kustomization lists define the same object twice, so `kustomize build` will fail."""
    if object_.duplicate_of is not None:
        path = ("metadata", "name")
        first = object_.duplicate_of.locate(path)
        message = f"kustomize will fail, because {first.source}:{first.line} defines the same object"
        yield Problem(message, path, "remove one definition, or turn it into a patch", at_value=True)
