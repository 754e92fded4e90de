apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: consul-uninstall
  namespace: "{{ .Release.Namespace }}"
  labels:
    app: "{{ include "consul.name" . }}"
    chart: consul-helm
    heritage: "{{ .Release.Service }}"
    release: "{{ .Release.Name }}"
    component: uninstall
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - create
- apiGroups:
  - ""
  resources:
  - configmaps
  resourceNames:
  - consul-uninstall-disabled
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - serviceaccounts
  resourceNames:
  - consul-uninstall
  verbs:
  - get
- apiGroups:
  - batch
  resources:
  - jobs
  resourceNames:
  - consul-gateway-cleanup
  - consul-gateway-cleanup-custom
  verbs:
  - get
- apiGroups:
  - apps
  resources:
  - deployments
  resourceNames:
  - consul-connect-injector
  verbs:
  - get
  - delete
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  resourceNames:
  - consul-controller-lock
  verbs:
  - get
  - delete
