# Every value of Consul on Kubernetes with its default.
# Keep only what you change: a value that is left out has the default written here.

# Settings that several components share: names, images, security, federation, metrics.
global:

  # Installs the CRDs of the Kubernetes Gateway API that Consul's API gateway needs. Switch it off
  # where the cluster or another chart already brings them, as two owners of one CRD get into each
  # other's way.
  installK8sNetworkingCRDs: true

  # The parent of every switch that is "-": servers, UI and others follow it. The injector has a
  # switch of its own (connectInject.enabled), so false here alone still installs the injector.
  enabled: true

  # Log level of every component that does not set its own (`-log-level`), from trace to error.
  # debug and trace are for looking into a fault: busy clusters log a great deal.
  logLevel: info

  # Writes the logs of all components but Consul's agents as JSON, one object a line (`-log-json`),
  # for log collectors. Servers and client agents have an option of their own: `log_json: true` in
  # `server.extraConfig` and `client.extraConfig`.
  logJSON: false

  # Prefix of the names of all objects. null takes it from the release name; a change later renames
  # every object, and so makes new ones.
  name: null

  # DNS domain that Consul answers for (`domain` of the agent); the servers' certificates carry it.
  # Names then read `<service>.service.<domain>`.
  domain: consul

  # Cluster peering, which joins the meshes of independent Consul clusters.
  peering:

    # Turns on cluster peering in the servers, and the controllers of PeeringAcceptor and
    # PeeringDialer objects in the injector. Needs TLS, the injector and a mesh gateway.
    enabled: false

  # Admin partitions (Consul Enterprise), which give tenants separate parts of one Consul cluster.
  adminPartitions:

    # Puts this Kubernetes cluster in an admin partition. Needs Consul Enterprise and
    # enableConsulNamespaces, and excludes federation; it also exposes the servers unless
    # server.exposeService says otherwise.
    enabled: false

    # The partition of this Kubernetes cluster. It must be `default` where the servers run; another
    # name makes a job create the partition, and needs externalServers.
    name: default

  # Image of the Consul servers and clients (`consul` itself). A change rolls the servers, one at a
  # time.
  image: hashicorp/consul:2.1.1

  # Secrets with credentials for private registries. Every ServiceAccount gets them, so all pods may
  # use them.
  imagePullSecrets: []

  # Image of the control plane: the injector, catalog sync, the CNI installer and all jobs. Keep its
  # version with that of `image`.
  imageK8S: hashicorp/consul-k8s-control-plane:2.1.1

  # When the kubelet fetches images (`imagePullPolicy` of the containers, also of sidecars and API
  # gateways); empty leaves it to Kubernetes: Always for `latest`, otherwise IfNotPresent.
  imagePullPolicy: ""

  # Name of the Consul datacenter (`datacenter` of the agents). Names in Consul DNS and the servers'
  # certificates hold it, so a running datacenter cannot be renamed.
  datacenter: dc1

  # Makes a PodSecurityPolicy for each component, with the RBAC rule that allows its use.
  enablePodSecurityPolicies: false

  # Where secrets come from other than Kubernetes.
  secretsBackend:

    # Vault as the source of certificates, tokens and keys. Pods get them from the Vault agent that
    # the Vault injector adds, so that has to run in the cluster.
    vault:

      # Vault Enterprise namespace that all pods log in to (`vault.hashicorp.com/namespace`); empty
      # for the root.
      vaultNamespace: ""

      # Reads secrets from Vault: each secretName is then a Vault path and each secretKey a field.
      # Needs the roles below for every component that is on.
      enabled: false

      # Vault role of the server pods (`vault.hashicorp.com/role`). Its policy must allow every
      # secret that the servers read. Required with Vault where servers run.
      consulServerRole: ""

      # Vault role of the client pods (`vault.hashicorp.com/role`). Its policy must allow the gossip
      # key and, with TLS, the CA certificate. Required with Vault where clients run.
      consulClientRole: ""

      # Vault role of the job that sets up ACLs. It reads and writes the bootstrap token. Required
      # with Vault and acls.manageSystemACLs.
      manageSystemACLsRole: ""

      # Vault role of the job that creates the admin partition. Its policy must allow the bootstrap
      # token.
      adminPartitionsRole: ""

      # Vault role of the injector, for its webhook certificate. Give it together with
      # connectInject.tlsCert and connectInject.caCert below, or none of the three.
      connectInjectRole: ""

      # Vault role of a job that the official chart runs for `ai.enabled`. chartgen has no such job,
      # and the role no effect.
      featureGateSetRole: ""

      # Vault role of pods that only need the servers' CA certificate: injector, gateways, catalog
      # sync. Required with Vault and TLS.
      consulCARole: ""

      # Further annotations of every pod that gets a Vault agent, such as those which tune the
      # agent. Text is evaluated as a Helm template.
      agentAnnotations: null

      # The CA that signed Vault's own certificate, for the Vault agents to check it.
      ca:

        # Kubernetes Secret with the CA certificate of Vault itself; empty where the system's roots
        # do.
        secretName: ""

        # Key of Vault's CA certificate in that Kubernetes Secret; give it with secretName.
        secretKey: ""

      # Vault as the certificate authority of the service mesh (`connect.ca_provider: vault` of the
      # servers).
      connectCA:

        # URL at which the servers reach Vault (`address` of the CA configuration).
        address: ""

        # Path in Vault of the Kubernetes auth method that the servers log in through
        # (`mount_path`).
        authMethodPath: kubernetes

        # Path in Vault of the PKI engine that holds the root certificate (`root_pki_path`).
        rootPKIPath: ""

        # Path in Vault of the PKI engine that signs the leaf certificates
        # (`intermediate_pki_path`).
        intermediatePKIPath: ""

        # Further server configuration as JSON that is loaded beside the CA's own, for instance CA
        # options such as `leaf_cert_ttl`. Text is evaluated as a Helm template.
        additionalConfig: "{}\n"

      # Where in Vault the injector's webhook certificate comes from.
      connectInject:

        # The CA of the webhook certificate.
        caCert:

          # Vault path of the CA certificate that the Kubernetes API server checks the injector's
          # webhook with. Needs tlsCert and connectInjectRole too.
          secretName: null

        # The webhook certificate.
        tlsCert:

          # Vault path that issues the certificate of the injector's webhook. Needs caCert and
          # connectInjectRole too; webhook-cert-manager is then left out.
          secretName: null

  # Encryption of gossip (Serf) between all servers and clients with one symmetric key. Either
  # generate a key or name one.
  gossipEncryption:

    # Makes a job generate the key and keep it in a Secret. Excludes secretName and secretKey, and
    # does not work with Vault.
    autoGenerate: false

    # Secret (or Vault path) that holds the key, as `openssl rand -base64 32` prints it. Give it
    # with secretKey; all members of the cluster need the same key.
    secretName: ""

    # Key of the gossip key in that Secret, or field in Vault; give it with secretName.
    secretKey: ""

    # Log level of the job that generates the key; empty takes global.logLevel.
    logLevel: ""

  # DNS servers that agents ask for names outside Consul's domain (`-recursor`), in this order.
  recursors: []

  # TLS on the servers' HTTP, gRPC and RPC, and the certificates for it.
  tls:

    # Encrypts traffic to and between Consul's agents. Certificates are generated unless caCert,
    # server.serverCert or Vault bring them; the HTTP API moves to port 8501.
    enabled: false

    # Log level of the jobs that make and remove certificates; empty takes global.logLevel.
    logLevel: ""

    # Clients get their certificates from the servers (`auto_encrypt`) rather than from a CA key
    # that is mounted in their pods. Must be on for Vault with clients.
    enableAutoEncrypt: false

    # Further DNS names in the servers' generated certificate, such as that of an ingress in front
    # of the UI.
    serverAdditionalDNSSANs: []

    # Further IP addresses in the servers' generated certificate, such as that of a load balancer.
    # 127.0.0.1 is always in it.
    serverAdditionalIPSANs: ["::1"]

    # Agents check each other's certificates (`verify_outgoing`, `verify_server_hostname`,
    # `internal_rpc.verify_incoming`). Switch it off only while an existing cluster is moved to TLS.
    verify: true

    # Closes the plain HTTP port 8500 of the agents (`ports.http: -1`). false leaves both open, for
    # tools that cannot use TLS yet.
    httpsOnly: true

    # The CA certificate that everything checks the servers with, where it is not generated.
    caCert:

      # Secret (or Vault path) with the CA certificate. Give caKey as well, or server.serverCert;
      # otherwise the servers' certificate comes from another CA.
      secretName: null

      # Key of the CA certificate in that Secret; null stands for `tls.crt`.
      secretKey: null

    # The private key of that CA.
    caKey:

      # Secret with the CA's private key, which the job signs the servers' certificate with. With
      # auto-encrypt clients do not need it.
      secretName: null

      # Key of the private key in that Secret; null stands for `tls.key`.
      secretKey: null

    # Annotations of the pods of the TLS jobs, for instance to keep another mesh's sidecar out of
    # them. Text is evaluated as a Helm template.
    annotations: null

  # Uses Consul namespaces (Enterprise): the injector, catalog sync and gateways register services
  # in the namespaces that their consulNamespaces say. A running installation cannot go back.
  enableConsulNamespaces: false

  # Access control lists of Consul, and the jobs that set them up.
  acls:

    # Turns ACLs on with default deny, makes a bootstrap token and gives every component a token of
    # its own. Needs servers in this release or externalServers.
    manageSystemACLs: false

    # Log level of the jobs that set up ACLs and clean up after them; empty takes global.logLevel.
    logLevel: ""

    # The auth methods that Consul's components and mesh workloads log in with.
    authMethod:

      # Prefix of the auth methods `NAME-k8s-component-auth-method` and `NAME-k8s-auth-method`;
      # empty uses the prefix of the chart's objects. Clusters that share servers and an admin
      # partition each need their own.
      name: ""

      # Lets the ACL Job create and update the auth methods. With false they must exist before the
      # installation, and the Job manages only policies, roles and binding rules.
      create: true

    # A bootstrap token that exists already; without it the job makes one and keeps it in a Secret.
    bootstrapToken:

      # Secret (or Vault path) with the bootstrap token. The job fills an empty one; in Vault, the
      # path has to exist. Give it with secretKey.
      secretName: null

      # Key of the bootstrap token in that Secret, or field in Vault.
      secretKey: null

    # Makes a token for ACL replication, in the primary datacenter of a federation. The federation
    # secret carries it to the secondaries. Needs manageSystemACLs.
    createReplicationToken: false

    # The token with which a secondary datacenter replicates ACLs from the primary.
    replicationToken:

      # Secret (or Vault path) with the replication token, in a secondary datacenter. Usually that
      # of the federation secret. Give it with secretKey.
      secretName: null

      # Key of the replication token in that Secret, or field in Vault.
      secretKey: null

    # CPU and memory of the ACL jobs' containers.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for each ACL job; where no node has it, the pod stays
        # pending.
        memory: "50Mi"

        # CPU that is set aside on a node for each ACL job; 100m is a tenth of a core.
        cpu: "50m"

      # What a container may use at most.
      limits:

        # Memory above which each ACL job is killed (OOMKilled) and restarted; null sets no limit.
        memory: "50Mi"

        # CPU beyond which each ACL job is slowed down; null lets it use what its node has free.
        cpu: "50m"

    # The token for a cluster that only holds an admin partition.
    partitionToken:

      # Secret (or Vault path) with the token that creates and manages this cluster's partition.
      # Give it with secretKey.
      secretName: null

      # Key of the partition token in that Secret, or field in Vault.
      secretKey: null

    # Taints that the pods of the ACL jobs put up with, and those of the jobs that make and remove
    # the API gateway's objects. Text is evaluated as a Helm template.
    tolerations: ""

    # Labels that a node must carry to run the ACL jobs, as a map or as text that holds YAML. Text
    # is evaluated as a Helm template.
    nodeSelector: null

    # Annotations of the pods of the ACL jobs, as a map or as text that holds YAML; to keep a mesh
    # of another kind out of them, for instance. Text is evaluated as a Helm template.
    annotations: null

  # Installation by Argo CD.
  argocd:

    # Makes the ACL job a Sync hook of Argo CD (`argocd.argoproj.io/hook`), which removes it when it
    # has succeeded. Set it where Argo CD installs the chart.
    enabled: false

  # The licence of Consul Enterprise.
  enterpriseLicense:

    # Secret (or Vault path) that holds the licence. Give it with secretKey; an Enterprise image
    # does not start without one.
    secretName: null

    # Key of the licence in that Secret, or field in Vault.
    secretKey: null

    # Servers and clients read the licence at start (`CONSUL_LICENSE_PATH`), as Consul 1.10 and
    # later want. false leaves it to a job that calls the licence API of older versions.
    enableLicenseAutoload: true

  # WAN federation of datacenters over mesh gateways.
  federation:

    # Joins this datacenter to others through mesh gateways
    # (`connect.enable_mesh_gateway_wan_federation`). Needs TLS and meshGateway, and excludes admin
    # partitions.
    enabled: false

    # In the primary datacenter, makes a job write a Secret with what secondaries need: the CA,
    # gateway addresses, gossip key and replication token. Copy it into their clusters.
    createFederationSecret: false

    # Name of the primary datacenter (`primary_datacenter`), in a secondary. null or this
    # datacenter's own name means that this is the primary.
    primaryDatacenter: null

    # Addresses of the primary's mesh gateways as host:port (`primary_gateways`), in a secondary.
    # The federation secret holds them too.
    primaryGateways: []

    # Address of this cluster's API server as the primary datacenter reaches it, in a secondary with
    # ACLs: the primary's servers check ServiceAccount tokens there.
    k8sAuthMethodHost: null

    # Log level of the job that makes the federation secret; empty takes global.logLevel.
    logLevel: ""

  # Metrics of agents, gateways and sidecars, and who collects them.
  metrics:

    # The parent of all metrics settings: gateways and, through "-", sidecars and the UI expose
    # Prometheus metrics. Servers and clients also need enableAgentMetrics.
    enabled: false

    # Servers and clients expose metrics at `/v1/agent/metrics`
    # (`telemetry.prometheus_retention_time`), with annotations that Prometheus finds them by. Needs
    # enabled.
    enableAgentMetrics: false

    # Leaves the host name out of the agents' metric names (`telemetry.disable_hostname`). Needs
    # enabled and enableAgentMetrics.
    disableAgentHostName: false

    # Adds metrics of the machine itself (`telemetry.enable_host_metrics`) to the agents'. Has no
    # effect without enabled and enableAgentMetrics.
    enableHostMetrics: false

    # How long agents keep a metric for Prometheus to fetch (`telemetry.prometheus_retention_time`).
    # Use at least twice the scrape interval.
    agentMetricsRetentionTime: "1m"

    # Mesh, ingress, terminating and API gateways expose Envoy's metrics on port 20200 with
    # annotations for Prometheus. Needs enabled.
    enableGatewayMetrics: true

    # Sidecars and gateways send their metrics to the telemetry collector. Switch
    # telemetryCollector.enabled on too.
    enableTelemetryCollector: false

    # Which of the servers' metrics are kept (`telemetry.prefix_filter`).
    prefixFilter:

      # Prefixes of metric names that the agents keep; each becomes a `+` entry of
      # `telemetry.prefix_filter`. An entry here wins over the same in blockList.
      allowList: []

      # Prefixes of metric names that the agents drop; each becomes a `-` entry of
      # `telemetry.prefix_filter`.
      blockList: []

    # PodMonitor objects, which the Prometheus Operator reads, also that of kube-prometheus-stack.
    podMonitors:

      # Adds a PodMonitor for each component that has metrics, in place of a ServiceMonitor, which
      # would scrape each server twice. The cluster needs the operator's definitions. Also set
      # enabled and enableAgentMetrics above.
      enabled: false

      # Labels of the PodMonitors. Prometheus selects PodMonitors by label: kube-prometheus-stack by
      # `release` with the name of its own release.
      labels: {}

      # How often Prometheus scrapes each pod; null takes the interval of Prometheus.
      # agentMetricsRetentionTime must be at least twice as long.
      interval: null

      # The ACL token with which Prometheus reads the metrics of servers and client agents. Needed
      # with ACLs.
      tokenSecret:

        # Kubernetes Secret with the token, in the release's namespace. The token needs the policy
        # `agent_prefix "" { policy = "read" }`.
        secretName: null

        # Key of Prometheus's ACL token in that Secret.
        secretKey: token

      # The CA certificate with which Prometheus verifies the servers. Needed if the CA is in Vault;
      # otherwise PodMonitors use the CA of the chart.
      caSecret:

        # Kubernetes Secret with the certificate, in the release's namespace.
        secretName: null

        # Key of the CA certificate for Prometheus in that Secret.
        secretKey: tls.crt

    # Collection of the servers' metrics by Datadog.
    datadog:

      # Adds what the Datadog agent needs to find the servers: annotations, unified service tags and
      # RBAC. Needs enabled and enableAgentMetrics above.
      enabled: false

      # Collection by scraping.
      openMetricsPrometheus:

        # Datadog scrapes the servers' Prometheus endpoint (its OpenMetrics check). Excludes
        # dogstatsd.
        enabled: false

      # Collection through the telemetry collector.
      otlp:

        # The telemetry collector forwards metrics to the Datadog agent on its node over OTLP. Needs
        # telemetryCollector.enabled.
        enabled: false

        # Protocol in which the telemetry collector sends OTLP to the Datadog agent: http uses its
        # port 4318 and grpc 4317.
        protocol: http

      # Collection by pushing (DogStatsD).
      dogstatsd:

        # Servers push metrics to the Datadog agent (`telemetry.dogstatsd_addr`). Excludes
        # openMetricsPrometheus.
        enabled: false

        # UDS mounts the agent's Unix socket from the node in the server pods; UDP sends to a
        # network address.
        socketTransportType: UDS

        # Where metrics go: the path of the socket on the node for UDS, otherwise a host name or
        # address.
        dogstatsdAddr: /var/run/datadog/dsd.socket

        # UDP port of the Datadog agent, appended to dogstatsdAddr; 0 appends none. It has no
        # meaning with UDS.
        dogstatsdPort: 0

        # Tags on every metric that is pushed (`telemetry.dogstatsd_tags`), as `key:value`.
        dogstatsdTags: ["source:consul", "consul_service:consul-server"]

      # Kubernetes namespace of the Datadog agent. Its ServiceAccount there may read the metrics
      # token when ACLs are on.
      namespace: default

  # NetworkPolicy objects, for clusters whose network plug-in enforces them.
  networkPolicies:

    # Adds a NetworkPolicy for each component that accepts connections. It allows the ports that the
    # component needs with these values, and closes all others.
    enabled: false

  # Image of consul-dataplane, which runs Envoy in every sidecar, gateway and the DNS proxy. A
  # change reaches sidecars when their pods restart.
  imageConsulDataplane: hashicorp/consul-dataplane:2.1.0

  # Image of the job that applies the saved manifests after an upgrade (generateManifests); it needs
  # kubectl and a shell. Empty takes bitnami/kubectl:latest, on OpenShift its own command line.
  imageApplyManifests: ""

  # Runs a job that saves the manifests of the cluster's gateways and routes to a volume, and after
  # an upgrade one that applies them again, for moves between Gateway API groups.
  generateManifests: false

  # StorageClass of the volume that the manifests of gateways and routes are saved to; empty takes
  # the cluster's default.
  generateManifestsStorageClassName: ""

  # Size of the volume that the manifests of gateways and routes are saved to; they are text, so
  # little is needed.
  generateManifestsStorage: "1Gi"

  # CRDs of the API gateway outside OpenShift.
  crds:

    # The CRDs that the cluster has from somebody else, one on a line, as `kubectl get crd --output
    # name` prints them. Of the Kubernetes Gateway API, the chart then brings only what is missing.
    existing: null

    # Installs the CRD of TCPRoute, which is in the Gateway API's experimental channel; the injector
    # then watches such routes.
    enableTcpRoute: true

    # The Gateway API under an API group of Consul's own.
    consulapi:

      # Installs the gateway CRDs in Consul's own API group beside the Kubernetes ones, for clusters
      # whose Gateway API belongs to somebody else.
      enabled: false

  # The global registry of Consul Operations Hub, which receives cluster data from the servers
  # (Consul Enterprise).
  globalRegistry:

    # Makes the servers send cluster data to the global registry. Requires an address, a cluster ID
    # and a token.
    enabled: false

    # Base URL of the global registry, without a path or a trailing slash.
    address: null

    # UUID that identifies this cluster in the global registry.
    clusterId: null

    # Kubernetes Secret in the release's namespace that holds the registry token, even if Vault is
    # enabled.
    tokenSecretName: null

    # Key of the registry token in that Secret.
    tokenSecretKey: null

  # The security context of the job that writes manifests (generateManifests).
  podSecurityContext:

    # Gives the job of generateManifests a group that owns its volume (`fsGroup`), for storage that
    # only root could write otherwise. Other pods are not affected.
    enabled: false

  # Red Hat OpenShift.
  openshift:

    # Adapts to OpenShift: SecurityContextConstraints are made and fixed user IDs left out, as the
    # platform assigns them. On OpenShift transparent proxy also needs connectInject.cni.
    enabled: false

    # Set it for the one upgrade that accompanies the move from OpenShift 4.18 to 4.19, which brings
    # Gateway API CRDs of its own: both sets of gateway CRDs are then kept.
    upgradeTo419From418: false

    # Says that the cluster is OpenShift 4.19 or later. The platform owns the Gateway API CRDs
    # there, so this chart leaves them out.
    isOcpGreaterthan4_18: false

    # CRDs of the API gateway on OpenShift.
    crds:

      # Installs the definition of TCPRoute on OpenShift, which does not bring it;
      # global.crds.enableTcpRoute has no meaning there.
      enableTcpRoute: false

      # The Gateway API under an API group of Consul's own, on OpenShift.
      consulapi:

        # Installs the gateway definitions in Consul's own API group on OpenShift, beside those that
        # the platform owns; global.crds.consulapi has no meaning there.
        enabled: false

  # How long the control plane waits for one answer of Consul's HTTP API (`-api-timeout`), in jobs
  # and controllers.
  consulAPITimeout: "5s"

  # Labels of every pod of this release, on top of those of its component. Pods of the mesh are not
  # this release's and do not get them.
  extraLabels: {}

  # CA certificates in PEM that servers trust beside the image's own (`SSL_CERT_DIR`), such as the
  # one of a private Vault or snapshot store.
  trustedCAs: []

  # Names of experiments that the servers turn on (`experiments` of the agent). They may change or
  # go in any version.
  experiments: []

  # IPv4 and IPv6 together.
  dualStack:

    # Makes agents, sidecars and gateways listen on IPv6 addresses as well as IPv4 ones. The
    # cluster's network must be dual-stack.
    enabled: false

# The Consul servers, a StatefulSet with a volume for each.
server:

  # Runs Consul servers in this release; "-" follows global.enabled. Switch it off where
  # externalServers or another cluster's servers are used.
  enabled: "-"

  # Log level of the servers (`log_level`); empty takes global.logLevel.
  logLevel: ""

  # Image of the servers, in place of global.image, to run them on another version than the clients
  # during an upgrade.
  image: null

  # Number of servers. Use 3 or 5: an even number tolerates no more failures than one fewer. Grow by
  # changing it; before shrinking, mind the quorum.
  replicas: 1

  # Number of servers that must have joined before they elect a leader (`bootstrap_expect`); null
  # takes replicas. It must not be below replicas, and only servers from outside justify more.
  bootstrapExpect: null

  # A certificate for the servers that exists already.
  serverCert:

    # Secret of type `kubernetes.io/tls` with the servers' certificate and key, or the Vault path
    # that issues it. Nothing is generated then, so global.tls.caCert is needed. Names in it:
    # `server.<datacenter>.<domain>`, those of the servers' Service, and all below these.
    secretName: null

  # Opens the gossip, RPC and gRPC ports of the servers on their nodes (`hostPort` 8300 to 8302 and
  # 8502) and announces the node's address, so that agents outside the cluster can join. With
  # connectInject or syncCatalog, which then ask the servers there too, also that of the HTTP API:
  # 8501, or 8500 without TLS. Only one server fits on a node.
  exposeGossipAndRPCPorts: false

  # Ports of the servers that may be moved.
  ports:

    # Gossip within the datacenter.
    serflan:

      # Port of LAN gossip, TCP and UDP (`ports.serf_lan`). Move it where clients with host ports
      # share nodes with exposed servers.
      port: 8301

  # Size of each server's volume. Kubernetes cannot change it in a StatefulSet that exists: resize
  # the claims themselves.
  storage: "10Gi"

  # StorageClass of the servers' volumes; null takes the cluster's default. It cannot be changed
  # later.
  storageClass: null

  # What becomes of the servers' volumes when the StatefulSet is deleted or made smaller
  # (`persistentVolumeClaimRetentionPolicy`); null keeps them. Needs Kubernetes 1.23.
  persistentVolumeClaimRetentionPolicy: null

  # Turns on the service mesh's certificate authority in the servers (`connect.enabled`). Injection
  # and gateways need it.
  connect: true

  # Opens the servers' profiling endpoints (`enable_debug`). extraConfig must not set the same key.
  enableAgentDebug: false

  # The servers' ServiceAccount.
  serviceAccount:

    # Annotations of the servers' ServiceAccount, such as those by which a cloud grants it an
    # identity (for auto-join or snapshots). Text is evaluated as a Helm template.
    annotations: null

  # CPU and memory of the server container, as a map or as text that holds YAML. The defaults suit a
  # trial; production servers want several cores and GiB, as they hold all state in memory. Text is
  # evaluated as a Helm template.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for each server; where no node has it, the pod stays
      # pending.
      memory: "200Mi"

      # CPU that is set aside on a node for each server; 100m is a tenth of a core.
      cpu: "100m"

    # What a container may use at most.
    limits:

      # Memory above which each server is killed (OOMKilled) and restarted; null sets no limit.
      memory: "200Mi"

      # CPU beyond which each server is slowed down; null lets it use what its node has free.
      cpu: "100m"

  # Users and groups of the server pods. Left out on OpenShift, which assigns them. The group must
  # be able to write the volume.
  securityContext:

    # Whether the kubelet refuses to start each server as root.
    runAsNonRoot: true

    # Group ID that the processes of each server run under.
    runAsGroup: 1000

    # User ID that the processes of each server run under.
    runAsUser: 100

    # Group ID that owns the volumes of each server, so that it may write to them.
    fsGroup: 1000

  # Security contexts of single containers; each replaces what the chart would set.
  containerSecurityContext:

    # Security context of the server container; null lets the chart choose a restricted one.
    server: null

    # Security context of the containers of the ACL jobs; null lets the chart choose a restricted
    # one.
    aclInit: null

    # Security context of the containers of the jobs that make and remove certificates; null lets
    # the chart choose a restricted one.
    tlsInit: null

  # Holds back the roll-out: only servers with an ordinal from this number on are updated
  # (`rollingUpdate.partition`). Above 0 the ACL jobs wait too; lower it step by step during an
  # upgrade.
  updatePartition: 0

  # How many servers may be down at once during voluntary disruptions (PodDisruptionBudget).
  disruptionBudget:

    # Makes a PodDisruptionBudget for the servers, so that draining nodes keeps the quorum.
    enabled: true

    # Servers that may be down at once; null works it out from replicas so that a quorum stays. 0
    # counts as unset.
    maxUnavailable: null

  # Further agent configuration of the servers, loaded after the chart's own, as JSON text or as a
  # map. Keys that have a value of their own here (such as `enable_debug` or
  # `telemetry.prefix_filter`) are refused. Text is evaluated as a Helm template.
  extraConfig: "{}\n"

  # Secrets and ConfigMaps to mount in the servers at `/consul/userconfig/<name>`; with `load`,
  # their files become agent configuration.
  extraVolumes: []

  # Further containers in each server pod, written as in a pod, to back up data or ship logs for
  # instance. They share the pod's network and may mount its volumes.
  extraContainers: []

  # Where the servers may run. By default no two share a node, so a cluster with fewer nodes than
  # replicas leaves some pending; null lifts that. Text is evaluated as a Helm template.
  affinity: |
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - labelSelector:
            matchLabels:
              app: {{ template "consul.name" . }}
              release: "{{ .Release.Name }}"
              component: server
          topologyKey: kubernetes.io/hostname

  # Taints that the server pods put up with, as a list or as text that holds YAML, for nodes that
  # are kept for them. Text is evaluated as a Helm template.
  tolerations: ""

  # How evenly the servers are spread over zones or nodes, as a list or as text that holds YAML.
  # Spread over three zones, three servers survive the loss of one. Text is evaluated as a Helm
  # template.
  topologySpreadConstraints: ""

  # Labels that a node must carry to run a server, as a map or as text that holds YAML. A volume
  # that is bound to a node or zone narrows it further. Text is evaluated as a Helm template.
  nodeSelector: null

  # PriorityClass of the server pods; empty leaves them at the cluster's default priority.
  priorityClassName: ""

  # Further labels of the server pods, on top of global.extraLabels. A change rolls the servers.
  extraLabels: null

  # Annotations of the server pods, as a map or as text that holds YAML. A change rolls the servers.
  # Text is evaluated as a Helm template.
  annotations: null

  # A Service through which clients and partitions outside this cluster reach the servers.
  exposeService:

    # Makes a Service beside the usual ones through which partitions, dataplanes and agents outside
    # the cluster reach the servers; "-" follows global.adminPartitions.enabled.
    enabled: "-"

    # Type of the Service. Use LoadBalancer or NodePort, as it is meant for the outside.
    type: LoadBalancer

    # Fixed node ports with type NodePort; null lets Kubernetes pick one.
    nodePort:

      # Port on every node for the servers' HTTP API (8500), where plain HTTP is open; null lets
      # Kubernetes choose.
      http: null

      # Port on every node for the servers' HTTPS API (8501), with TLS; null lets Kubernetes choose.
      https: null

      # Port on every node for LAN gossip (8301), which client agents outside the cluster need; null
      # lets Kubernetes choose.
      serf: null

      # Port on every node for the servers' RPC (8300), which client agents outside the cluster
      # need; null lets Kubernetes choose.
      rpc: null

      # Port on every node for gRPC (8502), which dataplanes outside the cluster use; null lets
      # Kubernetes choose.
      grpc: null

    # Annotations of that Service, such as those that configure a cloud's load balancer. Text is
    # evaluated as a Helm template.
    annotations: null

  # The headless Service through which pods find the servers.
  service:

    # Annotations of the servers' headless Service, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    annotations: null

  # Environment variables of the server container, such as proxy settings or cloud credentials.
  extraEnvironmentVars: {}

  # The snapshot agent (Consul Enterprise), a container beside each server that saves Consul's state
  # at intervals.
  snapshotAgent:

    # Runs the snapshot agent in the server pods. Needs an Enterprise image and licence, and usually
    # configSecret to say where snapshots go.
    enabled: false

    # Time from one snapshot to the next (`-interval`), with its unit. What changed since the last
    # one is lost in a disaster.
    interval: "1h"

    # Configuration of the snapshot agent, which may hold credentials.
    configSecret:

      # Secret (or Vault path) with the snapshot agent's configuration as JSON. Give it with
      # secretKey; null saves to the local disk.
      secretName: null

      # Key of the snapshot agent's configuration in that Secret, or field in Vault.
      secretKey: null

    # CPU and memory of the snapshot agent's container.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for the snapshot agent; where no node has it, the pod
        # stays pending.
        memory: "50Mi"

        # CPU that is set aside on a node for the snapshot agent; 100m is a tenth of a core.
        cpu: "50m"

      # What a container may use at most.
      limits:

        # Memory above which the snapshot agent is killed (OOMKilled) and restarted; null sets no
        # limit.
        memory: "50Mi"

        # CPU beyond which the snapshot agent is slowed down; null lets it use what its node has
        # free.
        cpu: "50m"

    # CA certificate in PEM that the snapshot agent trusts in addition, such as that of an
    # S3-compatible store of your own.
    caCert: null

    # Environment variables of the snapshot agent's container, such as the credentials or the region
    # of a cloud store.
    extraEnvironmentVars: {}

    # Secrets and ConfigMaps to mount in the snapshot agent's container at
    # `/consul/userconfig/<name>`.
    extraVolumes: []

  # Audit logs of Consul Enterprise.
  auditLogs:

    # Servers record who did what (`audit.enabled`). Needs Enterprise and
    # global.acls.manageSystemACLs, and at least one sink to write to.
    enabled: false

    # Where audit logs go; each becomes an entry of `audit.sink` under its name. The path must lie
    # on a volume that the servers can write.
    sinks: []

  # Limits that keep servers from being overrun (`limits` of the agent).
  limits:

    # Rate of requests from all clients together to one server (`limits.request_limits`).
    requestLimits:

      # What servers do with requests above the rates (`request_limits.mode`): disabled does not
      # count them, permissive only logs them, enforce refuses them. Try permissive first.
      mode: disabled

      # Requests per second that only read, which each server takes before requestLimits.mode acts
      # (`read_rate`); -1 for no limit.
      readRate: -1

      # Requests per second that write, which each server takes before requestLimits.mode acts
      # (`write_rate`); -1 for no limit.
      writeRate: -1

# Consul servers outside this release, on virtual machines or in another cluster. Components then
# use them, and server.enabled must be off.
externalServers:

  # Uses servers outside this release. Excludes servers in it: set server.enabled to false too.
  enabled: false

  # Where the servers are: a host name, an IP address, or `exec=` with a command that prints
  # addresses (`CONSUL_ADDRESSES`, as go-netaddrs reads it). Only the first entry is used.
  hosts: []

  # Port of the servers' HTTP API (`CONSUL_HTTP_PORT`), also where it is plain HTTP.
  httpsPort: 8501

  # Port of the servers' gRPC (`CONSUL_GRPC_PORT`), which sidecars and gateways get their
  # configuration from.
  grpcPort: 8502

  # Name that the servers' certificate must carry (`CONSUL_TLS_SERVER_NAME`), where it is not the
  # name that they are reached by.
  tlsServerName: null

  # Checks the servers' certificate with the images' own CA roots rather than with
  # global.tls.caCert, for servers with a certificate of a public CA.
  useSystemRoots: false

  # Address of this cluster's API server as the servers reach it. Needed with ACLs: the servers
  # check ServiceAccount tokens there (`host` of the auth method).
  k8sAuthMethodHost: null

  # Keeps using the hosts as given rather than the addresses that the servers announce
  # (`CONSUL_SKIP_SERVER_WATCH`). Set it for servers behind a load balancer.
  skipServerWatch: false

# Consul client agents, one on each node (a DaemonSet). The mesh does not need them any more; they
# serve programs that talk to an agent on their node.
client:

  # Runs a client agent on every node (a DaemonSet); "-" follows global.enabled. Sidecars and
  # catalog sync talk to the servers themselves, so only programs that need an agent on their node
  # want it.
  enabled: false

  # Log level of the clients (`log_level`); empty takes global.logLevel.
  logLevel: ""

  # Image of the client agents, in place of global.image. Agents must not be newer than the servers.
  image: null

  # What clients join (`-retry-join`): addresses, names, or a cloud auto-join text. null joins the
  # servers of this release; externalServers.hosts is not used for joining. Servers of another
  # release in this cluster are found by `provider=k8s namespace=consul
  # label_selector="app=consul,component=server"`: the chart lets the clients list the pods in that
  # namespace. Without `namespace=`, they search `default`.
  join: null

  # Folder on the node for the agent's data, so that it outlives the pod; null uses a folder that
  # goes with it (`emptyDir`).
  dataDirectoryHostPath: null

  # Opens the clients' gRPC port 8502 on each node, for proxies that get their configuration from
  # the client.
  grpc: true

  # Metadata of the client's node in Consul (`-node-meta`), beside which further keys may stand.
  nodeMeta:

    # Node metadata with the client pod's name; the variable is filled in when the pod starts.
    pod-name: "${HOSTNAME}"

    # Node metadata with the Kubernetes node's address; the variable is filled in when the pod
    # starts.
    host-ip: "${HOST_IP}"

  # Opens the clients' gossip port on their nodes (`hostPort` 8301) and announces the node's
  # address, so that agents outside the cluster can reach them.
  exposeGossipPorts: false

  # The clients' ServiceAccount.
  serviceAccount:

    # Annotations of the clients' ServiceAccount, such as a cloud identity for auto-join. Text is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory of the client container, as a map or as text that holds YAML. Text is evaluated
  # as a Helm template.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for each client; where no node has it, the pod stays
      # pending.
      memory: "100Mi"

      # CPU that is set aside on a node for each client; 100m is a tenth of a core.
      cpu: "100m"

    # What a container may use at most.
    limits:

      # Memory above which each client is killed (OOMKilled) and restarted; null sets no limit.
      memory: "100Mi"

      # CPU beyond which each client is slowed down; null lets it use what its node has free.
      cpu: "100m"

  # Users and groups of the client pods. Left out on OpenShift, which assigns them.
  securityContext:

    # Whether the kubelet refuses to start each client as root.
    runAsNonRoot: true

    # Group ID that the processes of each client run under.
    runAsGroup: 1000

    # User ID that the processes of each client run under.
    runAsUser: 100

    # Group ID that owns the volumes of each client, so that it may write to them.
    fsGroup: 1000

  # Security contexts of single containers; each replaces what the chart would set.
  containerSecurityContext:

    # Security context of the client container; null lets the chart choose a restricted one.
    client: null

    # Security context of the init container that logs the client in with ACLs; null lets the chart
    # choose a restricted one.
    aclInit: null

    # Security context of the init container that makes the client's certificate; null lets the
    # chart choose a restricted one.
    tlsInit: null

  # The init container that logs a client in with ACLs.
  aclInit:

    # A random wait before the log-in, so that many clients that start together do not overrun the
    # servers.
    startupStagger:

      # Makes each client wait a random time between minSeconds and maxSeconds before it logs in, so
      # that a large cluster does not ask the servers for all tokens at once.
      enabled: false

      # Shortest wait in seconds of a client before it logs in. Used with startupStagger.enabled.
      minSeconds: 0

      # Longest wait in seconds of a client before it logs in; not below minSeconds.
      maxSeconds: 0

  # Further agent configuration of the clients, loaded after the chart's own, as JSON text or as a
  # map. Text is evaluated as a Helm template.
  extraConfig: "{}\n"

  # Secrets and ConfigMaps to mount in the clients at `/consul/userconfig/<name>`; with `load`,
  # their files become agent configuration.
  extraVolumes: []

  # Further containers in each client pod, written as in a pod. They run on every node.
  extraContainers: []

  # Taints that the client pods put up with. A client runs only on nodes whose taints it tolerates,
  # and the job of the federation secret uses the same. Text is evaluated as a Helm template.
  tolerations: ""

  # Labels that a node must carry to run a client; the job of the federation secret uses the same.
  # Text is evaluated as a Helm template.
  nodeSelector: null

  # Which nodes get a client, by more than labels, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  affinity: null

  # PriorityClass of the client pods; empty leaves them at the cluster's default priority.
  priorityClassName: ""

  # Annotations of the client pods, as a map or as text that holds YAML. A change replaces the
  # clients node by node. Text is evaluated as a Helm template.
  annotations: null

  # Further labels of the client pods, on top of global.extraLabels.
  extraLabels: null

  # Environment variables of the client container, such as proxy settings or credentials for cloud
  # auto-join.
  extraEnvironmentVars: {}

  # How client pods resolve names (`dnsPolicy`); null leaves it to Kubernetes. With hostNetwork it
  # should be ClusterFirstWithHostNet, or the clients do not find the cluster's Services.
  dnsPolicy: null

  # Runs clients in the node's network (`hostNetwork`), for networks without host ports. It usually
  # wants dnsPolicy ClusterFirstWithHostNet.
  hostNetwork: false

  # How client pods are replaced on a change (`updateStrategy` of the DaemonSet); null leaves it to
  # Kubernetes, which replaces one pod at a time. Text is evaluated as a Helm template.
  updateStrategy: null

  # When the kubelet restarts a client (`livenessProbe`); an empty map adds no probe. It is used as
  # it is given, so write the action as well as the timings.
  livenessProbe: {}

  # When a client counts as ready (`readinessProbe`). It takes the place of the chart's own probe,
  # which asks the agent for the leader, so write the action as well as the timings.
  readinessProbe: {}

# Consul DNS in the cluster.
dns:

  # Makes a Service that answers Consul DNS, to which the cluster's DNS can forward; "-" follows
  # connectInject.transparentProxy.defaultEnabled.
  enabled: "-"

  # Sidecars with transparent proxy catch their pod's DNS and ask Consul first
  # (`-enable-consul-dns`); "-" follows connectInject.transparentProxy.defaultEnabled.
  enableRedirection: "-"

  # Type of the Service that answers Consul DNS. ClusterIP is what the cluster's own DNS needs;
  # LoadBalancer or NodePort open it to machines outside.
  type: ClusterIP

  # Fixed address of the DNS Service in the cluster, so that the cluster's DNS can name it as a
  # stub; null lets Kubernetes pick one. `None` makes the Service headless: its name then stands for
  # the addresses of the pods. It cannot be changed later.
  clusterIP: null

  # Annotations of the DNS Service, and of the DNS proxy's pods and Service, as a map or as text
  # that holds YAML. Text is evaluated as a Helm template.
  annotations: null

  # Further fields of the DNS Service's `spec`, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  additionalSpec: null

  # A Deployment of consul-dataplane that only answers DNS, asking the servers for it.
  proxy:

    # Runs the DNS proxy; the DNS Service then leads to it. "-" follows global.enabled.
    enabled: false

    # Number of DNS proxy pods; use at least 2 where workloads depend on Consul names.
    replicas: 1

    # Port that the DNS proxy listens on, TCP and UDP, in its pods and Service. Below 1024 the
    # container needs the NET_BIND_SERVICE capability, which is given.
    port: 53

    # A token for the DNS proxy that exists already.
    aclToken:

      # Secret with the ACL token that the DNS proxy asks the servers with; null lets it log in for
      # one of its own when ACLs are on. Give it with secretKey.
      secretName: null

      # Key of the DNS proxy's token in that Secret, or field in Vault.
      secretKey: null

# Consul's web UI, which the servers serve, and how it is reached.
ui:

  # Turns the UI on in the servers (`ui_config.enabled`); "-" follows global.enabled.
  enabled: "-"

  # The Service of the UI.
  service:

    # Makes a Service for the UI, which stands on the servers. An Ingress needs it; without it the
    # UI is reached through the servers' own Service or a port-forward.
    enabled: true

    # Type of the UI's Service; null stands for ClusterIP. LoadBalancer opens the UI to the outside,
    # so have ACLs and TLS on.
    type: null

    # Ports of the UI's Service.
    port:

      # Port of the UI's Service for plain HTTP, which exists unless TLS is on with httpsOnly. The
      # Ingress expects 80.
      http: 80

      # Port of the UI's Service for HTTPS, which exists with TLS. The Ingress expects 443.
      https: 443

    # Fixed node ports with type NodePort; null lets Kubernetes pick one.
    nodePort:

      # Port on every node for the UI over plain HTTP, with service.type NodePort; null lets
      # Kubernetes choose.
      http: null

      # Port on every node for the UI over HTTPS, with service.type NodePort; null lets Kubernetes
      # choose.
      https: null

    # Annotations of the UI's Service, such as those that configure a cloud's load balancer. Text is
    # evaluated as a Helm template.
    annotations: null

    # Further fields of the UI Service's `spec`, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    additionalSpec: null

  # An Ingress for the UI.
  ingress:

    # Makes an Ingress that leads to the UI's Service. Give at least one host, and an ingress
    # controller has to run in the cluster.
    enabled: false

    # Class of the Ingress (`ingressClassName`); empty takes the cluster's default.
    ingressClassName: ""

    # How the paths of the Ingress are compared (`pathType` of its rules): Prefix by path segments,
    # Exact as a whole, ImplementationSpecific as the ingress controller likes.
    pathType: Prefix

    # Hosts and paths that lead to the UI; each host gives one rule of the Ingress. Without paths a
    # host leads to the UI with `/`.
    hosts: []

    # Certificates of the Ingress and the hosts that they are for (`tls` of the Ingress).
    tls: []

    # Annotations of the Ingress, such as those of its controller. With TLS on, tell it to speak
    # HTTPS to the UI. Text is evaluated as a Helm template.
    annotations: null

  # Graphs of services' metrics in the UI.
  metrics:

    # Lets the UI show charts of services, which it asks Prometheus for through the servers; "-"
    # follows global.metrics.enabled.
    enabled: "-"

    # Where the UI gets metrics from (`ui_config.metrics_provider`); Consul itself knows prometheus.
    provider: prometheus

    # URL of Prometheus as the servers reach it (`ui_config.metrics_proxy.base_url`); the UI's
    # questions go through the servers. The default fits the bundled one.
    baseURL: http://prometheus-server

  # Links from the UI to dashboards.
  dashboardURLTemplates:

    # URL of a dashboard for a service (`ui_config.dashboard_url_templates.service`), with
    # placeholders that the UI fills in.
    service: ""

# A program that copies services between Kubernetes and Consul, in one or both directions, so that
# each side can look up the other's.
syncCatalog:

  # Deploys the program that copies services between Kubernetes and Consul; "-" follows
  # global.enabled. Which directions it works in, toConsul and toK8S say.
  enabled: false

  # Removes the synced services and their node from Consul when the release is uninstalled, or when
  # sync is switched off by an upgrade (a hook job each).
  cleanupNodeOnRemoval: false

  # Image of the sync program, in place of global.imageK8S. Keep its version with that of the
  # servers.
  image: null

  # Whether Services are copied to Consul unless annotated otherwise. With false only Services with
  # the annotation `consul.hashicorp.com/service-sync` set to true are (`-k8s-default-sync`).
  default: true

  # Priority class of the sync pod (`priorityClassName`); empty for none.
  priorityClassName: ""

  # Copies Kubernetes Services to Consul; false switches this direction off (`-to-consul`).
  toConsul: true

  # Copies Consul services to Kubernetes, as Services of type ExternalName; false switches this
  # direction off (`-to-k8s`) and takes away the right to write Services.
  toK8S: true

  # Prefix of the names of Services that are copied from Consul to Kubernetes
  # (`-k8s-service-prefix`).
  k8sPrefix: null

  # Kubernetes namespaces whose Services are copied to Consul; `*` stands for all
  # (`-allow-k8s-namespace`). With an empty list none are. k8sDenyNamespaces wins over it.
  k8sAllowNamespaces: ["*"]

  # Kubernetes namespaces whose Services are never copied to Consul, even if they are allowed
  # (`-deny-k8s-namespace`).
  k8sDenyNamespaces: ["kube-system", "kube-public"]

  # The one Kubernetes namespace to copy Services from (`-k8s-source-namespace`); null copies from
  # all that k8sAllowNamespaces and k8sDenyNamespaces let through.
  k8sSourceNamespace: null

  # Which Consul namespace a Kubernetes Service goes to. Consul Enterprise, with
  # global.enableConsulNamespaces.
  consulNamespaces:

    # Consul namespace that receives all synced Services while mirroringK8S is off
    # (`-consul-destination-namespace`). It is created if missing; `system`, `universal`, `operator`
    # and `root` are reserved.
    consulDestinationNamespace: default

    # Puts each Service into the Consul namespace of the same name as its Kubernetes namespace, and
    # creates it if missing (`-enable-k8s-namespace-mirroring`). consulDestinationNamespace is then
    # not used.
    mirroringK8S: true

    # Prefix of the mirrored Consul namespaces: with `k8s-`, Services of `team` go to `k8s-team`
    # (`-k8s-namespace-mirroring-prefix`).
    mirroringK8SPrefix: ""

  # Appends `-` and the Kubernetes namespace to the Consul name of each Service, so that Services of
  # the same name in two namespaces stay apart (`-add-k8s-namespace-suffix`).
  addK8SNamespaceSuffix: true

  # Prefix of the Consul names of Services that are copied to Consul (`-consul-service-prefix`).
  consulPrefix: null

  # Consul tag of Services that come from Kubernetes, `k8s` when null (`-consul-k8s-tag`). The
  # program knows its own services by it, so a change leaves the old ones behind.
  k8sTag: null

  # Name of the Consul node that synced Services are registered on (`-consul-node-name`). Give each
  # cluster its own where several sync to one datacenter.
  consulNodeName: k8s-sync

  # Copies Services of type ClusterIP too (`-sync-clusterip-services`). Switch it off where pod
  # addresses are not reachable from outside the cluster.
  syncClusterIPServices: true

  # Registers the pods' addresses of LoadBalancer Services instead of the load balancer's
  # (`-sync-lb-services-endpoints`).
  syncLoadBalancerEndpoints: false

  # Metrics of the sync program for Prometheus.
  metrics:

    # Serves metrics and annotates the pod for Prometheus to scrape it; "-" follows
    # global.metrics.enabled.
    enabled: false

    # Port of the sync pod for metrics (`-metrics-port`); null is 20300.
    port: null

    # Path of the sync pod's metrics, written to the annotation `prometheus.io/path`; null is
    # `/metrics`.
    path: null

  # Whether an Ingress stands in for the Service behind it.
  ingress:

    # Registers the host of a Service's Ingress rather than the Service's own address
    # (`-enable-ingress`).
    enabled: false

    # Registers the address of the Ingress' load balancer rather than its host
    # (`-loadBalancer-ips`). Needs ingress.enabled.
    loadBalancerIPs: false

  # Which node addresses are registered for NodePort Services (`-node-port-sync-type`).
  nodePortSyncType: ExternalFirst

  # The sync program's ACL token (`CONSUL_ACL_TOKEN`), where ACLs are not managed by
  # global.acls.manageSystemACLs.
  aclSyncToken:

    # Secret in the release's namespace with the ACL token of the sync program, for clusters whose
    # ACLs are not managed here. Give it with secretKey.
    secretName: null

    # Key of the sync program's token in that Secret.
    secretKey: null

  # Labels of the nodes that the sync pod may run on, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  nodeSelector: null

  # Where the sync pod may and would rather run, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  affinity: null

  # Taints that the sync pod puts up with, as a list or as text that holds YAML. Text is evaluated
  # as a Helm template.
  tolerations: null

  # The sync program's ServiceAccount.
  serviceAccount:

    # Annotations of the sync program's ServiceAccount, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory of the sync container.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for the sync program; where no node has it, the pod stays
      # pending.
      memory: "50Mi"

      # CPU that is set aside on a node for the sync program; 100m is a tenth of a core.
      cpu: "50m"

    # What a container may use at most.
    limits:

      # Memory above which the sync program is killed (OOMKilled) and restarted; null sets no limit.
      memory: "50Mi"

      # CPU beyond which the sync program is slowed down; null lets it use what its node has free.
      cpu: "50m"

  # Log level of the sync program (`-log-level`); empty takes global.logLevel. debug shows each
  # service that is copied.
  logLevel: ""

  # Time between two writes of changes to Consul (`-consul-write-interval`), with its unit; null is
  # 30 seconds.
  consulWriteInterval: null

  # Further labels of the sync pod, as a map, on top of global.extraLabels.
  extraLabels: null

  # Annotations of the sync pod, as a map or as text that holds YAML. Text is evaluated as a Helm
  # template.
  annotations: null

# The service mesh: a webhook that adds a proxy to pods, and the controllers of Consul's Kubernetes
# resources and API gateways.
connectInject:

  # Deploys the injector: its webhook, its controllers and the definitions of Consul's resources.
  # Mesh, ingress, terminating and API gateways, peering and the CNI plugin all need it; "-" follows
  # global.enabled.
  enabled: true

  # Number of injector pods. All of them answer the webhook; one, elected, runs the controllers.
  # With one alone, no pod can start while it is down (failurePolicy Fail), so use 3 where that
  # matters.
  replicas: 1

  # Image of the injector, in place of global.imageK8S. Keep its version with that of global.image
  # and global.imageConsulDataplane.
  image: null

  # Adds a sidecar to every new pod unless it is annotated otherwise (`-default-inject`). false adds
  # one only to pods with the annotation `consul.hashicorp.com/connect-inject` set to "true".
  default: false

  # Transparent proxies: a pod's traffic goes through its sidecar without the program knowing.
  transparentProxy:

    # Redirects the traffic of pods through their sidecar, by iptables rules that an init container
    # or the CNI plugin sets (`-default-enable-transparent-proxy`). The annotation
    # `consul.hashicorp.com/transparent-proxy` decides for one pod. dns.enabled and
    # dns.enableRedirection follow it.
    defaultEnabled: true

    # Rewrites HTTP probes of pods with a transparent proxy to a port of the sidecar that lets the
    # kubelet through (`-transparent-proxy-default-overwrite-probes`). Without it such probes fail,
    # as the kubelet has no mesh certificate.
    defaultOverwriteProbes: true

  # The PodDisruptionBudget of the injector.
  disruptionBudget:

    # Makes a PodDisruptionBudget, so that draining nodes leaves enough injector pods to answer the
    # webhook.
    enabled: true

    # Injector pods that may be down at once, as a number or a share. null works it out from
    # replicas (fewer than half); with 1 or 2 replicas that is none, which blocks the drain of their
    # nodes.
    maxUnavailable: null

    # Injector pods that have to stay up, as a number or a share. Kubernetes takes either this or
    # maxUnavailable; set, this one is used.
    minAvailable: null

  # API gateways: the controller of Gateway API resources in the injector, and the pods that it
  # makes for each Gateway.
  apiGateway:

    # Installs the definitions of the Kubernetes Gateway API along with Consul's own for gateways.
    # Switch it off where another product or the cluster itself brings them.
    manageExternalCRDs: true

    # With manageExternalCRDs off, still installs the definitions for gateways that clusters do not
    # bring themselves. Beside manageExternalCRDs it changes nothing.
    manageNonStandardCRDs: false

    # The gateway class that the chart makes: what the pods and Services of each API gateway of that
    # class look like.
    managedGatewayClass:

      # Labels that a node must carry to run pods of API gateways (`nodeSelector` of the
      # GatewayClassConfig), as a map or as text that holds YAML.
      nodeSelector: null

      # Taints that pods of API gateways put up with (`tolerations` of the GatewayClassConfig), as a
      # list or as text that holds YAML.
      tolerations: null

      # Type of the Service in front of each API gateway (`-service-type`). ClusterIP keeps gateways
      # inside the cluster; NodePort suits clusters without load balancers.
      serviceType: LoadBalancer

      # Annotations that API gateways hand on to the objects made for them.
      copyAnnotations:

        # Annotations that are copied from a Gateway to its Service, where clouds look for load
        # balancer settings. Below `annotations` stands a list of their names, or text that holds
        # one.
        service: null

      # Prometheus metrics of API gateways.
      metrics:

        # Makes API gateways serve Envoy's metrics, with annotations for Prometheus; "-" follows
        # global.metrics.enabled and global.metrics.enableGatewayMetrics.
        enabled: "-"

        # Port in the pods of API gateways for metrics (`-metrics-port`); null is 20200.
        port: null

        # Path of the metrics of API gateways (`-metrics-path`); null is `/metrics`.
        path: null

      # CPU and memory of the pods of API gateways, written to a ConfigMap that the job of the
      # gateway class reads.
      resources:

        # What the scheduler sets aside on a node for each pod.
        requests:

          # Memory that is set aside on a node for each API gateway; where no node has it, the pod
          # stays pending.
          memory: "100Mi"

          # CPU that is set aside on a node for each API gateway; 100m is a tenth of a core.
          cpu: "100m"

        # What a container may use at most.
        limits:

          # Memory above which each API gateway is killed (OOMKilled) and restarted; null sets no
          # limit.
          memory: "100Mi"

          # CPU beyond which each API gateway is slowed down; null lets it use what its node has
          # free.
          cpu: "100m"

      # Scaling of API gateways.
      scaling:

        # Turns on the scaling of API gateways in the injector (`-enable-gateway-scaling`), so that
        # their number of pods may change within the bounds of deployment.
        enabled: false

      # How many pods an API gateway has.
      deployment:

        # Number of pods that a new API gateway starts with (`-deployment-default-instances`),
        # between minInstances and maxInstances.
        defaultInstances: 1

        # Most pods that an API gateway may be scaled to (`-deployment-max-instances`); a larger
        # number is set back to it.
        maxInstances: 1

        # Fewest pods that an API gateway may be scaled to (`-deployment-min-instances`); a smaller
        # number is set back to it.
        minInstances: 1

      # SecurityContextConstraints that the pods of API gateways run under on OpenShift
      # (`-openshift-scc-name`). Has no effect unless global.openshift.enabled is on.
      openshiftSCCName: restricted-v2

      # Number that is added to listener ports below 1024 to get the port in the pod, so that Envoy
      # needs no privilege to open it (`-map-privileged-container-ports`): with 8000 a listener on
      # 443 uses 8443. 0 leaves ports as they are, unless pods.restricted is on, which takes 8000.
      # The Service keeps the listener's port.
      mapPrivilegedContainerPorts: 0

      # The hook job that makes the GatewayClass and its GatewayClassConfig on each install and
      # upgrade.
      resourceJob:

        # CPU and memory of the job that makes the gateway class.
        resources:

          # What the scheduler sets aside on a node for each pod.
          requests:

            # Memory that is set aside on a node for the job of the gateway class; where no node has
            # it, the pod stays pending.
            memory: "50Mi"

            # CPU that is set aside on a node for the job of the gateway class; 100m is a tenth of a
            # core.
            cpu: "50m"

          # What a container may use at most.
          limits:

            # Memory above which the job of the gateway class is killed (OOMKilled) and restarted;
            # null sets no limit.
            memory: "50Mi"

            # CPU beyond which the job of the gateway class is slowed down; null lets it use what
            # its node has free.
            cpu: "50m"

    # The ServiceAccount of API gateways.
    serviceAccount:

      # Annotations for ServiceAccounts of API gateways. They are taken and have no effect, as in
      # the official chart: each gateway's account is made by the injector.
      annotations: null

  # Services with several ports.
  multiportServiceRegistration:

    # Registers all named ports of a pod as ports of one service; in the mesh it needs Consul
    # Enterprise. With false, new pods with several named ports are refused unless the annotation
    # `consul.hashicorp.com/connect-service-port` names one.
    enabled: false

    # What a job does after each upgrade with workloads that have several ports. Set it for one
    # upgrade, read the job's log, and set it back to NONE.
    conversionStrategy: NONE

  # The CNI plugin, which sets up transparent proxies in place of a privileged init container in
  # each pod.
  cni:

    # Installs the plugin on every node (a DaemonSet), so that pods of the mesh need no init
    # container with NET_ADMIN. Needs connectInject.enabled; OpenShift needs it for transparent
    # proxies.
    enabled: false

    # Taints that the plugin's pods put up with, in place of the chart's own: CriticalAddonsOnly and
    # every taint with the effect NoExecute. Text is evaluated as a Helm template.
    tolerations: null

    # Gives the plugin a ServiceAccount token that the kubelet renews, and keeps the plugin's
    # kubeconfig on the node in step with it (`-autorotate-token`). With false the token of the
    # installer's start stays in use.
    autorotateToken: false

    # Seconds for which the renewed token is valid (`expirationSeconds` of the projected token);
    # Kubernetes allows 600 at least. Used with autorotateToken only.
    tokenExpiration: 3600

    # Log level of the plugin and its installer (`-log-level`); null takes global.logLevel.
    logLevel: null

    # Kubernetes namespace for the plugin's DaemonSet, ServiceAccount and quota, `kube-system` for
    # instance; null takes the release's. It has to exist.
    namespace: null

    # Folder on the nodes in which the container runtime looks for plugin programs (`-cni-bin-dir`).
    # Distributions differ: on OpenShift it is /var/lib/cni/bin, on GKE /home/kubernetes/bin.
    cniBinDir: /opt/cni/bin

    # Folder on the nodes that holds the configuration of the network plugins (`-cni-net-dir`). The
    # plugin appends itself to the first one there, unless multus is on.
    cniNetDir: /etc/cni/net.d

    # Runs the plugin through Multus, as OpenShift does: makes a NetworkAttachmentDefinition that
    # pods of the mesh name, and leaves the node's own network configuration alone (`-multus`).
    multus: false

    # CPU and memory of the plugin's installer on each node.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for the CNI installer; where no node has it, the pod
        # stays pending.
        memory: "75Mi"

        # CPU that is set aside on a node for the CNI installer; 100m is a tenth of a core.
        cpu: "75m"

      # What a container may use at most.
      limits:

        # Memory above which the CNI installer is killed (OOMKilled) and restarted; null sets no
        # limit.
        memory: "100Mi"

        # CPU beyond which the CNI installer is slowed down; null lets it use what its node has
        # free.
        cpu: "100m"

    # The ResourceQuota by which the plugin's pods may have the priority of system pods.
    resourceQuota:

      # Number of pods of system priority that the ResourceQuota admits in the plugin's namespace.
      # Keep it above the number of nodes, or some get no plugin.
      pods: 5000

    # Users of the installer pods. They write to folders of the node, hence root.
    securityContext:

      # Whether the kubelet refuses to start the CNI installer as root.
      runAsNonRoot: false

      # Group ID that the processes of the CNI installer run under.
      runAsGroup: 0

      # User ID that the processes of the CNI installer run under.
      runAsUser: 0

  # The Consul nodes under which the injector registers services, one for each Kubernetes node.
  consulNode:

    # Metadata of these Consul nodes (`-node-meta`), which queries and sameness rules can select by.
    meta: null

  # Prometheus metrics of sidecars, unless a pod's annotations say otherwise.
  metrics:

    # Makes sidecars serve Envoy's metrics and annotates their pods for Prometheus
    # (`-default-enable-metrics`); "-" follows global.metrics.enabled.
    defaultEnabled: "-"

    # Serves the program's own metrics and its sidecar's under one address, so that Prometheus needs
    # to scrape a pod only once (`-default-enable-metrics-merging`). The program's port is taken
    # from the annotation `consul.hashicorp.com/service-metrics-port`.
    defaultEnableMerging: false

    # Port in the pod, on localhost, at which consul-dataplane offers the merged metrics to Envoy
    # (`-default-merged-metrics-port`). Used with merging only.
    defaultMergedMetricsPort: 20100

    # Port in the pod at which the sidecar serves metrics, written to the annotation
    # `prometheus.io/port` (`-default-prometheus-scrape-port`).
    defaultPrometheusScrapePort: 20200

    # Path at which the sidecar serves metrics, written to the annotation `prometheus.io/path`
    # (`-default-prometheus-scrape-path`).
    defaultPrometheusScrapePath: /metrics

  # Further arguments of Envoy in each sidecar, in one text (`-envoy-extra-args`), such as log
  # levels of its parts. They reach a pod when it is created again.
  envoyExtraArgs: null

  # Priority class of the injector pods (`priorityClassName`); empty for none. A high one keeps the
  # webhook answering when nodes run short.
  priorityClassName: ""

  # Further labels of the injector pods, on top of global.extraLabels.
  extraLabels: null

  # Annotations of the injector pods, as a map or as text that holds YAML. Text is evaluated as a
  # Helm template.
  annotations: null

  # Consul image that the injector uses for pods of the mesh (`-consul-image`), in place of
  # global.image.
  imageConsul: null

  # Log level of the injector and its controllers (`-log-level`); empty takes global.logLevel.
  logLevel: ""

  # The ServiceAccount of the injector.
  serviceAccount:

    # Annotations of the injector's ServiceAccount, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory of the injector. Its need for memory grows with the number of pods and Consul
  # resources in the cluster.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for the injector; where no node has it, the pod stays
      # pending.
      memory: "200Mi"

      # CPU that is set aside on a node for the injector; 100m is a tenth of a core.
      cpu: "50m"

    # What a container may use at most.
    limits:

      # Memory above which the injector is killed (OOMKilled) and restarted; null sets no limit.
      memory: "200Mi"

      # CPU beyond which the injector is slowed down; null lets it use what its node has free.
      cpu: "50m"

  # What the API server does with new pods while the webhook does not answer (`failurePolicy` of the
  # webhook): Fail refuses them, Ignore starts them without a sidecar, so that they stay outside the
  # mesh until they are created again.
  failurePolicy: Fail

  # Namespaces, by label, whose new pods the API server shows to the webhook (`namespaceSelector` of
  # the webhook). It only offers pods: they get a sidecar with the annotation
  # `consul.hashicorp.com/connect-inject: "true"`, or all of them with connectInject.default: true.
  # The default leaves out system namespaces, which then start without the injector. Of those
  # selected, k8sAllowNamespaces and k8sDenyNamespaces decide. Text is evaluated as a Helm template.
  namespaceSelector: |
    matchExpressions:
      - key: "kubernetes.io/metadata.name"
        operator: "NotIn"
        values: ["kube-system","local-path-storage","openebs","gmp-system","gke-managed-cim"]
      - key: "openshift.io/cluster-monitoring"
        operator: "DoesNotExist"

  # Kubernetes namespaces whose pods get sidecars (`-allow-k8s-namespace`); `*` stands for all.
  # k8sDenyNamespaces wins over it, and `kube-system` and `kube-public` never get any.
  k8sAllowNamespaces: ["*"]

  # Kubernetes namespaces whose pods never get sidecars (`-deny-k8s-namespace`), even if they are
  # allowed.
  k8sDenyNamespaces: []

  # In which Consul namespace a pod's service is registered. Consul Enterprise, with
  # global.enableConsulNamespaces.
  consulNamespaces:

    # Consul namespace of all services of the mesh while mirroringK8S is off
    # (`-consul-destination-namespace`). It is created if missing; `system`, `universal`, `operator`
    # and `root` are reserved.
    consulDestinationNamespace: default

    # Registers each service in the Consul namespace of the same name as its Kubernetes namespace,
    # and creates it if missing (`-enable-k8s-namespace-mirroring`). consulDestinationNamespace is
    # then not used.
    mirroringK8S: true

    # Prefix of the mirrored Consul namespaces of the mesh: with `k8s-`, services of the namespace
    # `team` go to `k8s-team` (`-k8s-namespace-mirroring-prefix`).
    mirroringK8SPrefix: ""

  # Labels that a node must carry to run the injector, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  nodeSelector: null

  # Where the injector pods may and would rather run, as a map or as text that holds YAML; null sets
  # no rule. Text is evaluated as a Helm template.
  affinity: null

  # Taints that the injector pods put up with, as a list or as text that holds YAML. Text is
  # evaluated as a Helm template.
  tolerations: null

  # Which ServiceAccounts get an ACL token for a service of their name, in Consul's filter language
  # over `serviceaccount.name` and `serviceaccount.namespace` (selector of the binding rule). The
  # default refuses the account `default`, which pods without one of their own share. Used with
  # global.acls.manageSystemACLs.
  aclBindingRuleSelector: "serviceaccount.name!=default"

  # Name of the Consul auth method that pods of the mesh log in with (`-acl-auth-method`), in place
  # of the one that global.acls.manageSystemACLs makes. Its binding rules are then yours to write.
  overrideAuthMethodName: ""

  # The ACL token of the injector where ACLs are on but not managed here; with
  # global.acls.manageSystemACLs it logs in for one of its own.
  aclInjectToken:

    # Secret in the release's namespace with the ACL token of the injector (`CONSUL_ACL_TOKEN`), for
    # clusters whose ACLs are not managed here. Give it with secretKey.
    secretName: null

    # Key of the injector's token in that Secret.
    secretKey: null

  # The ACL token that the injector uses for configuration that is global to Consul; it is passed by
  # name (`-global-config-acl-token-secret-name`), so the Secret has to be in the release's
  # namespace.
  globalConfigACLToken:

    # Secret in the release's namespace with the token for global configuration. Give it with
    # secretKey; one alone has no effect.
    secretName: null

    # Key of that token in the Secret (`-global-config-acl-token-secret-key`).
    secretKey: null

  # The sidecar in each pod of the mesh: consul-dataplane with Envoy. Annotations of a pod override
  # these defaults.
  sidecarProxy:

    # Number of Envoy's worker threads (`-default-envoy-proxy-concurrency`); 0 is one for each core
    # of the node. The annotation `consul.hashicorp.com/consul-envoy-proxy-concurrency` decides for
    # one pod.
    concurrency: 2

    # CPU and memory of each sidecar (`-default-sidecar-proxy-…`); null sets none, so that the
    # namespace's limits apply. They reach a pod when it is created again.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for each sidecar; where no node has it, the pod stays
        # pending.
        memory: null

        # CPU that is set aside on a node for each sidecar; 100m is a tenth of a core.
        cpu: null

      # What a container may use at most.
      limits:

        # Memory above which each sidecar is killed (OOMKilled) and restarted; null sets no limit.
        memory: null

        # CPU beyond which each sidecar is slowed down; null lets it use what its node has free.
        cpu: null

    # How sidecars start before the program and end after it. Without it, requests are lost while
    # pods are replaced.
    lifecycle:

      # Lets consul-dataplane look after Envoy's start and end
      # (`-default-enable-sidecar-proxy-lifecycle`); the other settings here need it.
      defaultEnabled: true

      # When a pod is told to stop, Envoy takes no new connections and lets those that are open
      # finish (`…-shutdown-drain-listeners`), for as long as the grace period lasts.
      defaultEnableShutdownDrainListeners: true

      # Seconds that the sidecar keeps running after the pod is told to stop, so that the program
      # can finish its own requests through the mesh. Keep it below the pod's
      # terminationGracePeriodSeconds, 30 by default, or the kubelet cuts it short.
      defaultShutdownGracePeriodSeconds: 30

      # Seconds for which the start of the program's container is held back at most, until Envoy is
      # ready; 0 does not wait, so early requests of the program may fail.
      defaultStartupGracePeriodSeconds: 0

      # Port in the pod at which consul-dataplane takes requests to start or stop gracefully. Move
      # it where a program uses the same one.
      defaultGracefulPort: 20600

      # Path of the request that begins the graceful shutdown, which jobs send when their work is
      # done so that the pod can end.
      defaultGracefulShutdownPath: /graceful_shutdown

      # Path of the request that returns when Envoy is ready, which the hook after the sidecar's
      # start waits for.
      defaultGracefulStartupPath: /graceful_startup

    # Seconds that a sidecar may take to get ready before the kubelet restarts it (its startup
    # probe); 0 adds no such probe. Raise it where Envoy gets a large configuration.
    defaultStartupFailureSeconds: 0

    # Seconds for which a sidecar may fail its liveness probe before the kubelet restarts it; 0 adds
    # no such probe.
    defaultLivenessFailureSeconds: 0

  # Sidecars as Kubernetes knows them: init containers that keep running (`restartPolicy: Always`),
  # started before the program and ended after it. Needs Kubernetes 1.29.
  dataplaneAsSidecarInitContainer:

    # Runs the sidecar as an init container that keeps running
    # (`-default-enable-consul-dataplane-as-sidecar`), so that init containers and jobs can use the
    # mesh too. false runs it as an ordinary container.
    defaultEnabled: false

    # Seconds from the sidecar's start to its first probe
    # (`-default-sidecar-probe-check-initial-delay-seconds`). The program's containers start after
    # the first success.
    initialProbeCheckDelaySeconds: 1

    # Seconds from one probe of the sidecar to the next (`-default-sidecar-probe-period-seconds`).
    probeCheckPeriodSeconds: 1

    # Failed probes in a row after which the sidecar counts as down
    # (`-default-sidecar-probe-failure-threshold`). With the period it bounds how long a start may
    # take.
    probeCheckFailureThreshold: 10

    # Seconds after which a probe of the sidecar without an answer counts as failed
    # (`-default-sidecar-probe-check-timeout-seconds`).
    probeCheckTimeoutSeconds: 5

  # The init container of pods of the mesh: it waits for the pod's service to appear in Consul, logs
  # it in and, without the CNI plugin, sets up the redirection of traffic.
  initContainer:

    # CPU and memory of the init container of pods of the mesh (`-init-container-…`). Without a CPU
    # limit it finishes sooner, and so do pod starts.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for the init container of each pod of the mesh; where
        # no node has it, the pod stays pending.
        memory: "25Mi"

        # CPU that is set aside on a node for the init container of each pod of the mesh; 100m is a
        # tenth of a core.
        cpu: "50m"

      # What a container may use at most.
      limits:

        # Memory above which the init container of each pod of the mesh is killed (OOMKilled) and
        # restarted; null sets no limit.
        memory: "150Mi"

        # CPU beyond which the init container of each pod of the mesh is slowed down; null lets it
        # use what its node has free.
        cpu: null

# Mesh gateways carry mesh traffic between datacenters, partitions and peers. They need
# connectInject, and federation and peering need them.
meshGateway:

  # Deploys the mesh gateways. Needs connectInject.enabled; global.federation and global.peering
  # need them. Which services use them is set with a ProxyDefaults, ServiceDefaults or Mesh
  # resource, not here.
  enabled: false

  # Log level of the mesh gateways (`-log-level` of consul-dataplane); empty takes global.logLevel.
  logLevel: ""

  # Number of gateway pods. Use two or more where traffic must survive the loss of a node.
  replicas: 1

  # A HorizontalPodAutoscaler for the mesh gateways. The cluster needs a metrics server. The
  # official chart has none of these settings.
  autoscaling:

    # Lets Kubernetes choose the number of pods of the mesh gateways. The Deployment then has no
    # `replicas`, so that an upgrade does not reset the number.
    enabled: false

    # Least number of pods of the mesh gateways; null takes replicas.
    minReplicas: null

    # Largest number of pods of the mesh gateways.
    maxReplicas: 5

    # What decides the number of pods of the mesh gateways. A use in per cent (`Utilization`) needs
    # a request for the same resource.
    metrics: [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}]

  # The address under which other datacenters reach these gateways, as registered in Consul.
  wanAddress:

    # Where the address comes from: the gateway's Kubernetes Service, the IP or the name of the
    # pod's node, or wanAddress.static.
    source: Service

    # Port that is registered beside the address. With source Service it is not used: the Service's
    # own port (or node port) is.
    port: 443

    # Address or DNS name of the gateways that is registered with source Static, which needs it. It
    # is used as it is, so it has to lead to the gateways from the other datacenters.
    static: ""

  # The Kubernetes Service in front of the gateways.
  service:

    # Type of the gateways' Service. With NodePort and wanAddress.source Service, nodePort must be
    # set.
    type: LoadBalancer

    # Port on which the gateways' Service listens, and that other datacenters connect to with
    # wanAddress.source Service; it leads to containerPort.
    port: 443

    # Port of the gateways' Service on every node; null lets Kubernetes choose. With type NodePort
    # and wanAddress.source Service it has to be given, as it is registered in Consul.
    nodePort: null

    # Annotations of the gateways' Service, as a map or as text that holds YAML, such as those by
    # which a cloud chooses its load balancer. Text is evaluated as a Helm template.
    annotations: null

    # Further fields of the mesh gateways' Service (`spec`), as a map or as text that holds YAML.
    # Text is evaluated as a Helm template.
    additionalSpec: null

  # Runs the gateway pods in their node's network; set dnsPolicy to ClusterFirstWithHostNet along
  # with it.
  hostNetwork: false

  # How the gateway pods resolve names (`dnsPolicy`); null leaves Kubernetes' own choice,
  # ClusterFirst.
  dnsPolicy: null

  # Name under which the gateways register in Consul. It must stay `mesh-gateway` with
  # global.acls.manageSystemACLs, as the token is granted for that name only.
  consulServiceName: mesh-gateway

  # Port on which the gateway listens in its pod; the Service and hostPort lead here. With
  # hostNetwork it is taken on the node.
  containerPort: 8443

  # Port of the node that leads to the gateway (`hostPort`), so that at most one gateway pod fits on
  # a node; null opens none. Use it with wanAddress.source NodeIP or NodeName.
  hostPort: null

  # The gateways' ServiceAccount.
  serviceAccount:

    # Annotations of the gateways' ServiceAccount, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    annotations: null

  # CPU and memory of the gateway's container, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for each mesh gateway; where no node has it, the pod
      # stays pending.
      memory: "100Mi"

      # CPU that is set aside on a node for each mesh gateway; 100m is a tenth of a core.
      cpu: "100m"

    # What a container may use at most.
    limits:

      # Memory above which each mesh gateway is killed (OOMKilled) and restarted; null sets no
      # limit.
      memory: "100Mi"

      # CPU beyond which each mesh gateway is slowed down; null lets it use what its node has free.
      cpu: "100m"

  # The init container that registers the gateway in Consul.
  initServiceInitContainer:

    # CPU and memory of the gateway's init container.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for the init container of each mesh gateway; where no
        # node has it, the pod stays pending.
        memory: "50Mi"

        # CPU that is set aside on a node for the init container of each mesh gateway; 100m is a
        # tenth of a core.
        cpu: "50m"

      # What a container may use at most.
      limits:

        # Memory above which the init container of each mesh gateway is killed (OOMKilled) and
        # restarted; null sets no limit.
        memory: "50Mi"

        # CPU beyond which the init container of each mesh gateway is slowed down; null lets it use
        # what its node has free.
        cpu: "50m"

  # Where the gateway pods may and would rather run, as a map or as text that holds YAML; null sets
  # no rule. Text is evaluated as a Helm template.
  affinity: null

  # Taints that the gateway pods put up with, as a list or as text that holds YAML. Text is
  # evaluated as a Helm template.
  tolerations: null

  # How evenly the gateway pods are spread over zones or nodes, as a list or as text that holds
  # YAML. Text is evaluated as a Helm template.
  topologySpreadConstraints: ""

  # Labels of the nodes that the gateways may run on, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  nodeSelector: null

  # Priority class of the mesh gateway pods (`priorityClassName`); empty for none.
  priorityClassName: ""

  # Annotations of the mesh gateway pods, as a map or as text that holds YAML. Text is evaluated as
  # a Helm template.
  annotations: null

# Ingress gateways let traffic from outside into the mesh, as an IngressGateway resource says. They
# need connectInject. Consul's API gateway (connectInject.apiGateway) is the newer way in.
ingressGateways:

  # Deploys the ingress gateways listed under gateways. Needs connectInject.enabled.
  enabled: false

  # Log level of the ingress gateways (`-log-level` of consul-dataplane); empty takes
  # global.logLevel.
  logLevel: ""

  # Settings of every gateway in the list that does not set them itself.
  defaults:

    # Number of pods of each ingress gateway. Use two or more where traffic must survive the loss of
    # a node.
    replicas: 1

    # A HorizontalPodAutoscaler for each ingress gateway. The cluster needs a metrics server. The
    # official chart has none of these settings.
    autoscaling:

      # Lets Kubernetes choose the number of pods of each ingress gateway. The Deployment then has
      # no `replicas`, so that an upgrade does not reset the number.
      enabled: false

      # Least number of pods of each ingress gateway; null takes replicas.
      minReplicas: null

      # Largest number of pods of each ingress gateway.
      maxReplicas: 5

      # What decides the number of pods of each ingress gateway. A use in per cent (`Utilization`)
      # needs a request for the same resource.
      metrics: [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}]

    # The Kubernetes Service in front of each gateway.
    service:

      # Type of the Service of each gateway. With NodePort the first port needs a nodePort, as that
      # is what the gateway registers in Consul.
      type: ClusterIP

      # Ports of the Service of each gateway, each leading to the same port of the pods. The first
      # one is registered in Consul. The list is taken as a whole: a gateway's own list replaces the
      # default one.
      ports: [{"port": 8080, "nodePort": null}, {"port": 8443, "nodePort": null}]

      # Annotations of each ingress gateway's Service, as a map or as text that holds YAML, such as
      # those by which a cloud chooses its load balancer. Text is evaluated as a Helm template.
      annotations: null

      # Further fields of each ingress gateway's Service (`spec`), as a map or as text that holds
      # YAML. Text is evaluated as a Helm template.
      additionalSpec: null

    # The ServiceAccount of each gateway.
    serviceAccount:

      # Annotations of each ingress gateway's ServiceAccount, as a map or as text that holds YAML.
      # Text is evaluated as a Helm template.
      annotations: null

    # CPU and memory of the container of each gateway.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for each ingress gateway; where no node has it, the pod
        # stays pending.
        memory: "100Mi"

        # CPU that is set aside on a node for each ingress gateway; 100m is a tenth of a core.
        cpu: "100m"

      # What a container may use at most.
      limits:

        # Memory above which each ingress gateway is killed (OOMKilled) and restarted; null sets no
        # limit.
        memory: "100Mi"

        # CPU beyond which each ingress gateway is slowed down; null lets it use what its node has
        # free.
        cpu: "100m"

    # Where the pods of each ingress gateway may and would rather run, as a map or as text that
    # holds YAML. Text is evaluated as a Helm template.
    affinity: null

    # Taints that the pods of each ingress gateway put up with, as a list or as text that holds
    # YAML. Text is evaluated as a Helm template.
    tolerations: null

    # How evenly the pods of each ingress gateway are spread over zones or nodes, as a list or as
    # text that holds YAML. Text is evaluated as a Helm template.
    topologySpreadConstraints: ""

    # Labels of the nodes that each ingress gateway may run on, as a map or as text that holds YAML.
    # Text is evaluated as a Helm template.
    nodeSelector: null

    # Priority class of the pods of each ingress gateway (`priorityClassName`); empty for none.
    priorityClassName: ""

    # Seconds that a pod of each gateway gets to finish requests before it is killed
    # (`terminationGracePeriodSeconds`).
    terminationGracePeriodSeconds: 10

    # Annotations of the pods of each ingress gateway, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    annotations: null

    # Consul namespace that each ingress gateway registers in. Consul Enterprise, with
    # global.enableConsulNamespaces.
    consulNamespace: default

  # The ingress gateways, each with a Deployment of its own. An item needs a name, different from
  # all others; what it does not set comes from defaults. A list here replaces the default list with
  # its one gateway.
  gateways: [{"name": "ingress-gateway"}]

# Terminating gateways let the mesh reach services outside it, as a TerminatingGateway resource
# says. They need connectInject.
terminatingGateways:

  # Deploys the terminating gateways listed under gateways. Needs connectInject.enabled.
  enabled: false

  # Log level of the terminating gateways (`-log-level` of consul-dataplane); empty takes
  # global.logLevel.
  logLevel: ""

  # Settings of every gateway in the list that does not set them itself.
  defaults:

    # Number of pods of each terminating gateway. Use two or more where traffic must survive the
    # loss of a node.
    replicas: 1

    # A HorizontalPodAutoscaler for each terminating gateway. The cluster needs a metrics server.
    # The official chart has none of these settings.
    autoscaling:

      # Lets Kubernetes choose the number of pods of each terminating gateway. The Deployment then
      # has no `replicas`, so that an upgrade does not reset the number.
      enabled: false

      # Least number of pods of each terminating gateway; null takes replicas.
      minReplicas: null

      # Largest number of pods of each terminating gateway.
      maxReplicas: 5

      # What decides the number of pods of each terminating gateway. A use in per cent
      # (`Utilization`) needs a request for the same resource.
      metrics: [{"resource": {"name": "cpu", "target": {"averageUtilization": 80, "type": "Utilization"}}, "type": "Resource"}]

    # Secrets and ConfigMaps to mount into the pods of each gateway at `/consul/userconfig/<name>`,
    # such as certificates for the services that it leads to.
    extraVolumes: []

    # Credentials that the gateways add to requests.
    credentialInjection: {"enabled": false, "source": "vault", "secretName": "", "processorImage": "", "vaultAgentImage": "", "processorConfigMap": "", "vaultAgentConfigMap": "", "vaultAddress": "", "vaultNamespace": "", "vaultCAConfigMap": "", "tokenAudience": "", "tokenExpirationSeconds": null, "drainSeconds": null}

    # The ServiceAccount of each gateway.
    serviceAccount:

      # Annotations of each terminating gateway's ServiceAccount, as a map or as text that holds
      # YAML. Text is evaluated as a Helm template.
      annotations: null

    # CPU and memory of the container of each gateway.
    resources:

      # What the scheduler sets aside on a node for each pod.
      requests:

        # Memory that is set aside on a node for each terminating gateway; where no node has it, the
        # pod stays pending.
        memory: "100Mi"

        # CPU that is set aside on a node for each terminating gateway; 100m is a tenth of a core.
        cpu: "100m"

      # What a container may use at most.
      limits:

        # Memory above which each terminating gateway is killed (OOMKilled) and restarted; null sets
        # no limit.
        memory: "100Mi"

        # CPU beyond which each terminating gateway is slowed down; null lets it use what its node
        # has free.
        cpu: "100m"

    # Where the pods of each terminating gateway may and would rather run, as a map or as text that
    # holds YAML. Text is evaluated as a Helm template.
    affinity: null

    # Taints that the pods of each terminating gateway put up with, as a list or as text that holds
    # YAML. Text is evaluated as a Helm template.
    tolerations: null

    # How evenly the pods of each terminating gateway are spread over zones or nodes, as a list or
    # as text that holds YAML. Text is evaluated as a Helm template.
    topologySpreadConstraints: ""

    # Labels of the nodes that each terminating gateway may run on, as a map or as text that holds
    # YAML. Text is evaluated as a Helm template.
    nodeSelector: null

    # Priority class of the pods of each terminating gateway (`priorityClassName`); empty for none.
    priorityClassName: ""

    # Annotations of the pods of each terminating gateway, as a map or as text that holds YAML. Text
    # is evaluated as a Helm template.
    annotations: null

    # Consul namespace that each terminating gateway registers in. Consul Enterprise, with
    # global.enableConsulNamespaces.
    consulNamespace: default

  # The terminating gateways, each with a Deployment of its own. An item needs a name, different
  # from all others; what it does not set comes from defaults. A list here replaces the default list
  # with its one gateway.
  gateways: [{"name": "terminating-gateway"}]

# The pod that makes the injector's webhook certificate and renews it before it runs out. It is
# deployed with connectInject, unless Vault issues these certificates.
webhookCertManager:

  # Taints that the certificate pod puts up with, as a list or as text that holds YAML. Text is
  # evaluated as a Helm template.
  tolerations: null

  # Labels of the nodes that the certificate pod may run on, as a map or as text that holds YAML.
  # Text is evaluated as a Helm template.
  nodeSelector: null

  # CPU and memory of the certificate pod's container.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for the manager of webhook certificates; where no node
      # has it, the pod stays pending.
      memory: "50Mi"

      # CPU that is set aside on a node for the manager of webhook certificates; 100m is a tenth of
      # a core.
      cpu: "100m"

    # What a container may use at most.
    limits:

      # Memory above which the manager of webhook certificates is killed (OOMKilled) and restarted;
      # null sets no limit.
      memory: "50Mi"

      # CPU beyond which the manager of webhook certificates is slowed down; null lets it use what
      # its node has free.
      cpu: "100m"

# A small Prometheus server for trying out metrics: one pod without storage. Not for production.
prometheus:

  # Deploys the demonstration Prometheus, which scrapes the pods that carry the usual
  # `prometheus.io` annotations. Point `ui.metrics.baseURL` at it to see its figures in Consul's UI.
  enabled: false

# The pod that `helm test` runs.
tests:

  # Adds the test pod that `helm test` starts: it checks that the Consul servers answer. Nothing
  # runs until the test is asked for.
  enabled: true

# A Deployment that receives the telemetry of the mesh's proxies and forwards it over OTLP. It joins
# the mesh itself, so it needs connectInject.
telemetryCollector:

  # Deploys the collector and tells the injector to send the proxies' telemetry there. Needs
  # connectInject.enabled; global.metrics.datadog.otlp needs it.
  enabled: false

  # Log level of the collector's proxy and init container; empty takes global.logLevel.
  logLevel: ""

  # Image of the collector. There is no other image to fall back on, so it must be set.
  image: hashicorp/consul-telemetry-collector:0.0.2

  # CPU and memory of the collector's container.
  resources:

    # What the scheduler sets aside on a node for each pod.
    requests:

      # Memory that is set aside on a node for the collector; where no node has it, the pod stays
      # pending.
      memory: "512Mi"

      # CPU that is set aside on a node for the collector; 100m is a tenth of a core.
      cpu: "1000m"

    # What a container may use at most.
    limits:

      # Memory above which the collector is killed (OOMKilled) and restarted; null sets no limit.
      memory: "512Mi"

      # CPU beyond which the collector is slowed down; null lets it use what its node has free.
      cpu: "1000m"

  # Number of collector pods. Sidecars send to any of them; one is enough for most clusters.
  replicas: 1

  # Configuration of the collector as JSON text (or a map), kept in a ConfigMap and mounted into its
  # pods: for example the endpoint of an OpenTelemetry collector of your own. Text is evaluated as a
  # Helm template.
  customExporterConfig: null

  # The Kubernetes Service in front of the collector.
  service:

    # Annotations of the collector's Service, as a map or as text that holds YAML. Text is evaluated
    # as a Helm template.
    annotations: null

  # The collector's ServiceAccount.
  serviceAccount:

    # Annotations of the collector's ServiceAccount, as a map or as text that holds YAML. Text is
    # evaluated as a Helm template.
    annotations: null

  # The init container that registers the collector in Consul.
  initContainer:

    # CPU and memory of the collector's init container; an empty map sets none.
    resources: {}

  # Labels of the nodes that the collector may run on, as a map or as text that holds YAML. Text is
  # evaluated as a Helm template.
  nodeSelector: null

  # Priority class of the collector's pods (`priorityClassName`); empty for none.
  priorityClassName: ""

  # Further environment variables of the collector's container, as a map of name to value.
  extraEnvironmentVars: {}

# Gateways and agents that connect language models with services in the mesh.
ai: {"enabled": false, "inferenceModel": {"defaults": {"interceptorPort": 21101, "inferencePath": "/v1", "inferenceProtocol": "openai", "resources": {"requests": {"memory": "256Mi", "cpu": "500m"}, "limits": {"memory": "512Mi", "cpu": "1000m"}}}}, "mcpServer": {"image": "hashicorp/consul-mcp-gateway:2.1.0", "defaults": {"interceptorPort": 21102, "transport": "streamable-http", "path": "/mcp", "protocolVersion": "2025-03-26", "resources": {"requests": {"memory": "128Mi", "cpu": "250m"}, "limits": {"memory": "256Mi", "cpu": "500m"}}}}, "inferenceGateway": {"enabled": false, "image": "hashicorp/consul-inference-gateway:2.1.0", "defaults": {"replicas": 1, "service": {"type": "ClusterIP", "ports": [{"port": 8443}]}, "resources": {"requests": {"memory": "128Mi", "cpu": "250m"}, "limits": {"memory": "256Mi", "cpu": "500m"}}}, "gateways": []}, "agent": {"image": "hashicorp/consul-mcp-sc:2.1.0-rc1", "defaults": {"interceptorPort": 21101, "mcpPort": 15101, "hitl": {"port": 16101, "approvalTimeout": "60s"}, "resources": {"requests": {"memory": "128Mi", "cpu": "250m"}, "limits": {"memory": "256Mi", "cpu": "500m"}}}}}
