#include "server/seasons/closures.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/ground_manager/ground_manager.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

scheduling::closure closure_of(scheduling::date_range dates, const ClosureTimes& times) {
  scheduling::closure out{dates};
  out.from = actors::minutes_after_midnight(times.from_time()).value_or(0);
  if (!times.weekdays().empty())
    out.weekdays.reset();
  for (const auto weekday : times.weekdays())
    out.weekdays.set(weekday % out.weekdays.size());
  return out;
}

/// An empty `pitch` is the whole ground.
void add_closure(const Ground& ground, const std::string& pitch, const std::string& from,
                 const std::string& to, const ClosureTimes& times, scheduling::ground& site) {
  const auto first = actors::parse_date(from);
  if (!first)
    return;
  const auto closure = closure_of({*first, actors::parse_date(to).value_or(*first)}, times);
  if (pitch.empty() || ground.pitches().empty())
    site.closed.push_back(closure);
  else if (const auto found = actors::find_pitch(ground, pitch))
    site.closed_pitches[static_cast<scheduling::index>(*found)].push_back(closure);
}

} // namespace

ground_closures::ground_closures(const LeagueSeason& season) : pyramid_{season.league().pyramid()} {
  std::map<std::string_view, const Ground*> grounds;
  for (const auto& ground : season.grounds()) {
    grounds.emplace(ground.ground_id(), &ground);
    auto& site = sites_[ground.ground_id()];
    site.pitches = static_cast<uint32_t>(std::max(ground.pitches_size(), 1));
    for (const auto& x : ground.closed())
      add_closure(ground, {}, x.start(), x.end(), x.times(), site);
    for (const auto& x : ground.closed_pitches())
      add_closure(ground, x.pitch(), x.dates().start(), x.dates().end(), x.dates().times(), site);
  }
  for (const auto& entry : season.divisions())
    for (const auto& by_club : entry.closed()) {
      const auto site = site_of(entry, by_club.team());
      const auto known = grounds.find(site);
      const auto& ground = known == grounds.end() ? Ground::default_instance() : *known->second;
      for (const auto& x : by_club.days())
        add_closure(ground, x.pitch(), x.from(), x.to(), x.times(), sites_[site]);
    }
}

const scheduling::ground& ground_closures::of(const Ground& ground) const {
  return find(ground.ground_id());
}

const scheduling::ground& ground_closures::at_home(const LeagueSeason::Entry& entry,
                                                   const std::string& team) const {
  return find(site_of(entry, team));
}

std::string ground_closures::site_of(const LeagueSeason::Entry& entry,
                                     const std::string& team) const {
  const auto home = entry.home_grounds().find(team);
  return home == entry.home_grounds().end()
           ? "team " + team_id(pyramid_, entry.division().league(), team)
           : home->second;
}

const scheduling::ground& ground_closures::find(const std::string& site) const {
  static const scheduling::ground always_open;
  const auto found = sites_.find(site);
  return found == sites_.end() ? always_open : found->second;
}

scheduling::index pitch_at(const Ground& ground, const FixtureList& list, const Fixture& match) {
  if (const auto found = actors::find_pitch(ground, match.pitch()))
    return static_cast<scheduling::index>(*found);
  // A tournament may mark out pitches of its own.
  const auto& marked_out = list.cup().format().tournament().pitches();
  return match.pitch().empty() || ground.pitches().empty()
             || std::ranges::count(marked_out, match.pitch()) > 0
           ? scheduling::none
           : scheduling::missing_pitch;
}

} // namespace touchline::server
