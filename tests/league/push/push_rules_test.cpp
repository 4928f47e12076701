// The rules of match alerts that need no server: allowed endpoints, limits and expiry.
#define BOOST_TEST_DYN_LINK
#include "actors/league/push/push_limits.hpp"
#include "actors/league/push/push_queue.hpp"
#include "server/shared/settings/push_settings.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

using namespace touchline;
using namespace touchline::actors;

namespace {

struct lone_push_queue {
  PushState state;
  header head;

  /// False if the message is refused.
  bool handle(const auto& message) {
    const auto result = push_queue::decide(state, message, head);
    if (result)
      for (const auto& event : result->events)
        push_queue::apply(state, event);
    return result.has_value();
  }

  bool subscribe(int device, int team) {
    PushSubscribe message;
    message.mutable_device()->set_device(std::to_string(device));
    auto& follow = *message.mutable_device()->add_follows();
    follow.set_follow(std::to_string(team));
    follow.set_team(std::to_string(team));
    return handle(message);
  }

  void change_matches(int count) {
    PushNote note;
    for (int i = 1; i <= count; ++i) {
      auto& change = *note.add_changes();
      change.mutable_before()->set_number(static_cast<uint32_t>(i));
      change.add_teams("0");
    }
    handle(note);
    handle(timer_fired{"gather"});
  }
};

} // namespace

BOOST_AUTO_TEST_CASE(only_the_browsers_push_services_are_allowed_by_default) {
  const server::push_settings settings;
  for (const auto* url : {"https://fcm.googleapis.com/fcm/send/a:b", "https://web.push.apple.com/a",
                          "https://updates.push.services.mozilla.com/wpush/v2/a",
                          "https://wns2-ln2p.notify.windows.com/w/?token=a%2bb"})
    BOOST_TEST(settings.allowed_url(url).has_value(), url);
  for (const auto* url : {"", "http://fcm.googleapis.com/a", "https://fcm.googleapis.com:8443/a",
                          "https://fcm.googleapis.com.example.org/a",
                          "https://fcm.googleapis.com@example.org/a", "https://notpush.apple.com/a",
                          "https://example.org/.push.apple.com", "https://127.0.0.1/a"})
    BOOST_TEST(!settings.allowed_url(url).has_value(), url);
}

BOOST_FIXTURE_TEST_CASE(a_full_league_or_device_can_still_renew, lone_push_queue) {
  for (int i = 0; i < max_push_devices; ++i)
    BOOST_TEST_REQUIRE(subscribe(i, 0));
  for (int i = 0; i < max_push_follows; ++i)
    BOOST_TEST_REQUIRE(subscribe(0, i));
  BOOST_TEST(!subscribe(max_push_devices, 0));
  BOOST_TEST(!subscribe(0, max_push_follows));
  BOOST_TEST(subscribe(0, 0));
}

BOOST_FIXTURE_TEST_CASE(the_queue_of_alerts_is_bounded, lone_push_queue) {
  subscribe(0, 0);
  change_matches(max_push_changes + 1);
  BOOST_TEST(state.mailings(0).changes_size() == max_push_changes);
  for (int i = 0; i < max_push_mailings; ++i)
    change_matches(1);
  BOOST_TEST(state.mailings_size() == max_push_mailings);
  BOOST_TEST(state.mailings(0).mailing() == 2U);
}

BOOST_FIXTURE_TEST_CASE(devices_expire_unless_renewed_or_the_clock_is_in_doubt, lone_push_queue) {
  subscribe(0, 0);
  subscribe(1, 0);
  head.time_ms = head.doubt.ahead_ms = push_device_lifetime_ms;
  handle(timer_fired{"sweep"});
  BOOST_TEST(state.devices_size() == 2);
  head.doubt = {};
  subscribe(1, 0);
  handle(timer_fired{"sweep"});
  BOOST_TEST(state.devices_size() == 1);
  head.time_ms += push_device_lifetime_ms;
  handle(timer_fired{"sweep"});
  BOOST_TEST(state.devices().empty());
  BOOST_TEST(!state.on());
}
