#include "nodes/simulation/image_rollback.hpp"

#include "actors/runtime/partitions/placement.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/cluster/replicas/log_conflicts.hpp"
#include "nodes/simulation/cluster_checks.hpp"
#include "nodes/simulation/probe.hpp"

#include <caf/send.hpp>

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <memory>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::simulated {

namespace {

/// A replica stores that an entry is committed within this time. No disk may know of a later
/// commit, and then nobody can tell that the command was acknowledged.
constexpr int64_t commit_known_us = second;

constexpr int64_t recovery_us = 60 * second;

bool is_applied(const storage::store& disk, const probe& x) {
  return disk.last_position(x.address).value_or(0) > 0;
}

bool is_logged(const storage::store& disk, const probe& x, uint32_t partition) {
  const auto group = cluster::group_of(partition);
  const auto bounds = disk.log_bounds(group).value_or(std::nullopt);
  std::vector<consensus::entry> entries;
  for (auto next = bounds ? bounds->first : 1; bounds && next <= bounds->last; ++next)
    if (!cluster::read_entries(disk, group, next, next, 1, entries))
      break;
  return std::ranges::any_of(
    entries, [&x](auto& entry) { return entry.data->find(x.address) != std::string::npos; });
}

class rollback {
public:
  rollback(simulated_cluster& cluster, const workload& clients)
    : cluster_{cluster},
      clients_{clients},
      chance_{cluster.chance()} {
    all_.resize(cluster_.nodes());
    std::iota(all_.begin(), all_.end(), 1U);
    for (size_t i = all_.size(); i > 1; --i)
      std::swap(all_[i - 1], all_[chance_.below(i)]);
    const auto minority = static_cast<std::ptrdiff_t>(all_.size() / 2);
    away_.assign(all_.begin(), all_.begin() + minority);
    imaged_ = all_[all_.size() / 2];
    holders_.assign(all_.begin() + minority + 1, all_.end());
  }

  bool run() {
    if (!becomes_whole()) {
      cluster_.report("The cluster was not healthy before the disk image was taken.");
      return false;
    }
    cluster_.expect_diverging_logs();
    link_quality noisy;
    noisy.loss_permille = chance_.chance(500) ? static_cast<uint32_t>(chance_.below(30)) : 0;
    cluster_.network().set_quality(noisy);
    lose_power_after_image();
    go_on_without_holders();
    cluster_.network().set_quality({});
    cluster_.run_for(3 * second);
    cluster_.run_until([this] { return nodes_with_conflict() > 0 || is_at_rest(); }, recovery_us);
    const auto stopped = nodes_with_conflict() > 0;
    if (stopped) {
      check_stop();
      accept_loss();
    } else {
      check_survivors(before_cut_);
    }
    check_recovery();
    return stopped;
  }

private:
  void lose_power_after_image() {
    for (auto node : away_)
      cluster_.crash(node);
    before_cut_ = send_probes(chance_.between(0, 3), 20 * second);
    cluster_.run_for(chance_.between(0, second));
    auto image = cluster_.node(imaged_).disk().image();
    // The image does not know these terms, so that the others may use them again.
    for (auto round = chance_.between(-1, 2); round > 0; --round)
      change_leaders();
    for (auto& x : send_probes(chance_.between(1, 8), 20 * second))
      before_cut_.push_back(x);
    constexpr std::array pauses{int64_t{0}, 100 * millisecond, commit_known_us, 2 * second};
    cluster_.run_for(pauses[chance_.below(pauses.size())]);
    std::erase_if(before_cut_, [this](auto& x) {
      return !x->acknowledged_us || cluster_.now_us() - *x->acknowledged_us < commit_known_us;
    });
    cut_power();
    cluster_.node(imaged_).put_in(std::move(image));
    cluster_.node(imaged_).trust_disk();
  }

  void go_on_without_holders() {
    for (auto node : away_)
      cluster_.start(node);
    cluster_.start(imaged_);
    cluster_.run_for(chance_.between(0, 4 * second));
    if (chance_.chance(200)) {
      cluster_.crash(imaged_);
      cluster_.start(imaged_);
    }
    if (chance_.chance(200))
      change_leaders();
    if (chance_.chance(700))
      after_cut_ = send_probes(chance_.between(1, 12), 5 * second);
    for (auto node : holders_) {
      cluster_.start(node);
      cluster_.run_for(chance_.between(0, second));
    }
  }

  void check_stop() {
    cluster_.run_for(3 * second);
    if (chance_.chance(300)) {
      cut_power();
      for (auto node : all_)
        cluster_.start(node);
    }
    if (nodes_with_conflict() < all_.size())
      cluster_.report("Not every node has stored the conflict.");
    for (auto& x : send_probes(4, 3 * second))
      if (x->acknowledged_us && cluster_.node(imaged_).is_stopped(partition_of(*x)))
        cluster_.report("A stopped partition acknowledged " + x->id + '.');
    for (auto* sent : {&before_cut_, &after_cut_})
      for (auto& x : *sent)
        if (x->acknowledged_us && std::ranges::none_of(all_, [&](uint32_t node) {
              const auto& disk = cluster_.node(node).disk();
              return is_applied(disk, *x) || is_logged(disk, *x, partition_of(*x));
            }))
          cluster_.report("The acknowledged command " + x->id + " is no longer on any disk.");
  }

  /// As the manual says: on one node, and on the others if that is not enough.
  void accept_loss() {
    const auto restart = [this](uint32_t node) {
      cluster_.crash(node);
      cluster_.start(node, true);
    };
    restart(all_[chance_.below(all_.size())]);
    if (!becomes_whole())
      std::ranges::for_each(all_, restart);
  }

  void check_recovery() {
    const auto last = send_probes(3, recovery_us);
    if (std::ranges::any_of(last, [](auto& x) { return !x->acknowledged_us; }) || !becomes_whole()
        || !cluster_.run_until([this] { return is_at_rest(); }, recovery_us)
        || nodes_with_conflict() > 0) {
      cluster_.report("The cluster did not recover after a node was restored from a disk image.");
      return;
    }
    check_survivors(after_cut_);
    check_survivors(last);
    check_content(cluster_);
  }

  void check_survivors(const probes& sent) {
    for (auto& x : sent)
      if (x->acknowledged_us && !is_applied(cluster_.node(imaged_).disk(), *x))
        cluster_.report("The acknowledged command " + x->id
                        + " was silently lost after a node was restored from a disk image.");
  }

  /// Returns when all are acknowledged, or gives the rest up after `limit_us`.
  probes send_probes(int64_t count, int64_t limit_us) {
    probes out;
    for (; count > 0; --count)
      send_probe(cluster_, out.emplace_back(make_probe(
                             cluster_, clients_, "probe-" + std::to_string(++numbered_) + "-x")));
    await_probes(cluster_, out, limit_us);
    return out;
  }

  void change_leaders() {
    for (auto node : all_)
      for (uint32_t i = 0; cluster_.is_up(node) && i < cluster_.partitions(); ++i)
        if (chance_.chance(700))
          caf::anon_send(cluster_.node(node).replica(i), cluster::abdicate{});
    cluster_.run_for(chance_.between(100 * millisecond, second));
  }

  void cut_power() {
    spdlog::info("{} us: all nodes lose power", cluster_.now_us());
    for (auto node : all_)
      if (cluster_.is_up(node))
        cluster_.crash(node, 1'000);
  }

  size_t nodes_with_conflict() const {
    return static_cast<size_t>(std::ranges::count_if(all_, [this](uint32_t node) {
      return !cluster::describe_stored_conflicts(cluster_.node(node).disk()).empty();
    }));
  }

  /// Asking takes longer than doing.
  bool may_ask() {
    if (cluster_.now_us() - asked_us_ < 100 * millisecond)
      return false;
    asked_us_ = cluster_.now_us();
    return true;
  }

  bool is_at_rest() { return may_ask() && cluster_.is_quiet(); }

  bool becomes_whole() {
    return cluster_.run_until(
      [this] { return may_ask() && cluster_.is_whole() && cluster_.is_quiet(); }, recovery_us);
  }

  uint32_t partition_of(const probe& x) const {
    return actors::partition_of(x.address, cluster_.partitions());
  }

  simulated_cluster& cluster_;
  const workload& clients_;
  dice& chance_;
  std::vector<uint32_t> all_;
  /// Down while the image is made; comes back from the image; have all that was acknowledged.
  std::vector<uint32_t> away_;
  uint32_t imaged_ = 0;
  std::vector<uint32_t> holders_;
  probes before_cut_;
  probes after_cut_;
  uint64_t numbered_ = 0;
  int64_t asked_us_ = 0;
};

} // namespace

bool roll_back_to_image(simulated_cluster& cluster, const workload& clients) {
  return rollback{cluster, clients}.run();
}

} // namespace touchline::simulated
