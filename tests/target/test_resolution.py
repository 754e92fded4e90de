"""Precedence of the candidates for a target."""

from itertools import permutations

from chartgen.schema import consul_versions
from chartgen.target import TARGET_FIELDS, Target, TargetCandidate, TargetOrigin, resolve_target


def test_defaults_are_unknown_and_print_as_placeholders() -> None:
    target = resolve_target()
    assert (target.consul, target.release, target.namespace) == (
        consul_versions.get_newest_version().name,
        "consul",
        "default",
    )
    assert not any(map(target.is_known, TARGET_FIELDS))
    assert (target.printed_release, target.printed_namespace) == ("RELEASE", "NAMESPACE")


def test_each_part_comes_from_the_best_candidate_in_any_order() -> None:
    candidates = [
        TargetCandidate(TargetOrigin.FLAG, release="mesh"),
        TargetCandidate(TargetOrigin.BUILD_FILE, release="other", namespace="eu"),
        TargetCandidate(TargetOrigin.MANIFESTS, consul="2.0", namespace="us"),
        TargetCandidate(TargetOrigin.PREVIOUS_VERSION, consul="1.21"),
    ]
    for order in permutations(candidates):
        target = resolve_target(order)
        assert target == Target("mesh", "eu", "2.0")
        assert [*map(target.get_origin, TARGET_FIELDS)] == [
            TargetOrigin.MANIFESTS,
            TargetOrigin.FLAG,
            TargetOrigin.BUILD_FILE,
            TargetOrigin.DEFAULT,
        ]


def test_only_a_flag_or_the_build_file_states_the_consul_version() -> None:
    for origin in TargetOrigin:
        with resolve_target([TargetCandidate(origin, consul="2.0")]).use_consul():
            assert consul_versions.get_current_version().name == "2.0"
            assert consul_versions.is_version_explicit() == (origin in (TargetOrigin.FLAG, TargetOrigin.BUILD_FILE))
