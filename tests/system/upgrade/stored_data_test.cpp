// Data directories that released versions wrote open with the program of today, have in them what
// was stored, and go on. tests/data/stored/README.md says what that is.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "storage/lmdb/lmdb_store.hpp"
#include "storage/lmdb/page_check.hpp"
#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/cluster/test_network.hpp"

#include <algorithm>
#include <csignal>
#include <map>
#include <sstream>
#include <thread>

using namespace touchline::testing;
using nlohmann::json;

namespace {

using words = std::vector<std::string>;

const std::string bundled = project_file("data/2022-23/en.1.json");
const words two_seasons{"season", "simulate", "--teams", "6", "--seed", "5", "--seasons", "2"};
const words three_seasons{"season", "simulate", "--teams", "6", "--seed", "5", "--seasons", "3"};

/// A copy of a stored folder.
struct stored_folder {
  explicit stored_folder(const std::string& archive) {
    auto file = project_file("tests/data/stored/" + archive);
    words unpack{"/bin/tar", "-xJf", file, "-C", folder.path().string(), "--strip-components=1"};
    auto unpacked = process{work_folder{}, unpack}.wait();
    BOOST_TEST_REQUIRE(unpacked.status == 0, unpacked.err);
  }

  work_folder folder;
};

/// The program on one store, which `where` names.
struct opened {
  words where;

  finished operator()(words arguments) const {
    arguments.insert(arguments.end(), where.begin(), where.end());
    return run(work_folder{}, std::move(arguments));
  }

  /// What it prints, when it succeeds.
  std::string out(words arguments) const {
    auto x = (*this)(std::move(arguments));
    BOOST_TEST_REQUIRE(x.status == 0, x.err);
    return x.out;
  }

  json read(words arguments) const {
    arguments.insert(arguments.begin(), "send");
    return json::parse(out(std::move(arguments)));
  }
};

/// What a new store says to the same.
std::string from_the_start(words arguments) {
  work_folder folder;
  return opened{{"--data-dir", folder / "data"}}.out(std::move(arguments));
}

words by_first_model(words simulate) {
  simulate.insert(simulate.end(), {"--model", "1"});
  return simulate;
}

void check_audit(const std::string& data) {
  auto audit = opened{{"--data-dir", data}}.out({"audit"});
  BOOST_TEST(audit.ends_with("Everything adds up.\n"), audit);
}

/// The commands of the bundled season are recognised by their ids.
void check_replay(const opened& store) {
  const words replay{"season", "replay", bundled};
  auto replayed = store(replay);
  BOOST_TEST(replayed.out == from_the_start(replay));
  BOOST_TEST(replayed.err.find("all 380 results are already recorded") != std::string::npos,
             replayed.err);
}

/// The seasons that both folders have.
void check_seasons(const opened& store) {
  check_replay(store);
  auto simulated = store(two_seasons);
  BOOST_TEST(simulated.out == from_the_start(by_first_model(two_seasons)));
  BOOST_TEST(simulated.out != from_the_start(two_seasons));
  BOOST_TEST(simulated.err.find("matches played") == std::string::npos, simulated.err);
}

/// Arsenal's points in the season that is not played to its end yet.
int points_of_arsenal(const opened& store) {
  auto table
    = store.read({"leaguetable.get", "league=english-premier-league", "season=2025-26"})["rows"];
  auto arsenal = std::ranges::find_if(table, [](auto& x) { return x["team"] == "arsenal-fc"; });
  BOOST_TEST_REQUIRE((arsenal != table.end()));
  return (*arsenal)["points"].get<int>();
}

/// A further season of each league, and a further result.
void check_that_it_goes_on(const opened& store) {
  BOOST_TEST(store.out(three_seasons) == from_the_start(by_first_model(three_seasons)));
  store.out({"season", "replay", project_file("tests/data/seasons/2025-26/en.1.json")});
  BOOST_TEST(points_of_arsenal(store) == 67);
  store.out({"send", "result.create", "--id", "further", "league=english-premier-league",
             "season=2025-26", "home=arsenal-fc", "away=everton-fc",
             R"(score={"home":1,"away":0})"});
  // The table is told a moment after the answer.
  BOOST_TEST(eventually([&] { return points_of_arsenal(store) == 70; }));
}

/// Nothing that the first release would misread is recorded until an operator says so.
void check_upgrade(const opened& store) {
  const std::string league = "league=english-premier-league";
  std::vector<words> novelties{
    {"send", "table.adjust", league, "season=2025-26", "team=everton-fc", "points=-2", "reason=x"},
    {"send", "result.correct", league, "season=2025-26", "home=arsenal-fc", "away=everton-fc",
     "abandoned=ANNULLED"},
    {"send", "fixturelist.generate", "league=pub", "league_name=Pub", "season=2026",
     "start=2026-03-01", "end=2026-04-01",
     R"(teams=[{"team":"a","name":"A"},{"team":"b","name":"B"}])"}};
  const std::string advice = "touchline upgrade finish";
  for (auto& command : novelties) {
    command.insert(command.end(), {"--id", command[1]});
    auto refused = store(command);
    BOOST_TEST(refused.status == 1);
    BOOST_TEST(refused.err.find(advice) != std::string::npos, refused.err);
  }
  BOOST_TEST(store.out({"nodes"}).find(advice) != std::string::npos);
  store.out({"upgrade", "finish"});
  for (auto& command : novelties)
    BOOST_TEST(eventually([&] { return store(command).status == 0; }), command[1]);
  BOOST_TEST(eventually([&] { return store.out({"nodes"}).find(advice) == std::string::npos; }));
}

// -- the migration to the current store format ----------------------------------------------------

/// The format in the seal of a data file that no process has open.
uint64_t format_of(const std::filesystem::path& data) {
  const auto report = touchline::storage::check_data_file(
    data / "data.mdb", touchline::storage::check_depth::everything);
  BOOST_TEST_REQUIRE(report.has_value(), report.error().text);
  return report->format;
}

/// Everything that can be read about the past. The audit log is left out, because it grows.
words past_of(const opened& store) {
  const work_folder folder;
  store.out({"export", folder / "all.jsonl"});
  words past;
  std::istringstream lines{read_file(folder / "all.jsonl")};
  for (std::string line; std::getline(lines, line);)
    if (line.find("audit/cluster") == std::string::npos)
      past.push_back(line);
  BOOST_TEST_REQUIRE(past.size() > 100u);
  const auto events = past.size();
  for (size_t i = 1; i < 6; ++i) {
    const auto event = json::parse(past[i * events / 6]);
    const auto history = store.out({"history", event["address"].get<std::string>()});
    const auto first = json::parse(history.substr(0, history.find('\n')));
    past.push_back(store.out({"flow", first["correlation"].get<std::string>()}));
    past.push_back(history);
  }
  return past;
}

/// Returns how many records a stopped node has not archived.
uint64_t unarchived_in(const std::filesystem::path& data) {
  touchline::storage::lmdb_options options;
  options.path = data;
  return touchline::storage::lmdb_store::open(options).value()->statistics().value().records;
}

void check_migration_of_one(const std::string& archive, const std::string& inside) {
  const stored_folder stored{archive};
  const auto data = stored.folder.path() / inside;
  const opened store{{"--data-dir", data.string()}};
  const auto past = past_of(store);
  const auto bytes = std::filesystem::file_size(data / "data.mdb");
  store.out({"compact"});
  BOOST_TEST(format_of(data) == 5u);

  store.out({"upgrade", "finish"});
  // Killed later and later, until it has finished.
  for (auto delay = std::chrono::milliseconds{20};; delay = delay * 5 / 4) {
    const work_folder output;
    process migration{output, {program, "compact", "--data-dir", data.string()}};
    std::this_thread::sleep_for(delay);
    migration.send(SIGKILL);
    const auto ended = migration.wait();
    if (ended.status == 0)
      break;
    BOOST_TEST_REQUIRE(ended.status == 128 + SIGKILL, ended.err);
  }
  BOOST_TEST(format_of(data) == touchline::storage::store_format);
  BOOST_TEST(unarchived_in(data) <= 1u);
  BOOST_TEST(std::filesystem::file_size(data / "data.mdb") < bytes);
  BOOST_TEST((past_of(store) == past));
  check_audit(data.string());
}

void check_migration_of_three(const std::string& archive) {
  if (auto why = enter_own_network())
    BOOST_TEST_MESSAGE("on this machine's network: " << *why);
  const stored_folder stored{archive};
  const work_folder output;
  const opened store{{"--connect", "127.0.0.1:23401,127.0.0.1:23402,127.0.0.1:23403"}};
  const auto data_of
    = [&stored](int id) { return stored.folder.path() / ("node-" + std::to_string(id)); };
  std::map<int, std::unique_ptr<process>> nodes;
  const auto start = [&](int id) {
    nodes[id] = std::make_unique<process>(output, words{program, "node", "--config",
                                                        stored.folder / "cluster.conf", "--id",
                                                        std::to_string(id)});
  };
  for (int id = 1; id <= 3; ++id)
    start(id);
  BOOST_TEST_REQUIRE(eventually([&] { return store({"audit"}).status == 0; }));
  const auto past = past_of(store);
  nodes.erase(3);
  BOOST_TEST(format_of(data_of(3)) == 5u);
  start(3);

  BOOST_TEST_REQUIRE(eventually([&] { return store({"upgrade", "finish"}).status == 0; }));
  // A node is killed as archiving begins, and has to catch up with it.
  nodes.erase(2);
  BOOST_TEST((past_of(store) == past));
  start(2);
  BOOST_TEST_REQUIRE(eventually([&] { return store({"compact"}).status == 0; }));
  BOOST_TEST((past_of(store) == past));
  check_replay(store);
  nodes.clear();
  for (int id = 1; id <= 3; ++id) {
    BOOST_TEST(format_of(data_of(id)) == touchline::storage::store_format);
    BOOST_TEST(unarchived_in(data_of(id)) < past.size() / 10);
    check_audit(data_of(id).string());
  }
}

} // namespace

BOOST_AUTO_TEST_CASE(one_node_of_29d063c_is_migrated_to_the_current_format_through_kills) {
  check_migration_of_one("29d063c-one.tar.xz", ".");
}

BOOST_AUTO_TEST_CASE(one_node_of_2c41290_is_migrated_to_the_current_format_through_kills) {
  check_migration_of_one("2c41290-office.tar.xz", "data");
}

BOOST_AUTO_TEST_CASE(three_nodes_of_29d063c_are_migrated_to_the_current_format) {
  check_migration_of_three("29d063c-three.tar.xz");
}

BOOST_AUTO_TEST_CASE(three_nodes_of_2c41290_are_migrated_to_the_current_format) {
  check_migration_of_three("2c41290-three.tar.xz");
}

BOOST_AUTO_TEST_CASE(what_was_acknowledged_before_a_kill_is_read_from_the_data_directories) {
  real_cluster cluster;
  cluster.start_all();
  recording_client writer{cluster, "probe"};
  constexpr size_t enough = 200;
  BOOST_TEST_REQUIRE(writer.gets(enough), last_words(cluster, 3));
  writer.stop();
  for (uint32_t node = 1; node <= 3; ++node)
    cluster.kill(node);
  size_t complete = 0;
  for (uint32_t node = 1; node <= 3; ++node) {
    opened store{{"--data-dir", cluster.data_directory(node).string()}};
    auto history = store.out({"history", writer.entity()});
    auto missing = std::ranges::count_if(writer.acknowledged(), [&](auto& id) {
      return history.find('"' + id + '"') == std::string::npos;
    });
    BOOST_TEST_MESSAGE("node " << node << " lacks " << missing << " of "
                               << writer.acknowledged().size());
    complete += missing == 0 ? 1 : 0;
    check_audit(cluster.data_directory(node).string());
  }
  // What is acknowledged was on the disks of a majority.
  BOOST_TEST(complete >= 2u);
  // Looking changed nothing.
  cluster.start_all();
  writer.check_records();
}

BOOST_AUTO_TEST_CASE(what_one_node_of_29d063c_stored_in_format_5_is_there_and_goes_on) {
  stored_folder stored{"29d063c-one.tar.xz"};
  auto data = stored.folder.path().string();
  check_audit(data);
  opened store{{"--data-dir", data}};
  check_seasons(store);
  check_that_it_goes_on(store);
  check_audit(data);
}

BOOST_AUTO_TEST_CASE(what_three_killed_nodes_of_29d063c_stored_in_format_5_is_there_and_goes_on) {
  // The nodes' addresses are part of what is stored: in a network of its own nobody else has them.
  if (auto why = enter_own_network())
    BOOST_TEST_MESSAGE("on this machine's network: " << *why);
  stored_folder stored{"29d063c-three.tar.xz"};
  work_folder output;
  // Other tests in this working directory would find a cluster that was started from it.
  process cluster{output,
                  {"/usr/bin/env", "-C", output.path(), program, "cluster", "--config",
                   stored.folder / "cluster.conf"}};
  opened store{{"--connect", "127.0.0.1:23401,127.0.0.1:23402,127.0.0.1:23403"}};
  const words list{"send", "team.list", "league=sunday.1"};
  BOOST_TEST_REQUIRE(eventually([&] { return store(list).status == 0; }), cluster.error_so_far());

  BOOST_TEST(store.read({"team.list", "league=sunday.1"})["teams"].size() == 31u);
  auto squad = store.read({"team.get", "league=sunday.1", "team=anchor"})["squad"];
  BOOST_TEST_REQUIRE(squad.size() == 1u);
  BOOST_TEST(squad[0]["name"] == "Jo Smith");
  BOOST_TEST(squad[0]["position"] == "FW");
  BOOST_TEST(squad[0]["shirt_number"] == 9);
  BOOST_TEST(json::parse(store.out({"account", "show", "admin"}))["role"]
             == "LEAGUE_ADMINISTRATOR");
  check_seasons(store);

  check_that_it_goes_on(store);
  store.out({"send", "team.create", "--id", "another", "league=sunday.1", "name=Further"});
  BOOST_TEST(store.read({"team.list", "league=sunday.1"})["teams"].size() == 32u);
  check_upgrade(store);
  // What was sent last is on its way for a moment.
  finished audit;
  BOOST_TEST(eventually([&] { return (audit = store({"audit"})).status == 0; }), audit.out);
  cluster.send(SIGTERM);
  auto ended = cluster.wait();
  BOOST_TEST(ended.status == 0, ended.err);
}
