"""Small repositories that deploy the official chart."""

from collections.abc import Mapping
from pathlib import Path
from textwrap import dedent, indent

HASHICORP = "https://helm.releases.hashicorp.com"


def write_repository(root: Path, files: Mapping[str, str]) -> None:
    """Write files byte for byte into a directory that counts as a git repository."""
    (root / ".git").mkdir(exist_ok=True)
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_bytes(text.encode())


def format_helm_release(body: str, *, version: str = "2.1.1", chart: str = "consul", label: str = "") -> str:
    """Return a Terraform `helm_release` whose body starts on line 7."""
    header = (
        f'name = "{label or chart}"\nnamespace = "mesh"\nrepository = "{HASHICORP}"\n'
        f'chart = "{chart}"\nversion = "{version}"\n'
    )
    return f'resource "helm_release" "{label or chart}" {{\n{indent(header + dedent(body), "  ")}\n}}\n'


def format_helmfile(body: str, *, version: str = "2.1.1") -> str:
    """Return a helmfile with one release of Consul, whose body starts on line 8."""
    return (
        f"repositories:\n  - {{name: hashicorp, url: '{HASHICORP}'}}\nreleases:\n  - name: consul\n"
        f"    namespace: mesh\n    chart: hashicorp/consul\n    version: '{version}'\n{indent(dedent(body), '    ')}\n"
    )


def format_application(helm: str) -> str:
    """Return an Argo CD Application with the given `helm` section."""
    return (
        "apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: consul}\nspec:\n"
        f"  destination: {{namespace: mesh}}\n  source:\n    repoURL: {HASHICORP}\n    chart: consul\n"
        f"    targetRevision: 2.1.1\n    helm:\n{indent(dedent(helm), '      ')}\n"
    )


def format_flux_release(spec: str) -> str:
    """Return a HelmRepository, and a HelmRelease with the given additions to its `spec`."""
    return (
        "apiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\nmetadata: {name: hashicorp, namespace: mesh}\n"
        f"spec: {{url: '{HASHICORP}'}}\n---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\n"
        "metadata: {name: consul, namespace: mesh}\nspec:\n  chart:\n    spec:\n      chart: consul\n"
        f"      version: 2.1.1\n      sourceRef: {{kind: HelmRepository, name: hashicorp}}\n"
        f"{indent(dedent(spec), '  ')}\n"
    )
