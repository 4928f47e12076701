#include "nodes/backup/merge_old.hpp"

#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_dates.hpp"
#include "nodes/backup/backup_file.hpp"
#include "nodes/backup/erasure/erased_records.hpp"
#include "nodes/backup/merged_backups.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

/// The position of the last tombstone that the index's next entity had at `moment_ms`; 0 for none.
tl::expected<std::uint64_t, std::string> next_deleted_position(merged_backups& index,
                                                               const std::string& address,
                                                               std::int64_t moment_ms) {
  std::string indexed;
  auto more = index.next_entity(indexed);
  if (more && indexed != address)
    return tl::unexpected{"The indexes of the backups do not list " + address + '.'};
  std::uint64_t out = 0;
  for (BackupEntity part; more && *more;) {
    more = index.next_records(part);
    if (more && *more && part.has_deleted_ms()
        && written_period(part, part.deleted_ms()).until_ms() <= moment_ms)
      out = part.first();
  }
  return more.map([out](bool) { return out; });
}

/// Leaves out everything before the tombstone at the position `deleted`.
tl::expected<void, std::string> merge_entity(league_records& from, std::uint64_t deleted,
                                             backup_file& out, const std::function<bool()>& stop) {
  for (BackupEntity part;;) {
    if (stop())
      return tl::unexpected{std::string{"The merge was stopped."}};
    const auto more = from.next_records(part);
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      return {};
    const auto written = part.has_written() ? std::optional{part.written()} : std::nullopt;
    if (part.has_deleted_ms() && part.first() >= deleted)
      if (auto added = out.add_tombstone({part.address(), part.first(), part.tombstone()}, written);
          !added)
        return added;
    if (part.last() <= deleted)
      continue;
    auto position = part.first();
    for (const auto& record : part.record())
      if (auto added = out.add(part.address(), position++, record, written); !added)
        return added;
  }
}

tl::expected<void, std::string> copy_all(league_records& from, merged_backups& index,
                                         std::int64_t earliest_ms, backup_file& out,
                                         const std::function<bool()>& stop) {
  for (std::string address;;) {
    auto found = from.next_entity(address);
    if (!found)
      return tl::unexpected{found.error()};
    if (!*found)
      break;
    const auto deleted
      = earliest_ms == 0 ? std::uint64_t{0} : next_deleted_position(index, address, earliest_ms);
    if (auto done = deleted.and_then([&](auto x) { return merge_entity(from, x, out, stop); });
        !done)
      return done;
  }
  for (;;) {
    BackupLetter letter;
    auto found = from.next_letter(letter);
    if (!found)
      return tl::unexpected{found.error()};
    if (!*found)
      return {};
    if (auto added = out.add_letter(std::move(letter)); !added)
      return added;
  }
}

/// The merged backup has the number of the newest of `old` but its own name, so nothing is
/// overwritten. It keeps what their dates show, because it is judged without them later.
BackupHead merged_head(const std::vector<stored_backup>& old, const merge_plan& plan) {
  const auto& first = old.front().head;
  auto head = old.back().head;
  head.set_since(1);
  head.set_schema(schema_of(old));
  head.clear_is_full_again();
  head.clear_late_from_ms();
  head.set_purges(first.purges() + (plan.erasures.empty() ? 0 : 1));
  head.set_earliest_ms(std::max(plan.earliest_ms, earliest_restorable_ms(old)));
  const auto date_ms
    = old.back().time_ms.value_or(std::max(date_of(head), reached_ms(old).value_or(0)));
  if (date_ms != date_of(head)) {
    head.set_date_ms(date_ms);
    head.clear_ahead_ms();
    head.clear_behind_ms();
  }
  head.clear_longest_gap();
  const auto length = [](const BackupPeriod& x) { return x.until_ms() - x.from_ms(); };
  for (const auto& gap : gaps_between(old))
    if (gap.until_ms() > head.earliest_ms() && length(gap) > length(head.longest_gap()))
      *head.mutable_longest_gap() = gap;
  return head;
}

} // namespace

std::optional<merge_plan> plan_expiry(const std::vector<stored_backup>& series,
                                      std::int64_t before_ms, std::int64_t slack_ms) {
  if (series.empty() || series.back().head.format() == first_backup_layout)
    return std::nullopt;
  const auto known = std::ranges::find_if(series, [](auto& x) { return x.time_ms.has_value(); });
  if (known == series.end())
    return std::nullopt;
  const auto earliest_ms = std::min(before_ms, reached_ms(series).value_or(0));
  // A merged backup does not say when the oldest of its backups was made.
  const auto is_merged = series.front().head.since() != 0;
  const auto is_due = (!is_merged || earliest_ms >= earliest_restorable_ms(series) + slack_ms)
                      && ((is_merged && known == series.begin()) || earliest_ms >= known->until_ms);
  if (!is_due)
    return std::nullopt;
  // The first backup after that time has the tombstones of the last deletions before it.
  return merge_plan{backups_until(series, earliest_ms).size(), earliest_ms};
}

backup_result<void> merge_old_backups(backup_place& place, const std::vector<stored_backup>& series,
                                      const merge_plan& plan, const optional_key& key,
                                      const std::function<bool()>& stop) {
  auto old = series;
  old.resize(plan.count);
  if (auto there = place.download(old); !there)
    return there;
  auto from = open_erased_backups(old, key, 1, plan.erasures, stop);
  auto index = merged_backups::open(old, backup_section::index, key);
  if (!from || !index)
    return backup_failure(!from ? from.error() : index.error());
  auto head = merged_head(old, plan);
  for (const auto& x : series)
    head.set_format(std::max(head.format(), x.head.format()));
  auto out = backup_file::create(place, std::move(head), key);
  if (!out)
    return backup_failure(out.error());
  // A purge renames accounts, so its entities differ from those of the index.
  const auto expired_ms = plan.erasures.empty() ? (*out)->head().earliest_ms() : 0;
  if (auto copied = copy_all(**from, **index, expired_ms, **out, stop); !copied)
    return backup_failure(copied.error());
  if (auto made = (*out)->finish(); !made)
    return tl::unexpected{made.error()};
  return {};
}

backup_result<void> check_merged_backup(const stored_backup& merged, const optional_key& key,
                                        const std::function<bool()>& stop) {
  if (auto sound = check_checksums({merged}, key, stop); !sound)
    return backup_failure(sound.error() + " Delete " + merged.name
                          + "; the backups that it replaces still exist.");
  return {};
}

} // namespace touchline::nodes
