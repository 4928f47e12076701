#include "server/imports/local_times.hpp"

#include "league/files/dates/calendar_days.hpp"
#include "league/files/dates/written_day.hpp"
#include "server/shared/formats/kick_off.hpp"

#include <date/tz.h>

#include <chrono>
#include <set>

namespace touchline::server {

bool to_local_times(std::span<league::season_match> matches, std::string_view time_zone) {
  using namespace std::chrono;
  const auto* season_zone = find_zone(time_zone);
  std::set<const date::time_zone*> zones; // of the results
  auto is_complete = true;
  for (auto& x : matches) {
    const auto time = league::read_written_time(x.time);
    if ((!x.utc_offset && x.time_zone.empty()) || !x.date || !time)
      continue;
    const auto* from = find_zone(x.time_zone);
    const auto* to = season_zone != nullptr ? season_zone : from;
    if (to == nullptr || (!x.utc_offset && from == nullptr)) {
      is_complete = false;
      continue;
    }
    zones.insert(to);
    sys_seconds at = league::to_days(x.date) + hours{time->hour} + minutes{time->minute};
    // When the clocks change, the earlier offset holds (RFC 5545, 3.3.5).
    at -= x.utc_offset ? minutes{*x.utc_offset}
                       : from->get_info(date::local_seconds{at.time_since_epoch()}).first.offset;
    at += to->get_info(at).offset;
    const hh_mm_ss clock{at - floor<days>(at)};
    x.date = league::to_calendar_date(floor<days>(at));
    x.time = league::written_time{static_cast<int>(clock.hours().count()),
                                  static_cast<int>(clock.minutes().count()), std::nullopt}
               .to_string();
    x.utc_offset.reset();
    x.time_zone.clear();
  }
  return is_complete && zones.size() <= 1;
}

} // namespace touchline::server
