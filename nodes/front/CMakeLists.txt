# nodes/front/: the league over HTTP. Boost.Beast, which takes long to compile, is known to http_reading and http_server alone.

# The page is within the program. Without gzip and esbuild it is served as it is.
set(page_folder ${PROJECT_SOURCE_DIR}/web)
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

touchline_library(front HEADERS actor OPTIMIZED little
  ALONE
    http/http_reading.cpp
    http/http_server.cpp
    api/message_body.cpp
    ${page_content}
  LINKS touchline_access)
