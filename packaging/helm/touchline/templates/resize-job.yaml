{{- /*
Drains and removes nodes before their pods are deleted, and admits nodes before theirs are created. It needs a quorum, so an upgrade
that keeps the size skips it, and can therefore repair a cluster that is down. A Job that still exists has left a resize unfinished.
A rollback does not render the chart again, and so always runs it.
*/}}
{{- $members := lookup "v1" "ConfigMap" .Release.Namespace (print (include "touchline.name" .) "-members") }}
{{- $size := dig "data" "TOUCHLINE_CLUSTER_PEERS_COUNT" "" $members }}
{{- $unfinished := lookup "batch/v1" "Job" .Release.Namespace (print (include "touchline.name" .) "-resize") }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "touchline.name" .) }}
{{- $hasQuorum := gt (mul 2 (dig "status" "readyReplicas" 0 $running)) (int64 $size) }}
{{- $resizes := and $running (or (and $unfinished $hasQuorum) (ne $size (toString .Values.replicaCount))) }}
{{- $hosts := slice (include "touchline.hosts" . | fromYamlArray) 0 (min 3 .Values.replicaCount | int) }}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "touchline.name" . }}-resize
  {{- include "touchline.metadata" . | nindent 2 }}
  annotations:
    helm.sh/hook: pre-rollback{{ if $resizes }},pre-upgrade{{ end }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ add .Values.resizeTimeoutSeconds 120 }}
  template:
    {{- include "touchline.jobPod" (list . "resize") | nindent 4 }}
      containers:
        - name: resize
          args:
            - nodes
            - resize
            - {{ quote .Values.replicaCount }}
            - --timeout={{ .Values.resizeTimeoutSeconds }}
            - --connect={{ join ":7401," $hosts }}:7401
            - --tls-ca=/etc/touchline/secrets/ca.crt
            - --tls-certificate=/etc/touchline/secrets/tls.crt
            - --tls-key=/etc/touchline/secrets/tls.key
          {{- include "touchline.container" . | nindent 10 }}
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {cpu: "1", memory: 512Mi}
          volumeMounts:
            - {name: secrets, mountPath: /etc/touchline/secrets, readOnly: true}
      volumes:
        - name: secrets
          secret:
            secretName: {{ include "touchline.tlsSecret" . | quote }}
            defaultMode: 0440
