# Prometheus alerts for Touchline (see docs/operator/monitoring.md). List this file under rule_files in prometheus.yml.
groups:
  - name: cluster
    rules:
      - alert: NodeDown
        expr: up{job="touchline"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is not responding."
          description: "The process has exited, is hung or is cut off from the network. Partitions keep working as long as they have a quorum. Run `touchline nodes`. See docs/operator/monitoring.md#nodedown"
      - alert: PartitionWithoutLeader
        expr: max by (job, partition) (touchline_replica_leader) == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "Partition {{ $labels.partition }} has no leader."
          description: "A majority of its replicas are down or cannot reach each other. Run `touchline partitions`. See docs/operator/monitoring.md#partitionwithoutleader"
      - alert: LinkBroken
        # Only while the node at the other end reports metrics too.
        expr: touchline_link_up == 0 and on (job, to) label_replace(max by (job, from) (touchline_link_up), "to", "$1", "from", "(.*)")
        for: 30s
        labels: {severity: ticket}
        annotations:
          summary: "The link between node {{ $labels.from }} and node {{ $labels.to }} is broken."
          description: "Both nodes are running. Run `touchline nodes` to see whether another node relays their traffic. See docs/operator/monitoring.md#linkbroken"
      - alert: NodeApart
        expr: touchline_node_apart > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} is quarantined because its data is out of date or differs from the majority."
          description: "The node will copy the other nodes' data once they lead every partition without it. If they cannot, you must intervene. Run `touchline nodes`. See docs/operator/monitoring.md#nodeapart"
      - alert: CommittedEntriesConflict
        expr: max by (job) (touchline_troubles{trouble="conflict"}) > 0
        labels: {severity: page}
        annotations:
          summary: "Partitions are stopped because some nodes lack acknowledged commands."
          description: "Run `touchline nodes` to see which entries are missing on which nodes. Then choose between `touchline recover` and --accept-loss. See docs/operator/monitoring.md#committedentriesconflict"
      - alert: ReplicasDiffer
        expr: touchline_replicas_differ > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The data on {{ $labels.instance }} differs from another node's."
          description: "A node that differs from the majority replaces its data with a copy of theirs. If there is no majority, nothing is changed. Run `touchline nodes`. See docs/operator/monitoring.md#replicasdiffer"
      - alert: LeadersChange
        expr: max by (job, partition) (changes(touchline_replica_term[15m])) > 10
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} has had {{ $value }} elections in 15 minutes."
          description: "Nodes are restarting, or network or disk delays exceed cluster.election-timeout. Run `touchline nodes`. See docs/operator/monitoring.md#leaderschange"
      - alert: ReplicaBehind
        expr: touchline_troubles{trouble="behind"} > 0
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "Followers of {{ $labels.instance }} are lagging behind."
          description: "One more failure could stop the affected partitions. Run `touchline nodes` to see which node is lagging. See docs/operator/monitoring.md#replicabehind"
      - alert: DataFilesLost
        expr: touchline_troubles{trouble="data-files-lost"} > 0
        labels: {severity: page}
        annotations:
          summary: "The data files of {{ $labels.instance }} were deleted or replaced."
          description: "The node cannot save changes, and may hold the only copy. Do not stop it before you have made a backup. See docs/operator/monitoring.md#datafileslost"
      - alert: DiskFull
        expr: touchline_troubles{trouble="disk-full"} > 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full."
          description: "The node cannot save changes. Free some space or enlarge the disk, and it continues automatically. See docs/operator/monitoring.md#diskfull"
      - alert: DiskSpaceLow
        expr: touchline_troubles{trouble="disk-space-low"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full."
          description: "Free some space or enlarge the disk. Run `touchline nodes` to see how much is left. See docs/operator/monitoring.md#diskspacelow"
      - alert: SlowDisk
        expr: touchline_troubles{trouble="slow-disk"} > 0
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "The disk of {{ $labels.instance }} is much slower than the other nodes' disks."
          description: "Other nodes take over as leaders. The node's log shows how long a write takes. See docs/operator/monitoring.md#slowdisk"
      - alert: NodeStalled
        expr: max by (job) (touchline_troubles{trouble="stalled"}) > 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "A node has stalled: its disk is not responding, or its CPUs are overloaded."
          description: "Other nodes take over as leaders. Run `touchline nodes` to see which node has stalled. See docs/operator/monitoring.md#nodestalled"
      - alert: NodeTwice
        expr: touchline_troubles{trouble="twin"} > 0
        labels: {severity: page}
        annotations:
          summary: "Two processes are running as the node {{ $labels.instance }}."
          description: "The second process is running on a copy of the data directory and has been rejected. Stop it. See docs/operator/monitoring.md#nodetwice"
      - alert: TwoClusters
        expr: touchline_troubles{trouble="other-cluster"} > 0
        labels: {severity: page}
        annotations:
          summary: "Some peers of {{ $labels.instance }} belong to a different cluster with the same name."
          description: "Run `touchline nodes` to see which. Restart the nodes of the unwanted cluster with empty data directories. See docs/operator/monitoring.md#twoclusters"
      - alert: ClocksDiffer
        expr: touchline_troubles{trouble="clocks-differ"} > 0
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "Another node's clock is more than a second ahead of the clock of {{ $labels.instance }}."
          description: "Deadlines and tokens may expire too early or too late. Run `touchline nodes` to see which clocks differ. See docs/operator/monitoring.md#clocksdiffer"
      - alert: ClockInDoubt
        expr: touchline_troubles{trouble="clock-in-doubt"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} does not trust its clock."
          description: "Deletion, expiry and timers may be waiting. Run `touchline nodes`, and correct the clock if it is wrong, or run `touchline confirm-time` if it is right. See docs/operator/monitoring.md#clockindoubt"
      - alert: PurgeStuck
        expr: touchline_troubles{trouble="purge"} > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot purge erased data from its files."
          description: "Run `touchline nodes` to see why. See docs/operator/monitoring.md#purgestuck"
      - alert: ZoneAtRisk
        expr: touchline_zone_dependent_partitions > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "The loss of one zone would stop partitions that {{ $labels.instance }} leads."
          description: "Run `touchline nodes` to see which zone, and what to do. See docs/operator/monitoring.md#zoneatrisk"
      - alert: BackupTooOld
        expr: touchline_backup_age_seconds > 2 * (touchline_backup_interval_seconds > 0)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The last successful backup known to {{ $labels.instance }} is {{ $value | humanizeDuration }} old."
          description: "The node's log shows why newer backups failed. Run `touchline backup verify` to check the existing backups. See docs/operator/monitoring.md#backuptooold"
      - alert: JobFailing
        expr: touchline_job_failing > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The background job {{ $labels.name }} keeps failing on {{ $labels.instance }}."
          description: "Its work is retried, but is not getting done. Run `touchline nodes` to see why. See docs/operator/monitoring.md#jobfailing"
      - alert: EffectsPaused
        expr: sum by (effect) (touchline_effects_paused) > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Calls of {{ $labels.effect }} are waiting, because the effect is paused."
          description: "Run `effects` in the shell, and `effects resume` when they may run. See docs/operator/monitoring.md#effectspaused"
      - alert: SlowHandler
        expr: touchline_troubles{trouble="slow-handler"} > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "Handlers on {{ $labels.instance }} are slow or stuck."
          description: "Run `touchline nodes` to see which. See docs/operator/monitoring.md#slowhandler"
      - alert: CertificateExpires
        expr: touchline_troubles{trouble="certificate"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "A certificate of {{ $labels.instance }} has expired or will expire within two weeks."
          description: "Run `touchline nodes` to see which file is affected. Replace it and send SIGHUP to the node. See docs/operator/monitoring.md#certificateexpires"
  - name: league
    rules:
      - alert: DeadLetters
        expr: increase(touchline_dead_letters_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has set messages aside as dead letters."
          description: "Run `touchline dead-letters list` to see them. Each message's flow is blocked until you retry or drop the message. See docs/operator/monitoring.md#deadletters"
      - alert: OverdueFlows
        expr: increase(touchline_overdue_flows_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "Flows on {{ $labels.instance }} have missed their deadline."
          description: "Run `touchline flows` to see what each flow is waiting for. See docs/operator/monitoring.md#overdueflows"
      - alert: PartitionRestarts
        expr: increase(touchline_partition_restarts_total[10m]) > 2
        labels: {severity: page}
        annotations:
          summary: "Partitions on {{ $labels.instance }} keep failing and restarting."
          description: "Run `supervisors` in `touchline shell` to see the failures. See docs/operator/monitoring.md#partitionrestarts"
      - alert: EntityRestarts
        expr: rate(touchline_entity_restarts_total[10m]) > 0.1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Entities on {{ $labels.instance }} are failing more than once every ten seconds."
          description: "Run `supervisors` in `touchline shell` to see the failures. See docs/operator/monitoring.md#entityrestarts"
      - alert: MessagesNotAcknowledged
        expr: touchline_oldest_outbox_wait_seconds > 30
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Messages from {{ $labels.instance }} have been unacknowledged for {{ $value | humanizeDuration }}."
          description: "A partition has no leader, or a receiver is not handling its messages. Run `touchline partitions` and `touchline flows`. See docs/operator/monitoring.md#messagesnotacknowledged"
      - alert: Overloaded
        expr: rate(touchline_overloaded_total[5m]) > 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} is overloaded and is refusing commands."
          description: "Add nodes to spread the partitions, or raise touchline.limits.commands-in-flight. See docs/operator/monitoring.md#overloaded"
  - name: front
    rules:
      - alert: RequestsFail
        expr: >-
          sum by (instance) (rate(touchline_front_requests_total{status=~"5.."}[5m]))
          / sum by (instance) (rate(touchline_front_requests_total[5m])) > 0.01
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of requests to {{ $labels.instance }} are failing."
          description: "Check the node's log and the operation label of touchline_front_requests_total to see which requests fail. See docs/operator/monitoring.md#requestsfail"
      - alert: RequestsSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le)
          (rate(touchline_front_request_duration_seconds_bucket{operation!~"token.issue|account.*|events.follow"}[5m]))) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "More than 1% of requests to {{ $labels.instance }} take longer than a second."
          description: "Likely causes are distant leaders, slow disks or too few nodes. Run `touchline nodes`. See docs/operator/monitoring.md#requestsslow"
      - alert: BreakerOpen
        expr: touchline_front_breaker_state > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The circuit breaker on {{ $labels.instance }} is open because the context {{ $labels.context }} is not responding."
          description: "The context's partitions have no leader, or the context is hung. Run `touchline partitions`. See docs/operator/monitoring.md#breakeropen"
      - alert: ConnectionsTurnedAway
        expr: increase(touchline_front_connections_turned_away_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has reached its connection limit."
          description: "Raise front.limits.connections, or add more HTTP gateways. See docs/operator/monitoring.md#connectionsturnedaway"
      - alert: StreamsTurnedAway
        expr: increase(touchline_front_streams_turned_away_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has reached a limit on live event streams."
          description: "Raise front.limits.streams, or add more HTTP gateways. Each account is also limited by front.limits.streams-per-caller. See docs/operator/monitoring.md#streamsturnedaway"
      - alert: EventsCannotBeRead
        expr: rate(touchline_front_stream_looks_failed_total[5m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot read new records, so its live event streams are not updating."
          description: "Run `touchline nodes` and `touchline partitions` to find the cause. See docs/operator/monitoring.md#eventscannotberead"
