"""`helm` and `kubectl` for readers without a cluster: releases and objects are in a file.

They refuse what the real programs refuse: releases, objects and files that do not exist, and unknown flags if the real program is
there to ask. `pages.without_cluster` puts both into the PATH.
"""

import json
import os
import subprocess
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

import yaml
import yaml12

from chartgen.impact.object_diff import get_identity
from chartgen.values import merge_sources
from chartgen.values.inputs import ValuesArguments

Object = dict[str, Any]

SHORT_NAMES = {
    "crd": "customresourcedefinition",
    "pvc": "persistentvolumeclaim",
    "sts": "statefulset",
    "svc": "service",
}
# what the chart's jobs and the injector create: docs/guides/helm.md has the names
MADE_THERE = {
    "Secret": ("gossip-encryption-key", "bootstrap-acl-token", "ca-cert", "ca-key", "server-cert"),
    "Job": ("server-acl-init", "uninstall"),
    "Lease": ("controller-lock",),
}


class Cluster:
    """The objects, and the revisions of each release."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self._text = file.read_text() if file.exists() else '{"objects": [], "releases": {}}'
        state = json.loads(self._text)
        self.objects: list[Object] = state["objects"]
        self.releases: dict[str, list[Object]] = state["releases"]

    def save(self) -> None:
        """Writes the file if something has changed. In a pipe, other commands may read it now."""
        text = json.dumps({"objects": self.objects, "releases": self.releases})
        if text != self._text:
            new = self.file.with_suffix(".new")
            new.write_text(text)
            new.replace(self.file)

    def put(self, objects: Sequence[Object], namespace: str) -> None:
        """Adds objects, or replaces those of the same name."""
        there = {get_identity(each): each for each in self.objects}
        for each in objects:
            each["metadata"]["namespace"] = get_identity(each, namespace)[2]
            there[get_identity(each)] = each
        self.objects = [*there.values()]

    def release(self, name: str, namespace: str) -> list[Object]:
        revisions = self.releases.get(f"{namespace}/{name}")
        return revisions or sys.exit(f"release: not found ({name} in the namespace {namespace})")

    def find(self, kinds: str, names: Sequence[str], options: Namespace) -> list[Object]:
        """The objects that a command line names, as in `pods`, `pod NAME` or `pod/NAME`. All names have to exist."""
        kinds, _, name = kinds.partition("/")
        names = [name] if name else names
        labels = [each.split("=") for each in options.selector.split(",") if "=" in each]
        found = [
            each
            for each in self.objects
            if any(_is_kind(kind, each["kind"]) for kind in kinds.split(","))
            and (options.all_namespaces or each["metadata"]["namespace"] in ("", options.namespace))
            and (not names or each["metadata"]["name"] in names)
            and all(
                ((each["metadata"].get("labels") or {}).get(key.rstrip("!")) == value) != key.endswith("!")
                for key, value in labels
            )
        ]
        missing = {*names} - {each["metadata"]["name"] for each in found}
        if missing and not options.ignore_not_found:
            sys.exit(f"{kinds} not found in the namespace {options.namespace}: {', '.join(missing)}")
        return found


def _is_kind(name: str, kind: str) -> bool:
    name = name.partition(".")[0].lower()
    return kind.lower() in (SHORT_NAMES.get(name), name, name.removesuffix("s"), name.removesuffix("es"))


def of_sets(objects: Sequence[Object]) -> Iterator[Object]:
    """The pods and volume claims of StatefulSets."""
    for data in objects:
        if data["kind"] != "StatefulSet":
            continue
        spec, name = data["spec"], data["metadata"]["name"]
        for number in range(spec.get("replicas", 1)):
            claims = (("PersistentVolumeClaim", each) for each in spec.get("volumeClaimTemplates") or ())
            for kind, template in (("Pod", spec["template"]), *claims):
                prefix = "" if kind == "Pod" else f"{template['metadata']['name']}-"
                about = {**template["metadata"], "name": f"{prefix}{name}-{number}"}
                yield {**template, "apiVersion": "v1", "kind": kind, "metadata": about}


# ---------------------------------------------------------------- helm


def helm(cluster: Cluster, command: str, words: Sequence[str], options: Namespace) -> None:
    if command in ("install", "upgrade", "template"):
        _install(cluster, command, *words, options)
    elif command == "get":
        revision = cluster.release(words[1], options.namespace)[-1]
        print(revision["manifest"] if words[0] == "manifest" else _yaml(revision["values"]))
    elif command == "rollback":
        revisions = cluster.release(words[0], options.namespace)
        revisions.append(revisions[int(words[1]) - 1])
    elif command == "uninstall":
        cluster.release(words[0], options.namespace)
        del cluster.releases[f"{options.namespace}/{words[0]}"]
    elif command in ("history", "test"):
        cluster.release(words[0], options.namespace)
    else:
        sys.exit(f"no stand-in for helm {command}")


def _install(cluster: Cluster, command: str, name: str, chart: str, options: Namespace) -> None:
    key = f"{options.namespace}/{name}"
    if command == "install" and key in cluster.releases:
        sys.exit("cannot reuse a name that is still in use")
    if command == "upgrade" and not options.install:
        cluster.release(name, options.namespace)
    values = merge_sources(
        ValuesArguments(tuple(options.filename), tuple(("set", each) for each in options.set)).load_inputs().sources
    )
    if command == "upgrade" and not values and not options.reset_values and key in cluster.releases:
        values = cluster.releases[key][-1]["values"]
    objects = _rendered(
        chart, values, release=name, namespace=options.namespace, upgrade=command == "upgrade" or options.is_upgrade
    )
    # hooks are not part of the release; JSON is YAML
    lasting = [each for each in objects if "helm.sh/hook" not in (each["metadata"].get("annotations") or {})]
    manifest = "\n---\n".join(map(json.dumps, lasting))
    if command == "template":
        print(manifest)
        return
    cluster.releases.setdefault(key, []).append({"manifest": manifest, "values": values})
    prefix = next(
        (each["metadata"]["name"] for each in lasting if each["kind"] == "StatefulSet"), f"{name}-consul-server"
    )
    made = [
        {"apiVersion": "v1", "kind": kind, "metadata": {"name": prefix.removesuffix("server") + ending}, "data": {}}
        for kind, endings in MADE_THERE.items()
        for ending in endings
    ]
    record = {"name": f"sh.helm.release.v1.{name}.v1", "labels": {"owner": "helm", "name": name}}
    made.append({"apiVersion": "v1", "kind": "Secret", "type": "helm.sh/release.v1", "metadata": record})
    cluster.put([*lasting, *made, *of_sets(lasting)], options.namespace)


def _rendered(chart: str, values: Object, **of_release: Any) -> list[Object]:
    """The objects of a chart. chartgen makes those of the official one."""
    # most commands need neither
    import chartgen
    from tests.support import engine

    if chart == "hashicorp/consul":
        return [dict(data) for _, data in chartgen.compile(values).objects(**of_release)]
    if not Path(chart).exists():
        sys.exit(f"path {chart!r} not found")
    try:
        return engine.render_objects(Path(chart), values=values, **of_release)
    except engine.HelmError as error:
        sys.exit(str(error))


# ---------------------------------------------------------------- kubectl


def kubectl(cluster: Cluster, command: str, words: Sequence[str], options: Namespace) -> None:
    if command in ("api-resources", "port-forward"):
        return
    if command == "create":
        kind = {"namespace": "Namespace", "secret": "Secret"}[words[0]]
        new = {"apiVersion": "v1", "kind": kind, "metadata": {"name": words[-1]}}
        if get_identity(new, options.namespace) in map(get_identity, cluster.objects):
            sys.exit(f"{words[0]} {words[-1]} already exists")
        cluster.put([new], options.namespace)
    elif command in ("apply", "diff"):
        for file in options.filename:
            objects = yaml12.parse_yaml(sys.stdin.read() if file == "-" else Path(file).read_text(), multi=True)
            if command == "apply":
                cluster.put([each for each in objects if each], options.namespace)
    elif command == "exec":
        (pod,) = cluster.find("pod", words[:1], options)
        if options.container not in [each["name"] for each in pod["spec"]["containers"]]:
            sys.exit(f"container {options.container} is not valid for pod {words[0]}")
        print("what the command prints")
    elif command in ("annotate", "delete", "get", "logs", "patch"):
        names = [word for word in words[1:] if "=" not in word]
        found = cluster.find(words[0], names, options)
        if command == "get":
            _print(found, options.output, single=bool(names))
        elif command == "delete":
            cluster.objects = [each for each in cluster.objects if each not in found]
        elif command == "patch":
            for each in found:
                _patch(each, options.patch)
    else:
        sys.exit(f"no stand-in for kubectl {command}")


def _patch(data: Object, patch: Object) -> None:
    """Changes an object as `--type merge` does."""
    for key, value in patch.items():
        if value is None:
            data.pop(key, None)
        elif isinstance(value, dict):
            _patch(data.setdefault(key, {}), value)
        else:
            data[key] = value


def _print(objects: Sequence[Object], output: str, *, single: bool) -> None:
    if output in ("json", "yaml"):
        found = objects[0] if single else {"apiVersion": "v1", "kind": "List", "items": objects}
        print(json.dumps(found) if output == "json" else _yaml(found))


def _yaml(data: Any) -> str:
    return yaml.dump(data, Dumper=yaml.CSafeDumper)


# ---------------------------------------------------------------- the programs


def _options() -> ArgumentParser:
    """The options that count here, and all others that have a value after a space."""
    parser = ArgumentParser(allow_abbrev=False, add_help=False)
    parser.add_argument("-n", "--namespace", default="default")
    parser.add_argument("-f", "--filename", "--values", action="append", default=[])
    parser.add_argument("-l", "--selector", default="")
    parser.add_argument("-o", "--output", default="")
    parser.add_argument("-c", "--container", default="consul")
    parser.add_argument("--set", action="append", default=[])
    parser.add_argument("--patch", type=json.loads)
    for flag in ("--all-namespaces", "--ignore-not-found", "--install", "--is-upgrade", "--reset-values", "--stdin"):
        parser.add_argument(flag, action="store_true")
    for name in ("--api-group", "--from-literal", "--revision", "--type", "--version"):
        parser.add_argument(name)
    return parser


def main() -> None:
    program, *arguments = sys.argv[1:]
    # what follows is the command for `kubectl exec`
    arguments = arguments[: arguments.index("--")] if "--" in arguments else arguments
    real = os.environ[f"REAL_{program.upper()}"]
    if real:
        # with --help, it does nothing, but refuses unknown flags
        done = subprocess.run([real, *arguments, "--help"], capture_output=True, text=True, check=False)
        if done.returncode:
            sys.exit(done.stderr)
    if "--help" in arguments:
        return
    options, others = _options().parse_known_args(arguments)
    command, *words = (word for word in others if not word.startswith("-"))
    cluster = Cluster(Path(os.environ["NO_CLUSTER"]))
    {"helm": helm, "kubectl": kubectl}[program](cluster, command, words, options)
    cluster.save()


if __name__ == "__main__":
    main()
