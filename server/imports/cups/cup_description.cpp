// A file's cup in the catalogue's terms. Declared in cup_import_plan.hpp.
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/pyramid.hpp"
#include "server/imports/cups/cup_import_plan.hpp"
#include "server/imports/import_rules.hpp"
#include "server/imports/match_merge.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

using cup_teams = google::protobuf::RepeatedPtrField<TeamRef>;

void add_team_keys(const std::vector<cups::team>& numbers, const cup_teams& teams,
                   google::protobuf::RepeatedPtrField<std::string>& to) {
  for (const auto number : numbers)
    *to.Add() = teams[number].team();
}

CupRound settings_of_round(const league::layout_round& round, bool is_first,
                           const cup_teams& teams) {
  const auto& plan = round.plan;
  CupRound out;
  out.set_name(round.name);
  out.set_section(plan.section == cups::cup_section::third_place ? THIRD_PLACE : MAIN_DRAW);
  if (!is_first)
    add_team_keys(plan.entrants, teams, *out.mutable_entrants());
  add_team_keys(plan.reinstated, teams, *out.mutable_reinstated());
  add_team_keys(plan.order, teams, *out.mutable_order());
  if (plan.has_groups()) {
    auto& groups = *out.mutable_groups();
    groups.set_count(static_cast<uint32_t>(plan.groups.count));
    groups.set_advance(static_cast<uint32_t>(plan.groups.advance));
    groups.set_best_placed(static_cast<uint32_t>(plan.groups.best_placed));
    groups.set_meetings(static_cast<uint32_t>(plan.groups.meetings));
    return out;
  }
  if (!round.entries.empty())
    out.set_ties(static_cast<uint32_t>(plan.ties));
  auto& rules = *out.mutable_rules();
  rules.set_extra_time(round.has_extra_time);
  rules.set_away_goals(plan.rules.away_goals);
  if (plan.rules.format == cups::tie_format::two_legs)
    rules.set_format(TWO_LEGS);
  if (plan.rules.format == cups::tie_format::replay) {
    rules.set_format(REPLAY);
    rules.set_replays(static_cast<uint32_t>(plan.rules.replays));
  }
  return out;
}

CupDraw typed_draw(const league::season_file& file, const league::cup_layout& layout, size_t index,
                   const cup_teams& teams) {
  const auto& round = layout.rounds[index];
  CupDraw draw;
  draw.set_stage(static_cast<uint32_t>(index) + 1);
  for (size_t i = 0; i < round.entries.size(); ++i) {
    if (round.plan.has_groups()) {
      auto& group = *draw.add_groups();
      if (round.group_names[i] != cups::group_name(i).text())
        group.set_name(round.group_names[i]);
      add_team_keys(round.entries[i], teams, *group.mutable_teams());
    } else {
      auto& tie = *draw.add_ties();
      tie.set_home(teams[round.entries[i][0]].team());
      tie.set_away(teams[round.entries[i][1]].team());
    }
  }
  const auto legs = round.plan.rules.format == cups::tie_format::two_legs ? 2U : 1U;
  for (size_t i = 0; i < file.matches.size(); ++i) {
    const auto& place = layout.places[i];
    const auto& x = file.matches[i];
    if (place.round != index || (!round.plan.has_groups() && (place.leg >= legs || !x.date)))
      continue;
    auto& match = *draw.add_matches();
    match.set_home(teams[x.home].team());
    match.set_away(teams[x.away].team());
    put_slot(to_match_slot(x), match);
    if (!x.date)
      match.clear_time();
  }
  return draw;
}

} // namespace

cup_description describe_cup(const league::season_file& file, const league::cup_layout& layout,
                             const cup_teams& teams) {
  cup_description out;
  for (size_t i = 0; i < layout.rounds.size(); ++i) {
    const auto& round = *out.format.add_rounds()
      = settings_of_round(layout.rounds[i], i == 0, teams);
    if (round.section() == THIRD_PLACE)
      out.format.set_third_place(true);
    if (!layout.rounds[i].entries.empty())
      out.draws.push_back(typed_draw(file, layout, i, teams));
  }
  return out;
}

SeasonRules rules_of_new_cup(const league::season_file& file, const import_target& target,
                             const import_choice& choice, const cup_teams& teams) {
  SeasonRules rules;
  rules.set_rule_set(target.rules.name);
  rules.set_start_year(file.start_year);
  rules.set_time_zone(target.time_zone);
  for (const auto& x : target.rules.deductions) {
    auto& deduction = *rules.add_deductions();
    deduction.set_team(teams[x.team].team());
    deduction.set_points(static_cast<uint32_t>(x.points));
  }
  auto out = choice.written_rules ? with_season(*choice.written_rules, rules) : rules;
  const auto& found = file.cup->table_rules;
  const auto has_groups
    = std::ranges::any_of(file.cup->rounds, [](const auto& x) { return x.plan.has_groups(); });
  if (!has_groups || out.rule_set() != found.name)
    return out;
  if (!out.has_points() && found.points != target.rules.points) {
    out.mutable_points()->set_win(static_cast<uint32_t>(found.points.win));
    out.mutable_points()->set_draw(static_cast<uint32_t>(found.points.draw));
  }
  // TieBreak is league::tie_break from 1.
  if (out.tie_breaks().empty())
    for (const auto x : found.tie_breaks)
      out.add_tie_breaks(static_cast<TieBreak>(static_cast<int>(x) + 1));
  return out;
}

void adopt_cup_export(const std::map<std::string, std::string>& keys, const std::string& league,
                      FixtureList& exported) {
  const auto key_of
    = [&keys](const std::string& key) { return keys.contains(key) ? keys.at(key) : key; };
  const auto rekey = [&key_of](std::string& key) { key = key_of(key); };
  auto& rules = *exported.mutable_rules();
  rules.clear_pyramid();
  rules.clear_cup();
  rules.clear_fair_play();
  rekey_rules(key_of, rules);
  auto& format = *exported.mutable_cup()->mutable_format();
  // Without this, the copy of an older cup would get the default, which pairs its plate
  // differently.
  if (format.plate() && format.draw() == DRAWN_BRACKET && !format.keep_apart().empty())
    format.set_keep_apart_until(format.keep_apart_until());
  const auto is_other_league = pyramid_of(exported.league()) != pyramid_of(league);
  for (auto& round : *format.mutable_rounds()) {
    for (auto* list : {round.mutable_entrants(), round.mutable_reinstated(), round.mutable_order()})
      std::ranges::for_each(*list, rekey);
    if (is_other_league)
      round.clear_ground_id();
  }
  for (auto& set : *format.mutable_keep_apart())
    std::ranges::for_each(*set.mutable_teams(), rekey);
  if (is_other_league && format.has_tournament())
    format.mutable_tournament()->clear_ground_id();
}

} // namespace touchline::server
