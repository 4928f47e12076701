# What the alerts that page somebody do with series that mean trouble, and with those that do not: "promtool test rules FILE".
rule_files:
  - ../../../config/prometheus-alerts.yml

evaluation_interval: 15s

tests:
  - name: a node that does not answer for a minute is down
    interval: 15s
    input_series:
      - series: 'up{job="touchline", instance="one"}'
        values: 1x40
      - series: 'up{job="touchline", instance="two"}'
        values: 1x7 0x12 1x20
      - series: 'up{job="other", instance="three"}'
        values: 0x40
    alert_rule_test:
      - {eval_time: 2m30s, alertname: NodeDown, exp_alerts: []}
      - eval_time: 4m
        alertname: NodeDown
        exp_alerts:
          - exp_labels: {job: touchline, instance: two, severity: page}
            exp_annotations:
              summary: "two is not responding."
              description: "The process has exited, is hung or is cut off from the network. Partitions keep working as long as they have a quorum. Run `touchline nodes`. See docs/operator/monitoring.md#nodedown"
      - {eval_time: 7m, alertname: NodeDown, exp_alerts: []}

  - name: a node stands apart, or differs from another, for more than a minute
    interval: 15s
    input_series:
      - series: 'touchline_node_apart{job="touchline", instance="one"}'
        values: 0x8 1x20
      - series: 'touchline_node_apart{job="touchline", instance="two"}'
        values: 0x8 1x2 0x20
      - series: 'touchline_replicas_differ{job="touchline", instance="two"}'
        values: 0x8 2x20
    alert_rule_test:
      - {eval_time: 2m, alertname: NodeApart, exp_alerts: []}
      - eval_time: 5m
        alertname: NodeApart
        exp_alerts:
          - exp_labels: {job: touchline, instance: one, severity: page}
            exp_annotations:
              summary: "one is quarantined because its data is out of date or differs from the majority."
              description: "The node will copy the other nodes' data once they lead every partition without it. If they cannot, you must intervene. Run `touchline nodes`. See docs/operator/monitoring.md#nodeapart"
      - eval_time: 5m
        alertname: ReplicasDiffer
        exp_alerts:
          - exp_labels: {job: touchline, instance: two, severity: page}
            exp_annotations:
              summary: "The data on two differs from another node's."
              description: "A node that differs from the majority replaces its data with a copy of theirs. If there is no majority, nothing is changed. Run `touchline nodes`. See docs/operator/monitoring.md#replicasdiffer"

  - name: a node that makes backups has had none for twice as long as it should
    interval: 1m
    input_series:
      - series: 'touchline_backup_age_seconds{job="touchline", instance="one"}'
        values: 0+60x130
      - series: 'touchline_backup_interval_seconds{job="touchline", instance="one"}'
        values: 3600x130
      - series: 'touchline_backup_age_seconds{job="touchline", instance="two"}'
        values: 0x130
      - series: 'touchline_backup_interval_seconds{job="touchline", instance="two"}'
        values: 0x130
    alert_rule_test:
      - {eval_time: 120m, alertname: BackupTooOld, exp_alerts: []}
      - eval_time: 126m
        alertname: BackupTooOld
        exp_alerts:
          - exp_labels: {job: touchline, instance: one, severity: page}
            exp_annotations:
              summary: "The last successful backup known to one is 2h 6m 0s old."
              description: "The node's log shows why newer backups failed. Run `touchline backup verify` to check the existing backups. See docs/operator/monitoring.md#backuptooold"

  - name: a partition has no leader when none of its replicas knows one
    interval: 15s
    input_series:
      - series: 'touchline_replica_leader{job="touchline", instance="one", partition="0"}'
        values: 1x8 0x8 2x20
      - series: 'touchline_replica_leader{job="touchline", instance="two", partition="0"}'
        values: 1x8 0x8 2x20
      # Only one of them has lost sight of the leader.
      - series: 'touchline_replica_leader{job="touchline", instance="one", partition="1"}'
        values: 0x40
      - series: 'touchline_replica_leader{job="touchline", instance="two", partition="1"}'
        values: 2x40
    alert_rule_test:
      - {eval_time: 2m15s, alertname: PartitionWithoutLeader, exp_alerts: []}
      - eval_time: 3m
        alertname: PartitionWithoutLeader
        exp_alerts:
          - exp_labels: {job: touchline, partition: 0, severity: page}
            exp_annotations:
              summary: "Partition 0 has no leader."
              description: "A majority of its replicas are down or cannot reach each other. Run `touchline partitions`. See docs/operator/monitoring.md#partitionwithoutleader"
      - {eval_time: 5m, alertname: PartitionWithoutLeader, exp_alerts: []}

  - name: elections that go on are told, those of a restart are not
    interval: 15s
    input_series:
      - series: 'touchline_replica_term{job="touchline", instance="one", partition="0"}'
        values: 1+1x60
      - series: 'touchline_replica_term{job="touchline", instance="one", partition="1"}'
        values: 1 2 3 3x60
    alert_rule_test:
      - eval_time: 3m
        alertname: LeadersChange
        exp_alerts:
          - exp_labels: {job: touchline, partition: 0, severity: ticket}
            exp_annotations:
              summary: "Partition 0 has had 12 elections in 15 minutes."
              description: "Nodes are restarting, or network or disk delays exceed cluster.election-timeout. Run `touchline nodes`. See docs/operator/monitoring.md#leaderschange"

  - name: troubles that last are told, each by its own alert
    interval: 15s
    input_series:
      - series: 'touchline_troubles{instance="one", trouble="behind"}'
        values: 0x4 2x20
      - series: 'touchline_troubles{instance="two", trouble="behind"}'
        values: 0x4 1x2 0x20
      - series: 'touchline_troubles{instance="one", trouble="slow-disk"}'
        values: 0x40
      - series: 'touchline_troubles{instance="two", trouble="clocks-differ"}'
        values: 1x40
      - series: 'touchline_troubles{instance="two", trouble="clock-in-doubt"}'
        values: 1x40
      - series: 'touchline_troubles{instance="one", trouble="certificate"}'
        values: 1x40
    alert_rule_test:
      - eval_time: 4m
        alertname: ReplicaBehind
        exp_alerts:
          - exp_labels: {instance: one, trouble: behind, severity: ticket}
            exp_annotations:
              summary: "Followers of one are lagging behind."
              description: "One more failure could stop the affected partitions. Run `touchline nodes` to see which node is lagging. See docs/operator/monitoring.md#replicabehind"
      - {eval_time: 4m, alertname: SlowDisk, exp_alerts: []}
      - eval_time: 4m
        alertname: ClocksDiffer
        exp_alerts:
          - exp_labels: {instance: two, trouble: clocks-differ, severity: ticket}
            exp_annotations:
              summary: "Another node's clock is more than a second ahead of the clock of two."
              description: "Deadlines and tokens may expire too early or too late. Run `touchline nodes` to see which clocks differ. See docs/operator/monitoring.md#clocksdiffer"
      - eval_time: 4m
        alertname: ClockInDoubt
        exp_alerts:
          - exp_labels: {instance: two, trouble: clock-in-doubt, severity: ticket}
            exp_annotations:
              summary: "two does not trust its clock."
              description: "Deletion, expiry and timers may be waiting. Run `touchline nodes`, and correct the clock if it is wrong, or run `touchline confirm-time` if it is right. See docs/operator/monitoring.md#clockindoubt"
      - eval_time: 4m
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels: {instance: one, trouble: certificate, severity: ticket}
            exp_annotations:
              summary: "A certificate of one has expired or will expire within two weeks."
              description: "Run `touchline nodes` to see which file is affected. Replace it and send SIGHUP to the node. See docs/operator/monitoring.md#certificateexpires"

  - name: lost data files page at once
    interval: 15s
    input_series:
      - series: 'touchline_troubles{instance="one", trouble="data-files-lost"}'
        values: 0x3 1x8
    alert_rule_test:
      - {eval_time: 30s, alertname: DataFilesLost, exp_alerts: []}
      - eval_time: 1m
        alertname: DataFilesLost
        exp_alerts:
          - exp_labels: {instance: one, trouble: data-files-lost, severity: page}
            exp_annotations:
              summary: "The data files of one were deleted or replaced."
              description: "The node cannot save changes, and may hold the only copy. Do not stop it before you have made a backup. See docs/operator/monitoring.md#datafileslost"

  - name: a stalled node pages once however many see it, and a twin at once
    interval: 15s
    input_series:
      - series: 'touchline_troubles{job="touchline", instance="one", trouble="stalled"}'
        values: 0 1 1
      - series: 'touchline_troubles{job="touchline", instance="two", trouble="stalled"}'
        values: 0 1 1
      - series: 'touchline_troubles{instance="two", trouble="twin"}'
        values: 0 1 1
    alert_rule_test:
      - eval_time: 30s
        alertname: NodeStalled
        exp_alerts:
          - exp_labels: {job: touchline, severity: page}
            exp_annotations:
              summary: "A node has stalled: its disk is not responding, or its CPUs are overloaded."
              description: "Other nodes take over as leaders. Run `touchline nodes` to see which node has stalled. See docs/operator/monitoring.md#nodestalled"
      - eval_time: 15s
        alertname: NodeTwice
        exp_alerts:
          - exp_labels: {instance: two, trouble: twin, severity: page}
            exp_annotations:
              summary: "Two processes are running as the node two."
              description: "The second process is running on a copy of the data directory and has been rejected. Stop it. See docs/operator/monitoring.md#nodetwice"

  - name: a conflict pages at once, and once for all nodes
    interval: 15s
    input_series:
      - series: 'touchline_troubles{job="touchline", instance="one", trouble="conflict"}'
        values: 0 1
      - series: 'touchline_troubles{job="touchline", instance="two", trouble="conflict"}'
        values: 0 1
    alert_rule_test:
      - eval_time: 0s
        alertname: CommittedEntriesConflict
      - eval_time: 15s
        alertname: CommittedEntriesConflict
        exp_alerts:
          - exp_labels: {job: touchline, severity: page}
            exp_annotations:
              summary: "Partitions are stopped because some nodes lack acknowledged commands."
              description: "Run `touchline nodes` to see which entries are missing on which nodes. Then choose between `touchline recover` and --accept-loss. See docs/operator/monitoring.md#committedentriesconflict"

  - name: a broken link is named, but not a link to a node that is down
    interval: 15s
    input_series:
      - series: 'touchline_link_up{instance="one", from="1", to="2"}'
        values: 0x4
      - series: 'touchline_link_up{instance="one", from="1", to="3"}'
        values: 0x4
      - series: 'touchline_link_up{instance="three", from="3", to="3"}'
        values: 1x4
    alert_rule_test:
      - eval_time: 1m
        alertname: LinkBroken
        exp_alerts:
          - exp_labels: {instance: one, from: "1", to: "3", severity: ticket}
            exp_annotations:
              summary: "The link between node 1 and node 3 is broken."
              description: "Both nodes are running. Run `touchline nodes` to see whether another node relays their traffic. See docs/operator/monitoring.md#linkbroken"

  - name: a second cluster of the same name pages at once
    interval: 15s
    input_series:
      - series: 'touchline_troubles{instance="one", trouble="other-cluster"}'
        values: 0 1 1
    alert_rule_test:
      - eval_time: 15s
        alertname: TwoClusters
        exp_alerts:
          - exp_labels: {instance: one, trouble: other-cluster, severity: page}
            exp_annotations:
              summary: "Some peers of one belong to a different cluster with the same name."
              description: "Run `touchline nodes` to see which. Restart the nodes of the unwanted cluster with empty data directories. See docs/operator/monitoring.md#twoclusters"

  - name: a purge that keeps failing makes a ticket
    interval: 15s
    input_series:
      - series: 'touchline_troubles{instance="one", trouble="purge"}'
        values: 1x50
    alert_rule_test:
      - eval_time: 5m
        alertname: PurgeStuck
      - eval_time: 11m
        alertname: PurgeStuck
        exp_alerts:
          - exp_labels: {instance: one, trouble: purge, severity: ticket}
            exp_annotations:
              summary: "one cannot purge erased data from its files."
              description: "Run `touchline nodes` to see why. See docs/operator/monitoring.md#purgestuck"

  - name: a job that fails for five minutes makes a ticket, and one that recovers does not
    interval: 15s
    input_series:
      - series: 'touchline_job_failing{instance="one", name="retention"}'
        values: 1x30
      - series: 'touchline_job_failing{instance="one", name="feeds"}'
        values: 1x8 0x22
    alert_rule_test:
      - eval_time: 4m
        alertname: JobFailing
      - eval_time: 6m
        alertname: JobFailing
        exp_alerts:
          - exp_labels: {instance: one, name: retention, severity: ticket}
            exp_annotations:
              summary: "The background job retention keeps failing on one."
              description: "Its work is retried, but is not getting done. Run `touchline nodes` to see why. See docs/operator/monitoring.md#jobfailing"

  - name: calls of a paused effect make one ticket, also across a failover
    interval: 1m
    input_series:
      - series: 'touchline_effects_paused{instance="one", effect="card.charge"}'
        values: 3x9 0x10
      - series: 'touchline_effects_paused{instance="two", effect="card.charge"}'
        values: 0x9 3x10
      - series: 'touchline_effects_paused{instance="two", effect="card.refund"}'
        values: 0x20
    alert_rule_test:
      - eval_time: 14m
        alertname: EffectsPaused
      - eval_time: 16m
        alertname: EffectsPaused
        exp_alerts:
          - exp_labels: {effect: card.charge, severity: ticket}
            exp_annotations:
              summary: "Calls of card.charge are waiting, because the effect is paused."
              description: "Run `effects` in the shell, and `effects resume` when they may run. See docs/operator/monitoring.md#effectspaused"

  - name: a stuck handler makes a ticket, and one slow call does not
    interval: 15s
    input_series:
      - series: 'touchline_troubles{instance="one", trouble="slow-handler"}'
        values: 1x30
      - series: 'touchline_troubles{instance="two", trouble="slow-handler"}'
        values: 1x5 0x25
    alert_rule_test:
      - eval_time: 6m
        alertname: SlowHandler
        exp_alerts:
          - exp_labels: {instance: one, trouble: slow-handler, severity: ticket}
            exp_annotations:
              summary: "Handlers on one are slow or stuck."
              description: "Run `touchline nodes` to see which. See docs/operator/monitoring.md#slowhandler"

  - name: a lasting dependence on one zone makes a ticket
    interval: 15s
    input_series:
      - series: 'touchline_zone_dependent_partitions{instance="one"}'
        values: 3x70
      - series: 'touchline_zone_dependent_partitions{instance="two"}'
        values: 3x20 0x50
    alert_rule_test:
      - eval_time: 16m
        alertname: ZoneAtRisk
        exp_alerts:
          - exp_labels: {instance: one, severity: ticket}
            exp_annotations:
              summary: "The loss of one zone would stop partitions that one leads."
              description: "Run `touchline nodes` to see which zone, and what to do. See docs/operator/monitoring.md#zoneatrisk"

  - name: messages set aside page somebody, and old ones do not
    interval: 15s
    input_series:
      - series: 'touchline_dead_letters_total{instance="one"}'
        values: 3x20 4x120
      - series: 'touchline_dead_letters_total{instance="two"}'
        values: 7x140
    alert_rule_test:
      - eval_time: 6m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: {instance: one, severity: page}
            exp_annotations:
              summary: "one has set messages aside as dead letters."
              description: "Run `touchline dead-letters list` to see them. Each message's flow is blocked until you retry or drop the message. See docs/operator/monitoring.md#deadletters"
      - {eval_time: 25m, alertname: DeadLetters, exp_alerts: []}

  - name: messages that nobody acknowledges page somebody after two minutes
    interval: 15s
    input_series:
      - series: 'touchline_oldest_outbox_wait_seconds{instance="one"}'
        values: 0+15x20
      - series: 'touchline_oldest_outbox_wait_seconds{instance="two"}'
        values: 29x20
    alert_rule_test:
      - {eval_time: 2m, alertname: MessagesNotAcknowledged, exp_alerts: []}
      - eval_time: 3m
        alertname: MessagesNotAcknowledged
        exp_alerts:
          - exp_labels: {instance: one, severity: page}
            exp_annotations:
              summary: "Messages from one have been unacknowledged for 3m 0s."
              description: "A partition has no leader, or a receiver is not handling its messages. Run `touchline partitions` and `touchline flows`. See docs/operator/monitoring.md#messagesnotacknowledged"

  - name: one failure of the server in a hundred requests pages somebody, refusals do not
    interval: 15s
    input_series:
      - series: 'touchline_front_requests_total{instance="one", operation="team.get", status="200"}'
        values: 0+97x80
      - series: 'touchline_front_requests_total{instance="one", operation="team.get", status="503"}'
        values: 0+3x80
      - series: 'touchline_front_requests_total{instance="two", operation="team.get", status="200"}'
        values: 0+50x80
      - series: 'touchline_front_requests_total{instance="two", operation="team.get", status="422"}'
        values: 0+50x80
    alert_rule_test:
      - eval_time: 15m
        alertname: RequestsFail
        exp_alerts:
          - exp_labels: {instance: one, severity: page}
            exp_annotations:
              summary: "3% of requests to one are failing."
              description: "Check the node's log and the operation label of touchline_front_requests_total to see which requests fail. See docs/operator/monitoring.md#requestsfail"

  - name: a context that is not asked any more pages somebody
    interval: 15s
    input_series:
      - series: 'touchline_front_breaker_state{instance="one", context="team-manager"}'
        values: 0x8 1x20
      - series: 'touchline_front_breaker_state{instance="one", context="identity"}'
        values: 0x8 1x2 0x20
    alert_rule_test:
      - eval_time: 5m
        alertname: BreakerOpen
        exp_alerts:
          - exp_labels: {instance: one, context: team-manager, severity: page}
            exp_annotations:
              summary: "The circuit breaker on one is open because the context team-manager is not responding."
              description: "The context's partitions have no leader, or the context is hung. Run `touchline partitions`. See docs/operator/monitoring.md#breakeropen"
