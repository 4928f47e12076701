{{/* Mistakes that values.schema.json cannot find or explain. */}}
{{- define "touchline.check" }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,39}$" (include "touchline.name" .)) }}
  {{- fail "The name must start with a letter and have at most 40 lower-case letters, digits and hyphens. Set fullnameOverride." }}
{{- end }}
{{- with .Values }}
{{- if not .image.repository }}
  {{- fail "image.repository is not set. Push the Touchline image to your registry, and give its address here." }}
{{- end }}
{{- if eq (int .replicaCount) 2 }}
  {{- fail "A cluster of two nodes stops when either fails. Set replicaCount to 1, or to 3 or more." }}
{{- end }}
{{- if and .tls.existingSecret .tls.issuerRef }}
  {{- fail "tls.existingSecret and tls.issuerRef are both set. Choose one." }}
{{- end }}
{{- if and .ingress.enabled (not .ingress.host) }}
  {{- fail "ingress.host is not set. Give the site's name, such as league.example.org." }}
{{- end }}
{{- if and .ingress.enabled (not .trustedProxies) }}
  {{- fail "trustedProxies is empty, so all visitors would share one rate limit. List the networks of your ingress controller." }}
{{- end }}
{{- range $name, $folder := dict "backup.folder" .backup.folder "restore.from" .restore.from }}
  {{- if and $folder (not (hasPrefix "s3://" $folder)) }}
    {{- fail (print $name " is not in a bucket. Write it as s3://BUCKET/FOLDER.") }}
  {{- end }}
  {{- if and $folder (not $.Values.backup.credentialsSecret) }}
    {{- fail (print $name " needs backup.credentialsSecret. Name a Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.") }}
  {{- end }}
{{- end }}
{{- if and .restore.from (eq (trimSuffix "/" .restore.from) (trimSuffix "/" .backup.folder)) }}
  {{- fail "A restored cluster cannot add to its old backups. Set backup.folder to a new, empty folder." }}
{{- end }}
{{- if and .restore.at (not .restore.from) }}
  {{- fail "restore.at needs restore.from. Give the folder of the backups." }}
{{- end }}
{{- if .mail.server }}
  {{- if not .mail.from }}
    {{- fail "mail.from is not set. Give the sender's email address." }}
  {{- end }}
  {{- if not (or .mail.address .ingress.enabled) }}
    {{- fail "mail.address is not set. Give the site's public address, such as https://league.example.org." }}
  {{- end }}
  {{- if ne (empty .mail.user) (empty .mail.passwordSecret) }}
    {{- fail "Only one of mail.user and mail.passwordSecret is set. Set both or neither." }}
  {{- end }}
{{- end }}
{{- range list "cluster.name" "cluster.nodes" "cluster.peers" "cluster.tls" "cluster.may-create" "front.listen" "front.tls" "touchline.node" "touchline.data-directory" }}
  {{- $path := splitList "." . }}
  {{- if hasKey (get $.Values.settings (first $path) | default dict) (last $path) }}
    {{- fail (print "settings." . " is managed by the chart. Remove it.") }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
