# The rules of football, pure: no CAF, no LMDB, no I/O, no clock.
touchline_batch(hot names/team_names)
touchline_batch(hot rules simulation names cups)
touchline_batch(hot forecast)
touchline_batch(hot scheduling)
# The scheduler's search, apart from reading wishes and writing drafts.
touchline_batch(warm timetable/contradiction timetable/day_check timetable/draft_text timetable/holidays timetable/kept_list
  timetable/recurring_days timetable/robinx timetable/season_calendar timetable/season_draft timetable/spoken_dates
  timetable/wish_lines timetable/wish_reader timetable/wish_rules)
touchline_batch(hot timetable)
touchline_batch(warm files files/checks)
touchline_batch(warm files/tables files/dates)

# The import's words and profiles are part of the program.
file(GLOB_RECURSE import_data CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/data/imports/*.jsonc)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${import_data})
set(import_texts "")
foreach(file IN LISTS import_data)
  file(READ ${file} text)
  string(APPEND import_texts "R\"jsonc(${text})jsonc\",\n")
endforeach()
file(CONFIGURE OUTPUT import_data_files.cpp @ONLY CONTENT [[
// Made of data/imports by league/CMakeLists.txt.
#include "league/files/vocabulary.hpp"
std::span<const std::string_view> touchline::league::import_data_files() {
  static constexpr std::string_view texts[] = {@import_texts@};
  return texts;
}
]])

# The server and the page have one table of the currencies' decimals.
set(decimals_table ${PROJECT_SOURCE_DIR}/web/shared/currency_decimals.js)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${decimals_table})
file(STRINGS ${decimals_table} decimals REGEX "^  [A-Z][A-Z][A-Z]: [0-4],?$")
if(NOT decimals)
  message(FATAL_ERROR "${decimals_table} must have a line such as \"  JPY: 0,\" for each currency.")
endif()
list(TRANSFORM decimals REPLACE "^  (...): (.),?$" "{\"\\1\", \\2}")
list(JOIN decimals ", " decimals)
file(CONFIGURE OUTPUT currency_decimals.cpp @ONLY CONTENT [[
// Made of web/shared/currency_decimals.js by league/CMakeLists.txt.
#include "league/files/formats/currency.hpp"
int touchline::league::currency_decimals(std::string_view currency) {
  static constexpr struct { std::string_view code; int decimals; } table[] = {@decimals@};
  for (const auto& row : table)
    if (row.code == currency)
      return row.decimals;
  return 2;
}
]])

touchline_library(league HEADERS standard LEVEL warm
  GENERATED ${CMAKE_CURRENT_BINARY_DIR}/import_data_files.cpp ${CMAKE_CURRENT_BINARY_DIR}/currency_decimals.cpp
  LINKS touchline_text tl::expected nlohmann_json::nlohmann_json pugixml::pugixml PkgConfig::icu PkgConfig::libzip PkgConfig::libxml2
    ${TOUCHLINE_CSV_LIBRARY})
