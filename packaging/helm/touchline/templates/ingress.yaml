{{- if .Values.ingress.enabled }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "touchline.name" . }}
  {{- include "touchline.metadata" . | nindent 2 }}
  annotations: {{- toYaml .Values.ingress.annotations | nindent 4 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  tls:
    - hosts: [{{ quote .Values.ingress.host }}]
      {{- with .Values.ingress.tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  rules:
    - host: {{ quote .Values.ingress.host }}
      http:
        paths:
          {{- if .Values.ingress.hideMetrics }}
          - path: /metrics
            pathType: Exact
            backend:
              service:
                name: {{ include "touchline.name" . }}-closed
                port: {name: closed}
          {{- end }}
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "touchline.name" . }}
                port: {name: http}
{{- if .Values.ingress.hideMetrics }}
---
# An Ingress cannot deny a path, and a controller may ignore a rule whose Service has no endpoints. Nothing listens on this port.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "touchline.name" . }}-closed
  {{- include "touchline.metadata" . | nindent 2 }}
spec:
  selector: {{- include "touchline.selector" . | nindent 4 }}
  ports:
    - {name: closed, port: 9}
{{- end }}
{{- end }}
