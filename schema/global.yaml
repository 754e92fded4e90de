description: >-
  Settings that several components share: names, images, security, federation, metrics.
type: object
properties:
  installK8sNetworkingCRDs:
    type: boolean
    default: true
    description: >-
      Installs the CRDs of the Kubernetes Gateway API that Consul's API gateway needs. Switch it off where the cluster
      or another chart already brings them, as two owners of one CRD get into each other's way.
  enabled:
    type: boolean
    default: true
    description: >-
      The parent of every switch that is "-": servers, UI and others follow it. The injector has a switch of its own
      (connectInject.enabled), so false here alone still installs the injector.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: info
    description: >-
      Log level of every component that does not set its own (`-log-level`), from trace to error. debug and trace
      are for looking into a fault: busy clusters log a great deal.
    examples: [info, debug]
  logJSON:
    type: boolean
    default: false
    description: >-
      Writes the logs of all components but Consul's agents as JSON, one object a line (`-log-json`), for log collectors.
      Servers and client agents have an option of their own: `log_json: true` in `server.extraConfig` and
      `client.extraConfig`.
  name:
    $ref: "#/$defs/name"
    default: null
    description: >-
      Prefix of the names of all objects. null takes it from the release name; a change later renames every object,
      and so makes new ones.
    examples: [consul]
  domain:
    type: string
    pattern: '^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?\.?$'
    patternErrorMessage: a DNS domain such as consul or consul.example.com
    default: consul
    description: >-
      DNS domain that Consul answers for (`domain` of the agent); the servers' certificates carry it. Names then read
      `<service>.service.<domain>`.
  peering:
    description: Cluster peering, which joins the meshes of independent Consul clusters.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Turns on cluster peering in the servers, and the controllers of PeeringAcceptor and PeeringDialer objects in
          the injector. Needs TLS, the injector and a mesh gateway.
  adminPartitions:
    description: Admin partitions (Consul Enterprise), which give tenants separate parts of one Consul cluster.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Puts this Kubernetes cluster in an admin partition. Needs Consul Enterprise and enableConsulNamespaces, and
          excludes federation; it also exposes the servers unless server.exposeService says otherwise.
      name:
        type: string
        pattern: '^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?$'
        patternErrorMessage: letters, digits and "-" (a partition's name)
        maxLength: 64
        default: default
        description: >-
          The partition of this Kubernetes cluster. It must be `default` where the servers run; another name makes a
          job create the partition, and needs externalServers.
  image:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul:{version}
    description: >-
      Image of the Consul servers and clients (`consul` itself). A change rolls the servers, one at a time.
    examples: ["hashicorp/consul-enterprise:{version}-ent"]
  imagePullSecrets:
    $ref: "#/$defs/imagePullSecrets"
    default: []
    description: >-
      Secrets with credentials for private registries. Every ServiceAccount gets them, so all pods may use them.
  imageK8S:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul-k8s-control-plane:{control_plane}
    description: >-
      Image of the control plane: the injector, catalog sync, the CNI installer and all jobs. Keep its version with
      that of `image`.
  imagePullPolicy:
    $ref: "#/$defs/pullPolicy"
    default: ""
    description: >-
      When the kubelet fetches images (`imagePullPolicy` of the containers, also of sidecars and API gateways); empty
      leaves it to Kubernetes: Always for `latest`, otherwise IfNotPresent.
  datacenter:
    type: string
    pattern: '^[A-Za-z0-9_-]+$'
    patternErrorMessage: letters, digits, "_" and "-" (a datacenter name as Consul takes it)
    default: dc1
    description: >-
      Name of the Consul datacenter (`datacenter` of the agents). Names in Consul DNS and the servers' certificates
      hold it, so a running datacenter cannot be renamed.
    examples: [dc1, eu-west]
  enablePodSecurityPolicies:
    type: boolean
    default: false
    description: >-
      Makes a PodSecurityPolicy for each component, with the RBAC rule that allows its use.
    deprecated: true
    deprecationMessage: >-
      Kubernetes 1.25 removed PodSecurityPolicy; use Pod Security Admission, with the labels of the namespace.
  secretsBackend:
    description: Where secrets come from other than Kubernetes.
    properties:
      vault:
        description: >-
          Vault as the source of certificates, tokens and keys. Pods get them from the Vault agent that the Vault
          injector adds, so that has to run in the cluster.
        properties:
          vaultNamespace:
            $ref: "#/$defs/vaultPath"
            default: ""
            description: >-
              Vault Enterprise namespace that all pods log in to (`vault.hashicorp.com/namespace`); empty for the root.
            examples: [admin/consul]
          enabled:
            type: boolean
            default: false
            description: >-
              Reads secrets from Vault: each secretName is then a Vault path and each secretKey a field. Needs the
              roles below for every component that is on.
          consulServerRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of the server pods (`vault.hashicorp.com/role`). Its policy must allow every secret that the
              servers read. Required with Vault where servers run.
            examples: [consul-server]
          consulClientRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of the client pods (`vault.hashicorp.com/role`). Its policy must allow the gossip key
              and, with TLS, the CA certificate. Required with Vault where clients run.
            examples: [consul-client]
          manageSystemACLsRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of the job that sets up ACLs. It reads and writes the bootstrap token. Required with Vault and
              acls.manageSystemACLs.
            examples: [consul-server-acl-init]
          adminPartitionsRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of the job that creates the admin partition. Its policy must allow the bootstrap token.
            examples: [consul-partition-init]
          connectInjectRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of the injector, for its webhook certificate. Give it together with connectInject.tlsCert and
              connectInject.caCert below, or none of the three.
            examples: [consul-connect-injector]
          featureGateSetRole:
            since: "2.1"
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of a job that the official chart runs for `ai.enabled`. chartgen has no such job, and the role no
              effect.
          consulCARole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role of pods that only need the servers' CA certificate: injector, gateways, catalog sync.
              Required with Vault and TLS.
            examples: [consul-ca]
          agentAnnotations:
            $ref: "#/$defs/annotations"
            x-templated: true
            default: null
            description: >-
              Further annotations of every pod that gets a Vault agent, such as those which tune the agent.
            examples:
              - {vault.hashicorp.com/agent-extra-secret: vault-ca}
          ca:
            description: The CA that signed Vault's own certificate, for the Vault agents to check it.
            properties:
              secretName:
                $ref: "#/$defs/secretName"
                default: ""
                description: >-
                  Kubernetes Secret with the CA certificate of Vault itself; empty where the system's roots do.
                examples: [vault-ca]
              secretKey:
                $ref: "#/$defs/secretKey"
                default: ""
                description: >-
                  Key of Vault's CA certificate in that Kubernetes Secret; give it with secretName.
                examples: [tls.crt]
          connectCA:
            description: >-
              Vault as the certificate authority of the service mesh (`connect.ca_provider: vault` of the servers).
            properties:
              address:
                $ref: "#/$defs/url"
                default: ""
                description: >-
                  URL at which the servers reach Vault (`address` of the CA configuration).
                examples: ["https://vault.vault.svc:8200"]
              authMethodPath:
                $ref: "#/$defs/vaultPath"
                default: kubernetes
                description: >-
                  Path in Vault of the Kubernetes auth method that the servers log in through (`mount_path`).
              rootPKIPath:
                $ref: "#/$defs/vaultPath"
                default: ""
                description: Path in Vault of the PKI engine that holds the root certificate (`root_pki_path`).
                examples: [connect_root]
              intermediatePKIPath:
                $ref: "#/$defs/vaultPath"
                default: ""
                description: >-
                  Path in Vault of the PKI engine that signs the leaf certificates (`intermediate_pki_path`).
                examples: [dc1/connect_inter]
              additionalConfig:
                $ref: "#/$defs/extraConfig"
                x-templated: true
                default: "{}\n"
                description: >-
                  Further server configuration as JSON that is loaded beside the CA's own, for instance CA options such
                  as `leaf_cert_ttl`.
                examples:
                  - '{"connect": [{"ca_config": [{"leaf_cert_ttl": "36h"}]}]}'
          connectInject:
            description: Where in Vault the injector's webhook certificate comes from.
            properties:
              caCert:
                description: The CA of the webhook certificate.
                properties:
                  secretName:
                    $ref: "#/$defs/secretName"
                    default: null
                    description: >-
                      Vault path of the CA certificate that the Kubernetes API server checks the injector's webhook
                      with. Needs tlsCert and connectInjectRole too.
                    examples: [pki/cert/ca]
              tlsCert:
                description: The webhook certificate.
                properties:
                  secretName:
                    $ref: "#/$defs/secretName"
                    default: null
                    description: >-
                      Vault path that issues the certificate of the injector's webhook. Needs caCert and
                      connectInjectRole too; webhook-cert-manager is then left out.
                    examples: [pki/issue/connect-injector]
  gossipEncryption:
    description: >-
      Encryption of gossip (Serf) between all servers and clients with one symmetric key. Either generate a key or name
      one.
    properties:
      autoGenerate:
        type: boolean
        default: false
        description: >-
          Makes a job generate the key and keep it in a Secret. Excludes secretName and secretKey, and does not work
          with Vault.
      secretName:
        $ref: "#/$defs/secretName"
        default: ""
        description: >-
          Secret (or Vault path) that holds the key, as `openssl rand -base64 32` prints it. Give it with secretKey; all members
          of the cluster need the same key.
        examples: [consul-gossip-encryption-key]
      secretKey:
        $ref: "#/$defs/secretKey"
        default: ""
        description: >-
          Key of the gossip key in that Secret, or field in Vault; give it with secretName.
        examples: [key]
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the job that generates the key; empty takes global.logLevel.
  recursors:
    type: [array, "null"]
    items: {$ref: "#/$defs/joinAddress"}
    default: []
    description: >-
      DNS servers that agents ask for names outside Consul's domain (`-recursor`), in this order.
    examples:
      - [1.1.1.1, 8.8.8.8]
  tls:
    description: TLS on the servers' HTTP, gRPC and RPC, and the certificates for it.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Encrypts traffic to and between Consul's agents. Certificates are generated unless caCert, server.serverCert
          or Vault bring them; the HTTP API moves to port 8501.
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the jobs that make and remove certificates; empty takes global.logLevel.
      enableAutoEncrypt:
        type: boolean
        default: false
        description: >-
          Clients get their certificates from the servers (`auto_encrypt`) rather than from a CA key that is mounted in
          their pods. Must be on for Vault with clients.
      serverAdditionalDNSSANs:
        type: [array, "null"]
        items: {$ref: "#/$defs/dnsName"}
        default: []
        description: >-
          Further DNS names in the servers' generated certificate, such as that of an ingress in front of the UI.
        examples:
          - [consul.example.com]
      serverAdditionalIPSANs:
        type: [array, "null"]
        items:
          $ref: "#/$defs/ipAddress"
        default: ["::1"]
        before: {"2.0": {default: []}}
        description: >-
          Further IP addresses in the servers' generated certificate, such as that of a load balancer. 127.0.0.1 is
          always in it.
        examples:
          - ["::1", 10.0.0.10]
      verify:
        type: boolean
        default: true
        description: >-
          Agents check each other's certificates (`verify_outgoing`, `verify_server_hostname`,
          `internal_rpc.verify_incoming`). Switch it off only while an existing cluster is moved to TLS.
      httpsOnly:
        type: boolean
        default: true
        description: >-
          Closes the plain HTTP port 8500 of the agents (`ports.http: -1`). false leaves both open, for tools that
          cannot use TLS yet.
      caCert:
        $ref: "#/$defs/secretRef"
        description: The CA certificate that everything checks the servers with, where it is not generated.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the CA certificate. Give caKey as well, or server.serverCert; otherwise the
              servers' certificate comes from another CA.
            examples: [consul-ca-cert]
          secretKey:
            description: Key of the CA certificate in that Secret; null stands for `tls.crt`.
            examples: [tls.crt]
      caKey:
        $ref: "#/$defs/secretRef"
        description: The private key of that CA.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret with the CA's private key, which the job signs the servers' certificate with. With auto-encrypt
              clients do not need it.
            examples: [consul-ca-key]
          secretKey:
            description: Key of the private key in that Secret; null stands for `tls.key`.
            examples: [tls.key]
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: >-
          Annotations of the pods of the TLS jobs, for instance to keep another mesh's sidecar out of them.
  enableConsulNamespaces:
    type: boolean
    default: false
    description: >-
      Uses Consul namespaces (Enterprise): the injector, catalog sync and gateways register services in the namespaces
      that their consulNamespaces say. A running installation cannot go back.
  acls:
    description: Access control lists of Consul, and the jobs that set them up.
    properties:
      manageSystemACLs:
        type: boolean
        default: false
        description: >-
          Turns ACLs on with default deny, makes a bootstrap token and gives every component a token of its own.
          Needs servers in this release or externalServers.
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: >-
          Log level of the jobs that set up ACLs and clean up after them; empty takes global.logLevel.
      authMethod:
        since: "2.1"
        description: The auth methods that Consul's components and mesh workloads log in with.
        properties:
          name:
            type: [string, "null"]
            default: ""
            pattern: '^[A-Za-z0-9_-]*$'
            patternErrorMessage: letters, digits, "_" and "-" (part of the name of an auth method)
            description: >-
              Prefix of the auth methods `NAME-k8s-component-auth-method` and `NAME-k8s-auth-method`; empty uses the prefix of
              the chart's objects. Clusters that share servers and an admin partition each need their own.
            examples: [east]
          create:
            type: boolean
            default: true
            description: >-
              Lets the ACL Job create and update the auth methods. With false they must exist before the installation, and the
              Job manages only policies, roles and binding rules.
      bootstrapToken:
        $ref: "#/$defs/secretRef"
        description: A bootstrap token that exists already; without it the job makes one and keeps it in a Secret.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the bootstrap token. The job fills an empty one; in Vault, the path
              has to exist. Give it with secretKey.
            examples: [consul-bootstrap-token]
          secretKey:
            description: >-
              Key of the bootstrap token in that Secret, or field in Vault.
            examples: [token]
      createReplicationToken:
        type: boolean
        default: false
        description: >-
          Makes a token for ACL replication, in the primary datacenter of a federation. The federation secret carries
          it to the secondaries. Needs manageSystemACLs.
      replicationToken:
        $ref: "#/$defs/secretRef"
        description: The token with which a secondary datacenter replicates ACLs from the primary.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the replication token, in a secondary datacenter. Usually that of the
              federation secret. Give it with secretKey.
            examples: [consul-federation]
          secretKey:
            description: >-
              Key of the replication token in that Secret, or field in Vault.
            examples: [replicationToken]
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: each ACL job
        description: CPU and memory of the ACL jobs' containers.
        default:
          requests: {memory: 50Mi, cpu: 50m}
          limits: {memory: 50Mi, cpu: 50m}
      partitionToken:
        $ref: "#/$defs/secretRef"
        description: The token for a cluster that only holds an admin partition.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the token that creates and manages this cluster's partition. Give it with
              secretKey.
            examples: [consul-partitions-acl-token]
          secretKey:
            description: >-
              Key of the partition token in that Secret, or field in Vault.
            examples: [token]
      tolerations:
        $ref: "#/$defs/tolerations"
        x-templated: true
        default: ""
        description: >-
          Taints that the pods of the ACL jobs put up with, and those of the jobs that make and remove the API
          gateway's objects.
      nodeSelector:
        $ref: "#/$defs/nodeSelector"
        x-templated: true
        default: null
        description: >-
          Labels that a node must carry to run the ACL jobs, as a map or as text that holds YAML.
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: >-
          Annotations of the pods of the ACL jobs, as a map or as text that holds YAML; to keep a mesh of another
          kind out of them, for instance.
  argocd:
    description: Installation by Argo CD.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Makes the ACL job a Sync hook of Argo CD (`argocd.argoproj.io/hook`), which removes it when it has succeeded.
          Set it where Argo CD installs the chart.
  enterpriseLicense:
    description: The licence of Consul Enterprise.
    properties:
      secretName:
        $ref: "#/$defs/secretName"
        default: null
        description: >-
          Secret (or Vault path) that holds the licence. Give it with secretKey; an Enterprise image does not start
          without one.
        examples: [consul-license]
      secretKey:
        $ref: "#/$defs/secretKey"
        default: null
        description: >-
          Key of the licence in that Secret, or field in Vault.
        examples: [key]
      enableLicenseAutoload:
        type: boolean
        default: true
        description: >-
          Servers and clients read the licence at start (`CONSUL_LICENSE_PATH`), as Consul 1.10 and later want. false
          leaves it to a job that calls the licence API of older versions.
        deprecated: true
        deprecationMessage: Consul 1.10 and later take a licence only at their start; leave this on.
  federation:
    description: WAN federation of datacenters over mesh gateways.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Joins this datacenter to others through mesh gateways (`connect.enable_mesh_gateway_wan_federation`). Needs
          TLS and meshGateway, and excludes admin partitions.
      createFederationSecret:
        type: boolean
        default: false
        description: >-
          In the primary datacenter, makes a job write a Secret with what secondaries need: the CA, gateway addresses,
          gossip key and replication token. Copy it into their clusters.
      primaryDatacenter:
        type: [string, "null"]
        pattern: '^[A-Za-z0-9_-]*$'
        patternErrorMessage: letters, digits, "_" and "-" (a datacenter name as Consul takes it)
        default: null
        description: >-
          Name of the primary datacenter (`primary_datacenter`), in a secondary. null or this datacenter's own name
          means that this is the primary.
        examples: [dc1]
      primaryGateways:
        type: [array, "null"]
        items: {$ref: "#/$defs/joinAddress"}
        default: []
        description: >-
          Addresses of the primary's mesh gateways as host:port (`primary_gateways`), in a secondary. The federation
          secret holds them too.
        examples:
          - ["1.1.1.1:443", "gateway.example.com:443"]
      k8sAuthMethodHost:
        $ref: "#/$defs/hostOrUrl"
        default: null
        description: >-
          Address of this cluster's API server as the primary datacenter reaches it, in a secondary with ACLs: the
          primary's servers check ServiceAccount tokens there.
        examples: ["https://k8s-dc2.example.com:443"]
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the job that makes the federation secret; empty takes global.logLevel.
  metrics:
    description: Metrics of agents, gateways and sidecars, and who collects them.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          The parent of all metrics settings: gateways and, through "-", sidecars and the UI expose Prometheus metrics.
          Servers and clients also need enableAgentMetrics.
      enableAgentMetrics:
        type: boolean
        default: false
        description: >-
          Servers and clients expose metrics at `/v1/agent/metrics` (`telemetry.prometheus_retention_time`), with
          annotations that Prometheus finds them by. Needs enabled.
      disableAgentHostName:
        type: boolean
        default: false
        description: >-
          Leaves the host name out of the agents' metric names (`telemetry.disable_hostname`). Needs enabled and
          enableAgentMetrics.
      enableHostMetrics:
        type: boolean
        default: false
        description: >-
          Adds metrics of the machine itself (`telemetry.enable_host_metrics`) to the agents'. Has no effect without
          enabled and enableAgentMetrics.
      agentMetricsRetentionTime:
        $ref: "#/$defs/duration"
        default: 1m
        description: >-
          How long agents keep a metric for Prometheus to fetch (`telemetry.prometheus_retention_time`). Use at least
          twice the scrape interval.
        examples: [1m, 30s]
      enableGatewayMetrics:
        type: boolean
        default: true
        description: >-
          Mesh, ingress, terminating and API gateways expose Envoy's metrics on port 20200 with annotations for
          Prometheus. Needs enabled.
      enableTelemetryCollector:
        type: boolean
        default: false
        description: >-
          Sidecars and gateways send their metrics to the telemetry collector. Switch telemetryCollector.enabled on
          too.
      prefixFilter:
        description: Which of the servers' metrics are kept (`telemetry.prefix_filter`).
        properties:
          allowList:
            type: [array, "null"]
            items: {type: string}
            default: []
            description: >-
              Prefixes of metric names that the agents keep; each becomes a `+` entry of
              `telemetry.prefix_filter`. An entry here wins over the same in blockList.
            examples:
              - [consul.rpc.server.call]
          blockList:
            type: [array, "null"]
            items: {type: string}
            default: []
            description: >-
              Prefixes of metric names that the agents drop; each becomes a `-` entry of
              `telemetry.prefix_filter`.
            examples:
              - [consul.http]
      podMonitors:
        description: >-
          PodMonitor objects, which the Prometheus Operator reads, also that of kube-prometheus-stack.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Adds a PodMonitor for each component that has metrics, in place of a ServiceMonitor, which would scrape each
              server twice. The cluster needs the operator's definitions. Also set enabled and enableAgentMetrics above.
          labels:
            $ref: "#/$defs/labels"
            default: {}
            description: >-
              Labels of the PodMonitors. Prometheus selects PodMonitors by label: kube-prometheus-stack by `release`
              with the name of its own release.
            examples:
              - {release: kube-prometheus-stack}
          interval:
            type: [string, "null"]
            pattern: '^([0-9]+d)?([0-9]+h)?([0-9]+m)?([0-9]+s)?([0-9]+ms)?$'
            patternErrorMessage: whole numbers with their units, such as 30s or 1m30s
            default: null
            description: >-
              How often Prometheus scrapes each pod; null takes the interval of Prometheus. agentMetricsRetentionTime must
              be at least twice as long.
            examples: [30s]
          tokenSecret:
            description: >-
              The ACL token with which Prometheus reads the metrics of servers and client agents. Needed with ACLs.
            properties:
              secretName:
                $ref: "#/$defs/name"
                default: null
                description: >-
                  Kubernetes Secret with the token, in the release's namespace. The token needs the policy
                  `agent_prefix "" { policy = "read" }`.
                examples: [consul-metrics-token]
              secretKey:
                $ref: "#/$defs/secretKey"
                default: token
                description: Key of Prometheus's ACL token in that Secret.
                examples: [token]
          caSecret:
            description: >-
              The CA certificate with which Prometheus verifies the servers. Needed if the CA is in Vault; otherwise
              PodMonitors use the CA of the chart.
            properties:
              secretName:
                $ref: "#/$defs/name"
                default: null
                description: Kubernetes Secret with the certificate, in the release's namespace.
                examples: [consul-ca]
              secretKey:
                $ref: "#/$defs/secretKey"
                default: tls.crt
                description: Key of the CA certificate for Prometheus in that Secret.
                examples: [tls.crt]
      datadog:
        description: Collection of the servers' metrics by Datadog.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Adds what the Datadog agent needs to find the servers: annotations, unified service tags and RBAC. Needs
              enabled and enableAgentMetrics above.
          openMetricsPrometheus:
            description: Collection by scraping.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Datadog scrapes the servers' Prometheus endpoint (its OpenMetrics check). Excludes dogstatsd.
          otlp:
            description: Collection through the telemetry collector.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  The telemetry collector forwards metrics to the Datadog agent on its node over OTLP. Needs
                  telemetryCollector.enabled.
              protocol:
                enum: [http, grpc, HTTP, GRPC]
                default: http
                description: >-
                  Protocol in which the telemetry collector sends OTLP to the Datadog agent: http uses its port
                  4318 and grpc 4317.
          dogstatsd:
            description: Collection by pushing (DogStatsD).
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Servers push metrics to the Datadog agent (`telemetry.dogstatsd_addr`). Excludes
                  openMetricsPrometheus.
              socketTransportType:
                enum: [UDS, UDP]
                default: UDS
                description: >-
                  UDS mounts the agent's Unix socket from the node in the server pods; UDP sends to a network address.
              dogstatsdAddr:
                type: string
                default: /var/run/datadog/dsd.socket
                description: >-
                  Where metrics go: the path of the socket on the node for UDS, otherwise a host name or address.
                examples: [/var/run/datadog/dsd.socket, datadog.default.svc.cluster.local]
              dogstatsdPort:
                type: integer
                minimum: 0
                maximum: 65535
                default: 0
                description: >-
                  UDP port of the Datadog agent, appended to dogstatsdAddr; 0 appends none. It has no meaning with
                  UDS.
                examples: [8125]
              dogstatsdTags:
                type: [array, "null"]
                items: {type: string}
                default: ["source:consul", "consul_service:consul-server"]
                description: Tags on every metric that is pushed (`telemetry.dogstatsd_tags`), as `key:value`.
                examples: [["source:consul", "consul_service:consul-server", "env:prod"]]
          namespace:
            $ref: "#/$defs/namespaceName"
            default: default
            description: >-
              Kubernetes namespace of the Datadog agent. Its ServiceAccount there may read the metrics token when ACLs
              are on.
  networkPolicies:
    description: NetworkPolicy objects, for clusters whose network plug-in enforces them.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Adds a NetworkPolicy for each component that accepts connections. It allows the ports that the component needs with
          these values, and closes all others.
  imageConsulDataplane:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul-dataplane:{dataplane}
    description: >-
      Image of consul-dataplane, which runs Envoy in every sidecar, gateway and the DNS proxy. A change reaches
      sidecars when their pods restart.
  imageApplyManifests:
    since: "2.1"
    $ref: "#/$defs/optionalImage"
    default: ""
    description: >-
      Image of the job that applies the saved manifests after an upgrade (generateManifests); it needs kubectl and a
      shell. Empty takes bitnami/kubectl:latest, on OpenShift its own command line.
    examples: [registry.example.com/kubectl:1.35]
  generateManifests:
    type: boolean
    default: false
    description: >-
      Runs a job that saves the manifests of the cluster's gateways and routes to a volume, and after an upgrade one
      that applies them again, for moves between Gateway API groups.
  generateManifestsStorageClassName:
    $ref: "#/$defs/name"
    default: ""
    description: >-
      StorageClass of the volume that the manifests of gateways and routes are saved to; empty takes the cluster's
      default.
    examples: [standard]
  generateManifestsStorage:
    $ref: "#/$defs/quantity"
    default: 1Gi
    examples: [1Gi]
    description: >-
      Size of the volume that the manifests of gateways and routes are saved to; they are text, so little is
      needed.
  crds:
    description: CRDs of the API gateway outside OpenShift.
    properties:
      existing:
        type: [string, "null"]
        default: null
        description: >-
          The CRDs that the cluster has from somebody else, one on a line, as `kubectl get crd --output name` prints them.
          Of the Kubernetes Gateway API, the chart then brings only what is missing.
        examples: ["gateways.gateway.networking.k8s.io\nhttproutes.gateway.networking.k8s.io\n"]
      enableTcpRoute:
        type: boolean
        default: true
        description: >-
          Installs the CRD of TCPRoute, which is in the Gateway API's experimental channel; the injector then watches
          such routes.
      consulapi:
        description: The Gateway API under an API group of Consul's own.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Installs the gateway CRDs in Consul's own API group beside the Kubernetes ones, for clusters whose
              Gateway API belongs to somebody else.
  globalRegistry:
    since: "2.1"
    description: The global registry of Consul Operations Hub, which receives cluster data from the servers (Consul Enterprise).
    properties:
      enabled:
        type: boolean
        default: false
        description: Makes the servers send cluster data to the global registry. Requires an address, a cluster ID and a token.
      address:
        $ref: "#/$defs/url"
        default: null
        description: Base URL of the global registry, without a path or a trailing slash.
        examples: ["https://hub.example.com:8443"]
      clusterId:
        type: [string, "null"]
        default: null
        pattern: '^([0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12})?$'
        patternErrorMessage: a UUID such as 3f2b8c1e-5d4a-4b6f-9c7e-1a2b3c4d5e6f
        description: UUID that identifies this cluster in the global registry.
        examples: [3f2b8c1e-5d4a-4b6f-9c7e-1a2b3c4d5e6f]
      tokenSecretName:
        $ref: "#/$defs/secretName"
        default: null
        description: Kubernetes Secret in the release's namespace that holds the registry token, even if Vault is enabled.
        examples: [global-registry-token]
      tokenSecretKey:
        $ref: "#/$defs/secretKey"
        default: null
        description: Key of the registry token in that Secret.
        examples: [token]
  podSecurityContext:
    description: The security context of the job that writes manifests (generateManifests).
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Gives the job of generateManifests a group that owns its volume (`fsGroup`), for storage that only root could
          write otherwise. Other pods are not affected.
  openshift:
    description: Red Hat OpenShift.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Adapts to OpenShift: SecurityContextConstraints are made and fixed user IDs left out, as the platform assigns
          them. On OpenShift transparent proxy also needs connectInject.cni.
      upgradeTo419From418:
        type: boolean
        default: false
        description: >-
          Set it for the one upgrade that accompanies the move from OpenShift 4.18 to 4.19, which brings Gateway API
          CRDs of its own: both sets of gateway CRDs are then kept.
      isOcpGreaterthan4_18:
        type: boolean
        default: false
        description: >-
          Says that the cluster is OpenShift 4.19 or later. The platform owns the Gateway API CRDs there, so this chart
          leaves them out.
      crds:
        description: CRDs of the API gateway on OpenShift.
        properties:
          enableTcpRoute:
            type: boolean
            default: false
            description: >-
              Installs the definition of TCPRoute on OpenShift, which does not bring it;
              global.crds.enableTcpRoute has no meaning there.
          consulapi:
            description: The Gateway API under an API group of Consul's own, on OpenShift.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Installs the gateway definitions in Consul's own API group on OpenShift, beside those that the
                  platform owns; global.crds.consulapi has no meaning there.
  consulAPITimeout:
    $ref: "#/$defs/duration"
    default: 5s
    description: >-
      How long the control plane waits for one answer of Consul's HTTP API (`-api-timeout`), in jobs and controllers.
    examples: [5s, 30s]
  extraLabels:
    $ref: "#/$defs/labels"
    default: {}
    description: >-
      Labels of every pod of this release, on top of those of its component. Pods of the mesh are not this
      release's and do not get them.
  trustedCAs:
    type: [array, "null"]
    items: {$ref: "#/$defs/certificate"}
    default: []
    description: >-
      CA certificates in PEM that servers trust beside the image's own (`SSL_CERT_DIR`), such as the one of a private
      Vault or snapshot store.
    examples:
      - ["-----BEGIN CERTIFICATE-----\nMIIC…\n-----END CERTIFICATE-----\n"]
  experiments:
    type: [array, "null"]
    items: {type: string}
    default: []
    description: >-
      Names of experiments that the servers turn on (`experiments` of the agent). They may change or go in any version.
    examples:
      - [resource-apis]
  dualStack:
    since: "2.0"
    description: IPv4 and IPv6 together.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Makes agents, sidecars and gateways listen on IPv6 addresses as well as IPv4 ones. The cluster's network must
          be dual-stack.
