# Reads with a stated consistency.

# Linearizable reads, checked from outside.

# Reads from replicas.
touchline_node_test(replica_reads_test reads/replica_reads_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster)
touchline_node_test(remote_replicas_test reads/remote_replicas_test.mjs LABELS cluster)
