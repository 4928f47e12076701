// The data directories and backups that version 0.2.0 (2c41290) wrote open, are restored, and go
// on. tests/data/stored/README.md says what is in them.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/replicas/stored_content.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/support/backup/backed_up_store.hpp"
#include "tests/support/cluster/test_network.hpp"

#include <algorithm>
#include <csignal>

using namespace touchline::testing;
using nlohmann::json;

namespace {

using words = std::vector<std::string>;

struct unpacked : work_folder {
  explicit unpacked(const std::string& archive) {
    const words unpack{"/bin/tar", "-xJf",          project_file("tests/data/stored/" + archive),
                       "-C",       path().string(), "--strip-components=1"};
    const auto done = process{work_folder{}, unpack}.wait();
    BOOST_TEST_REQUIRE(done.status == 0, done.err);
  }
};

finished ask(words arguments, const words& more) {
  arguments.insert(arguments.end(), more.begin(), more.end());
  return run(work_folder{}, std::move(arguments));
}

std::string out(words arguments, const words& more = {}) {
  const auto x = ask(std::move(arguments), more);
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  return x.out;
}

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

std::string events_in(const std::string& data) {
  return out({"export", "-", "--data-dir", data});
}

std::string restored_events(const std::string& backups, const words& more) {
  const work_folder folder;
  out({"restore", backups, "--data-dir", folder / "copy"}, more);
  BOOST_TEST(out({"audit", "--data-dir", folder / "copy"}).ends_with("Everything adds up.\n"));
  return events_in(folder / "copy");
}

/// The layout of each backup: "112".
std::string layouts_in(const std::string& backups, const words& key = {}) {
  std::string layouts;
  for (const auto& x : json::parse(out({"backup", "list", backups, "--format", "json"}, key)))
    layouts += x["layout"].dump();
  return layouts;
}

void back_up_in_layout_2(const std::string& data, const std::string& backups, const words& key) {
  using namespace touchline::nodes;
  touchline::storage::lmdb_options options;
  options.path = data;
  auto source = succeeded(source_of(succeeded(
    touchline::cluster::with_logs(succeeded(touchline::storage::lmdb_store::open(options))))));
  source.layout = backup_layout;
  const auto secret = key.empty() ? optional_key{} : succeeded(backup_key::read(key.back()));
  const auto place = succeeded(backup_place::open(backups, {}));
  const auto earlier = succeeded(begin_next_backup(*place, secret));
  succeeded(make_backup(source, *place, earlier.usable, secret, never_stop));
}

void check_office_backups(const unpacked& office, const std::string& backups, const words& key,
                          size_t count) {
  const auto data = office / "data";
  const auto verified = out({"backup", "verify", backups}, key);
  BOOST_TEST(has(verified, "Verified 686 records of 92 entities"), verified);
  BOOST_TEST((restored_events(backups, key) == events_in(data)));
  out({"send", "team.create", "league=u14", "name=Further", "--id", "further", "--data-dir", data});
  const auto said = out({"backup", backups, "--data-dir", data}, key);
  BOOST_TEST(said.starts_with("Backup " + std::to_string(count + 1) + " covers"), said);
  out({"backup", "verify", backups}, key);
  const auto events = restored_events(backups, key);
  BOOST_TEST(has(events, "Further"));
  BOOST_TEST((events == events_in(data)));
  BOOST_TEST(layouts_in(backups, key) == std::string(count + 1, '1'));
  const words expire{"backup", "expire", backups, "--before", "2999-01-01 00:00"};
  BOOST_TEST(has(ask(expire, key).err, "upgrade finish"));

  out({"send", "team.create", "league=u14", "name=Later", "--id", "later", "--data-dir", data});
  back_up_in_layout_2(data, backups, key);
  BOOST_TEST(layouts_in(backups, key) == std::string(count + 1, '1') + '2');
  out({"backup", "verify", backups}, key);
  BOOST_TEST((restored_events(backups, key) == events_in(data)));
  out(expire, key);
  BOOST_TEST(layouts_in(backups, key) == "2");
  BOOST_TEST((restored_events(backups, key) == events_in(data)));
}

} // namespace

BOOST_AUTO_TEST_CASE(the_office_of_2c41290_has_its_leagues_and_accounts) {
  const unpacked office{"2c41290-office.tar.xz"};
  const words data{"--data-dir", office / "data"};
  const auto audit = out({"audit"}, data);
  for (const auto* line : {"u12: 8 teams", "players: 97 in squads", "1500 paid in fines",
                           "u14: 5 teams", "u16: 4 teams", "pub: 4 teams", "Everything adds up."})
    BOOST_TEST(has(audit, line), audit);
  BOOST_TEST(std::ranges::count(events_in(office / "data"), '\n') == 310);
  BOOST_TEST(has(out({"send", "team.get", "league=u12", "team=ash"}, data), "Zofia Quillfeather"));
  BOOST_TEST(json::parse(out({"account", "show", "op"}, data))["role"] == "OPERATOR");
}

BOOST_AUTO_TEST_CASE(the_full_and_incremental_backups_of_2c41290_are_restored_and_continued) {
  const unpacked office{"2c41290-office.tar.xz"};
  const auto first = restored_events(office / "backups", {"--at", "2026-12-26 10:22:43.627"});
  BOOST_TEST(has(first, "Zofia Quillfeather"));
  BOOST_TEST(!has(first, "Late Comers"));
  check_office_backups(office, office / "backups", {}, 2);
}

BOOST_AUTO_TEST_CASE(the_encrypted_backup_of_2c41290_is_restored_and_continued) {
  const unpacked office{"2c41290-office.tar.xz"};
  check_office_backups(office, office / "encrypted", {"--key", office / "backup.key"}, 1);
}

BOOST_AUTO_TEST_CASE(three_killed_nodes_of_2c41290_have_their_data_go_on_and_are_backed_up) {
  // The nodes' addresses are stored with the data, so other tests must not see these ports.
  if (auto why = enter_own_network())
    BOOST_TEST_MESSAGE("on this machine's network: " << *why);
  const unpacked three{"2c41290-three.tar.xz"};
  const work_folder output;
  // Other tests in this working directory would find a cluster that was started from it.
  process cluster{
    output,
    {"/usr/bin/env", "-C", output.path(), program, "cluster", "--config", three / "cluster.conf"}};
  const words nodes{"--connect", "127.0.0.1:23401,127.0.0.1:23402,127.0.0.1:23403"};
  const words teams{"send", "team.list", "league=sunday.2"};
  BOOST_TEST_REQUIRE(eventually([&] { return ask(teams, nodes).status == 0; }),
                     cluster.error_so_far());
  BOOST_TEST(json::parse(out(teams, nodes))["teams"].size() == 30u);
  const auto read = [&](const std::string& message) {
    return json::parse(out({"send", message, "league=sunday.1", "season=2026-27"}, nodes));
  };
  auto fixtures = read("fixturelist.get")["fixtures"];
  BOOST_TEST_REQUIRE(fixtures.size() == 12u);
  BOOST_TEST(fixtures[0]["score"]["home"] == 2);
  BOOST_TEST(fixtures[1]["state"] == "POSTPONED");
  BOOST_TEST(fixtures[2]["state"] == "AWARDED");
  BOOST_TEST(fixtures[4]["state"] == "VOID");
  BOOST_TEST(read("leaguetable.get")["rows"][2]["points"] == -3);

  out({"send", "result.create", "--id", "further", "league=sunday.1", "season=2026-27", "home=yew",
       "away=elm", R"(score={"home":1,"away":0})"},
      nodes);
  BOOST_TEST(eventually([&] { return read("leaguetable.get")["rows"][0]["team"] == "yew"; }));
  BOOST_TEST(eventually([&] {
    const auto audit = ask({"audit", "--format", "json"}, nodes);
    return audit.status == 0 && json::parse(audit.out)["messages_on_the_way"] == 0;
  }));
  out({"backup", three / "backups"}, nodes);
  out({"upgrade", "finish"}, nodes);
  BOOST_TEST(eventually([&] {
    out({"backup", three / "backups"}, nodes);
    return layouts_in(three / "backups").ends_with('2');
  }));
  BOOST_TEST(layouts_in(three / "backups").starts_with('1'));
  BOOST_TEST((restored_events(three / "backups", {}) == out({"export", "-"}, nodes)));
  cluster.send(SIGTERM);
  const auto ended = cluster.wait();
  BOOST_TEST(ended.status == 0, ended.err);
}
