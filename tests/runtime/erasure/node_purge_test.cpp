// Purging on a standalone node. cluster_purge_test.mjs covers clusters.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/clubs/teams.hpp"
#include "nodes/access/embedded_access.hpp"
#include "nodes/access/tenant_deletion.hpp"
#include "nodes/erasure/node_purge.hpp"
#include "tests/runtime/erasure/raw_traces.hpp"
#include "tests/support/actors/test_node.hpp"
#include "tests/support/small_disk.hpp"
#include "touchline/signing.hpp"

#include <future>

using namespace touchline;
using namespace touchline::nodes;
using namespace touchline::testing;

namespace {

namespace fs = std::filesystem;

const std::string player_name = "Wren Larkspur";

/// A node with a deleted league, whose player is still in its files.
class node_with_traces {
public:
  explicit node_with_traces(const fs::path& folder) : folder_{folder} {
    restart();
    create_team("gone", player_name);
    create_team("kept", "Bo Stays");
    BOOST_TEST_REQUIRE(delete_tenant(*access_, "gone").has_value());
    BOOST_TEST_REQUIRE(traces() != "");
  }

  void stop() { access_.reset(); }

  void restart() {
    stop();
    configuration config;
    config.data_directory = data();
    config.runtime = test_node::quick_options();
    access_ = embedded_access::start(config).value();
  }

  void create_team(const std::string& league, const std::string& player) {
    TeamCreate team;
    team.set_league(league);
    team.set_team("oak");
    team.set_name("Oak");
    team.add_squad()->set_name(player);
    actors::client client{access_->system(), access_->routes(), actors::system_clock()};
    BOOST_TEST_REQUIRE(client.ask(random_hex(8), team).ok());
  }

  fs::path data() const { return folder_ / "data"; }
  std::string traces() const { return files_with(folder_, player_name); }
  league_access& access() { return *access_; }

  uint64_t compactions() const {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): it only reads a counter.
    auto& store = const_cast<storage::store&>(access_->store());
    return dynamic_cast<storage::lmdb_store&>(store).compaction().statistics().runs;
  }

private:
  fs::path folder_;
  std::unique_ptr<embedded_access> access_;
};

} // namespace

BOOST_AUTO_TEST_CASE(callers_with_one_reason_share_a_purge_that_leaves_no_trace) {
  const temporary_folder folder;
  node_with_traces node{folder.path()};
  node.stop();
  for (const auto& copy : {folder.path() / "data.upgrade-check", node.data() / "restoring"}) {
    fs::create_directory(copy);
    fs::copy_file(node.data() / "data.mdb", copy / "data.mdb");
  }
  {
    storage::lmdb_options options;
    options.path = node.data();
    storage::write_batch abandoned;
    abandoned.put_staged("1", 3, player_name);
    BOOST_TEST_REQUIRE(
      storage::lmdb_store::open(options).value()->commit({&abandoned, 1}).has_value());
  }
  node.restart();

  const auto purge = [&node] { return purge_nodes(node.access(), {}, "one").has_value(); };
  auto other = std::async(std::launch::async, purge);
  BOOST_TEST(purge());
  BOOST_TEST(node.traces() == "");
  BOOST_TEST(other.get());
  BOOST_TEST(purge());
  BOOST_TEST(node.compactions() == 1U);
  BOOST_TEST(files_with(folder.path(), "Bo Stays") == "data.mdb ");

  // Nothing has been written since the last cut.
  BOOST_TEST(purge_nodes(node.access(), {}).value().waiting_nodes.empty());
  BOOST_TEST(node.compactions() == 2U);
  node.restart();
  node.create_team("later", "Cy Comes");
  BOOST_TEST(node.compactions() == 0U);
}

BOOST_AUTO_TEST_CASE(a_node_that_was_stopped_halfway_purges_before_its_start_returns) {
  const temporary_folder folder;
  node_with_traces node{folder.path()};
  BOOST_TEST(purge_nodes(node.access(), [] { return true; }).error().code == UNAVAILABLE);
  node.stop();
  BOOST_TEST_WARN(node.traces() != "");
  node.restart();
  BOOST_TEST(node.traces() == "");
}

BOOST_AUTO_TEST_CASE(a_full_disk_fails_the_purge_until_there_is_room, *small_disk::needed()) {
  const small_disk disk{"64m"};
  node_with_traces node{disk.path()};
  std::ofstream{disk.path() / "filler"} << std::string(size_t{40} << 20, 'f');
  const auto failed = purge_nodes(node.access(), {}, "one");
  BOOST_TEST_REQUIRE(!failed);
  BOOST_TEST(failed.error().code == DISK_FULL);
  BOOST_TEST(failed.error().text.text().find("free at least") != std::string::npos);
  // The node still starts and serves, so that its data can be backed up.
  node.restart();
  node.create_team("later", "Cy Comes");
  disk.make_room();
  BOOST_TEST(purge_nodes(node.access(), {}, "one").has_value());
  BOOST_TEST(node.traces() == "");
}
