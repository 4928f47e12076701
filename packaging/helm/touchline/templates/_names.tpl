{{- define "touchline.name" -}}
{{ .Values.fullnameOverride | default (contains "touchline" .Release.Name | ternary .Release.Name (print .Release.Name "-touchline")) }}
{{- end }}

{{/* Selects the nodes' pods, and not those of Jobs. */}}
{{- define "touchline.selector" -}}
app.kubernetes.io/name: touchline
app.kubernetes.io/instance: {{ quote .Release.Name }}
app.kubernetes.io/component: node
{{- end }}

{{/* The namespace and labels of every object. More labels can follow. */}}
{{- define "touchline.metadata" -}}
namespace: {{ quote .Release.Namespace }}
labels:
  app.kubernetes.io/name: touchline
  app.kubernetes.io/instance: {{ quote .Release.Name }}
  app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{- define "touchline.hostPattern" -}}
{{ include "touchline.name" . }}-{ordinal}.{{ include "touchline.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* The host of every possible node, so that scaling needs no new certificate. */}}
{{- define "touchline.hosts" -}}
{{- range until 64 }}
- {{ include "touchline.hostPattern" $ | replace "{ordinal}" (toString .) }}
{{- end }}
{{- end }}

{{- define "touchline.tlsSecret" -}}
{{ .Values.tls.existingSecret | default (print (include "touchline.name" .) (empty .Values.tls.issuerRef | ternary "-nodes" "-issued")) }}
{{- end }}
