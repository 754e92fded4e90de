"""Scores chartgen against observed objects of the official chart, with the images of the release that was observed.

    .ci/conformance.py FOLDER [OPTION]...

FOLDER has the observations and `score.py`, whose options this takes. A chart gets newer patch releases than the observed one.
Differences on purpose that docs/reference/deviations.md lists count as equal.
"""

import gc
import os
import re
import sys
from pathlib import Path

# as in the program; by default, each worker keeps rescanning the expected objects
gc.set_threshold(200_000)

HERE = Path(__file__).resolve().parent
# of Consul, and of its control plane and dataplane
OBSERVED = {"1.21": ("1.21.5", "1.8.16"), "2.0": ("2.0.3", "2.0.3"), "2.1": ("2.1.0", "2.1.0")}
ON_PURPOSE = re.compile(
    r"ports\[name=https?\]\.hostPort$"  # the HTTP API of exposed servers
    r"|^spec\.hostPorts"  # the same in their PodSecurityPolicy
    r"|/auto-join-port$"
    r"|\$flag\(-global-image-pull-policy\)$"
)


def render(case):
    """Compiles a case as `score.py` does, with the observed images as defaults."""
    import score

    from chartgen import schema
    from chartgen.schema import consul_versions

    name = os.environ["CONSUL_RELEASE"]
    known = consul_versions.load_supported_versions()
    version, others = OBSERVED[name]
    if (known[name].version, known[name].control_plane) != (version, others):
        known[name] = known[name]._replace(version=version, control_plane=others)
        images = {
            "image": f"hashicorp/consul:{version}",
            "imageK8S": f"hashicorp/consul-k8s-control-plane:{others}",
            "imageConsulDataplane": f"hashicorp/consul-dataplane:{others}",
        }
        with consul_versions.use_consul_version(name):
            schema.load_defaults()["global"].update(images)
    return score.render(case)


def without_deviations(results):
    """The results, with objects that differ only on purpose counted as equal."""
    for result in results:
        kept = []
        for key, template, differences in result.diffs:
            others = [each for each in differences if not ON_PURPOSE.search(each.path)]
            if others:
                kept.append((key, template, others))
            else:
                result.equal += 1
                result.per_template[(template, "equal")] += 1
        result.diffs = kept
        yield result


def main():
    folder = sys.argv.pop(1)
    # the workers import both modules
    os.environ["PYTHONPATH"] = os.pathsep.join([str(HERE), folder, os.environ.get("PYTHONPATH", "")])
    sys.path.insert(0, folder)
    import compare
    import score

    compare_all = compare.compare_all
    compare.compare_all = lambda cases, kind, _, *rest: without_deviations(
        compare_all(cases, kind, "conformance:render", *rest)
    )
    score.main()


if __name__ == "__main__":
    main()
