# Turns on every part of the chart that can be combined.
image: {repository: registry.example.org/touchline, tag: next}
imagePullSecrets: [{name: registry}]
replicaCount: 5
persistence: {size: 20Gi, storageClass: fast}
requireSeparateHosts: true
zones: {enabled: true}
service: {annotations: {example.org/owner: league}}
ingress: {enabled: true, host: league.example.org, className: public, tlsSecret: site, annotations: {example.org/owner: league}}
trustedProxies: [10.244.0.0/16, 10.1.0.1]
backup:
  folder: s3://league/new
  every: 90min
  expireAfterDays: 90
  credentialsSecret: bucket
  region: eu-west-2
  endpoint: http://127.0.0.1:9
  keySecret: backup-key
mail: {server: 127.0.0.1, from: league@example.org, user: league, passwordSecret: mail}
encryption: {keySecret: new-key, oldKeySecret: old-key}
monitoring: {podMonitor: true, rules: true, dashboard: true, labels: {release: prometheus}}
settings:
  cluster:
    limits: {journal-bytes: 67108864}
  front: {public-reads: true, unready: 0s}
  mail:
    name: Müller & Sons' "Sunday" League
  touchline:
    league-rules:
      squad-min: 0
      squad-max: 40
      windows:
        - {name: summer, from: 06-10, to: 09-01}
        - {name: winter, from: 01-01, to: 02-01}
extraEnv: [{name: TOUCHLINE_LOG_FORMAT, value: json}]
extraVolumes: [{name: extra, emptyDir: {}}]
extraVolumeMounts: [{name: extra, mountPath: /extra}]
podAnnotations: {example.org/owner: league}
podLabels: {team: league}
nodeSelector: {disk: fast}
tolerations: [{key: dedicated, operator: Exists}]
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
serviceAccountName: default
