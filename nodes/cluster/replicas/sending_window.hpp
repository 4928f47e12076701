// How much may be on its way to a peer. What is more than a connection carries in a moment waits at
// this end, where what is in a hurry can overtake it. Knows no actor and no clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>

namespace touchline::cluster {

/// Messages that a peer has not confirmed, numbered from 1.
class sending_window {
public:
  /// Never more messages, and bytes in them, than these.
  sending_window(size_t max_messages, size_t max_bytes);

  /// Whether there is room for a message that may wait.
  bool is_open(size_t bytes) const;
  /// Whether so many bytes stay within the limit, or within so many times the limit.
  bool fits(size_t bytes, size_t times = 1) const { return bytes_ + bytes <= times * limit_; }
  /// Whether there is room for one that is in a hurry: as much again as for others.
  bool is_open_for_urgent() const;

  /// A message leaves; its number.
  uint64_t send(size_t bytes, int64_t now_ms);

  /// The messages up to this one have arrived.
  void confirm(uint64_t number, int64_t now_ms);

  /// Bytes that may be under way, as far as it is known what the connection carries.
  size_t limit() const noexcept { return limit_; }

private:
  struct message {
    size_t bytes = 0;
    int64_t sent_ms = 0;
  };

  void learn(int64_t took_ms, size_t confirmed_bytes, uint64_t number);

  size_t max_messages_;
  size_t max_bytes_;
  size_t limit_;
  std::deque<message> under_way_;
  size_t bytes_ = 0;
  uint64_t last_ = 0;
  /// The shortest time from leaving to being confirmed.
  int64_t fastest_ms_ = -1;
  /// The last message that had left when the limit was lowered.
  uint64_t lowered_at_ = 0;
  bool has_queued_ = false;
};

/// When the receiving end confirms messages: rarely, but before the sender's window is full.
class receipt_schedule {
public:
  /// No message stays unconfirmed for longer.
  static constexpr int64_t delay_ms = 50;

  /// A message has arrived. True if a receipt is due at once.
  bool note(uint64_t number, size_t bytes);

  /// The number to confirm; nothing if all are confirmed.
  std::optional<uint64_t> take();

  /// The same after `delay_ms`.
  std::optional<uint64_t> take_overdue();

private:
  /// The sender's window may be small, so this many bytes get a receipt. The amount doubles with
  /// each such receipt until the next delay is over.
  static constexpr size_t first_due_bytes = size_t{16} << 10;
  static constexpr size_t max_due_bytes = size_t{128} << 10;
  static constexpr uint64_t due_messages = 8;

  uint64_t received_ = 0;
  uint64_t confirmed_ = 0;
  size_t bytes_ = 0;
  size_t due_bytes_ = first_due_bytes;
};

} // namespace touchline::cluster
