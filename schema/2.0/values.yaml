# All Consul on Kubernetes values, with their defaults.
# Keep only the values that you change; omitted values use the defaults shown here.

# Values shared by several components: names, images, security, federation and metrics.
global:

  # Installs the Kubernetes Gateway API CRDs that Consul's API gateway requires. Set it to false if
  # the cluster or another chart already provides these CRDs, because a CRD can have only one owner.
  installK8sNetworkingCRDs: true

  # Default for components whose `enabled` is "-", such as the servers and the UI. The injector is
  # controlled separately by `connectInject.enabled`, so setting only this value to false still
  # installs the injector.
  enabled: true

  # Default log level for all components (`-log-level`): trace, debug, info, warn or error. Use
  # debug and trace only for troubleshooting; they are very verbose on busy clusters.
  logLevel: info

  # Enables JSON logs, one object per line (`-log-json`), for all components except Consul agents.
  # For servers and client agents, set `log_json: true` in `server.extraConfig` and
  # `client.extraConfig`.
  logJSON: false

  # Name prefix for all objects; null derives the prefix from the release name. Changing the prefix
  # later will recreate every object under a new name.
  name: null

  # DNS domain that Consul serves (the agent's `domain`). The domain also appears in the server
  # certificates. Services resolve as `<service>.service.<domain>`.
  domain: consul

  # Cluster peering, which connects the service meshes of independent Consul clusters.
  peering:

    # Enables cluster peering on the servers, and the PeeringAcceptor and PeeringDialer controllers
    # in the injector. Requires TLS, the injector and a mesh gateway.
    enabled: false

  # Admin partitions (Consul Enterprise), which isolate tenants within one Consul cluster.
  adminPartitions:

    # Places this Kubernetes cluster in an admin partition. Requires Consul Enterprise and
    # `enableConsulNamespaces`, and cannot be combined with federation. Also exposes the servers
    # unless `server.exposeService` is disabled.
    enabled: false

    # Admin partition of this Kubernetes cluster. Must be `default` in the cluster that runs the
    # servers. Any other partition is created by a Job and requires `externalServers`.
    name: default

  # Consul image for the servers and client agents. Changing it triggers a rolling update of the
  # servers.
  image: hashicorp/consul:2.0.4

  # Secrets with credentials for private registries. They are added to every ServiceAccount, so all
  # pods can use them.
  imagePullSecrets: []

  # Control plane image for the injector, catalog sync, the CNI installer and all Jobs. Keep its
  # version compatible with `image`.
  imageK8S: hashicorp/consul-k8s-control-plane:2.0.4

  # Image pull policy for all containers, including sidecars and API gateways (`imagePullPolicy`).
  # Empty uses the Kubernetes default: Always for `latest`, otherwise IfNotPresent.
  imagePullPolicy: ""

  # Name of the Consul datacenter (the agent's `datacenter`). It is part of Consul DNS names and the
  # server certificates, so a running datacenter cannot be renamed.
  datacenter: dc1

  # Creates a PodSecurityPolicy for each component, and the RBAC rule to use it.
  enablePodSecurityPolicies: false

  # External secret stores to use instead of Kubernetes Secrets.
  secretsBackend:

    # Vault as the source of certificates, tokens and keys. Pods receive them through a Vault agent
    # sidecar, so the Vault injector must run in the cluster.
    vault:

      # Vault Enterprise namespace that all pods log in to (`vault.hashicorp.com/namespace`); empty
      # uses the root namespace.
      vaultNamespace: ""

      # Reads secrets from Vault: each `secretName` is then a Vault path and each `secretKey` a
      # field. Requires a Vault role for every enabled component.
      enabled: false

      # Vault role for the server pods (`vault.hashicorp.com/role`). Its policy must grant access to
      # every secret that the servers read. Required if Vault and the servers are enabled.
      consulServerRole: ""

      # Vault role for the client pods (`vault.hashicorp.com/role`). Its policy must grant access to
      # the gossip key and, with TLS, the CA certificate. Required if Vault and client agents are
      # enabled.
      consulClientRole: ""

      # Vault role for the ACL init Job, which reads and writes the bootstrap token. Required if
      # Vault and `global.acls.manageSystemACLs` are enabled.
      manageSystemACLsRole: ""

      # Vault role for the Job that creates the admin partition. Its policy must grant access to the
      # bootstrap token.
      adminPartitionsRole: ""

      # Vault role that the injector uses to get its webhook certificate. Set it together with this
      # section's `connectInject.tlsCert` and `connectInject.caCert`, or set none of the three.
      connectInjectRole: ""

      # Vault role for pods that only need the server CA certificate: the injector, gateways and
      # catalog sync. Required if Vault and TLS are enabled.
      consulCARole: ""

      # Additional annotations for every pod with a Vault agent, for example to configure the agent.
      # A string is evaluated as a Helm template.
      agentAnnotations: null

      # The CA that Vault agents use to verify the Vault server's certificate.
      ca:

        # Kubernetes Secret with the Vault server's CA certificate; empty uses the system roots.
        secretName: ""

        # Key of Vault's CA certificate in the Kubernetes Secret. Requires `secretName`.
        secretKey: ""

      # Vault as the service mesh certificate authority (`connect.ca_provider: vault` on the
      # servers).
      connectCA:

        # URL at which the servers reach Vault (`address` of the CA configuration).
        address: ""

        # Mount path of the Kubernetes auth method that the servers use to log in to Vault
        # (`mount_path`).
        authMethodPath: kubernetes

        # Vault path of the PKI engine that holds the root certificate (`root_pki_path`).
        rootPKIPath: ""

        # Vault path of the PKI engine that signs the leaf certificates (`intermediate_pki_path`).
        intermediatePKIPath: ""

        # Additional server configuration as a JSON string, loaded together with the CA
        # configuration. Use it for options such as `leaf_cert_ttl`. A string is evaluated as a Helm
        # template.
        additionalConfig: "{}\n"

      # Vault paths for the injector's webhook certificate.
      connectInject:

        # The CA that signs the injector's webhook certificate.
        caCert:

          # Vault path of the CA certificate that the Kubernetes API server uses to verify the
          # injector's webhook. Requires `tlsCert` and `connectInjectRole`.
          secretName: null

        # The injector's webhook certificate.
        tlsCert:

          # Vault path that issues the injector's webhook certificate, replacing
          # webhook-cert-manager. Requires `caCert` and `connectInjectRole`.
          secretName: null

  # Gossip (Serf) encryption between all servers and client agents, using one symmetric key. Either
  # set `autoGenerate`, or reference an existing key with `secretName` and `secretKey`.
  gossipEncryption:

    # Runs a Job that generates the gossip key and stores it in a Secret. Cannot be combined with
    # `secretName`, `secretKey` or Vault.
    autoGenerate: false

    # Secret (or Vault path) with the gossip key, in the format that `openssl rand -base64 32`
    # prints. Requires `secretKey`. All cluster members must use the same gossip key.
    secretName: ""

    # Key in the Secret (or field in Vault) that holds the gossip key. Requires `secretName`.
    secretKey: ""

    # Log level of the Job that generates the gossip key; empty uses `global.logLevel`.
    logLevel: ""

  # Upstream DNS servers for names outside Consul's domain (`-recursor`), tried in order.
  recursors: []

  # TLS and certificates for the servers' HTTP, gRPC and RPC ports.
  tls:

    # Encrypts traffic to and between Consul agents, and moves the HTTP API to port 8501.
    # Certificates are generated unless `caCert`, `server.serverCert` or Vault provides them.
    enabled: false

    # Log level of the Jobs that create and delete certificates; empty uses `global.logLevel`.
    logLevel: ""

    # Makes client agents request their certificates from the servers (`auto_encrypt`) instead of
    # mounting the CA key in their pods. Required if Vault and client agents are enabled.
    enableAutoEncrypt: false

    # Additional DNS names for the generated server certificate, such as the hostname of the UI's
    # Ingress.
    serverAdditionalDNSSANs: []

    # Additional IP addresses for the generated server certificate, such as a load balancer's.
    # 127.0.0.1 is always included.
    serverAdditionalIPSANs: ["::1"]

    # Makes agents verify each other's certificates (`verify_outgoing`, `verify_server_hostname`,
    # `internal_rpc.verify_incoming`). Disable it only while migrating an existing cluster to TLS.
    verify: true

    # Disables the agents' plain HTTP port 8500 (`ports.http: -1`). Set it to false to serve both
    # HTTP and HTTPS, for tools that do not support TLS yet.
    httpsOnly: true

    # An existing CA certificate for verifying the servers, instead of a generated CA.
    caCert:

      # Secret (or Vault path) with the CA certificate. Also set `caKey` or `server.serverCert`;
      # otherwise a different CA will sign the server certificate.
      secretName: null

      # Key of the CA certificate in the Secret; null means `tls.crt`.
      secretKey: null

    # The private key of the existing CA.
    caKey:

      # Secret with the CA's private key, which the TLS init Job uses to sign the server
      # certificate. With auto-encrypt, client agents do not need the CA key.
      secretName: null

      # Secret key that holds the CA's private key; null means `tls.key`.
      secretKey: null

    # Annotations for the TLS Job pods, for example to disable another mesh's sidecar injection. A
    # string is evaluated as a Helm template.
    annotations: null

  # Enables Consul namespaces (Consul Enterprise). The injector, catalog sync and gateways register
  # services in the namespaces that their `consulNamespaces` values specify. Cannot be disabled on a
  # running release.
  enableConsulNamespaces: false

  # Consul access control lists (ACLs), and the Jobs that configure them.
  acls:

    # Enables ACLs with a default deny policy, creates a bootstrap token and gives each component
    # its own token. Requires servers in this release or `externalServers`.
    manageSystemACLs: false

    # Log level of the ACL init and cleanup Jobs; empty uses `global.logLevel`.
    logLevel: ""

    # An existing bootstrap token. If unset, the ACL init Job creates a token and stores it in a
    # Secret.
    bootstrapToken:

      # Secret (or Vault path) with the bootstrap token. If the secret is empty, the ACL init Job
      # stores a new token there; a Vault path must already exist. Requires `secretKey`.
      secretName: null

      # Key of the bootstrap token in the Secret (or its field in Vault).
      secretKey: null

    # Creates an ACL replication token in the primary datacenter of a federation. The federation
    # Secret passes the token to the secondary datacenters. Requires `manageSystemACLs`.
    createReplicationToken: false

    # The token that a secondary datacenter uses to replicate ACLs from the primary.
    replicationToken:

      # Secret (or Vault path) with the replication token in a secondary datacenter, usually the
      # federation Secret. Requires `secretKey`.
      secretName: null

      # Key of the replication token in the Secret (or its field in Vault).
      secretKey: null

    # CPU and memory for the ACL Jobs' containers.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for each ACL Job. The pod will stay Pending if no node has enough
        # unreserved memory.
        memory: "50Mi"

        # CPU request for each ACL Job; 100m is a tenth of a core.
        cpu: "50m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for each ACL Job. Above the limit, the container is OOM-killed and restarted;
        # null sets no limit.
        memory: "50Mi"

        # CPU limit for each ACL Job. Above the limit, the container is throttled; null sets no
        # limit.
        cpu: "50m"

    # The ACL token for a cluster that runs a non-default admin partition.
    partitionToken:

      # Secret (or Vault path) with the token that creates and manages this cluster's partition.
      # Requires `secretKey`.
      secretName: null

      # Key of the partition token in the Secret (or its field in Vault).
      secretKey: null

    # Tolerations for the ACL Jobs, and for the Jobs that create and delete the API gateway
    # resources. A string is evaluated as a Helm template.
    tolerations: ""

    # Node selector for the ACL Jobs, as a map or a YAML string. A string is evaluated as a Helm
    # template.
    nodeSelector: null

    # Annotations for the ACL Job pods, as a map or a YAML string, for example to disable another
    # mesh's sidecar injection. A string is evaluated as a Helm template.
    annotations: null

  # Argo CD integration.
  argocd:

    # Marks the ACL init Job as an Argo CD Sync hook (`argocd.argoproj.io/hook`) that is deleted
    # after it succeeds. Enable it if Argo CD installs the chart.
    enabled: false

  # The Consul Enterprise license.
  enterpriseLicense:

    # Secret (or Vault path) with the license. Requires `secretKey`. An Enterprise image will not
    # start without a license.
    secretName: null

    # Key of the license in the Secret (or its field in Vault).
    secretKey: null

    # Makes servers and client agents load the license at startup (`CONSUL_LICENSE_PATH`), as Consul
    # 1.10 and later require. If false, a Job applies the license through the license API of older
    # versions.
    enableLicenseAutoload: true

  # WAN federation of datacenters over mesh gateways.
  federation:

    # Federates this datacenter with others through mesh gateways
    # (`connect.enable_mesh_gateway_wan_federation`). Requires TLS and `meshGateway`, and cannot be
    # combined with admin partitions.
    enabled: false

    # Runs a Job in the primary datacenter that creates the federation Secret, with the CA, gateway
    # addresses, gossip key and replication token. Copy the Secret to the secondary clusters.
    createFederationSecret: false

    # Name of the primary datacenter (`primary_datacenter`); set it in secondary datacenters. This
    # datacenter is the primary if the value is null or equals `global.datacenter`.
    primaryDatacenter: null

    # Addresses of the primary datacenter's mesh gateways as host:port (`primary_gateways`); set it
    # in secondary datacenters. The federation Secret also contains these addresses.
    primaryGateways: []

    # Address of this cluster's Kubernetes API server, as reachable from the primary datacenter,
    # whose servers call the API server to validate ServiceAccount tokens. Set it in secondary
    # datacenters with ACLs.
    k8sAuthMethodHost: null

    # Log level of the Job that creates the federation Secret; empty uses `global.logLevel`.
    logLevel: ""

  # Metrics for agents, gateways and sidecars, and integrations that collect them.
  metrics:

    # Enables Prometheus metrics for gateways. `connectInject.metrics.defaultEnabled` and
    # `ui.metrics.enabled` inherit this value if they are "-". Servers and client agents also
    # require `enableAgentMetrics`.
    enabled: false

    # Exposes server and client agent metrics at `/v1/agent/metrics`
    # (`telemetry.prometheus_retention_time`) and adds Prometheus scrape annotations. Requires
    # `global.metrics.enabled`.
    enableAgentMetrics: false

    # Omits the hostname from agent metric names (`telemetry.disable_hostname`). Requires
    # `global.metrics.enabled` and `enableAgentMetrics`.
    disableAgentHostName: false

    # Adds host metrics to the agent metrics (`telemetry.enable_host_metrics`). Has no effect
    # without `global.metrics.enabled` and `enableAgentMetrics`.
    enableHostMetrics: false

    # How long agents retain metrics for Prometheus to scrape
    # (`telemetry.prometheus_retention_time`). Use at least twice the scrape interval.
    agentMetricsRetentionTime: "1m"

    # Exposes Envoy metrics on port 20200 of mesh, ingress, terminating and API gateways, and adds
    # Prometheus scrape annotations. Requires `global.metrics.enabled`.
    enableGatewayMetrics: true

    # Makes sidecars and gateways send their metrics to the telemetry collector. Also set
    # `telemetryCollector.enabled`.
    enableTelemetryCollector: false

    # Filters server metrics by name prefix (`telemetry.prefix_filter`).
    prefixFilter:

      # Metric name prefixes to keep; each becomes a `+` entry in `telemetry.prefix_filter`. Takes
      # precedence over the same prefix in `blockList`.
      allowList: []

      # Metric name prefixes to drop; each becomes a `-` entry in `telemetry.prefix_filter`.
      blockList: []

    # PodMonitors for the Prometheus Operator, including kube-prometheus-stack.
    podMonitors:

      # Creates a PodMonitor for each component that exposes metrics (a ServiceMonitor would scrape
      # each server twice). Requires the Prometheus Operator CRDs. Also set `global.metrics.enabled`
      # and `enableAgentMetrics`.
      enabled: false

      # Labels for the PodMonitors, which Prometheus selects by label. kube-prometheus-stack expects
      # a `release` label with its own Helm release name.
      labels: {}

      # Scrape interval for each pod; null uses the Prometheus default. `agentMetricsRetentionTime`
      # must be at least twice as long.
      interval: null

      # The ACL token that Prometheus uses to scrape servers and client agents. Required if ACLs are
      # enabled.
      tokenSecret:

        # Kubernetes Secret in the release namespace that holds the Prometheus ACL token. The token
        # needs the policy `agent_prefix "" { policy = "read" }`.
        secretName: null

        # Key of the Prometheus ACL token in the Secret.
        secretKey: token

      # The CA certificate that Prometheus uses to verify the servers. Required if the CA is in
      # Vault; otherwise the PodMonitors use the chart's CA.
      caSecret:

        # Kubernetes Secret in the release namespace that holds the CA certificate for Prometheus.
        secretName: null

        # Secret key that holds the CA certificate for Prometheus.
        secretKey: tls.crt

    # Datadog integration for server metrics.
    datadog:

      # Adds the annotations, unified service tags and RBAC rules that the Datadog agent needs to
      # discover the servers. Requires `global.metrics.enabled` and `enableAgentMetrics`.
      enabled: false

      # Metrics collection with Datadog's OpenMetrics check.
      openMetricsPrometheus:

        # Makes Datadog scrape the servers' Prometheus endpoint with its OpenMetrics check. Cannot
        # be combined with `dogstatsd`.
        enabled: false

      # Metrics collection through the telemetry collector (OTLP).
      otlp:

        # Makes the telemetry collector forward metrics to the Datadog agent on its node over OTLP.
        # Requires `telemetryCollector.enabled`.
        enabled: false

        # OTLP protocol that the telemetry collector uses to reach the Datadog agent: http on port
        # 4318, or grpc on port 4317.
        protocol: http

      # Metrics collection with DogStatsD.
      dogstatsd:

        # Makes the servers push metrics to the Datadog agent (`telemetry.dogstatsd_addr`). Cannot
        # be combined with `openMetricsPrometheus`.
        enabled: false

        # DogStatsD transport. UDS mounts the Datadog agent's Unix socket from the node into the
        # server pods; UDP sends to a network address.
        socketTransportType: UDS

        # DogStatsD destination: the socket path on the node for UDS, or a hostname or IP address
        # for UDP.
        dogstatsdAddr: /var/run/datadog/dsd.socket

        # UDP port of the Datadog agent, appended to `dogstatsdAddr`; 0 appends no port. Ignored
        # with UDS.
        dogstatsdPort: 0

        # Tags to add to every pushed metric (`telemetry.dogstatsd_tags`), as `key:value`.
        dogstatsdTags: ["source:consul", "consul_service:consul-server"]

      # Kubernetes namespace of the Datadog agent. If ACLs are enabled, the agent's ServiceAccount
      # in this namespace is allowed to read the metrics token.
      namespace: default

  # NetworkPolicies, for clusters whose network plugin enforces them.
  networkPolicies:

    # Creates a NetworkPolicy for each component that accepts connections. Each policy allows only
    # the ports that the component needs with the current values.
    enabled: false

  # The consul-dataplane image for sidecars, gateways and the DNS proxy. Sidecars use a new image
  # only after their pods are recreated.
  imageConsulDataplane: hashicorp/consul-dataplane:2.0.4

  # Runs two Jobs that save the cluster's gateway and route manifests to a volume and reapply them
  # after an upgrade. Use it to migrate between Gateway API groups.
  generateManifests: false

  # StorageClass of the volume for the saved gateway and route manifests; empty uses the cluster's
  # default.
  generateManifestsStorageClassName: ""

  # Size of the volume for the saved gateway and route manifests. A small volume is enough.
  generateManifestsStorage: "1Gi"

  # API gateway CRDs on clusters other than OpenShift.
  crds:

    # CRDs that another tool has already installed in the cluster, one per line, in the format of
    # `kubectl get crd --output name`. The chart then installs only the missing Kubernetes Gateway
    # API CRDs.
    existing: null

    # Installs the TCPRoute CRD from the Gateway API's experimental channel, and makes the injector
    # watch TCPRoutes.
    enableTcpRoute: true

    # The Gateway API in Consul's own API group.
    consulapi:

      # Installs the gateway CRDs in Consul's own API group in addition to the Kubernetes Gateway
      # API, for clusters where another tool manages the Gateway API CRDs.
      enabled: false

  # The pod security context of the `generateManifests` Job.
  podSecurityContext:

    # Sets `fsGroup` on the `generateManifests` Job, for storage that would otherwise be writable
    # only by root. Other pods are not affected.
    enabled: false

  # Red Hat OpenShift.
  openshift:

    # Creates SecurityContextConstraints and omits fixed user IDs, which OpenShift assigns itself.
    # On OpenShift, transparent proxy also requires `connectInject.cni`.
    enabled: false

    # Keeps the gateway CRDs of both API groups. Enable it only for the Helm upgrade that
    # accompanies the move from OpenShift 4.18 to 4.19, which ships its own Gateway API CRDs.
    upgradeTo419From418: false

    # Indicates that the cluster runs OpenShift 4.19 or later. The platform then owns the Gateway
    # API CRDs, so the chart omits them.
    isOcpGreaterthan4_18: false

    # API gateway CRDs on OpenShift.
    crds:

      # Installs the TCPRoute CRD, which OpenShift does not ship. On OpenShift,
      # `global.crds.enableTcpRoute` is ignored.
      enableTcpRoute: false

      # The Gateway API in Consul's own API group, on OpenShift.
      consulapi:

        # Installs the gateway CRDs in Consul's own API group in addition to the CRDs that OpenShift
        # owns. On OpenShift, `global.crds.consulapi` is ignored.
        enabled: false

  # Timeout for each Consul HTTP API request from the control plane's Jobs and controllers
  # (`-api-timeout`).
  consulAPITimeout: "5s"

  # Additional labels for every pod in this release. Mesh workloads are not part of the release and
  # do not get these labels.
  extraLabels: {}

  # PEM-encoded CA certificates that the servers trust in addition to the system roots
  # (`SSL_CERT_DIR`), for example for a private Vault or snapshot store.
  trustedCAs: []

  # Experimental features to enable on the servers (the agent's `experiments`). They may change or
  # be removed in any Consul version.
  experiments: []

  # IPv4/IPv6 dual-stack networking.
  dualStack:

    # Makes agents, sidecars and gateways listen on both IPv4 and IPv6 addresses. Requires a
    # dual-stack cluster network.
    enabled: false

# The Consul servers, a StatefulSet with one persistent volume per server.
server:

  # Runs Consul servers in this release; "-" inherits `global.enabled`. Disable it to use
  # `externalServers` or another cluster's servers.
  enabled: "-"

  # Log level of the servers (`log_level`); empty uses `global.logLevel`.
  logLevel: ""

  # Image for the servers; overrides `global.image`. Use it to run the servers on a different
  # version than the client agents during an upgrade.
  image: null

  # Number of servers. Use 3 or 5; an even number tolerates no more failures than the odd number
  # below it. Scaling up is safe, but scaling down can lose quorum.
  replicas: 1

  # Number of servers that must join before a leader is elected (`bootstrap_expect`); null uses
  # `replicas`. Must be at least `replicas`, and higher only if servers outside this release also
  # join.
  bootstrapExpect: null

  # An existing server certificate.
  serverCert:

    # Secret of type `kubernetes.io/tls` with the server certificate and key, or the Vault path that
    # issues them. If set, the chart generates no certificates, so `global.tls.caCert` is required.
    # The certificate must cover `server.<datacenter>.<domain>`, the server Service's names, and
    # their subdomains.
    secretName: null

  # Exposes the servers' gossip, RPC and gRPC ports on their nodes (`hostPort` 8300 to 8302 and
  # 8502) and advertises the node IP, so that agents outside the cluster can join. If
  # `connectInject` or `syncCatalog` is enabled, also exposes the HTTP API port (8501, or 8500
  # without TLS), because these components then connect to the node IP. Each node can run only one
  # server.
  exposeGossipAndRPCPorts: false

  # Configurable server ports.
  ports:

    # LAN gossip, which agents use within the datacenter.
    serflan:

      # TCP and UDP port for LAN gossip (`ports.serf_lan`). Change it if exposed servers share nodes
      # with client agents that use host ports.
      port: 8301

  # Size of each server's volume. The size is immutable in an existing StatefulSet; resize the PVCs
  # directly instead.
  storage: "10Gi"

  # StorageClass of the server volumes; null uses the cluster's default. The StorageClass is
  # immutable in an existing StatefulSet.
  storageClass: null

  # What happens to the server PVCs when the StatefulSet is deleted or scaled down
  # (`persistentVolumeClaimRetentionPolicy`); null retains the PVCs. Requires Kubernetes 1.23 or
  # later.
  persistentVolumeClaimRetentionPolicy: null

  # Enables the service mesh certificate authority on the servers (`connect.enabled`). Required by
  # sidecar injection and gateways.
  connect: true

  # Enables the servers' profiling endpoints (`enable_debug`). Do not also set `enable_debug` in
  # `extraConfig`.
  enableAgentDebug: false

  # The servers' ServiceAccount.
  serviceAccount:

    # Annotations for the server ServiceAccount, such as a cloud identity for auto-join or
    # snapshots. A string is evaluated as a Helm template.
    annotations: null

  # CPU and memory for the server container, as a map or a YAML string. The defaults are only
  # suitable for evaluation. Servers keep all state in memory, and need several cores and several
  # GiB in production. A string is evaluated as a Helm template.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for each server. The pod will stay Pending if no node has enough unreserved
      # memory.
      memory: "200Mi"

      # CPU request for each server; 100m is a tenth of a core.
      cpu: "100m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for each server. Above the limit, the container is OOM-killed and restarted;
      # null sets no limit.
      memory: "200Mi"

      # CPU limit for each server. Above the limit, the container is throttled; null sets no limit.
      cpu: "100m"

  # Security context of the server pods. The group must have write access to the data volume.
  # Omitted on OpenShift, which assigns user and group IDs itself.
  securityContext:

    # Whether each server must run as a non-root user.
    runAsNonRoot: true

    # Group ID that the processes of each server run as.
    runAsGroup: 1000

    # User ID that the processes of each server run as.
    runAsUser: 100

    # Group ID that owns the volumes of each server, making them writable.
    fsGroup: 1000

  # Security contexts for individual containers; each replaces the chart's default.
  containerSecurityContext:

    # Security context of the server container; null uses the chart's restrictive default.
    server: null

    # Security context for the ACL Jobs' containers; null uses the chart's restrictive default.
    aclInit: null

    # Security context of the containers in the Jobs that create and delete certificates; null uses
    # the chart's restrictive default.
    tlsInit: null

  # Stages a rolling update: only servers with an ordinal of at least this number are updated
  # (`rollingUpdate.partition`). The ACL Jobs do not run while the value is above 0. Lower the value
  # step by step during an upgrade.
  updatePartition: 0

  # The PodDisruptionBudget that limits voluntary disruptions of the servers.
  disruptionBudget:

    # Creates a PodDisruptionBudget for the servers, so that node drains preserve quorum.
    enabled: true

    # Number of servers that may be unavailable at once. null or 0 derives the number from
    # `replicas`, so that quorum is preserved.
    maxUnavailable: null

  # Additional Consul configuration for the servers, as a map or a JSON string. Loaded after the
  # chart's configuration. Options that have a dedicated chart value, such as `enable_debug` or
  # `telemetry.prefix_filter`, are rejected. A string is evaluated as a Helm template.
  extraConfig: "{}\n"

  # Secrets and ConfigMaps to mount in the servers at `/consul/userconfig/<name>`; with `load`,
  # their files are loaded as agent configuration.
  extraVolumes: []

  # Additional containers for each server pod, in the format of a pod's `containers`, for example
  # for backups or log shipping. They share the pod's network and can mount its volumes.
  extraContainers: []

  # Affinity rules for the server pods. The default allows one server per node, so some servers will
  # stay Pending if there are fewer nodes than replicas; null removes the rule. A string is
  # evaluated as a Helm template.
  affinity: |
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: {{ template "consul.name" . }}
              release: "{{ .Release.Name }}"
              component: server
          topologyKey: kubernetes.io/hostname

  # Tolerations for the server pods, as a list or a YAML string, for example to run on dedicated
  # nodes. A string is evaluated as a Helm template.
  tolerations: ""

  # Topology spread constraints for the server pods, as a list or a YAML string. Three servers in
  # three zones survive the loss of a zone. A string is evaluated as a Helm template.
  topologySpreadConstraints: ""

  # Node selector for the server pods, as a map or a YAML string. A volume that is bound to a node
  # or zone restricts scheduling further. A string is evaluated as a Helm template.
  nodeSelector: null

  # PriorityClass name for the server pods; empty uses the cluster's default priority.
  priorityClassName: ""

  # Additional labels for the server pods, merged with `global.extraLabels`. Changing them triggers
  # a rolling update of the servers.
  extraLabels: null

  # Annotations for the server pods, as a map or a YAML string. Changing them triggers a rolling
  # update of the servers. A string is evaluated as a Helm template.
  annotations: null

  # A Service that exposes the servers to client agents and admin partitions outside this cluster.
  exposeService:

    # Creates an additional Service that exposes the servers to admin partitions, dataplanes and
    # agents outside the cluster; "-" inherits `global.adminPartitions.enabled`.
    enabled: "-"

    # Type of the Service that exposes the servers. Use LoadBalancer or NodePort for access from
    # outside the cluster.
    type: LoadBalancer

    # Static node ports for a NodePort Service; null lets Kubernetes choose.
    nodePort:

      # Node port for the servers' HTTP API (8500), if plain HTTP is enabled; null lets Kubernetes
      # choose.
      http: null

      # Node port for the servers' HTTPS API (8501), if TLS is enabled; null lets Kubernetes choose.
      https: null

      # Node port for LAN gossip (8301), which client agents outside the cluster need; null lets
      # Kubernetes choose.
      serf: null

      # Node port for the servers' RPC (8300), which client agents outside the cluster need; null
      # lets Kubernetes choose.
      rpc: null

      # Node port for gRPC (8502), which dataplanes outside the cluster use; null lets Kubernetes
      # choose.
      grpc: null

    # Annotations for the Service that exposes the servers, such as cloud load balancer options. A
    # string is evaluated as a Helm template.
    annotations: null

  # The headless Service that pods use to discover the servers.
  service:

    # Annotations for the servers' headless Service, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    annotations: null

  # Environment variables for the server container, such as proxy settings or cloud credentials.
  extraEnvironmentVars: {}

  # The snapshot agent (Consul Enterprise), a sidecar in each server pod that periodically backs up
  # Consul's state.
  snapshotAgent:

    # Runs the snapshot agent in the server pods. Requires an Enterprise image and license, and
    # usually `configSecret` to specify the snapshot destination.
    enabled: false

    # Time between snapshots (`-interval`), as a duration such as `1h`. Changes made since the last
    # snapshot cannot be restored.
    interval: "1h"

    # Configuration of the snapshot agent, which may hold credentials.
    configSecret:

      # Secret (or Vault path) with the snapshot agent's JSON configuration. Requires `secretKey`.
      # If null, snapshots are saved to the local disk.
      secretName: null

      # Key of the snapshot agent's configuration in the Secret (or its field in Vault).
      secretKey: null

    # CPU and memory for the snapshot agent's container.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for the snapshot agent. The pod will stay Pending if no node has enough
        # unreserved memory.
        memory: "50Mi"

        # CPU request for the snapshot agent; 100m is a tenth of a core.
        cpu: "50m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for the snapshot agent. Above the limit, the container is OOM-killed and
        # restarted; null sets no limit.
        memory: "50Mi"

        # CPU limit for the snapshot agent. Above the limit, the container is throttled; null sets
        # no limit.
        cpu: "50m"

    # Additional PEM-encoded CA certificate for the snapshot agent to trust, for example for a
    # self-hosted S3-compatible store.
    caCert: null

    # Environment variables for the snapshot agent's container, such as the credentials or the
    # region of a cloud store.
    extraEnvironmentVars: {}

    # Secrets and ConfigMaps to mount in the snapshot agent's container at
    # `/consul/userconfig/<name>`.
    extraVolumes: []

  # Audit logging (Consul Enterprise).
  auditLogs:

    # Enables audit logging on the servers (`audit.enabled`). Requires Consul Enterprise,
    # `global.acls.manageSystemACLs` and at least one sink.
    enabled: false

    # Audit log destinations; each becomes a named entry in `audit.sink`. The path must be on a
    # volume that the servers can write to.
    sinks: []

  # Limits that protect the servers from overload (the agent's `limits`).
  limits:

    # Per-server rate limits for requests from all clients combined (`limits.request_limits`).
    requestLimits:

      # How servers handle requests above the rate limits (`request_limits.mode`): disabled ignores
      # the limits, permissive only logs the requests, and enforce rejects them. Start with
      # permissive.
      mode: disabled

      # Read requests per second that each server allows before `requestLimits.mode` applies
      # (`read_rate`); -1 means no limit.
      readRate: -1

      # Write requests per second that each server allows before `requestLimits.mode` applies
      # (`write_rate`); -1 means no limit.
      writeRate: -1

# Consul servers outside this release, on virtual machines or in another cluster. To use them, set
# `server.enabled` to false.
externalServers:

  # Connects the components to servers outside this release. Also set `server.enabled` to false.
  enabled: false

  # Server address: a hostname, an IP address, or `exec=` with a command that prints addresses
  # (`CONSUL_ADDRESSES`, in go-netaddrs format). Only the first entry is used.
  hosts: []

  # Port of the servers' HTTP API (`CONSUL_HTTP_PORT`), with or without TLS.
  httpsPort: 8501

  # The servers' gRPC port (`CONSUL_GRPC_PORT`), from which sidecars and gateways get their
  # configuration.
  grpcPort: 8502

  # Name to verify in the server certificate (`CONSUL_TLS_SERVER_NAME`), if the name differs from
  # the address in `hosts`.
  tlsServerName: null

  # Verifies the server certificate against the system roots instead of `global.tls.caCert`. Enable
  # it if a public CA issued the certificate.
  useSystemRoots: false

  # Address of this cluster's Kubernetes API server, as reachable from the Consul servers (the auth
  # method's `host`). Required if ACLs are enabled, because the servers call the API server to
  # validate ServiceAccount tokens.
  k8sAuthMethodHost: null

  # Always connects to `hosts` instead of the addresses that the servers advertise
  # (`CONSUL_SKIP_SERVER_WATCH`). Enable it for servers behind a load balancer.
  skipServerWatch: false

# Consul client agents, one per node (a DaemonSet). Only applications that use a node-local agent
# need them; the service mesh does not.
client:

  # Runs a client agent on every node (a DaemonSet); "-" inherits `global.enabled`. Sidecars and
  # catalog sync connect directly to the servers, so enable client agents only for applications that
  # need a node-local agent.
  enabled: false

  # Log level of the client agents (`log_level`); empty uses `global.logLevel`.
  logLevel: ""

  # Image for the client agents; overrides `global.image`. Client agents must not be newer than the
  # servers.
  image: null

  # Addresses, hostnames or cloud auto-join strings for the client agents to join (`-retry-join`).
  # null joins this release's servers; `externalServers.hosts` is not used for joining. To join
  # servers of another release in this cluster, use `provider=k8s namespace=consul
  # label_selector="app=consul,component=server"`; the chart then allows the client agents to list
  # pods in that namespace. Without `namespace=`, the client agents search the `default` namespace.
  join: null

  # Directory on the node for the agent's data, so that the data survives pod restarts; null uses an
  # `emptyDir` volume.
  dataDirectoryHostPath: null

  # Opens gRPC port 8502 on each node, for proxies that get their configuration from the client
  # agent.
  grpc: true

  # Consul node metadata for each client agent (`-node-meta`). Additional keys are allowed.
  nodeMeta:

    # Node metadata with the client pod's name; the variable is expanded when the pod starts.
    pod-name: "${HOSTNAME}"

    # Node metadata with the Kubernetes node's IP address; the variable is expanded when the pod
    # starts.
    host-ip: "${HOST_IP}"

  # Exposes the client agents' gossip port on their nodes (`hostPort` 8301) and advertises the node
  # IP, so that agents outside the cluster can reach them.
  exposeGossipPorts: false

  # The client ServiceAccount.
  serviceAccount:

    # Annotations for the client ServiceAccount, such as a cloud identity for auto-join. A string is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory for the client container, as a map or a YAML string. A string is evaluated as a
  # Helm template.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for each client. The pod will stay Pending if no node has enough unreserved
      # memory.
      memory: "100Mi"

      # CPU request for each client; 100m is a tenth of a core.
      cpu: "100m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for each client. Above the limit, the container is OOM-killed and restarted;
      # null sets no limit.
      memory: "100Mi"

      # CPU limit for each client. Above the limit, the container is throttled; null sets no limit.
      cpu: "100m"

  # Security context of the client pods. Omitted on OpenShift, which assigns user and group IDs
  # itself.
  securityContext:

    # Whether each client must run as a non-root user.
    runAsNonRoot: true

    # Group ID that the processes of each client run as.
    runAsGroup: 1000

    # User ID that the processes of each client run as.
    runAsUser: 100

    # Group ID that owns the volumes of each client, making them writable.
    fsGroup: 1000

  # Security contexts for individual containers; each replaces the chart's default.
  containerSecurityContext:

    # Security context of the client container; null uses the chart's restrictive default.
    client: null

    # Security context of the init container that performs the client agent's ACL login; null uses
    # the chart's restrictive default.
    aclInit: null

    # Security context of the init container that creates the client certificate; null uses the
    # chart's restrictive default.
    tlsInit: null

  # The init container that performs the client agent's ACL login if ACLs are enabled.
  aclInit:

    # A random delay before login, so that client agents that start together do not overload the
    # servers.
    startupStagger:

      # Delays each client agent's login by a random time between `minSeconds` and `maxSeconds`, so
      # that a large cluster does not request all tokens at once.
      enabled: false

      # Minimum delay in seconds before a client agent logs in. Used only with
      # `startupStagger.enabled`.
      minSeconds: 0

      # Maximum delay in seconds before a client agent logs in; must be at least `minSeconds`.
      maxSeconds: 0

  # Additional Consul configuration for the client agents, as a map or a JSON string. Loaded after
  # the chart's configuration. A string is evaluated as a Helm template.
  extraConfig: "{}\n"

  # Secrets and ConfigMaps to mount in the client agents at `/consul/userconfig/<name>`; with
  # `load`, their files are loaded as agent configuration.
  extraVolumes: []

  # Additional containers for each client pod, in the format of a pod's `containers`. The containers
  # run on every node that has a client agent.
  extraContainers: []

  # Tolerations for the client pods and the federation Secret Job. Client agents run only on nodes
  # whose taints they tolerate. A string is evaluated as a Helm template.
  tolerations: ""

  # Node selector for the client pods and the federation Secret Job. A string is evaluated as a Helm
  # template.
  nodeSelector: null

  # Affinity rules that determine which nodes run a client agent, as a map or a YAML string. A
  # string is evaluated as a Helm template.
  affinity: null

  # PriorityClass name for the client pods; empty uses the cluster's default priority.
  priorityClassName: ""

  # Annotations for the client pods, as a map or a YAML string. Changing them triggers a rolling
  # update of the client agents. A string is evaluated as a Helm template.
  annotations: null

  # Additional labels for the client pods, merged with `global.extraLabels`.
  extraLabels: null

  # Environment variables for the client container, such as proxy settings or credentials for cloud
  # auto-join.
  extraEnvironmentVars: {}

  # DNS policy of the client pods (`dnsPolicy`); null uses the Kubernetes default. With
  # `hostNetwork`, use ClusterFirstWithHostNet, or the client agents will not resolve cluster
  # Services.
  dnsPolicy: null

  # Runs the client pods on the host network (`hostNetwork`), for networks that do not support host
  # ports. Usually combined with `dnsPolicy: ClusterFirstWithHostNet`.
  hostNetwork: false

  # Update strategy of the client DaemonSet (`updateStrategy`); null uses the Kubernetes default,
  # which replaces one pod at a time. A string is evaluated as a Helm template.
  updateStrategy: null

  # Liveness probe for the client agents (`livenessProbe`); an empty map adds no probe. The probe is
  # used verbatim, so specify the handler as well as the timings.
  livenessProbe: {}

  # Readiness probe for the client agents (`readinessProbe`). It replaces the chart's probe, which
  # checks for a leader, so specify the handler as well as the timings.
  readinessProbe: {}

# Consul DNS in the cluster.
dns:

  # Creates a Service for Consul DNS that the cluster DNS can forward to; "-" inherits
  # `connectInject.transparentProxy.defaultEnabled`.
  enabled: "-"

  # Redirects DNS queries from transparent proxy pods to Consul first (`-enable-consul-dns`); "-"
  # inherits `connectInject.transparentProxy.defaultEnabled`.
  enableRedirection: "-"

  # Type of the Consul DNS Service. ClusterIP is enough for the cluster DNS; LoadBalancer or
  # NodePort exposes Consul DNS outside the cluster.
  type: ClusterIP

  # Static cluster IP of the DNS Service, so that the cluster DNS can forward to it as a stub
  # domain; null lets Kubernetes choose. `None` makes the Service headless, so its name resolves to
  # the pod IPs. The field is immutable.
  clusterIP: null

  # Annotations for the DNS Service, and for the DNS proxy's pods and Service, as a map or a YAML
  # string. A string is evaluated as a Helm template.
  annotations: null

  # Additional fields for the DNS Service's `spec`, as a map or a YAML string. A string is evaluated
  # as a Helm template.
  additionalSpec: null

  # A consul-dataplane Deployment that only serves DNS, by forwarding queries to the servers.
  proxy:

    # Deploys the DNS proxy and points the DNS Service at it; "-" inherits `global.enabled`.
    enabled: false

    # Number of DNS proxy pods. Use at least 2 if workloads depend on Consul DNS.
    replicas: 1

    # TCP and UDP port of the DNS proxy's pods and Service. Ports below 1024 require the
    # NET_BIND_SERVICE capability, which the chart grants.
    port: 53

    # An existing ACL token for the DNS proxy.
    aclToken:

      # Secret with the ACL token that the DNS proxy uses to query the servers. Requires
      # `secretKey`. If null and ACLs are enabled, the proxy logs in to get its own token.
      secretName: null

      # Key of the DNS proxy's token in the Secret (or its field in Vault).
      secretKey: null

# The Consul web UI, which runs on the servers, and its Service and Ingress.
ui:

  # Enables the UI on the servers (`ui_config.enabled`); "-" inherits `global.enabled`.
  enabled: "-"

  # The Service of the UI.
  service:

    # Creates a Service for the UI that selects the server pods. Required by the Ingress. Without
    # this Service, reach the UI through the server Service or port forwarding.
    enabled: true

    # Type of the UI Service; null means ClusterIP. LoadBalancer exposes the UI outside the cluster,
    # so also enable ACLs and TLS.
    type: null

    # Ports of the UI's Service.
    port:

      # HTTP port of the UI Service; omitted if TLS and `httpsOnly` are enabled. The UI's Ingress
      # requires port 80.
      http: 80

      # HTTPS port of the UI Service, if TLS is enabled. The UI's Ingress requires port 443.
      https: 443

    # Static node ports for a NodePort Service; null lets Kubernetes choose.
    nodePort:

      # Node port for the UI over HTTP, if `service.type` is NodePort; null lets Kubernetes choose.
      http: null

      # Node port for the UI over HTTPS, if `service.type` is NodePort; null lets Kubernetes choose.
      https: null

    # Annotations for the UI Service, such as cloud load balancer options. A string is evaluated as
    # a Helm template.
    annotations: null

    # Additional fields for the UI Service's `spec`, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    additionalSpec: null

  # An Ingress for the UI.
  ingress:

    # Creates an Ingress for the UI Service. Requires at least one host, and an ingress controller
    # in the cluster.
    enabled: false

    # Class of the Ingress (`ingressClassName`); empty uses the cluster's default.
    ingressClassName: ""

    # How the Ingress matches paths (`pathType`): Prefix matches by path segment, Exact matches the
    # whole path, and ImplementationSpecific depends on the ingress controller.
    pathType: Prefix

    # Hosts and paths that route to the UI; each host becomes one Ingress rule. A host without paths
    # uses `/`.
    hosts: []

    # TLS certificates for the Ingress and the hosts that they cover (the Ingress's `tls`).
    tls: []

    # Annotations for the Ingress, such as ingress controller options. If TLS is enabled, configure
    # the controller to use HTTPS for the backend. A string is evaluated as a Helm template.
    annotations: null

  # Service metrics graphs in the UI.
  metrics:

    # Shows service metrics in the UI, which queries Prometheus through the servers; "-" inherits
    # `global.metrics.enabled`.
    enabled: "-"

    # Metrics provider for the UI (`ui_config.metrics_provider`); only `prometheus` is built in.
    provider: prometheus

    # Prometheus URL, as reachable from the servers, which proxy the UI's queries
    # (`ui_config.metrics_proxy.base_url`). The default matches the demo Prometheus server.
    baseURL: http://prometheus-server

  # Links from the UI to dashboards.
  dashboardURLTemplates:

    # URL of a dashboard for a service (`ui_config.dashboard_url_templates.service`), with
    # placeholders that the UI fills in.
    service: ""

# Catalog sync, which syncs services between Kubernetes and Consul in one or both directions, so
# that each side can discover the other's services.
syncCatalog:

  # Deploys catalog sync; "-" inherits `global.enabled`. `toConsul` and `toK8S` control the sync
  # directions.
  enabled: false

  # Runs a hook Job that deregisters the synced services and their node from Consul when the release
  # is uninstalled or an upgrade disables catalog sync.
  cleanupNodeOnRemoval: false

  # Image for catalog sync; overrides `global.imageK8S`. Keep its version compatible with the
  # servers.
  image: null

  # Syncs every Service to Consul unless an annotation opts out (`-k8s-default-sync`). If false,
  # only Services annotated with `consul.hashicorp.com/service-sync: "true"` are synced.
  default: true

  # PriorityClass name for the catalog sync pod (`priorityClassName`); empty uses the cluster's
  # default priority.
  priorityClassName: ""

  # Syncs Kubernetes Services to Consul (`-to-consul`).
  toConsul: true

  # Syncs Consul services to Kubernetes as ExternalName Services (`-to-k8s`). If false, catalog sync
  # also loses permission to write Services.
  toK8S: true

  # Name prefix for Services synced from Consul to Kubernetes (`-k8s-service-prefix`).
  k8sPrefix: null

  # Kubernetes namespaces whose Services are synced to Consul (`-allow-k8s-namespace`); `*` matches
  # all namespaces, and an empty list matches none. `k8sDenyNamespaces` takes precedence.
  k8sAllowNamespaces: ["*"]

  # Kubernetes namespaces whose Services are never synced to Consul, even if they are allowed
  # (`-deny-k8s-namespace`).
  k8sDenyNamespaces: ["kube-system", "kube-public"]

  # A single Kubernetes namespace to sync Services from (`-k8s-source-namespace`); null syncs from
  # all namespaces that `k8sAllowNamespaces` and `k8sDenyNamespaces` permit.
  k8sSourceNamespace: null

  # How synced Services map to Consul namespaces. Requires Consul Enterprise and
  # `global.enableConsulNamespaces`.
  consulNamespaces:

    # Consul namespace for all synced Services when `mirroringK8S` is disabled
    # (`-consul-destination-namespace`). The namespace is created if missing; `system`, `universal`,
    # `operator` and `root` are reserved.
    consulDestinationNamespace: default

    # Syncs each Service to a Consul namespace named after its Kubernetes namespace, creating it if
    # missing (`-enable-k8s-namespace-mirroring`). `consulDestinationNamespace` is then ignored.
    mirroringK8S: true

    # Prefix for the mirrored Consul namespaces of synced Services
    # (`-k8s-namespace-mirroring-prefix`). For example, `k8s-` maps the Kubernetes namespace `team`
    # to `k8s-team`.
    mirroringK8SPrefix: ""

  # Appends `-` and the Kubernetes namespace to each Service's name in Consul, so that Services with
  # the same name in different namespaces do not collide (`-add-k8s-namespace-suffix`).
  addK8SNamespaceSuffix: true

  # Name prefix for services synced from Kubernetes to Consul (`-consul-service-prefix`).
  consulPrefix: null

  # Consul tag for services synced from Kubernetes (`-consul-k8s-tag`); null means `k8s`. Catalog
  # sync identifies its services by this tag, so changing the tag orphans the existing services.
  k8sTag: null

  # Consul node that synced Services are registered on (`-consul-node-name`). Use a different name
  # for each cluster that syncs to the same datacenter.
  consulNodeName: k8s-sync

  # Also syncs ClusterIP Services (`-sync-clusterip-services`). Disable it if pod IPs are not
  # reachable from outside the cluster.
  syncClusterIPServices: true

  # Registers the pod IPs of LoadBalancer Services instead of the load balancer address
  # (`-sync-lb-services-endpoints`).
  syncLoadBalancerEndpoints: false

  # Prometheus metrics for catalog sync.
  metrics:

    # Exposes catalog sync metrics and adds Prometheus scrape annotations; "-" inherits
    # `global.metrics.enabled`.
    enabled: false

    # Metrics port of the catalog sync pod (`-metrics-port`); null means 20300.
    port: null

    # Metrics path of the catalog sync pod, written to the annotation `prometheus.io/path`; null
    # means `/metrics`.
    path: null

  # Options for syncing Ingress addresses instead of Service addresses.
  ingress:

    # Registers the host of a Service's Ingress rather than the Service's own address
    # (`-enable-ingress`).
    enabled: false

    # Registers the Ingress's load balancer IP instead of its host (`-loadBalancer-ips`). Requires
    # `ingress.enabled`.
    loadBalancerIPs: false

  # Which node addresses are registered for NodePort Services (`-node-port-sync-type`).
  nodePortSyncType: ExternalFirst

  # The ACL token for catalog sync (`CONSUL_ACL_TOKEN`), if `global.acls.manageSystemACLs` is
  # disabled.
  aclSyncToken:

    # Secret in the release namespace with the ACL token for catalog sync, for ACLs that the chart
    # does not manage. Requires `secretKey`.
    secretName: null

    # Key of the catalog sync token in the Secret.
    secretKey: null

  # Node selector for the catalog sync pod, as a map or a YAML string. A string is evaluated as a
  # Helm template.
  nodeSelector: null

  # Affinity rules for the catalog sync pod, as a map or a YAML string. A string is evaluated as a
  # Helm template.
  affinity: null

  # Tolerations for the catalog sync pod, as a list or a YAML string. A string is evaluated as a
  # Helm template.
  tolerations: null

  # The catalog sync ServiceAccount.
  serviceAccount:

    # Annotations for the catalog sync ServiceAccount, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory for the catalog sync container.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for catalog sync. The pod will stay Pending if no node has enough unreserved
      # memory.
      memory: "50Mi"

      # CPU request for catalog sync; 100m is a tenth of a core.
      cpu: "50m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for catalog sync. Above the limit, the container is OOM-killed and restarted;
      # null sets no limit.
      memory: "50Mi"

      # CPU limit for catalog sync. Above the limit, the container is throttled; null sets no limit.
      cpu: "50m"

  # Log level of catalog sync (`-log-level`); empty uses `global.logLevel`. The debug level logs
  # each synced service.
  logLevel: ""

  # Interval between writes to Consul (`-consul-write-interval`), as a duration such as `1m`; null
  # means 30 seconds.
  consulWriteInterval: null

  # Additional labels for the catalog sync pod, merged with `global.extraLabels`.
  extraLabels: null

  # Annotations for the catalog sync pod, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  annotations: null

# The service mesh: a webhook that injects sidecar proxies into pods, and the controllers for
# Consul's custom resources and API gateways.
connectInject:

  # Deploys the injector, including its webhook, controllers and Consul's CRDs; "-" inherits
  # `global.enabled`. Required by mesh, ingress, terminating and API gateways, peering and the CNI
  # plugin.
  enabled: true

  # Number of injector pods. All pods serve the webhook, and an elected leader runs the controllers.
  # With `failurePolicy: Fail`, new pods in the selected namespaces are rejected while no replica is
  # ready, so use 3 for high availability.
  replicas: 1

  # Image for the injector; overrides `global.imageK8S`. Keep its version compatible with
  # `global.image` and `global.imageConsulDataplane`.
  image: null

  # Injects a sidecar into every new pod unless an annotation opts out (`-default-inject`). If
  # false, only pods annotated with `consul.hashicorp.com/connect-inject: "true"` get a sidecar.
  default: false

  # Transparent proxy, which routes a pod's traffic through its sidecar without changes to the
  # application.
  transparentProxy:

    # Redirects pod traffic through the sidecar, using iptables rules set by an init container or
    # the CNI plugin (`-default-enable-transparent-proxy`). The annotation
    # `consul.hashicorp.com/transparent-proxy` overrides it per pod. `dns.enabled` and
    # `dns.enableRedirection` inherit this value.
    defaultEnabled: true

    # Rewrites the HTTP probes of transparent proxy pods to a sidecar port that the kubelet can
    # reach (`-transparent-proxy-default-overwrite-probes`). Otherwise the probes fail, because the
    # kubelet has no mesh certificate.
    defaultOverwriteProbes: true

  # The PodDisruptionBudget of the injector.
  disruptionBudget:

    # Creates a PodDisruptionBudget, so that enough injector pods keep serving the webhook while
    # nodes are drained.
    enabled: true

    # Number or percentage of injector pods that may be unavailable at once. null allows fewer than
    # half of `replicas`; with 1 or 2 replicas the result is 0, which blocks node drains.
    maxUnavailable: null

    # Number or percentage of injector pods that must stay available. Takes precedence over
    # `maxUnavailable`.
    minAvailable: null

  # API gateways: the injector's Gateway API controller, and the pods that it creates for each
  # Gateway.
  apiGateway:

    # Installs the Kubernetes Gateway API CRDs along with Consul's gateway CRDs. Set it to false if
    # the cluster or another product provides the Gateway API CRDs.
    manageExternalCRDs: true

    # Installs the non-standard Gateway API CRDs, such as TCPRoute, even if `manageExternalCRDs` is
    # disabled. Has no effect if `manageExternalCRDs` is enabled.
    manageNonStandardCRDs: false

    # The GatewayClass that the chart creates, which configures the pods and Service of each API
    # gateway of that class.
    managedGatewayClass:

      # Node selector for API gateway pods (`nodeSelector` in the GatewayClassConfig), as a map or a
      # YAML string.
      nodeSelector: null

      # Tolerations for API gateway pods (`tolerations` in the GatewayClassConfig), as a list or a
      # YAML string.
      tolerations: null

      # Service type for each API gateway (`-service-type`). ClusterIP keeps gateways internal;
      # NodePort suits clusters without load balancers.
      serviceType: LoadBalancer

      # Annotations to copy from a Gateway to the objects created for it.
      copyAnnotations:

        # Annotations to copy from a Gateway to its Service, such as cloud load balancer options.
        # Put the annotation names under `annotations`, as a list or a YAML string.
        service: null

      # Prometheus metrics of API gateways.
      metrics:

        # Exposes Envoy metrics on API gateways and adds Prometheus scrape annotations; "-" inherits
        # `global.metrics.enabled` and `global.metrics.enableGatewayMetrics`.
        enabled: "-"

        # Metrics port of API gateway pods (`-metrics-port`); null means 20200.
        port: null

        # Metrics path of API gateway pods (`-metrics-path`); null means `/metrics`.
        path: null

      # CPU and memory for API gateway pods. The Job that creates the GatewayClass reads these
      # values from a ConfigMap.
      resources:

        # Resources that the scheduler reserves for each pod.
        requests:

          # Memory request for each API gateway. The pod will stay Pending if no node has enough
          # unreserved memory.
          memory: "100Mi"

          # CPU request for each API gateway; 100m is a tenth of a core.
          cpu: "100m"

        # Maximum resources that the container may use.
        limits:

          # Memory limit for each API gateway. Above the limit, the container is OOM-killed and
          # restarted; null sets no limit.
          memory: "100Mi"

          # CPU limit for each API gateway. Above the limit, the container is throttled; null sets
          # no limit.
          cpu: "100m"

      # Scaling of API gateways.
      scaling:

        # Enables API gateway scaling in the injector (`-enable-gateway-scaling`), so that the
        # replica count can change within the bounds set in `deployment`.
        enabled: false

      # Replica counts for each API gateway.
      deployment:

        # Number of pods that a new API gateway starts with (`-deployment-default-instances`),
        # between `minInstances` and `maxInstances`.
        defaultInstances: 1

        # Maximum number of pods for an API gateway (`-deployment-max-instances`); a higher replica
        # count is reset to this value.
        maxInstances: 1

        # Minimum number of pods for an API gateway (`-deployment-min-instances`); a lower replica
        # count is reset to this value.
        minInstances: 1

      # SecurityContextConstraints for API gateway pods on OpenShift (`-openshift-scc-name`). Has no
      # effect without `global.openshift.enabled`.
      openshiftSCCName: restricted-v2

      # Offset added to listener ports below 1024 to get the container port, so that Envoy needs no
      # privileges to bind it (`-map-privileged-container-ports`). For example, 8000 maps port 443
      # to 8443. 0 leaves ports unchanged, unless `pods.restricted` is enabled, in which case 0
      # means 8000. The Service keeps the listener's port.
      mapPrivilegedContainerPorts: 0

      # The hook Job that creates the GatewayClass and its GatewayClassConfig on each install and
      # upgrade.
      resourceJob:

        # CPU and memory for the Job that creates the GatewayClass.
        resources:

          # Resources that the scheduler reserves for each pod.
          requests:

            # Memory request for the GatewayClass Job. The pod will stay Pending if no node has
            # enough unreserved memory.
            memory: "50Mi"

            # CPU request for the GatewayClass Job; 100m is a tenth of a core.
            cpu: "50m"

          # Maximum resources that the container may use.
          limits:

            # Memory limit for the GatewayClass Job. Above the limit, the container is OOM-killed
            # and restarted; null sets no limit.
            memory: "50Mi"

            # CPU limit for the GatewayClass Job. Above the limit, the container is throttled; null
            # sets no limit.
            cpu: "50m"

    # The ServiceAccount of API gateways.
    serviceAccount:

      # Annotations for API gateway ServiceAccounts. Accepted but ignored, as in the official chart,
      # because the injector creates each gateway's ServiceAccount.
      annotations: null

  # Multiport services.
  multiportServiceRegistration:

    # Registers all named ports of a pod as one multiport service. For mesh workloads, this requires
    # Consul Enterprise. If false, new pods with several named ports are rejected unless the
    # annotation `consul.hashicorp.com/connect-service-port` selects one.
    enabled: false

    # How a post-upgrade Job converts multiport workloads. Set it for one upgrade, check the Job's
    # log, then reset it to NONE.
    conversionStrategy: NONE

  # The CNI plugin, which configures transparent proxy without a privileged init container in each
  # pod.
  cni:

    # Installs the CNI plugin on every node (a DaemonSet), so that injected pods do not need the
    # NET_ADMIN capability. Requires `connectInject.enabled`. Required for transparent proxy on
    # OpenShift.
    enabled: false

    # Gives the CNI plugin a ServiceAccount token that the kubelet rotates, and keeps the plugin's
    # kubeconfig on the node up to date (`-autorotate-token`). If false, the plugin keeps the token
    # that the installer had at startup.
    autorotateToken: false

    # Lifetime of the rotated token in seconds (`expirationSeconds` of the projected token);
    # Kubernetes requires at least 600. Used only with `autorotateToken`.
    tokenExpiration: 3600

    # Log level of the CNI plugin and its installer (`-log-level`); null uses `global.logLevel`.
    logLevel: null

    # Existing Kubernetes namespace for the CNI plugin's DaemonSet, ServiceAccount and
    # ResourceQuota, such as `kube-system`; null uses the release namespace.
    namespace: null

    # Directory on the nodes for CNI plugin binaries (`-cni-bin-dir`). It varies by distribution:
    # /var/lib/cni/bin on OpenShift, /home/kubernetes/bin on GKE.
    cniBinDir: /opt/cni/bin

    # Directory on the nodes for CNI network configuration (`-cni-net-dir`). Unless `multus` is
    # enabled, the plugin appends itself to the first configuration there.
    cniNetDir: /etc/cni/net.d

    # Runs the CNI plugin through Multus, as on OpenShift (`-multus`). Creates a
    # NetworkAttachmentDefinition for injected pods to reference, and leaves the node's network
    # configuration unchanged.
    multus: false

    # CPU and memory for the CNI installer on each node.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for the CNI installer. The pod will stay Pending if no node has enough
        # unreserved memory.
        memory: "75Mi"

        # CPU request for the CNI installer; 100m is a tenth of a core.
        cpu: "75m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for the CNI installer. Above the limit, the container is OOM-killed and
        # restarted; null sets no limit.
        memory: "100Mi"

        # CPU limit for the CNI installer. Above the limit, the container is throttled; null sets no
        # limit.
        cpu: "100m"

    # The ResourceQuota that allows the CNI plugin pods to run with system priority.
    resourceQuota:

      # Number of system-priority pods that the ResourceQuota allows in the CNI plugin's namespace.
      # Keep it above the node count, or the plugin will not run on every node.
      pods: 5000

    # Security context of the CNI installer pods. They run as root because they write to directories
    # on the node.
    securityContext:

      # Whether the CNI installer must run as a non-root user.
      runAsNonRoot: false

      # Group ID that the processes of the CNI installer run as.
      runAsGroup: 0

      # User ID that the processes of the CNI installer run as.
      runAsUser: 0

  # The Consul nodes under which the injector registers services, one for each Kubernetes node.
  consulNode:

    # Metadata for the injector's Consul nodes (`-node-meta`), which queries and sameness rules can
    # filter on.
    meta: null

  # Default options for the sidecars' Prometheus metrics. Pod annotations override them.
  metrics:

    # Exposes Envoy metrics on sidecars and adds Prometheus scrape annotations to their pods
    # (`-default-enable-metrics`); "-" inherits `global.metrics.enabled`.
    defaultEnabled: "-"

    # Serves application and sidecar metrics from one endpoint, so that Prometheus scrapes each pod
    # only once (`-default-enable-metrics-merging`). The application's port comes from the
    # annotation `consul.hashicorp.com/service-metrics-port`.
    defaultEnableMerging: false

    # Localhost port on which consul-dataplane serves the merged metrics to Envoy
    # (`-default-merged-metrics-port`). Used only with metrics merging.
    defaultMergedMetricsPort: 20100

    # Port on which the sidecar serves metrics, written to the annotation `prometheus.io/port`
    # (`-default-prometheus-scrape-port`).
    defaultPrometheusScrapePort: 20200

    # Path at which the sidecar serves metrics, written to the annotation `prometheus.io/path`
    # (`-default-prometheus-scrape-path`).
    defaultPrometheusScrapePath: /metrics

  # Additional Envoy arguments for each sidecar, as one string (`-envoy-extra-args`), such as
  # component log levels. Changes apply when a pod is recreated.
  envoyExtraArgs: null

  # PriorityClass name for the injector pods (`priorityClassName`); empty uses the cluster's default
  # priority. A high priority keeps the webhook available when nodes run low on resources.
  priorityClassName: ""

  # Additional labels for the injector pods, merged with `global.extraLabels`.
  extraLabels: null

  # Annotations for the injector pods, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  annotations: null

  # Consul image that the injector uses for injected pods (`-consul-image`); overrides
  # `global.image`.
  imageConsul: null

  # Log level of the injector and its controllers (`-log-level`); empty uses `global.logLevel`.
  logLevel: ""

  # The ServiceAccount of the injector.
  serviceAccount:

    # Annotations for the injector's ServiceAccount, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory for the injector. Its memory usage grows with the number of pods and Consul
  # resources in the cluster.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for the injector. The pod will stay Pending if no node has enough unreserved
      # memory.
      memory: "200Mi"

      # CPU request for the injector; 100m is a tenth of a core.
      cpu: "50m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for the injector. Above the limit, the container is OOM-killed and restarted;
      # null sets no limit.
      memory: "200Mi"

      # CPU limit for the injector. Above the limit, the container is throttled; null sets no limit.
      cpu: "50m"

  # How the API server handles new pods while the webhook is unavailable (the webhook's
  # `failurePolicy`). Fail rejects them. Ignore starts them without a sidecar, so they stay outside
  # the mesh until they are recreated.
  failurePolicy: Fail

  # Label selector for the namespaces whose new pods are sent to the webhook (the webhook's
  # `namespaceSelector`). To get a sidecar, a pod also needs the annotation
  # `consul.hashicorp.com/connect-inject: "true"`, unless `connectInject.default` is true. The
  # default excludes system namespaces, so that their pods can start without the injector.
  # `k8sAllowNamespaces` and `k8sDenyNamespaces` filter the selected namespaces further. A string is
  # evaluated as a Helm template.
  namespaceSelector: |
    matchExpressions:
      - key: "kubernetes.io/metadata.name"
        operator: "NotIn"
        values: ["kube-system","local-path-storage","openebs","gmp-system","gke-managed-cim"]
      - key: "openshift.io/cluster-monitoring"
        operator: "DoesNotExist"

  # Kubernetes namespaces whose pods can get sidecars (`-allow-k8s-namespace`); `*` matches all
  # namespaces. `k8sDenyNamespaces` takes precedence, and pods in `kube-system` and `kube-public`
  # are never injected.
  k8sAllowNamespaces: ["*"]

  # Kubernetes namespaces whose pods never get sidecars (`-deny-k8s-namespace`), even if they are
  # allowed.
  k8sDenyNamespaces: []

  # How injected services map to Consul namespaces. Requires Consul Enterprise and
  # `global.enableConsulNamespaces`.
  consulNamespaces:

    # Consul namespace for all mesh services when `mirroringK8S` is disabled
    # (`-consul-destination-namespace`). The namespace is created if missing; `system`, `universal`,
    # `operator` and `root` are reserved.
    consulDestinationNamespace: default

    # Registers each service in a Consul namespace named after its Kubernetes namespace, creating it
    # if missing (`-enable-k8s-namespace-mirroring`). `consulDestinationNamespace` is then ignored.
    mirroringK8S: true

    # Prefix for the mirrored Consul namespaces of mesh services
    # (`-k8s-namespace-mirroring-prefix`). For example, `k8s-` maps the Kubernetes namespace `team`
    # to `k8s-team`.
    mirroringK8SPrefix: ""

  # Node selector for the injector, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  nodeSelector: null

  # Affinity rules for the injector pods, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  affinity: null

  # Tolerations for the injector pods, as a list or a YAML string. A string is evaluated as a Helm
  # template.
  tolerations: null

  # Binding rule selector, as a Consul filter expression on `serviceaccount.name` and
  # `serviceaccount.namespace`. Each matching ServiceAccount gets an ACL token for the service of
  # the same name. The default excludes the shared `default` ServiceAccount. Used only with
  # `global.acls.manageSystemACLs`.
  aclBindingRuleSelector: "serviceaccount.name!=default"

  # Consul auth method that injected pods log in with (`-acl-auth-method`), instead of the auth
  # method that `global.acls.manageSystemACLs` creates. You must then create its binding rules
  # yourself.
  overrideAuthMethodName: ""

  # The injector's ACL token, for ACLs that the chart does not manage. With
  # `global.acls.manageSystemACLs`, the injector logs in to get its own token.
  aclInjectToken:

    # Secret in the release namespace with the injector's ACL token (`CONSUL_ACL_TOKEN`), for ACLs
    # that the chart does not manage. Requires `secretKey`.
    secretName: null

    # Key of the injector's token in the Secret.
    secretKey: null

  # The ACL token that the injector uses for Consul-wide configuration. The Secret is passed by name
  # (`-global-config-acl-token-secret-name`), so it must be in the release namespace.
  globalConfigACLToken:

    # Secret in the release namespace with the ACL token for global configuration. Has no effect
    # without `secretKey`.
    secretName: null

    # Key of the global configuration token in the Secret (`-global-config-acl-token-secret-key`).
    secretKey: null

  # Defaults for the sidecar in each injected pod, which runs consul-dataplane and Envoy. Pod
  # annotations override them.
  sidecarProxy:

    # Number of Envoy worker threads (`-default-envoy-proxy-concurrency`); 0 starts one thread per
    # CPU core on the node. The annotation `consul.hashicorp.com/consul-envoy-proxy-concurrency`
    # overrides it per pod.
    concurrency: 2

    # CPU and memory for each sidecar (`-default-sidecar-proxy-…`); null sets no requests or limits,
    # so the namespace's defaults apply. Changes apply when a pod is recreated.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for each sidecar. The pod will stay Pending if no node has enough
        # unreserved memory.
        memory: null

        # CPU request for each sidecar; 100m is a tenth of a core.
        cpu: null

      # Maximum resources that the container may use.
      limits:

        # Memory limit for each sidecar. Above the limit, the container is OOM-killed and restarted;
        # null sets no limit.
        memory: null

        # CPU limit for each sidecar. Above the limit, the container is throttled; null sets no
        # limit.
        cpu: null

    # Lifecycle management, which starts the sidecar before the application and stops the sidecar
    # last. Without lifecycle management, requests are dropped while pods are replaced.
    lifecycle:

      # Lets consul-dataplane manage Envoy's startup and shutdown
      # (`-default-enable-sidecar-proxy-lifecycle`). Required by the other values in this section.
      defaultEnabled: true

      # Drains Envoy's listeners when the pod terminates (`…-shutdown-drain-listeners`): new
      # connections are rejected, and open connections can finish within the grace period.
      defaultEnableShutdownDrainListeners: true

      # Seconds that the sidecar keeps running after the pod starts terminating, so that the
      # application can finish its outbound requests. Keep it below the pod's
      # `terminationGracePeriodSeconds` (30 by default), or the kubelet will kill the sidecar first.
      defaultShutdownGracePeriodSeconds: 30

      # Maximum seconds to delay the application container until Envoy is ready. With 0, the
      # application starts immediately and its first requests may fail.
      defaultStartupGracePeriodSeconds: 0

      # Port on which consul-dataplane serves the graceful startup and shutdown endpoints. Change it
      # if an application uses the same port.
      defaultGracefulPort: 20600

      # Path of the graceful shutdown endpoint. Jobs call it when they finish, so that the pod can
      # complete.
      defaultGracefulShutdownPath: /graceful_shutdown

      # Path of the graceful startup endpoint, which responds when Envoy is ready. The sidecar's
      # postStart hook waits for it.
      defaultGracefulStartupPath: /graceful_startup

    # Seconds that a sidecar may take to become ready before the kubelet restarts it; 0 disables the
    # startup probe. Increase it if Envoy receives a large configuration.
    defaultStartupFailureSeconds: 0

    # Seconds that a sidecar may fail its liveness probe before the kubelet restarts it; 0 disables
    # the liveness probe.
    defaultLivenessFailureSeconds: 0

  # Kubernetes native sidecars: init containers with `restartPolicy: Always` that start before the
  # application and stop after it. Requires Kubernetes 1.29 or later.
  dataplaneAsSidecarInitContainer:

    # Runs the proxy as a native sidecar (`-default-enable-consul-dataplane-as-sidecar`), so that
    # init containers and Jobs can also use the mesh. If false, the proxy runs as a regular
    # container.
    defaultEnabled: false

    # Seconds from the sidecar's start to its first probe
    # (`-default-sidecar-probe-check-initial-delay-seconds`). Application containers start after the
    # first successful probe.
    initialProbeCheckDelaySeconds: 1

    # Seconds between sidecar probes (`-default-sidecar-probe-period-seconds`).
    probeCheckPeriodSeconds: 1

    # Consecutive probe failures after which the sidecar is considered unhealthy
    # (`-default-sidecar-probe-failure-threshold`). Together with `probeCheckPeriodSeconds`, this
    # value limits the startup time.
    probeCheckFailureThreshold: 10

    # Seconds after which a sidecar probe times out
    # (`-default-sidecar-probe-check-timeout-seconds`).
    probeCheckTimeoutSeconds: 5

  # The init container of injected pods. It waits for the pod's service to be registered in Consul,
  # logs in and, without the CNI plugin, sets up traffic redirection.
  initContainer:

    # CPU and memory for the init container of injected pods (`-init-container-…`). Pods start
    # faster without a CPU limit.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for the init container of each injected pod. The pod will stay Pending if
        # no node has enough unreserved memory.
        memory: "25Mi"

        # CPU request for the init container of each injected pod; 100m is a tenth of a core.
        cpu: "50m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for the init container of each injected pod. Above the limit, the container
        # is OOM-killed and restarted; null sets no limit.
        memory: "150Mi"

        # CPU limit for the init container of each injected pod. Above the limit, the container is
        # throttled; null sets no limit.
        cpu: null

# Mesh gateways carry mesh traffic between datacenters, partitions and peers. They require
# `connectInject`, and are required for federation and peering.
meshGateway:

  # Deploys the mesh gateways. Requires `connectInject.enabled`. Required by `global.federation` and
  # `global.peering`. To route services through the gateways, use a ProxyDefaults, ServiceDefaults
  # or Mesh resource.
  enabled: false

  # Log level of the mesh gateways (`-log-level` of consul-dataplane); empty uses `global.logLevel`.
  logLevel: ""

  # Number of gateway pods. Use at least 2 to keep serving traffic if a node fails.
  replicas: 1

  # A HorizontalPodAutoscaler for the mesh gateways. Requires a metrics server in the cluster. Not
  # available in the official chart.
  autoscaling:

    # Enables autoscaling for the mesh gateways. The Deployment then omits `replicas`, so that an
    # upgrade does not reset the replica count.
    enabled: false

    # Minimum number of pods for the mesh gateways; null uses `replicas`.
    minReplicas: null

    # Maximum number of pods for the mesh gateways.
    maxReplicas: 5

    # Metrics that determine the number of pods for the mesh gateways. A `Utilization` target
    # requires a matching entry in `resources.requests`.
    metrics: [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}]

  # The WAN address that the gateways register in Consul for other datacenters to connect to.
  wanAddress:

    # Source of the WAN address: the gateway's Kubernetes Service, the IP address or name of the
    # pod's node, or `wanAddress.static`.
    source: Service

    # WAN port to register in Consul. Ignored if `source` is Service, which registers the Service's
    # port (or node port).
    port: 443

    # IP address or DNS name to register; required if `source` is Static. It is used verbatim, so
    # other datacenters must be able to reach the gateways at this address.
    static: ""

  # The Kubernetes Service for the gateways.
  service:

    # Type of the gateways' Service. `nodePort` is required if the type is NodePort and
    # `wanAddress.source` is Service.
    type: LoadBalancer

    # Port of the gateways' Service, which targets `containerPort`. Other datacenters connect to
    # this port if `wanAddress.source` is Service.
    port: 443

    # Node port of the gateways' Service; null lets Kubernetes choose. Required if the type is
    # NodePort and `wanAddress.source` is Service, because the node port is registered in Consul.
    nodePort: null

    # Annotations for the gateways' Service, as a map or a YAML string, such as cloud load balancer
    # options. A string is evaluated as a Helm template.
    annotations: null

    # Additional fields for the mesh gateways' Service (`spec`), as a map or a YAML string. A string
    # is evaluated as a Helm template.
    additionalSpec: null

  # Runs the gateway pods on the host network. Also set `dnsPolicy` to ClusterFirstWithHostNet.
  hostNetwork: false

  # DNS policy of the gateway pods (`dnsPolicy`); null uses the Kubernetes default, ClusterFirst.
  dnsPolicy: null

  # Consul service name of the gateways. Must be `mesh-gateway` if `global.acls.manageSystemACLs` is
  # enabled, because the ACL token is only valid for that name.
  consulServiceName: mesh-gateway

  # Port that the gateway container listens on, and that the Service and `hostPort` target. With
  # `hostNetwork`, the port is bound on the node.
  containerPort: 8443

  # Host port for the gateway (`hostPort`), which limits each node to one gateway pod; null opens no
  # host port. Set it if `wanAddress.source` is NodeIP or NodeName.
  hostPort: null

  # The gateways' ServiceAccount.
  serviceAccount:

    # Annotations for the gateways' ServiceAccount, as a map or a YAML string. A string is evaluated
    # as a Helm template.
    annotations: null

  # CPU and memory for the gateway's container, as a map or a YAML string. A string is evaluated as
  # a Helm template.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for each mesh gateway. The pod will stay Pending if no node has enough
      # unreserved memory.
      memory: "100Mi"

      # CPU request for each mesh gateway; 100m is a tenth of a core.
      cpu: "100m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for each mesh gateway. Above the limit, the container is OOM-killed and
      # restarted; null sets no limit.
      memory: "100Mi"

      # CPU limit for each mesh gateway. Above the limit, the container is throttled; null sets no
      # limit.
      cpu: "100m"

  # The init container that registers the gateway in Consul.
  initServiceInitContainer:

    # CPU and memory for the gateway's init container.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for the init container of each mesh gateway. The pod will stay Pending if
        # no node has enough unreserved memory.
        memory: "50Mi"

        # CPU request for the init container of each mesh gateway; 100m is a tenth of a core.
        cpu: "50m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for the init container of each mesh gateway. Above the limit, the container
        # is OOM-killed and restarted; null sets no limit.
        memory: "50Mi"

        # CPU limit for the init container of each mesh gateway. Above the limit, the container is
        # throttled; null sets no limit.
        cpu: "50m"

  # Affinity rules for the gateway pods, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  affinity: null

  # Tolerations for the gateway pods, as a list or a YAML string. A string is evaluated as a Helm
  # template.
  tolerations: null

  # Topology spread constraints for the gateway pods, as a list or a YAML string. A string is
  # evaluated as a Helm template.
  topologySpreadConstraints: ""

  # Node selector for the gateways, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  nodeSelector: null

  # PriorityClass name for the mesh gateway pods (`priorityClassName`); empty uses the cluster's
  # default priority.
  priorityClassName: ""

  # Annotations for the mesh gateway pods, as a map or a YAML string. A string is evaluated as a
  # Helm template.
  annotations: null

# Ingress gateways route external traffic into the mesh, as configured by an IngressGateway
# resource. Requires `connectInject`. Consul's API gateway (`connectInject.apiGateway`) supersedes
# ingress gateways.
ingressGateways:

  # Deploys the ingress gateways listed in `gateways`. Requires `connectInject.enabled`.
  enabled: false

  # Log level of the ingress gateways (`-log-level` of consul-dataplane); empty uses
  # `global.logLevel`.
  logLevel: ""

  # Defaults for every entry in `gateways`.
  defaults:

    # Number of pods for each ingress gateway. Use at least 2 to keep serving traffic if a node
    # fails.
    replicas: 1

    # A HorizontalPodAutoscaler for each ingress gateway. Requires a metrics server in the cluster.
    # Not available in the official chart.
    autoscaling:

      # Enables autoscaling for each ingress gateway. The Deployment then omits `replicas`, so that
      # an upgrade does not reset the replica count.
      enabled: false

      # Minimum number of pods for each ingress gateway; null uses `replicas`.
      minReplicas: null

      # Maximum number of pods for each ingress gateway.
      maxReplicas: 5

      # Metrics that determine the number of pods for each ingress gateway. A `Utilization` target
      # requires a matching entry in `resources.requests`.
      metrics: [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}]

    # The Kubernetes Service for each gateway.
    service:

      # Service type for each gateway. If the type is NodePort, the first port requires a
      # `nodePort`, which the gateway registers in Consul.
      type: ClusterIP

      # Service ports for each gateway; each targets the same port on the pods. The first port is
      # registered in Consul. `service.ports` in an entry of `gateways` replaces this list entirely.
      ports: [{"port": 8080, "nodePort": null}, {"port": 8443, "nodePort": null}]

      # Annotations for each ingress gateway's Service, as a map or a YAML string, such as cloud
      # load balancer options. A string is evaluated as a Helm template.
      annotations: null

      # Additional fields for each ingress gateway's Service (`spec`), as a map or a YAML string. A
      # string is evaluated as a Helm template.
      additionalSpec: null

    # The ServiceAccount of each gateway.
    serviceAccount:

      # Annotations for each ingress gateway's ServiceAccount, as a map or a YAML string. A string
      # is evaluated as a Helm template.
      annotations: null

    # CPU and memory for each gateway's container.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for each ingress gateway. The pod will stay Pending if no node has enough
        # unreserved memory.
        memory: "100Mi"

        # CPU request for each ingress gateway; 100m is a tenth of a core.
        cpu: "100m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for each ingress gateway. Above the limit, the container is OOM-killed and
        # restarted; null sets no limit.
        memory: "100Mi"

        # CPU limit for each ingress gateway. Above the limit, the container is throttled; null sets
        # no limit.
        cpu: "100m"

    # Affinity rules for each ingress gateway's pods, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    affinity: null

    # Tolerations for each ingress gateway's pods, as a list or a YAML string. A string is evaluated
    # as a Helm template.
    tolerations: null

    # Topology spread constraints for each ingress gateway's pods, as a list or a YAML string. A
    # string is evaluated as a Helm template.
    topologySpreadConstraints: ""

    # Node selector for each ingress gateway, as a map or a YAML string. A string is evaluated as a
    # Helm template.
    nodeSelector: null

    # PriorityClass name for each ingress gateway's pods; empty uses the cluster's default priority.
    priorityClassName: ""

    # Seconds that each gateway pod has to finish requests before it is killed
    # (`terminationGracePeriodSeconds`).
    terminationGracePeriodSeconds: 10

    # Annotations for each ingress gateway's pods, as a map or a YAML string. A string is evaluated
    # as a Helm template.
    annotations: null

    # Consul namespace that each ingress gateway registers in. Requires Consul Enterprise and
    # `global.enableConsulNamespaces`.
    consulNamespace: default

  # The ingress gateways, each with its own Deployment. Every entry requires a unique name and
  # inherits unset values from `defaults`. Setting this list replaces the default gateway.
  gateways: [{"name": "ingress-gateway"}]

# Terminating gateways connect the mesh to external services, as configured by a TerminatingGateway
# resource. Requires `connectInject`.
terminatingGateways:

  # Deploys the terminating gateways listed in `gateways`. Requires `connectInject.enabled`.
  enabled: false

  # Log level of the terminating gateways (`-log-level` of consul-dataplane); empty uses
  # `global.logLevel`.
  logLevel: ""

  # Defaults for every entry in `gateways`.
  defaults:

    # Number of pods for each terminating gateway. Use at least 2 to keep serving traffic if a node
    # fails.
    replicas: 1

    # A HorizontalPodAutoscaler for each terminating gateway. Requires a metrics server in the
    # cluster. Not available in the official chart.
    autoscaling:

      # Enables autoscaling for each terminating gateway. The Deployment then omits `replicas`, so
      # that an upgrade does not reset the replica count.
      enabled: false

      # Minimum number of pods for each terminating gateway; null uses `replicas`.
      minReplicas: null

      # Maximum number of pods for each terminating gateway.
      maxReplicas: 5

      # Metrics that determine the number of pods for each terminating gateway. A `Utilization`
      # target requires a matching entry in `resources.requests`.
      metrics: [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}]

    # Secrets and ConfigMaps to mount in each gateway's pods at `/consul/userconfig/<name>`, such as
    # certificates for the external services.
    extraVolumes: []

    # The ServiceAccount of each gateway.
    serviceAccount:

      # Annotations for each terminating gateway's ServiceAccount, as a map or a YAML string. A
      # string is evaluated as a Helm template.
      annotations: null

    # CPU and memory for each gateway's container.
    resources:

      # Resources that the scheduler reserves for each pod.
      requests:

        # Memory request for each terminating gateway. The pod will stay Pending if no node has
        # enough unreserved memory.
        memory: "100Mi"

        # CPU request for each terminating gateway; 100m is a tenth of a core.
        cpu: "100m"

      # Maximum resources that the container may use.
      limits:

        # Memory limit for each terminating gateway. Above the limit, the container is OOM-killed
        # and restarted; null sets no limit.
        memory: "100Mi"

        # CPU limit for each terminating gateway. Above the limit, the container is throttled; null
        # sets no limit.
        cpu: "100m"

    # Affinity rules for each terminating gateway's pods, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    affinity: null

    # Tolerations for each terminating gateway's pods, as a list or a YAML string. A string is
    # evaluated as a Helm template.
    tolerations: null

    # Topology spread constraints for each terminating gateway's pods, as a list or a YAML string. A
    # string is evaluated as a Helm template.
    topologySpreadConstraints: ""

    # Node selector for each terminating gateway, as a map or a YAML string. A string is evaluated
    # as a Helm template.
    nodeSelector: null

    # PriorityClass name for each terminating gateway's pods; empty uses the cluster's default
    # priority.
    priorityClassName: ""

    # Annotations for each terminating gateway's pods, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    annotations: null

    # Consul namespace that each terminating gateway registers in. Requires Consul Enterprise and
    # `global.enableConsulNamespaces`.
    consulNamespace: default

  # The terminating gateways, each with its own Deployment. Every entry requires a unique name and
  # inherits unset values from `defaults`. Setting this list replaces the default gateway.
  gateways: [{"name": "terminating-gateway"}]

# The pod that issues the injector's webhook certificate and renews it before it expires. It is
# deployed with `connectInject`, unless Vault issues the certificate.
webhookCertManager:

  # Tolerations for the webhook-cert-manager pod, as a list or a YAML string. A string is evaluated
  # as a Helm template.
  tolerations: null

  # Node selector for the webhook-cert-manager pod, as a map or a YAML string. A string is evaluated
  # as a Helm template.
  nodeSelector: null

  # CPU and memory for the webhook-cert-manager container.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for webhook-cert-manager. The pod will stay Pending if no node has enough
      # unreserved memory.
      memory: "50Mi"

      # CPU request for webhook-cert-manager; 100m is a tenth of a core.
      cpu: "100m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for webhook-cert-manager. Above the limit, the container is OOM-killed and
      # restarted; null sets no limit.
      memory: "50Mi"

      # CPU limit for webhook-cert-manager. Above the limit, the container is throttled; null sets
      # no limit.
      cpu: "100m"

# A demo Prometheus server: one pod without persistent storage. Not for production.
prometheus:

  # Deploys the demo Prometheus server, which scrapes pods with `prometheus.io` annotations. Point
  # `ui.metrics.baseURL` at this server to see metrics in the Consul UI.
  enabled: false

# The pod that `helm test` runs.
tests:

  # Adds a pod for `helm test` that checks that the Consul servers respond. The pod is not created
  # by an install or upgrade.
  enabled: true

# A Deployment that receives telemetry from the mesh proxies and forwards it over OTLP. It runs in
# the mesh, so it requires `connectInject`.
telemetryCollector:

  # Deploys the telemetry collector and configures injected proxies to send telemetry to it.
  # Requires `connectInject.enabled`. Required by `global.metrics.datadog.otlp`.
  enabled: false

  # Log level of the collector's proxy and init container; empty uses `global.logLevel`.
  logLevel: ""

  # Image for the telemetry collector. Must not be empty, because there is no global fallback.
  image: hashicorp/consul-telemetry-collector:0.0.2

  # CPU and memory for the collector's container.
  resources:

    # Resources that the scheduler reserves for each pod.
    requests:

      # Memory request for the collector. The pod will stay Pending if no node has enough unreserved
      # memory.
      memory: "512Mi"

      # CPU request for the collector; 100m is a tenth of a core.
      cpu: "1000m"

    # Maximum resources that the container may use.
    limits:

      # Memory limit for the collector. Above the limit, the container is OOM-killed and restarted;
      # null sets no limit.
      memory: "512Mi"

      # CPU limit for the collector. Above the limit, the container is throttled; null sets no
      # limit.
      cpu: "1000m"

  # Number of collector pods. Sidecars send telemetry to any replica; one replica is enough for most
  # clusters.
  replicas: 1

  # Collector configuration, as a map or a JSON string, such as the endpoint of your own
  # OpenTelemetry collector. It is stored in a ConfigMap and mounted into the pods. A string is
  # evaluated as a Helm template.
  customExporterConfig: null

  # The Kubernetes Service for the collector.
  service:

    # Annotations for the collector's Service, as a map or a YAML string. A string is evaluated as a
    # Helm template.
    annotations: null

  # The collector's ServiceAccount.
  serviceAccount:

    # Annotations for the collector's ServiceAccount, as a map or a YAML string. A string is
    # evaluated as a Helm template.
    annotations: null

  # The init container that registers the collector in Consul.
  initContainer:

    # CPU and memory for the collector's init container; an empty map sets no requests or limits.
    resources: {}

  # Node selector for the collector, as a map or a YAML string. A string is evaluated as a Helm
  # template.
  nodeSelector: null

  # PriorityClass name for the collector's pods (`priorityClassName`); empty uses the cluster's
  # default priority.
  priorityClassName: ""

  # Additional environment variables for the collector's container, as a map of name to value.
  extraEnvironmentVars: {}
