{{/* What all pods have in common. */}}
{{- define "touchline.pod" -}}
automountServiceAccountToken: false
# The variables of a Service called touchline would look like settings.
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- range $name, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" "serviceAccountName" }}
{{- if $value }}
{{ dict $name $value | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{- define "touchline.container" -}}
image: "{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ with .Values.image.digest }}@{{ . }}{{ end }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext: {{- toYaml .Values.securityContext | nindent 2 }}
{{- end }}

{{/* A container with a node's settings and data. */}}
{{- define "touchline.nodeContainer" -}}
{{ include "touchline.container" . }}
resources: {{- toYaml .Values.resources | nindent 2 }}
envFrom:
  - configMapRef:
      name: {{ include "touchline.name" . }}-members
  {{- with .Values.backup.credentialsSecret }}
  - secretRef:
      name: {{ quote . }}
  {{- end }}
env:
  - name: TOUCHLINE_CONFIG
    value: /etc/touchline/settings/touchline.conf
  {{- if .Values.restore.from }}
  - name: TOUCHLINE_NODE
    value: node-1
  {{- end }}
  {{- if .Values.zones.enabled }}
  - name: TOUCHLINE_CLUSTER_ZONE
    valueFrom:
      fieldRef:
        fieldPath: metadata.labels['topology.kubernetes.io/zone']
  {{- end }}
  {{- with .Values.backup.region }}
  - name: AWS_REGION
    value: {{ quote . }}
  {{- end }}
  {{- with .Values.backup.endpoint }}
  - name: AWS_ENDPOINT_URL
    value: {{ quote . }}
  {{- end }}
  {{- with .Values.extraEnv }}{{ toYaml . | nindent 2 }}{{ end }}
volumeMounts:
  - {name: data, mountPath: /var/lib/touchline}
  - {name: settings, mountPath: /etc/touchline/settings, readOnly: true}
  - {name: secrets, mountPath: /etc/touchline/secrets, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 2 }}{{ end }}
{{- end }}

{{- define "touchline.volumes" -}}
- name: settings
  configMap:
    name: {{ include "touchline.name" . }}
- name: secrets
  projected:
    defaultMode: 0440
    sources:
      - secret:
          name: {{ include "touchline.tlsSecret" . | quote }}
      {{- range $file, $secret := dict "backup.key" .Values.backup.keySecret "storage.key" .Values.encryption.keySecret "old-storage.key" .Values.encryption.oldKeySecret }}
      {{- if $secret }}
      - secret:
          name: {{ quote $secret }}
          items: [{key: key, path: {{ $file }}}]
      {{- end }}
      {{- end }}
      {{- with .Values.mail.passwordSecret }}
      - secret:
          name: {{ quote . }}
          items: [{key: password, path: mail-password}]
      {{- end }}
- name: tmp
  emptyDir: {}
{{- with .Values.extraVolumes }}{{ toYaml . | nindent 0 }}{{ end }}
{{- end }}

{{- define "touchline.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .Values.persistence.storageClass }}
storageClassName: {{ quote . }}
{{- end }}
resources:
  requests:
    storage: {{ .Values.persistence.size }}
{{- end }}

{{/* The start of a Job's pod template. Takes the chart's context and the Job's purpose. */}}
{{- define "touchline.jobPod" -}}
{{- $component := dict "app.kubernetes.io/component" (last .) }}
{{- with first . -}}
metadata:
  labels: {{- merge $component (include "touchline.selector" . | fromYaml) .Values.podLabels | toYaml | nindent 4 }}
spec:
  {{- include "touchline.pod" . | nindent 2 }}
  affinity: {{- pick .Values.affinity "nodeAffinity" | toYaml | nindent 4 }}
  restartPolicy: Never
{{- end }}
{{- end }}

{{- define "touchline.separateHosts" -}}
{{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (include "touchline.selector" . | fromYaml)) -}}
podAntiAffinity:
  {{- if .Values.requireSeparateHosts }}
  requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $term }}]
  {{- else }}
  preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {{ toJson $term }}}]
  {{- end }}
{{- end }}
