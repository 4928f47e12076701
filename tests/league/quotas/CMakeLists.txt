# Quotas, usage and the suspension of leagues.
touchline_node_test(league_quotas_test quotas_test.mjs LABELS api)
touchline_node_test(league_suspension_test suspension_test.mjs LABELS api)
