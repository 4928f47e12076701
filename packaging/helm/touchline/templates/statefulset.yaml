{{- include "touchline.check" . }}
{{- if not .Values.restore.from }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "touchline.name" . }}
  {{- include "touchline.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ include "touchline.name" . }}-nodes
  # No node becomes ready without the others.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "touchline.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "touchline.selector" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        checksum/settings: {{ include "touchline.configuration" . | sha256sum | quote }}
        kubectl.kubernetes.io/default-container: touchline
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      {{- include "touchline.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      affinity: {{- mergeOverwrite (include "touchline.separateHosts" . | fromYaml) .Values.affinity | toYaml | nindent 8 }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.zones.enabled | ternary "DoNotSchedule" "ScheduleAnyway" }}
          labelSelector:
            matchLabels: {{- include "touchline.selector" . | nindent 14 }}
      containers:
        - name: touchline
          args: [node]
          {{- include "touchline.nodeContainer" . | nindent 10 }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: nodes, containerPort: 7401}
          # Allows six hours, because a node may first have to wait for its peers or encrypt its data.
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 10800
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: "/readyz?scope=node", port: http}
            periodSeconds: 2
            timeoutSeconds: 5
      volumes: {{- include "touchline.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec: {{- include "touchline.claim" . | nindent 8 }}
{{- end }}
