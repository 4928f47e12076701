# A team's departure, mergers and cancelled entries, with their previews and undos.
touchline_node_test(team_decisions_test team_decisions_test.mjs LABELS api)
