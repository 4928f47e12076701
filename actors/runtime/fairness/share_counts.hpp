// How much of a bounded resource each share holds, and which may take more.
#pragma once

#include "actors/runtime/fairness/share_key.hpp"

#include <cstddef>
#include <map>
#include <optional>

namespace touchline::actors {

/// Has entries only for the shares that hold something. Not thread safe.
class share_counts {
public:
  void add(const share_key& share);

  /// `share` must hold something.
  void remove(const share_key& share);

  std::size_t held_by(const share_key& share) const;
  std::size_t total() const noexcept { return total_; }

  /// For work that ends soon. There are twice `limit` places, and a share must hold fewer than are
  /// free. So one share gets exactly `limit`, and busy shares always leave room for another.
  /// Anonymous shares cannot take the last eighth of the places.
  bool has_room(const share_key& share, std::size_t limit) const;

  /// For places that are held for long, when all are taken: the share that must give one up to
  /// `share`, if any. That is the largest, if it has at least two more. Accounts can also claim a
  /// quarter of the places from anonymous shares, however small those are.
  std::optional<share_key> find_displaced(const share_key& share) const;

private:
  std::map<share_key, std::size_t> held_;
  std::size_t total_ = 0;
  std::size_t anonymous_ = 0;
};

} // namespace touchline::actors
