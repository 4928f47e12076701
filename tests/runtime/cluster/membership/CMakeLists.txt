# Zones, pins, load, revisions, replicas that move, and the number of partitions.
touchline_tests(zone_tests TESTS zone_placement_test zone_safety_test zone_settings_test LINKS touchline_installed_league)
touchline_tests(pin_tests TESTS leader_pins_test load_balance_test partition_census_test LINKS touchline_installed_league)
touchline_test(map_revisions_test SOURCES map_revisions_test.cpp LINKS touchline_installed_league)

touchline_node_test(former_member_test former_member_test.mjs LABELS cluster)
touchline_node_test(load_moves_test load_moves_test.mjs)
touchline_node_test(node_removal_test node_removal_test.mjs LABELS cluster)
touchline_node_test(partition_change_test partition_change_test.mjs LABELS cluster)
touchline_node_test(partition_count_test partition_count_test.mjs LABELS cluster)
touchline_node_test(pin_shell_test pin_shell_test.mjs LABELS cluster)
touchline_node_test(pins_test pins_test.mjs)
touchline_node_test(pods_test pods_test.mjs LABELS cluster disk)
touchline_node_test(zones_test zones_test.mjs LABELS cluster)
