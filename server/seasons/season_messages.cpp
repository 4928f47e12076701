#include "server/seasons/season_messages.hpp"

#include "messages/runtime/text.hpp"

#include <map>

#include <xxhash.h>

namespace touchline::server {

namespace {

void add_goals(const std::vector<league::goal>& goals, const std::string& team, ResultCreate& out) {
  for (auto& x : goals) {
    auto& goal = *out.add_goals();
    goal.set_team(team);
    goal.set_player(x.scorer);
    goal.set_minute(static_cast<uint32_t>(x.minute.value_or(0)));
    goal.set_penalty(x.penalty);
    goal.set_own_goal(x.own_goal);
  }
}

} // namespace

std::string league_key(const league::season_file& file, const league::rule_choice& choice,
                       const league::rules& rules) {
  constexpr size_t digest_digits = 8;
  auto key = file.league_key.substr(0, max_key_bytes - digest_digits - 1);
  auto own = league::rules_for(file, {});
  if (own && own->name == rules.name && choice.deductions.empty() && !choice.points_per_game)
    return key;
  auto text = rules.name + (choice.points_per_game ? "|points per game" : "");
  std::map<league::team_index, int> deducted;
  for (auto& x : rules.deductions)
    deducted[x.team] += x.points;
  for (auto& [team, points] : deducted)
    text += '|' + file.teams[team].key + '=' + std::to_string(points);
  auto digest = XXH3_64bits(text.data(), text.size());
  constexpr std::string_view digits = "0123456789abcdef";
  key += '-';
  for (size_t i = 0; i < digest_digits; ++i)
    key += digits[digest >> (4 * i) & 0xf];
  return key;
}

SeasonRules to_season_rules(const league::season_file& file, const league::rules& rules) {
  SeasonRules result;
  result.set_rule_set(rules.name);
  result.set_tier(static_cast<uint32_t>(file.tier));
  result.set_start_year(file.start_year);
  result.set_points_per_game(rules.points_per_game);
  result.set_seed(rules.lots_seed);
  result.set_relegated(static_cast<uint32_t>(rules.outcome.relegated));
  // Twice goes without saying.
  if (file.meetings != 2 && !rules.points_per_game)
    result.set_meetings(static_cast<uint32_t>(file.meetings));
  for (auto& x : rules.deductions) {
    auto& deduction = *result.add_deductions();
    deduction.set_team(file.teams[x.team].key);
    deduction.set_points(static_cast<uint32_t>(x.points));
  }
  for (auto team : rules.expelled)
    result.add_expelled(file.teams[team].key);
  for (auto& x : rules.deciders) {
    auto& decider = *result.add_deciders();
    decider.set_winner(file.teams[x.winner].key);
    decider.set_loser(file.teams[x.loser].key);
  }
  return result;
}

ResultCreate to_result(const league::season_file& file, const league::season_match& match,
                       bool league_shoot_outs) {
  return to_result(file.teams[match.home].key, file.teams[match.away].key, match,
                   league_shoot_outs);
}

ResultCreate to_result(const std::string& home, const std::string& away,
                       const league::season_match& match, bool league_shoot_outs) {
  ResultCreate result;
  result.set_home(home);
  result.set_away(away);
  auto counted = match.as_result();
  auto& score = *result.mutable_score();
  score.set_home(counted.home_goals);
  score.set_away(counted.away_goals);
  score.set_award(counted.awarded == league::award::home     ? TO_HOME
                  : counted.awarded == league::award::away   ? TO_AWAY
                  : counted.awarded == league::award::nobody ? TO_NOBODY
                                                             : BY_GOALS);
  if (league_shoot_outs && match.shoot_out && score.award() == BY_GOALS
      && score.home() == score.away()) {
    score.set_shootout_home(static_cast<uint32_t>(match.shoot_out->home));
    score.set_shootout_away(static_cast<uint32_t>(match.shoot_out->away));
  }
  add_goals(match.home_goals, result.home(), result);
  add_goals(match.away_goals, result.away(), result);
  return result;
}

} // namespace touchline::server
