#include "actors/league/fixture_manager/division.hpp"

#include "actors/league/local_date.hpp"
#include "actors/league/season_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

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
}

void apply_agreement(const AgreedChange& change, FixtureManagerState& state) {
  auto& agreed = *state.mutable_division()->mutable_agreed();
  if (const auto at = std::ranges::find(agreed, change.team(), &AgreedChange::team);
      at != agreed.end())
    agreed.erase(at);
  if ((change.leaves() || !change.name().empty())
      && std::ranges::contains(state.teams(), change.team(), &TeamRef::team))
    *agreed.Add() = change;
}

} // namespace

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

std::string_view season_time_zone(const FixtureManagerState& state) {
  const auto& of_league = state.division().time_zone();
  return state.rules().time_zone().empty() && !of_league.empty() ? of_league
                                                                 : time_zone_of(state.rules());
}

std::string today_of(const FixtureManagerState& state, const header& head) {
  return local_date(head.time_ms, season_time_zone(state));
}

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
  return refusal{
    CONFLICT,
    phrase(
      "season.rollover-running",
      "The next season of {division} is being started from this table. Try again in a few seconds.",
      {{"division", state.league_name()}})};
}

std::optional<refusal> check_division_rules(const FixtureManagerState& state,
                                            const SeasonRules& rules) {
  const auto& before = state.rules();
  if (!state.division().described()
      || (rules.promoted() == before.promoted() && rules.play_offs() == before.play_offs()
          && rules.relegated() == before.relegated()))
    return std::nullopt;
  return refusal{CONFLICT, phrase("rules.set-by-league",
                                  "Promotion and relegation for {division} are part of the "
                                  "league's settings. Change them there.",
                                  {{"division", state.league_name()}})};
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
    case DivisionEvent::kUndoing:
      return state.mutable_division()->set_undoing(event.undoing());
    case DivisionEvent::kHandOverUndone:
      return state.mutable_division()->clear_succession();
    case DivisionEvent::kTimeZone:
      return state.mutable_division()->set_time_zone(event.time_zone());
    case DivisionEvent::kMovedOut:
    case DivisionEvent::kMovedIn:
      return apply_team_move(event, state);
    case DivisionEvent::kPromotion:
      if (event.promotion().ByteSizeLong() == 0)
        return state.mutable_division()->clear_promotion();
      *state.mutable_division()->mutable_promotion() = event.promotion();
      return;
    case DivisionEvent::kSharedPlayOff:
      if (event.shared_play_off().ByteSizeLong() == 0)
        return state.mutable_division()->clear_shared_play_off();
      *state.mutable_division()->mutable_shared_play_off() = event.shared_play_off();
      return;
    case DivisionEvent::kAgreed:
      return apply_agreement(event.agreed(), state);
    case DivisionEvent::EVENT_NOT_SET:
      return;
  }
}

} // namespace touchline::actors
