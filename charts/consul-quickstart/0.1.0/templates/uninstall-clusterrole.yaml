apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: consul-uninstall
  labels:
    app: "{{ include "consul.name" . }}"
    chart: consul-helm
    heritage: "{{ .Release.Service }}"
    release: "{{ .Release.Name }}"
    component: uninstall
rules:
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  resourceNames:
  - controlplanerequestlimits.consul.hashicorp.com
  - exportedservices.consul.hashicorp.com
  - gatewayclassconfigs.consul.hashicorp.com
  - gatewayclasses.gateway.networking.k8s.io
  - gatewaypolicies.consul.hashicorp.com
  - gateways.gateway.networking.k8s.io
  - httproutes.gateway.networking.k8s.io
  - ingressgateways.consul.hashicorp.com
  - jwtproviders.consul.hashicorp.com
  - meshes.consul.hashicorp.com
  - meshservices.consul.hashicorp.com
  - proxydefaults.consul.hashicorp.com
  - ratelimits.consul.hashicorp.com
  - referencegrants.gateway.networking.k8s.io
  - registrations.consul.hashicorp.com
  - routeauthfilters.consul.hashicorp.com
  - routeextprocs.consul.hashicorp.com
  - routeheadermatchinvertfilters.consul.hashicorp.com
  - routeretryfilters.consul.hashicorp.com
  - routetimeoutfilters.consul.hashicorp.com
  - routetlssdsfilters.consul.hashicorp.com
  - routeupstreamlimitsfilters.consul.hashicorp.com
  - samenessgroups.consul.hashicorp.com
  - servicedefaults.consul.hashicorp.com
  - serviceintentions.consul.hashicorp.com
  - serviceresolvers.consul.hashicorp.com
  - servicerouters.consul.hashicorp.com
  - servicesplitters.consul.hashicorp.com
  - tcproutes.gateway.networking.k8s.io
  - terminatinggateways.consul.hashicorp.com
  - trafficpermissions.auth.consul.hashicorp.com
  verbs:
  - get
- apiGroups:
  - consul.hashicorp.com
  resources:
  - controlplanerequestlimits
  - exportedservices
  - gatewayclassconfigs
  - gatewaypolicies
  - ingressgateways
  - jwtproviders
  - meshes
  - meshservices
  - proxydefaults
  - ratelimits
  - registrations
  - routeauthfilters
  - routeextprocs
  - routeheadermatchinvertfilters
  - routeretryfilters
  - routetimeoutfilters
  - routetlssdsfilters
  - routeupstreamlimitsfilters
  - samenessgroups
  - servicedefaults
  - serviceintentions
  - serviceresolvers
  - servicerouters
  - servicesplitters
  - terminatinggateways
  verbs:
  - list
  - patch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - gatewayclasses
  - gateways
  - httproutes
  - referencegrants
  - tcproutes
  verbs:
  - list
  - patch
- apiGroups:
  - auth.consul.hashicorp.com
  resources:
  - trafficpermissions
  verbs:
  - list
  - patch
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - mutatingwebhookconfigurations
  - validatingwebhookconfigurations
  resourceNames:
  - consul-connect-injector
  verbs:
  - get
  - delete
