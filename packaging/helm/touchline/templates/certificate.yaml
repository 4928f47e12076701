{{- if .Values.tls.issuerRef }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "touchline.name" . }}-nodes
  {{- include "touchline.metadata" . | nindent 2 }}
spec:
  secretName: {{ include "touchline.tlsSecret" . }}
  issuerRef: {{- toYaml .Values.tls.issuerRef | nindent 4 }}
  commonName: Touchline nodes
  privateKey:
    algorithm: ECDSA
  usages: [digital signature, server auth, client auth]
  dnsNames: {{- include "touchline.hosts" . | trim | nindent 4 }}
{{- else if not .Values.tls.existingSecret }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "touchline.name" . }}-nodes
  {{- include "touchline.metadata" . | nindent 2 }}
type: kubernetes.io/tls
data:
  {{- with lookup "v1" "Secret" .Release.Namespace (include "touchline.tlsSecret" .) }}
  {{- toYaml .data | nindent 2 }}
  {{- else }}
  {{- $authority := genCAWithKey "Touchline authority" 3650 (genPrivateKey "ecdsa") }}
  {{- $nodes := genSignedCertWithKey "Touchline nodes" nil (include "touchline.hosts" . | fromYamlArray) 3650 $authority (genPrivateKey "ecdsa") }}
  ca.crt: {{ b64enc $authority.Cert }}
  tls.crt: {{ b64enc $nodes.Cert }}
  tls.key: {{ b64enc $nodes.Key }}
  {{- end }}
{{- end }}
