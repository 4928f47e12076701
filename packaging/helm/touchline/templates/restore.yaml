{{- /*
While restore.from is set, a Job fills the first pod's volume and there is no StatefulSet. These are not hooks, because Helm deletes
an existing object before it creates a hook of the same name.
*/}}
{{- $name := include "touchline.name" . }}
{{- $job := lookup "batch/v1" "Job" .Release.Namespace (print $name "-restore") }}
{{- if not .Values.restore.from }}
  {{- if and $job (not (dig "status" "succeeded" 0 $job)) }}
    {{- fail (print "The restore has not succeeded. Read the log of the Job " $name "-restore. To start the nodes anyway, delete that Job.") }}
  {{- end }}
{{- else }}
  {{- if lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
    {{- fail "restore.from is set, but this release already has nodes. Remove the value, or restore into a new installation." }}
  {{- end }}
  {{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
    {{- if and (not $job) (regexMatch (print "^data-" $name "-[0-9]+$") .metadata.name) }}
      {{- fail (print "A restore needs new volumes, but " .metadata.name " exists. Use another namespace, or delete the old claims.") }}
    {{- end }}
  {{- end }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-{{ $name }}-0
  {{- include "touchline.metadata" . | nindent 2 }}
  # The StatefulSet takes the claim over when it is no longer rendered.
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec: {{- include "touchline.claim" . | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restore
  {{- include "touchline.metadata" . | nindent 2 }}
spec:
  backoffLimit: 0
  template:
    {{- include "touchline.jobPod" (list . "restore") | nindent 4 }}
      containers:
        - name: restore
          args:
            - restore
            - {{ quote .Values.restore.from }}
            {{- with .Values.restore.at }}
            - {{ print "--at=" . | quote }}
            {{- end }}
            {{- if .Values.backup.keySecret }}
            - --key=/etc/touchline/secrets/backup.key
            {{- end }}
          {{- include "touchline.nodeContainer" . | nindent 10 }}
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: data-{{ $name }}-0
        {{- include "touchline.volumes" . | nindent 8 }}
{{- end }}
