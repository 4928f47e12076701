#include "nodes/simulation/clock_trial.hpp"

#include "messages/runtime/catalogue.hpp"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <vector>

namespace touchline::simulated {

namespace {

constexpr int64_t minute_ms = 60'000;
constexpr int64_t trial_day_ms = minute_ms * 60 * 24;

/// Each restart trusts a few minutes of error, which look like the time that the node was down.
constexpr int64_t accepted_error_ms = 20 * minute_ms;

class clock_trial {
public:
  clock_trial(simulated_cluster& cluster, const outgoing_message& command)
    : cluster_{cluster},
      client_{cluster},
      command_{command},
      errors_ms_(cluster.nodes() + 1) {}

  void run(const clock_promises& promises) {
    first_answer_ = client_.ask("clock-first", command_);
    promises.before_jump(client_);
    cluster_.run_for(gossip_us);
    timers_ = stored_timers();
    for (auto jumps = cluster_.chance().between(1, 2); jumps > 0; --jumps) {
      jump();
      promises.while_wrong(client_);
      check_nothing_expired();
    }
    set_clocks(0, cluster_.nodes());
    check_nothing_expired();
    check_trust();
    promises.after_correction(client_);
  }

private:
  /// Long enough for every node to hear from the others.
  static constexpr int64_t gossip_us = 1'500 * millisecond;

  int64_t true_ms() { return cluster_.calendar().now_ms(); }

  void jump() {
    constexpr std::array sizes_ms{3 * minute_ms,     60 * minute_ms,     3 * trial_day_ms,
                                  40 * trial_day_ms, 365 * trial_day_ms, 3'650 * trial_day_ms};
    auto& chance = cluster_.chance();
    const auto size_ms = sizes_ms.at(chance.below(sizes_ms.size()));
    const auto error_ms = chance.chance(600) ? size_ms : -size_ms;
    set_clocks(error_ms, static_cast<uint32_t>(chance.between(1, cluster_.nodes())));
  }

  /// Some of the nodes are down while their clocks change, so that they start with the new time.
  void set_clocks(int64_t error_ms, uint32_t count) {
    const auto first = static_cast<uint32_t>(cluster_.chance().below(cluster_.nodes()));
    for (uint32_t i = 0; i < count; ++i) {
      const auto node = ((first + i) % cluster_.nodes()) + 1;
      const auto restarts = cluster_.chance().chance(300);
      spdlog::info("{} us: the clock of node {} is wrong by {} ms", cluster_.now_us(), node,
                   error_ms);
      if (restarts)
        cluster_.crash(node);
      cluster_.node(node).clock().jump(error_ms - std::exchange(errors_ms_[node], error_ms));
      if (restarts) {
        cluster_.start(node);
        restarted_.insert(node);
      }
    }
    if (error_ms <= actors::runtime_options{}.plausible_outage_ms)
      plausible_error_ms_ = std::max(plausible_error_ms_, error_ms);
    cluster_.run_until(
      [this] {
        check_readings();
        return !cluster_.problems().empty();
      },
      gossip_us);
  }

  /// How far ordinary timers may run ahead. Wrong clocks at the start of a majority look like an
  /// outage.
  int64_t accepted_lead_ms() const {
    return accepted_error_ms + (restarted_.size() > cluster_.nodes() / 2 ? plausible_error_ms_ : 0);
  }

  /// The true time is always between the earliest and the latest that a node considers possible.
  void check_readings() {
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) {
      if (!cluster_.is_up(node))
        continue;
      const auto reading = cluster_.node(node).runtime().time().read();
      const auto error_ms
        = std::max(reading.earliest_ms() - true_ms(), true_ms() - reading.latest_ms());
      if (error_ms > accepted_error_ms)
        cluster_.report(
          fmt::format("Node {} trusts a time that is wrong by {} ms.", node, error_ms));
    }
  }

  void check_trust() {
    for (uint32_t node = 1; node <= cluster_.nodes(); ++node) {
      const auto reading = cluster_.node(node).runtime().time().read();
      if (reading.latest_ms() - reading.earliest_ms() > accepted_error_ms)
        cluster_.report(fmt::format("Node {} still doubts its clock after the correction.", node));
    }
  }

  std::vector<storage::entity_deadline> stored_timers() {
    constexpr size_t most = 1'000;
    return cluster_.node(1).disk().deadlines({}, most).value_or(decltype(timers_){});
  }

  void check_nothing_expired() {
    const auto again = client_.ask("clock-first", command_);
    if (!again.repeated || again.position != first_answer_.position)
      cluster_.report("A wrong clock made the cluster forget the id of a command.");
    const auto timers = stored_timers();
    for (const auto& before : timers_) {
      const auto now
        = std::ranges::find(timers, before.address, &storage::entity_deadline::address);
      if (static_cast<int64_t>(before.deadline_ms) > true_ms() + accepted_lead_ms()
          && (now == timers.end() || now->deadline_ms > before.deadline_ms))
        cluster_.report("A wrong clock made the timer of " + before.address + " fire early.");
    }
  }

  simulated_cluster& cluster_;
  clock_client client_;
  const outgoing_message& command_;
  /// By node.
  std::vector<int64_t> errors_ms_;
  std::set<uint32_t> restarted_;
  int64_t plausible_error_ms_ = 0;
  answer first_answer_;
  std::vector<storage::entity_deadline> timers_;
};

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
answer clock_client::ask(const std::string& id, const outgoing_message& message) {
  constexpr int attempts = 200;
  constexpr int64_t timeout_us = 300 * millisecond;
  header head;
  head.id = head.correlation = id;
  head.to
    = catalogue_data::addresses_of(*catalogue_data::find(message.number), *message.body).front();
  const auto reply = std::make_shared<std::optional<answer>>();
  for (int i = 0; i < attempts; ++i) {
    const auto node = static_cast<uint32_t>(cluster_.chance().between(1, cluster_.nodes()));
    if (cluster_.is_up(node)) {
      head.time_ms = cluster_.node(node).runtime().time().now_ms();
      cluster_.send(node, head, message.number, message.body, [reply](const answer& x) {
        if (x.code != UNAVAILABLE && x.code != OVERLOADED)
          *reply = x;
      });
    }
    if (cluster_.run_until([&reply] { return reply->has_value(); }, timeout_us))
      return reply->value_or(answer{});
  }
  cluster_.report("The message " + id + " to " + head.to + " was never answered.");
  return {id, UNAVAILABLE, {}, {}};
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void try_wrong_clocks(simulated_cluster& cluster, const outgoing_message& command,
                      const clock_promises& promises) {
  clock_trial{cluster, command}.run(promises);
}

} // namespace touchline::simulated
