{{- /* Helm renders the files of a chart from Z to A. This one is the first, so no other template fails on a changed value.

In frozen.json a section is a map. Each value is a list of what is accepted for it: the compiled value, and the same
with the original image names. A null counts as a missing key, and top-level keys that start with x- only hold YAML anchors. A parent
chart passes its `global` to all its dependencies, so it may have keys there that this chart does not have. */}}
{{- define "consul.quoted" }}
{{- /* The value as JSON, or only its length if it might contain a secret. */}}
{{- $path := join "." .path }}
{{- $json := toJson .value }}
{{- $text := regexReplaceAll `[sS]ecret(?:Name|Key)\b|[sS]ecretsBackend|PullSecrets` (printf "%s %s" $path $json) "" }}
{{- $harmless := or (empty .value) (kindIs "bool" .value) (regexMatch `(?:[sS]ecret(?:Name|Key)\b|[sS]ecretsBackend|PullSecrets)$` $path) }}
{{- if and (not $harmless) (regexMatch `(?i)secret|token|pass|pwd|licen[cs]e|credential|encrypt|authorization|bearer |connection.?string|stringData|(?:api|app|access|account|auth|ca|client|gossip|hmac|master|private|shared|signing)[-_ .]?key|://[^/ ]*@|[a-z0-9+/]{22}=|hv[bsr][.]|eyJ|MV4UU43B|LS0tLS1CRUdJTi` $text) }}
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
  {{ join "." $path }} would be {{ include "consul.quoted" (dict "path" $path "value" $given) }} and is {{ include "consul.quoted" (dict "path" $path "value" (first $frozen)) }} in the chart
{{- end }}
{{- else if kindIs "string" $frozen }}
{{- /* a setting that can still change, which values.schema.json describes */}}
{{- else if kindIs "map" $given }}
{{- include "consul.changes" (dict "path" $path "frozen" $frozen "given" $given "alone" $.alone) }}
{{- else if or (not (kindIs "invalid" $given)) (include "consul.changes" (dict "path" $path "frozen" $frozen "given" dict "alone" $.alone)) }}
  {{ join "." $path }} would be {{ include "consul.quoted" (dict "path" $path "value" $given) }} and has settings in the chart
{{- end }}
{{- end }}
{{- if or .alone (not (has "global" .path)) }}
{{- range $key := keys .given | sortAlpha }}
{{- if not (or (hasKey $.frozen $key) (and (empty $.path) (hasPrefix "x-" $key))) }}
  {{ append $.path $key | join "." }} would be {{ include "consul.quoted" (dict "path" (append $.path $key) "value" (index $.given $key)) }} and is not in the chart
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $frozen := .Files.Get "frozen.json" | fromJson }}
{{- /* as JSON, large numbers are as exact as in the file */}}
{{- $given := .Values | toJson | fromJson }}
{{- include "consul.dropNulls" $given }}
{{- /* `enabled` may be the condition of a dependency: Helm renders the chart only if it is true */}}
{{- if and (hasKey $given "enabled") (not (hasKey $frozen "enabled")) }}
{{- $frozen = set $frozen "enabled" (list true) }}
{{- end }}
{{- $changes := include "consul.changes" (dict "path" list "frozen" $frozen "given" $given "alone" .Chart.IsRoot) }}
{{- if trim $changes }}
{{- $where := .Chart.IsRoot | ternary "" " of the parent chart, which passes its `global` to all its dependencies" }}
{{- $last := .Release.IsUpgrade | ternary " If you have set none, Helm has taken them from the last installation: leave out --reuse-values, and if that is not enough, add --reset-values." "" }}
{{- $sources := empty .Chart.Sources | ternary "" (join ", " .Chart.Sources | printf " It is made from %s.") }}
{{- fail (printf "the values of %s are fixed: chartgen compiled them into this chart, version %s. It cannot be installed with others:%s\nRemove them from the values%s.%s To change a value, compile the chart again: its README.md has the command.%s" .Chart.Name .Chart.Version $changes $where $last $sources) }}
{{- end }}
