# server/: the league's program, with a folder for each feature. league_application.cpp and program/ assemble it. Each folder may
# include only those before it here, and layers_test lists the features that do. So may each folder of shared/.
set(layers shared quotas accounts mail money alerts deletion sign_up entries seasons decisions history league_data imports forecasts exports simulation site people retention push demo program)
set(shared_layers settings formats structure reads effects email gateway terminal)

# The league's part of web/. nodes/front embeds the rest.
file(GLOB_RECURSE page_files RELATIVE ${PROJECT_SOURCE_DIR}/web CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/*)
list(FILTER page_files EXCLUDE REGEX "^(components|operator|vendor)/")
touchline_page(page_content FUNCTION league_page_files INDEX index.html PACKED FILES ${page_files})

# The demo plays config/england.conf wherever the program is installed.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/config/england.conf)
file(READ ${PROJECT_SOURCE_DIR}/config/england.conf england_conf)
set(english_leagues ${CMAKE_CURRENT_BINARY_DIR}/english_leagues.cpp)
configure_file(demo/english_leagues.cpp.in ${english_leagues} @ONLY)

# The rows of the views.
file(GLOB_RECURSE row_protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS *.proto)
touchline_protos(view_protos ${row_protos})
target_link_libraries(touchline_view_protos PUBLIC touchline_context_protos touchline_erasure_protos)

touchline_batch(hot .)
touchline_batch(hot shared/structure/league_structure shared/gateway/listed_league shared/gateway/league_directory
  shared/gateway/league_table shared/gateway/search_index site/league_search)
touchline_batch(hot program/league_hooks shared/gateway)
touchline_batch(hot simulation/drawn_result simulation/pyramid_model simulation/pyramid_player simulation/cup_player
  shared/reads/season_client seasons/season_messages simulation/simulated_seasons)
touchline_batch(cold alerts shared/email/direct_mailer shared/email/league_sender shared/email/mail_metrics
  shared/email/smtp_connection shared/email/smtp_reply)
touchline_batch(cold exports/event_export forecasts/forecast_command history/audit/audit_command
  imports/requests/import_commands imports/requests/import_questions imports/requests/reading_options people/requests/mention_lines people/requests/person_commands
  people/requests/person_erase_command seasons/schedules/fixtures_command demo/demo_command program/league_commands
  program/league_help simulation/commands)
touchline_batch(cold history/minute_command seasons/cup_family seasons/league_family program/league_shell program/message_examples
  demo shared/settings)
touchline_batch(cold shared/effects mail deletion retention sign_up program/league_effects)
touchline_batch(cold entries)
touchline_batch(cold decisions)
touchline_batch(cold push)
touchline_batch(warm shared/formats shared/structure shared/reads shared/email shared/terminal quotas people/people_view)
touchline_batch(warm seasons seasons/schedules)
touchline_batch(warm history/tenant_entries)
touchline_batch(warm history history/audit history/compatibility)
touchline_batch(warm imports imports/compatibility imports/reports)
touchline_batch(warm imports/divisions imports/cups)
touchline_batch(warm site site/pages)
touchline_batch(warm history/queries imports/requests exports)
touchline_batch(warm accounts league_data people/requests program)
touchline_batch(warm people people/exports)
touchline_library(server HEADERS league LEVEL warm EXCEPT ^main\\.cpp$ GENERATED ${page_content} ${english_leagues}
  LINKS touchline_view_protos touchline_contexts touchline_command_line date::date-tz)
set_property(SOURCE ${CMAKE_CURRENT_BINARY_DIR}/Unity/unity_hot_server_top_cxx.cxx
  PROPERTY COMPILE_DEFINITIONS TOUCHLINE_VERSION="${PROJECT_VERSION}")

# What a program links to run the league.
touchline_hot_archive(touchline_hot_league touchline_league touchline_league_protos touchline_league_messages touchline_context_protos
  touchline_contexts touchline_server)
target_link_libraries(touchline_hot_league INTERFACE $<LINK_LIBRARY:WHOLE_ARCHIVE,touchline_hot_runtime> touchline_server)
add_library(touchline_whole_server INTERFACE)
target_link_libraries(touchline_whole_server INTERFACE $<LINK_LIBRARY:WHOLE_ARCHIVE,touchline_hot_league>)

add_executable(touchline main.cpp)
add_dependencies(touchline touchline_runtime_boundary)
target_link_libraries(touchline PRIVATE touchline_whole_server touchline_allocator touchline_warnings)
# Its symbols are two thirds of it, and nothing reads them: whoever needs them builds the debug preset.
target_link_options(touchline PRIVATE $<$<CONFIG:Release>:-s>)
