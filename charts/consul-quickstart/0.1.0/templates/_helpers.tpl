{{/* The chart name, used as the `app` label of every object. In a parent chart, the alias if there is one. */}}
{{- define "consul.name" -}}
{{- $compiled := index .Chart.Annotations "chartgen/name" }}
{{- .Values.nameOverride | default (eq .Chart.Name $compiled | ternary "consul" .Chart.Name) | toString | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The prefix of every object name, truncated to Kubernetes' limit of 63 characters. */}}
{{- define "consul.fullname" -}}
{{- $given := .Values.fullnameOverride | default .Values.global.name }}
{{- $given | default (printf "%s-%s" .Release.Name (include "consul.name" .)) | toString | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* The `chart` label: stable across versions, so that selectors stay the same. */}}
{{- define "consul.chart" -}}
consul-helm
{{- end }}

{{/* Removes the keys whose value is null from a map, at any depth. It changes its argument and prints nothing. */}}
{{- define "consul.dropNulls" -}}
{{- range $key, $value := . }}
{{- if or (kindIs "map" $value) (kindIs "slice" $value) }}{{ include "consul.dropNulls" $value }}
{{- else if and (kindIs "invalid" $value) (kindIs "map" $) }}{{ $_ := unset $ $key }}
{{- end }}
{{- end }}
{{- end }}
