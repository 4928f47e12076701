// Nodes whose data directories come back with less than they had acknowledged, or are in use twice.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/placement.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/free_port.hpp"

#include <filesystem>
#include <fstream>
#include <optional>

using namespace touchline::testing;
namespace fs = std::filesystem;

namespace {

constexpr size_t some_commands = 20;

/// A copy of a node's directory, as a disk's image has it.
class disk_image {
public:
  disk_image(const real_cluster& cluster, uint32_t node)
    : directory_{cluster.data_directory(node)},
      image_{cluster.folder() / ("image-" + std::to_string(node))} {
    fs::remove_all(image_);
    fs::copy(directory_, image_, fs::copy_options::recursive);
  }

  void restore(const std::vector<std::string>& files = {}) const {
    if (files.empty()) {
      fs::remove_all(directory_);
      fs::copy(image_, directory_, fs::copy_options::recursive);
    }
    for (auto& file : files)
      fs::copy_file(fs::path{image_} / file, directory_ / file,
                    fs::copy_options::overwrite_existing);
  }

private:
  fs::path directory_;
  std::string image_;
};

std::string trouble_of(const real_cluster& cluster, uint32_t node) {
  auto found = cluster.nodes_now();
  for (auto& x : found["nodes"])
    if (x["node"] == node)
      return x.value("unhealthy", "");
  return {};
}

/// Nodes 2 and 3 acknowledge commands while node 1 is down, and lose power. Node 2 comes back from
/// an image of its running disk and goes on with node 1. Then node 3 returns.
struct cluster_in_conflict {
  real_cluster cluster;
  /// Acknowledged by nodes 2 and 3 after the image was made, and by nodes 1 and 2 after the cut.
  std::optional<recording_client> before_cut;
  std::optional<recording_client> after_cut;

  cluster_in_conflict() {
    cluster.start_all();
    BOOST_TEST(cluster.stop(1) == 0);
    cluster.require_healthy({2, 3});
    cluster.pause(2);
    const disk_image old{cluster, 2};
    cluster.resume(2);
    write(before_cut, "before");
    cluster.require_applied();
    cluster.kill(2);
    cluster.kill(3);
    old.restore();
    cluster.start(1);
    cluster.start(2);
    cluster.require_healthy({1, 2});
    write(after_cut, "after");
    cluster.start(3);
    for (uint32_t node : {1U, 2U, 3U})
      require_conflict_at(node);
  }

  void write(std::optional<recording_client>& client, const std::string& league) const {
    client.emplace(cluster, league);
    BOOST_TEST_REQUIRE(client->gets(some_commands), last_words(cluster, 3));
    client->stop();
  }

  void require_conflict_at(uint32_t node) const {
    const auto is_shown = [&] {
      auto found = cluster.nodes_now();
      for (auto& x : found["nodes"])
        for (auto& trouble : x["troubles"])
          if (x["node"] == node && trouble["kind"] == "conflict")
            return true;
      return false;
    };
    BOOST_TEST_REQUIRE(eventually(is_shown), last_words(cluster, 3));
  }

  uint32_t partition_of(const recording_client& client) const {
    return touchline::actors::partition_of(client.entity(), cluster_shape{}.partitions);
  }
};

void check_refused(const finished& x, const std::string& text) {
  BOOST_TEST(x.status == 1);
  BOOST_TEST(x.err.find(text) != std::string::npos, x.out << x.err);
}

} // namespace

BOOST_FIXTURE_TEST_CASE(commands_that_the_majority_lost_stop_their_partitions_and_can_be_recovered,
                        cluster_in_conflict) {
  BOOST_TEST(eventually([&] { return cluster.shows("node 3 has committed entries"); }));
  BOOST_TEST(eventually([&] { return cluster.shows("that nodes 1 and 2 lack"); }));
  BOOST_TEST(cluster.has_said(1, "is stopped because its replicas disagree"));
  BOOST_TEST(cluster.leader(partition_of(*before_cut)) == 0u);
  check_refused(cluster.ask({"audit"}), "until this conflict is resolved");
  // The majority remembers the conflict without the node that showed it.
  for (uint32_t node : {3U, 2U, 1U})
    cluster.stop(node);
  cluster.start(1);
  cluster.start(2);
  require_conflict_at(1);
  require_conflict_at(2);
  BOOST_TEST(cluster.leader(partition_of(*before_cut)) == 0u);
  cluster.stop(1);
  cluster.stop(2);

  const work_folder folder;
  const auto one = cluster.data_directory(1).string();
  const auto three = cluster.data_directory(3).string();
  const auto made = cluster.folder() / "made";
  check_refused(run(folder, {"audit", "--data-dir", one}), "until this conflict is resolved");
  check_refused(run(folder, {"recover", one, three, "--into", made, "--yes"}),
                "Nodes 1 and 3 disagree");
  const auto recovered = run(folder, {"recover", three, "--into", made, "--yes"});
  BOOST_TEST_REQUIRE(recovered.status == 0, recovered.err);
  for (uint32_t node : {1U, 2U, 3U})
    cluster.wipe(node);
  fs::rename(made, three);
  for (uint32_t node : {3U, 2U, 1U})
    cluster.start(node);
  cluster.require_healthy();
  before_cut->check_records();
  BOOST_TEST(cluster.ask({"audit"}).status == 0);
}

BOOST_FIXTURE_TEST_CASE(a_conflict_ends_when_an_operator_accepts_the_loss, cluster_in_conflict) {
  BOOST_TEST(!fs::exists(cluster.data_directory(3) / "aside"));
  cluster.stop(1);
  cluster.start(1, {"--accept-loss"});
  BOOST_TEST_REQUIRE(
    eventually([&] { return fs::exists(cluster.data_directory(3) / "aside" / "data.mdb"); }),
    last_words(cluster, 3));
  cluster.require_applied();
  after_cut->check_records();
  BOOST_TEST((recording_client{cluster, "later"}.gets(some_commands)));
  BOOST_TEST(eventually([&] { return !cluster.shows("conflict"); }));
  BOOST_TEST(cluster.ask({"audit"}).status == 0);
  // What was given up can still be read.
  const auto aside = run(
    work_folder{}, {"export", "-", "--data-dir", (cluster.data_directory(3) / "aside").string()});
  BOOST_TEST(aside.out.find(before_cut->entity()) != std::string::npos, aside.err);
}

BOOST_FIXTURE_TEST_CASE(an_old_image_of_a_disk_votes_for_nobody_and_gets_everything_anew,
                        used_cluster) {
  BOOST_TEST(cluster.stop(2) == 0);
  const disk_image old{cluster, 2};
  cluster.start(2);
  cluster.require_healthy();
  BOOST_TEST(cluster.stop(1) == 0);
  // Nodes 2 and 3 acknowledge what node 1 does not have.
  BOOST_TEST_REQUIRE(writer.gets(some_commands), last_words(cluster, 3));
  BOOST_TEST(cluster.stop(2) == 0);
  cluster.stop(3);
  old.restore();
  cluster.start(1);
  cluster.start(2);
  BOOST_TEST(
    eventually([&] { return cluster.has_said(2, "the data directory has been rolled back"); }),
    last_words(cluster, 3));
  BOOST_TEST(trouble_of(cluster, 2).find("has been rolled back") != std::string::npos);
  for (uint32_t partition = 0; partition < 4; ++partition)
    BOOST_TEST(cluster.leader(partition) == 0u);
  cluster.start(3);
  cluster.require_applied();
  BOOST_TEST(fs::exists(cluster.data_directory(2) / "aside" / "data.mdb"));
  writer.ends_sound(2 * some_commands);
}

BOOST_FIXTURE_TEST_CASE(an_image_of_a_node_at_work_is_recognised_as_well, used_cluster) {
  // As a file system or a virtual machine makes one: of one moment, and nobody ends for it.
  cluster.pause(2);
  const disk_image old{cluster, 2};
  cluster.resume(2);
  cluster.require_healthy();
  BOOST_TEST_REQUIRE(writer.gets(some_commands), last_words(cluster, 3));
  // Once a second the others hear how far the node has come, and nothing shows that they have.
  std::this_thread::sleep_for(std::chrono::milliseconds{2'500});
  cluster.kill(2);
  old.restore();
  cluster.start(2);
  BOOST_TEST(
    eventually([&] { return cluster.has_said(2, "the data directory has been rolled back"); }),
    last_words(cluster, 3));
  cluster.require_applied();
  BOOST_TEST(fs::exists(cluster.data_directory(2) / "aside" / "data.mdb"));
  writer.ends_sound(some_commands);
}

BOOST_FIXTURE_TEST_CASE(all_nodes_go_on_from_copies_of_one_moment, used_cluster) {
  writer.stop();
  std::vector<disk_image> images;
  for (uint32_t node : {1U, 2U, 3U})
    cluster.stop(node);
  for (uint32_t node : {1U, 2U, 3U})
    images.emplace_back(cluster, node);
  cluster.start_all();
  cluster.require_healthy();
  for (uint32_t node : {1U, 2U, 3U})
    cluster.stop(node);
  for (auto& image : images)
    image.restore();
  cluster.start_all();
  cluster.require_healthy();
  writer.check_records();
  BOOST_TEST((recording_client{cluster, "later"}.gets(some_commands)));
}

BOOST_FIXTURE_TEST_CASE(nobody_votes_for_images_of_different_ages_until_an_operator_accepts_them,
                        used_cluster) {
  writer.stop();
  std::vector<disk_image> images;
  for (uint32_t node : {1U, 2U, 3U}) {
    BOOST_TEST(cluster.stop(node) == 0);
    images.emplace_back(cluster, node);
    cluster.start(node);
    cluster.require_healthy();
  }
  for (uint32_t node : {1U, 2U, 3U})
    cluster.stop(node);
  for (auto& image : images)
    image.restore();
  for (uint32_t node : {1U, 2U, 3U})
    cluster.start(node);
  BOOST_TEST(eventually([&] {
               return cluster.has_said(1, "has been rolled back")
                      && cluster.has_said(2, "has been rolled back");
             }),
             last_words(cluster, 3));
  for (const auto* way_on : {"touchline recover", "--accept-loss"}) {
    BOOST_TEST(cluster.has_said(1, way_on));
    // The node that answers may learn of it later than node 1 logs it.
    BOOST_TEST(
      eventually([&] { return trouble_of(cluster, 1).find(way_on) != std::string::npos; }));
  }
  for (uint32_t node : {1U, 2U, 3U})
    cluster.stop(node);
  for (uint32_t node : {1U, 2U, 3U})
    cluster.start(node, {"--accept-loss"});
  cluster.require_healthy();
  writer.check_records();
  BOOST_TEST((recording_client{cluster, "later"}.gets(some_commands)));
}

BOOST_FIXTURE_TEST_CASE(a_journal_of_another_moment_or_a_damaged_file_is_replaced_from_the_others,
                        used_cluster) {
  cluster.kill(2);
  const disk_image old{cluster, 2};
  cluster.start(2);
  cluster.require_healthy();
  BOOST_TEST_REQUIRE(writer.gets(some_commands));
  cluster.kill(2);
  old.restore({"journal"});
  cluster.start(2);
  cluster.require_healthy();
  BOOST_TEST(cluster.has_said(2, "is older than its data.mdb"), last_words(cluster, 3));
  cluster.kill(3);
  std::ofstream{cluster.data_directory(3) / "data.mdb"} << "not a data file";
  cluster.start(3);
  cluster.require_healthy();
  BOOST_TEST(fs::exists(cluster.data_directory(3) / "aside" / "data.mdb"));
  cluster.kill(1);
  fs::remove(cluster.data_directory(1) / "data.mdb");
  cluster.start(1);
  cluster.require_applied();
  writer.ends_sound(2 * some_commands);
}

BOOST_FIXTURE_TEST_CASE(a_replica_that_holds_something_else_than_the_majority_gets_everything_anew,
                        used_cluster) {
  BOOST_TEST(cluster.stop(2) == 0);
  {
    touchline::storage::lmdb_options options;
    options.path = cluster.data_directory(2);
    auto store = touchline::storage::lmdb_store::open(options);
    BOOST_TEST_REQUIRE(store.has_value());
    touchline::storage::write_batch batch;
    batch.put_snapshot("team/of/nobody", 7, "that the others do not have");
    BOOST_TEST_REQUIRE((*store)->commit({&batch, 1}).has_value());
  }
  cluster.start(2);
  BOOST_TEST(eventually([&] { return cluster.has_said(2, "data differs from that of node"); }),
             last_words(cluster, 3));
  BOOST_TEST(eventually([&] { return fs::exists(cluster.data_directory(2) / "aside"); }),
             last_words(cluster, 3));
  cluster.require_applied();
  writer.ends_sound(some_commands);
}

BOOST_FIXTURE_TEST_CASE(of_two_that_claim_to_be_the_same_node_one_is_turned_away, used_cluster) {
  BOOST_TEST(cluster.stop(3) == 0);
  const work_folder folder;
  const auto copy = folder / "copy";
  fs::copy(cluster.data_directory(3), copy, fs::copy_options::recursive);
  cluster.start(3);
  cluster.require_healthy();
  // The same node on another port, with the copy.
  auto config = read_file(cluster.config_file());
  auto replace = [&config](const std::string& what, const std::string& by) {
    config.replace(config.find(what), what.size(), by);
  };
  replace(cluster.data_directory(3).string(), copy);
  replace("port = " + std::to_string(cluster.port(3)), "port = " + std::to_string(free_port()));
  write_file(folder / "twin.conf", config);
  const process twin{folder, {program, "node", "--config", folder / "twin.conf", "--id", "3"}};
  auto twin_says = [&](const std::string& text) {
    return (read_file(folder / "stdout") + read_file(folder / "stderr")).find(text)
           != std::string::npos;
  };
  BOOST_TEST(eventually([&] { return cluster.has_said(3, "a duplicate of this node is running"); }),
             last_words(cluster, 3));
  BOOST_TEST(eventually([&] { return twin_says("rejected this node"); }),
             read_file(folder / "stderr"));
  BOOST_TEST(
    eventually([&] { return cluster.shows("twin: two processes are running as node 3"); }));
  BOOST_TEST_REQUIRE(writer.gets(some_commands), last_words(cluster, 3));
  writer.ends_sound(2 * some_commands);
}
