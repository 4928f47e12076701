#include "nodes/consensus/log_history.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace touchline::consensus {

namespace {

bool is_other_leader(const leadership& x, uint64_t term, uint64_t mark) {
  return x.term != term || (x.mark != 0 && mark != 0 && x.mark != mark);
}

} // namespace

const leadership* log_history::at(uint64_t index) const {
  const auto next = std::ranges::upper_bound(leaderships, index, {}, &leadership::first);
  return index > last || next == leaderships.begin() ? nullptr : &*std::prev(next);
}

void log_history::append(uint64_t index, uint64_t term, uint64_t mark) {
  if (index <= last)
    return;
  if (leaderships.empty() || leaderships.back().term != term) {
    if (index != last + 1)
      leaderships.clear();
    leaderships.push_back({index, term, mark});
  }
  last = index;
}

void log_history::truncate(uint64_t index) {
  index = std::max(index, committed + 1);
  while (!leaderships.empty() && leaderships.back().first >= index)
    leaderships.pop_back();
  last = std::min(last, index - 1);
}

void log_history::commit(uint64_t index) {
  committed = std::max(committed, std::min(index, last));
  while (leaderships.size() > remembered_leaderships
         && leaderships[remembered_leaderships].first <= committed)
    leaderships.erase(leaderships.begin());
}

void log_history::skip_to(uint64_t index, uint64_t term) {
  truncate(committed + 1);
  append(index, term, 0);
  commit(index);
}

log_history log_history::committed_part() const {
  auto out = *this;
  out.truncate(committed + 1);
  return out;
}

bool log_history::is_contradicted_by(uint64_t index, uint64_t term, uint64_t mark) const {
  const auto* known = at(std::min(index, committed));
  if (known == nullptr || (index > committed && term > known->term))
    return false;
  return is_other_leader(*known, term, mark);
}

bool log_history::is_valid() const {
  const auto is_unordered
    = [](const leadership& x, const leadership& y) { return x.first >= y.first; };
  return committed <= last
         && std::ranges::adjacent_find(leaderships, is_unordered) == leaderships.end()
         && (leaderships.empty()
             || (leaderships.front().first > 0 && leaderships.back().first <= last));
}

std::optional<uint64_t> first_difference(const log_history& x, const log_history& y) {
  // Logs can only start to differ where a leadership starts in one of them.
  std::optional<uint64_t> out;
  for (auto [one, other] : {std::pair{&x, &y}, std::pair{&y, &x}})
    for (auto& begun : one->leaderships)
      if (const auto* there = other->at(begun.first);
          there != nullptr && is_other_leader(*there, begun.term, begun.mark)) {
        out = std::min(out.value_or(begun.first), begun.first);
        break;
      }
  return out;
}

} // namespace touchline::consensus
