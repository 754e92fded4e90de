"""Score chartgen against recorded objects of the official chart: `.ci/conformance.py RECORDINGS [OPTION]...`.

RECORDINGS is a directory with the objects and `score.py`, which receives the options. The intentional differences in
docs/reference/deviations.md count as equal.
"""

import gc
import os
import re
import sys
from pathlib import Path

# as in chartgen itself: by default, each worker keeps rescanning the expected objects
gc.set_threshold(200_000)

HERE = Path(__file__).resolve().parent
# the recorded version of Consul, and of the control plane and dataplane; chartgen defaults to newer patch releases
RECORDED_VERSIONS = {"1.21": ("1.21.5", "1.8.16"), "2.0": ("2.0.3", "2.0.3"), "2.1": ("2.1.0", "2.1.0")}
DEVIATIONS = re.compile(
    r"ports\[name=https?\]\.hostPort$"  # the HTTP API of exposed servers
    r"|^spec\.hostPorts"  # the same in their PodSecurityPolicy
    r"|/auto-join-port$"
    r"|\$flag\(-global-image-pull-policy\)$"
)


def format_images(consul):
    """Return the images that a Consul version was recorded with, by their key under `global`."""
    version, control_plane = RECORDED_VERSIONS[consul]
    return {
        "image": f"hashicorp/consul:{version}",
        "imageK8S": f"hashicorp/consul-k8s-control-plane:{control_plane}",
        "imageConsulDataplane": f"hashicorp/consul-dataplane:{control_plane}",
    }


def render(case):
    """Compile a case as `score.py` does, with the recorded images as defaults."""
    import score

    from chartgen import schema
    from chartgen.schema import consul_versions

    name = os.environ["CONSUL_RELEASE"]
    supported = consul_versions.load_supported_versions()
    version, control_plane = RECORDED_VERSIONS[name]
    if (supported[name].version, supported[name].control_plane) != (version, control_plane):
        supported[name] = supported[name]._replace(version=version, control_plane=control_plane)
        with consul_versions.use_consul_version(name):
            schema.load_defaults()["global"].update(format_images(name))
    return score.render(case)


def ignore_deviations(results):
    """Yield the results, counting objects with only intentional differences as equal."""
    for result in results:
        kept = []
        for key, template, differences in result.diffs:
            unintended = [difference for difference in differences if not DEVIATIONS.search(difference.path)]
            if unintended:
                kept.append((key, template, unintended))
            else:
                result.equal += 1
                result.per_template[(template, "equal")] += 1
        result.diffs = kept
        yield result


def main():
    recordings = sys.argv.pop(1)
    # the workers import both modules
    os.environ["PYTHONPATH"] = os.pathsep.join([str(HERE), recordings, os.environ.get("PYTHONPATH", "")])
    sys.path.insert(0, recordings)
    import compare
    import score

    compare_all = compare.compare_all
    compare.compare_all = lambda cases, kind, _, *rest: ignore_deviations(
        compare_all(cases, kind, "conformance:render", *rest)
    )
    score.main()


if __name__ == "__main__":
    main()
