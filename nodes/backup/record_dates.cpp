#include "nodes/backup/record_dates.hpp"

#include "storage/streams/stored_time.hpp"
#include "touchline/time.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace touchline::nodes {

void record_dates::add(BackupEntity part, const stored_backup& backup, const stored_backup* next,
                       std::deque<BackupEntity>& out) {
  if (part.has_deleted_ms()) {
    // An index has no tombstone's record.
    auto facts = storage::facts_of(part.tombstone());
    facts.handled_ms = storage::bounded_time(part.deleted_ms());
    // A backup also has the tombstones of entities that were deleted while it was being made.
    const auto is_later = facts.handled_ms > backup.head.moment_ms() && !part.has_written();
    if (!is_later || next)
      set_written(part, correct(part, facts, backup, is_later ? next->until_ms : backup.until_ms));
    out.push_back(std::move(part));
    return;
  }
  std::vector<std::optional<BackupPeriod>> periods;
  for (const auto& bytes : part.record())
    periods.push_back(correct(part, storage::facts_of(bytes), backup, backup.until_ms));
  if (!part.has_written() && std::ranges::none_of(periods, [](auto& x) { return x.has_value(); })) {
    out.push_back(std::move(part));
    return;
  }
  auto position = part.first();
  auto period = periods.begin();
  for (auto& bytes : *part.mutable_record()) {
    if (position == part.first() || !is_written_in(out.back(), *period)) {
      auto& begun = out.emplace_back();
      begun.set_address(part.address());
      begun.set_first(position);
      set_written(begun, *period);
    }
    out.back().set_last(position++);
    out.back().add_record(std::move(bytes));
    ++period;
  }
  if (periods.empty())
    out.push_back(std::move(part));
}

std::optional<BackupPeriod> record_dates::correct(const BackupEntity& part,
                                                  const storage::record_facts& x,
                                                  const stored_backup& backup,
                                                  std::int64_t until_ms) {
  // A merge has stored what the separate backups showed.
  auto out = part.has_written() && part.written().from_ms() <= until_ms
               ? period_of(part.written().from_ms(),
                           std::min<std::int64_t>(part.written().until_ms(), until_ms))
               : real_period(x, part.has_deleted_ms(), backup, until_ms);
  previous_ms_ = std::max<std::int64_t>(previous_ms_, out ? out->from_ms() : x.handled_ms);
  return out;
}

std::optional<BackupPeriod> record_dates::real_period(const storage::record_facts& x,
                                                      bool is_tombstone,
                                                      const stored_backup& backup,
                                                      std::int64_t until_ms) const {
  const auto date_ms = x.handled_ms;
  const auto from_ms = std::min(std::max(previous_ms_, backup.after_ms + 1), until_ms);
  // The time that the node trusted instead, if it doubted its clock and that time is possible.
  const auto shifted = [&](std::int64_t by_ms) -> std::optional<std::int64_t> {
    const auto time_ms = date_ms + by_ms;
    if (by_ms == 0 || is_future_dated(from_ms, time_ms) || is_future_dated(time_ms, until_ms))
      return std::nullopt;
    return std::clamp(time_ms, from_ms, until_ms);
  };
  if (date_ms > until_ms) {
    if (const auto time_ms = shifted(-x.ahead_ms))
      return period_of(*time_ms, *time_ms);
    if (is_future_dated(date_ms, until_ms))
      return period_of(from_ms, until_ms);
    return period_of(std::max(from_ms, date_ms - clock_tolerance_ms), until_ms);
  }
  if (!is_future_dated(from_ms, date_ms))
    return std::nullopt;
  if (const auto time_ms = shifted(x.behind_ms))
    return period_of(*time_ms, *time_ms);
  // Loaded records keep their old dates, but tombstones are never loaded.
  if (is_tombstone && is_future_dated(backup.after_ms, date_ms))
    return period_of(from_ms, until_ms);
  return std::nullopt;
}

} // namespace touchline::nodes
