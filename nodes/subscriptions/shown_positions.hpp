// A restored feed uses its positions again. Subscribers therefore see them with a base added, which
// every restore raises, so that a position from a lost history is never taken for a new one.
#pragma once

#include "messages/runtime/loading.hpp"
#include "storage/store.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Converts between a feed's own positions and those that subscribers see.
class shown_positions {
public:
  /// Those of a feed as the store has them.
  static storage::result<shown_positions> read(const storage::store& from, const std::string& feed);

  uint64_t shown(uint64_t position) const;

  /// Reverses `shown`. Nothing for a position that a restore has undone.
  std::optional<uint64_t> own(uint64_t shown) const;

  /// Gives the positions after `length` a new base, which is higher than all earlier ones.
  void add_restore(uint64_t length, uint64_t base);

  const std::vector<Replacement::Span>& spans() const { return spans_; }

private:
  std::vector<Replacement::Span> spans_;
};

/// The base of the cluster's latest restore; 0 if it was never restored.
storage::result<uint64_t> read_position_base(const storage::store& from);

/// The base for a new restore. It comes from the time, because the backup does not know the bases
/// of restores that came after it. It stays below 2^53, so that JavaScript reads positions exactly.
uint64_t next_position_base(uint64_t last_base, int64_t now_ms);

} // namespace touchline::nodes
