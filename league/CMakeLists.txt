# The rules of football, pure: no CAF, no LMDB, no I/O, no clock.
touchline_library(league HEADERS standard
  ALONE
    team_names.cpp
  LINKS touchline_text tl::expected nlohmann_json::nlohmann_json pugixml::pugixml PkgConfig::icu PkgConfig::libzip PkgConfig::libxml2
    ${TOUCHLINE_CSV_LIBRARY})
