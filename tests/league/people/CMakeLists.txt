# People in a league: identity, accounts, export, erasure and retention.
touchline_test(retention_test SOURCES retention_test.cpp LINKS touchline_installed_league)

touchline_node_test(account_deletion_test account_deletion_test.mjs LABELS api)
touchline_node_test(erasure_caches_test erasure_caches_test.mjs LABELS api)
touchline_node_test(joining_test joining_test.mjs LABELS api)
touchline_node_test(mentions_test mentions_test.mjs LABELS cluster)
touchline_node_test(office_erasure_test office_erasure_test.mjs)
touchline_node_test(people_following_test following_test.mjs LABELS cluster)
touchline_node_test(people_identity_test identity_test.mjs LABELS cluster)
touchline_node_test(people_own_players_test own_players_test.mjs LABELS cluster)
touchline_node_test(people_shown_names_test shown_names_test.mjs LABELS cluster)
touchline_node_test(people_withdrawals_test withdrawals_test.mjs LABELS cluster)
touchline_node_test(person_routes_test person_routes_test.mjs)
