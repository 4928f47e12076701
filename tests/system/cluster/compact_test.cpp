// `compact` and `upgrade finish` on stopped directories, a standalone server and a cluster, and
// what a server frees without being asked.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/placement.hpp"
#include "storage/lmdb/lmdb_store.hpp"
#include "tests/support/cluster/recording_client.hpp"
#include "tests/support/free_port.hpp"

#include <set>

using namespace touchline::testing;
using nlohmann::json;

namespace {

namespace storage = touchline::storage;
using command_words = std::vector<std::string>;

bool mentions(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

/// A standalone data directory.
struct own_directory {
  work_folder folder;
  std::string data = folder.path().string();

  /// Fills it with the data of a release.
  void unpack(const std::string& archive, const std::string& below = {}) {
    const command_words tar{"/bin/tar", "-xJf", project_file("tests/data/stored/" + archive),
                            "-C",       data,   "--strip-components=1"};
    BOOST_TEST_REQUIRE(process(work_folder{}, tar).wait().status == 0);
    data += below;
  }

  finished operator()(command_words words) const {
    words.insert(words.end(), {"--data-dir", data});
    return run(work_folder{}, std::move(words));
  }

  std::string out(command_words words) const {
    const auto ended = (*this)(std::move(words));
    BOOST_TEST_REQUIRE(ended.status == 0, ended.err);
    return ended.out;
  }

  std::string events() const {
    const work_folder target;
    out({"export", target / "events.jsonl"});
    return read_file(target / "events.jsonl");
  }

  uint64_t bytes() const { return std::filesystem::file_size(data + "/data.mdb"); }

  std::unique_ptr<storage::lmdb_store> open() const {
    storage::lmdb_options options;
    options.path = data;
    auto store = storage::lmdb_store::open(options);
    if (!store)
      BOOST_FAIL(store.error().text);
    return std::move(*store);
  }

  bool has_format(uint64_t format) const {
    const auto transaction = open()->statistics().value().last_transaction;
    return mentions(read_file(data + "/data.mdb"), storage::encode_seal({format, transaction}));
  }
};

struct own_server {
  explicit own_server(const own_directory& directory)
    : front{output,
            {program, "front", "--config", write_settings(), "--data-dir", directory.data,
             "--listen", "127.0.0.1:" + std::to_string(free_port())}} {
    BOOST_TEST_REQUIRE(eventually([this] { return has_said("serving http"); }));
  }

  std::string write_settings() const {
    write_file(output / "server.conf", "touchline {\n archive {\n after = 1s\n }\n}\n");
    return output / "server.conf";
  }

  bool has_said(const std::string& text) const { return mentions(front.error_so_far(), text); }

  /// Returns its log.
  std::string stop() {
    front.send(SIGTERM);
    return front.wait().err;
  }

  work_folder output;
  process front;
};

} // namespace

BOOST_AUTO_TEST_CASE(a_stopped_directory_keeps_its_format_until_the_upgrade_is_finished) {
  own_directory old;
  old.unpack("29d063c-one.tar.xz");
  const auto events = old.events();
  const auto bytes_at_first = old.bytes();
  BOOST_TEST(mentions(old.out({"compact"}), "touchline upgrade finish"));
  BOOST_TEST(old.bytes() < bytes_at_first);
  BOOST_TEST(old.has_format(storage::plain_format));

  BOOST_TEST(mentions(old.out({"upgrade", "finish"}), "The upgrade is finished."));
  BOOST_TEST(old.has_format(storage::store_format));
  const auto bytes_before = old.bytes();
  const auto report = json::parse(old.out({"compact", "--format", "json"}));
  BOOST_TEST(report["archived"] == true);
  BOOST_TEST(report["nodes"][0]["bytes_before"] >= bytes_before);
  BOOST_TEST(report["nodes"][0]["bytes_after"] <= old.bytes());
  BOOST_TEST(old.bytes() < bytes_before);
  BOOST_TEST(old.open()->statistics().value().records == 0U);
  BOOST_TEST((old.events() == events));
}

BOOST_AUTO_TEST_CASE(a_server_says_how_to_finish_the_upgrade_and_compacts_when_asked) {
  own_directory old;
  old.unpack("2c41290-office.tar.xz", "/data");
  BOOST_TEST(mentions(own_server{old}.stop(), "touchline upgrade finish --data-dir " + old.data));
  BOOST_TEST(old.has_format(storage::plain_format));

  own_server server{old};
  old.out({"upgrade", "finish"});
  const auto bytes_before = old.bytes();
  BOOST_TEST(mentions(old.out({"shell", "-c", "compact"}), "Data file of node 1: "));
  BOOST_TEST(old.bytes() < bytes_before);
  BOOST_TEST(mentions(old.out({"compact"}), "Data file of node 1: "));
  const auto audit = old.out({"history", "audit/cluster"});
  for (const auto* action : {"finish upgrade", "archive all records", "compact the data files"})
    BOOST_TEST(mentions(audit, action), action);
  server.stop();
  BOOST_TEST(old.open()->statistics().value().archived_blocks > 0U);
  BOOST_TEST(mentions(old.out({"audit"}), "Everything adds up."));
  BOOST_TEST(!mentions(own_server{old}.stop(), "upgrade finish"));
}

BOOST_AUTO_TEST_CASE(neither_command_creates_a_directory) {
  own_directory none;
  none.data += "/misspelt";
  for (const auto& words : {command_words{"compact"}, command_words{"upgrade", "finish"}})
    BOOST_TEST(mentions(none(words).err, "There is no data in"));
  BOOST_TEST(!std::filesystem::exists(none.data));
}

BOOST_AUTO_TEST_CASE(a_large_simulation_leaves_a_small_store_at_any_pace) {
  for (const auto* option : {"--seed=1", "--pace=200"}) {
    BOOST_TEST_INFO_SCOPE(option);
    const own_directory simulated;
    simulated.out({"season", "simulate", "--pyramid", project_file("config/england.conf"), option});
    const auto facts = simulated.open()->statistics().value();
    BOOST_TEST(facts.records == 0U);
    BOOST_TEST(facts.log_bytes < 2U << 20);
    BOOST_TEST(simulated.bytes() < 5U << 20);
  }
}

BOOST_AUTO_TEST_CASE(an_idle_server_cuts_its_log_and_shrinks_its_file) {
  const own_directory served;
  own_server server{served};
  served.out(
    {"season", "simulate", "--pyramid", project_file("config/england.conf"), "--seed", "1"});
  BOOST_TEST_REQUIRE(eventually([&] { return server.has_said("compacted the data file"); }));
  BOOST_TEST(served.bytes() < 8U << 20);
  BOOST_TEST(mentions(served.out({"shell", "-c", "metrics *compact*"}), "compactions_total"));
  server.stop();
  BOOST_TEST(served.open()->statistics().value().log_bytes < 2U << 20);
}

BOOST_AUTO_TEST_CASE(a_cluster_is_compacted_under_load_and_its_replicas_still_agree) {
  constexpr uint32_t partitions = 4;
  real_cluster cluster{{.partitions = partitions, .node_lines = "archive {\n after = 60min\n }"}};
  cluster.start_all();
  BOOST_TEST_REQUIRE(cluster.ask({"season", "simulate", "--teams", "12"}).status == 0);
  recording_client writer{cluster, "probe"};
  BOOST_TEST_REQUIRE(writer.gets(50));
  const auto report = cluster.ask_json({"compact"});
  writer.ends_sound(50);
  BOOST_TEST_REQUIRE(report["nodes"].size() == 3U, last_words(cluster, 3));
  for (const auto& node : report["nodes"])
    BOOST_TEST(node["error"] == "");
  cluster.require_applied();
  cluster.kill(3);
  const auto partly = cluster.ask_at(1, {"compact"});
  BOOST_TEST(partly.status == 1);
  BOOST_TEST(mentions(partly.err, "Node 3: The node did not respond"), partly.err);
  own_directory stopped;
  stopped.data = cluster.data_directory(3).string();
  BOOST_TEST(mentions(stopped.out({"compact"}), "Data file of node 3: "));
  cluster.start(3);
  cluster.require_applied();

  for (uint32_t node = 1; node <= 3; ++node)
    cluster.kill(node);
  std::set<std::vector<uint64_t>> sums;
  for (uint32_t node = 1; node <= 3; ++node) {
    storage::lmdb_options options;
    options.path = cluster.data_directory(node);
    options.groups = partitions;
    options.group_of = [](std::string_view address) {
      return size_t{touchline::actors::partition_of(address, partitions)};
    };
    const auto store = storage::lmdb_store::open(options).value();
    BOOST_TEST(store->statistics().value().archived_blocks > 0U);
    sums.insert(
      {store->content_sum(0), store->content_sum(1), store->content_sum(2), store->content_sum(3)});
  }
  BOOST_TEST(sums.size() == 1U);
}
