# Emails the alerts of config/prometheus-alerts.yml (see docs/operator/alerts.md). Enter your mail server under "global" and your
# address under "receivers". Check the file with "amtool check-config FILE".
global:
  smtp_smarthost: smtp.example.org:587
  smtp_from: league@example.org
  # Remove both if the mail server does not require authentication.
  smtp_auth_username: league@example.org
  smtp_auth_password_file: /etc/prometheus/mail-password

# One email covers an alert on all nodes and partitions. If several clusters share this Alertmanager, give each one's Prometheus
# an external label "cluster".
route:
  receiver: operator
  group_by: [cluster, alertname]
  group_wait: 2m
  group_interval: 5m
  repeat_interval: 24h
  routes:
    # Urgent alerts. To be paged for them, name another receiver here.
    - matchers: ['severity="page"']
      receiver: operator
      group_wait: 30s
      repeat_interval: 4h

# While a cause is firing, its symptoms are not sent.
inhibit_rules:
  - source_matchers: ['alertname="DiskFull"']
    target_matchers: ['alertname=~"DiskSpaceLow|PurgeStuck|JobFailing|PartitionRestarts"']
    equal: [cluster, instance]
  - source_matchers: ['alertname="BackupTooOld"']
    target_matchers: ['alertname="JobFailing"', 'name="backup"']
    equal: [cluster, instance]
  - source_matchers: ['alertname=~"NodeDown|NodeStalled"']
    target_matchers: ['alertname=~"ReplicaBehind|LeadersChange|ZoneAtRisk"']
    equal: [cluster]
  - source_matchers: ['alertname="CommittedEntriesConflict"']
    target_matchers: ['alertname="PartitionWithoutLeader"']
    equal: [cluster]
  - source_matchers: ['alertname="PartitionWithoutLeader"']
    target_matchers: ['alertname=~"MessagesNotAcknowledged|OverdueFlows|BreakerOpen|RequestsFail|RequestsSlow|EventsCannotBeRead|JobFailing"']
    equal: [cluster]

receivers:
  - name: operator
    email_configs:
      - to: operator@example.org
        send_resolved: true
        headers:
          Subject: >-
            [Touchline{{ with .GroupLabels.cluster }} {{ . }}{{ end }}]
            {{ if eq .Status "resolved" }}Resolved: {{ else if eq .CommonLabels.severity "page" }}Urgent: {{ end -}}
            {{ with .CommonAnnotations.summary }}{{ . }}{{ else }}{{ .GroupLabels.alertname }} ({{ len .Alerts }} alerts){{ end }}
          Auto-Submitted: auto-generated
        html: ""
        text: |
          {{ range .Alerts.Firing -}}
          {{ .Annotations.summary }}
          Since {{ .StartsAt.UTC.Format "2 Jan 2006, 15:04 UTC" }}.

          {{ end -}}
          {{ with .Alerts.Firing -}}
          {{ (index . 0).Annotations.description }}
          The package installs that runbook in /usr/share/doc/touchline/operator.

          {{ end -}}
          {{ range .Alerts.Resolved -}}
          Resolved on {{ .EndsAt.UTC.Format "2 Jan 2006, 15:04 UTC" }}: {{ .Annotations.summary }}

          {{ end -}}
          This is the alert {{ .GroupLabels.alertname }}, sent by the Alertmanager at {{ .ExternalURL }}
