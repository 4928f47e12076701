// Flow control for the entries that a leader sends to one member. C-Raft sends all unacknowledged
// entries again at each heartbeat once a member has been silent for one interval, which on a slow
// link is always. Here an entry is sent again only when the member has shown that it was lost. See
// docs/adr/0129-catching-up.md.
#pragma once

#include "nodes/consensus/types.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

namespace touchline::consensus {

/// What may always be unacknowledged, however slow the member has been.
inline constexpr size_t min_inflight_bytes = size_t{64} << 10;

/// No log gets this long, so a member rejects a message that follows such an index, and repeats the
/// index in its answer. That makes the message a fence: all earlier ones have been answered by
/// then.
inline constexpr uint64_t first_fence_index = uint64_t{1} << 61;

/// The entries that are on their way to one member, in one term.
class member_flow {
public:
  /// How much one more message may hold. Its first entry may exceed the bytes.
  struct room {
    uint64_t entries = 0;
    size_t bytes = 0;
  };

  /// `options` must outlive it.
  explicit member_flow(const core_options& options) : options_{&options} {}

  /// The last entry that the member has acknowledged; 0 while that is unknown.
  uint64_t match() const { return match_; }

  /// The last entry that is acknowledged or on its way.
  uint64_t sent() const { return in_flight_.empty() ? match_ : in_flight_.back().last; }

  /// No entries if the rest of a log that ends at `last` has to wait. `is_hurried`: the member is
  /// about to take over, so its past speed does not count.
  room room_for(uint64_t last, bool is_hurried, uint64_t now_ms);

  /// A message with the entries up to `last` leaves.
  void note_entries(uint64_t last, size_t bytes, uint64_t now_ms);

  /// Whether a heartbeat is due, which is then taken as sent.
  bool take_heartbeat(uint64_t now_ms);

  /// The index for an empty message that must follow all earlier ones, if one is due. It is either
  /// `sent()`, whose rejection means that entries were lost, or the fence that follows such a loss.
  std::optional<uint64_t> take_check(uint64_t now_ms);

  /// The member has acknowledged the entries up to `match`.
  void note_match(uint64_t match, uint64_t now_ms);

  /// The member has answered. `rejected` is the entry that it lacks, or 0.
  void note_answer(uint64_t rejected, uint64_t now_ms);

  /// Gives up on the entries that are on their way.
  void restart();

private:
  struct sent_message {
    uint64_t last = 0;
    size_t bytes = 0;
  };

  void start_period_if_due(uint64_t now_ms);

  const core_options* options_;
  uint64_t match_ = 0;
  std::deque<sent_message> in_flight_;
  size_t bytes_ = 0;
  /// After a loss, entries wait for the fence. Each outdated rejection would repeat them otherwise.
  bool awaits_fence_ = false;
  uint64_t fence_ = first_fence_index;

  uint64_t sent_ms_ = 0;
  uint64_t heard_ms_ = 0;
  uint64_t check_ms_ = 0;
  /// Checks without progress. The interval between them doubles.
  uint64_t checks_ = 0;

  /// Bytes that were acknowledged in this period and in the one before.
  uint64_t period_ms_ = 0;
  size_t acknowledged_ = 0;
  size_t acknowledged_before_ = 0;
};

} // namespace touchline::consensus
