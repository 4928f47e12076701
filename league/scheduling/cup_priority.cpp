#include "league/scheduling/cup_priority.hpp"

#include <algorithm>
#include <iterator>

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

/// Puts each moved cup match on a pitch that no league match has booked, if there is one.
void prefer_free_pitches(const league_plan& plan, rearrangement& cups) {
  match_diary diary{plan};
  for (const auto& [number, moved] : cups.moved)
    diary.replace(number, moved);
  for (auto& [number, moved] : cups.moved)
    if (const auto pitch = diary.free_pitch(number, moved); pitch != none) {
      moved.pitch = pitch;
      diary.replace(number, moved);
    }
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

/// The cup matches that cannot stay only because a pitch was closed or removed.
std::vector<open_match> ties_without_pitch(const league_plan& plan, const open_matches& open) {
  const match_diary diary{plan};
  const auto has_lost_pitch = [&](const open_match& x) {
    const auto& now = plan.matches[x.number];
    if (x.must_move || !now.day || now.ground == none)
      return false;
    const auto has = [found = diary.obstacles(x.number, now)](obstacle_kind kind) {
      return std::ranges::count(found, kind, &obstacle::kind) > 0;
    };
    const auto& site = plan.grounds[now.ground];
    const auto is_crowded_out
      = now.pitch == none && site.open_pitches(plan.booking_at(*now.day, now.time)) < site.pitches
        && has(obstacle_kind::ground_busy);
    return (has(obstacle_kind::pitch_closed) || is_crowded_out) && !has(obstacle_kind::team_busy)
           && !has(obstacle_kind::referee_busy) && !has(obstacle_kind::date_closed);
  };
  std::vector<open_match> out;
  std::ranges::copy_if(open.cup, std::back_inserter(out), has_lost_pitch);
  return out;
}

bool holds_up_cup(const open_match& tie, const league_plan& plan, const rearrangement& found) {
  const auto before = tie.cup ? tie.cup->before : std::nullopt;
  const auto is_late = [&](const std::pair<index, match>& x) {
    return x.first == tie.number && x.second.day != plan.matches[tie.number].day && before
           && x.second.day >= before;
  };
  return std::ranges::count(found.unplaced, tie.number, &unplaced_match::number) > 0
         || std::ranges::any_of(found.moved, is_late);
}

/// The cup matches in `with_league` have no priority.
std::optional<rearrangement> rearrange_cups_first(league_plan plan, open_matches open,
                                                  const std::vector<open_match>& with_league,
                                                  date today, date earliest) {
  std::erase_if(open.cup, [&with_league](const open_match& x) {
    return std::ranges::count(with_league, x.number, &open_match::number) > 0;
  });
  open.league.insert(open.league.begin(), with_league.begin(), with_league.end());
  auto cups = rearrange_cup_matches(plan, open, today, earliest);
  if (!cups)
    return std::nullopt;
  prefer_free_pitches(plan, *cups);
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

} // namespace

std::optional<rearrangement> rearrange_around_cups(const league_plan& plan,
                                                   const open_matches& open, date today,
                                                   date earliest) {
  auto ties = ties_without_pitch(plan, open);
  auto found = rearrange_cups_first(plan, open, ties, today, earliest);
  const auto is_late = [&](const open_match& x) { return found && holds_up_cup(x, plan, *found); };
  if (std::erase_if(ties, is_late) == 0)
    return found;
  return rearrange_cups_first(plan, open, ties, today, earliest);
}

} // namespace touchline::scheduling
