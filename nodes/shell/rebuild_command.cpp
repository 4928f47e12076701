// rebuild.
#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/shell/command_families.hpp"
#include "nodes/shell/session.hpp"
#include "nodes/shell/shell_extension.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <random>

namespace touchline::shell {

namespace {

using rebuilt_partitions = std::map<uint32_t, cluster::PartitionRebuild>;

/// Starts the order on every partition, again after a change of leader, and waits for its end.
tl::expected<rebuilt_partitions, std::string> wait_for_rebuild(session& with,
                                                               cluster::RebuildOrder order) {
  using clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds poll_interval{100};
  constexpr std::chrono::seconds leader_timeout{15};
  const auto partitions = with.access().routes().partitions();
  rebuilt_partitions done;
  order.set_step(cluster::RebuildOrder::START);
  for (auto give_up = clock::now() + leader_timeout;;) {
    const auto status = with.questions().rebuild(order);
    if (!status)
      return tl::unexpected{with.explain(status.error())};
    size_t running = 0;
    for (const auto& x : status->value.partition())
      if (x.is_done())
        done.try_emplace(x.partition(), x);
      else if (!done.contains(x.partition()))
        ++running;
    if (done.size() >= partitions)
      return done;
    const auto is_everywhere = done.size() + running >= partitions;
    if (is_everywhere)
      give_up = clock::now() + leader_timeout;
    if (clock::now() > give_up)
      return tl::unexpected{std::string{
        "Some partitions have not started the rebuild. Check that `partitions` shows a leader for "
        "each, and that all nodes run this version, then try again."}};
    // Each start is written to the audit log.
    if (!with.pause(is_everywhere ? poll_interval : 10 * poll_interval))
      return tl::unexpected{std::string{"Stopped waiting. The rebuild goes on in the background."}};
    order.set_step(is_everywhere ? cluster::RebuildOrder::POLL : cluster::RebuildOrder::START);
  }
}

tl::expected<report, std::string> rebuild_states(session& with, const invocation& how) {
  const auto& target = how.argument(0);
  if (!actors::installed_kinds().find(kind_of(target)))
    return tl::unexpected{"There is no entity type called \"" + std::string{kind_of(target)}
                          + "\". Give an address or a kind, as `actors` lists them."};
  std::random_device chance;
  cluster::RebuildOrder order;
  order.set_id(uint64_t{chance()} << 32U | chance() | 1U);
  order.set_target(target);
  const auto done = wait_for_rebuild(with, order);
  if (!done)
    return tl::unexpected{done.error()};
  order.set_step(cluster::RebuildOrder::FINISH);
  if (const auto finished = with.questions().rebuild(order); !finished)
    return tl::unexpected{with.explain(finished.error())};
  uint64_t rebuilt = 0;
  uint64_t failed = 0;
  std::string error;
  for (const auto& [partition, x] : *done) {
    rebuilt += x.rebuilt();
    failed += x.failed();
    if (error.empty())
      error = x.error();
  }
  const auto summary = "Rebuilt the state of " + counted(rebuilt, "entity", "entities");
  if (failed > 0)
    return tl::unexpected{summary + ", and " + std::to_string(failed) + " failed. " + error};
  if (rebuilt == 0 && kind_of(target) != target)
    return tl::unexpected{"There is no entity " + target + '.'};
  report out{nlohmann::json{{"target", target}, {"rebuilt", rebuilt}}};
  out.before = summary + ".\n";
  return out;
}

} // namespace

command rebuild_command() {
  return {
    "rebuild",
    {{"ADDRESS|KIND", word_kind::address}},
    {},
    "Rebuild states from their events",
    "Replaces the snapshot of one entity, or of every entity of a kind, and waits until that\n"
    "is done. An entity's messages wait while it is being rebuilt.",
    "rebuild " + application_shell().example_kind(),
    nullptr,
    rebuild_states};
}

} // namespace touchline::shell
