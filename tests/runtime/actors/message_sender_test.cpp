// Messages that are sent until they are answered, with a time of the test's own.
#include "actors/runtime/message_sender.hpp"
#include "actors/runtime/runtime.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/message_type.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>

#include <boost/test/unit_test.hpp>

using namespace touchline;

namespace {

class set_clock final : public actors::clock {
public:
  int64_t now_ms() const override { return at_ms; }
  int64_t steady_ms() const override { return at_ms; }

  int64_t at_ms = 1'000;
};

caf::actor_system_config known_types() {
  actors::register_message_types();
  return {};
}

/// A sender for one partition, whose leader never answers by itself.
struct lonely_sender {
  lonely_sender() { lead(); }
  ~lonely_sender() { routes.set(0, nullptr); }

  /// Another actor leads the partition.
  void lead() {
    routes.set(0,
               system.spawn([](caf::event_based_actor*) -> caf::behavior { return {[](int) {}}; }));
  }

  uint64_t send(bool waits_for_room = false) {
    TeamGet body;
    body.set_league("en.1");
    body.set_team("ash");
    actors::sent_message x;
    x.head.to = "team/en/ash";
    x.head.id = "one";
    x.number = number_of<TeamGet>;
    x.body = std::make_shared<const TeamGet>(body);
    x.since_ms = time.at_ms;
    x.patience_ms = 500;
    x.waits_for_room = waits_for_room;
    return sender.send(std::move(x));
  }

  bool answered(uint64_t request, ErrorCode code) {
    return sender.take({"one", code, "Not now.", {}, 0, false, request}).has_value();
  }

  std::vector<actors::sent_message> after(int64_t ms) {
    time.at_ms += ms;
    return sender.chase();
  }

  caf::actor_system_config config = known_types();
  caf::actor_system system{config};
  set_clock time;
  actors::router routes{1};
  int posted = 0;
  actors::message_sender sender{routes, time, 20,
                                [this](const caf::actor&, const caf::message&) { ++posted; }};
};

} // namespace

BOOST_AUTO_TEST_CASE(an_answer_finishes_its_message_once) {
  lonely_sender x;
  auto first = x.send();
  auto second = x.send();
  BOOST_TEST(x.posted == 2);
  BOOST_TEST(x.answered(second, OK));
  BOOST_TEST(!x.answered(second, OK));
  BOOST_TEST(x.answered(first, NOT_FOUND));
  BOOST_TEST(x.sender.under_way() == 0);
}

BOOST_AUTO_TEST_CASE(what_is_refused_for_now_is_sent_again_after_a_pause) {
  lonely_sender x;
  auto request = x.send();
  BOOST_TEST(!x.answered(request, OVERLOADED));
  x.after(19);
  BOOST_TEST(x.posted == 1);
  x.after(1);
  BOOST_TEST(x.posted == 2);
  x.after(100);
  BOOST_TEST(x.posted == 2);
  BOOST_TEST(x.answered(request, OK));
}

BOOST_AUTO_TEST_CASE(another_leader_is_sent_what_the_last_one_did_not_answer) {
  lonely_sender x;
  x.send();
  x.lead();
  x.after(1);
  BOOST_TEST(x.posted == 2);
  x.after(1);
  BOOST_TEST(x.posted == 2);
}

BOOST_AUTO_TEST_CASE(a_message_waits_for_a_leader) {
  lonely_sender x;
  x.routes.set(0, nullptr);
  x.send();
  x.after(100);
  BOOST_TEST(x.posted == 0);
  x.lead();
  x.after(1);
  BOOST_TEST(x.posted == 1);
}

BOOST_AUTO_TEST_CASE(a_full_disk_is_waited_for_only_on_request) {
  lonely_sender x;
  BOOST_TEST(x.answered(x.send(), DISK_FULL));
  BOOST_TEST(!x.answered(x.send(true), DISK_FULL));
}

BOOST_AUTO_TEST_CASE(without_a_leader_a_message_times_out_whenever_the_last_refusal_comes) {
  for (const int64_t refused_ms : {0, 479, 480, 499}) {
    lonely_sender x;
    const auto request = x.send();
    x.after(refused_ms);
    BOOST_TEST(!x.answered(request, UNAVAILABLE), refused_ms);
    BOOST_TEST(x.after(500 - refused_ms).size() == 1, refused_ms);
  }
}

BOOST_AUTO_TEST_CASE(an_overload_is_the_answer_only_if_no_attempt_can_have_taken_effect) {
  const auto ends_overloaded = [](auto first_attempt) {
    lonely_sender x;
    const auto request = x.send();
    first_attempt(x, request);
    x.after(490);
    return x.answered(request, OVERLOADED);
  };
  BOOST_TEST(ends_overloaded([](lonely_sender& x, uint64_t id) { x.answered(id, OVERLOADED); }));
  BOOST_TEST(!ends_overloaded([](lonely_sender& x, uint64_t id) { x.answered(id, UNAVAILABLE); }));
  BOOST_TEST(!ends_overloaded([](lonely_sender& x, uint64_t) { x.lead(); }));
}

BOOST_AUTO_TEST_CASE(a_slow_reply_is_not_blamed_on_an_earlier_error) {
  lonely_sender x;
  x.send();
  x.answered(x.send(), UNAVAILABLE);
  BOOST_TEST(x.after(100).empty());
  const auto late = x.after(400);
  BOOST_TEST_REQUIRE(late.size() == 2);
  const std::string waiting = "team.get to team/en/ash is still waiting for a reply after 500 ms.";
  BOOST_TEST(actors::late_answer(late[0]).text == waiting);
  BOOST_TEST(actors::late_answer(late[1]).text == waiting + " An earlier attempt failed: Not now.");
}

BOOST_AUTO_TEST_CASE(what_is_given_up_says_why) {
  lonely_sender x;
  auto request = x.send();
  x.answered(request, UNAVAILABLE);
  BOOST_TEST(x.after(499).empty());
  x.answered(request, UNAVAILABLE);
  auto late = x.after(1);
  BOOST_TEST_REQUIRE(late.size() == 1);
  BOOST_TEST(actors::late_answer(late[0]).text
             == "team.get to team/en/ash was not answered within 500 ms. The last error was: Not "
                "now.");
  x.routes.set(0, nullptr);
  x.send();
  late = x.after(500);
  BOOST_TEST_REQUIRE(late.size() == 1);
  BOOST_TEST(actors::late_answer(late[0]).text
             == "team.get to team/en/ash was not answered within 500 ms. Its partition has no "
                "leader.");
}
