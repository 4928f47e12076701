#include "actors/league/local_date.hpp"

#include "actors/league/calendar.hpp"

#include <date/tz.h>

#include <stdexcept>

namespace touchline::actors {

namespace {

std::chrono::seconds offset_from_utc(std::chrono::sys_seconds time, std::string_view time_zone) {
  if (time_zone.empty())
    return {};
  try {
    return date::locate_zone(time_zone)->get_info(time).offset;
  } catch (const std::runtime_error&) {
    return {};
  }
}

} // namespace

std::chrono::sys_days local_day(int64_t time_ms, std::string_view time_zone) {
  using namespace std::chrono;
  const sys_seconds time{floor<seconds>(milliseconds{time_ms})};
  return floor<days>(time + offset_from_utc(time, time_zone));
}

std::string local_date(int64_t time_ms, std::string_view time_zone) {
  return to_text(std::chrono::year_month_day{local_day(time_ms, time_zone)});
}

int64_t start_of_day_ms(std::chrono::sys_days day, std::string_view time_zone) {
  const std::chrono::sys_seconds midnight{day};
  const auto estimate = midnight - offset_from_utc(midnight, time_zone);
  const auto start = midnight - offset_from_utc(estimate, time_zone);
  return std::chrono::milliseconds{start.time_since_epoch()}.count();
}

std::string latest_day(int64_t time_ms, std::string_view time_zone) {
  if (!time_zone.empty())
    return local_date(time_ms, time_zone);
  constexpr int64_t ahead_ms = int64_t{14} * 3'600'000;
  return day_of(time_ms + ahead_ms);
}

} // namespace touchline::actors
