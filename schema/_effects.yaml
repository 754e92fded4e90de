# What Kubernetes and Helm do when an upgrade changes an object. `chartgen diff` shows these rows; `chartgen/changes` finds out which of
# them apply, and fills in words: $kind and $title are those of the object, and $delete is the command that deletes it.
#
#   consequence  of the upgrade: refused, loses-data, restarts, reloads or nothing
#   reason       what happens
#   way          the workaround, and in `run` its commands
#   needs_operator  true if the upgrade or its rollback must not run unattended, which makes the chart version a major one
#   source       the page that says so, or the update validation in Kubernetes' code if there is no such page

# fields that an API server refuses to change in an existing object
fixed:
- kinds: [DaemonSet, Deployment]
  fields: [spec.selector]
  reason: the selector of a $kind cannot be changed
  way: delete it, then upgrade. With --cascade=orphan, the old pods keep running until you delete them
  run: &delete [$delete]
  source: "Kubernetes: Deployments, “Label selector updates”; validation of apps/v1 updates"
- kinds: [StatefulSet]
  fields: [spec.selector]
  reason: the selector of a $kind cannot be changed
  # a plain deletion stops all servers at once, and may delete their PVCs
  way: keep the selector, or add the new selector's labels to the running pods, delete the StatefulSet without its pods, and upgrade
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
  reason: &field $field of a $kind cannot be changed
  way: delete the Job, then upgrade, which runs it again
  run: *delete
  source: "Kubernetes: validation of batch/v1 Job updates"
- kinds: [ClusterRoleBinding, RoleBinding]
  fields: [roleRef]
  reason: the role of a binding cannot be changed
  way: &again delete it, then upgrade, which creates it again
  run: *delete
  source: "Kubernetes: Using RBAC Authorization, “RoleBinding and ClusterRoleBinding”"
- kinds: [CustomResourceDefinition]
  fields: [spec.group, spec.scope, spec.names.kind, spec.names.plural]
  reason: $field of a definition cannot be changed
  way: >-
    export its objects, and see that the file has all of them. Then delete the definition, which deletes them, upgrade, and create
    them again
  source: "Kubernetes: Versions in CustomResourceDefinitions; validation of apiextensions/v1 updates"
- kinds: [Secret]
  fields: [type]
  reason: the type of a Secret cannot be changed
  way: *again
  source: "Kubernetes: Secrets, “Immutable Secrets”"
- kinds: [IngressClass]
  fields: [spec.controller]
  reason: *field
  way: *again
  source: "Kubernetes: validation of networking.k8s.io/v1 IngressClass updates"
- kinds: [PriorityClass]
  fields: [value, preemptionPolicy]
  reason: *field
  way: *again
  source: "Kubernetes: validation of scheduling.k8s.io/v1 updates"
- kinds: [ResourceQuota]
  fields: [spec.scopes]
  reason: *field
  way: *again
  source: "Kubernetes: validation of core/v1 ResourceQuota updates"
- kinds: [RuntimeClass]
  fields: [handler]
  reason: *field
  way: *again
  source: "Kubernetes: validation of node.k8s.io/v1 updates"
- kinds: [StorageClass]
  fields: [parameters, provisioner, reclaimPolicy, volumeBindingMode]
  reason: *field
  way: *again
  source: "Kubernetes: validation of storage.k8s.io/v1 updates"

effects:
  # changes of an existing object

  claim:
    consequence: refused
    reason: a volume claim cannot be changed
    way: &new-claim create a new claim, copy the data, and let the pods use the new one
    source: &claims "Kubernetes: Persistent Volumes, “Expanding Persistent Volumes Claims”; validation of claims"
  claim-shrinks:
    consequence: refused
    reason: a volume cannot shrink
    way: *new-claim
    source: *claims
  immutable-data:
    consequence: refused
    reason: this $kind is marked immutable
    way: *again
    source: "Kubernetes: ${kind}s, “Immutable ${kind}s”"
  partition:
    consequence: refused
    reason: this $kind is immutable because a Helm release cannot move to another admin partition
    way: keep global.adminPartitions.name. Each partition needs its own Kubernetes cluster
    source: "Consul: Admin partitions on Kubernetes"
  endpoint-changed:
    consequence: reloads
    reason: agents and datacenters outside this Kubernetes cluster will lose their connections if they use its old type or ports
    needs_operator: true
  pvcs-deleted-on-uninstall:
    consequence: reloads
    reason: from now on, uninstalling the release or deleting this StatefulSet will delete its PVCs and their data (whenDeleted)
    needs_operator: true
    source: "Kubernetes: StatefulSets, “PersistentVolumeClaim retention”"
  pvcs-deleted-on-scale-down:
    consequence: reloads
    reason: from now on, scaling down, also to 0, will delete the PVCs and data of the removed pods (whenScaled)
    needs_operator: true
    source: "Kubernetes: StatefulSets, “PersistentVolumeClaim retention”"
  pod:
    consequence: refused
    reason: almost nothing except the images of an existing Pod can be changed
    way: *again
    run: *delete
    source: "Kubernetes: Pods, “Pod update and replacement”"
  service:
    consequence: refused
    reason: $what cannot be changed
    way: delete the Service, then upgrade, which gives it a new address
    run: *delete
    source: "Kubernetes: Service, and the validation of core/v1 Service updates"
  service-keeps:
    consequence: nothing
    reason: the Service keeps its $field ($old), because the new one sets none
    way: to get a different one, delete the Service, then upgrade
    run: *delete
    source: "Kubernetes: Service, “Choosing your own IP address”; validation of core/v1 Service updates"
  stateful-set:
    consequence: refused
    reason: $field of a StatefulSet cannot be changed
    way: delete the StatefulSet without its pods, then upgrade
    run: &orphan [$orphan]
    source: &stateful-set "Kubernetes: StatefulSets, “Limitations”; validation of apps/v1 StatefulSet updates"
  claim-templates:
    consequence: refused
    reason: &claim-templates the volume claim templates of a StatefulSet cannot be changed
    way: delete the StatefulSet without its pods, then upgrade. Existing PVCs stay as they are; only new PVCs get the changes
    run: *orphan
    source: *stateful-set
  claim-template-grows:
    consequence: refused
    reason: *claim-templates
    way: expand each PVC, if its StorageClass allows that. Then delete the StatefulSet without its pods, and upgrade
    run: *orphan
    source: *stateful-set
  claim-template-shrinks:
    consequence: refused
    reason: *claim-templates
    way: none in place, because a PVC cannot shrink. Keep the size, or copy the data to a new StatefulSet
    source: *stateful-set
  server-storage:
    consequence: refused
    reason: *claim-templates
    way: see the advice about storage
    source: *stateful-set
  strategy:
    consequence: refused
    reason: the API server has filled in settings for RollingUpdate, and refuses them together with $strategy
    way: change the strategy in the cluster, then upgrade
    run: [$patch]
    source: "Kubernetes: Server-Side Apply, “Field management”; validation of apps/v1 updates"
  version-of-stored-objects:
    consequence: refused
    reason: objects are stored as version $version, which the new definition does not have
    way: >-
      keep $version in the definition (served: false is enough), store all objects in a different version, remove $version from
      status.storedVersions, and only then remove it from the definition
    source: "Kubernetes: Versions in CustomResourceDefinitions; validation of apiextensions/v1 updates"
  version-not-served:
    consequence: reloads
    reason: "the API server no longer serves version $version: clients that use this version fail"
    needs_operator: true
    source: "Kubernetes: Versions in CustomResourceDefinitions"
  rollback-rejected:
    consequence: nothing
    reason: "Kubernetes will reject a rollback: $reason"
    needs_operator: true
  rollback-loses-data:
    consequence: nothing
    reason: "a rollback will delete it and lose data: $reason"
    needs_operator: true
  job-runs-again: &job-runs-again
    consequence: reloads
    reason: $title-cleanup deleted this Job after the last upgrade, so it runs again with the changes
  job-may-run-again:
    <<: *job-runs-again
    way: if the Job still exists, delete it before the upgrade
    run: *delete

  # objects that the new chart does not have
  endpoint-removed:
    consequence: reloads
    reason: agents and datacenters that connect through this Service will lose their connections
    needs_operator: true
  removed-kept:
    consequence: nothing
    reason: "Helm does not delete it (helm.sh/resource-policy: keep)"
    source: "Helm: Chart Development Tips"
  removed-hook:
    consequence: nothing
    reason: "a hook: Helm does not delete it"
    source: "Helm: Chart Hooks"
  removed-CustomResourceDefinition:
    consequence: loses-data
    reason: Kubernetes deletes all $objects in the cluster with the definition
    way: export its custom resources, or keep the CRD by annotating it before the upgrade
    run: [$keep]
    source: "Kubernetes: Extend the Kubernetes API with CustomResourceDefinitions, “Delete a CustomResourceDefinition”"
  removed-PersistentVolumeClaim:
    consequence: loses-data
    reason: the claim is deleted, and with it the volume unless its reclaim policy is Retain
    way: keep the PVC by annotating it before the upgrade
    run: [$keep]
    source: "Kubernetes: Persistent Volumes, “Reclaiming”"
  removed-Namespace:
    consequence: loses-data
    reason: everything in the namespace is deleted with it
    way: keep the namespace by annotating it before the upgrade
    run: [$keep]
    source: "Kubernetes: Namespaces"
  volumes-deleted:
    consequence: loses-data
    reason: its pods stop, and Kubernetes deletes their volume claims (persistentVolumeClaimRetentionPolicy.whenDeleted)
    way: set whenDeleted to Retain first, in a separate upgrade
    source: &retention "Kubernetes: StatefulSets, “Stable Storage” and “PersistentVolumeClaim retention”"
  volumes-unused:
    consequence: loses-data
    reason: its pods stop; their volumes stay, but no pod uses them$instead
    way: back up the data before the upgrade, and restore it afterwards
    source: *retention

  # objects that were or become hooks
  hook-again:
    consequence: nothing
    reason: "a hook: Helm creates it again each time it runs"
    source: &deletion "Helm: Chart Hooks, “Hook deletion policies”"
  hook-claim-again:
    consequence: nothing
    reason: "a hook: Helm deletes the claim and creates it again at each upgrade, changed or not"
    source: *deletion
  becomes-hook:
    consequence: nothing
    reason: &becomes-hook the object becomes a hook, so Helm deletes the old one at the end of the upgrade
    way: &twice "upgrade twice: the second upgrade creates it again"
    source: *deletion
  becomes-lasting-hook:
    consequence: refused
    reason: *becomes-hook
    way: *twice
    source: *deletion
  was-deleted:
    consequence: nothing
    reason: the object was a hook, which Helm deleted after it succeeded, and now belongs to the release
    source: *deletion
  was-job:
    consequence: refused
    reason: &was-hook the object was created by a hook, and Helm refuses to take it over into the release
    way: *again
    run: *delete
    source: &not-its-own "Helm: upgrade refuses objects without the release's annotations (meta.helm.sh/release-name)"
  was-hook:
    consequence: refused
    reason: *was-hook
    # it may hold data, so it is not deleted
    way: mark it as part of the release, then upgrade
    run: [$annotate, $label]
    source: *not-its-own

  # the number of pods
  autoscaled:
    consequence: reloads
    reason: $autoscaler chooses the number of pods
  autoscaled-from-one:
    consequence: restarts
    # nobody sets the field any more, so Kubernetes resets it to 1
    reason: Kubernetes first reduces the $count pods to 1, and $autoscaler adds pods again after some seconds
    way: give `replicas` a second owner before the upgrade, as docs/guides/autoscaling.md says
    needs_operator: true
    source: "Kubernetes: Server-Side Apply, “Transferring ownership”"
  claims-deleted:
    consequence: loses-data
    reason: $stopping, and Kubernetes deletes the volume claims (persistentVolumeClaimRetentionPolicy.whenScaled)
    way: set whenScaled to Retain first
    source: "Kubernetes: StatefulSets, “PersistentVolumeClaim retention”"
