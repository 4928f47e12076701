# The models of simulated matches, squads and clubs.
touchline_tests(league_model_tests
  PREFIX league_
  TESTS club_fortunes_test counter_draw_test generator_test match_model_test squad_life_test
  LINKS touchline_league
  LABELS league)

# Simulated leagues on a node, and their audit.
touchline_tests(simulated_league_tests
  # The two kinds of helper both define small_pyramid, so their users are in different batches.
  BATCH 3
  TESTS pyramid_configuration_test pyramid_model_test simulated_pyramid_test audit_test minute_book_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  TIMEOUT 600)

# The program itself in the test kit's trial.
touchline_test(league_cluster_trial_test SOURCES cluster_trial_test.cpp LINKS Touchline::testing nlohmann_json::nlohmann_json LABELS league)
add_dependencies(league_cluster_trial_test touchline)
