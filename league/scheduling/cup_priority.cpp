#include "league/scheduling/cup_priority.hpp"

#include <algorithm>

namespace touchline::scheduling {

namespace {

bool share_a_team(const match& one, const match& other) {
  const auto plays
    = [&other](index member) { return member == other.home || member == other.away; };
  return plays(one.home) || plays(one.away);
}

std::optional<rearrangement> rearrange_cup_matches(league_plan plan, open_matches& open, date today,
                                                   date earliest) {
  for (const auto* list : {&open.league, &open.yielding})
    for (const auto& x : *list) {
      auto& lifted = plan.matches[x.number];
      if (lifted.day < today)
        continue;
      for (auto& tie : open.cup)
        if (tie.cup && lifted.day && share_a_team(lifted, plan.matches[tie.number]))
          tie.cup->league_dates.push_back(*lifted.day);
      lifted.day.reset();
    }
  return rearrange(plan, open.cup, today, earliest);
}

/// The yielding matches that need a team, a pitch or a referee that a placed match has taken.
std::vector<open_match> displaced_matches(const league_plan& plan, const open_matches& open) {
  const match_diary with{plan};
  match_diary without{plan};
  for (const auto number : open.placed) {
    auto lifted = plan.matches[number];
    lifted.day.reset();
    without.replace(number, lifted);
  }
  auto out = open.yielding;
  std::erase_if(out, [&](const open_match& x) {
    const auto& now = plan.matches[x.number];
    const auto takes_team = [&](index number) {
      return plan.matches[number].day == now.day && share_a_team(plan.matches[number], now);
    };
    return !now.day
           || (std::ranges::none_of(open.placed, takes_team)
               && with.obstacles(x.number, now) == without.obstacles(x.number, now));
  });
  return out;
}

} // namespace

std::optional<rearrangement> rearrange_around_cups(league_plan plan, open_matches open, date today,
                                                   date earliest) {
  const auto cups = rearrange_cup_matches(plan, open, today, earliest);
  if (!cups)
    return std::nullopt;
  for (const auto& [number, moved] : cups->moved) {
    plan.matches[number] = moved;
    open.placed.push_back(number);
  }
  for (auto& x : displaced_matches(plan, open))
    open.league.push_back(std::move(x));
  auto out = rearrange(plan, open.league, today, earliest);
  if (!out || out->moved.size() + cups->moved.size() > max_rearranged_matches)
    return std::nullopt;
  out->moved.insert(out->moved.end(), cups->moved.begin(), cups->moved.end());
  out->unplaced.insert(out->unplaced.end(), cups->unplaced.begin(), cups->unplaced.end());
  out->broken.insert(out->broken.end(), cups->broken.begin(), cups->broken.end());
  std::ranges::sort(out->moved, {}, [](const auto& x) { return x.first; });
  return out;
}

} // namespace touchline::scheduling
