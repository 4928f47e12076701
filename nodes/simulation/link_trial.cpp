#include "nodes/simulation/link_trial.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "nodes/simulation/probe.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <string>
#include <vector>

namespace touchline::simulated {

namespace {

class link_trial {
public:
  link_trial(simulated_cluster& cluster, workload& played) : cluster_{cluster}, played_{played} {}

  int64_t run() {
    // A connection keeps its messages in order. One that is overtaken would wait for redelivery.
    link_quality ordered;
    ordered.min_delay_us = ordered.max_delay_us = cluster_.chance().between(50, 20 * millisecond);
    cluster_.network().set_quality(ordered);
    // Nodes use a relay only after it has been connected for a while.
    cluster_.run_for(healing_us);
    played_.begin();
    for (int faults = 0; faults < 2 && cluster_.problems().empty(); ++faults) {
      cluster_.run_for(cluster_.chance().between(0, 2 * second));
      break_link();
      check_service();
      cluster_.network().mend_all();
      check_return();
    }
    return longest_us_;
  }

private:
  /// One end leads a partition, because a link between followers carries next to nothing.
  void break_link() {
    auto& chance = cluster_.chance();
    one_ = std::max(1U,
                    cluster_.leader_of(static_cast<uint32_t>(chance.below(cluster_.partitions()))));
    other_
      = static_cast<uint32_t>((one_ + chance.below(cluster_.nodes() - 1)) % cluster_.nodes()) + 1;
    if (chance.chance(500))
      std::swap(one_, other_);
    const auto is_both = chance.chance(500);
    fault_ = is_both ? fmt::format("the link between nodes {} and {} broke", one_, other_)
                     : fmt::format("the link from node {} to node {} broke", one_, other_);
    spdlog::info("{} us: {}", cluster_.now_us(), fault_);
    cluster_.network().cut(one_, other_);
    if (is_both)
      cluster_.network().cut(other_, one_);
    // A firewall that rejects packets ends the connection at once.
    if (is_both && chance.chance(500))
      cluster_.reset_connection(one_, other_);
  }

  void check_service() {
    const auto healed_us = cluster_.now_us() + healing_us;
    check_commands();
    cluster_.run_for(healed_us - cluster_.now_us());
    const auto leaders = all_leaders();
    for (auto rounds = cluster_.chance().between(1, 4); rounds > 0; --rounds) {
      const auto& waits = *cluster_.node(1).runtime().metrics().oldest_outbox_wait_seconds;
      if (cluster_.run_until([&waits] { return waits.value() > 0; }, healing_us))
        return report("Messages between entities were still stuck");
      check_commands();
    }
    if (all_leaders() != leaders)
      report("Leaders were still moving");
  }

  /// Through every node, to every partition.
  void check_commands() {
    const auto began_us = cluster_.now_us();
    probes sent;
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node)
      for (uint32_t partition = 0; partition < cluster_.partitions(); ++partition)
        send_probe(cluster_, sent.emplace_back(probe_for(partition, node)));
    if (!await_probes(cluster_, sent, healing_us)) {
      const auto failed = std::ranges::find_if(sent, [](auto& x) { return !x->acknowledged_us; });
      report(fmt::format("Commands through node {} still failed", (*failed)->node));
    }
    longest_us_ = std::max(longest_us_, cluster_.now_us() - began_us);
  }

  /// An application may keep all such entities in one partition, so the search is bounded.
  std::shared_ptr<probe> probe_for(uint32_t partition, uint32_t node) {
    constexpr int max_names = 32;
    for (int names = 1;; ++names) {
      auto out = make_probe(cluster_, played_, fmt::format("link-{}-x", ++numbered_));
      out->node = node;
      if (names == max_names
          || actors::partition_of(out->address, cluster_.partitions()) == partition)
        return out;
    }
  }

  void check_return() {
    if (!cluster_.run_until([this] { return cluster_.network().relay_of(one_, other_) == 0; },
                            healing_us))
      cluster_.report(fmt::format("Nodes {} and {} kept their relay after their link was repaired.",
                                  one_, other_));
  }

  std::vector<uint32_t> all_leaders() const {
    std::vector<uint32_t> out;
    for (uint32_t i = 0; i < cluster_.partitions(); ++i)
      out.push_back(cluster_.leader_of(i));
    return out;
  }

  void report(const std::string& what) {
    cluster_.report(fmt::format("{} {} seconds after {}.", what, healing_us / second, fault_));
  }

  simulated_cluster& cluster_;
  workload& played_;
  uint32_t one_ = 0;
  uint32_t other_ = 0;
  std::string fault_;
  uint64_t numbered_ = 0;
  int64_t longest_us_ = 0;
};

} // namespace

int64_t try_broken_links(simulated_cluster& cluster, workload& played) {
  return link_trial{cluster, played}.run();
}

} // namespace touchline::simulated
