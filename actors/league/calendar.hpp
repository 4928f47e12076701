// Days as the catalogue writes them.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::actors {

/// The last year that a date can name: years have four digits.
inline constexpr int max_year = 9'999;

/// The day "YYYY-MM-DD" of the proleptic Gregorian calendar; nothing when it is none.
std::optional<std::chrono::year_month_day> parse_date(std::string_view text);

/// The day of every year "MM-DD"; nothing when it is none, and for 02-29, which most years lack.
std::optional<std::chrono::month_day> parse_month_day(std::string_view text);

/// "YYYY-MM-DD". Requires a year of 0 to max_year.
std::string to_text(std::chrono::year_month_day date);

/// The day of a time in milliseconds since 1970, in UTC.
std::string day_of(int64_t time_ms);

/// Minutes after midnight of a kick-off time; nothing when the match has none.
std::optional<uint32_t> minutes_after_midnight(const std::string& time);

/// The date some days later, or earlier if `days` is negative. Empty if `date` is not a date.
std::string date_after_days(const std::string& date, int days);

} // namespace touchline::actors
