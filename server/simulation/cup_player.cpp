#include "server/simulation/cup_player.hpp"

#include "league/cups/extra_time.hpp"
#include "league/simulation/counter_draw.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "server/seasons/season_plan.hpp"
#include "server/simulation/cup_plan.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace touchline::server {

namespace {

/// The cup draws its random numbers as a tier that no pyramid has.
constexpr uint32_t cup_tier = 100;
static_assert(cup_tier >= actors::max_tiers);

/// Does not depend on the match's number, which follows from the order in which results arrive.
league::match_key key_in_cup(const pyramid_model& model, const Fixture& match) {
  auto key = model.key_of(cup_tier, 1);
  key.fixture = league::counter_draw{match.stage()}.stream(uint64_t{match.tie()}).bits(match.leg());
  return key;
}

league::match_parameters conditions_for(const TieRules& rules) {
  league::match_parameters out;
  if (rules.neutral())
    out.away_goals *= std::sqrt(std::exchange(out.home_advantage, 1));
  return out;
}

void add_extra_time(const contender& home, const contender& away, league::match_key key,
                    league::match_parameters conditions, ResultCreate& result) {
  constexpr uint32_t full_time = 90;
  key.seed = league::counter_draw{key.seed}.stream("extra time").bits(0);
  conditions.away_goals *= cups::extra_time_share;
  const auto extra = draw_result(home, away, key, conditions);
  auto& score = *result.mutable_score();
  score.set_extra_time(true);
  score.set_home(score.home() + extra.score().home());
  score.set_away(score.away() + extra.score().away());
  for (const auto& goal : extra.goals()) {
    const auto minute = static_cast<uint32_t>(std::ceil(goal.minute() * cups::extra_time_share));
    auto& added = *result.add_goals();
    added = goal;
    added.set_minute(full_time + minute);
  }
}

} // namespace

cup_player::cup_player(season_client& client, const pyramid_configuration& config,
                       const pyramid_model& model, const std::vector<FixtureList>& divisions,
                       result_hook before_result)
  : client_{client},
    model_{model},
    before_result_{std::move(before_result)},
    creation_{plan_simulated_cup(config, divisions)} {}

tl::expected<void, refusal> cup_player::create() {
  client_.post(creation_.season(), creation_, [this](const answer& x) {
    if (x.code == CONFLICT)
      client_.fail({x.code, x.text + " Use a new data directory for a different cup."});
    else if (!x.ok())
      client_.fail({x.code, x.text});
  });
  return client_.settle_messages();
}

std::vector<std::string> cup_player::dates() const {
  std::vector<std::string> out;
  for (const auto& round : creation_.format().rounds())
    out.insert(out.end(), round.dates().begin(), round.dates().end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

tl::expected<void, refusal> cup_player::play_day(const std::string& date) {
  const auto& rounds = creation_.format().rounds();
  for (int round = 0; round < rounds.size(); ++round)
    for (int leg = 0; leg < rounds[round].dates_size(); ++leg) {
      if (rounds[round].dates(leg) != date)
        continue;
      const auto at = static_cast<size_t>(round);
      auto played = draw_round(at).and_then([&] { return play_leg(at, static_cast<size_t>(leg)); });
      if (!played)
        return played;
    }
  return {};
}

tl::expected<FixtureList, refusal> cup_player::read_list() {
  FixtureListGet query;
  query.set_league(creation_.league());
  query.set_season(creation_.season());
  return client_.read<FixtureList>(std::move(query));
}

tl::expected<void, refusal> cup_player::draw_round(size_t round) {
  const auto list = read_list();
  if (!list)
    return tl::unexpected{list.error()};
  if (!actors::model_of_cup(actors::parts_of_cup(*list)).bracket.rounds[round].is_ready_to_draw)
    return {};
  const auto key = model_.key_of(cup_tier, 1);
  CupDraw draw;
  draw.set_league(creation_.league());
  draw.set_season(creation_.season());
  draw.set_stage(static_cast<uint32_t>(round + 1));
  // Short enough for a page to show it exactly.
  draw.set_seed(static_cast<uint32_t>(
    league::counter_draw{key.seed, league::draw_purpose::cup_draw}.stream(key.season).bits(round)));
  client_.send(creation_.season(), std::move(draw));
  return client_.settle_messages();
}

tl::expected<void, refusal> cup_player::play_leg(size_t round, size_t leg) {
  const auto list = read_list();
  if (!list)
    return tl::unexpected{list.error()};
  const auto cup = actors::model_of_cup(actors::parts_of_cup(*list));
  for (const auto& match : list->fixtures()) {
    if (match.stage() != round + 1 || match.leg() != leg + 1)
      continue;
    auto result = draw_match(*list, cup, match);
    if (!match.has_score()) {
      before_result_();
      client_.send(creation_.season(), std::move(result));
    } else if (auto wrong = check_recorded(match, result)) {
      client_.fail(*wrong);
    }
    if (client_.failed())
      break;
  }
  return client_.settle_messages();
}

ResultCreate cup_player::draw_match(const FixtureList& list, const actors::cup_model& cup,
                                    const Fixture& match) const {
  const auto home = model_.contender_at(model_.place_of(match.home()));
  const auto away = model_.contender_at(model_.place_of(match.away()));
  const auto key = key_in_cup(model_, match);
  const auto& rules = list.cup().format().rounds(static_cast<int>(match.stage()) - 1).rules();
  auto result = draw_result(home, away, key, conditions_for(rules));
  const auto is_level = [&] {
    return actors::problem_with_result(cup, match, result.score())
           == cups::tie_problem::needs_shoot_out;
  };
  if (rules.extra_time() && is_level())
    add_extra_time(home, away, key, conditions_for(rules), result);
  if (is_level())
    draw_shoot_out(key, *result.mutable_score());
  result.set_league(creation_.league());
  result.set_season(creation_.season());
  result.set_number(match.number());
  return result;
}

tl::expected<std::optional<cup_report>, refusal> report_cup(season_client& client,
                                                            const pyramid_configuration& config,
                                                            const std::string& season) {
  CupGet query;
  query.set_league(key_of_simulated_cup(config));
  query.set_season(season);
  const auto cup = client.read<Cup>(std::move(query));
  if (!cup && cup.error().code == NOT_FOUND)
    return std::nullopt;
  if (!cup)
    return tl::unexpected{cup.error()};
  return cup_report{cup->league(), cup->league_name(), team_name_in(cup->teams(), cup->winner()),
                    team_name_in(cup->teams(), cup->runner_up())};
}

} // namespace touchline::server
