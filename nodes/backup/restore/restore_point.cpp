#include "nodes/backup/restore/restore_point.hpp"

#include "nodes/backup/backup_dates.hpp"
#include "nodes/backup/merged_backups.hpp"
#include "nodes/records/flow_text.hpp"
#include "storage/streams/record_facts.hpp"
#include "touchline/time.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace touchline::nodes {

namespace {

/// Looks for records that may be on either side of a moment. A restore takes each entity's records
/// up to the first that is certainly later.
class unclear_records {
public:
  explicit unclear_records(const restore_point& point)
    : moment_ms_{point.moment_ms},
      until_ms_{point.used.back().until_ms} {
    for (const auto& x : point.used)
      if (x.until_ms <= moment_ms_)
        after_ms_ = x.until_ms;
  }

  /// An entity that is not wanted only shows when the clock was trusted.
  tl::expected<void, std::string> read_entity(league_records& from, const std::string& address,
                                              bool is_wanted) {
    entity at{.address = address, .is_done = !is_wanted};
    for (BackupEntity part;;) {
      const auto more = from.next_records(part);
      if (!more)
        return tl::unexpected{more.error()};
      if (!*more)
        break;
      // The ending record decides, if it is there.
      if (part.has_deleted_ms() && part.first() != at.position)
        add(at, written_period(part, part.deleted_ms()), part.deleted_ms(), true);
      for (const auto& bytes : part.record()) {
        const auto facts = storage::facts_of(bytes);
        if (!part.has_written())
          note_doubt(at, facts);
        add(at, written_period(part, facts.handled_ms), facts.handled_ms, facts.ends_entity);
      }
      at.position = part.last();
    }
    leave_unclear(at);
    return {};
  }

  /// The address of an entity that has such a record; empty if there is none.
  std::string example() const {
    if (!on_both_sides_.empty())
      return on_both_sides_;
    // A clock that came to be trusted has skipped that time. One that was corrected has used it.
    if (is_future_dated(trusted_before_ms_, skipped_from_ms_)
        || is_future_dated(skipped_until_ms_, trusted_after_ms_))
      return skipping_;
    // A wrong clock still runs, so the records that it dated no later are from before, too.
    return is_future_dated(unclear_date_ms_, settled_date_ms_) ? unclear_ : std::string{};
  }

private:
  struct entity {
    std::string_view address;
    std::uint64_t position = 0;
    /// When the last record that is certainly restored was written.
    std::int64_t restored_ms = 0;
    /// The latest date of the records after that one which may be from before the moment.
    std::optional<std::int64_t> unclear_date_ms = {};
    bool is_past_moment = false;
    bool is_done = false;
  };

  void add(entity& at, const BackupPeriod& written, std::int64_t date_ms, bool ends_entity) {
    if (at.is_done)
      return;
    at.is_past_moment = at.is_past_moment || written.from_ms() > moment_ms_;
    const auto is_before = written.until_ms() <= moment_ms_;
    if (at.is_past_moment) {
      // A date that is even earlier than the restored records is wrong itself.
      if (is_before && !is_future_dated(std::max(at.restored_ms, after_ms_), written.until_ms()))
        on_both_sides_ = at.address;
    } else if (is_before) {
      settled_date_ms_ = std::max(settled_date_ms_, at.unclear_date_ms.value_or(0));
      at.unclear_date_ms.reset();
      at.restored_ms = std::max<std::int64_t>(at.restored_ms, written.from_ms());
    } else {
      at.unclear_date_ms = std::max(at.unclear_date_ms.value_or(0), date_ms);
    }
    // What follows a deletion was loaded, and has the dates of its file.
    if (ends_entity) {
      leave_unclear(at);
      at.is_done = at.is_past_moment;
    }
  }

  /// A doubted date is possible if the clock was wrong by less than the time between two backups.
  void note_doubt(const entity& at, const storage::record_facts& x) {
    const auto date_ms = x.handled_ms;
    if (x.ahead_ms == 0 && x.behind_ms == 0) {
      if (date_ms <= moment_ms_)
        trusted_before_ms_ = std::max(trusted_before_ms_, date_ms);
      else
        trusted_after_ms_ = std::min(trusted_after_ms_, date_ms);
    } else if (at.is_done) {
      return;
    } else if (date_ms > moment_ms_ && date_ms - x.ahead_ms <= moment_ms_) {
      skipped_from_ms_ = std::min(skipped_from_ms_, date_ms - x.ahead_ms);
      skipped_until_ms_ = std::max(skipped_until_ms_, date_ms);
      skipping_ = at.address;
    } else if (const auto latest_ms = date_ms + x.behind_ms;
               !at.is_past_moment && date_ms <= moment_ms_ && latest_ms > moment_ms_
               && latest_ms <= until_ms_) {
      on_both_sides_ = at.address;
    }
  }

  void leave_unclear(entity& at) {
    if (const auto date_ms = std::exchange(at.unclear_date_ms, {}); date_ms > unclear_date_ms_) {
      unclear_date_ms_ = date_ms.value_or(0);
      unclear_ = at.address;
    }
  }

  std::int64_t moment_ms_;
  /// The times of the backups on either side of the moment; 0 for none.
  std::int64_t after_ms_ = 0;
  std::int64_t until_ms_;
  /// An entity whose records are dated as if they came both before and after the moment.
  std::string on_both_sides_;
  /// The time around the moment that a doubted clock jumped over, and an entity that shows it.
  std::int64_t skipped_from_ms_ = std::numeric_limits<std::int64_t>::max();
  std::int64_t skipped_until_ms_ = 0;
  std::string skipping_;
  /// The dates nearest to the moment that were not doubted.
  std::int64_t trusted_before_ms_ = 0;
  std::int64_t trusted_after_ms_ = std::numeric_limits<std::int64_t>::max();
  /// The latest wrong date of a record that a later record shows to be from before the moment.
  std::int64_t settled_date_ms_ = 0;
  /// The latest wrong date for which nothing shows that, and its entity.
  std::int64_t unclear_date_ms_ = 0;
  std::string unclear_;
};

/// A later backup that a clock dated as if it covered the point. That clock is taken to have been
/// behind, but the earlier one may have been ahead instead.
const stored_backup* find_rival(const restore_point& point,
                                const std::vector<stored_backup>& series) {
  for (auto i = point.used.size(); i < series.size(); ++i) {
    const auto date_ms = date_of(series[i].head);
    if (series[i].time_ms != date_ms && date_ms >= point.moment_ms
        && (date_ms < point.used.back().until_ms || date_of(series[i - 1].head) < point.moment_ms))
      return &series[i];
  }
  return nullptr;
}

std::string backup_text(const stored_backup& x) {
  return "backup " + std::to_string(x.head.number());
}

} // namespace

std::string restorable_times(const std::vector<stored_backup>& series) {
  const auto earliest_ms = earliest_restorable_ms(series);
  const auto last_ms = reached_ms(series);
  if (!last_ms || *last_ms < earliest_ms)
    return "You can restore only the newest backup, without --at.";
  return "You can restore to any time "
         + (earliest_ms == 0 ? "" : "from " + time_text(earliest_ms) + ' ') + "up to "
         + time_text(*last_ms) + " UTC.";
}

std::string wrong_date_text(const std::vector<stored_backup>& series) {
  const auto& newest = series.back();
  if (newest.time_ms)
    return {};
  return "The date of " + backup_text(newest) + ", " + time_text(date_of(newest.head)) + " UTC, is "
         + (date_of(newest.head) < newest.after_ms ? "too early" : "in the future")
         + ", so the time that it covers is unknown. Check the clocks of this machine and of the "
           "cluster, and make a new backup. A restore without --at still restores all records.";
}

tl::expected<restore_point, std::string> find_restore_point(const backup_series& series,
                                                            const std::string& place,
                                                            std::optional<std::int64_t> moment_ms) {
  const auto& all = series.usable;
  const auto last_ms = reached_ms(all);
  const auto is_reached = moment_ms && last_ms && *moment_ms <= *last_ms;
  // An older state is never restored in place of the one that was asked for.
  if (!is_reached && !series.problem.empty())
    return tl::unexpected{series.problem};
  if (!moment_ms) {
    const auto& newest = all.back();
    return restore_point{newest.until_ms,
                         newest.time_ms ? time_text(newest.until_ms) + " UTC"
                                        : backup_text(newest) + ", whose date is wrong",
                         all};
  }
  if (!is_reached && !all.back().time_ms)
    return tl::unexpected{"The backups in " + place + " may not reach " + time_text(*moment_ms)
                          + " UTC. " + wrong_date_text(all)};
  if (!is_reached)
    return tl::unexpected{"The backups in " + place + " end at " + time_text(all.back().until_ms)
                          + " UTC, so they cannot be restored to " + time_text(*moment_ms) + "."};
  if (const auto earliest_ms = earliest_restorable_ms(all);
      earliest_ms != 0 && *moment_ms < earliest_ms)
    return tl::unexpected{"The backups of " + time_text(*moment_ms) + " UTC in " + place
                          + " have expired. " + restorable_times(all)};
  restore_point out{*moment_ms, time_text(*moment_ms) + " UTC", backups_until(all, *moment_ms)};
  out.letters_of += static_cast<std::size_t>(
    std::ranges::count_if(out.used, [&out](const auto& x) { return x.until_ms > out.moment_ms; }));
  return out;
}

tl::expected<std::string, std::string> find_unclear_dates(
  const restore_point& point, const std::vector<stored_backup>& series, const optional_key& key,
  const std::function<bool(std::string_view)>& wanted, const std::function<bool()>& stop) {
  if (const auto* rival = find_rival(point, series))
    return "The clock was set back before " + backup_text(*rival) + ", so it showed " + point.text
           + " twice.";
  if (point.used.back().until_ms <= point.moment_ms)
    return std::string{};
  const auto from = merged_backups::open(point.used, backup_section::records, key);
  if (!from)
    return tl::unexpected{from.error()};
  unclear_records found{point};
  for (std::string address;;) {
    if (stop())
      return tl::unexpected{std::string{"The restore was stopped."}};
    const auto more = (*from)->next_entity(address);
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      break;
    if (const auto read = found.read_entity(**from, address, !wanted || wanted(address)); !read)
      return tl::unexpected{read.error()};
  }
  auto example = found.example();
  if (example.empty())
    return example;
  return "A wrong clock dated some records, for example of " + example
         + ", so they may be from before or after " + point.text + '.';
}

} // namespace touchline::nodes
