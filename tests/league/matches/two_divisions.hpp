// A league's calendar and two divisions, with the messages between them under the test's control.
#pragma once

#include "actors/league/fixture_manager/stored_fixture_manager.hpp"
#include "actors/league/season_calendar/season_calendar.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "messages/runtime/revision.hpp"
#include "tests/support/actors/lone_context.hpp"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <deque>
#include <map>
#include <string>
#include <type_traits>
#include <vector>

namespace touchline::testing {

/// A message from Protobuf's text format.
template <class Message>
Message parsed(const std::string& text) {
  Message result;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &result), text);
  return result;
}

/// The answer to a command.
struct reply_or_refusal {
  ErrorCode code = OK;
  std::string text;
  std::string bytes;

  /// The test case ends if the command was refused.
  template <class Reply = ChangedMatches>
  Reply body() const {
    BOOST_TEST_REQUIRE(code == OK, text);
    Reply result;
    BOOST_TEST_REQUIRE(result.ParseFromString(bytes));
    return result;
  }

  bool is(ErrorCode expected, const std::string& part) const {
    return code == expected && text.find(part) != std::string::npos;
  }
};

/// The divisions town.1 ("Premier") and town.2 ("Division One"), of the season 2026-27.
class two_divisions {
public:
  explicit two_divisions(int teams = 4, uint32_t meetings = 2, uint32_t at_revision = UINT32_MAX)
    : revision{at_revision} {
    for (const auto* league : {"town.1", "town.2"}) {
      FixtureListGenerate list;
      list.set_league(league);
      list.set_season("2026-27");
      list.set_league_name(list.league() == "town.1" ? "Premier" : "Division One");
      list.set_start("2026-09-06");
      list.set_end("2027-05-30");
      list.mutable_rules()->set_meetings(meetings);
      for (int i = 0; i < teams; ++i) {
        auto& team = *list.add_teams();
        team.set_team(std::string(1, static_cast<char>('a' + i)));
        team.set_name(std::string(1, static_cast<char>('A' + i)) + " Town");
      }
      lists[league] = list;
      BOOST_TEST_REQUIRE(to_division(list, league).code == OK);
    }
  }

  /// Sends a command to a division, and delivers what follows from it unless `holds` is set.
  template <class Message>
  reply_or_refusal to_division(Message message, const std::string& league = "town.1") {
    message.set_league(league);
    message.set_season("2026-27");
    return command<actors::stored_fixture_manager>(divisions[league], message);
  }

  template <class Message>
  reply_or_refusal ask(const std::string& text, const std::string& league = "town.1") {
    return to_division(parsed<Message>(text), league);
  }

  template <class Message>
  reply_or_refusal to_calendar(Message message) {
    message.set_pyramid("town");
    message.set_season("2026-27");
    return command<actors::season_calendar>(calendar, message);
  }

  template <class Message>
  reply_or_refusal ask_calendar(const std::string& text) {
    return to_calendar(parsed<Message>(text));
  }

  const Fixture& match(uint32_t number, const std::string& league = "town.1") {
    return divisions[league].fixtures(static_cast<int>(number) - 1);
  }

  /// The number of the match of town.1 between the same teams at the other ground.
  uint32_t return_match_of(uint32_t number) {
    const auto& first = match(number);
    const auto is_return
      = [&first](auto& x) { return x.home() == first.away() && x.away() == first.home(); };
    return std::ranges::find_if(divisions["town.1"].fixtures(), is_return)->number();
  }

  void play(uint32_t number, uint32_t home, uint32_t away, const std::string& league = "town.1") {
    ResultCreate result;
    result.set_number(number);
    result.mutable_score()->set_home(home);
    result.mutable_score()->set_away(away);
    const auto done = to_division(result, league);
    BOOST_TEST_REQUIRE(done.code == OK, done.text);
  }

  /// Everything that an undo must restore, as text: all but revisions.
  std::string everything() const {
    std::string text;
    for (const auto& [league, state] : divisions) {
      for (auto x : state.fixtures()) {
        x.clear_revision();
        text += shown(x) + '\n';
      }
      text += shown(state.rules()) + " results " + std::to_string(state.results()) + " of "
              + std::to_string(state.needed()) + (state.completed() ? " complete\n" : "\n");
    }
    for (const auto& x : calendar.calendar().closed())
      text += shown(x) + '\n';
    return text;
  }

  /// Delivers the oldest message; false if there is none.
  bool deliver_one() {
    if (queue.empty())
      return false;
    const auto next = std::move(queue.front());
    queue.pop_front();
    pass<ScheduleStep>(next);
    pass<InfoFixtureCompleted>(next);
    pass<LeagueTableUpdateResults>(next);
    pass<ScheduleStepDone>(next);
    return true;
  }

  void deliver() {
    while (deliver_one()) {
    }
  }

  /// Hands the calendar a message from another entity.
  template <class Message>
  void tell_calendar(const Message& message) {
    handle<actors::season_calendar>(calendar, message, internal());
    deliver();
  }

  uint32_t revision;
  bool holds = false;
  std::map<std::string, FixtureListGenerate> lists;
  std::map<std::string, actors::FixtureManagerState> divisions;
  actors::CalendarState calendar;
  std::deque<outgoing_message> queue;
  /// What teams, statistics and the mail were told.
  std::vector<InfoFixtureChanged> notices;
  /// By command id; UNAVAILABLE while an answer is deferred.
  std::map<std::string, reply_or_refusal> answers;
  std::string last_command;

private:
  header internal() const {
    header head;
    head.from = "another/entity";
    head.revision = revision;
    return head;
  }

  template <class Entity, class Message>
  reply_or_refusal command(typename Entity::state& state, const Message& message) {
    header head;
    head.id = last_command = "command/" + std::to_string(answers.size());
    head.revision = revision;
    handle<Entity>(state, message, head);
    if (!holds)
      deliver();
    return answers[head.id];
  }

  template <class Message>
  void pass(const outgoing_message& x) {
    if (x.number != number_of<Message>)
      return;
    const auto& message = static_cast<const Message&>(*x.body);
    if constexpr (std::is_same_v<Message, ScheduleStepDone>)
      handle<actors::season_calendar>(calendar, message, internal());
    else
      handle<actors::stored_fixture_manager>(divisions[message.league()], message, internal());
  }

  template <class Entity, class Message>
  void handle(typename Entity::state& state, const Message& message, const header& head) {
    auto made = Entity::decide(state, message, head);
    if (!made) {
      BOOST_TEST(head.from_outside(), "a dead letter: " << made.error().text);
      answers[head.id] = {made.error().code, made.error().text, {}};
      return;
    }
    for (const auto& event : made->events) {
      BOOST_TEST_REQUIRE(
        (revision == UINT32_MAX || unknown_effect_at(declared_revisions(revision), event).empty()));
      Entity::apply(state, event);
    }
    if (head.from_outside())
      answers[head.id] = {made->deferred ? UNAVAILABLE : OK, {}, made->reply};
    for (const auto& late : made->late_answers)
      answers[late.command] = {late.outcome.code, late.outcome.text, late.reply};
    for (const auto& x : sent<InfoFixtureChanged>(*made))
      notices.push_back(x);
    queue.insert(queue.end(), made->messages.begin(), made->messages.end());
  }
};

} // namespace touchline::testing
