apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "touchline.name" . }}
  {{- include "touchline.metadata" . | nindent 2 }}
data:
  touchline.conf: |
    {{- include "touchline.configuration" . | nindent 4 }}
---
# Only a starting node needs these, so a change restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "touchline.name" . }}-members
  {{- include "touchline.metadata" . | nindent 2 }}
data:
  TOUCHLINE_CLUSTER_PEERS_COUNT: {{ quote .Values.replicaCount }}
  TOUCHLINE_CLUSTER_MAY_CREATE: {{ quote .Values.createCluster }}
