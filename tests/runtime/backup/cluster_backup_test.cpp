// A cluster that is backed up while it works, and comes back after everything was lost, or from the
// last of its nodes.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/time/clock.hpp"
#include "nodes/records/flow_text.hpp"
#include "storage/data_directory.hpp"
#include "tests/support/backup/scheduled_backups.hpp"
#include "tests/support/cluster/recording_client.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

using words = std::vector<std::string>;

const std::string bundled = project_file("data/2022-23/en.1.json");

std::string done(const finished& x) {
  BOOST_TEST_REQUIRE(x.status == 0, x.err << x.out);
  return x.out;
}

std::string offline(words arguments) {
  return done(run(work_folder{}, std::move(arguments)));
}

void stop_all(real_cluster& cluster) {
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    cluster.stop(node);
}

/// Starts nodes that have a cluster already.
void start_again(real_cluster& cluster) {
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    cluster.start(node);
  cluster.require_healthy();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_cluster_that_lost_everything_under_load_is_as_it_was_when_it_was_stopped) {
  constexpr size_t some_commands = 100;
  real_cluster cluster;
  cluster.start_all();
  work_folder folder;
  const auto backups = folder / "backups";
  done(cluster.ask({"season", "replay", bundled}));
  cluster.require_healthy();
  stop_all(cluster);
  const auto moment = nodes::time_text(actors::system_clock().now_ms());
  const auto then = offline({"export", "-", "--data-dir", cluster.data_directory(1).string()});
  start_again(cluster);
  size_t before = 0;
  {
    recording_client writer{cluster, "probe"};
    BOOST_TEST_REQUIRE(writer.gets(some_commands));
    BOOST_TEST_MESSAGE(done(cluster.ask({"backup", backups})));
    BOOST_TEST_REQUIRE(writer.gets(some_commands));
    done(
      cluster.ask({"send", "team.create", "league=later", "team=late", "name=Late", "--id", "x"}));
    before = writer.acknowledged_so_far();
    BOOST_TEST_MESSAGE(done(cluster.ask({"backup", backups})));
    BOOST_TEST_REQUIRE(writer.gets(some_commands));
    for (uint32_t node = 1; node <= cluster.nodes(); ++node)
      cluster.kill(node);
    writer.abandon();
  }
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    cluster.wipe(node);

  // What was acknowledged before the last backup is in it, and nothing behind a gap.
  const auto newest = folder / "newest";
  offline({"restore", backups, "--data-dir", newest});
  std::istringstream records{offline({"history", "team-manager/probe", "--data-dir", newest})};
  size_t found = 0;
  for (std::string line; std::getline(records, line);) {
    auto id = json::parse(line)["id"].get<std::string>();
    if (id.starts_with("probe-") && id != "probe-create")
      BOOST_TEST(id == "probe-" + std::to_string(++found));
  }
  BOOST_TEST(found >= before);

  auto said = offline({"restore", backups, "--at", moment, "--config", cluster.config_file()});
  BOOST_TEST(said.find("The consistency check passed.") != std::string::npos, said);
  start_again(cluster);
  BOOST_TEST((done(cluster.ask({"export", "-"})) == then), "other events");
  BOOST_TEST(done(cluster.ask({"audit"})).ends_with("Everything adds up.\n"));
  // It goes on, and so do its backups, in a folder of their own.
  recording_client writer{cluster, "probe"};
  writer.ends_sound(some_commands);
  auto refused = cluster.ask({"backup", backups});
  BOOST_TEST(refused.err.find("before it was restored") != std::string::npos, refused.err);
  done(cluster.ask({"backup", folder / "next"}));
}

BOOST_AUTO_TEST_CASE(the_last_node_of_three_becomes_a_new_cluster_that_the_old_ones_cannot_join) {
  constexpr size_t some_commands = 50;
  real_cluster cluster;
  cluster.start_all();
  work_folder folder;
  recording_client writer{cluster, "probe"};
  BOOST_TEST_REQUIRE(writer.gets(some_commands));
  writer.stop();
  cluster.require_healthy();
  BOOST_TEST_REQUIRE(
    eventually([&] { return cluster.ask_json({"audit"})["messages_on_the_way"] == 0; }));
  const auto events = done(cluster.ask({"export", "-"}));
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    cluster.kill(node);
  const auto last = cluster.data_directory(3);
  const auto old = folder / "old-1";
  std::filesystem::rename(cluster.data_directory(1), old);
  cluster.wipe(2);

  const auto made = folder / "made";
  const words recover{"recover", last.string(), "--into", made};
  auto asked = run(work_folder{}, words{recover}, "");
  BOOST_TEST(asked.status == 1);
  BOOST_TEST(asked.out.find("Surviving data of the cluster trial, up to ") == 0u, asked.out);
  BOOST_TEST(asked.out.find("Partition 3; node 3: entry ") != std::string::npos, asked.out);
  BOOST_TEST(!std::filesystem::exists(made));
  auto agreed = recover;
  agreed.emplace_back("--yes");
  const auto before = read_file(last / "data.mdb");
  auto said = offline(agreed);
  BOOST_TEST(said.find("The old nodes cannot join with their existing data") != std::string::npos,
             said);
  BOOST_TEST((read_file(last / "data.mdb") == before), "the old directory was changed");

  cluster.wipe(3);
  std::filesystem::rename(made, last);
  cluster.start(3);
  cluster.start(2);
  cluster.require_healthy({2, 3});
  BOOST_TEST((done(cluster.ask_at(3, {"export", "-"})) == events), "other events");
  // The one that was away comes back with what it had.
  std::filesystem::rename(old, cluster.data_directory(1));
  cluster.start(1);
  BOOST_TEST(eventually([&] {
    return cluster.has_said(1, "a different cluster with the same name")
           || cluster.has_said(3, "a different cluster with the same name")
           || cluster.has_said(2, "a different cluster with the same name");
  }));
  cluster.kill(1);
  cluster.wipe(1);
  cluster.start(1);
  cluster.require_healthy();
  writer.check_records();
}

BOOST_AUTO_TEST_CASE(nodes_that_share_a_folder_take_turns_without_errors) {
  const work_folder folder;
  real_cluster cluster;
  schedule_backups(cluster, folder / "backups", "every = 1s\nkeep = 2");
  std::filesystem::create_directory(folder / "backups");
  {
    // As a node does that writes a long backup.
    const auto lock = storage::data_directory::take(folder / "backups");
    cluster.start_all();
    done(cluster.ask({"season", "replay", bundled}));
    BOOST_TEST(times_logged(cluster, " new records: ") == 0u);
  }
  wait_for_backup(cluster, 7);
  check_no_failure_was_logged(cluster);
  for (int number = 1; number <= 7; ++number)
    BOOST_TEST(times_logged(cluster, "backup " + std::to_string(number) + " has ") == 1u, number);
}

BOOST_AUTO_TEST_CASE(a_restored_cluster_does_not_count_the_backups_of_the_old_one_as_its_own) {
  const work_folder folder;
  const auto backups = folder / "backups";
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  done(cluster.ask({"send", "team.create", "league=x.1", "name=A", "--id", "a"}));
  done(cluster.ask({"backup", backups}));
  cluster.stop(1);
  cluster.wipe(1);
  offline({"restore", backups, "--config", cluster.config_file()});
  schedule_backups(cluster, backups, "every = 24h");
  cluster.start(1);
  BOOST_TEST(eventually([&] { return cluster.has_said(1, "before it was restored"); }),
             cluster.log(1));
}
