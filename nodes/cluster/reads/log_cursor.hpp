// A reader's place in one partition's log. See docs/adr/0102-one-log-follower.md.
#pragma once

#include <cstdint>
#include <optional>

namespace touchline::cluster {

/// A new leader's log seems shorter for a moment. One that stays so was recovered from a copy.
inline constexpr int64_t log_reset_timeout_ms = 5'000;

/// Remembers how far a log has been read, and notices when the log is replaced by a shorter one.
class log_cursor {
public:
  /// The last entry that has been read.
  uint64_t index() const noexcept { return index_; }

  void move_to(uint64_t index) noexcept {
    if (index != index_)
      ahead_since_ms_.reset();
    index_ = index;
  }

  /// Takes the log's present end, or nothing if it has no leader. Time without a leader does not
  /// count towards a reset, because the next leader's log may also seem shorter at first.
  void note_end(std::optional<uint64_t> end, int64_t now_ms) noexcept {
    if (!end || *end >= index_)
      ahead_since_ms_.reset();
    else if (!ahead_since_ms_)
      ahead_since_ms_ = now_ms;
  }

  /// Whether the log ended before the cursor when it was last seen.
  bool is_ahead() const noexcept { return ahead_since_ms_.has_value(); }

  /// Whether that has lasted too long for a change of leader.
  bool is_reset(int64_t now_ms) const noexcept {
    return ahead_since_ms_ && now_ms - *ahead_since_ms_ >= log_reset_timeout_ms;
  }

private:
  uint64_t index_ = 0;
  std::optional<int64_t> ahead_since_ms_;
};

} // namespace touchline::cluster
