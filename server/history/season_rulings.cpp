#include "server/history/season_rulings.hpp"

#include "server/history/compatibility/undo_tracker.hpp"

#include <algorithm>
#include <utility>

namespace touchline::server {

std::shared_ptr<undo_mark> season_rulings::add(ruled_change change, const SeasonRuling& ruling) {
  std::ranges::stable_sort(change.touched, {}, &touched_subject::subject);
  const auto links = links_of(change, ruling);
  auto mark = log_.add(std::move(change.id), ruling.id(), std::move(change.touched), links);
  if (ruling.id() != 0)
    marks_[ruling.id()] = mark;
  return mark;
}

undo_links season_rulings::named_links(const SeasonRuling& ruling) const {
  undo_links links;
  for (const auto id : ruling.retracts())
    if (const auto at = marks_.find(id); at != marks_.end())
      links.retracted.push_back(at->second);
  for (const auto id : ruling.reinstates())
    if (const auto at = marks_.find(id); at != marks_.end())
      links.reinstated.push_back(at->second);
  // A change from an older release has no ID by which it could be reinstated.
  if (links.retracted.size() == 1)
    if (const auto& old = links.retracted[0]->undoes; old && old->ruling == 0 && old->is_undone)
      links.reinstated.push_back(old);
  return links;
}

undo_links season_rulings::links_of(const ruled_change& change, const SeasonRuling& ruling) const {
  if (!ruling.retracts().empty())
    return named_links(ruling);
  if (change.is_setting && change.touched.size() == 1)
    return log_.links_of_setting(change.touched[0]);
  undo_links links;
  if (ruling.id() != 0 || !marks_.empty())
    for (const auto& subject : change.cancelled)
      if (auto earlier = log_.in_force(subject))
        links.retracted.push_back(std::move(earlier));
  return links.retracted.empty() ? guess_undo_links(log_, change.touched, change.is_undo_command)
                                 : links;
}

} // namespace touchline::server
