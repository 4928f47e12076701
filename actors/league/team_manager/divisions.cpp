#include "actors/league/team_manager/divisions.hpp"

#include "actors/league/task_replies.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "messages/league/pyramid.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::actors {

namespace {

std::string season_in(const google::protobuf::Map<std::string, std::string>& seasons,
                      const std::string& division) {
  const auto at = seasons.find(division);
  return at == seasons.end() ? std::string{} : at->second;
}

/// An earlier season may have been imported after the one that is being played.
std::string newest_season(const TeamManagerState& state, const std::string& division) {
  return std::max(season_in(state.seasons(), division),
                  season_in(state.earlier_seasons(), division));
}

SeasonConfigure terms_for_season(const DivisionConfigure& division, const std::string& season) {
  SeasonConfigure message;
  message.set_league(division.league());
  message.set_season(season);
  *message.mutable_terms() = division.terms();
  message.set_pyramid(division.pyramid());
  return message;
}

/// Keeps what a brief survey asks for.
void shorten_directory(const TeamSurvey& survey, TeamDirectory& directory) {
  using team = TeamDirectory::Team;
  std::map<std::pair<std::string_view, bool>, const team*> samples;
  google::protobuf::RepeatedPtrField<team> kept;
  for (const auto& x : directory.teams())
    if (x.league() == survey.division() || x.team() == survey.team())
      *kept.Add() = x;
    else if (auto& sample = samples[{x.league(), x.guest()}]; !sample || sample->former())
      sample = &x;
  for (const auto& [key, sample] : samples)
    (*kept.Add() = *sample).clear_name();
  directory.mutable_teams()->Swap(&kept);
}

} // namespace

TeamDirectory team_directory(const TeamManagerState& state, const std::string& pyramid) {
  TeamDirectory directory;
  directory.set_pyramid(pyramid);
  std::set<std::string_view> carried;
  for (const auto& x : state.carried())
    carried.insert(x.team());
  for (const auto& x : state.teams()) {
    // A carried team is in the directory of the league that it joined.
    if (carried.contains(x.team()))
      continue;
    auto& team = *directory.add_teams();
    team.set_team(x.team());
    team.set_name(x.name());
    team.set_league(x.league());
    team.set_former(x.relegated());
    team.set_guest(x.guest());
  }
  const auto cups = cup_keys(state);
  directory.mutable_cups()->Add(cups.begin(), cups.end());
  for (const auto* x : current_cups(state)) {
    auto& cup = *directory.add_current_cups();
    cup.set_league(x->league());
    cup.set_season(x->season());
  }
  // A Protobuf map has a different order in every process.
  const std::map<std::string, std::string> seasons{state.seasons().begin(), state.seasons().end()};
  for (const auto& [key, season] : seasons) {
    auto& division = *directory.add_divisions();
    division.set_league(key);
    division.set_season(season);
    division.set_earlier_season(season_in(state.earlier_seasons(), key));
  }
  return directory;
}

void configure_new_season(const TeamManagerState& state, const std::string& division,
                          const std::string& season, decision<TeamManagerEvent>& result) {
  const auto known = std::ranges::find(state.divisions(), division, &DivisionConfigure::league);
  if (known != state.divisions().end() && season >= newest_season(state, division))
    result.send(terms_for_season(*known, season));
}

void store_division(const DivisionConfigure& configured, TeamManagerState& state) {
  auto& all = *state.mutable_divisions();
  const auto known = std::ranges::find(all, configured.league(), &DivisionConfigure::league);
  auto stored = configured;
  if (known != all.end()) {
    // The old seasons of a removed division are still children's.
    if (known->terms().youth() && !stored.terms().described())
      stored.mutable_terms()->set_youth(true);
    all.erase(known);
  }
  if (stored.terms().ByteSizeLong() > 0)
    *all.Add() = std::move(stored);
}

decided<TeamManagerEvent> survey_teams(const TeamManagerState& now, const TeamSurvey& message,
                                       const header& head) {
  PyramidReport report;
  if (!message.only_confirm())
    *report.mutable_directory() = team_directory(now, std::string{pyramid_of(message.league())});
  if (message.brief())
    shorten_directory(message, *report.mutable_directory());
  return answer_task<TeamManagerEvent>({}, head, message.pyramid(), std::move(report));
}

decided<TeamManagerEvent> configure_division(const TeamManagerState& now,
                                             const DivisionConfigure& message, const header& head) {
  decision<TeamManagerEvent> result;
  TeamManagerEvent stored;
  *stored.mutable_division_configured() = message;
  stored.mutable_division_configured()->clear_pyramid();
  result.record(std::move(stored));
  if (const auto season = newest_season(now, message.league()); !season.empty())
    return forward_request(std::move(result), head, terms_for_season(message, season));
  if (message.pyramid().empty())
    return result;
  return answer_task(std::move(result), head, message.pyramid());
}

decided<TeamManagerEvent> recheck_divisions(const TeamManagerState& now,
                                            const DivisionRecheck& message) {
  std::set<std::string> divisions;
  for (const auto& key : message.teams())
    if (const auto* team = find_team(now, key))
      divisions.insert(team->league());
  decision<TeamManagerEvent> result;
  for (const auto& division : divisions)
    if (const auto season = newest_season(now, division); !season.empty())
      configure_new_season(now, division, season, result);
  return result;
}

} // namespace touchline::actors
