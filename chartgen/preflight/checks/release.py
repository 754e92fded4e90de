"""Check that the state of the Helm release and the user's permissions let Helm run."""

from collections.abc import Iterator

from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.impact.accessors import is_hook
from chartgen.preflight.checklist import check
from chartgen.preflight.checks.manual_changes import list_field_conflicts
from chartgen.preflight.cluster.live_objects import get_labels
from chartgen.preflight.cluster.snapshot import Permission, Snapshot, get_kind
from chartgen.preflight.installation import Installation
from chartgen.target.inputs import find_consul_version


@check("Helm can install or upgrade the release")
def check_release_state(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report a release name that is too long or taken, and an operation that failed or has not finished."""
    name, existing = installation.release, installation.existing
    if (limit := installation.chart.release_name) is not None and not limit.fits(name):
        message = f"the chart will reject the release name {name}, because object names start with it"
        yield Finding("release-name-unusable", message, expected=f"at most {limit.most} characters and no dots")
    if existing is None:
        return
    release = f"{name} --namespace {installation.namespace}"
    is_consul = any(get_labels(data).get("chart") == "consul-helm" for data in existing.objects)
    if existing.objects and not is_consul and not find_consul_version(existing.objects):
        message = (
            f"release {name} is not Consul, but chart {existing.chart_yaml.get('name')}; an upgrade would delete it"
        )
        yield Finding("release-name-unusable", message)
    elif existing.status.startswith("pending-") or existing.status == "uninstalling":
        can_roll_back = existing.deployed_revision is not None and existing.status != "uninstalling"
        has_conflicts = existing.uses_server_side_apply and list_field_conflicts(
            existing.objects, installation, cluster
        )
        command = (
            f"{cluster.helm} rollback {release} {existing.deployed_revision}{' --force-conflicts' * bool(has_conflicts)}"
            if can_roll_back
            else f"{cluster.helm} uninstall {release}"
        )
        yield Finding(
            "release-busy",
            f"Helm will not start, because revision {existing.revision} of release {name} is {existing.status}",
            hint=suggest_command(command, "wait for the running Helm command. If it was interrupted, run "),
        )
    elif existing.status == "failed":
        compared = f"revision {existing.deployed_revision}" if existing.deployed_revision else "its manifest"
        yield Finding(
            "release-failed",
            f"revision {existing.revision} of release {name} failed, so the cluster may differ from {compared}, "
            "which the upgrade is compared with",
            hint=suggest_command(f"{cluster.helm} history {release}", "to see the cause, run "),
        )


def _list_permissions(installation: Installation) -> list[Permission]:
    """Return what Helm needs: to store revisions in Secrets, apply each object, and replace hooks."""
    permissions = [Permission(verb, "Secret", installation.namespace) for verb in ("list", "create", "update")]
    for data in installation.objects:
        verbs = ("get", "create", "patch", *(("delete",) if is_hook(data) else ()))
        permissions += (Permission(verb, get_kind(data), installation.get_namespace(data)) for verb in verbs)
    if installation.difference is not None:
        removed = (impact.change for impact in installation.difference.impacts if impact.change.what == "removed")
        permissions += (
            Permission("delete", get_kind(change.old), change.namespace) for change in removed if change.old
        )
    return [*dict.fromkeys((*permissions, Permission("create", "Namespace")))]


@check("You have the permissions that Helm needs", reads=_list_permissions)
def check_permissions(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report missing permissions. A user who may not write at all is probably not the one who installs."""
    needed = [permission for permission in _list_permissions(installation) if permission.kind in cluster.kinds]
    denied = [permission for permission in needed if not cluster.is_allowed(permission)]
    if (create_namespace := Permission("create", "Namespace")) in denied and cluster.get_object(
        "Namespace", installation.namespace
    ):
        denied.remove(create_namespace)
    if not denied:
        return
    if not any(permission.verb not in ("get", "list") and cluster.is_allowed(permission) for permission in needed):
        hint = "run Helm as a user who may install the chart. For a read-only identity, ignore this finding"
        message = "you have read-only access, so Helm will fail if you run it with these credentials"
        yield Finding("permissions-missing", message, "unwise", hint=hint)
        return
    verbs: dict[str, dict[str, None]] = {}
    for permission in denied:
        verbs.setdefault(permission.kind, {})[permission.verb] = None
    actions = "; ".join(f"{', '.join(kind_verbs)} {kind}" for kind, kind_verbs in verbs.items())
    yield Finding("permissions-missing", f"Helm may stop halfway, because you are not allowed to: {actions}")
