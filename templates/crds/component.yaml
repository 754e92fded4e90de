# Consul's CRDs, and the Gateway API CRDs unless something else installs them.
when: values.connectInject.enabled
# Each CRD's `when` names one of these conditions.
conditions:
  connect-inject: "true"
  peering: global.peering.enabled
  # The standard Gateway API group. OpenShift 4.19 and later ship these CRDs.
  gateway-api: >-
    facts.gateway_api_managed and global.installK8sNetworkingCRDs
    and not (facts.openshift and global.openshift.isOcpGreaterthan4_18)
  # TCPRoute in that group is enabled separately, by a different value on OpenShift.
  gateway-api-tcp: >-
    facts.gateway_api_managed and global.installK8sNetworkingCRDs
    and not (facts.openshift and global.openshift.isOcpGreaterthan4_18)
    and (global.openshift if facts.openshift else global).crds.enableTcpRoute
  # The same kinds in Consul's API group.
  consul-api: facts.installs_consul_gateway_crds
