"""Prepare the parts of the HTML report that describe what must exist in Vault."""

from collections.abc import Iterator
from typing import NamedTuple

from chartgen.diff.html_upgrade import Procedure
from chartgen.diff.state import ReleaseState
from chartgen.impact.steps import Step
from chartgen.kubernetes.accessors import as_map
from chartgen.kubernetes.fields import select_well_formed
from chartgen.network.builder import WORKLOAD_KINDS
from chartgen.network.workloads import Workload
from chartgen.values import tree

_ANNOTATION = "vault.hashicorp.com/"


class VaultAccess(NamedTuple):
    """The table cells for a Vault role: the ServiceAccounts that log in with it, and the paths that they use."""

    role: str
    service_accounts: str
    paths: str


def list_access_rows(state: ReleaseState) -> list[VaultAccess]:
    """Return a row for each Vault role that a pod logs in with."""
    accounts: dict[str, set[str]] = {}
    paths: dict[str, set[str]] = {}
    for workload in _list_vault_workloads(state):
        role = str(workload.annotations.get(f"{_ANNOTATION}role") or "")
        accounts.setdefault(role, set()).add(str(workload.pod.get("serviceAccountName") or "default"))
        paths.setdefault(role, set()).update(_iter_paths(workload, state))
    return [
        VaultAccess(f"`{role}`" if role else "not set", ", ".join(sorted(names)), "\n".join(sorted(paths[role])))
        for role, names in accounts.items()
    ]


def _list_vault_workloads(state: ReleaseState) -> list[Workload]:
    """Return the workloads and Jobs that get a Vault Agent."""
    objects = (data for data in select_well_formed(state.objects) if data["kind"] in (*WORKLOAD_KINDS, "Job"))
    return [pods for pods in map(Workload, objects) if pods.annotations.get(f"{_ANNOTATION}agent-inject") == "true"]


def _list_auth_mounts(state: ReleaseState) -> list[str]:
    """Describe each path at which the Vault Agents or the mesh CA log in."""
    paths = (workload.annotations.get(f"{_ANNOTATION}auth-path") for workload in _list_vault_workloads(state))
    mounts = [f"`{path}`" if path else "the injector's default path (normally `auth/kubernetes`)" for path in paths]
    ca = as_map(tree.get_value(state.values or {}, ("global", "secretsBackend", "vault", "connectCA")))
    if mounts and ca.get("address") and ca.get("authMethodPath"):
        mounts.append(f"`auth/{str(ca['authMethodPath']).strip('/')}` (for the mesh CA)")
    return [*dict.fromkeys(mounts)]


def _iter_paths(workload: Workload, state: ReleaseState) -> Iterator[str]:
    """Yield each Vault path that a workload uses, with a note if its Vault Agent is not what reads the path."""
    for name, path in workload.annotations.items():
        if name.startswith(f"{_ANNOTATION}agent-inject-secret-"):
            yield f"`{path}`"
    if workload.get_flag("secrets-backend") == "vault" and (path := workload.get_flag("bootstrap-token-secret-name")):
        yield f"`{path}` (bootstrap token; written if it is empty)"
    for key in ("rootPKIPath", "intermediatePKIPath") if workload.role == "server" else ():
        if path := tree.get_value(state.values or {}, ("global", "secretsBackend", "vault", "connectCA", key)):
            yield f"`{path}` (PKI engine of the mesh CA)"


def iter_procedures(new: ReleaseState, old: ReleaseState | None) -> Iterator[Procedure]:
    """Yield the procedure that prepares Vault, except for what the old state already uses."""
    old_rows = list_access_rows(old) if old is not None else []
    steps = [
        Step(
            f"Bind the role {row.role} to the ServiceAccounts {row.service_accounts}, and grant it access to:\n{row.paths}"
        )
        for row in list_access_rows(new)
        if row not in old_rows
    ]
    if steps and not old_rows:
        steps.insert(0, Step("Create the secrets and PKI roles at the paths below."))
    old_mounts = _list_auth_mounts(old) if old is not None else []
    if mounts := "\n".join(mount for mount in _list_auth_mounts(new) if mount not in old_mounts):
        action = "Enable" if old_rows else "Install the Vault Agent injector, and enable"
        steps.insert(0, Step(f"{action} Vault's Kubernetes auth method for this cluster at:\n{mounts}"))
    if steps:
        yield Procedure("Prepare Vault", "Pods will not start until they can read their secrets from Vault.", steps)
