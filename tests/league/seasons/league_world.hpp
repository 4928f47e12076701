// All of the league's entities in memory, without actors. Messages wait in a queue for each pair of
// sender and receiver, and a draw decides which queue goes next.
#pragma once

#include <boost/test/unit_test.hpp>

#include "actors/runtime/entities/entity.hpp"
#include "league/simulation/counter_draw.hpp"
#include "messages/league/administration/leagues.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/league/competitions/divisions.hpp"
#include "messages/league/competitions/seasons.hpp"
#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/records/stored_flows.hpp"
#include "server/history/audit/audit.hpp"
#include "server/seasons/rollover_preview.hpp"
#include "tests/support/actors/routed_calls.hpp"

#include <google/protobuf/text_format.h>

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::testing {

template <class Message>
Message from_text(const std::string& text) {
  Message message;
  BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &message), text);
  return message;
}

/// "league: 'x' season: 'y' ", to begin a message with.
inline std::string in_season(const std::string& league, const std::string& season = "2026-27") {
  return "league: '" + league + "' season: '" + season + "' ";
}

class league_world {
public:
  struct answered {
    refusal outcome{OK, {}};
    std::string reply;
  };

  explicit league_world(uint64_t seed = 1) : draws_{seed} {}

  /// Sends a command and delivers messages until it is answered, but no longer. Nothing if it is
  /// never answered.
  template <class Message>
  std::optional<answered> start(const Message& message) {
    header head;
    head.id = head.correlation = "command/" + std::to_string(++commands_);
    last_command_ = head.id;
    head.to = catalogue_data::addresses_of(*catalogue_data::find(number_of<Message>), message)[0];
    handle(head, number_of<Message>, message);
    while (!answers_.contains(head.id) && deliver_one()) {
    }
    return last_answer();
  }

  std::optional<answered> last_answer() const {
    const auto at = answers_.find(last_command_);
    return at == answers_.end() ? std::nullopt : std::optional{at->second};
  }

  /// The reply to a command or read that must succeed. Later messages stay undelivered.
  template <class Reply, class Message>
  Reply ask(const Message& message) {
    const auto answer = start(message);
    BOOST_TEST_REQUIRE(answer.has_value());
    BOOST_TEST_REQUIRE(answer->outcome.text == "");
    Reply reply;
    BOOST_TEST_REQUIRE(reply.ParseFromString(answer->reply));
    return reply;
  }

  /// Carries out a command, with everything that follows from it.
  template <class Message>
  void run(const std::string& text) {
    BOOST_TEST_REQUIRE(refusal_of<Message>(text) == "");
  }

  /// "conflict: ...", or nothing if the command is carried out.
  template <class Message>
  std::string refusal_of(const std::string& text) {
    const auto answer = start(from_text<Message>(text));
    settle();
    BOOST_TEST_REQUIRE(answer.has_value());
    const auto& [code, why] = answer->outcome;
    return code == OK ? "" : std::string{error_name(code)} + ": " + why;
  }

  void settle() {
    while (deliver_one()) {
    }
  }

  /// Fires the timer of an entity, which must have one.
  void fire_timer(const std::string& address) {
    BOOST_TEST_REQUIRE(timers_.contains(address));
    header head;
    head.to = address;
    head.correlation = "timer/" + std::to_string(++commands_);
    const auto name = timers_.extract(address).mapped();
    take(head, entity_at(address).fire(head, {name}));
    settle();
  }

  /// Each open call has a timer, too.
  bool has_timers() const { return !timers_.empty() || !calls_.empty(); }

  size_t most_open_calls() const { return calls_.most_open(); }

  tl::expected<RolloverPlan, refusal> preview(const RolloverRequest& request) {
    return server::plan_from_states([this](const std::string& x) { return entity_at(x).save(); },
                                    request);
  }

  /// What the audit finds wrong once everything has been delivered, one sentence after another.
  std::string audit() {
    settle();
    std::vector<std::string> addresses;
    for (const auto& [address, entity] : entities_)
      if (!entity->save().empty())
        addresses.push_back(address);
    const auto all = server::audit_states(
      [this](const std::string& x) { return entity_at(x).save(); }, addresses, {});
    BOOST_TEST_REQUIRE(all.has_value());
    std::string text;
    for (const auto& pyramid : *all)
      for (const auto& problem : pyramid.problems)
        text.append(problem).append(" ");
    return text;
  }

  /// Generates a season in which the teams meet once. A team's name is its key in capitals.
  void add_season(const std::string& league, const std::vector<std::string>& teams,
                  const std::string& rules = {}, const std::string& season = "2026-27") {
    auto text = in_season(league, season) + "league_name: 'Old " + league
                + "' start: '2026-09-06' end: '2027-04-25' rules { meetings: 1 " + rules + " } ";
    for (const auto& x : teams)
      text.append("teams { team: '").append(x).append("' name: '").append(name_of(x)).append("' }");
    run<FixtureListGenerate>(text);
  }

  /// Plays a season's open matches, or some of them: the team that is earlier in the list wins.
  void play(const std::string& league, const std::string& season = "2026-27", int most = 10'000) {
    for (auto goes_on = true; std::exchange(goes_on, false); settle()) {
      const auto all = list(league, season);
      const auto index = [&all](const std::string& team) {
        return std::ranges::find(all.teams(), team, &TeamRef::team);
      };
      for (const auto& x : all.fixtures()) {
        if (x.has_score() || x.state() == VOID || most-- <= 0)
          continue;
        auto result = from_text<ResultCreate>(in_season(league, season));
        result.set_number(x.number());
        if (x.date().empty())
          result.set_date("2027-05-02");
        result.mutable_score()->set_home(index(x.home()) < index(x.away()) ? 1 : 0);
        result.mutable_score()->set_away(1 - result.score().home());
        BOOST_TEST_REQUIRE(start(result)->outcome.text == "");
        goes_on = true;
      }
    }
  }

  FixtureList list(const std::string& league, const std::string& season = "2026-27") {
    return ask<FixtureList>(from_text<FixtureListGet>(in_season(league, season)));
  }

  LeagueTable table(const std::string& league, const std::string& season = "2026-27") {
    return ask<LeagueTable>(from_text<LeagueTableGet>(in_season(league, season)));
  }

  League league(const std::string& pyramid) {
    return ask<League>(from_text<PyramidDescribe>("pyramid: '" + pyramid + "'"));
  }

  TeamDetails team(const std::string& league, const std::string& key) {
    return ask<TeamDetails>(from_text<TeamGet>("league: '" + league + "' team: '" + key + "'"));
  }

  /// The keys of the teams that are registered in a division, sorted.
  std::string registered(const std::string& league) {
    auto teams = ask<Teams>(from_text<TeamList>("league: '" + league + "'")).teams();
    std::ranges::sort(teams, {}, &TeamRef::team);
    return keys_in(teams);
  }

  /// "ash bay cob".
  template <class Teams>
  static std::string keys_in(const Teams& teams) {
    std::string text;
    for (const auto& x : teams)
      text.append(text.empty() ? "" : " ").append(x.team());
    return text;
  }

  static std::string name_of(std::string key) {
    for (auto& x : key)
      x = x >= 'a' && x <= 'z' ? static_cast<char>(x - 'a' + 'A') : x;
    return key;
  }

  /// The revision that the cluster uses.
  uint32_t revision = UINT32_MAX;
  /// Messages to receivers for which this is true stay in their queues.
  std::function<bool(const std::string& to)> is_unreachable = [](const auto&) { return false; };
  /// Runs before each delivery. If it returns a refusal, the receiver does not see the message, and
  /// a call gets that refusal.
  std::function<std::optional<refusal>(const header&, uint32_t number)> intercept;
  /// If it is set, it collects the errors of dead letters, which otherwise fail the test.
  std::optional<std::string> dead_letters;

private:
  struct waiting {
    header head;
    outgoing_message message;
  };

  actors::entity& entity_at(const std::string& address) {
    auto& known = entities_[address];
    if (!known)
      known = actors::installed_kinds().find(kind_of(address))->create();
    return *known;
  }

  bool deliver_one() {
    std::vector<std::pair<std::string, std::string>> ready;
    for (const auto& [ends, queue] : queues_)
      if (!is_unreachable(ends.second))
        ready.push_back(ends);
    if (ready.empty())
      return false;
    const auto at
      = queues_.find(ready[draws_.below(static_cast<uint32_t>(ready.size()), delivered_++)]);
    const auto next = std::move(at->second.front());
    at->second.pop_front();
    if (at->second.empty())
      queues_.erase(at);
    if (const auto why = intercept ? intercept(next.head, next.message.number) : std::nullopt)
      post_replies(next.head, tl::unexpected{*why});
    else
      handle(next.head, next.message.number, *next.message.body);
    return true;
  }

  void handle(header head, uint32_t number, const google::protobuf::Message& body) {
    head.revision = revision;
    take(head, routed_calls::decide(entity_at(head.to), head, number, body));
  }

  void take(const header& head, const routed_calls::outcome& made) {
    if (!made) {
      if (head.id.empty() && dead_letters)
        dead_letters->append(made.error().text.text());
      else
        BOOST_TEST(!head.id.empty(), "dead letter at " << head.to << ": " << made.error().text);
      answers_[head.id] = {made.error(), {}};
      return post_replies(head, made);
    }
    auto& receiver = entity_at(head.to);
    for (const auto& x : made->events)
      if (revision != UINT32_MAX)
        BOOST_TEST(unknown_effect_at(declared_revisions(revision), *receiver.event_message(x))
                   == "");
    receiver.apply_decided();
    if (!made->deferred)
      answers_[head.id] = {made->refused.value_or(refusal{OK, {}}), made->reply};
    for (const auto& x : made->late_answers)
      answers_.emplace(x.command, answered{x.outcome, x.reply});
    for (const auto& x : made->timers)
      if (x.due_ms == 0)
        timers_.erase(head.to);
      else
        timers_[head.to] = x.name;
    for (const auto& x : made->messages)
      post(head, x);
    post_replies(head, made);
  }

  void post_replies(const header& head, const routed_calls::outcome& made) {
    for (const auto& x : calls_.replies(head, made))
      post(head, x);
  }

  void post(const header& cause, const outgoing_message& message) {
    if (revision != UINT32_MAX)
      BOOST_TEST(unknown_effect_at(declared_revisions(revision), *message.body) == "");
    const auto& info = *catalogue_data::find(message.number);
    for (const auto& to : catalogue_data::addresses_of(info, *message.body)) {
      header head;
      head.to = to;
      head.from = cause.to;
      head.correlation = cause.correlation;
      queues_[{cause.to, to}].push_back({calls_.open(head, message), message});
      if (message.call)
        break;
    }
  }

  std::map<std::string, std::unique_ptr<actors::entity>> entities_;
  std::map<std::pair<std::string, std::string>, std::deque<waiting>> queues_;
  std::map<std::string, answered> answers_;
  std::map<std::string, std::string> timers_;
  routed_calls calls_;
  std::string last_command_;
  league::counter_draw draws_;
  uint64_t delivered_ = 0;
  int commands_ = 0;
};

/// The league "sun", with Premier over One: one team goes up and one down.
inline const std::string two_divisions
  = "pyramid: 'sun' settings { name: 'Sunday League' time_zone: 'Europe/London' } "
    "divisions { league: 'sun.1' name: 'Premier' tier: 1 } "
    "divisions { league: 'sun.2' name: 'One' tier: 2 promotion { league: 'sun.1' up: 1 down: 1 } "
    "} ";

/// That league with four teams in each division, before its first match.
inline league_world sunday_league() {
  league_world world;
  world.run<PyramidUpdate>(two_divisions);
  world.add_season("sun.1", {"ash", "bay", "cob", "dun"});
  world.add_season("sun.2", {"elm", "fig", "gum", "haw"});
  return world;
}

} // namespace touchline::testing
