#include "actors/league/fixture_manager/match_moves.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/fixture_manager/play_offs.hpp"
#include "actors/league/match_values.hpp"
#include "messages/league/field_names.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/text.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

void remember_abandonment(Fixture& match) {
  if (match.state() == ABANDONED && !match.has_score())
    match.set_abandoned_on(match.date());
}

} // namespace

void remember_listed_slot(Fixture& match) {
  if (!match.has_listed_slot())
    *match.mutable_listed_slot() = slot_of(match);
}

void clear_cause(Fixture& match) {
  match.clear_cause();
  match.clear_cause_team();
}

void set_new_date(Fixture& match, const std::string& date) {
  remember_abandonment(match);
  match.set_date(date);
  match.clear_postponed_from();
  if (match.has_score())
    return;
  if (match.state() == VOID)
    clear_cause(match);
  match.clear_state();
}

void postpone(Fixture& match) {
  remember_abandonment(match);
  if (match.state() == VOID)
    clear_cause(match);
  if (!match.date().empty())
    match.set_postponed_from(match.date());
  match.clear_date();
  match.clear_time();
  match.set_state(POSTPONED);
}

void set_venue(Fixture& match, const std::optional<std::string>& ground,
               const std::optional<std::string>& ground_id,
               const std::optional<std::string>& pitch) {
  const auto is_other
    = (ground && *ground != match.ground()) || (ground_id && *ground_id != match.ground_id());
  if (is_other) {
    match.set_ground(ground.value_or(std::string{}));
    match.set_ground_id(ground_id.value_or(std::string{}));
    match.clear_pitch();
  }
  if (pitch)
    match.set_pitch(*pitch);
}

void reopen(Fixture& match) {
  if (match.date() == match.postponed_from()) {
    match.clear_date();
    match.clear_time();
  }
  match.set_state(match.date().empty() ? POSTPONED : SCHEDULED);
  match.clear_reason();
  clear_cause(match);
}

void mark_abandonment(Fixture& match) {
  if (match.state() == ABANDONED)
    match.set_abandoned_on(match.date());
  else if (match.abandoned_on() == match.date())
    match.clear_abandoned_on();
}

void restore_abandonment(Fixture& match) {
  if (match.date().empty() || match.abandoned_on() != match.date())
    return;
  match.set_state(ABANDONED);
  match.clear_abandoned_on();
}

void award_walkover(Fixture& match, Award award, const std::string& team,
                    const std::string& reason) {
  mark_abandonment(match);
  match.mutable_score()->set_award(award);
  if (match.state() == POSTPONED)
    match.set_date(match.postponed_from());
  match.clear_state();
  match.set_cause(TEAM_WITHDREW);
  match.set_cause_team(team);
  match.set_reason(reason);
}

void cancel_walkover(Fixture& match) {
  match.clear_score();
  reopen(match);
  restore_abandonment(match);
}

bool has_same_teams(const Fixture& a, const Fixture& b) {
  return std::minmax(a.home(), a.away()) == std::minmax(b.home(), b.away());
}

std::optional<phrase> check_slot(const FixtureManagerState& now, const MatchSlot& slot) {
  for (auto wrong :
       {check_decision({}, slot.date()), check_kick_off(slot.time()), check_venue(slot)})
    if (wrong)
      return wrong;
  if (auto wrong
      = slot.round().empty() ? std::nullopt : check_name(field_names::round_name, slot.round()))
    return wrong;
  if (const auto date = parse_date(slot.date()))
    return check_last_day(now.rules().play_offs(), *date);
  return std::nullopt;
}

} // namespace touchline::actors
