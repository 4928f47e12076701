#include "actors/league/stats_manager/stats_manager.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/season_phrases.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/season_standings.hpp"
#include "actors/league/task_replies.hpp"
#include "actors/league/team_manager/team_limits.hpp"
#include "messages/league/privacy/removed_person.hpp"
#include "messages/league/values.hpp"
#include "messages/runtime/event_checks.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>

namespace touchline::actors {

namespace {

using event = StatsManagerEvent;
using state = StatsManagerState;
using goal_list = google::protobuf::RepeatedPtrField<Goal>;

std::optional<refusal> check_season(const state& now, const std::string& league,
                                    const std::string& season) {
  if (now.teams_size() == 0 || now.known_teams() < static_cast<uint32_t>(now.teams_size()))
    return refusal{NOT_FOUND, no_such_season(league, season)};
  return std::nullopt;
}

template <class Question>
std::optional<refusal> check_forecast(const state& now, const Question& message) {
  if (auto wrong = check_season(now, message.league(), message.season()))
    return wrong;
  if (message.has_runs() && (message.runs() == 0 || message.runs() > max_forecast_runs))
    return refusal{INVALID_ARGUMENT,
                   "`runs` must be a number from 1 to " + std::to_string(max_forecast_runs) + '.'};
  return std::nullopt;
}

/// Whether a match counts: those of expelled teams are annulled, and a result may have been taken
/// back.
bool counts(const state& now, const state::Match& x) {
  if (!x.has_score() || x.decider())
    return false;
  auto expelled = [&now](uint32_t index) {
    return is_expelled(now.rules(), now.teams(static_cast<int>(index)).team());
  };
  return !expelled(x.home()) && !expelled(x.away());
}

league::table count_matches(const state& now) {
  league::table result{static_cast<size_t>(now.teams_size())};
  for (auto& [number, x] : now.matches())
    if (counts(now, x))
      result.add(to_league_result(static_cast<league::team_index>(x.home()),
                                  static_cast<league::team_index>(x.away()), x.score()));
  return result;
}

/// Each team's home and away record. A cup may have more teams than one table holds.
std::vector<std::pair<league::record, league::record>> records_of(const state& now) {
  std::vector<std::pair<league::record, league::record>> all(static_cast<size_t>(now.teams_size()));
  league::table one_match;
  for (auto& [number, x] : now.matches()) {
    if (!counts(now, x))
      continue;
    one_match.clear(2);
    one_match.add(to_league_result(0, 1, x.score()));
    all[x.home()].first = all[x.home()].first + one_match.home(0);
    all[x.away()].second = all[x.away()].second + one_match.away(1);
  }
  return all;
}

/// A cup's latest group stage. It has no rows if the cup has no groups.
void add_cup_tables(const state& now, LeagueTable& table) {
  *table.mutable_rows() = now.cup_tables().rows();
  for (auto& row : *table.mutable_rows())
    row.set_name(team_name_in(now.teams(), row.team()));
  table.set_results(now.cup_tables().results());
  table.set_fixtures(now.cup_tables().fixtures());
  table.set_complete(table.fixtures() > 0 && table.results() == table.fixtures());
}

Splits to_splits(const league::record& x) {
  auto count = [](int n) { return static_cast<uint32_t>(n); };
  Splits result;
  result.set_played(count(x.played()));
  result.set_won(count(x.won));
  result.set_drawn(count(x.drawn));
  result.set_lost(count(x.lost));
  result.set_goals_for(count(x.goals_for));
  result.set_goals_against(count(x.goals_against));
  return result;
}

/// W, D or L for each side, the hosts first.
std::string_view letters(const Score& x) {
  if (x.award() == TO_NOBODY)
    return "LL";
  auto ahead = x.award() == TO_HOME   ? 1
               : x.award() == TO_AWAY ? -1
                                      : static_cast<int>(x.home()) - static_cast<int>(x.away());
  return ahead > 0 ? "WL" : ahead < 0 ? "LW" : "DD";
}

/// The newest results of each team, the newest last.
std::vector<std::string> forms_of(const state& now) {
  std::map<std::pair<std::string, uint32_t>, const state::Match*> by_date;
  for (auto& [number, x] : now.matches())
    if (counts(now, x))
      by_date[{x.date(), number}] = &x;
  std::vector<std::string> result(static_cast<size_t>(now.teams_size()));
  for (auto& [when, x] : by_date) {
    result[x->home()] += letters(x->score())[0];
    result[x->away()] += letters(x->score())[1];
  }
  for (auto& form : result)
    form.erase(0, form.size() - std::min(form.size(), form_length));
  return result;
}

bool is_annulled(const state& now, uint32_t fixture) {
  auto match = now.matches().find(fixture);
  return match != now.matches().end() && !counts(now, match->second);
}

/// Whether something newer is known of a fixture: what is said now was a dead letter. `Known` are
/// matches or scorers by number.
template <class Known>
bool is_outdated(const Known& known, const Fixture& fixture) {
  auto at = known.find(fixture.number());
  return at != known.end() && at->second.revision() > fixture.revision();
}

using team_counts = google::protobuf::RepeatedField<uint32_t>;

uint32_t count_of(const team_counts& counts, int team) {
  return team < counts.size() ? counts[team] : 0;
}

void count_one(team_counts& counts, uint32_t team) {
  auto place = size_in_event(team, max_directory_teams);
  if (counts.size() <= place)
    counts.Resize(place + 1, 0);
  ++counts[place];
}

/// The transfer was not counted if the team joined the season afterwards.
void uncount_one(team_counts& counts, uint32_t team) {
  auto place = size_in_event(team, max_directory_teams);
  if (count_of(counts, place) > 0)
    --counts[place];
}

/// The place of a team whose transfers are counted; nothing for one that is not in the season.
std::optional<uint32_t> transferring_team(const state& now, const std::string& team) {
  return team.empty() ? std::nullopt : index_of_team(now.teams(), team);
}

void add_top_scorers(const state& now, LeagueStats& out) {
  std::map<std::pair<std::string, std::string>, std::pair<uint32_t, uint32_t>> tally;
  for (auto& [number, x] : now.scorers())
    for (auto& goal : x.goals())
      if (!goal.own_goal() && !is_annulled(now, number)) {
        // Of a club that the season had twice all are one's.
        auto& [goals, penalties] = tally[{goal.player(), merged_key(now.rules(), goal.team())}];
        ++goals;
        penalties += goal.penalty() ? 1u : 0u;
      }
  std::vector<TopScorer> scorers;
  for (auto& [who, count] : tally) {
    auto& x = scorers.emplace_back();
    x.set_player(who.first);
    x.set_team(who.second);
    x.set_goals(count.first);
    x.set_penalties(count.second);
  }
  std::ranges::stable_sort(scorers, std::ranges::greater{}, &TopScorer::goals);
  // The goals of a team's erased players may be several people's, so they have no position.
  std::ranges::stable_partition(scorers,
                                [](const TopScorer& x) { return !is_removed_name(x.player()); });
  scorers.resize(std::min(scorers.size(), max_top_scorers));
  for (auto& x : scorers)
    *out.add_top_scorers() = std::move(x);
}

/// Whether the scorers that are known have room in a score.
bool fit(const state::Scorers& known, const Fixture& fixture) {
  auto of = [&known](const std::string& team) {
    return static_cast<uint32_t>(std::ranges::count(known.goals(), team, &Goal::team));
  };
  return of(fixture.home()) <= fixture.score().home()
         && of(fixture.away()) <= fixture.score().away();
}

event counted_match(const state& now, const Fixture& fixture) {
  event fact;
  auto& counted = *fact.mutable_counted();
  counted.set_fixture(fixture.number());
  auto& match = *counted.mutable_match();
  match.set_home(index_of_team(now.teams(), fixture.home()).value_or(0));
  match.set_away(index_of_team(now.teams(), fixture.away()).value_or(0));
  if (fixture.has_score())
    *match.mutable_score() = fixture.score();
  match.set_date(fixture.date());
  match.set_revision(fixture.revision());
  match.set_decider(fixture.decider());
  return fact;
}

/// Keeps the scorers of a result that is replaced or taken back: it may count again.
void keep_earlier(state::Scorers& known) {
  if (known.goals().empty() || !known.has_score())
    return;
  auto& kept = *known.add_earlier();
  *kept.mutable_goals() = known.goals();
  *kept.mutable_score() = known.score();
  if (known.earlier_size() > max_earlier_scorers)
    known.mutable_earlier()->DeleteSubrange(0, 1);
}

/// The scorers of a result that says nothing of them: those that are known if it has room for them,
/// else those that it had when it counted before.
goal_list scorers_of(const state::Scorers& known, const Fixture& fixture) {
  if (!known.goals().empty() && fit(known, fixture))
    return known.goals();
  goal_list result;
  for (auto& x : known.earlier())
    if (is_same_score(x.score(), fixture.score()))
      result = x.goals();
  return result;
}

event scored(const Fixture& fixture, const goal_list& goals) {
  event fact;
  fact.mutable_scored()->set_fixture(fixture.number());
  fact.mutable_scored()->set_revision(fixture.revision());
  *fact.mutable_scored()->mutable_score() = fixture.score();
  *fact.mutable_scored()->mutable_goals() = goals;
  return fact;
}

/// Makes an event about a later revision of a match keep the present scorers for an undo.
event keeping_displaced(event fact, const state& now, const Fixture& fixture, const header& head) {
  const auto known = now.scorers().find(fixture.number());
  fact.set_displaces_scorers(head.allows(5) && known != now.scorers().end()
                             && known->second.revision() < fixture.revision()
                             && (fact.has_scored() || !fixture.has_score()));
  return fact;
}

void displace_scorers(state::Scorers& known) {
  if (known.displaced_size() >= max_earlier_scorers)
    known.mutable_displaced()->DeleteSubrange(0, 1);
  auto& kept = *known.add_displaced();
  *kept.mutable_goals() = known.goals();
  kept.set_revision(known.revision());
}

/// The scorers that a match had at an earlier revision. Null if they are no longer known.
const goal_list* scorers_at(const state::Scorers& known, uint32_t revision) {
  if (known.revision() <= revision)
    return &known.goals();
  for (const auto& x : known.displaced() | std::views::reverse)
    if (x.revision() <= revision)
      return &x.goals();
  return known.displaced_size() < max_earlier_scorers ? &state::Scorers::default_instance().goals()
                                                      : nullptr;
}

/// A result that was taken back takes its scorers with it.
void apply_counted(const event::Counted& fact, state& now) {
  (*now.mutable_matches())[fact.fixture()] = fact.match();
  if (fact.match().has_score())
    return;
  auto& scorers = (*now.mutable_scorers())[fact.fixture()];
  keep_earlier(scorers);
  scorers.clear_goals();
  scorers.set_revision(fact.match().revision());
}

/// No scorers of a correction are kept: earlier ones may still come.
void apply_scored(const event::Scored& fact, state& now) {
  if (fact.goals().empty() && fact.revision() <= 1) {
    now.mutable_scorers()->erase(fact.fixture());
    return;
  }
  auto& kept = (*now.mutable_scorers())[fact.fixture()];
  keep_earlier(kept);
  *kept.mutable_goals() = fact.goals();
  *kept.mutable_score() = fact.score();
  kept.set_revision(fact.revision());
}

} // namespace

decided<event> stats_manager::decide(const state&, const InfoFixtureListGenerated& message,
                                     const header&) {
  event fact;
  auto& entered = *fact.mutable_entered();
  entered.set_league(message.league());
  entered.set_season(message.season());
  entered.set_league_name(message.league_name());
  entered.mutable_team()->set_team(message.team());
  entered.mutable_team()->set_name(message.name());
  entered.set_index(message.index());
  entered.set_teams(message.teams());
  *entered.mutable_rules() = message.rules();
  entered.set_needed_results(message.needed_results());
  entered.set_changes(message.changes());
  return decision<event>{}.record(std::move(fact));
}

decided<event> stats_manager::decide(const state& now, const InfoFixtureCompleted& message,
                                     const header& head) {
  decision<event> result;
  const auto& fixture = message.fixture();
  if (fixture.play_off() || is_outdated(now.scorers(), fixture))
    return result;
  const auto known = now.scorers().find(fixture.number());
  if (message.goals_kept() && known == now.scorers().end())
    return result;
  const auto goals = message.goals_kept() ? scorers_of(known->second, fixture) : message.goals();
  // Without scorers there is nothing to remember, unless a correction takes earlier ones back,
  // which may still come.
  if (message.goals().empty() && fixture.revision() <= 1 && known == now.scorers().end())
    return result;
  return std::move(result.record(keeping_displaced(scored(fixture, goals), now, fixture, head)));
}

decided<event> stats_manager::decide(const state& now, const ScorersUpdate& message,
                                     const header& head) {
  const auto& fixture = message.fixture();
  if (fixture.play_off() || !fixture.has_score() || is_outdated(now.scorers(), fixture))
    return decision<event>{};
  const auto known = now.scorers().find(fixture.number());
  if (message.has_restored_revision()) {
    const auto* earlier = known == now.scorers().end()
                            ? nullptr
                            : scorers_at(known->second, message.restored_revision());
    return earlier ? decision<event>{}.record(scored(fixture, *earlier)) : decision<event>{};
  }
  goal_list goals;
  if (known != now.scorers().end())
    for (const auto& goal : known->second.goals())
      if (std::ranges::count(message.teams(), merged_key(now.rules(), goal.team())) == 0)
        *goals.Add() = goal;
  goals.MergeFrom(message.goals());
  return decision<event>{}.record(keeping_displaced(scored(fixture, goals), now, fixture, head));
}

decided<event> stats_manager::decide(const state& now, const LeagueTableUpdateStats& message,
                                     const header&) {
  const auto& fixture = message.fixture();
  if (fixture.play_off() || is_outdated(now.matches(), fixture))
    return decision<event>{};
  auto home = index_of_team(now.teams(), fixture.home());
  auto away = index_of_team(now.teams(), fixture.away());
  if (!home || !away || !fixture.has_score())
    return refuse(NOT_FOUND, "There is no result for " + match_title(now.teams(), fixture)
                               + " in the " + message.season() + " season.");
  return decision<event>{}.record(counted_match(now, fixture));
}

decided<event> stats_manager::decide(const state& now, const InfoFixtureChanged& message,
                                     const header& head) {
  const auto& fixture = message.fixture();
  decision<event> result;
  if (fixture.play_off() || is_outdated(now.matches(), fixture)
      || (!fixture.has_score() && !message.result_withdrawn()))
    return result;
  return std::move(
    result.record(keeping_displaced(counted_match(now, fixture), now, fixture, head)));
}

decided<event> stats_manager::decide(const state& now, const InfoSeasonChanged& message,
                                     const header&) {
  decision<event> result;
  if (message.changes() < now.changes())
    return result;
  event fact;
  if (!message.removed_from().empty()) {
    fact.set_removed(true);
    return std::move(result.record(std::move(fact)));
  }
  fact.mutable_ruled()->set_league_name(message.league_name());
  *fact.mutable_ruled()->mutable_rules() = message.rules();
  fact.mutable_ruled()->set_needed_results(message.needed_results());
  fact.mutable_ruled()->set_changes(message.changes());
  return std::move(result.record(std::move(fact)));
}

decided<event> stats_manager::decide(const state& now, const LeagueTableUpdateData& message,
                                     const header&) {
  auto index = index_of_team(now.teams(), message.team());
  if (!index)
    return refuse(NOT_FOUND, no_such_team(message.season(), message.team()));
  if (now.teams(static_cast<int>(*index)).revision() > message.revision())
    return decision<event>{};
  event fact;
  fact.mutable_renamed()->set_team(message.team());
  fact.mutable_renamed()->set_name(message.name());
  fact.mutable_renamed()->set_revision(message.revision());
  return decision<event>{}.record(std::move(fact));
}

decided<event> stats_manager::decide(const state& now, const InfoPlayerTransferredIn& message,
                                     const header&) {
  decision<event> result;
  auto team = transferring_team(now, message.team());
  if (!team)
    return result;
  event fact;
  if (message.is_undo())
    fact.set_transfer_out_undone(*team);
  else
    fact.set_transferred_in(*team);
  return std::move(result.record(std::move(fact)));
}

decided<event> stats_manager::decide(const state& now, const InfoPlayerTransferredOut& message,
                                     const header&) {
  decision<event> result;
  auto team = transferring_team(now, message.team());
  if (!team)
    return result;
  event fact;
  if (message.is_undo())
    fact.set_transfer_in_undone(*team);
  else
    fact.set_transferred_out(*team);
  return std::move(result.record(std::move(fact)));
}

decided<event> stats_manager::decide(const state&, const CupTablesUpdate& message, const header&) {
  event fact;
  *fact.mutable_cup_tables() = message;
  return decision<event>{}.record(std::move(fact));
}

decided<event> stats_manager::decide(const state& now, const LeagueTableGet& message,
                                     const header&) {
  if (auto wrong = check_season(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  auto season_rules = now.rules();
  if (!season_rules.adjustments().empty())
    read_old_fields(season_rules);
  auto rules = to_league_rules(season_rules, now.teams());
  if (!rules)
    return refuse(DAMAGED, rules.error());
  for (auto& [number, x] : now.matches())
    if (x.decider() && x.has_score())
      add_arranged_decider(static_cast<league::team_index>(x.home()),
                           static_cast<league::team_index>(x.away()), x.score(), *rules);
  LeagueTable reply;
  reply.set_league(now.league());
  reply.set_league_name(now.league_name());
  reply.set_season(now.season());
  if (season_rules.cup()) {
    add_cup_tables(now, reply);
    add_scoring_rules(season_rules, *rules, reply);
    return decision<event>{}.answer_with(reply);
  }
  add_standings(season_standings(count_matches(now), *rules, season_rules), now.teams(),
                *reply.mutable_rows());
  auto counting
    = std::ranges::count_if(now.matches(), [&now](auto& x) { return counts(now, x.second); });
  reply.set_results(static_cast<uint32_t>(counting));
  reply.set_fixtures(now.needed_results());
  reply.set_complete(reply.results() == reply.fixtures());
  add_scoring_rules(season_rules, *rules, reply);
  add_notes(season_rules, now.teams(), reply);
  return decision<event>{}.answer_with(reply);
}

decided<event> stats_manager::decide(const state& now, const ForecastGet& message, const header&) {
  if (auto wrong = check_forecast(now, message))
    return tl::unexpected{*wrong};
  if (message.has_days() && (message.days() == 0 || message.days() > max_forecast_days))
    return refuse(INVALID_ARGUMENT,
                  "`days` must be a number from 1 to " + std::to_string(max_forecast_days) + '.');
  if (message.if__size() > max_assumed_results)
    return refuse(INVALID_ARGUMENT, phrase("stats.too-many-assumptions",
                                           "A forecast can assume at most {most} results.",
                                           {{"most", max_assumed_results}}));
  return decision<event>{};
}

decided<event> stats_manager::decide(const state& now, const ForecastQualityGet& message,
                                     const header&) {
  if (auto wrong = check_season(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  return decision<event>{};
}

decided<event> stats_manager::decide(const state& now, const CupForecastGet& message,
                                     const header&) {
  if (auto wrong = check_forecast(now, message))
    return tl::unexpected{*wrong};
  return decision<event>{};
}

decided<event> stats_manager::decide(const state& now, const StatsGet& message, const header&) {
  if (auto wrong = check_season(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  const auto records = records_of(now);
  auto forms = forms_of(now);
  LeagueStats reply;
  reply.set_league(now.league());
  reply.set_season(now.season());
  for (int i = 0; i < now.teams_size(); ++i) {
    auto& x = *reply.add_teams();
    auto index = static_cast<league::team_index>(i);
    x.set_team(now.teams(i).team());
    x.set_name(now.teams(i).name());
    x.set_form(forms[index]);
    *x.mutable_home() = to_splits(records[index].first);
    *x.mutable_away() = to_splits(records[index].second);
    x.set_transfers_in(count_of(now.transfers_in(), i));
    x.set_transfers_out(count_of(now.transfers_out(), i));
  }
  add_top_scorers(now, reply);
  return decision<event>{}.answer_with(reply);
}

decided<event> stats_manager::decide(const state& now, const GoalList& message, const header&) {
  if (auto wrong = check_season(now, message.league(), message.season()))
    return tl::unexpected{*wrong};
  std::map<uint32_t, const state::Scorers*> by_number;
  for (auto& [number, x] : now.scorers())
    if (!x.goals().empty() && (message.number() == 0 || message.number() == number))
      by_number[number] = &x;
  Goals reply;
  for (auto& [number, x] : by_number) {
    auto& match = *reply.add_matches();
    match.set_number(number);
    *match.mutable_goals() = x->goals();
    for (auto& goal : *match.mutable_goals())
      goal.set_team(merged_key(now.rules(), goal.team()));
  }
  return decision<event>{}.answer_with(reply);
}

decided<event> stats_manager::decide(const state&, const LeagueTableCheck& message,
                                     const header& head) {
  return answer_task<event>({}, head, message.pyramid());
}

void stats_manager::apply(state& now, const event& fact) {
  switch (fact.event_case()) {
    case event::kEntered: {
      const auto& x = fact.entered();
      now.set_league(x.league());
      now.set_season(x.season());
      now.set_league_name(x.league_name());
      if (x.changes() >= now.changes()) {
        *now.mutable_rules() = x.rules();
        now.set_needed_results(x.needed_results());
        now.set_changes(x.changes());
      }
      while (now.teams_size() < size_in_event(x.teams(), max_directory_teams))
        now.add_teams();
      auto& team = *now.mutable_teams(static_cast<int>(x.index()));
      now.set_known_teams(now.known_teams() + (team.team().empty() ? 1 : 0));
      team = x.team();
      break;
    }
    case event::kCounted:
      if (fact.displaces_scorers())
        displace_scorers((*now.mutable_scorers())[fact.counted().fixture()]);
      apply_counted(fact.counted(), now);
      break;
    case event::kRuled:
      *now.mutable_rules() = fact.ruled().rules();
      now.set_needed_results(fact.ruled().needed_results());
      now.set_changes(fact.ruled().changes());
      if (!fact.ruled().league_name().empty())
        now.set_league_name(fact.ruled().league_name());
      break;
    case event::kCupTables:
      *now.mutable_cup_tables() = fact.cup_tables();
      break;
    case event::kRemoved:
      now.Clear();
      break;
    case event::kScored:
      if (fact.displaces_scorers())
        displace_scorers((*now.mutable_scorers())[fact.scored().fixture()]);
      apply_scored(fact.scored(), now);
      break;
    case event::kRenamed:
      for (auto& team : *now.mutable_teams())
        if (team.team() == fact.renamed().team())
          team = fact.renamed();
      break;
    case event::kTransferredIn:
      count_one(*now.mutable_transfers_in(), fact.transferred_in());
      break;
    case event::kTransferredOut:
      count_one(*now.mutable_transfers_out(), fact.transferred_out());
      break;
    case event::kTransferInUndone:
      uncount_one(*now.mutable_transfers_in(), fact.transfer_in_undone());
      break;
    case event::kTransferOutUndone:
      uncount_one(*now.mutable_transfers_out(), fact.transfer_out_undone());
      break;
    case event::EVENT_NOT_SET:
      break;
  }
}

} // namespace touchline::actors
