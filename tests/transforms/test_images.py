"""Mirroring and pinning images everywhere in a chart, verified with Helm's engine."""

import re
from pathlib import Path
from typing import Any

import pytest

from chartgen import schema
from chartgen.chart import Chart
from chartgen.chart import images as listing
from chartgen.compiler import pipeline
from chartgen.compiler.options import Options
from chartgen.findings import Rejected
from chartgen.kubernetes import images
from chartgen.publishing import rebuild
from chartgen.transforms import Transforms
from chartgen.transforms import images as renaming
from tests.support import compiled, engine

REGISTRY = "registry.example.com:5000/mirror"
DATADOG = {
    "global": {"metrics": {"enabled": True, "enableAgentMetrics": True, "datadog": {"enabled": True}}},
    "telemetryCollector": {"enabled": False},
}


def compile_with_images(values: Any, mirror: str = "", digests: Path | None = None, **options: Any) -> Chart:
    asked = renaming.ImageRewrite(mirror, renaming.read_digests(str(digests)) if digests else None)
    given = pipeline.load_values(values)
    return pipeline.compile_sources(given, Options(transforms=Transforms(asked), **options))


def list_images(objects: Any) -> set[str]:
    return {use.image for data in objects for use in images.find_images(data)}


def make_digests(file: Path, known: set[str]) -> Path:
    """Return a digest file with a distinct digest for each image."""
    lines = [f'"{image}": sha256:{number:064x}\n' for number, image in enumerate(sorted(known), 1)]
    file.write_text("".join(lines), encoding="utf-8")
    return file


@pytest.mark.slow
@pytest.mark.parametrize("example", compiled.EXAMPLES, ids=lambda path: path.stem)
def test_every_image_is_rewritten_and_nothing_else_changes(example: Path, tmp_path: Path) -> None:
    before = list(compiled.get_chart(example).objects("mesh", "consul"))
    known = list_images(data for _, data in before)
    chart = compile_with_images(example, REGISTRY, make_digests(tmp_path / "digests.yaml", known))
    after = engine.render_objects(chart.publish(tmp_path).folder, release="mesh", namespace="consul")
    assert list_images(after) == {
        f"{REGISTRY}/{re.sub('^(quay.io|registry.example.com)/', '', image)}@sha256:{number:064x}"
        for number, image in enumerate(sorted(known), 1)
    }
    # with the old image names, the chart equals the original except for checksums
    old = {new: image for image, new in chart.done.renamed.items()} if chart.done else {}
    back = [images.replace_images(data, lambda use: old[use.image]) for _, data in chart.objects("mesh", "consul")]
    different = [
        (data["kind"], data["metadata"]["name"])
        for data, (_, first) in zip(back, before, strict=True)
        if _remove_checksums(data) != _remove_checksums(first)
    ]
    assert different == []


def _remove_checksums(node: Any) -> Any:
    if isinstance(node, dict):
        return {key: _remove_checksums(item) for key, item in node.items() if "checksum" not in str(key)}
    return [_remove_checksums(item) for item in node] if isinstance(node, list) else node


def test_chart_stores_its_images_and_verifies(tmp_path: Path) -> None:
    digests = make_digests(tmp_path / "digests.yaml", {"quay.io/prometheus/prometheus:v2.24.0", "example/a:1.0.0"})
    values = {
        "prometheus": {"enabled": True},
        "server": {"extraContainers": [{"name": "a", "image": "example/a:1.0.0"}]},
    }
    chart = compile_with_images(values, REGISTRY, digests)
    assert chart.values["global"]["image"] == f"{REGISTRY}/{schema.load_defaults()['global']['image']}"
    made = chart.publish(tmp_path)
    digests.unlink()
    found = rebuild.verify_chart(str(made.archive))
    assert found.findings == ()
    assert found.flags[:3] == ("--mirror", REGISTRY, "--digests")
    template = made.folder / "templates" / "prometheus.yaml"
    template.write_text(template.read_text().replace(REGISTRY, "quay.io"))
    assert [finding.code for finding in rebuild.verify_chart(str(made.folder)).findings] == ["chart-differs"]


def test_already_mirrored_image_is_unchanged(tmp_path: Path) -> None:
    own = f"{REGISTRY}/consul:2.0.3"
    chart = compile_with_images({"global": {"image": own}}, REGISTRY)
    assert own in list_images(data for _, data in chart.objects())
    assert own not in (chart.done.renamed if chart.done else {})


def test_digest_can_be_listed_under_the_mirrored_name(tmp_path: Path) -> None:
    image = str(schema.load_defaults()["global"]["image"])
    chart = compile_with_images({}, REGISTRY, make_digests(tmp_path / "digests.yaml", {f"{REGISTRY}/{image}"}))
    assert f"{REGISTRY}/{image}@sha256:{1:064x}" in list_images(data for _, data in chart.objects())
    assert {finding.code for finding in chart.diagnostics} == {"digest-missing"}


def test_digest_pins_a_floating_tag(tmp_path: Path) -> None:
    values = {"global": {"image": "hashicorp/consul:latest"}}
    known = list_images(data for _, data in compile_with_images(values).objects())
    assert [finding.code for finding in compile_with_images(values).diagnostics] == ["image-without-version"]
    assert compile_with_images(values, "", make_digests(tmp_path / "digests.yaml", known)).diagnostics == ()


def test_images_in_user_strings_are_rewritten(tmp_path: Path) -> None:
    text = "vault.hashicorp.com/agent-image: hashicorp/vault:1.15.2\nnote: '{{ .Release.Name }}'\n"
    chart = compile_with_images({"server": {"annotations": text}}, REGISTRY)
    after = engine.render_objects(chart.publish(tmp_path).folder)
    assert f"{REGISTRY}/hashicorp/vault:1.15.2" in list_images(after)
    assert "hashicorp/vault:1.15.2" not in list_images(after)


@pytest.mark.parametrize("mirror", ["", REGISTRY])
def test_version_label_is_the_tag(mirror: str, tmp_path: Path) -> None:
    image = str(schema.load_defaults()["global"]["image"])
    chart = compile_with_images(DATADOG, mirror, make_digests(tmp_path / "digests.yaml", {image}))
    (servers,) = (data for _, data in chart.objects() if data["kind"] == "StatefulSet")
    labels = servers["spec"]["template"]["metadata"]["labels"]
    assert labels["tags.datadoghq.com/version"] == image.rpartition(":")[2]


@pytest.mark.parametrize(
    "text",
    ["https://registry.example.com", "registry", "", "Registry/Mirror", "registry.example.com/a:b", "a b.example.com"],
)
def test_invalid_registry_is_rejected(text: str) -> None:
    with pytest.raises(ValueError, match="registry"):
        renaming.validate_mirror(text)


def test_colliding_mirror_names_are_rejected() -> None:
    image = schema.load_defaults()["global"]["image"]
    values = {"server": {"extraContainers": [{"name": "a", "image": f"quay.io/{image}"}]}}
    with pytest.raises(Rejected) as caught:
        compile_with_images(values, REGISTRY)
    assert [finding.code for finding in caught.value.diagnostics] == ["mirror-clash"]


def test_image_list_has_the_new_names(tmp_path: Path) -> None:
    chart = compile_with_images({}, REGISTRY)
    found = listing.collect_images(data for _, data in chart.objects())
    assert {image.reference.registry for image in found if image.reference} == {"registry.example.com:5000"}
    assert REGISTRY in str(chart.chart_yaml["annotations"]["artifacthub.io/images"])
