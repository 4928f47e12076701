// rebuild.
#include "actors/runtime/entities/entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/shell/batches/batch.hpp"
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
tl::expected<rebuilt_partitions, refusal> wait_for_rebuild(session& with,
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
      return tl::unexpected{status.error()};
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
      return refuse(UNAVAILABLE,
                    "Some partitions have not started the rebuild. Check that all nodes run this "
                    "version, then try again.");
    // Each start is written to the audit log.
    if (!with.pause(is_everywhere ? poll_interval : 10 * poll_interval))
      return refuse(UNAVAILABLE, "Stopped waiting. The rebuild goes on in the background.");
    order.set_step(is_everywhere ? cluster::RebuildOrder::POLL : cluster::RebuildOrder::START);
  }
}

/// `target` is a kind, or addresses with a line break between them.
tl::expected<rebuilt_partitions, refusal> rebuild_and_wait(session& with,
                                                           const std::string& target) {
  std::random_device chance;
  cluster::RebuildOrder order;
  order.set_id(uint64_t{chance()} << 32U | chance() | 1U);
  order.set_target(target);
  auto done = wait_for_rebuild(with, order);
  if (!done)
    return done;
  order.set_step(cluster::RebuildOrder::FINISH);
  if (const auto finished = with.questions().rebuild(order); !finished)
    return tl::unexpected{finished.error()};
  return done;
}

tl::expected<report, std::string> rebuild_address_or_kind(session& with,
                                                          const std::string& target) {
  if (!actors::installed_kinds().find(kind_of(target)))
    return tl::unexpected{"There is no entity type called \"" + std::string{kind_of(target)}
                          + "\". Give an address or a kind, as `actors` lists them."};
  const auto done = rebuild_and_wait(with, target);
  if (!done)
    return tl::unexpected{with.stopped()
                            ? std::string{"Stopped waiting. The rebuild goes on in the background."}
                            : with.explain(done.error())};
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

// -- patterns -------------------------------------------------------------------------------------

/// The numbers of a batch's targets, by partition.
using rebuild_groups = std::map<uint32_t, std::vector<size_t>>;

std::string listed_addresses(const batch_run& run, const rebuild_groups& groups) {
  std::string out;
  for (const auto& [partition, targets] : groups)
    for (const auto i : targets)
      out.append(out.empty() ? "" : "\n").append(run.name(i));
  return out;
}

refusal rebuild_single_target(session& with, const std::string& address, uint32_t partition) {
  const auto done = rebuild_and_wait(with, address);
  if (!done)
    return done.error();
  const auto& status = done->at(partition);
  if (status.failed() > 0)
    return {CONFLICT, status.error()};
  return status.rebuilt() > 0 ? refusal{OK, {}} : refusal{NOT_FOUND, "It has no records."};
}

/// A partition reports only counts, and release 0.4.0 finds nothing for a list. If a partition's
/// count falls short, its entities are therefore rebuilt one at a time.
void rebuild_listed(session& with, batch_run& run, const rebuild_groups& groups) {
  const auto done = rebuild_and_wait(with, listed_addresses(run, groups));
  for (const auto& [partition, targets] : groups)
    for (const auto i : targets)
      if (!done)
        run.finish(i, done.error());
      else if (done->at(partition).rebuilt() == targets.size())
        run.finish(i, {OK, {}});
      else if (!run.is_over())
        run.finish(i, rebuild_single_target(with, run.name(i), partition));
}

void rebuild_each_entity(session& with, batch_run& run) {
  constexpr size_t addresses_per_order = 500;
  for (size_t next = 0; next < run.size() && !run.is_over();) {
    rebuild_groups groups;
    for (const auto end = std::min(run.size(), next + addresses_per_order); next < end; ++next)
      groups[with.access().routes().index_of(run.name(next))].push_back(next);
    rebuild_listed(with, run, groups);
  }
}

tl::expected<report, std::string> rebuild_states(session& with, const invocation& how) {
  auto target = read_target(with, how.argument(0));
  if (!target)
    return tl::unexpected{target.error()};
  if (!wants_batch(how, *target))
    return rebuild_address_or_kind(with, target->text);
  if (actors::installed_kinds().find(target->text))
    target = target_pattern{target->text + "/*", true};
  const auto found = find_entities(with, *target, false);
  if (!found)
    return tl::unexpected{found.error()};
  return run_batch(with, how, *found,
                   {.command = "rebuild",
                    .verb = "Rebuild",
                    .past = "Rebuilt",
                    .noun = "entity",
                    .plural = "entities",
                    .act = [&with](batch_run& run) { rebuild_each_entity(with, run); },
                    .skips_missing = true});
}

} // namespace

command rebuild_command() {
  return {
    "rebuild",
    {{"ADDRESS|KIND|PATTERN", word_kind::address}},
    with_batch_options(),
    "Rebuild states from their events",
    "Replaces the snapshot of one entity, or of every entity of a kind, and waits until that\n"
    "is done. An entity's messages wait while it is being rebuilt. With a pattern, the command\n"
    "shows the matches and asks for confirmation. In a script, add --yes.",
    "rebuild " + application_shell().example_kind(),
    nullptr,
    rebuild_states};
}

} // namespace touchline::shell
