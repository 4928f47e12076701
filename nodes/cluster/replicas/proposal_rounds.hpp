// Batching across partitions. The leaders on a node propose in rounds, so that their entries share
// one message to each peer and one sync on each disk.
#pragma once

#include <cstdint>
#include <mutex>
#include <set>
#include <vector>

namespace touchline::cluster {

/// One round is under way at a time. Whatever arrives meanwhile forms the next one, which starts
/// when every entry of the current round is committed, or after `max_wait_ms`. Without a round
/// under way nobody waits. Thread safe.
class proposal_rounds {
public:
  /// A slow partition, or one without a quorum, delays the others by no more than this.
  static constexpr int64_t max_wait_ms = 10;

  using partitions = std::vector<uint32_t>;

  /// A partition has records to propose. Returns the partitions that may propose now. If it is not
  /// among them, `leave` names it later, and it should ask again after `time_left_ms`.
  partitions join(uint32_t partition, int64_t now_ms);

  /// A partition has proposed, which closes the round to others.
  void start(uint32_t partition, int64_t now_ms);

  /// A partition's entries are committed, or it has nothing to propose after all. Returns the
  /// partitions that may propose now.
  partitions leave(uint32_t partition);

  /// How long the current round may still hold up the next one; at least 1.
  int64_t time_left_ms(int64_t now_ms);

  /// How many rounds were not waited for to their end.
  uint64_t overdue();

private:
  partitions open_next();

  std::mutex mutex_;
  std::set<uint32_t> current_;
  std::set<uint32_t> next_;
  bool is_closed_ = false;
  int64_t since_ms_ = 0;
  uint64_t overdue_ = 0;
};

} // namespace touchline::cluster
