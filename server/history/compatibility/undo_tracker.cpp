#include "server/history/compatibility/undo_tracker.hpp"

#include <algorithm>

namespace touchline::server {

undo_links guess_undo_links(const undo_log& log, const std::vector<touched_subject>& touched,
                            bool is_undo_command) {
  const auto is_changed = [](const touched_subject& x) { return x.before != x.after; };
  if (touched.empty() || !(is_undo_command || std::ranges::any_of(touched, is_changed)))
    return {};
  const auto puts_back = [&touched](const undo_mark& earlier) {
    return std::ranges::equal(touched, earlier.touched, [](const auto& x, const auto& y) {
      return x.subject == y.subject && x.after == y.before;
    });
  };
  const auto top = log.in_force(touched.front().subject);
  if (top && top->ruling == 0 && puts_back(*top) && log.is_in_force(*top))
    return {{top}};
  // Undoing an undo brings the first change back.
  const auto last = log.latest(touched.front().subject);
  if (last && last->undoes && last->undoes->ruling == 0 && last->undoes->is_undone
      && puts_back(*last) && log.is_latest(*last))
    return {{last}, {last->undoes}};
  return {};
}

} // namespace touchline::server
