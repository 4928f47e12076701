// Since when partitions have had no leader, for those who must not wait to hear it.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::cluster {

/// Elections take less: a partition that has no leader for longer has lost its majority, and
/// whoever asks for something else is told so.
inline constexpr int64_t election_patience_ms = 2'000;

/// Thread safe. In the beginning no partition has a leader, and has had none for long.
class leader_watch {
public:
  explicit leader_watch(uint32_t partitions) : lost_ms_(partitions) {
    for (auto& x : lost_ms_)
      x = long_ago;
  }

  void note(uint32_t partition, bool is_led, int64_t now_ms) {
    if (is_led)
      lost_ms_[partition] = never;
    else if (lost_ms_[partition] == never)
      lost_ms_[partition] = now_ms;
  }

  /// Whether a partition has been without a leader for longer than an election takes.
  bool is_lost(uint32_t partition, int64_t now_ms) const {
    auto lost = lost_ms_[partition].load();
    return lost == long_ago || (lost != never && now_ms - lost > election_patience_ms);
  }

  /// The first such partition.
  std::optional<uint32_t> first_lost(int64_t now_ms) const {
    for (uint32_t i = 0; i < lost_ms_.size(); ++i)
      if (is_lost(i, now_ms))
        return i;
    return std::nullopt;
  }

  /// Whether no partition is without a leader, even for a moment.
  bool are_all_led() const {
    return std::ranges::all_of(lost_ms_, [](const auto& x) { return x == never; });
  }

private:
  static constexpr int64_t never = -1;
  static constexpr int64_t long_ago = -2;

  std::vector<std::atomic<int64_t>> lost_ms_;
};

} // namespace touchline::cluster
