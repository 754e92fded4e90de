"""PVCs that will stay Pending, volumes that the servers cannot write to, and immutable volume fields."""

import pytest

from chartgen.preflight.checks import storage
from tests.support.preflight import make_installation, make_object, make_release, run_check
from tests.support.storage import CLAIMS, make_claim, make_class, make_volume

ONE = "global: {name: consul}"
LOCAL = ONE + "\nserver: {storageClass: local}"
MANUAL = make_class("local", "kubernetes.io/no-provisioner")
RESERVATION = {"namespace": "consul", "name": CLAIMS[0]}
MISSING, UNAVAILABLE = ["storage-class-missing"], ["volume-unavailable"]

CASES = {
    "default class": (ONE, [make_class("standard", is_default=True)], []),
    "no default class": (ONE, [make_class("standard")], MISSING),
    "unknown class": (LOCAL, [make_class("standard", is_default=True)], MISSING),
    "free volume without a class": (ONE, [make_volume("a")], []),
    "free volume of an undeclared class": (LOCAL, [make_volume("a", storageClassName="local")], []),
    "no volumes": (LOCAL, [MANUAL], UNAVAILABLE),
    "small volume": (LOCAL, [MANUAL, make_volume("a", "10G", storageClassName="local")], UNAVAILABLE),
    "other class": (LOCAL, [MANUAL, make_volume("a")], UNAVAILABLE),
    "other access mode": (ONE, [make_volume("a", accessModes=["ReadWriteMany"])], MISSING),
    "block device": (ONE, [make_volume("a", volumeMode="Block")], MISSING),
    "too few volumes": (ONE + "\nserver: {replicas: 3}", [make_volume("a"), make_volume("b")], MISSING),
    "reserved volume of another class": (LOCAL, [MANUAL, make_volume("a", claimRef=RESERVATION)], []),
    "released volume": (ONE, [make_volume("a", claimRef={**RESERVATION, "uid": "1"})], MISSING),
    "bound PVC": (ONE, [make_claim(CLAIMS[0])], []),
    "no servers": ("{server: {enabled: false}, externalServers: {enabled: true, hosts: [a.example.com]}}", [], None),
    "PVC of a failed attempt": (LOCAL, [make_class("local"), make_claim(CLAIMS[0], "Pending")], UNAVAILABLE),
}


@pytest.mark.parametrize(("values", "objects", "codes"), CASES.values(), ids=CASES)
def test_pending_pvcs_are_predicted(values, objects, codes):
    outcome = run_check(storage.check_volumes, values, objects)
    assert (outcome and [finding.code for finding in outcome.findings]) == codes


def test_hint_names_a_class_that_provisions_volumes():
    (finding,) = run_check(storage.check_volumes, ONE, [MANUAL, make_class("ssd")]).findings
    assert finding.hint.startswith("set server.storageClass: ssd, or create 1 PersistentVolume of at least 10Gi")


def test_volume_of_another_application_is_not_suggested():
    volume = make_volume("a", claimRef={"namespace": "consul", "name": "postgres"})
    (finding,) = run_check(storage.check_volumes, ONE, [volume]).findings
    assert "patch" not in finding.hint


def test_volumes_need_not_be_readable_if_the_class_provisions():
    objects = [make_class("standard", is_default=True)]
    assert run_check(storage.check_volumes, ONE, objects, forbidden=["PersistentVolume"]).status == "passed"
    assert run_check(storage.check_volumes, ONE, forbidden=["PersistentVolume"]).status == "not checked"


@pytest.mark.parametrize(("nodes", "status"), [(1, "passed"), (2, "warning")])
def test_minikube_volumes_are_not_writable_on_additional_nodes(nodes, status):
    objects = [make_class("standard", "k8s.io/minikube-hostpath", is_default=True)]
    objects += [make_object("Node", f"node-{number}") for number in range(nodes)]
    assert run_check(storage.check_volume_ownership, ONE, objects).status == status


def check_change(server, *objects):
    release = make_release(LOCAL)
    installation = make_installation(f"{ONE}\nserver: {server}", existing=release)
    return run_check(storage.check_volume_changes, installation, [*release.objects, *objects]).findings


@pytest.mark.parametrize(
    ("server", "can_expand", "advice"),
    [
        ("{storageClass: local, storage: 20Gi}", True, "runbook resize-storage"),
        ("{storageClass: local, storage: 20Gi}", False, "cannot grow"),
        ("{storageClass: local, storage: 5Gi}", True, "cannot shrink"),
        ("{storageClass: ssd}", True, "set server.storageClass: local"),
    ],
)
def test_changed_volumes_get_a_hint_that_keeps_the_data(server, can_expand, advice):
    claim = make_claim(CLAIMS[0], storageClassName="local")
    (finding,) = check_change(server, claim, make_class("local", allowVolumeExpansion=can_expand))
    assert advice in finding.hint
    assert "delete" not in finding.hint


def test_equal_quantity_is_not_a_change():
    assert not check_change("{storageClass: local, storage: 10240Mi}")
