# Which changed options of Consul's components need an operator. `chartgen/impact/component_options.py` reads the options, and
# `chartgen/impact/option_changes.py` applies the first rule that matches each changed option.
#
#   components  server, client, injector, acl-init or catalog-sync
#   options     globs over dotted agent options, or over a control plane component's flags and environment variables
#   advice      the row of `_consul_changes.yaml` to report. Without it, a rolling update is enough or the option has its own check
#   covered_by  the subjects (`about`) of other advice that already explains the change
#   enabled_by  like `covered_by`, but only for an option that is added or removed. A new value needs its own steps
#
# The last rule matches every agent option, so an option that is not listed here is never assumed to be safe.

# Consul's defaults, for options that have the same effect when they are omitted
defaults:
  connect.enabled: true
  encrypt_verify_incoming: true
  encrypt_verify_outgoing: true
  peering.enabled: true
  ports.serf_lan: 8301

# command-line flags and older names of agent options
aliases:
  advertise: advertise_addr
  bind: bind_addr
  ca_file: tls.defaults.ca_file
  cert_file: tls.defaults.cert_file
  client: client_addr
  key_file: tls.defaults.key_file
  node: node_name
  recursor: recursors
  verify_incoming_rpc: tls.internal_rpc.verify_incoming
  verify_outgoing: tls.defaults.verify_outgoing
  verify_server_hostname: tls.internal_rpc.verify_server_hostname

# Agent options that affect only the agent that has them. Options that name a file or need a local service are not safe,
# because the agent exits if it cannot open them.
safe_options: &safe
- alt_domain
- auto_encrypt.*_san
- auto_reload_config
- autopilot.disable_upgrade_migration
- cache.*
- check_update_interval
- disable_anonymous_signature
- disable_update_check
- dns_config.*
- enable_debug
- http_config.*_timeout
- http_config.response_headers.*
- leave_on_terminate
- limits.*_conns_per_client
- limits.*_timeout
- limits.kv_max_value_size
- limits.txn_max_req_len
- log_json
- log_level
- node_meta*
- performance.*
- raft_snapshot_*
- raft_trailing_logs
- recursors
- reporting.*
- telemetry.*
- tls.grpc.use_auto_cert
- ui
- ui_config.dashboard_url_templates.*
- ui_config.enabled
- ui_config.metrics_pro*

rules:
- components: &agents [server, client]
  options: *safe

# these have their own checks
- components: [server]
  options: [autopilot.min_quorum, bootstrap_expect, connect.enabled, data_dir, datacenter, domain, ports.serf_lan, primary_datacenter]

- components: [server]
  options: [bootstrap, node_id, node_name, non_voting_server, read_replica, server]
  advice: server-identity

- components: [server]
  options: [connect.ca_provider, connect.ca_config.*]
  advice: mesh-ca

- components: [server]
  options: [connect.enable_mesh_gateway_wan_federation, primary_gateways, retry_join_wan]
  covered_by: [primary datacenter]
  advice: federation

- components: [server, acl-init]
  options: [acl.tokens.initial_management, vault.bootstrap-token-config.hcl, -bootstrap-token-secret-*]
  enabled_by: [ACLs]
  advice: bootstrap-token

- components: [server]
  options: [acl.enable_token_replication, acl.tokens.replication, vault.replication-token-config.hcl]
  covered_by: [primary datacenter]
  enabled_by: [ACLs]
  advice: acl-replication

- components: [server]
  options: [volumes.consul-server-cert, vault.servercert.crt, tls.*.cert_file, tls.*.key_file]
  covered_by: [certificate authority]
  enabled_by: [TLS]
  advice: server-certificate

- components: *agents
  options: [auto_encrypt.*]
  covered_by: [TLS]
  advice: auto-encrypt

- components: *agents
  options: [ports.grpc, ports.grpc_tls, ports.http, ports.https]
  covered_by: [TLS]
  advice: ports

- components: *agents
  options: [ports.*]
  advice: ports

- components: *agents
  options: [addresses.*, advertise_addr*, bind_addr, client_addr, host_network]
  advice: addresses

- components: *agents
  options: [retry_join]
  advice: join-addresses

- components: [client, injector, catalog-sync]
  options: [datacenter, partition, CONSUL_DATACENTER]
  covered_by: [datacenter]
  advice: other-datacenter

- components: [injector, catalog-sync]
  options: [CONSUL_PARTITION]
  covered_by: [mesh namespaces]
  advice: other-datacenter

- components: [injector, catalog-sync]
  options: [CONSUL_ADDRESSES, CONSUL_*_PORT, CONSUL_TLS_SERVER_NAME, CONSUL_USE_TLS, volumes.consul-ca-cert, vault.serverca.crt]
  covered_by: [TLS, certificate authority, datacenter, domain]
  advice: server-connection

- components: [injector, acl-init]
  options: [-acl-auth-method, -acl-binding-rule-selector, -auth-method-*, -create-auth-methods, CONSUL_LOGIN_AUTH_METHOD]
  covered_by: [datacenter, primary datacenter]
  enabled_by: [ACLs]
  advice: workload-login

- components: [injector]
  options: [-allow-k8s-namespace, -default-inject, -deny-k8s-namespace]
  advice: mesh-membership

- components: [injector]
  options: [-default-enable-transparent-proxy, -enable-cni]
  advice: traffic-redirection

- components: *agents
  options: [loaded_volumes]
  advice: loaded-volumes

- components: *agents
  options: [encrypt, encrypt_verify_*, vault.gossip.txt]
  covered_by: [gossip encryption, gossip key, agent configuration]
  advice: unassessed-options

- components: *agents
  options: [tls.*, volumes.consul-ca-cert, vault.serverca.crt]
  covered_by: [TLS, certificate authority, agent configuration, auto-encrypt]
  advice: unassessed-options

- components: *agents
  options: [acl.*, default_intention_policy]
  covered_by: [ACLs, intentions, primary datacenter, ACL replication]
  advice: unassessed-options

- components: [client]
  options: [domain]
  covered_by: [domain]
  advice: unassessed-options

- components: *agents
  options: ["*"]
  advice: unassessed-options
