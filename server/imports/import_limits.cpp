#include "server/imports/import_limits.hpp"

#include "actors/league/fixture_manager/division.hpp"
#include "actors/league/fixture_manager/season_room.hpp"
#include "actors/league/pyramid/league_description.hpp"
#include "actors/league/team_manager/entered_cups.hpp"
#include "actors/league/team_manager/team_index.hpp"
#include "actors/league/team_manager/team_room.hpp"
#include "league/files/season_label.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/header.hpp"
#include "server/imports/import_teams.hpp"
#include "server/imports/rehearsal.hpp"
#include "server/shared/reads/optional_reads.hpp"
#include "server/shared/reads/team_manager_reads.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <variant>

namespace touchline::server {

namespace {

using key_set = std::set<std::string>;
using limit_problems = std::vector<std::optional<phrase>>;

/// With the title of `plan`'s season in front, unless the problems are those of the whole file.
std::optional<refusal> first_refusal(const season_update* plan, const limit_problems& problems) {
  const auto found = std::ranges::find_if(problems, [](const auto& x) { return x.has_value(); });
  if (found == problems.end())
    return std::nullopt;
  const auto problem = found->value_or(phrase{});
  if (plan == nullptr)
    return refusal{INVALID_ARGUMENT,
                   phrase("import.not-started", "The file cannot be imported. {problem}",
                          {{"problem", problem}})};
  return refusal{INVALID_ARGUMENT,
                 phrase("import.season-not-started", "{season} cannot be imported. {problem}",
                        {{"season", league::season_title(plan->league_name, plan->season)},
                         {"problem", problem}})};
}

template <class Message>
std::optional<phrase> check_command_size(const season_update& plan, Message message) {
  message.set_league(plan.league);
  message.set_season(plan.season);
  const auto bytes = message.ByteSizeLong();
  if (bytes <= max_message_bytes)
    return std::nullopt;
  return phrase(
    "import.command-too-large",
    "At most {limit} bytes can be saved in one step, and its matches need {bytes}. "
    "Split the matches between several files, or shorten the names of teams and grounds.",
    {{"limit", max_message_bytes}, {"bytes", bytes}});
}

void add_alias_problems(const season_update& plan, const known_season& known,
                        limit_problems& problems) {
  std::map<std::string, league::league_team> teams;
  for (const auto& x : (plan.cup ? *plan.cup : Cup::default_instance()).teams())
    teams[x.team()].name = x.name();
  for (const auto& x : plan.teams)
    teams[x.team()].name = x.name();
  for (const auto& x : league_teams(known))
    teams[x.key] = x;
  for (const auto& x : plan.aliases) {
    const auto& team = teams[x.team()];
    problems.push_back(
      actors::check_alias_room(team.name, team.aliases.size(), static_cast<size_t>(x.add_size())));
  }
}

/// What a file would add to one league.
struct league_additions {
  key_set divisions;
  key_set cups;
  key_set teams;
  /// The plan that creates each team, by season and key.
  std::map<std::pair<std::string, std::string>, const season_update*> entered;
  /// Of each division, in the order of their import.
  std::map<std::string, std::vector<const season_update*>> seasons;
};

tl::expected<LeagueSize, refusal> read_league_size(entity_access& access,
                                                   const std::string& pyramid) {
  LeagueSizeGet question;
  question.set_league(pyramid);
  auto size = league_client(access)->ask(question);
  if (size || (size.error().code != UNSUPPORTED && size.error().code != FORBIDDEN))
    return size;
  return stored_league_size(access, question);
}

/// Teams that leave an undescribed division when the import completes its new season.
size_t relegated_by(const season_update& plan) {
  const auto is_result = [](auto& x) { return std::holds_alternative<ResultCreate>(x.message); };
  if (plan.list() == nullptr || plan.fixtures_before > 0 || plan.commands.empty()
      || (!std::holds_alternative<SeasonClose>(plan.commands.back().message)
          && std::ranges::count_if(plan.commands, is_result) < plan.fixtures_after))
    return 0;
  const auto& rules = plan.list()->rules();
  return size_t{rules.relegated()} * actors::parallel_tables(rules);
}

key_set teams_in(const season_update& plan) {
  key_set keys;
  if (const auto* list = plan.list())
    for (const auto& x : list->teams())
      keys.insert(x.team());
  return keys;
}

/// Teams stay registered from season to season unless they are relegated. The final tables are not
/// known yet, so the relegated teams are taken to be those that the next season lacks.
std::optional<refusal> check_registrations(const std::vector<const season_update*>& seasons,
                                           const actors::TeamManagerState& teams,
                                           bool is_described) {
  key_set registered;
  for (const auto* x : actors::teams_under(teams, seasons.front()->league))
    if (!x->relegated())
      registered.insert(x->team());
  const season_update* previous = nullptr;
  for (const auto* plan : seasons) {
    const auto playing = teams_in(*plan);
    if (previous && !is_described) {
      auto places = relegated_by(*previous);
      for (const auto& key : teams_in(*previous))
        if (places > 0 && !playing.contains(key))
          places -= registered.erase(key);
    }
    const auto present = registered.size();
    for (const auto& x : plan->teams)
      registered.insert(x.team());
    if (plan->fixtures_before == 0)
      registered.insert(playing.begin(), playing.end());
    if (auto wrong = first_refusal(
          plan, {actors::check_division_room(plan->league, present, registered.size() - present)}))
      return wrong;
    previous = plan;
  }
  return std::nullopt;
}

size_t count_missing(const key_set& wanted, const key_set& present) {
  return static_cast<size_t>(
    std::ranges::count_if(wanted, [&present](const auto& x) { return !present.contains(x); }));
}

std::optional<refusal> check_additions(entity_access& access, const std::string& pyramid,
                                       const league_additions& added) {
  const auto size = read_league_size(access, pyramid);
  const auto teams
    = added.teams.empty() ? actors::TeamManagerState{} : read_team_manager(access, pyramid);
  if (!size || !teams)
    return size ? teams.error() : size.error();
  const auto unknown = std::ranges::count_if(
    added.teams, [&teams](const auto& key) { return !actors::find_team(*teams, key); });
  optional_reads reads{access};
  const auto league = reads.of_league<League, PyramidDescribe>(pyramid);
  if (const auto& failure = reads.failure())
    return failure;
  key_set divisions{size->divisions().begin(), size->divisions().end()};
  for (const auto& x : league.divisions())
    divisions.insert(x.league());
  const key_set cups{size->cups().begin(), size->cups().end()};
  if (auto wrong = first_refusal(
        nullptr, {actors::check_room_for_divisions(divisions.size(),
                                                   count_missing(added.divisions, divisions)),
                  actors::check_room_for_cups(cups.size(), count_missing(added.cups, cups)),
                  actors::check_league_room(size->teams(), static_cast<size_t>(unknown),
                                            size->max_teams())}))
    return wrong;
  for (const auto& [key, seasons] : added.seasons) {
    if (auto wrong
        = check_registrations(seasons, *teams, actors::find_division(league, key) != nullptr))
      return wrong;
    for (const auto* plan : seasons)
      if (auto wrong = rehearse_teams(*plan, *teams))
        return wrong;
  }
  return std::nullopt;
}

} // namespace

std::optional<refusal> check_season_limits(entity_access& access, const season_update& plan,
                                           const known_season& known) {
  if (!plan.report.questions.empty())
    return std::nullopt;
  const auto& before = known.list ? *known.list : FixtureList::default_instance();
  // The record is sent in two parts.
  auto start = plan.record;
  ImportRecord end;
  end.mutable_said()->Swap(start.mutable_said());
  limit_problems problems{
    actors::check_match_room(static_cast<int>(plan.fixtures_before),
                             static_cast<int>(plan.fixtures_after - plan.fixtures_before)),
    actors::check_adjustment_room(before.rules().adjustments_size(),
                                  static_cast<int>(plan.adjustments)),
    check_command_size(plan, std::move(start)), check_command_size(plan, std::move(end))};
  if (const auto* list = plan.list())
    problems.push_back(actors::check_season_team_room(before.teams_size(),
                                                      list->teams_size() - before.teams_size()));
  for (const auto& x : plan.opening)
    problems.push_back(std::visit([&plan](auto& y) { return check_command_size(plan, y); }, x));
  add_alias_problems(plan, known, problems);
  if (auto wrong = first_refusal(&plan, problems); wrong || plan.opening.empty())
    return wrong;
  auto season = known.list ? read_season_state(access, plan.league, plan.season)
                           : actors::FixtureManagerState{};
  if (!season)
    return season.error();
  const auto refused = rehearse_opening(plan, *season);
  if (!refused)
    return std::nullopt;
  auto wrong = first_refusal(&plan, {refused->text});
  if (wrong && refused->code == CONFLICT)
    wrong->code = CONFLICT;
  return wrong;
}

std::optional<refusal> check_league_limits(entity_access& access,
                                           std::span<const imported_season> seasons) {
  std::map<std::string, league_additions> leagues;
  for (const auto& season : seasons) {
    const auto& plan = season.plan;
    auto& added = leagues[std::string{pyramid_of(plan.league)}];
    (plan.cup ? added.cups : added.divisions).insert(plan.league);
    // The answers decide which teams are new.
    if (!plan.report.questions.empty())
      continue;
    if (const auto& cup = plan.cup) {
      for (const auto& x : cup->teams())
        added.teams.insert(x.team());
      continue;
    }
    auto teams = season.choice.earlier_teams;
    std::erase_if(teams, [keys = teams_in(plan)](auto& x) { return !keys.contains(x.team()); });
    teams.insert(teams.end(), plan.teams.begin(), plan.teams.end());
    for (const auto& x : teams) {
      added.teams.insert(x.team());
      if (const auto* first
          = added.entered.try_emplace({plan.season, x.team()}, &plan).first->second;
          first->league != plan.league)
        return first_refusal(
          nullptr,
          {phrase(
            "import.team-twice",
            "{team} are in both {first} and {second}, but a team plays in "
            "one division of its league. Give one of them another name.",
            {{"team", x.name()}, {"first", first->league_name}, {"second", plan.league_name}})});
    }
    added.seasons[plan.league].push_back(&plan);
  }
  for (const auto& [pyramid, added] : leagues)
    if (auto wrong = check_additions(access, pyramid, added))
      return wrong;
  return std::nullopt;
}

} // namespace touchline::server
