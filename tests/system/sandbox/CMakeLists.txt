# Backups that are opened in a simulated cluster, with real clients.
touchline_node_test(league_sandbox_test league_sandbox_test.mjs LABELS cluster)
touchline_node_test(application_sandbox_test application_sandbox_test.mjs NEEDS booking booking_next_release LABELS cluster)
