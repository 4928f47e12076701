#include "actors/league/fixture_manager/meetings.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/fixture_manager/meeting_facts.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/split_state.hpp"
#include "actors/league/match_values.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <vector>

namespace touchline::actors {

namespace {

/// The matches of two teams, divided into those that count and the rest.
struct pair_meetings {
  std::vector<const Fixture*> kept;
  std::vector<const Fixture*> spare;
};

/// The pairs of teams, in the order of their first matches.
struct pair_list {
  pair_meetings& of(const Fixture& match) {
    const auto [place, is_new]
      = places.emplace(std::minmax(match.home(), match.away()), all.size());
    return is_new ? all.emplace_back() : all[place->second];
  }

  std::map<std::pair<std::string_view, std::string_view>, size_t> places;
  std::vector<pair_meetings> all;
};

bool was_played(const Fixture& match) {
  return has_own_result(match) || is_played_surplus(match);
}

/// Nobody plays after the season was ended.
bool can_return(const SeasonRules& rules, const Fixture& match) {
  return is_surplus(match) && (was_played(match) || rules.ending() == PLAYED_OUT);
}

/// A match that was moved keeps its place in the order of the season.
auto order_of_meeting(const Fixture* match) {
  const auto& date = match->has_listed_slot() ? match->listed_slot().date()
                     : match->date().empty()  ? match->postponed_from()
                                              : match->date();
  return std::tuple{date.empty(), std::string_view{date}, match->number()};
}

/// Moves the best spare matches to `kept` until there are enough.
void keep_meetings(pair_meetings& pair, uint32_t meetings) {
  const auto most_at_one_ground = (meetings + 1) / 2;
  while (pair.kept.size() < meetings && !pair.spare.empty()) {
    const auto best = std::ranges::min_element(pair.spare, {}, [&](const Fixture* x) {
      const auto hosted = std::ranges::count(pair.kept, x->home(), &Fixture::home);
      return std::tuple{!was_played(*x), hosted >= int64_t{most_at_one_ground},
                        order_of_meeting(x)};
    });
    pair.kept.push_back(*best);
    pair.spare.erase(best);
  }
}

/// With an odd number of meetings, the earliest ones may leave a team at home far more often than
/// away. Exchanges open matches for those at the other ground while that evens it out.
void balance_home_matches(std::vector<pair_meetings>& pairs) {
  std::map<std::string_view, int> lead;
  for (const auto& pair : pairs)
    for (const auto* x : pair.kept) {
      ++lead[x->home()];
      --lead[x->away()];
    }
  const auto exchange = [&lead](pair_meetings& pair) {
    for (auto& kept : pair.kept)
      for (auto& spare : pair.spare) {
        const auto hosted = std::ranges::count(pair.kept, kept->home(), &Fixture::home);
        if (has_own_result(*kept) || spare->home() == kept->home()
            || 2 * hosted <= std::ssize(pair.kept) || lead[kept->home()] - lead[kept->away()] <= 2)
          continue;
        lead[kept->home()] -= 2;
        lead[kept->away()] += 2;
        std::swap(kept, spare);
        return true;
      }
    return false;
  };
  // Every exchange lowers the sum of the squared leads, so this ends.
  while (std::ranges::count_if(pairs, exchange) > 0) {
  }
}

Fixture as_needed_again(Fixture match) {
  const auto has_result = was_played(match);
  reopen(match);
  if (has_result) {
    *match.mutable_score() = match.former_score();
    match.clear_former_score();
    match.clear_state();
  } else {
    restore_abandonment(match);
  }
  match.set_revision(match.revision() + 1);
  return match;
}

} // namespace

Fixture as_surplus(Fixture match) {
  // A walkover is awarded again if the match comes back and the team is still withdrawn.
  if (is_withdrawal_walkover(match))
    match.clear_score();
  if (match.has_score()) {
    *match.mutable_former_score() = match.score();
    match.clear_score();
    match.clear_abandoned_on();
  } else if (match.state() == ABANDONED) {
    match.set_abandoned_on(match.date());
  } else if (match.abandoned_on().empty()) {
    match.clear_former_score();
  }
  clear_cause(match);
  match.set_state(VOID);
  match.set_cause(FEWER_MEETINGS);
  match.set_reason("The number of meetings was reduced");
  match.set_revision(match.revision() + 1);
  return match;
}

FixtureManagerEvent::Changed matches_for_meetings(const FixtureManagerState& now,
                                                  uint32_t meetings) {
  if (meetings == usual_meetings(now.rules()))
    return {};
  const auto is_fewer = meetings < usual_meetings(now.rules());
  pair_list pairs;
  for (const auto& x : now.fixtures()) {
    if (!is_league_match(x) || is_struck(now.rules(), x)
        || (is_void(x) && (is_fewer || !can_return(now.rules(), x))))
      continue;
    auto& pair = pairs.of(x);
    (is_fewer || is_surplus(x) ? pair.spare : pair.kept).push_back(&x);
  }
  for (auto& pair : pairs.all)
    keep_meetings(pair, meetings);
  if (is_fewer)
    balance_home_matches(pairs.all);
  const departure_rule rule{now};
  FixtureManagerEvent::Changed result;
  for (const auto& pair : pairs.all)
    for (const auto* x : is_fewer ? pair.spare : pair.kept)
      if (is_fewer || is_surplus(*x))
        *result.add_fixtures() = is_fewer ? as_surplus(*x) : rule.required(as_needed_again(*x));
  auto& changed = *result.mutable_fixtures();
  std::sort(changed.pointer_begin(), changed.pointer_end(),
            [](const Fixture* a, const Fixture* b) { return a->number() < b->number(); });
  return result;
}

FixtureManagerEvent::Changed matches_for_return(const FixtureManagerState& now,
                                                const SeasonRules& rules,
                                                const FixtureManagerEvent::Changed& returning) {
  const auto meetings = usual_meetings(rules);
  if (meetings != usual_meetings(now.rules()) || has_split_already(rules))
    return {};
  std::map<uint32_t, const Fixture*> changed;
  for (const auto& x : returning.fixtures())
    changed[x.number()] = &x;
  const auto as_returning = [&changed](const Fixture& present) -> const Fixture& {
    const auto at = changed.find(present.number());
    return at == changed.end() ? present : *at->second;
  };
  // A page of history asks this for each entry, and grouping all matches by their teams is slow.
  const auto may_be_spare = [&](const Fixture& present) {
    const auto& x = as_returning(present);
    return is_league_match(x) && !is_struck(rules, x)
           && (is_surplus(x) || (!is_void(x) && !counts_in_table(now.rules(), present)));
  };
  if (std::ranges::none_of(now.fixtures(), may_be_spare))
    return {};
  const auto extra = extra_matches(now, meetings);
  pair_list too_many;
  pair_list too_few;
  for (const auto& present : now.fixtures()) {
    const auto& x = as_returning(present);
    if (!is_league_match(x) || is_struck(rules, x) || x.state() == REMOVED)
      continue;
    if (!is_void(x) && !extra.contains(x.number())) {
      const auto is_unchecked
        = !counts_in_table(now.rules(), present) && missed_reduction(now, present);
      (is_unchecked ? too_many.of(x).spare : too_many.of(x).kept).push_back(&x);
    }
    if (!is_surplus(x))
      too_few.of(x).kept.push_back(&x);
    else if (can_return(rules, x) && (is_struck(now.rules(), x) || !can_return(now.rules(), x)))
      too_few.of(x).spare.push_back(&x);
  }
  for (auto* pairs : {&too_many, &too_few})
    for (auto& pair : pairs->all)
      keep_meetings(pair, meetings);
  balance_home_matches(too_many.all);
  FixtureManagerEvent::Changed result;
  for (const auto& pair : too_many.all)
    for (const auto* x : pair.spare)
      *result.add_fixtures() = as_surplus(*x);
  for (const auto& pair : too_few.all)
    for (const auto* x : pair.kept)
      if (is_surplus(*x))
        *result.add_fixtures() = as_needed_again(*x);
  return result;
}

void record_meetings(const FixtureManagerState& now, const FixtureManagerEvent::Changed& matches,
                     decision<FixtureManagerEvent>& result) {
  change_fixtures(now, matches, result);
  for (const auto& x : matches.fixtures())
    if (x.has_score()) {
      auto info = result_of(now, x);
      info.set_goals_kept(true);
      result.send(std::move(info));
    }
}

} // namespace touchline::actors
