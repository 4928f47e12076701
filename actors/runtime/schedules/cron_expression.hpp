// Cron expressions with five fields, and the instants at which they match in a time zone.
#pragma once

#include <tl/expected.hpp>

#include <bitset>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace date {
class time_zone;
}

namespace touchline::actors {

/// All times are milliseconds since 1970.
class cron_expression {
public:
  /// The error says what to correct. An expression that can never match is an error.
  static tl::expected<cron_expression, std::string> parse(std::string_view text,
                                                          const std::string& time_zone);

  /// The first run after a time. When the clocks change, a skipped time runs at the change and a
  /// repeated time runs once. An expression for every hour keeps its pace instead.
  int64_t next_after(int64_t time_ms) const;

  /// The last run up to `now_ms`, or `due_ms` if none is later than that.
  int64_t last_since(int64_t due_ms, int64_t now_ms) const;

  /// The zone's date and time, as "2027-03-28 06:00".
  std::string local_text(int64_t time_ms) const;

private:
  cron_expression() = default;

  bool matches_day(std::chrono::sys_days day) const;
  /// Both are local times.
  std::chrono::sys_seconds first_match(std::chrono::sys_seconds from) const;

  std::bitset<64> minutes_, hours_, days_, months_, weekdays_;
  /// Both day fields are restricted, so one of them is enough.
  bool takes_either_day_ = false;
  /// Null for UTC, which must work without zone files.
  const date::time_zone* zone_ = nullptr;
};

} // namespace touchline::actors
