#include "server/history/undo_tracker.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

bool puts_back(const undo_mark& later, const undo_mark& earlier) {
  return std::ranges::equal(later.touched, earlier.touched, [](const auto& x, const auto& y) {
    return x.subject == y.subject && x.after == y.before;
  });
}

} // namespace

std::shared_ptr<undo_mark> undo_tracker::note(std::string id, std::vector<touched_subject> touched,
                                              bool is_undo_command) {
  std::ranges::stable_sort(touched, {}, &touched_subject::subject);
  auto change = std::make_shared<undo_mark>();
  change->id = std::move(id);
  change->touched = std::move(touched);
  ++marks_;
  if (change->touched.empty())
    return change;
  const auto& log = logs_[change->touched.front().subject];
  const auto top = log.standing.empty() ? nullptr : log.standing.back();
  const auto last = log.last;
  const auto may_undo = is_undo_command || std::ranges::any_of(change->touched, [](const auto& x) {
                          return x.before != x.after;
                        });
  if (may_undo && top && puts_back(*change, *top) && is_on_top(*top)) {
    change->undoes = top;
    for (const auto& x : change->touched)
      logs_[x.subject].standing.pop_back();
  } else if (may_undo && last && last->undoes && last->undoes->is_undone
             && puts_back(*change, *last) && is_last(*last)) {
    // Undoing an undo brings the first change back.
    change->undoes = last;
    last->undoes->is_undone = false;
    push(last->undoes);
  } else {
    push(change);
  }
  if (change->undoes)
    change->undoes->is_undone = true;
  for (const auto& x : change->touched)
    logs_[x.subject].last = change;
  return change;
}

bool undo_tracker::is_current(const undo_mark& change) const {
  return !change.is_undone && (is_last(change) || is_on_top(change));
}

std::size_t undo_tracker::bytes() const {
  constexpr std::size_t bytes_per_mark = 288;
  constexpr std::size_t bytes_per_subject = 176;
  return (marks_ * bytes_per_mark) + (logs_.size() * bytes_per_subject);
}

bool undo_tracker::is_on_top(const undo_mark& change) const {
  return std::ranges::all_of(change.touched, [&](const touched_subject& x) {
    const auto& standing = logs_.at(x.subject).standing;
    return !standing.empty() && standing.back().get() == &change;
  });
}

bool undo_tracker::is_last(const undo_mark& change) const {
  return std::ranges::all_of(change.touched, [&](const touched_subject& x) {
    return logs_.at(x.subject).last.get() == &change;
  });
}

void undo_tracker::push(const std::shared_ptr<undo_mark>& change) {
  for (const auto& x : change->touched) {
    auto& standing = logs_[x.subject].standing;
    standing.push_back(change);
    if (standing.size() > max_undo_depth)
      standing.erase(standing.begin());
  }
}

} // namespace touchline::server
