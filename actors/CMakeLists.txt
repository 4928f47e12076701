# actors/: the entity runtime, and one folder per context. A context's own Protobuf types (state and events) are private to
# it and lie in its folder.

add_library(touchline_context_protos INTERFACE)
foreach(context team_manager fixture_manager line_ups match_desk stats_manager sponsor_manager transfer_manager identity mail_manager operations site)
  touchline_protos(${context}_protos actors/${context} ${context})
  target_link_libraries(touchline_${context}_protos PUBLIC touchline_catalogue)
  target_link_libraries(touchline_context_protos INTERFACE touchline_${context}_protos)
endforeach()

touchline_room(actors HEADERS actor OPTIMIZED most BATCH 24
  SOURCES
    calendar.cpp
    scorers.cpp
    season_rules.cpp
    runtime/client.cpp
    runtime/clock.cpp
    runtime/command_check.cpp
    runtime/deadline_table.cpp
    runtime/entity.cpp
    runtime/entity_actor.cpp
    runtime/failure_history.cpp
    runtime/message_sender.cpp
    runtime/message_types.cpp
    runtime/node_failure.cpp
    runtime/outbox.cpp
    runtime/overdue_flows.cpp
    runtime/partition_actor.cpp
    runtime/partition_inspection.cpp
    runtime/restart_policy.cpp
    runtime/revision_gate.cpp
    runtime/runtime.cpp
    runtime/runtime_metrics.cpp
    runtime/span.cpp
    runtime/storage_refusal.cpp
    runtime/supervisor_actor.cpp
  LINKS touchline_storage touchline_messages touchline_league touchline_context_protos CAF::core
    PkgConfig::sodium spdlog::spdlog)

# Contexts know no actors, and each calls its own types `state` and `event`: the sources of one folder are compiled as one.
add_library(touchline_contexts OBJECT
  contexts.cpp
  fixture_manager/desk_news.cpp
  fixture_manager/fixture_changes.cpp
  fixture_manager/fixture_manager.cpp
  fixture_manager/imported_rules.cpp
  fixture_manager/imports.cpp
  fixture_manager/league_decisions.cpp
  fixture_manager/play_offs.cpp
  fixture_manager/pyramid.cpp
  fixture_manager/pyramid_plan.cpp
  fixture_manager/requests.cpp
  fixture_manager/results.cpp
  fixture_manager/season_changes.cpp
  fixture_manager/season_course.cpp
  fixture_manager/season_end.cpp
  fixture_manager/succession.cpp
  fixture_manager/undo.cpp
  identity/account_mail.cpp
  identity/identity.cpp
  line_ups/line_ups.cpp
  match_desk/match_desk.cpp
  match_desk/referees.cpp
  match_desk/reports.cpp
  match_desk/season_wait.cpp
  match_desk/sheets.cpp
  match_desk/suspensions.cpp
  mail_manager/mail_manager.cpp
  operations/operations.cpp
  site/crest_image.cpp
  site/site.cpp
  sponsor_manager/sponsor_manager.cpp
  stats_manager/stats_manager.cpp
  team_manager/league_reservations.cpp
  team_manager/ledger.cpp
  team_manager/squad.cpp
  team_manager/squad_rules.cpp
  team_manager/team.cpp
  team_manager/team_aliases.cpp
  team_manager/team_squad.cpp
  team_manager/team_transfers.cpp
  team_manager/team_manager.cpp
  transfer_manager/transfer_manager.cpp
  transfer_manager/transfer_saga.cpp)
target_link_libraries(touchline_contexts PRIVATE touchline_messages touchline_league touchline_context_protos PkgConfig::sodium
  touchline_warnings)
touchline_precompiled(touchline_contexts protobuf)
touchline_optimized(touchline_contexts little)
target_sources(touchline_actors PRIVATE $<TARGET_OBJECTS:touchline_contexts>)
set_target_properties(touchline_contexts PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
get_target_property(context_sources touchline_contexts SOURCES)
foreach(source IN LISTS context_sources)
  cmake_path(GET source PARENT_PATH context)
  set_source_files_properties(${source} PROPERTIES UNITY_GROUP "${context}")
endforeach()
# Two folders have a second kind of entity.
set_source_files_properties(fixture_manager/pyramid.cpp fixture_manager/pyramid_plan.cpp PROPERTIES UNITY_GROUP pyramid)
set_source_files_properties(team_manager/league_reservations.cpp team_manager/team_aliases.cpp team_manager/team_manager.cpp
  PROPERTIES UNITY_GROUP team_list)
