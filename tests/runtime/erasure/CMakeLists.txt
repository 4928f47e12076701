# Finding people, rewriting records, and purging the nodes' files.
touchline_tests(erasure_tests TESTS node_purge_test person_matcher_test record_rewrite_test store_purge_test
  LINKS touchline_installed_league touchline_erasure touchline_testing)

# Erasure in backups.
touchline_tests(erased_backup_tests TESTS backup_series_erasure_test LINKS touchline_real_cluster touchline_installed_league
  NEEDS touchline LABELS cluster)

# Encryption at rest.
touchline_test(encrypted_store_test SOURCES encrypted_store_test.cpp LINKS touchline_storage APART encrypted_full_disk_test LABELS disk)

touchline_node_test(cluster_purge_test cluster_purge_test.mjs NEEDS /usr/bin/zstd LABELS cluster)
touchline_node_test(encryption_test encryption_test.mjs LABELS cluster)
touchline_node_test(office_backups_test office_backups_test.mjs NEEDS /usr/bin/zstd LABELS cluster)
# The stored cluster has fixed ports, and other tests start it too.
set_tests_properties(cluster_purge_test PROPERTIES RESOURCE_LOCK stored_cluster_ports)
