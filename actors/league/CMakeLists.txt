# actors/: the league's contexts, one in each folder, with the Protobuf types of its state and events.
set(of_runtime "(^|/)(runtime|identity|operations|subscriptions)/")

file(GLOB protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS */*.proto)
list(FILTER protos EXCLUDE REGEX ${of_runtime})
touchline_protos(context_protos ${protos})
target_link_libraries(touchline_context_protos PUBLIC touchline_league_protos)

touchline_library(contexts HEADERS protobuf EXCEPT ${of_runtime}
  LINKS touchline_context_protos touchline_league_messages touchline_built_in_contexts touchline_league)
# Each kind of entity calls its own types `state` and `event`, and one folder has a second kind.
set_source_files_properties(team_manager/divisions.cpp team_manager/entered_cups.cpp team_manager/league_reservations.cpp team_manager/team_aliases.cpp team_manager/team_manager.cpp
  team_manager/youth_teams.cpp
  PROPERTIES UNITY_GROUP team_list)
