"""Build the programs that the tests need from their Go modules, once, into the user's cache.

`python -m tests.cluster build` builds them all; a test run builds missing programs on demand. Go's settings, such as
GOPROXY and GOFLAGS, apply.
"""

import fcntl
import json
import os
import re
import shutil
import subprocess
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

# also test the oldest versions, and more values
WHOLE = bool(os.environ.get("CHARTGEN_WHOLE_CLUSTER"))
# The newest release, and the oldest that is still maintained (kubernetes.io/releases).
KUBERNETES = {"newest": "1.37.2", "oldest": "1.35.4"}
HELM = {"4": "4.3.1", "3": "3.22.0"}
# how many versions of each program are tested, newest first
USED = 2 if WHOLE else 1
ETCD_OF = KUBERNETES["newest"]
REGISTRY = "3.1.2"
KUBECONFORM = "0.8.0"
# the last series whose modules are all open source
CONSUL = "1.14.11"
PROMETHEUS = "0.313.7"
OPERATOR = "0.93.0"
# Compiling takes longer than all the tests that use the programs, so skip inlining and debug information.
_FAST_COMPILE = "all=-l -dwarf=false"

Say = Callable[[str], None]


@dataclass(frozen=True)
class Module:
    """A Go module, and the package of each program that is built from it."""

    path: str
    version: str
    programs: Mapping[str, str]
    # linker variables that hold the programs' version
    versions: Mapping[str, str]
    # Go's build tags
    tags: str = ""

    @property
    def folder(self) -> Path:
        name = re.sub(r"/v\d+$", "", self.path).rpartition("/")[2]
        return get_cache_directory() / f"{name}-{self.version}"


def kubernetes(version: str) -> Module:
    """Return the module of a control plane. The newest version includes etcd."""
    main = "k8s.io/kubernetes/cmd"
    at = "k8s.io/component-base/version"
    major, minor, _ = version.split(".")
    programs = {name: f"{main}/{name}" for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler")}
    if version == ETCD_OF:
        programs["etcd"] = "go.etcd.io/etcd/server/v3"
    # Helm checks the version that the server reports
    said = {f"{at}.gitVersion": f"v{version}", f"{at}.gitMajor": major, f"{at}.gitMinor": minor}
    return Module("k8s.io/kubernetes", version, programs, said)


def kubectl() -> Module:
    """Return the module of the newest kubectl."""
    return replace(kubernetes(KUBERNETES["newest"]), programs={"kubectl": "k8s.io/kubernetes/cmd/kubectl"})


def helm(version: str) -> Module:
    """Return the module of a Helm version."""
    path = f"helm.sh/helm/v{version.partition('.')[0]}"
    return Module(path, version, {"helm": f"{path}/cmd/helm"}, {f"{path}/internal/version.version": f"v{version}"})


def registry() -> Module:
    """Return the module of the reference OCI registry."""
    path = "github.com/distribution/distribution/v3"
    return Module(path, REGISTRY, {"registry": f"{path}/cmd/registry"}, {})


def kubeconform() -> Module:
    """Return the module of kubeconform, which validates manifests against JSON Schemas."""
    path = "github.com/yannh/kubeconform"
    return Module(path, KUBECONFORM, {"kubeconform": f"{path}/cmd/kubeconform"}, {})


def consul() -> Module:
    """Return the module of Consul."""
    return Module("github.com/hashicorp/consul", CONSUL, {"consul": "github.com/hashicorp/consul"}, {})


def prometheus() -> Module:
    """Return the module of Prometheus with only Kubernetes service discovery, which saves minutes of build time."""
    path = "github.com/prometheus/prometheus"
    tags = "remove_all_sd,enable_kubernetes_sd"
    return Module(path, PROMETHEUS, {"prometheus": f"{path}/cmd/prometheus"}, {}, tags)


MODULES = (
    *map(kubernetes, [*KUBERNETES.values()][:USED]),
    *map(helm, [*HELM.values()][:USED]),
)


def get_cache_directory() -> Path:
    """Return the directory of the programs, under $XDG_CACHE_HOME or ~/.cache."""
    return Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "chartgen-cluster"


def explain_missing_go() -> str:
    """Return an error message if programs must be built and Go is missing, or an empty string."""
    unbuilt = [f"{one.folder.name}" for one in MODULES if not _is_built(one)]
    if not unbuilt or shutil.which("go"):
        return ""
    return f"Go is missing, and these are built with it: {', '.join(unbuilt)}"


def are_built() -> bool:
    """Return whether all cluster programs are built."""
    return all(map(_is_built, MODULES))


def _is_built(module: Module) -> bool:
    return all((module.folder / name).exists() for name in module.programs)


def ensure_program(module: Module, name: str, say: Say = print) -> Path:
    """Return the path of a program, building it if necessary. Raise RuntimeError if the build fails."""
    if not _is_built(module):
        build(module, say)
    return module.folder / name


def build(module: Module, say: Say = print) -> None:
    """Build a module's missing programs. Concurrent callers wait for the first."""
    with _lock(module):
        for name, package in module.programs.items():
            made = module.folder / name
            if made.exists():
                continue
            say(f"building {name} {module.version}")
            _write_module(module)
            new = made.with_suffix(".new")
            flags = " ".join(["-s -w", *(f"-X {at}={text}" for at, text in module.versions.items())])
            options = ["-tags", module.tags, "-gcflags", _FAST_COMPILE, "-ldflags", flags]
            _run_go(module.folder, "build", *options, "-o", str(new), package)
            new.rename(made)


def fetch_pod_monitor_crd() -> Path:
    """Return the PodMonitor CRD, copied once from the Prometheus Operator's Go module."""
    module = Module("github.com/prometheus-operator/prometheus-operator", OPERATOR, {}, {})
    copy = module.folder / "podmonitors.yaml"
    with _lock(module):
        if not copy.exists():
            got = json.loads(_run_go(module.folder, "mod", "download", "-json", f"{module.path}@v{module.version}"))
            original = Path(got["Dir"], "example/prometheus-operator-crd/monitoring.coreos.com_podmonitors.yaml")
            copy.write_bytes(original.read_bytes())
    return copy


@contextmanager
def _lock(module: Module) -> Iterator[None]:
    module.folder.mkdir(parents=True, exist_ok=True)
    with (module.folder / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


def _write_module(module: Module) -> None:
    """Write a wrapper module, because `go install` rejects modules with `replace` directives."""
    source = module.folder / "go.mod"
    source.write_text("module chartgen-cluster\n")
    got = json.loads(_run_go(module.folder, "mod", "download", "-json", f"{module.path}@v{module.version}"))
    text = Path(got["GoMod"]).read_text()
    found = re.search(r"^go (\S+)", text, re.M)
    lines = [
        "module chartgen-cluster",
        f"go {found[1] if found else '1.25'}",
        f"require {module.path} v{module.version}",
    ]
    # Kubernetes refers to its staging modules by directory; each is also published as v0.MINOR.PATCH
    parts = set(re.findall(r"^\s*(?:replace )?(k8s\.io/[\w.-]+) => \./staging/", text, re.M))
    parts |= set(re.findall(r"^\s*(k8s\.io/[\w.-]+) v0\.0\.0$", text, re.M))
    lines += [f"replace {part} => {part} v0.{module.version.split('.', 1)[1]}" for part in sorted(parts)]
    source.write_text("\n".join([*lines, ""]))


def _run_go(folder: Path, *command: str) -> str:
    # with fewer garbage collections, the compiler is faster and needs about 3 GB
    env = {"GOGC": "400", **os.environ, "GOFLAGS": f"{os.environ.get('GOFLAGS', '')} -mod=mod".strip()}
    done = subprocess.run(["go", *command], cwd=folder, env=env, text=True, capture_output=True, check=False)
    if done.returncode:
        raise RuntimeError(f"go {' '.join(command)}: exit code {done.returncode}\n{done.stderr[-2000:]}")
    return done.stdout


@cache
def etcd() -> Path:
    return ensure_program(kubernetes(ETCD_OF), "etcd")
