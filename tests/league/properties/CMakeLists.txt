# Properties: random cases against models. Here each runs a few cases with the same seed every time, so that a failure is
# one of the change that is tested; tools/properties runs many with other seeds.

# touchline_properties(NAME CASES SIZE SOURCES ... LINKS ...): a suite of properties, of so many cases each that grow to
# RapidCheck's size SIZE.
function(touchline_properties name cases size)
  touchline_test(${name} LABELS properties ${ARGN})
  target_link_libraries(${name} PRIVATE rapidcheck)
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "RC_PARAMS=seed=7 max_success=${cases} max_size=${size}")
endfunction()

touchline_properties(league_property_test 20 30
  SOURCES command_messages.cpp league_model.cpp league_node.cpp league_property_test.cpp played_league.cpp script.cpp
    stored_streams.cpp
  LINKS touchline_installed_league)
touchline_properties(team_property_test 1000 100 SOURCES team_property_test.cpp LINKS touchline_installed_league)
touchline_properties(sponsor_property_test 1000 100 SOURCES sponsor_property_test.cpp LINKS touchline_installed_league)
touchline_properties(pyramid_property_test 500 100 SOURCES pyramid_property_test.cpp LINKS touchline_installed_league)
touchline_properties(season_property_test 300 60
  SOURCES ${PROJECT_SOURCE_DIR}/tests/support/league/season_model.cpp season_property_test.cpp
  LINKS touchline_installed_league)
touchline_properties(cup_property_test 300 100 SOURCES cup_property_test.cpp LINKS touchline_installed_league)
touchline_joined(league_property_test season_property_test)
