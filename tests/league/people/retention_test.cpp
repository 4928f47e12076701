// Automatic erasure and the mail queue on a real node, with a clock that the test advances.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/mail_manager/mail_limits.hpp"
#include "actors/league/retention/retention.hpp"
#include "messages/league/administration/mail.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/access/beside_access.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/erasure/stored_erasures.hpp"
#include "nodes/records/whole_stream.hpp"
#include "server/people/person_erasure.hpp"
#include "server/retention/retention_check.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/mail/league_jobs.hpp"

#include <fmt/format.h>
#include <google/protobuf/text_format.h>

#include <atomic>

using namespace touchline;
using namespace touchline::testing;

namespace {

constexpr auto day_ms = actors::retention_day_ms;

class advancing_clock final : public actors::clock {
public:
  int64_t now_ms() const override { return actors::system_clock().now_ms() + ahead_ms; }
  int64_t steady_ms() const override { return actors::system_clock().steady_ms(); }

  std::atomic<int64_t> ahead_ms = 0;
};

/// Ash has four players, of whom Ada and Bea have just left.
struct small_league {
  small_league() {
    start();
    send("team.create", "league: 'sunday' team: 'ash' name: 'Ash' "
                        "squad { name: 'Ada Quill' shirt_number: 1 position: 'FW' } "
                        "squad { name: 'Bea Marlin' shirt_number: 2 position: 'FW' } "
                        "squad { name: 'Cy Fennel' shirt_number: 3 position: 'FW' } "
                        "squad { name: 'Dot Harrow' shirt_number: 4 position: 'FW' }");
    send("team.create", "league: 'sunday' team: 'elm' name: 'Elm'");
    send("fixturelist.generate",
         season + "league_name: 'Sunday' teams { team: 'ash' name: 'Ash' } "
           + "teams { team: 'elm' name: 'Elm' } "
           + "fixtures { number: 1 home: 'ash' away: 'elm' date: '2099-09-05' }");
    release(1);
    release(2);
  }

  nodes::configuration configuration() const {
    nodes::configuration config;
    config.data_directory = folder.path() / "data";
    config.runtime = test_node::quick_options();
    // The clients' clock runs ahead of the node's.
    config.runtime.clock_trust_delay_ms = 0;
    return config;
  }

  /// Without a connection, which would make each check slow.
  void start() {
    auto embedded = std::move(nodes::embedded_access::start(configuration()).value());
    node = &embedded->node().host();
    access = std::move(embedded);
  }

  /// Restarts the node after `downtime_ms` as a server, whose effects follow the test's clock.
  void serve(int64_t downtime_ms, std::optional<server::mail_settings> mail = {}) {
    jobs.reset();
    access.reset();
    served.reset();
    time.ahead_ms += downtime_ms;
    nodes::cluster_node_setup setup;
    setup.config = configuration();
    setup.seams.time = &time;
    setup.has_door = true;
    served = std::move(nodes::cluster_node::start(setup).value());
    node = served.get();
    access = std::move(
      nodes::connect_beside(*node, setup.config, 0, "test", [] { return false; }).value());
    jobs.emplace(*node, std::move(mail));
  }

  void start_sender(const mail_server& server) {
    serve(actors::longest_gathering_ms, mail_settings_for(server));
  }

  /// Takes the message in Protobuf's text format, and waits for all that follows from it.
  answer attempt(const std::string& name, const std::string& text) {
    const auto& info = *catalogue_data::find(name);
    const std::shared_ptr<google::protobuf::Message> body{
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(info.descriptor)->New()};
    BOOST_TEST_REQUIRE(google::protobuf::TextFormat::ParseFromString(text, body.get()), text);
    actors::client client{node->system(), node->runtime().routes(), time};
    answer reply;
    client.post("command/" + std::to_string(++sent), info.number, body,
                [&reply](const answer& x) { reply = x; });
    client.finish();
    BOOST_TEST_REQUIRE(node->runtime().settle(60'000));
    return reply;
  }

  template <class Reply = Retention>
  Reply ask(const std::string& name, const std::string& text) {
    Reply out;
    out.ParseFromString(send(name, text));
    return out;
  }

  std::string send(const std::string& name, const std::string& text) {
    const auto reply = attempt(name, text);
    BOOST_TEST_REQUIRE(reply.ok(), name << ": " << reply.text);
    return reply.body;
  }

  void release(int shirt) {
    send("player.delete", "league: 'sunday' team: 'ash' shirt_number: " + std::to_string(shirt));
  }

  void set_months(int months) { send("retention.set", own + "months: " + std::to_string(months)); }

  Retention state() { return ask("retention.get", own); }

  size_t check() {
    const auto erased = server::check_retention(*access, time, "sunday", state().months());
    BOOST_TEST_REQUIRE(erased.has_value(), (erased ? "" : erased.error().text.text()));
    return *erased;
  }

  /// Checks at least once in six days. Returns how many people were erased.
  size_t pass_days(int days) {
    size_t erased = 0;
    for (; days > 0; days -= 6) {
      time.ahead_ms += std::min(days, 6) * day_ms;
      erased += check();
    }
    return erased;
  }

  /// A period of one year, which ran out long ago, and the first notice.
  void give_notice() {
    time.ahead_ms += 800 * day_ms;
    set_months(12);
    BOOST_TEST(check() == 0U);
  }

  /// The IDs of the people with a notice.
  std::string due() {
    std::string out;
    for (const auto now = state(); const auto& x : now.people())
      if (x.erase_ms() != 0)
        out += (out.empty() ? "" : " ") + x.person();
    return out;
  }

  bool is_stored(const std::string& address, std::string_view text) const {
    auto is_found = false;
    const auto done = nodes::read_matching_records(access->store(), address, 1, text,
                                                   [&is_found](const Record&) { is_found = true; });
    BOOST_TEST_REQUIRE(done.has_value());
    return is_found;
  }

  bool knows(std::string_view name) const { return is_stored("team/sunday/ash", name); }

  const std::string own = "pyramid: 'sunday' ";
  const std::string season = "league: 'sunday' season: '2099-00' ";
  temporary_folder folder;
  advancing_clock time;
  std::unique_ptr<nodes::cluster_node> served;
  nodes::cluster_node* node = nullptr;
  std::unique_ptr<nodes::league_access> access;
  std::optional<league_jobs> jobs;
  int sent = 0;
};

bool contains(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

} // namespace

BOOST_FIXTURE_TEST_CASE(people_are_erased_together_when_their_period_ends, small_league) {
  BOOST_TEST(state().months() == 0U);
  BOOST_TEST(state().next_check_ms() == 0);
  BOOST_TEST(attempt("retention.set", own + "months: 241").code == INVALID_ARGUMENT);
  BOOST_TEST(attempt("retention.set", "pyramid: 'sunday.1' months: 1").code == INVALID_ARGUMENT);
  set_months(12);
  time.ahead_ms += 330 * day_ms;
  check();
  BOOST_TEST(due() == "");
  BOOST_TEST(pass_days(6) == 0U);
  BOOST_TEST(due() == "ash.1 ash.2");
  BOOST_TEST(!is_stored("retention/sunday", "Quill"));
  BOOST_TEST(pass_days(29) == 0U);
  BOOST_TEST(knows("Ada Quill"));
  BOOST_TEST(pass_days(2) == 2U);
  BOOST_TEST((!knows("Ada Quill") && !knows("Bea Marlin") && knows("Cy Fennel")));
  BOOST_TEST(state().people().empty());
  BOOST_TEST(nodes::pending_erasures(*access).value().pending().empty());
  BOOST_TEST(pass_days(36) == 0U);
  BOOST_TEST(nodes::read_erasures(access->store()).value().size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(changing_the_period_never_skips_the_notice, small_league) {
  give_notice();
  BOOST_TEST(pass_days(24) == 0U);
  set_months(1);
  BOOST_TEST(pass_days(5) == 0U);
  for (const auto months : {60, 0}) {
    set_months(months);
    BOOST_TEST(due() == "");
    set_months(1);
    check();
    BOOST_TEST(pass_days(29) == 0U);
  }
  BOOST_TEST(pass_days(2) == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_person_who_is_kept_gets_a_new_notice, small_league) {
  give_notice();
  BOOST_TEST(attempt("retention.extend", own + "person: 'ash.3' months: 3").code == NOT_FOUND);
  send("retention.extend", own + "person: 'ash.1' months: 3");
  BOOST_TEST(due() == "ash.2");
  BOOST_TEST(pass_days(54) == 1U);
  BOOST_TEST(due() == "");
  BOOST_TEST(pass_days(12) == 0U);
  BOOST_TEST(due() == "ash.1");
  BOOST_TEST(pass_days(18) == 0U);
  BOOST_TEST(knows("Ada Quill"));
  BOOST_TEST(pass_days(13) == 1U);
}

BOOST_FIXTURE_TEST_CASE(nobody_is_erased_who_returns_or_has_something_outstanding, small_league) {
  send("desk.update", season + "rules { cards: true referees: true }");
  send("player.suspend", season + "team: 'ash' player: 'ash.3' name: 'Cy Fennel' matches: 2");
  release(3);
  for (const std::string name : {"rex", "sam", "tia"})
    send("account.create",
         fmt::format("account: 'sunday/{0}' name: '{0} Whistle' role: VIEWER", name));
  send("referee.appoint", season + "number: 1 account: 'sunday/rex' name: 'rex Whistle'");
  send("account.update", "account: 'sunday/rex' suspended: true");
  send("account.update", "account: 'sunday/sam' suspended: true");
  give_notice();
  BOOST_TEST(state().people_size() == 3);
  send("account.update", "account: 'sunday/sam' suspended: false");
  BOOST_TEST(pass_days(31) == 2U);
  BOOST_TEST(knows("Cy Fennel"));
  for (const std::string name : {"rex", "sam", "tia"})
    BOOST_TEST(is_stored("identity/sunday/" + name, "Whistle"), name);
}

BOOST_FIXTURE_TEST_CASE(the_effect_continues_after_a_restart_and_waits_after_a_long_pause,
                        small_league) {
  serve(800 * day_ms);
  set_months(12);
  BOOST_TEST_REQUIRE(eventually([this] { return due() == "ash.1 ash.2"; }));
  serve(40 * day_ms);
  const auto checks = [this] { return state().checked_ms() > time.now_ms() - day_ms; };
  BOOST_TEST_REQUIRE(eventually(checks));
  BOOST_TEST(state().people(0).erase_ms() > time.now_ms() + 6 * day_ms);
  for (const auto days : {4, 4}) {
    BOOST_TEST(knows("Ada Quill"));
    time.ahead_ms += days * day_ms;
    BOOST_TEST_REQUIRE(eventually(checks));
  }
  BOOST_TEST_REQUIRE(eventually([this] { return state().people().empty(); }));
  BOOST_TEST(!knows("Ada Quill"));
}

BOOST_FIXTURE_TEST_CASE(the_administrator_gets_one_email_without_names, small_league,
                        *boost::unit_test::precondition(has_mail_server)) {
  const mail_server server;
  send("account.create", "account: 'sunday/sec' name: 'Sec' role: LEAGUE_ADMINISTRATOR "
                         "mail: 'sec@league.test'");
  give_notice();
  pass_days(1);
  start_sender(server);
  BOOST_TEST_REQUIRE(eventually([this] { return ask<Mail>("mail.get", own).waiting() == 0; }));
  std::string notices;
  for (const auto& email : server.letters())
    if (contains(email["headers"]["subject"], "2 people are due to be erased"))
      notices += email["text"].get<std::string>();
  BOOST_TEST(contains(notices, "/league/sunday/2099-00/settings/retention"), notices);
  BOOST_TEST(notices.find("Hello") == notices.rfind("Hello"));
  BOOST_TEST(!contains(notices, "Quill"));
}

BOOST_FIXTURE_TEST_CASE(waiting_emails_neither_name_nor_reach_an_erased_person, small_league,
                        *boost::unit_test::precondition(has_mail_server)) {
  const mail_server server;
  send("account.setmail", "account: 'sunday/elm' mail: 'elm@league.test'");
  send("account.create", "account: 'sunday/coach' name: 'Orla Thistle' role: TEAM_OWNER "
                         "teams: 'ash' mail: 'thistle@league.test'");
  send("notice.post", own + "title: 'Awards' text: 'Dinner at eight.\\nThank you, Orla Thistle.' "
                        + "email: true");
  const auto taken = ask<MailLetter>("mail.take", own + "lease_ms: 1");
  BOOST_TEST_REQUIRE(taken.account() == "sunday/coach");
  send("mail.report", own + "letter: " + std::to_string(taken.letter())
                        + " attempts: 1 outcome: BOUNCED reason: '550 <thistle@league.test>'");

  const auto directory = people::read_directory(access->store(), "sunday").value();
  const auto* orla = people::find_by_id(directory, "sunday/coach");
  BOOST_TEST_REQUIRE(people::erase_person(*access, directory, *orla).has_value());
  BOOST_TEST_REQUIRE(nodes::finish_erasures(*access).has_value());
  BOOST_TEST(!contains(send("mail.get", own), "histle"));
  send("mail.repeat", own + "letter: " + std::to_string(taken.letter()));
  start_sender(server);
  BOOST_TEST_REQUIRE(eventually([this] { return ask<Mail>("mail.get", own).waiting() == 0; }));
  const auto all = nlohmann::json(server.letters()).dump();
  BOOST_TEST(contains(all, "Dinner at eight."));
  BOOST_TEST(!contains(all, "histle"), all);
}
