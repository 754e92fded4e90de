# The meaning, severity class (`weight`) and subject (`about`) of each finding code. Rules describe their own codes.
# `chartgen/findings/kinds.py` documents the values of `weight` and `about`. `expected` and `hint` are defaults.

# ---------------------------------------------------------------- reading
alias-bomb:
  weight: refused
  about: text
  text: The file's YAML aliases expand to more values than chartgen allows. Replace the aliases with their values.
bad-consul-version:
  weight: refused
  about: chart
  text: chartgen does not build charts for this Consul version. `chartgen version` lists the supported versions.
bad-key:
  weight: refused
  about: text
  text: A key must be a string, an integer or a boolean. Helm will reject or alter this key unless you quote it.
bad-kube-version:
  weight: refused
  about: chart
  text: A Kubernetes version must look like 1.30 or v1.30.4.
bad-merge:
  weight: refused
  about: text
  text: A merge key (`<<`) requires a map or a list of maps.
bad-number:
  weight: refused
  about: text
  text: Helm converts values to JSON, which cannot represent infinity or NaN.
bad-set-syntax:
  weight: refused
  about: text
  text: Helm will reject, drop or misread the value of this --set flag.
bad-tag:
  weight: refused
  about: text
  text: A YAML tag such as `!!int` does not match its value, or Helm ignores the tag.
byte-order-mark:
  weight: refused
  about: whole text
  text: >-
    A byte order mark in the middle of the file becomes part of a key. Remove the character U+FEFF.
  hint: remove the invisible character U+FEFF, which often comes from concatenating files
digits-lost:
  weight: unwise
  about: text
  text: Helm reads numbers as 64-bit floats, so integers above 2^53 lose precision. Quote the number.
  hint: quote the number if it is an identifier
duplicate-key:
  weight: refused
  about: no effect
  text: A map contains the same key twice, and Helm uses only the last value. Remove the duplicate.
file-not-found:
  weight: refused
  about: setup
  text: The file does not exist. Paths are relative to the current directory.
file-skipped:
  weight: note
  about: chart
  text: >-
    The file may contain Consul values, but `check` skipped it because it is encrypted, is a template, or probably
    belongs to another chart. To check the file, pass it directly or list it in `chartgen.yaml`.
file-too-large:
  weight: refused
  about: whole text
  text: The file is too large to be a values file. Check that you passed the right file.
first-key-indented:
  weight: refused
  about: text
  text: >-
    The first key is indented more than a later key. The YAML document ends at the later key, and Helm silently drops
    the rest of the file.
  hint: give both lines the same indentation; Helm will silently ignore everything from this line on
is-a-directory:
  weight: refused
  about: setup
  text: The path is a directory, but a values file is required.
  hint: pass a values file inside the directory
key-read-as-boolean:
  weight: unwise
  about: text
  text: Helm uses YAML 1.1, which reads y, yes, on and similar words as booleans, even in keys. Quote the key.
  hint: quote the key
install-value-decides:
  weight: refused
  about: chart
  text: This value determines which objects and fields the chart contains, so it must be set at build time.
install-value-unchecked:
  weight: note
  about: chart
  text: Rules check combinations of values at build time. Helm validates an install-time value only against its schema.
install-value-without-effect:
  weight: unwise
  about: chart
  text: The value can be set at install time, but some objects will not reflect the change.
look-alike:
  weight: unwise
  about: text
  text: >-
    A character looks like a space, quote, hyphen or colon, but YAML reads it as part of a string. Such characters are
    often pasted from a web page or a word processor.
secret-in-values:
  weight: unwise
  about: chart
  text: >-
    The values or patches contain a token, password, key or license in plain text, visible to anyone who can read the
    chart. Move the secret to a Kubernetes Secret.
redacted-value:
  weight: harmful
  about: chart
  text: The value was copied from chartgen output in which a secret was redacted.
  hint: restore the secret; `chartgen values --show-secrets` prints the values without redaction
lost-by-helm:
  weight: unwise
  about: text
  text: >-
    If a --set flag ends by assigning an empty value in a new list item, Helm drops the value but chartgen keeps it.
  hint: end the flag with a comma so that Helm keeps the value
merge-after-key:
  weight: unwise
  about: text
  text: In Helm, a merge key (`<<`) overrides the keys above it. Put the merge key first.
  hint: move the << to the top of the map; in Helm, the later entry wins
nesting-too-deep:
  weight: refused
  about: text
  text: The values exceed the maximum nesting depth.
no-values:
  weight: unwise
  about: chart
  text: >-
    No values were given, so the chart uses the defaults: one server, no TLS and no ACLs. If that is intended, pass
    `{}`.
noncharacter:
  weight: refused
  about: text
  text: A string contains a Unicode noncharacter, which other programs may reject.
  hint: remove the character
not-a-mapping:
  weight: refused
  about: text
  text: A values file must be a map with top-level keys such as `server:`.
not-utf-8:
  weight: refused
  about: text
  text: The file is not encoded as UTF-8, the only encoding that Helm reads correctly.
several-documents:
  weight: refused
  about: text
  text: A values file must contain only one YAML document. Helm versions differ in how they handle additional documents.
nothing-checked:
  weight: refused
  about: setup
  text: >-
    The command found no values to check, so it cannot report success. Check the path, the patterns in `chartgen.yaml`,
    or the command before the pipe.
old-values-wrong:
  weight: note
  about: chart
  text: >-
    The old values in a comparison have errors, although the official chart accepts them. These errors may already be
    fixed in the new values.
stdin-twice:
  weight: refused
  about: setup
  text: Standard input was specified twice, but it can be read only once.
too-many-values:
  weight: refused
  about: text
  text: The file exceeds the maximum number of values. Check that you passed the right file.
unknown-anchor:
  weight: refused
  about: text
  text: An alias (`*name`) must come after its anchor (`&name`) in the same file.
unreadable-file:
  weight: refused
  about: setup
  text: The file cannot be read, for example because of its permissions.
unrendered-template:
  weight: refused
  about: whole text
  text: >-
    The file contains unquoted template code for a tool such as helmfile, Jinja or gomplate. Run that tool first and
    pass its output.
yaml-syntax:
  weight: refused
  about: text
  text: The file has a YAML syntax error.
yaml-version:
  weight: refused
  about: text
  text: Helm reads YAML 1.1 with parts of 1.2, and rejects a %YAML directive for any other version.
  hint: remove the directive
rules-wait:
  weight: note
  about: chart
  text: >-
    Some rules were skipped because they depend on an invalid value. Fix the value and check again. `chartgen explain
    KEY` lists the rules that read a value.

# ---------------------------------------------------------------- comparing, publishing
archive-differs:
  weight: refused
  about: chart
  text: The SHA-256 digest of a chart archive does not match index.yaml. Either the archive or the index was modified.
archive-missing:
  weight: refused
  about: setup
  text: index.yaml lists a chart whose archive is not in the directory.
  hint: copy the archives together with the index
needs-helm-engine:
  weight: refused
  about: setup
  text: >-
    Pushing charts, and rendering charts that chartgen did not compile, require the `helm` extra. To install it, run `uv
    tool install '.[helm]'` in a chartgen checkout.
bad-epoch:
  weight: refused
  about: setup
  text: SOURCE_DATE_EPOCH sets the timestamps in index.yaml. The variable must be a number of seconds since 1970.
bad-index:
  weight: refused
  about: setup
  text: >-
    The `index.yaml` in the output directory is not a valid chart repository index. chartgen must read the index before
    it writes any chart.
bad-registry:
  weight: refused
  about: setup
  text: An OCI registry URL consists of `oci://`, a host and a lowercase path.
  expected: a host and a lowercase path, such as oci://registry.example.com/charts
bad-version:
  weight: refused
  about: setup
  text: A chart version must be a semantic version, such as 1.2.3 or 1.2.3-rc.1.
cannot-be-rebuilt:
  weight: refused
  about: chart
  text: >-
    `chartgen verify` rebuilds a chart from the values stored in it, but those values are invalid because they were
    modified after the build.
  hint: the chart's values.yaml was modified after the build
cannot-be-signed:
  weight: refused
  about: setup
  text: Helm signs archives with a secret key from a keyring. Helm cannot find or unlock the specified key.
  hint: >-
    pass --passphrase-file if the key has a passphrase; to export a keyring for Helm, run `gpg --export-secret-keys >
    FILE`
chart-differs:
  weight: refused
  about: chart
  text: This file differs from the result of rebuilding the chart. The file or the chart's values were modified after the build.
made-by-another:
  weight: refused
  about: chart
  text: >-
    Different chartgen versions may compile the same values differently, so only the version that built a chart can
    verify it.
newer-format:
  weight: refused
  about: setup
  text: >-
    chartgen stores a format number in charts, in `*.adopted.yaml` and optionally in `chartgen.yaml`. This file uses a
    newer format than the installed chartgen can read.
  hint: upgrade chartgen; `chartgen --version` prints the installed version
not-compiled:
  weight: refused
  about: chart
  text: >-
    The chart does not record the chartgen version and the values that it was built from. `verify` only works on charts
    that chartgen compiled.
  hint: only charts that chartgen compiled can be verified
other-worker:
  weight: refused
  about: chart
  text: Every worker must run the same chartgen and Python versions as this machine, or its charts could differ.
  hint: install the same chartgen and Python versions on every worker
worker-failed:
  weight: refused
  about: chart
  text: The scheduler tried the build on several workers, and no worker returned a result.
  hint: check the worker logs, or build without --scheduler
previous-missing:
  weight: refused
  about: setup
  text: >-
    chartgen needs the chart's latest archive to choose the next version, but that archive is missing from the output
    directory.
  hint: copy the archive to this path, or remove its entry from index.yaml if the version is unused
different-cluster:
  weight: unwise
  about: chart
  text: >-
    The latest chart with this name was built for a different datacenter, so upgrading to the latest version would apply
    the wrong cluster's configuration. Build a separate chart for each cluster.
  hint: build a separate chart for each cluster with --name, or list the charts in chartgen.yaml
not-built:
  weight: refused
  about: chart
  text: >-
    Without a chart argument, `chartgen push` pushes the latest build of each chart in `chartgen.yaml`. This chart is
    not in its output directory. Run `chartgen build` first.
registry-denied:
  weight: refused
  about: setup
  text: >-
    The registry accepted your login or allows anonymous pulls, but you do not have permission to push to this
    repository.
registry-login:
  weight: refused
  about: setup
  text: The registry requires a login. chartgen uses the credentials from `helm registry login` and `docker login`.
registry-refuses:
  weight: refused
  about: setup
  text: The registry rejected the chart. The message includes the registry's response.
registry-unreachable:
  weight: refused
  about: setup
  text: chartgen cannot reach a registry at this URL. Check the host name, port, network and TLS configuration.
signature-missing:
  weight: refused
  about: chart
  text: >-
    The chart declares a signing key (`chartgen build --sign-key`), which Artifact Hub displays, but the chart is not
    signed.
  hint: sign the chart with --sign, --key and --keyring
signature-of-another:
  weight: refused
  about: chart
  text: >-
    The .prov file next to the archive is for a different archive, or was not signed with the key that the chart
    declares. Verification will fail.
version-published:
  weight: refused
  about: chart
  text: >-
    chartgen never overwrites a published version with different content, because that version may already be installed.

# ---------------------------------------------------------------- preflight: cluster, release and installer
cluster-version-unsupported:
  weight: harmful
  about: cluster
  text: >-
    The cluster's Kubernetes version is outside the range that the chart or its Consul version supports. Helm rejects a
    version outside the chart's `kubeVersion`. A version that Consul is not tested with is a warning.
api-not-served:
  weight: harmful
  about: cluster
  text: >-
    The chart has an object of a kind or API version that the cluster does not serve, so Helm will fail before it
    creates anything.
  hint: install the CRD for this kind first, or remove the object
cluster-unreachable:
  weight: refused
  about: setup
  text: >-
    kubectl could not select or reach the cluster. Nothing was checked.
  hint: check the context, the network and your login with `kubectl version`
context-missing:
  weight: refused
  about: setup
  text: >-
    When `preflight` checks several charts of chartgen.yaml, each chart must name its cluster with the key `context`.
  hint: add `context` to the chart, or check this chart alone with --chart
crd-in-use:
  weight: harmful
  about: cluster
  text: >-
    The upgrade removes a CRD that still has objects. Kubernetes deletes all of them, in all namespaces.
live-resource-not-synced:
  weight: unwise
  about: cluster
  text: >-
    A Consul resource in the cluster has the condition `Synced` false or unknown, so Consul does not have its current
    content. The fault exists before the upgrade.
crd-stored-version:
  weight: harmful
  about: cluster
  text: >-
    Kubernetes rejects a CRD that no longer lists a version in `status.storedVersions`. The upgrade stops halfway.
crd-terminating:
  weight: harmful
  about: cluster
  text: >-
    A CRD from an earlier installation is still being deleted, usually because its objects have finalizers that no
    controller removes. Kubernetes rejects new objects, and then deletes the CRD.
gateway-api-owned:
  weight: harmful
  about: cluster
  text: >-
    The platform or another product has installed Gateway API CRDs. Helm does not adopt them, so the chart must omit
    them.
kubectl-missing:
  weight: refused
  about: setup
  text: >-
    `preflight` reads the cluster with kubectl, so that authentication works exactly as it does for you.
  hint: install kubectl; see https://kubernetes.io/docs/tasks/tools/
namespace-missing:
  weight: harmful
  about: cluster
  text: >-
    The chart has objects outside the release's namespace. `--create-namespace` does not create their namespace.
namespace-terminating:
  weight: harmful
  about: cluster
  text: >-
    Kubernetes rejects new objects in a namespace that is being deleted.
not-checked:
  weight: unwise
  about: cluster
  text: >-
    `preflight` could not read something that a check needs, so the installation may still fail. Use `--fail-on warning`
    to make this fail a pipeline.
  hint: use credentials with the ClusterRole in the preflight guide, or raise --timeout if a call timed out
object-owned:
  weight: harmful
  about: cluster
  text: >-
    An object with the same name exists, but lacks the label and annotations of this Helm release. Helm will not adopt
    it. Never take an object from a Helm release or tool that still manages it: uninstalling either one deletes the
    object for both.
field-conflict:
  weight: harmful
  about: cluster
  text: >-
    Someone changed a field of the release with another tool, such as `kubectl scale` or `kubectl edit`, and the chart
    has a different value. Helm 4 uses server-side apply, which rejects this unless you pass `--force-conflicts`.
manual-change-reverted:
  weight: unwise
  about: cluster
  text: >-
    Someone changed a field of the release with another tool, such as `kubectl scale` or `kubectl edit`, and the chart
    has a different value. The release uses client-side apply, as Helm 3 does, so the upgrade resets the field without
    a message.
openshift-mismatch:
  weight: harmful
  about: cluster
  text: >-
    The values under `global.openshift` do not match the cluster's distribution or OpenShift version.
permissions-missing:
  weight: harmful
  about: cluster
  text: >-
    Helm does not check permissions first, so a missing one leaves a partly installed release. For a read-only user this
    is a warning, because someone else probably runs Helm.
  hint: ask a cluster administrator for these permissions, or run Helm as another user
priority-class-missing:
  weight: harmful
  about: cluster
  text: >-
    Kubernetes rejects pods whose `priorityClassName` does not exist. Helm succeeds, but no pods appear.
release-busy:
  weight: harmful
  about: cluster
  text: >-
    Another Helm operation on this release is running or was interrupted. Helm refuses to start a new one.
release-failed:
  weight: unwise
  about: cluster
  text: >-
    The last Helm operation failed, so some objects may already differ from the manifest that the upgrade is compared
    with.
failed-revision-remains:
  weight: harmful
  about: cluster
  text: >-
    A failed or interrupted revision added objects or fields that neither the deployed revision nor the chart has. Helm
    upgrades from the deployed revision, so it leaves such objects in the cluster, and with client-side apply also such
    fields. Roll back before the upgrade; a later rollback does not remove them.
release-name-unusable:
  weight: harmful
  about: cluster
  text: >-
    The release name belongs to another application, or makes the chart's object names invalid.
  hint: choose another name with --release
release-unreadable:
  weight: harmful
  about: cluster
  text: >-
    `preflight` could not read the Secrets in which Helm stores the release, so it cannot preview an upgrade or suggest
    a Helm command.
  hint: use credentials that may list Secrets in the release's namespace
rollout-unfinished:
  weight: harmful
  about: cluster
  text: >-
    Some servers still run the previous revision of their StatefulSet. Another change would mix three revisions.
second-injector:
  weight: harmful
  about: cluster
  text: >-
    Two Consul injectors would both inject sidecars into the same pods, and their releases would compete for the same
    CRDs.
servers-unhealthy:
  weight: harmful
  about: cluster
  text: >-
    Some Consul servers are not ready. This is an error if the upgrade restarts the remaining servers, which can lose
    quorum.
release-values-dropped:
  weight: unwise
  about: cluster
  text: >-
    The release has values that were passed to Helm, and the new chart neither contains them nor accepts them at install
    time. The usual cause is a forgotten `--late` or values file.
upgrade-needs-review:
  weight: unwise
  about: cluster
  text: >-
    The upgrade needs no extra steps, but it has changes that may disrupt clients, or that are not known to be safe to
    apply unattended and to roll back.
  hint: review the changes, which --verbose shows in detail, and supervise the upgrade
upgrade-needs-steps:
  weight: harmful
  about: cluster
  text: >-
    The upgrade is safe only if an operator follows the steps in the upgrade preview, so `preflight` does not print the
    Helm command. To print it when the steps call for it, pass `--ignore upgrade-needs-steps`.
  hint: follow the steps in the upgrade preview
upgrade-unsafe:
  weight: harmful
  about: cluster
  text: >-
    Kubernetes or Consul will reject the upgrade, or the upgrade will lose data. This is the verdict of `chartgen diff`
    for the running release.
  hint: follow the steps in the upgrade preview
value-baked-in:
  weight: refused
  about: cluster
  text: >-
    A compiled chart accepts only its install-time values. Helm fails if any other value differs from the chart's.
  hint: omit the value, or build a new chart version with it
vault-injector-missing:
  weight: harmful
  about: cluster
  text: >-
    With Vault as the secrets backend, the Vault Agent Injector adds the container that writes each pod's secrets.
webhook-without-backend:
  weight: harmful
  about: cluster
  text: >-
    An admission webhook with `failurePolicy: Fail` has no running pod, so Kubernetes rejects every pod that the webhook
    covers.

# ---------------------------------------------------------------- preflight: Secrets, certificates and storage
bootstrap-token-missing:
  weight: unwise
  about: cluster
  text: >-
    The servers' PVCs hold data, but the Secret with the ACL bootstrap token is gone. Consul bootstraps ACLs only once,
    so the ACL Job fails unless the data never had ACLs.
certificate-expiring:
  weight: unwise
  about: cluster
  text: >-
    A CA or server certificate expires within 30 days. TLS connections fail from then on.
certificate-invalid:
  weight: harmful
  about: cluster
  text: >-
    Consul cannot use a CA or server certificate in a Secret: it is malformed, outside its validity period, not allowed
    for its purpose, not issued by the CA, or stored with the wrong key.
certificate-name-missing:
  weight: harmful
  about: cluster
  text: >-
    The server certificate lacks a DNS name that is verified: `server.DATACENTER.DOMAIN` by agents,
    `NAME-server.NAMESPACE.svc` by the injector and the Jobs, or `*.server.DATACENTER.DOMAIN` in a federation. A
    wildcard covers exactly one label.
gateway-api-missing:
  weight: harmful
  about: cluster
  text: The injector watches Gateway API resources, but the chart does not install their CRDs and the cluster lacks them.
generated-ca-incomplete:
  weight: harmful
  about: cluster
  text: >-
    Only one of the two Secrets of the generated CA exists. The certificate Job can neither reuse the CA nor create a
    new one.
generated-secret-missing:
  weight: harmful
  about: cluster
  text: >-
    The Secret of a generated CA or gossip key is gone, but the running servers still use its content. The upgrade's Job
    generates a replacement that does not match.
gossip-key-invalid:
  weight: harmful
  about: cluster
  text: >-
    A gossip key must be the Base64 text of 32 bytes, as `consul keygen` prints it. In a Secret's `data`, that text is
    encoded a second time. Keys of 16 or 24 bytes work, and are a warning.
leftover-acl-token:
  weight: harmful
  about: cluster
  text: >-
    Secrets with the ACL tokens of an earlier installation exist, but the servers' PVCs do not. The ACL Job trusts a
    stored token, which the new servers reject.
leftover-data:
  weight: unwise
  about: cluster
  text: >-
    PVCs of earlier servers exist. New servers reuse them, with the old catalog, ACLs and gossip keyring. Ignore this
    finding if that is your intention.
pull-secret-unusable:
  weight: unwise
  about: cluster
  text: >-
    An image pull Secret is missing or is not a registry credential. Pods still start if their images need no login.
secret-content-invalid:
  weight: harmful
  about: cluster
  text: >-
    A license or ACL token is empty, a token has surrounding whitespace, or the server configuration in the federation
    Secret is not JSON.
secret-key-missing:
  weight: harmful
  about: cluster
  text: >-
    A Secret or ConfigMap lacks a key that the chart's pods read. This is a warning if an operator that could add the
    key is installed.
secret-missing:
  weight: harmful
  about: cluster
  text: >-
    A Secret or ConfigMap that the chart's pods need does not exist, and no Job of the chart creates it. This is a
    warning if an operator that could create it is installed.
storage-class-missing:
  weight: harmful
  about: cluster
  text: >-
    The StorageClass of a PVC does not exist, or none is specified and the cluster has no default. No existing
    PersistentVolume fits either, so the pods stay Pending.
volume-change-rejected:
  weight: harmful
  about: cluster
  text: >-
    The size or StorageClass of the servers' volumes differs from that of the running StatefulSet, where both are
    immutable.
volume-not-writable:
  weight: unwise
  about: cluster
  text: >-
    The servers do not run as root, and will get volumes whose ownership Kubernetes does not adjust. Unless the
    directories are writable already, the servers exit at startup.
volume-terminating:
  weight: harmful
  about: cluster
  text: >-
    Someone has deleted a server's PVC. Kubernetes keeps the PVC only while its pod runs, so the next restart gives the
    server an empty volume. The finding is a warning if the upgrade does not restart the servers.
volume-unavailable:
  weight: harmful
  about: cluster
  text: >-
    Nothing will provision a volume for a PVC, and no free or reserved PersistentVolume has the required class, size and
    access mode. Or a server's existing volume is gone, or is tied to nodes that the server cannot use.
webhook-unreachable:
  weight: unwise
  about: cluster
  text: >-
    The API server probably has no route to the injector's pods, as on EKS with Calico networking. It then rejects every
    pod that the webhook covers.

# ---------------------------------------------------------------- preflight: nodes, ports and admission
host-port-in-use:
  weight: harmful
  about: cluster
  text: >-
    A pod needs a host port that another pod occupies on the nodes where it could run, so it stays Pending. Processes
    outside Kubernetes are not visible to this check.
insufficient-node-resources:
  weight: harmful
  about: cluster
  text: >-
    The pods request more CPU, memory or other resources than their nodes have left, so some stay Pending. It is a
    warning if an autoscaler may add nodes, or if the result depends on the order in which pods are scheduled.
limit-range-violated:
  weight: harmful
  about: cluster
  text: >-
    A container, pod or PVC is outside the minimum, maximum or ratio of a LimitRange, or a default limit is below a
    request. The API server rejects it.
no-eligible-node:
  weight: harmful
  about: cluster
  text: >-
    Every node is excluded by the pod's node selector or affinity, has a taint that the pod does not tolerate, or is
    cordoned or not ready. It is a warning for a DaemonSet, or if an autoscaler may add nodes.
node-kernel-too-old:
  weight: harmful
  about: cluster
  text: >-
    Since Consul 2.1, transparent proxy redirects traffic with nftables rules that require Linux 5.2 or later. It is a
    warning if some nodes are new enough.
pod-security-rejects-mesh:
  weight: harmful
  about: cluster
  text: >-
    Without the CNI plugin, transparent proxy adds an init container with `NET_ADMIN` to each injected pod. A namespace
    that enforces the `baseline` or `restricted` Pod Security level rejects such pods.
pod-security-rejects-test:
  weight: unwise
  about: cluster
  text: >-
    The namespace enforces a Pod Security level that the pod of `helm test` violates. The installation is not affected.
pod-security-rejects-pods:
  weight: harmful
  about: cluster
  text: >-
    The namespace enforces a Pod Security level that the pods violate. Helm creates the workload, but its pods are
    rejected. Defaults and exemptions in the API server's configuration are not visible to this check.
quota-exceeded:
  weight: harmful
  about: cluster
  text: >-
    The release needs more than a ResourceQuota has left, so pods, PVCs or other objects are rejected. The calculation
    includes hooks and the extra pod of a rolling update. If that pod could take the share of another pod that restarts
    at the same time, the finding is a warning.
quota-requires-resources:
  weight: harmful
  about: cluster
  text: >-
    A ResourceQuota on CPU or memory rejects every pod that has a container without that request or limit, unless a
    LimitRange supplies a default. The servers' init container has no resources by default.
rollout-cannot-surge:
  weight: harmful
  about: cluster
  text: >-
    A Deployment starts a new pod before it stops an old one, and no node can take that extra pod. The old pods keep
    running, and the upgrade never finishes.
service-address-unavailable:
  weight: harmful
  about: cluster
  text: >-
    A Service has a fixed node port or cluster IP that another Service uses or that is outside the cluster's range. The
    API server rejects the Service.
too-few-nodes:
  weight: harmful
  about: cluster
  text: >-
    Anti-affinity, topology spread constraints or host ports limit the pods per node or zone, and there are too few
    usable nodes. By default, each Consul server needs its own node. It is a warning if an autoscaler may add nodes.

# ---------------------------------------------------------------- image names
bad-digests:
  weight: refused
  about: chart
  text: 'A digests file maps each tagged image to its digest, as in `hashicorp/consul:2.1.1: sha256:…`.'
digest-contradicts:
  weight: refused
  about: chart
  text: The image reference includes a digest that differs from its entry in the digests file.
  hint: remove the digest from the image reference or from the digests file
digest-missing:
  weight: unwise
  about: chart
  text: The digests file has no entry for one of the chart's images, so that image is not pinned.
image-not-renamed:
  weight: unwise
  about: chart
  text: The image reference is only known at install time, so chartgen cannot rewrite it.
  hint: specify the image without a template
mirror-clash:
  weight: refused
  about: chart
  text: >-
    A mirror stores images without their original registry, so two images that differ only by registry would get the
    same name.
  hint: copy one image to a different name in the mirror, and set that name in the values

# ---------------------------------------------------------------- patches
bad-patch:
  weight: refused
  about: chart
  text: >-
    A patches file contains a `patches` list, an `objects` list, or both. Each patch needs the kind and name of an
    object, and either `merge` or `json`.
bad-object:
  weight: refused
  about: chart
  text: >-
    Each entry under `objects` in a patches file must be a complete Kubernetes object with `apiVersion`, `kind` and
    `metadata.name`.
incompatible-image:
  weight: harmful
  about: object
  text: >-
    A container uses a command, flag or agent option that its image version does not support, so it will exit at
    startup. Images with a custom tag or only a digest are not checked. The finding is a warning if support cannot be
    determined from the tag.
pod-not-restricted:
  weight: unwise
  about: object
  text: A namespace that enforces the `restricted` Pod Security Standard will reject these pods.
settings-of-what-is-off:
  weight: unwise
  about: no effect
  text: A section has values, but its `enabled` key is not set and defaults to false, so the values have no effect.
definitions-of-openshift:
  weight: unwise
  about: chart
  text: OpenShift 4.19 and later manage the Gateway API CRDs and reject a chart's copies, so the install will fail.
bad-pods:
  weight: refused
  about: chart
  text: >-
    A value under `pods` conflicts with the pods: it changes a selector label, reuses the name of an existing volume, or
    cannot be merged with an install-time value.
patch-changes-nothing:
  weight: refused
  about: chart
  text: The object already has everything that the patch sets. Remove the patch.
patch-fails:
  weight: refused
  about: chart
  text: >-
    The patch does not apply to its object: a path does not exist, a test operation fails, or a list item has no merge
    key.
patch-renames:
  weight: refused
  about: chart
  text: A patch cannot change the kind, name or namespace of an object.
patch-without-object:
  weight: refused
  about: chart
  text: With these values, the chart does not contain this object. The object may be disabled or have a different name.
no-chart:
  weight: refused
  about: chart
  text: The path must be a chart directory or archive that contains a Chart.yaml.
no-object:
  weight: refused
  about: chart
  text: Each manifest must be a Kubernetes object with a kind and a name.
  expected: apiVersion, kind and metadata.name
no-baseline:
  weight: refused
  about: chart
  text: >-
    A baseline contains the objects that are currently deployed. Pass manifests, a chart, or the `*.adopted.yaml` file
    that a build saves next to the values.
  expected: the manifests of a Helm release, a chart, or a *.adopted.yaml file
  hint: to print the manifests of a Helm release, run `helm get manifest RELEASE -n NAMESPACE`; after a failed upgrade, add --revision with the deployed revision
baseline-without-release:
  weight: refused
  about: chart
  text: A baseline belongs to one Helm release, so chartgen needs the release name and namespace.

# ---------------------------------------------------------------- ignoring findings
bad-ignore:
  weight: unwise
  about: chart
  text: >-
    The comment is not a valid directive. `# chartgen: ignore[code] reason` ignores a finding on the same line or the
    next line. `ignore-file[code]` ignores it in the whole file.
  expected: ignore[code] or ignore-file[code], with commas between codes, followed by a reason
ignore-unused:
  weight: unwise
  about: no effect
  text: >-
    An ignore comment matches no finding. Remove the comment if the problem is fixed. Errors that prevent a build
    cannot be ignored.

# ---------------------------------------------------------------- the build file, chartgen.yaml
ambiguous-path:
  weight: refused
  about: chart
  text: >-
    This file matches a path in `chartgen.yaml` in more than one way, so the values of the path's variables are
    ambiguous. Separate the variables with a slash.
bad-chart-name:
  weight: refused
  about: chart
  text: >-
    A chart name may contain only lowercase letters, digits and hyphens, including after its variables are substituted.
bad-target-name:
  weight: refused
  about: chart
  text: >-
    Helm or Kubernetes will reject this `release` or `namespace` in chartgen.yaml. Both may contain only lowercase
    letters, digits and hyphens, including after their variables are substituted.
consul-change-not-major:
  weight: unwise
  about: chart
  text: >-
    The chart changes the Consul version, but --version or --bump keeps its major version. Tools such as Flux install
    minor and patch versions unattended, whereas a Consul upgrade needs an operator and may be impossible to roll back.
  hint: use a new major version, or omit --version and --bump
install-values-not-compared:
  weight: unwise
  about: chart
  text: >-
    The chart has install-time values, and `diff` does not know how the Helm release sets them. `diff` uses the chart's
    defaults, so it reports each value that the release overrides as a change, although `helm upgrade` keeps that value.
chart-stale:
  weight: refused
  about: chart
  text: >-
    `build --check` found that a built chart does not match the current values. The values or the chart have changed
    since the last build.
chart-twice:
  weight: refused
  about: chart
  text: Two charts in `chartgen.yaml` have the same name and output directory.
  expected: a unique name for each chart in a directory
  hint: use a variable from the values paths in `name` or `output`
no-deciding-layer:
  weight: refused
  about: chart
  text: >-
    If the values paths in `chartgen.yaml` contain variables, one path must contain all of them. chartgen builds a chart
    for each file that matches that path.
unknown-variable:
  weight: refused
  about: chart
  text: A string in `chartgen.yaml` uses a variable that is not in any of the chart's values paths.
values-missing:
  weight: refused
  about: chart
  text: A chart in `chartgen.yaml` lists a values file that does not exist, or a pattern that matches no file.

# ---------------------------------------------------------------- names and types
bad-enum:
  weight: harmful
  about: value
  text: The value is not one of the allowed options.
bad-format:
  weight: harmful
  about: value
  text: The string does not have the required format, such as a quantity, duration, address or name.
bad-value:
  weight: harmful
  about: value
  text: The value is not valid for this key.
missing-key:
  weight: harmful
  about: entry
  text: A map or list item is missing a required key.
not-a-list:
  weight: refused
  about: chart
  text: The value must be a list.
  expected: a list, even for a single item
out-of-range:
  weight: harmful
  about: value
  text: The number or string length is outside the allowed range.
removed-value:
  weight: harmful
  about: key
  text: >-
    Older chart versions had this key, but the current chart ignores it. The hint says which chart versions still need
    the key and what replaces it. `chartgen migrate --from CHART_VERSION` converts the keys that have a clear
    replacement.
unsafe-fix:
  weight: note
  about: chart
  text: >-
    `chartgen fix` or `chartgen migrate` skipped an edit that would harm a running release, or whose effect is unknown.
    Helm ignores a misspelled key, so correcting the key changes the release.
  hint: >-
    if the release is not installed yet, pass --unsafe-fixes. Otherwise, delete an ignored key to keep the release as it
    is, or edit a copy of the file and compare both with `chartgen diff` to get the upgrade steps
unsafe-rollback:
  weight: note
  about: chart
  text: >-
    `chartgen fix` or `chartgen migrate` applied an edit that is safe to deploy but not to roll back, such as adding
    servers.
  hint: if the release is running, compare the old and new values with `chartgen diff` before you upgrade
needs-newer-chart:
  weight: note
  about: chart
  text: >-
    `chartgen migrate` converted values that older chart versions still need. Installing the converted values with an
    older version will change or delete objects, so keep the previous values until you reach the version in the message.
    The finding is an error if a deployment that uses the file pins an older version.
section-not-a-map:
  weight: refused
  about: chart
  text: A section such as `server` must be a map. Any other type would replace all the keys in the section.
section-set-to-null:
  weight: refused
  about: chart
  text: Setting a section to null removes all its defaults, which the chart needs.
too-many-findings:
  weight: refused
  about: chart
  text: There are too many findings to show. They often share one cause, so fix the first few and check again.
  hint: findings often share one cause, such as wrong indentation; fix the first few and check again
setting-of-other-release:
  weight: harmful
  about: key
  text: The key does not exist in the Consul version that the chart is built for.
key-not-in-chart:
  weight: harmful
  about: key
  text: >-
    The pinned version of the official chart silently ignores this key. The key exists only in later chart versions or
    in charts that chartgen compiles.
chart-version-assumed:
  weight: note
  about: chart
  text: >-
    The chart version is unpinned, a range, unknown to chartgen, or too old to check fully. The note says which version
    the values were checked against, and what was not checked.
chart-version-unknown:
  weight: unwise
  about: chart
  text: >-
    No known version of the official chart matches the pin, so Helm will probably not find the chart. A common cause is
    a Consul version in place of the chart version.
chart-outdated:
  weight: unwise
  about: chart
  text: >-
    The pinned chart version runs images with known vulnerabilities (CVEs) that apply to these values, or a newer chart
    version is available. The hint lists the chart versions to install, in order.
upgrade-step:
  weight: note
  about: chart
  text: >-
    This note describes one step of the upgrade path. It lists the keys in your values that the new chart version no
    longer reads, and the defaults that it changes.
unknown-key:
  weight: harmful
  about: key
  text: The chart has no such key. This is often a typo, which the official chart silently ignores.
object-as-values:
  weight: harmful
  about: other file
  text: The file contains a Kubernetes object. If the object embeds chart values, pass only the values.
  expected: top-level keys such as global and server
file-without-values:
  weight: harmful
  about: other file
  text: The file configures chartgen, Helm or helmfile and contains no chart values.
  expected: top-level keys such as global and server
encrypted-values:
  weight: harmful
  about: other file
  text: The file is encrypted. Decrypt it and pipe the result to chartgen, so that the values are not written to disk.
equals-default:
  weight: unwise
  about: no effect
  text: The line has no effect, because removing it leaves the value unchanged. `chartgen tidy` removes such lines.
default-changed:
  weight: unwise
  about: chart
  text: >-
    The default for this key depends on the chart version. `chartgen migrate --from CHART_VERSION` reports the defaults
    that change in an upgrade from that version, and how to keep the old defaults.
values-of-a-parent-chart:
  weight: harmful
  about: other file
  text: >-
    The values are for a parent chart that has the Consul chart as a dependency. Pass only the section under the
    dependency's name.
  expected: top-level keys such as global and server
values-of-another-chart:
  weight: harmful
  about: other file
  text: The values are for a different chart, whose keys do not apply to HashiCorp's Consul chart.
  expected: keys such as server.replicas
  hint: the two charts use different keys; start a new values file with `chartgen init`
wrong-type:
  weight: harmful
  about: type
  text: The value has the wrong type, such as a string instead of a number, or a list instead of a map.

# ---------------------------------------------------------------- objects
dropped-by-kubernetes:
  weight: unwise
  about: object
  text: >-
    The field depends on a feature gate that some clusters disable. In those clusters, the API server accepts the object
    and silently drops the field.
refused-by-kubernetes:
  weight: harmful
  about: object
  text: The API server will reject this object, so the install will fail partway through.
name-too-long:
  weight: harmful
  about: object
  text: >-
    Service names, Job names and label values are limited to 63 characters, and StatefulSet names to 52. The limit
    includes the suffix that the chart adds.
  hint: choose a shorter name
release-too-large:
  weight: harmful
  about: chart
  text: >-
    Helm stores a release's chart, values and manifest in one Secret, which is limited to 1 MiB. A typical chart uses
    about a sixth of that limit.
text-respelt:
  weight: unwise
  about: chart
  text: >-
    YAML reads this value as a number or boolean, which changes its spelling: 1.10 becomes 1.1, 0123 becomes 83 and yes
    becomes true. Quote the value.
dangling-reference:
  weight: harmful
  about: object
  text: An object refers to another object, but neither the chart nor its Jobs will create the referenced object.
no-such-field:
  weight: unwise
  about: object
  text: >-
    A patch or extra manifest has a field that is not in the Kubernetes API. Helm 4 will reject the object, and other
    tools may drop the field.
invalid-object:
  weight: harmful
  about: object
  text: The cluster's Kubernetes version will reject this object.
kubernetes-schemas-missing:
  weight: refused
  about: chart
  text: Validating objects requires the `kubernetes` extra. Install `chartgen[kubernetes]`.
kubernetes-unknown:
  weight: refused
  about: chart
  text: chartgen does not recognize this Kubernetes version. The version is newer than chartgen or does not exist.
kubernetes-too-old:
  weight: refused
  about: chart
  text: The chart uses APIs that this Kubernetes version does not have.
  expected: 1.22 or newer
  hint: upgrade the cluster first
network-policy-closes-port:
  weight: unwise
  about: object
  text: A NetworkPolicy selects a Consul pod, but no policy allows connections to a port that Consul needs.
  hint: 'allow the port, or set global.networkPolicies.enabled: true to allow all the ports that each component needs'
object-before-definition:
  weight: harmful
  about: object
  text: >-
    Helm looks up the kind of every object before it installs anything, so a custom resource cannot be in the same chart
    as its CRD.
  hint: apply the resource after the install, with kubectl or from another chart
object-twice:
  weight: harmful
  about: object
  text: Two objects in the chart have the same kind and name, so the second would overwrite the first.
selector-mismatch:
  weight: harmful
  about: object
  text: A selector matches none of the chart's pods.
helm-refuses:
  weight: refused
  about: chart
  text: Helm cannot render this chart with these values. The message includes Helm's error.
needs-helm:
  weight: refused
  about: chart
  text: A template in the values depends on data that only Helm has, so chartgen cannot render the manifests.
  hint: build the chart, then render it with `helm template`
template-error:
  weight: refused
  about: chart
  text: A chartgen template failed on this value. This is a bug in chartgen; please report it.
unknown-field:
  weight: refused
  about: chart
  text: With these values, the object does not contain this field.
unknown-object:
  weight: refused
  about: chart
  text: With these values, the chart does not contain this object. The object may be disabled or have a different name.
unwritable-value:
  weight: refused
  about: chart
  text: >-
    The value cannot be represented where the chart uses it. For example, a command argument cannot contain a line
    break.
no-release:
  weight: note
  about: chart
  text: >-
    `helm get manifest` prints nothing if the namespace has no Helm release with this name. The comparison then shows
    what a first install will create.
  hint: check the output of the command before the pipe
cannot-compare:
  weight: refused
  about: chart
  text: >-
    One side of a comparison is missing, empty or invalid, so the effect of the upgrade is unknown. Every `--fail-on`
    level except `never` fails in that case. A deployment tool's file, such as a HelmRelease, is always rejected.
no-merge-base:
  weight: unwise
  about: chart
  text: >-
    `--changed-since` compares with the merge base of the branch, which a shallow clone may not contain. chartgen then
    compares with the revision itself, so it can look as if the branch reverts other people's changes.
  hint: >-
    set `fetch-depth: 0` in GitHub's checkout action, or fetch the full history with `git fetch --unshallow`
harmful-upgrade:
  weight: unwise
  about: chart
  text: >-
    Upgrading the running Helm release to this chart will fail, lose data or lose quorum. `chartgen diff` prints a safe
    procedure.
