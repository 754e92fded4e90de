# What Consul does when an upgrade changes its configuration, and the steps that make the change safely. `chartgen diff` shows these
# rows; `chartgen/impact/consul.py` finds out which of them apply, and fills in words such as $old and $new. Every row whose
# consequence is not `nothing` makes the next chart version a major one.
#
#   consequence  of the upgrade: refused, loses-data, restarts or nothing
#   words        the consequence in a few words, if the usual ones do not fit
#   about        the subject
#   reason       what happens. If no procedure is safe, it says so
#   steps        the procedure
#   source       the page of Consul's documentation that says so
#
# A step is a sentence, or a map:
#
#   text               the instruction
#   run                commands. $consul runs the CLI on a server, $save_snapshot writes backup.snap, and $in_namespace is the
#                      namespace option ($$ is a dollar sign)
#   set, remove, copy  the changes to the running values for one upgrade; `copy` takes a value from the new values
#   only               the feature that an installation needs for the step to apply (`features` in chartgen/impact/servers.py)
#   runbook            the runbook that has the procedure, and `otherwise` the steps for installations that it does not support

# the features with which `chartgen runbook` rejects each runbook
runbook_exclusions:
  enable-acls: [other-version, vault, federation]
  enable-tls: [other-version, vault, federation]
  resize-storage: [other-version]
  rotate-ca: [other-version, vault, federation, clients, own-server-certificate]
  rotate-gossip: [other-version, vault, federation, inline-gossip-key]

# the name suffixes of hooks that rewrite users' objects; each has a row below
migration_jobs: [connect-inject-multiport-conversion, apply-manifests-in-pvc]

advice:
  # the next three rows are chosen by `chartgen/diff/release_values.py`
  rejected-values: &rejected-values
    consequence: refused
    about: values of the release
    reason: Helm will reuse the release's values, and the new chart rejects those that it has baked in differently ($keys)
    steps:
    - &keep-values To keep these values, build the chart with them or with --late for them, and run `diff` again.
    - Otherwise, remove them from the release's values. With Helm, upgrade with --reset-values, and pass only the install-time values.
    source: "Helm: helm upgrade, “--reset-values”"

  rejected-values-with-command:
    <<: *rejected-values
    steps:
    - *keep-values
    - text: "Otherwise, complete any other steps that come before the upgrade, and upgrade without these values:"
      run: [$command]

  rejected-values-with-secrets:
    <<: *rejected-values
    steps:
    - *keep-values
    - text: "Otherwise, copy only $kept from the release's values to FILE, complete any other steps that come before the upgrade, and upgrade:"
      run: [$command]

  servers-removed:
    consequence: loses-data
    about: servers
    reason: the upgrade will remove $servers, including the catalog, the key/value data and the ACL tokens
    steps:
    - &save {text: "Save a snapshot:", run: [$save_snapshot]}
    - Restore the snapshot on the new servers (`consul snapshot restore`).
    - Set externalServers to the new servers, and upgrade.
    source: "Consul: Backup and restore a datacenter"

  servers-renamed:
    consequence: loses-data
    about: name of the servers
    reason: >-
      the upgrade will remove $old and create $new, a new cluster with empty volumes. There is no safe way to rename servers in place:
      keep global.name, fullnameOverride and the release name, or move the data with downtime
    steps:
    - *save
    - Upgrade, and restore the snapshot on the new servers (`consul snapshot restore`).
    source: "Consul: Backup and restore a datacenter"

  datacenter:
    consequence: loses-data
    about: datacenter
    reason: >-
      servers of datacenter $new cannot join servers of $old, and reject the data of $old. There is no safe way to rename a datacenter
      in place: keep the name, or move to a second cluster
    steps:
    - Install $new as a second cluster, and copy the key/value data (`consul kv export`, `consul kv import`).
    - Move the services there, and uninstall $old once nothing uses it.
    source: "Consul: Agent configuration reference, “datacenter”"

  data-directory:
    consequence: loses-data
    about: data directory
    reason: >-
      the servers will start without their data, because it stays in $old and they will use $new. There is no safe way to move it
      with an upgrade
    steps:
    - Keep data_dir at $old in server.extraConfig. Only /consul/data, the default, is on the servers' volumes.
    source: "Consul: Agent configuration reference, “data_dir”"

  domain:
    consequence: restarts
    words: &operator needs an operator
    about: domain
    reason: the servers will answer DNS queries for .$new, and for .$old only if it is their alt_domain
    steps:
    - text: "Upgrade so that the servers answer for both domains:"
      set: {server.extraConfig.alt_domain: $new}
    - Switch applications, the cluster's DNS configuration and allow lists to .$new.
    - text: "Upgrade to the new domain, and keep the old one as alt_domain until nothing uses it:"
      set: {global.domain: $new, server.extraConfig.alt_domain: $old}
    source: "Consul: Agent configuration reference, “alt_domain”"

  domain-with-tls:
    consequence: loses-data
    words: splits the cluster
    about: domain
    reason: >-
      agents verify the domain in the servers' certificates, so agents of .$old and .$new will reject each other. There is no safe way
      to change the domain in one upgrade while TLS is verified
    steps:
    - Keep the domain $old. To answer DNS queries for .$new as well, set alt_domain in server.extraConfig.
    source: "Consul: Agent configuration reference, “verify_server_hostname”, “alt_domain”"

  one-server-less:
    consequence: restarts
    words: *operator
    about: number of servers
    reason: one of $old servers will leave the cluster, which is safe only while all servers are healthy
    steps:
    - text: "Check that all $old servers are healthy:"
      run: [$consul operator autopilot state]
    - text: "Upgrade to $new servers:"
      set: {server.replicas: $new}
      remove: [server.bootstrapExpect]
    - text: "Wait until exactly $new servers are listed, all of them voters:"
      run: [$consul operator raft list-peers]
    source: "Consul: Add and remove servers"

  # the next two rows get the steps of `one-server-less` for each server
  no-quorum:
    consequence: loses-data
    words: loses quorum
    about: number of servers
    reason: $quorum of $old servers must agree on each write, but only $new will be left. Remove one server at a time
    steps: []
    source: "Consul: Consensus protocol, “Deployment table”; Disaster recovery"

  fewer-servers:
    consequence: restarts
    words: *operator
    about: number of servers
    reason: several servers will leave at once, while the remaining $new restart. Remove one server at a time
    steps: []
    source: "Consul: Add and remove servers"

  last-server:
    consequence: loses-data
    words: loses quorum
    about: number of servers
    reason: >-
      a single server is no majority of $old, so the cluster can lose its leader and stop accepting writes. There is no safe way to
      scale down to 1 in place, not even one server at a time: keep the servers, or move the data to a new installation
    steps: &move-data
    - *save
    - Install the new values as a second release in another namespace or cluster, and restore the snapshot there (`consul snapshot restore`).
    - Move the workloads to the new release, and uninstall the old one.
    source: "Consul: Consensus protocol, “Deployment table”; Backup and restore a datacenter"

  servers-stopped:
    consequence: loses-data
    words: loses quorum
    about: number of servers
    reason: >-
      all servers will stop. Their volumes stay, but there is no safe way to stop them: Consul is unavailable, and may need a recovery
      when they start again
    steps: [*save]
    source: "Consul: Disaster recovery"

  more-servers:
    consequence: restarts
    words: cannot be rolled back
    about: number of servers
    reason: >-
      adding servers is safe, but a rollback to $old will lose quorum once they have joined, because $quorum of $new servers must agree
      on each write
    steps:
    - &no-rollback Disable automatic rollbacks for this upgrade (Helm's --atomic or --rollback-on-failure, Flux's remediation).
    source: "Consul: Consensus protocol, “Deployment table”"

  more-servers-within-quorum:
    consequence: restarts
    words: needs an operator to roll back
    about: number of servers
    reason: >-
      adding servers is safe, but a rollback from $new to $old removes servers, which is safe only one at a time and while all servers
      are healthy
    steps: [*no-rollback]
    source: "Consul: Add and remove servers"

  bootstrap-expect-too-high:
    consequence: restarts
    about: bootstrapExpect
    reason: a new cluster waits for $expected servers, but there are only $replicas, so it never elects a leader
    steps:
    - Remove server.bootstrapExpect from the new values, unless more servers join from elsewhere.
    source: "Consul: Agent configuration reference, “bootstrap_expect”"

  bootstrap-expect:
    consequence: nothing
    about: bootstrapExpect
    reason: Consul uses it only until a cluster has its first leader, so it does not affect the running cluster
    steps: []
    source: "Consul: Agent configuration reference, “bootstrap_expect”"

  gossip-key:
    consequence: restarts
    words: *operator
    about: gossip key
    reason: running agents keep using the old key, so new agents with a different key cannot join
    steps:
    - text: "If the new key differs from the current one, rotate to it first. Follow the runbook, with NEW set to the new key:"
      runbook: rotate-gossip
      otherwise:
      - text: "If the new key differs from the current one, switch all agents to it first, with the key in NEW:"
        run: ['$consul keyring -install="$$NEW"', '$consul keyring -use="$$NEW"']
    - Check that the Secret in the new values exists and holds the key that the agents now use, then upgrade.
    source: "Consul: Manage gossip encryption, “Rotate keys”"

  certificate-authority:
    consequence: restarts
    words: *operator
    about: certificate authority
    reason: agents that trust only the old CA reject certificates of a different CA
    steps:
    - text: >-
        If the new CA differs from the current one, rotate to it first. Follow the runbook, with the new CA as new.crt and new.key
        instead of a generated one:
      runbook: rotate-ca
      otherwise:
      - If the new CA differs from the current one, add it to the current CA certificate, and restart the agents and mesh workloads.
      - Issue the server certificates from the new CA, and restart the servers one at a time.
    - Check that the Secrets in the new values exist and hold the CA that signs the server certificates, then upgrade.
    source: "Consul on Kubernetes: Rotate TLS certificates"

  agents-disagree:
    consequence: loses-data
    words: splits the cluster
    about: agent configuration
    reason: >-
      with the new values, some agents require $feature and others do not use it, so they will reject each other. There is no safe
      way to reach these values
    steps:
    - Make the options for $feature in extraConfig consistent for all agents, and run `diff` again.
    source: "Consul: Agent configuration reference, “Encryption parameters”"

  intentions-deny:
    consequence: restarts
    words: denies calls without an intention
    about: intentions
    reason: calls between mesh services will stop unless an intention allows them
    steps:
    - &intentions
      text: Create ServiceIntentions for all calls between services. After the upgrade, calls without an intention stop.
      only: mesh
    source: "Consul: Agent configuration reference, “default_intention_policy”"

  primary-datacenter:
    consequence: loses-data
    about: primary datacenter
    reason: >-
      the ACL tokens and policies, intentions, configuration entries and mesh root certificate of $old will be replaced by those of
      $new. There is no safe way to keep them automatically
    steps:
    - text: "Save a snapshot in both datacenters. In this datacenter:"
      run: [$save_snapshot]
    - >-
      Export what you want to keep (`consul config read`, `consul acl policy read`, `consul intention list`), and write it to the new
      primary datacenter.
    - Upgrade, then restart the mesh workloads, which need the new root certificate.
    source: "Consul: WAN federation; Disaster recovery for federated primary datacenter"

  storage-grows:
    consequence: refused
    about: storage
    reason: the PVCs must grow from $old to $new before the upgrade, which their StorageClass has to allow
    steps:
    - text: "Follow the runbook, with SIZE=$new in its first step:"
      runbook: resize-storage
      otherwise:
      - text: "Expand the PVCs:"
        run:
        - >-
          for n in $ordinals; do kubectl patch pvc $pvc-$$n $in_namespace
          --patch '{"spec": {"resources": {"requests": {"storage": "$new"}}}}'; done
      - &recreate-statefulset
        text: "Delete the StatefulSet without its pods, then upgrade with the new storage values:"
        run: [kubectl delete statefulset $statefulset $in_namespace --cascade=orphan]
        copy: [server.storage, server.storageClass]
    source: "Kubernetes: Persistent Volumes, “Expanding Persistent Volumes Claims”"

  replace-volumes:
    consequence: refused
    about: storage
    reason: $problem. Each server needs a new volume that is large enough for the data, which it copies from the other servers
    steps:
    - *save
    - *recreate-statefulset
    - &healthy
      text: "Wait until all servers are healthy voters:"
      run: [$consul operator autopilot state]
    - text: "Replace the volume of one server. Repeat the previous step and this one for each N from $last down to 0:"
      run:
      - N=$last
      - >-
        test -s backup.snap && kubectl delete pvc $pvc-$$N $in_namespace --wait=false &&
        kubectl delete pod $statefulset-$$N $in_namespace
    source: "Consul: Add and remove servers; Kubernetes: StatefulSets, “Limitations”"

  replace-volumes-after-scaling:
    consequence: refused
    about: storage
    reason: $problem, and replacing a volume takes at least 3 servers
    steps:
    - *no-rollback
    - text: "Add the servers first, with the current storage values. Then run `diff` again for the remaining steps:"
      set: {server.replicas: $new}
      remove: [server.bootstrapExpect]
    source: "Consul: Consensus protocol, “Deployment table”"

  replace-volumes-of-few-servers:
    consequence: refused
    about: storage
    reason: >-
      $problem. With fewer than 3 servers, there is no safe way to replace a volume in place: keep the storage values, run 3 servers
      from now on, or move the data to a new installation
    steps: *move-data
    source: "Consul: Consensus protocol, “Deployment table”; Backup and restore a datacenter"

  patch-downgrade:
    consequence: restarts
    words: *operator
    about: Consul version
    reason: the servers will run an older patch of Consul $new, without the newer patch's fixes
    steps: [*save]
    source: "Consul: General upgrade process"

  rollback:
    consequence: loses-data
    about: Consul version
    reason: Consul $new drops or rejects the configuration that $old introduced, so there is no safe way to roll back unprepared
    steps:
    - *save
    - Complete the steps under "before a rollback from Consul $old", then roll back.
    source: "Consul: Upgrade Consul to v2.1.x, “Rollback”"

  downgrade:
    consequence: loses-data
    about: Consul version
    reason: Consul $new may not be able to read the data of $old. There is no safe way to downgrade in place
    steps:
    - Install new servers with Consul $new, and restore a snapshot that was saved with that version. Later changes are lost.
    source: "Consul: Upgrade instructions; Backup and restore a datacenter"

  community-edition:
    consequence: loses-data
    about: Consul edition
    reason: >-
      the community edition cannot read Enterprise data, such as namespaces and partitions. There is no safe way to switch in place
    steps:
    - Install the community edition as a second cluster, and copy the data that it supports.
    source: "Consul: Upgrade instructions"

  # it gets one step for each version on the path
  skipped-versions:
    consequence: loses-data
    words: skips a required Consul version
    about: Consul version
    reason: "unsupported upgrade path: $old → $new must go through $stops"
    steps: []
    source: "Consul: Upgrade instructions, “General upgrade path”; the upgrade guides and release notes of 2.0 and 2.1"

  license:
    consequence: restarts
    words: *operator
    about: Consul Enterprise license
    reason: Consul Enterprise 2.0 does not start with a license that HashiCorp issued
    steps:
    - >-
      On 1.21.7 or later, write the IBM license into the Secret in global.enterpriseLicense. Restart the servers one at a time, then
      the client agents.
    - text: "Confirm the license before you upgrade to 2.0:"
      run: [$consul license get]
    source: "Consul: Upgrade Consul to v2.0.x, “Requirements”"

  mesh-namespaces:
    consequence: restarts
    words: *operator
    about: mesh namespaces
    reason: >-
      when the pods of a service restart, Consul will register it in a different namespace ($flags); intentions, configuration
      entries and upstreams still use the old namespace
    steps:
    - Add intentions and configuration entries for the new namespaces, and keep the old ones.
    - Upgrade, and restart the mesh workloads, callers before the services that they call.
    - Remove the intentions and configuration entries for the old namespaces.
    source: "Consul on Kubernetes: Consul Enterprise namespaces"

  connect-inject-multiport-conversion:
    consequence: restarts
    words: &job runs a migration job
    about: multiport conversion
    reason: >-
      each `helm upgrade` will run Job/$job, which rewrites and restarts workloads; a rollback does not undo that. Argo CD renders every
      sync as an installation and never runs the job, so annotate the workloads yourself there
    steps:
    - >-
      Try the conversion in one namespace first (connectInject.k8sAllowNamespaces). DECOMMISSION removes every injected workload from
      the mesh.
    - Convert bare pods, Argo Rollouts and the kinds of other operators by hand.
    - After the upgrade, set connectInject.multiportServiceRegistration.conversionStrategy back to NONE.
    source: "Consul: Upgrade Consul to v2.1.x; the official chart"

  apply-manifests-in-pvc:
    consequence: restarts
    words: *job
    about: Gateway API migration
    reason: each upgrade will run Job/$job, which rewrites the cluster's Gateways and routes; a rollback does not undo that
    steps:
    - Back up the Gateways, routes and ReferenceGrants.
    - After the upgrade, copy the generated manifests into your sources, and disable global.generateManifests.
    source: "Consul: API gateway, “Resource upgrade”"

# Features that a running cluster changes one level at a time (`chartgen/impact/migrations.py`). Level 0 is "disabled".
#
#   reason          what happens if levels are skipped, by direction, and in `words` the consequence in short
#   single_server   what happens instead if one server is the only agent
#   runbook         the step that replaces all others from level 0 to the highest
#   agents          whose extraConfig takes part
#   switch          the values that enable the feature, and `switch_options` the extraConfig options that do
#   options         the extraConfig options that select a level
#   intermediate    the values and options of each level between 0 and the highest
#   up, down        the moves from level 0 to 1, 1 to 2, …, and from 1 to 0, 2 to 1, …. Each has its `effect`, the `text` of its
#                   upgrade, and the steps `before` and `after` that
migrations:
  gossip-encryption:
    about: gossip encryption
    words: splits the cluster
    reason:
      up: >-
        agents with and without the key cannot talk to each other: the first server that restarts will lose the others. A rollback
        does not help, because the server has stored the key. Enable encryption in separate upgrades
      down: >-
        agents that require encryption reject agents that do not use it, so the cluster will split during the rolling update.
        Disable encryption in separate upgrades
    single_server: &single-server >-
      the only server will restart with the new configuration, so one upgrade is enough, unless agents join from outside this release
    agents: [server, client]
    switch: [global.gossipEncryption]
    switch_options: [encrypt]
    options: [encrypt_verify_incoming, encrypt_verify_outgoing]
    intermediate:
    - {values: {}, options: {encrypt_verify_incoming: false, encrypt_verify_outgoing: false}}
    - {values: {}, options: {encrypt_verify_incoming: false, encrypt_verify_outgoing: true}}
    up:
    - effect: agents will get the key, but keep sending unencrypted gossip. Servers keep the key after a rollback
      text: "Give the agents the key. Upgrade, and wait until all agents have restarted:"
    - effect: agents will encrypt their gossip, which only agents with the key can read
      text: "Encrypt outgoing gossip. Upgrade, and wait until all agents have restarted:"
    - effect: agents will reject unencrypted gossip
      before: [Check that agents outside this release encrypt their gossip. They will be cut off otherwise.]
      text: "Require encryption. Upgrade, and wait until all agents have restarted:"
    down:
    - effect: agents will no longer get the key, but servers keep using a key that is stored on their volumes
      before:
      - text: "Delete the stored key. Otherwise the servers will load it at their restart, and require encryption again:"
        run:
        - >-
          for n in $ordinals; do kubectl exec $statefulset-$$n $in_namespace --container consul --
          rm -f /consul/data/serf/local.keyring /consul/data/serf/remote.keyring; done
      - {text: "If client.dataDirectoryHostPath is set, delete serf/local.keyring there on each node.", only: clients}
      text: "Remove the key. Upgrade, and wait until all agents have restarted:"
    - effect: agents will send unencrypted gossip
      text: "Stop encrypting outgoing gossip. Upgrade, and wait until all agents have restarted:"
    - effect: agents will accept unencrypted gossip
      text: "Accept unencrypted gossip. Upgrade, and wait until all agents have restarted:"
    source: "Consul: Manage gossip encryption, “Enable gossip encryption on an existing cluster”"

  tls:
    about: TLS
    words: splits the cluster
    reason:
      up: >-
        agents that require TLS reject agents that do not use it, so the cluster will split during the rolling update. Enable TLS
        in separate upgrades
      down: >-
        agents that require TLS reject agents that do not use it, so the cluster will split during the rolling update. Disable TLS
        in separate upgrades
    single_server: *single-server
    runbook: {text: "Follow the runbook:", runbook: enable-tls}
    agents: [server, client]
    switch: [global.tls, server.serverCert]
    switch_options: [tls.defaults.ca_file, tls.defaults.cert_file, tls.defaults.key_file]
    options:
    - tls.defaults.verify_incoming
    - tls.defaults.verify_outgoing
    - tls.defaults.verify_server_hostname
    - tls.internal_rpc.verify_incoming
    - tls.internal_rpc.verify_outgoing
    - tls.internal_rpc.verify_server_hostname
    intermediate:
    - {values: &optional-tls {global.tls.verify: false, global.tls.httpsOnly: false}, options: {}}
    - {values: *optional-tls, options: {tls.defaults.verify_outgoing: true}}
    up:
    - effect: servers will accept TLS beside plain connections, except on the gRPC port that proxies use
      before:
      - {text: "Omit --wait from the upgrade: the new injector becomes ready only when all servers have TLS.", only: mesh}
      text: "Accept TLS. Upgrade, and wait until all agents have restarted:"
      after:
      - &restart-proxies
        text: Restart the mesh workloads right away. Until then, their proxies get no updates, and DNS lookups through them fail.
        only: mesh
    - effect: agents will use TLS for outgoing connections, which only servers with a certificate accept
      text: "Use TLS between agents. Upgrade, and wait until all agents have restarted:"
    - effect: servers will reject agents that do not use TLS
      before:
      - Switch agents outside this release to TLS, and API clients to HTTPS (port 8501). With global.tls.httpsOnly, port 8500 closes.
      text: "Require TLS. Upgrade, and wait until all agents have restarted:"
    down:
    - effect: servers will no longer accept TLS
      before:
      - Switch API clients to HTTP (port 8500), and disable the features that require TLS, such as peering and federation.
      text: "Disable TLS. Upgrade, and wait until all agents have restarted:"
      after: [*restart-proxies]
    - effect: agents will use plain connections to the servers
      text: "Stop using TLS between agents. Upgrade, and wait until all agents have restarted:"
    - effect: servers will accept plain connections from agents
      text: "Accept plain connections. Upgrade, and wait until all agents have restarted:"
    source: "Consul on Kubernetes: Enable TLS encryption on an existing cluster"

  acls:
    about: ACLs
    words: cuts clients off
    reason:
      up: >-
        servers will reject all requests without a token: those of running mesh workloads, of agents and the injector until they have
        logged in, and of your own programs. Enable ACLs in separate upgrades
      down: >-
        components will stop using tokens while some servers still require them. Disable ACLs in separate upgrades
    runbook: {text: "Follow the runbook:", runbook: enable-acls}
    agents: [server]
    switch: [global.acls]
    switch_options: [acl.enabled]
    options: [acl.default_policy]
    intermediate:
    - {values: {}, options: {acl.default_policy: allow}}
    up:
    - effect: servers will issue tokens, and still allow requests without a token
      text: "Enable ACLs, and allow everything. Upgrade, and wait for the server-acl-init job:"
      after:
      - {text: "Restart the mesh workloads right away, so that they log in. Until then, DNS lookups through their proxies fail.", only: mesh}
      - Give tokens to your own programs that call Consul's API.
    - effect: servers will reject requests without a token, and calls between mesh services will stop unless an intention allows them
      words: denies access by default
      before:
      - Check that every program that calls Consul's API has a token. After the upgrade, requests without a token fail.
      - *intentions
      text: "Deny by default. Upgrade, and wait until all servers have restarted:"
    down:
    - effect: servers will no longer accept logins or check tokens
      before: ["Disable the features that require ACLs, such as audit logs."]
      text: "Disable ACLs. Upgrade, and wait until all servers have restarted:"
      after:
      - {text: "Restart the mesh workloads right away, as their proxies can no longer log in.", only: mesh}
      - Keep the Secrets with tokens. ACLs cannot be bootstrapped a second time.
    - effect: servers will allow every request without a token, and every call between mesh services that no intention denies
      text: "Allow everything by default. Upgrade, and wait until all servers have restarted:"
    source: "Consul: Bootstrap the ACL system; ACLs on Kubernetes"
