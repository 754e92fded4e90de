"""The API server accepts the objects that the pages offer to copy."""

import re

import pytest
import yaml

from tests.support.paths import ROOT

DOCS = ROOT / "docs" / "guides"


@pytest.mark.parametrize(("page", "count"), [("monitoring", 2), ("network-policies", 3)])
def test_objects_to_copy(cluster, page, count):
    blocks = re.findall(r"```yaml\n(.*?)```", (DOCS / f"{page}.md").read_text(), re.S)
    objects = [data for block in blocks for data in yaml.safe_load_all(block) if "kind" in data]
    assert len(objects) == count
    assert list(map(str, cluster.asker.refusals(objects, "default"))) == []
