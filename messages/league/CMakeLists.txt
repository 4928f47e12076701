# messages/league/: the league's catalogue, which is every .proto file below this folder, and who may send and see what.
file(GLOB_RECURSE protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS *.proto)
# The catalogue lists messages in the order of their files' names, whatever the folder.
list(TRANSFORM protos REPLACE "^.*/([^/]+)$" "\\1|\\0")
list(SORT protos)
list(TRANSFORM protos REPLACE "^.*[|]" "")
set(here messages/league)
touchline_batch(hot ${here} ${here}/matches/fixtures ${here}/competitions/tables)
touchline_batch(hot ${here}/clubs/teams ${here}/clubs/sponsors ${here}/clubs/transfers ${here}/administration/leagues)
touchline_batch(warm ${here}/competitions ${here}/clubs)
touchline_batch(warm ${here}/site ${here}/privacy/privacy_options)
touchline_batch(cold ${here}/administration ${here}/privacy)
touchline_protos(league_protos ${protos})
target_link_libraries(touchline_league_protos PUBLIC touchline_runtime_protos)

touchline_run_generator(table messages/league/league_messages ${PROJECT_SOURCE_DIR} ${touchline_generated} ${protos})
touchline_batch(hot . matches privacy)
touchline_library(league_messages HEADERS protobuf GENERATED ${table} LINKS touchline_league_protos touchline_runtime_messages)
