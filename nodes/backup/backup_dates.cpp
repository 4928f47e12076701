#include "nodes/backup/backup_dates.hpp"

#include "touchline/time.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>

namespace touchline::nodes {

namespace {

/// Finds the dates that are right. The present time takes part as the date of one more backup.
class date_order {
public:
  date_order(const std::vector<stored_backup>& series, std::int64_t now_ms) : series_{series} {
    for (const auto& x : series)
      dates_.push_back(date_of(x.head));
    dates_.push_back(now_ms + clock_tolerance_ms);
  }

  /// Their indexes, in order.
  std::vector<std::size_t> right_dates() {
    for (std::size_t next = 0; next < dates_.size();) {
      const auto kept = static_cast<std::size_t>(
        std::ranges::upper_bound(right_, dates_[next], {}, [this](auto i) { return dates_[i]; })
        - right_.begin());
      if (const auto end = kept < right_.size() ? end_of_early_dates(next, kept) : std::nullopt) {
        next = *end;
        continue;
      }
      right_.resize(kept);
      right_.push_back(next++);
    }
    right_.pop_back();
    return right_;
  }

private:
  /// The date at `next` goes back to before the right dates from `kept` on. Either the clock was
  /// ahead for those, or it is behind from `next` until the returned index. The backups of a wrong
  /// clock must fit into the time between their neighbours.
  std::optional<std::size_t> end_of_early_dates(std::size_t next, std::size_t kept) const {
    const auto last = right_.back();
    auto end = next;
    while (end < dates_.size() && dates_[end] < dates_[last])
      ++end;
    if (end == dates_.size() || !is_future_dated(dates_[last], dates_[next])
        || series_[last].head.ahead_ms() > 0
        || dates_[end - 1] - dates_[next] > dates_[end] - dates_[last])
      return std::nullopt;
    const auto may_have_been_ahead
      = kept > 0 && dates_[last] - dates_[right_[kept]] <= dates_[next] - dates_[right_[kept - 1]];
    if (may_have_been_ahead && series_[next].head.behind_ms() == 0)
      return std::nullopt;
    return end;
  }

  const std::vector<stored_backup>& series_;
  std::vector<std::int64_t> dates_;
  std::vector<std::size_t> right_;
};

/// The time that the cluster trusted in place of a wrong date, if it fits between two right ones.
std::optional<std::int64_t> trusted_date(const BackupHead& head, std::int64_t after_ms,
                                         std::int64_t until_ms) {
  const auto date_ms = date_of(head);
  const auto out = date_ms > until_ms ? date_ms - head.ahead_ms() : date_ms + head.behind_ms();
  if (out == date_ms || out < after_ms || out > until_ms)
    return std::nullopt;
  return out;
}

/// For a backup with a known time: the time that had certainly been reached when it was made.
std::int64_t certain_time_ms(const stored_backup& x) {
  return std::min<std::int64_t>(x.until_ms,
                                date_of(x.head) + x.head.behind_ms() - x.head.ahead_ms());
}

/// Each backup without a known time ends where the next one with a known time does.
void set_upper_bounds(std::vector<stored_backup>& series, std::int64_t last_ms) {
  for (auto& x : series | std::views::reverse)
    last_ms = x.until_ms = x.time_ms.value_or(last_ms);
}

} // namespace

void judge_dates(std::vector<stored_backup>& series, std::int64_t now_ms) {
  if (series.empty())
    return;
  for (auto& x : series)
    x.time_ms.reset();
  for (const auto i : date_order{series, now_ms}.right_dates())
    series[i].time_ms = date_of(series[i].head);
  set_upper_bounds(series, now_ms + clock_tolerance_ms);
  std::int64_t last_ms = 0;
  for (auto& x : series) {
    if (!x.time_ms)
      x.time_ms = trusted_date(x.head, last_ms, x.until_ms);
    last_ms = x.time_ms.value_or(last_ms);
  }
  set_upper_bounds(series, std::max<std::int64_t>(last_ms, series.back().head.moment_ms()));
  std::int64_t after_ms = 0;
  for (auto& x : series) {
    x.after_ms = x.head.is_full_again() ? 0 : after_ms;
    if (x.head.has_late_from_ms())
      x.after_ms = std::min<std::int64_t>(x.after_ms, x.head.late_from_ms() - 1);
    if (x.time_ms)
      after_ms = certain_time_ms(x);
  }
}

std::optional<std::int64_t> reached_ms(const std::vector<stored_backup>& series) {
  for (const auto& x : series | std::views::reverse)
    if (x.time_ms)
      return x.time_ms;
  return std::nullopt;
}

std::int64_t earliest_restorable_ms(const std::vector<stored_backup>& series) {
  // Release 0.3.0 could expire up to a future time, but cannot have removed later records.
  return std::min<std::int64_t>(series.front().head.earliest_ms(), series.front().until_ms);
}

std::vector<stored_backup> backups_until(std::vector<stored_backup> all, std::int64_t moment_ms) {
  auto last = std::ranges::find_if(
    all, [moment_ms](const stored_backup& x) { return x.time_ms && *x.time_ms >= moment_ms; });
  if (last == all.end())
    return all;
  for (auto at = last; at != all.end(); ++at)
    if (at->head.has_late_from_ms() && at->head.late_from_ms() <= moment_ms)
      last = at;
  all.erase(std::next(last), all.end());
  return all;
}

std::vector<BackupPeriod> gaps_between(const std::vector<stored_backup>& series) {
  std::vector<BackupPeriod> out;
  std::optional<std::int64_t> last_ms;
  for (const auto& x : series) {
    // A gap that ends after the backup itself was a jump that has since been corrected.
    if (x.head.has_longest_gap() && x.head.longest_gap().until_ms() <= x.until_ms)
      out.push_back(x.head.longest_gap());
    if (!x.time_ms)
      continue;
    if (last_ms)
      out.push_back(period_of(*last_ms, *x.time_ms));
    last_ms = x.time_ms;
  }
  return out;
}

std::optional<std::int64_t> time_of_age(const std::vector<stored_backup>& series,
                                        std::int64_t age_ms) {
  auto backwards = series | std::views::reverse;
  const auto newest
    = std::ranges::find_if(backwards, [](auto& x) { return x.time_ms.has_value(); });
  if (newest == backwards.end())
    return std::nullopt;
  const auto plain_ms = newest->until_ms - age_ms;
  auto out = plain_ms;
  const auto gaps = gaps_between(series);
  for (const auto& gap : gaps | std::views::reverse)
    if (gap.until_ms() > out)
      out = std::min<std::int64_t>(out, plain_ms - (gap.until_ms() - gap.from_ms()));
  return std::min(out, certain_time_ms(*newest) - age_ms);
}

} // namespace touchline::nodes
