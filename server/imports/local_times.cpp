#include "server/imports/local_times.hpp"

#include "league/files/written_day.hpp"

#include <date/tz.h>

#include <chrono>
#include <stdexcept>

namespace touchline::nodes {

bool to_local_times(std::span<league::season_match> matches, std::string_view time_zone) {
  using namespace std::chrono;
  for (auto& x : matches) {
    const auto time = league::read_written_time(x.time);
    if (!x.utc_offset || !x.date || !time)
      continue;
    sys_seconds at = sys_days{year{x.date.year} / x.date.month / x.date.day} + hours{time->hour}
                     + minutes{time->minute - *x.utc_offset};
    try {
      at += date::locate_zone(time_zone)->get_info(at).offset;
    } catch (const std::runtime_error&) {
      return false;
    }
    const year_month_day local{floor<days>(at)};
    const hh_mm_ss clock{at - floor<days>(at)};
    x.date
      = {static_cast<int>(local.year()), static_cast<int>(static_cast<unsigned>(local.month())),
         static_cast<int>(static_cast<unsigned>(local.day()))};
    x.time = league::written_time{static_cast<int>(clock.hours().count()),
                                  static_cast<int>(clock.minutes().count()), std::nullopt}
               .to_string();
    x.utc_offset.reset();
  }
  return true;
}

} // namespace touchline::nodes
