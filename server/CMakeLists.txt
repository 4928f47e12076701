# server/: the league's program. league_application.cpp assembles it from the contexts and these folders. Each folder may include only
# those before it here.
set(layers settings views history forecasts seasons imports simulation money mail alerts deletion exports pages people retention sign_up entries push effects routes demo shell commands)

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
file(GLOB row_protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS views/*.proto)
touchline_protos(view_protos ${row_protos})
target_link_libraries(touchline_view_protos PUBLIC touchline_context_protos touchline_erasure_protos)

touchline_batch(hot .)
touchline_batch(hot routes/league_hooks routes/league_services routes/access)
touchline_batch(hot simulation/drawn_result simulation/pyramid_model simulation/pyramid_player simulation/cup_player
  seasons/season_client seasons/season_messages simulation/simulated_seasons)
touchline_batch(hot views/league_structure routes/site/listed_league routes/site/league_directory routes/site/league_search)
touchline_batch(warm history/tenant_entries)
touchline_batch(warm imports imports/reports)
touchline_batch(warm imports/divisions imports/cups)
touchline_batch(warm routes/site pages)
touchline_batch(warm routes/seasons routes/history routes/quotas)
touchline_batch(warm routes routes/people)
touchline_batch(warm people exports)
touchline_batch(warm money routes/money)
touchline_batch(cold mail deletion retention sign_up effects)
touchline_batch(cold alerts)
touchline_batch(cold entries routes/entries)
touchline_batch(cold push routes/push)
touchline_batch(cold commands)
touchline_batch(cold shell demo settings)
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
