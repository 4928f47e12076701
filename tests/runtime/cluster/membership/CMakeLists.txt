# Clusters that grow and span zones.

# Zones.
touchline_tests(zone_tests TESTS zone_placement_test zone_safety_test zone_settings_test LINKS touchline_installed_league)
touchline_node_test(zones_test growth/zones_test.mjs LABELS cluster)
touchline_busy_tests(zones_test)
touchline_node_test(zones_page_test growth/zones_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster page)

# Replicas that move.
touchline_node_test(former_member_test growth/former_member_test.mjs LABELS cluster)
touchline_node_test(node_removal_test growth/node_removal_test.mjs LABELS cluster)

# The number of partitions.
touchline_node_test(partition_count_test growth/partition_count_test.mjs LABELS cluster)
touchline_node_test(partition_change_test growth/partition_change_test.mjs LABELS cluster)
