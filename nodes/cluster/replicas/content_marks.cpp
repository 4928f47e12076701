#include "nodes/cluster/replicas/content_marks.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// So many are told: nodes that are a little behind have one in common.
constexpr size_t kept_marks = 4;

/// The newest sums at the same position, if there is one.
template <class Marks, class Others>
std::optional<std::pair<content_mark, content_mark>> in_common(const Marks& own,
                                                               const Others& others) {
  for (auto mine = own.rbegin(); mine != own.rend(); ++mine)
    for (auto& theirs : others)
      if (theirs.index == mine->index)
        return std::pair{*mine, theirs};
  return std::nullopt;
}

} // namespace

void content_marks::note(uint32_t partition, content_mark mark) {
  std::lock_guard guard{mutex_};
  auto& marks = marks_[partition];
  if (!marks.empty() && marks.back().index >= mark.index) {
    // The same position with other content: it was replaced.
    if (marks.back() == mark)
      return;
    marks.clear();
  }
  // Positions that everybody passes are kept; the last one may be any.
  if (!marks.empty() && marks.back().index % distance != 0)
    marks.pop_back();
  marks.push_back(mark);
  if (marks.size() > kept_marks)
    marks.pop_front();
}

void content_marks::forget(uint32_t partition) {
  std::lock_guard guard{mutex_};
  marks_.erase(partition);
}

std::map<uint32_t, std::deque<content_mark>> content_marks::all() const {
  std::lock_guard guard{mutex_};
  return marks_;
}

void put_into(News& news, const std::map<uint32_t, std::deque<content_mark>>& marks) {
  for (auto& [partition, all] : marks)
    for (auto& mark : all) {
      auto* out = news.add_mark();
      out->set_partition(partition);
      out->set_index(mark.index);
      out->set_sum(mark.sum);
    }
}

void content_comparison::hear(uint32_t node, const News& news) {
  auto& heard = heard_[node];
  heard.clear();
  for (auto& mark : news.mark())
    heard[mark.partition()].push_back({mark.index(), mark.sum()});
}

std::vector<content_difference> content_comparison::look(
  const std::map<uint32_t, std::deque<content_mark>>& own, size_t replicas, int64_t now_ms) {
  std::vector<content_difference> out;
  for (auto& [partition, marks] : own) {
    content_difference found{partition, 0, {}, false};
    // How many hold what, of those who differ.
    std::map<uint64_t, size_t> held;
    for (auto& [node, heard] : heard_) {
      auto theirs = heard.find(partition);
      auto common = theirs == heard.end() ? std::nullopt : in_common(marks, theirs->second);
      if (!common)
        continue;
      auto key = std::pair{partition, node};
      if (common->first.sum == common->second.sum) {
        since_ms_.erase(key);
        continue;
      }
      if (now_ms - since_ms_.try_emplace(key, now_ms).first->second < patience_ms)
        continue;
      found.index = std::max(found.index, common->first.index);
      found.others.push_back(node);
      // At another position another sum is no other content: they are told apart by both.
      ++held[common->second.sum ^ (common->second.index * 0x9e37'79b9'7f4a'7c15U)];
    }
    if (found.others.empty())
      continue;
    found.is_outvoted = std::ranges::any_of(held, [&](auto& x) { return 2 * x.second > replicas; });
    out.push_back(std::move(found));
  }
  return out;
}

} // namespace touchline::cluster
