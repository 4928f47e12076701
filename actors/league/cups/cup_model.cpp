#include "actors/league/cups/cup_model.hpp"

#include "actors/league/season_rules.hpp"
#include "league/cups/playing.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

std::vector<cups::team> numbers_of_teams(
  const cup_model& model, const google::protobuf::RepeatedPtrField<std::string>& keys) {
  std::vector<cups::team> teams;
  for (const auto& key : keys)
    if (const auto team = model.team_of(key); team != cups::no_team)
      teams.push_back(team);
  return teams;
}

void add_match(const Fixture& fixture, cups::cup_match match, cup_model& model) {
  match.home = model.team_of(fixture.home());
  match.away = model.team_of(fixture.away());
  if (fixture.has_score())
    match.result = to_match_result(fixture.score());
  match.is_void = is_void(fixture);
  model.state.matches.push_back(match);
  model.numbers.push_back(fixture.number());
}

std::vector<cups::draw_entry> to_draw_entries(
  const google::protobuf::RepeatedPtrField<RecordedDraw::Entry>& entries) {
  std::vector<cups::draw_entry> result;
  for (const auto& x : entries)
    result.emplace_back(x.positions().begin(), x.positions().end());
  return result;
}

} // namespace

uint32_t entrants_in(const CupFormat& format) {
  uint32_t count = 0;
  for (const auto& round : format.rounds())
    count += static_cast<uint32_t>(round.entrants_size());
  return count;
}

size_t free_places_of(const CupFormat& format) {
  return format.places() - std::min(format.places(), entrants_in(format));
}

cups::team cup_model::team_of(std::string_view key) const {
  const auto found = std::ranges::find(keys, key);
  return found == keys.end() ? cups::no_team : static_cast<cups::team>(found - keys.begin());
}

const std::string& cup_model::key_of(cups::team team) const {
  static const std::string nobody;
  return team == cups::no_team ? nobody : keys.at(static_cast<size_t>(team));
}

cups::tie_rules to_tie_rules(const TieRules& rules) {
  return {static_cast<cups::tie_format>(rules.format()), rules.away_goals(),
          std::max(rules.replays(), 1U), rules.neutral()};
}

cups::cup_format to_cup_format(const CupFormat& format, const cup_model& teams) {
  cups::cup_format result{.draw = static_cast<cups::draw_method>(format.draw()),
                          .has_preliminary_round = format.preliminary_round(),
                          .has_third_place = format.third_place(),
                          .has_plate = format.plate(),
                          .keep_apart_until = format.keep_apart_until(),
                          .is_plate_first_match_only = format.plate_first_match_only(),
                          .has_every_place = format.every_place()};
  for (const auto& x : format.rounds())
    result.rounds.push_back(
      {.section = static_cast<cups::cup_section>(x.section()),
       .groups = {x.groups().count(), x.groups().advance(), x.groups().best_placed(),
                  std::max(x.groups().meetings(), 1U)},
       .ties = x.ties(),
       .rules = to_tie_rules(x.rules()),
       .entrants = numbers_of_teams(teams, x.entrants()),
       .reinstated = numbers_of_teams(teams, x.reinstated()),
       .order = numbers_of_teams(teams, x.order())});
  if (!result.rounds.empty()) {
    auto& first = result.rounds.front().entrants;
    first.insert(first.end(), std::min(free_places_of(format), cups::max_cup_teams), cups::no_team);
  }
  for (const auto& x : format.keep_apart())
    result.keep_apart.push_back(numbers_of_teams(teams, x.teams()));
  return result;
}

cup_model model_of_cup(const cup_parts& cup) {
  cup_model model;
  for (const auto& x : cup.teams)
    model.keys.push_back(x.team());
  // A stored format is complete, so this only adds the rounds' sizes.
  auto format = cups::plan_rounds(to_cup_format(cup.setup.format(), model));
  auto rules = to_league_rules(cup.rules, cup.teams);
  if (!format || !rules)
    return model;
  auto& state = model.state;
  state.format = std::move(*format);
  state.table_rules = std::move(*rules);
  state.draws.resize(state.format.rounds.size());
  for (const auto& x : cup.setup.draws())
    if (const cups::round_draw draw{to_draw_entries(x.entries()), to_draw_entries(x.matches())};
        x.stage() - 1 < state.draws.size()
        && cups::fits_round(draw, state.format.rounds[x.stage() - 1]))
      state.draws[x.stage() - 1] = draw;
  for (const auto& x : cup.rules.withdrawn())
    state.withdrawn.push_back({model.team_of(x.team()), std::max(x.stage(), 1U) - 1});
  for (const auto& x : cup.fixtures)
    if (x.stage() > 0 && !is_superseded(x))
      add_match(x, {x.stage() - 1, std::max(x.tie(), x.group()) - 1, x.leg() - 1}, model);
  model.bracket = cups::resolve_bracket(state);
  return model;
}

cup_model model_of_play_offs(std::vector<std::string> qualifiers,
                             const google::protobuf::RepeatedPtrField<Fixture>& fixtures) {
  cup_model model;
  model.keys = std::move(qualifiers);
  auto format = cups::play_off_format(model.keys.size());
  if (!format)
    return model;
  // Play-offs do not store their places. They are listed by round, then by leg, then by tie.
  std::vector<cups::cup_match> places;
  for (size_t round = 0; round < format->rounds.size(); ++round)
    for (size_t leg = 0; leg < format->rounds[round].rules.most_matches(); ++leg)
      for (size_t tie = 0; tie < format->rounds[round].ties; ++tie)
        places.push_back({round, tie, leg});
  for (const auto& x : fixtures)
    if (x.play_off() && model.numbers.size() < places.size())
      add_match(x, places[model.numbers.size()], model);
  model.state.format = std::move(*format);
  model.bracket = cups::resolve_bracket(model.state);
  return model;
}

cup_model model_of_play_offs(const FixtureList& list) {
  const size_t teams = list.rules().play_offs();
  std::vector<std::string> qualifiers(teams);
  size_t tie = 0;
  for (const auto& x : list.fixtures())
    if (x.play_off() && tie < teams / 2) {
      // The better team is at home in a final, and away in a first leg.
      qualifiers[tie] = teams == 2 ? x.home() : x.away();
      qualifiers[teams - 1 - tie++] = teams == 2 ? x.away() : x.home();
    }
  return model_of_play_offs(tie == 0 ? std::vector<std::string>{} : std::move(qualifiers),
                            list.fixtures());
}

cups::match_result to_match_result(const Score& score) {
  const auto result = to_league_result(0, 1, score);
  const auto ruling = Score::Ruling_IsValid(score.ruling()) ? score.ruling() : Score::NO_RULING;
  return {result.home_goals, result.away_goals, result.awarded, result.shoot_out,
          static_cast<cups::tie_ruling>(ruling)};
}

const cups::cup_tie* tie_of_match(const cup_model& model, uint32_t number) {
  const auto place
    = static_cast<size_t>(std::ranges::find(model.numbers, number) - model.numbers.begin());
  if (place == model.numbers.size())
    return nullptr;
  const auto& match = model.state.matches[place];
  const auto& ties = model.bracket.rounds.at(match.round).ties;
  return match.tie < ties.size() ? &ties[match.tie] : nullptr;
}

cups::tie_problem problem_with_result(const cup_model& model, const Fixture& match,
                                      const Score& score) {
  const auto* tie = tie_of_match(model, match.number());
  if (tie == nullptr || tie->matches.empty())
    return cups::tie_problem::none;
  auto legs = tie->matches;
  for (auto& x : legs)
    if (x.found && model.numbers[*x.found] == match.number())
      x.match.result = to_match_result(score);
  const auto& rules = model.state.format.rounds[legs.front().match.round].rules;
  return cups::judge_tie(rules, cups::legs_of(legs, legs.front().match.home)).problem;
}

bool is_superseded(const Fixture& match) {
  return match.cause() == BRACKET_CHANGED;
}

bool has_own_result(const Fixture& match) {
  return match.has_score() && match.cause() != TEAM_WITHDREW;
}

} // namespace touchline::actors
