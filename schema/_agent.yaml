# Consul agent options for server.extraConfig and client.extraConfig, with the type of each option. The agent fails to
# start if it finds an unknown option or a value of the wrong type.
#
#   any             the format is defined by a plugin or by Consul Enterprise
#   map of TYPE     user-defined keys, each with a value of that type
#   , since X       added in Consul X
#   , gone to X     deprecated in favor of X; it still works
#   , gone          deprecated without a replacement
#
# Wherever the agent accepts a section, it also accepts a list of sections.
acl:
  default_policy: text
  down_policy: text
  enable_key_list_policy: bool
  enable_token_persistence: bool
  enable_token_replication: bool
  enabled: bool
  msp_disable_bootstrap: bool
  policy_ttl: duration
  role_ttl: duration
  token_ttl: duration
  tokens:
    agent: text
    agent_master: text, gone to acl.tokens.agent_recovery
    agent_recovery: text
    config_file_service_registration: text
    default: text
    dns: text
    initial_management: text
    managed_service_provider:
      accessor_id: text
      secret_id: text
    master: text, gone to acl.tokens.initial_management
    replication: text
acl_agent_master_token: text, gone to acl.tokens.agent_recovery
acl_agent_token: text, gone to acl.tokens.agent
acl_datacenter: text, gone to primary_datacenter
acl_default_policy: text, gone to acl.default_policy
acl_down_policy: text, gone to acl.down_policy
acl_enable_key_list_policy: bool, gone to acl.enable_key_list_policy
acl_master_token: text, gone to acl.tokens.initial_management
acl_replication_token: text, gone to acl.tokens.replication
acl_token: text, gone to acl.tokens.default
acl_ttl: duration, gone to acl.token_ttl
addresses:
  dns: text
  grpc: text
  grpc_tls: text
  http: text
  https: text
advertise_addr: text
advertise_addr_ipv4: text
advertise_addr_ipv6: text
advertise_addr_wan: text
advertise_addr_wan_ipv4: text
advertise_addr_wan_ipv6: text
advertise_reconnect_timeout: duration
ae_interval: duration
alt_domain: text
audit:
  enabled: bool
  rpc_enabled: bool
  # audit sinks, keyed by a user-defined name
  sink: map
auto_config:
  authorization:
    enabled: bool
    static:
      allow_reuse: bool
      bound_audiences: texts
      bound_issuer: text
      claim_assertions: texts
      claim_mappings: map of text
      clock_skew_leeway: duration
      expiration_leeway: duration
      jwks_ca_cert: text
      jwks_url: text
      jwt_supported_algs: texts
      jwt_validation_pub_keys: texts
      list_claim_mappings: map of text
      not_before_leeway: duration
      oidc_discovery_ca_cert: text
      oidc_discovery_url: text
  dns_sans: texts
  enabled: bool
  intro_token: text
  intro_token_file: text
  ip_sans: texts
  server_addresses: texts
auto_encrypt:
  allow_tls: bool
  dns_san: texts
  ip_san: texts
  tls: bool
auto_reload_config: bool
autopilot:
  cleanup_dead_servers: bool
  disable_upgrade_migration: bool
  last_contact_threshold: duration
  max_trailing_logs: int
  min_quorum: int
  redundancy_zone_tag: text
  server_stabilization_time: duration
  upgrade_version_tag: text
bind_addr: text
bootstrap: bool
bootstrap_expect: int
ca_file: text, gone to tls.defaults.ca_file
ca_path: text, gone to tls.defaults.ca_path
cache:
  entry_fetch_max_burst: int
  entry_fetch_rate: number
cert_file: text, gone to tls.defaults.cert_file
check: any
check_deregister_interval_min: duration
check_output_max_size: int
check_reap_interval: duration
check_update_interval: duration
checks: list
client_addr: text
cloud:
  auth_url: text
  client_id: text
  client_secret: text
  hostname: text
  resource_id: text
  scada_address: text
config_entries:
  bootstrap: list
connect:
  ca_config: map
  ca_provider: text
  enable_mesh_gateway_wan_federation: bool
  enabled: bool
  test_ca_leaf_root_change_spread: duration
  virtual_ip_cidr_v4: text
  virtual_ip_cidr_v6: text
consul:
  coordinate:
    update_batch_size: int
    update_max_batches: int
    update_period: duration
  raft:
    election_timeout: duration
    heartbeat_timeout: duration
    leader_lease_timeout: duration
  server:
    health_interval: duration
data_dir: text
datacenter: text
default_intention_policy: text
default_query_time: duration
disable_anonymous_signature: bool
disable_coordinates: bool
disable_host_node_id: bool
disable_http_unprintable_char_filter: bool
disable_keyring_file: bool
disable_kv_key_validation: bool
disable_remote_exec: bool
disable_update_check: bool
discard_check_output: bool
discovery_max_stale: duration
dns_config:
  a_record_limit: int
  allow_stale: bool
  cache_max_age: duration
  disable_compression: bool
  enable_additional_node_meta_txt: bool
  enable_truncate: bool
  max_stale: duration
  node_ttl: duration
  only_passing: bool
  prefer_namespace: bool, gone
  recursor_strategy: text
  recursor_timeout: duration
  service_ttl: map of duration
  soa:
    expire: int
    min_ttl: int
    refresh: int
    retry: int
  udp_answer_limit: int, gone to dns_config.a_record_limit
  use_cache: bool
domain: text
enable_acl_replication: bool, gone to acl.enable_token_replication
enable_agent_tls_for_checks: bool
enable_central_service_config: bool
enable_debug: bool
enable_local_script_checks: bool
enable_script_checks: bool
enable_syslog: bool
# Consul's documentation lists it at the top level, but its code only reads it under `performance`
enable_xds_load_balancing: bool, gone to performance.enable_xds_load_balancing
encrypt: text
encrypt_verify_incoming: bool
encrypt_verify_outgoing: bool
experiments: texts
feature_gates:
  bootstrap: map of bool, since 2.1
federation_state_anti_entropy_sync_interval: duration
global_registry:
  address: text, since 2.1
  ca_file: text, since 2.1
  cluster_id: text, since 2.1
  # in nanoseconds
  delta_flush_interval: int, since 2.1
  enabled: bool, since 2.1
  snapshot_interval: int, since 2.1
  tls_skip_verify: bool, since 2.1
  token: text, since 2.1
  token_file: text, since 2.1
gossip_lan: &gossip
  gossip_interval: duration
  gossip_nodes: int
  probe_interval: duration
  probe_timeout: duration
  retransmit_mult: int
  suspicion_mult: int
gossip_wan: *gossip
http_config:
  allow_write_http_from: texts
  block_endpoints: texts
  idle_timeout: duration
  max_header_bytes: int
  read_header_timeout: duration
  read_timeout: duration
  response_headers: map of text
  use_cache: bool
  write_timeout: duration
key_file: text, gone to tls.defaults.key_file
leave_on_terminate: bool
license_path: text
license_poll_base_time: duration
license_poll_max_time: duration
license_update_base_time: duration
license_update_max_time: duration
limits:
  http_max_conns_per_client: int
  # first listed in the 2.1 release notes; also accepted for 2.0, which may support it
  http_max_request_body_size: int
  https_handshake_timeout: duration
  kv_max_value_size: int
  request_limits:
    mode: text
    read_rate: number
    write_rate: number
  rpc_client_timeout: duration
  rpc_handshake_timeout: duration
  rpc_max_burst: int
  rpc_max_conns_per_client: int
  rpc_rate: number
  txn_max_req_len: int
locality:
  region: text
  zone: text
log_file: text
log_json: bool
log_level: text
log_rotate_bytes: int
log_rotate_duration: duration
log_rotate_max_files: int
max_query_time: duration
node_id: text
node_meta: map of text
node_name: text
non_voting_server: bool, gone to read_replica
partition: text
peering:
  enabled: bool
  test_allow_peer_registrations: bool
performance:
  enable_xds_load_balancing: bool
  grpc_keepalive_interval: duration
  grpc_keepalive_timeout: duration
  leave_drain_time: duration
  raft_multiplier: int
  rpc_hold_timeout: duration
pid_file: text
ports:
  dns: int
  expose_max_port: int
  expose_min_port: int
  grpc: int
  grpc_tls: int
  http: int
  https: int
  proxy_max_port: int
  proxy_min_port: int
  serf_lan: int
  serf_wan: int
  server: int
  sidecar_max_port: int
  sidecar_min_port: int
primary_datacenter: text
primary_gateways: texts
primary_gateways_interval: duration
protocol: int
raft_boltdb: any, gone to raft_logstore.boltdb
raft_logstore:
  backend: text
  boltdb:
    no_freelist_sync: bool
  disable_log_cache: bool
  verification:
    enabled: bool
    interval: duration
  wal:
    segment_size_mb: int
raft_prevote_disabled: bool
raft_protocol: int
raft_snapshot_interval: duration
raft_snapshot_threshold: int
raft_trailing_logs: int
read_replica: bool
reconnect_timeout: duration
reconnect_timeout_wan: duration
recursors: texts
rejoin_after_leave: bool
reporting:
  license:
    enabled: bool
  snapshot_retention_time: duration
retry_interval: duration
retry_interval_wan: duration
retry_join: texts
retry_join_wan: texts
retry_max: int
retry_max_wan: int
rpc:
  enable_streaming: bool
segment: text
segment_limit: int
segment_name_limit: int
segments:
  advertise: text
  bind: text
  name: text
  port: int
  rpc_listener: bool
serf_lan: text
serf_lan_allowed_cidrs: texts
serf_wan: text
serf_wan_allowed_cidrs: texts
server: bool
server_name: text
server_rejoin_age_max: duration
service: any
services: list
session_ttl_min: duration
skip_leave_on_interrupt: bool
snapshot_agent: map
start_join: texts, gone to retry_join
start_join_wan: texts, gone to retry_join_wan
sync_coordinate_interval_min: duration
sync_coordinate_rate_target: number
syslog_facility: text
tagged_addresses: map of text
telemetry:
  certificate:
    cache_duration: duration
    critical_threshold_days: int
    enabled: bool
    exclude_auto_renewable: bool
    info_threshold_days: int
    warning_threshold_days: int
  circonus_api_app: text
  circonus_api_token: text
  circonus_api_url: text
  circonus_broker_id: text
  circonus_broker_select_tag: text
  circonus_check_display_name: text
  circonus_check_force_metric_activation: text
  circonus_check_id: text
  circonus_check_instance_id: text
  circonus_check_search_tag: text
  circonus_check_tags: text
  circonus_submission_interval: duration
  circonus_submission_url: text
  disable_hostname: bool
  disable_per_tenancy_usage_metrics: bool
  dogstatsd_addr: text
  dogstatsd_tags: texts
  enable_host_metrics: bool
  filter_default: bool
  metrics_prefix: text
  prefix_filter: texts
  prometheus_retention_time: duration
  retry_failed_connection: bool
  statsd_address: text
  statsite_address: text
tls:
  defaults: &tls
    ca_file: text
    ca_path: text
    cert_file: text
    key_file: text
    tls_cipher_suites: text
    tls_ecdh_curves: text, since 2.1
    tls_min_version: text
    use_auto_cert: bool
    verify_incoming: bool
    verify_outgoing: bool
    verify_server_hostname: bool
  grpc: *tls
  https: *tls
  internal_rpc: *tls
tls_cipher_suites: text, gone to tls.defaults.tls_cipher_suites
tls_min_version: text, gone to tls.defaults.tls_min_version
tls_prefer_server_cipher_suites: bool, gone
translate_wan_addrs: bool
ui: bool, gone to ui_config.enabled
ui_config:
  content_path: text
  dashboard_url_templates: map of text
  dir: text
  enabled: bool
  metrics_provider: text
  metrics_provider_files: texts
  metrics_provider_options_json: text
  metrics_proxy:
    add_headers: list
    base_url: text
    path_allowlist: texts
ui_content_path: text, gone to ui_config.content_path
ui_dir: text, gone to ui_config.dir
unix_sockets:
  group: text
  mode: text
  user: text
use_streaming_backend: bool
verify_incoming: bool, gone to tls.defaults.verify_incoming
verify_incoming_https: bool, gone to tls.https.verify_incoming
verify_incoming_rpc: bool, gone to tls.internal_rpc.verify_incoming
verify_outgoing: bool, gone to tls.defaults.verify_outgoing
verify_server_hostname: bool, gone to tls.internal_rpc.verify_server_hostname
version: text
version_metadata: text
version_prerelease: text
watches: list
xds:
  update_max_per_second: number
