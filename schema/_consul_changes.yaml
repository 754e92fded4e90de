# What Consul does when an upgrade changes its configuration, and the steps that make the change safely. `chartgen diff` shows these
# rows; `chartgen/impact/consul.py` selects them and substitutes variables such as $old and $new. Every row whose
# consequence is not `nothing` requires a major chart version.
#
#   consequence  of the upgrade: refused, loses-data, restarts or nothing
#   label        a short label that replaces the consequence's default label
#   rollback_only  true if the upgrade itself is safe, and only its rollback is not
#   about        the subject
#   reason       what happens. If no procedure is safe, it says so
#   steps        the procedure
#   source       the supporting page of Consul's documentation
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
  # the next four rows are chosen by `chartgen/diff/release_values.py`
  rejected-values: &rejected-values
    consequence: refused
    about: values of the release
    reason: >-
      Helm will reuse the release's values, and the new chart will reject those that differ from its baked-in values
      ($keys)
    steps:
    - &keep-values To keep these values, bake them into the chart or make them install-time values with --late, and run `diff` again.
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

  install-values-removed:
    consequence: restarts
    label: needs an operator
    about: values of the release
    reason: $keys can no longer be set at install time, so Helm will reject the upgrade of a release that overrides the baked-in value
    steps:
    - Bake the release's value of $keys into the chart, and remove it from the release's values.
    - To check a release, pass the values of its deployed revision (`helm get values`) with --install-values.
    source: "Helm: helm upgrade, “--reset-values”"

  servers-removed:
    consequence: loses-data
    about: servers
    reason: the upgrade will remove $servers, including the catalog, the key/value data and the ACL tokens
    steps:
    - &save {text: "Save a snapshot:", run: [$save_snapshot]}
    - text: >-
        Restore the snapshot on the external servers. A restore replaces all their data, including their ACL tokens, so skip this
        step unless they are new and empty:
      run: [consul snapshot restore backup.snap]
    - Set externalServers to these servers, and upgrade.
    - &restart-mesh {text: "Restart the mesh workloads, whose proxies still use the old servers' address.", only: mesh}
    source: "Consul: Backup and restore a datacenter"

  servers-renamed:
    consequence: loses-data
    about: name of the servers
    reason: >-
      the upgrade will remove $old and create $new, a new cluster with empty volumes. There is no safe way to rename servers in place:
      keep global.name, fullnameOverride and the release name, or move the data with downtime
    steps:
    - *save
    - &keep-token
      text: >-
        Copy the current bootstrap token to your own Secret in the namespace of the new servers, and set global.acls.bootstrapToken
        to that Secret in the new values. The restore will bring back the old ACL tokens and delete all tokens that the new servers issued.
      only: acls
    - Upgrade, and wait until the new servers have a leader.
    - &restore
      text: "Copy backup.snap to one of the new servers, and restore it there. With ACLs, set CONSUL_HTTP_TOKEN to the bootstrap token:"
      run: [consul snapshot restore backup.snap]
    - &log-in-again
      text: >-
        Upgrade the new release again with the same chart, so that the server-acl-init Job recreates the auth methods. Then restart the injector,
        the gateways and all other Consul components except the servers, so that they log in again.
      only: acls
    - *restart-mesh
    source: "Consul: Backup and restore a datacenter"

  datacenter:
    consequence: loses-data
    about: datacenter
    reason: >-
      servers of datacenter $new cannot join servers of $old, and will reject the data of $old. There is no safe way to rename a datacenter
      in place: keep the name, or move to a second cluster
    steps:
    - &second-cluster >-
      Install the new values in another Kubernetes cluster. Another namespace is not enough: both releases would own the same CRDs,
      and uninstalling either would delete all custom resources.
    - text: "Export the key/value data in $old, and import it in $new:"
      run: [consul kv export > kv.json, consul kv import @kv.json]
    - &move-workloads Move the workloads and custom resources to the new cluster. Uninstall the old release only when nothing uses it.
    source: "Consul: Agent configuration reference, “datacenter”"

  data-directory:
    consequence: loses-data
    about: data directory
    reason: >-
      the servers will start without their data, because they will use the data directory $new instead of $old. There is
      no safe way to move the data with an upgrade
    steps:
    - Keep data_dir at $old in server.extraConfig. Only /consul/data, the default, is on the servers' volumes.
    source: "Consul: Agent configuration reference, “data_dir”"

  domain:
    consequence: restarts
    label: &operator needs an operator
    about: domain
    reason: the servers will answer DNS queries for .$new, and for .$old only if alt_domain is set to that domain
    steps:
    - text: "Upgrade so that the servers answer for both domains:"
      set: {server.extraConfig.alt_domain: $new}
    - Switch applications, the cluster's DNS configuration and allow lists to .$new.
    - text: "Upgrade to the new domain, and keep the old one as alt_domain until nothing uses it:"
      set: {global.domain: $new, server.extraConfig.alt_domain: $old}
    source: "Consul: Agent configuration reference, “alt_domain”"

  domain-with-tls:
    consequence: loses-data
    label: splits the cluster
    about: domain
    reason: >-
      agents verify the domain in the servers' certificates, so agents of .$old and .$new will reject each other. There is no safe way
      to change the domain in one upgrade while TLS is verified
    steps:
    - Keep the domain $old. To answer DNS queries for .$new as well, set alt_domain in server.extraConfig.
    source: "Consul: Agent configuration reference, “verify_server_hostname”, “alt_domain”"

  remove-one-server:
    consequence: restarts
    label: *operator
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

  # the next two rows get the steps of `remove-one-server` for each server
  no-quorum:
    consequence: loses-data
    label: loses quorum
    about: number of servers
    reason: $quorum of $old servers must agree on each write, but only $new will be left. Remove one server at a time
    steps: []
    source: "Consul: Consensus protocol, “Deployment table”; Disaster recovery"

  fewer-servers:
    consequence: loses-data
    label: needs an operator and may lose quorum
    about: number of servers
    reason: several servers will leave at once, while the remaining $new restart. Remove one server at a time
    steps: []
    source: "Consul: Add and remove servers"

  last-server:
    consequence: loses-data
    label: loses quorum
    about: number of servers
    reason: >-
      a single server is not a majority of $old, so the cluster can lose its leader and stop accepting writes. There is no safe way to
      scale down to 1 in place, not even one server at a time: keep the servers, or move the data to a new installation
    steps: &move-data
    - *save
    - *keep-token
    - *second-cluster
    - *restore
    - *log-in-again
    - *move-workloads
    source: "Consul: Consensus protocol, “Deployment table”; Backup and restore a datacenter"

  servers-stopped:
    consequence: loses-data
    label: loses quorum
    about: number of servers
    reason: >-
      all servers will stop. Their PVCs remain, but there is no safe way to stop them: Consul will be unavailable, and may
      need a quorum recovery when they start again
    steps: [*save]
    source: "Consul: Disaster recovery"

  more-servers:
    consequence: restarts
    label: cannot be rolled back
    rollback_only: true
    about: number of servers
    reason: >-
      adding servers is safe, but a rollback to $old will lose quorum once they have joined, because $quorum of $new servers must agree
      on each write
    steps:
    - &no-rollback Disable automatic rollbacks for this upgrade (Helm's --atomic or --rollback-on-failure, Flux's remediation).
    source: "Consul: Consensus protocol, “Deployment table”"

  more-servers-within-quorum:
    consequence: restarts
    label: needs an operator to roll back
    rollback_only: true
    about: number of servers
    reason: >-
      adding servers is safe, but a rollback from $new to $old removes servers, which is safe only one at a time and while all servers
      are healthy
    steps: [*no-rollback]
    source: "Consul: Add and remove servers"

  bootstrap-expect-too-high:
    consequence: restarts
    about: bootstrapExpect
    reason: a new cluster waits for $expected servers, but there are only $replicas, so it will never elect a leader
    steps:
    - Remove server.bootstrapExpect from the new values, unless more servers join from elsewhere.
    source: "Consul: Agent configuration reference, “bootstrap_expect”"

  bootstrap-expect:
    consequence: nothing
    about: bootstrapExpect
    reason: >-
      Consul uses bootstrap_expect only until a cluster has its first leader, so the change will not affect the running
      cluster
    steps: []
    source: "Consul: Agent configuration reference, “bootstrap_expect”"

  # chartgen cannot read Secrets, so it assumes that another Secret holds another key or CA
  gossip-key:
    consequence: loses-data
    label: may split the cluster
    about: gossip key
    reason: running agents will keep using the old key, so new agents with a different key will be unable to join
    steps:
    - text: "If the new key differs from the current key, rotate to it first. Follow the runbook, with NEW set to the new key:"
      runbook: rotate-gossip
      otherwise:
      - text: "If the new key differs from the current key, switch all agents to it first, with NEW set to the new key:"
        # `$consul` would put the key in the API server's audit log
        run:
        - echo "$cli keyring -install=$$NEW" | $server_shell
        - echo "$cli keyring -use=$$NEW" | $server_shell
    - Check that the Secret in the new values exists and holds the key that the agents now use, then upgrade.
    source: "Consul: Manage gossip encryption, “Rotate keys”"

  certificate-authority:
    consequence: loses-data
    label: may split the cluster
    about: certificate authority
    reason: agents that trust only the old CA will reject certificates from a different CA
    steps:
    - text: >-
        If the new CA differs from the current CA, rotate to it first. Follow the runbook, with the new CA as new.crt and new.key
        instead of a generated CA:
      runbook: rotate-ca
      otherwise:
      - >-
        If the new CA differs from the current CA, append the new CA certificate to the current CA certificate, and
        restart the agents and mesh workloads.
      - Issue the server certificates from the new CA, and restart the servers one at a time.
    - Check that the Secrets in the new values exist and hold the CA that signs the server certificates, then upgrade.
    source: "Consul on Kubernetes: Rotate TLS certificates"

  agents-disagree:
    consequence: loses-data
    label: splits the cluster
    about: agent configuration
    reason: >-
      with the new values, some agents require $feature and others do not use it, so they will reject each other. There is no safe
      way to apply these values
    steps:
    - Make the options for $feature in extraConfig consistent for all agents, and run `diff` again.
    source: "Consul: Agent configuration reference, “Encryption parameters”"

  intentions-deny:
    consequence: restarts
    label: denies calls without an intention
    about: intentions
    reason: calls between mesh services will be denied unless an intention allows them
    steps:
    - &intentions
      text: Create ServiceIntentions for all calls between services. After the upgrade, calls without an intention will be denied.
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
    - text: "Export the configuration entries, ACL policies and intentions that you need, and write them to the new primary datacenter:"
      run: [consul config read -kind KIND -name NAME, consul acl policy read -name NAME, consul intention list]
    - Upgrade, then restart the mesh workloads, which need the new root certificate.
    source: "Consul: WAN federation; Disaster recovery for federated primary datacenter"

  storage-grows:
    consequence: refused
    about: storage
    reason: the PVCs must grow from $old to $new before the upgrade, so their StorageClass must allow volume expansion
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
        text: >-
          Prepare a chart that differs from the running chart only in the storage values. Then delete the StatefulSet
          without its pods, and upgrade to that chart:
        run: [kubectl delete statefulset $statefulset $in_namespace --cascade=orphan]
        copy: [server.storage, server.storageClass]
    source: "Kubernetes: Persistent Volumes, “Expanding Persistent Volumes Claims”"

  replace-volumes:
    consequence: refused
    about: storage
    reason: >-
      $problem. Each server needs a new volume that is large enough for the data, and will copy the data from the other
      servers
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
    reason: $problem, and replacing a volume requires at least 3 servers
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
    label: *operator
    about: Consul version
    reason: the servers will run an older patch of Consul $new, without the newer patch's fixes
    steps: [*save]
    source: "Consul: General upgrade process"

  rollback:
    consequence: loses-data
    about: Consul version
    reason: Consul $new will drop or reject configuration that $old introduced, so there is no safe way to roll back without preparation
    steps:
    - *save
    - Complete the steps under "before a rollback from Consul $old", then roll back.
    source: "Consul: Upgrade Consul to v2.1.x, “Rollback”"

  downgrade:
    consequence: loses-data
    about: Consul version
    reason: Consul $new may not be able to read the data of $old. There is no safe way to downgrade in place
    steps:
    - *keep-token
    - *second-cluster
    - >-
      In the new installation, restore a snapshot that was saved with Consul $new. All changes since that snapshot will
      be lost.
    - *log-in-again
    - *move-workloads
    source: "Consul: Upgrade instructions; Backup and restore a datacenter"

  community-edition:
    consequence: loses-data
    about: Consul edition
    reason: >-
      the community edition cannot read Enterprise data, such as namespaces and partitions. There is no safe way to switch in place
    steps:
    - *second-cluster
    - Copy the data that the community edition supports.
    - *move-workloads
    source: "Consul: Upgrade instructions"

  # it gets one step for each version on the path
  skipped-versions:
    consequence: loses-data
    label: skips a required Consul version
    about: Consul version
    reason: "unsupported upgrade path: $old → $new must go through $stops"
    steps: []
    source: "Consul: Upgrade instructions, “General upgrade path”; the upgrade guides and release notes of 2.0 and 2.1"

  license:
    consequence: restarts
    label: *operator
    about: Consul Enterprise license
    reason: Consul Enterprise 2.0 will not start with a license that HashiCorp issued
    steps:
    - >-
      On 1.21.7 or later, write the IBM license into the Secret in global.enterpriseLicense. Restart the servers one at a time, then
      the client agents.
    - text: "Confirm the license before you upgrade to 2.0:"
      run: [$consul license get]
    source: "Consul: Upgrade Consul to v2.0.x, “Requirements”"

  mesh-namespaces:
    consequence: restarts
    label: *operator
    about: mesh namespaces
    reason: >-
      when the pods of a service restart, Consul will register it in a different namespace ($flags); intentions, configuration
      entries and upstreams will still use the old namespace
    steps:
    - Add intentions and configuration entries for the new namespaces, and keep the old ones.
    - Upgrade, and restart the mesh workloads, callers before the services that they call.
    - Remove the intentions and configuration entries for the old namespaces.
    source: "Consul on Kubernetes: Consul Enterprise namespaces"

  # the rows from here to `unassessed-options` are selected by `chartgen/impact/option_changes.py`
  servers-added:
    consequence: loses-data
    about: servers
    reason: >-
      the components will switch from the external servers to new, empty servers, without the catalog, the key/value data, the ACL
      tokens and the mesh CA. There is no safe way to switch without downtime
    steps:
    - Keep server.enabled false, or save a snapshot on the external servers and restore it on the new servers after the upgrade.
    - After a restore, global.acls.bootstrapToken must hold the bootstrap token of the external servers, if they use ACLs.
    - Restart the Consul components and the mesh workloads.
    source: "Consul: Backup and restore a datacenter"

  clients-removed:
    consequence: restarts
    label: *operator
    about: client agents
    reason: the client agents will stop, and the services and health checks that are registered with them will leave the catalog
    steps:
    - Before the upgrade, switch every program that calls the agent on its node (ports 8500 to 8502) to the servers.
    source: "Consul on Kubernetes: Upgrading to Consul Dataplane"

  # `chartgen/diff/mesh_workloads.py` chooses the next two rows, and adds a step for each finding
  manifests-invalid:
    consequence: loses-data
    label: breaks workloads or Consul resources
    about: manifests
    reason: >-
      $objects will be invalid after the upgrade. Running pods are affected when they are next replaced$caveat
    steps:
    - Apply the corrected manifests before the upgrade, or keep the old values.
    source: chartgen's manifest checks; run `chartgen explain CODE`

  manifests-affected:
    consequence: reloads
    label: may affect workloads or Consul resources
    about: manifests
    reason: $objects may work differently after the upgrade$caveat
    steps:
    - Review each finding before the upgrade.
    source: chartgen's manifest checks; run `chartgen explain CODE`

  mesh-disabled:
    consequence: loses-data
    label: breaks the service mesh
    about: service mesh
    reason: >-
      the servers will disable the service mesh and its CA, so proxies and gateways will get no certificates or
      configuration. There is no safe way to disable the mesh while the injector is enabled
    steps:
    - Keep server.connect true, and do not set connect.enabled to false in server.extraConfig.
    source: "Consul: Agent configuration reference, “connect”"

  mesh-disabled-without-injector:
    consequence: restarts
    label: *operator
    about: service mesh
    reason: the servers will disable the service mesh and its CA, so any remaining proxy will get no certificates or configuration
    steps:
    - Before the upgrade, check that no proxy or gateway uses these servers, in this Kubernetes cluster or elsewhere.
    source: "Consul: Agent configuration reference, “connect”"

  gossip-port-unreachable:
    consequence: loses-data
    label: cuts servers off
    about: gossip port
    reason: >-
      a restarted server will look for its peers on port $new while they still listen on $old, so it will not rejoin the cluster and
      the rolling update will stall
    steps:
    - &open-gossip-port >-
      Allow TCP and UDP port $new between all agents, and add that port to the join addresses of agents outside this release. Keep
      port $old open until all servers have restarted.
    - Add "$server_address:$old" to the retry_join list in server.extraConfig of the new values, and upgrade.
    - &check-peers
      text: "Check that all servers are listed as voters:"
      run: [$consul operator raft list-peers]
    - Remove that address from retry_join in a later upgrade.
    source: "Consul: Agent configuration reference, “retry_join”, “ports”"

  gossip-port:
    consequence: restarts
    label: *operator
    about: gossip port
    reason: the servers will gossip on port $new instead of $old, and agents that know only the old port will be unable to join
    steps: [*open-gossip-port, *no-rollback, Upgrade., *check-peers]
    source: "Consul: Agent configuration reference, “ports”"

  server-identity:
    consequence: loses-data
    label: can lose quorum
    about: server identity
    reason: >-
      the servers will restart with another identity or Raft role ($options). There is no safe way to change these
      options for all servers in one rolling update
    steps:
    - Keep the current values of these options in server.extraConfig.
    source: "Consul: Agent configuration reference, “Node parameters”, “Bootstrap parameters”"

  mesh-ca:
    consequence: restarts
    label: *operator
    about: mesh CA
    reason: >-
      the mesh CA configuration will change ($options), but Consul reads these options only when it first creates the
      CA. The running cluster will keep its stored configuration
    steps:
    - Keep the current CA provider reachable, with its Vault role and paths, until the rotation is complete.
    - *save
    - text: >-
        Upgrade. Then write the new provider configuration to ca.json on a server, and apply it there. A new provider or root
        certificate rotates all mesh certificates:
      run: [consul connect ca set-config -config-file ca.json]
    source: "Consul: Service mesh certificate authority, “Updating CA configuration”"

  federation:
    consequence: restarts
    label: *operator
    about: WAN federation
    reason: the servers will reach other datacenters differently ($options), which can interrupt replication and calls between them
    steps:
    - *save
    - Check that all federated datacenters use the same federation mode, and that their addresses are reachable from here.
    - text: "Upgrade, and check that the servers of all datacenters are alive:"
      run: [$consul members -wan]
    source: "Consul: WAN federation through mesh gateways"

  bootstrap-token:
    consequence: restarts
    label: *operator
    about: ACL bootstrap token
    reason: >-
      the bootstrap token will be read from another secret. ACLs are already bootstrapped, so that secret must hold the existing
      token; otherwise the server-acl-init Job can fail
    steps:
    - >-
      Before the upgrade, copy the existing bootstrap token to the secret in global.acls.bootstrapToken. Without that value, the
      chart uses the key `token` of the Secret whose name ends with -bootstrap-acl-token.
    - Keep the old secret until the server-acl-init Job has succeeded.
    source: "Consul on Kubernetes: Helm chart reference, “bootstrapToken”"

  acl-replication:
    consequence: restarts
    label: *operator
    about: ACL replication
    reason: >-
      ACL replication will change ($options). Replication stops if its token is invalid. Enabling replication in a
      secondary datacenter replaces that datacenter's global tokens with the primary's
    steps:
    - *save
    - Check that the secret in global.acls.replicationToken, if set, holds a valid token of the primary datacenter, then upgrade.
    source: "Consul: ACL replication for multiple datacenters"

  server-certificate:
    consequence: restarts
    label: *operator
    about: server certificate
    reason: the servers will use another certificate, which agents and proxies will reject unless it has the same CA and names
    steps:
    - >-
      Before the upgrade, check that the new certificate exists, is signed by the current CA, and has all DNS names and IP addresses
      of the current certificate.
    source: "Consul on Kubernetes: Rotate TLS certificates"

  auto-encrypt:
    consequence: restarts
    label: *operator
    about: auto-encrypt
    reason: >-
      client agents will get their certificates differently ($options). A client agent with auto-encrypt starts only if
      the servers allow auto-encrypt
    steps:
    - >-
      If client agents use auto-encrypt before or after the upgrade, first set auto_encrypt.allow_tls to true in
      server.extraConfig, in a separate upgrade. Keep that option until all client agents have restarted with the new
      values.
    - Check that programs that call a client agent over HTTPS trust both the agent CA and the mesh CA.
    source: "Consul: Agent configuration reference, “auto_encrypt”"

  ports: &ports
    consequence: restarts
    label: *operator
    about: agent ports
    reason: the agents will open, close or move ports ($options), and connections to a closed port will fail
    steps:
    - Before the upgrade, switch programs, probes and Services to ports that stay open, and update firewalls and NetworkPolicies.
    source: "Consul: Required ports"

  ports-opened:
    <<: *ports
    reason: the agents will open ports that are closed now ($options)
    steps:
    - Before the upgrade, check that firewalls and NetworkPolicies let only the intended clients reach these ports.

  addresses:
    consequence: restarts
    label: *operator
    about: agent addresses
    reason: >-
      the agents will listen on or advertise other addresses ($options), and an agent that is unreachable at its new
      address will not rejoin the cluster
    steps:
    - >-
      Before the upgrade, check that all agents and mesh workloads can reach the new addresses. For node addresses, also check that
      ports 8300 to 8302 and 8500 to 8502 are allowed and not already in use on the nodes.
    - Watch the rolling update, and roll back if the first restarted agent does not become ready.
    source: "Consul: Agent configuration reference, “Advertise address parameters”"

  join-addresses:
    consequence: restarts
    label: *operator
    about: join addresses
    reason: >-
      restarted agents will use none of their current join addresses ($options), so they may join a different cluster or
      fail to join
    steps:
    - Before the upgrade, check that the new addresses belong to the same cluster. To be safe, keep an old address for one upgrade.
    source: "Consul: Agent configuration reference, “retry_join”"

  other-datacenter:
    consequence: loses-data
    about: datacenter or partition
    reason: >-
      the components will switch to another datacenter or admin partition ($options), without the current registrations, tokens and
      intentions. There is no safe way to move a running release
    steps:
    - Keep global.datacenter and global.adminPartitions, or install the new values in another Kubernetes cluster.
    source: "Consul: Admin partitions; Agent configuration reference, “datacenter”"

  server-connection:
    consequence: restarts
    label: *operator
    about: connection to the servers
    reason: >-
      the components will connect to the servers differently ($options), but running proxies keep the old address, ports and CA
      until their pods restart
    steps:
    - Check that the new values reach the same Consul cluster, and that the servers accept both the old and the new connections.
    - Upgrade, and restart the mesh workloads before you close the old endpoint.
    source: "Consul on Kubernetes: Join external servers"

  workload-login:
    consequence: restarts
    label: *operator
    about: ACL login
    reason: pods will log in to Consul differently ($options), and a pod that cannot log in will not start
    steps:
    - Check that the servers can reach the Kubernetes API, and that the binding rule matches the ServiceAccounts of all mesh workloads.
    - Upgrade, restart one mesh workload, and check that it works before you restart the others.
    source: "Consul: Kubernetes auth method"

  mesh-membership:
    consequence: restarts
    label: *operator
    about: mesh membership
    reason: >-
      the injector will select different pods ($options), so workloads can join or leave the mesh at their next restart
    steps:
    - >-
      Before the upgrade, set the annotation consul.hashicorp.com/connect-inject on workloads that must stay in or out of the mesh,
      and check that every namespace with mesh workloads is still allowed.
    source: "Consul on Kubernetes: Inject Consul into pods"

  traffic-redirection:
    consequence: restarts
    label: *operator
    about: transparent proxy
    reason: >-
      new pods will redirect their traffic differently ($options). Disabling transparent proxy requires explicit
      upstreams, and enabling it blocks callers outside the mesh
    steps:
    - Before the upgrade, set the annotation consul.hashicorp.com/transparent-proxy on workloads that must keep their current mode.
    - Upgrade, restart one mesh workload, and check that it works before you restart the others.
    source: "Consul on Kubernetes: Enable transparent proxy mode"

  options-in-volume:
    consequence: loses-data
    label: may split the cluster
    about: configuration in extraVolumes
    reason: >-
      the options for $feature may come from a loaded volume, which chartgen cannot read. The upgrade is safe
      only if the agents end up with the same options as before
    steps:
    - Compare the options for $feature before and after the upgrade, including the files in the loaded volumes. If they are the same, upgrade in one step.
    - If they differ, put the volumes' options in extraConfig in copies of both values files, remove `load` there, and run `diff` on the copies for the steps.
    source: "Consul on Kubernetes: Helm chart reference, “extraVolumes”"

  loaded-volumes:
    consequence: restarts
    label: *operator
    about: configuration in extraVolumes
    reason: the agents will load configuration from a different set of volumes, whose content chartgen cannot compare
    steps:
    - Before the upgrade, check that the volumes exist, and that they do not change the gossip key, TLS, ACLs, ports or datacenter.
    source: "Consul on Kubernetes: Helm chart reference, “extraVolumes”"

  unverified: &unverified
    consequence: restarts
    label: needs review
    about: other changes
    reason: "These changes are not known to be safe to apply unattended and to roll back: $parts"
    steps: [&review Review each change (`diff` shows the fields with -v) and supervise the upgrade.]
    source: &versions "chartgen: Publishing, “Versions”"

  unverified-with-dns:
    <<: *unverified
    steps:
    - *review
    - >-
      If the cluster's DNS (such as CoreDNS) forwards Consul's domain to the removed DNS Service, those lookups will fail. Forward
      them to the ClusterIP of the Service that replaces it, if there is one, right after the upgrade.

  unverified-storage:
    consequence: loses-data
    label: may lose data
    about: server storage
    reason: "The servers are not known to keep their data and identity after these changes: $parts"
    steps:
    - Keep these fields as they are, or save a snapshot and try the upgrade and its rollback on a test cluster first.
    source: *versions

  load-balancer-deleted:
    consequence: loses-data
    label: releases an address
    about: load balancers
    reason: the load balancer of $parts will be deleted, and a rollback will not restore its address
    steps: [Move the load balancer's clients and DNS records to another address before the upgrade.]
    source: "Kubernetes: Service, “type: LoadBalancer”"

  unassessed-options:
    consequence: restarts
    label: *operator
    about: other agent options
    reason: >-
      chartgen cannot tell whether agents with the old and new values of these options will work together ($options)
    steps:
    - Look up each option in Consul's agent configuration reference, and try the upgrade and its rollback on a test cluster first.
    source: "Consul: Agent configuration reference"

  connect-inject-multiport-conversion:
    consequence: restarts
    label: &job runs a migration job
    about: multiport conversion
    reason: >-
      each `helm upgrade` will run Job/$job, which rewrites and restarts workloads; a rollback does not undo that. Argo
      CD renders every sync as a fresh `helm install` and never runs the Job, so with Argo CD, annotate the workloads
      manually
    steps:
    - >-
      Try the conversion in one namespace first (connectInject.k8sAllowNamespaces). DECOMMISSION removes every injected workload from
      the mesh.
    - Convert bare pods, Argo Rollouts and workloads of other operators manually.
    - After the upgrade, set connectInject.multiportServiceRegistration.conversionStrategy back to NONE.
    source: "Consul: Upgrade Consul to v2.1.x; the official chart"

  apply-manifests-in-pvc:
    consequence: restarts
    label: *job
    about: Gateway API migration
    reason: each upgrade will run Job/$job, which rewrites the cluster's Gateways and routes; a rollback does not undo that
    steps:
    - Back up the Gateways, routes and ReferenceGrants.
    - After the upgrade, copy the generated manifests into your repository, and disable global.generateManifests.
    source: "Consul: API gateway, “Resource upgrade”"

# Features that a running cluster changes one level at a time (`chartgen/impact/migrations.py`). Level 0 is "disabled".
#
#   reason          what happens if levels are skipped, by direction, and `label` names the consequence
#   single_server   what happens instead if one server is the only agent
#   runbook         the step that replaces all others from level 0 to the highest
#   agents          whose extraConfig takes part
#   enabling_values the values that enable the feature; `enabling_options` are the extraConfig options that enable it
#   options         the extraConfig options that select a level
#   intermediate    the values and options of each level between 0 and the highest
#   up, down        the moves from level 0 to 1, 1 to 2, …, and from 1 to 0, 2 to 1, …. Each has its `effect`, the `text` of its
#                   upgrade, and the steps `before` and `after` that
migrations:
  gossip-encryption:
    about: gossip encryption
    label: splits the cluster
    reason:
      up: >-
        agents with and without the key cannot communicate, so the first server that restarts will be cut off. A rollback
        does not help, because the server has stored the key. Enable encryption in separate upgrades
      down: >-
        agents that require encryption reject agents that do not use it, so the cluster will split during the rolling update.
        Disable encryption in separate upgrades
    single_server: &single-server >-
      the only server will restart with the new configuration, so one upgrade is enough, unless agents join from outside this release
    agents: [server, client]
    enabling_values: [global.gossipEncryption]
    enabling_options: [encrypt]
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
      before: ["Check that agents outside this release encrypt their gossip. Otherwise, the upgrade will disconnect them from the cluster."]
      text: "Require encryption. Upgrade, and wait until all agents have restarted:"
    down:
    - effect: agents will no longer get the key, but servers keep using a key that is stored on their volumes
      before:
      - text: >-
          Delete the stored key. Otherwise, the servers will load the key when they restart, and require encryption
          again:
        run:
        - >-
          for n in $ordinals; do kubectl exec $statefulset-$$n $in_namespace --container consul --
          rm -f /consul/data/serf/local.keyring /consul/data/serf/remote.keyring; done
      - {text: "If client.dataDirectoryHostPath is set, delete serf/local.keyring in that directory on each node.", only: clients}
      text: "Remove the key. Upgrade, and wait until all agents have restarted:"
    - effect: agents will send unencrypted gossip
      text: "Stop encrypting outgoing gossip. Upgrade, and wait until all agents have restarted:"
    - effect: agents will accept unencrypted gossip
      text: "Accept unencrypted gossip. Upgrade, and wait until all agents have restarted:"
    source: "Consul: Manage gossip encryption, “Enable gossip encryption on an existing cluster”"

  tls:
    about: TLS
    label: splits the cluster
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
    enabling_values: [global.tls, server.serverCert]
    enabling_options: [tls.defaults.ca_file, tls.defaults.cert_file, tls.defaults.key_file]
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
    - effect: servers will accept both TLS and plaintext connections, except on the gRPC port that proxies use
      before:
      - {text: "Omit --wait from the upgrade: the new injector becomes ready only when all servers have TLS.", only: mesh}
      text: "Accept TLS. Upgrade, and wait until all agents have restarted:"
      after:
      - &restart-proxies
        text: Restart the mesh workloads right away. Until then, their proxies will get no updates, and DNS lookups through them will fail.
        only: mesh
    - effect: agents will use TLS for outgoing connections, which only servers with a certificate accept
      text: "Use TLS between agents. Upgrade, and wait until all agents have restarted:"
    - effect: servers will reject agents that do not use TLS
      before:
      - Switch agents outside this release to TLS, and API clients to HTTPS (port 8501). With global.tls.httpsOnly, port 8500 will close.
      text: "Require TLS. Upgrade, and wait until all agents have restarted:"
    down:
    - effect: servers will no longer accept TLS
      before:
      - Switch API clients to HTTP (port 8500), and disable the features that require TLS, such as peering and federation.
      text: "Disable TLS. Upgrade, and wait until all agents have restarted:"
      after: [*restart-proxies]
    - effect: agents will use plaintext connections to the servers
      text: "Stop using TLS between agents. Upgrade, and wait until all agents have restarted:"
    - effect: servers will accept plaintext connections from agents
      text: "Accept plaintext connections. Upgrade, and wait until all agents have restarted:"
    source: "Consul on Kubernetes: Enable TLS encryption on an existing cluster"

  acls:
    about: ACLs
    label: locks out clients
    reason:
      up: >-
        servers will reject all requests without a token, which locks out running mesh workloads, your own programs, and
        the agents and injector until they have logged in. Enable ACLs in separate upgrades
      down: >-
        components will stop using tokens while some servers still require them. Disable ACLs in separate upgrades
    runbook: {text: "Follow the runbook:", runbook: enable-acls}
    agents: [server]
    enabling_values: [global.acls]
    enabling_options: [acl.enabled]
    options: [acl.default_policy]
    intermediate:
    - {values: {}, options: {acl.default_policy: allow}}
    up:
    - effect: servers will issue tokens, and still allow requests without a token
      text: "Enable ACLs, and allow everything. Upgrade, and wait for the server-acl-init Job:"
      after:
      - {text: "Restart the mesh workloads right away, so that they log in. Until then, DNS lookups through their proxies will fail.", only: mesh}
      - Give tokens to your own programs that call Consul's API.
    - effect: servers will reject requests without a token, and calls between mesh services will be denied unless an intention allows them
      label: denies access by default
      before:
      - Check that every program that calls Consul's API has a token. After the upgrade, requests without a token will fail.
      - *intentions
      text: "Deny by default. Upgrade, and wait until all servers have restarted:"
    down:
    - effect: servers will no longer accept logins or check tokens
      before: ["Disable the features that require ACLs, such as audit logs."]
      text: "Disable ACLs. Upgrade, and wait until all servers have restarted:"
      after:
      - {text: "Restart the mesh workloads right away, because their proxies can no longer log in.", only: mesh}
      - Keep the Secrets that hold the ACL tokens. ACLs cannot be bootstrapped a second time.
    - effect: servers will allow every request without a token, and every call between mesh services that no intention denies
      text: "Allow everything by default. Upgrade, and wait until all servers have restarted:"
    source: "Consul: Bootstrap the ACL system; ACLs on Kubernetes"
