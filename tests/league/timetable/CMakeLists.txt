# Fixture lists that follow scheduling rules.
touchline_tests(league_timetable_tests
  PREFIX league_
  TESTS club_wishes_test timetable_test wishes_test
  LINKS touchline_league
  LABELS league)
