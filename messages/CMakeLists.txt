# messages/: the catalogue as data. The .proto files are the source; protoc makes the classes, and message_headers_generator
# makes the headers by which everything else knows them: messages/teams.hpp and its like, with numbers and CAF type ids.
set(subjects accounts fixtures forecasts imports mail match_desk match_sheets operations seasons site sponsors tables teams transfers
  values)
set(touchline_subjects ${subjects} PARENT_SCOPE)
touchline_protos(catalogue messages catalogue catalogue_options errors record ${subjects})

add_executable(message_headers_generator message_headers_generator.cpp)
target_link_libraries(message_headers_generator PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,touchline_catalogue> touchline_warnings)
touchline_precompiled(message_headers_generator protobuf)

set(generated ${CMAKE_BINARY_DIR}/generated)
list(TRANSFORM subjects REPLACE "(.+)" "${generated}/messages/\\1.hpp" OUTPUT_VARIABLE headers)
add_custom_command(
  OUTPUT ${headers} ${generated}/messages/catalogue_types.hpp
  COMMAND message_headers_generator ${generated}
  DEPENDS message_headers_generator
  COMMENT "The catalogue's messages, with their numbers and CAF type ids" VERBATIM)
add_custom_target(message_headers DEPENDS ${headers} ${generated}/messages/catalogue_types.hpp)

touchline_room(messages HEADERS protobuf OPTIMIZED most
  SOURCES
    account_name.cpp
    address_pattern.cpp
    amount_text.cpp
    catalogue.cpp
    catalogue_document.cpp
    codec.cpp
    disclosure.cpp
    error.cpp
    header.cpp
    mail_address.cpp
    people.cpp
    permissions.cpp
    publication.cpp
    redact.cpp
    revision.cpp
    text.cpp
    trace_context.cpp
    visibility.cpp
  ALONE
    message_table.cpp
  LINKS touchline_catalogue CAF::core PkgConfig::xxhash)
add_dependencies(touchline_messages message_headers)
