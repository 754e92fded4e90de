apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: consul-uninstall
  namespace: "{{ .Release.Namespace }}"
  labels:
    app: "{{ include "consul.name" . }}"
    chart: consul-helm
    heritage: "{{ .Release.Service }}"
    release: "{{ .Release.Name }}"
    component: uninstall
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: consul-uninstall
subjects:
- kind: ServiceAccount
  name: consul-uninstall
