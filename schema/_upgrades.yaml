# What an upgrade to a Consul version does to a running installation. `chartgen diff` shows the rows whose condition the values meet,
# in this order, most severe first. For a downgrade, it shows only their `rollback` steps.
#
#   what         the change in behavior
#   when         a Jinja expression over `values`, `global`, `facts` and `enterprise`; omitted if the row always applies
#   before       the steps before the upgrade, written as in `_consul_changes.yaml`. They are also shown without `what`.
#                `preflight` omits a step with `in_preflight`, because it has a check for it
#   after        the steps after the upgrade
#   rollback     the steps before a rollback to the previous version
#   consequence  `nothing` for checks that only the cluster can answer
#   source       D: HashiCorp's documentation of the version. C: the official chart. I: inferred, not tested on a cluster
#
# `rolls_back_to` is the version to which HashiCorp documents a rollback without restoring a snapshot.

"2.0":
  rows:
  - what: Consul Enterprise agents will not start without an IBM license.
    when: enterprise
    before:
    - text: >-
        Upgrade to 1.21.7 or later first. Put the IBM license into the Secret, restart the servers one at a time and then the client
        agents, and confirm the license on a server:
      run: [consul license get]
    source: D

  - what: Consul 2.0 cannot be downgraded in place.
    when: facts.server
    before:
    - text: "Save a snapshot on a server, and copy it to a safe place:"
      run: [consul snapshot save /tmp/backup.snap]
    rollback:
    - Install the previous version in another Kubernetes cluster, and restore the snapshot from before the upgrade there.
    source: D

  - what: OpenShift 4.19 and later do not support the alpha Gateway API resources that earlier Consul versions use.
    when: facts.connect_inject and facts.openshift
    before:
    - >-
      On OpenShift 4.19 or later, or before moving to it, plan to migrate API gateways in the same maintenance window. Set
      global.openshift.crds.consulapi.enabled: true, which installs the CRDs of the consul.hashicorp.com group.
    after:
    - >-
      On OpenShift 4.19 or later, migrate Gateways, HTTPRoutes, TCPRoutes and ReferenceGrants to the consul.hashicorp.com group, and
      point DNS records to the new gateways. The standard gateway does not watch TCPRoutes there.
    source: D

  - what: Mesh workloads will keep their old proxies; Consul 2.0 supports only dataplanes 1.9 and later.
    when: facts.connect_inject
    before: [Plan a restart of all mesh workloads.]
    after: ["Restart the mesh workloads soon after the servers. Start with one workload of each kind, and check that it becomes ready."]
    rollback: [Plan another restart of all mesh workloads.]
    source: D

  - what: Consul Enterprise will register a service with all ports of its pod instead of only the first port.
    when: facts.connect_inject and enterprise
    before:
    - >-
      To register only one port and prepare for Consul 2.1, set the annotation consul.hashicorp.com/connect-service-port
      on multiport pods.
    after: [Check that multiport services are registered with the ports that you expect.]
    source: D, C

  - what: API gateway pods will restart with the new proxy.
    when: facts.connect_inject
    before:
    - text: "Back up the Gateways and routes (omit the kinds that the cluster does not have):"
      run: ["kubectl get gateways,httproutes,tcproutes,referencegrants --all-namespaces --output yaml > gateways.yaml"]
    after: [Check that the routes are Accepted.]
    source: D

  - what: Terminating gateways will get their TLS certificates for external services through SDS, and reload them without a restart.
    when: facts.terminating_gateways
    after: ["Check that each TLS service behind a terminating gateway responds, because the gateways now get their certificates through SDS."]
    source: D

  - what: The servers' HTTP API timeouts will increase from 30 seconds to 15 minutes.
    when: facts.server
    before: ["To keep the 30-second limit for HTTP requests to servers, set http_config in server.extraConfig."]
    source: D

  - what: The client agents' HTTP API timeouts will increase from 30 seconds to 15 minutes.
    when: facts.client
    before: ["To keep the 30-second limit for HTTP requests to client agents, set http_config in client.extraConfig."]
    source: D

  - what: An ACL Job left over from a failed upgrade will block this upgrade, because Jobs are immutable.
    when: facts.acl_init
    before: ["Delete the Job whose name ends with -server-acl-init, if it still exists."]
    source: I

  - what: Some requirements can only be checked in the cluster.
    consequence: nothing
    before:
    - text: "Check that the cluster runs Kubernetes 1.30 to 1.35, and 1.32 or later if 2.1 is next:"
      run: [kubectl version]
      in_preflight: true
    - text: >-
        Chart versions before 1.8.14 and all 1.9 versions include the GRPCRoute, TLSRoute and UDPRoute CRDs. Helm will
        delete these CRDs and all routes of these kinds. If you upgrade from one of these charts, keep the CRDs:
      run:
      - >-
        kubectl annotate crd grpcroutes.gateway.networking.k8s.io tlsroutes.gateway.networking.k8s.io
        udproutes.gateway.networking.k8s.io helm.sh/resource-policy=keep
    source: C

  - what: Terminating gateways will move from the Consul namespace `default` to the release's namespace.
    when: facts.terminating_gateways and facts.namespaces
    consequence: nothing
    before:
    - text: >-
        If you upgrade from a chart before 1.8.14 or a 1.9 chart, set consulNamespace for each entry of terminatingGateways.gateways
        that must stay in the Consul namespace default. List the services in that namespace on a server:
      run: [consul catalog services -namespace default]
    source: C

"2.1":
  rolls_back_to: "2.0"
  rows:
  - what: Consul's components will be able to log in only from the release's namespace. The ACL Job will rewrite the binding rules of all enabled components.
    when: facts.acls
    before: [Move Consul components that run in other namespaces into the release's namespace.]
    after:
    - Check that the server-acl-init Job has succeeded. The Job does not run until server.updatePartition is 0.
    - >-
      Components that were once enabled and are now disabled keep a binding rule that accepts logins from any namespace. Delete these
      rules from the auth method whose name ends with -k8s-component-auth-method.
    rollback: [Expect the older control plane to restore the binding rules that accept logins from any namespace.]
    source: D

  - what: New pods with several named ports will be rejected unless an annotation selects one port.
    when: facts.connect_inject and not values.connectInject.multiportServiceRegistration.enabled
    before:
    - >-
      Set the annotation consul.hashicorp.com/connect-service-port on injected pods that have several named ports.
      Otherwise these pods will be rejected. With Consul Enterprise, you can enable
      connectInject.multiportServiceRegistration instead.
    after: [Restart one mesh workload of each kind and check that its new pods become ready.]
    source: D, C

  - what: Argo CD will not run the Job that converts multiport workloads.
    when: global.argocd.enabled and values.connectInject.multiportServiceRegistration.conversionStrategy not in (none, "NONE")
    before:
    - >-
      Add the annotation consul.hashicorp.com/connect-service-port to multiport workloads manually. conversionStrategy
      has no effect with Argo CD, which renders every sync as a fresh `helm install`.
    source: C

  - what: New pods will redirect their traffic with nftables instead of iptables.
    when: facts.connect_inject and values.connectInject.transparentProxy.defaultEnabled
    before:
    - text: Check that all nodes run Linux 5.2 or later, which the nftables rules require.
      in_preflight: true
    after: ["Start a new injected pod in each node pool, and check that it becomes ready and can reach its upstreams."]
    source: D

  - what: The CNI plugin requires nft and nsenter on each node.
    when: facts.cni
    before: [Install nft and nsenter on all worker nodes; the chart does not install them.]
    source: D

  - what: Each proxy will close its connections once, 30 seconds after its first contact with a 2.1 server.
    when: facts.connect_inject
    before:
    - >-
      Choose a maintenance window in which clients with long-lived connections (databases, queues, streams) can reconnect: each proxy
      will close its connections once.
    after: [Check that clients with long-lived connections have reconnected.]
    rollback: [Expect each proxy to close its connections again.]
    source: D, rollback I

  - what: >-
      The Gateway API CRDs will be upgraded from v0.6.2 to v1.6.1 for all controllers in the cluster. TCPRoute and ReferenceGrant will
      no longer be served as v1alpha2.
    when: >-
      facts.connect_inject and facts.gateway_api_managed and global.installK8sNetworkingCRDs
      and not (facts.openshift and global.openshift.isOcpGreaterthan4_18)
    before:
    - text: "Back up the Gateways and routes, including those of other controllers:"
      run: ["kubectl get gateways,httproutes,tcproutes,referencegrants --all-namespaces --output yaml > gateways.yaml"]
    - >-
      In your manifests, change TCPRoutes to v1 and ReferenceGrants to v1beta1. If the platform provides these CRDs (GKE
      Autopilot), set global.installK8sNetworkingCRDs: false.
    after:
    - text: "Check that the routes are Accepted:"
      run: [kubectl get tcproutes.v1.gateway.networking.k8s.io --all-namespaces --output yaml]
    rollback:
    - >-
      Migrate the TCPRoutes back to the storage version v1alpha2, with the commands in docs/guides/consul-upgrades.md. Otherwise
      Kubernetes will reject the old CRD, and the rollback will stop halfway.
    source: D, C, rollback seen on a cluster

  - what: The injector will watch TCPRoute v1, which the platform's CRDs serve only in Gateway API v1.6 and later.
    when: >-
      facts.connect_inject and facts.watches_tcp_routes and not (facts.gateway_api_managed and global.installK8sNetworkingCRDs
      and "tcproutes.gateway.networking.k8s.io" not in facts.existing_crds)
    before:
    - text: >-
        Check that the cluster's TCPRoute CRD serves v1 (Gateway API v1.6 or later). If it does not, set global.crds.enableTcpRoute:
        false; to keep using TCPRoutes, also set global.crds.consulapi.enabled: true, and migrate them to the consul.hashicorp.com
        group (on OpenShift, both keys are under global.openshift.crds):
      run: ["kubectl get crd tcproutes.gateway.networking.k8s.io --output jsonpath='{.spec.versions[?(@.served==true)].name}'"]
    source: D

  - what: API gateways will no longer follow ServiceRouters and ServiceResolver subsets; such routes can return 503.
    when: facts.connect_inject
    before:
    - >-
      If API gateways rely on ServiceRouters or ServiceResolver subsets, be ready to enable api-gateway-upstream-routing right after
      the upgrade. Until then, such routes can return 503.
    after:
    - text: "Restore routing through ServiceRouters and subsets. Run on a server, and repeat the second command until the feature is active:"
      run:
      - consul operator feature set api-gateway-upstream-routing enabled
      - consul operator feature get api-gateway-upstream-routing
    source: D

  - what: An API gateway with TLS.Enabled will serve HTTPS, even on listeners without a certificate.
    when: facts.connect_inject
    before: ["Remove the annotation consul.hashicorp.com/tls-enabled from Gateways, or prepare clients for HTTPS with Consul's CA."]
    after: [Check that each API gateway listener responds with the protocol that its clients expect.]
    rollback: [Expect listeners without a certificate to serve HTTP again.]
    source: D

  - what: Consul 2.0 does not support the API gateway and proxy features of 2.1.
    when: facts.connect_inject
    rollback:
    - >-
      Remove RouteHeaderMatchInvertFilters from all routes. Consul 2.0 applies these header matches without the negation, which sends
      traffic to the wrong service.
    - Remove the annotations that set a Gateway listener's protocol to http2 or grpc. Consul 2.0 rejects such listeners.
    - Remove RouteUpstreamLimitsFilters, and ecdhCurves from the Mesh resource. Consul 2.0 does not support them.
    - If the localized-dns feature is enabled, roll back the proxies before the servers.
    source: D

  - what: Logging out of an OIDC session will also end the session at the identity provider.
    when: enterprise and facts.acls
    before:
    - text: "Check for auth methods of type oidc, whose logout will also end the session at the identity provider. On a server:"
      run: [consul acl auth-method list]
    rollback: [Remove OIDCLogoutURL and OIDCPostLogoutRedirectURIs from OIDC auth methods. Otherwise logins will fail with Consul 2.0.]
    source: D

  - what: The Service of each terminating gateway will select only its own pods, instead of the pods of all terminating gateways.
    when: facts.terminating_gateways and (values.terminatingGateways.gateways or []) | length > 1
    before: ["Check that callers use the Service of the right terminating gateway, because each Service will select only that gateway's pods."]
    source: C

  - what: Agents will offer a post-quantum key exchange on all interfaces with TLS 1.3.
    when: >-
      "TLSv1_3" in (values.server.extraConfig | string) or "TLSv1_3" in (values.client.extraConfig | string)
    after: ["Check that clients can still connect to each of the agents' TLS interfaces. To postpone the post-quantum key exchange, set tls_ecdh_curves to X25519."]
    rollback: [Remove tls_ecdh_curves from the agents' configuration.]
    source: D, rollback I

  - what: >-
      The injector will get permission to modify more resource kinds, such as Deployments, StatefulSets and Services.
    when: facts.connect_inject
    before: [Get approval for the injector's broader ClusterRole if your cluster's policies require approval.]
    source: C

  - what: The Consul image has nft instead of iptables.
    when: values.server.extraContainers or values.client.extraContainers
    before: ["If your scripts run iptables in the Consul image, switch them to nft."]
    source: D

  - what: Some requirements can only be checked in the cluster.
    consequence: nothing
    before:
    - text: "Check that the cluster runs Kubernetes 1.32 or later:"
      run: [kubectl version]
      in_preflight: true
    source: D

  - what: A Mesh resource that requires TLS 1.3 enables a post-quantum key exchange, which older proxies reject.
    when: facts.connect_inject
    consequence: nothing
    before:
    - text: "If a Mesh resource has tlsMinVersion: TLSv1_3, update the dataplane images first:"
      run: [kubectl get mesh --all-namespaces --output yaml]
    source: D
