"""The Argo CD and Flux manifests in the documentation are valid and match the built chart."""

import re
import shutil
import subprocess
from functools import cache
from pathlib import Path
from typing import Any

import jsonschema_rs
import pytest
import yaml

import chartgen
from tests.support.paths import ROOT

# the Go modules with the CRDs of these kinds, which may be in the developer's module cache
DEFINITIONS = {
    "Application": ("github.com/argoproj/argo-cd/v3@v3.2.0", "manifests/crds/application-crd.yaml"),
    "OCIRepository": (
        "github.com/fluxcd/source-controller@v1.10.1",
        "config/crd/bases/source.toolkit.fluxcd.io_ocirepositories.yaml",
    ),
    "HelmRepository": (
        "github.com/fluxcd/source-controller@v1.10.1",
        "config/crd/bases/source.toolkit.fluxcd.io_helmrepositories.yaml",
    ),
}


def read_documented_objects() -> list[dict[str, Any]]:
    text = "".join((ROOT / "docs/guides" / page).read_text(encoding="utf-8") for page in ("argo-cd.md", "flux.md"))
    blocks = re.findall(r"```yaml\n(.*?)```", text, re.S)
    return [one for block in blocks for one in yaml.safe_load_all(block) if "kind" in one]


BY_KIND = {one["kind"]: one for one in read_documented_objects()}


@cache
def modules() -> Path | None:
    if shutil.which("go") is None:
        return None
    done = subprocess.run(["go", "env", "GOMODCACHE"], capture_output=True, text=True, check=True)
    return Path(done.stdout.strip())


def close_schema(node: Any) -> Any:
    """Return a structural schema that rejects unknown fields, as `kubectl apply` does."""
    if not isinstance(node, dict):
        return node
    made = {key: close_schema(value) if isinstance(value, dict) else value for key, value in node.items()}
    if "properties" in node and not node.get("x-kubernetes-preserve-unknown-fields"):
        made["properties"] = {key: close_schema(value) for key, value in node["properties"].items()}
        made["additionalProperties"] = False
    return made


@pytest.mark.parametrize("kind", DEFINITIONS)
def test_manifest_conforms_to_its_crd(kind: str) -> None:
    module, file = DEFINITIONS[kind]
    root = modules()
    path = root / module / file if root else None
    if path is None or not path.is_file():
        pytest.skip(f"the module {module} is missing: `go mod download {module}` fetches it")
    definition = yaml.safe_load(path.read_text(encoding="utf-8"))
    given = BY_KIND[kind]
    group, _, version = given["apiVersion"].partition("/")
    assert definition["spec"]["group"] == group
    (served,) = (one for one in definition["spec"]["versions"] if one["name"] == version)
    assert served["served"]
    form = served["schema"]["openAPIV3Schema"]
    # Kubernetes validates metadata itself
    shape = close_schema({**form, "properties": {**form["properties"], "metadata": {"type": "object"}}})
    assert [error.message for error in jsonschema_rs.validator_for(shape).iter_errors(given)] == []


def test_manifests_refer_to_the_built_chart() -> None:
    chart = chartgen.compile({"global": {"argocd": {"enabled": True}, "acls": {"manageSystemACLs": True},
                                         "tls": {"enabled": True}}})  # fmt: skip
    source = BY_KIND["Application"]["spec"]["source"]
    assert source["chart"] == chart.name == BY_KIND["OCIRepository"]["spec"]["url"].rpartition("/")[2]
    # OCI registries have no scheme there, and a compiled chart takes no values
    assert "://" not in source["repoURL"] and source["helm"].keys() == {"releaseName"}
    release = BY_KIND["HelmRelease"]["spec"]
    assert not release.keys() & {"values", "valuesFrom", "chart"}
    assert release["chartRef"]["name"] == BY_KIND["OCIRepository"]["metadata"]["name"]
    assert release["releaseName"] == source["helm"]["releaseName"]
    made = [data for _, data in chart.objects("consul", "consul", upgrade=False)]
    hooks = [
        one["metadata"]["name"] for one in made
        if "argocd.argoproj.io/hook" in one["metadata"].get("annotations", {})
    ]  # fmt: skip
    assert [name.endswith("-server-acl-init") for name in hooks] == [True]


def test_ignored_fields_are_those_that_the_chart_omits() -> None:
    """Webhook CA bundles are written at run time: Argo CD ignores each kind, and the chart has no CA."""
    made = chartgen.compile({"connectInject": {"enabled": True}})
    webhooks = [data for _, data in made.objects("consul", "consul", upgrade=False) if "webhooks" in data]
    assert webhooks
    told = {one["kind"] for one in BY_KIND["Application"]["spec"]["ignoreDifferences"]}
    assert {one["kind"] for one in webhooks} <= told
    assert [one for data in webhooks for one in data["webhooks"] if "caBundle" in one["clientConfig"]] == []
