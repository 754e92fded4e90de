"""Generate realistic, reproducible fleets: a base, a layer per region, and 5 to 30 lines per cluster."""

import random
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml

from tests.support.paths import ROOT

BASE = ROOT / "examples" / "secure.yaml"
REGIONS = 10

BUILD_FILE = """\
charts:
  - name: consul-{cluster}
    values: [base.yaml, "regions/{region}.yaml", "clusters/{region}/{cluster}.yaml"]
"""

Draw = random.Random
# optional sections of a cluster's file, with their values
_CHOICES: tuple[Callable[[Draw, str], dict[str, Any]], ...] = (
    lambda draw, name: {"global": {"logLevel": draw.choice(["debug", "warn", "error"])}},
    lambda draw, name: {"global": {"metrics": {"enabled": True, "enableAgentMetrics": draw.random() < 0.5}}},
    lambda draw, name: {"server": {"replicas": draw.choice([3, 5]), "storage": draw.choice(["10Gi", "50Gi"])}},
    lambda draw, name: {"server": {"extraLabels": {"cluster": name, "team": f"team-{draw.randint(1, 9)}"}}},
    lambda draw, name: {"server": {"resources": {"requests": {"memory": draw.choice(["100Mi", "150Mi"])}}}},
    lambda draw, name: {"server": {"annotations": f'"cluster": "{name}"\n'}},
    lambda draw, name: {"server": {"extraConfig": f'{{"leave_on_terminate": {str(draw.random() < 0.5).lower()}}}'}},
    lambda draw, name: {"connectInject": {"replicas": draw.randint(3, 4), "logLevel": "debug"}},
    lambda draw, name: {"connectInject": {"k8sDenyNamespaces": ["kube-system", f"team-{draw.randint(1, 40)}", name]}},
    lambda draw, name: {"ui": {"service": {"type": "LoadBalancer", "annotations": f"on: {name}\n"}}},
    lambda draw, name: {"syncCatalog": {"enabled": True, "k8sPrefix": f"{name}-"}},
    lambda draw, name: {"meshGateway": {"enabled": True, "replicas": draw.randint(1, 3)}},
    lambda draw, name: {"dns": {"enabled": draw.random() < 0.5}},
    lambda draw, name: {"ingressGateways": {"enabled": True, "gateways": [{"name": f"in-{name}", "replicas": 2}]}},
    lambda draw, name: {"client": {"enabled": True, "nodeMeta": {"cluster": name}}},
    lambda draw, name: {"server": {"affinity": None}} if draw.random() < 0.1 else {"terminatingGateways": {"enabled": True}},
)  # fmt: skip
# about one file in a hundred is invalid
_MISTAKES: tuple[dict[str, Any], ...] = (
    {"server": {"replcias": 5}},
    {"server": {"replicas": "three"}},
    {"server": {"bootstrapExpect": 7}},
    {"ui": {"service": {"annotations": "a: [\n"}}},
)


def make_region_layer(number: int) -> dict[str, Any]:
    return {
        "global": {"logJSON": bool(number % 2)},
        "server": {
            "storageClass": f"fast-{number}",
            "nodeSelector": f"topology.kubernetes.io/region: region-{number}\n",
        },
    }


def make_cluster_layer(number: int, draw: Draw, mistakes: float = 0.0) -> dict[str, Any]:
    name = f"cluster-{number:04d}"
    made: dict[str, Any] = {"global": {"datacenter": name}}
    for choice in draw.sample(_CHOICES, draw.randint(1, 6)):
        _merge_into(made, choice(draw, name))
    if draw.random() < mistakes:
        _merge_into(made, draw.choice(_MISTAKES))
    return made


def _merge_into(made: dict[str, Any], more: dict[str, Any]) -> None:
    for key, value in more.items():
        if isinstance(value, dict) and isinstance(made.get(key), dict):
            _merge_into(made[key], value)
        else:
            made[key] = value


def write_fleet(folder: Path, clusters: int, *, seed: int = 1, mistakes: float = 0.0) -> list[tuple[str, ...]]:
    """Write a fleet's values files and build file. Return the layers of each cluster."""
    draw = Draw(seed)
    (folder / "regions").mkdir(parents=True)
    (folder / "clusters").mkdir()
    (folder / "chartgen.yaml").write_text(BUILD_FILE)
    (folder / "base.yaml").write_bytes(BASE.read_bytes())
    for number in range(REGIONS):
        (folder / "regions" / f"{number}.yaml").write_text(yaml.safe_dump(make_region_layer(number)))
        (folder / "clusters" / str(number)).mkdir()
    layers = []
    for number in range(clusters):
        in_region = str(draw.randrange(REGIONS))
        path = folder / "clusters" / in_region / f"{number:04d}.yaml"
        path.write_text(yaml.safe_dump(make_cluster_layer(number, draw, mistakes), sort_keys=False))
        layers.append((str(folder / "base.yaml"), str(folder / "regions" / f"{in_region}.yaml"), str(path)))
    return layers
