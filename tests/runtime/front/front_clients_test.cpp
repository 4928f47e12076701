// What browsers, spreadsheets, proxies and libraries send by themselves, and what they make of the
// answers.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/front/served_node.hpp"
#include "tests/support/front/tls_visitor.hpp"
#include "touchline/options.pb.h"

#include <future>
#include <vector>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

const std::string teams = "/v1/leagues/en.1/teams";
const std::string season = "/v1/leagues/en.1/seasons/2022-23";

struct club_site {
  explicit club_site(const front::front_configuration& config = {}) : node{config} {}

  http_reply admin(const std::string& method, const std::string& target,
                   const std::string& body = {}, header_list headers = {}) {
    headers.push_back(bearer(token));
    return node.ask(method, target, headers, body);
  }

  /// A season of many teams, so that its list is long.
  void make_season(const std::string& league = "en.1") {
    json list{{"league_name", "A League"},
              {"teams", json::array()},
              {"start", "2022-08-01"},
              {"end", "2023-05-31"},
              {"rules", {{"rule_set", "england"}, {"tier", 1}, {"start_year", 2022}}}};
    for (char x = 'a'; x < 'k'; ++x)
      list["teams"].push_back({{"team", std::string{x}}, {"name", std::string{"Team "} + x}});
    auto made = admin("POST", "/v1/leagues/" + league + "/seasons/2022-23/fixtures", list.dump());
    BOOST_TEST_REQUIRE(made.status == 202, made.body);
  }

  served_node node;
  std::string token = node.make_account("admin", LEAGUE_ADMINISTRATOR);
};

front::front_configuration for_everybody() {
  front::front_configuration config;
  config.public_reads = true;
  return config;
}

} // namespace

// -- other web sites ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(every_web_site_may_show_what_everybody_may_read) {
  club_site open{for_everybody()};
  open.make_season();
  const header_list from_club{{"Origin", "https://club.example"}};
  auto table = open.node.ask("GET", season + "/fixtures", from_club);
  BOOST_TEST(table.status == 200);
  BOOST_TEST(table.header("access-control-allow-origin") == "*");
  BOOST_TEST(table.header("access-control-expose-headers").find("ETag") != std::string::npos);
  // So that its script learns why.
  BOOST_TEST(open.node.ask("GET", "/v1/leagues/en.9/seasons/1/table", from_club)
               .header("access-control-allow-origin")
             == "*");
  auto asked = [&](const std::string& method, const std::string& path) {
    auto headers = from_club;
    headers.emplace_back("Access-Control-Request-Method", method);
    headers.emplace_back("Access-Control-Request-Headers", "if-none-match");
    return open.node.ask("OPTIONS", path, headers);
  };
  auto preflight = asked("GET", season + "/fixtures");
  BOOST_TEST(preflight.status == 204);
  BOOST_TEST(preflight.header("access-control-allow-origin") == "*");
  BOOST_TEST(preflight.header("access-control-allow-headers").find("If-None-Match")
             != std::string::npos);
  // With a token nobody reads from elsewhere, and nobody changes anything.
  BOOST_TEST(asked("POST", teams).header("access-control-allow-origin").empty());
  BOOST_TEST(open.admin("GET", season + "/fixtures").header("access-control-allow-origin").empty());
  BOOST_TEST(open.node.ask("GET", "/metrics").header("access-control-allow-origin").empty());
  club_site closed;
  BOOST_TEST(
    closed.node.ask("GET", teams, from_club).header("access-control-allow-origin").empty());
  BOOST_TEST(closed.node.ask("OPTIONS", teams, {{"Access-Control-Request-Method", "GET"}})
               .header("access-control-allow-origin")
               .empty());
}

// -- caches and compression -----------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(json_comes_compressed_to_those_who_take_it) {
  club_site site;
  site.make_season();
  for (auto* form : {"/fixtures", "/fixtures.csv"}) {
    auto plain = site.admin("GET", season + form);
    auto packed = site.admin("GET", season + form, {}, {{"Accept-Encoding", "gzip, deflate, br"}});
    BOOST_TEST(plain.header("content-encoding").empty());
    BOOST_TEST(packed.header("content-encoding") == "gzip");
    BOOST_TEST(packed.body.starts_with("\x1f\x8b"));
    BOOST_TEST(packed.body.size() * 4 < plain.body.size());
    BOOST_TEST(packed.header("vary").find("Accept-Encoding") != std::string::npos);
    BOOST_TEST(packed.header("etag") != plain.header("etag"));
    auto again
      = site.admin("GET", season + form, {},
                   {{"Accept-Encoding", "gzip"}, {"If-None-Match", packed.header("etag")}});
    BOOST_TEST(again.status == 304);
  }
  // What is short stays as it is.
  BOOST_TEST(site.admin("GET", "/v1/leagues", {}, {{"Accept-Encoding", "gzip"}})
               .header("content-encoding")
               .empty());
}

BOOST_AUTO_TEST_CASE(a_cache_that_several_share_may_keep_what_everybody_may_read) {
  club_site open{for_everybody()};
  open.make_season();
  BOOST_TEST(open.node.ask("GET", season + "/fixtures").header("cache-control")
             == "public, no-cache");
  BOOST_TEST(open.admin("GET", season + "/fixtures").header("cache-control")
             == "private, no-cache");
}

BOOST_AUTO_TEST_CASE(a_league_is_listed_as_soon_as_it_was_acknowledged) {
  club_site site;
  for (auto* league : {"a.1", "b.1", "c.1", "d.1"}) {
    site.make_season(league);
    auto list = site.admin("GET", "/v1/leagues").body;
    BOOST_TEST(list.find(league) != std::string::npos, league << " in " << list);
  }
}

BOOST_AUTO_TEST_CASE(a_list_of_leagues_that_reaches_its_limit_says_so) {
  club_site site;
  const auto read = [&site] { return json::parse(site.admin("GET", "/v1/leagues?limit=2").body); };
  site.make_season("a.1");
  site.make_season("b.1");
  BOOST_TEST(!read().contains("truncated"));
  site.make_season("c.1");
  BOOST_TEST(read()["leagues"].size() == 2u);
  BOOST_TEST(read()["truncated"] == true);
}

BOOST_AUTO_TEST_CASE(a_flow_is_found_as_soon_as_it_was_accepted) {
  club_site site;
  for (int i = 0; i < 20; ++i) {
    const auto id = "flow-" + std::to_string(i);
    BOOST_TEST(site.admin("GET", "/v1/flows/" + id).status == 404);
    auto sent = site.admin("POST", "/v1/leagues/l" + std::to_string(i) + "/seasons/1/fixtures",
                           R"({"league_name": "L",
                               "teams": [{"team": "a", "name": "A"}, {"team": "b", "name": "B"}],
                               "start": "2022-08-01", "end": "2023-05-31"})",
                           {{"Idempotency-Key", id}});
    BOOST_TEST_REQUIRE(sent.status == 202, sent.body);
    auto flow = site.admin("GET", sent.header("location"));
    BOOST_TEST(flow.status == 200, flow.body);
  }
}

// -- links ----------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(what_others_add_to_a_link_does_no_harm) {
  club_site site;
  site.make_season();
  for (auto* target : {"/fixtures.csv?x=1", "/fixtures.xlsx?t=17&t=18", "/fixtures?utm_source=mail",
                       "/fixtures?fbclid=abc&_=17", "/teams/a/fixtures.ics?nocache"})
    BOOST_TEST(site.admin("GET", season + target).status == 200, target);
  // A program that asks for what is not there learns it.
  BOOST_TEST(site.admin("GET", season + "/fixtures?colour=red").status == 422);
}

BOOST_AUTO_TEST_CASE(a_name_in_a_query_has_spaces_as_forms_write_them) {
  club_site site;
  const std::string csv = "date,home,away,home_goals,away_goals\n2022-08-05,Ash,Bay,2,1\n";
  auto made = site.admin("POST", "/v1/imports?name=Sunday+League+A%2BB+2022%2F23&preview=true", csv,
                         {{"Content-Type", "text/csv"}});
  BOOST_TEST_REQUIRE(made.status == 200, made.body);
  BOOST_TEST(json::parse(made.body)["league_name"] == "Sunday League A+B");
  BOOST_TEST(made.header("content-location").empty());
  BOOST_TEST(made.header("link").ends_with("/fixtures>; rel=\"related\""));
}

// -- programs -------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_body_of_json_is_one_however_its_type_is_written) {
  club_site site;
  int made = 0;
  auto post = [&](const std::string& type) {
    auto body = json{{"name", "Team " + std::to_string(++made)}}.dump();
    // Without any header for what is empty.
    auto request = "POST " + teams + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + site.token
                   + "\r\n" + (type.empty() ? "" : "Content-Type: " + type + "\r\n")
                   + "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    http_client client{site.node.port()};
    client.send(request);
    return client.receive();
  };
  for (auto* type : {"", "application/json", "Application/JSON;charset=UTF-8",
                     "text/plain;charset=UTF-8", "application/x-www-form-urlencoded"})
    BOOST_TEST(post(type).status == 201, type);
  auto refused = post("application/xml");
  BOOST_TEST(refused.status == 415);
  BOOST_TEST(refused.body.find("application/json") != std::string::npos, refused.body);
  auto patch = site.admin("PATCH", teams + "/team-1", "a=b", {{"Content-Type", "text/plain"}});
  BOOST_TEST(patch.status == 415);
  BOOST_TEST(patch.header("accept-patch") == "application/json");
}

BOOST_AUTO_TEST_CASE(a_path_of_the_whole_server_says_what_there_is) {
  club_site site;
  auto all = site.node.ask("OPTIONS", "*");
  BOOST_TEST(all.status == 204);
  BOOST_TEST(all.header("allow").find("PATCH") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(browsers_are_told_to_stay_with_https_where_somebody_wants_it) {
  temporary_folder folder;
  const replaced_certificate files{folder.path()};
  files.use("old");
  front::front_configuration config;
  config.server.certificate = files.certificate();
  config.server.key = files.key();
  {
    served_node node{config};
    BOOST_TEST(tls_visitor{node.port()}.ask("/livez").find("Strict-Transport")
               == std::string::npos);
  }
  constexpr int64_t a_day_ms = 86'400'000;
  config.hsts_ms = a_day_ms;
  served_node node{config};
  auto head = tls_visitor{node.port()}.ask("/livez");
  BOOST_TEST(head.find("Strict-Transport-Security: max-age=86400\r\n") != std::string::npos, head);
}

// -- events ---------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(event_source_gets_messages_and_comes_back_after_a_refusal) {
  auto config = for_everybody();
  config.events.poll_ms = 20;
  config.events.streams_per_caller = 1;
  club_site open{config};
  http_client browser{open.node.port()};
  BOOST_TEST(browser.follow("/v1/events?eventsource=true").status == 200);
  BOOST_TEST(!browser.next_block()->id.empty());
  open.make_season();
  auto event = browser.next_event();
  BOOST_TEST_REQUIRE(event.has_value());
  BOOST_TEST(event->event.empty());
  BOOST_TEST(json::parse(event->data)["message"].is_string());
  // Anything but 200 would end it for good.
  auto other = open.node.ask("GET", "/v1/events?eventsource=true");
  BOOST_TEST(other.status == 200);
  BOOST_TEST(other.header("content-type") == "text/event-stream");
  BOOST_TEST(other.body.starts_with("retry: 5000\nevent: end\ndata: {"), other.body);
  BOOST_TEST(open.node.ask("GET", "/v1/events").status == 429);
}

BOOST_AUTO_TEST_CASE(the_head_of_a_stream_has_no_length) {
  club_site open{for_everybody()};
  http_client client{open.node.port()};
  auto head = client.ask("HEAD", "/v1/events");
  BOOST_TEST(head.status == 200);
  BOOST_TEST(head.header("content-type") == "text/event-stream");
  BOOST_TEST(head.header("content-length").empty());
  BOOST_TEST(client.ask("GET", "/livez").body == "ok\n");
}

// -- editors --------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(the_second_of_two_editors_is_told) {
  club_site site;
  BOOST_TEST(site.admin("POST", teams, R"({"name": "Ash"})").status == 201);
  const auto team = teams + "/ash";
  const auto seen = site.admin("GET", team).header("etag");
  auto change = [&](const std::string& stadium, const std::string& etag) {
    return site.admin("PATCH", team, json{{"stadium", stadium}}.dump(), {{"If-Match", etag}});
  };
  BOOST_TEST(change("The Grove", seen).status == 200);
  auto late = change("The Lane", seen);
  BOOST_TEST(late.status == 412, late.body);
  BOOST_TEST(json::parse(late.body)["field"] == "If-Match");
  BOOST_TEST(json::parse(site.admin("GET", team).body)["stadium"] == "The Grove");
  const auto now = site.admin("GET", team).header("etag");
  BOOST_TEST(change("The Lane", now).status == 200);
  // The same content again is the same ETag, and what was done then is done once more.
  BOOST_TEST(change("The Grove", site.admin("GET", team).header("etag")).status == 200);
  BOOST_TEST(site.admin("GET", team).header("etag") == now);
  BOOST_TEST(change("The Lane", now).status == 200);
  BOOST_TEST(json::parse(site.admin("GET", team).body)["stadium"] == "The Lane");
  BOOST_TEST(change("The Moor", "*").status == 200);
  // Nobody has read what an import posts to.
  BOOST_TEST(site.admin("POST", "/v1/imports", "x", {{"If-Match", now}}).status == 412);
}

BOOST_AUTO_TEST_CASE(of_editors_who_saw_the_same_and_send_at_once_one_is_heard) {
  club_site site;
  BOOST_TEST(site.admin("POST", teams, R"({"name": "Ash"})").status == 201);
  for (int round = 0; round < 10; ++round) {
    const auto seen = site.admin("GET", teams + "/ash").header("etag");
    std::vector<std::future<int>> editors;
    for (int i = 0; i < 4; ++i)
      editors.push_back(std::async(std::launch::async, [&, i] {
        auto name = "Ground " + std::to_string(round) + '.' + std::to_string(i);
        return site
          .admin("PATCH", teams + "/ash", json{{"stadium", name}}.dump(), {{"If-Match", seen}})
          .status;
      }));
    int heard = 0;
    for (auto& x : editors)
      heard += x.get() == 200 ? 1 : 0;
    BOOST_TEST(heard == 1);
  }
}

BOOST_AUTO_TEST_CASE(a_match_is_changed_as_its_list_was_seen) {
  club_site site;
  site.make_season();
  const auto seen = site.admin("GET", season + "/fixtures").header("etag");
  auto move = [&](const std::string& day) {
    return site.admin("PATCH", season + "/fixtures/1", json{{"date", day}}.dump(),
                      {{"If-Match", seen}});
  };
  BOOST_TEST(move("2022-12-01").status == 200);
  BOOST_TEST(move("2022-12-02").status == 412);
}

BOOST_AUTO_TEST_CASE(what_was_acknowledged_is_there_for_whoever_reads_next) {
  front::front_configuration config;
  config.rate = {.per_second = 100'000, .burst = 100'000};
  club_site site{config};
  for (int i = 0; i < 200; ++i) {
    // A league has so many teams.
    const auto league = "/v1/leagues/l" + std::to_string(i / 50) + "/teams";
    auto made = site.admin("POST", league, json{{"name", "Team " + std::to_string(i)}}.dump());
    BOOST_TEST_REQUIRE(made.status == 201);
    auto read = site.admin("GET", made.header("location"));
    BOOST_TEST_REQUIRE(read.status == 200, i << ": " << read.body);
    auto ground = "Ground " + std::to_string(i);
    auto changed = site.admin("PATCH", made.header("location"), json{{"stadium", ground}}.dump());
    BOOST_TEST_REQUIRE(changed.status == 200, i << ": " << changed.status << ' ' << changed.body);
    BOOST_TEST_REQUIRE(json::parse(site.admin("GET", made.header("location")).body)["stadium"]
                       == ground);
  }
}

BOOST_AUTO_TEST_CASE(the_table_has_a_result_as_soon_as_it_was_acknowledged) {
  front::front_configuration config;
  config.rate = {.per_second = 100'000, .burst = 100'000};
  club_site site{config};
  site.make_season();
  for (int goals = 1; goals <= 36; ++goals) {
    const json result{{"number", 1}, {"score", {{"home", goals}, {"away", 0}}}};
    auto sent = site.admin(goals == 1 ? "POST" : "PUT", season + "/results", result.dump());
    BOOST_TEST_REQUIRE(sent.status == 202, sent.body);
    auto table = json::parse(site.admin("GET", season + "/table").body);
    BOOST_TEST_REQUIRE(table["rows"][0]["goals_for"] == goals);
  }
}

BOOST_AUTO_TEST_CASE(zeros_that_protobuf_printers_omit_are_accepted_with_a_warning) {
  club_site site;
  site.make_season();
  auto reply = site.admin("POST", season + "/results", R"({"number": 1, "score": {"home": 2}})");
  BOOST_TEST_REQUIRE(reply.status == 202, reply.body);
  const std::string warning = "score.away is missing and was read as 0.";
  BOOST_TEST(json::parse(reply.body)["warnings"] == json::array({warning}));
  BOOST_TEST(reply.header("touchline-warning") == warning);
  reply = site.admin("POST", season + "/results", R"({"number": 2, "score": {}})");
  BOOST_TEST(json::parse(reply.body)["warnings"].size() == 2U, reply.body);
  reply
    = site.admin("POST", season + "/results", R"({"number": 3, "score": {"home": 0, "away": 0}})");
  BOOST_TEST(!json::parse(reply.body).contains("warnings"), reply.body);
  const auto fixtures = json::parse(site.admin("GET", season + "/fixtures").body)["fixtures"];
  BOOST_TEST(fixtures[0]["score"]["home"] == 2);
  BOOST_TEST(fixtures[0]["score"]["away"] == 0);
  BOOST_TEST(fixtures[1]["score"]["home"] == 0);
  // No client of 0.1.0 sends this, so a missing value stays a mistake.
  BOOST_TEST(site.admin("POST", season + "/requests/1/answer", "{}").status == 422);
}

BOOST_AUTO_TEST_CASE(what_somebody_forgot_is_not_taken_for_nothing) {
  club_site site;
  site.make_season();
  auto missing = [&](const std::string& path, const std::string& body) {
    auto reply = site.admin("POST", path, body, {{"Prefer", "handling=strict"}});
    BOOST_TEST(reply.status == 422, path << ' ' << reply.body);
    return json::parse(reply.body).value("field", std::string{});
  };
  const std::string league = "/v1/leagues/en.1";
  BOOST_TEST(missing(season + "/results", R"({"number": 1, "score": {"home": 2}})") == "score");
  BOOST_TEST(missing(season + "/adjustments", R"({"team": "a", "reason": "x"})") == "points");
  BOOST_TEST(missing(season + "/requests/1/answer", "{}") == "granted");
  BOOST_TEST(missing(season + "/requests/1/answer", "") == "granted");
  BOOST_TEST(missing(season + "/end", R"({"reason": "flood"})") == "how");
  BOOST_TEST(missing(league + "/sponsors", R"({"sponsor": "s", "name": "S",
                     "amount_per_season": {"currency": "EUR"}})")
             == "amount_per_season.minor_units");
  BOOST_TEST(missing(league + "/sponsors",
                     R"({"sponsor": "s", "name": "S",
                         "amount_per_season": {"minorUnits": "5", "currency": "EUR"},
                         "bonuses": [{"from": 1, "to": 1, "minor_units": 1}, {"from": 2, "to": 3}]})")
             == "bonuses.1.minor_units");
  BOOST_TEST(missing("/v1/leagues/x/seasons/1/fixtures", R"({"rules": {"points": {"win": 3}}})")
             == "rules.points.draw");
}

// -- links for calendars and spreadsheets ---------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_change_of_one_rule_leaves_the_others) {
  club_site site;
  site.make_season();
  auto rules_after = [&](const std::string& rules) {
    auto reply = site.admin("PATCH", season, "{\"rules\": " + rules + '}');
    BOOST_TEST_REQUIRE(reply.status == 200, reply.body);
    return json::parse(site.admin("GET", season + "/fixtures").body)["rules"];
  };
  rules_after(R"({"points": {"win": 2, "draw": 1}, "time_zone": "Europe/Vienna"})");
  site.admin("POST", season + "/adjustments", R"({"team": "a", "points": -1, "reason": "x"})");
  auto rules = rules_after(R"({"results_stand_from": 75})");
  BOOST_TEST(rules["points"]["win"] == 2);
  BOOST_TEST(rules["adjustments"].size() == 1U);
  rules = rules_after(R"({"results_stand_from": 0, "points": null})");
  BOOST_TEST(rules.value("results_stand_from", 0) == 0);
  BOOST_TEST(!rules.contains("points"));
  BOOST_TEST(rules["time_zone"] == "Europe/Vienna");
}

BOOST_AUTO_TEST_CASE(a_league_switches_its_forecast_off_and_on) {
  club_site site;
  site.make_season();
  for (const auto is_off : {false, true, false}) {
    const json change{{"without_forecast", is_off}};
    BOOST_TEST_REQUIRE(site.admin("PATCH", "/v1/leagues/en.1/site", change.dump()).status == 200);
    for (const auto* path : {"/forecast", "/forecast/quality"}) {
      auto reply = site.admin("GET", season + path);
      BOOST_TEST(reply.status == (is_off ? 404 : 200), reply.body);
    }
  }
}

BOOST_AUTO_TEST_CASE(a_link_reads_a_league_until_it_is_revoked) {
  club_site site;
  site.admin("POST", teams, R"({"team": "a", "name": "Team a"})");
  site.make_season();
  auto coach = site.node.make_account("en/jane", TEAM_OWNER, {"a"});
  auto as_coach
    = [&](const std::string& method, const std::string& path, const std::string& body = {}) {
        return site.node.ask(method, path, {bearer(coach)}, body);
      };
  auto made = as_coach("POST", "/v1/links", R"({"name": "Parents", "reads": "league"})");
  BOOST_TEST_REQUIRE(made.status == 201, made.body);
  auto link = json::parse(made.body);
  BOOST_TEST(link["league"] == "en");
  const auto key = "?key=" + link["key"].get<std::string>();
  for (auto* form : {"/fixtures.csv", "/table.xlsx", "/fixtures.ics", "/teams/a/fixtures.ics",
                     "/table", "/positions"})
    BOOST_TEST(site.node.ask("GET", (season + form).append(key)).status == 200, form);
  BOOST_TEST(site.node.ask("GET", "/v1/leagues/en.1/teams/a/fixtures.ics" + key).status == 200);
  BOOST_TEST(site.node.ask("GET", season + "/table" + key, {{"Origin", "https://club.example"}})
               .header("access-control-allow-origin")
             == "*");
  // It reads, and that of its league alone.
  BOOST_TEST(site.node.ask("GET", "/v1/accounts/en%2Fjane" + key).status == 401);
  BOOST_TEST(site.node.ask("GET", "/v1/links" + key).status == 401);
  BOOST_TEST(site.node.ask("POST", season + "/results" + key, {}, "{}").status == 401);
  site.make_season("fr.1");
  BOOST_TEST(site.node.ask("GET", "/v1/leagues/fr.1/seasons/2022-23/table" + key).status == 403);
  auto cut = key.substr(0, key.size() - 1);
  BOOST_TEST(site.node.ask("GET", season + "/table" + cut).status == 401);
  auto links = json::parse(as_coach("GET", "/v1/links").body)["links"];
  BOOST_TEST_REQUIRE(links.size() == 1);
  BOOST_TEST(links[0]["name"] == "Parents");
  BOOST_TEST(!links[0].contains("key"));
  // It has no rights that its maker has lost.
  auto leaver = site.node.make_account("en/lea", VIEWER);
  auto hers
    = json::parse(site.node.ask("POST", "/v1/links", {bearer(leaver)}, R"({"name": "Mine"})").body);
  const auto her_table = season + "/fixtures.ics?key=" + hers["key"].get<std::string>();
  BOOST_TEST(site.node.ask("GET", her_table).status == 200);
  site.admin("PATCH", "/v1/accounts/en%2Flea", R"({"suspended": true})");
  BOOST_TEST(site.node.ask("GET", her_table).status == 401);
  // Nobody else's account, and nobody else.
  BOOST_TEST(as_coach("DELETE", "/v1/links/en%2Fjane").status == 404);
  auto other = site.node.make_account("en/john", VIEWER);
  const auto own = "/v1/links/en%2Fjane-link-1";
  BOOST_TEST(site.node.ask("DELETE", own, {bearer(other)}).status == 404);
  BOOST_TEST(as_coach("DELETE", own).status == 200);
  BOOST_TEST(site.node.ask("GET", season + "/table" + key).status == 401);
  // A new one in its place has another key.
  auto again = json::parse(as_coach("POST", "/v1/links", R"({"name": "Fans"})").body);
  BOOST_TEST(again["link"] == link["link"]);
  BOOST_TEST(
    site.node.ask("GET", season + "/fixtures.ics?key=" + again["key"].get<std::string>()).status
    == 200);
  BOOST_TEST(site.node.ask("GET", season + "/table" + key).status == 401);
  // An administrator sees it among the accounts, and may end it.
  BOOST_TEST(site.admin("GET", "/v1/accounts").body.find("A link of en/jane") != std::string::npos);
  BOOST_TEST(site.admin("DELETE", own).status == 200);
}

BOOST_AUTO_TEST_CASE(an_account_has_so_many_links_and_no_more) {
  club_site site;
  for (size_t i = 0; i < 16; ++i)
    BOOST_TEST(site.admin("POST", "/v1/links", R"({"name": "x", "league": "en.1"})").status == 201);
  BOOST_TEST(site.admin("POST", "/v1/links", R"({"name": "x", "league": "en.1"})").status == 409);
  BOOST_TEST(site.admin("POST", "/v1/links", R"({"name": "x"})").status == 422);
  const auto* unknown_scope = R"({"name": "x", "league": "en", "reads": "all"})";
  BOOST_TEST(site.admin("POST", "/v1/links", unknown_scope).status == 422);
  BOOST_TEST(json::parse(site.admin("GET", "/v1/links?league=en.1").body)["links"].size() == 16);
}

BOOST_AUTO_TEST_CASE(a_calendar_knows_the_ground_and_goes_on_with_the_team) {
  club_site site;
  site.admin("POST", teams, R"({"team": "a", "name": "Team a", "stadium": "The Grove, North"})");
  site.make_season();
  auto calendar = site.admin("GET", "/v1/leagues/en.1/teams/a/fixtures.ics");
  BOOST_TEST_REQUIRE(calendar.status == 200, calendar.body);
  const auto& text = calendar.body;
  BOOST_TEST(text.find("\r\nLOCATION:The Grove\\, North\r\n") != std::string::npos, text);
  BOOST_TEST(text.find("\r\nREFRESH-INTERVAL;VALUE=DURATION:PT1H\r\n") != std::string::npos);
  BOOST_TEST(text.find("\r\nX-WR-TIMEZONE:Europe/London\r\n") != std::string::npos);
  // Nobody is busy all day because a match has no time yet.
  BOOST_TEST(text.find("\r\nTRANSP:TRANSPARENT\r\n") != std::string::npos);
  auto all = site.admin("GET", season + "/fixtures.ics").body;
  BOOST_TEST(all.size() > 4 * text.size());
  BOOST_TEST(site.admin("GET", "/v1/leagues/en.1/teams/zz/fixtures.ics").status == 404);
}

BOOST_AUTO_TEST_CASE(csv_for_people_opens_right_in_their_country) {
  club_site site;
  const std::string file = "Datum;Heim;Gast;Tore\n05.08.2022;Ash; Bay \"B\";2:1\n"
                           "12.08.2022;Bay \"B\";Ash; \n";
  auto made = site.admin("POST", "/v1/imports?into=en.1&season=2022-23&name=A+League+2022/23", file,
                         {{"Content-Type", "text/csv"}});
  BOOST_TEST_REQUIRE(made.status == 200, made.body);
  const auto path = season + "/fixtures.csv";
  auto german = site.admin("GET", path + "?locale=de-AT").body;
  BOOST_TEST(german.starts_with("\xef\xbb\xbfNummer;Runde;Datum;Uhrzeit;Heim;Gast;"), german);
  auto british = site.admin("GET", path + "?locale=en-GB").body;
  BOOST_TEST(british.starts_with("\xef\xbb\xbfNumber,Round,Date,"), british);
  BOOST_TEST(site.admin("GET", path).body.starts_with("number,round,date,time,home,home_name,"));
  BOOST_TEST(site.admin("GET", path + "?locale=../x").status == 422);
  // What was opened and saved there can come back.
  auto same = site.admin("POST", "/v1/imports?into=en.1&season=2022-23&name=A+League+2022/23",
                         german, {{"Content-Type", "text/csv"}});
  BOOST_TEST_REQUIRE(same.status == 200, same.body);
  BOOST_TEST(json::parse(same.body)["new_matches"].empty(), same.body);
  BOOST_TEST(json::parse(same.body)["left_out"].empty(), same.body);
}
