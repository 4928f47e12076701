// A team that changes division during a season leaves one fixture list and enters another.
#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/meetings.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"
#include "actors/league/season_rules.hpp"
#include "league/rules/fixture_list.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace touchline::actors {

namespace {

bool has_moved_away(const FixtureManagerState& state, const std::string& team) {
  return std::ranges::count(state.rules().moved(), team) > 0;
}

bool is_match_of(const Fixture& match, const std::string& team) {
  return match.home() == team || match.away() == team;
}

phrase describe_leaving(const FixtureManagerState& state, const SeasonMoveTeam& message, int voided,
                        int results) {
  std::vector<phrase> effects{phrase("season.move-matches-void",
                                     "{count, plural, one {# match} other {# matches}} void",
                                     {{"count", voided}})};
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

phrase describe_joining(const FixtureManagerState& state, const SeasonMoveTeam& message,
                        int restored, int added, int surplus) {
  std::vector<phrase> effects;
  if (restored > 0)
    effects.push_back(phrase("season.move-matches-restored",
                             "{count, plural, one {# match} other {# matches}} restored",
                             {{"count", restored}}));
  if (added > 0 || restored == 0)
    effects.push_back(phrase("season.move-matches-added",
                             "{count, plural, one {# new match to be given a date} other {# new "
                             "matches to be given dates}}",
                             {{"count", added}}));
  if (surplus > 0)
    effects.push_back(phrase("season.move-matches-surplus",
                             "{count, plural, one {# match} other {# matches}} void because teams "
                             "now play each other less often",
                             {{"count", surplus}}));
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
  if (check_running(state)
      || whole * state.results() > uint64_t{latest_move_percent} * state.needed())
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
  const auto has_withdrawn
    = std::ranges::count(state.rules().withdrawn(), team.team(), &Withdrawal::team) > 0;
  if (has_withdrawn
      || (is_expelled(state.rules(), team.team()) && !has_moved_away(state, team.team())))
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

Fixture changed_by_move(Fixture match, FixtureState state, const SeasonMoveTeam& message) {
  match.set_state(state);
  match.set_cause(TEAM_MOVED);
  match.set_cause_team(message.team().team());
  match.set_reason(message.reason());
  match.set_revision(match.revision() + 1);
  return match;
}

/// Its results stay in the list and count for nobody, as those of a team that withdraws.
tl::expected<Changes, refusal> leave_season(const FixtureManagerState& state,
                                            const SeasonMoveTeam& message,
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
  FixtureManagerEvent::Changed matches;
  int results = 0;
  for (const auto& match : state.fixtures()) {
    if (!is_match_of(match, team))
      continue;
    results += match.has_score() && counts_in_table(state.rules(), match) ? 1 : 0;
    if (is_open(match))
      *matches.add_fixtures() = changed_by_move(match, VOID, message);
  }
  const auto voided = matches.fixtures_size();
  FixtureManagerEvent event;
  event.set_reason(message.reason());
  event.mutable_division()->set_moved_out(team);
  result.record(std::move(event));
  change_fixtures(state, std::move(matches), result);
  return changes_of(voided + results, describe_leaving(state, message, voided, results));
}

/// Gives a team that is back its matches again, except those against teams that have gone.
void restore_matches(const FixtureManagerState& state, const SeasonMoveTeam& message,
                     FixtureManagerEvent::Changed& matches) {
  const auto& team = message.team().team();
  for (const auto& match : state.fixtures()) {
    const auto& opponent = match.home() == team ? match.away() : match.home();
    if (is_match_of(match, team) && match.state() == VOID && match.cause() == TEAM_MOVED
        && !is_expelled(state.rules(), opponent))
      *matches.add_fixtures()
        = changed_by_move(match, match.date().empty() ? POSTPONED : SCHEDULED, message);
  }
}

/// Adds the meetings that a team lacks, without dates. It meets every opponent once before any
/// return match, and home matches alternate.
void add_missing_matches(const FixtureManagerState& state, const SeasonMoveTeam& message,
                         FixtureManagerEvent::Changed& matches) {
  struct meeting_count {
    uint32_t at_home = 0;
    uint32_t away = 0;
  };
  const auto& team = message.team().team();
  std::map<std::string_view, meeting_count> met;
  for (const auto& match : state.fixtures())
    if (is_league_match(match) && match.state() != REMOVED && is_match_of(match, team))
      ++(match.home() == team ? met[match.away()].at_home : met[match.home()].away);
  auto number = static_cast<uint32_t>(state.fixtures_size());
  auto hosts_next = true;
  for (uint32_t meeting = 1; meeting <= usual_meetings(state.rules()); ++meeting)
    for (const auto& other : state.teams()) {
      auto& [at_home, away] = met[other.team()];
      if (other.team() == team || is_expelled(state.rules(), other.team())
          || at_home + away >= meeting)
        continue;
      // A team that withdrew and whose results stand plays no more matches.
      const auto is_gone
        = std::ranges::count(state.rules().withdrawn(), other.team(), &Withdrawal::team) > 0;
      const auto hosts = at_home == away ? std::exchange(hosts_next, !hosts_next) : at_home < away;
      ++(hosts ? at_home : away);
      auto& match = *matches.add_fixtures()
        = changed_by_move({}, is_gone ? VOID : POSTPONED, message);
      match.set_number(++number);
      match.set_home(hosts ? team : other.team());
      match.set_away(hosts ? other.team() : team);
    }
}

tl::expected<Changes, refusal> enter_season(const FixtureManagerState& state,
                                            const SeasonMoveTeam& message,
                                            decision<FixtureManagerEvent>& result) {
  const auto& team = message.team();
  if (auto wrong = check_move_is_possible(state, team))
    return tl::unexpected{*wrong};
  const auto index = index_of_team(state.teams(), team.team());
  if (index && !has_moved_away(state, team.team()))
    return changes_of(0, phrase("season.move-already-listed",
                                "{team} are already in the fixture list of {division}.",
                                {{"team", team.name()}, {"division", state.league_name()}}));
  if (!index && std::ranges::count(state.teams(), team.name(), &TeamRef::name) > 0)
    return refuse(CONFLICT,
                  phrase("season.move-name-taken",
                         "{division} has another team called {team}. Rename one of them first.",
                         {{"team", team.name()}, {"division", state.league_name()}}));
  FixtureManagerEvent event;
  event.set_reason(message.reason());
  event.mutable_division()->set_moved_in(team.team());
  auto next = state;
  fixture_manager::apply(next, event);
  FixtureManagerEvent::Changed matches;
  restore_matches(state, message, matches);
  matches = with_right_meetings(state, next.rules(), std::move(matches));
  const auto surplus = static_cast<int>(std::ranges::count_if(matches.fixtures(), is_surplus));
  const auto restored = matches.fixtures_size() - surplus;
  add_missing_matches(state, message, matches);
  const auto added = matches.fixtures_size() - restored - surplus;
  if ((!index && state.teams_size() >= static_cast<int>(league::max_teams))
      || state.fixtures_size() + added > max_fixtures)
    return refuse(CONFLICT, phrase("season.move-division-full",
                                   "{division} is full: a division can have at most {teams} teams "
                                   "and {matches} matches in a season.",
                                   {{"division", state.league_name()},
                                    {"teams", league::max_teams},
                                    {"matches", max_fixtures}}));
  if (!index)
    *matches.add_joined() = team;
  FixtureManagerEvent changed;
  *changed.mutable_changed() = matches;
  fixture_manager::apply(next, changed);
  result.record(std::move(event));
  result.send(list_of_team(next, index ? static_cast<int>(*index) : state.teams_size()));
  record_meetings(state, matches, result);
  auto answer = changes_of(matches.fixtures_size(),
                           describe_joining(state, message, restored, added, surplus));
  // The server checks these for double bookings, which it cannot read from the season in a preview.
  for (const auto& match : matches.fixtures())
    if (message.preview() && is_scheduled(match))
      *answer.add_matches() = as_told(match);
  return answer;
}

} // namespace

decided<FixtureManagerEvent> fixture_manager::decide(const state& now,
                                                     const SeasonMoveTeam& message, const header&) {
  PyramidReport report;
  report.set_pyramid(message.pyramid());
  auto& outcome = *report.mutable_moved();
  outcome.set_league(message.league());
  decided<event> made{decision<event>{}};
  tl::expected<Changes, refusal> changes;
  if (auto wrong = check_is_division(now))
    changes = tl::unexpected{*wrong};
  else if (season_exists(now))
    changes = (message.enters() ? enter_season : leave_season)(now, message, *made);
  if (!changes)
    made = tl::unexpected{changes.error()};
  else if (!made->events.empty())
    made = go_on(now, std::move(*made));
  if (made) {
    *outcome.mutable_changes() = std::move(*changes);
  } else {
    outcome.set_code(static_cast<uint32_t>(made.error().code));
    *outcome.mutable_changes() = changes_of(0, made.error().text);
  }
  if (!made || message.preview())
    made = decision<event>{};
  made->send(std::move(report));
  return made;
}

} // namespace touchline::actors
