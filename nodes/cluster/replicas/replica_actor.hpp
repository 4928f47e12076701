// One replica of one partition: gives consensus its disk (the node's writer), its network and its
// time, puts what is committed into the content, and begins and ends the life of the partition's
// entities with leadership.
//
// Every handler ends in `settle`: notice a change of role, propose what piled up, apply what was
// committed, set the next tick. It never waits: writes are numbered, and `written` goes on from
// there.
#pragma once

#include "actors/runtime/runtime.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/replicas/apply_schedule.hpp"
#include "nodes/cluster/replicas/content_marks.hpp"
#include "nodes/cluster/replicas/content_transfer.hpp"
#include "nodes/cluster/replicas/lag_watch.hpp"
#include "nodes/cluster/replicas/log_extent.hpp"
#include "nodes/cluster/replicas/log_histories.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/member_steps.hpp"
#include "nodes/cluster/replicas/proposal_rounds.hpp"
#include "nodes/cluster/replicas/purge_marker.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"
#include "nodes/cluster/replicas/replica_progress.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/cluster/replicas/replicated_log.hpp"
#include "storage/writer.hpp"

#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>

#include <array>
#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// How a replica reaches the other members of its group. Thread safe.
class replica_network {
public:
  replica_network() = default;
  replica_network(const replica_network&) = delete;
  replica_network& operator=(const replica_network&) = delete;
  virtual ~replica_network() = default;

  /// Sends, or loses.
  virtual void send(uint32_t partition, consensus::outgoing message) = 0;

  /// Asks the leader `from` for a piece of content. The answer, if any, comes as `content_arrived`.
  virtual void ask_content(uint32_t partition, consensus::server_id from, ContentQuery query) = 0;

  /// Whether the node seems to be there.
  virtual bool connected(uint32_t node) const = 0;
};

/// What every replica of a node is given.
struct replica_environment {
  storage::store* store = nullptr;
  storage::writer* writer = nullptr;
  actors::runtime* runtime = nullptr;
  const actors::clock* time = nullptr;
  std::shared_ptr<replica_network> network;
  std::shared_ptr<proposal_queues> queues;
  std::shared_ptr<const replica_table> replicas;
  std::shared_ptr<proposal_rounds> rounds = std::make_shared<proposal_rounds>();
  replica_options options;
  uint32_t partitions = 1;
  consensus::server_id self = 0;
  uint32_t seed = 1;
  /// The sum over what the store holds of a partition; null when it keeps none. Thread safe.
  std::function<uint64_t(uint32_t partition)> content_sum;
  std::shared_ptr<content_marks> marks = std::make_shared<content_marks>();
  std::shared_ptr<log_reaches> reaches = std::make_shared<log_reaches>();
  std::shared_ptr<log_histories> histories = std::make_shared<log_histories>();
  std::shared_ptr<purge_state> purge = std::make_shared<purge_state>();
  /// By partition.
  std::shared_ptr<std::array<replica_signals, max_partitions>> signals
    = std::make_shared<std::array<replica_signals, max_partitions>>();
  /// Told whenever something changes. Thread safe.
  std::function<void(const replica_news&)> tell;
  std::shared_ptr<std::atomic<int64_t>> running = std::make_shared<std::atomic<int64_t>>(0);
};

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
  // -- types --------------------------------------------------------------------------------------

  /// What follows when a write is durable.
  struct pending_write {
    uint64_t number = 0;
    /// Entries of the log: the last of them, and its term.
    uint64_t entries_to = 0;
    uint64_t entries_term = 0;
    /// Of the log, or of a term or vote: durable when the journal has it.
    bool of_log = false;
    bool is_durable = false;
    /// With this write, when it is of the log.
    log_reach reach = {};
    /// When it was written, and the replica led.
    int64_t since_ms = 0;
    /// Effects: everything up to this index is in the content.
    uint64_t applied = 0;
    size_t effect_bytes = 0;
    /// A step of something that goes on when it is durable.
    void (replica_actor::*then)() = nullptr;
  };

  struct held_messages {
    /// They may leave when this write, of the log, is durable.
    uint64_t number = 0;
    std::vector<consensus::outgoing> messages;
  };

  /// An entry that this leader proposed: the newest batch in it.
  struct own_entry {
    uint64_t index = 0;
    uint64_t token = 0;
  };

  struct waiting_reader {
    uint64_t index = 0;
    caf::response_promise promise;
  };

  /// An operator's request to cut the entries before `end`.
  struct shrink_request {
    caf::response_promise promise;
    uint64_t end = 0;
    int64_t since_ms = 0;
    bool is_under_way = false;
  };

  /// How far a leader has come with the marker of a purge.
  struct marker_proposal {
    uint64_t number = 0;
    uint64_t term = 0;
    /// What was committed when it began.
    uint64_t index = 0;
    bool is_proposed = false;
  };

  // -- life ---------------------------------------------------------------------------------------

  void load();
  void clean_up(const replica_state& state);
  void start_core(consensus::stored_state stored);
  /// Forgets everything and begins anew from the disk, behind what is being written.
  void restart(const std::string& why);
  void stop(const storage::storage_error& why);
  void take_disk_failure(const disk_failure& x);
  void try_to_resume();
  void leave_core(const refusal& why);

  // -- consensus ----------------------------------------------------------------------------------

  void receive(const std::string& bytes);
  void perform(consensus::effects fx);
  void send_messages(std::vector<consensus::outgoing> messages);
  void settle();
  void notice_role();
  void run_entities();
  void tell();
  void schedule();
  void tick(uint64_t number);
  void ask_for_round();
  void leave_round_if_done();
  void call_to_round(const proposal_rounds::partitions& called);
  void propose_queued();
  void take_proposal(proposal& x);
  void take_map(map_proposal& x);
  void drop_queue();
  void left_queue(const proposal& x);
  void lost_peer(uint32_t node);
  /// How many voters stand before this one if the leader is lost; nothing if it would not stand.
  std::optional<size_t> election_rank() const;

  // -- conflicts ----------------------------------------------------------------------------------

  /// A node that is alone has nobody to compare its log with.
  bool keeps_history() const { return options_.core.leader_mark != 0; }
  void add_commit_index(storage::write_batch& batch);
  void publish_history() const;
  void publish_new_leadership();
  void maintain_history(bool stores_commit = true);
  /// Stops or resumes the replica as the node's conflicts demand. True while it is stopped.
  bool obey_conflicts();

  // -- writing ------------------------------------------------------------------------------------

  void write(storage::write_batch batch, storage::urgency when, pending_write what);
  void write_log(storage::write_batch batch, pending_write what);
  void flush_backlog();
  void written(const written_notice& notice);

  // -- content ------------------------------------------------------------------------------------

  bool apply_is_due();
  void apply();
  void tell_partition();
  void note_applied();
  uint64_t apply_up_to() const;
  void mark_content() const;
  /// `at_once`: also when it is not too long.
  void compact(bool at_once = false);
  /// How many further cuts may be needed before more entries are applied.
  enum class further_cuts : uint8_t { none, one, several };
  /// False if nothing was cut.
  bool cut_before(uint64_t from, further_cuts further, pending_write what);
  std::vector<uint64_t> wanted_entries() const;
  uint64_t offered_entry() const;
  uint64_t expiring_entry() const;
  void begin_fetch(const consensus::snapshot_offer& offer);
  void go_on_fetching();
  void ask_piece();
  void take_piece(content_arrived& x);
  void unpack();
  void unpacked();
  void dissolve_all();
  void dissolved();
  Reply give_content(const ContentQuery& query);
  void wait_for_content(caf::response_promise promise);
  void write_content_now();
  replica_progress progress(const progress_query& query);
  replica_signals& signals() const { return environment_->signals->at(partition_); }

  // -- old entries --------------------------------------------------------------------------------

  bool are_members_connected() const;
  caf::response_promise ask_to_shrink();
  void shrink();
  void clean_log();
  void log_cleaned();
  void end_shrinking(const refusal& outcome);

  // -- purging ------------------------------------------------------------------------------------

  bool is_purged() const { return purged_ >= environment_->purge->ordered; }
  void purge();
  void propose_marker(uint64_t number);
  bool has_deleted_records() const;
  bool is_cut_due(const purge_marker& marker);
  void erase_staged(uint64_t number);
  void log_purged();

  // -- members ------------------------------------------------------------------------------------

  void plan_upkeep();
  void upkeep();
  void show_gauges(bool is_gone = false) const;
  void watch_members();
  void watch_disk();
  void reconcile();
  group_view view() const;
  void abdicate_now();
  void prefer_leader();
  refusal hand_leadership(uint32_t node);
  ReplicaStatus status() const;

  uint64_t now() const { return static_cast<uint64_t>(environment_->time->steady_ms()); }

  std::shared_ptr<const replica_environment> environment_;
  const replica_options& options_;
  uint32_t partition_;
  uint8_t generation_;
  std::string group_;

  std::unique_ptr<consensus::core> core_;
  std::string failure_;
  bool disk_full_ = false;
  bool files_lost_ = false;
  bool disk_failed_ = false;
  /// The nodes of its committed voters when it last stopped.
  std::vector<uint32_t> last_voters_;
  /// What it has contradicts itself, or what the others have committed.
  bool damaged_ = false;

  /// See log_conflicts.
  bool stopped_by_conflict_ = false;
  consensus::server_id refused_leader_ = 0;
  /// The term of the newest entry, and whether an entry of that term is committed.
  std::pair<uint64_t, bool> published_leadership_;
  /// The commit index that was last handed to the writer.
  uint64_t written_commit_ = 0;

  bool leading_ = false;
  /// A leader does not while it is held back; see purge_state.
  bool runs_entities_ = false;
  uint64_t leading_term_ = 0;
  replica_news told_;
  uint64_t tick_number_ = 0;
  uint64_t tick_at_ms_ = 0;

  std::deque<proposal> queue_;
  /// `round_`: of the records in the queue. `is_in_round_`: until its entries are committed.
  enum class round_state : uint8_t { none, awaited, granted } round_ = round_state::none;
  bool is_in_round_ = false;
  bool has_round_timer_ = false;
  std::deque<own_entry> own_entries_;
  std::deque<own_entry> own_committed_;

  /// Writes up to `durable_write_` are durable, and so are those of the log up to `logged_write_`.
  uint64_t last_write_ = 0;
  uint64_t durable_write_ = 0;
  uint64_t logged_write_ = 0;
  /// Writes up to this one belong to an earlier life.
  uint64_t floor_ = 0;
  std::deque<pending_write> pending_;
  /// Writes that the writer had no room for, in order.
  struct unwritten {
    uint64_t token = 0;
    storage::write_batch batch;
    storage::urgency when = storage::urgency::now;
  };
  std::deque<unwritten> backlog_;
  std::deque<held_messages> held_;
  uint64_t hold_until_ = 0;

  /// What is in the content, durably, and what is on its way there.
  uint64_t applied_ = 0;
  uint64_t applying_ = 0;
  size_t applying_bytes_ = 0;
  /// See pending_install::ahead_to.
  uint64_t ahead_to_ = 0;
  /// Somebody waits for the content up to here.
  uint64_t awaited_ = 0;
  apply_schedule schedule_;
  log_extent log_;
  log_reach reach_;
  std::optional<shrink_request> shrink_request_;
  /// From a cut of old entries until the store has freed their space.
  bool is_cleaning_log_ = false;

  /// Numbers of purges: the newest that is done here, and the one whose last write is under way.
  uint64_t purged_ = 0;
  uint64_t purging_ = 0;
  marker_proposal marker_proposal_;
  /// Since when the marker has been applied and the log not cut; 0 otherwise.
  int64_t marker_applied_ms_ = 0;

  content_transfer transfer_;
  /// When another node last asked for content.
  int64_t served_ms_ = 0;
  std::vector<waiting_reader> readers_;

  std::vector<consensus::server_id> wanted_;
  zone_layout layout_;
  leader_pin pin_;
  /// The pin is new, so its node takes over without the usual wait.
  bool is_pin_new_ = false;
  /// Until then the next step towards them is expected at any moment.
  int64_t hurried_until_ms_ = 0;
  int64_t preferred_seen_ms_ = 0;
  /// Of a replica that began without having seen an election.
  int64_t new_until_ms_ = 0;
  lag_watch lag_;
};

} // namespace touchline::cluster
