# Alerts on the metrics of Touchline's nodes and fronts (docs/developer/api.md), for rule_files in prometheus.yml.
groups:
  - name: cluster
    rules:
      - alert: NodeDown
        expr: up{job="touchline"} == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          description: "Its process has ended, hangs or is cut off. While a majority of its replicas is there, a partition goes on: touchline nodes."
      - alert: PartitionWithoutLeader
        expr: max by (job, partition) (touchline_replica_leader) == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: "Nobody leads partition {{ $labels.partition }}."
          description: "No majority of its replicas is there, or they do not reach one another: touchline partitions."
      - alert: NodeApart
        expr: touchline_node_apart > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} takes no part, because its data directory lacks something."
          description: "It gets everything anew when the others lead all partitions without it. If they cannot, see docs/operator/cluster.md: touchline nodes."
      - alert: CommittedEntriesConflict
        expr: max by (job) (touchline_troubles{trouble="conflict"}) > 0
        labels: {severity: page}
        annotations:
          summary: "Some nodes lack acknowledged commands, and partitions are stopped."
          description: "touchline nodes shows what is missing where. Choose between touchline recover and --accept-loss: docs/operator/cluster.md."
      - alert: ReplicasDiffer
        expr: touchline_replicas_differ > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} holds something else than another node."
          description: "Whoever differs from a majority gets everything anew. Without a majority nothing is changed: touchline nodes."
      - alert: LeadersChange
        expr: max by (job, partition) (changes(touchline_replica_term[15m])) > 10
        labels: {severity: ticket}
        annotations:
          summary: "Partition {{ $labels.partition }} has had {{ $value }} elections in a quarter of an hour."
          description: "Nodes restart, or a network or disks are slower than cluster.election-timeout: touchline nodes."
      - alert: ReplicaBehind
        expr: touchline_troubles{trouble="behind"} > 0
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} leads members that stay behind."
          description: "Without them one failure more can stop partitions: touchline nodes says which node it is."
      - alert: SlowDisk
        expr: touchline_troubles{trouble="slow-disk"} > 0
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "The disk of {{ $labels.instance }} is much slower than those of others."
          description: "Other nodes lead what it led; the log of the node says how long a write takes."
      - alert: NodeStalled
        expr: max by (job) (touchline_troubles{trouble="stalled"}) > 0
        for: 5s
        labels: {severity: page}
        annotations:
          summary: "Nothing moves in a node: its disk hangs, or its processors are overloaded."
          description: "Other nodes lead what it led; touchline nodes says which node it is."
      - alert: NodeTwice
        expr: touchline_troubles{trouble="twin"} > 0
        labels: {severity: page}
        annotations:
          summary: "Two processes run as the node {{ $labels.instance }}."
          description: "The second one is turned away. Stop it; it runs on a copy of the data directory."
      - alert: TwoClusters
        expr: touchline_troubles{trouble="other-cluster"} > 0
        labels: {severity: page}
        annotations:
          summary: "Peers of {{ $labels.instance }} belong to another cluster of the same name."
          description: "touchline nodes says which. Restart the nodes of the cluster you do not want with empty data directories."
      - alert: ClocksDiffer
        expr: touchline_troubles{trouble="clocks-differ"} > 0
        for: 10s
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} sees a node whose clock is more than a second ahead."
          description: "Deadlines and tokens end too early or too late; touchline nodes says which clock it is."
      - alert: BackupTooOld
        expr: touchline_backup_age_seconds > 2 * (touchline_backup_interval_seconds > 0)
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The last good backup that {{ $labels.instance }} knows is {{ $value | humanizeDuration }} old."
          description: "The log of the node says why there is no newer one; touchline backup verify reads those that are there."
      - alert: CertificateExpires
        expr: touchline_troubles{trouble="certificate"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "A certificate of {{ $labels.instance }} expires within two weeks, or has expired."
          description: "touchline nodes says which file it is. Replace it and send the node SIGHUP."
  - name: league
    rules:
      - alert: DeadLetters
        expr: increase(touchline_dead_letters_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has set messages aside."
          description: "touchline dead-letters list shows them; the flow that each belongs to waits until it is retried or dropped."
      - alert: OverdueFlows
        expr: increase(touchline_overdue_flows_total[15m]) > 0
        labels: {severity: page}
        annotations:
          summary: "Flows on {{ $labels.instance }} are beyond their deadline."
          description: "touchline flows shows what each waits for."
      - alert: PartitionRestarts
        expr: increase(touchline_partition_restarts_total[10m]) > 2
        labels: {severity: page}
        annotations:
          summary: "Partitions on {{ $labels.instance }} fail again and again."
          description: "supervisors in touchline shell shows the failures."
      - alert: EntityRestarts
        expr: rate(touchline_entity_restarts_total[10m]) > 0.1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "Entities on {{ $labels.instance }} fail more often than once in ten seconds."
          description: "supervisors in touchline shell shows the failures."
      - alert: MessagesNotAcknowledged
        expr: touchline_oldest_outbox_wait_seconds > 30
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "Messages of {{ $labels.instance }} have waited for {{ $value | humanizeDuration }} to be acknowledged."
          description: "A partition has no leader, or a context does not handle what it gets: touchline partitions, touchline flows."
      - alert: Overloaded
        expr: rate(touchline_overloaded_total[5m]) > 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} refuses commands because too much is under way."
          description: "More nodes share the partitions; touchline.limits.commands-in-flight bounds what is under way."
  - name: front
    rules:
      - alert: RequestsFail
        expr: >-
          sum by (instance) (rate(touchline_front_requests_total{status=~"5.."}[5m]))
          / sum by (instance) (rate(touchline_front_requests_total[5m])) > 0.01
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.instance }} fail."
          description: "The log of the node and the operations in touchline_front_requests_total say which."
      - alert: RequestsSlow
        expr: >-
          histogram_quantile(0.99, sum by (instance, le)
          (rate(touchline_front_request_duration_seconds_bucket{operation!~"token.issue|account.*|events.follow"}[5m]))) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "One of a hundred requests to {{ $labels.instance }} takes longer than a second."
          description: "Leaders far away, slow disks or too few nodes: touchline nodes."
      - alert: BreakerOpen
        expr: touchline_front_breaker_state > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not ask the context {{ $labels.context }} any more, which does not answer."
          description: "Its partitions have no leader, or it hangs: touchline partitions."
      - alert: ConnectionsTurnedAway
        expr: increase(touchline_front_connections_turned_away_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no room for connections."
          description: "front.limits.connections, or more fronts."
      - alert: StreamsTurnedAway
        expr: increase(touchline_front_streams_turned_away_total[5m]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no room for streams of live events."
          description: "front.limits.streams, or more fronts; a single account may have front.limits.streams-per-caller."
      - alert: EventsCannotBeRead
        expr: rate(touchline_front_stream_looks_failed_total[5m]) > 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot read what the league commits, and its streams show nothing new."
          description: "touchline nodes and touchline partitions show where it is stuck."
