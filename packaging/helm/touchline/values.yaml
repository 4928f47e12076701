# See docs/operator/kubernetes.md. Every value whose name ends in "Secret" names a Secret in the release's namespace.

image:
  # Required. The repository to which you have pushed the image, such as registry.example.org/touchline.
  repository: ""
  # The default is the chart's version.
  tag: ""
  # If set, such as sha256:..., it decides which image runs.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The number of nodes: 1, or 3 to 64. Change it with "helm upgrade", which drains nodes before it deletes their pods.
replicaCount: 3
# How long that drain may take. Give Helm a longer --timeout.
resizeTimeoutSeconds: 600

# Whether nodes that are all empty may create a new cluster. Set it to false after the first start.
createCluster: true

# Each node's volume. Kubernetes does not let you change these values after the installation.
persistence:
  size: 10Gi
  # By default, the cluster's default class. Use block storage, not a network file system.
  storageClass: ""

resources:
  requests:
    cpu: 250m
    memory: 512Mi

# Pods always prefer different machines and zones. If true, a pod waits rather than share a machine with another.
requireSeparateHosts: false
zones:
  # If true, pods must be spread evenly over zones, and each node learns its zone from its pod's label.
  enabled: false

# TLS between nodes. By default, the chart creates a certificate for ten years.
tls:
  # Your own certificate, with the keys ca.crt, tls.crt and tls.key.
  existingSecret: ""
  # Or a cert-manager issuer that only this release uses, such as {name: touchline-ca, kind: Issuer}.
  issuerRef: {}

# The Service speaks plain HTTP, so publish it only through something that adds TLS.
service:
  type: ClusterIP
  port: 80
  annotations: {}

ingress:
  enabled: false
  host: ""
  className: ""
  # The host's certificate. By default, the ingress controller chooses one.
  tlsSecret: ""
  annotations: {}
  # Sends requests for /metrics to a closed port. Turn it off if you block that path in another way.
  hideMetrics: true
# The networks from which the ingress controller connects, such as ["10.244.0.0/16"]. Required with an ingress.
trustedProxies: []

backup:
  # s3://BUCKET/FOLDER. Without it, no backups are made.
  folder: ""
  every: 24h
  keep: 30
  # 0 keeps everything.
  expireAfterDays: 0
  # Has the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  credentialsSecret: ""
  region: ""
  # The address of a store other than Amazon S3.
  endpoint: ""
  # Has the key "key", with 32 random bytes. Without it, backups are not encrypted.
  keySecret: ""

# Fills a new installation from backups, with the credentials and the key under "backup". No node runs until you remove it again.
restore:
  # s3://BUCKET/FOLDER.
  from: ""
  # A UTC time, such as "2026-12-23 14:30". The default is the latest backup.
  at: ""

mail:
  # The SMTP server. Without it, no email is sent.
  server: ""
  port: 587
  # starttls, tls or none.
  tls: starttls
  from: ""
  # The address with which links in emails begin. The default is that of the ingress.
  address: ""
  user: ""
  # Has the key "password".
  passwordSecret: ""

# Encryption of the volumes' data. Each Secret has the key "key", with 64 hexadecimal digits.
encryption:
  keySecret: ""
  # The previous key, during a rotation.
  oldKeySecret: ""

monitoring:
  # These two need the Prometheus Operator. The rules cover every release, so install them with only one.
  podMonitor: false
  rules: false
  interval: 15s
  # The labels by which your Prometheus selects them.
  labels: {}
  # A ConfigMap with the label grafana_dashboard.
  dashboard: false

# Any other settings, with the sections and names of config/cluster-3.conf, such as {front: {public-reads: true}}. They override
# the chart's own, and are stored in a ConfigMap.
settings: {}

extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# The pause between pods in a rolling restart. It gives DNS caches time to learn the last pod's new address.
minReadySeconds: 30
# Keep it longer than the setting cluster.drain-timeout, which the chart sets to 30s.
terminationGracePeriodSeconds: 45
# Lets Kubernetes evict only one pod at a time.
podDisruptionBudget: true

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
# Merged with the chart's rule about separate machines.
affinity: {}
priorityClassName: ""
serviceAccountName: ""

# These are part of the nodes' addresses, so do not change them after the installation.
fullnameOverride: ""
clusterDomain: cluster.local
