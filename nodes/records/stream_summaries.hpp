// Small values that are computed from whole streams and shared between threads.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "nodes/records/stream_follower.hpp"

#include <any>
#include <cstddef>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

namespace touchline::nodes {

/// Summaries that are cached. The least recently used one is read again.
inline constexpr std::size_t max_summarised_streams = 16'384;

/// Reads each stream once, and after that only its new records. Thread safe.
class stream_summaries {
public:
  /// The result of calling `add(record, value)` for every record of a stream, or null if it cannot
  /// be read. An address must always be given the same function.
  template <class Value, class Add>
  std::shared_ptr<const Value> read(const storage::store& from, const std::string& address,
                                    Add add) {
    const auto last = from.last_position(address);
    if (!last)
      return nullptr;
    auto known = recall<summary<Value>>(address);
    if (known.value && known.place.position == *last)
      return known.value;
    auto value = std::make_shared<Value>(known.value ? *known.value : Value{});
    bool is_readable = true;
    const auto done = follow_stream(
      from, address, known.place, *last, [&value] { *value = {}; },
      [&](const Record* record) {
        if (record)
          add(*record, *value);
        else
          is_readable = false;
      });
    if (!done || !is_readable)
      return nullptr;
    remember(address, summary<Value>{known.place, value});
    return value;
  }

  /// Caches something that was derived from summaries, under a key that is not an address.
  void remember(const std::string& key, std::any value) {
    const std::lock_guard guard{mutex_};
    values_.put(key, std::move(value));
  }

  /// That value, or else the default.
  template <class Value>
  Value recall(const std::string& key) {
    const std::lock_guard guard{mutex_};
    const auto* found = std::any_cast<Value>(values_.find(key));
    return found ? *found : Value{};
  }

private:
  template <class Value>
  struct summary {
    stream_place place = {};
    std::shared_ptr<const Value> value = {};
  };

  std::mutex mutex_;
  actors::recent_table<std::any> values_{max_summarised_streams};
};

} // namespace touchline::nodes
