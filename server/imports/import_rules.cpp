#include "server/imports/import_rules.hpp"

#include "actors/league/compatibility/old_records.hpp"
#include "actors/league/fixture_manager/departures.hpp"
#include "actors/league/season_rules.hpp"
#include "league/files/checks/plan_check.hpp"
#include "league/files/file_errors.hpp"
#include "league/files/file_text.hpp"
#include "messages/runtime/text.hpp"
#include "server/shared/formats/kick_off.hpp"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <map>
#include <set>

namespace touchline::server {

namespace {

/// Gives the teams that a list names other keys, and drops what is about a team without one.
template <class KeyOf, class List, class Field>
void rekey(const KeyOf& key_of, List& list, Field field) {
  List kept;
  for (auto& x : list)
    if (auto key = key_of(*field(x)); !key.empty()) {
      *field(x) = std::move(key);
      *kept.Add() = x;
    }
  list.Swap(&kept);
}

void take_keys(const league::season_file& file, FixtureList& list) {
  std::map<std::string, std::string> keys;
  for (auto& team : file.teams) {
    auto own = std::ranges::find(list.teams(), team.name, &TeamRef::name);
    keys[own == list.teams().end() ? team.key : own->team()] = team.key;
  }
  const auto key_of = [&keys](const std::string& key) { return keys[key]; };
  rekey(key_of, *list.mutable_teams(), [](auto& x) { return x.mutable_team(); });
  rekey_rules(key_of, *list.mutable_rules());
  for (auto& team : *list.mutable_promotion()->mutable_skipped())
    team = key_of(team);
}

/// Adds the season's entries about the teams that the written ones are not about.
template <class List, class Subject>
void add_other_entries(List& written, const List& season, Subject subject) {
  std::set<decltype(subject(season[0]))> subjects;
  for (const auto& x : written)
    subjects.insert(subject(x));
  for (const auto& x : season)
    if (!subjects.contains(subject(x)))
      *written.Add() = x;
}

/// Whether an earlier season's export has been reused for a later season.
bool is_reused(const SeasonRules& exported, const league::season_file& file) {
  return exported.start_year() != 0 && file.start_year > exported.start_year();
}

/// A spreadsheet has only the reason.
bool is_withdrawal_walkover(const SeasonRules& exported, const league::season_match& row,
                            const std::string& home, const std::string& away) {
  if (row.awarded_to == league::award::by_goals || row.awarded_to == league::award::nobody)
    return false;
  actors::FixtureManagerState season;
  *season.mutable_rules()->mutable_withdrawn() = exported.withdrawn();
  auto& match = *season.add_fixtures();
  match.set_home(home);
  match.set_away(away);
  match.set_reason(row.reason);
  return actors::with_typed_causes(season).fixtures(0).cause_team()
         == (row.awarded_to == league::award::home ? away : home);
}

} // namespace

void rekey_rules(const key_mapping& key_of, SeasonRules& rules) {
  const auto team = [](auto& x) { return x.mutable_team(); };
  const auto itself = [](std::string& x) { return &x; };
  rekey(key_of, *rules.mutable_deductions(), team);
  rekey(key_of, *rules.mutable_adjustments(), team);
  rekey(key_of, *rules.mutable_withdrawn(), team);
  rekey(key_of, *rules.mutable_expelled(), itself);
  rekey(key_of, *rules.mutable_moved(), itself);
  rekey(key_of, *rules.mutable_deciders(), [](auto& x) { return x.mutable_winner(); });
  rekey(key_of, *rules.mutable_deciders(), [](auto& x) { return x.mutable_loser(); });
  for (auto& group : *rules.mutable_groups())
    rekey(key_of, *group.mutable_teams(), itself);
}

SeasonRules with_season(SeasonRules written, const SeasonRules& season) {
  SeasonRules defaults;
  defaults.set_rule_set(season.rule_set());
  defaults.set_tier(season.tier());
  defaults.set_start_year(season.start_year());
  defaults.set_meetings(season.meetings());
  defaults.set_seed(season.seed());
  defaults.set_time_zone(season.time_zone());
  defaults.set_points_per_game(season.points_per_game());
  defaults.MergeFrom(written);
  written = std::move(defaults);
  if (written.groups().empty())
    *written.mutable_groups() = season.groups();
  if (written.split().sizes().empty())
    written.clear_split();
  if (!written.has_split() && season.has_split())
    *written.mutable_split() = season.split();
  add_other_entries(*written.mutable_deductions(), season.deductions(),
                    [](const Deduction& x) { return x.team(); });
  add_other_entries(*written.mutable_expelled(), season.expelled(),
                    [](const std::string& x) { return x; });
  add_other_entries(*written.mutable_deciders(), season.deciders(), [](const Decider& x) {
    return std::set{x.winner(), x.loser()};
  });
  return with_decisions_from(season, std::move(written));
}

SeasonRules with_team_keys(SeasonRules written, const league::season_file& file,
                           const google::protobuf::RepeatedPtrField<TeamRef>& teams,
                           std::vector<phrase>& notes) {
  league::season_file season;
  for (const auto& x : teams)
    season.teams.push_back({x.name(), x.team(), {x.team()}});
  // The file may spell a name differently from the league.
  for (const auto& x : file.teams)
    if (const auto at = actors::index_of_team(teams, x.key))
      season.teams[*at].aliases.push_back(x.name);
  std::map<std::string, std::string> keys;
  std::vector<phrase> unknown;
  size_t unnamed = 0;
  rekey_rules(
    [&](const std::string& name) {
      const auto [at, is_new] = keys.try_emplace(name);
      if (!is_new)
        return at->second;
      if (const auto team = season.find_team(name))
        at->second = season.teams[*team].key;
      else if (unknown.size() < league::max_named_in_finding)
        unknown.emplace_back(league::in_quotes(name));
      else
        ++unnamed;
      return at->second;
    },
    written);
  if (unnamed > 0)
    unknown.push_back(league::more_items(unnamed));
  if (!unknown.empty())
    notes.push_back(phrase("import.rules-unknown-teams",
                           "The rules about {teams, list} are ignored, because {name} has no such "
                           "team. Use a team's name or key.",
                           {{"teams", unknown}, {"name", file.league}}));
  return written;
}

void report_unused_rules(const SeasonRules& written, bool is_cup, std::vector<phrase>& notes) {
  std::vector<std::string> fields;
  for (const auto& [name, is_unused] :
       {std::pair{"mergers", !written.mergers().empty()},
        std::pair{"moved", !written.moved().empty()},
        std::pair{"fair_play", !written.fair_play().empty()},
        std::pair{"cup", written.cup() && !is_cup},
        std::pair{"withdrawn", is_cup && !written.withdrawn().empty()},
        std::pair{"ending", is_cup && written.ending() != PLAYED_OUT}})
    if (is_unused)
      fields.emplace_back(name);
  if (!fields.empty())
    notes.push_back(phrase("import.rules-unused",
                           "An import cannot set {fields, list}, so that part of the rules is "
                           "ignored. Make the change after the import.",
                           {{"fields", fields}}));
}

std::optional<FixtureList> parse_exported(const league::season_file& file) {
  FixtureList list;
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  if (!google::protobuf::util::JsonStringToMessage(file.exported, &list, options).ok())
    return std::nullopt;
  return list;
}

import_command adjustment_command(const Adjustment& x, bool is_cup) {
  TableAdjust message;
  message.set_team(x.team());
  message.set_points(x.points());
  message.set_date(x.date());
  message.set_reason(x.reason());
  message.set_cause(x.cause());
  message.set_confirm(is_cup);
  return {std::move(message), phrase("import.points-label", "points adjustment for {team, team}",
                                     {{"team", x.team()}})};
}

import_command withdrawal_command(const Withdrawal& x, bool is_cup) {
  TeamWithdraw message;
  message.set_team(x.team());
  message.set_results_stand(x.results_stand());
  message.set_date(x.date());
  message.set_reason(x.reason());
  message.set_confirm(is_cup);
  return {std::move(message),
          phrase("import.withdrawal-label", "withdrawal of {team, team}", {{"team", x.team()}})};
}

void add_departed_teams(league::season_file& file) {
  const auto list = file.exported.empty() ? std::nullopt : parse_exported(file);
  if (!list || is_reused(list->rules(), file))
    return;
  for (const auto& x : list->teams()) {
    const auto is_same = [&x](auto& team) { return team.name == x.name() || team.key == x.team(); };
    if (file.teams.size() == league::max_teams || !actors::has_departed(list->rules(), x.team())
        || std::ranges::any_of(file.teams, is_same) || check_key("", x.team())
        || check_name("", x.name()))
      continue;
    // Guests are numbered after the teams.
    for (auto& match : file.play_offs)
      for (auto* team : {&match.home, &match.away})
        if (*team >= file.teams.size())
          ++*team;
    file.teams.push_back({x.name(), x.team(), {}});
  }
}

tl::expected<FixtureList, phrase> read_exported(const league::season_file& file) {
  auto parsed = parse_exported(file);
  if (!parsed)
    return tl::unexpected{
      phrase("import.rules-unreadable", "They are not in the format that Touchline exports.")};
  auto& list = *parsed;
  take_keys(file, list);
  auto& rules = *list.mutable_rules();
  // A copy belongs to no pyramid, and has each club once.
  rules.clear_pyramid();
  rules.clear_simulation_model();
  for (const auto& x : rules.mergers())
    if (!rules.split().sizes().empty() && !actors::index_of_team(list.teams(), x.duplicate()))
      --*rules.mutable_split()->mutable_sizes()->rbegin();
  rules.clear_mergers();
  actors::read_old_fields(rules);
  if (is_reused(rules, file)) {
    rules = without_decisions(rules);
    rules.clear_deductions();
    rules.clear_expelled();
    rules.clear_deciders();
    rules.clear_points_per_game();
    rules.set_start_year(file.start_year);
    list.clear_promotion();
  }
  if (auto known = actors::to_league_rules(rules, list.teams()); !known)
    return tl::unexpected{known.error()};
  if (auto wrong
      = actors::check_split(rules, file.teams.size() - static_cast<size_t>(rules.moved_size())))
    return tl::unexpected{*wrong};
  if (auto wrong = check_time_zones(rules))
    return tl::unexpected{*wrong};
  return list;
}

void rewind_decisions(const SeasonRules& exported, bool with_walkovers, league::season_file& file) {
  std::map<std::pair<league::team_index, league::team_index>, uint32_t> met;
  for (auto& x : file.matches) {
    const auto& home = file.teams[x.home].key;
    const auto& away = file.teams[x.away].key;
    // The end did not void a withdrawn team's match, and the withdrawal would award an open one.
    const auto has_left
      = actors::has_departed(exported, home) || actors::has_departed(exported, away);
    const auto was_voided = actors::is_expelled(exported, home)
                            || actors::is_expelled(exported, away)
                            || (exported.ending() != PLAYED_OUT && !x.full_time && !has_left);
    if (was_voided && x.status == league::match_status::annulled)
      x.status = league::match_status::none;
    if (with_walkovers && has_left && is_withdrawal_walkover(exported, x, home, away)) {
      x.status = league::match_status::none;
      x.awarded_to = league::award::by_goals;
      x.full_time.reset();
    }
    const auto part = actors::group_of(exported, home);
    if (exported.has_split() && part >= 0 && part == actors::group_of(exported, away)
        && ++met[std::minmax(x.home, x.away)] > usual_meetings(exported))
      x.split_part = static_cast<size_t>(part) + 1;
  }
}

} // namespace touchline::server
