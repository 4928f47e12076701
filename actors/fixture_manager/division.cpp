#include "actors/fixture_manager/division.hpp"

#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/play_offs.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "actors/fixture_manager/season_end.hpp"
#include "messages/match_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

DivisionTerms present_terms(const FixtureManagerState& state) {
  DivisionTerms terms;
  terms.set_described(state.division().described());
  terms.set_name(state.league_name());
  terms.set_time_zone(state.rules().time_zone());
  terms.set_promoted(state.rules().promoted());
  terms.set_play_offs(state.rules().play_offs());
  terms.set_relegated(state.rules().relegated());
  return terms;
}

/// Takes over as much promotion and relegation as the table has room for. Play-offs that have begun
/// stay as they are, and a complete season gets none.
void take_places(const FixtureManagerState& state, const DivisionTerms& wanted, uint32_t tables,
                 DivisionTerms& terms) {
  auto room = static_cast<uint32_t>(std::ranges::count_if(
    state.teams(), [&state](const TeamRef& x) { return !is_expelled(state.rules(), x.team()); }));
  const auto groups = parallel_tables(state.rules());
  if (!has_play_offs(state)) {
    terms.set_promoted(std::min(wanted.promoted() / tables, room / groups));
    const auto fits = groups * terms.promoted() + wanted.play_offs() <= room;
    terms.set_play_offs(fits && !state.completed() ? wanted.play_offs() : 0);
  }
  room -= std::min(room, groups * terms.promoted() + terms.play_offs());
  terms.set_relegated(std::min(wanted.relegated() / tables, room / groups));
}

DivisionTerms terms_after(const FixtureManagerState& state, const DivisionTerms& sent) {
  auto terms = present_terms(state);
  terms.set_described(sent.described());
  if (sent.described() || state.division().described()) {
    const auto& wanted = sent.described() ? sent : state.division().own_terms();
    terms.set_name(wanted.name());
    // A league that rolls over automatically expects the numbers that it was created with.
    if (state.rules().pyramid().empty())
      take_places(state, wanted, sent.described() ? parallel_tables(state.rules()) : 1, terms);
  }
  if (!sent.time_zone().empty())
    terms.set_time_zone(sent.time_zone());
  return terms;
}

void put_terms(const DivisionTerms& terms, SeasonRules& rules) {
  rules.set_time_zone(terms.time_zone());
  rules.set_promoted(terms.promoted());
  rules.set_play_offs(terms.play_offs());
  rules.set_relegated(terms.relegated());
}

void apply_terms(const DivisionTerms& terms, FixtureManagerState& state) {
  if (!state.division().described())
    *state.mutable_division()->mutable_own_terms() = present_terms(state);
  state.mutable_division()->set_described(terms.described());
  // The list that was posted can still be posted again.
  if (!state.has_posted_rules())
    *state.mutable_posted_rules() = state.rules();
  state.set_league_name(terms.name());
  put_terms(terms, *state.mutable_rules());
  // Undoing an earlier decision must not undo the terms.
  for (auto& x : *state.mutable_decisions())
    if (x.has_rules())
      put_terms(terms, *x.mutable_rules());
  state.set_changes(state.changes() + 1);
}

void apply_team_move(const DivisionEvent& event, FixtureManagerState& state) {
  auto& moved = *state.mutable_rules()->mutable_moved();
  if (event.has_moved_out())
    *moved.Add() = event.moved_out();
  else
    moved.erase(std::remove(moved.begin(), moved.end(), event.moved_in()), moved.end());
  // The last part of a split takes up the change.
  if (const auto parts = state.rules().split().sizes_size(); parts > 0) {
    if (!state.has_posted_rules())
      *state.mutable_posted_rules() = state.rules();
    auto& last = (*state.mutable_rules()->mutable_split()->mutable_sizes())[parts - 1];
    last = event.has_moved_out() ? last - 1 : last + 1;
  }
  // Undoing an earlier decision would restore rules with other teams.
  state.clear_decisions();
  state.set_changes(state.changes() + 1);
  count_again(state);
}

/// `Message` has a league, a season and a pyramid.
template <class Message>
LeagueTableCheck table_check_for(const Message& message) {
  LeagueTableCheck check;
  check.set_league(message.league());
  check.set_season(message.season());
  check.set_pyramid(message.pyramid());
  return check;
}

void record_terms(const FixtureManagerState& state, const DivisionTerms& terms,
                  decision<FixtureManagerEvent>& result) {
  FixtureManagerEvent event;
  *event.mutable_division()->mutable_configured() = terms;
  auto next = state;
  fixture_manager::apply(next, event);
  result.record(std::move(event));
  tell_season(state, next, result);
  if (!terms.described() || !state.closed() || !relegates_by_itself(state))
    return;
  // From now on the rollover decides where relegated teams play.
  call_back_relegated(state, result);
  FixtureManagerEvent nobody;
  nobody.mutable_relegated()->set_as_of(state.closed_as_of());
  result.record(std::move(nobody));
}

} // namespace

uint32_t parallel_tables(const SeasonRules& rules) {
  return rules.has_split() ? 1U : std::max(static_cast<uint32_t>(rules.groups_size()), 1U);
}

bool relegates_by_itself(const FixtureManagerState& state) {
  return state.rules().pyramid().empty() && !state.division().described()
         && !state.division().held();
}

std::optional<refusal> check_not_held(const FixtureManagerState& state) {
  if (!state.division().held())
    return std::nullopt;
  return refusal{CONFLICT, "The next season of " + state.league_name()
                             + " is being started from this table. Try again in a few seconds."};
}

std::optional<refusal> check_division_rules(const FixtureManagerState& state,
                                            const SeasonRules& rules) {
  const auto& before = state.rules();
  if (!state.division().described()
      || (rules.promoted() == before.promoted() && rules.play_offs() == before.play_offs()
          && rules.relegated() == before.relegated()))
    return std::nullopt;
  return refusal{CONFLICT, "Promotion and relegation of " + state.league_name()
                             + " are part of the league's settings. Change them there."};
}

void apply_division(const DivisionEvent& event, FixtureManagerState& state) {
  switch (event.event_case()) {
    case DivisionEvent::kConfigured:
      return apply_terms(event.configured(), state);
    case DivisionEvent::kHeld:
      return state.mutable_division()->set_held(event.held());
    case DivisionEvent::kHandedOver:
      *state.mutable_division()->mutable_succession() = event.handed_over();
      return;
    case DivisionEvent::kMovedOut:
    case DivisionEvent::kMovedIn:
      return apply_team_move(event, state);
    case DivisionEvent::EVENT_NOT_SET:
      return;
  }
}

decided<FixtureManagerEvent> fixture_manager::decide(const state& now,
                                                     const SeasonConfigure& message,
                                                     const header&) {
  decision<event> result;
  if (!now.fixtures().empty() && now.next_season().empty())
    if (const auto terms = terms_after(now, message.terms());
        terms.SerializeAsString() != present_terms(now).SerializeAsString())
      record_terms(now, terms, result);
  if (!message.pyramid().empty())
    result.send(table_check_for(message));
  return result;
}

decided<FixtureManagerEvent> fixture_manager::decide(const state&, const SeasonCheck& message,
                                                     const header&) {
  TeamSurvey teams;
  teams.set_league(message.league());
  teams.set_pyramid(message.pyramid());
  teams.set_only_confirm(true);
  return decision<event>{}.send(std::move(teams)).send(table_check_for(message));
}

} // namespace touchline::actors
