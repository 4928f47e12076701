// Today's date where a league plays.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::actors {

/// The date at a time, in milliseconds since 1970, in an IANA time zone such as Europe/London. The
/// date is in UTC if the zone is empty or unknown.
std::chrono::sys_days local_day(int64_t time_ms, std::string_view time_zone);

/// The same as "YYYY-MM-DD". With the time of a message's header, this is "today" for `decide`.
std::string local_date(int64_t time_ms, std::string_view time_zone);

/// When a day begins in a time zone, in milliseconds since 1970.
int64_t start_of_day_ms(std::chrono::sys_days day, std::string_view time_zone);

/// The date of a time in a time zone. If that is empty, the date where the day begins first.
std::string latest_day(int64_t time_ms, std::string_view time_zone);

} // namespace touchline::actors
