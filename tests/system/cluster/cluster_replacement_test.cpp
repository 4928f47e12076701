// A member after another loses everything and comes back empty, while the cluster has as much to do
// as it can: each of the three once, or TOUCHLINE_ROUNDS times in all.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/recording_client.hpp"

#include "actors/runtime/client.hpp"
#include "messages/league/clubs/teams.hpp"
#include "nodes/access/connect_access.hpp"

#include <cstdlib>
#include <thread>

using namespace touchline;
using namespace touchline::testing;

namespace {

/// Sends without waiting for answers, as many commands as may be under way, to teams in all
/// partitions.
class full_load {
public:
  explicit full_load(const real_cluster& cluster) : thread_{[this, &cluster] { run(cluster); }} {}
  full_load(const full_load&) = delete;
  full_load& operator=(const full_load&) = delete;
  ~full_load() {
    stopping_ = true;
    thread_.join();
  }

  size_t acknowledged() const { return acknowledged_; }

private:
  void run(const real_cluster& cluster) {
    constexpr int leagues = 32;
    auto access = nodes::connect_access(cluster.connection(), {});
    // Assertions are not thread safe. The test fails because nothing is acknowledged.
    if (!access)
      return;
    actors::client client{(*access)->system(), (*access)->routes(), actors::system_clock()};
    auto league_of = [](int i) { return "busy-" + std::to_string(i); };
    for (int i = 0; i < leagues; ++i) {
      TeamCreate team;
      team.set_league(league_of(i));
      team.set_team("rovers");
      team.set_name("Rovers");
      client.ask("busy-create-" + std::to_string(i), team);
    }
    for (int i = 0; !stopping_; ++i) {
      TeamUpdate update;
      update.set_league(league_of(i % leagues));
      update.set_team("rovers");
      update.set_stadium("Ground " + std::to_string(i));
      client.post("busy-" + std::to_string(i), std::move(update),
                  [this](const answer& x) { acknowledged_ += x.ok() ? 1 : 0; });
    }
    client.abandon();
  }

  std::atomic<bool> stopping_ = false;
  std::atomic<size_t> acknowledged_ = 0;
  std::thread thread_;
};

/// How often a node has begun to copy the content of a partition.
size_t copies(const real_cluster& cluster, uint32_t node) {
  const std::string said = "fetching a snapshot";
  auto log = cluster.log(node);
  size_t out = 0;
  for (auto at = log.find(said); at != std::string::npos; at = log.find(said, at + 1))
    ++out;
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_season_is_imported_to_its_end_although_the_cluster_never_rests) {
  real_cluster cluster;
  cluster.start_all();
  const full_load load{cluster};
  const auto played = cluster.ask({"season", "replay", project_file("data/2022-23/en.1.json")});
  const work_folder alone;
  const auto expected = run(alone, {"season", "replay", project_file("data/2022-23/en.1.json"),
                                    "--data-dir", alone / "data"});
  BOOST_TEST(played.status == 0, played.err);
  BOOST_TEST(played.out == expected.out);
  BOOST_TEST(load.acknowledged() > 0U);
}

BOOST_AUTO_TEST_CASE(members_are_replaced_one_after_another_under_full_load) {
  const auto* wanted = std::getenv("TOUCHLINE_ROUNDS"); // NOLINT(concurrency-mt-unsafe): no threads
  const auto rounds = wanted != nullptr ? std::stoul(wanted) : 3;
  constexpr size_t some_commands = 20;
  // What is copied grows with every second.
  cluster_shape shape;
  shape.partitions = 2;
  // The last rounds copy hundreds of megabytes. On a slow disk the log moves on meanwhile, and the
  // copy has to be repeated.
  shape.recovery_timeout = std::chrono::minutes{5};
  real_cluster cluster{shape};
  cluster.start_all();
  recording_client writer{cluster, "probe"};
  BOOST_TEST_REQUIRE(writer.gets(some_commands));
  {
    full_load load{cluster};
    // Longer than the logs last.
    constexpr size_t many = 20'000;
    BOOST_TEST_REQUIRE(eventually([&] { return load.acknowledged() > many; }));
    for (uint32_t round = 0; round < rounds; ++round) {
      auto node = round % 3 + 1;
      cluster.kill(node);
      cluster.wipe(node);
      auto before = load.acknowledged();
      BOOST_TEST(eventually([&] { return load.acknowledged() > before + 1'000; }),
                 last_words(cluster, 3));
      cluster.start(node);
      cluster.require_healthy();
      BOOST_TEST_MESSAGE("round " << round + 1 << ": " << load.acknowledged() << " commands, node "
                                  << node << " has copied " << copies(cluster, node)
                                  << " partitions so far");
    }
  }
  cluster.require_applied();
  writer.ends_sound(some_commands);
  for (uint32_t node = 1; node <= cluster.nodes(); ++node)
    BOOST_TEST(!cluster.has_said(node, "data differs from"), last_words(cluster, 3));
}
