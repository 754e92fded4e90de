description: Consul DNS in the cluster.
type: object
properties:
  enabled:
    $ref: "#/$defs/switch"
    default: "-"
    description: >-
      Creates a Service for Consul DNS that the cluster DNS can forward to; "-" inherits
      `connectInject.transparentProxy.defaultEnabled`.
  enableRedirection:
    $ref: "#/$defs/switch"
    default: "-"
    description: >-
      Redirects DNS queries from transparent proxy pods to Consul first (`-enable-consul-dns`); "-" inherits
      `connectInject.transparentProxy.defaultEnabled`.
  type:
    $ref: "#/$defs/serviceType"
    default: ClusterIP
    description: >-
      Type of the Consul DNS Service. ClusterIP is enough for the cluster DNS; LoadBalancer or NodePort exposes Consul
      DNS outside the cluster.
  clusterIP:
    type: [string, "null"]
    pattern: '^(None|(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(\.(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])){3}|([0-9A-Fa-f]{1,4}:){7}[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,7}:|([0-9A-Fa-f]{1,4}:){1,6}:[0-9A-Fa-f]{1,4}|([0-9A-Fa-f]{1,4}:){1,5}(:[0-9A-Fa-f]{1,4}){1,2}|([0-9A-Fa-f]{1,4}:){1,4}(:[0-9A-Fa-f]{1,4}){1,3}|([0-9A-Fa-f]{1,4}:){1,3}(:[0-9A-Fa-f]{1,4}){1,4}|([0-9A-Fa-f]{1,4}:){1,2}(:[0-9A-Fa-f]{1,4}){1,5}|[0-9A-Fa-f]{1,4}:(:[0-9A-Fa-f]{1,4}){1,6}|:(:[0-9A-Fa-f]{1,4}){1,7}|::)?$'
    patternErrorMessage: an IP address such as 10.96.0.53, or None
    default: null
    description: >-
      Static cluster IP of the DNS Service, so that the cluster DNS can forward to it as a stub domain; null lets
      Kubernetes choose. `None` makes the Service headless, so its name resolves to the pod IPs. The field is immutable.
    examples: [10.96.0.53]
  annotations:
    $ref: "#/$defs/annotations"
    x-templated: true
    default: null
    description: Annotations for the DNS Service, and for the DNS proxy's pods and Service, as a map or a YAML string.
  additionalSpec:
    $ref: "#/$defs/additionalSpec"
    x-templated: true
    default: null
    description: Additional fields for the DNS Service's `spec`, as a map or a YAML string.
    examples:
      - {externalTrafficPolicy: Local}
  proxy:
    description: A consul-dataplane Deployment that only serves DNS, by forwarding queries to the servers.
    properties:
      enabled:
        $ref: "#/$defs/switch"
        default: false
        description: Deploys the DNS proxy and points the DNS Service at it; "-" inherits `global.enabled`.
      replicas:
        $ref: "#/$defs/replicas"
        default: 1
        description: Number of DNS proxy pods. Use at least 2 if workloads depend on Consul DNS.
        examples: [2]
      port:
        $ref: "#/$defs/port"
        default: 53
        description: >-
          TCP and UDP port of the DNS proxy's pods and Service. Ports below 1024 require the NET_BIND_SERVICE
          capability, which the chart grants.
        examples: [53, 8053]
      logLevel:
        $ref: "#/$defs/logLevel"
        description: Log level of the DNS proxy; defaults to `global.logLevel`.
      aclToken:
        $ref: "#/$defs/secretRef"
        description: An existing ACL token for the DNS proxy.
        default: {secretName: null, secretKey: null}
        properties:
          secretName:
            description: >-
              Secret with the ACL token that the DNS proxy uses to query the servers. Requires `secretKey`. If null and
              ACLs are enabled, the proxy logs in to get its own token.
            examples: [consul-dns-token]
          secretKey:
            description: Key of the DNS proxy's token in the Secret (or its field in Vault).
            examples: [token]
