# What Kubernetes and Helm do when an upgrade changes an object. `chartgen diff` shows these rows; `chartgen/impact`
# selects them and substitutes the variables. $kind and $title describe the object; $delete, $orphan and $keep are the
# commands that delete it, delete it without its pods, and protect it from deletion by Helm.
#
#   consequence  of the upgrade: refused, loses-data, restarts, reloads or nothing
#   reason       what happens
#   workaround   what to do instead; `run` has its commands
#   needs_operator  true if the upgrade or its rollback must not run unattended, which requires a major chart version
#   source       the documentation page, or Kubernetes' update validation if the behavior is undocumented

# fields that are immutable in an existing object
immutable:
- kinds: [DaemonSet, Deployment]
  fields: [spec.selector]
  reason: the selector of a $kind is immutable
  workaround: >-
    delete the object, then upgrade. With --cascade=orphan, the old pods will keep running until you delete them
  run: &delete [$delete]
  source: "Kubernetes: Deployments, “Label selector updates”; validation of apps/v1 updates"
- kinds: [StatefulSet]
  fields: [spec.selector]
  reason: the selector of a $kind is immutable
  # a plain deletion stops all servers at once, and may delete their PVCs
  workaround: keep the selector, or add the new selector's labels to the running pods, delete the StatefulSet without its pods, and upgrade
  run: [$orphan]
  source: "Kubernetes: StatefulSets, “Pod Selector”; validation of apps/v1 updates"
- kinds: [Job]
  fields:
  - spec.template
  - spec.selector
  - spec.completions
  - spec.completionMode
  - spec.podFailurePolicy
  - spec.backoffLimitPerIndex
  - spec.managedBy
  - spec.successPolicy
  reason: &field $field of a $kind is immutable
  workaround: delete the Job, then upgrade to run it again
  run: *delete
  source: "Kubernetes: validation of batch/v1 Job updates"
- kinds: [ClusterRoleBinding, RoleBinding]
  fields: [roleRef]
  reason: the roleRef of a $kind is immutable
  workaround: &again delete the object, then upgrade to recreate it
  run: *delete
  source: "Kubernetes: Using RBAC Authorization, “RoleBinding and ClusterRoleBinding”"
- kinds: [CustomResourceDefinition]
  fields: [spec.group, spec.scope, spec.names.kind, spec.names.plural]
  reason: $field of a CRD is immutable
  workaround: >-
    export all custom resources of the CRD and verify the export. Then delete the CRD, which also deletes the custom
    resources. Upgrade, and recreate the custom resources
  source: "Kubernetes: Versions in CustomResourceDefinitions; validation of apiextensions/v1 updates"
- kinds: [Secret]
  fields: [type]
  reason: the type of a Secret is immutable
  workaround: *again
  source: "Kubernetes: Secrets, “Immutable Secrets”"
- kinds: [IngressClass]
  fields: [spec.controller]
  reason: *field
  workaround: *again
  source: "Kubernetes: validation of networking.k8s.io/v1 IngressClass updates"
- kinds: [PriorityClass]
  fields: [value, preemptionPolicy]
  reason: *field
  workaround: *again
  source: "Kubernetes: validation of scheduling.k8s.io/v1 updates"
- kinds: [ResourceQuota]
  fields: [spec.scopes]
  reason: *field
  workaround: *again
  source: "Kubernetes: validation of core/v1 ResourceQuota updates"
- kinds: [RuntimeClass]
  fields: [handler]
  reason: *field
  workaround: *again
  source: "Kubernetes: validation of node.k8s.io/v1 updates"
- kinds: [StorageClass]
  fields: [parameters, provisioner, reclaimPolicy, volumeBindingMode]
  reason: *field
  workaround: *again
  source: "Kubernetes: validation of storage.k8s.io/v1 updates"

effects:
  # changes to an existing object

  pvc:
    consequence: refused
    reason: the spec of a PVC is immutable
    workaround: &new-pvc create a new PVC, copy the data, and switch the pods to the new PVC
    source: &claims "Kubernetes: Persistent Volumes, “Expanding Persistent Volumes Claims”; validation of PVC updates"
  pvc-shrinks:
    consequence: refused
    reason: a PVC cannot shrink
    workaround: *new-pvc
    source: *claims
  immutable-data:
    consequence: refused
    reason: this $kind is marked immutable
    workaround: *again
    source: "Kubernetes: ${kind}s, “Immutable ${kind}s”"
  partition:
    consequence: refused
    reason: this $kind is immutable because a Helm release cannot move to another admin partition
    workaround: keep global.adminPartitions.name. Each partition needs its own Kubernetes cluster
    source: "Consul: Admin partitions on Kubernetes"
  endpoint-changed:
    consequence: reloads
    reason: >-
      agents and datacenters outside this Kubernetes cluster will lose their connections if they use the Service's old
      type or ports
    needs_operator: true
  pvcs-deleted-on-uninstall:
    consequence: reloads
    reason: from now on, uninstalling the release or deleting this StatefulSet will delete its PVCs and their data (whenDeleted)
    needs_operator: true
    source: "Kubernetes: StatefulSets, “PersistentVolumeClaim retention”"
  pvcs-deleted-on-scale-down:
    consequence: reloads
    reason: from now on, scaling down, including to 0, will delete the PVCs and data of the removed pods (whenScaled)
    needs_operator: true
    source: "Kubernetes: StatefulSets, “PersistentVolumeClaim retention”"
  pod:
    consequence: refused
    reason: the spec of a Pod is immutable, except for a few fields such as images
    workaround: *again
    run: *delete
    source: "Kubernetes: Pods, “Pod update and replacement”"
  service:
    consequence: refused
    reason: $subject is immutable
    workaround: >-
      delete the Service, then upgrade. The Service will be unreachable until the upgrade, and will get a new IP address
    run: *delete
    source: "Kubernetes: Service, and the validation of core/v1 Service updates"
  service-keeps:
    consequence: nothing
    reason: the Service will keep its $field ($old), because the new manifest omits the field
    workaround: to get a new $field, delete the Service, then upgrade
    run: *delete
    source: "Kubernetes: Service, “Choosing your own IP address”; validation of core/v1 Service updates"
  stateful-set:
    consequence: refused
    reason: $field of a StatefulSet is immutable
    workaround: delete the StatefulSet without its pods, then upgrade
    run: &orphan [$orphan]
    source: &stateful-set "Kubernetes: StatefulSets, “Limitations”; validation of apps/v1 StatefulSet updates"
  pvc-templates:
    consequence: refused
    reason: &pvc-templates the volumeClaimTemplates of a StatefulSet are immutable
    workaround: delete the StatefulSet without its pods, then upgrade. The changes will apply only to new PVCs
    run: *orphan
    source: *stateful-set
  pvc-template-grows:
    consequence: refused
    reason: *pvc-templates
    workaround: expand each PVC, if its StorageClass allows that. Then delete the StatefulSet without its pods, and upgrade
    run: *orphan
    source: *stateful-set
  pvc-template-shrinks:
    consequence: refused
    reason: *pvc-templates
    workaround: keep the size, or copy the data to a new StatefulSet, because a PVC cannot shrink
    source: *stateful-set
  server-storage:
    consequence: refused
    reason: *pvc-templates
    workaround: follow the storage steps below
    source: *stateful-set
  strategy:
    consequence: refused
    reason: the API server has defaulted the rollingUpdate fields, and will reject them together with $strategy
    workaround: patch the strategy in the cluster, then upgrade
    run: [$patch]
    source: "Kubernetes: Server-Side Apply, “Field management”; validation of apps/v1 updates"
  version-of-stored-objects:
    consequence: refused
    reason: custom resources are stored as version $version, which the new CRD lacks
    workaround: >-
      keep $version in the CRD (served: false is enough), migrate all custom resources to another storage version, remove $version from
      status.storedVersions, and only then remove it from the CRD
    source: "Kubernetes: Versions in CustomResourceDefinitions; validation of apiextensions/v1 updates"
  version-not-served:
    consequence: reloads
    reason: "the API server will stop serving version $version, so clients that use it will fail"
    needs_operator: true
    source: "Kubernetes: Versions in CustomResourceDefinitions"
  rollback-rejected:
    consequence: nothing
    reason: "Kubernetes will reject a rollback: $reason"
    needs_operator: true
  rollback-loses-data:
    consequence: nothing
    reason: "a rollback will delete this object and lose data: $reason"
    needs_operator: true
  job-runs-again: &job-runs-again
    consequence: reloads
    reason: $title-cleanup deleted this Job after the last upgrade, so it will run again with the changes
  job-may-run-again:
    <<: *job-runs-again
    workaround: if the Job still exists, delete it before the upgrade
    run: *delete

  # objects that the new chart does not have
  endpoint-removed:
    consequence: reloads
    reason: agents and datacenters that connect through this Service will lose their connections
    needs_operator: true
  removed-kept:
    consequence: nothing
    reason: "Helm will not delete this object (helm.sh/resource-policy: keep)"
    source: "Helm: Chart Development Tips"
  removed-hook:
    consequence: nothing
    reason: Helm will not delete this object, because it is a hook
    source: "Helm: Chart Hooks"
  removed-CustomResourceDefinition:
    consequence: loses-data
    reason: deleting the CRD will delete all $objects in the cluster
    workaround: export its custom resources, or keep the CRD by annotating it before the upgrade
    run: [$keep]
    source: "Kubernetes: Extend the Kubernetes API with CustomResourceDefinitions, “Delete a CustomResourceDefinition”"
  removed-PersistentVolumeClaim:
    consequence: loses-data
    reason: the PVC will be deleted, along with its volume unless the volume's reclaim policy is Retain
    workaround: keep the PVC by annotating it before the upgrade
    run: [$keep]
    source: "Kubernetes: Persistent Volumes, “Reclaiming”"
  removed-Namespace:
    consequence: loses-data
    reason: deleting the namespace will delete everything in it
    workaround: keep the namespace by annotating it before the upgrade
    run: [$keep]
    source: "Kubernetes: Namespaces"
  volumes-deleted:
    consequence: loses-data
    reason: its pods will stop, and Kubernetes will delete their PVCs (persistentVolumeClaimRetentionPolicy.whenDeleted)
    workaround: set whenDeleted to Retain first, in a separate upgrade
    source: &retention "Kubernetes: StatefulSets, “Stable Storage” and “PersistentVolumeClaim retention”"
  volumes-unused:
    consequence: loses-data
    reason: its pods will stop and leave their PVCs unused$successor_note
    workaround: back up the data before the upgrade, and restore it afterwards
    source: *retention

  # objects that were or become hooks
  hook-recreated:
    consequence: nothing
    reason: Helm recreates this hook each time it runs
    source: &deletion "Helm: Chart Hooks, “Hook deletion policies”"
  pvc-hook-recreated:
    consequence: nothing
    reason: Helm deletes and recreates this hook PVC on every upgrade, even if it is unchanged
    source: *deletion
  becomes-hook:
    consequence: nothing
    reason: &becomes-hook the object will become a hook, so Helm will delete it at the end of the upgrade
    workaround: &twice upgrade twice; the second upgrade will recreate the object
    source: *deletion
  becomes-lasting-hook:
    consequence: refused
    reason: *becomes-hook
    workaround: *twice
    source: *deletion
  was-deleted:
    consequence: nothing
    reason: the object will become part of the release; it used to be a hook that Helm deleted on success
    source: *deletion
  was-job:
    consequence: refused
    reason: &was-hook the object was created by a hook, so Helm will not adopt it into the release
    workaround: *again
    run: *delete
    source: &ownership "Helm: upgrade rejects objects without the release's annotations (meta.helm.sh/release-name)"
  was-hook:
    consequence: refused
    reason: *was-hook
    # it may hold data, so it is not deleted
    workaround: mark the object as part of the release, then upgrade
    run: [$annotate, $label]
    source: *ownership

  # replica counts
  autoscaled:
    consequence: reloads
    reason: $autoscaler will control the replica count
  autoscaled-from-one:
    consequence: restarts
    # no field manager owns `replicas` any longer, so Kubernetes resets it to 1
    reason: Kubernetes will scale from $count pods down to 1, until $autoscaler scales up again a few seconds later
    workaround: give `replicas` a second field manager before the upgrade (see docs/guides/autoscaling.md)
    needs_operator: true
    source: "Kubernetes: Server-Side Apply, “Transferring ownership”"
  scale-down-deletes-pvcs:
    consequence: loses-data
    reason: $stopping, and Kubernetes will delete the PVCs (persistentVolumeClaimRetentionPolicy.whenScaled)
    workaround: set whenScaled to Retain first, in a separate upgrade
    source: "Kubernetes: StatefulSets, “PersistentVolumeClaim retention”"
