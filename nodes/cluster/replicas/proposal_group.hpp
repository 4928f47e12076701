// What a partition hands to its replica in one actor message.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// From a partition's entities, by way of replicated_log: one batch to be decided.
struct proposal {
  /// The leadership in which its partition lives.
  uint64_t epoch = 0;
  /// See actors::commit_ticket.
  uint64_t token = 0;
  /// Empty for a barrier.
  std::string batch;
};

/// Further proposals join a group while it waits in the replica's mailbox. They count towards
/// `replica_options::max_queued_batches`. Thread safe.
class proposal_group {
public:
  /// Moves from `x`, unless the replica has already taken the group.
  bool try_add(proposal& x) {
    const std::lock_guard guard{mutex_};
    if (!is_taken_)
      proposals_.push_back(std::move(x));
    return !is_taken_;
  }

  std::vector<proposal> take() {
    const std::lock_guard guard{mutex_};
    is_taken_ = true;
    return std::exchange(proposals_, {});
  }

private:
  std::mutex mutex_;
  std::vector<proposal> proposals_;
  bool is_taken_ = false;
};

} // namespace touchline::cluster
