"""Check the admission webhooks that see the chart's pods."""

from collections.abc import Iterator, Mapping
from typing import Any

from chartgen.findings import Finding
from chartgen.findings.hints import suggest_command
from chartgen.kubernetes.accessors import get_map
from chartgen.kubernetes.pod_template import find_pod_template_path
from chartgen.kubernetes.selectors import matches_label_selector
from chartgen.preflight.checklist import check
from chartgen.preflight.cluster import owners
from chartgen.preflight.cluster.live_objects import get_labels, is_pod_ready
from chartgen.preflight.cluster.snapshot import KubernetesObject, Query, Snapshot
from chartgen.preflight.installation import Installation
from chartgen.values import tree

_MUTATING, _VALIDATING = "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"
_CONSUL_INJECTOR_SUFFIX = "connect-injector.consul.hashicorp.com"
_VAULT_INJECTOR, _VAULT_ANNOTATION = "vault.hashicorp.com", "vault.hashicorp.com/agent-inject"


def _is_consul_injector(configuration: KubernetesObject) -> bool:
    return any(webhook["name"].endswith(_CONSUL_INJECTOR_SUFFIX) for webhook in configuration.get("webhooks") or ())


def _has_injector(installation: Installation) -> bool:
    return any(map(_is_consul_injector, installation.list_objects(_MUTATING)))


def list_other_injectors(installation: Installation, cluster: Snapshot) -> list[KubernetesObject]:
    """Return the webhook configuration of each Consul injector that would compete with the chart's."""
    own_names = {data["metadata"]["name"] for data in installation.list_objects(_MUTATING)}
    return [
        live
        for live in (cluster.list_objects(_MUTATING) if _has_injector(installation) else ())
        if _is_consul_injector(live)
        and (owner := owners.get_helm_owner(live)) != installation.owner
        # without an owner, an object of the same name is a matter for `check_ownership`
        and (owner or live["metadata"]["name"] not in own_names)
    ]


@check("No other Consul release has an injector", applies=_has_injector)
def check_other_injectors(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report a second injector. Both would inject the same pods, and both need the same CRDs."""
    for live in list_other_injectors(installation, cluster):
        if manager := owners.find_active_manager(live, cluster, installation.owner):
            hint = f"{owners.suggest_alternative(live)}. To install beside it, set connectInject.enabled: false"
        else:
            delete = f"{cluster.kubectl} delete mutatingwebhookconfiguration {live['metadata']['name']}"
            hint = suggest_command(delete, "no installed Helm release owns it. If nothing uses it, run ")
        message = f"{manager or 'another installation'} already has a Consul injector, and a cluster can have only one"
        yield installation.locate_value("connectInject.enabled").report("second-injector", message, hint=hint)


@check("No webhook without a backend blocks pods", reads=lambda _: [Query(_VALIDATING)])
def check_webhook_backends(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report a webhook that rejects pods because nothing answers it: a Consul injector, or any that sees the chart's."""
    for kind in (_MUTATING, _VALIDATING):
        # Helm is about to replace or remove these
        own = [*installation.objects, *installation.deployed_objects]
        own_names = {data["metadata"]["name"] for data in own if data["kind"] == kind}
        for live in cluster.list_objects(kind):
            name = live["metadata"]["name"]
            for webhook in filter(_can_reject_pods, live.get("webhooks") or () if name not in own_names else ()):
                service = webhook["clientConfig"]["service"]
                sees_chart = any(
                    _is_selected_by_webhook(webhook, *pod, cluster) for pod in _list_pod_templates(installation)
                )
                if (sees_chart or _is_consul_injector(live)) and not _has_backend(service, cluster):
                    yield Finding(
                        "webhook-without-backend",
                        f"webhook {webhook['name']} rejects {'the new pods of this chart' if sees_chart else 'new pods'}, because "
                        f"Service {service['name']} in namespace {service['namespace']} has no ready pod",
                        hint=suggest_command(
                            f"{cluster.kubectl} delete {kind.lower()} {name}",
                            "repair that Service. If the webhook is a leftover, run ",
                        ),
                    )
                    break


def _can_reject_pods(webhook: Mapping[str, Any]) -> bool:
    """Return whether creating a pod fails while the webhook's Service is down. CEL conditions are not evaluated."""
    return (
        webhook.get("failurePolicy") != "Ignore"
        and "service" in webhook["clientConfig"]
        and not webhook.get("matchConditions")
        and any(
            {"", "*"} & {*rule.get("apiGroups", ())}
            and {"pods", "*", "*/*"} & {*rule.get("resources", ())}
            and {"CREATE", "*"} & {*rule.get("operations", ())}
            for rule in webhook.get("rules") or ()
        )
    )


def _has_backend(reference: Mapping[str, str], cluster: Snapshot) -> bool:
    """Return whether a Service selects a ready pod. A Service without a selector is assumed to work."""
    if (service := cluster.get_object("Service", reference["name"], reference["namespace"])) is None:
        return False
    selector = {"matchLabels": get_map(service["spec"], "selector")}
    return not selector["matchLabels"] or any(
        matches_label_selector(selector, get_labels(pod)) and is_pod_ready(pod)
        for pod in cluster.list_objects("Pod", reference["namespace"])
    )


def _list_pod_templates(installation: Installation) -> list[tuple[KubernetesObject, str]]:
    """Return each pod template of the chart with its namespace."""
    paths = ((data, find_pod_template_path(data)) for data in installation.objects)
    return [(tree.get_value(data, path), installation.get_namespace(data)) for data, path in paths if path is not None]


def _is_selected_by_webhook(
    webhook: Mapping[str, Any], template: KubernetesObject, namespace: str, cluster: Snapshot
) -> bool:
    """Return whether a webhook's selectors match the pods of a template."""
    # the second label is the one that Helm gives to a namespace that it creates
    live = cluster.get_object("Namespace", namespace) or {"metadata": {"labels": {"name": namespace}}}
    labels = {"kubernetes.io/metadata.name": namespace, **get_labels(live)}
    return matches_label_selector(get_map(webhook, "namespaceSelector"), labels) and matches_label_selector(
        get_map(webhook, "objectSelector"), get_labels(template)
    )


def _list_vault_pods(installation: Installation) -> list[tuple[KubernetesObject, str]]:
    return [
        (template, namespace)
        for template, namespace in _list_pod_templates(installation)
        if get_map(template.get("metadata"), "annotations").get(_VAULT_ANNOTATION) == "true"
    ]


@check("The Vault Agent Injector covers the chart's pods", applies=_list_vault_pods)
def check_vault_injector(installation: Installation, cluster: Snapshot) -> Iterator[Finding]:
    """Report pods that would start without the files that Vault Agent writes."""
    injectors = [
        webhook
        for live in cluster.list_objects(_MUTATING)
        for webhook in live.get("webhooks") or ()
        if webhook["name"] == _VAULT_INJECTOR
    ]
    location = installation.locate_value("global.secretsBackend.vault.enabled")
    consequence = "pods will start without their secrets, because the Vault Agent Injector"
    if not injectors:
        hint = "install HashiCorp's Vault chart with injector.enabled: true"
        yield location.report("vault-injector-missing", f"{consequence} is not installed", hint=hint)
        return
    for template, namespace in _list_vault_pods(installation):
        if not any(_is_selected_by_webhook(webhook, template, namespace, cluster) for webhook in injectors):
            message = f"{consequence} does not select the chart's pods in namespace {namespace}"
            hint = (
                "label the namespace as the injector's namespaceSelector requires, or change the injector's selectors"
            )
            yield location.report("vault-injector-missing", message, hint=hint)
            return
