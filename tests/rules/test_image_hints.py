"""Hints about images stay within the user's Consul version or take the next supported step."""

import pytest

from chartgen.compiler import pipeline
from chartgen.compiler.options import Options

MIRROR = "registry.example.com/mirror"


def find_hints(images: dict[str, str], consul: str) -> list[str]:
    """Return the hints of the findings about the given images."""
    values = {"global": {**images, "tls": {"enabled": True}, "acls": {"manageSystemACLs": True}}}
    findings = pipeline.run_pipeline(pipeline.load_values(values), Options(consul=consul)).findings
    paths = [("global", key) for key in images]
    return [each.hint for each in findings if each.path in paths and each.code != "enterprise-image-without-license"]


@pytest.mark.parametrize("consul", ["1.21", "2.0", "2.1"])
@pytest.mark.parametrize("version", ["1.19.2", "1.21.4", "1.22.7"])
def test_no_hint_skips_consul_2_0(version: str, consul: str) -> None:
    hints = find_hints({"image": f"{MIRROR}/consul:{version}"}, consul)
    assert hints and not any("--consul 2.1" in hint or ":2.1." in hint for hint in hints)


def test_hint_offers_to_stay_or_to_take_the_next_step() -> None:
    hint, *_ = find_hints({"image": f"{MIRROR}/consul:1.21.5"}, "2.0")
    assert "--consul 1.21" in hint and f"set global.image: {MIRROR}/consul:2.0.4" in hint


def test_hint_does_not_downgrade_servers() -> None:
    assert not any(":2.0." in hint for hint in find_hints({"image": f"{MIRROR}/consul:2.1.0"}, "2.0"))


@pytest.mark.parametrize(
    ("key", "image", "patch"),
    [("imageK8S", "consul-k8s-control-plane:1.8.16", "1.8.18"), ("image", "consul:1.21.4-ent", "1.21.20-ent")],
)
def test_hint_names_the_patch_release_with_the_fix(key: str, image: str, patch: str) -> None:
    fixed = f"{MIRROR}/{image.partition(':')[0]}:{patch}"
    hints = find_hints({key: f"{MIRROR}/{image}"}, "1.21")
    assert hints and all(hint.startswith(f"set global.{key}: {fixed}, which fixes") for hint in hints)
    assert find_hints({key: fixed}, "1.21") == []


def test_hint_warns_of_an_old_cluster_if_only_the_control_plane_is_pinned() -> None:
    hints = find_hints({"imageK8S": f"{MIRROR}/consul-k8s-control-plane:1.2.0"}, "2.1")
    assert hints and all("upgrade in steps" in hint for hint in hints)
