apiVersion: v1
kind: ConfigMap
metadata:
  name: consul-uninstall-disabled
  namespace: "{{ .Release.Namespace }}"
  labels:
    app: "{{ include "consul.name" . }}"
    chart: consul-helm
    heritage: "{{ .Release.Service }}"
    release: "{{ .Release.Name }}"
    component: uninstall
  annotations:
    helm.sh/hook: "post-install,post-upgrade"
    helm.sh/hook-delete-policy: "hook-succeeded,before-hook-creation"
    helm.sh/hook-weight: "1000"
data:
  reason: "The chart was applied by a tool that ignores Helm hooks, so the uninstall Job must not run."
