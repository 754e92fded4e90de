# Commands, flags and agent options that only some versions of an image support. A program exits on an unknown flag or
# option, so chartgen/manifests/images.py looks for these in the rendered objects. The top-level keys are those of
# `images` in _versions.yaml.
#
#   newest_checked  the newest patch release whose source was checked, for each minor version that is still maintained.
#                   Later patch releases may have backports of any feature
#   since           the first versions with the feature. The last entry covers all later versions; the others cover only
#                   their own minor version
#
# Flags that were added before 1.0 are omitted.

control_plane:
  source: control-plane/commands.go and control-plane/subcommand/ of hashicorp/consul-k8s, at each tag
  newest_checked: [1.8.16, 1.9.11, 2.0.3]
  features:
    - {since: [0.35.0], command: gossip-encryption-autogenerate}
    - {since: [1.2.0], command: fetch-server-region}
    - {since: [1.2.0], command: gateway-cleanup}
    - {since: [1.2.0], command: gateway-resources}
    - {since: [1.8.14, 2.0.0], command: gateway-cleanup-custom}
    - {since: [1.8.14, 2.0.0], command: gateway-resources-custom}
    - {since: [1.8.14, 2.0.0], command: generate-manifests}
    # the source of 2.0.4 was not checked; its chart has values for this job and for -disable-multiport-registration
    - {since: [2.0.4], command: convert-multiport-services}

    - {since: [1.8.14, 2.0.0], command: gateway-cleanup, flags: [gateway-class-config-namespace]}
    - {since: [1.2.1], command: gateway-resources, flags: [map-privileged-container-ports, openshift-scc-name]}
    - {since: [1.4.1], command: gateway-resources, flags: [enable-metrics, metrics-path, metrics-port]}
    - {since: [1.0.0], command: connect-init, flags: [consul-node-name, gateway-kind]}
    - {since: [1.7.8, 1.8.6], command: install-cni, flags: [installation-id]}
    - {since: [1.1.1], command: server-acl-init, flags: [bootstrap-token-secret-key, bootstrap-token-secret-name, secrets-backend]}
    - {since: [1.2.6, 1.3.3], command: server-acl-init, flags: [create-dd-agent-token]}
    - {since: [1.0.7, 1.1.2], command: sync-catalog, flags: [enable-ingress, loadBalancer-ips]}
    - {since: [1.1.17, 1.4.7, 1.5.4], command: sync-catalog, flags: [purge-k8s-services-from-node]}
    - {since: [1.6.0], command: sync-catalog, flags: [enable-metrics, metrics-path, metrics-port, prometheus-retention-time]}

    # every chart passes this flag, so flags that are older than it are omitted
    - {since: [1.6.9, 1.7.5, 1.8.2], command: inject-connect, flags: [default-enable-consul-dataplane-as-sidecar]}
    - {since: [1.8.14, 2.0.0], command: inject-connect, flags: [enabe-tcp-route, enable-custom-gateway-crd-controller]}
    - since: [2.0.0]
      command: inject-connect
      flags: [enable-gateway-scaling, global-config-acl-token-secret-key, global-config-acl-token-secret-name]
    - {since: [2.0.4], command: inject-connect, flags: [disable-multiport-registration]}
    - {since: [2.1.0], command: server-acl-init, flags: [auth-method-name-prefix, create-auth-methods]}

dataplane:
  source: cmd/consul-dataplane/main.go of hashicorp/consul-dataplane, at each tag
  newest_checked: [1.8.14]
  features:
    - {since: [1.6.0], flags: [mode]}
    - {since: [1.7.6, 1.8.3], flags: [envoy-executable-path]}
    - {since: [1.9.0], flags: [graceful-addr]}

consul:
  source: the agent configuration reference and the changelog of hashicorp/consul
  newest_checked: []
  features:
    - {since: [1.8.0], options: [connect.enable_mesh_gateway_wan_federation, primary_gateways, primary_gateways_interval]}
    - {since: [1.9.0], options: [ui_config]}
    - {since: [1.11.0], options: [acl.tokens.agent_recovery, acl.tokens.initial_management]}
    - {since: [1.12.0], options: [tls]}
    - {since: [1.13.0], options: [peering]}
    - {since: [1.14.0], options: [ports.grpc_tls]}
    - {since: [1.15.0], options: [limits.request_limits, raft_logstore]}
    - {since: [1.22.0], options: [disable_kv_key_validation]}
    - since: [1.21.11, 1.22.4]
      options: [http_config.idle_timeout, http_config.read_header_timeout, http_config.read_timeout, http_config.write_timeout]
    - {since: [2.0.0], options: [telemetry.certificate]}
    - {since: [2.1.0], options: [feature_gates, global_registry]}
