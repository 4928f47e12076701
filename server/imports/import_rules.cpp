#include "server/imports/import_rules.hpp"

#include "actors/old_records.hpp"
#include "actors/season_rules.hpp"
#include "server/history/kick_off.hpp"

#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <map>

namespace touchline::nodes {

namespace {

/// Gives the teams that a list names other keys, and drops what is about a team without one.
template <class List, class Field>
void rekey(const std::map<std::string, std::string>& keys, List& list, Field field) {
  List kept;
  for (auto& x : list)
    if (const auto key = keys.find(*field(x)); key != keys.end()) {
      *field(x) = key->second;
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
  const auto team = [](auto& x) { return x.mutable_team(); };
  const auto itself = [](std::string& x) { return &x; };
  auto& rules = *list.mutable_rules();
  rekey(keys, *list.mutable_teams(), team);
  rekey(keys, *rules.mutable_deductions(), team);
  rekey(keys, *rules.mutable_adjustments(), team);
  rekey(keys, *rules.mutable_withdrawn(), team);
  rekey(keys, *rules.mutable_expelled(), itself);
  rekey(keys, *rules.mutable_deciders(), [](auto& x) { return x.mutable_winner(); });
  rekey(keys, *rules.mutable_deciders(), [](auto& x) { return x.mutable_loser(); });
  for (auto& group : *rules.mutable_groups())
    rekey(keys, *group.mutable_teams(), itself);
}

} // namespace

SeasonRules with_season(SeasonRules written, const SeasonRules& season) {
  if (written.rule_set().empty())
    written.set_rule_set(season.rule_set());
  if (written.tier() == 0)
    written.set_tier(season.tier());
  if (written.start_year() == 0)
    written.set_start_year(season.start_year());
  if (written.meetings() == 0)
    written.set_meetings(season.meetings());
  if (written.seed() == 0)
    written.set_seed(season.seed());
  if (written.time_zone().empty())
    written.set_time_zone(season.time_zone());
  if (written.deductions().empty())
    *written.mutable_deductions() = season.deductions();
  if (written.groups().empty())
    *written.mutable_groups() = season.groups();
  if (written.split().sizes().empty())
    written.clear_split();
  if (!written.has_split() && season.has_split())
    *written.mutable_split() = season.split();
  written.set_points_per_game(written.points_per_game() || season.points_per_game());
  *written.mutable_expelled() = season.expelled();
  *written.mutable_deciders() = season.deciders();
  *written.mutable_adjustments() = season.adjustments();
  *written.mutable_withdrawn() = season.withdrawn();
  *written.mutable_mergers() = season.mergers();
  written.set_ending(season.ending());
  written.set_ending_reason(season.ending_reason());
  return written;
}

tl::expected<FixtureList, phrase> read_exported(const league::season_file& file) {
  FixtureList list;
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  if (!google::protobuf::util::JsonStringToMessage(file.exported, &list, options).ok())
    return tl::unexpected{
      phrase("import.rules-unreadable", "They are not in the format that Touchline exports.")};
  take_keys(file, list);
  auto& rules = *list.mutable_rules();
  // A copy belongs to no pyramid, and has each club once.
  rules.clear_pyramid();
  rules.clear_simulation_model();
  rules.clear_mergers();
  actors::read_old_fields(rules);
  // Last year's sheet, filled in anew.
  if (rules.start_year() != 0 && file.start_year > rules.start_year()) {
    rules = without_decisions(rules);
    rules.clear_deductions();
    rules.clear_expelled();
    rules.clear_deciders();
    rules.clear_points_per_game();
    rules.set_start_year(file.start_year);
  }
  if (auto known = actors::to_league_rules(rules, list.teams()); !known)
    return tl::unexpected{known.error()};
  if (auto wrong = actors::check_split(rules, file.teams.size()))
    return tl::unexpected{*wrong};
  if (auto wrong = check_time_zones(rules))
    return tl::unexpected{*wrong};
  return list;
}

void rewind_decisions(const SeasonRules& exported, league::season_file& file) {
  std::map<std::pair<league::team_index, league::team_index>, uint32_t> met;
  for (auto& x : file.matches) {
    const auto& home = file.teams[x.home].key;
    const auto& away = file.teams[x.away].key;
    const auto was_voided = actors::is_expelled(exported, home)
                            || actors::is_expelled(exported, away)
                            || (exported.ending() != PLAYED_OUT && !x.full_time);
    if (was_voided && x.status == league::match_status::annulled)
      x.status = league::match_status::none;
    const auto part = actors::group_of(exported, home);
    if (exported.has_split() && part >= 0 && part == actors::group_of(exported, away)
        && ++met[std::minmax(x.home, x.away)] > usual_meetings(exported))
      x.split_part = static_cast<size_t>(part) + 1;
  }
}

} // namespace touchline::nodes
