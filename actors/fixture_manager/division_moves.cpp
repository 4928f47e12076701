// A team that changes division during a season leaves one fixture list and enters another.
#include "actors/fixture_manager/division.hpp"
#include "actors/fixture_manager/fixture_manager.hpp"
#include "actors/fixture_manager/meetings.hpp"
#include "actors/fixture_manager/season_course.hpp"
#include "actors/fixture_manager/season_end.hpp"
#include "actors/season_rules.hpp"
#include "league/fixture_list.hpp"
#include "messages/match_rules.hpp"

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

std::string counted_as(int count, const char* one, const char* many) {
  return std::to_string(count) + ' ' + (count == 1 ? one : many);
}

std::optional<refusal> check_move_is_possible(const FixtureManagerState& state,
                                              const TeamRef& team) {
  constexpr uint64_t whole = 100;
  const auto& name = state.league_name();
  if (check_running(state)
      || whole * state.results() > uint64_t{latest_move_percent} * state.needed())
    return refusal{CONFLICT, "It is too late to move " + team.name() + ": " + name
                               + " has played more than half of its matches. Move them when you "
                                 "start the next season."};
  if (!state.rules().groups().empty())
    return refusal{CONFLICT, name + " is played in groups, so its teams cannot change. Move "
                               + team.name() + " when you start the next season."};
  const auto has_withdrawn
    = std::ranges::count(state.rules().withdrawn(), team.team(), &Withdrawal::team) > 0;
  if (has_withdrawn
      || (is_expelled(state.rules(), team.team()) && !has_moved_away(state, team.team())))
    return refusal{CONFLICT, team.name() + " have left " + name + " this season. Undo that first."};
  return std::nullopt;
}

/// The last part of a split takes up the change in the number of teams, which it must have room
/// for.
std::optional<refusal> check_split_fits(const FixtureManagerState& state, const TeamRef& team) {
  const auto& sizes = state.rules().split().sizes();
  if (sizes.empty() || sizes[sizes.size() - 1] > league::min_league_teams)
    return std::nullopt;
  return refusal{CONFLICT, "Without " + team.name() + ", the last part of " + state.league_name()
                             + " would be too small after its split. Change the split first."};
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
    return refuse(CONFLICT, state.league_name() + " would have only one team left without "
                              + message.team().name() + ". Add another team first.");
  if (const auto& rules = state.rules();
      rules.play_offs() > 0 && others < int64_t{rules.promoted()} + rules.play_offs())
    return refuse(CONFLICT, state.league_name()
                              + " would have too few teams for its play-offs without "
                              + message.team().name() + ". Change the play-offs first.");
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
  auto text = message.team().name() + (message.preview() ? " would leave " : " have left ")
              + state.league_name() + ": " + counted_as(voided, "match", "matches") + " void";
  if (results > 0)
    text += ", " + counted_as(results, "result", "results") + " removed from the table";
  return changes_of(voided + results, text + '.');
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
    return changes_of(0,
                      team.name() + " already have their matches in " + state.league_name() + '.');
  if (!index && std::ranges::count(state.teams(), team.name(), &TeamRef::name) > 0)
    return refuse(CONFLICT, state.league_name() + " has another team called " + team.name()
                              + ". Rename one of them first.");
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
    return refuse(CONFLICT, state.league_name() + " is full: a season has at most "
                              + std::to_string(league::max_teams) + " teams and "
                              + std::to_string(max_fixtures) + " matches.");
  if (!index)
    *matches.add_joined() = team;
  FixtureManagerEvent changed;
  *changed.mutable_changed() = matches;
  fixture_manager::apply(next, changed);
  result.record(std::move(event));
  result.send(list_of_team(next, index ? static_cast<int>(*index) : state.teams_size()));
  record_meetings(state, matches, result);
  auto text = team.name() + (message.preview() ? " would enter " : " have entered ")
              + state.league_name() + ':';
  if (restored > 0)
    text += ' ' + counted_as(restored, "match", "matches") + " restored" + (added > 0 ? "," : "");
  if (added > 0 || restored == 0)
    text += ' ' + counted_as(added, "new match", "new matches") + " to be given dates";
  if (surplus > 0)
    text
      += ", " + counted_as(surplus, "match", "matches") + " void because teams now meet less often";
  auto answer = changes_of(matches.fixtures_size(), text + '.');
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
  if (!now.fixtures().empty())
    changes = (message.enters() ? enter_season : leave_season)(now, message, *made);
  if (!changes)
    made = tl::unexpected{changes.error()};
  else if (!made->events.empty())
    made = go_on(now, std::move(*made));
  if (made) {
    *outcome.mutable_changes() = std::move(*changes);
  } else {
    outcome.set_code(static_cast<uint32_t>(made.error().code));
    outcome.mutable_changes()->set_text(made.error().text);
  }
  if (!made || message.preview())
    made = decision<event>{};
  made->send(std::move(report));
  return made;
}

} // namespace touchline::actors
