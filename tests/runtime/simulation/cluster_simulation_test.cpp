// Whole clusters on a simulated network, simulated disks and a virtual clock: by seed, where
// everything is drawn, and as scenarios. `touchline simulate-cluster` runs more seeds.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/simulation/simulation_run.hpp"
#include "server/simulation/league_workload.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace {

using namespace touchline;
using namespace touchline::simulated;
using namespace touchline::server;

/// Three nodes, and clients that play a league on them.
struct played_cluster {
  explicit played_cluster(const cluster_options& options = {},
                          const workload_options& work = unhurried())
    : cluster{options},
      league{cluster, work} {
    spdlog::set_level(spdlog::level::off);
    BOOST_TEST_REQUIRE(cluster.run_until([this] { return leader() != 0; }, 10 * second));
    league.begin();
  }

  /// Clients that are at work while things happen.
  static workload_options unhurried() {
    workload_options result;
    result.window = 3;
    result.pause_us = second;
    return result;
  }

  uint32_t leader(uint32_t partition = 0) const { return cluster.leader_of(partition); }

  void play_until_done() {
    BOOST_TEST(cluster.run_until([this] { return league.done(); }, 300 * second));
  }

  size_t acknowledged() const {
    return static_cast<size_t>(std::ranges::count_if(
      league.commands(), [](auto& x) { return x.second.acknowledged.has_value(); }));
  }

  /// Whatever happened: in the end all is well.
  void finish() {
    cluster.network().mend_all();
    cluster.network().set_quality({});
    for (uint32_t i = 1; i <= cluster.nodes(); ++i)
      if (!cluster.is_up(i))
        cluster.start(i);
    mend_and_check(cluster, league);
    for (auto& problem : cluster.problems())
      BOOST_ERROR(problem);
  }

  simulated_cluster cluster;
  league_workload league;
};

/// Short logs and small pieces: who was away gets the content.
cluster_options with_short_logs() {
  cluster_options result;
  result.replica.max_log_entries = 4;
  result.replica.trailing_entries = 1;
  result.replica.piece_bytes = 200;
  return result;
}

// Under a sanitizer, running every seed can exceed the test's time limit.
#ifdef TOUCHLINE_SANITIZED
constexpr uint64_t seed_step = 10;
#else
constexpr uint64_t seed_step = 1;
#endif

void run_seeds(uint64_t first, uint64_t last, uint32_t nodes) {
  spdlog::set_level(spdlog::level::off);
  for (auto seed = first; seed <= last; seed += seed_step)
    for (auto& problem : run_seed(league_scenario(), seed, nodes).problems)
      BOOST_ERROR("touchline simulate-cluster --nodes " << nodes << " --seeds 1 --first-seed "
                                                        << seed << ": " << problem);
}

} // namespace

// -- seeds, in tests of their own -----------------------------------------------------------------

BOOST_AUTO_TEST_SUITE(seeds, *boost::unit_test::disabled())

BOOST_AUTO_TEST_CASE(three_nodes_1) {
  run_seeds(1, 60, 3);
}

BOOST_AUTO_TEST_CASE(three_nodes_2) {
  run_seeds(61, 120, 3);
}

BOOST_AUTO_TEST_CASE(three_nodes_3) {
  run_seeds(121, 180, 3);
}

BOOST_AUTO_TEST_CASE(five_nodes) {
  run_seeds(1, 40, 5);
}

BOOST_AUTO_TEST_SUITE_END()

// -- scenarios ------------------------------------------------------------------------------------

BOOST_AUTO_TEST_CASE(the_same_seed_gives_the_same_run) {
  spdlog::set_level(spdlog::level::off);
  auto first = run_seed(league_scenario(), 42, 3);
  auto again = run_seed(league_scenario(), 42, 3);
  BOOST_TEST(first.trace == again.trace);
  BOOST_TEST(first.messages == again.messages);
  BOOST_TEST(first.trace != run_seed(league_scenario(), 43, 3).trace);
}

BOOST_AUTO_TEST_CASE(a_league_is_played_when_nothing_happens) {
  played_cluster x;
  x.play_until_done();
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_leader_that_ends_between_commit_and_answer_takes_no_command_along) {
  played_cluster x;
  for (int round = 0; round < 6; ++round) {
    auto leader = x.leader(static_cast<uint32_t>(round) % x.cluster.partitions());
    x.cluster.network().cut(leader, outside);
    x.cluster.run_for(400 * millisecond);
    x.cluster.crash(leader, 1'000);
    x.cluster.network().mend_all();
    x.cluster.run_for(2 * second);
    x.cluster.start(leader);
    x.cluster.run_for(second);
  }
  x.finish();
}

BOOST_AUTO_TEST_CASE(an_old_leader_that_was_cut_off_drops_what_it_could_not_commit) {
  played_cluster x;
  for (uint32_t round = 0; round < 4; ++round) {
    // Clients still reach it, and leave commands there.
    x.cluster.isolate({x.leader(round % x.cluster.partitions())});
    x.cluster.run_for(3 * second);
    x.cluster.network().mend_all();
    x.cluster.run_for(second);
  }
  x.finish();
}

BOOST_AUTO_TEST_CASE(an_old_leader_refuses_nothing_by_a_state_of_the_past) {
  // In each of these a result meets a leader that has not heard of its season, or of its successor.
  for (const uint64_t seed : {15'986U, 21'778U, 31'616U, 36'991U})
    run_seeds(seed, seed, 3);
}

BOOST_AUTO_TEST_CASE(a_duplicate_that_is_no_member_does_not_make_the_real_node_look_unhealthy) {
  // The duplicate starts from an image of a new disk, taken before every group had admitted it.
  run_seeds(9'432, 9'432, 3);
}

BOOST_AUTO_TEST_CASE(a_majority_that_is_not_there_acknowledges_nothing) {
  played_cluster x;
  x.cluster.run_for(300 * millisecond);
  x.cluster.crash(1);
  x.cluster.crash(2);
  x.cluster.run_for(second);
  auto before = x.acknowledged();
  x.cluster.run_for(10 * second);
  BOOST_TEST(x.acknowledged() == before);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_follower_that_was_away_until_the_log_was_cut_gets_the_content) {
  played_cluster x{with_short_logs()};
  x.cluster.crash(3);
  x.play_until_done();
  // Nothing that it lacks is in the logs of the others any more.
  auto first = x.cluster.node(1).disk().log_bounds(cluster::group_of(0)).value();
  auto last = x.cluster.node(3).disk().log_bounds(cluster::group_of(0)).value();
  BOOST_TEST_REQUIRE((first && last));
  BOOST_TEST(first->first > last->last + 1);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_follower_copies_the_content_once_however_much_comes_meanwhile) {
  auto options = with_short_logs();
  options.balanced = false;
  workload_options work;
  work.teams = 10;
  work.window = 2;
  work.pause_us = 100 * millisecond;
  played_cluster x{options, work};
  std::vector<uint32_t> leaders;
  for (uint32_t i = 0; i < x.cluster.partitions(); ++i)
    leaders.push_back(x.leader(i));
  uint32_t away = 1;
  while (std::ranges::find(leaders, away) != leaders.end() && away < 3)
    ++away;
  x.cluster.crash(away);
  x.cluster.run_for(10 * second);
  // Pieces take longer than the log lasts.
  link_quality slow;
  slow.min_delay_us = slow.max_delay_us = 40 * millisecond;
  x.cluster.network().set_quality(slow);
  auto applied_before = x.acknowledged();
  x.cluster.start(away);
  x.cluster.run_for(30 * second);
  BOOST_TEST(x.acknowledged() > applied_before + 50);
  uint32_t copied = 0;
  for (uint32_t i = 0; i < x.cluster.partitions(); ++i)
    if (x.leader(i) == leaders[i]) {
      copied += x.cluster.node(away).copies(i);
      BOOST_TEST(x.cluster.node(away).copies(i) <= 1u);
    }
  BOOST_TEST(copied > 0u);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_follower_that_hears_nothing_costs_the_leader_a_bounded_log) {
  auto options = with_short_logs();
  options.replica.max_kept_entries = 6;
  played_cluster x{options};
  auto leader = x.leader();
  // It stays connected: what it says arrives.
  x.cluster.network().cut(leader, leader % 3 + 1);
  auto most = uint64_t{0};
  auto last = uint64_t{0};
  BOOST_TEST(x.cluster.run_until(
    [&] {
      auto log = x.cluster.node(leader).disk().log_bounds(cluster::group_of(0)).value();
      most = std::max(most, log ? log->last - log->first + 1 : 0);
      last = std::max(last, log ? log->last : 0);
      return x.league.done();
    },
    300 * second));
  BOOST_TEST(last > 20u);
  BOOST_TEST(most <= 16u);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_crash_in_the_middle_of_unpacking_content_does_no_harm) {
  played_cluster x{with_short_logs()};
  x.cluster.crash(3);
  x.play_until_done();
  auto unpacks = [&x] {
    for (uint32_t i = 0; i < x.cluster.partitions(); ++i)
      if (x.cluster.node(3)
            .disk()
            .read_replica(cluster::group_of(i), cluster::install_field)
            .value())
        return true;
    return false;
  };
  int interrupted = 0;
  for (int round = 0; round < 8; ++round) {
    x.cluster.start(3);
    interrupted += x.cluster.run_until(unpacks, 20 * second) ? 1 : 0;
    x.cluster.run_for(x.cluster.chance().between(0, 20 * millisecond));
    x.cluster.crash(3);
  }
  BOOST_TEST(interrupted > 0);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_full_disk_that_gets_room_again_takes_part_again) {
  played_cluster x;
  for (uint32_t round = 0; round < 3; ++round) {
    auto node = x.leader(round);
    x.cluster.node(node).disk().set_disk_full(true);
    x.cluster.run_for(3 * second);
    x.cluster.node(node).disk().set_disk_full(false);
    x.cluster.run_for(2 * second);
  }
  x.finish();
}

BOOST_AUTO_TEST_CASE(full_disks_everywhere_acknowledge_nothing_until_there_is_room) {
  played_cluster x;
  x.cluster.run_for(300 * millisecond);
  for (uint32_t i = 1; i <= x.cluster.nodes(); ++i)
    x.cluster.node(i).disk().set_disk_full(true);
  x.cluster.run_for(second);
  auto before = x.acknowledged();
  x.cluster.run_for(10 * second);
  BOOST_TEST(x.acknowledged() == before);
  for (uint32_t i = 1; i <= x.cluster.nodes(); ++i)
    x.cluster.node(i).disk().set_disk_full(false);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_leader_whose_disk_takes_no_write_gives_leadership_up) {
  played_cluster x;
  auto leader = x.leader();
  x.cluster.node(leader).set_disk_speed({600 * second, 600 * second});
  BOOST_TEST(x.cluster.run_until([&] { return x.leader() != leader; }, 10 * second));
  auto others_lead = [&] {
    for (uint32_t i = 0; i < x.cluster.partitions(); ++i)
      if (x.leader(i) == leader)
        return false;
    return true;
  };
  BOOST_TEST(x.cluster.run_until(others_lead, 10 * second));
  // It comes back to nobody who writes nothing.
  x.cluster.run_for(10 * second);
  BOOST_TEST(others_lead());
  x.cluster.crash(leader);
  x.cluster.node(leader).set_disk_speed({});
  x.finish();
}

namespace {

/// Two nodes acknowledge what the third does not have. Then one of the two comes back from an old
/// image, and the other one is away.
void restore_an_old_image(played_cluster& x) {
  x.cluster.run_for(2 * second);
  const auto image = x.cluster.node(2).disk().image();
  x.cluster.run_for(3 * second);
  x.cluster.crash(1);
  x.cluster.run_for(6 * second);
  x.cluster.crash(2);
  x.cluster.crash(3);
  x.cluster.node(2).put_in(image->image());
  x.cluster.start(1);
  x.cluster.start(2);
}

} // namespace

BOOST_AUTO_TEST_CASE(an_old_image_of_a_disk_takes_no_acknowledged_command_along) {
  played_cluster x;
  restore_an_old_image(x);
  auto before = x.acknowledged();
  x.cluster.run_for(20 * second);
  BOOST_TEST(x.acknowledged() == before);
  x.finish();
  BOOST_TEST(consensus::node_of(x.cluster.node(2).server()) == 2u);
  BOOST_TEST(x.cluster.node(2).server() != consensus::server_id_of(2, 1));
}

/// Or the test above would prove nothing.
BOOST_AUTO_TEST_CASE(an_old_image_that_nobody_looks_at_loses_acknowledged_commands) {
  cluster_options options;
  options.guarded = false;
  played_cluster x{options};
  restore_an_old_image(x);
  x.cluster.run_for(20 * second);
  x.cluster.start(3);
  mend_and_check(x.cluster, x.league);
  BOOST_TEST(!x.cluster.problems().empty());
}

BOOST_AUTO_TEST_CASE(the_image_of_a_running_node_loses_commands_unless_histories_are_compared) {
  spdlog::set_level(spdlog::level::off);
  int losses = 0;
  int conflicts = 0;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    const auto unprotected = run_seed(league_scenario(), seed, 3, false).problems;
    if (!unprotected.empty()
        && unprotected.front().find("was silently lost") != std::string::npos) {
      BOOST_TEST_MESSAGE("seed " << seed << ": " << unprotected.front());
      ++losses;
    }
    const auto outcome = run_seed(league_scenario(), seed, 3);
    BOOST_TEST(outcome.problems.empty());
    conflicts += outcome.had_conflict ? 1 : 0;
  }
  BOOST_TEST(losses > 0);
  BOOST_TEST(conflicts > 0);
}

/// Or the seeds would not show that members keep what others count on.
BOOST_AUTO_TEST_CASE(a_node_that_gives_up_committed_entries_is_noticed) {
  played_cluster x;
  auto early_disk = x.cluster.node(2).disk().image();
  x.cluster.run_for(3 * second);
  x.cluster.isolate({2});
  // The check looks at a log only while its disk is idle.
  x.cluster.run_for(second);
  BOOST_TEST_REQUIRE(x.cluster.problems().empty());
  x.cluster.crash(2);
  // Erasing the log would not do: entries that were applied are not lost with it.
  x.cluster.node(2).put_in(std::move(early_disk));
  x.cluster.node(2).trust_disk();
  x.cluster.start(2);
  x.cluster.run_for(second);
  BOOST_TEST_REQUIRE(!x.cluster.problems().empty());
  BOOST_TEST(x.cluster.problems().front().find("Node 2 has discarded entry") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_node_that_lost_its_disk_gets_everything_from_the_others) {
  played_cluster x;
  for (uint32_t node = 1; node <= 3; ++node) {
    x.cluster.run_for(second);
    x.cluster.begin_anew(node);
    BOOST_TEST(x.cluster.run_until([&] { return x.cluster.is_whole(); }, 60 * second));
  }
  x.finish();
}

/// Two disks that are lost at once are more than three nodes survive: a cluster that is whole can
/// lose one.
BOOST_AUTO_TEST_CASE(a_cluster_is_whole_when_the_new_disk_of_a_node_counts) {
  cluster_options options;
  options.partitions = 1;
  played_cluster x{options};
  // The new member hears of its group long before the group has taken it in.
  x.cluster.node(2).set_disk_speed({second, second});
  x.cluster.begin_anew(3);
  BOOST_TEST(x.cluster.run_until([&] { return x.cluster.is_whole(); }, 60 * second));
  x.cluster.node(2).set_disk_speed({});
  x.cluster.begin_anew(1);
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_cluster_is_not_whole_while_a_node_has_an_old_disk) {
  played_cluster x;
  x.cluster.run_for(2 * second);
  auto image = x.cluster.node(2).disk().image();
  x.cluster.run_for(3 * second);
  x.cluster.crash(2);
  x.cluster.node(2).put_in(std::move(image));
  x.cluster.start(2);
  BOOST_TEST(x.cluster.run_until([&] { return x.cluster.is_whole(); }, 60 * second));
  BOOST_TEST(x.cluster.node(2).server() != consensus::server_id_of(2, 1));
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_twin_from_an_old_image_has_no_say) {
  played_cluster x;
  x.cluster.run_for(2 * second);
  const auto image = x.cluster.node(3).disk().image();
  x.cluster.run_for(3 * second);
  x.cluster.start_twin(3, *image);
  x.cluster.run_for(10 * second);
  x.cluster.end_twin();
  x.finish();
}

BOOST_AUTO_TEST_CASE(clocks_that_jump_change_nothing_that_was_decided) {
  played_cluster x;
  for (int round = 0; round < 60; ++round) {
    auto& chance = x.cluster.chance();
    auto& clock = x.cluster.node(static_cast<uint32_t>(chance.between(1, 3))).clock();
    clock.jump(chance.between(-86'400'000, 86'400'000));
    clock.leap(chance.between(0, 3'000));
    x.cluster.run_for(150 * millisecond);
  }
  x.finish();
}

BOOST_AUTO_TEST_CASE(an_entity_that_left_memory_comes_back_with_all_its_records) {
  cluster_options options;
  options.runtime.idle_ms = 20;
  options.runtime.tick_ms = 10;
  options.runtime.snapshot_every = 2;
  played_cluster x{options};
  // What is committed, by two quick disks, is applied much later on a slow one.
  x.cluster.node(x.leader(0)).set_disk_speed({300 * millisecond, second});
  x.cluster.node(x.leader(1)).set_disk_speed({300 * millisecond, second});
  x.play_until_done();
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_partition_that_begins_anew_on_its_leader_loses_nothing) {
  played_cluster x;
  for (uint32_t round = 0; round < 12; ++round) {
    auto partition = round % x.cluster.partitions();
    if (auto leader = x.leader(partition); leader != 0 && x.cluster.is_up(leader))
      x.cluster.node(leader).runtime().fail_partition(partition);
    x.cluster.run_for(500 * millisecond);
  }
  x.finish();
}

BOOST_AUTO_TEST_CASE(a_new_member_does_not_wait_for_the_upkeep_at_each_of_its_steps) {
  const auto virtual_time_to_join = [](int64_t step_ms, uint64_t seed) {
    cluster_options options;
    options.seed = seed;
    options.replica.step_ms = step_ms;
    played_cluster x{options};
    BOOST_TEST_REQUIRE(x.cluster.run_until([&] { return x.cluster.is_whole(); }, 10 * second));
    x.cluster.crash(3);
    x.cluster.run_for(2 * second);
    const auto began_us = x.cluster.now_us();
    x.cluster.begin_anew(3);
    BOOST_TEST_REQUIRE(x.cluster.run_until([&] { return x.cluster.is_whole(); }, 10 * second));
    return x.cluster.now_us() - began_us;
  };
  const cluster::replica_options usual;
  // One run depends on how long before its next upkeep each leader hears of the new member.
  constexpr int64_t runs = 8;
  int64_t saved_us = 0;
  for (uint64_t seed = 1; seed <= runs; ++seed)
    saved_us
      += virtual_time_to_join(usual.upkeep_ms, seed) - virtual_time_to_join(usual.step_ms, seed);
  BOOST_TEST_MESSAGE("saved on average: " << saved_us / runs << " us");
  BOOST_TEST(saved_us / runs > usual.upkeep_ms * millisecond);
}

BOOST_AUTO_TEST_CASE(an_old_store_is_archived_through_crashes_and_full_disks) {
  auto options = with_short_logs();
  options.archive_from_us = 120 * second;
  options.runtime.archive.after_ms = 20;
  options.runtime.archive.block_bytes = 1'000;
  options.runtime.archive.step_operations = 4;
  played_cluster x{options};
  x.play_until_done();
  const auto rows_in = [&x](uint32_t node, storage::table where) {
    const auto all = x.cluster.node(node).disk().copy_content([](auto) { return true; }, {}, {});
    BOOST_TEST_REQUIRE(all.value().at_end);
    return std::ranges::count(all->batch.operations(), where,
                              &storage::write_batch::operation::where);
  };
  x.cluster.run_for(options.archive_from_us - x.cluster.now_us());
  BOOST_TEST_REQUIRE(rows_in(1, storage::table::archive) == 0);

  // Each fault comes when a node has archived a little more.
  int faults = 0;
  for (uint32_t node = 1; rows_in(node, storage::table::streams) > 0; node = node % 3 + 1) {
    const auto before = rows_in(node, storage::table::streams);
    BOOST_TEST_REQUIRE(x.cluster.run_until(
      [&] { return rows_in(node, storage::table::streams) < before; }, 60 * second));
    const auto crashes = ++faults % 2 == 0;
    if (crashes)
      x.cluster.crash(node);
    else
      x.cluster.node(node).disk().set_disk_full(true);
    x.cluster.run_for(20 * millisecond);
    if (crashes)
      x.cluster.start(node);
    else
      x.cluster.node(node).disk().set_disk_full(false);
  }
  BOOST_TEST(faults >= 4);
  x.finish();
  BOOST_TEST(rows_in(1, storage::table::streams) == 0);
}
