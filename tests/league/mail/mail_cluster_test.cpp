// The mail of a weekend, while nodes of a cluster of three are killed: a real mail server receives
// each letter.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/free_port.hpp"
#include "tests/support/front/served_cluster.hpp"
#include "tests/support/mail/mail_server.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <atomic>
#include <map>
#include <set>
#include <thread>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

constexpr int clubs = 8;
constexpr uint32_t seed = 7;
const std::string season = "/v1/leagues/sunday/seasons/2026-27";

/// The section `touchline` is left, and `mail` begins.
std::string mail_lines(const mail_server& server) {
  return "}\nmail {\n  server = \"127.0.0.1\"\n  port = " + std::to_string(server.port())
         + "\n  tls = \"none\"\n  from = \"office@league.test\"\n  address = "
           "\"https://league.test\"\n"
           "  limits {\n    timeout = 2s\n    letters-per-minute = 1200\n  }\n";
}

/// As a load balancer does: the next front when one does not answer, under the same id.
http_reply send(const served_cluster& x, const std::string& token, const std::string& method,
                const std::string& target, const std::string& id, const json& body) {
  http_reply reply;
  const header_list headers{{"Authorization", "Bearer " + token}, {"Idempotency-Key", id}};
  // Callers check the status.
  std::ignore = eventually([&] {
    for (uint32_t node = 1; node <= served_cluster::node_count; ++node) {
      reply = ask(x.port(node), method, target, headers, body.dump());
      if (reply.status != 0 && reply.status < 500 && reply.status != 429)
        return true;
    }
    return false;
  });
  return reply;
}

void invite(const served_cluster& x, const std::string& token, const std::string& name) {
  const json made{{"account", "sunday/" + name},
                  {"name", name},
                  {"role", "VIEWER"},
                  {"mail", name + "@league.test"}};
  BOOST_TEST_REQUIRE(send(x, token, "POST", "/v1/accounts", "account/" + name, made).status == 201);
}

json queue_of(const served_cluster& x, const std::string& token) {
  const auto reply
    = ask(x.port(1), "GET", "/v1/pyramids/sunday/mail", {{"Authorization", "Bearer " + token}});
  return reply.status == 200 ? json::parse(reply.body) : json::object();
}

bool has_metric(const served_cluster& x, const std::string& sample) {
  return std::ranges::any_of(std::vector{1U, 2U, 3U}, [&](uint32_t node) {
    return ask(x.port(node), "GET", "/metrics").body.find('\n' + sample) != std::string::npos;
  });
}

/// How often each message ID has arrived.
std::map<std::string, int> arrivals(const mail_server& server) {
  std::map<std::string, int> times;
  for (auto& letter : server.letters())
    ++times[letter["headers"]["message-id"].get<std::string>()];
  return times;
}

std::string club(int i) {
  return "club-" + std::to_string(i);
}

/// The clubs with their addresses, and a season in which each plays each.
void open_season(const served_cluster& x, const std::string& token) {
  json teams = json::array();
  for (int i = 0; i < clubs; ++i) {
    const json made{{"account", "sunday/" + club(i)},
                    {"name", club(i)},
                    {"role", "TEAM_OWNER"},
                    {"teams", json::array({club(i)})},
                    {"mail", club(i) + "@league.test"}};
    BOOST_TEST_REQUIRE(send(x, token, "POST", "/v1/accounts", "account/" + club(i), made).status
                       == 201);
    teams.push_back({{"team", club(i)}, {"name", club(i)}});
  }
  const json list{{"league_name", "Sunday League"},
                  {"teams", teams},
                  {"start", "2026-09-06"},
                  {"end", "2027-05-30"}};
  BOOST_TEST_REQUIRE(send(x, token, "POST", season + "/fixtures", "list", list).status == 202);
}

} // namespace

BOOST_AUTO_TEST_SUITE(with_a_server, *boost::unit_test::precondition(has_mail_server))

BOOST_AUTO_TEST_CASE(the_mail_of_a_weekend_arrives_once_although_nodes_are_killed) {
  mail_server server;
  served_cluster x{"0s", mail_lines(server)};
  x.start_all();
  const auto token = make_admin(x.cluster);
  open_season(x, token);
  constexpr size_t matches = 28;
  // Invitations, and a reminder to both clubs of each match. Reminders are not gathered.
  constexpr size_t expected = clubs + 2 * matches;
  json list;
  BOOST_TEST_REQUIRE(eventually([&] {
    const auto reply
      = ask(x.port(1), "GET", season + "/fixtures", {{"Authorization", "Bearer " + token}});
    list = json::parse(reply.body, nullptr, false);
    return reply.status == 200 && queue_of(x, token)["subscribers"] == clubs;
  }));
  std::atomic<bool> is_over = false;
  std::vector<http_reply> replies;
  std::thread league{[&] {
    for (size_t i = 0; i < matches; ++i) {
      const auto& match = list["fixtures"][i];
      const auto path = "/fixtures/" + match["number"].dump() + "/reminders";
      replies.push_back(send(x, token, "POST", season + path, "remind" + path,
                             {{"teams", json::array({match["home"], match["away"]})}}));
    }
    is_over
      = eventually([&] { return arrivals(server).size() >= expected; }, std::chrono::seconds{240});
    is_over = true;
  }};
  const auto kills = kill_at_random(x.cluster, seed, [&is_over] { return !is_over; });
  league.join();
  for (const auto& reply : replies)
    BOOST_TEST(reply.status == 200, reply.body);
  const auto times = arrivals(server);
  std::set<std::string> contents;
  for (auto& letter : server.letters()) {
    contents.insert(letter["to"].get<std::string>() + ' '
                    + letter["headers"]["subject"].get<std::string>());
  }
  BOOST_TEST(times.size() == expected);
  BOOST_TEST(contents.size() == expected);
  // Only the answer that a node had not recorded when it died is lost with it.
  int again = 0;
  for (const auto& [id, count] : times)
    again += count - 1;
  BOOST_TEST_MESSAGE(kills << " nodes were killed, " << again << " letters came twice");
  BOOST_TEST(kills > 0);
  BOOST_TEST(again <= kills);
}

BOOST_AUTO_TEST_CASE(a_quota_pauses_the_queue_through_a_restart_and_every_email_arrives) {
  mail_server server;
  server.reply_to("DATA", "550-5.4.5 Daily limit exceeded.\n550 5.4.5 https://help.test");
  const std::string reason
    = "The mail server replied: 550 5.4.5 Daily limit exceeded. https://help.test";
  served_cluster x{"0s", mail_lines(server)};
  x.start_all();
  const auto token = make_admin(x.cluster);
  for (const auto* name : {"ash", "birch", "refused"})
    invite(x, token, name);
  BOOST_TEST_REQUIRE(eventually([&] { return queue_of(x, token)["pause"]["reason"] == reason; }),
                     queue_of(x, token));
  const auto since = queue_of(x, token)["pause"]["since_ms"];
  BOOST_TEST(eventually([&] { return has_metric(x, "touchline_mail_paused 1"); }));
  BOOST_TEST(eventually([&] {
    const auto logs = x.cluster.log(1) + x.cluster.log(2) + x.cluster.log(3);
    return logs.find("queue of sunday is paused and its emails are kept: ") != std::string::npos
           && logs.find(reason) != std::string::npos;
  }));
  for (uint32_t node : {1U, 2U, 3U})
    x.cluster.kill(node);
  x.start_all();
  BOOST_TEST(eventually([&] { return queue_of(x, token)["pause"]["since_ms"] == since; }));
  server.accept("DATA");
  // The unknown recipient fails alone.
  BOOST_TEST(eventually(
               [&] {
                 auto queue = queue_of(x, token);
                 return queue["delivered"] == "2" && queue["failed"].size() == 1
                        && queue["pause"].is_null();
               },
               std::chrono::minutes{4}),
             queue_of(x, token));
  BOOST_TEST(eventually([&] { return !has_metric(x, "touchline_mail_paused 1"); }));
}

BOOST_AUTO_TEST_CASE(a_rejected_sender_pauses_the_queue_and_every_email_arrives) {
  mail_server server;
  server.reply_to("RCPT", "553 5.7.1 Sender address rejected");
  served_cluster x{"0s", mail_lines(server)};
  x.start_all();
  const auto token = make_admin(x.cluster);
  for (const auto* name : {"ash", "birch"})
    invite(x, token, name);
  BOOST_TEST_REQUIRE(eventually([&] { return queue_of(x, token)["pause"].is_object(); }),
                     queue_of(x, token));
  server.accept("RCPT");
  BOOST_TEST(eventually([&] { return queue_of(x, token)["delivered"] == "2"; }));
}

BOOST_AUTO_TEST_CASE(the_section_mail_alone_gives_a_front_the_routes_that_emails_link_to) {
  mail_server server;
  const work_folder folder;
  write_file(folder / "mail.conf", "touchline {\n" + mail_lines(server) + "}\n");
  const auto port = free_port();
  const process front{folder,
                      {program, "front", "--config", folder / "mail.conf", "--data-dir",
                       folder / "data", "--listen", "127.0.0.1:" + std::to_string(port)}};
  BOOST_TEST_REQUIRE(eventually([&] { return ask(port, "GET", "/readyz").status == 200; }),
                     front.error_so_far());
  BOOST_TEST(ask(port, "POST", "/v1/accounts/nobody/lost-password").status == 200);
  BOOST_TEST(ask(port, "GET", "/v1/pyramids/sunday/mail").status == 401);
  BOOST_TEST(ask(port, "GET", "/v1/mail/cut-off").header("content-type").starts_with("text/html"));
}

BOOST_AUTO_TEST_CASE(config_check_warns_of_a_cluster_that_sends_mail_and_serves_no_links) {
  mail_server server;
  const real_cluster cluster{{.node_lines = mail_lines(server)}};
  const auto checked = run(work_folder{}, {"config", "check", cluster.config_file()});
  BOOST_TEST(checked.status == 0, checked.out);
  BOOST_TEST(checked.out.find("Links in emails will not work") != std::string::npos, checked.out);
}

BOOST_AUTO_TEST_SUITE_END()
