// One replica of one partition. It connects consensus to the node's writer, network and clock, and
// starts and stops the partition's entities with leadership. The classes in parts/ keep the state
// and make the decisions; this actor carries them out in the right order.
//
// Handlers end in `settle`, which notices a change of role, proposes the waiting batches, applies
// committed entries and sets the next tick. Nothing blocks: `written` continues after each write.
#pragma once

#include "nodes/cluster/replicas/content_transfer.hpp"
#include "nodes/cluster/replicas/parts/entry_applier.hpp"
#include "nodes/cluster/replicas/parts/follower_watch.hpp"
#include "nodes/cluster/replicas/parts/history_keeper.hpp"
#include "nodes/cluster/replicas/parts/log_purger.hpp"
#include "nodes/cluster/replicas/parts/log_shrinker.hpp"
#include "nodes/cluster/replicas/parts/member_placement.hpp"
#include "nodes/cluster/replicas/parts/proposal_pipeline.hpp"
#include "nodes/cluster/replicas/parts/stop_reason.hpp"
#include "nodes/cluster/replicas/parts/stored_log.hpp"
#include "nodes/cluster/replicas/parts/tick_timer.hpp"
#include "nodes/cluster/replicas/parts/waiting_readers.hpp"
#include "nodes/cluster/replicas/parts/write_queue.hpp"
#include "nodes/cluster/replicas/replica_environment.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <memory>
#include <string>
#include <vector>

namespace touchline::cluster {

/// The actor of one replica. See the head of this file.
class replica_actor : public caf::event_based_actor {
public:
  /// `generation` tells this replica's writes from those of an earlier one of the same partition in
  /// this process.
  replica_actor(caf::actor_config& config, std::shared_ptr<const replica_environment> environment,
                uint32_t partition, uint8_t generation);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.replica"; }

private:
  // Starting and stopping. Any call that writes may stop the replica, which resets `core_`.
  void load();
  /// Forgets everything, and loads it from the disk again once the earlier writes are done.
  void restart(const std::string& why);
  void stop(const storage::storage_error& why);
  void leave_core(const refusal& why);
  /// Stops or resumes the replica as the node's conflicts demand. True while it is stopped.
  bool obey_conflicts();

  // Consensus.
  void perform(consensus::effects fx);
  void send_messages(std::vector<consensus::outgoing> messages);
  void settle();
  void notice_role();
  void run_entities();
  void tell();
  void lost_peer(uint32_t node);
  void call_to_round(const proposal_rounds::partitions& called);
  void ask_for_round();
  void propose_queued();
  void propose_with_barrier(std::string batch);

  // Writing and applying.
  void write(storage::write_batch batch, storage::urgency when, const pending_write& what = {});
  void write_log(storage::write_batch batch, pending_write what);
  void flush_backlog();
  void written(const written_notice& notice);
  void continue_with(after_write step);
  void apply();
  void tell_partition(uint64_t token, bool is_applied);
  void mark_content() const;

  // Reads.
  void wait_for_content(caf::response_promise promise);
  void write_content_now();
  replica_progress progress(const progress_query& query);
  ReplicaStatus status() const;

  // Snapshots.
  Reply give_content(const ContentQuery& query);
  void go_on_fetching();
  void ask_piece();
  void take_piece(const content_arrived& x);
  void unpack();
  void unpacked();
  void dissolve_all();
  void dissolved();

  // Upkeep.
  void plan_upkeep();
  void upkeep();
  void show_gauges(bool is_gone = false) const;
  void maintain_history(bool stores_commit);
  void compact(bool at_once);
  /// False if nothing was cut.
  bool cut(log_cut where, after_write then = after_write::nothing);
  caf::response_promise ask_to_shrink();
  void shrink();
  void clean_log();
  void purge();
  void reconcile();
  refusal hand_leadership(uint32_t node);

  bool is_installing() const { return core_->installing() || transfer_.is_unpacking(); }
  /// The replica runs, and is neither fetching nor installing a snapshot.
  bool is_steady() const { return core_ && !is_installing() && !transfer_.is_fetching(); }
  follower_needs needs() const { return followers_.needs(*core_, leading_, steady_ms()); }
  replica_signals& signals() const { return environment_->signals->at(partition_); }
  int64_t steady_ms() const { return environment_->time->steady_ms(); }
  uint64_t now() const { return static_cast<uint64_t>(steady_ms()); }

  std::shared_ptr<const replica_environment> environment_;
  const replica_options& options_;
  uint32_t partition_;
  std::string group_;

  /// Null while the replica is stopped.
  std::unique_ptr<consensus::core> core_;
  bool leading_ = false;
  uint64_t leading_term_ = 0;
  /// A leader runs none while its node is held back; see purge_state.
  bool runs_entities_ = false;
  replica_news told_;
  /// The answer to the open request of `shrinker_`.
  caf::response_promise shrink_promise_;

  stop_reason stopped_;
  tick_timer ticks_;
  proposal_pipeline proposals_;
  write_queue writes_;
  stored_log log_;
  history_keeper history_;
  apply_schedule schedule_;
  entry_applier applier_;
  waiting_readers<caf::response_promise> readers_;
  content_transfer transfer_;
  follower_watch followers_;
  log_shrinker shrinker_;
  log_purger purger_;
  member_placement placement_;
};

} // namespace touchline::cluster
