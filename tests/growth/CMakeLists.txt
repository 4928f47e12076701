# Clusters that grow and span zones.

# Zones.
touchline_tests(zone_tests TESTS zone_placement_test zone_safety_test zone_settings_test LINKS touchline_installed_league)
touchline_node_test(zones_test growth/zones_test.mjs LABELS cluster)

# The number of partitions.
