// A node's runtime: the partitions that live here, and the way in.
#pragma once

#include "actors/runtime/entities/entity_actor.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "actors/runtime/supervision/supervisor_actor.hpp"
#include "storage/store.hpp"

#include <caf/actor_system_config.hpp>
#include <caf/scoped_actor.hpp>

#include <memory>
#include <optional>

namespace touchline::actors {

class effect_executor;

/// What a runtime is made of.
struct runtime_setup {
  runtime_options options;
  entity_kinds kinds{{}};
  /// The node's name, for people.
  std::string node = "node-1";
  const clock* time = &system_clock();
  /// See entity_environment; outlives the runtime.
  span_sink* spans = nullptr;
  /// Makes the answers that take long; outlives the runtime. Without it they are refused.
  side_reads* aside = nullptr;
  /// Plans the steps of archiving. Without it, the partitions do so on their own thread.
  background_runner background;
  /// Null for none, as in a simulation.
  std::shared_ptr<handler_guard> guard;
  /// See entity_environment: the seam through which a test makes handlers fail.
  std::function<void(const header&, uint32_t number)> before_decision;
};

/// Registers the message types with CAF: before the first actor system, and before CAF reads a
/// configuration. Calling it again does nothing.
void register_message_types();

/// Where a runtime reads and writes; both outlive it.
struct replicated_storage {
  storage::store* store = nullptr;
  commit_log* log = nullptr;
  step_down_callback step_down;
};

/// The partitions of one node.
class runtime {
public:
  /// Hosts the partitions that it is told to lead.
  static std::unique_ptr<runtime> start(caf::actor_system& system, runtime_setup setup,
                                        replicated_storage storage);

  runtime(const runtime&) = delete;
  runtime& operator=(const runtime&) = delete;

  /// Stops the partitions and waits for their actors: who runs the scheduler himself lets them end
  /// before, with `begin_end`.
  ~runtime();

  /// Tells the partitions to end and does not wait for it.
  void begin_end();

  /// Whether no actor of a partition is left.
  bool ended() const noexcept { return running_->load() == 0; }

  /// The entities of a partition live here from now on, in `epoch`, or no more.
  void lead(uint32_t index, uint64_t epoch);
  void follow(uint32_t index, refusal why);

  /// Effects run on `executor` from now on, or with null no longer. The change is asynchronous, so
  /// the previous executor may still be called.
  void run_effects(std::shared_ptr<effect_executor> executor);

  router& routes() noexcept { return *routes_; }
  const runtime_metrics& metrics() const noexcept { return *metrics_; }
  const failure_history& failures() const noexcept { return *failures_; }
  const entity_kinds& kinds() const noexcept { return kinds_; }
  storage::store& store() noexcept { return store_; }

  /// The node's clock, which knows when it is in doubt.
  const clock& time() const noexcept { return time_; }

  /// Waits until nothing is under way: every message handled, every record durable, every outbox
  /// empty. False after `timeout_ms`, or when the node failed.
  /// With `begun_until_ms`, flows that begin later are not waited for. Without `waits_for_store`,
  /// the records may be only in the log yet.
  bool settle(int64_t timeout_ms, int64_t begun_until_ms = 0, bool waits_for_store = true);

  /// Entities in memory.
  uint64_t active_entities();

  /// Asks the idle entities of this node to leave memory, and does not wait for it.
  void begin_passivation();

  /// Makes all idle entities leave memory, and gives clean pages back to the system.
  void passivate_all();

  /// Drops a dead letter for good. NOT_FOUND when there is none with this id.
  answer drop_dead_letter(const std::string& id);

  /// Makes an entity, or with an empty address the partition of `index`, fail as a defect would.
  void fail_entity(const std::string& address);
  void fail_partition(uint32_t index);

  /// Why the node cannot go on; nothing while it can.
  std::optional<refusal> failure() const;

private:
  runtime(caf::actor_system& system, runtime_setup setup, storage::store& store);

  void host(runtime_setup setup, replicated_storage storage);

  caf::actor_system& system_;
  storage::store& store_;
  entity_kinds kinds_;
  const clock& time_;
  std::unique_ptr<router> routes_;
  std::unique_ptr<runtime_metrics> metrics_;
  std::shared_ptr<failure_history> failures_ = std::make_shared<failure_history>();
  std::shared_ptr<node_failure> failure_ = std::make_shared<node_failure>();
  caf::actor supervisor_;
  caf::actor effects_;
  std::shared_ptr<std::atomic<bool>> runs_effects_;
  std::shared_ptr<std::atomic<int64_t>> running_;
};

} // namespace touchline::actors
