{{/* The settings that follow from the values. */}}
{{- define "touchline.settings" -}}
cluster:
  name: {{ include "touchline.name" . | quote }}
  peers:
    host: {{ include "touchline.hostPattern" . | quote }}
    port: 7401
  # Shared processors and network volumes pause for longer than the defaults allow.
  election-timeout: 1s
  heartbeat: 200ms
  connection-timeout: 2s
  drain-timeout: 30s
  tls:
    ca: ../secrets/ca.crt
    certificate: ../secrets/tls.crt
    key: ../secrets/tls.key
front:
  listen: 0.0.0.0:8080
  unsafe-plain-http-beyond-loopback: true
  # A pod keeps answering until the Service has stopped sending it requests.
  unready: 5s
  trusted-proxies: {{ toJson .Values.trustedProxies }}
touchline:
  data-directory: /var/lib/touchline
  encryption:
    {{- if .Values.encryption.keySecret }}
    key-file: ../secrets/storage.key
    {{- end }}
    {{- if .Values.encryption.oldKeySecret }}
    old-key-file: ../secrets/old-storage.key
    {{- end }}
caf:
  scheduler:
    policy: sharing
  middleman:
    workers: 0
{{- with .Values.backup }}
{{- if .folder }}
backup:
  folder: {{ quote .folder }}
  every: {{ .every }}
  keep: {{ .keep }}
  expire-after-days: {{ .expireAfterDays }}
  {{- if .keySecret }}
  key: ../secrets/backup.key
  {{- end }}
{{- end }}
{{- end }}
{{- with .Values.mail }}
{{- if .server }}
mail:
  server: {{ quote .server }}
  port: {{ .port }}
  tls: {{ .tls }}
  from: {{ quote .from }}
  address: {{ .address | default (print "https://" $.Values.ingress.host) | quote }}
  {{- if .user }}
  user: {{ quote .user }}
  password-file: ../secrets/mail-password
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* A map in the syntax of the configuration file. */}}
{{- define "touchline.section" }}
{{- range $name, $value := . }}
{{- if kindIs "map" $value }}
{{ $name }} {
  {{- include "touchline.section" $value | trim | nindent 2 }}
}
{{- else if not (kindIs "invalid" $value) }}
{{ $name }} = {{ include "touchline.value" $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "touchline.value" }}
{{- if kindIs "map" . -}}
  { {{- include "touchline.section" . | trim | nindent 2 }}{{ "\n}" }}
{{- else if kindIs "slice" . -}}
  [{{ range $i, $item := . }}{{ if $i }}, {{ end }}{{ include "touchline.value" $item }}{{ end }}]
{{- else if regexMatch "^[0-9]+(ms|s|min|h)$" (toString .) }}
  {{- . }}
{{- else }}
  {{- toRawJson . }}
{{- end }}
{{- end }}

{{- define "touchline.configuration" }}
{{- include "touchline.section" (mergeOverwrite (include "touchline.settings" . | fromYaml) .Values.settings) | trim }}
{{- end }}
