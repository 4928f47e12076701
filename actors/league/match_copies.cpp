#include "actors/league/match_copies.hpp"

#include "actors/league/cups/cup_model.hpp"
#include "actors/league/match_values.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

/// Only the season needs to know how a match came to be as it is. A reason is free text that can
/// name a person, so it must not be stored in further places.
void clear_match_history(Fixture& match) {
  // A later release's fields may be personal, or would count as a change.
  match.DiscardUnknownFields();
  match.clear_reason();
  match.clear_listed();
  match.clear_listed_slot();
  match.clear_reversed();
  match.clear_abandoned_on();
  match.clear_cause_team();
  match.clear_warnings();
}

void clear_match_outcome(Fixture& match) {
  match.clear_score();
  match.clear_former_score();
  match.clear_cause();
}

/// A place in a bracket can reveal who won an earlier match.
void clear_place_in_competition(Fixture& match) {
  match.clear_play_off();
  match.clear_decider();
  match.clear_stage();
  match.clear_tie();
  match.clear_group();
  match.clear_leg();
}

/// Keeps the round, the former score and the cause only where they decide whether a match counts
/// towards a suspension or a tally of yellow cards. The match of a merged duplicate does not count,
/// because it is listed for the real team too.
void keep_discipline_facts(const SeasonRules& rules, Fixture& match) {
  if (match.stage() != 0)
    match.clear_round();
  if (!is_played_surplus(match) && (!is_superseded(match) || match.state() != VOID))
    match.clear_former_score();
  if (!is_superseded(match) && (!match.has_score() || match.cause() != TEAM_WITHDREW))
    match.clear_cause();
  const auto is_duplicate = [&match](const Merger& x) {
    return x.duplicate() == match.home() || x.duplicate() == match.away();
  };
  if (match.has_score() && is_struck(rules, match)
      && std::ranges::none_of(rules.mergers(), is_duplicate))
    *match.mutable_former_score() = match.score();
}

/// A desk of release 0.3.0 does not expect those facts.
void clear_discipline_facts(Fixture& match) {
  match.clear_round();
  match.clear_former_score();
  if (!is_superseded(match))
    match.clear_cause();
}

FixtureState state_for_link(const SeasonRules& rules, const Fixture& match) {
  if (is_superseded(match))
    return REMOVED;
  return match.state() == AWARDED || (is_open(match) && is_struck(rules, match)) ? VOID
                                                                                 : match.state();
}

} // namespace

Fixture match_for_desk(const SeasonRules& rules, const Fixture& match, const header& head) {
  auto out = as_told(match);
  if (head.allows(4))
    keep_discipline_facts(rules, out);
  else
    clear_discipline_facts(out);
  if (is_struck(rules, out)) {
    out.set_state(VOID);
    out.clear_score();
  }
  clear_match_history(out);
  out.clear_postponed_from();
  return out;
}

Fixture arrangement_of(const Fixture& match) {
  // A change to any field that remains causes an email.
  auto out = match;
  clear_match_history(out);
  clear_match_outcome(out);
  clear_place_in_competition(out);
  out.clear_number();
  out.clear_revision();
  out.clear_round();
  out.clear_postponed_from();
  return out;
}

bool has_same_arrangement(const Fixture& a, const Fixture& b) {
  return arrangement_of(a).SerializeAsString() == arrangement_of(b).SerializeAsString();
}

Fixture match_for_link(const SeasonRules& rules, const Fixture& match) {
  auto out = match;
  out.set_state(state_for_link(rules, match));
  clear_match_history(out);
  clear_match_outcome(out);
  clear_place_in_competition(out);
  // A link shows grounds by name.
  out.clear_ground_id();
  return out;
}

TeamFixtures::Match to_link_match(const Fixture& match) {
  TeamFixtures::Match out;
  out.set_round(match.round());
  out.set_date(match.date());
  out.set_time(match.time());
  out.set_state(match.state());
  if (match.state() == POSTPONED)
    out.set_postponed_from(match.postponed_from());
  out.set_ground(match.ground());
  out.set_pitch(match.pitch());
  return out;
}

Fixture to_added_match(const FixtureAdd& command) {
  Fixture out;
  out.set_home(command.home());
  out.set_away(command.away());
  out.set_decider(command.decider());
  out.set_reason(command.reason());
  put_slot(slot_of(command), out);
  if (out.round().empty() && out.decider())
    out.set_round("Decider");
  out.set_state(out.date().empty() ? POSTPONED : SCHEDULED);
  return out;
}

FixtureAdd to_fixture_add(const Fixture& match) {
  FixtureAdd out;
  out.set_home(match.home());
  out.set_away(match.away());
  out.set_decider(match.decider());
  out.set_reason(match.reason());
  put_slot(slot_of(match), out);
  return out;
}

} // namespace touchline::actors
