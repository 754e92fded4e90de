{{- /* Helm renders a chart's files from Z to A. This file comes first, so no other template fails on a changed value.

In frozen.json, a section is a map, and each value is a list of its accepted forms: the compiled value,
and the same value with the original image names. A null counts as a missing key, and top-level keys that start with x-
only hold YAML anchors. A parent chart passes `global` to all of its dependencies, so it may contain unknown keys. */}}
{{- define "consul.quoted" }}
{{- /* The value as JSON, or only its length if it might contain a secret. */}}
{{- $path := join "." .path }}
{{- $json := toJson .value }}
{{- $text := regexReplaceAll `[sS]ecret(?:Name|Key)\b|[sS]ecretsBackend|PullSecrets` (printf "%s %s" $path $json) "" }}
{{- $harmless := or (empty .value) (kindIs "bool" .value) (regexMatch `(?:[sS]ecret(?:Name|Key)\b|[sS]ecretsBackend|PullSecrets)$` $path) }}
{{- if and (not $harmless) (regexMatch `(?i)secret|token|pass|pwd|licen[cs]e|credential|encrypt|authorization|bearer |basic |connection.?string|stringData|(?:api|app|access|account|auth|ca|client|gossip|hmac|master|private|shared|signing)[-_ .]?key|auth\b|_key|_dsn\b|_pw\b|cookie|://[^/ ]*@|[a-z0-9+/]{22}=|hv[bsr][.]|eyJ|MV4UU43B|LS0tLS1CRUdJTi` $text) }}
{{- printf "(%d characters)" (len (kindIs "string" .value | ternary .value $json)) }}
{{- else }}
{{- trunc 200 $json }}
{{- end }}
{{- end }}
{{- define "consul.changes" }}
{{- range $key, $frozen := .frozen }}
{{- $path := append $.path $key }}
{{- $given := index $.given $key }}
{{- if kindIs "slice" $frozen }}
{{- if not (has $given $frozen) }}
  {{ join "." $path }} is set to {{ include "consul.quoted" (dict "path" $path "value" $given) }} but is {{ include "consul.quoted" (dict "path" $path "value" (first $frozen)) }} in the chart
{{- end }}
{{- else if kindIs "string" $frozen }}
{{- /* an install-time value, which values.schema.json validates */}}
{{- else if kindIs "map" $given }}
{{- include "consul.changes" (dict "path" $path "frozen" $frozen "given" $given "alone" $.alone) }}
{{- else if or (not (kindIs "invalid" $given)) (include "consul.changes" (dict "path" $path "frozen" $frozen "given" dict "alone" $.alone)) }}
  {{ join "." $path }} is set to {{ include "consul.quoted" (dict "path" $path "value" $given) }} but is a map in the chart
{{- end }}
{{- end }}
{{- if or .alone (not (has "global" .path)) }}
{{- range $key := keys .given | sortAlpha }}
{{- if not (or (hasKey $.frozen $key) (and (empty $.path) (hasPrefix "x-" $key))) }}
  {{ append $.path $key | join "." }} is set to {{ include "consul.quoted" (dict "path" (append $.path $key) "value" (index $.given $key)) }} but is not in the chart
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $frozen := .Files.Get "frozen.json" | fromJson }}
{{- /* round-trip through JSON, so that large numbers have the same precision as in the file */}}
{{- $given := .Values | toJson | fromJson }}
{{- include "consul.dropNulls" $given }}
{{- /* `enabled` may be the condition of a dependency: Helm renders the chart only if it is true */}}
{{- if and (hasKey $given "enabled") (not (hasKey $frozen "enabled")) }}
{{- $frozen = set $frozen "enabled" (list true) }}
{{- end }}
{{- $changes := include "consul.changes" (dict "path" list "frozen" $frozen "given" $given "alone" .Chart.IsRoot) }}
{{- if trim $changes }}
{{- $where := .Chart.IsRoot | ternary "" " of the parent chart, which passes `global` to all of its dependencies" }}
{{- $reuse := .Release.IsUpgrade | ternary " If you did not set them, Helm reused them from the previous revision: omit --reuse-values and, if that is not enough, pass --reset-values." "" }}
{{- $sources := empty .Chart.Sources | ternary "" (join ", " .Chart.Sources | printf " Chart source: %s.") }}
{{- fail (printf "the values of %s are baked into the chart (version %s) and cannot be overridden:%s\nRemove these keys from the values%s.%s To change a value, build a new chart version with chartgen; see the chart's README.md.%s" .Chart.Name .Chart.Version $changes $where $reuse $sources) }}
{{- end }}
