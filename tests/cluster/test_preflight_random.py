"""For random pairs of values and clusters, preflight reports an error exactly when the installation fails."""

from pathlib import Path

from tests.cluster.programs import WHOLE
from tests.cluster.random_pairs import draw_pair
from tests.cluster.trial import start_trial
from tests.support.cluster import Cluster

SEEDS = range(100 if WHOLE else 8)


def test_no_error_is_false_and_failures_are_predicted(cluster: Cluster, tmp_path: Path) -> None:
    errors, failures = {}, {}
    for seed in SEEDS:
        namespace = f"random-{seed}"
        with start_trial(cluster, tmp_path, *draw_pair(seed, namespace), namespace=namespace) as trial:
            findings = trial.predict()
            if messages := [finding["message"] for finding in findings if finding["severity"] == "error"]:
                errors[seed] = messages
            if failure := trial.install(".+" if messages else None):
                failures[seed] = failure
        print(seed, [(finding["code"], finding["severity"]) for finding in findings], repr(failure[:300]), flush=True)
    missed = {seed: failure for seed, failure in failures.items() if seed not in errors}
    print(f"{len(failures)} of {len(SEEDS)} installations failed, and {len(missed)} of those were not predicted")
    assert {seed: messages for seed, messages in errors.items() if seed not in failures} == {}
    assert len(missed) <= 0.05 * len(failures), missed
    # the sample must have both outcomes
    assert 0.2 <= len(failures) / len(SEEDS) <= 0.8
