#include "server/imports/planned_rows.hpp"

#include "actors/league/calendar.hpp"
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/season_rules.hpp"
#include "league/files/file_errors.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/imports/match_merge.hpp"

namespace touchline::server {

namespace {

/// Leaves out a division's play-offs and deciders.
bool is_checked(const Fixture& x, const SeasonRules& rules) {
  return is_in_bracket(x) && (rules.cup() || is_league_match(x));
}

} // namespace

bool is_in_bracket(const Fixture& match) {
  return match.state() != REMOVED && !actors::is_superseded(match);
}

league::plain_match to_plain_match(const league::season_match& match, team_keys teams) {
  return {.home = std::move(teams.first),
          .away = std::move(teams.second),
          .date = match.date,
          .time = match.time,
          .result = match.counts() ? match.full_time : std::nullopt,
          .is_off = !match.counts() && match.status != league::match_status::none};
}

league::stored_season to_stored_season(const FixtureList& list) {
  const auto& rules = list.rules();
  league::stored_season out{.key = list.season(),
                            .meetings
                            = rules.cup() || rules.has_split() ? 0 : usual_meetings(rules),
                            .is_complete = list.complete()};
  for (const auto& x : list.fixtures()) {
    if (!is_checked(x, rules))
      continue;
    const auto day = actors::parse_date(last_slot(x).date());
    auto& match = out.matches.emplace_back(league::plain_match{
      x.home(), x.away(), day ? league::to_calendar_date(*day) : league::calendar_date{},
      x.time()});
    if (x.has_score())
      match.result = {static_cast<int>(x.score().home()), static_cast<int>(x.score().away())};
    match.is_off = !x.has_score() && x.state() != SCHEDULED;
  }
  return out;
}

row_planner::row_planner(const std::string& key, const known_season& known,
                         const FixtureList& season)
  : rewards_shoot_outs_{season.rules().cup() || actors::has_league_shoot_outs(season.rules())},
    out_{
      .season = to_stored_season(season), .is_new = !known.list, .is_cup = season.rules().cup()} {
  out_.season.key = key;
  for (const auto& x : season.teams())
    out_.names.try_emplace(x.team(), x.name());
  for (const auto& x : season.fixtures())
    if (is_checked(x, season.rules()))
      positions_.emplace(x.number(), positions_.size());
  if (known.imports)
    for (const auto& x : known.imports->said())
      said_[x.number()] = slot_of(x);
}

void row_planner::add(const league::season_match& match, team_keys teams, const Fixture* stored) {
  auto& row = out_.rows.emplace_back(
    league::planned_row{to_plain_match(match, std::move(teams)), match.place, match.id});
  row.drops_shoot_out = match.shoot_out && match.counts() && !rewards_shoot_outs_;

  const auto at = stored == nullptr ? positions_.end() : positions_.find(stored->number());
  if (stored == nullptr || at == positions_.end())
    return;
  row.stored = at->second;
  const auto is_known = [&match](const MatchSlot& slot) {
    return (!match.date || match.date.to_string() == slot.date())
           && (match.time.empty() || match.time == slot.time());
  };
  const auto was_postponed = match.date && match.date.to_string() == stored->postponed_from();
  row.has_new_slot = !was_postponed && !is_known(slot_of(*stored))
                     && !is_known(stored->listed_slot()) && !is_known(said_[stored->number()]);
}

void leave_out_row(const league::season_match& match, league::import_code code, const phrase& why,
                   season_update& plan) {
  auto& fault
    = plan.report.left_out.emplace_back(league::row_fault(code, match.place, match.number, why));
  fault.message = league::in_file(plan.record.file(), fault.place, why);
}

} // namespace touchline::server
