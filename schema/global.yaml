description: >-
  Values shared by several components: names, images, security, federation and metrics.
type: object
properties:
  installK8sNetworkingCRDs:
    type: boolean
    default: true
    description: >-
      Installs the Kubernetes Gateway API CRDs that Consul's API gateway requires. Set it to false if the cluster or
      another chart already provides these CRDs, because a CRD can have only one owner.
  enabled:
    type: boolean
    default: true
    description: >-
      Default for components whose `enabled` is "-", such as the servers and the UI. The injector is controlled
      separately by `connectInject.enabled`, so setting only this value to false still installs the injector.
  logLevel:
    $ref: "#/$defs/logLevel"
    default: info
    description: >-
      Default log level for all components (`-log-level`): trace, debug, info, warn or error. Use debug and trace only
      for troubleshooting; they are very verbose on busy clusters.
    examples: [info, debug]
  logJSON:
    type: boolean
    default: false
    description: >-
      Enables JSON logs, one object per line (`-log-json`), for all components except Consul agents. For servers and
      client agents, set `log_json: true` in `server.extraConfig` and `client.extraConfig`.
  name:
    $ref: "#/$defs/name"
    default: null
    description: >-
      Name prefix for all objects; null derives the prefix from the release name. Changing the prefix later will
      recreate every object under a new name.
    examples: [consul]
  domain:
    type: string
    pattern: '^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?\.?$'
    patternErrorMessage: a DNS domain such as consul or consul.example.com
    default: consul
    description: >-
      DNS domain that Consul serves (the agent's `domain`). The domain also appears in the server certificates. Services
      resolve as `<service>.service.<domain>`.
  peering:
    description: Cluster peering, which connects the service meshes of independent Consul clusters.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Enables cluster peering on the servers, and the PeeringAcceptor and PeeringDialer controllers in the injector.
          Requires TLS, the injector and a mesh gateway.
  adminPartitions:
    description: Admin partitions (Consul Enterprise), which isolate tenants within one Consul cluster.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Places this Kubernetes cluster in an admin partition. Requires Consul Enterprise and `enableConsulNamespaces`,
          and cannot be combined with federation. Also exposes the servers unless `server.exposeService` is disabled.
      name:
        type: string
        pattern: '^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?$'
        patternErrorMessage: letters, digits and "-" (a partition name)
        maxLength: 64
        default: default
        description: >-
          Admin partition of this Kubernetes cluster. Must be `default` in the cluster that runs the servers. Any other
          partition is created by a Job and requires `externalServers`.
  image:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul:{version}
    description: Consul image for the servers and client agents. Changing it triggers a rolling update of the servers.
    examples: ["hashicorp/consul-enterprise:{version}-ent"]
  imagePullSecrets:
    $ref: "#/$defs/imagePullSecrets"
    default: []
    description: >-
      Secrets with credentials for private registries. They are added to every ServiceAccount, so all pods can use them.
  imageK8S:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul-k8s-control-plane:{control_plane}
    description: >-
      Control plane image for the injector, catalog sync, the CNI installer and all Jobs. Keep its version compatible
      with `image`.
  imagePullPolicy:
    $ref: "#/$defs/pullPolicy"
    default: ""
    description: >-
      Image pull policy for all containers, including sidecars and API gateways (`imagePullPolicy`). Empty uses the
      Kubernetes default: Always for `latest`, otherwise IfNotPresent.
  datacenter:
    type: string
    pattern: '^[A-Za-z0-9_-]+$'
    patternErrorMessage: letters, digits, "_" and "-" (a Consul datacenter name)
    default: dc1
    description: >-
      Name of the Consul datacenter (the agent's `datacenter`). It is part of Consul DNS names and the server
      certificates, so a running datacenter cannot be renamed.
    examples: [dc1, eu-west]
  enablePodSecurityPolicies:
    type: boolean
    default: false
    description: Creates a PodSecurityPolicy for each component, and the RBAC rule to use it.
    deprecated: true
    deprecationMessage: >-
      Kubernetes 1.25 removed PodSecurityPolicy; use Pod Security Admission labels on the namespace instead.
  secretsBackend:
    description: External secret stores to use instead of Kubernetes Secrets.
    properties:
      vault:
        description: >-
          Vault as the source of certificates, tokens and keys. Pods receive them through a Vault agent sidecar, so the
          Vault injector must run in the cluster.
        properties:
          vaultNamespace:
            $ref: "#/$defs/vaultPath"
            default: ""
            description: >-
              Vault Enterprise namespace that all pods log in to (`vault.hashicorp.com/namespace`); empty uses the root
              namespace.
            examples: [admin/consul]
          enabled:
            type: boolean
            default: false
            description: >-
              Reads secrets from Vault: each `secretName` is then a Vault path and each `secretKey` a field. Requires a
              Vault role for every enabled component.
          consulServerRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role for the server pods (`vault.hashicorp.com/role`). Its policy must grant access to every secret
              that the servers read. Required if Vault and the servers are enabled.
            examples: [consul-server]
          consulClientRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role for the client pods (`vault.hashicorp.com/role`). Its policy must grant access to the gossip
              key and, with TLS, the CA certificate. Required if Vault and client agents are enabled.
            examples: [consul-client]
          manageSystemACLsRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role for the ACL init Job, which reads and writes the bootstrap token. Required if Vault and
              `global.acls.manageSystemACLs` are enabled.
            examples: [consul-server-acl-init]
          adminPartitionsRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role for the Job that creates the admin partition. Its policy must grant access to the bootstrap
              token.
            examples: [consul-partition-init]
          connectInjectRole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role that the injector uses to get its webhook certificate. Set it together with this section's
              `connectInject.tlsCert` and `connectInject.caCert`, or set none of the three.
            examples: [consul-connect-injector]
          featureGateSetRole:
            since: "2.1"
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role for a Job that the official chart runs if `ai.enabled` is true. Has no effect, because chartgen
              does not generate that Job.
          consulCARole:
            $ref: "#/$defs/vaultRole"
            default: ""
            description: >-
              Vault role for pods that only need the server CA certificate: the injector, gateways and catalog sync.
              Required if Vault and TLS are enabled.
            examples: [consul-ca]
          agentAnnotations:
            $ref: "#/$defs/annotations"
            x-templated: true
            default: null
            description: Additional annotations for every pod with a Vault agent, for example to configure the agent.
            examples:
              - {vault.hashicorp.com/agent-extra-secret: vault-ca}
          ca:
            description: The CA that Vault agents use to verify the Vault server's certificate.
            properties:
              secretName:
                $ref: "#/$defs/secretName"
                default: ""
                description: Kubernetes Secret with the Vault server's CA certificate; empty uses the system roots.
                examples: [vault-ca]
              secretKey:
                $ref: "#/$defs/secretKey"
                default: ""
                description: Key of Vault's CA certificate in the Kubernetes Secret. Requires `secretName`.
                examples: [tls.crt]
          connectCA:
            description: >-
              Vault as the service mesh certificate authority (`connect.ca_provider: vault` on the servers).
            properties:
              address:
                $ref: "#/$defs/url"
                default: ""
                description: URL at which the servers reach Vault (`address` of the CA configuration).
                examples: ["https://vault.vault.svc:8200"]
              authMethodPath:
                $ref: "#/$defs/vaultPath"
                default: kubernetes
                description: >-
                  Mount path of the Kubernetes auth method that the servers use to log in to Vault (`mount_path`).
              rootPKIPath:
                $ref: "#/$defs/vaultPath"
                default: ""
                description: Vault path of the PKI engine that holds the root certificate (`root_pki_path`).
                examples: [connect_root]
              intermediatePKIPath:
                $ref: "#/$defs/vaultPath"
                default: ""
                description: Vault path of the PKI engine that signs the leaf certificates (`intermediate_pki_path`).
                examples: [dc1/connect_inter]
              additionalConfig:
                $ref: "#/$defs/extraConfig"
                x-templated: true
                default: "{}\n"
                description: >-
                  Additional server configuration as a JSON string, loaded together with the CA configuration. Use it
                  for options such as `leaf_cert_ttl`.
                examples:
                  - '{"connect": [{"ca_config": [{"leaf_cert_ttl": "36h"}]}]}'
          connectInject:
            description: Vault paths for the injector's webhook certificate.
            properties:
              caCert:
                description: The CA that signs the injector's webhook certificate.
                properties:
                  secretName:
                    $ref: "#/$defs/secretName"
                    default: null
                    description: >-
                      Vault path of the CA certificate that the Kubernetes API server uses to verify the injector's
                      webhook. Requires `tlsCert` and `connectInjectRole`.
                    examples: [pki/cert/ca]
              tlsCert:
                description: The injector's webhook certificate.
                properties:
                  secretName:
                    $ref: "#/$defs/secretName"
                    default: null
                    description: >-
                      Vault path that issues the injector's webhook certificate, replacing webhook-cert-manager.
                      Requires `caCert` and `connectInjectRole`.
                    examples: [pki/issue/connect-injector]
  gossipEncryption:
    description: >-
      Gossip (Serf) encryption between all servers and client agents, using one symmetric key. Either set
      `autoGenerate`, or reference an existing key with `secretName` and `secretKey`.
    properties:
      autoGenerate:
        type: boolean
        default: false
        description: >-
          Runs a Job that generates the gossip key and stores it in a Secret. Cannot be combined with `secretName`,
          `secretKey` or Vault.
      secretName:
        $ref: "#/$defs/secretName"
        default: ""
        description: >-
          Secret (or Vault path) with the gossip key, in the format that `openssl rand -base64 32` prints. Requires
          `secretKey`. All cluster members must use the same gossip key.
        examples: [consul-gossip-encryption-key]
      secretKey:
        $ref: "#/$defs/secretKey"
        default: ""
        description: Key in the Secret (or field in Vault) that holds the gossip key. Requires `secretName`.
        examples: [key]
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the Job that generates the gossip key; empty uses `global.logLevel`.
  recursors:
    type: [array, "null"]
    items: {$ref: "#/$defs/joinAddress"}
    default: []
    description: Upstream DNS servers for names outside Consul's domain (`-recursor`), tried in order.
    examples:
      - [1.1.1.1, 8.8.8.8]
  tls:
    description: TLS and certificates for the servers' HTTP, gRPC and RPC ports.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Encrypts traffic to and between Consul agents, and moves the HTTP API to port 8501. Certificates are generated
          unless `caCert`, `server.serverCert` or Vault provides them.
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the Jobs that create and delete certificates; empty uses `global.logLevel`.
      enableAutoEncrypt:
        type: boolean
        default: false
        description: >-
          Makes client agents request their certificates from the servers (`auto_encrypt`) instead of mounting the CA
          key in their pods. Required if Vault and client agents are enabled.
      serverAdditionalDNSSANs:
        type: [array, "null"]
        items: {$ref: "#/$defs/dnsName"}
        default: []
        description: >-
          Additional DNS names for the generated server certificate, such as the hostname of the UI's Ingress.
        examples:
          - [consul.example.com]
      serverAdditionalIPSANs:
        type: [array, "null"]
        items:
          $ref: "#/$defs/ipAddress"
        default: ["::1"]
        before: {"2.0": {default: []}}
        description: >-
          Additional IP addresses for the generated server certificate, such as a load balancer's. 127.0.0.1 is always
          included.
        examples:
          - ["::1", 10.0.0.10]
      verify:
        type: boolean
        default: true
        description: >-
          Makes agents verify each other's certificates (`verify_outgoing`, `verify_server_hostname`,
          `internal_rpc.verify_incoming`). Disable it only while migrating an existing cluster to TLS.
      httpsOnly:
        type: boolean
        default: true
        description: >-
          Disables the agents' plain HTTP port 8500 (`ports.http: -1`). Set it to false to serve both HTTP and HTTPS,
          for tools that do not support TLS yet.
      caCert:
        $ref: "#/$defs/secretRef"
        description: An existing CA certificate for verifying the servers, instead of a generated CA.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the CA certificate. Also set `caKey` or `server.serverCert`; otherwise a
              different CA will sign the server certificate.
            examples: [consul-ca-cert]
          secretKey:
            description: Key of the CA certificate in the Secret; null means `tls.crt`.
            examples: [tls.crt]
      caKey:
        $ref: "#/$defs/secretRef"
        description: The private key of the existing CA.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret with the CA's private key, which the TLS init Job uses to sign the server certificate. With
              auto-encrypt, client agents do not need the CA key.
            examples: [consul-ca-key]
          secretKey:
            description: Secret key that holds the CA's private key; null means `tls.key`.
            examples: [tls.key]
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: Annotations for the TLS Job pods, for example to disable another mesh's sidecar injection.
  enableConsulNamespaces:
    type: boolean
    default: false
    description: >-
      Enables Consul namespaces (Consul Enterprise). The injector, catalog sync and gateways register services in the
      namespaces that their `consulNamespaces` values specify. Cannot be disabled on a running release.
  acls:
    description: Consul access control lists (ACLs), and the Jobs that configure them.
    properties:
      manageSystemACLs:
        type: boolean
        default: false
        description: >-
          Enables ACLs with a default deny policy, creates a bootstrap token and gives each component its own token.
          Requires servers in this release or `externalServers`.
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the ACL init and cleanup Jobs; empty uses `global.logLevel`.
      authMethod:
        since: "2.1"
        description: The auth methods that Consul's components and mesh workloads log in with.
        properties:
          name:
            type: [string, "null"]
            default: ""
            pattern: '^[A-Za-z0-9_-]*$'
            patternErrorMessage: letters, digits, "_" and "-" (part of an auth method name)
            description: >-
              Prefix of the auth methods `NAME-k8s-component-auth-method` and `NAME-k8s-auth-method`; empty uses the
              chart's object name prefix. Clusters that share servers and an admin partition each need a different
              prefix.
            examples: [east]
          create:
            type: boolean
            default: true
            description: >-
              Lets the ACL Job create and update the auth methods. If false, the auth methods must exist before you
              install the chart, and the Job manages only policies, roles and binding rules.
      bootstrapToken:
        $ref: "#/$defs/secretRef"
        description: An existing bootstrap token. If unset, the ACL init Job creates a token and stores it in a Secret.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the bootstrap token. If the secret is empty, the ACL init Job stores a new
              token there; a Vault path must already exist. Requires `secretKey`.
            examples: [consul-bootstrap-token]
          secretKey:
            description: Key of the bootstrap token in the Secret (or its field in Vault).
            examples: [token]
      createReplicationToken:
        type: boolean
        default: false
        description: >-
          Creates an ACL replication token in the primary datacenter of a federation. The federation Secret passes the
          token to the secondary datacenters. Requires `manageSystemACLs`.
      replicationToken:
        $ref: "#/$defs/secretRef"
        description: The token that a secondary datacenter uses to replicate ACLs from the primary.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the replication token in a secondary datacenter, usually the federation
              Secret. Requires `secretKey`.
            examples: [consul-federation]
          secretKey:
            description: Key of the replication token in the Secret (or its field in Vault).
            examples: [replicationToken]
      resources:
        $ref: "#/$defs/resourcesMap"
        x-subject: each ACL Job
        description: CPU and memory for the ACL Jobs' containers.
        default:
          requests: {memory: 50Mi, cpu: 50m}
          limits: {memory: 50Mi, cpu: 50m}
      partitionToken:
        $ref: "#/$defs/secretRef"
        description: The ACL token for a cluster that runs a non-default admin partition.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret (or Vault path) with the token that creates and manages this cluster's partition. Requires
              `secretKey`.
            examples: [consul-partitions-acl-token]
          secretKey:
            description: Key of the partition token in the Secret (or its field in Vault).
            examples: [token]
      tolerations:
        $ref: "#/$defs/tolerations"
        x-templated: true
        default: ""
        description: Tolerations for the ACL Jobs, and for the Jobs that create and delete the API gateway resources.
      nodeSelector:
        $ref: "#/$defs/nodeSelector"
        x-templated: true
        default: null
        description: Node selector for the ACL Jobs, as a map or a YAML string.
      annotations:
        $ref: "#/$defs/annotations"
        x-templated: true
        default: null
        description: >-
          Annotations for the ACL Job pods, as a map or a YAML string, for example to disable another mesh's sidecar
          injection.
  argocd:
    description: Argo CD integration.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Marks the ACL init Job as an Argo CD Sync hook (`argocd.argoproj.io/hook`) that is deleted after it succeeds.
          Enable it if Argo CD installs the chart.
  enterpriseLicense:
    description: The Consul Enterprise license.
    properties:
      secretName:
        $ref: "#/$defs/secretName"
        default: null
        description: >-
          Secret (or Vault path) with the license. Requires `secretKey`. An Enterprise image will not start without a
          license.
        examples: [consul-license]
      secretKey:
        $ref: "#/$defs/secretKey"
        default: null
        description: Key of the license in the Secret (or its field in Vault).
        examples: [key]
      enableLicenseAutoload:
        type: boolean
        default: true
        description: >-
          Makes servers and client agents load the license at startup (`CONSUL_LICENSE_PATH`), as Consul 1.10 and later
          require. If false, a Job applies the license through the license API of older versions.
        deprecated: true
        deprecationMessage: >-
          Consul 1.10 and later only load a license at startup; keep enableLicenseAutoload set to true.
  federation:
    description: WAN federation of datacenters over mesh gateways.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Federates this datacenter with others through mesh gateways (`connect.enable_mesh_gateway_wan_federation`).
          Requires TLS and `meshGateway`, and cannot be combined with admin partitions.
      createFederationSecret:
        type: boolean
        default: false
        description: >-
          Runs a Job in the primary datacenter that creates the federation Secret, with the CA, gateway addresses,
          gossip key and replication token. Copy the Secret to the secondary clusters.
      primaryDatacenter:
        type: [string, "null"]
        pattern: '^[A-Za-z0-9_-]*$'
        patternErrorMessage: letters, digits, "_" and "-" (a Consul datacenter name)
        default: null
        description: >-
          Name of the primary datacenter (`primary_datacenter`); set it in secondary datacenters. This datacenter is the
          primary if the value is null or equals `global.datacenter`.
        examples: [dc1]
      primaryGateways:
        type: [array, "null"]
        items: {$ref: "#/$defs/joinAddress"}
        default: []
        description: >-
          Addresses of the primary datacenter's mesh gateways as host:port (`primary_gateways`); set it in secondary
          datacenters. The federation Secret also contains these addresses.
        examples:
          - ["1.1.1.1:443", "gateway.example.com:443"]
      k8sAuthMethodHost:
        $ref: "#/$defs/hostOrUrl"
        default: null
        description: >-
          Address of this cluster's Kubernetes API server, as reachable from the primary datacenter, whose servers call
          the API server to validate ServiceAccount tokens. Set it in secondary datacenters with ACLs.
        examples: ["https://k8s-dc2.example.com:443"]
      logLevel:
        $ref: "#/$defs/logLevel"
        default: ""
        description: Log level of the Job that creates the federation Secret; empty uses `global.logLevel`.
  metrics:
    description: Metrics for agents, gateways and sidecars, and integrations that collect them.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Enables Prometheus metrics for gateways. `connectInject.metrics.defaultEnabled` and `ui.metrics.enabled`
          inherit this value if they are "-". Servers and client agents also require `enableAgentMetrics`.
      enableAgentMetrics:
        type: boolean
        default: false
        description: >-
          Exposes server and client agent metrics at `/v1/agent/metrics` (`telemetry.prometheus_retention_time`) and
          adds Prometheus scrape annotations. Requires `global.metrics.enabled`.
      disableAgentHostName:
        type: boolean
        default: false
        description: >-
          Omits the hostname from agent metric names (`telemetry.disable_hostname`). Requires `global.metrics.enabled`
          and `enableAgentMetrics`.
      enableHostMetrics:
        type: boolean
        default: false
        description: >-
          Adds host metrics to the agent metrics (`telemetry.enable_host_metrics`). Has no effect without
          `global.metrics.enabled` and `enableAgentMetrics`.
      agentMetricsRetentionTime:
        $ref: "#/$defs/duration"
        default: 1m
        description: >-
          How long agents retain metrics for Prometheus to scrape (`telemetry.prometheus_retention_time`). Use at least
          twice the scrape interval.
        examples: [1m, 30s]
      enableGatewayMetrics:
        type: boolean
        default: true
        description: >-
          Exposes Envoy metrics on port 20200 of mesh, ingress, terminating and API gateways, and adds Prometheus scrape
          annotations. Requires `global.metrics.enabled`.
      enableTelemetryCollector:
        type: boolean
        default: false
        description: >-
          Makes sidecars and gateways send their metrics to the telemetry collector. Also set
          `telemetryCollector.enabled`.
      prefixFilter:
        description: Filters server metrics by name prefix (`telemetry.prefix_filter`).
        properties:
          allowList:
            type: [array, "null"]
            items: {type: string}
            default: []
            description: >-
              Metric name prefixes to keep; each becomes a `+` entry in `telemetry.prefix_filter`. Takes precedence over
              the same prefix in `blockList`.
            examples:
              - [consul.rpc.server.call]
          blockList:
            type: [array, "null"]
            items: {type: string}
            default: []
            description: Metric name prefixes to drop; each becomes a `-` entry in `telemetry.prefix_filter`.
            examples:
              - [consul.http]
      podMonitors:
        description: PodMonitors for the Prometheus Operator, including kube-prometheus-stack.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Creates a PodMonitor for each component that exposes metrics (a ServiceMonitor would scrape each server
              twice). Requires the Prometheus Operator CRDs. Also set `global.metrics.enabled` and `enableAgentMetrics`.
          labels:
            $ref: "#/$defs/labels"
            default: {}
            description: >-
              Labels for the PodMonitors, which Prometheus selects by label. kube-prometheus-stack expects a `release`
              label with its own Helm release name.
            examples:
              - {release: kube-prometheus-stack}
          interval:
            type: [string, "null"]
            pattern: '^([0-9]+d)?([0-9]+h)?([0-9]+m)?([0-9]+s)?([0-9]+ms)?$'
            patternErrorMessage: a Prometheus duration, such as 30s or 1m30s
            default: null
            description: >-
              Scrape interval for each pod; null uses the Prometheus default. `agentMetricsRetentionTime` must be at
              least twice as long.
            examples: [30s]
          tokenSecret:
            description: >-
              The ACL token that Prometheus uses to scrape servers and client agents. Required if ACLs are enabled.
            properties:
              secretName:
                $ref: "#/$defs/name"
                default: null
                description: >-
                  Kubernetes Secret in the release namespace that holds the Prometheus ACL token. The token needs the
                  policy `agent_prefix "" { policy = "read" }`.
                examples: [consul-metrics-token]
              secretKey:
                $ref: "#/$defs/secretKey"
                default: token
                description: Key of the Prometheus ACL token in the Secret.
                examples: [token]
          caSecret:
            description: >-
              The CA certificate that Prometheus uses to verify the servers. Required if the CA is in Vault; otherwise
              the PodMonitors use the chart's CA.
            properties:
              secretName:
                $ref: "#/$defs/name"
                default: null
                description: Kubernetes Secret in the release namespace that holds the CA certificate for Prometheus.
                examples: [consul-ca]
              secretKey:
                $ref: "#/$defs/secretKey"
                default: tls.crt
                description: Secret key that holds the CA certificate for Prometheus.
                examples: [tls.crt]
      datadog:
        description: Datadog integration for server metrics.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Adds the annotations, unified service tags and RBAC rules that the Datadog agent needs to discover the
              servers. Requires `global.metrics.enabled` and `enableAgentMetrics`.
          openMetricsPrometheus:
            description: Metrics collection with Datadog's OpenMetrics check.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Makes Datadog scrape the servers' Prometheus endpoint with its OpenMetrics check. Cannot be combined
                  with `dogstatsd`.
          otlp:
            description: Metrics collection through the telemetry collector (OTLP).
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Makes the telemetry collector forward metrics to the Datadog agent on its node over OTLP. Requires
                  `telemetryCollector.enabled`.
              protocol:
                enum: [http, grpc, HTTP, GRPC]
                default: http
                description: >-
                  OTLP protocol that the telemetry collector uses to reach the Datadog agent: http on port 4318, or grpc
                  on port 4317.
          dogstatsd:
            description: Metrics collection with DogStatsD.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Makes the servers push metrics to the Datadog agent (`telemetry.dogstatsd_addr`). Cannot be combined
                  with `openMetricsPrometheus`.
              socketTransportType:
                enum: [UDS, UDP]
                default: UDS
                description: >-
                  DogStatsD transport. UDS mounts the Datadog agent's Unix socket from the node into the server pods;
                  UDP sends to a network address.
              dogstatsdAddr:
                type: string
                default: /var/run/datadog/dsd.socket
                description: >-
                  DogStatsD destination: the socket path on the node for UDS, or a hostname or IP address for UDP.
                examples: [/var/run/datadog/dsd.socket, datadog.default.svc.cluster.local]
              dogstatsdPort:
                type: integer
                minimum: 0
                maximum: 65535
                default: 0
                description: >-
                  UDP port of the Datadog agent, appended to `dogstatsdAddr`; 0 appends no port. Ignored with UDS.
                examples: [8125]
              dogstatsdTags:
                type: [array, "null"]
                items: {type: string}
                default: ["source:consul", "consul_service:consul-server"]
                description: Tags to add to every pushed metric (`telemetry.dogstatsd_tags`), as `key:value`.
                examples: [["source:consul", "consul_service:consul-server", "env:prod"]]
          namespace:
            $ref: "#/$defs/namespaceName"
            default: default
            description: >-
              Kubernetes namespace of the Datadog agent. If ACLs are enabled, the agent's ServiceAccount in this
              namespace is allowed to read the metrics token.
  networkPolicies:
    description: NetworkPolicies, for clusters whose network plugin enforces them.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Creates a NetworkPolicy for each component that accepts connections. Each policy allows only the ports that
          the component needs with the current values.
  imageConsulDataplane:
    $ref: "#/$defs/imageReference"
    default: hashicorp/consul-dataplane:{dataplane}
    description: >-
      The consul-dataplane image for sidecars, gateways and the DNS proxy. Sidecars use a new image only after their
      pods are recreated.
  imageApplyManifests:
    since: "2.1"
    $ref: "#/$defs/optionalImage"
    default: ""
    description: >-
      Image of the Job that applies the saved manifests after an upgrade (`generateManifests`); it must contain kubectl
      and a shell. Empty uses bitnami/kubectl:latest, or the OpenShift CLI image on OpenShift.
    examples: [registry.example.com/kubectl:1.35]
  generateManifests:
    type: boolean
    default: false
    description: >-
      Runs two Jobs that save the cluster's gateway and route manifests to a volume and reapply them after an upgrade.
      Use it to migrate between Gateway API groups.
  generateManifestsStorageClassName:
    $ref: "#/$defs/name"
    default: ""
    description: StorageClass of the volume for the saved gateway and route manifests; empty uses the cluster's default.
    examples: [standard]
  generateManifestsStorage:
    $ref: "#/$defs/quantity"
    default: 1Gi
    examples: [1Gi]
    description: Size of the volume for the saved gateway and route manifests. A small volume is enough.
  crds:
    description: API gateway CRDs on clusters other than OpenShift.
    properties:
      existing:
        type: [string, "null"]
        default: null
        description: >-
          CRDs that another tool has already installed in the cluster, one per line, in the format of `kubectl get crd
          --output name`. The chart then installs only the missing Kubernetes Gateway API CRDs.
        examples: ["gateways.gateway.networking.k8s.io\nhttproutes.gateway.networking.k8s.io\n"]
      enableTcpRoute:
        type: boolean
        default: true
        description: >-
          Installs the TCPRoute CRD from the Gateway API's experimental channel, and makes the injector watch TCPRoutes.
      consulapi:
        description: The Gateway API in Consul's own API group.
        properties:
          enabled:
            type: boolean
            default: false
            description: >-
              Installs the gateway CRDs in Consul's own API group in addition to the Kubernetes Gateway API, for
              clusters where another tool manages the Gateway API CRDs.
  globalRegistry:
    since: "2.1"
    description: >-
      The global registry of Consul Operations Hub, which receives cluster data from the servers (Consul Enterprise).
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Makes the servers send cluster data to the global registry. Requires an address, a cluster ID and a token.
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
        description: Kubernetes Secret in the release namespace that holds the registry token, even if Vault is enabled.
        examples: [global-registry-token]
      tokenSecretKey:
        $ref: "#/$defs/secretKey"
        default: null
        description: Key of the registry token in the Secret.
        examples: [token]
  podSecurityContext:
    description: The pod security context of the `generateManifests` Job.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Sets `fsGroup` on the `generateManifests` Job, for storage that would otherwise be writable only by root.
          Other pods are not affected.
  openshift:
    description: Red Hat OpenShift.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Creates SecurityContextConstraints and omits fixed user IDs, which OpenShift assigns itself. On OpenShift,
          transparent proxy also requires `connectInject.cni`.
      upgradeTo419From418:
        type: boolean
        default: false
        description: >-
          Keeps the gateway CRDs of both API groups. Enable it only for the Helm upgrade that accompanies the move from
          OpenShift 4.18 to 4.19, which ships its own Gateway API CRDs.
      isOcpGreaterthan4_18:
        type: boolean
        default: false
        description: >-
          Indicates that the cluster runs OpenShift 4.19 or later. The platform then owns the Gateway API CRDs, so the
          chart omits them.
      crds:
        description: API gateway CRDs on OpenShift.
        properties:
          enableTcpRoute:
            type: boolean
            default: false
            description: >-
              Installs the TCPRoute CRD, which OpenShift does not ship. On OpenShift, `global.crds.enableTcpRoute` is
              ignored.
          consulapi:
            description: The Gateway API in Consul's own API group, on OpenShift.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Installs the gateway CRDs in Consul's own API group in addition to the CRDs that OpenShift owns. On
                  OpenShift, `global.crds.consulapi` is ignored.
  consulAPITimeout:
    $ref: "#/$defs/duration"
    default: 5s
    description: >-
      Timeout for each Consul HTTP API request from the control plane's Jobs and controllers (`-api-timeout`).
    examples: [5s, 30s]
  extraLabels:
    $ref: "#/$defs/labels"
    default: {}
    description: >-
      Additional labels for every pod in this release. Mesh workloads are not part of the release and do not get these
      labels.
  trustedCAs:
    type: [array, "null"]
    items: {$ref: "#/$defs/certificate"}
    default: []
    description: >-
      PEM-encoded CA certificates that the servers trust in addition to the system roots (`SSL_CERT_DIR`), for example
      for a private Vault or snapshot store.
    examples:
      - ["-----BEGIN CERTIFICATE-----\nMIIC…\n-----END CERTIFICATE-----\n"]
  experiments:
    type: [array, "null"]
    items: {type: string}
    default: []
    description: >-
      Experimental features to enable on the servers (the agent's `experiments`). They may change or be removed in any
      Consul version.
    examples:
      - [resource-apis]
  dualStack:
    since: "2.0"
    description: IPv4/IPv6 dual-stack networking.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Makes agents, sidecars and gateways listen on both IPv4 and IPv6 addresses. Requires a dual-stack cluster
          network.
