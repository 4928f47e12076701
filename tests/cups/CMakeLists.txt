touchline_tests(cup_rule_tests
  TESTS bracket_test cup_test tie_test
  LINKS touchline_installed_league)
