{{- if .Values.monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "touchline.name" . }}
  {{- include "touchline.metadata" . | nindent 2 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  selector:
    matchLabels: {{- include "touchline.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      interval: {{ .Values.monitoring.interval }}
      relabelings:
        # The alerts treat each job as one cluster.
        - targetLabel: job
          replacement: touchline/{{ .Release.Namespace }}/{{ .Release.Name }}
        - targetLabel: instance
          sourceLabels: [__meta_kubernetes_pod_name, __meta_kubernetes_namespace]
          separator: "."
{{- end }}
{{- if .Values.monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "touchline.name" . }}
  {{- include "touchline.metadata" . | nindent 2 }}
    {{- with .Values.monitoring.labels }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  {{- .Files.Get "files/prometheus-alerts.yml" | replace `job="touchline"` `job=~"touchline/.+"` | fromYaml | toYaml | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "touchline.name" . }}-dashboard
  {{- include "touchline.metadata" . | nindent 2 }}
    grafana_dashboard: "1"
data:
  touchline.json: {{ .Files.Get "files/grafana-dashboard.json" | toJson }}
{{- end }}
