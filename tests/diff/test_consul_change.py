"""Which Consul version `diff` attributes to a release."""

from pathlib import Path

import pytest

from tests.support.commands import run_chartgen
from tests.support.paths import ROOT

# has a CronJob that runs the CLI of Consul 2.1
PATCHES = ("--patches", str(ROOT / "examples" / "patches" / "objects.yaml"))
STEPS = "before the upgrade to Consul 2.1"


@pytest.mark.parametrize(("old_patches", "new_version", "has_steps"), [((), "2.0", False), (PATCHES, "2.1", True)])
def test_image_of_an_extra_manifest_does_not_decide_the_upgrade_steps(
    old_patches: tuple[str, ...], new_version: str, has_steps: bool, tmp_path: Path
) -> None:
    (tmp_path / "values.yaml").write_text("server: {replicas: 3}\n")
    run_chartgen("build", "-f", "values.yaml", "--consul", "2.0", *old_patches, cwd=tmp_path)
    done = run_chartgen(
        "diff", "charts/consul-0.1.0.tgz", "values.yaml", "--consul", new_version, *PATCHES, cwd=tmp_path
    )
    assert done.returncode == 0, done.stderr
    assert (STEPS in done.stdout) == has_steps
