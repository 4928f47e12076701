// The deadlines that the entities of a partition have set, and which of them comes next. Knows no
// actor and no clock. Times in milliseconds since 1970.
#pragma once

#include "storage/write_batch.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace touchline::actors {

/// An entity's row in the store's deadlines. Its highest bit tells a new leader which entities have
/// pending effects.
struct stored_deadline {
  /// 0 for none.
  int64_t deadline_ms = 0;
  bool has_effects = false;

  static constexpr uint64_t effects_bit = uint64_t{1} << 63U;

  static constexpr stored_deadline decode(uint64_t value) {
    return {static_cast<int64_t>(value & ~effects_bit), (value & effects_bit) != 0};
  }

  /// Writes the row, or removes it if it would be empty.
  void put(const std::string& address, storage::write_batch& batch) const;

  bool operator==(const stored_deadline&) const = default;
};

/// An entity and its deadline.
struct entity_alarm {
  std::string address;
  int64_t deadline_ms = 0;
};

class deadline_table {
public:
  deadline_table() = default;
  deadline_table(deadline_table&&) = default;
  deadline_table& operator=(deadline_table&&) = default;
  ~deadline_table() = default;

  /// The entity has this deadline, in place of any before; 0 for none any more.
  void set(const std::string& address, int64_t deadline_ms);

  /// The entity could not handle its deadline yet. Until the next `set`, it is told when ordinary
  /// timers reach `plausible_ms`, or when `earliest_ms` has certainly been reached. 0 is never.
  void hold(const std::string& address, int64_t plausible_ms, int64_t earliest_ms);

  /// The entity to be told next, if ordinary timers have reached its time at `now_ms`. It moves its
  /// deadline when it has been told; until then it is told again, `pause_ms` later.
  std::optional<entity_alarm> take_due(int64_t now_ms, int64_t pause_ms);

  /// Makes the entities due that were held until `earliest_ms` or before.
  void release(int64_t earliest_ms);

  /// For how long the next entity to be told has been due at `now_ms`. Nothing if none is due.
  std::optional<int64_t> overdue_ms(int64_t now_ms) const;

  bool empty() const noexcept { return entries_.empty(); }

private:
  struct entry {
    int64_t deadline_ms = 0;
    /// When the entity is told, or told again.
    int64_t due_ms = 0;
    /// The certain time that it is held for; 0 for none.
    int64_t held_ms = 0;
  };

  /// A hash table of this size would block the thread whenever it grows.
  std::map<std::string, entry> entries_;
  /// Entities by when they are told. The addresses are the keys of `entries_`.
  std::set<std::pair<int64_t, std::string_view>> due_;
  std::set<std::pair<int64_t, std::string_view>> held_;
};

} // namespace touchline::actors
