# What the alerts that page somebody do with series that mean trouble, and with those that do not: "promtool test rules FILE".
rule_files:
  - ../../config/prometheus-alerts.yml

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
              summary: "two does not answer."
              description: "Its process has ended, hangs or is cut off. While a majority of its replicas is there, a partition goes on: touchline nodes."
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
              summary: "one takes no part, because its data directory lacks something."
              description: "It gets everything anew when the others lead all partitions without it. If they cannot, see docs/operator/cluster.md: touchline nodes."
      - eval_time: 5m
        alertname: ReplicasDiffer
        exp_alerts:
          - exp_labels: {job: touchline, instance: two, severity: page}
            exp_annotations:
              summary: "two holds something else than another node."
              description: "Whoever differs from a majority gets everything anew. Without a majority nothing is changed: touchline nodes."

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
              summary: "The last good backup that one knows is 2h 6m 0s old."
              description: "The log of the node says why there is no newer one; touchline backup verify reads those that are there."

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
              summary: "Nobody leads partition 0."
              description: "No majority of its replicas is there, or they do not reach one another: touchline partitions."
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
              summary: "Partition 0 has had 12 elections in a quarter of an hour."
              description: "Nodes restart, or a network or disks are slower than cluster.election-timeout: touchline nodes."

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
      - series: 'touchline_troubles{instance="one", trouble="certificate"}'
        values: 1x40
    alert_rule_test:
      - eval_time: 4m
        alertname: ReplicaBehind
        exp_alerts:
          - exp_labels: {instance: one, trouble: behind, severity: ticket}
            exp_annotations:
              summary: "one leads members that stay behind."
              description: "Without them one failure more can stop partitions: touchline nodes says which node it is."
      - {eval_time: 4m, alertname: SlowDisk, exp_alerts: []}
      - eval_time: 4m
        alertname: ClocksDiffer
        exp_alerts:
          - exp_labels: {instance: two, trouble: clocks-differ, severity: ticket}
            exp_annotations:
              summary: "two sees a node whose clock is more than a second ahead."
              description: "Deadlines and tokens end too early or too late; touchline nodes says which clock it is."
      - eval_time: 4m
        alertname: CertificateExpires
        exp_alerts:
          - exp_labels: {instance: one, trouble: certificate, severity: ticket}
            exp_annotations:
              summary: "A certificate of one expires within two weeks, or has expired."
              description: "touchline nodes says which file it is. Replace it and send the node SIGHUP."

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
              summary: "Nothing moves in a node: its disk hangs, or its processors are overloaded."
              description: "Other nodes lead what it led; touchline nodes says which node it is."
      - eval_time: 15s
        alertname: NodeTwice
        exp_alerts:
          - exp_labels: {instance: two, trouble: twin, severity: page}
            exp_annotations:
              summary: "Two processes run as the node two."
              description: "The second one is turned away. Stop it; it runs on a copy of the data directory."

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
              summary: "Some nodes lack acknowledged commands, and partitions are stopped."
              description: "touchline nodes shows what is missing where. Choose between touchline recover and --accept-loss: docs/operator/cluster.md."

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
              summary: "Peers of one belong to another cluster of the same name."
              description: "touchline nodes says which. Restart the nodes of the cluster you do not want with empty data directories."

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
              summary: "one has set messages aside."
              description: "touchline dead-letters list shows them; the flow that each belongs to waits until it is retried or dropped."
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
              summary: "Messages of one have waited for 3m 0s to be acknowledged."
              description: "A partition has no leader, or a context does not handle what it gets: touchline partitions, touchline flows."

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
              summary: "3% of the requests to one fail."
              description: "The log of the node and the operations in touchline_front_requests_total say which."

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
              summary: "one does not ask the context team-manager any more, which does not answer."
              description: "Its partitions have no leader, or it hangs: touchline partitions."
