#include "nodes/cluster/replicas/log_reach.hpp"

#include "nodes/cluster/replicas/removed_replica.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "storage/layout.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

namespace {

/// Nothing when a group has no log, or another one is being put in its place.
std::optional<log_reach> read_log_reach(const storage::store& from, const std::string& group) {
  auto vote = from.read_replica(group, vote_field);
  auto snapshot = from.read_replica(group, snapshot_field);
  auto install = from.read_replica(group, install_field);
  auto bounds = from.log_bounds(group);
  if (!vote || !*vote || (*vote)->size() < storage::position_bytes || !snapshot || !install
      || *install || !bounds)
    return std::nullopt;
  log_reach out{storage::read_big_endian(**vote), 0, 0};
  if (auto point = *snapshot ? decode_snapshot(**snapshot) : std::nullopt)
    out = {out.term, point->term, point->index};
  if (!*bounds || (*bounds)->last <= out.last_index)
    return out;
  std::vector<consensus::entry> last;
  if (read_entries(from, group, (*bounds)->last, (*bounds)->last, 1, last))
    out = {out.term, last.back().term, (*bounds)->last};
  return out;
}

/// Other nodes may remember how far a removed replica had come.
log_reach with_removed_log(const storage::store& from, const std::string& group, log_reach own) {
  const auto removed = read_removal_row(from, group).value_or(consensus::removed_replica{});
  const auto last = std::max(removed.last, consensus::log_end{own.last_term, own.last_index});
  return {own.term, last.term, last.index};
}

} // namespace

storage::result<storage::log_range> kept_entries(const storage::store& from, uint32_t partition) {
  const auto group = group_of(partition);
  const auto bounds = from.log_bounds(group);
  if (!bounds)
    return tl::unexpected{bounds.error()};
  if (const auto& kept = *bounds)
    return *kept;
  return from.read_replica(group, snapshot_field).map([](const auto& stored) {
    const auto point = stored ? decode_snapshot(*stored) : std::nullopt;
    const uint64_t last = point ? point->index : 0;
    return storage::log_range{last + 1, last};
  });
}

void log_reaches::read(const storage::store& from) {
  auto groups = from.groups();
  if (!groups)
    return;
  for (auto& group : *groups)
    if (auto partition = partition_of_group(group))
      if (auto reach = read_log_reach(from, group))
        note(*partition, with_removed_log(from, group, *reach));
}

void log_reaches::note(uint32_t partition, const log_reach& reach) {
  std::lock_guard guard{mutex_};
  auto& known = reaches_[partition];
  if (std::exchange(known, reach) != reach)
    ++revision_;
}

void log_reaches::forget(uint32_t partition) {
  std::lock_guard guard{mutex_};
  revision_ += reaches_.erase(partition);
}

void log_reaches::put_into(Life& life) const {
  std::lock_guard guard{mutex_};
  life.set_revision(revision_);
  for (auto& [partition, reach] : reaches_) {
    auto* out = life.add_log();
    out->set_partition(partition);
    out->set_term(reach.term);
    out->set_last_term(reach.last_term);
    out->set_last_index(reach.last_index);
  }
}

std::optional<uint32_t> partition_with_less(const Life& life, const Life& known) {
  auto end_of = [](const LogReach& x) { return std::pair{x.last_term(), x.last_index()}; };
  // Entries of earlier terms may give way to fewer ones. Those of the newest term have one leader,
  // and stay until there is another term.
  auto is_less = [&](const LogReach& now, const LogReach& then) {
    return now.term() < then.term()
           || (now.term() == then.term() && then.last_term() == then.term()
               && end_of(now) < end_of(then));
  };
  for (auto& then : known.log()) {
    auto now = std::ranges::find(life.log(), then.partition(), &LogReach::partition);
    if (now != life.log().end() && is_less(*now, then))
      return then.partition();
  }
  return std::nullopt;
}

} // namespace touchline::cluster
