# Reads with a stated consistency.

# Linearizable reads, checked from outside.
touchline_tests(linearizable_tests TESTS linearizable_request_test log_exporter_test
  LINKS touchline_real_cluster touchline_installed_league NEEDS touchline LABELS cluster)
touchline_node_test(register_check_test reads/register_check_test.mjs)
touchline_node_test(linearizability_test reads/linearizability_test.mjs LABELS cluster)
touchline_busy_tests(linearizability_test)
touchline_node_test(log_export_test reads/log_export_test.mjs LABELS cluster)

# Reads from replicas.
touchline_node_test(replica_reads_test reads/replica_reads_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster)
touchline_node_test(remote_replicas_test reads/remote_replicas_test.mjs LABELS cluster)
