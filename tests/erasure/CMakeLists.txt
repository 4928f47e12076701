# Erasure and encryption in the runtime.

# Finding people and rewriting records.
touchline_tests(erasure_tests TESTS person_matcher_test record_rewrite_test LINKS touchline_installed_league touchline_testing)

# Cleaning the nodes' files.

# Backups and tenants' files.

# Encryption at rest.

