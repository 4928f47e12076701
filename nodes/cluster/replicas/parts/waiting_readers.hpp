// Reads that wait until a leader has applied everything that was committed when they arrived.
#pragma once

#include "messages/runtime/error.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Answers each reader exactly once, through `Promise::deliver(refusal)`.
template <class Promise>
class waiting_readers {
public:
  static constexpr size_t max_readers = 1'024;

  explicit waiting_readers(uint32_t partition) : partition_{partition} {}

  bool empty() const { return readers_.empty(); }

  /// Returns true if the reader has to wait for the entry at `index`. Otherwise it is answered.
  bool add(uint64_t index, uint64_t applied, Promise promise) {
    if (applied >= index) {
      promise.deliver(refusal{OK, {}});
      return false;
    }
    if (readers_.size() >= max_readers) {
      promise.deliver(refusal{OVERLOADED, "Too many reads are waiting for partition "
                                            + std::to_string(partition_)
                                            + ". Retry in a few seconds."});
      return false;
    }
    readers_.push_back({index, std::move(promise)});
    return true;
  }

  /// Answers the readers whose entries have been applied.
  void release(uint64_t applied) {
    std::erase_if(readers_, [applied](reader& x) {
      if (x.index > applied)
        return false;
      x.promise.deliver(refusal{OK, {}});
      return true;
    });
  }

  void refuse_all(const refusal& why) {
    for (auto& x : std::exchange(readers_, {}))
      x.promise.deliver(why);
  }

private:
  struct reader {
    uint64_t index = 0;
    Promise promise;
  };

  const uint32_t partition_;
  std::vector<reader> readers_;
};

} // namespace touchline::cluster
