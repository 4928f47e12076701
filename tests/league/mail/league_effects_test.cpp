// Email and deletion as effects: pauses, turns, shutdown, and work from before an upgrade.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/administration/league_deletion.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/league/administration/sign_up.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/effects.hpp"
#include "server/mail/mail_effect.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/mail/league_jobs.hpp"

#include <caf/telemetry/metric_registry.hpp>
#include <google/protobuf/text_format.h>

using namespace touchline;
using namespace touchline::testing;

namespace {

struct effects_node {
  /// `stored` is a file in tests/data/stored/, or empty for a new data directory.
  explicit effects_node(const std::string& stored = {}) {
    if (!stored.empty()) {
      process tar{folder,
                  {"/bin/tar", "-xf", project_file("tests/data/stored/" + stored),
                   "--strip-components=1", "-C", folder.path().string()}};
      BOOST_TEST_REQUIRE(tar.wait().status == 0);
    }
    start();
  }

  void start() {
    node.reset();
    nodes::cluster_node_setup setup;
    setup.config.data_directory = folder / "data";
    setup.config.runtime = test_node::quick_options();
    setup.config.runtime.clock_trust_delay_ms = 0;
    setup.has_door = true;
    node = std::move(nodes::cluster_node::start(setup).value());
  }

  template <class Message>
  answer attempt(const std::string& text) {
    Message message;
    BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &message), text);
    actors::client client{node->system(), node->runtime().routes(), node->runtime().time()};
    return client.ask("effects/" + std::to_string(++sent), std::move(message));
  }

  template <class Message>
  reply_of<Message> ask(const std::string& text) {
    const auto reply = attempt<Message>(text);
    BOOST_TEST_REQUIRE(reply.ok(), text << ": " << reply.text);
    reply_of<Message> out;
    out.ParseFromString(reply.body);
    return out;
  }

  void invite(const std::string& league, const std::string& name) {
    ask<AccountCreate>("account: '" + league + '/' + name + "' name: 'Sam' role: VIEWER mail: '"
                       + name + "@league.test'");
  }

  Mail queue(const std::string& league) { return ask<MailGet>("pyramid: '" + league + "'"); }

  int64_t gauge(caf::string_view name) const {
    return node->system().metrics().gauge_singleton("touchline", name, "")->value();
  }

  work_folder folder;
  std::unique_ptr<nodes::cluster_node> node;
  std::optional<league_jobs> jobs;
  int sent = 0;
};

} // namespace

BOOST_AUTO_TEST_SUITE(with_a_server, *boost::unit_test::precondition(has_mail_server))

BOOST_AUTO_TEST_CASE(an_operator_pauses_and_resumes_email) {
  const mail_server server;
  effects_node x;
  const std::string effect = "effect: 'mail.send'";
  x.ask<EffectsPause>(effect);
  x.jobs.emplace(*x.node, mail_settings_for(server));
  x.invite("en", "ann");
  x.invite("en", "refused");
  const auto* held_back = x.node->system()
                            .metrics()
                            .gauge_family("touchline", "effects-paused", {"effect"}, "")
                            ->get_or_add({{"effect", "mail.send"}});
  BOOST_TEST_REQUIRE(
    eventually([&] { return held_back->value() == 1 && x.gauge("mail-waiting") == 2; }));
  const auto report = x.ask<EffectsList>(effect);
  BOOST_TEST_REQUIRE(report.calls_size() == 1);
  BOOST_TEST(report.calls(0).id() == "mail-manager/en#0");
  BOOST_TEST(report.calls(0).attempts() == 0U);
  BOOST_TEST(server.letters().empty());

  x.ask<EffectsResume>(effect);
  BOOST_TEST(server.letters(1).front()["to"] == "ann@league.test");
  BOOST_TEST(
    eventually([&] { return x.gauge("mail-waiting") == 0 && x.gauge("mail-failed") == 1; }));
  BOOST_TEST(eventually([&] { return x.ask<EffectsList>(effect).calls().empty(); }));
}

BOOST_AUTO_TEST_CASE(a_long_queue_keeps_the_rate_limit_and_gives_way_to_another_league) {
  const mail_server server;
  effects_node x;
  auto settings = mail_settings_for(server);
  settings.letters_per_minute = 60;
  constexpr auto emails_per_turn = mail::mail_turn_ms / 1'000;
  for (int i = 0; i < 6 * emails_per_turn; ++i)
    x.invite("big", "member" + std::to_string(i));
  x.jobs.emplace(*x.node, settings);
  server.letters(1);
  x.invite("small", "ann");
  BOOST_TEST_REQUIRE(eventually([&] { return x.queue("small").delivered() == 1; }));
  const auto at_that_time = x.queue("big");
  BOOST_TEST(at_that_time.waiting() > 0U);
  BOOST_TEST(eventually([&] { return x.queue("big").delivered() > at_that_time.delivered(); }));
}

BOOST_AUTO_TEST_CASE(a_stopping_node_completes_and_records_the_email_in_progress) {
  const mail_server server{{"--greeting-delay", "1.5"}};
  effects_node x;
  x.invite("en", "ann");
  x.jobs.emplace(*x.node, mail_settings_for(server));
  BOOST_TEST_REQUIRE(eventually([&] {
    const auto queue = x.queue("en");
    return queue.letters().empty() ? queue.delivered() > 0 : queue.letters(0).attempts() > 0;
  }));
  x.jobs.reset();
  BOOST_TEST(x.queue("en").delivered() == 1U);
  BOOST_TEST(server.letters().size() == 1U);
}

BOOST_AUTO_TEST_CASE(interrupted_work_is_completed_while_an_upgrade_from_0_3_0_is_unfinished) {
  const mail_server server;
  effects_node x{"6b91ff90-demo.tar.xz"};
  // The commands of that release's workers, up to a crash.
  x.invite("vale", "ann");
  x.invite("vale", "bob");
  BOOST_TEST_REQUIRE(eventually([&] { return x.attempt<MailTake>("pyramid: 'vale'").ok(); }));
  const std::string league = "pyramid: 'millbrook' ";
  x.ask<PyramidDelete>(league + "confirm: 'millbrook' grace_days: 0");
  BOOST_TEST_REQUIRE(eventually([&] {
    return x.attempt<DeletionAdvance>(league + "completed: GRACE_PERIOD keys: 'millbrook'").ok();
  }));
  x.start();
  BOOST_TEST(x.attempt<AccountGet>("account: 'millbrook/secretary'").ok());

  x.jobs.emplace(*x.node, mail_settings_for(server));
  BOOST_TEST(eventually([&] { return x.queue("vale").delivered() == 2; }));
  BOOST_TEST(server.letters().size() == 2U);
  BOOST_TEST(eventually([&] { return x.ask<DeletionGet>(league).stage() == NO_DELETION; }));
  BOOST_TEST(x.attempt<AccountGet>("account: 'millbrook/secretary'").code == NOT_FOUND);
  BOOST_TEST(x.node->runtime().routes().revisions().application == 3U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(an_expired_league_that_is_used_while_its_key_is_being_closed_is_opened_again) {
  effects_node x;
  const auto about = [](const std::string& key, const char* more = "") {
    return "pyramid: '" + key + "' " + more;
  };
  const auto stage_of
    = [&](const std::string& key) { return x.ask<DeletionGet>(about(key)).stage(); };
  const auto expire = [&](const std::string& key) {
    x.ask<SignUpStart>("attempt: '" + key + "' mail: 'sam@league.test' lifetime_ms: 3600000");
    x.ask<SignUpConfirm>("attempt: '" + key + "' name: 'Sam' leagues: '" + key
                         + "' terms { max_leagues: 3 leagues_per_email: 3 }");
    BOOST_TEST(x.attempt<ExpiryReview>(about(key, "expired: true")).code == CONFLICT);
    x.ask<ExpiryReview>(about(key, "expires_ms: 1"));
    x.ask<ExpiryReview>(about(key, "expired: true"));
    BOOST_TEST_REQUIRE(eventually([&] { return stage_of(key) == GRACE_PERIOD; }));
    // The step that the effect takes when it has just found the league unused.
    x.ask<DeletionAdvance>(about(key, "completed: GRACE_PERIOD keys: '") + key + "'");
  };
  for (const auto* key : {"reserves", "invites", "empty"})
    expire(key);
  x.invite("invites", "ann");
  LeagueReserve reserve;
  reserve.set_league("reserves");
  reserve.set_attempt("a");
  actors::client secretary{x.node->system(), x.node->runtime().routes(), x.node->runtime().time()};
  secretary.speak_for({"reserves/league.admin", LEAGUE_ADMINISTRATOR, "program"});
  BOOST_TEST_REQUIRE(secretary.ask("reserve", reserve).ok());

  x.jobs.emplace(*x.node);
  for (const auto* key : {"reserves", "invites", "empty"})
    BOOST_TEST_REQUIRE(eventually([&] { return stage_of(key) == NO_DELETION; }));
  BOOST_TEST(x.attempt<AccountGet>("account: 'empty/league.admin'").code == NOT_FOUND);
  for (const std::string key : {"reserves", "invites"}) {
    x.ask<AccountGet>("account: '" + key + "/league.admin'");
    x.invite(key, "later");
  }
}
