# messages/: the league's catalogue, which is every .proto file of this folder, and who may send and see what.
file(GLOB protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS *.proto)
touchline_protos(league_protos ${protos})
target_link_libraries(touchline_league_protos PUBLIC touchline_runtime_protos)

touchline_run_generator(table messages/league_messages ${PROJECT_SOURCE_DIR} ${touchline_generated} ${protos})
touchline_library(league_messages HEADERS protobuf EXCEPT ^runtime/ ALONE ${table}
  LINKS touchline_league_protos touchline_runtime_messages)
