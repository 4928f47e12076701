// The commands that exist only on the cluster of `demo --cluster`: fail and kill.
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "text/counted.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <functional>

namespace touchline::shell {

namespace {

/// How long `fail` waits for the actor's restart.
constexpr std::chrono::seconds actor_wait{5};

/// False if the time runs out first, or on Ctrl-C.
bool poll_until(const session& with, std::chrono::seconds longest,
                const std::function<bool()>& is_done) {
  constexpr std::chrono::milliseconds interval{50};
  const auto deadline = std::chrono::steady_clock::now() + longest;
  while (!is_done())
    if (std::chrono::steady_clock::now() > deadline || !with.pause(interval))
      return false;
  return true;
}

struct recorded_failure {
  uint32_t node = 0;
  cluster::Failure failure;
};

/// The supervisors' newest record about an actor. Its time is 0 if there is none.
tl::expected<recorded_failure, std::string> newest_failure(session& with,
                                                           const std::string& address) {
  return with.explained(with.questions().supervisors()).map([&address](const auto& tree) {
    recorded_failure newest;
    for (const auto& node : tree.value.node())
      for (const auto& x : node.failure())
        if (x.address() == address && x.time_ms() >= newest.failure.time_ms())
          newest = {node.node(), x};
    return newest;
  });
}

report restart_report(const recorded_failure& record) {
  const auto& x = record.failure;
  const auto source = x.snapshot_position() == 0
                        ? std::string{"without a snapshot"}
                        : fmt::format("from its snapshot at record {}", x.snapshot_position());
  return sentence(
    fmt::format("{} failed on node {}. Its supervisor restarted it {} and replayed {}.",
                x.address(), record.node, source, counted(x.replayed_records(), "record")),
    {{"address", x.address()},
     {"node", record.node},
     {"reason", x.text()},
     {"has_restarted", true},
     {"snapshot_position", x.snapshot_position()},
     {"replayed_records", x.replayed_records()}});
}

tl::expected<report, std::string> await_restart(session& with, const std::string& address,
                                                int64_t after_ms) {
  recorded_failure newest;
  if (poll_until(with, actor_wait, [&] {
        newest = newest_failure(with, address).value_or(recorded_failure{});
        return newest.failure.time_ms() > after_ms && newest.failure.has_restarted();
      }))
    return restart_report(newest);
  return sentence(address + " failed and has not restarted yet. Run `supervisors` to follow it.",
                  {{"address", address}, {"has_restarted", false}});
}

tl::expected<report, std::string> fail_actor(session& with, const invocation& how) {
  cluster::FaultOrder order;
  order.set_address(how.argument(0));
  return newest_failure(with, order.address()).and_then([&](const recorded_failure& before) {
    return with.explained(with.questions().inject_fault(order)).and_then([&](const auto&) {
      return await_restart(with, order.address(), before.failure.time_ms());
    });
  });
}

tl::expected<report, std::string> kill_demo_node(session& with, const invocation& how) {
  cluster::FaultOrder order;
  order.set_node(how.node(0));
  return with.explained(with.questions().inject_fault(order)).map([&order](const auto&) {
    return sentence(fmt::format("Killing node {}. Run `nodes` or `top` to see the others take "
                                "over until the demo restarts it.",
                                order.node()),
                    {{"node", order.node()}});
  });
}

} // namespace

bool is_demo_cluster(session& with) {
  if (with.cluster() != demo_cluster_name)
    return false;
  const auto who = with.questions().who_am_i();
  return who && who->authority.is_demo();
}

const command_table& demo_commands() {
  static const auto table = all_commands_and(
    {{"fail",
      {{"ADDRESS", word_kind::address}},
      {},
      "Make an actor fail, and show how its supervisor restarts it",
      "The actor reloads its snapshot and the records after it. Queued messages are kept.",
      "fail " + application_shell().example_kind() + "/KEY",
      nullptr,
      fail_actor},
     {"kill",
      {{"NODE", word_kind::node}},
      {},
      "Kill a node's process, which the demo then restarts",
      "The other nodes take over its actors. While two nodes are down, the cluster pauses.",
      "kill 2",
      nullptr,
      kill_demo_node}});
  return table;
}

} // namespace touchline::shell
