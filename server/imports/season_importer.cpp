#include "server/imports/season_importer.hpp"

#include "actors/league/season_rules.hpp"
#include "league/cup_files/cup_layout.hpp"
#include "messages/league/pyramid.hpp"
#include "server/imports/cups/cup_import_plan.hpp"
#include "server/imports/import_check.hpp"
#include "server/imports/import_limits.hpp"
#include "server/imports/import_teams.hpp"
#include "server/imports/rehearsal.hpp"
#include "server/imports/season_undo.hpp"
#include "server/seasons/league_season.hpp"
#include "server/shared/formats/digest.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::server {

namespace {

/// The same command in another state of the season is another command.
std::string scope_of(const known_season& known) {
  return digest_of(known.teams.value_or(Aliases{}).SerializeAsString()
                   + known.list.value_or(FixtureList{}).SerializeAsString()
                   + known.imports.value_or(Imports{}).SerializeAsString());
}

/// Every import has its own ID, except that a file continues its import if that was interrupted.
void name_import(const known_season& known, season_update& plan) {
  plan.scope = scope_of(known);
  if (const auto* begun = known.unfinished_import();
      begun != nullptr && begun->file() == plan.record.file())
    return plan.record.set_import(begun->import());
  plan.record.set_import(
    digest_of(plan.scope + plan.fingerprint() + plan.record.SerializeAsString()));
  if (known.list)
    *plan.record.mutable_rules_before() = known.list->rules();
}

/// The key of the league's cup of that name, or else the first free one.
std::string key_for_cup(const League& league, const std::string& pyramid, const std::string& name) {
  for (const auto& x : league.cups())
    if (league::name_words(x.name()) == league::name_words(name))
      return x.league();
  constexpr int first_cup_number = 101;
  for (auto number = first_cup_number;; ++number)
    if (auto key = pyramid + '.' + std::to_string(number);
        std::ranges::count(league.divisions(), key, &Division::league) == 0
        && std::ranges::count(league.cups(), key, &Division::league) == 0)
      return key;
}

/// Gives a cup its league's teams and time zone, and a key of its own if it has a division's.
tl::expected<known_season, refusal> place_cup(nodes::league_access& access, season_client& client,
                                              const league::season_file& file,
                                              import_target& target,
                                              tl::expected<known_season, refusal> known) {
  const std::string pyramid{pyramid_of(target.league)};
  const auto league = read_league(access, pyramid);
  const auto teams = read_team_manager(access, pyramid);
  if (!league || !teams)
    return tl::unexpected{league ? teams.error() : league.error()};
  const auto& list = known->list;
  target.time_zone = list ? actors::time_zone_of(list->rules()) : league->settings().time_zone();
  const auto names_division
    = !file.cup->division.empty() || (target.league == pyramid && !league->divisions().empty())
      || std::ranges::count(league->divisions(), target.league, &Division::league) > 0;
  if (list ? !list->has_cup() : names_division) {
    target.league = key_for_cup(*league, pyramid, file.league);
    known = read_known_season(client, target.league, target.season);
  }
  if (!known)
    return known;
  // Any of the league's teams can enter.
  known->teams.emplace();
  for (const auto& x : teams->teams())
    *known->add_team(x.team(), x.name()).mutable_aliases() = x.aliases();
  return known;
}

} // namespace

season_importer::season_importer(nodes::league_access& access, double per_second, progress& display,
                                 std::function<bool()> stop)
  : access_{access},
    client_{access},
    pace_{per_second},
    display_{display},
    stop_{std::move(stop)} {}

tl::expected<season_update, refusal> season_importer::preview(const league::season_file& file,
                                                              const import_choice& choice,
                                                              const std::string& file_name) {
  auto target = target_of(file, choice);
  if (!target)
    return tl::unexpected{refusal{INVALID_ARGUMENT, target.error()}};
  auto known = read_known_season(client_, target->league, target->season);
  if (known && file.cup)
    known = place_cup(access_, client_, file, *target, std::move(known));
  if (!known)
    return tl::unexpected{known.error()};
  std::set<std::string> keys;
  for (const auto& x : league_teams(*known))
    keys.insert(x.key);
  for (const auto& x : choice.earlier_teams)
    if (keys.insert(x.team()).second)
      known->add_team(x.team(), x.name());
  auto plan = file.cup || (known->list && known->list->has_cup())
                ? plan_cup_import(file, *target, *known, choice, file_name)
                : plan_update(file, *target, *known, choice, file_name);
  if (!plan)
    return plan;
  name_import(*known, *plan);
  if (auto wrong = check_season_limits(access_, *plan, *known))
    return tl::unexpected{std::move(*wrong)};
  return plan;
}

tl::expected<season_update, refusal> season_importer::apply(season_update plan) {
  if (!plan.report.questions.empty())
    return plan;
  if (auto done = send_plan(plan, {client_, pace_, display_, stop_}); !done)
    return tl::unexpected{done.error()};
  if (!plan.cup)
    return plan;
  auto cup = client_.read_about<Cup, CupGet>(plan.league, plan.season);
  if (!cup)
    return tl::unexpected{cup.error()};
  plan.cup = std::move(*cup);
  return plan;
}

tl::expected<played_season, refusal> season_importer::replay(
  const league::season_file& file, const import_choice& choice, const std::string& file_name,
  const std::vector<SponsorCreate>& sponsors, const LeagueRules& rules) {
  auto under_rules = choice;
  under_rules.own_league = true;
  auto plan = preview(file, under_rules, file_name);
  if (!plan)
    return tl::unexpected{plan.error()};
  if (!plan->report.questions.empty())
    return tl::unexpected{refusal{INVALID_ARGUMENT, plan->report.questions.front()}};
  if (plan->other_result && !choice.keep_recorded)
    return tl::unexpected{*plan->other_result};
  season_plan league;
  league.league = plan->league;
  league.sponsors = sponsors;
  league.rules = rules;
  const auto ready
    = plan->cup ? tl::expected<void, refusal>{} : prepare_league(client_, plan->league, league);
  auto update = ready.and_then([&] { return apply(std::move(*plan)); });
  if (!update)
    return tl::unexpected{update.error()};
  played_season out;
  out.played_now = static_cast<uint32_t>(update->report.results.size());
  out.recorded_before = update->report.known_results;
  out.report = std::move(update->report);
  out.cup = std::move(update->cup);
  return out.cup ? out : with_table(client_, *update, out);
}

tl::expected<update_report, refusal> season_importer::undo(const std::string& league,
                                                           const std::string& season,
                                                           const std::string& import) {
  auto known = read_known_season(client_, league, season);
  if (!known)
    return tl::unexpected{known.error()};
  if (!known->list || !known->imports || known->imports->imports().empty())
    return tl::unexpected{
      refusal{NOT_FOUND, phrase("import.nothing-to-undo",
                                "Season {season} of {division, division} has no import to undo.",
                                {{"season", season}, {"division", league}})}};
  const auto& all = known->imports->imports();
  auto at
    = import.empty() ? std::prev(all.end()) : std::ranges::find(all, import, &SeasonImport::import);
  if (at == all.end())
    return tl::unexpected{refusal{
      NOT_FOUND, phrase("import.not-found",
                        "Season {season} of {division, division} has no import with the ID {id}.",
                        {{"season", season}, {"division", league}, {"id", import}})}};
  auto plan = read_season_state(access_, league, season).and_then([&at](auto state) {
    return plan_undo(std::move(state), *at);
  });
  if (!plan)
    return tl::unexpected{plan.error()};
  plan->scope = scope_of(*known);
  progress silent{nullptr};
  if (auto done = send_plan(*plan, {client_, pace_, silent, stop_}); !done)
    return tl::unexpected{done.error()};
  if (!std::holds_alternative<SeasonRemove>(plan->opening.back()))
    add_clash_notes(access_, *plan, false);
  return std::move(plan->report);
}

} // namespace touchline::server
