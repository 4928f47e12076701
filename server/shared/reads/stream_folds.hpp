// Values that are computed from whole streams, cached, and advanced by reading only new records.
#pragma once

#include "messages/runtime/record.pb.h"
#include "nodes/records/stream_follower.hpp"
#include "storage/store.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

namespace touchline::server {

/// The events of a record, without those that cannot be parsed.
template <class Event>
std::vector<Event> events_in(const Record& record) {
  std::vector<Event> out;
  for (const auto& bytes : record.event())
    if (!out.emplace_back().ParseFromString(bytes))
      out.pop_back();
  return out;
}

/// A value computed from the records of one stream.
class stream_fold {
public:
  stream_fold() = default;
  stream_fold(const stream_fold&) = delete;
  stream_fold& operator=(const stream_fold&) = delete;
  virtual ~stream_fold() = default;

  /// Called for each record with events, in order. Must not call the store.
  virtual void take(const Record& record) = 0;

  /// Called after the last record that there is for now.
  virtual void caught_up() {}

  /// An estimate of its memory.
  virtual std::size_t bytes() const = 0;
};

/// A cache of one fold for each address. Beyond `max_bytes` it drops the least recently used folds,
/// whose streams are read again when they are next needed. Only the counters are thread safe.
class stream_folds {
public:
  using factory = std::function<std::shared_ptr<stream_fold>()>;

  /// `from` must outlive it.
  stream_folds(const storage::store& from, std::size_t max_bytes)
    : from_{from},
      max_bytes_{max_bytes} {}

  /// The fold of a stream whose last position is `last`. A cached fold is advanced in place. `make`
  /// starts a new one if there is none, or if `nodes::follow_stream` says that it is outdated.
  storage::result<std::shared_ptr<const stream_fold>> advance(const std::string& address,
                                                              std::uint64_t last,
                                                              const factory& make);

  const std::atomic<std::uint64_t>& cached_bytes() const { return cached_bytes_; }
  const std::atomic<std::uint64_t>& records_read() const { return records_read_; }

private:
  struct slot {
    std::string address;
    std::shared_ptr<stream_fold> fold = nullptr;
    nodes::stream_place place = {};
    std::size_t bytes = 0;
  };

  storage::result<void> read_into(slot& x, std::uint64_t last, const factory& make);
  void drop(std::list<slot>::iterator at);

  const storage::store& from_;
  const std::size_t max_bytes_;
  /// The most recently used first.
  std::list<slot> slots_;
  std::unordered_map<std::string, std::list<slot>::iterator> index_;
  std::atomic<std::uint64_t> cached_bytes_ = 0;
  std::atomic<std::uint64_t> records_read_ = 0;
};

} // namespace touchline::server
