#include "nodes/cluster/replicas/replica_actor.hpp"

#include "actors/runtime/end_of_turn.hpp"
#include "actors/runtime/local_messages.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/replicas/parts/replica_reports.hpp"
#include "nodes/cluster/replicas/removed_replica.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <spdlog/spdlog.h>

#include <cassert>
#include <utility>

namespace touchline::cluster {

namespace {

using consensus::effects;
using consensus::member_role;
using std::chrono::milliseconds;
using storage::urgency;

/// Enough to know that there is room again: more than the pages of a small transaction.
constexpr size_t probe_bytes = size_t{256} << 10;

refusal led_elsewhere(uint32_t partition) {
  return {UNAVAILABLE, "Partition " + std::to_string(partition)
                         + " is no longer led by this node. The command may or may not have taken "
                           "effect; retry it with the same id."};
}

} // namespace

// -- starting and stopping ------------------------------------------------------------------------

replica_actor::replica_actor(caf::actor_config& config,
                             std::shared_ptr<const replica_environment> environment,
                             uint32_t partition, uint8_t generation)
  : event_based_actor{config},
    environment_{std::move(environment)},
    options_{environment_->options},
    partition_{partition},
    group_{group_of(partition)},
    ticks_{options_.core.heartbeat_ms},
    proposals_{options_, partition, environment_->queues->at[partition], *environment_->rounds,
               *environment_->time},
    writes_{*environment_->writer, partition, generation},
    log_{options_, *environment_->store, partition, environment_->partitions},
    history_{options_.core.leader_mark != 0, partition, *environment_->histories},
    schedule_{options_, partition, environment_->partitions,
              consensus::node_of(environment_->self)},
    applier_{options_, group_, history_.is_enabled()},
    readers_{partition},
    transfer_{*environment_->store, group_,
              [partition, all = environment_->partitions](std::string_view address) {
                return actors::partition_of(address, all) == partition;
              },
              options_.piece_bytes},
    followers_{*environment_->network},
    shrinker_{options_, environment_->partitions},
    purger_{*environment_->purge, *environment_->store, partition, environment_->partitions},
    placement_{options_, *environment_->network, partition} {
  environment_->running->fetch_add(1);
}

caf::behavior replica_actor::make_behavior() {
  load();
  show_gauges();
  plan_upkeep();
  return {[this](const proposals_waiting& x) {
            for (auto& next : x.group->take()) {
              if (leading_ && next.epoch == leading_term_) {
                proposals_.add(std::move(next));
                ask_for_round();
              } else {
                // Its partition has been told that the leadership is over.
                proposals_.release(next);
              }
            }
          },
          [this](propose_now) {
            proposals_.note_round_granted();
            settle();
          },
          [this](round_overdue) {
            proposals_.note_round_overdue();
            settle();
          },
          [this](const consensus_input& x) {
            if (obey_conflicts() || !core_)
              return;
            perform(core_->receive(x.bytes, now()));
            settle();
          },
          [this](const written_notice& x) { written(x); },
          [this](replica_tick x) {
            if (!core_ || !ticks_.take(x.number))
              return;
            perform(core_->tick(now()));
            settle();
          },
          [this](upkeep_tick) {
            upkeep();
            plan_upkeep();
          },
          [this](try_again) {
            if (const auto writable = environment_->store->check_writable(); !writable)
              stop(writable.error());
            else
              restart("checking whether it can write again");
          },
          [this](const disk_failure& x) {
            if (stopped_.must_stop_for(x))
              stop({x.code, x.why});
          },
          [this](peer_lost x) { lost_peer(x.node); },
          [this](stand_now x) {
            if (core_ && core_->term() == x.term && core_->role() == member_role::follower)
              perform(core_->stand_for_election(now()));
            settle();
          },
          [this](cut_log) {
            compact(true);
            settle();
          },
          [this](shrink_log) { return ask_to_shrink(); },
          [this](place_replicas& x) { placement_.place(std::move(x), leading_); },
          [this](hand_over x) { return hand_leadership(x.node); },
          [this](abdicate) {
            if (leading_ && hand_leadership(0).code != OK)
              restart("its entities keep failing");
          },
          [this](dissolve) {
            if (!environment_->histories->is_stopped(partition_))
              dissolve_all();
          },
          [this](map_proposal& x) { propose_with_barrier(std::move(x.batch)); },
          [this](const content_arrived& x) { take_piece(x); },
          [this](const content_request& x) { return give_content(x.query); },
          [this](replica_status_query) { return status(); },
          [this](const progress_query& x) { return progress(x); },
          [this](read_point_query) {
            auto promise = make_response_promise();
            wait_for_content(promise);
            return promise;
          }};
}

void replica_actor::on_exit() {
  environment_->marks->forget(partition_);
  leave_core({UNAVAILABLE, "The node is shutting down. Retry the command with the same id."});
  environment_->running->fetch_sub(1);
}

void replica_actor::load() {
  auto state = read_replica_state(*environment_->store, group_);
  const auto removed = read_removal_row(*environment_->store, group_);
  if (!state || !removed)
    return stop(state ? removed.error() : state.error());
  state->stored.removed = *removed;
  stopped_.clear();
  applier_.reset(state->applied);
  history_.reset(state->stored.committed);
  schedule_.note_applied();
  if (state->stored.hard.term <= 1)
    placement_.note_new_group(steady_ms());
  // Leftovers must go before the journal gets anything for the same indexes.
  if (auto clean_up = log_.load(*state); !clean_up.empty())
    write(std::move(clean_up), urgency::now);
  if (state->install) {
    transfer_.resume(*state->install);
    return unpack();
  }
  if (state->stored.snapshot && state->stored.snapshot->index > applier_.applied())
    return stop(
      {storage::error_code::damaged, "the stored state of partition " + group_
                                       + " ends before its log begins; empty the data directory, "
                                         "and the node will copy all data from the other nodes"});
  core_ = std::make_unique<consensus::core>(
    environment_->core_options_of(partition_),
    [this](uint64_t first, uint64_t last, size_t max_bytes, std::vector<consensus::entry>& out) {
      return read_entries(*environment_->store, group_, first, last, max_bytes, out);
    });
  perform(core_->start(std::move(state->stored), now()));
  obey_conflicts();
  settle();
}

void replica_actor::leave_core(const refusal& why) {
  ++signals().content_version;
  if (std::exchange(leading_, false))
    environment_->runtime->follow(partition_, why);
  runs_entities_ = false;
  purger_.abandon();
  if (core_)
    history_.publish(*core_);
  core_.reset();
  proposals_.clear();
  writes_.abandon();
  call_to_round(proposals_.leave_round_if_done());
  transfer_.clear();
  readers_.refuse_all(why);
  if (shrinker_.abandon())
    std::exchange(shrink_promise_, {}).deliver(why);
  ticks_.abandon();
}

void replica_actor::restart(const std::string& why) {
  spdlog::info("partition {}: restarting the replica: {}", partition_, why);
  leave_core(led_elsewhere(partition_));
  environment_->writer->forgive(static_cast<uint8_t>(partition_));
  storage::write_batch batch;
  batch.put_replica(group_, probe_field, std::string(probe_bytes, '\0'));
  write(std::move(batch), urgency::now, {.then = after_write::load});
}

void replica_actor::stop(const storage::storage_error& why) {
  const auto is_first = stopped_.text().empty();
  const auto answer = stopped_.note_error(why, core_.get());
  // They can be answered from what is stored, once the node knows of the pause.
  if (storage::pauses_writing(why.code))
    readers_.refuse_all({UNAVAILABLE, why.text + '.'});
  leave_core(answer);
  if (storage::pauses_writing(why.code)) {
    const auto is_full = why.code == storage::error_code::disk_full;
    if (is_first)
      spdlog::error("partition {}: the replica is paused until {}: {}", partition_,
                    is_full ? "the disk has free space" : "its files are back", why.text);
    delayed_send(caf::actor{this}, milliseconds{options_.disk_retry_ms}, try_again{});
  } else {
    spdlog::error("partition {}: the replica has stopped: {}", partition_, why.text);
  }
  tell();
}

bool replica_actor::obey_conflicts() {
  if (!environment_->histories->is_stopped(partition_)) {
    if (stopped_.end_conflict())
      restart("the conflict over its committed entries is resolved");
    return false;
  }
  if (core_)
    maintain_history(true);
  if (!core_)
    return true;
  const auto answer = stopped_.note_conflict();
  environment_->marks->forget(partition_);
  leave_core(answer);
  tell();
  return true;
}

// -- consensus ------------------------------------------------------------------------------------

/// Keeps the order that `effects` asks for. Messages that follow a new term or vote wait for it.
void replica_actor::perform(effects fx) {
  if (!core_->failure().empty())
    return stop({storage::error_code::damaged, core_->failure()});
  if (auto batch = log_.record(fx, schedule_, *environment_->time); !batch.empty()) {
    pending_write what;
    if (!fx.append.empty())
      what.entries
        = {.term = fx.append.back().term, .index = fx.first_index + fx.append.size() - 1};
    history_.add_commit_index(*core_, batch);
    // Until a snapshot is installed, the log on disk is the one before it.
    if (!core_->installing()) {
      // Other nodes may remember how far a removed replica had come.
      const auto last = core_->as_removed().last;
      what.reach = {core_->term(), last.term, last.index};
    }
    write_log(std::move(batch), what);
    // The write was refused, so no message that depends on it may leave.
    if (!core_)
      return;
    if (fx.hard)
      writes_.hold_messages_for_last_write();
  }
  if (fx.install) {
    spdlog::info("partition {}: fetching a snapshot from node {}", partition_,
                 consensus::node_of(fx.install->from));
    transfer_.fetch(*fx.install, core_->term());
    ask_piece();
  }
  if (!fx.messages.empty() && !writes_.try_hold(fx.messages))
    send_messages(std::move(fx.messages));
}

void replica_actor::send_messages(std::vector<consensus::outgoing> messages) {
  for (auto& message : messages)
    environment_->network->send(partition_, std::move(message));
}

void replica_actor::settle() {
  if (core_) {
    notice_role();
    history_.publish_new_leadership(*core_);
    propose_queued();
  }
  if (core_)
    apply();
  if (core_)
    if (const auto tick = ticks_.plan(core_->next_timeout_ms(), leading_, now()))
      delayed_send(caf::actor{this}, tick->delay, replica_tick{tick->number});
  call_to_round(proposals_.leave_round_if_done());
  ask_for_round();
}

void replica_actor::notice_role() {
  environment_->queues->at[partition_].is_shared.store(core_->members().servers.size() > 1,
                                                       std::memory_order_relaxed);
  const auto leads = core_->role() == member_role::leader;
  if (leading_ && (!leads || core_->term() != leading_term_)) {
    leading_ = runs_entities_ = false;
    placement_.note_leadership_lost();
    proposals_.clear();
    readers_.refuse_all(led_elsewhere(partition_));
    environment_->runtime->follow(partition_, led_elsewhere(partition_));
  }
  if (leads && !leading_) {
    leading_ = true;
    leading_term_ = core_->term();
    placement_.note_leadership_won(steady_ms());
  }
  if (leading_ && !runs_entities_ && !environment_->purge->is_held_back)
    run_entities();
  tell();
}

void replica_actor::run_entities() {
  if (!std::exchange(runs_entities_, true))
    environment_->runtime->lead(partition_, leading_term_);
}

void replica_actor::tell() {
  replica_news news;
  news.partition = partition_;
  stopped_.put_into(news);
  if (core_)
    put_consensus_into(news, *core_, leading_);
  news.behind = placement_.behind();
  news.purged = purger_.purged();
  if (!is_worth_telling(news, told_))
    return;
  told_ = news;
  signals().leader = consensus::node_of(news.leader);
  environment_->tell(news);
}

void replica_actor::lost_peer(uint32_t node) {
  schedule_.pause_for_elections(steady_ms());
  if (!core_ || core_->role() != member_role::follower || core_->leader() == 0
      || consensus::node_of(core_->leader()) != node)
    return;
  perform(core_->leader_lost(now()));
  settle();
  const auto rank = core_ ? election_rank(*core_, partition_) : std::nullopt;
  if (!rank)
    return;
  spdlog::info("partition {}: lost the leader, node {}", partition_, node);
  delayed_send(caf::actor{this}, milliseconds{options_.stagger_ms * static_cast<int64_t>(*rank)},
               stand_now{core_->term()});
}

/// What has arrived by the end of the turn shares an entry.
void replica_actor::call_to_round(const proposal_rounds::partitions& called) {
  for (const auto partition : called)
    if (auto replica
        = partition == partition_ ? caf::actor{this} : environment_->replicas->at(partition))
      actors::at_end_of_turn(actors::turn_stage::propose, [replica = std::move(replica)] {
        caf::anon_send(replica, propose_now{});
      });
}

void replica_actor::ask_for_round() {
  const auto request = proposals_.ask_for_round();
  call_to_round(request.called);
  if (request.wait_ms)
    delayed_send(caf::actor{this}, milliseconds{*request.wait_ms}, round_overdue{});
}

void replica_actor::propose_queued() {
  while (core_ && leading_) {
    auto entry = proposals_.propose_next(*core_);
    if (!entry)
      return;
    if (entry->has_barrier)
      applier_.await_barrier(entry->index);
    perform(std::move(entry->effects));
  }
}

/// For the cluster map and purge markers, which the node reads from the applied state.
void replica_actor::propose_with_barrier(std::string batch) {
  if (!leading_)
    return;
  proposals_.add_with_barrier(leading_term_, std::move(batch));
  settle();
}

// -- writing and applying -------------------------------------------------------------------------

void replica_actor::write(storage::write_batch batch, urgency when, const pending_write& what) {
  if (const auto submitted = writes_.submit(std::move(batch), when, what); !submitted)
    stop(submitted.error());
}

void replica_actor::write_log(storage::write_batch batch, pending_write what) {
  what.of_log = true;
  what.since_ms = steady_ms();
  write(std::move(batch), urgency::journal, what);
}

void replica_actor::flush_backlog() {
  if (const auto flushed = writes_.flush_backlog(); !flushed)
    stop(flushed.error());
}

void replica_actor::written(const written_notice& notice) {
  if (!writes_.is_current(notice))
    return;
  if (notice.error)
    return stop(*notice.error);
  const auto entries = writes_.note_written(notice);
  while (const auto durable = writes_.take_durable()) {
    applier_.note_durable(*durable);
    if (durable->then == after_write::nothing)
      continue;
    continue_with(durable->then);
    // That step may have stopped the replica.
    if (writes_.empty() && !core_)
      return;
  }
  if (core_ && entries.index > 0)
    perform(core_->entries_persisted(entries.index, entries.term, now()));
  if (core_)
    while (auto messages = writes_.take_released())
      send_messages(std::move(*messages));
  flush_backlog();
  tell_partition(proposals_.take_applied(applier_.applied()), true);
  readers_.release(applier_.applied());
  if (applier_.applied() % content_marks::distance == 0)
    mark_content();
  settle();
}

void replica_actor::continue_with(after_write step) {
  switch (step) {
    case after_write::nothing:
      return;
    case after_write::load:
      return load();
    case after_write::unpack:
      return unpack();
    case after_write::unpacked:
      return unpacked();
    case after_write::dissolved:
      return dissolved();
    case after_write::clean_log:
      return clean_log();
    case after_write::log_cleaned:
      if (shrinker_.note_cleaned())
        std::exchange(shrink_promise_, {}).deliver(refusal{OK, {}});
      return;
    case after_write::log_purged:
      purger_.note_last_write_durable();
      return tell();
  }
}

/// Committed entries are safe in the log, so they are applied late and together, unless a reader or
/// an entity that is being loaded waits for them.
void replica_actor::apply() {
  if (is_installing())
    return;
  const auto committed = core_->commit_index();
  const auto is_due
    = applier_.applying() < committed
      && (schedule_.is_due(steady_ms()) || !readers_.empty() || applier_.is_awaited(committed));
  while (is_due && applier_.has_step(committed)) {
    auto step = applier_.next_step(*core_);
    if (!step)
      return stop(step.error());
    write(std::move(step->batch), step->when, step->what);
    if (!core_)
      return;
  }
  if (applier_.applying() == committed)
    schedule_.note_applied();
  if (const auto token = proposals_.take_committed(committed); token != 0) {
    tell_partition(token, false);
    propose_queued();
  }
}

/// The partition's batches up to `token` are committed, or even applied. 0 stands for none.
void replica_actor::tell_partition(uint64_t token, bool is_applied) {
  if (token == 0)
    return;
  const auto ticket = actors::commit_ticket::ticket(token);
  if (auto partition = environment_->runtime->routes().here(partition_))
    send(partition,
         actors::commit_notice{
           actors::commit_ticket::incarnation(token), ticket, is_applied ? ticket : 0, {}});
}

void replica_actor::mark_content() const {
  if (environment_->content_sum && is_steady() && applier_.is_settled())
    environment_->marks->note(partition_,
                              {applier_.applied(), environment_->content_sum(partition_)});
}

// -- reads ----------------------------------------------------------------------------------------

void replica_actor::wait_for_content(caf::response_promise promise) {
  if (!runs_entities_ || !has_committed_in_term(*core_))
    promise.deliver(led_elsewhere(partition_));
  else if (readers_.add(read_index(*core_, *environment_->store, partition_), applier_.applied(),
                        std::move(promise)))
    write_content_now();
}

void replica_actor::write_content_now() {
  // The writer commits the delayed writes together with this one.
  storage::write_batch hurry;
  hurry.put_replica(group_, probe_field, {});
  write(std::move(hurry), urgency::now);
  settle();
}

replica_progress replica_actor::progress(const progress_query& query) {
  const auto is_readable = [this] { return is_steady() && !applier_.is_ahead_of_log(); };
  if (is_readable() && query.apply_to > applier_.applied()) {
    applier_.await(query.apply_to);
    write_content_now();
  }
  if (!is_readable())
    return {};
  auto out
    = progress_of(*core_, leading_, applier_.applied(), query.seen, options_.max_entry_bytes);
  out.content_version = signals().content_version;
  return out;
}

ReplicaStatus replica_actor::status() const {
  ReplicaStatus out;
  out.set_partition(partition_);
  out.set_failure(stopped_.text());
  out.set_applied_index(applier_.applied());
  out.set_log_bytes(log_.extent().bytes());
  out.set_installing(transfer_.is_fetching() || transfer_.is_unpacking());
  out.set_role("stopped");
  placement_.put_into(out, core_.get(), leading_);
  if (core_)
    put_consensus_into(out, *core_);
  return out;
}

// -- snapshots ------------------------------------------------------------------------------------

Reply replica_actor::give_content(const ContentQuery& query) {
  if (!leading_ || core_->term() != query.term())
    return failed(UNAVAILABLE, "this node is not the partition's leader in the requested term");
  followers_.note_piece_served(steady_ms());
  auto reply = transfer_.give(query, applier_.applied());
  history_.add_history(*core_, reply);
  return reply;
}

/// A busy or slow source is waited for, because a restart would copy everything again.
void replica_actor::go_on_fetching() {
  const auto time = steady_ms();
  const auto source = consensus::node_of(transfer_.source());
  const auto is_there = environment_->network->connected(source);
  const auto timeout_ms = is_there ? options_.fetch_timeout_ms : options_.lost_source_ms;
  if (core_->term() != transfer_.term())
    restart("node " + std::to_string(source)
            + ", which was sending the snapshot, is no longer the leader");
  else if (transfer_.is_overdue(time, timeout_ms))
    restart("node " + std::to_string(source) + " has stopped sending the snapshot");
  else if (is_there && transfer_.must_ask_again(time, options_.ask_again_ms))
    ask_piece();
}

void replica_actor::ask_piece() {
  environment_->network->ask_content(partition_, transfer_.source(),
                                     transfer_.next_query(steady_ms()));
}

void replica_actor::take_piece(const content_arrived& x) {
  if (obey_conflicts() || !core_)
    return;
  const auto source = snapshot_history(x.reply);
  if (transfer_.is_fetching() && history_.is_contradicted_by(source, *core_))
    return restart("the received snapshot lacks entries that are committed on this node");
  auto step = transfer_.take(x.cursor, x.reply);
  if (!step) {
    restart(step.error());
  } else if (step->next == transfer_next::ask) {
    write(std::move(step->batch), urgency::later);
    if (transfer_.is_fetching())
      ask_piece();
  } else if (step->next == transfer_next::unpack) {
    log_.erase_all(step->batch);
    core_->adopt_history(source);
    history_.add_history(*core_, step->batch);
    log_.extent().reset(transfer_.point().index + 1);
    writes_.forget_reach();
    environment_->reaches->forget(partition_);
    write(std::move(step->batch), urgency::now, {.then = after_write::unpack});
  }
}

void replica_actor::unpack() {
  ++signals().content_version;
  auto step = transfer_.unpack();
  if (!step)
    return stop(step.error());
  auto then = after_write::unpack;
  if (step->next == transfer_next::finished) {
    then = transfer_.is_dissolving() ? after_write::dissolved : after_write::unpacked;
    if (transfer_.is_dissolving())
      log_.erase_all(step->batch);
  }
  write(std::move(step->batch), urgency::now, {.then = then});
}

void replica_actor::unpacked() {
  const auto what = transfer_.finish();
  environment_->marks->forget(partition_);
  applier_.note_snapshot(what.applied, what.ahead_to);
  spdlog::info("partition {}: installed a snapshot up to entry {}", partition_, what.applied);
  if (!core_)
    return load();
  perform(core_->snapshot_installed(what.point, now()));
  settle();
}

/// The state is removed first, and the log and the replica's own rows last, so that a restart in
/// between still finds a group that no longer has this server.
void replica_actor::dissolve_all() {
  spdlog::info("partition {}: removing the replica from this node", partition_);
  environment_->reaches->forget(partition_);
  stopped_.end_conflict();
  const auto removed = core_ ? std::optional{core_->as_removed()} : std::nullopt;
  leave_core({UNAVAILABLE, "Partition " + group_ + " is no longer on this node."});
  if (removed)
    write(removal_row(group_, *removed), urgency::now);
  environment_->histories->forget(partition_);
  transfer_.dissolve();
  unpack();
}

void replica_actor::dissolved() {
  replica_news news;
  news.partition = partition_;
  news.dissolved = true;
  show_gauges(true);
  environment_->tell(news);
  quit();
}

// -- upkeep ---------------------------------------------------------------------------------------

void replica_actor::plan_upkeep() {
  delayed_send(caf::actor{this}, milliseconds{placement_.upkeep_pause_ms(steady_ms())},
               upkeep_tick{});
}

void replica_actor::upkeep() {
  show_gauges();
  flush_backlog();
  obey_conflicts();
  if (transfer_.is_fetching())
    go_on_fetching();
  // In a burst, the next entry carries the commit index without a sync of its own.
  if (core_)
    maintain_history(!schedule_.is_in_burst(steady_ms()));
  if (!core_)
    return;
  mark_content();
  if (writes_.reach().term > 0)
    environment_->reaches->note(partition_, writes_.reach());
  schedule_.set_successor(election_rank(*core_, partition_) == size_t{0});
  if (!leading_)
    placement_.forget_lag();
  else if (placement_.watch_lag(*core_, steady_ms())
           || voter_nodes(core_->committed_members().servers) != told_.voters)
    tell();
  // The others are a majority without this disk, so nobody else would notice that it hangs.
  if (leading_ && writes_.is_stuck(steady_ms(), options_.stuck_write_ms))
    hand_leadership(0);
  purge();
  compact(false);
  if (core_)
    shrink();
  // A new member would receive the entries that are to be purged.
  if (core_ && leading_ && purger_.is_purged())
    reconcile();
  settle();
}

void replica_actor::show_gauges(bool is_gone) const {
  const auto show = [&](const char* name, const char* help, uint64_t value) {
    nodes::show_gauge(system(), partition_, name, help, is_gone ? 0 : value);
  };
  show("replica-commit-index",
       "Index of the last log entry that this replica knows to be committed.",
       core_ ? core_->commit_index() : 0);
  show("replica-applied-index", "Index of the last log entry applied on this replica.",
       applier_.applied());
  show("replica-log-bytes", "Size of the retained log in bytes.", log_.extent().bytes());
}

/// With `stores_commit`, it stores the commit index of a log that has no other write to carry it.
void replica_actor::maintain_history(bool stores_commit) {
  history_.publish(*core_);
  history_.report_refused_leader(*core_);
  storage::write_batch batch;
  if (stores_commit)
    history_.add_commit_index(*core_, batch);
  if (!batch.empty())
    write_log(std::move(batch), {});
}

void replica_actor::compact(bool at_once) {
  if (core_ && !is_installing())
    if (const auto where = log_.due_cut(applier_.applied(), needs(), at_once))
      cut(*where);
}

bool replica_actor::cut(log_cut where, after_write then) {
  const auto [index, trailing] = log_.compaction_for(where, applier_.applied());
  effects fx;
  const auto point = core_->compact(index, trailing, now(), fx);
  perform(std::move(fx));
  if (!core_ || !point)
    return false;
  // Only entries that are durably applied leave the log.
  assert(point->index <= applier_.applied() && core_->first_index() <= applier_.applied() + 1);
  storage::write_batch batch;
  batch.put_replica(group_, snapshot_field, encode_snapshot(*point));
  history_.add_history(*core_, batch);
  log_.cut_before(core_->first_index(), batch);
  write_log(std::move(batch), {.then = then});
  return true;
}

caf::response_promise replica_actor::ask_to_shrink() {
  auto promise = make_response_promise();
  if (core_ && shrinker_.request(log_.extent().end(), steady_ms()))
    shrink_promise_ = promise;
  else
    promise.deliver(
      refusal{UNAVAILABLE, "The log of partition " + group_ + " cannot be cut at the moment."});
  return promise;
}

void replica_actor::shrink() {
  if (shrinker_.is_cleaning())
    return;
  const auto step
    = shrinker_.next_step(log_.extent(), applier_.applied(), needs(), is_installing(), steady_ms());
  if (step.cut && cut(*step.cut, after_write::clean_log) && core_)
    shrinker_.note_cleaning();
  else if (step.is_requested && core_)
    clean_log();
}

/// The store frees the space of erased entries only in a later transaction.
void replica_actor::clean_log() {
  shrinker_.note_cleaning();
  storage::write_batch batch;
  batch.put_meta(storage::clean_log_row, {});
  write(std::move(batch), urgency::now, {.then = after_write::log_cleaned});
}

void replica_actor::purge() {
  if (!is_steady() || !purger_.has_work())
    return;
  applier_.await(core_->commit_index());
  const auto [action, marker] = purger_.next_step(*core_, leading_, applier_.applied(),
                                                  log_.extent().first(), needs(), steady_ms());
  switch (action) {
    case purge_action::wait:
      return;
    case purge_action::run_entities:
      return run_entities();
    case purge_action::propose_marker:
      return propose_with_barrier(purger_.marker_batch(marker));
    case purge_action::cut_log:
      if (!cut({marker.index + 1, further_cuts::none}) || !core_)
        return;
      break;
    case purge_action::finish:
      break;
  }
  auto batch = purger_.last_write(marker.number);
  if (!batch)
    return stop(batch.error());
  write(std::move(*batch), urgency::now, {.then = after_write::log_purged});
}

/// One step at a time towards the wanted members, then towards the wanted leader.
void replica_actor::reconcile() {
  auto step = placement_.next_step(*core_);
  switch (step.move) {
    case member_move::none:
      if (const auto node = placement_.due_leader(*core_, needs().offered > 0, steady_ms()))
        hand_leadership(*node);
      break;
    case member_move::wait:
      break;
    case member_move::change:
      if (auto changed = core_->change(std::move(step.members), now())) {
        placement_.note_members_changed(steady_ms());
        perform(std::move(*changed));
      }
      break;
    case member_move::catch_up:
      perform(core_->catch_up(step.server, now()));
      break;
    case member_move::hand_over:
      hand_leadership(placement_.ready_leader(*core_));
      break;
  }
}

refusal replica_actor::hand_leadership(uint32_t node) {
  if (!leading_)
    return {UNAVAILABLE, "This node is not the leader of partition " + group_ + "."};
  if (node == consensus::node_of(environment_->self))
    return {OK, "Node " + std::to_string(node) + " already leads partition " + group_ + "."};
  const auto successor = placement_.successor(*core_, node);
  if (!successor)
    return successor.error();
  auto begun = core_->transfer(*successor, now());
  if (!begun)
    return {UNAVAILABLE, std::string{consensus::to_string(begun.error())}};
  perform(std::move(*begun));
  settle();
  return {OK, {}};
}

} // namespace touchline::cluster
