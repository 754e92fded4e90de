"""Decoding the Secrets in which Helm stores a release."""

import base64

import pytest

from chartgen.preflight.cluster.helm_storage import decode_helm_release, read_helm_release
from chartgen.preflight.cluster.kubectl import Kubectl
from chartgen.preflight.cluster.snapshot import Unreadable
from tests.support.fake_kubectl import make_release_secret


def make_revision(number: int, status: str, manifest: str = "") -> dict:
    return make_release_secret("consul", number, {"manifest": manifest, "values": {"of": number}, "status": status})


def test_content_is_of_the_deployed_revision_and_status_of_the_last() -> None:
    release = decode_helm_release([make_revision(10, "failed"), make_revision(9, "deployed")])
    assert (release.revision, release.status, release.deployed_revision, release.values) == (10, "failed", 9, {"of": 9})
    assert decode_helm_release([make_revision(1, "failed")]).deployed_revision is None


def test_failed_revisions_are_those_since_the_deployed_one() -> None:
    statuses = ("failed", "deployed", "superseded", "failed")
    release = decode_helm_release([make_revision(number, status) for number, status in enumerate(statuses, 1)])
    assert [revision.number for revision in release.failed_revisions] == [4, 3]
    corrupt = {**make_revision(2, "failed"), "data": {}}
    assert isinstance(decode_helm_release([make_revision(1, "deployed"), corrupt]), Unreadable)


@pytest.mark.parametrize("content", [b"", b"\x1f\x8b\x08", b"[]", b"\xff", b'{"chart": {"a": 1}, "manifest": "a: ["}'])
def test_corrupt_release_is_unreadable(content: bytes) -> None:
    secret = {**make_revision(1, "deployed"), "data": {"release": base64.b64encode(base64.b64encode(content)).decode()}}
    assert decode_helm_release([secret]) == Unreadable("Secret sh.helm.release.v1.consul.v1 is corrupt")


def test_other_storage_driver_is_not_mistaken_for_a_missing_release(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("HELM_DRIVER", "sql")
    monkeypatch.setenv("PATH", "")
    assert isinstance(read_helm_release(Kubectl(), "consul", "consul"), Unreadable)
