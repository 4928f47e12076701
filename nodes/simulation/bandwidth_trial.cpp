#include "nodes/simulation/bandwidth_trial.hpp"

#include "messages/runtime/catalogue.hpp"
#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/simulation/slow_link.hpp"

#include <caf/send.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::simulated {

namespace {

/// How long a command may take while the node catches up, with its retries.
constexpr int64_t max_command_us = 5 * second;
constexpr int64_t command_retry_us = second;

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
class bandwidth_trial {
public:
  bandwidth_trial(simulated_cluster& cluster, const workload& commands, const bandwidth_plan& plan)
    : cluster_{cluster},
      commands_{commands},
      plan_{plan},
      node_{static_cast<uint32_t>(cluster.chance().between(1, cluster.nodes()))} {}

  bandwidth_outcome run() {
    await_leaders();
    cluster_.run_for(second);
    const auto had_bytes = log_bytes_of(node_);
    cluster_.crash(node_);
    await_leaders();
    fill_logs();
    const auto link = cluster_.network().limit_bandwidth(node_, plan_.bits_per_second);
    link_quality lossy;
    lossy.loss_permille = plan_.loss_permille;
    cluster_.network().set_quality(lossy);
    cluster_.start(node_);
    const auto has_caught_up = catch_up();
    outcome_.sent_bytes = link->carried_bytes();
    outcome_.missing_bytes = log_bytes_of((node_ % cluster_.nodes()) + 1) - had_bytes;
    while (has_caught_up && !open_->empty() && outcome_.slowest_command_us <= max_command_us)
      retry_and_wait();
    check(has_caught_up, link->longest_silence_us());
    return outcome_;
  }

private:
  struct open_command {
    int64_t first_us = 0;
    int64_t last_us = 0;
    uint32_t node = 0;
  };

  void await_leaders() {
    const auto is_led = [this](const cluster::ReplicaStatus& x) {
      return x.leader() != 0 && cluster_.is_up(x.leader()) && x.commit_index() == x.last_index();
    };
    const auto other = (node_ % cluster_.nodes()) + 1;
    for (int i = 0; i < 100 && !std::ranges::all_of(statuses_of(other), is_led); ++i)
      cluster_.run_for(100 * millisecond);
  }

  std::vector<cluster::ReplicaStatus> statuses_of(uint32_t node) {
    const auto out = std::make_shared<std::vector<cluster::ReplicaStatus>>(cluster_.partitions());
    for (uint32_t i = 0; i < cluster_.partitions(); ++i)
      cluster_.node(node).ask_status(i, [out, i](const auto& x) { out->at(i) = x; });
    cluster_.run_for(1);
    return *out;
  }

  uint64_t log_bytes_of(uint32_t node) {
    uint64_t out = 0;
    for (const auto& x : statuses_of(node))
      out += x.log_bytes();
    return out;
  }

  /// The entries overwrite a row that no entity reads, so that they can have any size.
  void fill_logs() {
    auto& chance = cluster_.chance();
    for (size_t filled = 0; filled < plan_.missed_bytes;) {
      const auto partition = static_cast<uint32_t>(chance.below(cluster_.partitions()));
      const auto bytes = static_cast<size_t>(chance.below(plan_.max_entry_bytes)) + 1;
      filled += bytes;
      storage::write_batch batch;
      batch.put_snapshot(fmt::format("ballast/{}", partition), filled, std::string(bytes, 'x'));
      caf::anon_send(cluster_.node(cluster_.leader_of(partition)).replica(partition),
                     cluster::map_proposal{batch.encode()});
      cluster_.run_for(3 * millisecond);
    }
    cluster_.run_for(second);
  }

  /// Whether the node has all that was committed at the look before.
  bool is_level() {
    const auto own = statuses_of(node_);
    const auto is_level = !committed_.empty() && std::ranges::all_of(own, [this](const auto& x) {
      return x.commit_index() >= committed_[x.partition()];
    });
    committed_.clear();
    for (const auto& x : statuses_of((node_ % cluster_.nodes()) + 1))
      committed_.push_back(x.commit_index());
    return is_level;
  }

  bool catch_up() {
    const auto ideal_us
      = static_cast<int64_t>(plan_.missed_bytes) * 8 * second / plan_.bits_per_second;
    const auto began_us = cluster_.now_us();
    auto must_crash = plan_.crashes_again;
    for (auto next_us = began_us; !is_level(); retry_and_wait()) {
      outcome_.took_us = cluster_.now_us() - began_us;
      if (outcome_.took_us > (2 * ideal_us) + (5 * second))
        return false;
      if (outcome_.took_us > ideal_us / 2 && std::exchange(must_crash, false)) {
        cluster_.crash(node_);
        cluster_.start(node_);
      }
      for (; next_us <= cluster_.now_us(); next_us += plan_.command_interval_us, ++sent_)
        open_->emplace(fmt::format("slow-{}", sent_),
                       open_command{cluster_.now_us(), 0, (sent_ % cluster_.nodes()) + 1});
    }
    return true;
  }

  /// A command stays with its node, so the node that is catching up has to serve too.
  void retry_and_wait() {
    for (auto& [id, x] : *open_) {
      outcome_.slowest_command_us
        = std::max(outcome_.slowest_command_us, cluster_.now_us() - x.first_us);
      if (cluster_.now_us() - x.last_us < command_retry_us)
        continue;
      x.last_us = cluster_.now_us();
      const auto command = commands_.independent_command(id);
      header head;
      head.id = head.correlation = id;
      head.to = catalogue_data::addresses_of(*catalogue_data::find(command.number), *command.body)
                  .front();
      head.time_ms = cluster_.calendar().now_ms();
      cluster_.send(x.node, head, command.number, command.body, [open = open_](const answer& y) {
        if (y.code == OK)
          open->erase(y.id);
      });
    }
    cluster_.run_for(50 * millisecond);
  }

  void check(bool has_caught_up, int64_t silence_us) {
    const auto link
      = fmt::format("over a link of {} kbit/s, node {}", plan_.bits_per_second / 1'000, node_);
    if (!has_caught_up)
      cluster_.report(
        fmt::format("Returning {} has not caught up after {} s.", link, outcome_.took_us / second));
    // What is lost has to be sent again, and so has what followed it.
    if (plan_.loss_permille == 0
        && static_cast<double>(outcome_.sent_bytes)
             > max_catch_up_ratio * static_cast<double>(outcome_.missing_bytes))
      cluster_.report(fmt::format("Returning {} was sent {} bytes, but lacked only {}.", link,
                                  outcome_.sent_bytes, outcome_.missing_bytes));
    if (outcome_.slowest_command_us > max_command_us)
      cluster_.report(fmt::format("Returning {} made a command wait for {} ms.", link,
                                  outcome_.slowest_command_us / millisecond));
    if (silence_us / millisecond >= nodes::cluster_configuration{}.connection_timeout_ms)
      cluster_.report(fmt::format("Returning {} heard nothing from a peer for {} ms, which would "
                                  "end the connection.",
                                  link, silence_us / millisecond));
  }

  simulated_cluster& cluster_;
  const workload& commands_;
  const bandwidth_plan& plan_;
  /// The one that returns.
  uint32_t node_;
  std::vector<uint64_t> committed_;
  uint32_t sent_ = 0;
  /// By id. Answers may arrive after the trial.
  std::shared_ptr<std::map<std::string, open_command>> open_
    = std::make_shared<std::map<std::string, open_command>>();
  bandwidth_outcome outcome_;
};
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace

bandwidth_plan drawn_bandwidth_plan(uint64_t seed) {
  dice chance{seed ^ 0x510e};
  bandwidth_plan out;
  out.bits_per_second = chance.between(1'000'000, 4'000'000);
  out.missed_bytes = static_cast<size_t>(out.bits_per_second / 8 * chance.between(3, 5));
  out.max_entry_bytes = size_t{8'000} << chance.below(6);
  out.crashes_again = chance.chance(250);
  return out;
}

cluster_options bandwidth_trial_options(uint64_t seed, uint32_t nodes) {
  const nodes::cluster_configuration defaults;
  cluster_options out;
  out.seed = seed;
  out.nodes = nodes;
  out.replica.core.election_timeout_ms = static_cast<uint32_t>(defaults.election_timeout_ms);
  out.replica.core.heartbeat_ms = static_cast<uint32_t>(defaults.heartbeat_ms);
  out.replica.old_log_bytes = std::numeric_limits<uint32_t>::max();
  return out;
}

bandwidth_outcome try_slow_link(simulated_cluster& cluster, const workload& commands,
                                const bandwidth_plan& plan) {
  return bandwidth_trial{cluster, commands, plan}.run();
}

} // namespace touchline::simulated
