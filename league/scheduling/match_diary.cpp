#include "league/scheduling/match_diary.hpp"

#include <algorithm>

namespace touchline::scheduling {

match_diary::match_diary(const league_plan& plan)
  : plan_{plan},
    constraints_{plan.constraints_by_team()} {
  for (const auto& x : plan.matches)
    add(x);
}

index match_diary::add(const match& added) {
  const auto number = static_cast<index>(matches_.size());
  matches_.emplace_back();
  replace(number, added);
  return number;
}

void match_diary::replace(index number, const match& changed) {
  if (const auto before = matches_[number].day)
    std::erase(by_date_[*before], number);
  matches_[number] = changed;
  if (changed.day)
    by_date_[*changed.day].push_back(number);
}

template <class Predicate>
std::vector<const match*> match_diary::others(date day, index except, Predicate fits) const {
  std::vector<const match*> found;
  if (const auto listed = by_date_.find(day); listed != by_date_.end())
    for (const auto number : listed->second)
      if (number != except && fits(matches_[number]))
        found.push_back(&matches_[number]);
  return found;
}

bool match_diary::plays_on(index member, date day, index except) const {
  const auto has_team = [member](const match& x) { return x.home == member || x.away == member; };
  return !others(day, except, has_team).empty();
}

std::vector<const match*> match_diary::at_same_ground(index number, const match& wanted) const {
  return others(*wanted.day, number, [&](const match& x) {
    // A match on a closed pitch has to move, so it takes no room from the others.
    return x.ground == wanted.ground && plan_.overlap(x.time, wanted.time)
           && !plan_.grounds[x.ground].is_pitch_closed(x.pitch,
                                                       plan_.booking_at(*wanted.day, x.time));
  });
}

bool match_diary::is_ground_busy(index number, const match& wanted) const {
  auto there = at_same_ground(number, wanted);
  if (wanted.pitch != none && std::ranges::count(there, wanted.pitch, &match::pitch) > 0)
    return true;
  // Pitches close as the day goes on, so the ground is fullest at the end of one of the matches.
  there.push_back(&wanted);
  const auto& site = plan_.grounds[wanted.ground];
  return std::ranges::any_of(there, [&](const match* ending) {
    const auto is_running = [&](const match* x) {
      return !x->time
             || (ending->time && x->time >= ending->time && plan_.overlap(x->time, ending->time));
    };
    return is_running(&wanted)
           && std::ranges::count_if(there, is_running)
                > site.open_pitches(plan_.booking_at(*wanted.day, ending->time));
  });
}

std::optional<obstacle_kind> match_diary::ground_obstacle(index number, const match& wanted) const {
  if (wanted.ground == none || !wanted.day)
    return std::nullopt;
  const auto& site = plan_.grounds[wanted.ground];
  const auto booked = plan_.booking_at(*wanted.day, wanted.time);
  if (site.is_closed(booked))
    return obstacle_kind::ground_closed;
  if (!site.offers(wanted.pitch, booked))
    return obstacle_kind::pitch_closed;
  return is_ground_busy(number, wanted) ? std::optional{obstacle_kind::ground_busy} : std::nullopt;
}

index match_diary::free_pitch(index number, const match& wanted) const {
  if (wanted.ground == none || plan_.grounds[wanted.ground].pitches < 2)
    return none;
  const auto there = at_same_ground(number, wanted);
  const auto is_free = [&](index pitch) {
    return plan_.grounds[wanted.ground].offers(pitch, plan_.booking_at(*wanted.day, wanted.time))
           && std::ranges::count(there, pitch, &match::pitch) == 0;
  };
  if (wanted.pitch != none && is_free(wanted.pitch))
    return wanted.pitch;
  for (index pitch = 0; pitch < plan_.grounds[wanted.ground].pitches; ++pitch)
    if (is_free(pitch))
      return pitch;
  return none;
}

bool match_diary::breaks(index number, const match& wanted, const constraint& rule,
                         bool at_home) const {
  if (rule.kind != constraint_kind::alternate_at_home)
    return forbids(rule, at_home, *wanted.day);
  const auto is_partner
    = [&](const match& x) { return std::ranges::count(rule.teams, x.home) > 0; };
  return at_home && !others(*wanted.day, number, is_partner).empty();
}

std::vector<obstacle> match_diary::obstacles(index number, const match& wanted) const {
  const auto day = *wanted.day;
  std::vector<obstacle> found;
  if (includes(plan_.closed, day))
    found.push_back({obstacle_kind::date_closed, none});
  else if (!plan_.is_open(day))
    found.push_back({obstacle_kind::outside_season, none});
  for (const auto member : {wanted.home, wanted.away}) {
    if (plays_on(member, day, number))
      found.push_back({obstacle_kind::team_busy, member});
    for (const auto rule : constraints_[member])
      if (breaks(number, wanted, plan_.constraints[rule], member == wanted.home))
        found.push_back({obstacle_kind::constraint, rule});
  }
  if (const auto& home = plan_.teams[wanted.home];
      home.ground == wanted.ground
      && plan_.booking_at(day, wanted.time).runs_past(closing_on(home.ground_closed, day)))
    found.push_back({obstacle_kind::club_ground_closed, wanted.home});
  if (const auto kind = ground_obstacle(number, wanted))
    found.push_back({*kind, wanted.ground});
  const auto needs_referee = [&](const match& x) {
    return x.referee == wanted.referee && plan_.overlap(x.time, wanted.time);
  };
  if (wanted.referee != none && !others(day, number, needs_referee).empty())
    found.push_back({obstacle_kind::referee_busy, wanted.referee});
  return found;
}

bool match_diary::is_preference(obstacle found) const {
  return found.kind == obstacle_kind::constraint && plan_.constraints[found.subject].preference;
}

bool match_diary::has_match_for(const constraint& rule) const {
  return std::ranges::any_of(matches_, [&](const match& x) {
    return x.home == rule.teams[0] && x.away == rule.teams[1] && x.day
           && includes(rule.dates, *x.day);
  });
}

} // namespace touchline::scheduling
