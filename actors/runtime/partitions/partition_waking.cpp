// The work that a partition starts itself: it reads the stored deadlines after an election, tells
// entities about due timers, and asks them for their pending effects. Any of these can concern
// millions of entities, so it is done in short rounds, between which commands and the replicas on
// the same thread get their turn.
#include "actors/runtime/partitions/partition_actor.hpp"
#include "actors/runtime/partitions/partition_recovery.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"

#include <algorithm>

namespace touchline::actors {

namespace {

constexpr size_t max_wakes_per_round = 128;
constexpr std::chrono::milliseconds wake_round_pause{2};

/// Woken entities that have not finished, or whose records are not in the store yet. They do not
/// count towards the entities that clients may load, so neither side can lock the other out.
constexpr size_t max_woken_entities = 1'024;

} // namespace

void partition_actor::continue_waking() {
  if (is_waking_ || failed_)
    return;
  const auto has_unread = recover_page();
  const auto has_due = !is_outbox_crowded() && wake_entities();
  is_waking_ = !failed_ && (has_unread || has_due);
  if (is_waking_)
    delayed_send(caf::actor{this}, wake_round_pause, caf::tick_atom_v);
}

bool partition_actor::recover_page() {
  if (const auto read = recover_deadlines(scope_, deadlines_, effects_); !read) {
    fail_upward(to_refusal(read.error()).code, read.error().text);
    return false;
  }
  const auto is_searching = environment_.runs_effects->load() && effects_.find_standing_effects();
  return is_searching || deadlines_.unread_after();
}

bool partition_actor::wake_entities() {
  const auto round = deadlines_.begin_round();
  // Timers and effects take turns, so that a backlog of one does not hold up the other.
  for (size_t wakes = 0; !failed_ && (effects_.has_request() || deadlines_.overdue_ms(round));) {
    if (!has_room_to_wake()) {
      commits_.hurry_records();
      return true;
    }
    if (wakes >= max_wakes_per_round)
      return true;
    if (const auto request = effects_.take_request()) {
      wake(*request);
      ++wakes;
    }
    if (const auto timer = deadlines_.take_due(round); timer && !failed_) {
      metrics_.deadlines->inc();
      wake(*timer);
      ++wakes;
    }
  }
  return false;
}

void partition_actor::wake(const caf::message& content) {
  deliver_own(content);
  if (auto* x = entities_.find(content.get_as<header>(0).to))
    entities_.note_woken(*x);
}

bool partition_actor::has_room_to_wake() const {
  // These messages count as open commands, most of which must remain for clients.
  const auto limit = std::clamp<size_t>(options_.max_in_flight_commands / 4, 1, max_woken_entities);
  return entities_.woken() < limit
         && entities_.size() < 2 * (size_t{options_.max_active_entities} + max_woken_entities);
}

/// Clients are refused when the outbox is full, so timers should not fill it.
bool partition_actor::is_outbox_crowded() const {
  return outbox_.size() > options_.max_outbox_messages / 2;
}

} // namespace touchline::actors
