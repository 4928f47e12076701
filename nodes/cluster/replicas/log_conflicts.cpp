#include "nodes/cluster/replicas/log_conflicts.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "text/program_name.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

namespace touchline::cluster {

namespace {

/// In table meta: `News` with the conflicts.
constexpr std::string_view conflicts_row = "log-conflicts";

/// A node that has sent no gossip for so long is compared again before its replicas are heard.
constexpr int64_t silence_ms = 5'000;

/// Entries that are in flight when a tie is found may still give one side a majority. A tie is
/// decided only by gossip that is so much newer, or both sides could give up their data.
constexpr int64_t tie_settling_ms = 1'500;

/// A description gives details for so many conflicts; the log has all of them.
constexpr size_t described_conflicts = 4;

std::vector<LogConflict> read_conflicts(const storage::store& store) {
  auto stored = store.meta(conflicts_row);
  News news;
  if (!stored || !*stored || !news.ParseFromString(**stored))
    return {};
  return {news.conflict().begin(), news.conflict().end()};
}

uint64_t hash_of(uint64_t index, const consensus::leadership& x) {
  constexpr uint64_t odd = 0x9e37'79b9'7f4a'7c15;
  auto out = ((index * odd + x.term) * odd + x.mark) * odd;
  return out ^ out >> 32;
}

/// Whether `other` ends with an entry of a leader that must have had all that `x` calls committed.
bool must_contain(const replica_history& other, const replica_history& x) {
  return other.log.leaderships.back().term >= x.term;
}

/// "committed entries 7 to 9".
std::string entries_text(const consensus::log_history& log, uint64_t first) {
  const auto is_committed = log.committed >= first;
  const auto last = is_committed ? log.committed : log.last;
  return std::string{is_committed ? "committed " : "possibly committed "}
         + (first == last ? "entry " : "entries " + std::to_string(first) + " to ")
         + std::to_string(last);
}

std::string describe_open(const std::vector<LogConflict>& conflicts) {
  std::set<uint32_t> partitions;
  std::string details;
  size_t count = 0;
  for (auto& x : conflicts) {
    if (x.accepted())
      continue;
    partitions.insert(x.partition());
    if (++count <= described_conflicts)
      details += "In partition " + std::to_string(x.partition()) + ", " + x.text() + ". ";
  }
  if (partitions.empty())
    return {};
  return enumerate("partition", {partitions.begin(), partitions.end()})
         + (partitions.size() == 1 ? " is" : " are")
         + " stopped because some nodes lack acknowledged commands, probably after a disk image "
           "was restored. "
         + details + (count > described_conflicts ? "The log lists more. " : "")
         + "To keep the minority's data, run `" + program_name()
         + " recover` on its data directories. To keep the majority's data, restart one node with "
           "--accept-loss";
}

} // namespace

std::optional<log_difference> compare_logs(const replica_history& here,
                                           const replica_history& there) {
  const auto index = consensus::first_difference(here.log, there.log);
  if (!index)
    return std::nullopt;
  log_difference out;
  out.index = *index;
  const auto& ours = *here.log.at(*index);
  const auto& theirs = *there.log.at(*index);
  out.id = hash_of(*index, ours) + hash_of(*index, theirs);
  out.is_committed_here = here.log.committed >= *index;
  out.is_committed_there = there.log.committed >= *index;
  out.is_same_term = ours.term == theirs.term;
  out.loses_tie = out.is_same_term && !out.is_committed_here
                  && (out.is_committed_there || ours.mark < theirs.mark);
  out.is_conflict
    = out.is_same_term
      || (out.is_committed_here && (out.is_committed_there || must_contain(there, here)))
      || (out.is_committed_there && must_contain(here, there));
  return out;
}

std::string describe_stored_conflicts(const storage::store& store) {
  return describe_open(read_conflicts(store));
}

log_conflicts::log_conflicts(uint32_t self, const storage::store& store, bool accepts_loss,
                             int64_t now_ms)
  : self_{self},
    conflicts_{read_conflicts(store)} {
  if (!accepts_loss)
    return;
  accepts_until_ms_ = now_ms + accepting_ms;
  for (auto& x : read_conflicts(store))
    learn(x, true);
}

void log_conflicts::hear(uint32_t node, const News& news, const replica_histories& own,
                         int64_t now_ms) {
  const auto accepts = accepts_until_ms_ && now_ms < *accepts_until_ms_;
  for (auto& x : news.conflict())
    learn(x, accepts);
  std::erase_if(compared_, [now_ms](auto& x) { return now_ms - x.second.heard_ms > silence_ms; });
  auto& result = compared_[node];
  const auto tie_since_ms = result.tie_since_ms.value_or(now_ms);
  result = {now_ms, news.quarantined(), {}, {}, {}, {}};
  const auto theirs = histories_in(news);
  for (auto& [partition, there] : theirs) {
    const auto here = own.find(partition);
    if (here == own.end())
      continue;
    const auto difference = compare_logs(here->second, there);
    if (difference)
      result.differences[partition] = *difference;
    if (difference && difference->loses_tie)
      result.tie_since_ms = tie_since_ms;
    const auto& log = there.log;
    result.last_entries[partition] = log.last;
    const auto has_less = log.committed < here->second.log.committed
                          && !(difference && difference->is_committed_there);
    if (has_less || (!log.leaderships.empty() && log.committed < log.leaderships.back().first))
      result.behind_in.push_back(partition);
  }
  record(node, own, theirs, accepts);
}

void log_conflicts::record(uint32_t node, const replica_histories& own,
                           const replica_histories& theirs, bool accepts) {
  const auto note = [&](uint32_t partition, const log_difference& x) {
    const auto others = nodes_with(partition, x.id);
    LogConflict conflict;
    conflict.set_partition(partition);
    conflict.set_id(x.id);
    conflict.set_text("node " + std::to_string(self_) + " has "
                      + entries_text(own.at(partition).log, x.index) + " that "
                      + enumerate("node", others) + (others.size() == 1 ? " lacks" : " lack")
                      + "; node " + std::to_string(others.front()) + " has "
                      + entries_text(theirs.at(partition).log, x.index) + " instead");
    auto* known = learn(conflict, accepts);
    const auto is_open = known != nullptr && !known->accepted();
    if (is_open && node == others.front() && known->text() != conflict.text()) {
      known->set_text(conflict.text());
      is_changed_ = true;
    }
    return is_open;
  };
  const auto& differences = compared_.at(node).differences;
  auto is_open = false;
  for (auto& [partition, x] : differences)
    if (x.is_conflict)
      is_open = note(partition, x) || is_open;
  // A replica learns of a commit a moment late. Once entries are known to be lost, the ends of the
  // other logs may have been acknowledged too, and must not be overwritten.
  if (is_open)
    for (auto& [partition, x] : differences)
      if (!x.is_conflict)
        note(partition, x);
}

LogConflict* log_conflicts::learn(const LogConflict& conflict, bool accepts) {
  if (conflict.partition() >= max_partitions)
    return nullptr;
  auto known = std::ranges::find_if(conflicts_, [&](auto& x) {
    return x.partition() == conflict.partition() && x.id() == conflict.id();
  });
  if (known == conflicts_.end()) {
    if (conflicts_.size() >= remembered_conflicts) {
      const auto oldest = std::ranges::find(conflicts_, true, &LogConflict::accepted);
      if (oldest == conflicts_.end() || conflict.accepted())
        return nullptr;
      conflicts_.erase(oldest);
    }
    known = conflicts_.insert(conflicts_.end(), conflict);
    is_changed_ = true;
    if (!conflict.accepted())
      spdlog::error("partition {} is stopped because its replicas disagree: {}",
                    conflict.partition(), conflict.text());
  }
  if (!known->accepted() && (accepts || conflict.accepted())) {
    known->set_accepted(true);
    is_changed_ = true;
    spdlog::warn(
      "partition {}: an operator accepted the loss of the entries that the majority lacks: {}",
      known->partition(), known->text());
  }
  return &*known;
}

std::vector<uint32_t> log_conflicts::nodes_with(uint32_t partition, uint64_t id) const {
  std::vector<uint32_t> out;
  for (auto& [node, x] : compared_)
    if (auto at = x.differences.find(partition); at != x.differences.end() && at->second.id == id)
      out.push_back(node);
  return out;
}

void log_conflicts::put_into(News& news) const {
  for (auto& x : conflicts_)
    *news.add_conflict() = x;
}

void log_conflicts::store_changes(storage::write_batch& batch) {
  if (!std::exchange(is_changed_, false))
    return;
  News news;
  put_into(news);
  batch.put_meta(conflicts_row, news.SerializeAsString());
}

bool log_conflicts::has_open() const {
  return !std::ranges::all_of(conflicts_, &LogConflict::accepted);
}

bool log_conflicts::stops(uint32_t partition) const {
  const auto is_open = [partition](auto& x) { return x.partition() == partition && !x.accepted(); };
  const auto contradicts = [partition](auto& node) {
    const auto& x = node.second;
    const auto at = x.differences.find(partition);
    return !x.is_quarantined && at != x.differences.end()
           && (at->second.is_same_term
               || (at->second.is_committed_here && at->second.is_committed_there));
  };
  return std::ranges::any_of(conflicts_, is_open) || std::ranges::any_of(compared_, contradicts);
}

std::optional<uint32_t> log_conflicts::outvoted_in(size_t replicas) const {
  if (has_open())
    return std::nullopt;
  // One of the two nodes is reset for such a difference anyway; a tie must not reset the other.
  const auto is_settled_by_majority
    = [](auto& x) { return x.second.is_committed_here && x.second.is_committed_there; };
  struct tally {
    size_t against = 0;
    bool is_conflict = false;
  };
  std::map<uint32_t, tally> tallies;
  for (auto& [node, compared] : compared_)
    for (auto& [partition, x] : compared.differences) {
      if (x.loses_tie && !compared.is_quarantined
          && std::ranges::none_of(compared.differences, is_settled_by_majority)
          && lacks_majority(partition, x.index, replicas, *compared.tie_since_ms + tie_settling_ms))
        return partition;
      if (x.is_committed_here || x.is_same_term) {
        auto& sum = tallies[partition];
        ++sum.against;
        sum.is_conflict = sum.is_conflict || x.is_conflict;
      }
    }
  for (auto& [partition, sum] : tallies)
    if (sum.is_conflict && 2 * sum.against > replicas)
      return partition;
  return std::nullopt;
}

bool log_conflicts::lacks_majority(uint32_t partition, uint64_t index, size_t replicas,
                                   int64_t since_ms) const {
  size_t heard = 1;
  size_t agreeing = 1;
  for (auto& [node, x] : compared_)
    if (const auto last = x.last_entries.find(partition);
        last != x.last_entries.end() && x.heard_ms >= since_ms) {
      ++heard;
      const auto difference = x.differences.find(partition);
      if (last->second >= index
          && (difference == x.differences.end() || difference->second.index > index))
        ++agreeing;
    }
  return heard >= replicas && 2 * agreeing <= replicas;
}

bool log_conflicts::is_behind(uint32_t node, uint32_t partition) const {
  const auto at = compared_.find(node);
  return at != compared_.end() && std::ranges::count(at->second.behind_in, partition) > 0;
}

std::string log_conflicts::describe() const {
  return describe_open(conflicts_);
}

} // namespace touchline::cluster
