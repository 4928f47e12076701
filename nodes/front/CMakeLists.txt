# nodes/front/: the league over HTTP. Boost.Beast, which takes long to compile, is known to http_reading and http_server alone.

# The page is within the program. Without gzip and esbuild it is served as it is.
set(page_folder ${CMAKE_CURRENT_SOURCE_DIR}/page)
file(GLOB_RECURSE page_files RELATIVE ${page_folder} CONFIGURE_DEPENDS ${page_folder}/*)
list(TRANSFORM page_files PREPEND ${page_folder}/ OUTPUT_VARIABLE page_sources)
find_program(TOUCHLINE_GZIP gzip)
find_program(TOUCHLINE_ESBUILD esbuild)
set(page_content ${CMAKE_CURRENT_BINARY_DIR}/page_content.cpp)
add_custom_command(
  OUTPUT ${page_content}
  COMMAND ${CMAKE_COMMAND} -D FOLDER=${page_folder} -D OUTPUT=${page_content} -D "FILES=${page_files}"
    -D "ESBUILD=$<$<BOOL:${TOUCHLINE_ESBUILD}>:${TOUCHLINE_ESBUILD}>"
    -D "GZIP=$<$<BOOL:${TOUCHLINE_GZIP}>:${TOUCHLINE_GZIP}>" -P ${PROJECT_SOURCE_DIR}/cmake/embed_page.cmake
  DEPENDS ${page_sources} ${PROJECT_SOURCE_DIR}/cmake/embed_page.cmake ${PROJECT_SOURCE_DIR}/cmake/pack_page.cmake
  COMMENT "The front's page" VERBATIM)

# What the catalogue's fields are, in the words of its .proto files.
list(TRANSFORM touchline_subjects REPLACE "(.+)" "messages/\\1.proto" OUTPUT_VARIABLE protos)
list(TRANSFORM protos PREPEND ${PROJECT_SOURCE_DIR}/ OUTPUT_VARIABLE proto_files)
set(field_texts ${CMAKE_CURRENT_BINARY_DIR}/written_texts.cpp)
add_executable(field_texts_generator field_texts_generator.cpp)
target_link_libraries(field_texts_generator PRIVATE protobuf::libprotobuf touchline_warnings)
touchline_precompiled(field_texts_generator protobuf)
add_custom_command(
  OUTPUT ${field_texts}
  COMMAND protobuf::protoc -I${PROJECT_SOURCE_DIR} --include_imports --include_source_info
    --descriptor_set_out=${field_texts}.descriptors ${protos}
  COMMAND field_texts_generator ${field_texts}.descriptors ${field_texts}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
  DEPENDS field_texts_generator ${proto_files}
  COMMENT "The catalogue's fields in words" VERBATIM)

touchline_room(front HEADERS actor OPTIMIZED little
  SOURCES
    account_list.cpp
    answer_schemas.cpp
    async_client.cpp
    chunked_body.cpp
    circuit_breaker.cpp
    entity_tag.cpp
    event_cursor.cpp
    event_hub.cpp
    field_texts.cpp
    flow_resource.cpp
    front.cpp
    front_configuration.cpp
    front_metrics.cpp
    front_role.cpp
    gatekeeper.cpp
    guarded_client.cpp
    kept_texts.cpp
    league_list.cpp
    league_text.cpp
    network_list.cpp
    openapi.cpp
    packed_text.cpp
    page_files.cpp
    page_head.cpp
    percent_encoding.cpp
    positions.cpp
    problem.cpp
    publications.cpp
    rate_limiter.cpp
    renderings.cpp
    request_trace.cpp
    route_table.cpp
    shown_leagues.cpp
    worker.cpp
    written_records.cpp
    cluster_resource.cpp
    credentials.cpp
    event_request.cpp
    first_account.cpp
    fixture_draft.cpp
    front_service.cpp
    mail_links.cpp
    minutes_resource.cpp
    operation_response.cpp
    reading_links.cpp
    season_history.cpp
    season_import.cpp
    changes_resource.cpp
  ALONE
    http_reading.cpp
    http_server.cpp
    message_body.cpp
    ${field_texts}
    ${page_content}
  LINKS touchline_mail)
