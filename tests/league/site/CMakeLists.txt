# The routes behind the site for supporters, clubs and referees.
touchline_test(rule_caches_test SOURCES rule_caches_test.cpp LINKS touchline_installed_league)

touchline_node_test(age_limits_test age_limits_test.mjs LABELS api)
touchline_node_test(availability_test availability_test.mjs LABELS api)
touchline_node_test(club_reports_test club_reports_test.mjs LABELS api)
touchline_node_test(cluster_privacy_test cluster_privacy_test.mjs LABELS cluster api)
touchline_node_test(league_home_test home_test.mjs LABELS api)
touchline_node_test(notices_test notices_test.mjs LABELS api)
touchline_node_test(referee_reports_test referee_reports_test.mjs LABELS api)
touchline_node_test(team_link_test team_link_test.mjs LABELS api)
touchline_node_test(text_direction_test text_direction_test.mjs LABELS api)
touchline_node_test(published_results_test published_results_test.mjs LABELS api)
