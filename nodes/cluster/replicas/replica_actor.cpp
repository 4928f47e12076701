#include "nodes/cluster/replicas/replica_actor.hpp"

#include "actors/runtime/end_of_turn.hpp"
#include "actors/runtime/local_messages.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/time/timer_queue.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/replicas/removed_replica.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <cassert>
#include <utility>

namespace touchline::cluster {

namespace {

using consensus::effects;
using consensus::server_role;
using storage::urgency;

/// Enough to know that there is room again: more than the pages of a small transaction.
constexpr size_t probe_bytes = size_t{256} << 10;

/// Entries that become one batch of effects. A larger batch would be copied again as it grows.
constexpr size_t apply_step_bytes = size_t{96} << 10;

refusal led_elsewhere(uint32_t partition) {
  return {UNAVAILABLE, "Partition " + std::to_string(partition)
                         + " is no longer led by this node. The command may or may not have taken "
                           "effect; retry it with the same id."};
}

} // namespace

// -- life -----------------------------------------------------------------------------------------

replica_actor::replica_actor(caf::actor_config& config,
                             std::shared_ptr<const replica_environment> environment,
                             uint32_t partition, uint8_t generation)
  : event_based_actor{config},
    environment_{std::move(environment)},
    options_{environment_->options},
    partition_{partition},
    generation_{generation},
    group_{group_of(partition)},
    schedule_{options_, partition, environment_->partitions,
              consensus::node_of(environment_->self)},
    log_{options_},
    transfer_{*environment_->store, group_,
              [partition, all = environment_->partitions](std::string_view address) {
                return actors::partition_of(address, all) == partition;
              },
              options_.piece_bytes} {
  environment_->running->fetch_add(1);
}

caf::behavior replica_actor::make_behavior() {
  load();
  show_gauges();
  plan_upkeep();
  return {[this](const proposals_waiting& x) {
            for (auto& next : x.group->take())
              take_proposal(next);
          },
          [this](propose_now) {
            round_ = round_state::granted;
            is_in_round_ = true;
            settle();
          },
          [this](round_overdue) {
            has_round_timer_ = false;
            if (round_ == round_state::awaited)
              round_ = round_state::none;
            settle();
          },
          [this](const consensus_input& x) { receive(x.bytes); },
          [this](const written_notice& x) { written(x); },
          [this](replica_tick x) { tick(x.number); },
          [this](upkeep_tick) {
            upkeep();
            plan_upkeep();
          },
          [this](try_again) { try_to_resume(); },
          [this](const disk_failure& x) { take_disk_failure(x); },
          [this](peer_lost x) { lost_peer(x.node); },
          [this](stand_now x) {
            if (core_ && core_->term() == x.term
                && core_->role() == consensus::member_role::follower)
              perform(core_->stand_for_election(now()));
            settle();
          },
          [this](cut_log) {
            compact(true);
            settle();
          },
          [this](shrink_log) { return ask_to_shrink(); },
          [this](place_replicas& x) {
            wanted_ = std::move(x.wanted);
            layout_ = std::move(x.layout);
            if (x.pin.node != pin_.node)
              is_pin_new_ = leading_ && x.pin.node != 0;
            pin_ = std::move(x.pin);
          },
          [this](hand_over x) { return hand_leadership(x.node); },
          [this](abdicate) { abdicate_now(); },
          [this](dissolve) {
            if (!environment_->histories->is_stopped(partition_))
              dissolve_all();
          },
          [this](map_proposal& x) { take_map(x); },
          [this](content_arrived& x) { take_piece(x); },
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
  if (!state || !removed) {
    stop(state ? removed.error() : state.error());
    return;
  }
  state->stored.removed = *removed;
  disk_failed_ = false;
  failure_.clear();
  applied_ = applying_ = state->applied;
  written_commit_ = state->stored.committed;
  applying_bytes_ = 0;
  awaited_ = 0;
  schedule_.note_applied();
  log_.reset(state->stored.first_index, state->entry_bytes);
  if (state->stored.hard.term <= 1)
    new_until_ms_ = environment_->time->steady_ms() + options_.balance_ms;
  clean_up(*state);
  if (state->install) {
    transfer_.resume(*state->install);
    unpack();
    return;
  }
  if (state->stored.snapshot && state->stored.snapshot->index > applied_) {
    stop(
      {storage::error_code::damaged, "the stored state of partition " + group_
                                       + " ends before its log begins; empty the data directory, "
                                         "and the node will copy all data from the other nodes"});
    return;
  }
  start_core(std::move(state->stored));
}

/// What an earlier life left behind: entries behind a gap, pieces of content that were never used.
void replica_actor::clean_up(const replica_state& state) {
  storage::write_batch batch;
  if (state.leftover_from != 0)
    erase_entries(batch, group_, state.leftover_from, state.leftover_to + 1);
  if (state.lost_log)
    batch.put_replica(group_, snapshot_field, encode_snapshot(*state.stored.snapshot));
  if (!state.install)
    for (uint64_t piece = 1;; ++piece) {
      auto there = environment_->store->read_staged(group_, piece);
      if (!there || !*there)
        break;
      batch.erase_staged(group_, piece);
    }
  // Before anything that the journal gets of the same indexes.
  if (!batch.empty())
    write(std::move(batch), urgency::now, {});
}

void replica_actor::start_core(consensus::stored_state stored) {
  auto options = options_.core;
  options.id = environment_->self;
  // See schedule.
  options.heartbeat_ms = std::max(options.heartbeat_ms / 2, 1U);
  options.max_inflight_bytes
    = std::min(options.max_inflight_bytes, options_.node_inflight_bytes / environment_->partitions);
  options.seed = environment_->seed * 2'654'435'761u + partition_ * 40'503u + 1;
  core_ = std::make_unique<consensus::core>(
    options,
    [this](uint64_t first, uint64_t last, size_t max_bytes, std::vector<consensus::entry>& out) {
      return read_entries(*environment_->store, group_, first, last, max_bytes, out);
    });
  perform(core_->start(std::move(stored), now()));
  obey_conflicts();
  settle();
}

void replica_actor::leave_core(const refusal& why) {
  ++signals().content_version;
  if (std::exchange(leading_, false))
    environment_->runtime->follow(partition_, why);
  runs_entities_ = false;
  purging_ = 0;
  publish_history();
  core_.reset();
  drop_queue();
  held_.clear();
  backlog_.clear();
  pending_.clear();
  own_entries_.clear();
  own_committed_.clear();
  leave_round_if_done();
  transfer_.clear();
  reach_ = {};
  for (auto& reader : std::exchange(readers_, {}))
    reader.promise.deliver(why);
  end_shrinking(why);
  floor_ = hold_until_ = durable_write_ = logged_write_ = last_write_;
  tick_at_ms_ = 0;
}

void replica_actor::restart(const std::string& why) {
  spdlog::info("partition {}: restarting the replica: {}", partition_, why);
  leave_core(led_elsewhere(partition_));
  environment_->writer->forgive(static_cast<uint8_t>(partition_));
  storage::write_batch batch;
  batch.put_replica(group_, probe_field, std::string(probe_bytes, '\0'));
  write(std::move(batch), urgency::now, {.then = &replica_actor::load});
}

void replica_actor::take_disk_failure(const disk_failure& x) {
  // A paused replica looks at the store itself before it resumes.
  if (x.code == storage::error_code::io_error ? !disk_failed_ : failure_.empty())
    stop({x.code, x.why});
}

void replica_actor::try_to_resume() {
  if (const auto writable = environment_->store->check_writable(); !writable)
    stop(writable.error());
  else
    restart("checking whether it can write again");
}

void replica_actor::stop(const storage::storage_error& why) {
  auto first = failure_.empty();
  failure_ = why.text;
  disk_full_ = why.code == storage::error_code::disk_full;
  files_lost_ = why.code == storage::error_code::files_lost;
  disk_failed_ = why.code == storage::error_code::io_error;
  damaged_ = why.code == storage::error_code::damaged;
  // Where others take over, callers need no room on this disk: they try again.
  auto replicated = core_ && core_->committed_members().voters() > 1;
  auto full = disk_full_ ? advice_on_full_disk : ".";
  if (core_)
    last_voters_ = voter_nodes(core_->committed_members().servers);
  // They can be answered from what is stored, once the node knows of the pause.
  if (storage::pauses_writing(why.code))
    for (auto& reader : std::exchange(readers_, {}))
      reader.promise.deliver(refusal{UNAVAILABLE, why.text + '.'});
  leave_core({replicated ? UNAVAILABLE : actors::to_refusal(why).code, why.text + full});
  if (storage::pauses_writing(why.code)) {
    if (first)
      spdlog::error("partition {}: the replica is paused until {}: {}", partition_,
                    disk_full_ ? "the disk has free space" : "its files are back", why.text);
    delayed_send(caf::actor{this}, std::chrono::milliseconds{options_.disk_retry_ms}, try_again{});
  } else {
    spdlog::error("partition {}: the replica has stopped: {}", partition_, why.text);
  }
  tell();
}

// -- consensus ------------------------------------------------------------------------------------

void replica_actor::receive(const std::string& bytes) {
  if (obey_conflicts() || !core_)
    return;
  perform(core_->receive(bytes, now()));
  settle();
}

/// In the order that effects ask for. Messages that follow a new term or vote wait for it.
void replica_actor::perform(effects fx) {
  if (!core_->failure().empty()) {
    stop({storage::error_code::damaged, core_->failure()});
    return;
  }
  storage::write_batch batch;
  pending_write what;
  if (fx.hard)
    batch.put_replica(group_, vote_field, encode_vote(*fx.hard));
  if (fx.truncate_from) {
    erase_entries(batch, group_, *fx.truncate_from, log_.end());
    log_.truncate(*fx.truncate_from);
  }
  for (size_t i = 0; i < fx.append.size(); ++i) {
    auto bytes = encode_entry(fx.append[i]);
    batch.put_log(group_, fx.first_index + i, bytes);
    log_.append(fx.first_index + i, bytes.size());
    schedule_.note_entry(bytes.size(), environment_->time->steady_ms());
  }
  if (!fx.append.empty()) {
    what.entries_to = fx.first_index + fx.append.size() - 1;
    what.entries_term = fx.append.back().term;
  }
  if (!batch.empty()) {
    add_commit_index(batch);
    // Until content has been put in place, the log on disk is the one before.
    if (!core_->installing()) {
      // Other nodes may remember how far a removed replica had come.
      const auto last = core_->as_removed().last;
      what.reach = {core_->term(), last.term, last.index};
    }
    write_log(std::move(batch), what);
    // Refused: nothing of this may be said.
    if (!core_)
      return;
    if (fx.hard)
      hold_until_ = last_write_;
  }
  if (fx.install)
    begin_fetch(*fx.install);
  if (fx.messages.empty())
    return;
  if (hold_until_ > logged_write_)
    held_.push_back({hold_until_, std::move(fx.messages)});
  else
    send_messages(std::move(fx.messages));
}

void replica_actor::send_messages(std::vector<consensus::outgoing> messages) {
  for (auto& message : messages)
    environment_->network->send(partition_, std::move(message));
}

void replica_actor::settle() {
  if (core_) {
    notice_role();
    publish_new_leadership();
    propose_queued();
  }
  if (core_)
    apply();
  if (core_)
    schedule();
  leave_round_if_done();
  ask_for_round();
}

void replica_actor::notice_role() {
  environment_->queues->at[partition_].is_shared.store(core_->members().servers.size() > 1,
                                                       std::memory_order_relaxed);
  auto leads = core_->role() == consensus::member_role::leader;
  if (leading_ && (!leads || core_->term() != leading_term_)) {
    leading_ = runs_entities_ = is_pin_new_ = false;
    drop_queue();
    own_entries_.clear();
    own_committed_.clear();
    for (auto& reader : std::exchange(readers_, {}))
      reader.promise.deliver(led_elsewhere(partition_));
    environment_->runtime->follow(partition_, led_elsewhere(partition_));
  }
  if (leads && !leading_) {
    leading_ = true;
    leading_term_ = core_->term();
    preferred_seen_ms_ = environment_->time->steady_ms();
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
  news.failure = failure_;
  news.disk_full = disk_full_ && !failure_.empty();
  news.files_lost = files_lost_ && !failure_.empty();
  if (news.disk_full || news.files_lost)
    news.paused_voters = last_voters_;
  news.disk_failed = disk_failed_;
  news.damaged = damaged_ && !failure_.empty();
  if (core_) {
    news.term = core_->term();
    news.leader = core_->leader();
    const auto& members = core_->committed_members();
    news.expelled = !members.servers.empty() && !members.find(environment_->self);
    if (leading_)
      news.voters = voter_nodes(members.servers);
  }
  news.behind = lag_.behind();
  news.purged = purged_;
  if (news.term == told_.term && news.leader == told_.leader && news.expelled == told_.expelled
      && news.failure == told_.failure && news.behind == told_.behind && news.purged == told_.purged
      && news.voters == told_.voters)
    return;
  told_ = news;
  signals().leader = consensus::node_of(news.leader);
  environment_->tell(news);
}

/// One tick is under way at a time; an earlier one replaces it. All leaders on a node tick at the
/// same multiples of the heartbeat interval, so their heartbeats share a message. The core wants
/// one after half an interval of silence, which is therefore always due by then.
void replica_actor::schedule() {
  auto at = core_->next_timeout_ms();
  if (const uint64_t interval = options_.core.heartbeat_ms; leading_ && at % interval != 0)
    at = std::max(at, at - at % interval + interval);
  auto time = now();
  if (tick_at_ms_ > time && tick_at_ms_ <= at)
    return;
  tick_at_ms_ = std::max(at, time + 1);
  std::chrono::milliseconds delay{tick_at_ms_ - time};
  // An election timer must not be late: the other follower's request for a vote would wake this
  // node, both would stand at once, and the vote would be split.
  if (!leading_)
    delay = std::chrono::floor<std::chrono::milliseconds>(
      actors::timer_queue::delay_to_fire_within(delay));
  delayed_send(caf::actor{this}, std::max(delay, std::chrono::milliseconds{1}),
               replica_tick{++tick_number_});
}

void replica_actor::tick(uint64_t number) {
  if (!core_ || number != tick_number_)
    return;
  tick_at_ms_ = 0;
  perform(core_->tick(now()));
  settle();
}

void replica_actor::take_proposal(proposal& x) {
  if (!leading_ || x.epoch != leading_term_) {
    // Of a leadership that is over: its partition has been told.
    left_queue(x);
    return;
  }
  queue_.push_back(std::move(x));
  ask_for_round();
}

void replica_actor::ask_for_round() {
  if (queue_.empty() || round_ != round_state::none)
    return;
  round_ = round_state::awaited;
  // Without other members there is no message to share, and the writer groups the syncs.
  const auto called = environment_->queues->at[partition_].is_shared
                        ? environment_->rounds->join(partition_, environment_->time->steady_ms())
                        : proposal_rounds::partitions{partition_};
  call_to_round(called);
  if (called.empty() && !std::exchange(has_round_timer_, true)) {
    const auto wait_ms = environment_->rounds->time_left_ms(environment_->time->steady_ms());
    delayed_send(caf::actor{this}, std::chrono::milliseconds{wait_ms}, round_overdue{});
  }
}

void replica_actor::leave_round_if_done() {
  if (queue_.empty())
    round_ = round_state::none;
  if (own_entries_.empty() && std::exchange(is_in_round_, false))
    call_to_round(environment_->rounds->leave(partition_));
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

void replica_actor::take_map(map_proposal& x) {
  if (!leading_)
    return;
  auto& waiting = environment_->queues->at[partition_];
  waiting.batches += 2;
  waiting.bytes += x.batch.size();
  // Its own ticket is 0: no partition waits for it. The node reads the map in the content: a
  // barrier follows.
  auto token = queue_.empty() ? uint64_t{0} : queue_.back().token;
  queue_.push_back({leading_term_, token, std::move(x.batch)});
  queue_.push_back({leading_term_, token, {}});
  settle();
}

void replica_actor::drop_queue() {
  for (auto& x : std::exchange(queue_, {}))
    left_queue(x);
}

/// Makes room for others.
void replica_actor::left_queue(const proposal& x) {
  auto& waiting = environment_->queues->at[partition_];
  assert(waiting.batches > 0 && waiting.bytes >= x.batch.size());
  --waiting.batches;
  waiting.bytes -= x.batch.size();
}

void replica_actor::propose_queued() {
  while (leading_ && round_ == round_state::granted && !queue_.empty()
         && own_entries_.size() < options_.pipeline) {
    size_t taken = 0;
    size_t bytes = 0;
    for (; taken < queue_.size(); ++taken) {
      if (taken > 0 && bytes + queue_[taken].batch.size() > options_.max_entry_bytes)
        break;
      bytes += frame_length_bytes + queue_[taken].batch.size();
    }
    auto content = std::make_shared<std::string>();
    content->reserve(bytes);
    auto barrier = false;
    for (size_t i = 0; i < taken; ++i) {
      add_frame(*content, queue_[i].batch);
      barrier = barrier || queue_[i].batch.empty();
    }
    auto index = core_->last_index() + 1;
    auto token = queue_[taken - 1].token;
    auto proposed = core_->propose({std::move(content)}, now());
    // While leadership is being transferred nothing is taken; it is tried again at each event.
    if (!proposed)
      return;
    for (size_t i = 0; i < taken; ++i) {
      left_queue(queue_.front());
      queue_.pop_front();
    }
    assert(own_entries_.empty() || own_entries_.back().index < index);
    own_entries_.push_back({index, token});
    if (environment_->queues->at[partition_].is_shared) {
      environment_->rounds->start(partition_, environment_->time->steady_ms());
      is_in_round_ = true;
    }
    if (barrier)
      awaited_ = index;
    perform(std::move(*proposed));
    if (!core_)
      return;
  }
}

/// The voters stand one after another, in an order that differs between partitions.
std::optional<size_t> replica_actor::election_rank() const {
  if (!core_ || core_->leader() == 0)
    return std::nullopt;
  std::vector<consensus::server_id> voters;
  for (const auto& server : core_->members().servers)
    if (server.role == server_role::voter && server.id != core_->leader())
      voters.push_back(server.id);
  const auto at = std::ranges::find(voters, environment_->self);
  if (at == voters.end())
    return std::nullopt;
  return (static_cast<size_t>(at - voters.begin()) + partition_) % voters.size();
}

void replica_actor::lost_peer(uint32_t node) {
  schedule_.pause_for_elections(environment_->time->steady_ms());
  if (!core_ || core_->role() != consensus::member_role::follower || core_->leader() == 0
      || consensus::node_of(core_->leader()) != node)
    return;
  perform(core_->leader_lost(now()));
  settle();
  const auto rank = election_rank();
  if (!rank)
    return;
  spdlog::info("partition {}: lost the leader, node {}", partition_, node);
  delayed_send(caf::actor{this},
               std::chrono::milliseconds{options_.stagger_ms * static_cast<int64_t>(*rank)},
               stand_now{core_->term()});
}

// -- conflicts ------------------------------------------------------------------------------------

/// Shares a write that happens anyway, so that no command waits for it.
void replica_actor::add_commit_index(storage::write_batch& batch) {
  if (!keeps_history() || core_->installing())
    return;
  const auto committed = std::min(core_->commit_index(), core_->last_index());
  if (committed <= written_commit_)
    return;
  written_commit_ = committed;
  batch.put_replica(group_, committed_field, encode_applied(committed));
}

/// Lets the node tell others what is committed here.
void replica_actor::publish_history() const {
  if (core_ && keeps_history())
    environment_->histories->note(partition_, {core_->history(), core_->term()});
}

/// Logs can only start to differ with a new leader. Its first entry and its first commit are
/// published at once, so that a node that connects a moment later is compared with them.
void replica_actor::publish_new_leadership() {
  const auto& history = core_->history();
  if (history.leaderships.empty())
    return;
  const auto& newest = history.leaderships.back();
  const std::pair state{newest.term, history.committed >= newest.first};
  if (std::exchange(published_leadership_, state) != state)
    publish_history();
}

/// Stores the last commit of a quiet log, among other things.
void replica_actor::maintain_history(bool stores_commit) {
  publish_history();
  const auto refused = core_->refused_leader();
  if (std::exchange(refused_leader_, refused) != refused && refused != 0)
    spdlog::error(
      "partition {}: this node refuses to follow node {}, which lacks committed entries",
      partition_, consensus::node_of(refused));
  storage::write_batch batch;
  if (stores_commit)
    add_commit_index(batch);
  if (!batch.empty())
    write_log(std::move(batch), {});
}

bool replica_actor::obey_conflicts() {
  if (!environment_->histories->is_stopped(partition_)) {
    if (std::exchange(stopped_by_conflict_, false))
      restart("the conflict over its committed entries is resolved");
    return false;
  }
  if (core_)
    maintain_history();
  if (!core_)
    return true;
  stopped_by_conflict_ = true;
  disk_full_ = files_lost_ = damaged_ = false;
  failure_ = "the partition is stopped until an operator resolves a conflict between its replicas";
  environment_->marks->forget(partition_);
  leave_core({UNAVAILABLE, failure_ + '.'});
  tell();
  return true;
}

// -- writing --------------------------------------------------------------------------------------

void replica_actor::write(storage::write_batch batch, urgency when, pending_write what) {
  what.number = ++last_write_;
  pending_.push_back(what);
  auto token = write_token::make(partition_, generation_, what.number);
  if (backlog_.empty()) {
    switch (environment_->writer->submit(std::move(batch), token, when)) {
      case storage::submitted::queued:
        return;
      case storage::submitted::stopped:
        stop({storage::error_code::io_error,
              "storage has stopped: " + environment_->writer->statistics().last_error});
        return;
      case storage::submitted::overloaded:
        break;
    }
  }
  backlog_.push_back({token, std::move(batch), when});
}

void replica_actor::write_log(storage::write_batch batch, pending_write what) {
  what.of_log = true;
  what.since_ms = environment_->time->steady_ms();
  write(std::move(batch), urgency::journal, what);
}

void replica_actor::flush_backlog() {
  while (!backlog_.empty()) {
    auto& [token, batch, when] = backlog_.front();
    // What was in no hurry has waited.
    auto result = environment_->writer->submit(std::move(batch), token,
                                               when == urgency::later ? urgency::now : when);
    if (result == storage::submitted::overloaded)
      return;
    if (result == storage::submitted::stopped) {
      stop({storage::error_code::io_error,
            "storage has stopped: " + environment_->writer->statistics().last_error});
      return;
    }
    backlog_.pop_front();
  }
}

void replica_actor::written(const written_notice& notice) {
  if (notice.generation != generation_ || notice.number <= floor_)
    return;
  assert(notice.number <= last_write_);
  if (notice.error) {
    stop(*notice.error);
    return;
  }
  uint64_t entries_to = 0;
  uint64_t entries_term = 0;
  for (auto& x : pending_) {
    if (x.number > notice.number)
      break;
    if (!x.of_log || std::exchange(x.is_durable, true))
      continue;
    if (x.reach.term > 0)
      reach_ = x.reach;
    if (x.entries_to == 0)
      continue;
    entries_to = x.entries_to;
    entries_term = x.entries_term;
  }
  logged_write_ = std::max(logged_write_, notice.number);
  if (!notice.journaled)
    durable_write_ = std::max(durable_write_, notice.number);
  assert(durable_write_ <= logged_write_);
  while (!pending_.empty()
         && (pending_.front().is_durable || pending_.front().number <= durable_write_)) {
    auto x = pending_.front();
    pending_.pop_front();
    applied_ = std::max(applied_, x.applied);
    assert(applied_ <= applying_ && x.effect_bytes <= applying_bytes_);
    applying_bytes_ -= x.effect_bytes;
    if (x.then) {
      (this->*x.then)();
      // It may have begun anew.
      if (pending_.empty() && !core_)
        return;
    }
  }
  if (core_ && entries_to > 0)
    perform(core_->entries_persisted(entries_to, entries_term, now()));
  while (core_ && !held_.empty() && held_.front().number <= logged_write_) {
    send_messages(std::move(held_.front().messages));
    held_.pop_front();
  }
  flush_backlog();
  note_applied();
  if (applied_ % content_marks::distance == 0)
    mark_content();
  settle();
}

// -- content --------------------------------------------------------------------------------------

/// The log has what is committed: it goes into the content late and together, unless somebody wants
/// to read it, or an entity that comes to life does.
bool replica_actor::apply_is_due() {
  return schedule_.is_due(environment_->time->steady_ms()) || !readers_.empty()
         || (awaited_ > applying_ && awaited_ <= core_->commit_index());
}

/// Effects go with the next entries that are written, or a moment later.
void replica_actor::apply() {
  if (core_->installing() || transfer_.is_unpacking())
    return;
  auto due = applying_ < core_->commit_index() && apply_is_due();
  while (due && applying_ < apply_up_to() && applying_bytes_ < options_.max_applying_bytes) {
    auto entries = core_->entries(applying_ + 1, apply_up_to(),
                                  std::min(options_.max_entry_bytes, apply_step_bytes));
    if (entries.empty()) {
      stop({storage::error_code::io_error, "committed entry " + std::to_string(applying_ + 1)
                                             + " of partition " + group_ + " cannot be read"});
      return;
    }
    storage::write_batch batch;
    // Readers wait for the next transaction, or a moment: theirs would hold up commands.
    auto hurry = awaited_ > applying_;
    hurry = hurry || (applying_ + entries.size()) % content_marks::distance == 0;
    for (auto& entry : entries) {
      ++applying_;
      if (entry.type != consensus::entry_type::command)
        continue;
      if (auto added = append_frames(*entry.data, batch); !added) {
        stop({added.error().code, "entry " + std::to_string(applying_) + " of partition " + group_
                                    + " is damaged: " + added.error().text});
        return;
      }
    }
    // After a restart the content may be ahead of this index; what is added to it is not.
    assert(applying_ <= core_->commit_index());
    batch.put_replica(group_, applied_field, encode_applied(applying_));
    if (keeps_history())
      batch.put_replica(group_, applied_point_field, encode_snapshot(core_->point_at(applying_)));
    pending_write what;
    what.applied = applying_;
    what.effect_bytes = batch.size_bytes();
    applying_bytes_ += what.effect_bytes;
    write(std::move(batch), hurry ? urgency::now : urgency::later, what);
    if (!core_)
      return;
  }
  if (applying_ == core_->commit_index())
    schedule_.note_applied();
  tell_partition();
}

/// Where all replicas compare what they hold, nothing follows before it is written.
uint64_t replica_actor::apply_up_to() const {
  constexpr auto distance = content_marks::distance;
  auto stop = (applied_ / distance + 1) * distance;
  return std::min(core_->commit_index(), stop);
}

void replica_actor::mark_content() const {
  if (environment_->content_sum && core_ && applied_ > 0 && applied_ == applying_
      && is_comparable(applied_, ahead_to_) && !core_->installing() && !transfer_.is_fetching()
      && !transfer_.is_unpacking())
    environment_->marks->note(partition_, {applied_, environment_->content_sum(partition_)});
}

/// Own entries up to the commit index will survive.
void replica_actor::tell_partition() {
  uint64_t token = 0;
  while (!own_entries_.empty() && own_entries_.front().index <= core_->commit_index()) {
    token = std::max(token, own_entries_.front().token);
    own_committed_.push_back(own_entries_.front());
    own_entries_.pop_front();
  }
  if (token == 0)
    return;
  if (auto partition = environment_->runtime->routes().here(partition_))
    send(partition,
         actors::commit_notice{
           actors::commit_ticket::incarnation(token), actors::commit_ticket::ticket(token), 0, {}});
  propose_queued();
}

void replica_actor::note_applied() {
  uint64_t token = 0;
  while (!own_committed_.empty() && own_committed_.front().index <= applied_) {
    token = std::max(token, own_committed_.front().token);
    own_committed_.pop_front();
  }
  if (token != 0)
    if (auto partition = environment_->runtime->routes().here(partition_)) {
      auto ticket = actors::commit_ticket::ticket(token);
      send(partition,
           actors::commit_notice{actors::commit_ticket::incarnation(token), ticket, ticket, {}});
    }
  std::erase_if(readers_, [this](waiting_reader& reader) {
    if (reader.index > applied_)
      return false;
    reader.promise.deliver(refusal{OK, {}});
    return true;
  });
}

/// From where on others may still ask for entries: members that are connected and behind.
std::vector<uint64_t> replica_actor::wanted_entries() const {
  std::vector<uint64_t> out;
  if (!leading_)
    return out;
  for (auto& server : core_->members().servers)
    if (server.id != environment_->self
        && environment_->network->connected(consensus::node_of(server.id)))
      // Sending an entry takes the term of the one before it.
      if (auto match = core_->match_index(server.id); match > 0)
        out.push_back(match);
  return out;
}

/// The snapshot that members are copying or catching up from, or 0. A short absence is no reason to
/// let them copy it again.
uint64_t replica_actor::offered_entry() const {
  constexpr int64_t absence_ms = 30'000;
  uint64_t out = 0;
  if (!leading_)
    return out;
  auto is_copying = environment_->time->steady_ms() - served_ms_ < absence_ms;
  for (auto& server : core_->members().servers)
    if (auto offered = core_->offered_index(server.id);
        offered > 0
        && (is_copying || environment_->network->connected(consensus::node_of(server.id))))
      out = out == 0 ? offered : std::min(out, offered);
  return out;
}

/// The last entry that is about to leave the journal. While a member is away the log keeps its
/// usual length, so that the member needs no snapshot.
uint64_t replica_actor::expiring_entry() const {
  return are_members_connected() ? environment_->store->expiring_log_index(group_) : 0;
}

/// The content is the snapshot: what has been applied may go from the log.
void replica_actor::compact(bool at_once) {
  if (!core_ || core_->installing() || transfer_.is_unpacking())
    return;
  const auto expiring = expiring_entry();
  const auto from = log_.first_kept(applied_, wanted_entries(), offered_entry(), at_once, expiring);
  // Entries keep expiring between two batches of effects, and LMDB would get those that stay.
  const auto is_gradual = !at_once && expiring >= log_.first();
  if (from)
    cut_before(*from, is_gradual ? further_cuts::several : further_cuts::one, {});
}

/// Consensus cuts only once at each index, so newer ones are left for further cuts.
bool replica_actor::cut_before(uint64_t from, further_cuts further, pending_write what) {
  // A purge could not cut again at this index, and a quiet partition gets no further one.
  if (const auto marker = read_marker(*environment_->store, partition_, environment_->partitions);
      marker.index < applied_)
    from = std::max(from, marker.index + 1);
  auto index = applied_;
  if (further != further_cuts::none && from < applied_)
    index = further == further_cuts::one ? applied_ - 1 : from;
  effects fx;
  auto point = core_->compact(index, index + 1 - from, now(), fx);
  perform(std::move(fx));
  if (!core_ || !point)
    return false;
  // What leaves the log is in the content, durably.
  auto first = core_->first_index();
  assert(point->index <= applied_ && first <= applied_ + 1);
  storage::write_batch batch;
  batch.put_replica(group_, snapshot_field, encode_snapshot(*point));
  if (keeps_history())
    batch.put_replica(group_, history_field, encode_history(core_->history()));
  erase_entries(batch, group_, log_.first(), first);
  log_.cut(first);
  write_log(std::move(batch), what);
  return true;
}

void replica_actor::begin_fetch(const consensus::snapshot_offer& offer) {
  spdlog::info("partition {}: fetching a snapshot from node {}", partition_,
               consensus::node_of(offer.from));
  transfer_.fetch(offer, core_->term());
  ask_piece();
}

/// A busy or slow source is waited for: whoever begins anew copies everything again.
void replica_actor::go_on_fetching() {
  auto time = environment_->time->steady_ms();
  auto source = consensus::node_of(transfer_.source());
  auto is_there = environment_->network->connected(source);
  auto patience = is_there ? options_.fetch_timeout_ms : options_.lost_source_ms;
  if (core_->term() != transfer_.term())
    restart("node " + std::to_string(source)
            + ", which was sending the snapshot, is no longer the leader");
  else if (transfer_.is_overdue(time, patience))
    restart("node " + std::to_string(source) + " has stopped sending the snapshot");
  else if (is_there && transfer_.must_ask_again(time, options_.ask_again_ms))
    ask_piece();
}

void replica_actor::ask_piece() {
  environment_->network->ask_content(partition_, transfer_.source(),
                                     transfer_.next_query(environment_->time->steady_ms()));
}

void replica_actor::take_piece(content_arrived& x) {
  if (obey_conflicts() || !core_)
    return;
  // Releases up to 0.2.0 send an empty history, which contradicts nothing.
  const auto source = to_history(x.reply.content().history()).value_or(consensus::log_history{});
  if (keeps_history() && transfer_.is_fetching()
      && consensus::first_difference(source, core_->history().committed_part())) {
    restart("the received snapshot lacks entries that are committed on this node");
    return;
  }
  auto step = transfer_.take(x.cursor, x.reply);
  if (!step) {
    restart(step.error());
  } else if (step->next == transfer_next::ask) {
    write(std::move(step->batch), urgency::later, {});
    if (transfer_.is_fetching())
      ask_piece();
  } else if (step->next == transfer_next::unpack) {
    erase_entries(step->batch, group_, log_.first(), log_.end());
    core_->adopt_history(source);
    if (keeps_history())
      step->batch.put_replica(group_, history_field, encode_history(core_->history()));
    log_.reset(transfer_.point().index + 1);
    reach_ = {};
    environment_->reaches->forget(partition_);
    write(std::move(step->batch), urgency::now, {.then = &replica_actor::unpack});
  }
}

void replica_actor::unpack() {
  ++signals().content_version;
  auto step = transfer_.unpack();
  if (!step) {
    stop(step.error());
    return;
  }
  auto then = &replica_actor::unpack;
  if (step->next == transfer_next::finished) {
    then = transfer_.is_dissolving() ? &replica_actor::dissolved : &replica_actor::unpacked;
    if (transfer_.is_dissolving())
      erase_entries(step->batch, group_, log_.first(), log_.end());
  }
  write(std::move(step->batch), urgency::now, {.then = then});
}

void replica_actor::unpacked() {
  auto what = transfer_.finish();
  environment_->marks->forget(partition_);
  applied_ = applying_ = what.applied;
  ahead_to_ = what.ahead_to;
  spdlog::info("partition {}: installed a snapshot up to entry {}", partition_, applied_);
  if (core_) {
    perform(core_->snapshot_installed(what.point, now()));
    settle();
  } else {
    load();
  }
}

/// Everything goes: the content first, then the log and what the replica knows of itself, of which
/// a restart in between would begin with a group that does not know this server.
void replica_actor::dissolve_all() {
  spdlog::info("partition {}: removing the replica from this node", partition_);
  environment_->reaches->forget(partition_);
  stopped_by_conflict_ = false;
  const auto removed = core_ ? std::optional{core_->as_removed()} : std::nullopt;
  leave_core({UNAVAILABLE, "Partition " + group_ + " is no longer on this node."});
  if (removed)
    write(removal_row(group_, *removed), urgency::now, {});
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

/// How far the replica is; a follower's lag is what it lacks of the leader's.
void replica_actor::show_gauges(bool is_gone) const {
  auto show = [&](const char* name, const char* help, uint64_t value) {
    nodes::show_gauge(system(), partition_, name, help, is_gone ? 0 : value);
  };
  show("replica-commit-index",
       "Index of the last log entry that this replica knows to be committed.",
       core_ ? core_->commit_index() : 0);
  show("replica-applied-index", "Index of the last log entry applied on this replica.", applied_);
  show("replica-log-bytes", "Size of the retained log in bytes.", log_.bytes());
}

Reply replica_actor::give_content(const ContentQuery& query) {
  if (!leading_ || core_->term() != query.term())
    return failed(UNAVAILABLE, "this node is not the partition's leader in the requested term");
  served_ms_ = environment_->time->steady_ms();
  auto reply = transfer_.give(query, applied_);
  if (reply.content().at_end() && keeps_history())
    *reply.mutable_content()->mutable_history() = to_message(core_->history().committed_part());
  return reply;
}

void replica_actor::wait_for_content(caf::response_promise promise) {
  constexpr size_t max_readers = 1'024;
  if (!runs_entities_ || core_->term_of(core_->commit_index()) != core_->term()) {
    promise.deliver(led_elsewhere(partition_));
    return;
  }
  auto committed = core_->commit_index();
  // An entry on the only voter's disk is committed. Other threads can read it from the log before
  // the writer's notice arrives here.
  if (committed < core_->last_index() && core_->members().voters() == 1)
    if (const auto kept = kept_entries(*environment_->store, partition_))
      committed = std::max(committed, kept->last);
  if (applied_ >= committed) {
    promise.deliver(refusal{OK, {}});
    return;
  }
  if (readers_.size() >= max_readers) {
    promise.deliver(refusal{OVERLOADED, "Too many reads are waiting for partition " + group_
                                          + ". Retry in a few seconds."});
    return;
  }
  readers_.push_back({committed, std::move(promise)});
  write_content_now();
}

// -- members --------------------------------------------------------------------------------------

/// A new member takes three steps, most of which are done after one round trip. One that takes
/// longer is looked after at the usual pace.
void replica_actor::plan_upkeep() {
  const auto is_hurried = environment_->time->steady_ms() < hurried_until_ms_;
  const auto pause_ms = is_hurried ? options_.step_ms : options_.upkeep_ms;
  delayed_send(caf::actor{this}, std::chrono::milliseconds{pause_ms}, upkeep_tick{});
}

void replica_actor::upkeep() {
  show_gauges();
  flush_backlog();
  obey_conflicts();
  if (transfer_.is_fetching())
    go_on_fetching();
  // In a burst, the next entry carries the commit index without a sync of its own.
  if (core_)
    maintain_history(!schedule_.is_in_burst(environment_->time->steady_ms()));
  if (!core_)
    return;
  mark_content();
  if (reach_.term > 0)
    environment_->reaches->note(partition_, reach_);
  schedule_.set_successor(election_rank() == size_t{0});
  watch_members();
  watch_disk();
  purge();
  compact();
  if (core_)
    shrink();
  // A new member would receive the entries that are to be purged.
  if (core_ && is_purged())
    reconcile();
  settle();
}

/// One that is gone is missed by others.
void replica_actor::watch_members() {
  if (!leading_)
    return lag_.clear();
  lag_watch::members there;
  for (auto& server : core_->members().servers)
    // A replaced replica never catches up, and would make its successor look slow too.
    if (server.id != environment_->self && !is_replaced(wanted_, server.id)
        && environment_->network->connected(consensus::node_of(server.id)))
      there.emplace_back(server.id, core_->match_index(server.id));
  if (lag_.look(environment_->time->steady_ms(), core_->commit_index(), there)
      || voter_nodes(core_->committed_members().servers) != told_.voters)
    tell();
}

/// The others are a majority without this disk: nobody would notice that it hangs, until something
/// has to be read.
void replica_actor::watch_disk() {
  auto first = std::ranges::find_if(pending_, [](auto& x) { return x.of_log && !x.is_durable; });
  if (leading_ && first != pending_.end()
      && environment_->time->steady_ms() - first->since_ms > options_.stuck_write_ms)
    hand_leadership(0);
}

/// One step at a time towards the wanted members, then towards the wanted leader.
void replica_actor::reconcile() {
  if (!leading_ || wanted_.empty() || core_->members().index > core_->commit_index()
      || core_->term_of(core_->commit_index()) != core_->term())
    return;
  auto step = next_member_step(view());
  switch (step.move) {
    case member_move::none:
      prefer_leader();
      break;
    case member_move::wait:
      break;
    case member_move::change:
      if (auto changed = core_->change(std::move(step.members), now())) {
        hurried_until_ms_ = environment_->time->steady_ms() + options_.upkeep_ms;
        perform(std::move(*changed));
      }
      break;
    case member_move::catch_up:
      perform(core_->catch_up(step.server, now()));
      break;
    case member_move::hand_over:
      hand_leadership(0);
      break;
  }
}

group_view replica_actor::view() const {
  return {environment_->self,
          core_->members().servers,
          wanted_,
          [this](consensus::server_id id) {
            return environment_->network->connected(consensus::node_of(id));
          },
          [this](consensus::server_id id) { return core_->catch_up_of(id); },
          [this](consensus::server_id id) { return core_->match_index(id); },
          layout_,
          lag_.behind(),
          pin_};
}

/// A preferred leader that has caught up for a while takes over.
void replica_actor::prefer_leader() {
  auto preferred = preferred_leader(view());
  auto time = environment_->time->steady_ms();
  is_pin_new_ = is_pin_new_ && preferred != environment_->self;
  // Who copies the content from this leader would have to begin anew, and whoever has written
  // nothing since it leads may have a disk that hangs.
  if (preferred == environment_->self || offered_entry() > 0
      || core_->term_of(core_->match_index(preferred)) != core_->term()
      || !environment_->network->connected(consensus::node_of(preferred))
      || std::ranges::count(lag_.behind(), consensus::node_of(preferred)) > 0
      || core_->match_index(preferred) + options_.core.max_inflight_entries < core_->last_index()) {
    preferred_seen_ms_ = time;
    return;
  }
  // The wait is for a node that has come back and may go again; a new cluster has none.
  if (!std::exchange(is_pin_new_, false) && time >= new_until_ms_
      && time - preferred_seen_ms_ < options_.balance_ms)
    return;
  preferred_seen_ms_ = time;
  hand_leadership(consensus::node_of(preferred));
}

refusal replica_actor::hand_leadership(uint32_t node) {
  if (!leading_)
    return {UNAVAILABLE, "This node is not the leader of partition " + group_ + "."};
  if (node == consensus::node_of(environment_->self))
    return {OK, "Node " + std::to_string(node) + " already leads partition " + group_ + "."};
  auto to = successor_in(view(), node);
  if (to == 0)
    return {UNAVAILABLE, node == 0 ? "No other voter of partition " + group_ + " is connected."
                                   : "Node " + std::to_string(node)
                                       + " is not a connected voter of partition " + group_ + "."};
  auto begun = core_->transfer(to, now());
  if (!begun)
    return {UNAVAILABLE, std::string{consensus::to_string(begun.error())}};
  perform(std::move(*begun));
  settle();
  return {OK, {}};
}

void replica_actor::abdicate_now() {
  if (leading_ && hand_leadership(0).code != OK)
    restart("its entities keep failing");
}

ReplicaStatus replica_actor::status() const {
  ReplicaStatus out;
  out.set_partition(partition_);
  out.set_failure(failure_);
  out.set_applied_index(applied_);
  out.set_log_bytes(log_.bytes());
  out.set_installing(transfer_.is_fetching() || transfer_.is_unpacking());
  out.set_role("stopped");
  if (pin_.node != 0) {
    out.set_pinned(pin_.node);
    out.set_pin_state(core_ ? pin_state_of(view(), leading_) : PIN_CATCHING_UP);
  }
  if (!core_)
    return out;
  constexpr std::array roles{"follower", "candidate", "leader"};
  out.set_role(roles[static_cast<size_t>(core_->role())]);
  out.set_term(core_->term());
  out.set_leader(consensus::node_of(core_->leader()));
  out.set_first_index(core_->first_index());
  out.set_last_index(core_->last_index());
  out.set_commit_index(core_->commit_index());
  out.set_readable_index(core_->readable_index());
  for (auto& server : core_->committed_members().servers)
    server.role == server_role::voter ? out.add_voters(consensus::node_of(server.id))
                                      : out.add_standbys(consensus::node_of(server.id));
  const auto& committed = core_->committed_members();
  const auto* own = committed.find(environment_->self);
  out.set_has_vote(own && own->role == server_role::voter
                   && std::ranges::count(out.voters(), consensus::node_of(own->id)) == 1);
  return out;
}

} // namespace touchline::cluster
