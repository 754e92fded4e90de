# yaml-language-server: $schema=../schema/values.schema.json
# OpenShift: platform-assigned security contexts, and the CNI plugin instead of privileged init containers.
global:
  name: consul
  # images from Red Hat's registry, or your own mirror
  image: registry.example.com/hashicorp/consul:2.1.1-ubi
  imageK8S: registry.example.com/hashicorp/consul-k8s-control-plane:2.1.1-ubi
  imageConsulDataplane: registry.example.com/hashicorp/consul-dataplane:2.1.0-ubi
  tls:
    enabled: true
  acls:
    manageSystemACLs: true
  openshift:
    enabled: true
    # these OpenShift versions include the Gateway API
    isOcpGreaterthan4_18: true
server:
  replicas: 3
connectInject:
  enabled: true
  cni:
    # sets up traffic redirection on the node, so pods need no extra privileges
    enabled: true
    multus: true
    # OpenShift's plugin directories
    cniBinDir: /var/lib/cni/bin
    cniNetDir: /etc/kubernetes/cni/net.d
