# Backups and restores, in folders and in buckets.
touchline_tests(backup_tests
  TESTS backup_test bucket_test cluster_backup_test league_rebuild_test
  LINKS touchline_real_cluster touchline_installed_league
  NEEDS touchline
  LABELS cluster
  TIMEOUT 600)

# Where backups and data are kept: buckets that fail, permissions and owners, and the files of released versions.
touchline_tests(backup_storage_tests
  TESTS bank_backup_test bucket_faults_test deleted_entities_test private_data_test small_backups_test stored_backups_test
    wrong_dates_test
  APART backup_owner_test
  LINKS touchline_real_cluster touchline_installed_league
  NEEDS bank touchline
  LABELS cluster
  TIMEOUT 600)

touchline_node_test(backup_clock_test backup_clock_test.mjs LABELS cluster)
touchline_node_test(restored_credentials_test restored_credentials_test.mjs)
# The stored cluster has fixed ports, and other tests start it too.
set_tests_properties(stored_backups_test PROPERTIES RESOURCE_LOCK stored_cluster_ports)
