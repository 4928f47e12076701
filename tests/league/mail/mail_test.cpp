// Mail from one node, received by a real mail server: who gets what, once, and how he turns it off.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/security/certificates.hpp"
#include "server/mail/subscription_key.hpp"
#include "tests/support/front/served_node.hpp"
#include "tests/support/mail/league_jobs.hpp"

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <set>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

constexpr const char* front_address = "https://league.test";

server::mail_settings settings_for(const mail_server& server) {
  auto out = mail_settings_for(server);
  out.name = "Sunday League";
  out.address = front_address;
  out.timeout_ms = 5'000;
  return out;
}

front::front_configuration with_mail() {
  front::front_configuration out;
  out.sends_mail = true;
  return out;
}

/// A league that sends mail, and its administrator.
struct office {
  explicit office(server::mail_settings settings, bool sends = true)
    : node{sends ? with_mail() : front::front_configuration{}},
      boss{node.make_account("en/boss", LEAGUE_ADMINISTRATOR)} {
    if (sends)
      jobs.emplace(node.league().node().host(), std::move(settings));
  }

  http_reply ask(const std::string& method, const std::string& target, const json& body = {}) {
    return node.ask(method, target, {bearer(boss)}, body.is_null() ? std::string{} : body.dump());
  }

  /// Invites the holder of a club.
  void invite(const std::string& club, const std::string& address) {
    auto made = ask("POST", "/v1/accounts",
                    {{"account", "en/" + club},
                     {"name", "Jürgen \"Jo\" O'Neil, " + club},
                     {"role", "TEAM_OWNER"},
                     {"teams", json::array({club})},
                     {"mail", address}});
    BOOST_TEST_REQUIRE(made.status == 201, made.body);
  }

  /// The path of the unsubscribe link of the account en/ash.
  std::string off_path(MailKind kind) {
    return mail::subscription_path
           + mail::subscription_key(node.league().key().value(), {"en/ash", kind});
  }

  json mail() { return json::parse(ask("GET", "/v1/pyramids/en/mail").body); }

  served_node node;
  std::string boss;
  std::optional<league_jobs> jobs;
};

/// What stands behind a mark in a letter, until the end of its line.
std::string behind(const json& letter, const std::string& mark) {
  const auto text = letter["text"].get<std::string>();
  const auto at = text.find(mark);
  BOOST_TEST_REQUIRE(at != std::string::npos, text);
  const auto begin = at + mark.size();
  return text.substr(begin, text.find_first_of("\r\n", begin) - begin);
}

std::string id_of(const json& letter) {
  return letter["headers"]["message-id"].get<std::string>();
}

json activation(const std::string& code, const std::string& password) {
  return {{"invitation", code}, {"password", password}};
}

} // namespace

BOOST_AUTO_TEST_SUITE(with_a_server, *boost::unit_test::precondition(has_mail_server))

BOOST_AUTO_TEST_CASE(whoever_is_invited_gets_one_letter_and_comes_in_with_it) {
  mail_server server;
  office x{settings_for(server)};
  x.invite("ash", "Jürgen <Juergen@League.TEST>");
  const auto letter = server.letters(1).front();
  BOOST_TEST(letter["to"] == "Juergen@league.test");
  BOOST_TEST(letter["from"] == "office@league.test");
  const auto& headers = letter["headers"];
  BOOST_TEST(headers["to"] == "\"Jürgen \\\"Jo\\\" O'Neil, ash\" <Juergen@league.test>");
  BOOST_TEST(headers["subject"] == "Your account at Sunday League");
  BOOST_TEST(!headers.contains("list-unsubscribe"));
  BOOST_TEST(letter["text"].get<std::string>().find("/v1/mail/") == std::string::npos);
  BOOST_TEST(letter["longest_line"] < 999);
  const auto code = behind(letter, std::string{front_address} + "/#/invitation/");
  auto entered = x.node.ask("POST", "/v1/accounts/en%2Fash/activation", {},
                            activation(code, served_node::password).dump());
  BOOST_TEST(entered.status == 200, entered.body);
  BOOST_TEST(eventually([&] { return x.mail()["delivered"] == "1"; }));
  BOOST_TEST(server.letters().size() == 1u);
}

BOOST_AUTO_TEST_CASE(a_lost_password_is_another_one_by_a_letter_and_nobody_learns_who_is_there) {
  mail_server server;
  office x{settings_for(server)};
  x.invite("ash", "ash@league.test");
  const auto first = behind(server.letters(1).front(), "/#/invitation/");
  x.node.ask("POST", "/v1/accounts/en%2Fash/activation", {},
             activation(first, served_node::password).dump());
  const auto there = x.node.ask("POST", "/v1/accounts/en%2Fash/lost-password");
  const auto nobody = x.node.ask("POST", "/v1/accounts/en%2Fnobody/lost-password");
  BOOST_TEST(there.status == 200);
  BOOST_TEST(nobody.status == there.status);
  BOOST_TEST(nobody.body == there.body);
  const auto letter = server.letters(2).back();
  BOOST_TEST(!letter["headers"].contains("list-unsubscribe"));
  const auto log_in = [&x](const std::string& password) {
    return x.node
      .ask("POST", "/v1/accounts/en%2Fash/tokens", {}, json{{"password", password}}.dump())
      .status;
  };
  // Whoever did not ask goes on as before.
  BOOST_TEST(log_in(served_node::password) == 200);
  const auto code = behind(letter, "/#/invitation/");
  const auto set = [&] {
    return x.node
      .ask("POST", "/v1/accounts/en%2Fash/activation", {},
           activation(code, "battery staple").dump())
      .status;
  };
  BOOST_TEST(set() == 200);
  BOOST_TEST(set() == 409);
  BOOST_TEST(log_in("battery staple") == 200);
  BOOST_TEST(log_in(served_node::password) == 401);
  // A few at once, and then they wait, whoever they ask for.
  int refused = 0;
  for (int i = 0; i < 10; ++i)
    refused += x.node.ask("POST", "/v1/accounts/en%2Fash/lost-password").status == 429 ? 1 : 0;
  BOOST_TEST(refused > 5);
  BOOST_TEST(x.node.ask("POST", "/v1/accounts/en%2Fnobody/lost-password").status == 429);
}

BOOST_AUTO_TEST_CASE(letters_are_turned_off_and_on_without_signing_in) {
  mail_server server;
  office x{settings_for(server)};
  x.invite("ash", "ash@league.test");
  const auto path = x.off_path(WEEKLY_SHEET);
  const auto without
    = [&x] { return json::parse(x.ask("GET", "/v1/accounts/en%2Fash").body)["without_mail"]; };
  // What programs do that look at links.
  BOOST_TEST(x.node.ask("GET", path).status == 200);
  BOOST_TEST(without() == json::array());
  // What mail programs do.
  const header_list form{{"Content-Type", "application/x-www-form-urlencoded"}};
  auto off = x.node.ask("POST", path, form, "List-Unsubscribe=One-Click");
  BOOST_TEST(off.status == 200, off.body);
  BOOST_TEST(without() == json::array({"WEEKLY_SHEET"}));
  BOOST_TEST(x.node.ask("POST", path, form, "on=1").status == 200);
  BOOST_TEST(without() == json::array());
  // Links that version 0.2.0 put into invitations and password resets.
  for (auto kind : {INVITATIONS, LOST_PASSWORDS}) {
    off = x.node.ask("POST", x.off_path(kind), form, "List-Unsubscribe=One-Click");
    BOOST_TEST((off.status == 200 && off.body.find("always sent") != std::string::npos), off.body);
  }
  BOOST_TEST(without() == json::array());
  BOOST_TEST(x.node.ask("POST", path + "x", form).status == 404);
}

BOOST_AUTO_TEST_CASE(a_letter_that_is_refused_says_why_and_is_sent_again_when_somebody_says_so) {
  mail_server server;
  office x{settings_for(server)};
  x.invite("ash", "refused@league.test");
  BOOST_TEST_REQUIRE(eventually([&] { return x.mail()["failed"].size() == 1; }));
  const auto failed = x.mail()["failed"][0];
  BOOST_TEST(failed["reason"] == "The mail server replied: 550 5.1.1 <…> is nobody here");
  const json right{{"mail", "ash@league.test"}};
  BOOST_TEST(x.ask("PATCH", "/v1/accounts/en%2Fash/mail", right).status == 200);
  server.letters(1);
  const auto again = "/v1/pyramids/en/mail/" + failed["letter"].get<std::string>() + "/repetition";
  BOOST_TEST(x.ask("POST", again, json::object()).status == 200);
  BOOST_TEST(server.letters(2).size() == 2u);
  BOOST_TEST(x.ask("POST", again, json::object()).status == 404);
}

BOOST_AUTO_TEST_CASE(
  a_letter_that_is_put_off_comes_and_one_whose_answer_was_lost_is_the_same_twice) {
  mail_server server;
  office x{settings_for(server)};
  x.invite("ash", "later@league.test");
  x.invite("birch", "lost@league.test");
  const auto letters = server.letters(3);
  std::set<std::string> ids;
  int lost = 0;
  for (auto& letter : letters) {
    ids.insert(id_of(letter));
    lost += letter["to"] == "lost@league.test" ? 1 : 0;
  }
  BOOST_TEST(lost == 2);
  BOOST_TEST(ids.size() == 2u);
}

BOOST_AUTO_TEST_CASE(a_password_goes_to_a_server_that_encrypts_and_no_letter_to_one_that_does_not) {
  const work_folder folder;
  nodes::certificate_request wanted;
  wanted.folder = folder.path();
  wanted.nodes = {1};
  BOOST_TEST_REQUIRE(nodes::make_certificates(wanted).has_value());
  mail_server open;
  mail_server safe{
    {"--tls", folder / "node-1.pem", folder / "node-1.key", "--user", "league", "pass"}};
  write_file(folder / "password", "pass\n");
  auto settings = settings_for(open);
  settings.encryption = server::mail_encryption::starttls;
  settings.ca = folder / "ca.pem";
  {
    office x{settings};
    x.invite("ash", "ash@league.test");
    BOOST_TEST_REQUIRE(eventually(
      [&] { return x.mail()["letters"].size() == 1 && x.mail()["letters"][0]["reason"] != ""; }));
    BOOST_TEST(open.letters().empty());
  }
  settings.port = static_cast<uint16_t>(safe.port());
  settings.user = "league";
  settings.password_file = folder / "password";
  office x{settings};
  x.invite("ash", "ash@league.test");
  const auto letter = safe.letters(1).front();
  BOOST_TEST(letter["encrypted"] == true);
  BOOST_TEST(letter["user"] == "league");
}

BOOST_AUTO_TEST_CASE(an_invitation_and_the_unsubscribe_page_are_in_the_language_of_the_account) {
  mail_server server;
  office x{settings_for(server)};
  const json account{{"account", "en/ash"},
                     {"name", "Jürgen"},
                     {"role", "VIEWER"},
                     {"mail", "ash@league.test"},
                     {"language", "de"}};
  BOOST_TEST_REQUIRE(x.ask("POST", "/v1/accounts", account).status == 201);
  BOOST_TEST(server.letters(1).front()["headers"]["subject"] == "Ihr Konto bei Sunday League");
  const auto page = [&x] { return x.node.ask("GET", x.off_path(WEEKLY_SHEET)); };
  BOOST_TEST(page().header("content-language") == "de");
  BOOST_TEST(page().body.find("hat den Wochenüberblick abonniert") != std::string::npos);
  const auto choose = [&x](const std::string& language) {
    return x.ask("PATCH", "/v1/accounts/en%2Fash/mail", {{"language", language}}).status;
  };
  for (const auto* wrong : {"d", "DE", "de-AT", "d<"})
    BOOST_TEST(choose(wrong) == 422, wrong);
  BOOST_TEST(choose("") == 200);
  BOOST_TEST(page().body.find("is subscribed to the weekly summary") != std::string::npos);
  const auto cut_off = x.node.ask("GET", "/v1/mail/cut-off", {{"Accept-Language", "de-AT,de"}});
  BOOST_TEST(cut_off.body.find("Dieser Link ist ungültig") != std::string::npos, cut_off.body);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(nothing_of_mail_is_offered_where_none_is_sent) {
  office x{{}, false};
  BOOST_TEST(x.node.ask("POST", "/v1/accounts/en%2Fboss/lost-password").status == 404);
  BOOST_TEST(x.ask("GET", "/v1/pyramids/en/mail").status == 404);
  BOOST_TEST(x.node.ask("GET", "/v1/first-account").body == R"({"open":false})");
  const auto document = json::parse(x.node.ask("GET", "/openapi.json").body);
  for (auto& [path, what] : document["paths"].items())
    BOOST_TEST(path.find("mail") == std::string::npos, path);
}
