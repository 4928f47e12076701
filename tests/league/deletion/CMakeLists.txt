# Deleting entities, tenants and leagues.
touchline_test(entity_deletion_test SOURCES entity_deletion_test.cpp LINKS kit_messages touchline_testing)
touchline_node_test(league_deletion_test deletion/league_deletion_test.mjs LABELS api)
touchline_node_test(cluster_deletion_test deletion/cluster_deletion_test.mjs LABELS cluster)
touchline_node_test(deletion_page_test deletion/deletion_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
