// Tells a league's alerts about the changes that the season announces to its table and its emails.
#include "actors/league/calendar.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/local_date.hpp"
#include "actors/league/match_copies.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/push/push_limits.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace touchline::actors {

namespace {

const Fixture* announced_match(const outgoing_message& sent) {
  if (sent.number == number_of<InfoFixtureChanged>)
    return &static_cast<const InfoFixtureChanged&>(*sent.body).fixture();
  if (sent.number == number_of<InfoFixtureCompleted>)
    return &static_cast<const InfoFixtureCompleted&>(*sent.body).fixture();
  return nullptr;
}

bool deserves_alert(const Fixture& before, const Fixture& after, const std::string& first_day) {
  if (has_same_score(before, after) && has_same_arrangement(before, after))
    return false;
  // A match that gets its first date has not moved.
  if (before.state() == SCHEDULED && before.date().empty() && !after.has_score())
    return false;
  const auto day = after.has_score() && after.state() != AWARDED
                     ? after.date()
                     : std::max(before.date(), after.date());
  return day.empty() || day >= first_day;
}

PushChange change_for_alert(const FixtureManagerState& season, const Fixture& match) {
  PushChange change;
  change.set_league(season.league());
  change.set_season(season.season());
  auto& before = *change.mutable_before() = arrangement_of(match);
  before.set_number(match.number());
  if (match.has_score())
    *before.mutable_score() = match.score();
  if (match.has_former_score())
    *before.mutable_former_score() = match.former_score();
  change.add_teams(match.home());
  change.add_teams(match.away());
  for (const auto& merger : season.rules().mergers())
    if (merger.team() == match.home() || merger.team() == match.away())
      change.add_teams(merger.duplicate());
  return change;
}

} // namespace

decided<FixtureManagerEvent> fixture_manager::decide(const state& season, const PushWatch& message,
                                                     const header&) {
  decision<event> result;
  if (season_exists(season) && season.alerts() != message.on())
    result.events.emplace_back().set_alerts(message.on());
  return result;
}

void fixture_manager::note_for_alerts(const state& before, const header& head,
                                      decision<event>& made) {
  std::map<uint32_t, const Fixture*> changed;
  for (const auto& sent : made.messages)
    if (const auto* match = announced_match(sent);
        match && match->number() > 0
        && std::cmp_less_equal(match->number(), before.fixtures_size()))
      changed[match->number()] = match;
  if (changed.empty())
    return;
  const auto today = local_day(head.plausible_ms(), season_time_zone(before));
  const auto first_day
    = to_text(std::chrono::year_month_day{today - std::chrono::days{max_push_match_age_days}});
  PushNote note;
  note.set_pyramid(std::string{pyramid_of(before.league())});
  for (const auto& [number, match] : changed)
    if (const auto was = as_told(before.fixtures(static_cast<int>(number) - 1));
        deserves_alert(was, *match, first_day))
      *note.add_changes() = change_for_alert(before, was);
  if (!note.changes().empty())
    made.send(std::move(note));
}

} // namespace touchline::actors
