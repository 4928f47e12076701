# Rules, tables and fixture lists.
touchline_tests(league_rules_tests
  PREFIX league_
  TESTS fixture_list_test official_tables_test rules_test season_rules_test table_test
  LINKS touchline_league
  LABELS league)

# Ties, deciders, points and splits in a played season.
touchline_test(tables_test SOURCES tables_test.cpp LINKS touchline_installed_league)
