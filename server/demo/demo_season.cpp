#include "server/demo/demo_season.hpp"

#include "league/names/team_names.hpp"
#include "league/simulation/counter_draw.hpp"
#include "league/simulation/match_model.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/match_desk.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "server/demo/demo_teams.hpp"

#include <algorithm>
#include <ranges>

namespace touchline::demo {

namespace {

template <class Message>
Message about(const FixtureList& list) {
  Message out;
  out.set_league(list.league());
  out.set_season(list.season());
  return out;
}

template <class Message>
Message about(const FixtureList& list, const Fixture& match) {
  auto out = about<Message>(list);
  out.set_number(match.number());
  return out;
}

league::team_strength strength_of(const std::string& key, const FixtureList& list) {
  constexpr double best = 0.4;
  constexpr double step = 0.08;
  constexpr double division_step = 0.3;
  const auto own
    = std::ranges::find(teams(), key, [](const team& x) { return league::team_key(x.name); });
  // A guest is as strong as an average team of the middle division.
  if (own == teams().end())
    return {-division_step, -division_step};
  const auto below_top = list.rules().cup() ? static_cast<double>(own->division) : 0;
  const auto rank = own - std::ranges::find(teams(), own->division, &team::division);
  const auto strength = best - (step * static_cast<double>(rank)) - (division_step * below_top);
  return {strength, strength};
}

/// Forwards score most often, and the goalkeeper never.
void add_goals(ResultCreate& result, const std::string& key, uint32_t goals) {
  constexpr uint32_t minutes = 90;
  const auto squad = squad_of(key);
  const auto outfield = static_cast<uint32_t>(squad.size() - 1);
  for (uint32_t i = 0; i < goals; ++i) {
    const auto draw = league::counter_draw{result.number()}.stream(key).stream(i);
    auto& goal = *result.add_goals();
    goal.set_team(key);
    goal.set_player(
      squad[1
            + std::max({draw.below(outfield, 0), draw.below(outfield, 1), draw.below(outfield, 2)})]
        .name());
    goal.set_minute(1 + draw.below(minutes, 3));
  }
}

bool is_own(const Fixture& match) {
  return match.home() == own_team || match.away() == own_team;
}

/// The two teams report different scores.
void dispute(server::season_client& client, const FixtureList& list, const Fixture& match) {
  for (const auto& reporter : {match.home(), match.away()}) {
    auto report = about<ResultReport>(list, match);
    report.set_team(reporter);
    report.mutable_score()->set_home(2);
    report.mutable_score()->set_away(reporter == match.home() ? 1 : 2);
    client.send(scope, report);
  }
}

void appoint(server::season_client& client, const FixtureList& list, const Fixture& match) {
  auto appointment = about<RefereeAppoint>(list, match);
  appointment.set_account(referee.account);
  appointment.set_name(referee.name);
  client.send(scope, appointment);
}

void appoint_and_accept(server::season_client& client, const FixtureList& list,
                        const Fixture& match) {
  appoint(client, list, match);
  client.wait();
  auto reply = about<RefereeAnswer>(list, match);
  reply.set_account(referee.account);
  reply.set_accepts(true);
  client.send(scope, reply);
}

void postpone(server::season_client& client, const FixtureList& list, const Fixture& match) {
  auto change = about<FixtureUpdate>(list, match);
  change.set_postponed(true);
  change.set_reason("Waterlogged pitch");
  client.send(scope, change);
}

void request_postponement(server::season_client& client, const FixtureList& list,
                          const Fixture& match) {
  auto request = about<FixtureRequestCreate>(list, match);
  request.set_team(match.away());
  request.set_postponed(true);
  request.set_reason("Six of our players are at a wedding");
  client.send(scope, request);
}

void deduct_points(server::season_client& client, const FixtureList& list, const Fixture& match) {
  auto deduction = about<TableAdjust>(list);
  deduction.set_team(match.away());
  deduction.set_points(-3);
  deduction.set_date(match.date());
  deduction.set_reason("Ineligible player");
  client.send(scope, deduction);
}

/// Takes the matches that stay without a result out of `played`, whose newest come last.
void leave_work(server::season_client& client, const FixtureList& list,
                std::vector<Fixture>& played, const std::vector<Fixture>& coming) {
  const auto take_newest = [&played](bool own) {
    const auto at = std::ranges::find(played | std::views::reverse, own, is_own).base() - 1;
    auto match = *at;
    played.erase(at);
    return match;
  };
  // The club's official reports this one.
  take_newest(true);
  dispute(client, list, take_newest(false));
  appoint_and_accept(client, list, take_newest(false));
  postpone(client, list, take_newest(false));
  deduct_points(client, list, *std::ranges::find(played, false, is_own));
  appoint(client, list, *std::ranges::find(coming, true, is_own));
  request_postponement(client, list, *std::ranges::find(coming, false, is_own));
}

} // namespace

ResultCreate result_of(const FixtureList& list, const Fixture& match) {
  constexpr league::match_parameters sunday_football{.away_goals = 1.6};
  const auto goals = league::draw_scoreline(
    strength_of(match.home(), list), strength_of(match.away(), list), sunday_football,
    {.seed = league::counter_draw{0}.stream(list.league()).bits(0), .fixture = match.number()});
  auto out = about<ResultCreate>(list, match);
  out.set_home(match.home());
  out.set_away(match.away());
  out.mutable_score()->set_home(goals.home_goals);
  out.mutable_score()->set_away(goals.away_goals);
  add_goals(out, match.home(), goals.home_goals);
  add_goals(out, match.away(), goals.away_goals);
  return out;
}

void play_until(server::season_client& client, const FixtureList& list, const std::string& today) {
  std::vector<Fixture> by_date{list.fixtures().begin(), list.fixtures().end()};
  std::ranges::stable_sort(by_date, {}, [](const Fixture& x) { return x.date(); });
  std::vector<Fixture> played;
  std::vector<Fixture> coming;
  for (const auto& match : by_date)
    (match.date() <= today ? played : coming).push_back(match);
  if (list.league() == top_division)
    leave_work(client, list, played, coming);
  for (const auto& match : played)
    client.send(scope, result_of(list, match));
}

} // namespace touchline::demo
