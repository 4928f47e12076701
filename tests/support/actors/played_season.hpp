// A small season that is really played: the fixture manager, its statistics and its teams, with
// every message in between.
#pragma once

#include <boost/test/unit_test.hpp>

#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/stats_manager/stats_manager.hpp"
#include "actors/league/team_manager/team.hpp"
#include "tests/support/actors/lone_context.hpp"
#include "tests/support/actors/table_text.hpp"

#include <map>
#include <string>
#include <vector>

namespace touchline::testing {

using lines = std::vector<std::string>;

inline const std::vector<std::string> keys{"ash", "birch", "cedar", "elm"};

/// Three or four teams who meet twice.
inline FixtureListGenerate season_of(size_t teams) {
  FixtureListGenerate result;
  result.set_league("sunday");
  result.set_season("2022-23");
  result.set_league_name("Sunday League");
  for (size_t i = 0; i < teams; ++i) {
    auto& team = *result.add_teams();
    team.set_team(keys[i]);
    team.set_name("The " + keys[i]);
  }
  return result;
}

inline void give(FixtureListGenerate& to, const std::string& home, const std::string& away,
                 const std::string& date) {
  auto& fixture = *to.add_fixtures();
  fixture.set_number(static_cast<uint32_t>(to.fixtures_size()));
  fixture.set_round("Round 1");
  fixture.set_date(date);
  fixture.set_time("15:00");
  fixture.set_home(home);
  fixture.set_away(away);
}

/// 1 ash-birch, 2 ash-cedar, 3 birch-ash, 4 birch-cedar, 5 cedar-ash, 6 cedar-birch, on days of
/// August.
inline FixtureListGenerate three_teams() {
  auto result = season_of(3);
  for (size_t home = 0; home < 3; ++home)
    for (size_t away = 0; away < 3; ++away)
      if (home != away)
        give(result, keys[home], keys[away],
             "2022-08-1" + std::to_string(result.fixtures_size() + 1));
  return result;
}

/// The season, its statistics and its teams. What one sends the others get, in order.
class played_season {
public:
  explicit played_season(const FixtureListGenerate& list = three_teams()) { take(list); }

  template <class Message>
  lone_context<actors::fixture_manager>::decision take(Message message) {
    message.set_league("sunday");
    message.set_season("2022-23");
    auto decision = season.take(message);
    pass_on(decision);
    return decision;
  }

  template <class Reply, class Message>
  Reply answer(const Message& message) {
    Reply result;
    BOOST_TEST_REQUIRE(result.ParseFromString(take(message).reply));
    return result;
  }

  template <class Message>
  std::string refusal_of(Message message) const {
    message.set_league("sunday");
    message.set_season("2022-23");
    return season.refusal_of(message);
  }

  FixtureList list() { return answer<FixtureList>(FixtureListGet{}); }

  Fixture fixture(uint32_t number) {
    for (auto all = list(); auto& x : all.fixtures())
      if (x.number() == number)
        return x;
    return {};
  }

  LeagueTable table() {
    LeagueTableGet get;
    get.set_league("sunday");
    get.set_season("2022-23");
    return stats.answer<LeagueTable>(get);
  }

  lines rows() { return lines_of(table().rows()); }

  size_t scorers() {
    StatsGet get;
    return static_cast<size_t>(stats.answer<LeagueStats>(get).top_scorers_size());
  }

  const TeamDetails& team(const std::string& key) { return teams[key].now().details(); }

  lone_context<actors::fixture_manager> season;
  lone_context<actors::stats_manager> stats;
  std::map<std::string, lone_context<actors::team>> teams;
  std::vector<InfoSeasonCompleted> completed;
  /// What goes to others than these.
  std::vector<outgoing_message> others;

private:
  template <class Decision>
  void pass_on(const Decision& decision) {
    for (auto& x : decision.messages) {
      auto as = [&x]<class Message>(const Message&) -> const Message& {
        return static_cast<const Message&>(*x.body);
      };
      if (x.number == number_of<InfoFixtureListGenerated>) {
        stats.take(as(InfoFixtureListGenerated{}));
        auto& info = as(InfoFixtureListGenerated{});
        teams[info.team()].take(info);
      } else if (x.number == number_of<InfoFixtureChanged>) {
        auto& info = as(InfoFixtureChanged{});
        stats.take(info);
        teams[info.home()].take(info);
        if (!info.away().empty())
          teams[info.away()].take(info);
      } else if (x.number == number_of<InfoSeasonChanged>) {
        stats.take(as(InfoSeasonChanged{}));
      } else if (x.number == number_of<InfoFixtureCompleted>) {
        stats.take(as(InfoFixtureCompleted{}));
        pass_on(season.take(as(InfoFixtureCompleted{})));
      } else if (x.number == number_of<LeagueTableUpdateResults>) {
        pass_on(season.take(as(LeagueTableUpdateResults{})));
      } else if (x.number == number_of<LeagueTableUpdateStats>) {
        stats.take(as(LeagueTableUpdateStats{}));
      } else if (x.number == number_of<InfoSeasonCompleted>) {
        completed.push_back(as(InfoSeasonCompleted{}));
      } else {
        others.push_back(x);
      }
    }
  }
};

template <class Message = ResultCreate>
Message result_of(uint32_t number, uint32_t home, uint32_t away, Award award = BY_GOALS) {
  Message result;
  result.set_number(number);
  result.mutable_score()->set_home(home);
  result.mutable_score()->set_away(away);
  result.mutable_score()->set_award(award);
  return result;
}

template <class Message>
Message with_scorer(Message message, const std::string& team, const std::string& player) {
  auto& goal = *message.add_goals();
  goal.set_team(team);
  goal.set_player(player);
  return message;
}

inline FixtureUpdate update_of(uint32_t number, const std::string& date,
                               const std::string& time = {}) {
  FixtureUpdate result;
  result.set_number(number);
  result.set_date(date);
  result.set_time(time);
  return result;
}

inline FixtureUpdate postponed(uint32_t number) {
  FixtureUpdate result;
  result.set_number(number);
  result.set_postponed(true);
  result.set_reason("snow");
  return result;
}

inline TableAdjust adjustment(const std::string& team, int32_t points) {
  TableAdjust result;
  result.set_team(team);
  result.set_points(points);
  result.set_date("2022-11-16");
  result.set_reason("accounts");
  return result;
}

} // namespace touchline::testing
