# Reading bank statements, and matching their payments to clubs.
touchline_tests(league_bank_tests
  PREFIX league_
  TESTS bank_matching_test bank_statement_test
  LINKS touchline_league
  LABELS league)
