#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// Days as people write them: "5 September 2026", "Sat 5 Sept", "2026-09-05", "05/09/2026" with the
/// day first, "5, 12 and 19 September", "20 December to 9 January", "September", "Easter", "after
/// 10 April". A day without a year is the first such day from `start` on. Errors are sentences.
tl::expected<std::vector<day_range>, std::string> read_days(std::string_view text,
                                                            calendar_day start);

/// Weekdays with kick-off times: "Saturdays at three, Sunday 10:30". Without a time it is 15:00.
tl::expected<std::vector<playing_day>, std::string> read_playing_days(std::string_view text);

/// "15:00", "3pm", "three": minutes after midnight. An hour from 1 to 8 without more is in the
/// afternoon.
std::optional<std::uint32_t> read_time(std::string_view text);

/// A number in digits or as a word up to twenty; "once" and "twice" too.
std::optional<std::uint32_t> read_number(std::string_view text);

/// "Sat 5 September 2026".
std::string day_text(calendar_day day);

/// "2026-09-05", and "15:00".
std::string date_text(calendar_day day);
std::string time_text(std::uint32_t minutes);

/// Lower case, without spaces at the ends and with single ones within; dashes of all lengths as
/// "-".
std::string plain(std::string_view text);

} // namespace touchline::timetable
