# The routes behind the site for supporters, clubs and referees.
touchline_node_test(age_limits_test age_limits_test.mjs LABELS api)
touchline_node_test(availability_test availability_test.mjs LABELS api)
touchline_node_test(club_reports_test club_reports_test.mjs LABELS api)
touchline_node_test(league_home_test home_test.mjs LABELS api)
touchline_node_test(notices_test notices_test.mjs LABELS api)
touchline_node_test(referee_reports_test referee_reports_test.mjs LABELS api)
