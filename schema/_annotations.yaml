# Consul's annotations and labels. `check`, `explain`, the language server and docs/reference/annotations.md read this
# table through `chartgen/schema/annotations.py`, which documents the fields.
#
# A key without a slash has the prefix `consul.hashicorp.com/`. `<name>` in a key stands for any text.

# ---------------------------------------------------------------- types of values
# `choices` are the only valid values and `suggestions` are offered by editors. `minimum` and `maximum` make a type an
# integer. `chartgen/mesh/annotation_values.py` validates the other types.
types:
  text: {expected: any string}
  boolean: {expected: '"true" or "false"', suggestions: ["true", "false"]}
  flag: {expected: '"true" or "false", in lowercase', choices: ["true", "false"]}
  toggle: {expected: enabled or disabled, choices: [enabled, disabled]}
  protocol: {expected: "http, http2, grpc or tcp", choices: [http, http2, grpc, tcp]}
  tls-version:
    expected: TLS_AUTO, or one of TLSv1_0 to TLSv1_3
    choices: [TLS_AUTO, TLSv1_0, TLSv1_1, TLSv1_2, TLSv1_3]
  cipher-suites:
    expected: "cipher suites such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, separated by commas"
    suggestions:
      - TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA
      - TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256
      - TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA
      - TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384
      - TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256
      - TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA
      - TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
      - TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA
      - TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
      - TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256
      - TLS_RSA_WITH_AES_128_CBC_SHA
      - TLS_RSA_WITH_AES_128_GCM_SHA256
      - TLS_RSA_WITH_AES_256_CBC_SHA
      - TLS_RSA_WITH_AES_256_GCM_SHA384
  unsigned: {expected: an integer of 0 or more without a sign or unit}
  count: {expected: an integer of 0 or more without a unit, minimum: 0}
  replicas: {expected: an integer of 1 or more, minimum: 1}
  weight: {expected: an integer of 2 or more, minimum: 2}
  percentage: {expected: an integer from 1 to 100, minimum: 1, maximum: 100}
  unprivileged-port-number: {expected: a port from 1024 to 65535, minimum: 1024, maximum: 65535}
  port: {expected: "a port from 1 to 65535, or the name of a container port"}
  unprivileged-port: {expected: "a port from 1024 to 65535, or the name of a container port"}
  ports: {expected: "port numbers or names of container ports, separated by commas"}
  service-port: {expected: "a port number, or the name of one of the Service's ports"}
  port-ranges: {expected: "ports or ranges such as 8000:8010, separated by commas without spaces"}
  networks: {expected: "IP addresses or CIDR blocks, separated by commas without spaces"}
  users: {expected: "user IDs, separated by commas without spaces"}
  containers: {expected: "names of the pod's containers, separated by commas without spaces"}
  service-name: {expected: a name of 1 to 255 characters}
  upstreams: {expected: "entries such as db:5432, separated by commas"}
  quantity: {expected: "a quantity that is not negative, such as 100m or 128Mi"}
  duration: {expected: a duration such as 30s or 1m30s}
  url-path: {expected: a URL path that starts with /}
  arguments: {expected: command-line arguments with balanced quotes}
  json-object: {expected: a JSON object}
  volumes: {expected: 'a JSON list of volumes, such as [{"name": "certs", "emptyDir": {}}]'}
  volume-mounts: {expected: 'a JSON list of volume mounts, such as [{"name": "certs", "mountPath": "/certs"}]'}
  probe: {expected: 'a JSON probe with one handler, such as {"tcpSocket": {"port": 8443}}'}

# ---------------------------------------------------------------- features that keys depend on
# `chartgen/mesh/features.py` decides whether each one is enabled.
features:
  injection:
    name: sidecar injection
    hint: 'add the annotation consul.hashicorp.com/connect-inject: "true"'
  transparent-proxy:
    name: transparent proxy
    hint: 'add the annotation consul.hashicorp.com/transparent-proxy: "true"'
  lifecycle:
    name: proxy lifecycle management
    hint: 'add the annotation consul.hashicorp.com/enable-sidecar-proxy-lifecycle: "true"'
  native-sidecar:
    name: a native sidecar
    hint: 'add the annotation consul.hashicorp.com/enable-consul-dataplane-as-sidecar: "true"'
  metrics:
    name: sidecar metrics
    hint: 'add the annotation consul.hashicorp.com/enable-metrics: "true"'
  merged-metrics:
    name: metrics merging
    hint: set the annotations enable-metrics and enable-metrics-merging to "true", and service-metrics-port to a port
  catalog-sync:
    name: catalog sync to Consul
    hint: enable syncCatalog.enabled and syncCatalog.toConsul for this namespace in the values
  gateway-scaling:
    name: gateway scaling
    hint: "set connectInject.apiGateway.managedGatewayClass.scaling.enabled: true in the values (Consul Enterprise)"
  autoscaler:
    name: an autoscaler
    hint: 'add the annotation consul.hashicorp.com/hpa-enabled: "true"'

# ---------------------------------------------------------------- keys, by where Consul reads them
placements:
  pod:
    title: Pod annotations
    location: an annotation of a pod or pod template
    keys:
      connect-inject:
        description: Adds a sidecar proxy to the pod, which makes it part of the service mesh.
        type: boolean
        default: "`connectInject.default`"
        if_invalid: rejected
      connect-service:
        description: >-
          Name of the pod's service in Consul. With ACLs, it must be the name of the pod's ServiceAccount. To run several
          services in one pod, list their names with commas and no spaces, and create a Service for each.
        default: the name of the Service that selects the pod
        needs: injection
      kubernetes-service:
        description: The Service to register, if several Services select the pod.
        default: every Service that selects the pod
        needs: injection
      connect-service-port:
        description: >-
          Port to which the sidecar forwards incoming connections. With several services, list one port for each, in
          the same order. Several ports for one service require Consul Enterprise 2.0 or later.
        type: ports
        default: the ports of the first container (only the first port in Consul 1.21)
        needs: injection
        can_be_empty: true
        if_invalid: rejected
      connect-service-default-port:
        description: The entry of `connect-service-port` that serves clients that do not ask for a specific port.
        default: the first entry
        needs: injection
        since: "2.0"
      connect-service-upstreams:
        description: >-
          Services that the pod reaches on local ports. An entry is `NAME:PORT`, `NAME:PORT:DATACENTER`,
          `NAME.svc.PEER.peer:PORT` or `prepared_query:QUERY:PORT`. With Consul namespaces or partitions, use
          `NAME.svc.NAMESPACE.ns:PORT`, and add `.PEER.peer`, `.DATACENTER.dc` or `.PARTITION.ap` after `.ns`.
        type: upstreams
        needs: injection
        if_invalid: stuck
      service-tags:
        description: Tags of the service, separated by commas. `\,` is a literal comma, and `$POD_NAME` is the pod's name.
        needs: injection
      service-meta-<name>:
        description: >-
          One metadata entry of the service. The value `$POD_NAME` stands for the pod's name. The name must not start
          with `consul-`.
        needs: injection
      proxy-config-map:
        description: Proxy configuration for this pod, in the format of `config` in ProxyDefaults.
        type: json-object
        needs: injection
        can_be_empty: true
      transparent-proxy:
        description: Redirects all of the pod's traffic through the sidecar, so that it needs no explicit upstreams.
        type: boolean
        default: the namespace label, or else `connectInject.transparentProxy.defaultEnabled`
        needs: injection
        if_invalid: rejected
      consul-dns:
        description: Sends the pod's DNS queries to the sidecar. The pod cannot have its own `dnsConfig` then.
        type: boolean
        default: the namespace label, or else true if `dns.enabled` and `dns.enableRedirection` are both enabled
        needs: transparent-proxy
        if_invalid: rejected
      transparent-proxy-overwrite-probes:
        description: Rewrites the pod's HTTP probes, so that the kubelet can reach them with transparent proxy.
        type: boolean
        default: "`connectInject.transparentProxy.defaultOverwriteProbes`"
        needs: transparent-proxy
        if_invalid: rejected
        is_always_parsed: true
      transparent-proxy-exclude-inbound-ports:
        description: Ports of the pod that clients can reach without passing through the sidecar.
        type: port-ranges
        needs: transparent-proxy
        if_invalid: unchecked
      transparent-proxy-exclude-outbound-ports:
        description: Destination ports that the pod reaches without passing through the sidecar.
        type: port-ranges
        needs: transparent-proxy
        if_invalid: unchecked
      transparent-proxy-exclude-outbound-cidrs:
        description: Destination addresses that the pod reaches without passing through the sidecar.
        type: networks
        needs: transparent-proxy
        if_invalid: unchecked
      transparent-proxy-exclude-uids:
        description: Users whose outgoing traffic does not pass through the sidecar.
        type: users
        needs: transparent-proxy
        if_invalid: unchecked
      connect-inject-mount-volume:
        description: Containers that also mount the sidecar's data volume, at `/consul/connect-inject`.
        type: containers
        needs: injection
        can_be_empty: true
      use-proxy-health-check:
        description: Probes Envoy's readiness endpoint on port 21000 instead of its public listener.
        type: boolean
        default: "false"
        needs: injection
      sidecar-proxy-startup-failure-seconds:
        description: Seconds that the sidecar may take to start before it is restarted. 0 disables the startup probe.
        type: count
        default: "`connectInject.sidecarProxy.defaultStartupFailureSeconds`"
        needs: injection
      sidecar-proxy-liveness-failure-seconds:
        description: Seconds that the sidecar may be unresponsive before it is restarted. 0 disables the liveness probe.
        type: count
        default: "`connectInject.sidecarProxy.defaultLivenessFailureSeconds`"
        needs: injection
      sidecar-proxy-cpu-request:
        description: CPU request of the sidecar.
        type: quantity
        default: "`connectInject.sidecarProxy.resources.requests.cpu`"
        needs: injection
        if_invalid: rejected
      sidecar-proxy-cpu-limit:
        description: CPU limit of the sidecar.
        type: quantity
        default: "`connectInject.sidecarProxy.resources.limits.cpu`"
        needs: injection
        if_invalid: rejected
      sidecar-proxy-memory-request:
        description: Memory request of the sidecar.
        type: quantity
        default: "`connectInject.sidecarProxy.resources.requests.memory`"
        needs: injection
        if_invalid: rejected
      sidecar-proxy-memory-limit:
        description: Memory limit of the sidecar.
        type: quantity
        default: "`connectInject.sidecarProxy.resources.limits.memory`"
        needs: injection
        if_invalid: rejected
      enable-sidecar-proxy-lifecycle:
        description: Starts the sidecar before the application, and keeps it running while the application shuts down.
        type: boolean
        default: "`connectInject.sidecarProxy.lifecycle.defaultEnabled`"
        needs: injection
        if_invalid: rejected
        can_be_empty: true
      enable-sidecar-proxy-lifecycle-shutdown-drain-listeners:
        description: Stops accepting new inbound connections when the pod starts to shut down.
        type: boolean
        default: "`connectInject.sidecarProxy.lifecycle.defaultEnableShutdownDrainListeners`"
        needs: lifecycle
        if_invalid: rejected
        can_be_empty: true
      sidecar-proxy-lifecycle-shutdown-grace-period-seconds:
        description: Seconds that the sidecar keeps running after the pod starts to shut down.
        type: unsigned
        default: "`connectInject.sidecarProxy.lifecycle.defaultShutdownGracePeriodSeconds`"
        needs: lifecycle
        if_invalid: rejected
      sidecar-proxy-lifecycle-startup-grace-period-seconds:
        description: Seconds that the graceful startup endpoint waits for the proxy to become ready.
        type: unsigned
        default: "`connectInject.sidecarProxy.lifecycle.defaultStartupGracePeriodSeconds`"
        needs: lifecycle
        if_invalid: rejected
      sidecar-proxy-lifecycle-graceful-port:
        description: Port of the sidecar's graceful startup and shutdown endpoints.
        type: unprivileged-port
        default: "`connectInject.sidecarProxy.lifecycle.defaultGracefulPort`"
        needs: injection
        if_invalid: rejected
        can_be_empty: true
      sidecar-proxy-lifecycle-graceful-shutdown-path:
        description: Path of the endpoint that stops the sidecar.
        type: url-path
        default: "`connectInject.sidecarProxy.lifecycle.defaultGracefulShutdownPath`"
        needs: lifecycle
        if_invalid: unchecked
        can_be_empty: true
      sidecar-proxy-lifecycle-graceful-startup-path:
        description: Path of the endpoint that responds once the proxy is ready.
        type: url-path
        default: "`connectInject.sidecarProxy.lifecycle.defaultGracefulStartupPath`"
        needs: lifecycle
        if_invalid: unchecked
        can_be_empty: true
      enable-consul-dataplane-as-sidecar:
        description: >-
          Runs the proxy as a native sidecar, which Kubernetes stops after the application. Jobs need this to complete.
        type: boolean
        default: "`connectInject.dataplaneAsSidecarInitContainer.defaultEnabled`"
        needs: injection
        if_invalid: rejected
        can_be_empty: true
      sidecar-initial-probe-check-delay-seconds:
        description: Seconds before the first startup probe of a native sidecar.
        type: count
        default: "`connectInject.dataplaneAsSidecarInitContainer.initialProbeCheckDelaySeconds`"
        needs: native-sidecar
      sidecar-probe-period-seconds:
        description: Seconds between the startup probes of a native sidecar.
        type: count
        default: "`connectInject.dataplaneAsSidecarInitContainer.probeCheckPeriodSeconds`"
        needs: native-sidecar
      sidecar-probe-failure-threshold:
        description: Failed startup probes after which a native sidecar is restarted.
        type: count
        default: "`connectInject.dataplaneAsSidecarInitContainer.probeCheckFailureThreshold`"
        needs: native-sidecar
      sidecar-probe-check-timeout-seconds:
        description: Timeout of each startup probe of a native sidecar, in seconds.
        type: count
        default: "`connectInject.dataplaneAsSidecarInitContainer.probeCheckTimeoutSeconds`"
        needs: native-sidecar
      consul-sidecar-user-volume:
        description: Volumes to add to the pod for the sidecar.
        type: volumes
        needs: injection
        if_invalid: rejected
      consul-sidecar-user-volume-mount:
        description: Volumes to mount in the sidecar.
        type: volume-mounts
        needs: injection
        if_invalid: rejected
      consul-envoy-proxy-concurrency:
        description: Number of Envoy worker threads.
        type: unsigned
        default: "`connectInject.sidecarProxy.concurrency`"
        needs: injection
        if_invalid: rejected
      envoy-extra-args:
        description: Additional Envoy arguments. They replace `connectInject.envoyExtraArgs`.
        type: arguments
        default: "`connectInject.envoyExtraArgs`"
        needs: injection
        if_invalid: rejected
      enable-metrics:
        description: >-
          Exposes the sidecar's metrics, and overwrites the pod's `prometheus.io` annotations to point to them.
        type: boolean
        default: "`connectInject.metrics.defaultEnabled`"
        needs: injection
        if_invalid: rejected
        can_be_empty: true
      enable-metrics-merging:
        description: Serves the application's metrics together with the sidecar's.
        type: boolean
        default: "`connectInject.metrics.defaultEnableMerging`"
        needs: metrics
        if_invalid: rejected
        can_be_empty: true
        is_always_parsed: true
      merged-metrics-port:
        description: Local port on which the sidecar merges the metrics.
        type: unprivileged-port
        default: "`connectInject.metrics.defaultMergedMetricsPort`"
        needs: merged-metrics
        if_invalid: rejected
        can_be_empty: true
      prometheus-scrape-port:
        description: Port on which Prometheus scrapes the sidecar.
        type: unprivileged-port
        default: "`connectInject.metrics.defaultPrometheusScrapePort`"
        needs: metrics
        if_invalid: rejected
        can_be_empty: true
        is_always_parsed: true
      prometheus-scrape-path:
        description: Path at which Prometheus scrapes the sidecar.
        type: url-path
        default: "`connectInject.metrics.defaultPrometheusScrapePath`"
        needs: injection
        if_invalid: unchecked
        can_be_empty: true
      service-metrics-port:
        description: Port on which the application serves its own metrics.
        type: port
        default: the first entry of `connect-service-port`
        needs: merged-metrics
        if_invalid: rejected
        can_be_empty: true
        is_always_parsed: true
      service-metrics-path:
        description: Path at which the application serves its own metrics.
        type: url-path
        default: "`/metrics`"
        needs: merged-metrics
        if_invalid: unchecked
        can_be_empty: true
      service-metrics-endpoints:
        description: >-
          Several metrics endpoints of the application, as `PORT` or `PORT:PATH` separated by commas. It takes
          precedence over `service-metrics-port` and `service-metrics-path`.
        needs: injection
        since: "2.1"
      prometheus-ca-file:
        description: CA certificate file in the sidecar, for serving metrics over TLS.
        needs: merged-metrics
      prometheus-ca-path:
        description: Directory of CA certificates in the sidecar, for serving metrics over TLS.
        needs: merged-metrics
      prometheus-cert-file:
        description: Certificate file in the sidecar, for serving metrics over TLS.
        needs: merged-metrics
      prometheus-key-file:
        description: Private key file in the sidecar, for serving metrics over TLS.
        needs: merged-metrics
      auto-join-port:
        description: Gossip port of a Consul agent's pod, by number or name, for agents that join with `provider=k8s`.
        default: the agent's own gossip port
  namespace:
    title: Namespace labels
    location: a label of a Namespace
    kinds: [Namespace]
    field: labels
    keys:
      transparent-proxy:
        description: Enables or disables transparent proxy for the namespace's pods that lack this annotation.
        type: boolean
        default: "`connectInject.transparentProxy.defaultEnabled`"
        if_invalid: pods-rejected
      consul-dns:
        description: Enables or disables DNS redirection for the namespace's pods that lack this annotation.
        type: boolean
        default: true if `dns.enabled` and `dns.enableRedirection` are both enabled
        if_invalid: pods-rejected
  service-label:
    title: Service labels
    location: a label of a Service
    kinds: [Service, Endpoints]
    field: labels
    keys:
      service-ignore:
        description: Keeps the Service from registering mesh pods. Use it when several Services select one pod.
        type: boolean
        default: "false"
  service:
    title: Service annotations for catalog sync
    location: an annotation of a Service
    kinds: [Service]
    keys:
      service-sync:
        description: Registers the Service in Consul's catalog.
        type: boolean
        default: "`syncCatalog.default`"
        needs: catalog-sync
      service-name:
        description: Name of the service in Consul's catalog.
        type: service-name
        default: the Service's name, with the configured prefix and suffix
        needs: catalog-sync
        if_invalid: failed
      service-port:
        description: Port to register. Consul 2.0 and later register all ports, and use this one as the default.
        type: service-port
        default: the first port
        needs: catalog-sync
      service-tags:
        description: Tags in addition to `syncCatalog.k8sTag`, separated by commas. `\,` is a literal comma.
        needs: catalog-sync
      service-meta-<name>:
        description: One metadata entry of the service. The name must not start with `consul-`.
        needs: catalog-sync
      service-weight:
        description: Weight of the service's healthy instances in DNS SRV responses.
        type: weight
        needs: catalog-sync
  service-account:
    title: ServiceAccount annotations
    location: an annotation of a ServiceAccount
    kinds: [ServiceAccount]
    keys:
      service-name:
        description: Name that Consul's Kubernetes auth method uses for the account in binding rules.
        default: the ServiceAccount's name
  config-entry:
    title: Configuration entry annotations
    location: an annotation of a configuration entry, such as ServiceDefaults
    kinds: [ControlPlaneRequestLimit, ExportedServices, IngressGateway, JWTProvider, Mesh, ProxyDefaults, RateLimit,
            SamenessGroup, ServiceDefaults, ServiceIntentions, ServiceResolver, ServiceRouter, ServiceSplitter,
            TerminatingGateway]
    keys:
      migrate-entry:
        description: >-
          Takes over an identical entry that already exists in Consul. Remove the annotation afterward, or later changes
          will not sync.
        type: flag
        default: "false"
  peering:
    title: Peering annotations
    location: an annotation of a PeeringAcceptor or PeeringDialer
    kinds: [PeeringAcceptor, PeeringDialer]
    keys:
      peering-version:
        description: Increase this number to generate a new peering token, or to dial the peer again.
        type: unsigned
        if_invalid: failed
  secret:
    title: Secret labels
    location: a label of a Secret
    kinds: [Secret]
    field: labels
    keys:
      peering-token:
        description: Makes the peering controllers watch the Secret for changes.
        type: flag
        default: true on Secrets that a PeeringAcceptor creates
  gateway:
    title: Gateway annotations
    location: an annotation of a Gateway
    kinds: [Gateway]
    keys:
      enable-metrics:
        description: Exposes the gateway's metrics.
        type: boolean
        default: the GatewayClassConfig, or else `global.metrics.enableGatewayMetrics`
      prometheus-scrape-port:
        description: Port on which Prometheus scrapes the gateway.
        type: unprivileged-port-number
        default: the GatewayClassConfig, or else `connectInject.metrics.defaultPrometheusScrapePort`
      prometheus-scrape-path:
        description: Path at which Prometheus scrapes the gateway.
        type: url-path
        default: the GatewayClassConfig, or else `connectInject.metrics.defaultPrometheusScrapePath`
        if_invalid: unchecked
      liveness-probe:
        description: Replaces the gateway's liveness probe. One invalid probe annotation disables all three.
        type: probe
        can_be_empty: true
      readiness-probe:
        description: Replaces the gateway's readiness probe. One invalid probe annotation disables all three.
        type: probe
        can_be_empty: true
      startup-probe:
        description: Replaces the gateway's startup probe. One invalid probe annotation disables all three.
        type: probe
        can_be_empty: true
      default-replicas:
        description: Number of gateway pods when there is no autoscaler.
        type: replicas
        default: the GatewayClassConfig
        needs: gateway-scaling
        if_invalid: failed
        since: "2.0"
        can_be_empty: true
      hpa-enabled:
        description: Creates a HorizontalPodAutoscaler for the gateway.
        type: flag
        default: "false"
        needs: gateway-scaling
        since: "2.0"
      hpa-minimum-replicas:
        description: Lowest number of gateway pods. It must not exceed the maximum.
        type: replicas
        default: "1"
        needs: autoscaler
        if_invalid: failed
        since: "2.0"
        can_be_empty: true
      hpa-maximum-replicas:
        description: Highest number of gateway pods.
        type: replicas
        default: "10"
        needs: autoscaler
        if_invalid: failed
        since: "2.0"
        can_be_empty: true
      hpa-cpu-utilisation-target:
        description: CPU utilization that the autoscaler aims for, in percent.
        type: percentage
        default: "80"
        needs: autoscaler
        if_invalid: failed
        since: "2.0"
        can_be_empty: true
      hpa-cpu-utilization-target:
        description: Alternative spelling of `hpa-cpu-utilisation-target`.
        type: percentage
        default: "80"
        needs: autoscaler
        if_invalid: failed
        since: "2.0"
        can_be_empty: true
      ext-authz:
        description: Whether the gateway's routes use external authorization by default.
        type: toggle
        since: "2.0"
      tls-enabled:
        description: Serves HTTPS with the mesh certificate on listeners that have no certificate of their own.
        type: boolean
        default: "false"
        since: "2.1"
      api-gateway.consul.hashicorp.com/tls_sds_cluster_name:
        description: Envoy cluster of the SDS server that provides certificates. Requires `tls_sds_cert_resource`.
        since: "2.0"
      api-gateway.consul.hashicorp.com/tls_sds_cert_resource:
        description: Name of the certificate on the SDS server. Requires `tls_sds_cluster_name`.
        since: "2.0"
      api-gateway.consul.hashicorp.com/default-max-connections:
        description: Connection limit for each backend.
        type: count
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-max-pending-requests:
        description: Limit on requests that wait for a connection to a backend.
        type: count
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-max-concurrent-requests:
        description: Limit on concurrent requests to each backend.
        type: count
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-passive-health-check-interval:
        description: Time between checks for failing backend instances.
        type: duration
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-passive-health-check-max-failures:
        description: Consecutive failures after which a backend instance is ejected.
        type: count
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-passive-health-check-enforcing-consecutive-5xx:
        description: Probability of ejecting an instance after consecutive 5xx responses, in percent.
        type: count
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-passive-health-check-max-ejection-percent:
        description: Largest share of a backend's instances that can be ejected, in percent.
        type: count
        since: "2.1"
      api-gateway.consul.hashicorp.com/default-passive-health-check-base-ejection-time:
        description: Duration of an instance's first ejection.
        type: duration
        since: "2.1"
      api-gateway.consul.hashicorp.com/listener-<name>-protocol:
        description: Consul protocol of the listener with this name.
        type: protocol
        default: derived from the listener's protocol
        since: "2.1"
  route:
    title: Route annotations
    location: an annotation of an HTTPRoute
    kinds: [HTTPRoute]
    keys:
      ext-authz:
        description: Whether the route uses external authorization.
        type: toggle
        default: as on the Gateway
        since: "2.0"
  listener:
    title: Listener TLS options
    location: an entry in tls.options of a Gateway listener
    kinds: [Gateway]
    field: options
    keys:
      api-gateway.consul.hashicorp.com/tls_min_version:
        description: Oldest TLS version that the listener accepts.
        type: tls-version
        if_invalid: failed
        can_be_empty: true
      api-gateway.consul.hashicorp.com/tls_max_version:
        description: Newest TLS version that the listener accepts.
        type: tls-version
        if_invalid: failed
        can_be_empty: true
      api-gateway.consul.hashicorp.com/tls_cipher_suites:
        description: Comma-separated cipher suites for TLS 1.2 and older.
        type: cipher-suites
        if_invalid: failed
        can_be_empty: true
      api-gateway-custom.consul.hashicorp.com/tls_min_version:
        description: >-
          Oldest TLS version that the listener accepts, on a Gateway of the API group `consul.hashicorp.com`.
        type: tls-version
        if_invalid: failed
        can_be_empty: true
      api-gateway-custom.consul.hashicorp.com/tls_max_version:
        description: >-
          Newest TLS version that the listener accepts, on a Gateway of the API group `consul.hashicorp.com`.
        type: tls-version
        if_invalid: failed
        can_be_empty: true
      api-gateway-custom.consul.hashicorp.com/tls_cipher_suites:
        description: >-
          Comma-separated cipher suites for TLS 1.2 and older, on a Gateway of the API group `consul.hashicorp.com`.
        type: cipher-suites
        if_invalid: failed
        can_be_empty: true
      api-gateway.consul.hashicorp.com/tls_sds_cluster_name:
        description: Envoy cluster of the SDS server that provides certificates. Requires `tls_sds_cert_resource`.
        since: "2.0"
      api-gateway.consul.hashicorp.com/tls_sds_cert_resource:
        description: Name of the certificate on the SDS server. Requires `tls_sds_cluster_name`.
        since: "2.0"

# ---------------------------------------------------------------- keys that Consul or the chart writes
internal:
  - bundle-version
  - channel
  - config-checksum
  - connect-inject-managed-by
  - connect-inject-status
  - connect-k8s-version
  - consul-k8s-version
  - consul-namespace
  - consul-sidecar-access-log-enabled
  - consul-sidecar-access-log-path
  - dual-stack
  - gateway-class-config
  - gateway-class-config-custom
  - gateway-consul-service-name
  - gateway-kind
  - gateway-namespace
  - gateway-wan-address-source
  - gateway-wan-address-static
  - gateway-wan-port
  - gateway.consul.hashicorp.com/created
  - gateway.consul.hashicorp.com/managed
  - gateway.consul.hashicorp.com/name
  - gateway.consul.hashicorp.com/namespace
  - mesh-gateway-container-port
  - original-pod
  - redirect-traffic-config
  - telemetry-collector
  - transparent-proxy-status

# ---------------------------------------------------------------- keys that no supported Consul version reads
obsolete:
  connect-service-protocol:
    reason: it was removed in chart 1.0
    advice: set spec.protocol in the service's ServiceDefaults
  connect-service-tags:
    reason: it was removed in chart 1.0
    replacement: service-tags
  connect-sync-period:
    reason: it was removed in chart 1.0
  consul-sidecar-cpu-limit:
    reason: chart 1.0 removed the container that it configured
    advice: remove it; sidecar-proxy-cpu-limit configures the proxy
  consul-sidecar-cpu-request:
    reason: chart 1.0 removed the container that it configured
    advice: remove it; sidecar-proxy-cpu-request configures the proxy
  consul-sidecar-memory-limit:
    reason: chart 1.0 removed the container that it configured
    advice: remove it; sidecar-proxy-memory-limit configures the proxy
  consul-sidecar-memory-request:
    reason: chart 1.0 removed the container that it configured
    advice: remove it; sidecar-proxy-memory-request configures the proxy
  mesh-inject:
    reason: it belonged to the v2 catalog, which chart 1.6 removed
    replacement: connect-inject
  mesh-inject-mount-volume:
    reason: it belonged to the v2 catalog, which chart 1.6 removed
    replacement: connect-inject-mount-volume
  mesh-service-destinations:
    reason: it belonged to the v2 catalog, which chart 1.6 removed
    advice: list the services in connect-service-upstreams
  mesh-inject-status:
    reason: it belonged to the v2 catalog, which chart 1.6 removed
  enable-sidecar-proxy-shutdown-drain-listeners:
    reason: only Consul's documentation uses this spelling
    replacement: enable-sidecar-proxy-lifecycle-shutdown-drain-listeners
  transparent-proxy-outbound-listener-port:
    reason: the injector always uses port 15001
