# Definitions of custom resources: Consul's own kinds, and those of the Gateway API unless somebody else installs them.
when: values.connectInject.enabled
# A definition's `when` names one of these.
conditions:
  connect-inject: "true"
  peering: global.peering.enabled
  # The Gateway API's own group; OpenShift from 4.19 on brings its definitions along.
  gateway-api: >-
    facts.gateway_api_managed and global.installK8sNetworkingCRDs
    and not (facts.openshift and global.openshift.isOcpGreaterthan4_18)
  # TCPRoute in that group has a switch of its own, another one on OpenShift.
  gateway-api-tcp: >-
    facts.gateway_api_managed and global.installK8sNetworkingCRDs
    and not (facts.openshift and global.openshift.isOcpGreaterthan4_18)
    and (global.openshift if facts.openshift else global).crds.enableTcpRoute
  # The same kinds in Consul's group.
  consul-api: facts.installs_consul_gateway_crds
