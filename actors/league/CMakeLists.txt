# actors/league/: the league's contexts, one in each folder, with the Protobuf types of its state and events.
file(GLOB protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS */*.proto)
list(TRANSFORM protos REPLACE "/[^/]+$" "" OUTPUT_VARIABLE others)
list(REMOVE_DUPLICATES others)
set(playing ${others})
list(FILTER playing INCLUDE REGEX "/(fixture|sponsor|stats|team|transfer)_manager$")
list(REMOVE_ITEM others ${playing})
touchline_batch(hot ${playing})
touchline_batch(warm ${others})
touchline_protos(context_protos ${protos})
target_link_libraries(touchline_context_protos PUBLIC touchline_league_protos)

touchline_batch(cold decisions)
touchline_batch(hot . compatibility cups)
touchline_batch(hot fixture_manager/fixture_manager fixture_manager/desk_news fixture_manager/fair_play fixture_manager/meetings
  fixture_manager/results fixture_manager/season_course fixture_manager/season_room fixture_manager/stored_fixture_manager)
# Each kind of entity calls its own types `state` and `event`, and team_manager has a second kind.
touchline_batch(warm team_manager/divisions team_manager/entered_cups team_manager/league_reservations team_manager/team_aliases
  team_manager/alert_switch team_manager/team_manager team_manager/youth_teams)
foreach(context sponsor_manager stats_manager team_manager transfer_manager)
  touchline_batch(hot ${context})
endforeach()
touchline_library(contexts HEADERS context LEVEL warm
  LINKS touchline_context_protos touchline_league_messages touchline_built_in_contexts touchline_league)
target_link_libraries(touchline_contexts PRIVATE date::date-tz)
