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
touchline_library(league HEADERS standard LEVEL warm
  LINKS touchline_text tl::expected nlohmann_json::nlohmann_json pugixml::pugixml PkgConfig::icu PkgConfig::libzip PkgConfig::libxml2
    ${TOUCHLINE_CSV_LIBRARY})
