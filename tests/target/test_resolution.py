"""Precedence of the candidates for a target."""

from itertools import permutations

from chartgen.schema import consul_versions
from chartgen.target import PARTS, Candidate, Origin, Target, resolve_target


def test_defaults_are_unknown_and_print_as_placeholders() -> None:
    target = resolve_target()
    assert (target.consul, target.release, target.namespace) == (consul_versions.newest().name, "consul", "default")
    assert not any(map(target.is_known, PARTS))
    assert (target.printed_release, target.printed_namespace) == ("RELEASE", "NAMESPACE")


def test_each_part_comes_from_the_best_candidate_in_any_order() -> None:
    candidates = [
        Candidate(Origin.FLAG, release="mesh"),
        Candidate(Origin.BUILD_FILE, release="other", namespace="eu"),
        Candidate(Origin.MANIFESTS, consul="2.0", namespace="us"),
        Candidate(Origin.PREVIOUS_VERSION, consul="1.21"),
    ]
    for order in permutations(candidates):
        target = resolve_target(order)
        assert target == Target("mesh", "eu", "2.0")
        assert [*map(target.get_origin, PARTS)] == [Origin.MANIFESTS, Origin.FLAG, Origin.BUILD_FILE, Origin.DEFAULT]


def test_only_a_flag_or_the_build_file_states_the_consul_version() -> None:
    for origin in Origin:
        with resolve_target([Candidate(origin, consul="2.0")]).use_consul():
            assert consul_versions.current().name == "2.0"
            assert consul_versions.is_stated() == (origin in (Origin.FLAG, Origin.BUILD_FILE))
