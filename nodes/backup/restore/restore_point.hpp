// Whether a series of backups can be restored to a time, and which backups that takes.
#pragma once

#include "nodes/backup/backup_series.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

struct restore_point {
  /// For `rebuild_request::until_ms`.
  std::int64_t moment_ms = 0;
  /// For people: "2026-12-23 14:30:00.000 UTC", or the backup's number if its time is unknown.
  std::string text;
  std::vector<stored_backup> used;
  /// The number of backups, at the end of `used`, whose dead letters may have existed then.
  std::size_t letters_of = 1;
};

/// "You can restore to any time up to ...", for a series that is not empty.
std::string restorable_times(const std::vector<stored_backup>& series);

/// Says that the newest backup has a wrong date, and what to do; empty if its time is known.
std::string wrong_date_text(const std::vector<stored_backup>& series);

/// Without `moment_ms`, everything in the series. Fails if the time has expired, or if the series
/// is not known to have reached it. `place` is for messages.
tl::expected<restore_point, std::string> find_restore_point(const backup_series& series,
                                                            const std::string& place,
                                                            std::optional<std::int64_t> moment_ms);

/// Says why wrong dates leave it open which records are from before the point; empty if they do
/// not. It reads `point.used`, which must have been downloaded. `wanted` selects addresses, and may
/// be empty. `stop` is asked often, and ends it.
tl::expected<std::string, std::string> find_unclear_dates(
  const restore_point& point, const std::vector<stored_backup>& series, const optional_key& key,
  const std::function<bool(std::string_view)>& wanted, const std::function<bool()>& stop);

} // namespace touchline::nodes
