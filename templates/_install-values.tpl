{{/* Named templates for install-time values. They format a value exactly as the compiler does. */}}

{{/* A value as JSON, which is also YAML, without null keys. Escapes the characters that YAML rejects or folds. */}}
{{- define "consul.yaml" -}}
{{- $copy := dict "v" . | toJson | fromJson -}}
{{- include "consul.dropNulls" $copy -}}
{{- $copy.v | toRawJson | replace "\u007f" "\\u007f" | replace "\u0085" "\\u0085" | replace "\u2028" "\\u2028" | replace "\u2029" "\\u2029" | replace "\ufeff" "\\ufeff" -}}
{{- end }}

{{/* An entry of a map, or nothing if the value is null: (list KEY VALUE). */}}
{{- define "consul.entry" -}}
{{- $value := include "consul.yaml" (index . 1) -}}
{{- if ne $value "null" }}{{ include "consul.yaml" (index . 0) }}: {{ $value }}{{ end -}}
{{- end }}

{{/* A value as a string. A number is formatted the same whether it comes from --set, --set-json or a file. */}}
{{- define "consul.text" -}}
{{- $value := index . 0 -}}
{{- if kindIs "string" $value }}{{ $value }}{{ else if not (kindIs "invalid" $value) }}{{ (dict "v" $value | toJson | fromJson).v }}{{ end -}}
{{- end }}

{{- define "consul.boolText" -}}
{{- $value := index . 0 -}}
{{- if kindIs "string" $value }}{{ $value }}{{ else }}{{ not (empty $value) }}{{ end -}}
{{- end }}

{{/* The entries of all maps as JSON; later ones override earlier ones. */}}
{{- define "consul.merged" -}}
{{- $all := dict -}}
{{- range . }}{{ range $key, $value := . }}{{ $_ := set $all $key $value }}{{ end }}{{ end -}}
{{- toRawJson $all -}}
{{- end }}

{{/* Annotations in which each checksum also depends on patched configuration: (list ANNOTATIONS SALT). */}}
{{- define "consul.saltChecksums" -}}
{{- $annotations := index . 0 }}{{ $salt := index . 1 -}}
{{- range $key, $value := $annotations }}{{ if contains "checksum" $key }}{{ $_ := set $annotations $key (print $value $salt | sha256sum) }}{{ end }}{{ end -}}
{{- include "consul.yaml" $annotations -}}
{{- end }}

{{/* A string quoted as one shell argument. */}}
{{- define "consul.sh" -}}
{{- if regexMatch "[\\x00-\\x1f\\x7f-\\x9f\\x{2028}\\x{2029}\\x{feff}]" . }}
{{- fail (printf "a control character or line break in %q cannot be passed to a shell command" .) }}
{{- end }}
{{- if regexMatch "^[A-Za-z0-9_@%+=:,./-]+$" . }}{{ . }}{{ else }}'{{ replace "'" "'\\''" . }}'{{ end -}}
{{- end }}

{{/* Like consul.sh, for a script with globbing disabled, where * needs no quotes. */}}
{{- define "consul.shNoglob" -}}
{{- if regexMatch "^[A-Za-z0-9_@%+=:,./*-]+$" . }}{{ . }}{{ else }}{{ include "consul.sh" . }}{{ end -}}
{{- end }}

{{/* Like consul.sh, but the shell expands $NAME and ${NAME}, and nothing else. */}}
{{- define "consul.shExpand" -}}
{{- $_ := include "consul.sh" . -}}
"{{ regexReplaceAll "\\$([^{A-Za-z_]|\\{[^A-Za-z_]|\\{?$)" (regexReplaceAll "([\\\\\"`])" . "\\${1}") "\\$$${1}" }}"
{{- end }}

{{/* Like consul.shExpand, with quotes only where they are needed. */}}
{{- define "consul.shBare" -}}
{{- $rest := regexReplaceAll "\\$\\{[A-Za-z_][A-Za-z0-9_]*\\}" . "" -}}
{{- if regexMatch "^[A-Za-z0-9_@%+=:,./-]*$" $rest }}{{ . }}{{ else }}{{ include "consul.shExpand" . }}{{ end -}}
{{- end }}

{{/* A line for each item of a list: (list ITEMS BEFORE AFTER TEMPLATE), where TEMPLATE quotes the item. */}}
{{- define "consul.each" -}}
{{- $quote := index . 3 }}{{ $before := index . 1 }}{{ $after := index . 2 -}}
{{- range $number, $item := index . 0 }}{{ if $number }}{{ "\n" }}{{ end }}{{ $before }}{{ include $quote (include "consul.text" (list $item)) }}{{ $after }}{{ end -}}
{{- end }}

{{/* A map or list, or a templated string of one: (list $ VALUE "map"). Returns {"v": VALUE}, or {} if empty. */}}
{{- define "consul.structure" -}}
{{- $value := index . 1 -}}
{{- if kindIs "string" $value }}
{{- $text := tpl $value (index . 0) }}
{{- $error := "" }}
{{- /* Helm returns a parse error in place of the result */}}
{{- if eq (index . 2) "list" }}
{{- $value = fromYamlArray $text }}
{{- $error = append $value "" | first }}
{{- else }}
{{- $value = fromYaml $text }}
{{- $error = get $value "Error" }}
{{- end }}
{{- if and (kindIs "string" $error) (contains "unmarshal" $error) }}
{{- fail (printf "expected a string that contains a YAML %s, found: %s" (index . 2) $text) }}
{{- end }}
{{- end }}
{{- if $value }}{{ dict "v" $value | toRawJson }}{{ else }}{}{{ end -}}
{{- end }}

{{/* The content of a configuration file, which may contain templates. */}}
{{- define "consul.config" -}}
{{- $value := index . 1 -}}
{{- if kindIs "string" $value }}{{ tpl $value (index . 0) | trimAll "\" \n" }}{{ else }}{{ toRawJson $value }}{{ end -}}
{{- end }}

{{/* The expression of a Go template for an entry of a map. */}}
{{- define "consul.goEntry" -}}
{{- $map := index . 0 }}{{ $key := index . 1 -}}
{{- if regexMatch "^[A-Za-z_][A-Za-z0-9_]*$" $key }}{{ $map }}.{{ $key }}{{ else }}index {{ $map }} {{ toRawJson $key }}{{ end -}}
{{- end }}
