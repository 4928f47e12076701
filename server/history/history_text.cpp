#include "server/history/history_text.hpp"

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/match_values.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "league/files/formats/currency.hpp"
#include "messages/league/administration/undo.hpp"
#include "messages/league/clubs/clubs.pb.h"
#include "messages/league/clubs/sponsors.pb.h"
#include "messages/league/clubs/teams.pb.h"
#include "messages/league/clubs/transfers.pb.h"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/matches/calendars.hpp"
#include "messages/league/matches/grounds.pb.h"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.pb.h"
#include "messages/league/privacy/published_results.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/league/site/site.pb.h"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/catalogue.hpp"
#include "server/history/cup_entries.hpp"
#include "server/history/decision_entries.hpp"
#include "server/history/field_changes.hpp"
#include "server/history/money_entries.hpp"
#include "server/history/notice_entries.hpp"
#include "server/history/people_entries.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace touchline::server {

namespace {

// -- matches --------------------------------------------------------------------------------------

phrase spoken_kick_off(const Fixture& match) {
  if (match.time().empty())
    return spoken_date(match.date());
  return phrase("history.date-and-time", "{date} at {time}",
                {{"date", spoken_date(match.date())}, {"time", match.time()}});
}

phrase spoken_match(const history_fact& fact, const Fixture& match) {
  return phrase("history.match", "{home} v {away}",
                {{"home", fact.name_of(match.home())}, {"away", fact.name_of(match.away())}});
}

phrase spoken_goals(uint32_t home, uint32_t away) {
  return phrase("history.goals", "{home}–{away}", {{"home", home}, {"away", away}});
}

/// "2–1", or "0–3 (awarded to Bay)".
phrase spoken_score(const history_fact& fact, const Fixture& match) {
  const auto& score = match.score();
  auto goals = spoken_goals(score.home(), score.away());
  if (score.award() == TO_NOBODY)
    return phrase("history.score-both-lose", "{goals} (a defeat for both teams)",
                  {{"goals", goals}});
  if (score.award() == TO_HOME || score.award() == TO_AWAY) {
    const auto winner = fact.name_of(score.award() == TO_HOME ? match.home() : match.away());
    if (score.ruling() != Score::NO_RULING)
      return phrase("history.score-ruling",
                    "{goals} (awarded to {team}; their opponents are disqualified{kept, select, "
                    "true {, and the later result stands} other {}})",
                    {{"goals", goals},
                     {"team", winner},
                     {"kept", score.ruling() == Score::LATER_RESULT_STANDS}});
    if (score.home() + score.away() == 0)
      return phrase("history.score-walkover", "a walkover for {team}", {{"team", winner}});
    return phrase("history.score-awarded", "{goals} (awarded to {team})",
                  {{"goals", goals}, {"team", winner}});
  }
  if (!has_shoot_out(score))
    return score.extra_time()
             ? phrase("history.score-extra-time", "{goals} after extra time", {{"goals", goals}})
             : goals;
  return phrase(
    "history.score-penalties", "{goals} ({penalties} on penalties)",
    {{"goals", goals}, {"penalties", spoken_goals(score.shootout_home(), score.shootout_away())}});
}

phrase moved_match_sentence(const phrase& match, const Fixture& before, const Fixture& after) {
  if (before.date().empty())
    return phrase("history.match-rearranged", "{match} was rearranged for {when}",
                  {{"match", match}, {"when", spoken_kick_off(after)}});
  if (before.date() == after.date() && !after.time().empty())
    return phrase("history.kick-off-changed", "{match} now kicks off at {time} on {date}",
                  {{"match", match}, {"time", after.time()}, {"date", spoken_date(after.date())}});
  return phrase(
    "history.match-moved", "{match} was moved from {from} to {to}",
    {{"match", match}, {"from", spoken_date(before.date())}, {"to", spoken_kick_off(after)}});
}

phrase relocated_match_sentence(const phrase& match, const Fixture& after) {
  if (!after.ground().empty())
    return phrase("history.match-relocated", "{match} was moved to {ground}",
                  {{"match", match}, {"ground", venue_text(after)}});
  return phrase(
    "history.match-at-home-ground",
    "{match} was moved to the home team's ground{has_pitch, select, true {, {pitch}} other {}}",
    {{"match", match}, {"has_pitch", !after.pitch().empty()}, {"pitch", after.pitch()}});
}

phrase match_sentence(const history_fact& fact) {
  const auto& before = history_as<Fixture>(fact.before);
  const auto& after = history_as<Fixture>(fact.after);
  const auto match = spoken_match(fact, fact.kind == HistoryEntry::MATCH_REVERSED ? before : after);
  const bool is_dated = !after.date().empty();
  switch (fact.kind) {
    case HistoryEntry::RESULT_ENTERED:
      if (after.score().award() == BY_GOALS)
        return phrase("history.result-entered", "{match} finished {score}",
                      {{"match", match}, {"score", spoken_score(fact, after)}});
      return phrase("history.result-awarded", "{match} was recorded as {score}",
                    {{"match", match}, {"score", spoken_score(fact, after)}});
    case HistoryEntry::RESULT_CORRECTED:
      if (has_same_score(before, after))
        return phrase("history.scorers-corrected", "{match} had its scorers corrected",
                      {{"match", match}});
      return phrase("history.result-corrected", "{match} was corrected from {before} to {after}",
                    {{"match", match},
                     {"before", spoken_score(fact, before)},
                     {"after", spoken_score(fact, after)}});
    case HistoryEntry::RESULT_REMOVED:
      return phrase("history.result-removed", "{match} had its result removed: it was {score}",
                    {{"match", match}, {"score", spoken_score(fact, before)}});
    case HistoryEntry::MATCH_ADDED:
      return phrase("history.match-added",
                    "{match} was added{decider, select, true { as a decider} other {}}{dated, "
                    "select, true { for {when}} other {}}",
                    {{"match", match},
                     {"decider", after.decider()},
                     {"dated", is_dated},
                     {"when", spoken_kick_off(after)}});
    case HistoryEntry::PLAY_OFF_DRAWN:
      return phrase("history.play-off-drawn",
                    "{match} was drawn as a play-off{dated, select, true { for {when}} other {}}",
                    {{"match", match}, {"dated", is_dated}, {"when", spoken_kick_off(after)}});
    case HistoryEntry::MATCH_REMOVED:
      return phrase("history.match-removed", "{match} was removed from the fixtures",
                    {{"match", match}});
    case HistoryEntry::MATCH_POSTPONED:
      return phrase("history.match-postponed",
                    "{match} was postponed{dated, select, true { from {date}} other {}}",
                    {{"match", match},
                     {"dated", !before.date().empty()},
                     {"date", spoken_date(before.date())}});
    case HistoryEntry::MATCH_ABANDONED:
      if (after.has_score())
        return phrase("history.abandoned-score-stands",
                      "{match} was abandoned, and the score of {score} stands",
                      {{"match", match}, {"score", spoken_score(fact, after)}});
      return phrase("history.abandoned-replay", "{match} was abandoned, and will be replayed",
                    {{"match", match}});
    case HistoryEntry::MATCH_VOIDED:
      return phrase("history.match-voided", "{match} was declared void", {{"match", match}});
    case HistoryEntry::MATCH_MOVED:
      return moved_match_sentence(match, before, after);
    case HistoryEntry::MATCH_REVERSED:
      return phrase("history.match-reversed", "{match} was reversed: {team} are now at home",
                    {{"match", match}, {"team", fact.name_of(after.home())}});
    case HistoryEntry::MATCH_RELOCATED:
      return relocated_match_sentence(match, after);
    case HistoryEntry::MATCH_ROUND_CHANGED:
      return phrase("history.round-changed", "{match} was moved to {round}",
                    {{"match", match}, {"round", after.round()}});
    default:
      if (is_void(before) && !is_void(after))
        return phrase("history.match-restored", "{match} is back in the fixtures",
                      {{"match", match}});
      return phrase("history.match-updated", "{match} was updated", {{"match", match}});
  }
}

/// There are at least two matches.
phrase several_matches_sentence(const std::vector<const history_fact*>& matches) {
  const auto& first = *matches.front();
  const auto& date = history_as<Fixture>(first.before).date();
  const auto all = [&matches](auto holds) { return std::ranges::all_of(matches, holds); };
  const phrase_parameter count{"count", matches.size()};
  const bool is_one_kind = all([&first](auto* x) { return x->kind == first.kind; });
  switch (is_one_kind ? first.kind : HistoryEntry::MATCH_CHANGED) {
    case HistoryEntry::MATCH_POSTPONED: {
      const bool is_one_date = !date.empty() && all([&date](auto* x) {
        return history_as<Fixture>(x->before).date() == date;
      });
      return phrase("history.matches-postponed",
                    "{count} matches were postponed{dated, select, true { from {date}} other {}}",
                    {count, {"dated", is_one_date}, {"date", spoken_date(date)}});
    }
    case HistoryEntry::MATCH_MOVED:
      return phrase("history.matches-rearranged", "{count} matches were rearranged", {count});
    case HistoryEntry::MATCH_REVERSED:
      return phrase("history.matches-reversed", "{count} matches were reversed", {count});
    case HistoryEntry::MATCH_VOIDED:
      return phrase("history.matches-voided", "{count} matches were declared void", {count});
    case HistoryEntry::MATCH_ADDED:
      return phrase("history.matches-added", "{count} matches were added", {count});
    case HistoryEntry::MATCH_REMOVED:
      return phrase("history.matches-removed", "{count} matches were removed", {count});
    case HistoryEntry::PLAY_OFF_DRAWN:
      return phrase("history.play-offs-drawn", "{count} matches were drawn for the play-offs",
                    {count});
    default:
      return phrase("history.matches-changed", "{count} matches were changed", {count});
  }
}

// -- decisions about a season ---------------------------------------------------------------------

phrase request_sentence(const history_fact& fact) {
  const auto& request = history_as<FixtureRequest>(fact.after);
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  const phrase_parameter match{"match", spoken_match(fact, history_as<Fixture>(fact.before))};
  const phrase_parameter postpone{"postpone", request.postponed()};
  const phrase_parameter dated{"dated", !request.date().empty()};
  const phrase_parameter date{"date", spoken_date(request.date())};
  if (request.state() == OPEN)
    return phrase("history.request-made",
                  "{team} asked to {postpone, select, true {postpone} other {rearrange}} "
                  "{match}{dated, select, true { for {date}} other {}}",
                  {team, match, postpone, dated, date});
  return phrase("history.request-answered",
                "The request from {team} to {postpone, select, true {postpone} other {rearrange}} "
                "{match}{dated, select, true { for {date}} other {}} was {granted, select, true "
                "{approved} other {declined}}",
                {team, match, postpone, dated, date, {"granted", request.state() == GRANTED}});
}

phrase points_sentence(const history_fact& fact) {
  const int64_t points = history_as<Adjustment>(fact.after ? fact.after : fact.before).points();
  const phrase_parameter size{"points", std::abs(points)};
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  if (!fact.after && points < 0)
    return phrase(
      "history.deduction-cancelled",
      "The deduction of {points, plural, one {# point} other {# points}} from {team} was cancelled",
      {size, team});
  if (!fact.after)
    return phrase(
      "history.award-cancelled",
      "The award of {points, plural, one {# point} other {# points}} to {team} was cancelled",
      {size, team});
  if (points < 0)
    return phrase("history.points-deducted",
                  "{points, plural, one {# point was} other {# points were}} deducted from {team}",
                  {size, team});
  return phrase("history.points-given",
                "{points, plural, one {# point was} other {# points were}} given to {team}",
                {size, team});
}

phrase ending_sentence(Ending how) {
  if (how == WITHOUT_RESULT)
    return phrase("history.ended-void", "The season was ended early and declared void");
  if (how == ON_POINTS_PER_GAME)
    return phrase("history.ended-on-points-per-game",
                  "The season was ended early, on points per game");
  return phrase("history.ended-as-it-stood",
                "The season was ended early, with the table as it stood");
}

phrase season_start_sentence(const std::string& season) {
  return phrase("history.season-started", "The {season} season was started", {{"season", season}});
}

phrase import_sentence(const std::string& file) {
  if (file.empty())
    return phrase("history.unnamed-file-imported", "A file was imported");
  return phrase("history.file-imported", "{file} was imported", {{"file", file}});
}

phrase decision_sentence(const history_fact& fact) {
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  if (is_cup_change(fact.kind))
    return cup_sentence(fact);
  if (fact.is_in_cup && fact.kind == HistoryEntry::TEAM_WITHDRAWN)
    return phrase("history.cup-team-withdrew", "{team} withdrew from the cup", {team});
  if (fact.is_in_cup && fact.kind == HistoryEntry::RULES_CHANGED)
    return phrase("history.cup-rules-changed", "The cup's rules were changed");
  switch (fact.kind) {
    case HistoryEntry::FIXTURES_CREATED: {
      const auto& list = history_as<actors::FixtureManagerEvent::Generated>(fact.after);
      return phrase("history.fixtures-created",
                    "The fixtures were created: {matches, plural, one {# match} other {# matches}} "
                    "for {teams} teams",
                    {{"matches", list.fixtures_size()}, {"teams", list.teams_size()}});
    }
    case HistoryEntry::REQUEST_MADE:
    case HistoryEntry::REQUEST_ANSWERED:
      return request_sentence(fact);
    case HistoryEntry::POINTS_ADJUSTED:
    case HistoryEntry::ADJUSTMENT_REMOVED:
      return points_sentence(fact);
    case HistoryEntry::TEAM_ENTERED:
      return phrase("history.team-entered", "{team} joined the division", {team});
    case HistoryEntry::TEAM_WITHDRAWN:
      return phrase(
        "history.team-withdrew",
        "{team} withdrew, and their results {stand, select, true {stand} other {no longer count}}",
        {team, {"stand", history_as<Withdrawal>(fact.after).results_stand()}});
    case HistoryEntry::WITHDRAWAL_CANCELLED:
      return phrase("history.withdrawal-cancelled", "The withdrawal of {team} was cancelled",
                    {team});
    case HistoryEntry::TEAMS_MERGED:
      return phrase("history.teams-merged", "{team} was merged into {other}",
                    {team, {"other", fact.name_of(history_as<Merger>(fact.after).team())}});
    case HistoryEntry::MERGER_CANCELLED:
      return phrase("history.merger-cancelled", "{team} is a separate team again", {team});
    case HistoryEntry::TEAM_RELEGATED:
      return phrase("history.team-relegated", "{team} were relegated", {team});
    case HistoryEntry::DIVISION_RENAMED:
      return phrase(
        "history.division-renamed", "{before} was renamed {after}",
        {{"before", history_as<FixtureList>(fact.before).league_name()}, {"after", fact.key}});
    case HistoryEntry::DIVISION_SPLIT:
      return phrase("history.division-split", "The division was split");
    case HistoryEntry::RULES_CHANGED:
      return phrase("history.rules-changed", "The division's rules were changed");
    case HistoryEntry::SEASON_ENDED_EARLY:
      return ending_sentence(history_as<SeasonRules>(fact.after).ending());
    case HistoryEntry::EARLY_END_CANCELLED:
    case HistoryEntry::SEASON_RESUMED:
      return phrase("history.season-reopened", "The season was reopened");
    case HistoryEntry::SEASON_COMPLETED:
      return phrase("history.season-completed", "The season was completed");
    case HistoryEntry::SEASON_END_CORRECTED:
      return phrase("history.final-table-corrected", "The final table was corrected");
    case HistoryEntry::SEASON_SUCCEEDED:
      return season_start_sentence(fact.key);
    case HistoryEntry::SEASON_REMOVED:
      return phrase("history.season-removed", "The season was removed");
    case HistoryEntry::FILE_IMPORTED:
      return import_sentence(history_as<SeasonImport>(fact.after).file());
    case HistoryEntry::IMPORT_UNDONE:
      return phrase("history.import-undone", "An import was undone");
    default:
      return phrase("history.decision-undone", "A decision was undone");
  }
}

// -- everything else ------------------------------------------------------------------------------

/// `kind` is "team", "club", "ground" or "sponsor".
template <class Thing>
phrase lifecycle_sentence(const history_fact& fact, const char* kind) {
  const auto& before = history_as<Thing>(fact.before).name();
  const auto& after = history_as<Thing>(fact.after).name();
  const phrase_parameter subject{
    "subject",
    phrase("history.named-thing",
           "The {kind, select, team {team} club {club} ground {ground} other {sponsor}} {name}",
           {{"kind", kind}, {"name", fact.before ? before : after}})};
  if (!fact.before)
    return phrase("history.thing-added", "{subject} was added", {subject});
  if (!fact.after)
    return phrase("history.thing-removed", "{subject} was removed", {subject});
  if (before == after)
    return phrase("history.thing-updated", "{subject} was updated", {subject});
  return phrase("history.thing-renamed", "{subject} was renamed {name}",
                {subject, {"name", after}});
}

phrase player_sentence(const history_fact& fact) {
  const phrase_parameter player{"player",
                                history_as<Player>(fact.after ? fact.after : fact.before).name()};
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  if (!fact.before)
    return phrase("history.player-registered", "{player} was registered with {team}",
                  {player, team});
  if (!fact.after)
    return phrase("history.player-released", "{player} was released by {team}", {player, team});
  return phrase("history.player-updated", "The details of {player} of {team} were changed",
                {player, team});
}

phrase transfer_sentence(const history_fact& fact) {
  const auto& x = history_as<TransferDetails>(fact.after);
  return phrase(
    "history.player-transferred",
    "{player} was transferred{has_from, select, true { from {from}} other {}} {has_to, select, "
    "true {to {to}} other {out of the league}}{has_fee, select, true { for {fee}} other {}}",
    {{"player", x.player().name()},
     {"has_from", !x.from_team().empty()},
     {"from", fact.name_of(x.from_team())},
     {"has_to", !x.to_team().empty()},
     {"to", fact.name_of(x.to_team())},
     {"has_fee", x.fee().minor_units() != 0},
     {"fee", league::currency_phrase(x.fee())}});
}

phrase fine_sentence(const history_fact& fact) {
  auto amount = history_as<TeamFine>(fact.after).amount();
  const auto is_refund = amount.minor_units() < 0;
  amount.set_minor_units(std::abs(amount.minor_units()));
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  const phrase_parameter size{"amount", league::currency_phrase(amount)};
  if (is_refund)
    return phrase("history.fine-refunded", "{team} were refunded a fine of {amount}", {team, size});
  return phrase("history.team-fined", "{team} were fined {amount}", {team, size});
}

phrase suspension_sentence(const history_fact& fact) {
  const auto& x = history_as<Suspension>(fact.after);
  const phrase_parameter player{"player", x.name()};
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  if (x.matches() == 0)
    return phrase("history.suspension-lifted", "The suspension of {player} of {team} was lifted",
                  {player, team});
  return phrase(
    "history.player-suspended",
    "{player} of {team} was suspended for {matches, plural, one {# match} other {# matches}}",
    {player, team, {"matches", x.matches()}});
}

phrase registration_sentence(const history_fact& fact) {
  const auto& x = history_as<Registration>(fact.after);
  const phrase_parameter player{"player", x.name()};
  const phrase_parameter team{"team", fact.name_of(fact.team)};
  if (x.dispensation())
    return phrase("history.dispensation-granted",
                  "{player} of {team} was given a dispensation from the age limits",
                  {player, team});
  return phrase("history.registration-rejected",
                "The registration of {player} for {team} was rejected", {player, team});
}

std::string division_name(const League& league, const std::string& key) {
  for (const auto& x : league.divisions())
    if (actors::has_key(x, key))
      return x.name();
  return key;
}

void add_detail(const phrase& line, HistoryEntry& out) {
  out.add_details(line.text());
  out.add_detail_phrases(line.json());
}

void add_division_changes(const League& before, const League& after, HistoryEntry& out) {
  for (const auto& x : after.divisions()) {
    const auto* old = actors::find_division(before, x.league());
    if (!old) {
      add_detail(
        phrase("history.division-added", "Division added: {division}", {{"division", x.name()}}),
        out);
      continue;
    }
    for (const auto& line :
         field_changes({HistoryEntry::LEAGUE, history_copy(*old), history_copy(x)}))
      add_detail(phrase("history.division-detail", "{division} – {change}",
                        {{"division", x.name()}, {"change", line}}),
                 out);
  }
  for (const auto& x : before.divisions())
    if (!actors::lists_key(after, x.league()))
      add_detail(phrase("history.division-removed", "Division removed: {division}",
                        {{"division", x.name()}}),
                 out);
}

void add_rollover_moves(const RolloverPlan& plan, HistoryEntry& out) {
  for (const auto& division : plan.divisions())
    for (const auto& x : division.teams()) {
      const phrase_parameter team{"team", x.name()};
      const phrase_parameter to{"division", division.name()};
      if (x.move() == PROMOTED)
        add_detail(phrase("history.promoted-to", "{team} were promoted to {division}", {team, to}),
                   out);
      else if (x.move() == RELEGATED)
        add_detail(
          phrase("history.relegated-to", "{team} were relegated to {division}", {team, to}), out);
      else if (x.move() == MOVED)
        add_detail(phrase("history.moved-to", "{team} were moved to {division}", {team, to}), out);
      else if (x.move() == JOINS)
        add_detail(phrase("history.joined-division", "{team} joined {division}", {team, to}), out);
    }
  for (const auto& team : plan.leaving())
    add_detail(phrase("history.left-league", "{team} left the league", {{"team", team.name()}}),
               out);
}

void add_fact_details(const history_fact& fact, HistoryEntry& out) {
  if (fact.kind == HistoryEntry::TEAM_DECISION)
    return;
  if (fact.kind == HistoryEntry::RULES_CHANGED || fact.kind == HistoryEntry::CUP_CHANGED
      || fact.kind == HistoryEntry::CUP_ROUND_CHANGED
      || (fact.kind >= HistoryEntry::TEAM && fact.kind != HistoryEntry::SUSPENSION
          && !is_about_notice(fact) && !is_about_people(fact) && !is_money_kind(fact.kind)))
    for (const auto& line : field_changes(fact))
      add_detail(line, out);
  add_division_changes(history_as<League>(fact.before), history_as<League>(fact.after), out);
  add_rollover_moves(history_as<RolloverPlan>(fact.after), out);
}

phrase choice_sentence(const CompetitionDisclosure& choice, const League& league) {
  const auto cup = std::ranges::find(league.cups(), choice.league(), &Division::league);
  const phrase_parameter competition{"competition", cup == league.cups().end()
                                                      ? division_name(league, choice.league())
                                                      : cup->name()};
  if (choice.has_players())
    return phrase("history.competition-players",
                  "{competition} {players, select, none {no longer has an age group} ADULTS {is "
                  "for adults} other {is for the age group {players}}}",
                  {competition, {"players", choice.players().empty() ? "none" : choice.players()}});
  return phrase("history.competition-published",
                "Visitors now see {published, select, FIXTURES_ONLY {only the fixtures} "
                "NOT_PUBLISHED {nothing} other {the fixtures and results}} of {competition}",
                {{"published", Published_Name(choice.published())}, competition});
}

phrase league_rules_sentence(const history_fact& fact, const League& league) {
  const auto& before = history_as<LeagueRules>(fact.before).disclosure();
  const auto& after = history_as<LeagueRules>(fact.after).disclosure();
  const auto audience = after.audience();
  const auto choices = choices_between(before, after);
  std::set<std::string> changed;
  for (const auto& x : choices)
    changed.insert(x.league());
  if (audience == before.audience() && changed.size() == 1)
    return choice_sentence(choices[0], league);
  if (audience == before.audience() && !choices.empty())
    return phrase("history.competitions-published",
                  "What visitors see was changed for {count} competitions",
                  {{"count", changed.size()}});
  if (audience == before.audience())
    return phrase("history.league-rules-changed",
                  "Squad sizes, transfer windows or published details were changed");
  if (audience == EVERYBODY)
    return phrase("history.league-made-public", "The league was made public");
  if (audience == OWN_ACCOUNTS)
    return phrase("history.league-made-private", "The league was made private");
  return phrase("history.visibility-changed", "The league's visibility was changed");
}

phrase team_move_sentence(const history_fact& fact, const TeamMove& move, const League& league) {
  const phrase_parameter team{"team", fact.name_of(fact.key)};
  const phrase_parameter to{"to", division_name(league, move.to_league())};
  if (!move.replaces().empty())
    return phrase(
      "history.team-took-place",
      "{team} {moved, select, true {were moved from {from} and took} other {took}} the "
      "place of {other} in {to}",
      {team,
       {"moved", move.from_league() != move.to_league()},
       {"from", division_name(league, move.from_league())},
       {"other", fact.name_of(team_id(move.pyramid(), move.to_league(), move.replaces()))},
       to});
  if (move.from_league() == move.to_league())
    return phrase("history.team-given-matches", "{team} were given matches in {to}", {team, to});
  return phrase("history.team-moved", "{team} were moved from {from} to {to}",
                {team, {"from", division_name(league, move.from_league())}, to});
}

std::string account_name_in(const history_value& rights) {
  return rights ? text_field(*rights, "name") : std::string{};
}

phrase change_sentence(const history_fact& fact, const League& league) {
  const auto& value = fact.after ? fact.after : fact.before;
  const bool is_new = !fact.before;
  switch (fact.kind) {
    case HistoryEntry::TEAM:
      return lifecycle_sentence<TeamUpdate>(fact, "team");
    case HistoryEntry::SQUAD_RULES:
      return league_rules_sentence(fact, league);
    case HistoryEntry::PLAYER:
      return player_sentence(fact);
    case HistoryEntry::FINE:
      return fine_sentence(fact);
    case HistoryEntry::FEE:
    case HistoryEntry::PAYMENT:
    case HistoryEntry::CREDIT_NOTE:
    case HistoryEntry::FINANCIAL_YEAR_CLOSED:
      return money_sentence(fact);
    case HistoryEntry::TRANSFER:
      return transfer_sentence(fact);
    case HistoryEntry::SPONSOR:
      return lifecycle_sentence<SponsorCreate>(fact, "sponsor");
    case HistoryEntry::ACCOUNT:
      return phrase("history.account-saved",
                    "The account of {name} was {new, select, true {created} other {updated}}",
                    {{"name", account_name_in(value)}, {"new", is_new}});
    case HistoryEntry::INVITATION:
      return phrase("history.invited-again", "{name} was given a new invitation",
                    {{"name", account_name_in(value)}});
    case HistoryEntry::SITE:
      return phrase("history.site-changed", "The public pages were changed");
    case HistoryEntry::NOTICE:
    case HistoryEntry::LEGAL_TEXTS:
      return notice_sentence(fact);
    case HistoryEntry::PERSON_MERGED:
    case HistoryEntry::PEOPLE_DISTINGUISHED:
      return people_sentence(fact);
    case HistoryEntry::TEAM_DECISION:
      return team_decision_text(fact);
    case HistoryEntry::HIDDEN_PERSON: {
      const phrase_parameter name{"name", history_as<HiddenPerson>(value).name()};
      if (fact.after)
        return phrase("history.person-hidden", "{name} was hidden from the public pages", {name});
      return phrase("history.person-shown", "{name} is shown on the public pages again", {name});
    }
    case HistoryEntry::DESK_RULES:
      return phrase("history.desk-rules-changed", "The rules for clubs and referees were changed");
    case HistoryEntry::SUSPENSION:
      return suspension_sentence(fact);
    case HistoryEntry::REGISTRATION:
      return registration_sentence(fact);
    case HistoryEntry::AVAILABILITY:
      return phrase("history.availability-changed", "The availability of {name} was changed",
                    {{"name", fact.name_of(fact.key)}});
    case HistoryEntry::CLUB:
      return lifecycle_sentence<Club>(fact, "club");
    case HistoryEntry::GROUND:
      return lifecycle_sentence<Ground>(fact, "ground");
    case HistoryEntry::CALENDAR:
      return phrase("history.calendar-saved",
                    "The calendar was {new, select, true {set} other {changed}}",
                    {{"new", is_new}});
    case HistoryEntry::TEAM_MOVE:
      return team_move_sentence(fact, history_as<TeamMove>(value), league);
    case HistoryEntry::ROLLOVER:
      return season_start_sentence(history_as<RolloverPlan>(value).next_season());
    case HistoryEntry::ROLLOVER_UNDONE:
      return phrase("history.season-start-undone",
                    "The start of the season after {season} was undone", {{"season", fact.key}});
    case HistoryEntry::LEAGUE_JOINED:
      return phrase("history.league-joined", "{name} joined the league as a division",
                    {{"name", fact.key}});
    default:
      if (is_new)
        return phrase("history.league-set-up", "The league was set up");
      return phrase("history.league-changed", "The league's settings or divisions were changed");
  }
}

phrase consequence_sentence(const history_fact& fact) {
  const auto& after = history_as<Fixture>(fact.after);
  if (!fact.is_in_cup
      || (fact.before && !(is_void(history_as<Fixture>(fact.before)) && is_open(after))))
    return phrase("history.cup-consequence", "As a result, {change}",
                  {{"change", match_sentence(fact)}});
  if (after.has_score())
    return phrase("history.cup-match-awarded", "{round}: {match} was recorded as {score}",
                  {{"round", after.round()},
                   {"match", spoken_match(fact, after)},
                   {"score", spoken_score(fact, after)}});
  return phrase("history.cup-match-set",
                "{round}: {match}{dated, select, true { on {when}} other {}}",
                {{"round", after.round()},
                 {"match", spoken_match(fact, after)},
                 {"dated", !after.date().empty()},
                 {"when", spoken_kick_off(after)}});
}

void list_matches(const history_entry& entry, const std::vector<const history_fact*>& matches,
                  bool with_sentences, HistoryEntry& out) {
  out.set_changed(static_cast<uint32_t>(matches.size()));
  for (const auto* fact : matches) {
    if (out.matches_size() == max_listed_history_matches) {
      add_detail(omitted_matches(matches.size() - max_listed_history_matches), out);
      return;
    }
    auto& listed = *out.add_matches();
    listed.set_league(fact->key.empty() ? entry.leagues.front() : fact->key);
    if (fact->before)
      *listed.mutable_before() = actors::as_told(history_as<Fixture>(fact->before));
    *listed.mutable_after() = actors::as_told(history_as<Fixture>(fact->after));
    if (fact->is_consequence)
      add_detail(consequence_sentence(*fact), out);
    else if (with_sentences)
      add_detail(match_sentence(*fact), out);
  }
}

} // namespace

phrase season_fact_sentence(const history_fact& fact) {
  if (!is_match_change(fact.kind) && fact.kind != HistoryEntry::PLAY_OFF_DRAWN)
    return decision_sentence(fact);
  return fact.is_in_cup && fact.is_consequence && !fact.before ? consequence_sentence(fact)
                                                               : match_sentence(fact);
}

phrase omitted_matches(std::size_t count) {
  return phrase("history.more-matches", "and {count} more", {{"count", count}});
}

HistoryEntry describe_entry(const history_entry& entry, const League& league) {
  std::vector<const history_fact*> matches;
  std::vector<phrase> closed;
  for (const auto& fact : entry.facts)
    if (is_about_one_match(fact))
      matches.push_back(&fact);
    else if (const auto& dates = history_as<DateRange>(fact.after); !dates.start().empty())
      closed.push_back(spoken_dates(dates));
  const auto message = entry.cause.message();
  const auto is_undo
    = message
        == number_of<
          SeasonRestore> || message == number_of<DecisionUndo> || message == number_of<ScheduleUndo>;
  const auto* leading = leading_fact(entry);
  HistoryEntry out;
  out.set_kind(kind_of_entry(entry));
  out.set_reason(entry.reason);
  phrase text;
  if (leading) {
    out.set_team(leading->team);
    text = leading->kind < HistoryEntry::TEAM ? decision_sentence(*leading)
                                              : change_sentence(*leading, league);
    if (!leading->reason.empty())
      out.set_reason(leading->reason);
    add_fact_details(*leading, out);
  } else if (matches.size() == 1) {
    text = match_sentence(*matches.front());
  } else if (!matches.empty()) {
    text = several_matches_sentence(matches);
  } else if (is_undo) {
    text = phrase("history.dates-reopened", "Closed dates were opened again");
  } else {
    text = phrase("history.dates-closed", "Dates were closed in the calendar");
  }
  out.set_text(text.text());
  out.set_text_phrase(text.json());
  // A restored match has its earlier reason again, which is not the reason of the undo.
  if (!leading && !matches.empty() && out.reason().empty() && !is_undo)
    out.set_reason(matches.front()->reason);
  for (const auto& dates : closed)
    add_detail(phrase("history.no-matches-on", "No matches on {dates}", {{"dates", dates}}), out);
  const auto with_sentences = leading || matches.size() > 1;
  for (const auto& fact : entry.facts)
    if (fact.is_consequence)
      matches.push_back(&fact);
  list_matches(entry, matches, with_sentences, out);
  return out;
}

} // namespace touchline::server
