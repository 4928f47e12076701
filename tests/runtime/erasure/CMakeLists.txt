# Erasure and encryption in the runtime.

# Finding people and rewriting records.
touchline_tests(erasure_tests TESTS person_matcher_test record_rewrite_test LINKS touchline_installed_league touchline_testing)

# Cleaning the nodes' files.
touchline_tests(purge_tests TESTS node_purge_test store_purge_test LINKS touchline_installed_league touchline_erasure)
touchline_node_test(cluster_purge_test erasure/cluster_purge_test.mjs NEEDS /usr/bin/zstd LABELS cluster)
# The stored cluster has fixed ports, which another of these tests uses too.
touchline_busy_tests(cluster_purge_test)

# Backups and tenants' files.
touchline_tests(erased_backup_tests TESTS backup_series_erasure_test LINKS touchline_real_cluster touchline_installed_league
  NEEDS touchline LABELS cluster)
touchline_node_test(office_backups_test erasure/office_backups_test.mjs NEEDS /usr/bin/zstd LABELS cluster)

# Encryption at rest.
touchline_test(encrypted_store_test SOURCES encrypted_store_test.cpp LINKS touchline_storage APART encrypted_full_disk_test)
touchline_node_test(encryption_test erasure/encryption_test.mjs LABELS cluster)

