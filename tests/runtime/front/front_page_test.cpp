// The page, and what it reads that is no message of the catalogue: a real node behind real sockets.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/matches/fixtures.hpp"
#include "messages/league/values.hpp"
#include "nodes/front/page_files.hpp"
#include "server/exports/positions.hpp"
#include "tests/support/front/served_node.hpp"
#include "touchline/options.pb.h"

#include <algorithm>
#include <chrono>
#include <set>
#include <thread>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

const std::string season = "/v1/leagues/en.1/seasons/2022-23";

Fixture match(uint32_t number, const std::string& round, const std::string& home,
              const std::string& away) {
  Fixture out;
  out.set_number(number);
  out.set_round(round);
  out.set_home(home);
  out.set_away(away);
  return out;
}

Fixture played(Fixture x, uint32_t home, uint32_t away) {
  x.mutable_score()->set_home(home);
  x.mutable_score()->set_away(away);
  return x;
}

FixtureList of_teams(const std::vector<std::string>& teams) {
  FixtureList out;
  out.set_league("en.1");
  out.set_season("2022-23");
  out.mutable_rules()->set_rule_set("england");
  out.mutable_rules()->set_tier(1);
  out.mutable_rules()->set_start_year(2022);
  for (auto& x : teams) {
    auto& team = *out.add_teams();
    team.set_team(x);
    team.set_name(x + " FC");
  }
  return out;
}

json places_of(const json& positions, const std::string& team) {
  for (auto& x : positions["teams"])
    if (x["team"] == team)
      return x["positions"];
  return {};
}

/// Four teams and six fixtures, through the front.
void begin_season(const served_node& node, const std::string& token) {
  json teams = json::array();
  for (auto* x : {"a", "b", "c", "d"})
    teams.push_back({{"team", x}, {"name", std::string{"Team "} + x}});
  auto made = node.ask("POST", season + "/fixtures", {bearer(token)},
                       json{{"league_name", "A League"},
                            {"teams", teams},
                            {"start", "2022-08-01"},
                            {"end", "2023-05-31"},
                            {"rules", {{"rule_set", "england"}, {"tier", 1}, {"start_year", 2022}}}}
                         .dump());
  BOOST_TEST_REQUIRE(made.status == 202, made.body);
}

http_reply wait_for(const served_node& node, const std::string& target, const std::string& token) {
  constexpr int attempts = 100;
  http_reply out;
  for (int i = 0; i < attempts; ++i) {
    out = node.ask("GET", target, {bearer(token)});
    if (out.status == 200)
      break;
    std::this_thread::sleep_for(std::chrono::milliseconds{50});
  }
  return out;
}

} // namespace

// -- the page -------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(the_page_is_served_to_everybody_and_may_load_nothing_from_elsewhere) {
  served_node node;
  auto page = node.ask("GET", "/");
  BOOST_TEST(page.status == 200);
  BOOST_TEST(page.header("content-type") == "text/html; charset=utf-8");
  BOOST_TEST(page.header("x-content-type-options") == "nosniff");
  auto policy = page.header("content-security-policy");
  BOOST_TEST(policy.find("default-src 'none'") != std::string::npos);
  BOOST_TEST(policy.find("unsafe") == std::string::npos);
  BOOST_TEST(policy.find("http") == std::string::npos);
  BOOST_TEST(page.header("set-cookie").empty());
  // Everything that it names is there.
  for (size_t at = page.body.find("\"/page/"); at != std::string::npos;
       at = page.body.find("\"/page/", at + 1)) {
    auto path = page.body.substr(at + 1, page.body.find('"', at + 1) - at - 1);
    BOOST_TEST(node.ask("GET", path).status == 200, path);
  }
  BOOST_TEST(node.ask("GET", "/page/app.js").header("content-type")
             == "text/javascript; charset=utf-8");
  BOOST_TEST(node.ask("GET", "/page/nothing.js").status == 404);
  BOOST_TEST(node.ask("GET", "/page/../page/app.js").status == 404);
  auto posted = node.ask("POST", "/");
  BOOST_TEST(posted.status == 405);
  BOOST_TEST(posted.header("allow") == "GET, HEAD, OPTIONS");
}

BOOST_AUTO_TEST_CASE(a_file_comes_compressed_to_those_who_take_it_and_not_twice) {
  served_node node;
  auto plain = node.ask("GET", "/page/app.js");
  auto packed = node.ask("GET", "/page/app.js", {{"Accept-Encoding", "br, gzip"}});
  BOOST_TEST(plain.header("content-encoding").empty());
  BOOST_TEST(packed.header("content-encoding") == "gzip");
  BOOST_TEST(packed.header("vary") == "Accept-Encoding");
  BOOST_TEST(packed.body.size() < plain.body.size());
  BOOST_TEST(packed.body.starts_with("\x1f\x8b"));
  BOOST_TEST(packed.header("etag") != plain.header("etag"));
  auto refused = node.ask("GET", "/page/app.js", {{"Accept-Encoding", "gzip;q=0"}});
  BOOST_TEST(refused.header("content-encoding").empty());
  for (auto& [accepted, etag] :
       {std::pair{"identity", plain.header("etag")}, std::pair{"gzip", packed.header("etag")}}) {
    auto again = node.ask("GET", "/page/app.js",
                          {{"Accept-Encoding", accepted}, {"If-None-Match", std::string{etag}}});
    BOOST_TEST(again.status == 304);
    BOOST_TEST(again.body.empty());
  }
}

BOOST_AUTO_TEST_CASE(no_file_of_the_page_names_another_host) {
  // The quoted code of a phrase may start with "http.".
  const auto next_address = [](std::string_view text, size_t from) {
    auto at = text.find("http", from);
    while (at != std::string_view::npos && at > 0 && text.substr(at - 1).starts_with("\"http."))
      at = text.find("http", at + 1);
    return at;
  };
  // These make links that a visitor may follow: to a map, a calendar, or an address in a notice.
  const std::set<std::string_view> with_links{
    "/page/team_page/venue.js", "/page/team_page/calendar/address.js", "/page/shared/plain_text.js"};
  for (auto& file : front::page_files()) {
    // Packed files are made of the others.
    if (file.path.find("/vendor/") != std::string_view::npos || with_links.contains(file.path)
        || file.path.starts_with("/page/packed/"))
      continue;
    BOOST_TEST(file.bytes.find("//cdn") == std::string_view::npos, file.path);
    auto at = next_address(file.bytes, 0);
    // The namespace of SVG and the hints for a webhook's address are not fetched.
    while (at != std::string_view::npos) {
      const auto rest = file.bytes.substr(at);
      BOOST_TEST((rest.starts_with("http://www.w3.org/2000/svg") || rest.starts_with("https://'")
                  || rest.starts_with("https://example.org/")),
                 file.path);
      at = next_address(file.bytes, at + 1);
    }
  }
}

// -- colours, crest and frames --------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(a_league_has_its_crest_and_other_sites_show_its_table_when_it_wants_that) {
  front::front_configuration config;
  config.public_reads = true;
  served_node node{config};
  auto admin = node.make_account("admin", LEAGUE_ADMINISTRATOR);
  begin_season(node, admin);
  BOOST_TEST(node.league().settle(60'000));
  auto frames = [&node](const std::string& path) {
    auto policy = node.ask("GET", path).header("content-security-policy");
    return policy.substr(policy.find("frame-ancestors"));
  };
  BOOST_TEST(frames("/embed/en.1/table") == "frame-ancestors 'none'");
  BOOST_TEST(node.ask("GET", "/v1/leagues/en.1/crest/image").status == 404);
  const std::string picture
    = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAQAAAC1HAwCAAAAC0lEQVR42mNkYAAAAAYAAjCB0C8A"
      "AAAASUVORK5CYII=";
  auto changed
    = node.ask("PATCH", "/v1/leagues/en.1/site", {bearer(admin)},
               json{{"colour", "#0b3d27"}, {"crest", picture}, {"shown_elsewhere", true}}.dump());
  BOOST_TEST_REQUIRE(changed.status == 200, changed.body);
  BOOST_TEST(json::parse(changed.body)["crest"] == 1);
  BOOST_TEST(frames("/embed/en.1/table") == "frame-ancestors *");
  for (auto* path : {"/", "/league/en.1/2022-23/table", "/page/embedded.html", "/embed/de.1/table"})
    BOOST_TEST(frames(path) == "frame-ancestors 'none'", path);
  auto image = node.ask("GET", "/v1/leagues/en.1/crest/image");
  BOOST_TEST(image.status == 200);
  BOOST_TEST(image.header("content-type") == "image/png");
  BOOST_TEST(image.header("x-content-type-options") == "nosniff");
  BOOST_TEST(image.header("content-security-policy").find("sandbox") != std::string::npos);
  BOOST_TEST(image.body.starts_with("\x89PNG"));
  auto page = node.ask("GET", "/league/en.1").body;
  BOOST_TEST(page.find("\"http://localhost/v1/leagues/en/crest/image?v=1\"") != std::string::npos);
  // What is no picture is refused, and nothing changes.
  auto script = node.ask("PATCH", "/v1/leagues/en.1/site", {bearer(admin)},
                         R"({"crest": "PHN2Zz48c2NyaXB0Lz48L3N2Zz4="})");
  BOOST_TEST(script.status == 422, script.body);
  BOOST_TEST(node.ask("GET", "/v1/leagues/en.1/crest/image").body == image.body);
  BOOST_TEST(node.ask("PATCH", "/v1/leagues/en.1/site", {}, "{}").status == 401);
}

// -- people ---------------------------------------------------------------------------------------

namespace {

/// A club with two girls, one of whom has scored in its first match at home.
struct played_match {
  played_match() {
    json squad = json::array();
    for (auto* name : {"Anna Berg", "Kim Roth"})
      squad.push_back({{"name", name},
                       {"position", "FW"},
                       {"shirt_number", 9 + squad.size()},
                       {"date_of_birth", "1992-03-04"}});
    send("POST", "/teams", {{"team", "a"}, {"name", "Team a"}, {"squad", squad}});
    begin_season(node, admin);
    BOOST_TEST(node.league().settle(60'000));
    http_client client{node.port()};
    client.follow("/v1/events");
    begin = client.next_block().value().id;
    const auto list = json::parse(node.ask("GET", season + "/fixtures").body);
    for (auto& x : list["fixtures"])
      if (x["home"] == "a") {
        send(
          "POST", "/seasons/2022-23/results",
          {{"home", "a"},
           {"away", x["away"]},
           {"score", {{"home", 1}, {"away", 0}}},
           {"goals", json::array({json{{"team", "a"}, {"player", "Anna Berg"}, {"minute", 12}}})}});
        break;
      }
    BOOST_TEST(node.league().settle(60'000));
  }

  static front::front_configuration open_to_all() {
    front::front_configuration config;
    config.public_reads = true;
    return config;
  }

  void send(const std::string& method, const std::string& path, const json& body) const {
    auto reply = node.ask(method, "/v1/leagues/en.1" + path, {bearer(admin)}, body.dump());
    constexpr int first_refusal = 300;
    BOOST_TEST_REQUIRE(reply.status < first_refusal, path << ": " << reply.body);
  }

  /// Everything that has names of people, as somebody reads it.
  std::string read_all(const header_list& who = {}) const {
    return node.ask("GET", "/v1/leagues/en.1/teams/a", who).body
           + node.ask("GET", season + "/stats", who).body
           + node.ask("GET", season + "/goals", who).body;
  }

  /// Fronts heed a change within seconds.
  void wait_until_gone(const std::string& name) const {
    constexpr int attempts = 200;
    for (int i = 0; i < attempts && read_all().find(name) != std::string::npos; ++i)
      std::this_thread::sleep_for(std::chrono::milliseconds{50});
    BOOST_TEST(read_all().find(name) == std::string::npos);
  }

  served_node node{open_to_all()};
  std::string admin = node.make_account("en/ann", LEAGUE_ADMINISTRATOR);
  std::string owner = node.make_account("en/a", TEAM_OWNER, {"a"});
  /// Where live events were before the match.
  std::string begin;
};

} // namespace

BOOST_AUTO_TEST_CASE(everybody_sees_names_and_no_dates_of_birth) {
  const played_match x;
  BOOST_TEST(x.read_all().find("Anna Berg") != std::string::npos);
  BOOST_TEST(x.read_all().find("1992-03-04") == std::string::npos);
  BOOST_TEST(x.read_all({bearer(x.owner)}).find("1992-03-04") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_person_is_taken_out_of_all_that_is_shown_and_results_stay) {
  const played_match x;
  const auto table = x.node.ask("GET", season + "/table").body;
  // Her club may do that as well, for its own.
  auto of_other = x.node.ask("POST", "/v1/leagues/en.1/hidden-people", {bearer(x.owner)},
                             R"({"name": "Anna Berg", "team": "b"})");
  BOOST_TEST(of_other.status == 403);
  auto done = x.node.ask("POST", "/v1/leagues/en.1/hidden-people", {bearer(x.owner)},
                         R"({"name": "anna berg", "team": "a"})");
  BOOST_TEST_REQUIRE(done.status < 300, done.body);
  x.wait_until_gone("Anna Berg");
  BOOST_TEST(x.read_all().find("Kim Roth") != std::string::npos);
  auto goals = json::parse(x.node.ask("GET", season + "/goals").body);
  BOOST_TEST(goals["matches"][0]["goals"][0]["minute"] == 12);
  BOOST_TEST(x.node.ask("GET", season + "/table").body == table);
  // Nor is she in events that were there before.
  http_client client{x.node.port()};
  client.follow("/v1/events?message=info.fixturecompleted", {{"Last-Event-ID", x.begin}});
  std::string scored;
  while (scored.find("minute") == std::string::npos)
    scored = client.next_event().value().data;
  BOOST_TEST(scored.find("Anna Berg") == std::string::npos, scored);
  for (auto* token : {&x.admin, &x.owner})
    BOOST_TEST(x.read_all({bearer(*token)}).find("Anna Berg") != std::string::npos);
  // Whom a league hides is told to those who may hide.
  BOOST_TEST(x.node.ask("GET", "/v1/leagues/en.1/hidden-people").status == 401);
  auto hidden = x.node.ask("GET", "/v1/leagues/en.1/hidden-people", {bearer(x.admin)});
  BOOST_TEST(json::parse(hidden.body)["hidden"][0]["name"] == "anna berg");
}

BOOST_AUTO_TEST_CASE(a_league_shows_no_names_at_all_when_it_says_so) {
  const played_match x;
  x.send("PATCH", "/site", {{"people", "NO_NAMES"}});
  x.wait_until_gone("Kim Roth");
  BOOST_TEST(x.read_all().find("Anna Berg") == std::string::npos);
  BOOST_TEST(x.read_all({bearer(x.owner)}).find("Kim Roth") != std::string::npos);
}

// -- leagues and places ---------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(leagues_and_places_by_round_are_read_by_viewers) {
  served_node node;
  auto admin = node.make_account("admin", LEAGUE_ADMINISTRATOR);
  auto viewer = node.make_account("viewer", VIEWER);
  BOOST_TEST(node.ask("GET", "/v1/leagues").status == 401);
  BOOST_TEST(node.ask("GET", season + "/positions").status == 401);
  BOOST_TEST(node.ask("GET", season + "/positions", {bearer(viewer)}).status == 404);
  begin_season(node, admin);
  auto list = json::parse(wait_for(node, season + "/fixtures", viewer).body);
  auto first = list["fixtures"][0];
  auto sent = node.ask(
    "POST", season + "/results", {bearer(admin)},
    json{{"home", first["home"]}, {"away", first["away"]}, {"score", {{"home", 2}, {"away", 0}}}}
      .dump());
  BOOST_TEST_REQUIRE(sent.status == 202, sent.body);
  auto positions = wait_for(node, season + "/positions", viewer);
  auto body = json::parse(positions.body);
  BOOST_TEST(body["rounds"].size() == 1);
  BOOST_TEST(places_of(body, first["home"])[0] == 1);
  BOOST_TEST(places_of(body, first["away"])[0] == 4);
  auto again = node.ask("GET", season + "/positions",
                        {bearer(viewer), {"If-None-Match", positions.header("etag")}});
  BOOST_TEST(again.status == 304);
  auto leagues = json::parse(node.ask("GET", "/v1/leagues", {bearer(viewer)}).body);
  const json entry{{"league", "en.1"},   {"seasons", {"2022-23"}},
                   {"name", "A League"}, {"tier", 1},
                   {"age_group", ""},    {"former_keys", json::array()},
                   {"pyramid", "en"},    {"pyramid_name", "A League"},
                   {"cup", false}};
  BOOST_TEST(leagues == (json{{"leagues", json::array({entry})}, {"next", nullptr}}),
             leagues.dump());
}

BOOST_AUTO_TEST_CASE(with_public_reads_everybody_reads_leagues_and_changes_nothing) {
  front::front_configuration config;
  config.public_reads = true;
  served_node node{config};
  begin_season(node, node.make_account("admin", LEAGUE_ADMINISTRATOR));
  wait_for(node, season + "/fixtures", node.make_account("viewer", VIEWER));
  BOOST_TEST(node.ask("GET", season + "/fixtures").status == 200);
  BOOST_TEST(node.ask("GET", season + "/positions").status == 200);
  BOOST_TEST(node.ask("GET", "/v1/leagues").status == 200);
  // A token that is no good is refused all the same.
  BOOST_TEST(node.ask("GET", "/v1/leagues", {bearer("nonsense")}).status == 401);
  BOOST_TEST(node.ask("POST", season + "/results", {}, "{}").status == 401);
  BOOST_TEST(node.ask("GET", "/v1/accounts/admin").status != 200);
  BOOST_TEST(node.ask("GET", "/v1/cluster/dead-letters").status == 401);
  BOOST_TEST(node.ask("GET", "/v1/flows/x").status == 401);
}

BOOST_AUTO_TEST_CASE(the_last_places_are_those_of_the_table_and_a_late_match_counts_for_its_round) {
  auto list = of_teams({"a", "b", "c", "d"});
  *list.add_fixtures() = played(match(1, "Matchday 1", "a", "b"), 1, 0);
  *list.add_fixtures() = match(2, "Matchday 1", "c", "d");
  *list.add_fixtures() = played(match(3, "Matchday 2", "b", "c"), 3, 0);
  *list.add_fixtures() = match(4, "Matchday 3", "d", "a");
  auto before = server::positions_json(list);
  BOOST_TEST(before["season_rounds"] == 3);
  BOOST_TEST(before["rounds"].size() == 2);
  BOOST_TEST(places_of(before, "a") == json::array({1, 2}));
  BOOST_TEST(places_of(before, "b") == json::array({4, 1}));
  // The match of the first round is played last.
  *list.mutable_fixtures(1) = played(list.fixtures(1), 0, 5);
  auto after = server::positions_json(list);
  BOOST_TEST(after["rounds"].size() == 2);
  BOOST_TEST(places_of(after, "d") == json::array({1, 1}));
  BOOST_TEST(after["teams"][0]["team"] == "d");
  BOOST_TEST(after["teams"][0]["points"] == json::array({3, 3}));
}

BOOST_AUTO_TEST_CASE(a_season_without_results_or_with_unknown_rules_has_no_rounds) {
  auto list = of_teams({"a", "b"});
  *list.add_fixtures() = match(1, "Matchday 1", "a", "b");
  BOOST_TEST(server::positions_json(list)["rounds"].empty());
  *list.mutable_fixtures(0) = played(list.fixtures(0), 1, 1);
  list.mutable_rules()->set_rule_set("nowhere");
  BOOST_TEST(server::positions_json(list)["teams"].empty());
}

// -- the cluster ----------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(the_cluster_is_shown_to_those_who_may_look) {
  served_node node;
  auto owner = node.make_account("en/owner", TEAM_OWNER, {"arsenal-fc"});
  auto boss = node.make_account("boss", OPERATOR);
  for (auto* what : {"nodes", "partitions", "actors", "supervisors", "dead-letters", "flows"}) {
    auto target = std::string{"/v1/cluster/"} + what;
    BOOST_TEST(node.ask("GET", target).status == 401, target);
    BOOST_TEST(node.ask("GET", target, {bearer(owner)}).status == 403, target);
    BOOST_TEST(node.ask("POST", target, {bearer(boss)}, "{}").status == 405, target);
    BOOST_TEST(node.ask("GET", target + "?nonsense=1", {bearer(boss)}).status == 422, target);
  }
  // A node of its own is no cluster; what is stored is read all the same.
  BOOST_TEST(node.ask("GET", "/v1/cluster/nodes", {bearer(boss)}).status == 404);
  auto letters = node.ask("GET", "/v1/cluster/dead-letters", {bearer(boss)});
  BOOST_TEST(letters.status == 200);
  BOOST_TEST(json::parse(letters.body)["dead_letters"].empty());
  auto flows = node.ask("GET", "/v1/cluster/flows?state=completed&limit=3", {bearer(boss)});
  BOOST_TEST(flows.status == 200, flows.body);
  BOOST_TEST(json::parse(flows.body)["flows"].size() == 3);
  BOOST_TEST(node.ask("GET", "/v1/cluster/flows?limit=0", {bearer(boss)}).status == 422);
  BOOST_TEST(node.ask("GET", "/v1/cluster/other", {bearer(boss)}).status == 404);
}

// -- the minute book ------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(everybody_reads_what_happened_and_administrators_who_did_it) {
  served_node node;
  auto admin = node.make_account("en/ann", LEAGUE_ADMINISTRATOR);
  auto viewer = node.make_account("en/viewer", VIEWER);
  begin_season(node, admin);
  BOOST_TEST(node.league().settle(60'000));
  auto moved = node.ask("PATCH", season + "/fixtures/3", {bearer(admin)},
                        R"({"date": "2023-01-07", "reason": "snow"})");
  BOOST_TEST(moved.status == 200, moved.body);
  auto minutes = [&](const std::string& token, const std::string& query = {}) {
    return json::parse(node.ask("GET", season + "/minutes" + query, {bearer(token)}).body);
  };
  auto all = minutes(admin)["minutes"];
  BOOST_TEST_REQUIRE(all.size() == 2);
  BOOST_TEST(all[1]["by"] == "en/ann");
  BOOST_TEST(all[1]["reason"] == "snow");
  BOOST_TEST(all[1]["match"] == 3);
  BOOST_TEST(minutes(viewer)["minutes"][1]["by"] == "");
  BOOST_TEST(minutes(admin, "?match=3")["minutes"].size() == 1);
  BOOST_TEST(minutes(admin, "?match=4")["minutes"].empty());
  BOOST_TEST(minutes(admin, "?match=x")["field"] == "match");
  BOOST_TEST(minutes(admin, "?page=1")["field"] == "page");
  BOOST_TEST(node.ask("GET", season + "/minutes").status == 401);
  BOOST_TEST(node.ask("GET", "/v1/leagues/en.1/seasons/2030-31/minutes", {bearer(admin)}).status
             == 404);
}

BOOST_AUTO_TEST_CASE(a_league_whose_season_was_removed_is_listed_no_more) {
  served_node node;
  auto admin = node.make_account("admin", LEAGUE_ADMINISTRATOR);
  begin_season(node, admin);
  auto removed = node.ask("DELETE", season, {bearer(admin)});
  BOOST_TEST(removed.status == 200, removed.body);
  BOOST_TEST(json::parse(node.ask("GET", "/v1/leagues", {bearer(admin)}).body)["leagues"].empty());
}
