// A season of three clubs with its match desk: the fixture manager and the desk, and the messages
// that go between them.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/match_desk/match_desk.hpp"
#include "messages/runtime/catalogue.hpp"
#include "tests/support/actors/lone_context.hpp"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <type_traits>
#include <vector>

namespace touchline::testing {

inline constexpr int64_t hour_ms = 3'600'000;
/// The evening of the first match day, 2022-08-06.
inline constexpr int64_t saturday_ms = 1'659'808'800'000;

/// How a command was answered, at once or later.
struct told {
  ErrorCode code = OK;
  std::string text;
  std::string reply;
};

/// A season of Ash, Elm and Oak. What its two entities send each other arrives when `deliver` is
/// called, and after each command unless `holds` is set.
class season_office {
public:
  season_office() {
    FixtureListGenerate list;
    about(list);
    list.set_league_name("Sunday League");
    for (auto* team : {"ash", "elm", "oak"}) {
      auto& x = *list.add_teams();
      x.set_team(team);
      x.set_name(team);
    }
    uint32_t number = 0;
    for (auto [home, away, date] :
         {std::tuple{"ash", "elm", "2022-08-06"}, std::tuple{"oak", "ash", "2022-08-06"},
          std::tuple{"elm", "oak", "2022-08-20"}}) {
      auto& x = *list.add_fixtures();
      x.set_number(++number);
      x.set_home(home);
      x.set_away(away);
      x.set_date(date);
    }
    list.mutable_rules()->set_meetings(1);
    to_league(list);
  }

  template <class Message>
  static void about(Message& x) {
    x.set_league("sunday");
    x.set_season("2022-23");
  }

  template <class Message>
  told to_league(const Message& message) {
    return send<actors::fixture_manager>(league, message);
  }

  template <class Message>
  told to_desk(const Message& message) {
    return send<actors::match_desk>(desk, message);
  }

  told report(const std::string& team, uint32_t number, uint32_t home, uint32_t away,
              const std::vector<std::string>& who_scored = {}) {
    ResultReport x;
    about(x);
    x.set_team(team);
    x.set_number(number);
    x.mutable_score()->set_home(home);
    x.mutable_score()->set_away(away);
    for (auto& player : who_scored) {
      auto& goal = *x.add_goals();
      goal.set_team(team);
      goal.set_player(player);
    }
    return to_desk(x);
  }

  told record(uint32_t number, uint32_t home, uint32_t away) {
    ResultCreate x;
    about(x);
    x.set_number(number);
    x.mutable_score()->set_home(home);
    x.mutable_score()->set_away(away);
    return to_league(x);
  }

  /// Tells the desk of its deadline, if that has passed.
  void wait_hours(int hours) {
    now_ms += hours * hour_ms;
    const auto due = actors::match_desk::deadline_ms(desk);
    if (due == 0 || due > now_ms)
      return;
    to_desk(deadline_passed{due});
    BOOST_TEST(actors::match_desk::deadline_ms(desk) != due, "it would be told again for ever");
  }

  /// "2-1", or nothing.
  std::string result(uint32_t number) const {
    const auto& x = league.fixtures(static_cast<int>(number) - 1);
    return x.has_score() ? std::to_string(x.score().home()) + '-' + std::to_string(x.score().away())
                         : "";
  }

  Desk open(const std::string& team = {}) {
    DeskGet get;
    about(get);
    get.set_team(team);
    Desk reply;
    BOOST_TEST_REQUIRE(reply.ParseFromString(to_desk(get).reply));
    return reply;
  }

  /// How far the only match is about which something is open.
  std::string state() {
    auto all = open();
    BOOST_TEST_REQUIRE(all.reports_size() <= 1);
    return all.reports().empty() ? "" : ReportState_Name(all.reports(0).state());
  }

  void deliver() {
    while (!under_way_.empty()) {
      auto next = std::move(under_way_.front());
      under_way_.pop_front();
      next();
    }
  }

  actors::FixtureManagerState league;
  actors::MatchDeskState desk;
  int64_t now_ms = saturday_ms;
  bool holds = false;
  /// Scorers that were recorded.
  std::vector<std::string> scorers;
  /// What the desk sent to that of the next season, to clubs, and to those who look at line-ups.
  std::vector<DeskUpdate> inherited;
  std::vector<TeamFine> fines;
  std::vector<LineUpPublish> published;

private:
  template <class Context, class Message>
  told send(typename Context::state& state, const Message& message) {
    header head;
    head.id = "command/" + std::to_string(++commands_);
    head.time_ms = now_ms;
    handle<Context>(state, message, head);
    if (!holds)
      deliver();
    return answers_[head.id];
  }

  template <class Context, class Message>
  void handle(typename Context::state& state, const Message& message, const header& head) {
    auto made = Context::decide(state, message, head);
    if (!made) {
      BOOST_TEST(head.from_outside(), "it would be a dead letter: " << made.error().text);
      answers_[head.id] = {made.error().code, made.error().text, {}};
      return;
    }
    if constexpr (requires { Context::add_consequences(state, head, *made); })
      Context::add_consequences(state, head, *made);
    for (auto& fact : made->events)
      Context::apply(state, fact);
    if (!made->deferred)
      answers_[head.id] = {OK, {}, made->reply};
    for (auto& late : made->late_answers)
      answers_[late.command] = {late.outcome.code, late.outcome.text, late.reply};
    for (auto& x : made->messages)
      pass_on(x);
  }

  template <class Context, class Message>
  void pass(typename Context::state& state, const outgoing_message& x) {
    header head;
    head.from = "somebody";
    head.time_ms = now_ms;
    under_way_.push_back([this, &state, head, body = x.body] {
      handle<Context>(state, static_cast<const Message&>(*body), head);
    });
  }

  void pass_on(const outgoing_message& x) {
    if (x.number == number_of<DeskFollow>)
      pass<actors::fixture_manager, DeskFollow>(league, x);
    if (x.number == number_of<ResultSettle>)
      pass<actors::fixture_manager, ResultSettle>(league, x);
    if (x.number == number_of<DeskNews>)
      pass<actors::match_desk, DeskNews>(desk, x);
    if (x.number == number_of<DeskUpdate>)
      inherited.push_back(static_cast<const DeskUpdate&>(*x.body));
    if (x.number == number_of<TeamFine>)
      fines.push_back(static_cast<const TeamFine&>(*x.body));
    if (x.number == number_of<LineUpPublish>)
      published.push_back(static_cast<const LineUpPublish&>(*x.body));
    if (x.number == number_of<InfoFixtureCompleted>)
      for (auto& goal : static_cast<const InfoFixtureCompleted&>(*x.body).goals())
        scorers.push_back(goal.player());
  }

  std::deque<std::function<void()>> under_way_;
  std::map<std::string, told> answers_;
  int commands_ = 0;
};

inline bool has(const std::string& text, const char* part) {
  return text.find(part) != std::string::npos;
}

} // namespace touchline::testing
