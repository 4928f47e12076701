#include "nodes/backup/merge_old.hpp"

#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/backup_file.hpp"
#include "nodes/backup/erased_records.hpp"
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
    if (more && *more && part.has_deleted_ms() && part.deleted_ms() <= moment_ms)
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
    if (part.has_deleted_ms() && part.first() >= deleted)
      if (auto added = out.add_tombstone({part.address(), part.first(), part.tombstone()}); !added)
        return added;
    if (part.last() <= deleted)
      continue;
    auto position = part.first();
    for (const auto& record : part.record())
      if (auto added = out.add(part.address(), position++, record); !added)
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

} // namespace

std::optional<merge_plan> plan_expiry(const std::vector<stored_backup>& series,
                                      std::int64_t before_ms, std::int64_t slack_ms) {
  if (series.empty() || series.back().head.format() == first_backup_layout)
    return std::nullopt;
  const auto& first = series.front().head;
  const auto earliest_ms = std::min<std::int64_t>(before_ms, series.back().head.moment_ms());
  // A merged backup does not say when the oldest of its backups was made.
  const auto is_due = first.since() == 0 ? earliest_ms >= first.moment_ms()
                                         : earliest_ms >= first.earliest_ms() + slack_ms;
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
  // It has the number of the newest of them but its own name, so nothing is overwritten.
  auto head = old.back().head;
  head.set_since(1);
  head.clear_is_full_again();
  head.set_purges(old.front().head.purges() + (plan.erasures.empty() ? 0 : 1));
  head.set_earliest_ms(std::max<std::int64_t>(plan.earliest_ms, old.front().head.earliest_ms()));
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
