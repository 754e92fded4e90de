description: >-
  The service mesh: a webhook that injects sidecar proxies into pods, and the controllers for Consul's custom resources
  and API gateways.
type: object
properties:
  enabled:
    $ref: '#/$defs/switch'
    default: true
    description: >-
      Deploys the injector, including its webhook, controllers and Consul's CRDs; "-" inherits `global.enabled`.
      Required by mesh, ingress, terminating and API gateways, peering and the CNI plugin.
  replicas:
    $ref: '#/$defs/replicas'
    default: 1
    description: >-
      Number of injector pods. All pods serve the webhook, and an elected leader runs the controllers. With
      `failurePolicy: Fail`, new pods in the selected namespaces are rejected while no replica is ready, so use 3 for
      high availability.
  image:
    $ref: '#/$defs/optionalImage'
    default:
    description: >-
      Image for the injector; overrides `global.imageK8S`. Keep its version compatible with `global.image` and
      `global.imageConsulDataplane`.
  default:
    type: boolean
    default: false
    description: >-
      Injects a sidecar into every new pod unless an annotation opts out (`-default-inject`). If false, only pods
      annotated with `consul.hashicorp.com/connect-inject: "true"` get a sidecar.
  transparentProxy:
    description: Transparent proxy, which routes a pod's traffic through its sidecar without changes to the application.
    properties:
      defaultEnabled:
        type: boolean
        default: true
        description: >-
          Redirects pod traffic through the sidecar, using iptables rules set by an init container or the CNI plugin
          (`-default-enable-transparent-proxy`). The annotation `consul.hashicorp.com/transparent-proxy` overrides it
          per pod. `dns.enabled` and `dns.enableRedirection` inherit this value.
      defaultOverwriteProbes:
        type: boolean
        default: true
        description: >-
          Rewrites the HTTP probes of transparent proxy pods to a sidecar port that the kubelet can reach
          (`-transparent-proxy-default-overwrite-probes`). Otherwise the probes fail, because the kubelet has no mesh
          certificate.
  disruptionBudget:
    description: The PodDisruptionBudget of the injector.
    properties:
      enabled:
        type: boolean
        default: true
        description: >-
          Creates a PodDisruptionBudget, so that enough injector pods keep serving the webhook while nodes are drained.
      maxUnavailable:
        $ref: "#/$defs/intOrPercent"
        default:
        description: >-
          Number or percentage of injector pods that may be unavailable at once. null allows fewer than half of
          `replicas`; with 1 or 2 replicas the result is 0, which blocks node drains.
        examples: [1, "50%"]
      minAvailable:
        $ref: "#/$defs/intOrPercent"
        default:
        description: >-
          Number or percentage of injector pods that must stay available. Takes precedence over `maxUnavailable`.
        examples: [2, "50%"]
  apiGateway:
    description: >-
      API gateways: the injector's Gateway API controller, and the pods that it creates for each Gateway.
    properties:
      manageExternalCRDs:
        type: boolean
        default: true
        description: >-
          Installs the Kubernetes Gateway API CRDs along with Consul's gateway CRDs. Set it to false if the cluster or
          another product provides the Gateway API CRDs.
      manageNonStandardCRDs:
        type: boolean
        default: false
        description: >-
          Installs the non-standard Gateway API CRDs, such as TCPRoute, even if `manageExternalCRDs` is disabled. Has no
          effect if `manageExternalCRDs` is enabled.
      managedGatewayClass:
        description: >-
          The GatewayClass that the chart creates, which configures the pods and Service of each API gateway of that
          class.
        properties:
          nodeSelector:
            $ref: '#/$defs/nodeSelector'
            default:
            description: >-
              Node selector for API gateway pods (`nodeSelector` in the GatewayClassConfig), as a map or a YAML string.
          tolerations:
            $ref: '#/$defs/tolerations'
            default:
            description: >-
              Tolerations for API gateway pods (`tolerations` in the GatewayClassConfig), as a list or a YAML string.
          serviceType:
            $ref: '#/$defs/serviceType'
            default: LoadBalancer
            description: >-
              Service type for each API gateway (`-service-type`). ClusterIP keeps gateways internal; NodePort suits
              clusters without load balancers.
          copyAnnotations:
            description: Annotations to copy from a Gateway to the objects created for it.
            properties:
              service:
                type:
                  - object
                  - 'null'
                properties:
                  annotations:
                    type:
                      - array
                      - string
                      - 'null'
                    items:
                      type: string
                    description: Names of the annotations to copy from a Gateway to its Service.
                default:
                description: >-
                  Annotations to copy from a Gateway to its Service, such as cloud load balancer options. Put the
                  annotation names under `annotations`, as a list or a YAML string.
                examples: [{annotations: [service.beta.kubernetes.io/aws-load-balancer-type]}]
          metrics:
            description: Prometheus metrics of API gateways.
            properties:
              enabled:
                $ref: '#/$defs/switch'
                default: '-'
                description: >-
                  Exposes Envoy metrics on API gateways and adds Prometheus scrape annotations; "-" inherits
                  `global.metrics.enabled` and `global.metrics.enableGatewayMetrics`.
              port:
                $ref: "#/$defs/optionalPort"
                default:
                description: Metrics port of API gateway pods (`-metrics-port`); null means 20200.
              path:
                $ref: "#/$defs/absolutePath"
                default:
                description: Metrics path of API gateway pods (`-metrics-path`); null means `/metrics`.
                examples: [/metrics]
          resources:
            $ref: '#/$defs/resourcesMap'
            x-subject: each API gateway
            default:
              requests:
                memory: 100Mi
                cpu: 100m
              limits:
                memory: 100Mi
                cpu: 100m
            description: >-
              CPU and memory for API gateway pods. The Job that creates the GatewayClass reads these values from a
              ConfigMap.
          scaling:
            since: "2.0"
            description: Scaling of API gateways.
            properties:
              enabled:
                type: boolean
                default: false
                description: >-
                  Enables API gateway scaling in the injector (`-enable-gateway-scaling`), so that the replica count can
                  change within the bounds set in `deployment`.
          deployment:
            description: Replica counts for each API gateway.
            properties:
              defaultInstances:
                type:
                  - integer
                  - 'null'
                minimum: 0
                default: 1
                description: >-
                  Number of pods that a new API gateway starts with (`-deployment-default-instances`), between
                  `minInstances` and `maxInstances`.
              maxInstances:
                type:
                  - integer
                  - 'null'
                minimum: 0
                default: 1
                description: >-
                  Maximum number of pods for an API gateway (`-deployment-max-instances`); a higher replica count is
                  reset to this value.
              minInstances:
                type:
                  - integer
                  - 'null'
                minimum: 0
                default: 1
                description: >-
                  Minimum number of pods for an API gateway (`-deployment-min-instances`); a lower replica count is
                  reset to this value.
          openshiftSCCName:
            $ref: "#/$defs/name"
            default: restricted-v2
            description: >-
              SecurityContextConstraints for API gateway pods on OpenShift (`-openshift-scc-name`). Has no effect
              without `global.openshift.enabled`.
          mapPrivilegedContainerPorts:
            type: integer
            minimum: 0
            maximum: 64512
            default: 0
            description: >-
              Offset added to listener ports below 1024 to get the container port, so that Envoy needs no privileges to
              bind it (`-map-privileged-container-ports`). For example, 8000 maps port 443 to 8443. 0 leaves ports
              unchanged, unless `pods.restricted` is enabled, in which case 0 means 8000. The Service keeps the
              listener's port.
          resourceJob:
            description: >-
              The hook Job that creates the GatewayClass and its GatewayClassConfig on each install and upgrade.
            properties:
              resources:
                $ref: '#/$defs/resourcesMap'
                x-subject: the GatewayClass Job
                default:
                  requests:
                    memory: 50Mi
                    cpu: 50m
                  limits:
                    memory: 50Mi
                    cpu: 50m
                description: CPU and memory for the Job that creates the GatewayClass.
      serviceAccount:
        description: The ServiceAccount of API gateways.
        properties:
          annotations:
            $ref: '#/$defs/serviceAccountAnnotations'
            default:
            description: >-
              Annotations for API gateway ServiceAccounts. Accepted but ignored, as in the official chart, because the
              injector creates each gateway's ServiceAccount.
  multiportServiceRegistration:
    description: Multiport services.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Registers all named ports of a pod as one multiport service. For mesh workloads, this requires Consul
          Enterprise. If false, new pods with several named ports are rejected unless the annotation
          `consul.hashicorp.com/connect-service-port` selects one.
      conversionStrategy:
        type: string
        enum: [NONE, TRANSLATE, DECOMMISSION]
        enumDescriptions:
        - Makes no changes
        - Selects one port for each multiport workload, and restarts the workload
        - Removes every injected workload from the mesh
        default: NONE
        description: >-
          How a post-upgrade Job converts multiport workloads. Set it for one upgrade, check the Job's log, then reset
          it to NONE.
  cni:
    description: The CNI plugin, which configures transparent proxy without a privileged init container in each pod.
    properties:
      enabled:
        type: boolean
        default: false
        description: >-
          Installs the CNI plugin on every node (a DaemonSet), so that injected pods do not need the NET_ADMIN
          capability. Requires `connectInject.enabled`. Required for transparent proxy on OpenShift.
      tolerations:
        since: "2.1"
        $ref: "#/$defs/tolerations"
        x-templated: true
        default: null
        description: >-
          Tolerations for the CNI plugin pods. They replace the defaults, which tolerate CriticalAddonsOnly and every
          NoExecute taint.
      autorotateToken:
        type: boolean
        default: false
        description: >-
          Gives the CNI plugin a ServiceAccount token that the kubelet rotates, and keeps the plugin's kubeconfig on the
          node up to date (`-autorotate-token`). If false, the plugin keeps the token that the installer had at startup.
      tokenExpiration:
        type: integer
        minimum: 600
        default: 3600
        description: >-
          Lifetime of the rotated token in seconds (`expirationSeconds` of the projected token); Kubernetes requires at
          least 600. Used only with `autorotateToken`.
      logLevel:
        $ref: "#/$defs/logLevel"
        default:
        description: Log level of the CNI plugin and its installer (`-log-level`); null uses `global.logLevel`.
      namespace:
        $ref: '#/$defs/namespaceName'
        default:
        description: >-
          Existing Kubernetes namespace for the CNI plugin's DaemonSet, ServiceAccount and ResourceQuota, such as
          `kube-system`; null uses the release namespace.
        examples: [kube-system]
      cniBinDir:
        $ref: "#/$defs/hostPath"
        default: /opt/cni/bin
        description: >-
          Directory on the nodes for CNI plugin binaries (`-cni-bin-dir`). It varies by distribution: /var/lib/cni/bin
          on OpenShift, /home/kubernetes/bin on GKE.
      cniNetDir:
        $ref: "#/$defs/hostPath"
        default: /etc/cni/net.d
        description: >-
          Directory on the nodes for CNI network configuration (`-cni-net-dir`). Unless `multus` is enabled, the plugin
          appends itself to the first configuration there.
      multus:
        type: boolean
        default: false
        description: >-
          Runs the CNI plugin through Multus, as on OpenShift (`-multus`). Creates a NetworkAttachmentDefinition for
          injected pods to reference, and leaves the node's network configuration unchanged.
      resources:
        $ref: '#/$defs/resourcesMap'
        x-subject: the CNI installer
        default:
          requests:
            memory: 75Mi
            cpu: 75m
          limits:
            memory: 100Mi
            cpu: 100m
        description: CPU and memory for the CNI installer on each node.
      resourceQuota:
        description: The ResourceQuota that allows the CNI plugin pods to run with system priority.
        properties:
          pods:
            type: [integer, string, "null"]
            minimum: 0
            pattern: '^([0-9]+[kM]?)?$'
            patternErrorMessage: a number of pods
            default: 5000
            description: >-
              Number of system-priority pods that the ResourceQuota allows in the CNI plugin's namespace. Keep it above
              the node count, or the plugin will not run on every node.
      securityContext:
        $ref: '#/$defs/podSecurityContext'
        x-subject: the CNI installer
        default:
          runAsNonRoot: false
          runAsGroup: 0
          runAsUser: 0
        description: >-
          Security context of the CNI installer pods. They run as root because they write to directories on the node.
  consulNode:
    description: The Consul nodes under which the injector registers services, one for each Kubernetes node.
    properties:
      meta:
        $ref: "#/$defs/nodeMeta"
        default:
        description: >-
          Metadata for the injector's Consul nodes (`-node-meta`), which queries and sameness rules can filter on.
  metrics:
    description: Default options for the sidecars' Prometheus metrics. Pod annotations override them.
    properties:
      defaultEnabled:
        $ref: '#/$defs/switch'
        default: '-'
        description: >-
          Exposes Envoy metrics on sidecars and adds Prometheus scrape annotations to their pods
          (`-default-enable-metrics`); "-" inherits `global.metrics.enabled`.
      defaultEnableMerging:
        type: boolean
        default: false
        description: >-
          Serves application and sidecar metrics from one endpoint, so that Prometheus scrapes each pod only once
          (`-default-enable-metrics-merging`). The application's port comes from the annotation
          `consul.hashicorp.com/service-metrics-port`.
      defaultMergedMetricsPort:
        $ref: "#/$defs/portOrText"
        default: 20100
        description: >-
          Localhost port on which consul-dataplane serves the merged metrics to Envoy (`-default-merged-metrics-port`).
          Used only with metrics merging.
      defaultPrometheusScrapePort:
        $ref: "#/$defs/portOrText"
        default: 20200
        description: >-
          Port on which the sidecar serves metrics, written to the annotation `prometheus.io/port`
          (`-default-prometheus-scrape-port`).
      defaultPrometheusScrapePath:
        $ref: "#/$defs/absolutePath"
        default: /metrics
        description: >-
          Path at which the sidecar serves metrics, written to the annotation `prometheus.io/path`
          (`-default-prometheus-scrape-path`).
  envoyExtraArgs:
    type:
      - string
      - 'null'
    default:
    description: >-
      Additional Envoy arguments for each sidecar, as one string (`-envoy-extra-args`), such as component log levels.
      Changes apply when a pod is recreated.
    examples: ["--log-level debug --disable-hot-restart"]
  priorityClassName:
    $ref: '#/$defs/name'
    default: ''
    description: >-
      PriorityClass name for the injector pods (`priorityClassName`); empty uses the cluster's default priority. A high
      priority keeps the webhook available when nodes run low on resources.
    examples: [system-cluster-critical]
  extraLabels:
    $ref: '#/$defs/labels'
    default:
    description: Additional labels for the injector pods, merged with `global.extraLabels`.
  annotations:
    $ref: '#/$defs/annotations'
    x-templated: true
    default:
    description: Annotations for the injector pods, as a map or a YAML string.
  imageConsul:
    $ref: '#/$defs/optionalImage'
    default:
    description: Consul image that the injector uses for injected pods (`-consul-image`); overrides `global.image`.
  logLevel:
    $ref: '#/$defs/logLevel'
    default: ''
    description: Log level of the injector and its controllers (`-log-level`); empty uses `global.logLevel`.
  serviceAccount:
    description: The ServiceAccount of the injector.
    properties:
      annotations:
        $ref: '#/$defs/serviceAccountAnnotations'
        x-templated: true
        default:
        description: Annotations for the injector's ServiceAccount, as a map or a YAML string.
  resources:
    $ref: '#/$defs/resourcesMap'
    x-subject: the injector
    default:
      requests:
        memory: 200Mi
        cpu: 50m
      limits:
        memory: 200Mi
        cpu: 50m
    description: >-
      CPU and memory for the injector. Its memory usage grows with the number of pods and Consul resources in the
      cluster.
  failurePolicy:
    enum:
      - Fail
      - Ignore
    default: Fail
    description: >-
      How the API server handles new pods while the webhook is unavailable (the webhook's `failurePolicy`). Fail rejects
      them. Ignore starts them without a sidecar, so they stay outside the mesh until they are recreated.
  namespaceSelector:
    $ref: '#/$defs/selectorOrText'
    x-templated: true
    default: "matchExpressions:\n  - key: \"kubernetes.io/metadata.name\"\n    operator: \"NotIn\"\n    values:
      [\"kube-system\",\"local-path-storage\",\"openebs\",\"gmp-system\",\"gke-managed-cim\"]\n  - key: \"openshift.io/cluster-monitoring\"\
      \n    operator: \"DoesNotExist\"\n"
    description: >-
      Label selector for the namespaces whose new pods are sent to the webhook (the webhook's `namespaceSelector`). To
      get a sidecar, a pod also needs the annotation `consul.hashicorp.com/connect-inject: "true"`, unless
      `connectInject.default` is true. The default excludes system namespaces, so that their pods can start without the
      injector. `k8sAllowNamespaces` and `k8sDenyNamespaces` filter the selected namespaces further.
    examples: [{matchLabels: {mesh: enabled}}]
  k8sAllowNamespaces:
    $ref: "#/$defs/namespaces"
    default:
      - '*'
    description: >-
      Kubernetes namespaces whose pods can get sidecars (`-allow-k8s-namespace`); `*` matches all namespaces.
      `k8sDenyNamespaces` takes precedence, and pods in `kube-system` and `kube-public` are never injected.
    examples: [["*"], [shop, billing]]
  k8sDenyNamespaces:
    $ref: "#/$defs/namespaces"
    default: []
    description: Kubernetes namespaces whose pods never get sidecars (`-deny-k8s-namespace`), even if they are allowed.
    examples: [[monitoring, kyverno]]
  consulNamespaces:
    description: >-
      How injected services map to Consul namespaces. Requires Consul Enterprise and `global.enableConsulNamespaces`.
    properties:
      consulDestinationNamespace:
        $ref: "#/$defs/consulNamespace"
        default: default
        description: >-
          Consul namespace for all mesh services when `mirroringK8S` is disabled (`-consul-destination-namespace`). The
          namespace is created if missing; `system`, `universal`, `operator` and `root` are reserved.
      mirroringK8S:
        type: boolean
        default: true
        description: >-
          Registers each service in a Consul namespace named after its Kubernetes namespace, creating it if missing
          (`-enable-k8s-namespace-mirroring`). `consulDestinationNamespace` is then ignored.
      mirroringK8SPrefix:
        type: [string, "null"]
        pattern: '^([A-Za-z0-9][A-Za-z0-9-]*)?$'
        patternErrorMessage: letters, digits and "-" (a Consul namespace prefix)
        default: ''
        description: >-
          Prefix for the mirrored Consul namespaces of mesh services (`-k8s-namespace-mirroring-prefix`). For example,
          `k8s-` maps the Kubernetes namespace `team` to `k8s-team`.
        examples: [k8s-]
  nodeSelector:
    $ref: '#/$defs/nodeSelector'
    x-templated: true
    default:
    description: Node selector for the injector, as a map or a YAML string.
  affinity:
    $ref: '#/$defs/affinity'
    x-templated: true
    default:
    description: Affinity rules for the injector pods, as a map or a YAML string.
  tolerations:
    $ref: '#/$defs/tolerations'
    x-templated: true
    default:
    description: Tolerations for the injector pods, as a list or a YAML string.
  aclBindingRuleSelector:
    type:
      - string
      - 'null'
    default: serviceaccount.name!=default
    description: >-
      Binding rule selector, as a Consul filter expression on `serviceaccount.name` and `serviceaccount.namespace`. Each
      matching ServiceAccount gets an ACL token for the service of the same name. The default excludes the shared
      `default` ServiceAccount. Used only with `global.acls.manageSystemACLs`.
    examples: ['serviceaccount.name!=default', 'serviceaccount.namespace==shop']
  overrideAuthMethodName:
    type:
      - string
      - 'null'
    default: ''
    description: >-
      Consul auth method that injected pods log in with (`-acl-auth-method`), instead of the auth method that
      `global.acls.manageSystemACLs` creates. You must then create its binding rules yourself.
    examples: [fra1-auth-method]
  aclInjectToken:
    $ref: '#/$defs/secretRef'
    default:
      secretName:
      secretKey:
    description: >-
      The injector's ACL token, for ACLs that the chart does not manage. With `global.acls.manageSystemACLs`, the
      injector logs in to get its own token.
    properties:
      secretName:
        description: >-
          Secret in the release namespace with the injector's ACL token (`CONSUL_ACL_TOKEN`), for ACLs that the chart
          does not manage. Requires `secretKey`.
      secretKey:
        description: Key of the injector's token in the Secret.
  globalConfigACLToken:
    since: "2.0"
    $ref: '#/$defs/secretRef'
    default:
      secretName:
      secretKey:
    description: >-
      The ACL token that the injector uses for Consul-wide configuration. The Secret is passed by name
      (`-global-config-acl-token-secret-name`), so it must be in the release namespace.
    properties:
      secretName:
        description: >-
          Secret in the release namespace with the ACL token for global configuration. Has no effect without
          `secretKey`.
      secretKey:
        description: Key of the global configuration token in the Secret (`-global-config-acl-token-secret-key`).
  sidecarProxy:
    description: >-
      Defaults for the sidecar in each injected pod, which runs consul-dataplane and Envoy. Pod annotations override
      them.
    properties:
      concurrency:
        type: [integer, string, "null"]
        minimum: 0
        pattern: '^([0-9]+)?$'
        patternErrorMessage: an integer number of threads
        default: 2
        description: >-
          Number of Envoy worker threads (`-default-envoy-proxy-concurrency`); 0 starts one thread per CPU core on the
          node. The annotation `consul.hashicorp.com/consul-envoy-proxy-concurrency` overrides it per pod.
      resources:
        $ref: '#/$defs/resourcesMap'
        x-subject: each sidecar
        default:
          requests:
            memory:
            cpu:
          limits:
            memory:
            cpu:
        description: >-
          CPU and memory for each sidecar (`-default-sidecar-proxy-…`); null sets no requests or limits, so the
          namespace's defaults apply. Changes apply when a pod is recreated.
      lifecycle:
        description: >-
          Lifecycle management, which starts the sidecar before the application and stops the sidecar last. Without
          lifecycle management, requests are dropped while pods are replaced.
        properties:
          defaultEnabled:
            type: boolean
            default: true
            description: >-
              Lets consul-dataplane manage Envoy's startup and shutdown (`-default-enable-sidecar-proxy-lifecycle`).
              Required by the other values in this section.
          defaultEnableShutdownDrainListeners:
            type: boolean
            default: true
            description: >-
              Drains Envoy's listeners when the pod terminates (`…-shutdown-drain-listeners`): new connections are
              rejected, and open connections can finish within the grace period.
          defaultShutdownGracePeriodSeconds:
            type: integer
            minimum: 0
            default: 30
            description: >-
              Seconds that the sidecar keeps running after the pod starts terminating, so that the application can
              finish its outbound requests. Keep it below the pod's `terminationGracePeriodSeconds` (30 by default), or
              the kubelet will kill the sidecar first.
          defaultStartupGracePeriodSeconds:
            type: integer
            minimum: 0
            default: 0
            description: >-
              Maximum seconds to delay the application container until Envoy is ready. With 0, the application starts
              immediately and its first requests may fail.
          defaultGracefulPort:
            type: integer
            minimum: 1
            maximum: 65535
            default: 20600
            description: >-
              Port on which consul-dataplane serves the graceful startup and shutdown endpoints. Change it if an
              application uses the same port.
          defaultGracefulShutdownPath:
            $ref: "#/$defs/absolutePath"
            default: /graceful_shutdown
            description: >-
              Path of the graceful shutdown endpoint. Jobs call it when they finish, so that the pod can complete.
          defaultGracefulStartupPath:
            $ref: "#/$defs/absolutePath"
            default: /graceful_startup
            description: >-
              Path of the graceful startup endpoint, which responds when Envoy is ready. The sidecar's postStart hook
              waits for it.
      defaultStartupFailureSeconds:
        type: integer
        minimum: 0
        default: 0
        description: >-
          Seconds that a sidecar may take to become ready before the kubelet restarts it; 0 disables the startup probe.
          Increase it if Envoy receives a large configuration.
      defaultLivenessFailureSeconds:
        type: integer
        minimum: 0
        default: 0
        description: >-
          Seconds that a sidecar may fail its liveness probe before the kubelet restarts it; 0 disables the liveness
          probe.
  dataplaneAsSidecarInitContainer:
    description: >-
      Kubernetes native sidecars: init containers with `restartPolicy: Always` that start before the application and
      stop after it. Requires Kubernetes 1.29 or later.
    properties:
      defaultEnabled:
        type: boolean
        default: false
        description: >-
          Runs the proxy as a native sidecar (`-default-enable-consul-dataplane-as-sidecar`), so that init containers
          and Jobs can also use the mesh. If false, the proxy runs as a regular container.
      initialProbeCheckDelaySeconds:
        type: integer
        minimum: 0
        default: 1
        description: >-
          Seconds from the sidecar's start to its first probe (`-default-sidecar-probe-check-initial-delay-seconds`).
          Application containers start after the first successful probe.
      probeCheckPeriodSeconds:
        type: integer
        minimum: 0
        default: 1
        description: Seconds between sidecar probes (`-default-sidecar-probe-period-seconds`).
      probeCheckFailureThreshold:
        type: integer
        minimum: 0
        default: 10
        description: >-
          Consecutive probe failures after which the sidecar is considered unhealthy
          (`-default-sidecar-probe-failure-threshold`). Together with `probeCheckPeriodSeconds`, this value limits the
          startup time.
      probeCheckTimeoutSeconds:
        type: integer
        minimum: 0
        default: 5
        description: Seconds after which a sidecar probe times out (`-default-sidecar-probe-check-timeout-seconds`).
  initContainer:
    description: >-
      The init container of injected pods. It waits for the pod's service to be registered in Consul, logs in and,
      without the CNI plugin, sets up traffic redirection.
    type: [object, "null"]
    properties:
      resources:
        $ref: '#/$defs/resourcesMap'
        x-subject: the init container of each injected pod
        default:
          requests:
            memory: 25Mi
            cpu: 50m
          limits:
            memory: 150Mi
            cpu:
        description: >-
          CPU and memory for the init container of injected pods (`-init-container-…`). Pods start faster without a CPU
          limit.
