"""Finding and replacing the images in objects."""

import json
import re
from pathlib import Path

import pytest

from chartgen import schema
from chartgen.findings import format_path
from chartgen.kubernetes import images
from tests.support import compiled

OWN = {
    format_path(path): default
    for path, default in schema.index_defaults().items()
    if isinstance(default, str) and re.fullmatch(r"[\w./-]+:\d+(\.\d+)+", default)
}


@pytest.mark.parametrize("example", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_every_image_occurrence_is_found(example: Path) -> None:
    """The uses found match the occurrences of each image in the object's text."""
    known = set(OWN.values())
    for _, data in compiled.get_chart(example).objects("RELEASE", "NAMESPACE", upgrade=True):
        found = [use.image for use in images.find_images(data)]
        text = json.dumps(data)
        for image in known:
            pattern = re.escape(image) + r"(?![\w.-])"
            assert len(re.findall(pattern, text)) == sum(1 for each in found if each == image), (
                data["kind"],
                image,
            )


def test_images_are_replaced_in_place() -> None:
    data = {
        "kind": "Pod",
        "metadata": {"name": "a"},
        "spec": {
            "containers": [
                {
                    "name": "a",
                    "image": "a:1",
                    "args": ["-b-image=b:1 -c-image c:1", "-d-image", "d:1", "-image=e:1"],
                }
            ]
        },
    }
    after = images.replace_images(data, lambda use: f"registry.example.com/{use.image}-2")
    assert [use.image for use in images.find_images(after)] == [f"registry.example.com/{name}:1-2" for name in "abcde"]
    assert after["spec"]["containers"][0]["args"][0] == (
        "-b-image=registry.example.com/b:1-2 -c-image registry.example.com/c:1-2"
    )
    assert images.replace_images(data, lambda use: use.image) is data
