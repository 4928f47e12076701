// What a connection has for its other end. As long as that keeps up, whatever piles up leaves
// together. When it does not, what is long or may wait queues here and leaves in pieces, each of
// them soon at the other end, and what is in a hurry, such as a leader's sign of life, overtakes
// it. Log entries and snapshots have a queue of their own, which takes turns with the other one, so
// that commands and requests do not wait for a replica to catch up. Knows no actor and no clock.
#pragma once

#include "nodes/cluster/peers/wire.hpp"
#include "nodes/cluster/replicas/sending_window.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace touchline::cluster {

/// Bounds of an outbox.
struct outbox_options {
  /// Messages, and bytes in them, that the other end has not confirmed.
  size_t window_messages = 64;
  size_t window_bytes = size_t{8} << 20;
  /// Bytes in one message. A slow connection gets smaller ones.
  size_t piece_bytes = size_t{128} << 10;
  /// Bytes that wait for the window.
  size_t max_waiting_bytes = size_t{32} << 20;
};

/// The messages to one peer. See the head of this file.
class peer_outbox {
public:
  using outgoing = std::variant<wire_batch, wire_piece>;

  explicit peer_outbox(const outbox_options& options);

  /// Whether so many bytes more may wait; with a `share`, only in one part of that many.
  bool has_room(size_t bytes, size_t share = 1) const;

  /// Where something of this size has to be added, now.
  wire_batch& place(size_t bytes);

  /// Ends the batch that `place` has just returned. A batch groups its content by kind, so order is
  /// kept only within a kind and between batches.
  void end_batch() { (queue_.parcels.empty() ? next_ : queue_.parcels.back()).is_ended = true; }

  /// Like `place`, for a piece of a snapshot.
  wire_batch& place_bulk(size_t bytes);

  /// The same for a message of consensus. Those of a partition keep their order, except for one
  /// that `may_overtake`. Short ones overtake other partitions.
  wire_batch& place_consensus(uint32_t partition, size_t bytes, bool may_overtake = false);

  /// The same for what is in a hurry and replaces what was there.
  wire_batch& place_urgent(size_t bytes);

  /// Whether there is enough for a message of its own.
  bool is_full() const noexcept { return next_.bytes >= options_.piece_bytes; }

  /// What leaves now; nothing when the rest has to wait. `in_pieces`: the other end can put
  /// together what is cut.
  std::optional<outgoing> next(bool in_pieces, int64_t now_ms);

  /// The other end has the messages up to this one.
  void confirm(uint64_t number, int64_t now_ms) { window_.confirm(number, now_ms); }

  size_t waiting_bytes() const noexcept { return next_.bytes + queued_bytes_; }

private:
  struct parcel {
    wire_batch content;
    size_t bytes = 0;
    bool is_ended = false;
  };

  struct lane {
    std::deque<parcel> parcels;
    /// The first parcel while it is sent in pieces, and how much of it has left. The other end puts
    /// together one at a time, so only one lane has this.
    std::string cut;
    size_t cut_at = 0;
  };

  size_t piece_bytes() const;
  wire_batch& place_in(lane& to, size_t bytes);
  wire_batch& queue(lane& to, size_t bytes);
  bool needs_cut(const lane& x, bool in_pieces) const;
  std::optional<outgoing> next_queued(bool in_pieces, int64_t now_ms);
  std::optional<outgoing> next_of(lane& from, bool in_pieces, int64_t now_ms);
  std::optional<outgoing> next_piece(lane& from, int64_t now_ms);
  void leave(const wire_batch& x);

  outbox_options options_;
  sending_window window_;
  /// Leaves as soon as it can.
  parcel next_;
  lane queue_;
  /// Log entries and snapshots.
  lane bulk_;
  bool is_turn_of_bulk_ = false;
  size_t queued_bytes_ = 0;
  /// Messages of consensus in the queue, by partition.
  std::map<uint32_t, size_t> queued_consensus_;
};

/// Puts together what was cut: one batch at a time.
class piece_collector {
public:
  /// Nothing until the last piece is there. False: this is none, or too much.
  bool take(const wire_piece& x, std::optional<wire_batch>& out);

private:
  std::string bytes_;
};

} // namespace touchline::cluster
