# server/: the league's program. league_application.cpp assembles it from the contexts and these folders. Each folder may include only
# those before it here.
set(layers settings history forecasts seasons imports simulation mail deletion exports pages people retention routes demo shell commands)

# The league's part of web/. nodes/front embeds the rest.
file(GLOB_RECURSE page_files RELATIVE ${PROJECT_SOURCE_DIR}/web CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/web/*)
list(FILTER page_files EXCLUDE REGEX "^(components|operator|vendor)/")
touchline_page(page_content FUNCTION league_page_files INDEX index.html PACKED FILES ${page_files})

touchline_library(server HEADERS actor EXCEPT ^main\\.cpp$ ALONE history/tenant_entries.cpp ${page_content}
  LINKS touchline_contexts touchline_command_line date::date-tz)
set_source_files_properties(league_application.cpp PROPERTIES COMPILE_DEFINITIONS TOUCHLINE_VERSION="${PROJECT_VERSION}")

add_executable(touchline main.cpp)
add_dependencies(touchline touchline_runtime_boundary)
target_link_libraries(touchline PRIVATE touchline_server touchline_allocator touchline_warnings)
# Its symbols are two thirds of it, and nothing reads them: whoever needs them builds the debug preset.
target_link_options(touchline PRIVATE $<$<CONFIG:Release>:-s>)
