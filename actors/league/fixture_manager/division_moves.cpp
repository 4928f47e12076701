// A team that changes division during a season leaves one fixture list and enters another.
#include "actors/league/cups/cup_model.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/fixture_manager/vacant_dates.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/season_rules.hpp"
#include "actors/league/task_replies.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace touchline::actors {

namespace {

bool has_moved_away(const FixtureManagerState& state, const std::string& team) {
  return std::ranges::count(state.rules().moved(), team) > 0;
}

bool is_match_of(const Fixture& match, const std::string& team) {
  return match.home() == team || match.away() == team;
}

phrase describe_leaving(const FixtureManagerState& state, const SeasonMoveTeam& message,
                        const FixtureManagerEvent::Changed& matches, int results) {
  const phrase_parameter count{"count", matches.fixtures_size()};
  std::vector<phrase> effects{
    std::ranges::count(matches.fixtures(), REMOVED, &Fixture::state) > 0
      ? phrase("season.move-matches-removed",
               "{count, plural, one {# match} other {# matches}} removed", {count})
      : phrase("season.move-matches-void", "{count, plural, one {# match} other {# matches}} void",
               {count})};
  if (results > 0)
    effects.push_back(
      phrase("season.move-results-removed",
             "{count, plural, one {# result} other {# results}} removed from the table",
             {{"count", results}}));
  return phrase("season.team-moved-out",
                "{preview, select, true {{team} would leave {division}: {effects}.} other {{team} "
                "have left {division}: {effects}.}}",
                {{"preview", message.preview()},
                 {"team", message.team().name()},
                 {"division", state.league_name()},
                 {"effects", effects}});
}

/// How many matches a team's entry affects in each way.
struct entry_counts {
  int restored = 0;
  /// On the dates of the team that it replaces.
  int placed = 0;
  int undated = 0;
  int walkovers = 0;
  int surplus = 0;
};

phrase describe_joining(const FixtureManagerState& state, const SeasonMoveTeam& message,
                        const entry_counts& counts) {
  std::vector<phrase> effects;
  if (!message.replaces().empty())
    effects.push_back(phrase(
      "season.move-dates-taken",
      "{count, plural, one {# match} other {# matches}} on the dates left free by {team}",
      {{"count", counts.placed}, {"team", team_name_in(state.teams(), message.replaces())}}));
  if (counts.restored > 0)
    effects.push_back(phrase("season.move-matches-restored",
                             "{count, plural, one {# match} other {# matches}} restored",
                             {{"count", counts.restored}}));
  if (counts.undated > 0 || effects.empty())
    effects.push_back(phrase("season.move-matches-added",
                             "{count, plural, one {# new match to be given a date} other {# new "
                             "matches to be given dates}}",
                             {{"count", counts.undated}}));
  if (counts.walkovers > 0)
    effects.push_back(phrase("season.move-walkovers",
                             "{count, plural, one {# walkover} other {# walkovers}} against "
                             "withdrawn teams",
                             {{"count", counts.walkovers}}));
  if (counts.surplus > 0)
    effects.push_back(phrase("season.move-matches-surplus",
                             "{count, plural, one {# match} other {# matches}} void because teams "
                             "now play each other less often",
                             {{"count", counts.surplus}}));
  return phrase("season.team-moved-in",
                "{preview, select, true {{team} would join {division}: {effects}.} other {{team} "
                "have joined {division}: {effects}.}}",
                {{"preview", message.preview()},
                 {"team", message.team().name()},
                 {"division", state.league_name()},
                 {"effects", effects}});
}

std::optional<refusal> check_move_is_possible(const FixtureManagerState& state,
                                              const TeamRef& team) {
  constexpr uint64_t whole = 100;
  const auto& name = state.league_name();
  const auto played = std::ranges::count_if(state.fixtures(), [&state](const Fixture& x) {
    return has_own_result(x) && counts_in_table(state.rules(), x);
  });
  if (check_running(state)
      || whole * static_cast<uint64_t>(played) > uint64_t{latest_move_percent} * state.needed())
    return refusal{CONFLICT,
                   phrase("season.move-too-late",
                          "It is too late to move {team}: {division} has played more than half of "
                          "its matches. Move them when you start the next season.",
                          {{"team", team.name()}, {"division", name}})};
  if (!state.rules().groups().empty())
    return refusal{CONFLICT, phrase("season.move-with-groups",
                                    "{division} is played in groups, so its teams cannot change. "
                                    "Move {team} when you start the next season.",
                                    {{"team", team.name()}, {"division", name}})};
  if ((has_departed(state.rules(), team.team()) || is_expelled(state.rules(), team.team()))
      && !has_moved_away(state, team.team()))
    return refusal{CONFLICT, phrase("season.move-after-leaving",
                                    "{team} have left {division} this season. Undo that first.",
                                    {{"team", team.name()}, {"division", name}})};
  return std::nullopt;
}

/// The last part of a split takes up the change in the number of teams, which it must have room
/// for.
std::optional<refusal> check_split_fits(const FixtureManagerState& state, const TeamRef& team) {
  const auto& sizes = state.rules().split().sizes();
  if (sizes.empty() || sizes[sizes.size() - 1] > league::min_league_teams)
    return std::nullopt;
  return refusal{CONFLICT, phrase("season.move-breaks-split",
                                  "Without {team}, the bottom section of {division} would be too "
                                  "small after the split. Change the split first.",
                                  {{"team", team.name()}, {"division", state.league_name()}})};
}

void mark_as_moved(Fixture& match, const SeasonMoveTeam& message) {
  match.set_cause(TEAM_MOVED);
  match.set_cause_team(message.team().team());
  match.set_reason(message.reason());
}

/// Its results stay in the list and count for nobody, as those of a team that withdraws.
tl::expected<Changes, refusal> leave_season(const FixtureManagerState& state,
                                            const SeasonMoveTeam& message, const header& head,
                                            decision<FixtureManagerEvent>& result) {
  const auto& team = message.team().team();
  if (!index_of_team(state.teams(), team) || has_moved_away(state, team))
    return Changes{};
  if (auto wrong = check_move_is_possible(state, message.team()))
    return tl::unexpected{*wrong};
  if (auto wrong = check_split_fits(state, message.team()))
    return tl::unexpected{*wrong};
  const auto others = std::ranges::count_if(state.teams(), [&](const TeamRef& x) {
    return x.team() != team && !is_expelled(state.rules(), x.team());
  });
  if (others < static_cast<int>(league::min_league_teams))
    return refuse(
      CONFLICT,
      phrase("season.move-leaves-one-team",
             "{division} would have only one team left without {team}. Add another team first.",
             {{"team", message.team().name()}, {"division", state.league_name()}}));
  if (const auto& rules = state.rules();
      rules.play_offs() > 0 && others < int64_t{rules.promoted()} + rules.play_offs())
    return refuse(CONFLICT,
                  phrase("season.move-breaks-play-offs",
                         "{division} would have too few teams for its play-offs without {team}. "
                         "Change the play-offs first.",
                         {{"team", message.team().name()}, {"division", state.league_name()}}));
  const auto results
    = static_cast<int>(std::ranges::count_if(state.fixtures(), [&](const Fixture& x) {
        return is_match_of(x, team) && x.has_score() && counts_in_table(state.rules(), x);
      }));
  FixtureManagerEvent event;
  event.set_reason(message.reason());
  event.mutable_division()->set_moved_out(team);
  result.record(std::move(event));
  const auto next = state_after(state, result);
  auto matches = departure_rule{next, head.allows(4)}.open_matches_of(team);
  for (auto& match : *matches.mutable_fixtures())
    mark_as_moved(match, message);
  change_fixtures(state, matches, result);
  return changes_of(matches.fixtures_size() + results,
                    describe_leaving(state, message, matches, results));
}

std::optional<refusal> check_entry(const FixtureManagerState& state,
                                   const SeasonMoveTeam& message) {
  const auto& team = message.team();
  if (auto wrong = check_move_is_possible(state, team))
    return wrong;
  const auto has_name = [&team](const TeamRef& x) { return x.name() == team.name(); };
  const auto own = index_of_team(state.teams(), team.team());
  if ((!own || !has_name(state.teams(static_cast<int>(*own))))
      && std::ranges::any_of(state.teams(), has_name))
    return refusal{CONFLICT,
                   phrase("season.move-name-taken",
                          "{division} has another team called {team}. Rename one of them first.",
                          {{"team", team.name()}, {"division", state.league_name()}})};
  const auto& replaced = message.replaces();
  if (replaced.empty())
    return std::nullopt;
  if (!index_of_team(state.teams(), replaced))
    return refusal{NOT_FOUND, no_such_team(state.season(), replaced)};
  if (replaced == team.team())
    return refusal{INVALID_ARGUMENT, phrase("season.move-replaces-itself",
                                            "{team} cannot take their own place. Choose another "
                                            "team, or leave it out.",
                                            {{"team", team.name()}})};
  if (!has_departed(state.rules(), replaced))
    return refusal{CONFLICT,
                   phrase("season.move-place-not-free",
                          "{other} still play in {division}. Withdraw or move them before {team} "
                          "take their place.",
                          {{"other", team_name_in(state.teams(), replaced)},
                           {"division", state.league_name()},
                           {"team", team.name()}})};
  return std::nullopt;
}

/// Adds the meetings that a team's league `matches` lack, without dates. It meets every opponent
/// once before any return match, and home matches alternate. Matches against a team whose results
/// are expunged are kept off the list, in case that withdrawal is undone.
void add_missing_matches(const FixtureManagerState& state, const std::string& team,
                         std::vector<Fixture>& matches) {
  struct meeting_count {
    uint32_t at_home = 0;
    uint32_t away = 0;
  };
  std::map<std::string, meeting_count> met;
  for (const auto& match : matches)
    if (match.state() != REMOVED || is_held_by_departure(match))
      ++(match.home() == team ? met[match.away()].at_home : met[match.home()].away);
  const auto& rules = state.rules();
  const departure_rule rule{state};
  auto number = static_cast<uint32_t>(state.fixtures_size());
  auto hosts_next = true;
  for (uint32_t meeting = 1; meeting <= usual_meetings(rules); ++meeting)
    for (const auto& other : state.teams()) {
      auto& [at_home, away] = met[other.team()];
      const auto is_struck_off = is_expelled(rules, other.team());
      const auto may_return
        = std::ranges::count(rules.withdrawn(), other.team(), &Withdrawal::team) > 0
          && merged_key(rules, other.team()) == other.team();
      if (other.team() == team || (is_struck_off && !may_return) || at_home + away >= meeting)
        continue;
      const auto hosts = at_home == away ? hosts_next : at_home < away;
      hosts_next = hosts_next != (at_home == away && !is_struck_off);
      ++(hosts ? at_home : away);
      Fixture match;
      match.set_number(++number);
      match.set_home(hosts ? team : other.team());
      match.set_away(hosts ? other.team() : team);
      match.set_state(POSTPONED);
      matches.push_back(rule.required(std::move(match)));
      if (is_void(matches.back()))
        matches.back().set_state(REMOVED);
    }
}

/// A team's league matches once it is back. Those that stay void or become walkovers are left to
/// `go_on`, so that they do not keep the other team's withdrawal from being undone.
std::vector<Fixture> matches_on_return(const FixtureManagerState& state,
                                       const FixtureManagerState& next, const std::string& team) {
  std::map<uint32_t, Fixture> returning;
  for (const auto changed = matches_for_departures(state, next); const auto& x : changed.fixtures())
    if (!is_held_by_departure(x))
      returning.emplace(x.number(), x);
  std::vector<Fixture> result;
  for (const auto& x : state.fixtures())
    if (const auto at = returning.find(x.number()); is_match_of(x, team) && is_league_match(x))
      result.push_back(at == returning.end() ? x : at->second);
  return result;
}

/// Those of a team's matches that are new or differ from the season's, with their next revisions.
FixtureManagerEvent::Changed changes_by_entry(const FixtureManagerState& state,
                                              const SeasonMoveTeam& message,
                                              std::vector<Fixture> matches, entry_counts& counts) {
  FixtureManagerEvent::Changed result;
  for (auto& match : matches) {
    const auto is_new = std::cmp_greater(match.number(), state.fixtures_size());
    const auto& before
      = is_new ? Fixture::default_instance() : state.fixtures(static_cast<int>(match.number()) - 1);
    if (match.SerializeAsString() == before.SerializeAsString())
      continue;
    if (is_open(match))
      mark_as_moved(match, message);
    match.set_revision(before.revision() + 1);
    counts.undated += is_new && match.state() == POSTPONED ? 1 : 0;
    counts.walkovers += is_withdrawal_walkover(match) ? 1 : 0;
    counts.surplus += is_surplus(match) ? 1 : 0;
    counts.restored += is_void(before) && !is_void(match) ? 1 : 0;
    *result.add_fixtures() = std::move(match);
  }
  return result;
}

/// Takes the void matches of a replaced team off the list, if nothing has been played.
void unlist_replaced_team(FixtureManagerState& next, const std::string& replaced,
                          decision<FixtureManagerEvent>& result) {
  if (!is_unplayed_season(next))
    return;
  FixtureManagerEvent::Changed matches;
  for (const auto& x : next.fixtures())
    if (is_match_of(x, replaced) && x.state() == VOID && is_held_by_departure(x)) {
      auto& match = *matches.add_fixtures() = x;
      match.set_state(REMOVED);
      match.set_revision(x.revision() + 1);
    }
  record_consequences(next, matches, result);
}

Changes answer_to_entry(const FixtureManagerState& state, const SeasonMoveTeam& message,
                        const FixtureManagerEvent::Changed& matches, const entry_counts& counts) {
  const auto unlisted = std::ranges::count(matches.fixtures(), REMOVED, &Fixture::state);
  auto answer = changes_of(matches.fixtures_size() - static_cast<int>(unlisted),
                           describe_joining(state, message, counts));
  // The server checks these for double bookings, which it cannot read from the season in a preview.
  for (const auto& match : matches.fixtures())
    if (message.preview() && is_scheduled(match))
      *answer.add_matches() = as_told(match);
  return answer;
}

/// A division is not told when a team that has left it is renamed.
void take_present_name(const FixtureManagerState& state, const TeamRef& listed,
                       const std::string& name, decision<FixtureManagerEvent>& result) {
  if (listed.name() == name)
    return;
  FixtureManagerEvent event;
  (*event.mutable_renamed() = listed).set_name(name);
  result.send(name_for_table(state, event.renamed()));
  result.record(std::move(event));
}

tl::expected<Changes, refusal> enter_season(const FixtureManagerState& state,
                                            const SeasonMoveTeam& message, const header& head,
                                            decision<FixtureManagerEvent>& result) {
  const auto& team = message.team();
  if (auto wrong = check_entry(state, message))
    return tl::unexpected{*wrong};
  const auto index = index_of_team(state.teams(), team.team());
  const auto enters = !index || has_moved_away(state, team.team());
  if (!enters && message.replaces().empty())
    return changes_of(0, phrase("season.move-already-listed",
                                "{team} are already in the fixture list of {division}.",
                                {{"team", team.name()}, {"division", state.league_name()}}));
  if (enters) {
    auto& event = result.events.emplace_back();
    event.set_reason(message.reason());
    event.mutable_division()->set_moved_in(team.team());
  }
  if (enters && index)
    take_present_name(state, state.teams(static_cast<int>(*index)), team.name(), result);
  auto next = state_after(state, result);
  auto own = matches_on_return(state, next, team.team());
  if (enters)
    add_missing_matches(next, team.team(), own);
  const auto added = std::ranges::count_if(own, [&state](const Fixture& x) {
    return std::cmp_greater(x.number(), state.fixtures_size());
  });
  if ((!index && state.teams_size() >= static_cast<int>(league::max_teams))
      || state.fixtures_size() + added > max_fixtures)
    return refuse(CONFLICT, phrase("season.move-division-full",
                                   "{division} is full: a division can have at most {teams} teams "
                                   "and {matches} matches in a season.",
                                   {{"division", state.league_name()},
                                    {"teams", league::max_teams},
                                    {"matches", max_fixtures}}));
  entry_counts counts;
  if (!message.replaces().empty())
    counts.placed
      = take_vacant_dates(state, team.team(), message.replaces(), today_of(state, head), own);
  auto matches = changes_by_entry(state, message, std::move(own), counts);
  if (!index)
    *matches.add_joined() = team;
  FixtureManagerEvent changed;
  *changed.mutable_changed() = matches;
  apply_fact(next, changed);
  result.send(list_of_team(next, index ? static_cast<int>(*index) : state.teams_size()));
  record_meetings(state, matches, result);
  unlist_replaced_team(next, message.replaces(), result);
  return answer_to_entry(state, message, matches, counts);
}

} // namespace

decided<FixtureManagerEvent> fixture_manager::decide(const state& now,
                                                     const SeasonMoveTeam& message,
                                                     const header& head) {
  PyramidReport report;
  auto& outcome = *report.mutable_moved();
  outcome.set_league(message.league());
  decided<event> made{decision<event>{}};
  tl::expected<Changes, refusal> changes;
  if (auto wrong = check_is_division(now))
    changes = tl::unexpected{*wrong};
  else if (season_exists(now))
    changes = (message.enters() ? enter_season : leave_season)(now, message, head, *made);
  if (!changes)
    made = tl::unexpected{changes.error()};
  else if (!made->events.empty())
    made = go_on(now, std::move(*made));
  if (!made && head.call != 0)
    return made;
  if (made) {
    *outcome.mutable_changes() = std::move(*changes);
  } else {
    outcome.set_code(static_cast<uint32_t>(made.error().code));
    *outcome.mutable_changes() = changes_of(0, made.error().text);
  }
  if (!made || message.preview())
    made = decision<event>{};
  return answer_task(std::move(*made), head, message.pyramid(), std::move(report));
}

} // namespace touchline::actors
