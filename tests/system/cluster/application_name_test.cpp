// The league and the bank reject each other's data directories, nodes and programs.
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/membership/directory_rows.hpp"
#include "nodes/cluster/peers/wire_version.hpp"
#include "nodes/telemetry/program_version.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/paths.hpp"

using namespace touchline;
using namespace touchline::testing;

namespace {

const std::string bank = std::string{touchline::paths::build} + "/bank";

/// What a program says about a directory or a node of `owner`.
std::string belongs_to(const std::string& owner) {
  return "belongs to the application \"" + owner + "\", but this program is \""
         + (owner == "bank" ? "touchline" : "bank") + '"';
}

/// What a node logs when a peer of `caller` connects.
std::string called_by(const std::string& caller) {
  return "belongs to the application \"" + caller + "\", but this node belongs to \""
         + (caller == "bank" ? "touchline" : "bank") + '"';
}

void check_rejected(const std::vector<std::string>& command, const std::string& owner) {
  const work_folder output;
  const auto x = process{output, command}.wait();
  // After status 2, a service manager does not restart a node.
  BOOST_TEST(x.status == (command[1] == "node" ? 2 : 1), command[1] << ": " << x.err);
  BOOST_TEST(x.err.find(belongs_to(owner)) != std::string::npos, command[1] << ": " << x.err);
}

std::unique_ptr<storage::lmdb_store> open_any(const std::filesystem::path& directory) {
  storage::lmdb_options options;
  options.path = directory;
  return storage::lmdb_store::open(options).value();
}

} // namespace

BOOST_AUTO_TEST_CASE(a_data_directory_is_rejected_and_left_unchanged) {
  for (const auto& [own, other] : {std::pair{program, bank}, std::pair{bank, program}}) {
    const auto owner = std::filesystem::path{own}.filename().string();
    real_cluster cluster{{.nodes = 1, .replicas = 1}};
    cluster.start(1, {}, own);
    BOOST_TEST_REQUIRE(eventually([&] {
      const work_folder output;
      const auto x = process{output, {own, "partitions", "--connect", cluster.address(1)}}.wait();
      return x.status == 0;
    }));
    // This leaves records in the journal, which opening the directory would replay.
    cluster.kill(1);
    const auto directory = cluster.data_directory(1);
    const auto content
      = [&] { return read_file(directory / "data.mdb") + read_file(directory / "journal"); };
    const auto before = content();

    check_rejected({other, "node", "--config", cluster.config_file(), "--id", "1"}, owner);
    check_rejected({other, "history", "identity/ann", "--data-dir", directory}, owner);
    check_rejected({other, "account", "show", "ann", "--data-dir", directory}, owner);
    check_rejected({other, "upgrade", "check", "--data-dir", directory}, owner);
    if (other == program)
      check_rejected({other, "run", "--fresh", "--config",
                      std::string{touchline::paths::source} + "/config/default.conf", "--data-dir",
                      directory},
                     owner);
    BOOST_TEST((content() == before));
    BOOST_TEST(open_any(directory)->meta(cluster::application_row)->value_or("") == owner);
  }
}

BOOST_AUTO_TEST_CASE(a_data_directory_without_a_name_belongs_to_touchline) {
  const work_folder folder;
  const auto directory = folder / "data";
  storage::write_batch batch;
  batch.put_meta(cluster::partitions_row, "2");
  BOOST_TEST_REQUIRE(open_any(directory)->commit({&batch, 1}).has_value());

  check_rejected({bank, "account", "create", "ann", "--role", "viewer", "--data-dir", directory},
                 "touchline");
  const auto x
    = run(folder, {"account", "create", "ann", "--role", "viewer", "--data-dir", directory});
  BOOST_TEST(x.status == 0, x.err);
  BOOST_TEST(open_any(directory)->meta(cluster::application_row)->value_or("") == "touchline");
}

BOOST_FIXTURE_TEST_CASE(nodes_and_programs_are_rejected_and_both_sides_say_why, used_cluster) {
  check_rejected({bank, "nodes", "--connect", cluster.addresses()}, "touchline");
  check_rejected({bank, "shell", "--connect", cluster.addresses()}, "touchline");
  BOOST_TEST(eventually([&] { return cluster.has_said(1, called_by("bank")); }));

  // Node 2 calls node 1, and node 3 calls node 2.
  BOOST_TEST(cluster.stop(2) == 0);
  cluster.wipe(2);
  cluster.start(2, {}, bank);
  BOOST_TEST(eventually([&] {
               return cluster.has_said(2, belongs_to("touchline"))
                      && cluster.has_said(1, "node 2 was rejected: it " + called_by("bank"))
                      && cluster.has_said(3, belongs_to("bank"))
                      && cluster.has_said(2, "node 3 was rejected: it " + called_by("touchline"));
             }),
             last_words(cluster, 3));
  check_rejected({program, "nodes", "--connect", cluster.address(2)}, "bank");
  const auto past_it = run(
    cluster.folder(), {"partitions", "--connect", cluster.address(2) + ',' + cluster.address(1)});
  BOOST_TEST(past_it.status == 0, past_it.err);

  BOOST_TEST(cluster.stop(2) == 0);
  BOOST_TEST(open_any(cluster.data_directory(2))->groups()->empty());
  writer.ends_sound(5);
}

BOOST_AUTO_TEST_CASE(a_peer_without_a_name_is_touchline_which_sends_none) {
  BOOST_TEST(cluster::parse_wire_version("0.2.0").application == "touchline");
  BOOST_TEST(cluster::own_wire_version() == nodes::program_version());
  const auto named = cluster::parse_wire_version("1.4.2-rc.1 bank");
  BOOST_TEST(named.version == "1.4.2-rc.1");
  BOOST_TEST(named.application == "bank");
}
