"""Checks for pods that cannot log in to Consul when ACLs are enabled."""

import re
from collections.abc import Iterator

from chartgen.kubernetes.accessors import as_map
from chartgen.mesh.check import Problem, check, is_workload
from chartgen.mesh.placeholders import has_placeholder
from chartgen.mesh.pods.injection import for_injected_pods
from chartgen.mesh.pods.pod import Pod
from chartgen.mesh.pods.services import list_registering_services
from chartgen.schema.annotations import OUTCOMES, PREFIX

_TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount"
_AUTOMOUNT = "automountServiceAccountToken"
_COMPARISON = re.compile(r"""\s*serviceaccount\.(name|namespace)\s*([!=]=)\s*(["`]?)([-.\w]+)\3\s*""")


@check("error", is_workload)
@for_injected_pods
def pod_token_not_mounted(pod: Pod) -> Iterator[Problem]:
    """With ACLs, the sidecar logs in with the pod's ServiceAccount token. The injector rejects a pod that does not
    mount it.
    """
    account = pod.find_local_object("ServiceAccount", pod.account_name) if pod.spec.get(_AUTOMOUNT) is None else None
    if (account.data if account else pod.spec).get(_AUTOMOUNT) is not False:
        return
    mounts = (mount for path, _ in pod.iter_containers() for _, mount in pod.workload.iter_items(*path, "volumeMounts"))
    # additional services log in with the token in a Secret
    needs_token = not pod.has_several_services or pod.account_name in pod.service_names
    if needs_token and all(as_map(mount).get("mountPath") != _TOKEN_PATH for mount in mounts) and pod.uses_acls:
        yield Problem(
            "the pod will be rejected, because it does not mount the ServiceAccount token that ACLs require",
            pod.account_path if account else (*pod.spec_path, _AUTOMOUNT),
            f"set {_AUTOMOUNT}: true in the pod's spec",
            related=((account, (_AUTOMOUNT,)),) if account else (),
        )


@check("error", is_workload)
@for_injected_pods
def pod_service_token_missing(pod: Pod) -> Iterator[Problem]:
    """With ACLs, each additional service of a pod needs a ServiceAccount of the same name with a token Secret.
    Otherwise the injector rejects the pod.
    """
    path = pod.get_annotation_path("connect-service")
    for name in pod.service_names if pod.has_several_services and pod.uses_acls else ():
        if name.strip() != name or name in ("", pod.account_name):
            continue
        secret = f"a Secret named {name} of the type kubernetes.io/service-account-token"
        if (account := pod.find_local_object("ServiceAccount", name)) is None:
            message = f"no ServiceAccount named {name} was found; without it, the pod will be rejected"
            yield Problem(message, path, f"add the ServiceAccount, and {secret}", is_from_absence=True)
        elif not account.get("secrets") and pod.find_local_object("Secret", name) is None:
            message = f"no token Secret was found for {account}; without it, the pod will be rejected"
            related = ((account, ("metadata", "name")),)
            yield Problem(message, path, f"add {secret}", related=related, is_from_absence=True)


@check("error", is_workload)
@for_injected_pods
def pod_account_mismatch(pod: Pod) -> Iterator[Problem]:
    """With ACLs, the pod's ServiceAccount must have the name of its Consul service. Otherwise the pod hangs in its
    init container.
    """
    # `pod-account-excluded` has the better advice
    if pod.has_several_services or not pod.uses_acls or _is_account_excluded(pod, pod.account_name):
        return
    services = [] if pod.service_names else list_registering_services(pod)
    names = pod.service_names or [service.name for service in services]
    if len(names) == 1 and names[0] != pod.account_name and not has_placeholder(names[0]):
        yield Problem(
            f"{OUTCOMES['stuck']}, because ACLs require its ServiceAccount ({pod.account_name}) to have the name of its "
            f"service ({names[0]})",
            pod.account_path,
            f"use a ServiceAccount named {names[0]}, or set the annotation {PREFIX}connect-service: {pod.account_name}",
            at_value=True,
            related=((services[0], ("metadata", "name")),)
            if services
            else ((pod.workload, pod.get_annotation_path("connect-service")),),
        )


@check("error", is_workload)
@for_injected_pods
def pod_account_excluded(pod: Pod) -> Iterator[Problem]:
    """With ACLs, only ServiceAccounts that match `connectInject.aclBindingRuleSelector` can log in. By default, that
    excludes `default`.
    """
    for name in pod.service_names if pod.has_several_services else [pod.account_name]:
        if _is_account_excluded(pod, name):
            message = (
                f"{OUTCOMES['stuck']}, because connectInject.aclBindingRuleSelector excludes the ServiceAccount {name}"
            )
            hint = "set serviceAccountName to a ServiceAccount that is named after the service and matches the selector"
            yield Problem(message, pod.account_path, hint, at_value=True)


def _is_account_excluded(pod: Pod, name: str) -> bool:
    """Return whether the binding rule certainly excludes an account. Only `==`, `!=`, `and` and `or` are evaluated."""
    values = pod.context.values["connectInject"]
    if not pod.context.facts.acls or values["overrideAuthMethodName"]:
        return False
    selector = str(values["aclBindingRuleSelector"] or "")
    account = pod.find_local_object("ServiceAccount", name)
    # the auth method prefers this annotation to the account's name
    alias = account.get("metadata", "annotations", f"{PREFIX}service-name") if account else None
    fields = {"name": alias or name, "namespace": pod.workload.namespace}

    def is_false(term: str) -> bool:
        match = _COMPARISON.fullmatch(term)
        return bool(match and fields[match[1]] and (fields[match[1]] == match[4]) != (match[2] == "=="))

    alternatives = re.split(r"\sor\s", selector)
    return "(" not in selector and all(any(map(is_false, re.split(r"\sand\s", terms))) for terms in alternatives)
