#include "nodes/simulation/simulation_run.hpp"

#include "nodes/simulation/bandwidth_trial.hpp"
#include "nodes/simulation/cluster_checks.hpp"
#include "nodes/simulation/image_rollback.hpp"
#include "nodes/simulation/link_trial.hpp"
#include "nodes/simulation/misfortune.hpp"

#include <array>

namespace touchline::simulated {

namespace {

/// How long the workload runs at most while things happen, and how long it may take afterwards.
constexpr int64_t stormy_us = 40 * second;
constexpr int64_t calm_us = 300 * second;

template <class T, size_t N>
T one_of(dice& chance, const std::array<T, N>& choices) {
  return choices[chance.below(N)];
}

bool comes_to_rest(simulated_cluster& cluster) {
  return cluster.run_until(
    [&cluster, asked_us = int64_t{0}]() mutable {
      // Asking takes longer than doing.
      if (cluster.now_us() - asked_us < 100 * millisecond)
        return false;
      asked_us = cluster.now_us();
      return cluster.is_quiet();
    },
    calm_us);
}

/// The trial has a cluster of its own, in which command ids expire.
void try_clocks(const scenario& tested, cluster_options options, run_outcome& outcome) {
  constexpr int64_t day_ms = int64_t{24} * 60 * 60'000;
  options.doubts_clocks = true;
  options.archive_from_us = 0;
  options.runtime.archive.keep_ids_ms = day_ms;
  simulated_cluster cluster{options};
  try_wrong_clocks(cluster, tested.create(cluster)->independent_command("clock"), tested.clocks);
  outcome.problems = cluster.problems();
  outcome.trace ^= cluster.seen().value();
}

/// On a cluster of its own, because the time limit holds only while nothing else fails.
void try_links(const scenario& tested, const cluster_options& options, run_outcome& outcome) {
  simulated_cluster cluster{options};
  const auto played = tested.create(cluster);
  try_broken_links(cluster, *played);
  mend_and_check(cluster, *played);
  outcome.problems = cluster.problems();
  outcome.trace ^= cluster.seen().value();
}

void try_bandwidth(const scenario& tested, uint64_t seed, uint32_t nodes, run_outcome& outcome) {
  simulated_cluster cluster{bandwidth_trial_options(seed, nodes)};
  try_slow_link(cluster, *tested.create(cluster), drawn_bandwidth_plan(seed));
  outcome.problems = cluster.problems();
  outcome.trace ^= cluster.seen().value();
}

} // namespace

cluster_options drawn_options(uint64_t seed, uint32_t nodes) {
  dice chance{seed ^ 0x5eed};
  cluster_options x;
  x.seed = seed;
  x.nodes = nodes;
  x.balanced = chance.chance(700);
  auto& replica = x.replica;
  replica.pipeline = one_of<size_t>(chance, std::array<size_t, 3>{1, 2, 8});
  replica.max_log_entries = one_of<uint64_t>(chance, std::array<uint64_t, 3>{4, 16, 8'192});
  replica.trailing_entries = replica.max_log_entries / 4;
  replica.piece_bytes = one_of<size_t>(chance, std::array<size_t, 3>{200, 2'000, 1'000'000});
  replica.max_entry_bytes = one_of<size_t>(chance, std::array<size_t, 2>{300, 1'000'000});
  replica.core.max_message_bytes = one_of<size_t>(chance, std::array<size_t, 2>{500, 2'000'000});
  replica.core.max_cached_bytes = one_of<size_t>(chance, std::array<size_t, 2>{1'000, 16'000'000});
  replica.core.max_inflight_entries = one_of<uint32_t>(chance, std::array<uint32_t, 2>{4, 32});
  replica.apply_delay_ms = one_of<int64_t>(chance, std::array<int64_t, 2>{0, 500});
  auto& runtime = x.runtime;
  runtime.snapshot_every = one_of<uint32_t>(chance, std::array<uint32_t, 3>{2, 7, 256});
  runtime.idle_ms = one_of<int64_t>(chance, std::array<int64_t, 2>{300, 30'000});
  runtime.delivery_window = one_of<uint32_t>(chance, std::array<uint32_t, 2>{1, 256});
  x.journal_bytes = one_of<size_t>(chance, std::array<size_t, 3>{0, 4'000, 8'000'000});
  auto& archive = runtime.archive;
  archive.after_ms = one_of<int64_t>(chance, std::array<int64_t, 3>{20, 500, 10'000});
  archive.block_bytes = one_of<size_t>(chance, std::array<size_t, 2>{1'500, archive.block_bytes});
  archive.step_operations
    = one_of<size_t>(chance, std::array<size_t, 2>{8, archive.step_operations});
  x.archive_from_us = one_of<int64_t>(chance, std::array<int64_t, 3>{0, 0, 8 * second});
  replica.burst_delay_ms = 3 * replica.apply_delay_ms;
  replica.burst_bytes = one_of<size_t>(chance, std::array<size_t, 2>{1'000, replica.burst_bytes});
  return x;
}

void mend_and_check(simulated_cluster& cluster, workload& played) {
  if (!cluster.run_until([&] { return played.done(); }, calm_us)) {
    cluster.report("Some commands are still unacknowledged long after the last fault was repaired:"
                   + played.open_commands());
    return;
  }
  if (!comes_to_rest(cluster)) {
    cluster.report("The cluster is still busy long after the last fault was repaired.");
    return;
  }
  // Marks of outboxes are cleared at the next upkeep.
  cluster.run_for(second);
  played.read_results(calm_us);
  if (!comes_to_rest(cluster))
    cluster.report("The cluster is still busy long after a read.");
  // A leader that came in the meantime has delivered the marked messages again, and clears the
  // marks at its own next upkeep. One that stays for good is still found.
  for (int upkeeps = 0; upkeeps < 3 && has_outbox_marks(cluster); ++upkeeps) {
    cluster.run_for(second);
    comes_to_rest(cluster);
  }
  check_cluster(cluster, played.acknowledged());
  played.check();
}

run_outcome run_seed(const scenario& tested, uint64_t seed, uint32_t nodes,
                     bool compares_histories) {
  auto options = drawn_options(seed, nodes);
  options.compares_histories = compares_histories;
  simulated_cluster cluster{options};
  const auto played = tested.create(cluster);
  misfortune hits{cluster};
  hits.begin();
  played->begin();
  cluster.run_until([&] { return played->done(); }, stormy_us);
  hits.end();
  mend_and_check(cluster, *played);
  const auto had_conflict = cluster.problems().empty() && roll_back_to_image(cluster, *played);
  run_outcome outcome{cluster.problems(),
                      cluster.seen().value(),
                      cluster.now_us() / millisecond,
                      cluster.network().delivered(),
                      hits.crashes(),
                      hits.losses(),
                      had_conflict};
  if (outcome.problems.empty() && nodes >= 3)
    try_links(tested, options, outcome);
  if (outcome.problems.empty())
    try_clocks(tested, options, outcome);
  if (outcome.problems.empty())
    try_bandwidth(tested, seed, nodes, outcome);
  return outcome;
}

} // namespace touchline::simulated
