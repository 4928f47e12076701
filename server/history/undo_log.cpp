#include "server/history/undo_log.hpp"

#include <algorithm>
#include <utility>

namespace touchline::server {

std::shared_ptr<undo_mark> undo_log::add(std::string id, std::uint32_t ruling,
                                         std::vector<touched_subject> touched,
                                         const undo_links& links) {
  auto change = std::make_shared<undo_mark>();
  change->id = std::move(id);
  change->ruling = ruling;
  change->touched = std::move(touched);
  ++marks_;
  for (const auto& earlier : links.retracted) {
    earlier->is_undone = true;
    change->undoes = earlier;
  }
  for (const auto& x : change->touched) {
    // An undo is itself in force for a subject that it does not return to the change before.
    if (links.reinstated.empty() && !std::ranges::contains(links.retracted, in_force(x.subject)))
      push(change, x.subject);
    logs_[x.subject].last = change;
  }
  for (const auto& earlier : links.retracted)
    for (const auto& x : earlier->touched)
      std::erase(logs_[x.subject].standing, earlier);
  for (const auto& earlier : links.reinstated) {
    earlier->is_undone = false;
    for (const auto& x : earlier->touched)
      push(earlier, x.subject);
  }
  return change;
}

undo_links undo_log::links_of_setting(const touched_subject& change) const {
  const auto is_reversed = [&change](const std::shared_ptr<undo_mark>& x) {
    return x && x->ruling == 0 && x->touched.size() == 1 && x->touched[0].before == change.after;
  };
  if (const auto top = in_force(change.subject); is_reversed(top))
    return {{top}};
  if (const auto last = latest(change.subject); is_reversed(last) && last->undoes)
    return {{last}, {last->undoes}};
  return {};
}

std::shared_ptr<undo_mark> undo_log::in_force(const std::string& subject) const {
  const auto log = logs_.find(subject);
  return log == logs_.end() || log->second.standing.empty() ? nullptr : log->second.standing.back();
}

std::shared_ptr<undo_mark> undo_log::latest(const std::string& subject) const {
  const auto log = logs_.find(subject);
  return log == logs_.end() ? nullptr : log->second.last;
}

bool undo_log::is_in_force(const undo_mark& change) const {
  return std::ranges::all_of(
    change.touched, [&](const touched_subject& x) { return in_force(x.subject).get() == &change; });
}

bool undo_log::is_latest(const undo_mark& change) const {
  return std::ranges::all_of(
    change.touched, [&](const touched_subject& x) { return latest(x.subject).get() == &change; });
}

bool undo_log::is_current(const undo_mark& change) const {
  return !change.is_undone && (is_latest(change) || is_in_force(change));
}

std::size_t undo_log::bytes() const {
  constexpr std::size_t bytes_per_mark = 352;
  constexpr std::size_t bytes_per_subject = 176;
  return (marks_ * bytes_per_mark) + (logs_.size() * bytes_per_subject);
}

void undo_log::push(const std::shared_ptr<undo_mark>& change, const std::string& subject) {
  auto& standing = logs_[subject].standing;
  standing.push_back(change);
  if (standing.size() > max_undo_depth)
    standing.erase(standing.begin());
}

} // namespace touchline::server
